# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Parses the `console` blocks of a tutorial, and compares their output with real output.

In such a block:

* `$ COMMAND` is followed by its output. It must exit with 0, unless `$ echo $?` shows otherwise.
* A command that ends with `# keep running` stays active, as in a terminal of its own.
* Output at the start of a block comes from the latest command that is still running.
* `^C` interrupts all running commands, the latest first.

Only stable parts of the output are compared: IDs, states, field names, JSON values and HTTP codes.
Commands in other blocks, such as `bash`, are not run.
"""

from dataclasses import dataclass, field
from pathlib import Path
import re
from typing import List, Optional, Tuple

TUTORIALS = Path(__file__).resolve().parents[2] / 'docs' / 'tutorials'
INTERRUPT = '^C'
KEEP_RUNNING = '# keep running'

_BLOCK = re.compile(r'(?ms)^```console\n(.*?)^```')
_STABLE = re.compile(r"""
    "\w+":\ ?(?:"[^"]*"|true|false)         # JSON member
  | ^(?:retry|data):                        # field of a server-sent event
  | ^\d{3}$                                 # HTTP status
  | \b\d\ of\ \d\b                          # count
  | \b[a-z_]+\ +0$                          # counter in a report
  | \b[A-Za-z_]+-?\d+\b                     # ID
  | \b[a-z]+(?:_[a-z]+)+\b                  # field name
  | \b(?:[A-Z]{4,}|done|emergency|voter|started)\b  # state
""", re.VERBOSE)


@dataclass
class Step:
    """A command and its documented output. An empty command continues a running one."""

    command: str
    output: List[str] = field(default_factory=list)
    exit_code: Optional[int] = None


def parse_steps(text: str) -> List[Step]:
    """Return the steps of a page."""
    steps: List[Step] = []
    for block in _BLOCK.findall(text):
        lines = re.sub(r'\\\n *', '', block).splitlines()
        if not lines[0].startswith(('$ ', INTERRUPT)):
            steps.append(Step(''))
        remaining = iter(lines)
        for line in remaining:
            if line == '$ echo $?':
                steps[-1].exit_code = int(next(remaining))
            elif line.startswith('$ ') or line == INTERRUPT:
                steps.append(Step(line.removeprefix('$ ')))
            else:
                steps[-1].output.append(line)
    return steps


def read_page(name: str) -> str:
    """Return the text of a tutorial."""
    return (TUTORIALS / f'{name}.md').read_text(encoding='utf-8')


def points_in(text: str) -> List[Tuple[float, float]]:
    """Return the points that a text gives as (x, y)."""
    return [(float(x), float(y)) for x, y in re.findall(r'\(([\d.]+), ([\d.]+)\)', text)]


def places_in(text: str) -> List[Tuple[str, List[Tuple[float, float]]]]:
    """Return a page's table of places: the kind, the point, and perhaps a point to face."""
    return [(kind, points_in(rest)) for kind, rest in re.findall(r'(?m)^\| ([a-z]+) \|(.*)', text)]


def missing_lines(documented: List[str], actual: str) -> List[str]:
    """Return the documented lines whose stable parts are not together on any actual line."""
    def is_present(line: str) -> bool:
        patterns = [_pattern(match) for match in _STABLE.finditer(line)]
        return not patterns or any(all(re.search(pattern, other) for pattern in patterns)
                                   for other in actual.splitlines())
    return [line for line in documented if not is_present(line)]


def _pattern(match: re.Match) -> str:
    """Return a pattern for one stable part, allowing for what differs between runs."""
    pattern = ' +'.join(map(re.escape, match[0].split()))
    pattern = re.sub(r'c\d$', r'c\\d', pattern)  # any coordinator can be the leader
    if match.start():
        pattern = re.sub(r'^r00\d$', r'r00\\d', pattern)  # any simulated robot can get an order
    if pattern == '201':
        pattern = '20[01]'  # the retry of a request that timed out gets 200
    return rf'(?<![\w.]){pattern}(?!\w|\.\d)'
