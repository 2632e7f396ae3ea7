# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
The package sets of the virtual environment, and the set that a command needs.

Each set adds to the previous one: BUILD compiles the messages, DEMO runs the demo with its web UI
and report, FULL is everything in requirements/. A command gets FULL unless it is listed here, so a
new command or option can be slow to start but never lacks a package.
"""

from pathlib import Path
from typing import Dict, List, Sequence

BUILD, DEMO, FULL = SETS = ('build', 'demo', 'full')
# Headings in requirements/python.txt, up to a colon. pip installs these groups with --no-deps;
# test/package/test_package_sets.py checks that no dependency is missing.
GROUPS = {
    BUILD: ('Used by the package and by the message generators', 'Used to build',
            'Dependencies of the build'),
    DEMO: ('Used by the package', 'Used by the gateway', 'Dependencies of the demo'),
}
# Commands for which DEMO is enough with any arguments.
DEMO_COMMANDS = frozenset("""
    --help --version -h alarm amend block cancel clear close completion coordinators doctor drain
    enrol estop group import keys leader manual map occupy open order orders pause replay report
    resume robots settle sim site strand token top unblock undrain unload user vacate where
    why
""".split())
# Options of `swarm demo` and `swarm chaos` for which DEMO is enough.
DEMO_OPTIONS = frozenset("""
    --backlog --coordinators --domain --duration --faults --handling --help --log-format
    --metrics-port --no-gateway --no-open --out --quick --real-time --retries --robots
    --robots-per-process --scenario --seed --signed --site-file --speed --start-timeout --trip
    --waves -h --gazebo-window
""".split())


def needed_set(arguments: Sequence[str]) -> str:
    """Return the package set for the arguments of ./swarm."""
    if not arguments or arguments[0] in DEMO_COMMANDS:
        return DEMO
    if arguments[0] == 'log':
        return FULL if 'export' in arguments else DEMO
    options = {word.partition('=')[0] for word in arguments if word.startswith('-')}
    return DEMO if arguments[0] in ('demo', 'chaos') and options <= DEMO_OPTIONS else FULL


def requirement_files(root: Path, distro: str) -> List[Path]:
    """Return the files that pin the Python packages and the ROS wheels."""
    return [root / 'requirements' / name for name in ('python.txt', f'ros-{distro}.txt')]


def groups(path: Path) -> Dict[str, List[str]]:
    """Return the requirements in a file by the comment above them, cut at its first colon."""
    found: Dict[str, List[str]] = {}
    heading = ''
    for line in path.read_text(encoding='utf-8').splitlines():
        if line.startswith('#'):
            heading = line[1:].partition(':')[0].strip()
        elif line.strip():
            found.setdefault(heading, []).append(line)
    return found


def requirements(root: Path, distro: str, name: str) -> List[str]:
    """Return the requirements that a set adds to the previous ones."""
    python, ros = map(groups, requirement_files(root, distro))
    if name == FULL:
        earlier = GROUPS[BUILD] + GROUPS[DEMO]
        return [line for heading in python if heading not in earlier for line in python[heading]]
    lines = [line for heading in GROUPS[name] for line in python[heading]]
    if name == BUILD:
        lines += [line for group in ros.values() for line in group]
    return lines
