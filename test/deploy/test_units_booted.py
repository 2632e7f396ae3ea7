# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The Debian package and its units, under a real systemd that `systemd-nspawn` boots.

The container has no network but its loopback. ROS and the Python libraries come from this test's
environment, mounted at /opt/ros/jazzy; dpkg is told to ignore that their packages are missing.
"""

from pathlib import Path
import re
import shutil
import signal
import subprocess
import sys

from control_plane import until
import psutil
import pytest
from robot_swarm_orch.perception.onnx_runtime import LANE_MODEL
from shared_fixtures import discard_after

pytestmark = pytest.mark.tier('rotation')

ROOT = Path(__file__).resolve().parents[2]
ENVIRONMENT = {'PATH': '/usr/sbin:/usr/bin:/sbin:/bin', 'HOME': '/root'}
PORTS = {'coordinator': 9400, 'robot': 9401, 'gateway': 9402}
ROS = """\
export AMENT_PREFIX_PATH=/opt/ros/jazzy
export PYTHONPATH=/opt/ros/jazzy/lib/python3.13/site-packages
export LD_LIBRARY_PATH=/opt/ros/jazzy/lib
for folder in "$PYTHONPATH"/ros_*.libs; do LD_LIBRARY_PATH+=:$folder; done
export PATH=$PATH:/opt/ros/jazzy/bin
"""


class Machine:
    """A booted container."""

    def __init__(self, root, init):
        """Take its root folder, and its systemd process."""
        self.root, self._init = root, init

    def run(self, script, check=True):
        """Run a shell command as its root; return the output."""
        done = subprocess.run(
            ['nsenter', '--all', f'--target={self._init.pid}', 'bash', '-ec', script],
            env=ENVIRONMENT, capture_output=True, text=True, check=False, timeout=600.0)
        assert not check or done.returncode == 0, done.stdout + done.stderr
        return done.stdout.strip()

    def show(self, name, what):
        """Return a property of a unit."""
        return self.run(f'systemctl show --value --property={what} swarm-{name}')

    def configure(self, name, **parameters):
        """Change values in one of the parameter files."""
        path = self.root / f'etc/fleet/{name}.yaml'
        text = path.read_text()
        for key, value in parameters.items():
            text, count = re.subn(rf'(?m)^(    {key}:) .*$', rf'\1 {value}', text)
            assert count == 1, key
        path.write_text(text)

    def wait_until_ready(self, name):
        """Wait for the readiness probe of a unit's process."""
        def is_ready():
            assert self.show(name, 'Result') != 'exit-code', self.run(
                f'journalctl --unit=swarm-{name} --lines=40')
            return ' 200 ' in self.run(
                f'exec 3<>/dev/tcp/127.0.0.1/{PORTS[name]}; '
                r'printf "GET /health/ready HTTP/1.0\r\n\r\n" >&3; head -n 1 <&3', check=False)
        until(is_ready, f'swarm-{name} is ready')


@pytest.fixture(scope='module')
def machine(debian_root, wheel, tmp_path_factory):
    """Return a machine with the package installed and all three units enabled."""
    if shutil.which('systemd-nspawn') is None:
        pytest.skip('systemd-nspawn is not installed: .ci/deploy --slow')
    if sys.version_info[:2] != (3, 13) or not (Path(sys.prefix) / 'lib/librcl.so').exists():
        pytest.skip("the container needs ROS as wheels for Debian 13's Python 3.13")
    root = tmp_path_factory.mktemp('machine') / 'swarm-test'
    subprocess.run(['cp', '--archive', debian_root, root], check=True)
    subprocess.run([sys.executable, ROOT / 'deploy/debian/build_package.py', wheel, '--out',
                    root / 'root'], check=True)
    (root / 'opt/ros/jazzy').mkdir(parents=True)
    (root / 'opt/ros/jazzy/setup.bash').write_text(ROS)
    with subprocess.Popen(
            ['systemd-nspawn', '--boot', f'--directory={root}', '--register=no', '--keep-unit',
             '--private-network', '--link-journal=no', '--console=read-only', *(
                 f'--bind-ro={sys.prefix}/{name}:/opt/ros/jazzy/{name}'
                 for name in ('bin', 'lib', 'share', 'tools'))],
            env=ENVIRONMENT, stdin=subprocess.DEVNULL) as nspawn:
        try:
            def init():
                assert nspawn.poll() is None, 'systemd-nspawn cannot boot here; see its output'
                return [child for child in psutil.Process(nspawn.pid).children()
                        if child.name() == 'systemd']
            machine = Machine(root, until(init, 'systemd starts')[0])
            until(lambda: machine.run('systemctl is-system-running', check=False) in (
                'running', 'degraded'), 'the boot')
            machine.run('dpkg --install --force-depends /root/*.deb')
            (root / 'home/robot').mkdir()
            shutil.copy(LANE_MODEL, root / 'home/robot/lane.onnx')
            for name, port in PORTS.items():
                machine.configure(name, metrics_port=port)
            machine.configure('coordinator', voters='[c1]')
            machine.configure('robot', pose_source='pose', camera='true',
                              camera_model='/home/robot/lane.onnx')
            machine.run('systemctl enable --now swarm-coordinator swarm-robot swarm-gateway')
            yield machine
        finally:
            nspawn.send_signal(signal.SIGTERM)  # an orderly shutdown


