# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The injector does not take a coordinator from a group that still misses another one."""

from types import SimpleNamespace

import demo_evidence as made
import pytest
from robot_swarm_orch.evaluation.demo.evidence import FaultRecord, SaidAgain
from robot_swarm_orch.evaluation.demo.faults import Injector, SETTLE_S
from robot_swarm_orch.evaluation.demo.timeline import parse_fault


class Hands:
    """Stands in for the supervisor and the network: notes whom they were told to take."""

    def __init__(self):
        self.taken = []

    def kill(self, *names):
        self.taken += names
        return 1.0

    def cut(self, kind, node_id):
        self.taken.append(f'coordinator_{node_id}')


def injector(before, following):
    """Return an injector that has begun one fault at its time, and what it acts on."""
    evidence = made.evidence(f'{before},{following}')
    specs = [SimpleNamespace(name=f'coordinator_{node_id}', executable='coordinator_node',
                             parameters={'node_id': node_id, 'site_id': 's'})
             for node_id in ('c1', 'c2', 'c3')]
    specs.append(SimpleNamespace(name='edge', executable='edge_node', parameters={}))
    hands = Hands()
    subject = Injector(hands, specs, evidence, lambda text: None, network=hands)
    fault = parse_fault(before)
    record = FaultRecord(fault, ('coordinator_c3',), made.START_S + fault.at_s)
    evidence.faults.append(record)
    subject._pending.pop(0)
    return subject, record, hands


@pytest.mark.parametrize('following', ['leader@130+5', 'mute:c2@130+5'])
def test_a_group_that_a_dead_member_has_not_left_yet_loses_no_other_one(following):
    subject, record, hands = injector('replace:c3@100+5', following)
    record.ended_s, record.successor = made.START_S + 105.0, 'coordinator_c4'
    for caught_up_s, changed_s, taken in ((None, None, 0), (1.0, None, 0), (1.0, 1.0, 1)):
        record.caught_up_s, record.group_changed_s = caught_up_s, changed_s
        subject.turn(made.START_S + 131.0)
        assert len(hands.taken) == taken


def test_robots_are_taken_meanwhile():
    subject, record, hands = injector('replace:c3@100+5', 'edge@130+5')
    record.ended_s, record.successor = made.START_S + 105.0, 'coordinator_c4'
    subject.turn(made.START_S + 131.0)
    assert hands.taken == ['edge']


def test_a_run_waits_at_its_end_for_the_answers_to_late_messages():
    subject, record, _ = injector('freeze:c3@100+5', 'edge@130+5')
    record.ended_s = made.START_S + 105.0
    record.said = SaidAgain(done_s=record.ended_s + 1.0)
    for after_s, is_waiting in ((SETTLE_S, True), (SETTLE_S + 1.0, False)):
        subject.turn(record.ended_s + after_s)
        assert subject.is_repairing == is_waiting


class Bystander(Hands):
    """A supervisor whose processes somebody else kills."""

    def __init__(self):
        super().__init__()
        self.dead, self.news, self.started = set(), [], []

    def strike(self, *names):
        """Kill processes from outside."""
        self.dead |= set(names)
        self.news += names

    def struck(self, names):
        found, self.news = [name for name in self.news if name in names], []
        return found

    def runs(self, name):
        return name not in self.dead

    def start(self, *names):
        self.dead -= set(names)
        self.started += names


def watched():
    """Return an injector without a schedule, its evidence, and the processes."""
    evidence = made.evidence('none')
    specs = [SimpleNamespace(name=f'coordinator_{node_id}', executable='coordinator_node',
                             parameters={'node_id': node_id, 'site_id': 's'})
             for node_id in ('c1', 'c2', 'c3')]
    specs.append(SimpleNamespace(name='edge', executable='edge_node', parameters={}))
    hands = Bystander()
    return Injector(hands, specs, evidence, lambda text: None), evidence, hands


def test_a_coordinator_that_somebody_kills_is_a_fault_of_theirs_and_started_again():
    subject, evidence, hands = watched()
    hands.strike('coordinator_c2')
    at_s = made.START_S + 50.0
    subject.look(at_s)
    record, = evidence.faults
    assert str(record.fault) == 'restart:c2@50+2' and record.by_hand
    subject.turn(at_s + 1.9)
    assert hands.started == []
    subject.turn(at_s + 2.1)
    assert hands.started == ['coordinator_c2'] and record.ended_s == at_s + 2.1


def test_two_that_somebody_kills_are_the_loss_of_the_majority():
    subject, evidence, hands = watched()
    hands.strike('coordinator_c1', 'coordinator_c3', 'edge')
    subject.look(made.START_S + 50.0)
    assert [record.fault.kind for record in evidence.faults] == ['majority', 'majority', 'edge']


def test_what_somebody_kills_before_or_after_the_run_is_started_again_at_once():
    subject, evidence, hands = watched()
    for start_s, now_s in ((0.0, 5.0), (made.START_S, made.START_S + 1e6)):
        evidence.start_s = start_s
        hands.strike('coordinator_c1')
        subject.look(now_s)
    assert hands.started == 2 * ['coordinator_c1'] and evidence.faults == []
