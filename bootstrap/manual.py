# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""`./swarm docs`: its arguments, and the Sphinx build of the manual."""

import argparse
import os
from pathlib import Path
import subprocess
from typing import Sequence


def wants_generation(arguments: Sequence[str]) -> bool:
    """Parse the arguments after `docs`; return whether they ask for the generated files."""
    parser = argparse.ArgumentParser(
        prog='./swarm docs', description='Build the manual as a searchable site in .swarm/html.')
    parser.add_argument('--generate', action='store_true',
                        help='instead, rewrite the files that are generated from the code')
    return parser.parse_args(arguments).generate


def build_manual(root: Path, source: Path, site: Path) -> int:
    """Run the checkout's Sphinx with warnings as errors; return its exit status."""
    environment = {key: value for key, value in os.environ.items()
                   if not key.startswith('PYTHON')}
    return subprocess.call(
        [str(root / '.swarm' / 'docs' / 'bin' / 'python'), '-m', 'sphinx', '--quiet',
         '--fail-on-warning', '--nitpicky', str(source), str(site)], env=environment)
