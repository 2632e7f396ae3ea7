# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The image, built from its Dockerfile by buildah on a Debian base, and run without an engine."""

from contextlib import contextmanager, ExitStack
import json
from math import dist
import os
from pathlib import Path
import re
import shutil
import subprocess

from control_plane import until
import pytest
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key
from robot_swarm_orch.site import load_site
import yaml

pytestmark = pytest.mark.tier('rotation')

ROOT = Path(__file__).resolve().parents[2]
DEPLOY = ROOT / 'deploy'
CERTIFICATES = '/etc/ssl/certs/ca-certificates.crt'
EXAMPLES = '/opt/fleet/share/robot_swarm_orch/examples'
# Its own shared memory, as in an engine, and no process that outlives the command.
ISOLATED = ('unshare', '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-c',
            'mount -t tmpfs shm /dev/shm && "$@"', 'sh')


class Host:
    """Runs commands in the image. As with `--network host`, they share one network: a loopback."""

    def __init__(self, buildah, container, network_pid):
        """Take what returns the command line of buildah, and a process in that network."""
        self._buildah, self._container, self._network_pid = buildah, container, network_pid

    def run(self, *command, options=()):
        """Return the output of a command, which must succeed."""
        return output_of(self._line(command, options))

    @contextmanager
    def running(self, log, *command, options=()):
        """Keep a command running, with its output in a file; it must not end by itself."""
        with log.open('w') as file, subprocess.Popen(
                self._line(command, options), stdin=subprocess.DEVNULL, stdout=file,
                stderr=subprocess.STDOUT) as process:
            try:
                yield
                assert process.poll() is None, f'{log.stem} has ended'
            finally:
                process.kill()
                print(f'--- {log.stem}\n{log.read_text()[-3000:]}')

    def _line(self, command, options):
        return ['nsenter', f'--net=/proc/{self._network_pid}/ns/net', *ISOLATED, *self._buildah(
            'run', '--volume', f'{Path(__file__).parent}:/test:ro', *options, self._container,
            '--', *command)]


def output_of(command):
    done = subprocess.run(command, capture_output=True, text=True, check=False,
                          stdin=subprocess.DEVNULL, timeout=3600.0)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr[-4000:]
    return done.stdout.strip()


@pytest.fixture(scope='module')
def container(debian_root, tmp_path_factory):
    """Build the image; yield what returns a command line of buildah, and a container's name."""
    if shutil.which('buildah') is None:
        pytest.skip('buildah is not installed: .ci/deploy --slow')
    folder = tmp_path_factory.mktemp('image')

    def line(*arguments):
        return ['env', '-i', 'PATH=/usr/sbin:/usr/bin:/sbin:/bin', f'TMPDIR={folder}',
                'BUILDAH_ISOLATION=chroot', 'buildah', '--root', folder / 'storage', '--runroot',
                folder / 'run', '--storage-driver', 'vfs', *arguments]

    def buildah(*arguments):
        return output_of(line(*arguments))

    base = buildah('from', 'scratch')
    buildah('add', base, debian_root, '/')
    # pip trusts the authorities that this machine trusts, such as that of a package mirror.
    buildah('add', base, CERTIFICATES, '/etc/ssl/host.crt')
    buildah('config', '--env', 'PIP_CERT=/etc/ssl/host.crt', '--env',
            'PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', base)
    buildah('commit', '--rm', base, 'localhost/base')
    buildah('build', '--pull-never', '--build-arg', 'PYTHON=localhost/base', '--file',
            DEPLOY / 'Dockerfile', '--ignorefile', DEPLOY / 'Dockerfile.dockerignore', '--tag',
            'localhost/fleet', ROOT)
    yield line, buildah('from', '--pull-never', 'localhost/fleet')
    shutil.rmtree(folder)  # gigabytes


