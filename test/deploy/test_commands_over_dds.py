# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The very commands of pods and units start a fleet, and its processes answer their probes."""

import os
from pathlib import Path
import re
import socket
import subprocess
import time
from urllib.error import HTTPError, URLError
from urllib.request import urlopen

from control_plane import until
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('jwt', reason='the packages of the gateway are not installed')
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.operations.telemetry.probes import LIVE, READY  # noqa: E402
import unit_files  # noqa: E402
import yaml  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

ROOT = Path(__file__).resolve().parents[2]
DEPLOY = ROOT / 'deploy'
PATIENCE_S = 120.0


def of_pod(name, ordinal=''):
    """Return the command of a pod."""
    manifests = yaml.safe_load_all((DEPLOY / f'kubernetes/{name}s.yaml').read_text())
    pod, = (one for one in manifests if one['kind'] in ('StatefulSet', 'Deployment'))
    container, = pod['spec']['template']['spec']['containers']
    assert container['command'] == [f'{name}_node']
    return ['python3', '-m', f'robot_swarm_orch.nodes.{name}_node', *(
        word.replace('$(ORDINAL)', ordinal) for word in container['args'])]


def of_unit(name, **changed):
    """Return the command of a unit, as systemd makes it of `fleet.env` and some other values."""
    return unit_files.command(DEPLOY / f'systemd/{name}.service',
                              {**unit_files.variables(DEPLOY / 'systemd/fleet.env'), **changed})


def free_port():
    """Return a port that nobody uses."""
    with socket.create_server(('127.0.0.1', 0)) as free:
        return free.getsockname()[1]


class Process:
    """A process that was started by such a command, with places of this test."""

    def __init__(self, command, folder, **parameters):
        """Start it; `parameters`: what its file says otherwise."""
        self.port = free_port()
        places = {'/etc/fleet/robot.yaml': ROOT / 'config/robot.yaml',
                  '/etc/fleet/': f'{DEPLOY}/kubernetes/', '/var/lib/fleet': folder}
        for place, ours in places.items():
            command = [word.replace(place, str(ours)) for word in command]
        folder.mkdir()
        parameters.update(metrics_port=self.port, metrics_address='127.0.0.1')
        for name, value in parameters.items():
            command += ['--param', f'{name}:={value}']
        environment = {**bringup.one_host_environment(os.environ), 'ROS_SETUP': '/dev/null',
                       'ROS_LOG_DIR': str(folder)}
        self.process = subprocess.Popen(command, env=environment, stderr=subprocess.PIPE,
                                        text=True)

    def says(self, path):
        """Return what it answers a probe, '' while it does not."""
        try:
            with urlopen(f'http://127.0.0.1:{self.port}{path}', timeout=10.0) as answer:
                return answer.read().decode()
        except HTTPError as error:
            with error:
                return error.read().decode()
        except (URLError, ConnectionError):
            return ''

    def until(self, path, word):
        """Wait until it answers so."""
        until_s = time.monotonic() + PATIENCE_S
        while self.says(path) != f'{word}\n':
            assert self.process.poll() is None, self.process.communicate()[1]
            assert time.monotonic() < until_s, f'{self.says(path)!r} is not {word!r}'
            time.sleep(0.1)

    def end(self):
        """Ask it to end; return its exit code."""
        self.process.terminate()
        self.process.communicate(timeout=30.0)
        return self.process.returncode


def test_pods_and_units_make_one_fleet(tmp_path):
    """A coordinator alone lives and is not ready; with a second one both are, and the others."""
    started = []
    try:
        started.append(Process(of_pod('coordinator', '1'), tmp_path / 'c1',
                               data_dir=tmp_path / 'c1' / 'log'))
        started[0].until(READY, 'no leader')
        assert started[0].says(LIVE) == 'alive\n'
        started.append(Process(of_unit('swarm-coordinator', NODE_ID='c2'), tmp_path / 'c2'))
        started.append(Process(of_unit(  # tf2_msgs may not be here
            'swarm-robot', ROBOT_ARGS='--remap scan:=front/scan --param pose_source:=pose'),
            tmp_path / 'r001'))
        keys = tmp_path / 'keys.json'
        add_to_set(keys, make_key('wms', 'EdDSA'))
        started.append(Process(of_pod('gateway'), tmp_path / 'gateway', keys_file=keys,
                               address='127.0.0.1', port=free_port(), data_dir=tmp_path / 'data'))
        for process in started:
            process.until(READY, 'ready')
        assert [process.end() for process in started] == [0] * 4
    finally:
        for process in started:
            process.process.kill()


def test_the_unit_of_a_robot_reaches_the_relays_of_a_unit_and_a_pod(tmp_path, monkeypatch):
    """Either relay alone serves it."""
    ports, started = (free_port(), free_port()), []
    monkeypatch.setenv('RELAYS', ','.join(f'127.0.0.1:{port}' for port in ports))
    try:
        started.append(Process(of_unit('swarm-coordinator'), tmp_path / 'c1', voters='[c1]'))
        started.append(Process(of_unit('swarm-robot'), tmp_path / 'r001', pose_source='pose'))
        for number, command in enumerate((
                of_unit('swarm-relay', RELAY_PORT=str(ports[0])),
                [*of_pod('relay', '1'), '--param', f'relay_port:={ports[1]}'])):
            relay = Process(command, tmp_path / f'relay{number}', relay_address='127.0.0.1')
            started.append(relay)
            relay.until(READY, 'ready')
            until(lambda: re.search(r'(?m)^\w+link_robots\S* 1', relay.says('/metrics')),
                  'the robot uses the relay')
            assert relay.end() == 0
    finally:
        for process in started:
            process.process.kill()
