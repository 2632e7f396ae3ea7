# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A sequence that has begun on a robot is finished by that robot."""

from order_rig import Floor
import pytest
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.types import Leg, OrderKind, Outcome

FILL = Leg(OrderKind.ACT, drop='d0', work=Work('fill'))
HAND_OUT = Leg(OrderKind.ACT, drop='d1', work=Work('hand_out'))
MOVE = Leg(OrderKind.MOVE, 's0', 'd0')
ENABLED = ev.ReasonCodesEnabled(), ev.SequenceBindingEnabled()
FOR_ANOTHER = ['TaskAssigned: the order is for another robot']
INTERRUPTIONS = {
    'silence': lambda floor: floor.apply(ev.RobotLost('r0')),
    'clearing': lambda floor: floor.clear('r0'),
    'release': lambda floor: floor.apply(ev.OrderReleased('o', 'r0', '')),
    'failed_drive': lambda floor: floor.step(outcome=Outcome.FAILED)}


def begun(*legs, enabled=ENABLED):
    floor = Floor()
    floor.apply(ev.LedgerOpened(), *enabled)
    floor.place_kind(OrderKind.SEQUENCE, legs=legs)
    assert not floor.assign()
    return floor


def filled(*legs, **options):
    floor = begun(FILL, *legs, **options).until(State.ACTING)
    floor.answer()
    return floor


@pytest.mark.parametrize('interrupt', INTERRUPTIONS.values(), ids=INTERRUPTIONS)
def test_after_its_first_leg_it_waits_for_its_robot_also_under_a_new_leader(interrupt):
    floor = filled(HAND_OUT)
    interrupt(floor)
    floor.state = FleetState.restore(floor.state.snapshot())
    assert floor.state.binds_sequences and floor.assign(robot='r1') == FOR_ANOTHER


def test_it_stays_bound_if_its_next_leg_has_to_wait_or_its_load_is_set_down():
    floor = begun(FILL, Leg(OrderKind.MOVE, 's0', 's1')).until(State.ACTING)
    floor.apply(ev.SlotSet('s1', True))
    floor.answer()
    floor.apply(ev.SlotSet('s1', False))
    assert floor.assign(robot='r1') == FOR_ANOTHER and not floor.assign()
    floor.until(State.TO_DROP).apply(ev.LoadHandedOver('o', 's2', ''))
    assert floor.until(State.WAITING).assign(robot='r1') == FOR_ANOTHER


@pytest.mark.parametrize('work, state, refusal', [
    (Work('fill'), State.AT_WORK, []),
    (Work('fill', repeatable=True), State.WORKING, FOR_ANOTHER),
    (Work('fill', confirm=Confirm()), State.AT_WORK, FOR_ANOTHER)])
def test_its_first_leg_binds_it_only_if_the_robot_may_have_been_loaded(work, state, refusal):
    floor = begun(Leg(OrderKind.ACT, drop='d0', work=work), HAND_OUT).until(state)
    floor.apply(ev.RobotLost('r0'))
    assert floor.assign(robot='r1') == refusal


@pytest.mark.parametrize('later, robot', [((HAND_OUT,), 'r0'), ((), '')])
def test_a_rescue_is_bound_if_further_legs_may_need_what_is_on_board(later, robot):
    floor = filled(MOVE, *later).until(State.TO_DROP)
    floor.apply(ev.LoadStranded('r0', 's2', rules=ev.RULES))
    assert floor.order('o.r1').only_robot == robot


def test_a_robot_that_may_be_loaded_keeps_a_sequence_whose_next_load_it_cannot_reach():
    floor = filled(MOVE)
    floor.apply(ev.OrderReleased('o', 'r0', OrderReason.PLACE_OUT_OF_REACH(
        place='s0', robot='r0', height_m=3.0)))
    assert floor.assign(robot='r1') == FOR_ANOTHER


@pytest.mark.parametrize('is_upgraded', [False, True])
def test_an_earlier_log_replays_as_it_did_and_an_upgrade_binds_running_sequences(is_upgraded):
    floor = filled(HAND_OUT, enabled=ENABLED[:1])
    floor.apply(*ENABLED[1:] * is_upgraded, ev.RobotLost('r0'))
    assert floor.assign(robot='r1') == FOR_ANOTHER * is_upgraded


def test_after_a_network_gap_the_robot_resumes_its_sequence_before_other_orders():
    result = run_scenario(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [9, 0], 'd': [12, 0], 'e': [9, 3]},
                 'edges': [['a', 'b'], ['b', 'c'], ['c', 'd'], ['c', 'e']],
                 'places': {'p1': ['parking', 'a'], 'p2': ['parking', 'd'],
                            'store': ['station', 'b'], 'ward': ['station', 'e']}},
        'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'p2'}}, 'duration_s': 70, 'step_s': 0.1,
        'robot': {'tools': ['fill', 'hand_out']},
        'orders': [{'order_id': 'round', 'kind': 'sequence', 'legs': [
            {'kind': 'act', 'place': 'store', 'action': 'fill'},
            {'kind': 'act', 'place': 'ward', 'action': 'hand_out'}]},
            {'order_id': 'other', 'kind': 'go', 'drop': 'p1', 'robot': 'r1', 'priority': 150,
             'at_s': 5}],
        'events': [{'at_s': 10, 'for_s': 8, 'disconnect': 'r1'}]}))
    tour, other = sorted(result.orders, key=lambda order: order.ended_s)
    assert result.passed and (tour.order_id, other.order_id) == ('round', 'other')
    assert [(state, robot) for _, state, robot in tour.history
            if state in ('ACCEPTED', 'WORKING')] == [('ACCEPTED', ''), ('WORKING', 'r1')] * 2
