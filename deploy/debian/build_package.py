#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Build a Debian package for robots and coordinators that have ROS 2 from Debian packages.

    python3 -m pip wheel --no-deps .                        # on the target architecture
    python3 deploy/debian/build_package.py robot_swarm_orch-*.whl

It installs the wheel's content in /opt/fleet, the systemd units, their user, kernel settings, and
parameter files in /etc/fleet. Upgrades preserve your changes to those files.
"""

import argparse
from configparser import ConfigParser
from pathlib import Path, PurePosixPath
import re
import runpy
import stat
import subprocess
import sys
import tempfile
from typing import Dict, Iterator, List, Tuple
from xml.etree import ElementTree
from zipfile import ZipFile

ROOT = Path(__file__).resolve().parents[2]
UNITS = ROOT / 'deploy' / 'systemd'
NAME = 'robot_swarm_orch'
PREFIX = 'opt/fleet'
PARAMETERS = ('robot.yaml', 'coordinator.yaml', 'gateway.yaml')
MACHINES = {'x86_64': 'amd64', 'aarch64': 'arm64'}

SETUP = """\
# Sets up ROS and the fleet executables: source /{prefix}/setup.bash
# /{prefix}/pip is for packages that apt lacks: see docs/reference/installed_files.md
source /opt/ros/{ros}/setup.bash
export AMENT_PREFIX_PATH=/{prefix}:$AMENT_PREFIX_PATH
export LD_LIBRARY_PATH=/{prefix}/lib:$LD_LIBRARY_PATH
export PYTHONPATH=/{prefix}/lib/{python}/site-packages:/{prefix}/pip:$PYTHONPATH
export PATH=/{prefix}/lib/{name}:$PATH
"""
PROGRAM = """\
#!/usr/bin/python3
import sys
from {module} import {function}
sys.exit({function}())
"""
CONTROL = """\
Package: robot-swarm-orch
Version: {version}
Architecture: {architecture}
Maintainer: {maintainer}
Depends: {depends}
Recommends: python3-numba (>= 0.60)
Section: misc
Priority: optional
Description: fleet of mobile robots: edge node, coordinator, gateway and command line
 Fault-tolerant ROS 2 fleet management with Raft consensus and path reservation.
