# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot of ours obeys a master control that nobody here wrote: by the standard, and safely."""

from dataclasses import replace
from datetime import datetime, timedelta, timezone
import json
from math import pi

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.vehicle_agent import VehicleAgent
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualBody, VirtualForks
from robot_swarm_orch.types import EmergencyStop, LoadStatus, Pose, Reason, Scan

CONFIG = RobotConfig()
ADDRESS = Address('uagv', '2.1', 'KIT', '0001')
START = datetime(2026, 1, 1, tzinfo=timezone.utc)
CLEAR = np.full(360, 30.0)


def node(name, sequence, x, y, released=True, actions=(), **more):
    """Return a node of an order."""
    return {'nodeId': name, 'sequenceId': sequence, 'released': released, 'actions': [
        {'actionId': f'{name} {kind}', 'actionType': kind, 'blockingType': 'HARD'}
        for kind in actions], 'nodePosition': {'x': x, 'y': y, 'mapId': 'map', **more}}


def edge(sequence, released=True, **more):
    """Return an edge of an order."""
    return {'edgeId': f'e{sequence}', 'sequenceId': sequence, 'released': released,
            'actions': [], 'startNodeId': '', 'endNodeId': '', **more}


CORNER = ([node('a', 0, 0.0, 0.0), node('b', 2, 4.0, 0.0), node('c', 4, 4.0, 3.0)],
          [edge(1), edge(3)])


class EmptyStation(VirtualForks):
    """Forks whose every action fails."""

    def reading(self):
        reading = super().reading()
        if reading.status != LoadStatus.DONE:
            return reading
        return replace(reading, status=LoadStatus.FAILED, carrying=False, reason='no_load')


class Obedient:
    """The robot with its body and forks; the master is the test."""

    def __init__(self, config=CONFIG, journal=None, knows_place=True, address=ADDRESS):
        self.config, self.now_s, self.sent = config, 100.0, []
        self.knows_place, self.address = knows_place, address
        self.journal = journal or MemoryJournal()
        self.agent = VehicleAgent('r1', address, config, 'map', self.journal)
        self.body, self.forks = VirtualBody(config, Pose(0.0, 0.0, 0.0)), VirtualForks()
        self.agent.hear_broker(True)
        self.ranges, self.told, self.manual, self.stops = CLEAR, {}, False, ()
        self.reasons, self.states, self.battery = [], [], 0.5
        self.run(1.0)

    def order(self, nodes, edges, order_id='o1', update=0):
        """Say an order."""
        self.say('order', orderId=order_id, orderUpdateId=update, nodes=nodes, edges=edges)

    def act(self, kind, **parameters):
        """Ask for an instant action."""
        self.say('instantActions', actions=[{
            'actionId': f'{kind} {self.now_s}', 'actionType': kind, 'blockingType': 'HARD',
            'actionParameters': [{'key': key, 'value': value}
                                 for key, value in parameters.items()]}])

    def say(self, topic, **message):
        """Say something."""
        self.agent.hear(self.address.topic(topic), json.dumps(message).encode())

    def tick(self):
        """Run one control period."""
        odometry = self.body.odometry if self.knows_place else None
        scan = Scan(self.ranges, -pi, 2.0 * pi / 360, 30.0, self.now_s)
        out = self.agent.tick(Inputs(
            self.now_s, self.now_s, odometry, scan, load=self.forks.reading(),
            battery=self.battery, stops=self.stops, manual=self.manual))
        self.agent.latch.keep(self.journal, self.now_s)
        self.stops = ()
        if out.load_request is not None:
            self.forks.request(out.load_request)
        if out.safety is not None:
            self.reasons.append(out.safety.reason)
        moved = self.body.move(out.motion, self.config.tick_s)
        self.now_s += self.config.tick_s
        self.body.odometry = type(moved)(moved.pose, moved.motion, self.now_s)
        for letter in self.agent.tell(self.now_s, START + timedelta(seconds=self.now_s)):
            if letter.topic.endswith('/state'):
                self.told = json.loads(letter.payload)
                self.states.append(self.told)

    def run(self, for_s, until=lambda: False):
        """Run until something holds; return whether it did."""
        end_s = self.now_s + for_s
        while self.now_s < end_s and not until():
            self.tick()
        return until()

    @property
    def place(self):
        """Return where the body is."""
        pose = self.body.odometry.pose
        return pose.x_m, pose.y_m

    @property
    def speed_mps(self):
        """Return how fast it is."""
        return self.body.odometry.motion.speed_mps

    @property
    def error(self):
        """Return the type of the error that the master is told."""
        return self.told['errors'][0]['errorType'] if self.told['errors'] else ''


