# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A recording as an MCAP file.

The attachment `recording.json` names the format, the robot, its stops and its software.
`tables.zlib` has one table of `capture.py` in each line of JSON: the sites, the checkpoint, and
then the ticks. In them, `{"site": n}` stands for a site, and `{"bytes": [start, end]}` for a part
of `bytes.zlib`.
"""

from collections import deque
from dataclasses import replace
from functools import lru_cache
from hashlib import sha256
import json
import platform
from typing import Any, Dict, Iterable, Iterator, List, Mapping, NamedTuple, Optional, Tuple
import zlib

import numpy as np
from robot_swarm_orch.about import PACKAGE, PACKAGES, version
from robot_swarm_orch.errors import RecordingError, SwarmError
from robot_swarm_orch.operations.recorder import channels
from robot_swarm_orch.operations.recorder.capture import capture, Table
from robot_swarm_orch.operations.recorder.flight_recorder import Recording, Stop
from robot_swarm_orch.operations.recorder.mcap_format import attachments_in, Channel, McapBuilder
from robot_swarm_orch.operations.recorder.restore import restore
from robot_swarm_orch.operations.telemetry.crashes import site_without_secrets, without_secrets
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.loading import packed, site_in, unpacked
from robot_swarm_orch.site.versions import site_of
import scipy

FORMAT = 1
HEADER, TABLES, BYTES = 'recording.json', 'tables.zlib', 'bytes.zlib'
_UNPACKED_MAX = 256 << 20
_AGENT_SOURCES = ('config.py', 'types.py', 'domain/kinematics.py', 'edge/**/*.py',
                  'routing/**/*.py', 'site/**/*.py', 'domain/stops/*.py')
# People and plugins can put anything into a text, such as the reason of an emergency stop.
_hidden = lru_cache(maxsize=1024)(without_secrets)

Image = Tuple[Channel, float, bytes]
"""A serialized camera image with its channel and time [s; ROS time]."""


class OpenedRecording(NamedTuple):
    """A recording from a file, and a sentence on how its software differs from this, if so."""

    recording: Recording
    other_software: Optional[str]


@lru_cache(maxsize=1)
def software() -> Mapping[str, str]:
    """Return what an agent's decisions depend on besides its inputs. It reads files once."""
    digest = sha256()
    for pattern in _AGENT_SOURCES:
        for path in sorted((PACKAGES / PACKAGE).glob(pattern)):
            digest.update(path.read_bytes())
    return {'version': version(), 'agent code': digest.hexdigest()[:12],
            'Python': platform.python_version(), 'NumPy': np.__version__,
            'SciPy': scipy.__version__, 'processor': platform.machine()}


class Encoder:
    """Encodes one recording: first all of `steps`, which are short, and then `finish`."""

    def __init__(self, recording: Recording, images: Iterable[Image] = ()):
        """Encode nothing yet."""
        self.robot, self.stops = recording.robot, recording.stops
        self.steps = self._steps(recording, images)
        self._file = McapBuilder()
        self._lines: List[bytes] = []
        self._sites: Dict[Site, int] = {}
        self._bytes: Dict[bytes, Tuple[int, int]] = {}
        self._size = 0

    def _steps(self, recording: Recording, all_images: Iterable[Image]) -> Iterator[None]:
        self._lines.append(self._line(recording.checkpoint))
        scan, images = None, deque(all_images)
        for tick in recording.ticks:
            yield
            inputs, changes, *rest = tick
            while images and images[0][1] <= inputs.control_s:
                self._file.add(*images.popleft())
                yield
            changes = [(phase, path, tuple(map(_message_if_error, arguments)), keywords)
                       for phase, path, arguments, keywords in changes]
            self._lines.append(self._line(capture((inputs, changes, *rest))))
            self._file.add(channels.DECISION, inputs.control_s,
                           channels.decision_message(tick, _hidden(tick[4].detail)))
            if inputs.scan is not None and inputs.scan is not scan:
                scan = inputs.scan
                self._file.add(channels.SCAN, inputs.control_s, channels.scan_message(scan))
        self._lines.insert(0, self._line(capture(list(map(_source_of, self._sites)))))

    def _line(self, table: Table) -> bytes:
        for row in table:
            for at in range(3 if row[0] == 'object' else 1, len(row)):
                if type(row[at]) is str:
                    row[at] = _hidden(row[at])
        return json.dumps(table, default=self._reference, separators=(',', ':'),
                          check_circular=False).encode()

    def _reference(self, value: Any) -> Dict[str, object]:
        if isinstance(value, Site):
            return {'site': self._sites.setdefault(value, len(self._sites))}
        if value not in self._bytes:
            self._bytes[value] = self._size, self._size + len(value)
            self._size += len(value)
        return {'bytes': self._bytes[value]}

    def finish(self) -> bytes:
        """Return the file. Its work is compression, during which other threads run."""
        header = {'format': FORMAT, 'robot': self.robot, 'stops': self.stops,
                  'software': software()}
        return self._file.finish({
            HEADER: json.dumps(header).encode(), TABLES: zlib.compress(b'\n'.join(self._lines)),
            BYTES: zlib.compress(b''.join(self._bytes), 1)})


