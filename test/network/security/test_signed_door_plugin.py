# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The door driver of the plugin guide opens a door for a fleet with keys; no unsigned node can."""

from http.server import BaseHTTPRequestHandler, HTTPServer
import json
import os
from pathlib import Path
import re
from threading import Thread

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENT  # noqa: E402,I100
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.types import DeviceState, OPEN, Order, OrderKind  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.tier('commit')]
PAGE = Path(__file__).resolve().parents[3] / 'docs' / 'how_to' / 'write_a_plugin.md'
SITE = {'name': 'gated', 'nodes': {'p': [0, 0], 'a': [2, 0], 'd': [4, 0], 'b': [6, 0]},
        'edges': [['p', 'a'], ['a', 'd'], ['d', 'b']], 'devices': {'gate_3': {'nodes': ['d']}},
        'places': {'park': ['parking', 'p'], 'desk': ['station', 'b']}}


class Controller(BaseHTTPRequestHandler):
    """A door controller; the test sets its state."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.server.state.encode())

    def do_POST(self):
        self.server.command = self.rfile.read(int(self.headers['Content-Length'])).decode()
        self.do_GET()

    def log_message(self, *_):
        pass


@pytest.fixture
def door():
    with HTTPServer(('127.0.0.1', 0), Controller) as server:
        server.state, server.command = 'closed', ''
        Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def test_a_robot_passes_only_when_the_plugin_reports_the_door_open(new_fleet, door, tmp_path):
    for name in ('rest_doors.py', 'rest_doors.yaml'):
        text = re.search(rf'(?s)\n(# {re.escape(name)}\n.*?)```', PAGE.read_text('utf-8'))[1]
        (tmp_path / name).write_text(text.replace('10.0.0.9', f'127.0.0.1:{door.server_port}'))
    authority = found(tmp_path / 'keys', 'gated')
    for role, names in {'coordinator': ['c1'], 'robot': ['r001'], 'device': ['sim', 'device'],
                        'operator': ['tester']}.items():
        authority.issue(role, names)
    fleet = new_fleet(
        robots=1, drawing=SITE, forked=False, fleet_keys=str(authority.folder), device=True,
        device_parameters={'doors_file': str(tmp_path / 'rest_doors.yaml')}, simulation_time=False,
        sim_parameters={'doors': False}, coordinator_parameters=PATIENT)
    fleet.environment.update(no_proxy='127.0.0.1', PYTHONPATH=os.pathsep.join(
        [str(tmp_path), *filter(None, [fleet.environment.get('PYTHONPATH')])]))
    watcher = fleet.start().watcher.until_joined()
    order = Order('through', '', OrderKind.GO, '', 'desk')
    watcher.submit(order)
    watcher.until(lambda: door.command == 'hold', 'the door is requested')

    unsigned, wire = Endpoints(watcher.node, 'gated', Traffic()), watcher.wire
    requests = unsigned.inbox(watcher.node, topics.DEVICE_REQUEST)
    states = unsigned.outlet(watcher.node, topics.DEVICE_STATE)

    def rejected_states():
        """Answer as an adapter without a key does; return how many answers were rejected."""
        for request in map(wire.read_device_request, requests.all()):
            states.send(wire.write_device_state(DeviceState('gate_3', request.seq, OPEN)))
        assert fleet.site.node_names.index('d') not in watcher.reports['r001'].held
        return sum(count for status in watcher.health.values() for value in status.values
                   if value.key == 'metrics' and 'c1' in status.name
                   for name, count in json.loads(value.value)['counters'].items()
                   if name.startswith('refused.DeviceState.'))
    watcher.until(lambda: rejected_states() >= 15, 'unsigned states are rejected')
    unsigned.close()

    door.state = 'open'
    watcher.carry_out(order)
    watcher.until(lambda: door.command == 'release', 'the door is released')