def test_the_units_form_a_fleet_with_a_model_below_home(machine):
    for name in PORTS:
        machine.wait_until_ready(name)
        assert machine.show(name, 'NRestarts') == '0'
        assert machine.run(f'stat --format=%U /proc/{machine.show(name, "MainPID")}') == 'fleet'
    assert 'c1' in machine.run('source /opt/fleet/setup.bash; swarm leader --timeout 120')


def test_debian_has_the_python_packages_that_the_package_depends_on(machine):
    names = re.findall(r'python3-[\w-]+', machine.run('dpkg-deb --field /root/*.deb Depends'))
    assert names and set(names) <= set(machine.run('apt-cache pkgnames python3-').split())
    assert machine.run(f'apt-cache show {" ".join(names)}').count('\nFilename: ') == len(names)


def test_the_discovery_server_listens(machine):
    machine.run('echo DISCOVERY_ADDRESS=127.0.0.1 >> /etc/fleet/fleet.env; '
                'systemctl start swarm-discovery')

    def is_listening():
        assert machine.show('discovery', 'NRestarts') == '0', machine.run(
            'journalctl --unit=swarm-discovery')
        return f':{11811:04X} ' in machine.run('cat /proc/net/udp')
    until(is_listening, 'the discovery server')


def test_a_killed_coordinator_is_restarted(machine):
    machine.wait_until_ready('coordinator')
    machine.run('systemctl kill --signal=KILL swarm-coordinator')
    until(lambda: machine.show('coordinator', 'NRestarts') == '1', 'the restart')
    machine.wait_until_ready('coordinator')
    machine.run('systemctl reset-failed swarm-coordinator')  # resets NRestarts


def test_a_wrong_configuration_is_not_restarted(machine):
    machine.configure('robot', pose_source='compass')
    machine.run('systemctl restart swarm-robot')
    until(lambda: machine.show('robot', 'ActiveState') == 'failed', 'the failure')
    assert (machine.show('robot', 'ExecMainStatus'), machine.show('robot', 'NRestarts')) == (
        '2', '0')
    until(lambda: 'compass' in machine.run('journalctl --unit=swarm-robot'), 'the reason')
    machine.configure('robot', pose_source='pose')
    machine.run('systemctl reset-failed swarm-robot; systemctl start swarm-robot')


def test_an_upgrade_restarts_nothing_and_removal_stops_everything(machine, request):
    discard_after(request, 'machine')
    machine.wait_until_ready('coordinator')
    before = [machine.show(name, 'MainPID') for name in ('coordinator', 'gateway')]
    machine.run('dpkg --install --force-depends /root/*.deb')
    assert [machine.show(name, 'MainPID') for name in ('coordinator', 'gateway')] == before
    assert 'voters: [c1]\n' in (machine.root / 'etc/fleet/coordinator.yaml').read_text()
    machine.run('dpkg --remove robot-swarm-orch')
    assert machine.run(f'ls -d /proc/{before[0]} /proc/{before[1]} /opt/fleet', check=False) == ''
    assert any((machine.root / 'var/lib/fleet/coordinator_c1').iterdir())