"""
AFTER_INSTALLATION = """\
#!/bin/sh
set -e
systemd-sysusers --root="$DPKG_ROOT/" fleet.conf
python3 -m compileall -q -s "$DPKG_ROOT" "$DPKG_ROOT/{prefix}"
if [ -z "$DPKG_ROOT" ] && [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
"""
BEFORE_REMOVAL = """\
#!/bin/sh
set -e
if [ "$1" = remove ] && [ -z "$DPKG_ROOT" ] && [ -d /run/systemd/system ]; then
  systemctl disable --now swarm-robot swarm-coordinator swarm-relay swarm-gateway swarm-discovery
  systemctl disable --now swarm-backup.timer
fi
find "$DPKG_ROOT/{prefix}" -name __pycache__ -prune -exec rm -r {{}} +
"""


def main() -> int:
    """Make the package; return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('wheel', type=Path)
    parser.add_argument('--ros', default='jazzy', help='ROS 2 distribution (%(default)s)')
    parser.add_argument('--out', type=Path, default=Path(), help='output directory (.)')
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        stage = Path(folder)
        stage.chmod(0o755)
        fill(stage, options.wheel, options.ros)
        subprocess.run(['dpkg-deb', '--root-owner-group', '--build', folder, options.out],
                       check=True)
    return 0


def fill(stage: Path, wheel: Path, ros: str) -> None:
    """Put everything into a folder, as dpkg-deb wants it."""
    version, python, machine = read_name(wheel)
    packages = PurePosixPath(PREFIX, 'lib', python, 'site-packages')
    with ZipFile(wheel) as archive:
        for member in archive.infolist():
            if not member.is_dir():
                is_program = member.external_attr >> 16 & stat.S_IXUSR  # such as example scripts
                put(stage / placed(member.filename, packages), archive.read(member),
                    0o755 if is_program else 0o644)
        entries = archive.read(f'{NAME}-{version}.dist-info/entry_points.txt').decode()
    for program, text in programs(entries):
        put(stage / PREFIX / 'lib' / NAME / program, text.encode(), 0o755)
    put(stage / PREFIX / 'setup.bash', SETUP.format(
        prefix=PREFIX, ros=ros, python=python, name=NAME).encode())
    for unit in UNITS.glob('swarm-*'):
        put(stage / 'usr/lib/systemd/system' / unit.name, unit.read_bytes())
    put(stage / 'usr/lib/sysusers.d/fleet.conf', (UNITS / 'sysusers.conf').read_bytes())
    put(stage / 'usr/lib/sysctl.d/60-fleet.conf', (UNITS / '60-fleet.conf').read_bytes())
    settings = {'fleet.env': (UNITS / 'fleet.env').read_bytes(), **{
        name: (stage / PREFIX / 'share' / NAME / 'config' / name).read_bytes()
        for name in PARAMETERS}}
    for name, content in settings.items():
        put(stage / 'etc/fleet' / name, content)
    control = stage / 'DEBIAN'
    put(control / 'conffiles', ''.join(f'/etc/fleet/{name}\n' for name in settings).encode())
    put(control / 'control', CONTROL.format(
        version=version, architecture=MACHINES[machine], **described(ros, python)).encode())
    put(control / 'postinst', AFTER_INSTALLATION.format(prefix=PREFIX).encode(), 0o755)
    put(control / 'prerm', BEFORE_REMOVAL.format(prefix=PREFIX).encode(), 0o755)


def read_name(wheel: Path) -> Tuple[str, str, str]:
    """Return version, Python (as `python3.12`) and machine that a wheel is for."""
    found = re.fullmatch(rf'{NAME}-([^-]+)-cp3(\d+)-\w+-\w*linux\w*?_(x86_64|aarch64)\.whl',
                         wheel.name)
    if not found:
        raise SystemExit(f'{wheel} is not a Linux wheel of {NAME} with messages. Build one '
                         'with `python3 -m pip wheel --no-deps .`')
    return found[1], f'python3.{found[2]}', found[3]


def placed(name: str, packages: PurePosixPath) -> PurePosixPath:
    """Return where a file of a wheel goes: its data below the prefix, the rest to Python."""
    folder, _, rest = name.partition('/')
    if not folder.endswith('.data'):
        return packages / name
    kind, _, rest = rest.partition('/')
    return PurePosixPath(PREFIX, rest) if kind == 'data' else packages / rest


def programs(entries: str) -> Iterator[Tuple[str, str]]:
    """Return (name, text) of each program that a wheel's entry points name."""
    parser = ConfigParser(delimiters='=')
    parser.read_string(entries)
    for program, target in parser['console_scripts'].items():
        module, function = target.split(':')
        yield program, PROGRAM.format(module=module, function=function)


def described(ros: str, python: str) -> Dict[str, str]:
    """Return maintainer and dependencies, which are those of package.xml and of apt alone."""
    manifest = ElementTree.parse(ROOT / 'package.xml').getroot()
    table = runpy.run_path(str(ROOT / NAME / 'util' / 'dependencies.py'))
    declared = {element.text or '' for element in manifest
                if element.tag in ('depend', 'exec_depend')}
    keys: List[str] = sorted(declared.union(table['WITHOUT_ROSDEP_KEY']))
    # Python rosdep keys equal their Debian names; all other keys are ROS packages.
    depends = [key if key.startswith('python3-') else f'ros-{ros}-{key.replace("_", "-")}'
               for key in keys]
    maintainer = manifest.find('maintainer')
    assert maintainer is not None
    return {'maintainer': f'{maintainer.text} <{maintainer.get("email")}>',
            'depends': ', '.join([python, 'systemd', *depends])}


def put(path: Path, content: bytes, mode: int = 0o644) -> None:
    """Write a file, and the folders above it."""
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)
    path.chmod(mode)


if __name__ == '__main__':
    sys.exit(main())