def test_it_drives_the_base_waits_at_its_end_and_goes_on_when_that_grows():
    robot = Obedient()
    nodes, edges = CORNER
    robot.order([*nodes[:2], node('c', 4, 4.0, 3.0, False)], [edges[0], edge(3, False)])
    assert robot.run(20.0, lambda: robot.told['lastNodeId'] == 'b')
    robot.run(5.0)
    assert robot.place == pytest.approx((4.0, 0.0), abs=0.05) and robot.told['newBaseRequest']
    assert [one['released'] for one in robot.told['nodeStates']] == [False]
    robot.order(nodes[1:], edges[1:], update=1)
    assert robot.run(20.0, lambda: robot.told['lastNodeId'] == 'c' and robot.agent.errand.is_idle)
    robot.run(1.0)
    assert robot.place == pytest.approx((4.0, 3.0), abs=0.05) and not robot.told['driving']


def test_it_stops_at_nodes_with_actions_and_stands_there_as_it_is_told():
    robot = Obedient()
    robot.order([node('a', 0, 0.0, 0.0), node('b', 2, 3.0, 0.0, actions=['pick'], theta=pi / 2),
                 node('c', 4, 6.0, 0.0, theta=-pi / 2)], [edge(1), edge(3)])
    assert robot.run(20.0, lambda: robot.forks.reading().carrying)
    assert robot.place == pytest.approx((3.0, 0.0), abs=0.05)
    assert robot.body.odometry.pose.yaw_rad == pytest.approx(pi / 2, abs=0.05)
    assert robot.run(30.0, lambda: robot.agent.errand.is_idle)
    assert robot.body.odometry.pose.yaw_rad == pytest.approx(-pi / 2, abs=0.05)
    assert robot.told['loads'] and robot.told['actionStates'][0]['actionStatus'] == 'FINISHED'


@pytest.mark.parametrize(('error', 'nodes', 'edges'), [
    ('validationError', [node('a', 0, 0.0, 0.0), node('b', 2, 3.0, 0.0)], []),
    ('validationError', [node('a', 0, 0.0, 0.0), node('b', 1, 3.0, 0.0)], [edge(2)]),
    ('validationError', [node('a', 0, 'here', 0.0)], []),
    ('validationError', [node('a', 0, 0.0, 0.0, False)], []),
    ('noRouteError', [node('a', 0, 2.0, 0.0)], []),
    ('orderError', [node('a', 0, 0.0, 0.0, actions=['fly'])], []),
    ('orderError', [node('a', 0, 0.0, 0.0, mapId='cellar')], []),
    ('orderError', [{**node('a', 0, 0.0, 0.0), 'nodePosition': None}], []),
    ('orderError', CORNER[0], [edge(1), edge(3, trajectory={'degree': 3})]),
    ('orderError', CORNER[0], [edge(1), edge(3, orientation=pi)]),
])
def test_an_order_that_it_cannot_carry_out_is_refused_by_the_types_of_the_standard(
        error, nodes, edges):
    robot = Obedient()
    robot.order(nodes, edges)
    robot.run(1.0)
    assert robot.error == error and robot.told['errors'][0]['errorDescription']
    assert robot.place == (0.0, 0.0) and not robot.told['orderId']
    robot.order(*CORNER)
    assert robot.run(30.0, lambda: robot.told['lastNodeId'] == 'c') and not robot.error


