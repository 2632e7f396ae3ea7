# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Restores one server from archives.

All servers must start from the same log, so it comes from the archive that reaches furthest,
whichever server wrote it. The other files come from the server's own newest archive.
"""

from contextlib import closing, ExitStack, suppress
from dataclasses import dataclass, field
import filecmp
import os
from pathlib import Path
import shutil
from tempfile import mkdtemp, TemporaryDirectory
from typing import Dict, Iterable, Iterator, List, Optional, Sequence

from robot_swarm_orch.config import check
from robot_swarm_orch.coordinator.replication.restore import as_new_group, Restored
from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.coordinator.standstills.store import NAME as STOP_RECORD
from robot_swarm_orch.coordinator.standstills.writer import StandstillWriter
from robot_swarm_orch.errors import ConfigError, StorageError
from robot_swarm_orch.operations.backups.archive import Archive
from robot_swarm_orch.operations.backups.folders import (
    CONFIG, COORDINATOR, DATA, Folders, GATEWAY, ISSUED)
from robot_swarm_orch.operations.backups.live_copy import copy_log, LOG_FILES, log_files
from robot_swarm_orch.operations.bringup import holds_log
from robot_swarm_orch.operations.telemetry import black_box, crashes
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.raft.disk import OsDisk
from robot_swarm_orch.util.atomic_files import locked
from robot_swarm_orch.util.installation import Installation, STATE_DIR

_LOCK, _SCRATCH, _PREVIOUS = 'lock', '.swarm-restore-', 'before-restore-'
_IDENTITY = ('fleet.env', *ISSUED)
"""Installed configuration that is never replaced: addresses may differ, and keys be revoked."""
CLUSTER_CONFIG = ('coordinator.yaml', 'site')
"""Configuration that must match the Raft log."""
_GATEWAY_CONFIG = 'gateway.yaml'


@dataclass(frozen=True)
class Target:
    """
    What to restore.

    coordinators: those to write below `folders.data`. label: see `as_new_group`. cluster_id:
    None for that of the backup. replaces_log: whether an existing log may be set aside.
    keeps: further installed configuration that is not replaced.
    """

    folders: Folders
    server: str
    coordinators: Sequence[str]
    label: str
    cluster_id: Optional[str] = None
    replaces_log: bool = False
    keeps: Sequence[str] = ()


@dataclass
class Outcome:
    """The archive of each restored folder, where replaced files are, and differing files kept."""

    sources: Dict[Path, Archive] = field(default_factory=dict)
    previous: List[Path] = field(default_factory=list)
    kept: List[Path] = field(default_factory=list)
    fleet: Optional[Restored] = None


def newest(archives: Iterable[Archive]) -> Optional[Archive]:
    """Return the archive that was made last."""
    return max(archives, key=lambda one: one.origin.time_s, default=None)


def furthest(archives: Sequence[Archive]) -> Archive:
    """Return the archive with the most recent log; no clock decides that."""
    logs = {one: one.log for one in archives if one.log}
    check(bool(logs), 'none of the archives is from a server with a coordinator: add one that is')
    ranked = sorted(logs, key=lambda one: (
        not logs[one].has_diverged, logs[one].term, logs[one].index, one.origin.time_s))
    clusters = {logs[one].group_id: f'{one.path.name} ({logs[one].index} log entries)'
                for one in ranked}
    check(len(clusters) == 1, 'the archives are from several clusters, which end with '
          f'{" and ".join(clusters.values())}. Name the files of one, as in FOLDER/SITE-GROUP-*')
    return ranked[-1]


def with_more_history(archives: Sequence[Archive]) -> Optional[Archive]:
    """Return another server's archive with a database twice the size of that in `furthest`."""
    used = furthest(archives)
    sizes = {name: member.size for name, member in used.part(COORDINATOR).items()}
    return newest(one for one in archives if one.origin.server != used.origin.server and any(
        name.endswith('.sqlite3') and member.size > 2 * sizes.get(name, 0)
        for name, member in one.part(COORDINATOR).items()))


