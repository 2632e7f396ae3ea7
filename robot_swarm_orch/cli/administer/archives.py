# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm backup` and `swarm restore`."""

from argparse import ArgumentParser, Namespace
from dataclasses import replace
import os
from pathlib import Path
import socket
import sys
import time
from typing import Iterable, List, Mapping, Optional, Tuple

from robot_swarm_orch.about import version
from robot_swarm_orch.cli.administer.backup import follow_up
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError, StorageError, SwarmError
from robot_swarm_orch.network.security.key_files import default_site_id
from robot_swarm_orch.operations.backups.archive import Archive, Origin, SUFFIX
from robot_swarm_orch.operations.backups.create import create, expired, select
from robot_swarm_orch.operations.backups.folders import Folders, GATEWAY, PARTS, paths_named_in
from robot_swarm_orch.operations.backups.restore import (
    CLUSTER_CONFIG, fleet_in, gateway_folder, newest, Outcome, restore, Target, with_more_history)
from robot_swarm_orch.util.backup_status import (
    BackupStatus, read_status, status_folder, write_status)
from robot_swarm_orch.util.installation import CONFIG_DIR, find_installation
from robot_swarm_orch.util.wording import counted, first_few

DESTINATION = '/var/backups/fleet'
_GUIDE = ' See docs/how_to/upgrade_and_backup.md.'


def add_backup(verbs: Subcommands) -> None:
    """Add `swarm backup`."""
    command = add_command(
        verbs, 'backup', _backup, more=" The archive has the fleet's state and history, the "
        "gateway's data, the site and the configuration. It contains password hashes and the "
        'secrets that `swarm init` cannot install again, such as those of webhooks, but no '
        'sessions. It is not encrypted.' + _GUIDE)
    add = command.add_argument
    add('--to', type=_absolute, metavar='DIR',
        help=f'folder for the archives (default: {DESTINATION})')
    add('--keep', type=int, default=6, metavar='N',
        help="keep this server's newest N archives (default: %(default)s)")
    add('--keep-days', type=int, default=7, metavar='N',
        help='also keep the last archive of each of N days (default: %(default)s)')
    add('--with-secrets', action='store_true',
        help='also include the fleet keys, the TLS key and any other private keys')
    add('--check', type=_absolute, metavar='ARCHIVE',
        help='only check an existing archive, and describe it')
    _add_folders(command)


def add_restore(verbs: Subcommands) -> None:
    """Add `swarm restore`."""
    command = add_command(
        verbs, 'restore', _restore, more=' Stop all servers, and run it on each with the same '
        'archives. Robots must then be enrolled again, and open orders are not executed. '
        'Installed keys are kept.' + _GUIDE)
    add = command.add_argument
    add('archives', nargs='+', type=_absolute, metavar='ARCHIVE',
        help='archives of any servers, or folders with them; the most recent are used')
    add('--replace', action='store_true', help="set the coordinator's existing log aside")
    add('--files-only', action='store_true',
        help="leave the coordinator's data alone, because the rest of the cluster still works")
    add('--label', default=time.strftime('%Y-%m-%d', time.gmtime()), metavar='TEXT',
        help='must be equal on all servers, and new if the fleet has already run from this backup '
        "(default: today's date in UTC)")
    add('--node', metavar='ID,...',
        help='the coordinators of this machine (default: that of the installation)')
    _add_folders(command)


def _add_folders(command: ArgumentParser) -> None:
    command.add_argument('--data-dir', type=_absolute, metavar='DIR', help='the folder that '
                         "contains coordinator_ID and gateway (default: the installation's)")
    command.add_argument('--config-dir', type=_absolute, metavar='DIR',
                         help='with --data-dir: the folder of the site and parameter files')


def _absolute(text: str) -> Path:
    return Path(os.path.abspath(os.path.expanduser(text)))


