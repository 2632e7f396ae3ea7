# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Writes an archive of a running server, checks it, and deletes old ones."""

from contextlib import closing, suppress
from dataclasses import dataclass, field, replace
from pathlib import Path
import re
import shutil
from tempfile import TemporaryDirectory
import time
from typing import Callable, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds
from robot_swarm_orch.coordinator.replication.restore import restored
from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.operations.backups.archive import (
    Archive, ArchiveWriter, LogSummary, Origin, SUFFIX)
from robot_swarm_orch.operations.backups.folders import CONFIG, COORDINATOR, Folders
from robot_swarm_orch.operations.backups.live_copy import copy_database, copy_log, log_files
from robot_swarm_orch.operations.bringup import holds_log
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.raft.disk import OsDisk
from robot_swarm_orch.util.atomic_files import locked

RESERVE_BYTES = 2 * Bounds().reserve_bytes
"""Left free, because a coordinator on the same disk stops its event log at half of this."""
_DATABASE, _SCRATCH = '.sqlite3', '.swarm-backup-'
_NAME = re.compile(r'(?P<series>.+)-(?P<day>\d{8})T\d{6}Z' + re.escape(SUFFIX)).fullmatch
_ANNOUNCED_BYTES = 20 << 20


@dataclass
class Selection:
    """A server's files: (name, path, is a secret) of those to copy, and those left out."""

    files: List[Tuple[str, Path, bool]] = field(default_factory=list)
    secrets: List[Path] = field(default_factory=list)
    elsewhere: List[Path] = field(default_factory=list)


def select(folders: Folders, destination: Path, with_secrets: bool) -> Selection:
    """Return what goes into an archive, besides the Raft log."""
    chosen = Selection(elsewhere=list(folders.elsewhere))
    for name, path in folders.files(destination):
        # Root must not follow a link that the service could have made.
        if path.is_dir() or path.is_symlink() and not name.startswith(f'{CONFIG}/'):
            chosen.elsewhere.append(path)
        elif path.is_file():
            is_secret = folders.is_secret(name, path)
            if is_secret and not (with_secrets or folders.is_needed(name, path)):
                chosen.secrets.append(path)
            else:
                chosen.files.append((name, path, is_secret))
    return chosen


def create(folders: Folders, chosen: Selection, destination: Path, origin: Origin,
           progress: Callable[[str], None] = lambda text: None) -> Archive:
    """Write an archive, which gets its name only after the check. A log overrides `origin`."""
    check(folders.coordinator is None or holds_log(folders.coordinator),
          f'{folders.coordinator} has no log yet: start the coordinator first')
    if not destination.is_dir():
        destination.mkdir(0o700, parents=True)
        folders.give_to_service(destination)
    prefix = f'{_SCRATCH}{origin.server}.'  # servers may share the destination
    with locked(folders.data):
        for interrupted in destination.glob(f'{prefix}*'):
            shutil.rmtree(interrupted, ignore_errors=True)
        _check_room(folders, chosen, destination)
        with TemporaryDirectory(prefix=prefix, dir=destination) as scratch:
            draft = Path(scratch, 'archive')
            _write(draft, folders.coordinator, chosen, origin, progress)
            archive = Archive(draft)
            archive.verify()
            folders.give_to_service(draft)
            path = draft.replace(destination / _name_of(archive))
    OsDisk.sync_folder(destination)
    return Archive(path)


def _size(path: Path) -> int:
    try:
        return path.stat().st_size
    except FileNotFoundError:
        return 0


def _check_room(folders: Folders, chosen: Selection, destination: Path) -> None:
    log = log_files(folders.coordinator) if folders.coordinator else []
    sizes = [sum(map(_size, log)), *(_size(path) + _size(Path(f'{path}-wal'))
                                     for _, path, _ in chosen.files)]
    needed, free = sum(sizes) + max(sizes) + RESERVE_BYTES, shutil.disk_usage(destination).free
    if free < needed:
        raise StorageError(f'{destination} has {free >> 20} MiB free, and a backup needs '
                           f'{needed >> 20} MiB: delete old archives, or use another disk (--to)')


def _write(draft: Path, coordinator: Optional[Path], chosen: Selection, origin: Origin,
           progress: Callable[[str], None]) -> None:
    with open(draft, 'xb') as file, closing(ArchiveWriter(file)) as writer:
        draft.chmod(0o600)
        for name, path, is_secret in chosen.files:
            if _size(path) > _ANNOUNCED_BYTES:
                progress(f'copying {path} ({_size(path) >> 20} MiB)')
            if path.suffix == _DATABASE:
                copy = draft.with_name(path.name)
                copy_database(path, copy)
                writer.add(name, copy, is_secret)
                copy.unlink()
            else:
                with suppress(FileNotFoundError):  # such as an audit note that is in the log now
                    writer.add(name, path, is_secret)
        summary = None
        if coordinator is not None:
            # The log comes last. A database that was ahead of it would ignore new entries.
            copy = draft.with_name('log')
            copy.mkdir()
            copy_log(coordinator, copy)
            for path in sorted(copy.iterdir()):
                writer.add(f'{COORDINATOR}/{path.name}', path)
            origin, summary = _summarize(copy, origin)
        writer.finish(origin, summary)


def _summarize(copy: Path, origin: Origin) -> Tuple[Origin, LogSummary]:
    """Replay a log as a restore would."""
    with closing(FileStore(copy)) as store:
        site, cluster_id, node = store.identity.split('/')
        log = StoredLog(*store.load())
    result = restored(*log, (node,))
    return replace(origin, site=site, server=node), LogSummary(
        cluster_id, log.members().group_id, result.snapshot.term,
        log.first_index + len(log.entries), result.has_diverged)


def _name_of(archive: Archive) -> str:
    origin = archive.origin
    group = [f'{archive.log.group_id:08x}'[:8]] if archive.log else []
    stamp = time.strftime('%Y%m%dT%H%M%SZ', time.gmtime(origin.time_s))
    return '-'.join((origin.site, *group, origin.server, stamp)) + SUFFIX


def expired(newest: str, names: Sequence[str], keep: int, keep_days: int) -> List[str]:
    """
    Return the archives beyond the last `keep`, and the last one of each of `keep_days` days.

    Only earlier archives of the same server and cluster count, so a server that has started with
    an empty disk never deletes those that it is to be restored from.
    """
    series = newest.rpartition('-')[0]
    days = {name: found['day'] for name in sorted(names)
            if (found := _NAME(name)) and found['series'] == series and name <= newest}
    last_of_day = list({day: name for name, day in days.items()}.values())
    kept = {*list(days)[::-1][:keep], *last_of_day[::-1][:keep_days]}
    return [name for name in days if name not in kept]
