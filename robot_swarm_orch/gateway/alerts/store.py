# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The file with a gateway's alerts."""

from dataclasses import asdict, fields, replace
import json
from pathlib import Path
from typing import cast, List, Sequence, Union

from robot_swarm_orch.gateway.alerts.book import Alert, Condition
from robot_swarm_orch.gateway.alerts.conditions import stored_reason_code
from robot_swarm_orch.gateway.supervision import LOG
from robot_swarm_orch.util.atomic_files import write_whole

VERSION = 1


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
        del row['condition']['reason_code']
    write_whole(path, json.dumps({'version': VERSION, 'alerts': rows}).encode())
