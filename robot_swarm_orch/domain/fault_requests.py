# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Fault injection requests, passed from the gateway to a demo through a folder.

The demo offers faults in one file, as kind -> words for people. A wish is an empty file that bears
a kind's name, so that it is there whole or not at all, and once however often it is wished.
Another file holds the narration of a quick demo.
"""

import json
import os
from pathlib import Path
from typing import Dict, List, Mapping, Optional, Union

_OFFERED, _WISH = 'offered.json', '.wish'
_NARRATION = 'narration.txt'


class FaultRequests:
    """The folder, from either side."""

    def __init__(self, folder: Union[str, Path]):
        """Use a folder, which the demo makes."""
        self._folder = Path(folder)
        self._said: Optional[Dict[str, str]] = None

    def offer(self, faults: Mapping[str, str]) -> None:
        """Say what can be done now: kind -> words."""
        if faults == self._said:
            return
        self._said = dict(faults)
        self._write(_OFFERED, json.dumps(self._said))

    def narrate(self, text: str) -> None:
        """Publish what is happening in the demo."""
        self._write(_NARRATION, text)

    def narration(self) -> Optional[str]:
        """Return what is happening in the demo, if it is narrated."""
        try:
            return (self._folder / _NARRATION).read_text(encoding='utf-8')
        except FileNotFoundError:
            return None

    def _write(self, name: str, text: str) -> None:
        self._folder.mkdir(parents=True, exist_ok=True)
        written = self._folder / f'{name}.new'
        written.write_text(text, encoding='utf-8')
        os.replace(written, self._folder / name)

    def offered(self) -> Dict[str, str]:
        """Return what can be done now; nothing before the demo has begun and after it."""
        try:
            return json.loads((self._folder / _OFFERED).read_text(encoding='utf-8'))
        except FileNotFoundError:
            return {}

    def add(self, kind: str) -> None:
        """Wish for one of the faults that are offered."""
        (self._folder / f'{kind}{_WISH}').touch()

    def take(self) -> List[str]:
        """Return the wishes that have come in since, in their order."""
        files = sorted(self._folder.glob(f'*{_WISH}'), key=lambda file: file.stat().st_mtime_ns)
        for file in files:
            file.unlink()
        return [file.stem for file in files]
