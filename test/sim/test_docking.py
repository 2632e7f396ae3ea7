# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Docking in a simulated fleet: reserved space, failures, interruptions and crashes."""

from dataclasses import replace

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.edge.journal import Accepted, Docking, DockState, FileJournal
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions
from robot_swarm_orch.sim.verification.trial import ROBOT
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, Order, OrderKind, OrderState, Pause

DRAWING = {
    'nodes': {'p': [0, 0], 'm': [3, 0], 's': [3, 3], 'd': [6, 0], 'u': [0, 5], 'v': [6, 5]},
    'edges': [['p', 'm'], ['m', 's'], ['m', 'd'], ['p', 'u'], ['u', 'v']],
    'places': {'park': ['parking', 'p'], 'shelf': ['storage', 's'], 'desk': ['station', 'd']},
    'docking': {'shelf': {'distance_m': 0.5, 'attempts': 2, 'timeout_s': 6},
                'desk': {'distance_m': 0.5}}}
SITE = load_site(DRAWING)
ONCE = ['dock', 'pick', 'undock', 'dock', 'drop']


class Fleet:
    """One robot with one order, and what its hardware really did."""

    def __init__(self, fault=''):
        self.cluster = cluster = Cluster(SITE, 1, 1, ClusterOptions(
            robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
            coordinator=CoordinatorConfig(voters=('c1',))))
        cluster.world.docking_faults['shelf'] = fault
        self.events, moved = [], cluster.judges.moved

        def watch(happenings):
            self.events += [one.kind for one in happenings]
            moved(happenings)
        cluster.judges.moved = watch
        cluster.run(3.0)
        cluster.replicas['c1'].submit(cluster.hosts['c1'].clock.at(cluster.now_s),
                                      Order('o', 't', OrderKind.MOVE, 'shelf', 'desk'))

    def until(self, event):
        self.cluster.run(60.0, until=lambda: event in self.events)
        assert event in self.events

    def finish(self):
        state = self.cluster.replicas['c1'].state
        self.cluster.run(400.0, until=lambda: 'o' in state.ended)
        assert not self.cluster.judges.violations()
        return state.status_of(state.order('o'), 1)

    def completed(self):
        return [kind for kind in self.events if kind in ONCE]


def test_a_lane_near_the_docking_space_locks_the_place():
    u, v, s = map(SITE.node_named, 'uvs')
    assert s in SITE.lock_set(u, v)
    assert s not in load_site({**DRAWING, 'docking': {}}).lock_set(u, v)
    with pytest.raises(SiteError, match='docks at shelf could touch one at node m'):
        load_site({**DRAWING, 'docking': {'shelf': {'distance_m': -2}}})


def test_the_journal_keeps_the_docking_state_across_commands(tmp_path):
    journal, docked = FileJournal(tmp_path / 'j'), Docking('shelf', DockState.DOCKED)
    journal.write(docked)
    journal.write(Accepted(1, 1, CommandKind.GO))
    journal.close()
    journal = FileJournal(tmp_path / 'j')
    assert journal.load().docking == docked
    journal.close()


@pytest.mark.parametrize('after_s', [0.0, pytest.param(1.5, marks=pytest.mark.slow)])
@pytest.mark.parametrize('event', ['dock_started', 'dock', 'pick', 'undock_started', 'undock'])
def test_each_step_completes_once_across_a_crash_of_the_robot(event, after_s):
    fleet = Fleet()
    fleet.until(event)
    fleet.cluster.run(after_s)
    fleet.cluster.kill_robot('r001')
    fleet.cluster.run(1.0)
    fleet.cluster.restart_robot('r001')
    assert fleet.finish().state == OrderState.DONE
    done = fleet.completed()
    # Backing out of an interrupted approach is the only extra.
    assert done[done.index('dock'):] == ONCE


@pytest.mark.parametrize('fault, why', [('dock', 'not detected'), ('hang', 'within 6 s')])
def test_an_order_fails_with_place_and_cause(fault, why):
    fleet = Fleet(fault)
    status = fleet.finish()
    assert status.state == OrderState.FAILED and 'pick_started' not in fleet.events
    assert 'docking at shelf failed' in status.reason and why in status.reason


def test_a_robot_that_cannot_undock_stays():
    fleet = Fleet('undock')
    fleet.until('pick')
    fleet.cluster.run(30.0)
    assert fleet.events.count('undock_started') == 2
    assert fleet.cluster.world.y[0] == pytest.approx(3.5, abs=0.01)


def test_a_robot_is_stopped_at_the_edge_of_its_space():
    fleet = Fleet('overshoot')
    fleet.until('dock_started')
    fleet.cluster.run(10.0)
    assert 3.5 < fleet.cluster.world.y[0] < 3.65 and 'pick_started' not in fleet.events


def test_a_lost_lease_cancels_the_maneuver():
    fleet = Fleet()
    fleet.until('dock_started')
    fleet.cluster.kill_replica('c1')
    fleet.cluster.run(8.0)
    assert not fleet.completed() and fleet.cluster.world.y[0] < 3.45
    fleet.cluster.start_replica('c1')
    assert fleet.finish().state == OrderState.DONE
    assert fleet.completed() == ['undock', *ONCE]


def test_a_low_robot_leaves_a_charger_at_which_it_cannot_dock():
    site = load_site({
        **DRAWING, 'places': {**DRAWING['places'], 'shelf': ['charger', 's'],
                              'desk': ['charger', 'v'], 'out': ['station', 'd']},
        'docking': {'shelf': {'distance_m': 0.5, 'attempts': 1}, 'desk': {'distance_m': 0.5}}})
    cluster = Cluster(site, 1, 1, ClusterOptions(
        robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',))))
    world = cluster.world
    world.docking_faults['shelf'], world.battery[0] = 'dock', 0.2
    cluster.run(40.0, until=lambda: world.y[0] > 3.2 and world.x[0] > 2.9)
    assert world.x[0] == pytest.approx(3.0, abs=0.1)
    cluster.run(120.0, until=lambda: world.battery[0] > 0.201)
    assert world.battery[0] > 0.201 and world.x[0] == pytest.approx(6.5, abs=0.01)


def test_two_robots_share_the_same_docks():
    site = load_site({**DRAWING, 'places': {**DRAWING['places'], 'spare': ['parking', 'v']}})
    cluster = Cluster(site, 2, 1, ClusterOptions(
        robot=replace(ROBOT, scan_required=False), scans=False, orders=False,
        coordinator=CoordinatorConfig(voters=('c1',))))
    cluster.run(3.0)
    replica, orders = cluster.replicas['c1'], ('a', 'b', 'c')
    for name in orders:
        replica.submit(cluster.hosts['c1'].clock.at(cluster.now_s),
                       Order(name, 't', OrderKind.MOVE, 'shelf', 'desk'))
    state = replica.state
    cluster.run(400.0, until=lambda: all(name in state.ended for name in orders))
    assert {state.status_of(state.order(name), 1).state for name in orders} == {OrderState.DONE}
    assert cluster.world.truth.picks == dict.fromkeys(orders, 1)
    assert not cluster.judges.violations()


def test_a_pause_cancels_the_maneuver():
    fleet = Fleet()
    fleet.until('dock_started')
    fleet.cluster.act(1, Pause('r001', '', True))
    fleet.cluster.run(8.0)
    assert not fleet.completed() and fleet.cluster.world.y[0] < 3.45
    fleet.cluster.act(2, Pause('r001', '', False))
    assert fleet.finish().state == OrderState.DONE
