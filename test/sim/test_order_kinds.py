# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders of every kind, and cancellations, with real agents and simulated payload devices."""

from dataclasses import replace

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.verification.warehouse_scenarios import ROBOT, WAREHOUSE
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Cancellation, Leg, LoadAction, Order, OrderKind, OrderState

pytestmark = pytest.mark.tier('commit')

SITE = load_site({'warehouse': WAREHOUSE})
SHELVES, DESK = SITE.storage, SITE.stations[0]


class Floor:
    """A small fleet that gets the orders of a test alone."""

    def __init__(self, robots=2, robot=(), **coordinator):
        self.cluster = SimFleet(SITE, robots, 1, FleetOptions(
            robot=replace(ROBOT, scan_required=False, **dict(robot)), scans=False, orders=False,
            coordinator=CoordinatorConfig(voters=('c1',), **coordinator),
            world=WorldOptions(pick_s=2.0, drop_s=2.0, charge_hours=0.01)))
        self.happened = []
        judge = self.cluster.judges.moved

        def watch(happenings):
            self.happened += happenings
            judge(happenings)
        self.cluster.judges.moved = watch
        self.cluster.run(3.0)

    @property
    def replica(self):
        return self.cluster.replicas['c1']

    def submit(self, order):
        self.replica.submit(self.cluster.hosts['c1'].clock.at(self.cluster.now_s), order)

    def cancel(self, order_id):
        self.replica.operate(self.cluster.hosts['c1'].clock.at(self.cluster.now_s),
                             Cancellation(order_id), 'a person')

    def until(self, order_id, *states, patience_s=200.0):
        """Run until an order is in one of some states; return it."""
        def is_there():
            order = self.replica.state.order(order_id)
            return order is not None and (
                self.replica.state.status_of(order, 1).state in states)
        self.cluster.run(patience_s, until=is_there)
        assert is_there(), self.replica.state.order(order_id)
        return self.replica.state.order(order_id)

    def actions(self, order_id):
        """Return (kind, place) of what payload devices did for an order."""
        return [(event.kind, event.place) for event in self.happened
                if event.order == order_id and not event.kind.endswith('started')]


def test_a_sequence_of_all_kinds_is_done_in_turn_by_one_robot():
    floor = Floor()
    floor.submit(Order('s', 't', OrderKind.SEQUENCE, '', '', legs=(
        Leg(OrderKind.INSPECT, places=(SHELVES[0], SHELVES[1])),
        Leg(OrderKind.MOVE, SHELVES[1], DESK), Leg(OrderKind.GO, drop=SHELVES[2]),
        Leg(OrderKind.CHARGE), Leg(OrderKind.PARK, drop=SITE.parking[0]))))
    order = floor.until('s', OrderState.DONE)
    assert floor.actions('s') == [('inspect', SHELVES[0]), ('inspect', SHELVES[1]),
                                  ('pick', SHELVES[1]), ('drop', DESK)]
    index = floor.cluster.world.index_of[order.robot]
    assert floor.cluster.world.at_place(index, SITE.parking[0])
    assert floor.cluster.world.battery[index] > 0.98
    assert len({event.robot for event in floor.happened if event.order == 's'}) == 1
    assert not floor.cluster.judges.violations()


def test_what_an_order_says_of_its_steps_reaches_the_payload_device_and_acts_are_done_once():
    floor = Floor(robot={'tools': ('scan',)})
    world, asked = floor.cluster.world, {}
    request = world.request_load

    def watch(robot, said):
        asked.setdefault(said.action_id, said)
        request(robot, said)
    world.request_load = watch
    height, lane, code = (('height_m', 1.2),), (('lane', 3),), (('code', 'ean13'),)
    floor.submit(Order('s', 't', OrderKind.SEQUENCE, '', '', legs=(
        Leg(OrderKind.MOVE, SHELVES[1], DESK, work=Work(
            pick_parameters=height, drop_parameters=lane)),
        Leg(OrderKind.ACT, drop=DESK, work=Work('scan', parameters=code)))))
    floor.until('s', OrderState.DONE)
    assert floor.actions('s') == [('pick', SHELVES[1]), ('drop', DESK), ('act', DESK)]
    assert [(one.action, one.action_name, one.parameters) for one in asked.values()] == [
        (LoadAction.PICK, '', height), (LoadAction.DROP, '', lane),
        (LoadAction.ACT, 'scan', code)]
    assert not floor.cluster.judges.violations()


