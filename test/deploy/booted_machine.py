# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A machine of `installed_site.py` whose units are run by a real systemd, with their sandbox.

`systemd-nspawn` boots this host's /usr, read-only, with the machine's own /etc, /opt, /var and
network. None of the host's services is enabled there.
"""

from contextlib import suppress
import os
from pathlib import Path
import shutil
import subprocess
import sys
from uuid import uuid4

from control_plane import until
from installed_site import Machine, ROOT, SEARCH_PATHS
import psutil
import pytest

_PREPARE = r"""
rm -rf /etc/systemd/system /etc/init.d /etc/rc?.d /etc/fstab /etc/crypttab
mkdir -p /etc/systemd/system/swarm-.service.d /run/root
systemctl --quiet mask getty.target systemd-{binfmt,logind,modules-load,random-seed}.service
for folder in bin etc lib lib64 opt sbin usr var; do
  if [ -L /$folder ]; then
    cp -P /$folder /run/root
  elif [ -d /$folder ]; then
    mkdir /run/root/$folder
    mount --rbind /$folder /run/root/$folder
  fi
done
mount -o remount,bind,ro /run/root/usr
"""


def _software():
    """Return the folders of this test's environment that the machine would not have."""
    paths = {ROOT, sys.prefix, sys.base_prefix, *(
        path for name in SEARCH_PATHS for path in os.environ.get(name, '').split(os.pathsep))}
    folders = {folder for path in map(Path, paths) if path.is_absolute() and path.is_dir()
               for folder in (path, path.resolve())
               if folder.parts[1] not in ('bin', 'lib', 'opt', 'sbin', 'usr', 'var')}
    return sorted(folder for folder in folders if folders.isdisjoint(folder.parents))


def _own_control_groups():
    """Return this process's folder in each hierarchy in which systemd tracks its units."""
    own = dict(line.split(':', 2)[1:] for line in Path('/proc/self/cgroup').read_text().split())
    return [Path(mount.mountpoint + own['' if mount.fstype == 'cgroup2' else 'name=systemd'])
            for mount in psutil.disk_partitions(all=True)
            if mount.fstype == 'cgroup2' or 'name=systemd' in mount.opts]


class BootedMachine(Machine):
    """`start` boots it. `run` works beside systemd, on the same files and network."""

    def __init__(self, host, logs):
        if shutil.which('systemd-nspawn') is None:
            pytest.skip('systemd-nspawn is not installed: .ci/deploy --slow')
        self._id = uuid4().hex
        # Two instances of systemd in one control group would take each other's units for theirs.
        self._groups = [group / f'swarm-test-{self._id}' for group in _own_control_groups()]
        super().__init__(host, logs)
        self.run(f'{_PREPARE}echo {self._id} > /etc/machine-id')
        # The units have a private /tmp, where a checkout may be.
        (self.root / 'etc/systemd/system/swarm-.service.d/test.conf').write_text(
            '[Service]\nStandardOutput=append:/mnt/%n.log\n' + ''.join(
                f'BindReadOnlyPaths={folder}\n' for folder in _software()
                if folder.is_relative_to('/tmp')))

    def start(self):
        """Boot."""
        for group in self._groups:
            group.mkdir()
        join = ''.join(f'echo $$ > {group}/cgroup.procs; ' for group in self._groups)
        self.spawn('boot', [
            'sh', '-ec', f'{join}exec "$@"', 'sh', 'systemd-nspawn', '--boot', '--register=no',
            '--directory=/run/root', f'--machine={self.logs.name}', '--keep-unit',
            '--link-journal=no', '--console=read-only', '--timezone=off', '--resolv-conf=off',
            f'--bind={self.logs}:/mnt', *(f'--bind-ro={folder}' for folder in _software()),
            'systemd.unit=multi-user.target'], {}, 'root')
        until(self._init, 'systemd starts')

    def _init(self):
        """Return the machine's process 1, once it is systemd."""
        nspawn = self.processes['boot']
        assert nspawn.poll() is None, (self.logs / 'boot.log').read_text()
        with suppress(psutil.NoSuchProcess):  # a helper of nspawn has ended
            for child in psutil.Process(nspawn.pid).children():
                if child.name() == 'systemd':
                    return child
        return None

    def show(self, unit, what):
        """Return a property of a unit."""
        return subprocess.run(
            ['nsenter', '--all', f'--target={self._init().pid}', 'systemctl', 'show', '--value',
             f'--property={what}', unit],
            capture_output=True, text=True, check=True).stdout.strip()

    def cut_power(self):
        """Kill process 1, which takes all others with it."""
        if nspawn := self.processes.pop('boot', None):
            if nspawn.poll() is None:
                for child in psutil.Process(nspawn.pid).children():
                    child.kill()
            nspawn.wait()
        for group in self._groups:
            for folder, _, _ in os.walk(group, topdown=False):
                os.rmdir(folder)

    def stop(self):
        """End all processes."""
        self.cut_power()
