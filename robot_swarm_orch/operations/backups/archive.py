# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The backup format: a ZIP file whose `manifest.json` lists each member with its checksum."""

from contextlib import contextmanager
from dataclasses import asdict, dataclass
import hashlib
import json
import os
from pathlib import Path
import stat
from typing import Any, BinaryIO, Dict, Iterator, Optional, Sequence, Type, TypeVar
import zipfile
import zlib

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError, StorageError
from robot_swarm_orch.operations.backups.folders import PARTS
from robot_swarm_orch.operations.backups.live_copy import SLICE_BYTES

MANIFEST, VERSION, SUFFIX = 'manifest.json', 1, '.zip'
_MANIFEST_BYTES_MAX = 64 << 20
_Record = TypeVar('_Record')


@dataclass(frozen=True)
class Member:
    """A file in an archive."""

    size: int
    sha256: str
    is_private: bool  # other users could not read it
    is_secret: bool


@dataclass(frozen=True)
class LogSummary:
    """Whose Raft log an archive has, and how far it reaches."""

    cluster_id: str
    group_id: int
    term: int
    index: int
    has_diverged: bool


@dataclass(frozen=True)
class Origin:
    """Where and when an archive was made. `server` is its coordinator's ID, if it has one."""

    site: str
    server: str
    time_s: float
    release: str


class ArchiveWriter:
    """Adds files to a new archive, which is valid once it is finished. Raises OSError."""

    def __init__(self, file: BinaryIO):
        """Write into an open file."""
        self._file = file
        self._zip = zipfile.ZipFile(file, 'w', zipfile.ZIP_DEFLATED, compresslevel=1)
        self._members: Dict[str, Member] = {}

    def add(self, name: str, path: Path, is_secret: bool = False) -> None:
        """Add a file."""
        digest = hashlib.sha256()
        with open(path, 'rb') as source, self._zip.open(name, 'w', force_zip64=True) as member:
            while data := source.read(SLICE_BYTES):
                digest.update(data)
                member.write(data)
                os.fdatasync(self._file)
            is_private = not os.fstat(source.fileno()).st_mode & stat.S_IROTH
            self._members[name] = Member(source.tell(), digest.hexdigest(), is_private, is_secret)

    def finish(self, origin: Origin, log: Optional[LogSummary]) -> None:
        """Add the manifest, and sync the file."""
        self._zip.writestr(MANIFEST, json.dumps({
            'version': VERSION, 'origin': asdict(origin), 'log': log and asdict(log),
            'members': {name: asdict(one) for name, one in self._members.items()}}, indent=1))
        self.close()
        os.fsync(self._file)

    def close(self) -> None:
        """Stop writing."""
        self._zip.close()


class Archive:
    """An archive to read. Only what the manifest lists is extracted, and only as regular files."""

    def __init__(self, path: Path):
        """Read the manifest; raise StorageError if it is damaged, ConfigError if it is too new."""
        self.path = path
        with self._opened() as archive, archive.open(MANIFEST) as file:
            manifest = json.loads(file.read(_MANIFEST_BYTES_MAX))
            check(manifest['version'] == VERSION,
                  f'{path} has format version {manifest["version"]!r}, but this release reads '
                  f'version {VERSION}: install the release that wrote it')
            self.origin = _record(Origin, manifest['origin'])
            self.log = None if manifest['log'] is None else _record(LogSummary, manifest['log'])
            self.members = {_safe(name): _record(Member, one)
                            for name, one in manifest['members'].items()}

    def part(self, part: str) -> Dict[str, Member]:
        """Return the members below a top folder, by their paths in it."""
        return {name.partition('/')[2]: one for name, one in self.members.items()
                if name.startswith(f'{part}/')}

    def verify(self) -> None:
        """Read all members; raise StorageError if one differs from the manifest."""
        for name in self.members:
            for _ in self._slices(name):
                pass

    def extract(self, part: str, folder: Path, patterns: Sequence[str] = ('*',)) -> None:
        """Write the files of a part that match a pattern into a new, private folder."""
        for name, member in self.part(part).items():
            if any(map(Path(name).match, patterns)):
                path = folder / name
                path.parent.mkdir(parents=True, exist_ok=True)
                with open(path, 'xb') as file:
                    path.chmod(0o600 if member.is_private or member.is_secret else 0o644)
                    for data in self._slices(f'{part}/{name}'):
                        file.write(data)
                        file.flush()
                        os.fdatasync(file)

    def _slices(self, name: str) -> Iterator[bytes]:
        member, digest = self.members[name], hashlib.sha256()
        with self._opened() as archive, archive.open(name) as file:
            if archive.getinfo(name).file_size != member.size:
                raise ValueError(f'{name} has the wrong size')
            while data := file.read(SLICE_BYTES):
                digest.update(data)
                yield data
            if digest.hexdigest() != member.sha256:
                raise ValueError(f'{name} has the wrong checksum')

    @contextmanager
    def _opened(self) -> Iterator[zipfile.ZipFile]:
        try:
            with zipfile.ZipFile(self.path) as archive:
                yield archive
        except ConfigError:
            raise
        except (FileNotFoundError, PermissionError) as error:
            raise ConfigError(f'cannot read {self.path}: {error.strerror}') from error
        except (zipfile.BadZipFile, zlib.error, OSError, EOFError, RuntimeError, ValueError,
                KeyError, TypeError, AttributeError) as error:
            raise StorageError(f'{self.path} is damaged or is not a backup ({error}): move it '
                               'away and use another archive') from error


def _safe(name: str) -> str:
    part, *steps = name.split('/')
    if part not in PARTS or not steps or {'', '.', '..'} & set(steps) or '\0' in name:
        raise ValueError(f'the path {name!r} is not allowed')
    return name


def _record(kind: Type[_Record], values: Dict[str, Any]) -> _Record:
    for name, wanted in kind.__annotations__.items():
        if type(values[name]) is not wanted:
            raise ValueError(f'its manifest has an invalid {name}')
    return kind(**{name: values[name] for name in kind.__annotations__})
