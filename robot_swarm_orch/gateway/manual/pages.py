# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The pages and pictures of the installed manual, by their paths below `docs/`."""

from functools import cached_property
from html import escape
from pathlib import Path
import posixpath
from typing import Dict, Optional

from robot_swarm_orch.about import share_dir
from robot_swarm_orch.gateway.manual.markdown import to_html
from robot_swarm_orch.gateway.static_content import StaticContent

_TYPES = {'.md': 'text/html; charset=utf-8', '.png': 'image/png', '.jpg': 'image/jpeg'}
# Addresses are relative, because a proxy may serve the gateway below a path.
_PAGE = """\
<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title}</title>
<link rel="icon" href="{top}../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="{top}../manual.css">
<nav><a href="{top}index.md">Contents of the manual</a></nav>
<main>
{body}
</main>
</html>
"""


class Manual:
    """Reads each file when it is first asked for. Its methods block, so call them in a thread."""

    def __init__(self) -> None:
        """Read nothing yet."""
        self._read: Dict[str, StaticContent] = {}

    @cached_property
    def files(self) -> Dict[str, Path]:
        """Return the files that are served; none if the manual is not installed."""
        try:
            folder = share_dir() / 'docs'
        except FileNotFoundError:
            return {}
        return {path.relative_to(folder).as_posix(): path for path in folder.rglob('*')
                if path.suffix in _TYPES}

    def content(self, name: str) -> Optional[StaticContent]:
        """Return a page as HTML, or a picture; None if the manual has no such file."""
        path = self.files.get(name)
        if path is not None and name not in self._read:
            try:
                body = path.read_bytes()
            except OSError:
                return None
            if path.suffix == '.md':
                body = self._page(name, body.decode()).encode()
            self._read[name] = StaticContent.of(body, _TYPES[path.suffix])
        return self._read.get(name)

    def _page(self, name: str, text: str) -> str:
        def resolve(target: str) -> Optional[str]:
            file = target.partition('#')[0]
            is_served = posixpath.normpath(posixpath.join(name, '..', file)) in self.files
            return target if not file or is_served or target.startswith('https://') else None
        title = next((line[2:] for line in text.splitlines() if line.startswith('# ')), name)
        return _PAGE.format(title=escape(title), top='../' * name.count('/'),
                            body=to_html(text, resolve))
