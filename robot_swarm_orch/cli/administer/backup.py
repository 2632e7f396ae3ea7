# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
From a copy of a coordinator's data directory to that of a new group: `swarm coordinators restore`.

What the copy means is the business of `restore.py`; here are the files.
"""

from pathlib import Path
import shutil
import tempfile
from typing import List, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.coordinator.event_log.chronicle_file import NAME as CHRONICLE
from robot_swarm_orch.coordinator.event_log.report_store import NAME as HOURS
from robot_swarm_orch.coordinator.replication.restore import Restored, restored
from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.operations.bringup import holds_log
from robot_swarm_orch.raft import FileStore

DATABASES = (CHRONICLE, HOURS)


def restore(backup: str, data_dir: str, site_id: str, cluster_id: str, node_id: str,
            voters: tuple) -> int:
    """
    Write a founder's data directory, and say what there is to do; return the exit status.

    Raises ConfigError for what does not fit together, StorageError for a damaged backup.
    """
    target = Path(data_dir)
    check(not target.exists() or target.is_dir() and not any(target.iterdir()),
          f'{target} is not empty and will not be overwritten. Move it away first')
    check(node_id in voters, f'--node {node_id} is not among --voters {",".join(voters)}')
    check(len(set(voters)) == len(voters), f'--voters {",".join(voters)} contains a duplicate')
    result = _newest(Path(backup), voters, cluster_id)
    store = FileStore(target, f'{site_id}/{cluster_id}/{node_id}')
    try:
        store.save(result.hard_state, (), result.snapshot)
    finally:
        store.close()
    print('\n'.join(_lines(result, target, cluster_id, node_id, voters)))
    return 0


def _newest(source: Path, voters: tuple, cluster_id: str) -> Restored:
    """
    Return the restored memory of a backup.

    Of several logs the one that reaches furthest without diverging counts, whoever is to get it:
    all founders start alike.
    """
    return max((restored(*read_copy(folder)[1], voters, cluster_id)
                for folder in log_folders(source)),
               key=lambda result: (not result.has_diverged, result.snapshot.term,
                                   result.backup_index))


def log_folders(source: Path) -> List[Path]:
    """Return a coordinator's folder, or those in the folder above, as launch files have it."""
    check(source.exists(), f'{source} does not exist, so it is not a copy of a data_dir')
    folders = [source] if holds_log(source) else [
        folder for folder in sorted(source.glob('coordinator_*')) if holds_log(folder)]
    check(bool(folders), f'{source} is not a copy of a data_dir: no segment-*.log in it or in a '
          'coordinator_* subfolder')
    return folders


def read_copy(source: Path) -> Tuple[str, StoredLog]:
    """Return whose log a folder holds, and the log; opening it may mend its end, so in a copy."""
    with tempfile.TemporaryDirectory(prefix='swarm-restore-') as folder:
        copy = Path(folder) / 'copy'
        shutil.copytree(source, copy, ignore=shutil.ignore_patterns(
            *(f'{name}*' for name in DATABASES), 'before-repair-*', 'before-restore-*'))
        store = FileStore(copy)
        try:
            return store.identity, StoredLog(*store.load())
        finally:
            store.close()


def _lines(result: Restored, target, cluster_id, node_id, voters) -> list:
    """Return what was written and what a person has to do next."""
    return [
        f'{target}: initial state of {node_id}, cluster_id {cluster_id}, voters '
        f'{",".join(voters)}, up to entry {result.backup_index} of the backup',
        *follow_up(result)]


def follow_up(result: Restored) -> List[str]:
    """Return the robots and orders that need an operator after a restore."""
    def named(names):
        return ', '.join(names) or 'none'
    return [
        f'robots to enroll at their current positions (`swarm enrol`): {named(result.robots)}',
        f'orders in doubt, for an operator to settle: {named(result.in_doubt)}',
        'orders marked FAILED because they may already have been executed: '
        f'{named(result.given_up)}',
        f'schedules that have ended, to submit again under new ids: {named(result.schedules)}',
        'later work that robots remember appears in `swarm recover` once they are online'] + [
        "warning: this backup had diverged from its leader's state: check all orders and loads"
        ] * result.has_diverged
