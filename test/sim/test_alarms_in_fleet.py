# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets when there is an alarm: escape routes get clear, and no order is lost by it."""

import pytest
from robot_swarm_orch.config import RobotConfig, safe_stop_bound_s
from robot_swarm_orch.coordinator.assignment.evacuation import clear_within_s
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import written_out
from robot_swarm_orch.types import Alarm, AlarmEnd

pytestmark = pytest.mark.tier('commit')

ROBOT = RobotConfig(scan_required=False, speed_mps=2.5, acceleration_mps2=2.0, brake_mps2=2.5)


def a_hall():
    """Return a warehouse through whose middle people flee, from south to north."""
    drawn = written_out({'warehouse': {'columns': 10, 'blocks': 1, 'block_cells': 6}})
    xs = [x for x, _ in drawn['nodes'].values()]
    middle = (min(xs) + max(xs)) / 2.0
    resting = {node for kind, node in drawn['places'].values() if kind in ('parking', 'charger')}
    return load_site({**drawn, 'escape': {'keep_clear': [
        name for name, (x, _) in drawn['nodes'].items()
        if abs(x - middle) < 4.1 and name not in resting]}})


SITE = a_hall()


class Fleet(SimFleet):
    """A fleet in that hall."""

    def __init__(self, robots, seed, loss_ratio=0.0):
        super().__init__(SITE, robots, seed, FleetOptions(
            robot=ROBOT, scans=False, network=NetworkOptions(loss_ratio=loss_ratio),
            world=WorldOptions(pick_s=1.5, drop_s=1.5)))

    def tell(self, act):
        """Let a person repeat an act until the fleet has taken it."""
        wanted = isinstance(act, Alarm)
        for _ in range(40):
            if self.alarms and bool(self.alarms[0]) == wanted:
                return
            self.act(0, act)
            self.run(0.5)
        raise AssertionError('nobody leads')

    @property
    def alarms(self):
        """Return what the coordinators that live know of alarms, the leader's word first."""
        return [self.replicas[name].state.alarms for name in sorted(
            self.replicas, key=lambda name: name != self.leader())]

    def inside(self):
        """Return the robots whose centre is nearer than a metre to a node of an escape route."""
        world, nodes = self.world, SITE.xy[sorted(SITE.escape)]
        return [name for name, x, y in zip(world.robots, world.x, world.y)
                if (((nodes - (x, y)) ** 2).sum(axis=1) < 1.0).any()]

    def stands(self):
        """Return whether no robot moves in truth."""
        return bool((abs(self.world.v) < 0.01).all() and (abs(self.world.w) < 0.01).all())

    def rests(self):
        """Return whether all robots stand and none is to go anywhere."""
        return self.stands() and all(robot.report.goal < 0 for robot in self.robots.values())

    def until(self, holds, patience_s):
        """Return how long it takes until something holds [s]."""
        began_s = self.now_s
        self.run(patience_s, until=holds)
        assert holds(), f'not within {patience_s:.1f} s; seed {self.seed}'
        return self.now_s - began_s

    def judged(self):
        """Return what the judges found, with the ends of orders included."""
        self.judges[OrderJudge].close(
            {name: self.client.orders[name].drop for name in self.client.done_s})
        return self.judges.violations()


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('seed', range(1, 8))
def test_escape_routes_get_clear_though_words_are_lost_and_the_leader_dies(seed, capsys):
    fleet = Fleet(30, seed, loss_ratio=0.1)
    fleet.run(15.0)
    inside = len(fleet.inside())
    assert inside >= 3
    fleet.tell(Alarm('hall B', 'smoke', '', 'anna'))
    fleet.run(1.0)
    killed = fleet.leader()
    fleet.kill_replica(killed)
    bound_s = clear_within_s(SITE, ROBOT, fleet.options.coordinator, inside)
    clear_s = 1.0 + fleet.until(lambda: not fleet.inside(), bound_s - 1.0)
    stand_s = clear_s + fleet.until(fleet.rests, 60.0)
    with capsys.disabled():
        print(f'\n{inside} of 30 robots inside: clear after {clear_s:.1f} s '
              f'(bound {bound_s:.1f} s), all stand after {stand_s:.1f} s')
    fleet.start_replica(killed)
    fleet.run(3.0)
    assert fleet.rests() and not fleet.inside()
    state = fleet.replicas[fleet.leader()].state
    begun = {order for order in state.live if order not in state.waiting or seed > 1}
    assert len(begun) >= 20, 'robots keep their orders'
    fleet.tell(AlarmEnd('', 'anna'))
    fleet.until(lambda: begun <= set(fleet.client.done_s), 400.0)
    assert fleet.judged() == []


def test_without_a_majority_robots_stand_and_leave_as_soon_as_there_is_one_again():
    fleet = Fleet(12, 5)
    fleet.run(15.0)
    bound_s = safe_stop_bound_s(ROBOT, fleet.options.coordinator)
    fleet.tell(Alarm('hall B', '', '', 'anna'))
    fleet.run(1.0)
    dead = sorted(fleet.replicas)[:2]
    for name in dead:
        fleet.kill_replica(name)
    fleet.until(fleet.stands, bound_s)
    fleet.run(5.0)
    assert fleet.stands(), 'no consensus, no motion: also when people flee'
    for name in dead:
        fleet.start_replica(name)
    fleet.until(lambda: fleet.leader() is not None, 10.0)
    assert all(fleet.alarms), 'the alarm survives in the log'
    fleet.until(lambda: not fleet.inside() and fleet.rests(), 60.0)
    assert fleet.judged() == []


def test_an_alarm_that_a_program_raised_while_nobody_led_counts_once_somebody_does():
    fleet = Fleet(4, 6)
    fleet.run(5.0)
    dead = sorted(fleet.replicas)[:2]
    for name in dead:
        fleet.kill_replica(name)
    fleet.run(3.0)
    for replica in fleet.replicas.values():
        replica.hear_alarm(Alarm('hall B', '', 'a program'))
    fleet.run(3.0)
    assert not any(fleet.alarms)
    for name in dead:
        fleet.start_replica(name)
    fleet.until(lambda: all(fleet.alarms), 10.0)
    fleet.tell(AlarmEnd('', 'anna'))
    fleet.run(5.0)
    assert not any(fleet.alarms), 'it is raised once'