def fleet_in(archive: Archive, label: str) -> Restored:
    """Return the state with which a cluster starts from the log in an archive."""
    with TemporaryDirectory(prefix=_SCRATCH) as scratch:
        archive.extract(COORDINATOR, Path(scratch), LOG_FILES)
        with closing(FileStore(scratch)) as store:
            return as_new_group(StoredLog(*store.load()), label)


def gateway_folder(archive: Archive, folders: Folders) -> Optional[Path]:
    """Return the data_dir of an installed gateway once it has the parameters in an archive."""
    member = archive.part(CONFIG).get(_GATEWAY_CONFIG)
    if member and not member.is_secret:
        with TemporaryDirectory(prefix=_SCRATCH) as scratch:
            archived = Installation(Path(scratch), {})
            archive.extract(CONFIG, archived.config_dir, [_GATEWAY_CONFIG])
            named = archived.parameter('gateway', 'data_dir')
        # The unit can write nowhere else.
        if named and (path := Path(os.path.normpath(named))).is_relative_to(STATE_DIR):
            return folders.data / path.relative_to(STATE_DIR)
    return folders.gateway


def restore(archives: Sequence[Archive], target: Target) -> Outcome:
    """Restore a server. No file is replaced until all are extracted and checked."""
    folders = target.folders
    own = newest(one for one in archives if one.origin.server == target.server)
    gateway = own if own and own.part(GATEWAY) else newest(
        one for one in archives if one.part(GATEWAY))
    folders.data.mkdir(parents=True, exist_ok=True)
    with locked(folders.data), ExitStack() as stack:  # a backup must not see half of it
        stack.callback(os.umask, os.umask(0o022))  # the service must enter root's folders
        staging = _Staging(folders, stack, (*_IDENTITY, *target.keeps))
        if target.coordinators:
            _stage_coordinators(staging, furthest(archives), target)
        if gateway and folders.gateway:
            _check_gateway_stopped(folders.gateway)
        for archive, part, folder in ((gateway, GATEWAY, folders.gateway),
                                      (own, DATA, folders.data), (own, CONFIG, folders.config)):
            if archive and folder and archive.part(part):
                staging.extract(archive, part, folder)
        staging.commit()
    return staging.outcome


def _check_gateway_stopped(folder: Path) -> None:
    """Raise ConfigError if a gateway holds its black box; it would overwrite restored files."""
    boxes = (folder / crashes.FOLDER).glob(f'*{black_box.SUFFIX}')
    check(all(map(black_box.left_behind, boxes)),
          f'a gateway is using {folder}: run `systemctl stop swarm-gateway` first')


def _stage_coordinators(staging: '_Staging', archive: Archive, target: Target) -> None:
    assert archive.log is not None
    fleet = staging.outcome.fleet = fleet_in(archive, target.label)
    voters, cluster_id = fleet.snapshot.members.voters, target.cluster_id or archive.log.cluster_id
    for node in target.coordinators:
        check(node in voters, f'{node} is not among the voters of the backup, '
              f'{", ".join(voters)}. Restore those, then run `swarm coordinators add {node}`')
        folder = target.folders.data / f'coordinator_{node}'
        staging.lock(folder)
        check(target.replaces_log or not holds_log(folder),
              f'{folder} already has a log, which may be newer than the backup. To set it aside, '
              'pass --replace. To restore only the other files, pass --files-only')
        check(not _has_run(folder, fleet), 'the fleet has already run from this backup with the '
              f'label {target.label}: pass the same new --label on all servers')
        staged = staging.extract(archive, COORDINATOR, folder)
        for path in log_files(staged):
            path.unlink()
        with closing(FileStore(staged, f'{archive.origin.site}/{cluster_id}/{node}')) as store:
            store.save(fleet.hard_state, (), fleet.snapshot)
        (staged / _LOCK).unlink()
        if member := archive.part(COORDINATOR).get(STOP_RECORD):
            with StandstillWriter(staged / STOP_RECORD, node, archive.origin.time_s) as record:
                record.mark_restored(member.sha256, voters)


def _has_run(folder: Path, fleet: Restored) -> bool:
    """Return whether the log in a folder continues this very restore."""
    with TemporaryDirectory(prefix=_SCRATCH) as scratch, suppress(StorageError):
        copy_log(folder, Path(scratch))
        with closing(FileStore(scratch)) as store:
            log = StoredLog(*store.load())
        return (log.members().group_id == fleet.snapshot.members.group_id
                and log.hard_state.term > fleet.hard_state.term)
    return False


