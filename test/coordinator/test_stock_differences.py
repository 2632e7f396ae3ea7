# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Whole fleets with real pallets: duplicates, chains, and pallets that people have moved."""

import pytest
from reason_checks import has_reason
from ring_hall import move, start
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recovery import PlanRecovery

pytestmark = pytest.mark.tier('commit')


class Hall:
    """One robot, and the pallet P in rack_a."""

    def __init__(self, orders, *moved, reader='none', moved_s=2, **more):
        self.run = start(
            600, robots={'r1': {'at': 'park_1'}}, orders=orders, **more,
            pallets={'stock': {'rack_a': 'P'}, 'readers': {'r1': reader}},
            events=[{'at_s': moved_s + 0.2 * number, 'move_pallet': one}
                    for number, one in enumerate(moved)])
        self.fleet = self.run.fleet
        self.until(self.fleet.leader)
        self.leader = self.fleet.replicas[self.fleet.leader()]
        self.state = self.leader.state

    def until(self, condition):
        while not condition():
            assert self.fleet.now_s < 300
            self.run.director.act()
            self.fleet.step()

    def ended(self, order_id):
        self.until(lambda: order_id in self.state.ended)
        return self.state.ended[order_id]

    def incident(self):
        self.until(lambda: self.state.ledger.differences and self.state.live['o'].held_ms)
        incident, = self.leader.plan_recovery(PlanRecovery()).incidents
        return incident

    def resolve(self, answer, place=''):
        question, answers = PlanRecovery(self.incident().robot, load_is=answer, load_at=place), []
        command = question.confirmed(self.leader.plan_recovery(question).confirmation, 'ann')
        for _ in range(2):
            self.fleet.command(command, answers.append)
        self.until(lambda: len(answers) == 2)
        assert answers[0] == '' and 'did nothing' in answers[1]
        assert not self.leader.plan_recovery(PlanRecovery()).incidents


ORDER = [move('o', 'rack_a', 'rack_c', load_id='P', at_s=3)]
AWAY = {'from': 'rack_a', 'to': 'rack_b'}


def test_a_duplicate_order_does_not_ship_the_next_pallet_in_its_slot():
    hall = Hall([*ORDER, move('again', 'rack_a', 'dock_1', load_id='P', at_s=4),
                 move('store', 'dock_1', 'rack_a', load_id='Q', at_s=5)],
                coordinator={'drop_wait_s': 60})
    assert has_reason(hall.ended('again').reason, OrderReason.LOAD_TAKEN, order='o')
    assert hall.state.slots.loads == {'rack_a': 'Q', 'rack_c': 'P'}


def test_the_second_move_of_a_load_waits_for_the_first_even_if_it_is_more_urgent():
    hall = Hall([move('next', 'rack_c', 'rack_b', load_id='P', priority=200, at_s=2), *ORDER],
                coordinator={'drop_wait_s': 5})
    assert hall.ended('next').index > hall.ended('o').index
    assert hall.state.slots.loads == {'rack_b': 'P'}


@pytest.mark.parametrize('reader, other', [
    ('none', {}), ('before_pick', {'rack_a': 'Q'}), ('after_pick', {'rack_a': 'Q'})])
def test_an_order_fetches_its_load_from_where_a_person_has_found_it(reader, other):
    hall = Hall(ORDER, AWAY, *[{'to': 'rack_a', 'load_id': 'Q'}] * len(other), reader=reader)
    incident = hall.incident()
    assert (incident.kind, incident.load_id, incident.order_id) == ('stock_difference', 'P', 'o')
    assert hall.state.slots.loads == other
    assert has_reason(hall.state.live['o'].reason, OrderReason.LOAD_NOT_FOUND)
    hall.resolve('moved', 'rack_b')
    assert hall.ended('o').state == State.DONE
    assert hall.state.slots.loads == {'rack_c': 'P', **other}


def test_an_order_fails_when_its_load_is_reported_as_gone():
    hall = Hall(ORDER, {'from': 'rack_a'})
    for answer, place in (('moved', ''), ('moved', 'park_1'), ('moved', 'nowhere'), ('done', '')):
        assert hall.leader.plan_recovery(
            PlanRecovery(hall.incident().robot, load_is=answer, load_at=place)).problem
    hall.resolve('gone')
    assert hall.ended('o').state == State.FAILED and not hall.state.slots.loads


def test_a_load_that_was_taken_off_its_robot_puts_the_drop_in_doubt():
    hall = Hall(ORDER, {'from': 'r1', 'to': 'rack_b'}, moved_s=20)
    hall.until(lambda: hall.leader.plan_recovery(PlanRecovery()).incidents)
    assert hall.state.live['o'].state == State.DROP_IN_DOUBT


def test_a_slot_that_is_found_full_is_recorded_and_the_order_goes_on_once_it_is_empty():
    hall = Hall(ORDER, {'to': 'rack_c', 'load_id': 'Q'})
    assert 'r1 found an unexpected load at rack_c' in hall.incident().text
    assert hall.state.slots.loads == {'rack_c': ''}
    hall.resolve('not_done')
    assert hall.ended('o').state == State.DONE and hall.state.slots.loads == {'rack_c': 'P'}