@pytest.mark.parametrize('payload', [b'', b'[]', b'{"orderId": 1}', b'\xff', b'{"nodes": NaN}'])
def test_nonsense_is_an_error_to_tell_and_no_end_of_the_robot(payload):
    robot = Obedient()
    robot.order(*CORNER)
    robot.run(1.0)
    robot.agent.hear(ADDRESS.topic('order'), payload)
    robot.run(0.5)
    assert robot.error == 'validationError'
    assert robot.run(30.0, lambda: robot.told['lastNodeId'] == 'c')


@pytest.mark.parametrize('finishes', [False, True])
def test_without_the_broker_it_stands_unless_it_may_finish_its_base(finishes):
    robot = Obedient(RobotConfig(finish_base=finishes))
    robot.order(*CORNER)
    robot.run(2.0)
    robot.agent.hear_broker(False)
    robot.run(15.0)
    assert robot.speed_mps == 0.0 and (robot.place[1] > 2.9) == finishes
    robot.agent.hear_broker(True)
    assert robot.run(30.0, lambda: robot.told['lastNodeId'] == 'c')


def test_it_stands_before_what_its_laser_sees_and_tells_so():
    robot = Obedient()
    robot.order(*CORNER)
    robot.run(1.5)
    robot.ranges = np.full(360, 0.5)
    assert robot.run(2.0, lambda: robot.told['safetyState']['fieldViolation'])
    robot.run(2.0)
    assert robot.speed_mps == 0.0 and robot.reasons[-1] == Reason.SCAN


def test_an_emergency_stop_outlives_a_restart():
    robot = Obedient()
    robot.order(*CORNER)
    robot.run(1.0)
    robot.stops = (EmergencyStop('panel', 1, True),)
    robot.run(2.0)
    again = Obedient(journal=robot.journal)
    again.order(*CORNER)
    again.run(2.0)
    assert again.place == (0.0, 0.0) and again.told['safetyState']['eStop'] == 'REMOTE'


def test_who_takes_over_by_hand_ends_the_order():
    robot = Obedient()
    robot.order(*CORNER)
    robot.run(1.0)
    robot.manual = True
    robot.run(2.0)
    assert robot.told['operatingMode'] == 'MANUAL' and not robot.told['nodeStates']
    robot.order(*CORNER, order_id='o2')
    robot.run(0.5)
    assert robot.error == 'orderError'


def test_it_drives_only_when_its_device_has_ended_charging():
    robot = Obedient()
    robot.forks = VirtualForks(readings=10 ** 6)
    robot.order([node('a', 0, 0.0, 0.0, actions=['startCharging'])], [])
    assert robot.run(3.0, lambda: robot.told['batteryState']['charging'])
    assert robot.agent.hands.is_working
    robot.order(*CORNER, order_id='o2')
    assert robot.run(3.0, lambda: robot.speed_mps > 0.1) and not robot.agent.hands.is_working


def test_one_that_does_not_know_where_it_is_says_so_and_lets_the_master_tell_it():
    robot = Obedient(knows_place=False)
    assert robot.told['agvPosition']['positionInitialized'] is False
    assert robot.error == 'robotStandsStaleOdom'
    robot.order(*CORNER)
    robot.run(0.5)
    assert robot.told['orderId'] == '' and robot.error == 'noRouteError'
    robot.act('initPosition', x=0.0, y=0.0, theta=0.0, mapId='map')
    robot.run(0.5)
    assert robot.agent.moved_to == Pose(0.0, 0.0, 0.0)
    robot.knows_place = True  # the localisation has taken the word
    robot.run(0.5)
    assert robot.told['agvPosition']['positionInitialized'] is True
    robot.order(*CORNER)
    assert robot.run(30.0, lambda: robot.told['lastNodeId'] == 'c')


def test_speed_limits_hold_from_the_start_of_their_edge():
    robot = Obedient()
    robot.order(CORNER[0], [edge(1), edge(3, maxSpeed=0.3)])
    fastest = {'b': 0.0, 'c': 0.0}
    while robot.told.get('lastNodeId') != 'c' and robot.now_s < 160.0:
        robot.tick()
        towards = 'c' if robot.place[1] > 0.1 else 'b'
        fastest[towards] = max(fastest[towards], robot.speed_mps)
    assert fastest['b'] > 1.0 and fastest['c'] <= 0.3 + 1e-6
