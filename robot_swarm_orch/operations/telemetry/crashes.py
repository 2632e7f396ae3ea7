# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Crash reports: one JSON file per crash, in one directory.

A report says which release it was, where the program was, how it did a second before, and what it
logged last. What looks like a secret is struck out; values of parameters, variables and the
environment never come in.
"""

from datetime import datetime, timezone
import json
import os
from pathlib import Path
import re
import traceback
from typing import Iterator, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.operations.telemetry.black_box import Left, left_behind, object_in, SUFFIX
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.retention import delete_surplus

FOLDER = 'crashes'
REPORTS_MAX = 20
"""So many reports a folder keeps; the oldest give way."""
LINES_MAX = 100
_TAIL_BYTES = 16_384
_HIDDEN = '[hidden]'
_SECRETS = tuple((re.compile(pattern, re.IGNORECASE | re.DOTALL), shown) for pattern, shown in (
    (r'-----BEGIN [^-]*PRIVATE KEY-----.*?(-----END [^-]*-----|\Z)', _HIDDEN),
    (r'\b(whsec_|eyJ)[\w+/=.-]+', _HIDDEN),
    (r'\b(bearer|basic)\s+[\w+/=.-]+', rf'\1 {_HIDDEN}'),
    (r'\bscrypt\$[\w$]+', _HIDDEN),
    (r'([\'"](?:d|k|p|q|dp|dq|qi)[\'"]\s*:\s*[\'"])[\w-]{20,}', rf'\1{_HIDDEN}'),  # JSON Web Keys
    # 32 bytes in Base64: fleet keys and session cookies
    (r'[a-z\d+/]{43}=|(?<![\w-])(?-i:(?=[\w-]*[a-z][A-Z]))[\w-]{43}(?![\w-])', _HIDDEN),
    (r'\b(\w+://)[^/\s@]+@', rf'\1{_HIDDEN}@'),
    # gateway_refused.token is a counter
    (r'((?:password|passwd|secret|(?<!gateway_refused\.)token|api_?key|private_?key)'
     r'[\'"]?\s*[:=]\s*)'
     r'("[^"]*"|\'[^\']*\'|[^\s,;)}\]]+)', rf'\1{_HIDDEN}')))


class Crash(NamedTuple):
    """A report, as `swarm doctor` names it."""

    path: str
    node: str
    time: str
    what: str


def without_secrets(text: str) -> str:
    """Return a text in which nothing is left that looks like a password, a token or a key."""
    for pattern, shown in _SECRETS:
        text = pattern.sub(shown, text)
    return text


def report_of(left: Left, time_s: float, error: Optional[BaseException] = None) -> Document:
    """Return the report about a process; error: what ended it, else its fault handler says."""
    if error is None:
        what, trace = left.faults.partition('\n')[0], left.faults
    else:
        what = ''.join(traceback.format_exception_only(type(error), error)).strip()
        trace = ''.join(traceback.format_exception(type(error), error, error.__traceback__))
    lines = [*tail_of(str(left.who.get('ros_log', '')))[-LINES_MAX // 2:],
             *left.lines][-LINES_MAX:]
    stamp = datetime.fromtimestamp(time_s, timezone.utc).isoformat(timespec='milliseconds')
    told = {'time': stamp.replace('+00:00', 'Z'), **left.who, 'what': what, 'trace': trace,
            'state': left.state, 'log': lines}
    told.pop('ros_log', None)
    return scrubbed(told)


def site_without_secrets(text: str) -> str:
    """Return a site file without secrets in its comments; none of its keys takes one."""
    return re.sub('#.*', lambda comment: without_secrets(comment[0]), text)


def scrubbed(value: Json) -> Json:
    """Return a copy whose strings are `without_secrets`."""
    if isinstance(value, str):
        return without_secrets(value)
    if isinstance(value, dict):
        return {name: scrubbed(item) for name, item in value.items()}
    return [scrubbed(item) for item in value] if isinstance(value, list) else value


def tail_of(path: str) -> List[str]:
    """Return the last lines of ROS's log file of the process."""
    try:
        with open(path, 'rb') as file:
            file.seek(max(0, os.path.getsize(path) - _TAIL_BYTES))
            return file.read().decode(errors='replace').splitlines()
    except OSError:
        return []


def write(folder: Path, report: Document) -> Path:
    """Keep a report, and no more than REPORTS_MAX; return its path. Raises OSError."""
    stamp = re.sub(r'\W', '', report['time'])
    path = folder / f'{stamp}-{report["node"]}.json'
    _write_json(path, report)
    delete_surplus(sorted(folder.glob('*.json')), REPORTS_MAX, path)
    return path


def gather(folder: Path) -> None:
    """Write reports about processes that died here without a word; raises OSError."""
    for path, left in _dead(folder):
        if left.faults:
            write(folder, report_of(left, path.stat().st_mtime))
        path.unlink(missing_ok=True)


def _dead(folder: Path) -> Iterator[Tuple[Path, Left]]:
    for path in sorted(folder.glob(f'*{SUFFIX}')):
        left = left_behind(path)
        if left is not None:
            yield path, left


def found_in(folder: Path) -> List[Crash]:
    """Return all crashes that a folder tells of, oldest first; nothing is written there."""
    told = [(path, report) for path in sorted(folder.glob('*.json')) if (report := _read(path))]
    told += [(path, report_of(left, path.stat().st_mtime)) for path, left in _dead(folder)
             if left.faults]
    return [Crash(str(path), *(str(report.get(name, '')) for name in ('node', 'time', 'what')))
            for path, report in told]


def latest(folder: Path, count: int = 2) -> List[Document]:
    """Return the newest reports in a folder."""
    return [_read(path) for path in sorted(folder.glob('*.json'))[-count:]]


def _read(path: Path) -> Document:
    try:
        return object_in(path.read_bytes())
    except OSError:
        return {}


def unsent(folder: Path) -> Iterator[Tuple[Path, Document]]:
    """Yield the reports that no service has taken yet."""
    for path in sorted(folder.glob('*.json')):
        report = _read(path)
        if report and not report.get('sent'):
            yield path, report


def note_sent(path: Path, report: Document) -> None:
    """Note that a service has taken a report."""
    _write_json(path, {**report, 'sent': True})


def _write_json(path: Path, report: Document) -> None:
    write_whole(path, f'{json.dumps(report, indent=2)}\n'.encode())
