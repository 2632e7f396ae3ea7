# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot does about things that lie in its way: turn back, go round, tell, look again."""

from math import cos, hypot, inf, pi, sin, sqrt

from edge_rig import grid_site, joined_rig, line_site
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.obstacle_reports import LASTS_S
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, Outcome, Peer, Pose, Scan, STANDSTILL

CONFIG = RobotConfig(footprint_radius_m=0.35)
BEAMS = 180


def seen(rig, things):
    """Return what the laser sees of round things (x, y, radius)."""
    base, ranges = rig.base, np.full(BEAMS, inf)
    for beam in range(BEAMS):
        angle = base.yaw - pi + beam * 2.0 * pi / BEAMS
        for x, y, radius in things:
            along = (x - base.x) * cos(angle) + (y - base.y) * sin(angle)
            off = (y - base.y) * cos(angle) - (x - base.x) * sin(angle)
            if along > 0.0 and abs(off) < radius:
                ranges[beam] = min(ranges[beam], along - sqrt(radius ** 2 - off ** 2))
    return Scan(ranges, -pi, 2.0 * pi / BEAMS, 12.0, base.now_s)


class Hall:
    """One robot with a laser, and things on the floor."""

    def __init__(self, site, *things, node=0):
        self.rig, self.things, self.passed = joined_rig(site, CONFIG, node), list(things), []
        self.nearest_m = inf

    def look(self):
        """Let the laser look, and note where the robot is."""
        rig = self.rig
        rig.scan = seen(rig, self.things)
        here = rig.agent.track.nodes[0]
        if self.passed[-1:] != [here]:
            self.passed.append(here)
        self.nearest_m = min([self.nearest_m, *(
            hypot(x - rig.base.x, y - rig.base.y) - radius for x, y, radius in self.things)])

    def run(self, time_s, until=lambda: False):
        """Let time pass, until something holds; return how long that took [s], inf if never."""
        return self.rig.run(time_s, lambda: self.look() or until())

    def send(self, node):
        """Send the robot to a node."""
        self.look()
        self.rig.send(CommandKind.GO, node)

    def is_there(self):
        """Return whether the robot has done what it was told."""
        return any(ack.outcome == Outcome.DONE for ack in self.rig.acks)

    @property
    def barred(self):
        """Return the ways on which something lies, as all robots know."""
        return self.rig.agent.way.obstacles.edges


def test_a_robot_turns_back_before_a_box_and_goes_round_it():
    hall = Hall(grid_site(4, 2), (3.2, 0.0, 0.2))  # on the way from 1 to 2
    hall.send(3)
    assert hall.run(40.0, hall.is_there) < inf
    assert 5 in hall.passed and {(1, 2), (2, 1)} <= hall.barred
    assert hall.nearest_m > CONFIG.footprint_radius_m


def test_a_robot_whose_obstacle_has_just_gone_does_not_turn_back_while_it_drives_on():
    def sent():
        hall = Hall(grid_site(4, 2), (3.2, 0.0, 0.2))
        hall.send(3)
        return hall

    def has_turned_back():
        return hall.rig.agent.track.nodes[:2] == (2, 1) or 5 in hall.rig.agent.track.nodes

    hall = sent()
    turns_s = hall.run(40.0, has_turned_back)
    hall = sent()
    hall.run(turns_s - 0.7)
    hall.things.clear()
    assert hall.run(20.0, lambda: has_turned_back() or hall.is_there()) < inf
    assert not has_turned_back()


def deep_lane_site():
    """Return a street n0, n1, n2 that ends in a deep lane of n3 and n4."""
    return load_site({
        'name': 'deep', 'nodes': {f'n{i}': [2.5 * i, 0.0] for i in range(5)},
        'edges': [[f'n{i}', f'n{i + 1}'] for i in range(4)],
        'places': {'front': ['storage', 'n3'], 'back': ['storage', 'n4']},
        'deep_lanes': {'lane': {'places': ['front', 'back'], 'access': 'lifo'}}})


def test_a_robot_that_leaves_a_deep_lane_does_not_back_into_the_place_where_it_was():
    hall = Hall(deep_lane_site(), node=2)
    hall.send(3)
    assert hall.run(20.0, hall.is_there) < inf
    hall.things.append((5.4, 0.0, 0.2))
    hall.send(0)
    hall.run(30.0)
    assert hall.barred and hall.rig.base.x < 6.5


def test_a_robot_that_enters_a_deep_lane_backs_out_from_an_obstacle_each_time():
    hall = Hall(deep_lane_site(), node=2)
    hall.send(4)
    for _ in range(2):
        hall.things.append((9.6, 0.0, 0.2))
        assert hall.run(40.0, lambda: hall.rig.base.x > 8.5) < inf
        assert hall.run(90.0, lambda: hall.rig.base.x < 7.6) < inf
        hall.things.clear()
        assert hall.run(15.0, lambda: hall.rig.base.x > 7.8) < inf


