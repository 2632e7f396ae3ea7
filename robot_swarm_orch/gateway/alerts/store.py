# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The alert history on disk, which the gateways that share a data_dir keep together.

`alerts.json` has the alerts. `alerts_observed.json` says which conditions each gateway observes,
and until when that counts, so that a gateway that has died keeps no alert active.
"""

from contextlib import suppress
from dataclasses import asdict, fields, replace
import errno
import fcntl
import json
from math import inf
from pathlib import Path
import secrets
import time
from typing import BinaryIO, cast, Dict, FrozenSet, List, Optional, Sequence, Tuple, Union

from robot_swarm_orch.gateway.alerts.book import Alert, AlertBook, Condition
from robot_swarm_orch.gateway.alerts.conditions import stored_reason_code
from robot_swarm_orch.gateway.supervision import LOG
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.clock_skew import CLOCKS_DIFFER_S

VERSION = 1
OBSERVED_S, _RENEW_S = 15.0, 5.0
"""An observation counts this long, and is renewed this often [s]."""
_LOCK_S, _POLL_S = 1.0, 0.01


class AlertFiles:
    """One gateway's access to the files. All methods block on the disk, and raise OSError."""

    def __init__(self, folder: Path):
        """Touch nothing yet."""
        self.path, self._observed_path = folder / 'alerts.json', folder / 'alerts_observed.json'
        self._gateway = secrets.token_hex(8)
        self._contents: Tuple[Optional[bytes], ...] = (None, None)  # after the last exchange
        self._alerts: List[Alert] = []
        self._observed: FrozenSet[str] = frozenset()
        self._renewed_s = -inf

    def is_due(self, observed: FrozenSet[str], now_s: float) -> bool:
        """Return whether another gateway has written, or observations need to be written."""
        return self._must_renew(observed, now_s) or self._read() != self._contents

    def exchange(self, book: AlertBook, now_s: float) -> Tuple[List[Alert], Dict[str, float]]:
        """Merge a copy of a book with the files; return the arguments for `AlertBook.merge`."""
        self.path.parent.mkdir(parents=True, exist_ok=True)
        with self.path.with_suffix('.lock').open('ab') as lock:
            _lock(lock)
            history, observations = self._read()
            stored = self._alerts if history == self._contents[0] else read_alerts(self.path)
            others = [row for row in _rows_in(observations)
                      if now_s < row[0] <= now_s + OBSERVED_S + CLOCKS_DIFFER_S
                      and row[1] != self._gateway]
            elsewhere = {key: until_s for until_s, _, key in sorted(others)}
            book.merge(stored, elsewhere)
            if self._must_renew(book.observed, now_s):
                own = [(now_s + OBSERVED_S, self._gateway, key) for key in book.observed]
                write_whole(self._observed_path,
                            json.dumps({'version': VERSION, 'observed': others + own}).encode())
                self._observed, self._renewed_s = book.observed, now_s
            if book.alerts() != stored:
                write_alerts(self.path, book.alerts())
            self._contents, self._alerts = self._read(), book.alerts()
        return self._alerts, elsewhere

    def _must_renew(self, observed: FrozenSet[str], now_s: float) -> bool:
        return observed != self._observed or (
            bool(observed) and abs(now_s - self._renewed_s) >= _RENEW_S)

    def _read(self) -> Tuple[Optional[bytes], ...]:
        return _content(self.path), _content(self._observed_path)


def _content(path: Path) -> Optional[bytes]:
    with suppress(FileNotFoundError, NotADirectoryError):
        return path.read_bytes()
    return None


def _rows_in(content: Optional[bytes]) -> List[Tuple[float, str, str]]:
    """Return (until [s], gateway, key) of each observation; a damaged file has none."""
    with suppress(KeyError, TypeError, ValueError):
        return [(float(until_s), str(gateway), str(key))
                for until_s, gateway, key in json.loads(content or b'')['observed']]
    return []


def _lock(file: BinaryIO) -> None:
    """Lock a file until it is closed; a gateway that is frozen with the lock blocks no other."""
    for _ in range(round(_LOCK_S / _POLL_S)):
        with suppress(BlockingIOError):
            return fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        time.sleep(_POLL_S)
    raise OSError(errno.EAGAIN, 'another gateway holds the lock; end it if it hangs', file.name)


def read_alerts(path: Path) -> List[Alert]:
    """Return the stored alerts. A file that cannot be used is renamed, never overwritten."""
    try:
        content = json.loads(path.read_bytes())
        if content['version'] != VERSION:
            raise ValueError(f'format version {content["version"]!r} is unknown')
        alerts = [Alert(**{**row, 'condition': Condition(**row['condition'])})
                  for row in content['alerts']]
        records: List[Union[Alert, Condition]] = [*alerts, *(one.condition for one in alerts)]
        for record in records:
            for field in fields(record):
                if not isinstance(getattr(record, field.name), cast(type, field.type)):
                    raise TypeError(f'{field.name} has the wrong type')
        for one in alerts:
            one.condition = replace(one.condition, reason_code=stored_reason_code(one.condition))
        return alerts
    except (FileNotFoundError, NotADirectoryError):
        return []
    except (KeyError, OSError, TypeError, ValueError) as error:
        aside = path.with_name(f'{path.name}.unreadable')
        LOG.warning('cannot read %s (%s): the alert history starts empty, and the file is kept '
                    'as %s', path, error, aside.name)
        try:
            path.replace(aside)
        except OSError as failure:
            LOG.warning('cannot rename %s: %s', path, failure)
        return []


def write_alerts(path: Path, alerts: Sequence[Alert]) -> None:
    """Replace the file; raises OSError."""
    path.parent.mkdir(parents=True, exist_ok=True)
    rows = [asdict(one) for one in alerts]
    for row in rows:  # earlier releases reject a field that they do not know
        del row['condition']['reason_code'], row['is_reason_new']
    write_whole(path, json.dumps({'version': VERSION, 'alerts': rows}).encode())
