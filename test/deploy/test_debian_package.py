# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The Debian package, made and installed into a folder."""

import os
from pathlib import Path
import re
import shutil
import subprocess
import sys

import pytest
from robot_swarm_orch.util.dependencies import needed_for
from shared_fixtures import discard_after

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture(scope='module')
def installed(wheel, tmp_path_factory):
    """Return a folder that a package was installed into, its scripts run."""
    if shutil.which('dpkg-deb') is None or os.geteuid() != 0:
        pytest.skip('packages are installed with dpkg, by root')
    folder = tmp_path_factory.mktemp('debian')
    subprocess.run([sys.executable, ROOT / 'deploy/debian/build_package.py', wheel, '--out',
                    folder], check=True, capture_output=True,
                   env={**os.environ, 'DPKG_DEB_COMPRESSOR_LEVEL': '0'})  # the quickest
    package, = folder.glob('robot-swarm-orch_*.deb')
    root = folder / 'root'
    (root / 'var/lib/dpkg/info').mkdir(parents=True)
    (root / 'var/lib/dpkg/updates').mkdir()
    (root / 'var/lib/dpkg/status').touch()
    (root / 'etc').mkdir()

    def dpkg(*arguments):
        # Neither ROS nor Python are in that folder.
        subprocess.run(['dpkg', f'--root={root}', '--force-depends', '--force-script-chrootless',
                        *arguments], check=True, capture_output=True)
    dpkg('--install', str(package))
    return root, dpkg


def test_it_brings_user_units_and_settings(installed):
    root, _ = installed
    assert 'fleet:x:' in (root / 'etc/passwd').read_text()
    assert {path.name for path in (root / 'usr/lib/systemd/system').iterdir()} == {
        'swarm-robot.service', 'swarm-coordinator.service', 'swarm-discovery.service',
        'swarm-gateway.service', 'swarm-action.service', 'swarm-relay.service',
        'swarm-backup.service', 'swarm-backup.timer', 'swarm-watchdog.service'}
    assert 'unres_qlen_bytes' in (root / 'usr/lib/sysctl.d/60-fleet.conf').read_text()
    assert {path.name for path in (root / 'etc/fleet').iterdir()} == {
        'fleet.env', 'robot.yaml', 'coordinator.yaml', 'gateway.yaml'}


def test_it_brings_the_manual_and_examples_that_can_be_run(installed):
    share = installed[0] / 'opt/fleet/share/robot_swarm_orch'
    assert (share / 'docs/how_to/deploy.md').is_file()
    assert os.access(share / 'examples/pallet_warehouse/run.sh', os.X_OK)


def test_its_programs_run_where_ros_is(installed, tmp_path):
    """With its own setup.bash, but for the places: ROS lies elsewhere here."""
    pytest.importorskip('rclpy', reason='ROS is not installed')
    root, _ = installed
    surroundings = tmp_path / 'setup.bash'
    text = (root / 'opt/fleet/setup.bash').read_text()
    assert text.count('source /opt/ros/jazzy/setup.bash\n') == 1
    surroundings.write_text(text.replace('source /opt/ros/jazzy/setup.bash\n', '').replace(
        '/opt/fleet', str(root / 'opt/fleet')))
    result = subprocess.run(
        ['bash', '-c', 'source "$0" && python3 -c "import robot_swarm_orch.nodes.edge_node as n; '
         'print(n.__file__)" && command -v edge_node', surroundings],
        capture_output=True, text=True, check=True, cwd=tmp_path)
    module, program = result.stdout.splitlines()
    assert Path(module).is_relative_to(root) and Path(program).is_relative_to(root)


def test_it_depends_on_every_library_that_the_package_needs(installed):
    """The names are those of package.xml, which rosdep installs too."""
    root, _ = installed
    depends = re.search(r'(?m)^Depends: (.*)$', (root / 'var/lib/dpkg/status').read_text())[1]
    needed = {one.debian for one in needed_for('core', 'robot', 'tools')}
    assert needed <= set(depends.split(', '))


def test_it_goes_without_a_trace_but_for_settings(installed, request):
    discard_after(request, 'installed')
    root, dpkg = installed
    dpkg('--remove', 'robot-swarm-orch')
    assert not (root / 'opt').exists() and (root / 'etc/fleet/fleet.env').is_file()
