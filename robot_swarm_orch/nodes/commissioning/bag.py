# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads an MCAP file, as `ros2 bag record` writes it, and plays it into a `Recorder`."""

from pathlib import Path
import struct
import sys
from typing import Callable, Iterator, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.commissioning.recorder import Recorder
from robot_swarm_orch.util.missing_packages import importing, pip_install

_HOW = 'Record with `ros2 bag record --storage mcap`'
_PROGRESS = 20_000  # messages between two lines


def messages_in(path: Path,
                show: Callable[[str], None]) -> Iterator[Tuple[str, str, bytes, float]]:
    """Yield topic, type, bytes and time [s] from a file or a bag's folder; raises ConfigError."""
    with importing(f'reading a bag needs mcap: {pip_install("mcap")}, using {sys.executable}'):
        from mcap.exceptions import EndOfFile, McapError
        from mcap.reader import NonSeekingReader
    files = [path] if not path.is_dir() else sorted(
        path.glob('*.mcap'), key=lambda one: (len(one.name), one.name))
    check(bool(files), f'the folder {path} has no .mcap file. {_HOW}')
    count = 0
    for file in files:
        try:
            with file.open('rb') as stream:
                for schema, channel, message in NonSeekingReader(stream).iter_messages(
                        log_time_order=False):
                    yield (channel.topic, schema.name if schema else 'unknown', message.data,
                           1e-9 * message.log_time)
                    count += 1
                    if count % _PROGRESS == 0:
                        show(f'{count} messages read')
        except (EndOfFile, struct.error):
            show(f'{file} is cut off, as after a recorder was killed; using what it has')
        except (OSError, McapError) as error:
            raise ConfigError(f'cannot read {file}: {error}. {_HOW}') from error


def read_bag(path: Path, recorder: Recorder, show: Callable[[str], None]) -> None:
    """Read a file, or all files in a bag's folder; raises ConfigError."""
    keys, found = {name: key for key, name in recorder.names.items()}, set()
    for topic, kind, data, time_s in messages_in(path, show):
        found.add(topic)
        if (key := keys.get(topic)) and recorder.note_type(key, kind):
            recorder.take(key, data, time_s)
    check(not found.isdisjoint({recorder.names['odom'], recorder.names['scan']}),
          f'{path} has neither {recorder.names["odom"]} nor {recorder.names["scan"]}, but '
          f'{", ".join(sorted(found)[:12]) or "no messages"}: give the namespace of the robot, or '
          'set --odom-topic and --scan-topic')