@pytest.mark.parametrize('late_s', (0.1, 1.0, 2.9))
def test_an_act_is_done_once_though_the_robots_computer_dies_in_its_midst(late_s):
    floor = Floor(1, {'tools': ('scan',)})
    floor.submit(Order('o', 't', OrderKind.ACT, '', DESK, work=Work('scan')))
    floor.until('o', OrderState.WORKING)
    floor.cluster.run(late_s)
    floor.cluster.restart_robot('r001')
    floor.until('o', OrderState.DONE)
    assert floor.actions('o') == [('act', DESK)]


def test_a_load_that_is_put_back_is_set_down_as_it_was_picked_up():
    floor = Floor()
    world, asked = floor.cluster.world, {}
    request = world.request_load

    def watch(robot, said):
        asked.setdefault(said.action_id, said)
        request(robot, said)
    world.request_load = watch
    floor.submit(Order('o', 't', OrderKind.MOVE, SHELVES[3], DESK, work=Work(
        pick_parameters=(('height_m', 1.2),), drop_parameters=(('lane', 3),))))
    floor.until('o', OrderState.CARRYING)
    floor.cancel('o')
    floor.until('o', OrderState.CANCELLED)
    assert [one.parameters for one in asked.values()] == [(('height_m', 1.2),)] * 2


def test_an_act_that_no_robot_can_do_waits_and_says_so():
    floor = Floor()
    floor.submit(Order('o', 't', OrderKind.ACT, '', DESK, work=Work('scan')))
    floor.cluster.run(5.0)
    told = floor.replica._leader.dispatch.status_of(floor.replica.state.order('o'))
    assert told.state == OrderState.ACCEPTED
    assert told.reason == OrderReason.NO_ROBOT(
        bars=[OrderReason.LACKS_TOOLS(who='2', tools='scan')])


def test_a_cancelled_load_is_really_put_back():
    floor = Floor()
    floor.submit(Order('o', 't', OrderKind.MOVE, SHELVES[3], DESK))
    floor.until('o', OrderState.CARRYING)
    floor.cluster.run(1.0)
    floor.cancel('o')
    floor.until('o', OrderState.CANCELLED)
    assert floor.actions('o') == [('pick', SHELVES[3]), ('drop', SHELVES[3])]
    assert not floor.cluster.judges.violations()


def test_a_repeated_order_is_done_at_its_moment_and_the_next_one_waits_for_its_own():
    floor = Floor(robots=1)  # whose time begins with 1970
    floor.submit(Order('round', 't', OrderKind.GO, '', DESK, repeat='daily 00:01 UTC'))
    floor.until('round', OrderState.DONE)
    assert floor.cluster.now_s > 60.0
    following = floor.until('round.19700102T0001', OrderState.ACCEPTED)
    assert (following.drop, following.not_before_s) == (DESK, 86_460.0)
    floor.cancel('round.19700102T0001')
    floor.until('round.19700102T0001', OrderState.CANCELLED)
    assert not floor.replica.state.live and not floor.cluster.judges.violations()


@pytest.mark.tier('rotation')
def test_a_repeated_inspection_that_is_split_goes_on_the_next_day():
    floor = Floor(inspect_places_max=2)
    floor.submit(Order('tour', 't', OrderKind.INSPECT, '', '', places=SHELVES[:4],
                       repeat='daily 00:01 UTC'))
    floor.until('tour.p1', OrderState.WORKING)
    floor.until('tour.19700102T0001', OrderState.ACCEPTED)
    assert not floor.cluster.judges.violations()


def test_an_order_to_charge_is_done_when_the_battery_is_full_and_not_before():
    floor = Floor(robots=1)
    floor.cluster.world.battery[:] = 0.3
    floor.submit(Order('c', 't', OrderKind.CHARGE, '', ''))
    floor.until('c', OrderState.WORKING)
    assert floor.cluster.world.battery[0] < 0.5
    floor.until('c', OrderState.DONE)
    assert floor.cluster.world.battery[0] > 0.999


@pytest.mark.parametrize('state', (OrderState.ASSIGNED, OrderState.WORKING))
def test_a_cancelled_charge_ends_at_once_and_the_robot_takes_the_next_order(state):
    floor = Floor(robots=1)
    floor.cluster.world.battery[:] = 0.3
    floor.submit(Order('c', 't', OrderKind.CHARGE, '', ''))
    floor.until('c', state)
    floor.cluster.run(1.0)
    floor.cancel('c')
    floor.submit(Order('g', 't', OrderKind.GO, '', SHELVES[0]))
    assert floor.until('c', OrderState.CANCELLED, patience_s=1.0)
    floor.until('g', OrderState.DONE, patience_s=90.0)
    assert floor.cluster.world.battery[0] < 0.95
    assert not floor.cluster.judges.violations()