def _server(options: Namespace) -> Tuple[Folders, Mapping[str, str], Optional[Path]]:
    """Return this server's folders, its settings, and the default folder for its archives."""
    if options.data_dir:
        return Folders.below(options.data_dir, options.config_dir), {}, None
    check(not options.config_dir, '--config-dir needs --data-dir')
    found = find_installation()
    if found is None or not (found.coordinator_data or found.gateway_data):
        raise ConfigError('no coordinator or gateway is installed on this machine: run this on a '
                          'server, or name the folder with --data-dir.' + _GUIDE)
    return Folders.installed(found), found.settings, found.path(DESTINATION)


def _name(settings: Mapping[str, str]) -> str:
    return settings.get('NODE_ID') or settings.get('MACHINE') or socket.gethostname()


def _warn(text: str) -> None:
    print(f'warning: {text}', file=sys.stderr)


def _listed(paths: Iterable[object]) -> str:
    return first_few(list(map(str, paths)), 12)


def _explained(error: OSError) -> StorageError:
    return StorageError(f'{error}: ' + ('run this with sudo' if isinstance(error, PermissionError)
                                        else 'check the folder and its disk, and try again'))


def _backup(options: Namespace) -> int:
    if options.check:
        return _check(Archive(options.check))
    check(options.keep > 0 and options.keep_days >= 0,
          '--keep must be at least 1, and --keep-days at least 0')
    folders, settings, default = _server(options)
    destination = options.to or default
    if destination is None:
        raise ConfigError('--data-dir needs --to, the folder for the archives')
    check(any(one and os.path.isdir(one) for one in (folders.coordinator, folders.gateway)),
          f'{folders.data} has no data of a coordinator or gateway that you may read: check the '
          'folder, or run this with sudo')
    try:
        try:
            archive = _write(options, folders, destination, _name(settings))
        except OSError as error:
            raise _explained(error) from error
    except SwarmError as error:
        _record(folders, failure=str(error))
        raise
    _record(folders, archive)
    return 0


def _write(options: Namespace, folders: Folders, destination: Path, server: str) -> Archive:
    chosen = select(folders, destination, options.with_secrets)
    archive = create(folders, chosen, destination,
                     Origin(default_site_id(), server, time.time(), version()),
                     lambda text: print(text, file=sys.stderr))
    _describe(archive)
    if chosen.secrets:
        print(f'Left out without --with-secrets: {_listed(chosen.secrets)}')
    if chosen.elsewhere:
        _warn(f'not in the archive: {_listed(chosen.elsewhere)}. Put readable copies below '
              f'{folders.config or folders.data}, or back them up yourself')
    old = expired(archive.path.name, os.listdir(destination), options.keep, options.keep_days)
    for name in old:
        (destination / name).unlink(missing_ok=True)
    if old:
        print(f'Deleted {counted(len(old), "old archive")}.')
    return archive


def _record(folders: Folders, archive: Optional[Archive] = None,
            failure: Optional[str] = None) -> None:
    """Leave the result for the upkeep check and the administration page."""
    folder = status_folder(folders.gateway, folders.data)
    try:
        folders.give_to_service(write_status(folder, BackupStatus(
            archive.origin.time_s, str(archive.path), archive.path.stat().st_size) if archive
            else replace(read_status(folder), failure=failure)))
    except OSError as error:
        _warn(f'alerts and the web UI will not show this result: {error}')


def _check(archive: Archive) -> int:
    archive.verify()
    if archive.log:
        fleet_in(archive, 'check')
    _describe(archive)
    return 0


def _describe(archive: Archive) -> None:
    origin, log = archive.origin, archive.log
    when = time.strftime('%Y-%m-%d %H:%M:%S UTC', time.gmtime(origin.time_s))
    print(f'{archive.path}: {archive.path.stat().st_size / 2 ** 20:.2f} MiB, checked')
    print(f'Site {origin.site}, server {origin.server}, release {origin.release}, {when}'
          + (f', log up to entry {log.index}' if log else ''))
    print('Files: ' + ', '.join(f'{part} {len(archive.part(part))}'
                                for part in PARTS if archive.part(part)))
    secrets = [name for name, one in archive.members.items() if one.is_secret]
    print('Secrets: ' + (f'{_listed(secrets)}; ' if secrets else 'no keys; ')
          + 'password hashes of local users; ' * bool(archive.part(GATEWAY))
          + 'not encrypted, so keep the archive private.')
    if log and log.has_diverged:
        _warn('this coordinator has diverged from its leader: see `swarm coordinators repair`')


