# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A restored fleet executes no order again that it may have executed after its backup."""

from dataclasses import replace
from types import SimpleNamespace

from coordinator_rig import Group, move
import pytest
from robot_swarm_orch.coordinator.replication.restore import as_new_group
from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recovery import DONE, PlanRecovery
from robot_swarm_orch.domain.restore_points import restore_point
from robot_swarm_orch.domain.work_history import PAGE, pages_of, Step
from robot_swarm_orch.operations.insight.group import group_lines
from robot_swarm_orch.raft import MemoryStore
from robot_swarm_orch.types import Ack, CommandKind, Mode, OrderState, Outcome

LOST_GROUP = 0xabc


class Restorable(Group):
    """A group that has done the order `early`."""

    def __init__(self):
        super().__init__(robots=1, has_clock=True)
        self.run(until=lambda: self.robots['r0'].book.mode == Mode.AUTOMATIC)
        self.submit(move('early'))
        self.run(until=lambda: self.state.done)

    @property
    def state(self):
        return self.replicas[self.leader].state

    def backup(self):
        hard_state, snapshot, entries = self.stores[self.leader].load()
        return StoredLog(hard_state, snapshot, tuple(entries))

    def restore(self, backup, outage_s=600.0):
        first = as_new_group(backup, f'at {self.now_s}')
        self.now_s += outage_s
        self._mail.clear()
        self.statuses.clear()
        for voter in self.voters:
            self.stores[voter] = MemoryStore()
            self.stores[voter].save(first.hard_state, (), first.snapshot)
            self.start(voter)
        self.run(until=lambda: self.leader and self.state.lost_period.is_announced)
        self.run(seconds=0.5)

    def answer_to(self, order):
        self.submit(order)
        self.run(seconds=0.3)
        return self.status(order.order_id)

    def report(self, order_id, kind=CommandKind.DROP, group_id=LOST_GROUP, seq=9):
        """Let r0 say that its journal has a finished step."""
        (group, page), = pages_of([Step(order_id, group_id, seq, int(kind), int(Outcome.DONE))])
        self.replicas[self.leader].hear_ack(
            self.now_s, Ack('r0', 1, PAGE, group, 1, 0, 0, Outcome.DONE, page))
        self.run(seconds=0.3)

    def lost_work(self):
        return [one for one in self.replicas[self.leader].plan_recovery(PlanRecovery()).incidents
                if one.robot.startswith('lost_work')]


@pytest.fixture
def group():
    made = Restorable()
    made.restore(made.backup())
    return made


def is_too_old(status):
    return status.state == OrderState.REFUSED and all(
        words in status.reason for words in ('too-old', 'restored from a backup', 'a new id'))


@pytest.mark.parametrize('age_s', [2.0, 300.0, 700.0])
def test_an_unknown_order_from_before_the_restore_is_rejected_with_advice(group, age_s):
    assert is_too_old(group.answer_to(move('late', created_s=group.now_s - age_s)))
    assert group.state.order('late') is None


def test_known_orders_answer_and_new_or_undated_ones_are_accepted(group):
    assert group.answer_to(move('early', created_s=100.0)).state == OrderState.DONE
    assert group.answer_to(move('new', created_s=group.now_s)).state == OrderState.ACCEPTED
    assert group.answer_to(move('undated')).state == OrderState.ACCEPTED


def test_a_leader_whose_clock_is_behind_the_backup_accepts_no_dated_order_from_its_future():
    group = Restorable()
    made_s = group.now_s + 1.0
    group.restore(group.backup(), outage_s=-90.0)
    assert is_too_old(group.answer_to(move('late', created_s=made_s)))


@pytest.mark.parametrize('reported', ['late', 'late.r1', 'late.p2'])
def test_an_undated_order_that_a_robot_remembers_is_rejected(group, reported):
    group.report(reported)
    status = group.answer_to(move('late'))
    assert is_too_old(status) and 'r0 finished the drop' in status.reason


