# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The image, built from its Dockerfile by buildah on a Debian base, and run without an engine."""

import json
import os
from pathlib import Path
import shutil
import subprocess

import pytest
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key
import yaml

pytestmark = pytest.mark.tier('rotation')

ROOT = Path(__file__).resolve().parents[2]
DEPLOY = ROOT / 'deploy'
CERTIFICATES = '/etc/ssl/certs/ca-certificates.crt'
# Its own loopback and shared memory, as in an engine, and no process that outlives the command.
ISOLATED = ('unshare', '--net', '--pid', '--fork', '--kill-child', '--mount-proc', 'sh', '-c',
            'ip link set lo up && mount -t tmpfs shm /dev/shm && "$@"', 'sh')


@pytest.fixture(scope='module')
def run_in_image(debian_root, tmp_path_factory):
    """Return a function that runs a command in a container of the image; returns its output."""
    if shutil.which('buildah') is None:
        pytest.skip('buildah is not installed: .ci/deploy --slow')
    folder = tmp_path_factory.mktemp('image')

    def buildah(*arguments, prefix=()):
        done = subprocess.run(
            [*prefix, 'buildah', '--root', folder / 'storage', '--runroot', folder / 'run',
             '--storage-driver', 'vfs', *arguments], capture_output=True, text=True, check=False,
            stdin=subprocess.DEVNULL, timeout=3600.0, env={
                'PATH': '/usr/sbin:/usr/bin:/sbin:/bin', 'TMPDIR': str(folder),
                'BUILDAH_ISOLATION': 'chroot'})
        assert done.returncode == 0, done.stdout[-4000:] + done.stderr[-4000:]
        return done.stdout.strip()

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
    container = buildah('from', '--pull-never', 'localhost/fleet')
    return lambda *command, options=(): buildah('run', *options, container, '--', *command,
                                                prefix=ISOLATED)


def test_the_image_runs_as_its_user_and_has_no_compiler(run_in_image):
    assert run_in_image('sh', '-c', 'id -u; touch file; pwd; ! command -v g++').split() == [
        '10001', '/var/lib/fleet']


def test_the_commands_and_probes_of_the_pods_work_in_the_image(run_in_image, tmp_path):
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
    run_in_image('python', '/test/pods_in_image.py', json.dumps(containers), options=(
        '--env', 'ROS_LOG_DIR=/tmp', '--env', 'ROS_DOMAIN_ID=0',
        '--volume', f'{Path(__file__).parent}:/test:ro',
        '--volume', f'{DEPLOY}/kubernetes:/etc/fleet:ro',
        '--volume', f'{tmp_path}:/etc/fleet-keys:ro'))


def test_the_demo_of_compose_lists_its_endpoints_where_prometheus_looks(run_in_image):
    command = yaml.safe_load((DEPLOY / 'compose.yaml').read_text())['services']['fleet']['command']
    run_in_image(*command, '--robots', '4', '--duration', '30', '--faults', 'none')
    job, = yaml.safe_load((DEPLOY / 'prometheus.yml').read_text())['scrape_configs']
    pattern = job['file_sd_configs'][0]['files'][-1].removeprefix('demo/')
    assert 'coordinator_c1' in run_in_image('sh', '-c', f'cat {pattern}')
