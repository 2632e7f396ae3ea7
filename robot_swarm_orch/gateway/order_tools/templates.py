# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stores order templates in one file; gateways that share its directory share them."""

import json
import os
from pathlib import Path
from typing import Dict, Optional

from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.util.atomic_files import locked, write_whole
from robot_swarm_orch.util.documents import Document

VERSION = 1
TEMPLATES_MAX, TEMPLATE_BYTES_MAX = 200, 20_000


class TemplateFile:
    """The templates by name. All methods block on the disk, and raise Problem."""

    def __init__(self, folder: str):
        """Use a directory, which is created when the first template is saved."""
        self._path = Path(folder) / 'order_templates.json'

    def read(self) -> Dict[str, Document]:
        """Return all templates. A file that is not understood is reported, never replaced."""
        try:
            stored = json.loads(self._path.read_bytes())
            if stored['version'] != VERSION:
                raise ValueError(f'this release reads version {VERSION}, not {stored["version"]}')
            return dict(stored['templates'])
        except FileNotFoundError:
            return {}
        except (OSError, ValueError, LookupError, TypeError) as error:
            raise Problem('fault', f'the templates in {self._path} cannot be read ({error}): '
                          'restore the file from a backup, or remove it') from error

    def replace(self, name: str, template: Optional[Document]) -> bool:
        """Save a template, or delete it (None); return whether one of that name existed."""
        if len(json.dumps(template)) > TEMPLATE_BYTES_MAX:
            raise Problem('invalid', f'a template is limited to {TEMPLATE_BYTES_MAX} bytes: use '
                          'fewer places or steps')
        try:
            self._path.parent.mkdir(parents=True, exist_ok=True)
            with locked(self._path.with_suffix('.lock'), os.O_RDWR | os.O_CREAT):
                return self._replace(name, template)
        except OSError as error:
            raise Problem('fault', f'the templates cannot be written to {self._path} '
                          f"({error.strerror}): check the gateway's data_dir") from error

    def _replace(self, name: str, template: Optional[Document]) -> bool:
        templates = self.read()
        existed = templates.pop(name, None) is not None
        if template is not None:
            if len(templates) >= TEMPLATES_MAX:
                raise Problem('conflict', f'there are {TEMPLATES_MAX} templates already: delete '
                              'one first')
            templates[name] = template
        write_whole(self._path, json.dumps({'version': VERSION, 'templates': templates}).encode())
        return existed
