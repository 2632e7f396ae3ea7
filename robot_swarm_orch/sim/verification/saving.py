# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Saves the scenario of a failed seed."""

from pathlib import Path
from shlex import quote
from typing import Mapping

from robot_swarm_orch.util.atomic_files import write_whole

FAILURES = Path('failed_seeds')


def save_scenario(path: Path, text: str, beside: Mapping[str, bytes] = {}) -> str:
    """Write a scenario and other files by name; return how to replay it, or why that failed."""
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        for name, content in {**beside, path.name: text.encode()}.items():
            write_whole(path.with_name(name), content)
    except OSError as error:
        return (f'cannot save {path} ({error.strerror}): run the seed again with another folder '
                'in --failures')
    return f'replay: swarm simulate {quote(str(path))}'
