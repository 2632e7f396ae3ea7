# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps notes of stops and reasons on disk while they wait for a leader, for a gateway's restart.

Gateways may share a directory, so each process writes a file of its own, and takes over all files
when it starts. The audit trail merges notes that are logged twice as a result.
"""

import json
from pathlib import Path
import secrets
from typing import List, Sequence

from robot_swarm_orch.domain.audit import NoteTopic, StopNote
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.gateway.supervision import LOG, Trouble
from robot_swarm_orch.util.atomic_files import write_whole

FOLDER, VERSION = 'audit_notes', 1


class NoteFiles:
    """The files below a gateway's data_dir. A failing disk is logged, and stops nothing."""

    def __init__(self, data_dir: str):
        """Touch nothing yet."""
        self._folder = Path(data_dir) / FOLDER
        self._path = self._folder / f'{secrets.token_hex(8)}.json'
        self._taken: List[Path] = []
        self._trouble = Trouble('storing audit notes')

    def load(self) -> List[AuditNote]:
        """Return the notes of all files; the next `save` removes those files."""
        notes: List[AuditNote] = []
        for path in sorted(self._folder.glob('*.json')):
            try:
                stored = json.loads(path.read_bytes())
                if stored['version'] != VERSION:
                    raise ValueError(f'version {stored["version"]} is from another release')
                notes += [AuditNote(str(what), str(result), str(who))
                          for what, result, who in stored['notes']]
                self._taken.append(path)
            except (OSError, ValueError, KeyError, TypeError) as error:
                LOG.warning('the audit notes in %s are skipped: %r', path, error)
        return notes

    def save(self, notes: Sequence[AuditNote]) -> None:
        """Store the stops and reasons among some notes, in place of those before."""
        rows = [(note.what, note.result, note.operator_id) for note in notes
                if NoteTopic.read(note.what).code is NoteTopic.REASON
                or StopNote.of(note.what, note.result)]
        try:
            if rows:
                self._folder.mkdir(parents=True, exist_ok=True)
                write_whole(self._path, json.dumps({'version': VERSION, 'notes': rows}).encode())
            for path in self._taken + [self._path] * (not rows):
                path.unlink(missing_ok=True)
            self._taken = []
            self._trouble.set('')
        except OSError as error:
            self._trouble.set(f'{error}: make data_dir writable, or a restart without a leader '
                              'loses records of emergency stops')
