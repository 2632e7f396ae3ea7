# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures this machine for the upkeep check. All of it may block on a disk."""

from contextlib import suppress
import ctypes
from datetime import timezone
import os
from pathlib import Path
import shutil
import socket
import time
from typing import Dict, Iterator, List, Mapping, Optional

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.upkeep.disk_trend import DiskTrend
from robot_swarm_orch.operations.upkeep.facts import (
    AUTHORITY, Backup, CERTIFICATE, Disk, Expiry, Facts)
from robot_swarm_orch.util.backup_status import BackupStatus, read_status, status_folder
from robot_swarm_orch.util.installation import Installation

CERTIFICATE_SETTINGS = {'tls_cert_file': CERTIFICATE, 'tls_ca_file': AUTHORITY,
                        'tls_client_ca_file': AUTHORITY, 'cert_file': CERTIFICATE}
"""The parameters and settings that name certificates, and the kind of each."""
_UNSYNCHRONIZED_US = 16_000_000  # the kernel's error estimate grows to this without NTP
_NTP_PORT = ':007B'  # as /proc/net/udp writes 123


class Probe:
    """
    Measures one process's view of its machine.

    Backups and a synchronized clock are expected only of an installed machine, so that a demo on
    a laptop has no findings.
    """

    def __init__(self, installation: Optional[Installation], data_dir: Optional[Path] = None):
        """Touch nothing yet. data_dir: where the process stores its data, if it does."""
        self._installation, self._data_dir = installation, data_dir
        settings = installation.settings if installation else {}
        names = (settings.get(name) for name in ('MACHINE', 'ROBOT_ID', 'NODE_ID'))
        self.machine = next(filter(None, names), None) or socket.gethostname()
        self._trends: Dict[str, DiskTrend] = {}

    def measure(self, running_s: float, settings: Mapping[str, object]) -> Facts:
        """Return the facts. settings: those that CERTIFICATE_SETTINGS lists are looked at."""
        expiries = [expiry for name, kind in CERTIFICATE_SETTINGS.items() if settings.get(name)
                    for expiry in _expiries_of_file(Path(str(settings[name])), kind)]
        status = self._backup_status()
        return Facts(self.machine, time.time(), running_s,
                     is_synchronized=_is_synchronized() if self._installation else None,
                     expiries=tuple(expiries), disks=tuple(self._disks(running_s, status)),
                     backup=Backup(status.time_s, status.failure or '') if status else None)

    def _backup_status(self) -> Optional[BackupStatus]:
        """Return the result of the last backup, None where none is expected."""
        found, folder, is_expected = self._installation, self._data_dir, False
        with suppress(ConfigError, OSError):
            if found is not None and (found.coordinator_data or found.gateway_data):
                folder, is_expected = status_folder(found.gateway_data, found.state_dir), True
        if folder is None or not os.access(folder, os.X_OK):
            return None  # a user who may not read it learns the result from the nodes
        status = read_status(folder)
        return status if is_expected or status != BackupStatus() else None

    def _disks(self, running_s: float, status: Optional[BackupStatus]) -> Iterator[Disk]:
        folders = (self._data_dir, self._installation.state_dir if self._installation else None,
                   Path(status.archive).parent if status and status.archive else None)
        mounts = {}
        for folder in filter(None, folders):
            with suppress(OSError):
                mounts[_mount_of(folder)] = shutil.disk_usage(folder)
        for mount, usage in mounts.items():
            trend = self._trends.setdefault(mount, DiskTrend())
            yield Disk(mount, usage.free, usage.total, trend.add(running_s, usage.free))


def expiries_in(data: bytes, name: str, kind: str) -> List[Expiry]:
    """Return when a certificate and its chain expire, or a set of authorities; ValueError."""
    from cryptography import x509  # late: most processes have no certificate
    certificates = (x509.load_pem_x509_certificates(data) if b'-----BEGIN' in data
                    else [x509.load_der_x509_certificate(data)])  # usual with OPC UA
    # cryptography 41 has the time without a zone only.
    ends_s = [(getattr(one, 'not_valid_after_utc', None)
               or one.not_valid_after.replace(tzinfo=timezone.utc)).timestamp()
              for one in certificates]
    if kind == AUTHORITY:  # a bundle often holds an expired one beside its successor
        return [Expiry(AUTHORITY, name, max(ends_s))]
    own_s, *issuers_s = ends_s
    return [Expiry(kind, name, own_s),
            *([Expiry(AUTHORITY, f'in {name}', min(issuers_s))] if issuers_s else [])]


def _expiries_of_file(path: Path, kind: str) -> List[Expiry]:
    with suppress(ImportError, OSError, ValueError):  # the file's user reports these
        return expiries_in(path.read_bytes(), str(path), kind)
    return []


def _mount_of(folder: Path) -> str:
    """Return the top folder of a file system; a unit's bind mounts do not count."""
    folder = folder.resolve()
    device = folder.stat().st_dev
    while folder != folder.parent and folder.parent.stat().st_dev == device:
        folder = folder.parent
    return str(folder)


def _is_synchronized() -> Optional[bool]:
    """Return what `timedatectl` would; None if unknown, or if this is the site's time server."""
    with suppress(AttributeError, OSError):
        sockets = Path('/proc/net/udp').read_text().splitlines()
        if any(line.split()[1].endswith(_NTP_PORT) for line in sockets):
            return None
        # struct timex, zeroed so that it only reads: modes, offset, freq, maxerror, ...
        timex = (ctypes.c_long * 64)()
        if ctypes.CDLL(None).adjtimex(timex) >= 0:
            return bool(timex[3] < _UNSYNCHRONIZED_US)
    return None