def test_an_undated_order_that_came_before_the_robots_report_is_cancelled(group):
    group.answer_to(move('late'))
    group.report('late')
    status = group.status('late')
    assert (status.state, status.reason) == (
        OrderState.CANCELLED, OrderReason.WORKED_ON_BEFORE(robot='r0'))


def test_reported_work_is_an_incident_until_an_operator_has_checked_it(group):
    group.report('early')  # the backup has its end
    group.report('drive', CommandKind.GO)
    assert not group.lost_work()
    group.report('late')
    incident, = group.lost_work()
    assert incident.needs_person and 'late (finished the drop)' in incident.text
    answer = PlanRecovery(incident.robot, load_is=DONE)
    plan = group.replicas[group.leader].plan_recovery(answer)
    group.operate(answer.confirmed(plan.confirmation, 'ann'), 'check')
    group.run(until=lambda: ('check', True, '') in group.answers, limit_s=2.0)
    group.report('late')  # robots repeat their reports
    assert not group.lost_work() and is_too_old(group.answer_to(move('late')))


def test_swarm_recover_settles_reported_work(group, monkeypatch, capsys):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.cli.verbs.recovery_verbs import recover

    def operate(command):
        group.operate(command, 'check')
        group.run(until=lambda: ('check', True, '') in group.answers, limit_s=2.0)
        return True, ''
    group.report('late')
    client = SimpleNamespace(ask=group.replicas[group.leader].plan_recovery, call=operate,
                             port=SimpleNamespace(operate=lambda command: command))
    typed = iter(['1', 'y'])
    monkeypatch.setattr('sys.stdin', SimpleNamespace(isatty=lambda: True))
    monkeypatch.setattr('builtins.input', lambda prompt: next(typed))
    assert recover(client, SimpleNamespace(
        robot='lost_work_r0', load_is='', load_at='', robot_is='', robot_at='', json=False,
        yes=False, dry_run=False)) == 0
    assert 'What did you find?' in capsys.readouterr().out
    assert not group.lost_work()


def test_the_record_survives_a_snapshot_a_new_leader_and_another_restore(group):
    made_s = group.now_s - 300.0
    group.report('late')
    assert FleetState.restore(group.state.snapshot()).lost_period == group.state.lost_period
    group.kill(group.leader)
    group.run(until=lambda: group.leader)
    assert is_too_old(group.answer_to(move('dated', created_s=made_s)))
    point = restore_point(group.state.index)
    group.restore(group.backup())
    assert restore_point(group.state.index) > point
    assert group.lost_work() and is_too_old(group.answer_to(move('late')))


def test_a_fleet_that_was_not_restored_logs_nothing_new_for_a_report():
    """So coordinators of earlier releases go on reading its log and its snapshots."""
    group = Restorable()
    group.report('late')
    assert group.state.lost_period is None and not group.lost_work()
    assert not any(b'late' in entry.data for entry in group.backup().entries)


def test_history_from_the_backup_is_not_published_again(group):
    assert not group.statuses


@pytest.mark.parametrize('page', ['', 'late', '1:2:late', '1:999:999:late x', '9' * 300])
def test_a_malformed_report_harms_nothing(group, page):
    ack = Ack('r0', 1, PAGE, 'abc', 1, 0, 0, Outcome.DONE, page)
    for one in (ack, replace(ack, trace_id='no group')):
        group.replicas[group.leader].hear_ack(group.now_s, one)
    assert group.answer_to(move('new')).state == OrderState.ACCEPTED
    assert len(group.lost_work()) == page.startswith('1:999')


def test_the_columns_of_swarm_coordinators_stay_apart(group):
    _, head, *rows = group_lines({voter: replica.group_word()
                                  for voter, replica in group.replicas.items()})
    term, index = group.replicas[group.leader].raft.term, group.state.index
    for row in rows:
        assert row[head.index('term'):].split()[:3] == [str(term), str(index), str(index)]
