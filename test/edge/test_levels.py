# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots whose localisation has a map for each level: they know on which they are, or stand."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.track.levels import LevelMaps
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Odometry, Order, OrderKind, Pose, STANDSTILL

HOUSE = {
    'name': 'house', 'nodes': {'p': [0, -3], 'a': [0, 0], 'l0': [4, 0],
                               'q': [100, -3], 'b': [100, 0], 'l1': [104, 0]},
    'edges': [['p', 'a'], ['a', 'l0'], ['q', 'b'], ['b', 'l1']],
    'places': {'park': ['parking', 'p'], 'desk': ['station', 'q']},
    'devices': {'lift': {'kind': 'lift', 'opens_s': 1.0, 'rides_s': 2.0,
                         'nodes': {'ground': 'l0', 'upper': 'l1'}}},
    'levels': {'upper': {'at': [100.0, 0.0]}}}
SITE = load_site(HOUSE)


class OnMaps(SimFleet):
    """A fleet whose robots are localised on a map of each level, and do not notice a ride."""

    def __init__(self, *arguments):
        super().__init__(*arguments)
        self._read, self.sensors.read = self.sensors.read, self._sense

    def _sense(self, robot, ranges):
        """Return odometry as it is on the map of the level; both have the lift at one place."""
        if robot.program.levels is None:
            robot.program.levels, robot.moves = LevelMaps(), []
        move = robot.program.levels.take_move()
        if move is not None:
            robot.moves.append(move)
        seen = self._read(robot, ranges)
        if seen is None:
            return seen
        return replace(seen, pose=replace(seen.pose, x_m=seen.pose.x_m - 100.0 if
                                          seen.pose.x_m > 50.0 else seen.pose.x_m))


@pytest.mark.tier('commit')
def test_a_robot_rides_goes_by_the_other_map_and_finds_it_again_after_a_restart():
    fleet = OnMaps(SITE, 1, 1, FleetOptions(
        robot=RobotConfig(scan_required=False), scans=False, orders=False))
    assert fleet.placement[0][1] == SITE.node_named('p')
    fleet.run(5.0, until=fleet.leader)
    fleet.run(1.0)
    fleet.replicas[fleet.leader()].submit(fleet.now_s, drive_to('desk'))
    robot = fleet.robots['r001']
    fleet.run(60.0, until=lambda: fleet.world.x[0] > 99.0 and fleet.world.y[0] < -2.95)
    assert fleet.world.x[0] > 99.0
    assert [move.level for move in robot.moves] == ['ground', 'upper']
    assert abs(robot.moves[-1].pose.x_m - 4.0) < 0.2, 'where the cabin is on its own map'
    fleet.restart_robot('r001')
    again = fleet.robots['r001']
    fleet.run(20.0, until=lambda: again.agent.track is not None)
    assert again.agent.track.nodes[0] == SITE.node_named('q')
    assert fleet.judges.violations() == []


def drive_to(place):
    return Order('o1', 'o1', OrderKind.GO, '', place)


def joining(*owned):
    """Return a robot that joins, and what the log says that it owns."""
    nodes = tuple(map(SITE.node_named, owned))
    agent = SimpleNamespace(site=SITE, track=None, config=RobotConfig(),
                            book=SimpleNamespace(boot_id=7))
    return agent, [SimpleNamespace(boot_id=7, nodes=nodes)]


def test_who_may_stand_on_either_level_has_no_pose_and_says_why():
    levels, at_a = LevelMaps(), Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, 0.0)
    agent, grants = joining('a', 'l0', 'l1', 'b')
    assert levels.place(agent, at_a, grants, 0.0) is None
    assert 'ground and upper' in levels.trouble and 'enrol it' in levels.trouble
    agent, grants = joining('b')
    assert levels.place(agent, at_a, grants, 0.0).pose.x_m == 100.0
    assert levels.trouble == '' and levels.take_move().level == 'upper'


def test_a_map_of_a_level_at_which_no_lift_stops_is_refused():
    with pytest.raises(SiteError, match='the level uper: did you mean'):
        load_site({**HOUSE, 'levels': {'uper': {'at': [0, 0]}}})
    with pytest.raises(SiteError, match='the level upper is'):
        load_site({**HOUSE, 'levels': {'upper': {'at': [0]}}})
