# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The device node with an Open-RMF table, on topics in memory.

RMF's message packages are not installed here. Their stand-ins have the fields of
rmf_internal_msgs' branch jazzy, and no others.
"""

from collections import defaultdict
from dataclasses import field, make_dataclass
import sys
from types import SimpleNamespace

import pytest
import yaml

rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from builtin_interfaces.msg import Time  # noqa: E402,I100
from free_domains import free_domain  # noqa: E402
from rclpy.serialization import serialize_message  # noqa: E402
from rmf_rig import HOUSE, report  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.device_node import DeviceNode  # noqa: E402
from robot_swarm_orch.nodes.messages.obstacle_list_wire import read_positions  # noqa: E402
from robot_swarm_orch.nodes.open_rmf import fleet_bridge  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import DeviceRequest, DeviceState, OPEN  # noqa: E402

pytestmark = pytest.mark.dds
TABLE = {'open_rmf': {'fleet_states': True, 'maps': [{'level': 'upper', 'map_id': 'L2'}]},
         'doors': {'gate': {'door': 'main_door'}, 'lift': {'lift': 'Lift1'}}}


def message(**types):
    return make_dataclass('Message', [(name, kind, field(default_factory=kind))
                                      for name, kind in types.items()], slots=True)


DoorMode, RobotMode = message(value=int), message(mode=int, mode_request_id=int)
Location = message(t=Time, x=float, y=float, yaw=float, obey_approach_speed_limit=bool,
                   approach_speed_limit=float, level_name=str, index=int)
DOOR = SimpleNamespace(
    DoorRequest=message(request_time=Time, requester_id=str, door_name=str,
                        requested_mode=DoorMode),
    DoorState=message(door_time=Time, door_name=str, current_mode=DoorMode),
    DoorSessions=message(door_name=str, sessions=list),
    Session=message(request_time=Time, requester_id=str),
    SupervisorHeartbeat=message(all_sessions=list))
LIFT = SimpleNamespace(
    LiftRequest=message(lift_name=str, request_time=Time, session_id=str, request_type=int,
                        destination_floor=str, door_state=int),
    LiftState=message(lift_time=Time, lift_name=str, available_floors=list, current_floor=str,
                      destination_floor=str, door_state=int, motion_state=int,
                      available_modes=list, current_mode=int, session_id=str))
FLEET = SimpleNamespace(
    FleetState=message(name=str, robots=list), Location=Location, RobotMode=RobotMode,
    RobotState=message(name=str, model=str, task_id=str, seq=int, mode=RobotMode,
                       battery_percent=float, location=Location, path=list))
PACKAGES = {'rmf_door_msgs': DOOR, 'rmf_lift_msgs': LIFT, 'rmf_fleet_msgs': FLEET}


class Queue(list):
    """A topic in memory: both of its ends."""

    send = list.append

    def all(self):  # noqa: A003
        taken, self[:] = self[:], []
        return taken

    def all_raw(self):
        return list(map(serialize_message, self.all()))

    def newest(self):
        return (self.all() or [None])[-1]


@pytest.fixture
def context(tmp_path, monkeypatch):
    for package, types in PACKAGES.items():
        monkeypatch.setitem(sys.modules, f'{package}.msg', types)
    (tmp_path / 'site.yaml').write_text(yaml.safe_dump(HOUSE))
    (tmp_path / 'rmf.yaml').write_text(yaml.safe_dump(TABLE))
    rclpy.init(args=['--ros-args', '-p', f'site_file:={tmp_path}/site.yaml',
                     '-p', f'doors_file:={tmp_path}/rmf.yaml'], domain_id=free_domain())
    yield
    rclpy.shutdown()


@pytest.fixture
def node(context, monkeypatch):
    monkeypatch.setattr(fleet_bridge, 'PERIOD_S', 0.0)
    node = DeviceNode()
    node.queues = defaultdict(Queue)
    node.endpoints.inbox = node.endpoints.outlet = lambda _, topic: node.queues[topic]
    node.build()
    node.active = True
    yield node
    node.dismantle()
    node.destroy_node()


def ask(node, device, opening):
    """Send the leader's request, run a step, and return the node's answer."""
    node.queues[topics.DEVICE_REQUEST].send(
        node.wire.write_device_request(DeviceRequest(device, opening, 1, 'c1')))
    node._step()
    return node.wire.read_device_state(node.queues[topics.DEVICE_STATE].newest())


def test_a_door_opens_through_the_supervisor(node):
    assert ask(node, 'gate', OPEN).opening == ''
    request = node.queues[topics.RMF_DOOR_REQUESTS][0]
    assert (request.door_name, request.requester_id, request.requested_mode.value) == (
        'main_door', 'house/gate', 2)
    node.queues[topics.RMF_DOOR_HEARTBEAT].send(DOOR.SupervisorHeartbeat(
        [DOOR.DoorSessions('main_door', [DOOR.Session(request.request_time, 'house/gate')])]))
    node.queues[topics.RMF_DOOR_STATES].send(DOOR.DoorState(Time(), 'main_door', DoorMode(2)))
    assert ask(node, 'gate', OPEN) == DeviceState('gate', 1, OPEN)


def test_a_lift_is_called_to_the_floor_of_a_level(node):
    node.queues[topics.RMF_LIFT_STATES].send(LIFT.LiftState(
        Time(), 'Lift1', ['ground', 'L2'], 'L2', 'L2', 2, 0, [1, 2], 2, 'house/lift'))
    assert ask(node, 'lift', 'upper') == DeviceState('lift', 1, 'upper')
    request, = node.queues[topics.RMF_LIFT_REQUESTS]
    assert request == LIFT.LiftRequest('Lift1', request.request_time, 'house/lift', 1, 'L2', 2)


def test_robots_are_exchanged_in_both_directions_without_an_echo(node):
    node.queues[topics.ROBOT_REPORT].send(node.wire.write_report(
        report(node.site, 109.0, 3.0, 'l1', goal='q', order_id='o1', battery=0.25)))
    node.queues[topics.RMF_FLEET_STATES].send(FLEET.FleetState('tiny', [
        FLEET.RobotState('t1', location=Location(x=1.0, y=2.0, level_name='L2'))]))
    node._step()
    fleet, = node.queues[topics.RMF_FLEET_STATES]
    robot, = fleet.robots
    assert (fleet.name, robot.name, robot.task_id, robot.battery_percent, robot.mode.mode) == (
        'house', 'r001', 'o1', 25.0, 4)
    assert [(one.level_name, one.x, one.y) for one in (robot.location, *robot.path)] == [
        ('L2', 9.0, 3.0), ('L2', 6.0, 3.0), ('L2', 3.0, 3.0)]
    node._step()  # receives its own message
    sent = read_positions(node.wire, node.queues[topics.TRACKED_VEHICLES].newest())
    assert [(one.vehicle, one.x_m, one.y_m) for one in sent.vehicles] == [('tiny.t1', 101.0, 2.0)]


def test_a_site_that_the_maps_do_not_fit_is_a_fault_and_doors_are_still_served(node):
    flat = load_site({'name': 'house', 'nodes': {'p': [0, 0], 'a': [2, 0]}, 'edges': [['p', 'a']],
                      'places': {'park': ['parking', 'p']}})
    node._bridge._site_watch.look = lambda now_s: node._bridge._prepare(flat)
    assert ask(node, 'gate', OPEN).device == 'gate'
    level, text = node.active_health()
    assert level == 1 and 'fleet_states: the maps do not fit the changed site' in text


def test_without_the_messages_the_node_says_what_to_install(context, monkeypatch):
    monkeypatch.setitem(sys.modules, 'rmf_lift_msgs.msg', None)
    with pytest.raises(ConfigError, match='sudo apt install ros-jazzy-rmf-door-msgs '
                       'ros-jazzy-rmf-lift-msgs ros-jazzy-rmf-fleet-msgs'):
        DeviceNode()