def test_a_robot_that_let_go_of_the_node_behind_asks_for_it_before_it_turns_back():
    hall = Hall(line_site(4, 4.0), (7.3, 0.0, 0.2))
    rig = hall.rig
    hall.send(3)
    assert hall.run(20.0, lambda: 1 not in rig.agent.book.held and 2 in rig.agent.book.held) < inf
    rig.keeper.owner[1] = 'r2'  # somebody has come up behind
    hall.run(15.0)
    assert rig.agent.book.wanted == (1,) and rig.agent.book.held == (2,)
    stood = rig.base.x
    hall.run(5.0)
    assert rig.base.x == stood
    del rig.keeper.owner[1]
    assert hall.run(15.0, lambda: abs(rig.base.x - 4.0) < 0.1 and rig.base.v == 0.0) < inf
    assert rig.agent.book.held == (1,)


@pytest.mark.tier('commit')
def test_who_finds_no_way_round_waits_and_goes_on_when_the_laser_sees_that_it_is_clear():
    hall = Hall(line_site(4), (3.2, 0.0, 0.2))
    hall.send(3)
    hall.run(LASTS_S + 30.0)  # it sees the box for all that time, so that is not forgotten
    assert hall.rig.agent.way.no_way and abs(hall.rig.base.x - 2.0) < 0.1 and hall.barred
    hall.things.clear()
    assert hall.run(15.0, hall.is_there) < inf
    assert not hall.barred


def test_two_robots_that_wait_for_each_other_are_no_obstacle_to_each_other():
    hall = Hall(line_site(4), (4.0, 0.0, 0.35), node=1)  # the other one stands at node 2
    rig = hall.rig
    rig.agent.notes.note(rig.base.now_s, 2, 'something', 1)  # and what lay between is gone

    def neighbour():
        rig.peers.update(Peer('r2', 1, round(100 * rig.base.now_s), rig.agent.book.mode,
                              Pose(4.0, 0.0, 0.0), STANDSTILL, 0.35, (), rig.base.now_s))
        return rig.base.now_s > 2.0 and not hall.barred
    neighbour()
    hall.send(3)
    assert hall.run(10.0, neighbour) < inf


@pytest.mark.tier('commit')
def test_out_of_a_one_way_street_that_is_barred_a_robot_drives_against_it():
    names = {'a': [0, 0], 'b': [2, 0], 'c': [4, 0], 'd': [6, 0], 'e': [2, 3], 'f': [6, 3]}
    site = load_site({'name': 'trap', 'nodes': names, 'edges': [
        ['a', 'b'], ['b', 'c', 'oneway'], ['c', 'd', 'oneway'], ['b', 'e'], ['e', 'f'],
        ['f', 'd']]})
    a, b, c, d = map(site.node_names.index, 'abcd')
    hall = Hall(site, (5.2, 0.0, 0.2), node=a)
    hall.send(d)
    assert hall.run(60.0, hall.is_there) < inf
    assert hall.passed[:3] == [a, b, c] and hall.passed.count(b) == 2
    assert site.node_names.index('f') in hall.passed


def test_who_drives_through_tells_that_the_way_is_clear():
    hall = Hall(line_site(4))
    hall.send(3)
    hall.run(10.0, lambda: hall.passed[-1] == 1)
    hall.rig.agent.notes.note(hall.rig.base.now_s, 2, 'pallet', 1)  # it can't stop before that
    hall.run(0.2)
    assert hall.barred == {(1, 2), (2, 1)}
    assert hall.run(10.0, hall.is_there) < inf and not hall.barred


@pytest.mark.parametrize('x, is_told', [(4.0, False), (0.0, True)])
def test_a_robot_ahead_is_no_obstacle_to_tell_of_but_one_behind_does_not_hide_one(x, is_told):
    hall = Hall(line_site(4), (4.0, 0.0, 0.35))
    rig = hall.rig

    def neighbour():
        rig.peers.update(Peer('r2', 1, round(100 * rig.base.now_s), rig.agent.book.mode,
                              Pose(x, 0.0, 0.0), STANDSTILL, 0.35, (), rig.base.now_s))
        return False
    hall.send(3)
    hall.run(8.0, neighbour)
    assert bool(hall.barred) == is_told


@pytest.mark.parametrize('y', np.linspace(0.0, 0.4, 9).tolist())
def test_where_a_robot_stops_before_something_it_can_still_turn(y):
    hall = Hall(line_site(4), (3.2, y + 0.05, 0.05))
    hall.send(3)
    assert hall.run(40.0, lambda: hall.is_there() or hall.rig.agent.way.no_way) < inf
    assert hall.nearest_m > CONFIG.footprint_radius_m