def _read_archives(paths: Iterable[Path]) -> List[Archive]:
    archives = []
    for path in paths:
        if not path.is_dir():
            archives.append(Archive(path))
            continue
        for inside in sorted(one for one in path.iterdir() if one.suffix == SUFFIX):
            try:
                archives.append(Archive(inside))
            except StorageError as error:
                _warn(f'skipped: {error}')
    check(bool(archives), f'there is no archive of `swarm backup` in {_listed(paths)}')
    return archives


def _restore(options: Namespace) -> int:
    folders, settings, _ = _server(options)
    check(bool(settings or options.node), '--data-dir needs --node, such as --node c1')
    nodes = list(dict.fromkeys((options.node or _name(settings)).split(',')))
    has_log = not options.files_only and bool(options.node or folders.coordinator)
    # The cluster has gone on since the backup, and `swarm init` has its current voters and site.
    keeps = CLUSTER_CONFIG if options.files_only and 'FLEET_ID' in settings else ()
    try:
        archives = _read_archives(options.archives)
        sites = {one.origin.site for one in archives}
        sites.add(settings.get('SWARM_SITE', archives[0].origin.site))
        check(len(sites) == 1, f'the sites {" and ".join(sorted(sites))} cannot be mixed: name '
              "only archives of this server's site")
        own = newest(one for one in archives if one.origin.server in nodes)
        if own and settings and folders.gateway:
            folders = replace(folders, gateway=gateway_folder(own, folders))
        print('extracting and checking ...', file=sys.stderr)
        outcome = restore(archives, Target(
            folders, own.origin.server if own else nodes[0], nodes if has_log else (),
            options.label, settings.get('CLUSTER_ID'), options.replace, keeps))
    except OSError as error:
        raise _explained(error) from error
    check(bool(outcome.sources), f'the archives have no files of {nodes[0]}: add one that has')
    _report(outcome, folders, options.label)
    if folders.config and (missing := _missing_files(folders.config)):
        _warn(f'the parameters name files that are missing here: {_listed(missing)}. Install them '
              'before you start the services')
    if outcome.fleet and (richer := with_more_history(archives)):
        _warn(f'{richer.path.name} has much more history than was restored, but may have older '
              'orders and stock. To use it, restore that file with --replace on all servers')
    return 0


def _missing_files(config: Path) -> List[Path]:
    """Return what the parameters name below the installed configuration, and is not there."""
    paths = (config / Path(path).relative_to(CONFIG_DIR) for path in paths_named_in(config)
             if Path(path).is_relative_to(CONFIG_DIR))
    return sorted(path for path in paths if not os.path.lexists(path))


def _report(outcome: Outcome, folders: Folders, label: str) -> None:
    for folder, archive in outcome.sources.items():
        print(f'restored {folder} from {archive.path.name}')
    for folder in filter(None, (folders.gateway, folders.config)):
        if folder not in outcome.sources:
            _warn(f"{folder} is not restored: none of the archives has this server's files for it")
    if outcome.previous:
        print(f'the replaced files are in {_listed(outcome.previous)}')
    if outcome.kept:
        print(f'kept as installed, although the backup differs: {_listed(outcome.kept)}')
    print('secrets: installed keys stay in use. Users and passwords are those of the backup, so '
          'repeat later changes')
    if outcome.fleet:
        members = outcome.fleet.snapshot.members
        print(*follow_up(outcome.fleet), sep='\n')
        print(f'Start the services once each of {", ".join(members.voters)} has printed group '
              f'{members.group_id:x} (label {label}).')
