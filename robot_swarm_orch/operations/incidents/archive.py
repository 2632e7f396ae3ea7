# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ZIP file of an incident. Every text loses its secrets on the way in."""

from datetime import datetime, timezone
from io import BytesIO
import json
from typing import Dict, Iterator, NamedTuple, Tuple
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from robot_swarm_orch.about import release
from robot_swarm_orch.domain.audit import NoteTopic
from robot_swarm_orch.operations.telemetry.crashes import (
    scrubbed, site_without_secrets, without_secrets)
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.precedence import PRECEDENCE
from robot_swarm_orch.util.wording import first_few


class Scope(NamedTuple):
    """What to export: a span of ROS time [s], and the robots to download from; none means all."""

    site_id: str
    at_s: float
    around_s: float
    robots: Tuple[str, ...] = ()

    @property
    def span_s(self) -> Tuple[float, float]:
        """Return its start and its end."""
        return max(0.0, self.at_s - self.around_s), self.at_s + self.around_s

    @property
    def file_name(self) -> str:
        """Return the usual name of the archive."""
        return f'incident-{self.site_id}-{_utc(self.at_s):%Y%m%dT%H%M%SZ}.zip'

    @property
    def audit_topic(self) -> str:
        """Return what the audit trail says of its export."""
        robots = f' of {first_few(self.robots, 3)}' if self.robots else ''
        return NoteTopic.EXPORT_INCIDENT(scope=f'at {_utc(self.at_s):%Y-%m-%d %H:%M:%S} UTC'
                                         f'{robots}, {self.around_s:g} s before and after')


def _utc(time_s: float) -> datetime:
    return datetime.fromtimestamp(time_s, timezone.utc)


class Archive:
    """`files` by path, whose suffix says what they hold, and why each `missing` part is."""

    def __init__(self, scope: Scope):
        """Start empty."""
        self.scope = scope
        self.files: Dict[str, Json] = {}
        self.missing: Dict[str, str] = {}

    def packed(self) -> bytes:
        """Return the ZIP file. This takes a while, so a server calls it in a thread."""
        since, until = (_utc(one).isoformat(timespec='seconds') for one in self.scope.span_s)
        manifest = {'format': 1, 'site': self.scope.site_id, 'since': since, 'until': until,
                    'exported_with': release(), 'missing': [
                        {'what': what, 'why': why} for what, why in sorted(self.missing.items())]}
        buffer, now = BytesIO(), datetime.now().timetuple()[:6]
        with ZipFile(buffer, 'w') as archive:
            for path, content in (('manifest.json', manifest), *sorted(self.files.items())):
                # Robots have hidden the secrets in their recordings.
                data = content if isinstance(content, bytes) else ''.join(_text(path, content))
                archive.writestr(ZipInfo(path, now), data, ZIP_DEFLATED, 1)
        return buffer.getvalue()


def _text(path: str, content: Json) -> Iterator[str]:
    PRECEDENCE.give_way()
    if path.endswith('.jsonl'):
        for item in content:
            PRECEDENCE.give_way()
            yield json.dumps(scrubbed(item)) + '\n'
    elif path.endswith('.json'):
        yield json.dumps(scrubbed(content), indent=2) + '\n'
    else:
        yield (site_without_secrets if path.endswith('.yaml') else without_secrets)(content)
