# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends crash reports to Sentry or a compatible service (GlitchTip, Bugsink).

The address (DSN) is `https://KEY@HOST/PROJECT`, as the service shows it. An event's id follows
from the report, so one that is sent twice counts once.
"""

from hashlib import blake2b
import json
from pathlib import Path
import re
from typing import List, NamedTuple
from urllib.parse import urlsplit

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.telemetry.crashes import note_sent, unsent
from robot_swarm_orch.util.documents import Document

TIMEOUT_S = 3.0
_FRAME = re.compile(r'File "(?P<file>[^"]+)", line (?P<line>\d+),? in (?P<name>\S+)')


class Service(NamedTuple):
    """Where envelopes go, and the public key that the service knows the project by."""

    url: str
    key: str


def service_of(dsn: str) -> Service:
    """Return what an address means; raise ConfigError."""
    try:
        parts = urlsplit(dsn)
        path, _, project = parts.path.rpartition('/')
        port = f':{parts.port}' if parts.port else ''
    except ValueError:
        parts, path, project, port = urlsplit(''), '', '', ''
    is_whole = parts.username and parts.hostname and project
    if parts.scheme not in ('http', 'https') or not is_whole:
        raise ConfigError('crash_dsn must be the address that Sentry shows for the project, such '
                          'as https://KEY@sentry.example/42')
    return Service(f'{parts.scheme}://{parts.hostname}{port}{path}/api/{project}/envelope/',
                   str(parts.username))


def envelope_of(report: Document) -> bytes:
    """Return a report as an envelope with one event."""
    number = blake2b(json.dumps([report[name] for name in ('time', 'node', 'trace')]).encode(),
                     digest_size=16).hexdigest()
    kind, _, words = str(report['what']).partition(': ')
    event = {
        'event_id': number, 'timestamp': report['time'], 'platform': 'python', 'level': 'fatal',
        'release': report.get('build', ''), 'server_name': report['node'],
        'exception': {'values': [{'type': kind, 'value': words, 'stacktrace': {
            'frames': _frames(str(report['trace']))}}]},
        'breadcrumbs': {'values': [{'message': line} for line in report.get('log', ())]},
        'extra': {'state': report.get('state', {}), 'trace': report['trace']}}
    body = json.dumps(event).encode()
    heads = {'event_id': number}, {'type': 'event', 'length': len(body)}
    return b'\n'.join([*(json.dumps(head).encode() for head in heads), body, b''])


def _frames(trace: str) -> List[Document]:
    """Return where the program was, the innermost place last."""
    frames = [{'filename': found['file'], 'lineno': int(found['line']), 'function': found['name']}
              for found in _FRAME.finditer(trace)]
    return frames[::-1] if 'most recent call first' in trace else frames


def send_new(folder: Path, service: Service) -> int:
    """Send the reports that were not sent yet; return how many were. Raises OSError."""
    count = 0
    for path, report in unsent(folder):
        from urllib.request import Request, urlopen  # late: it loads HTTP and TLS
        request = Request(service.url, envelope_of(report), {
            'Content-Type': 'application/x-sentry-envelope',
            'X-Sentry-Auth': f'Sentry sentry_version=7, sentry_client=robot_swarm_orch/1, '
                             f'sentry_key={service.key}'})
        with urlopen(request, timeout=TIMEOUT_S):
            note_sent(path, report)
        count += 1
    return count