@pytest.fixture
def host(container):
    with subprocess.Popen(['unshare', '--net', 'sh', '-c', 'ip link set lo up && echo up && cat'],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as network:
        assert network.stdout.readline() == b'up\n'
        yield Host(*container, network.pid)


def test_the_image_runs_as_its_user_and_has_no_compiler(host):
    assert host.run('sh', '-c', 'id -u; touch file; pwd; ! command -v g++').split() == [
        '10001', '/var/lib/fleet']


def test_the_image_has_the_libraries_of_the_device_drivers(host):
    host.run('python', '-c', 'from robot_swarm_orch.devices import '
             'modbus_driver, mqtt_driver, opcua_driver')


def test_the_commands_and_probes_of_the_pods_work_in_the_image(host, tmp_path):
    """With a shared secret that is mounted as the kubelet does it for `fsGroup`."""
    containers = {}
    for name in ('coordinator', 'gateway', 'action'):
        *_, workload = yaml.safe_load_all((DEPLOY / f'kubernetes/{name}s.yaml').read_text())
        containers[name], = workload['spec']['template']['spec']['containers']
    keys = tmp_path / 'keys.json'
    add_to_set(keys, make_key('wms', 'HS256'))
    os.chown(keys, 0, 10001)
    keys.chmod(0o440)
    tmp_path.chmod(0o755)
    host.run('python', '/test/pods_in_image.py', json.dumps(containers), options=(
        '--env', 'ROS_LOG_DIR=/tmp', '--env', 'ROS_DOMAIN_ID=0',
        '--volume', f'{DEPLOY}/kubernetes:/etc/fleet:ro',
        '--volume', f'{tmp_path}:/etc/fleet-keys:ro'))


def test_the_demo_of_compose_lists_its_endpoints_where_prometheus_looks(host):
    command = yaml.safe_load((DEPLOY / 'compose.yaml').read_text())['services']['fleet']['command']
    host.run(*command, '--robots', '4', '--duration', '30', '--faults', 'none')
    job, = yaml.safe_load((DEPLOY / 'prometheus.yml').read_text())['scrape_configs']
    pattern = job['file_sd_configs'][0]['files'][-1].removeprefix('demo/')
    assert 'coordinator_c1' in host.run('sh', '-c', f'cat {pattern}')


def test_an_edge_node_drives_a_robot_whose_pose_comes_over_tf(host, tmp_path):
    """Coordinator, robot, edge node and commands have only the network in common."""
    options = ('--env', 'ROS_DOMAIN_ID=77', '--env', f'PYTHONPATH={EXAMPLES}')
    site_file, ros = f'{EXAMPLES}/tutorial_site.yaml', ('--ros-args', '-r', '__ns:=/r101')
    commands = {
        'coordinator': ('coordinator_node', '--ros-args', '-p', 'voters:=[c1]', '-p',
                        f'site_file:={site_file}', '-p', 'data_dir:=c1'),
        'robot': ('python', '/test/tf_robot.py', *ros, '-p', 'x:=-2.0', '-p', 'y:=2.0'),
        'edge': ('edge_node', *ros, '-p', f'site_file:={site_file}', '-p',
                 'footprint_radius_m:=0.3', '-p', 'position_error_m:=0.25')}

    def swarm(line):
        return host.run('sh', '-c', f'timeout 600 swarm {line}', options=options)

    with ExitStack() as stack:
        for name, command in commands.items():
            stack.enter_context(host.running(tmp_path / f'{name}.log', *command, options=options))
        until(lambda: re.search('r101 +JOINING', swarm('robots 2>&1 || true')), 'r101 reports')
        until(lambda: 'r101 at park_3: done' in swarm(
            f'enrol r101 park_3 --site-file {site_file} 2>&1 || true'), 'r101 joins')
        assert 'drive done by r101' in swarm('order shelf_1 --robot r101 --id drive')
        at = re.findall(r'at (\S+) (\S+);', (tmp_path / 'robot.log').read_text())[-1]
        site = load_site(ROOT / 'examples/tutorial_site.yaml')
        assert dist(map(float, at), site.xy[site.places['shelf_1'].node]) < 0.25
