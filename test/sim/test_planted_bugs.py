# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bugs planted on purpose, one at a time: `swarm verify` must find each of them.

A bug is planted by replacing one function, two where another layer would hide it. The product has
no switch for any of this. What finds a bug is named too: a judge that finds it for another reason
than its own would be luck.
"""

from dataclasses import replace

import pytest
from robot_swarm_orch.coordinator.assignment.scheduled_orders import ScheduledOrders
from robot_swarm_orch.coordinator.leader import Leader
from robot_swarm_orch.coordinator.reports import _bar_of, ReportBook
from robot_swarm_orch.coordinator.state import (
    derived_orders, events, fleet_state, order_acts, order_dependencies, saga)
from robot_swarm_orch.coordinator.state.keeper import Keeper, NOBODY
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import Event, State
from robot_swarm_orch.coordinator.state.slots import Slots
from robot_swarm_orch.domain.action_parameters import PLAIN
from robot_swarm_orch.edge.modes import lane
from robot_swarm_orch.edge.monitors.pose_gate import PoseGate
from robot_swarm_orch.edge.program import RobotProgram
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.task_runner import TaskRunner
from robot_swarm_orch.edge.track import track_geometry
from robot_swarm_orch.raft import FileStore, HardState
from robot_swarm_orch.raft.leader import Leadership
from robot_swarm_orch.sim.verification.profiles import FaultOptions
from robot_swarm_orch.sim.verification.trial import run_trial, Trial
from robot_swarm_orch.types import Motion, OrderState, OrderStatus
from values_of_checks import values_that_miss
import yaml

pytestmark = pytest.mark.tier('commit')

SEEDS = 200
MASK = (1 << 32) - 1


def vote_not_persisted(monkeypatch):
    save = FileStore.save

    def forget(self, hard_state, entries, snapshot):
        if hard_state is not None:
            hard_state = HardState(hard_state.term, None, hard_state.commit)
        save(self, hard_state, entries, snapshot)
    monkeypatch.setattr(FileStore, 'save', forget)


def write_not_synced(monkeypatch):
    append = FileStore._append_record

    def lazy(self, entries, mark):
        sync, self._disk.sync = self._disk.sync, lambda descriptor: None
        try:
            append(self, entries, mark)
        finally:
            self._disk.sync = sync
    monkeypatch.setattr(FileStore, '_append_record', lazy)


def commit_of_an_old_term_counted(monkeypatch):
    def try_commit(self):
        raft = self._raft
        voters = raft.members.voters
        own = [raft.log.stable_index] if raft.config.node_id in voters else []
        copies = own + [self._progress[voter].match_index for voter in voters
                        if voter in self._progress]
        index = sorted(copies, reverse=True)[len(voters) // 2]
        if index > raft.commit_index:
            raft.commit_to(index)
    monkeypatch.setattr(Leadership, 'try_commit', try_commit)


def lease_kept_without_quorum(monkeypatch):
    monkeypatch.setattr(Leadership, 'quorum_contact_tick', lambda self: self._raft.tick_count)


def ack_before_commit(monkeypatch):
    submit = Leader.submit

    def hasty(self, now_s, order):
        reason = submit(self, now_s, order)
        if order.order_id in self.intake.pending.admitted:
            self.outbox.statuses.append(OrderStatus(
                order.order_id, order.trace_id, self.term, self.state.index + 1,
                OrderState.ACCEPTED))
        return reason
    monkeypatch.setattr(Leader, 'submit', hasty)


def report_of_an_earlier_incarnation_applied(monkeypatch):
    def counts(self, row):
        number, seq = row[0], row[1]
        return (0 <= number < len(self.names) and self.boots[number] != NOBODY
                and seq & MASK > self.last_seq[number] & MASK)

    hear = ReportBook.hear

    def gullible(self, now_s, report):
        number = self._keeper.numbers.get(report.robot)
        if number is not None and report.seq >> 32 and (
                report.boot_id != self._keeper.boots[number]):
            heard = self._of(number)
            heard.report, heard.seq, heard.bar = report, report.seq, _bar_of(report)
            return number
        return hear(self, now_s, report)
    # The leader refuses such reports, and the log would too: both must be blind.
    monkeypatch.setattr(Keeper, '_counts', counts)
    monkeypatch.setattr(ReportBook, 'hear', gullible)
    monkeypatch.setattr(
        'robot_swarm_orch.coordinator.right_of_way.traffic.Traffic._forget', lambda self: None)
    monkeypatch.setattr('robot_swarm_orch.coordinator.right_of_way.traffic.Traffic._is_pending',
                        lambda self, wish: True)


def node_freed_too_early(monkeypatch):
    needed = track_geometry.Track.needed

    def careless(self, x_m, y_m, committed):
        return needed(self, x_m, y_m, committed)[-1:]
    monkeypatch.setattr(track_geometry.Track, 'needed', careless)


def stale_lease_accepted(monkeypatch):
    hear = LeaseClock.hear

    def trusting(self, lease):
        if not hear(self, lease) or not self._sent:
            return False
        self.until_s = max(self.until_s, next(reversed(self._sent.values())) + lease.duration_s)
        return True
    monkeypatch.setattr(LeaseClock, 'hear', trusting)


def stale_command_accepted(monkeypatch):
    monkeypatch.setattr(LeaseClock, 'expired', lambda self, heard_seq, life_s, now_s: False)


def command_carried_out_twice(monkeypatch):
    known = TaskRunner._known

    def no_memory(self, command):
        return None if command.seq == self.command_seq else known(self, command)
    monkeypatch.setattr(TaskRunner, '_known', no_memory)


def order_applied_twice(monkeypatch):
    place, submit = order_acts.place, Leader.submit

    def place_again(self, event, effects):
        if event.order_id in self.ended and event.order_id not in self.live:
            self.live[event.order_id] = OrderRecord(
                event.order_id, event.trace_id, event.kind, event.pick, event.drop,
                event.load_id, event.priority, event.deadline_s, self.time_ms, index=self.index)
            self.waiting[event.order_id] = None
            effects.orders.append(event.order_id)
            return ''
        return place(self, event, effects)

    def submit_again(self, now_s, order):
        if order.drop and order.order_id in self.state.ended:
            self.intake.pending.admitted[order.order_id] = order
            return ''
        return submit(self, now_s, order)
    # The leader does not propose an order that it knows: it must forget, too.
    monkeypatch.setitem(fleet_state._APPLY, events.OrderPlaced, place_again)
    monkeypatch.setattr(Leader, 'submit', submit_again)


def cancelled_with_its_load_on_the_robot(monkeypatch):
    monkeypatch.setitem(saga.TRANSITIONS[State.TO_DROP], Event.CANCELLED, State.CANCELLED)


def slots_given_twice(monkeypatch):
    monkeypatch.setattr(Slots, 'why_taken', lambda self, place, order_id='': '')


def robot_ignores_the_end_of_its_base(monkeypatch):
    to_stop = track_geometry.Base.to_stop_m
    monkeypatch.setattr(track_geometry.Base, 'to_stop_m',
                        lambda self, x_m, y_m: to_stop(self, x_m, y_m) + 2.5)


def limiter_speeds_up(monkeypatch):
    clamp = lane.clamp

    def hasten(wanted, safety):
        motion = clamp(wanted, safety)
        return motion if safety.stopped or not motion.speed_mps else Motion(
            1.05 * motion.speed_mps, motion.yaw_rate_radps)
    monkeypatch.setattr(lane, 'clamp', hasten)


def stale_odometry_trusted(monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.edge.safety.is_fresh', lambda age_s, stale_s: True)


def pose_that_jumps_believed(monkeypatch):
    monkeypatch.setattr(PoseGate, 'check', lambda self, seen, rides_m=(): seen)


def refused_program_speaks_on(monkeypatch):
    monkeypatch.setattr(RobotProgram, 'is_hushed', lambda self, now_s: False)


def series_not_gone_on_with(monkeypatch):
    next_ones = ScheduledOrders.next_ones

    def forget(self, now_s):
        return [(order, events.OrderAmended(order.order_id))
                for order, _ in next_ones(self, now_s)]
    monkeypatch.setattr(ScheduledOrders, 'next_ones', forget)


def rescue_without_later_legs(monkeypatch):
    monkeypatch.setattr(derived_orders, '_later_legs', lambda order: ())


def rescue_without_parameters(monkeypatch):
    resumed = derived_orders._resumed_leg
    monkeypatch.setattr(derived_orders, '_resumed_leg',
                        lambda order, place: replace(resumed(order, place), work=PLAIN))


def dependency_on_a_rescue_not_indexed(monkeypatch):
    redirect = order_dependencies.redirect

    def forgetful(state, order, old_id, new_id):
        redirect(state, order, old_id, new_id)
        state.ties.followers.pop(new_id, None)
    monkeypatch.setattr(order_dependencies, 'redirect', forgetful)


def dependent_order_fails_with_a_stranded_one(monkeypatch):
    monkeypatch.setattr(order_dependencies, 'redirect', lambda *arguments: None)


def body_of_a_cleared_robot_ignored(monkeypatch):
    clear = Keeper.clear
    monkeypatch.setattr(Keeper, 'clear', lambda self, name, occupied: clear(self, name, ()))


BUGS = {
    vote_not_persisted: 'votes for',
    write_not_synced: '',
    commit_of_an_old_term_counted: 'has committed up to',
    lease_kept_without_quorum: 'grants a lease',
    ack_before_commit: 'acknowledges',
    report_of_an_earlier_incarnation_applied: 'wrong holder',
    node_freed_too_early: 'outside',
    stale_lease_accepted: 'is commanded to move',
    stale_command_accepted: 'fresh copy',
    command_carried_out_twice: 'executes',
    order_applied_twice: 'started twice',
    cancelled_with_its_load_on_the_robot: 'reported as cancelled',
    slots_given_twice: 'is occupied by',
    robot_ignores_the_end_of_its_base: 'outside',
    limiter_speeds_up: 'was requested',
    stale_odometry_trusted: 'odometry',
    pose_that_jumps_believed: 'outside',
    refused_program_speaks_on: 'commands its base',
    series_not_gone_on_with: 'repetition was not scheduled',
    rescue_without_later_legs: 'but the load for',
    rescue_without_parameters: 'with the parameters',
    dependency_on_a_rescue_not_indexed: 'restored from a snapshot',
    dependent_order_fails_with_a_stranded_one: 'whose loads were rescued',
    body_of_a_cleared_robot_ignored: 'wrong holder',
}
# Only the profile `recovery` reaches these.
IN_RECOVERY = (rescue_without_later_legs, rescue_without_parameters,
               dependency_on_a_rescue_not_indexed, dependent_order_fails_with_a_stranded_one,
               body_of_a_cleared_robot_ignored)
# The other profiles seldom do.
PROFILE = {vote_not_persisted: 'elections', stale_command_accepted: 'late_words',
           stale_odometry_trusted: 'robots', pose_that_jumps_believed: 'names',
           **dict.fromkeys(IN_RECOVERY, 'recovery')}
# Every copy of a command must be held back for longer than it lives. With the default ranges that
# is rare; with these it happens in most seeds that hold messages back.
RANGES = {stale_command_accepted: {'hold_ratio': (0.75, 0.9), 'hold_s': (5.5, 7.0),
                                   'spell_s': (7.0, 12.0), 'keep_ratio': 0.3, 'start_s': 2.0}}

# What .ci/run tries: bugs that most seeds reveal, in each layer. The seeds bound a miss's time.
SAMPLE = (lease_kept_without_quorum, ack_before_commit, node_freed_too_early,
          command_carried_out_twice, limiter_speeds_up)
SAMPLE_SEEDS = 20
# Tried first, because the seeds before it run for long and miss the bug. The other seeds follow.
FIRST_SEED = {node_freed_too_early: 2, vote_not_persisted: 24, stale_command_accepted: 12,
              **dict.fromkeys(IN_RECOVERY, 4)}


def search(plant):
    """Return the outcome of the first seed that shows a bug which has been planted."""
    faults = FaultOptions(profile=PROFILE.get(plant, ''), **RANGES.get(plant, {}))
    seeds = SAMPLE_SEEDS if plant in SAMPLE else SEEDS
    for seed in sorted(range(1, seeds + 1), key=lambda seed: seed != FIRST_SEED.get(plant)):
        outcome = run_trial(Trial(seed, faults=faults))
        found = outcome.violations
        if any(BUGS[plant] in text for text in found):
            return outcome
        assert not any('TypeError' in text for text in found), 'the planted function is outdated'
    pytest.fail(f'{plant.__name__} was not found in {seeds} seeds')


@pytest.mark.parametrize('plant', SAMPLE, ids=lambda plant: plant.__name__)
def test_a_sample_of_the_planted_bugs_is_found(plant, monkeypatch):
    plant(monkeypatch)
    assert search(plant)


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('plant', BUGS, ids=lambda plant: plant.__name__)
def test_a_planted_bug_is_found_for_what_it_is(plant, monkeypatch):
    """It is also found under every other value of `checks`."""
    plant(monkeypatch)
    outcome = search(plant)
    scenario = yaml.safe_load(outcome.scenario_yaml)
    assert values_that_miss(scenario, BUGS[plant], outcome.virtual_s) == []
