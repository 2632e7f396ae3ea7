# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What is kept beside a site: results of sizing and simulation, and the editor's floor plans.

    results/ID.json    {"format": 1, "id", "time", "kind": "sizing" or "trial", "site", ...}
    plans/HASH.json    {"format": 1, ...}, as desk/editor/plan_store.js writes it

Each is a file of its own, so `swarm size`, editors and gateways can share a folder without locks.
"""

from datetime import datetime, timezone
from hashlib import sha256
import json
from pathlib import Path
import re
import secrets
from typing import List

from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.retention import delete_surplus

FORMAT = 1
RESULTS_MAX, PLANS_MAX = 100, 20
"""Beyond so many, the oldest are deleted."""

_is_id = re.compile(r'[0-9T]{15}-[0-9a-f]{6}').fullmatch


class EditorFiles:
    """One folder, which is made at the first write. Methods raise OSError."""

    def __init__(self, folder: Path):
        """Touch nothing yet."""
        self.folder = folder
        self._results, self._plans = folder / 'results', folder / 'plans'

    @classmethod
    def beside(cls, site_file: Path) -> 'EditorFiles':
        """Return those of a site file: `my_site.editor/` for `my_site.yaml`."""
        return cls(site_file.with_suffix('.editor'))

    def add_result(self, result: Document) -> Document:
        """Keep a result; return it with its id and time."""
        now = datetime.now(timezone.utc)
        kept = {**result, 'format': FORMAT, 'time': now.isoformat(timespec='milliseconds'),
                'id': f'{now:%Y%m%dT%H%M%S}-{secrets.token_hex(3)}'}
        _write(self._results / f'{kept["id"]}.json', json.dumps(kept).encode(), RESULTS_MAX)
        return kept

    def results(self) -> List[Document]:
        """Return the results, newest first, without damaged ones and those of a later format."""
        found = []
        for path in self._results.glob('*.json'):
            try:
                result = json.loads(path.read_bytes())
            except (FileNotFoundError, ValueError):
                continue
            if (isinstance(result, dict) and result.get('format') == FORMAT
                    and result.get('id') == path.stem):
                found.append(result)
        return sorted(found, key=lambda result: str(result.get('time')), reverse=True)

    def delete_result(self, result_id: str) -> None:
        """Delete a result, if it exists."""
        if _is_id(result_id):
            (self._results / f'{result_id}.json').unlink(missing_ok=True)

    def plan(self, site: str) -> bytes:
        """Return the floor plan of the site with a name, b'' if it has none."""
        try:
            return self._plan_path(site).read_bytes()
        except (FileNotFoundError, NotADirectoryError):
            return b''

    def set_plan(self, site: str, data: bytes) -> None:
        """Keep the floor plan of a site; b'' deletes it."""
        if data:
            _write(self._plan_path(site), data, PLANS_MAX)
        else:
            self._plan_path(site).unlink(missing_ok=True)

    def _plan_path(self, site: str) -> Path:
        return self._plans / f'{sha256(site.encode(errors="replace")).hexdigest()[:16]}.json'


def _write(path: Path, data: bytes, files_max: int) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    write_whole(path, data)
    delete_surplus(sorted(path.parent.glob('*.json'), key=lambda one: one.stat().st_mtime_ns),
                   files_max, path)
