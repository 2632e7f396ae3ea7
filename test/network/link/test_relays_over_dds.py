# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real edge nodes work through real relays. They are on another ROS domain than the fleet."""

from dataclasses import replace
import json
import signal

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENT  # noqa: E402,I100
from rclpy.duration import Duration  # noqa: E402
from robot_swarm_orch.network.link.quality import (  # noqa: E402
    LinkState, read_peers, read_robot_link)
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import EmergencyStop, Order, OrderKind, Reason  # noqa: E402
from shared_fixtures import discard_after  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
ROBOTS = ('r001', 'r002')


class RelayedFleet:
    """A coordinator and two relays (`wired`), and two robots with their bases (`floor`)."""

    def __init__(self, new_fleet, keys):
        """Start all of them."""
        self.wired, self.floor = (
            new_fleet(simulation_time=False, fleet_keys=keys, coordinator_parameters=PATIENT)
            for _ in range(2))
        self.keys, self.watcher = keys, self.wired.watcher
        self.ports = {name: self.wired.free_udp_port() for name in ('relay_a', 'relay_b')}
        self.wired.start('coordinator_c1')
        self.floor.start('sim')
        for name in self.ports:
            self.start_relay(name)
        for robot in ROBOTS:
            self.start_robot(robot)

    def start_relay(self, name):
        """Start a relay on its port."""
        self.wired.run_spec(bringup.ProcessSpec(name, 'relay_node', '/', parameters={
            'node_id': 'c1', 'relay_address': '127.0.0.1', 'relay_port': self.ports[name],
            'site_file': self.wired.plan.site_file, 'fleet_keys': self.keys}))

    def start_robot(self, robot):
        """Start an edge node."""
        spec = next(one for one in bringup.processes(self.floor.plan)
                    if one.executable == 'edge_node')
        parameters = {key: value for key, value in spec.parameters.items()
                      if key != 'frame_groups'}
        self.floor.run_spec(replace(spec, name=robot, parameters={
            **parameters, 'robots': [robot],
            'relays': [f'127.0.0.1:{port}' for port in self.ports.values()]}))

    def value(self, node, key):
        """Return a value of a node's diagnostics, as the wired side receives them."""
        return next((pair.value for name, status in self.watcher.health.items()
                     if name.endswith(f'/{node}') for pair in status.values if pair.key == key),
                    '')

    def swarm(self, *words):
        """Run a command as an operator."""
        self.wired.environment['SWARM_KEYS'] = self.keys and f'{self.keys}/tester.key'
        code, output = self.wired.swarm(*words)
        assert code == 0, output

    def until_stopped(self, *robots):
        """Wait until exactly these robots report an emergency stop."""
        self.watcher.until(lambda: {robot: report.emergency_stop
                                    for robot, report in self.watcher.reports.items()}
                           == {robot: robot in robots for robot in ROBOTS},
                           f'{robots} are stopped')


@pytest.fixture(scope='module', params=['keys', 'open'])
def fleet(request, new_module_fleet, tmp_path_factory):
    """Return a fleet whose robots have joined."""
    keys = ''
    if request.param == 'keys':
        authority = found(tmp_path_factory.mktemp('keys') / 'keys', 'ring')
        for role, names in {'coordinator': ['c1'], 'robot': ROBOTS, 'device': ['sim'],
                            'operator': ['tester']}.items():
            authority.issue(role, names)
        keys = str(authority.folder)
    made = RelayedFleet(new_module_fleet, keys)
    made.watcher.until_joined()
    yield made
    made.wired.close()
    made.floor.close()


def test_tools_find_the_released_topics_of_a_relayed_robot(fleet):
    """Its state is on the topic of its zone, and its safety state is latched."""
    watcher = fleet.watcher
    states = watcher.endpoints.tap(watcher.node, topics.ROBOT_STATE, zone='z0')
    safety = watcher.endpoints.tap(watcher.node, topics.SAFETY_STATE, robot='r002')
    watcher.until(lambda: 'r001' in {msg.robot_id for msg in states.all()}, 'a state arrives')
    assert watcher.until(safety.newest, 'the safety state arrives').robot_id == 'r002'


def test_links_are_encrypted_if_the_fleet_has_keys(fleet):
    fleet.watcher.until(lambda: [
        peer.is_encrypted for peer in read_peers(fleet.value('relay_a', 'links')).values()
    ] == [bool(fleet.keys)] * len(ROBOTS), 'the relay says so')


def test_stops_and_releases_reach_the_fleet_and_one_robot(fleet):
    """Both relays deliver them, and one release is enough."""
    for robots in ((), ('r002',)):
        fleet.swarm('estop', *robots)
        fleet.until_stopped(*robots or ROBOTS)
        fleet.swarm('estop', '--release', *robots)
        fleet.until_stopped()


def test_a_panel_on_a_robot_still_stops_it(fleet):
    """The robot listens on its own DDS too."""
    panel = fleet.floor.watcher
    outlet = panel.endpoints.outlet(panel.node, topics.ROBOT_STOP.of_a_robot, robot='r001')
    outlet.send(panel.wire.write_stop(EmergencyStop('panel', 1, True, 'button')))
    fleet.until_stopped('r001')
    fleet.swarm('estop', '--release', 'r001')
    fleet.until_stopped()


def test_a_dead_edge_node_is_told_apart_and_gets_the_stop_that_it_missed(fleet):
    """The stop's publisher is gone before the robot is back."""
    watcher = fleet.watcher
    fleet.floor.end('r002', signal.SIGKILL)
    outlet = watcher.endpoints.outlet(watcher.node, topics.ROBOT_STOP.of_a_robot, robot='r002')
    watcher.until(lambda: outlet.listeners == 4, 'both relays subscribe twice')
    outlet.send(watcher.wire.write_stop(EmergencyStop('tester', 2 ** 60, True, 'service')))
    # The relays discover this publisher later than it discovers them.
    watcher.until(lambda: outlet._publisher.wait_for_all_acked(Duration(seconds=0.1)),
                  'both relays have the stop')
    watcher.endpoints.drop(outlet)
    watcher.until(lambda: any(
        peer.state == LinkState.PORT_CLOSED for relay in fleet.ports
        for peer in read_peers(fleet.value(relay, 'links')).values()), 'a relay notices')
    fleet.start_robot('r002')
    fleet.until_stopped('r002')
    fleet.swarm('estop', '--release', 'r002')
    fleet.until_stopped()


def test_an_order_goes_on_when_the_relay_in_use_dies(fleet, request):
    """No lease runs out, and the robot says which relay is gone."""
    discard_after(request, 'fleet')
    watcher, order = fleet.watcher, Order('o1', '', OrderKind.MOVE, 'shelf', 'desk')
    watcher.submit(order)
    robot, = watcher.until(lambda: [name for name, report in watcher.reports.items()
                                    if report.order_id == 'o1'], 'a robot takes the order')
    used = watcher.until(lambda: read_robot_link(fleet.value(robot, 'link')), 'it reports').relay
    fleet.wired.end(next(name for name, port in fleet.ports.items() if used.endswith(f':{port}')),
                    signal.SIGKILL)
    watcher.carry_out(order)
    fleet.floor.until_said(robot, f'{used}: the network works, but no relay listens')
    assert 'connected to the fleet through the relay' in fleet.floor.said(robot)
    counters = json.loads(fleet.value(robot, 'metrics'))['counters']
    assert not counters.get(f'stops.{Reason.LEASE.name}')
    assert not [name for name in counters if name.endswith(('forged', 'unsigned'))]