class _Staging:
    """Extracts inside each target folder, which may be a mount point, and then renames."""

    def __init__(self, folders: Folders, stack: ExitStack, keeps: Sequence[str]):
        self.outcome = Outcome()
        self._folders, self._stack, self._keeps = folders, stack, keeps
        self._staged: Dict[Path, Path] = {}

    def _make(self, folder: Path) -> None:
        if not folder.is_dir():
            folder.mkdir(parents=True)
            if folder != self._folders.config:
                self._folders.give_to_service(folder)

    def lock(self, folder: Path) -> None:
        """Keep a coordinator from starting; raise ConfigError if it runs."""
        self._make(folder)
        try:
            self._stack.callback(OsDisk.close, OsDisk.lock(folder / _LOCK))
        except BlockingIOError as error:
            raise ConfigError(f'a coordinator is using {folder}: stop the services on all servers '
                              "first, with `systemctl stop 'swarm-*'`") from error
        self._folders.give_to_service(folder / _LOCK)

    def extract(self, archive: Archive, part: str, folder: Path) -> Path:
        """Prepare the new content of a folder, and return where it is."""
        self._make(folder)
        for interrupted in folder.glob(f'{_SCRATCH}*'):
            shutil.rmtree(interrupted, ignore_errors=True)
        size = sum(one.size for one in archive.part(part).values())
        check(size < shutil.disk_usage(folder).free,
              f'{folder} needs {size >> 20} MiB: free some space on its disk')
        self._staged[folder] = staged = Path(
            self._stack.enter_context(TemporaryDirectory(prefix=_SCRATCH, dir=folder)))
        archive.extract(part, staged)
        self.outcome.sources[folder] = archive
        return staged

    def commit(self) -> None:
        """Put everything in place."""
        for folder, staged in self._staged.items():
            if folder == self._folders.config:
                new = old = self._configuration(folder, staged)
            else:
                for path in staged.rglob('*'):
                    self._folders.give_to_service(path)
                # A snapshot without a segment cannot be started, so an interruption is noticed.
                new = sorted(self._entries(folder, staged), key=lambda name: (
                    name.startswith('segment-'), not name.startswith('snapshot-')))
                old = new if folder == self._folders.data else [
                    name for name in sorted(os.listdir(folder))
                    if name != _LOCK and not name.startswith((_SCRATCH, _PREVIOUS))]
            old = [name for name in old if os.path.lexists(folder / name)]
            if old:
                self.outcome.previous.append(Path(mkdtemp(prefix=_PREVIOUS, dir=folder)))
                _move(old, folder, self.outcome.previous[-1])
            _move(new, staged, folder)

    def _entries(self, folder: Path, staged: Path) -> Iterator[str]:
        """Yield what is replaced as a whole, which no folder above another restored one is."""
        for name in os.listdir(staged):
            if any(folder / name in other.parents for other in self._staged):
                yield from (f'{name}/{one}' for one in self._entries(folder / name, staged / name))
            else:
                yield name

    def _configuration(self, folder: Path, staged: Path) -> List[str]:
        """Return the files to put in place, having let the service read the private ones."""
        names, group = [], self._folders.data.stat().st_gid
        for name, member in self.outcome.sources[folder].part(CONFIG).items():
            if (folder / name).is_file():
                if filecmp.cmp(folder / name, staged / name, shallow=False):
                    continue
                if member.is_secret or Path(name).parts[0] in self._keeps:
                    self.outcome.kept.append(folder / name)
                    continue
            if (member.is_private or member.is_secret) and group and os.geteuid() == 0:
                os.chown(staged / name, 0, group)
                (staged / name).chmod(0o640)
            names.append(name)
        return names


def _move(names: Sequence[str], source: Path, target: Path) -> None:
    for name in names:
        (target / name).parent.mkdir(parents=True, exist_ok=True)
        (source / name).rename(target / name)
        OsDisk.sync_folder((target / name).parent)
