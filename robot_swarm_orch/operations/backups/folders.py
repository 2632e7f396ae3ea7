# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which files of a server a backup contains, and which of them are secrets."""

from contextlib import suppress
from dataclasses import dataclass
from fnmatch import fnmatch
import os
from pathlib import Path
import re
from typing import FrozenSet, Iterator, Optional, Sequence, Set, Tuple

from robot_swarm_orch.network.security.secret_files import is_private
from robot_swarm_orch.operations.backups.live_copy import LOG_FILES
from robot_swarm_orch.operations.bringup import holds_log
from robot_swarm_orch.util.backup_status import FILE_NAME as STATUS_FILE
from robot_swarm_orch.util.installation import Installation

PARTS = COORDINATOR, GATEWAY, DATA, CONFIG = 'coordinator', 'gateway', 'data', 'config'
"""The top folders of an archive."""

_TRANSIENT = ('*.new', '*.tmp', '*.sqlite3-*', '*.broken*', 'before-restore-*', '.swarm-*',
              'lost+found')
_LEFT_OUT = {
    COORDINATOR: ('lock', 'before-repair-*', *LOG_FILES),  # `copy_log` takes the log
    # A restored session could be one that has been ended since.
    GATEWAY: ('sessions', 'alerts_observed.json', STATUS_FILE),
    # Robots and devices must not act on an outdated journal.
    DATA: ('coordinator_*', 'robots', 'devices', 'logs', '.*', STATUS_FILE),
    CONFIG: ()}
_SECRET_PARAMETERS = ('keys_file', 'oidc_client_secret_file', 'tls_key_file', 'webhooks_file')
ISSUED = ('keys', 'tls')
"""The folders of the configuration whose secrets `swarm init` keeps, and installs again."""
_ABSOLUTE_PATH = re.compile(r"""(?<=[\s'"=\[,])(?:/[\w.-]+){2,}""")


@dataclass(frozen=True)
class Folders:
    """
    Where a server keeps its files; None for what it does not have.

    data: the folder above those of its nodes. secrets: files that its parameters name as such.
    named: all paths in its parameters. elsewhere: those of files in none of these folders.
    """

    data: Path
    coordinator: Optional[Path] = None
    gateway: Optional[Path] = None
    config: Optional[Path] = None
    secrets: FrozenSet[Path] = frozenset()
    elsewhere: Tuple[Path, ...] = ()
    named: FrozenSet[Path] = frozenset()

    @classmethod
    def installed(cls, found: Installation) -> 'Folders':
        """Return the folders of the systemd units."""
        roots = found.state_dir, found.coordinator_data, found.gateway_data, found.config_dir
        secrets = frozenset(found.path(value) for name in _SECRET_PARAMETERS
                            if (value := found.parameter('gateway', name)))
        named = frozenset(map(found.path, paths_named_in(found.config_dir)))
        return cls(*roots, secrets, tuple(sorted(
            path for path in named if os.path.exists(path)
            and not any(root and path.is_relative_to(root) for root in roots))), named)

    @classmethod
    def below(cls, data: Path, config: Optional[Path] = None) -> 'Folders':
        """Return those below a launch file's data_dir, with the coordinator that wrote last."""
        coordinator = max(
            filter(holds_log, (data, *data.glob('coordinator_*'))), default=None,
            key=lambda folder: max(folder.glob('segment-*.log')).stat().st_mtime)
        named = frozenset(map(Path, paths_named_in(config) if config else ()))
        return cls(data, coordinator, data / GATEWAY, config, named=named)

    def files(self, destination: Path) -> Iterator[Tuple[str, Path]]:
        """Yield (name in the archive, path) of all but the Raft log and the archives."""
        roots = {COORDINATOR: self.coordinator, GATEWAY: self.gateway, CONFIG: self.config,
                 DATA: None if self.data in (self.coordinator, self.gateway) else self.data}
        others = [destination, *filter(None, roots.values())]
        for part, root in roots.items():
            if root is not None and root.is_dir():
                left_out = (*_LEFT_OUT[part], *(_LEFT_OUT[DATA] if root == self.data else ()))
                for path in _walk(root, others, left_out):
                    yield f'{part}/{path.relative_to(root)}', path

    def is_secret(self, name: str, path: Path) -> bool:
        """Return whether a file is a key, or configuration that other users may not read."""
        return path in self.secrets or _is_private_key(name, path) or (
            name.startswith(f'{CONFIG}/')
            and any(map(is_private, (path, *path.parents[:name.count('/') - 1]))))

    def is_needed(self, name: str, path: Path) -> bool:
        """Return whether the units of a restored server would lack this secret."""
        if name.startswith(tuple(f'{CONFIG}/{folder}/' for folder in ISSUED)):
            return False
        return path in self.named or not _is_private_key(name, path)

    def give_to_service(self, path: Path) -> None:
        """Let what root has made belong to the owner of the data, where the file system allows."""
        if os.geteuid() == 0:
            owner = self.data.stat()
            with suppress(PermissionError):
                os.chown(path, owner.st_uid, owner.st_gid, follow_symlinks=False)


def paths_named_in(config: Path) -> Set[str]:
    """Return the absolute paths in the YAML files of a folder."""
    texts = (file.read_text(errors='replace') for file in config.glob('*.yaml')
             if os.access(file, os.R_OK))
    return {path for text in texts for path in _ABSOLUTE_PATH.findall(re.sub('#.*', '', text))}


def _is_private_key(name: str, path: Path) -> bool:
    return path.suffix == '.key' or (name.startswith(f'{CONFIG}/')
                                     and b'PRIVATE KEY-----' in path.read_bytes())


def _walk(folder: Path, others: Sequence[Path], left_out: Sequence[str] = ()) -> Iterator[Path]:
    """Yield files, links and unreadable folders; `left_out` applies to the top level."""
    for path in sorted(folder.iterdir()):
        if path in others or any(fnmatch(path.name, one) for one in (*_TRANSIENT, *left_out)):
            continue
        if path.is_dir() and not path.is_symlink() and os.access(path, os.R_OK | os.X_OK):
            yield from _walk(path, others)
        else:
            yield path