def _source_of(site: Site) -> tuple:
    """Return the arguments of `_site`."""
    def scrub(source: bytes) -> bytes:
        text = unpacked(source)
        shown = site_without_secrets(text)
        return source if shown == text else packed(shown)
    if site.merged_from is None:
        return site.name, site.hash, scrub(site.source), None
    *drawings, ways = site.merged_from
    return site.name, site.hash, None, (
        *(replace(one, text=scrub(one.text)) for one in drawings), ways)


def _message_if_error(value: object) -> object:
    return str(value) if isinstance(value, Exception) else value


def encode(recording: Recording) -> bytes:
    """Return the file of a recording at once."""
    encoder = Encoder(recording)
    deque(encoder.steps, 0)
    return encoder.finish()


def decode(file: bytes) -> OpenedRecording:
    """Return the recording in a file from anywhere; raises RecordingError."""
    attachments, other = attachments_in(file), None
    if HEADER not in attachments:
        raise RecordingError("it is not from a robot's flight recorder")
    try:
        header = json.loads(attachments[HEADER])
        other = _other_software(header['software'])
        if header['format'] != FORMAT:
            raise RecordingError(f'it has format {header["format"]}, not {FORMAT}')
        return OpenedRecording(_recording(header, attachments), other)
    except (SwarmError, AttributeError, LookupError, RecursionError, TypeError, ValueError,
            zlib.error) as error:
        raise RecordingError(
            f'it cannot be read ({error}). {other or "Copy it from the robot again."}') from error


def _other_software(recorded: Mapping[str, str]) -> Optional[str]:
    differences = ', '.join(f'{name} {recorded.get(name, "unknown")} (here: {own})'
                            for name, own in software().items() if recorded.get(name) != own)
    return (f"It was recorded with {differences}. Use the robot's software for an exact replay."
            if differences else None)


def _recording(header: Mapping[str, Any], attachments: Mapping[str, bytes]) -> Recording:
    robot, data = str(header['robot']), _inflated(attachments[BYTES])
    sites: List[Site] = []

    def resolve(reference: Dict[str, Any]) -> object:
        is_site = 'site' in reference
        return sites[reference['site']] if is_site else data[slice(*reference['bytes'])]
    tables = (json.loads(line, object_hook=resolve)
              for line in _inflated(attachments[TABLES]).split(b'\n'))
    sites += [_site(*one) for one in restore(next(tables), robot)]
    checkpoint, *ticks = tables
    stops = [Stop(str(cause), float(time_s)) for cause, time_s in header['stops']]
    if not (stops and ticks):
        raise RecordingError('it is empty')
    return Recording(robot, stops, checkpoint, [restore(tick, robot) for tick in ticks])


def _site(name: str, site_hash: int, source: bytes, merged_from: Optional[tuple]) -> Site:
    site = site_in(unpacked(source), name) if merged_from is None else site_of(*merged_from)
    if site.hash != site_hash:
        raise RecordingError('its site file gives another roadmap here')
    return site


def _inflated(data: bytes) -> bytes:
    stream = zlib.decompressobj()
    result = stream.decompress(data, _UNPACKED_MAX)
    if not stream.eof:
        raise RecordingError('an attachment is truncated or too large')
    return result
