# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads recordings of ROS 2 (.db3, .mcap) and ROS 1 (.bag) as serialized ROS 2 messages.

Format and compression are recognized by content, so metadata.yaml is not needed. MCAP is read with
`mcap`, which unlike `rosbags` accepts a file that is cut off.
"""

from contextlib import closing, contextmanager
from pathlib import Path
import re
import shutil
import sqlite3
import struct
import sys
from tempfile import TemporaryDirectory
from typing import Callable, Iterator, List, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.missing_packages import pip_install

Message = Tuple[str, str, bytes, float]
"""Topic, type, CDR bytes, and the time of recording [s]."""
Filter = Callable[[str, str], bool]
"""Whether a message of a topic and type is wanted."""

_FILE_NAME = re.compile(r'[^.].*(?<!\.orig)\.(db3|mcap|bag)(\.zstd|\.active)?')
_ZSTD = b'\x28\xb5\x2f\xfd'
_HOW = 'Record with `ros2 bag record --storage mcap`'
_PROGRESS = 20_000  # messages between two lines


def bag_files(folder: Path) -> List[Path]:
    """Return the parts of the recording in a folder, in their order."""
    found = {one for one in folder.glob('*') if _FILE_NAME.fullmatch(one.name) and one.is_file()}
    # `ros2 bag play` leaves an unpacked copy beside a compressed file.
    return sorted((one for one in found if one.with_suffix('') not in found),
                  key=lambda one: (len(one.name), one.name))


def messages_in(path: Path, show: Callable[[str], None],
                wants: Filter = lambda topic, kind: True) -> Iterator[Message]:
    """Yield the messages of a file or of a bag's folder; raises ConfigError."""
    check(path.exists(), f'cannot read {path}: there is no such file or folder')
    files = bag_files(path) if path.is_dir() else [path]
    if not files:
        below = [str(one) for one in sorted(path.glob('*')) if bag_files(one)]
        raise ConfigError(f'the folder {path} has no .mcap file, .db3 file or .bag file. '
                          + (f'Choose one of {", ".join(below[:5])}' if below else _HOW))
    count = 0

    def counting(topic: str, kind: str) -> bool:
        nonlocal count
        count += 1
        if count % _PROGRESS == 0:
            show(f'{count} messages read')
        return wants(topic, kind)
    for file in files:
        try:
            with TemporaryDirectory() as scratch:
                yield from _read_file(file, Path(scratch), counting)
        except ImportError as error:
            raise ConfigError(f'reading {file} needs {error.name}: {pip_install("mcap rosbags")}, '
                              f'using {sys.executable}') from error
        except (_Damaged, OSError) as error:
            check(count > 0, f'cannot read {file}: {error}')
            show(f'{file}: {error}; using what can be read')


class _Damaged(Exception):
    """A file cannot be read to its end."""


@contextmanager
def _decoding(remedy: str) -> Iterator[None]:
    try:
        yield
    except ImportError:
        raise
    except Exception as error:  # each decoder and decompressor has errors of its own
        raise _Damaged(f'it is cut off or damaged ({str(error) or type(error).__name__}). '
                       f'{remedy}') from error


def _read_file(file: Path, scratch: Path, wants: Filter) -> Iterator[Message]:
    with file.open('rb') as stream:
        magic = stream.read(32)
    if magic.startswith(_ZSTD):
        from zstandard import ZstdDecompressor
        unpacked = scratch / f'{file.name}.unpacked'
        with _decoding(_HOW), file.open('rb') as source, unpacked.open('wb') as target:
            ZstdDecompressor().copy_stream(source, target)
        return _read_file(unpacked, scratch, wants)
    if magic.startswith(b'\x89MCAP'):
        return _read_mcap(file, wants)
    if magic.startswith(b'SQLite format 3\0'):
        return _read_sqlite(file, scratch / 'bag.db3', wants)
    if magic.startswith(b'#ROSBAG'):
        return _read_ros1(file, wants)
    if magic.startswith(b'version https://git-lfs'):
        raise _Damaged('it is a Git LFS pointer. Run `git lfs pull`')
    raise _Damaged(f'it is {"not a .db3, .mcap or .bag recording" if magic else "empty"}. {_HOW}')


def _unpacked(data: bytes) -> bytes:
    """Undo `--compression-mode message`."""
    if not data.startswith(_ZSTD):
        return data
    from zstandard import ZstdDecompressor
    return bytes(ZstdDecompressor().decompressobj().decompress(data))


def _read_mcap(file: Path, wants: Filter) -> Iterator[Message]:
    from mcap.reader import NonSeekingReader
    with _decoding('End a recorder with Ctrl-C'), file.open('rb') as stream:
        for schema, channel, message in NonSeekingReader(stream).iter_messages(
                log_time_order=False):
            kind = schema.name if schema else 'unknown'
            if wants(channel.topic, kind):
                yield channel.topic, kind, _unpacked(message.data), 1e-9 * message.log_time


def _read_sqlite(file: Path, alias: Path, wants: Filter) -> Iterator[Message]:
    from rosbags.rosbag2 import Reader
    with _decoding('Repair it with `sqlite3 FILE .recover | sqlite3 repaired.db3`'):
        log = Path(f'{file}-wal')
        if log.exists() and log.stat().st_size:  # the last messages of a killed recorder
            shutil.copyfile(file, alias)
            shutil.copyfile(log, f'{alias}-wal')
            with closing(sqlite3.connect(alias)) as database:
                database.execute('PRAGMA wal_checkpoint')
        else:
            alias.symlink_to(file.resolve())  # the library goes by the suffix
        with Reader(alias) as reader:
            for source, time_ns, data in reader.messages():
                if wants(source.topic, source.msgtype):
                    yield source.topic, source.msgtype, _unpacked(data), 1e-9 * time_ns


def _read_ros1(file: Path, wants: Filter) -> Iterator[Message]:
    from rosbags.rosbag1 import Reader
    from rosbags.typesys import get_typestore, Stores
    types = get_typestore(Stores.ROS2_JAZZY)
    with _decoding('Repair it with `rosbag reindex`'), Reader(file) as reader:
        for source, time_ns, data in reader.messages():
            topic = '/' + source.topic.lstrip('/')
            kind = source.msgtype.replace('tf/msg/tfMessage', 'tf2_msgs/msg/TFMessage')
            if kind in types.types and wants(topic, kind):
                if kind.endswith('/BatteryState') and 'cell_temperature' not in source.msgdef.data:
                    data = _with_temperatures(data)
                yield topic, kind, bytes(types.ros1_to_cdr(data, kind)), 1e-9 * time_ns


def _with_temperatures(battery: bytes) -> bytes:
    """Return a BatteryState from before ROS Noetic in today's layout, without cells and texts."""
    current_at = 20 + struct.unpack_from('<I', battery, 12)[0]  # after the header and the voltage
    return battery[:current_at] + bytes(4) + battery[current_at:current_at + 24] + bytes(16)
