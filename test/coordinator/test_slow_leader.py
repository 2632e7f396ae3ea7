# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A leader that works slowly keeps its lead; one that stands still loses it as soon as ever."""

from itertools import count
from queue import Queue
import threading
from types import SimpleNamespace

from coordinator_rig import Group, move, STEP_S
import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.assignment.decision_time import DecisionTime
from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.assignment.order_places import OrderPlaces
from robot_swarm_orch.coordinator.assignment.order_queue import OrderQueue
from robot_swarm_orch.coordinator.assignment.plan.planner import Planner
from robot_swarm_orch.coordinator.replica import Lifeline
from robot_swarm_orch.coordinator.replication.keep_alive import step_limit_s
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.nodes.coordinator.heartbeat_thread import BusyHeartbeats, HeartbeatThread
from robot_swarm_orch.raft import Role
from robot_swarm_orch.types import OrderState


class SlowGroup(Group):
    """A group in which time passes for the others while one works."""

    def __init__(self, robots=0, replicas=3):
        """Start with a leader."""
        self._unread = []
        super().__init__(robots=robots, replicas=replicas)
        self.run(seconds=4.0 if robots else 1.0)

    def lifeline(self, voter):
        """Return the line of one replica to the others."""
        def listen():
            while self._unread:
                self.replicas[voter].receive(self.now_s, self._unread.pop(0))
        return Lifeline(lambda: self.now_s,
                        lambda message: self._mail.append((voter, message, 0)), listen)

    def hold_up(self, voter, seconds):
        """Let time pass in which one does nothing; what is said to it waits."""
        replica = self.replicas.pop(voter)
        for _ in range(round(seconds / STEP_S)):
            self._unread += [message for _, message, _ in self._mail if message.to == voter]
            self.step()
        self.replicas[voter] = replica

    def work(self, voter, *pieces):
        """Hold one up beside its heartbeat thread; pieces: (seconds, whether it computes)."""
        replica, cpu_s, wake_s = self.replicas[voter], 0.0, 0.0
        thread = BusyHeartbeats(replica.config, replica.keep_alive, self.lifeline(voter).send,
                                lambda: cpu_s)
        for seconds, computes in pieces:
            for _ in range(round(seconds / STEP_S)):
                self.hold_up(voter, STEP_S)
                cpu_s += computes * 0.1 * STEP_S
                if self.now_s >= wake_s:
                    wake_s = self.now_s + thread.step(self.now_s)

    def terms(self):
        """Return the terms that replicas are in."""
        return {replica.raft.term for replica in self.replicas.values()}


@pytest.mark.parametrize('piece_s, stays', [(0.01, True), (0.09, True), (0.25, False)])
def test_a_leader_stays_through_long_work_if_it_shows_life_in_time(piece_s, stays):
    group = SlowGroup()
    leader, terms = group.leader, group.terms()
    for _ in range(50):
        group.hold_up(leader, piece_s)
        group.replicas[leader].show_life()
    assert group.replicas[leader].leads == stays == (group.terms() == terms)


@pytest.mark.parametrize('stall_s, stays', [(0.16, True), (0.24, True), (0.4, False)])
def test_a_short_stall_of_all_coordinators_together_causes_no_election(stall_s, stays):
    group = SlowGroup()
    terms = group.terms()
    group.now_s += stall_s
    group.run(seconds=1.0)
    assert group.leader and (group.terms() == terms) == stays


@pytest.mark.parametrize('replicas', (1, 3))
@pytest.mark.parametrize('has_thread', (True, False))
def test_a_leader_keeps_its_term_through_long_steps_only_by_its_thread(
        monkeypatch, replicas, has_thread):
    group, decide, steps_s = SlowGroup(1, replicas), Traffic.decide, [0.4, 2.0, 0.7]
    leader, terms = group.leader, group.terms()

    def slowly(*given):
        if steps_s and has_thread:
            group.work(leader, (steps_s.pop(), True))
        elif steps_s and group.leader == leader:
            group.hold_up(leader, steps_s.pop())
        return decide(*given)
    monkeypatch.setattr(Traffic, 'decide', slowly)
    group.submit(move('o'))
    group.run(until=lambda: not steps_s or group.terms() != terms)
    group.run(seconds=0.5)
    assert (group.terms() == terms) == has_thread
    if has_thread:
        group.run(until=lambda: group.status('o').state == OrderState.DONE)
        assert group.terms() == terms and not group.replicas[leader].raft.messages_refused
        assert all(lease.duration_s <= CoordinatorConfig.lease_s for _, lease in group.leases)


def time_to_election_s(hold_up):
    """Return how long after a leader has begun to be held up another term begins."""
    group, step = SlowGroup(), SlowGroup.step
    began_s, terms, elected_s = group.now_s, group.terms(), []

    def watched():
        step(group)
        elected_s.extend([group.now_s] * (group.terms() != terms))
    group.step = watched
    hold_up(group, group.leader)
    return elected_s[0] - began_s


def test_a_leader_that_waits_is_replaced_as_soon_as_without_the_thread():
    alone_s = time_to_election_s(lambda group, leader: group.hold_up(leader, 1.0))
    assert time_to_election_s(lambda group, leader: group.work(leader, (1.0, False))) == alone_s
    assert time_to_election_s(lambda group, leader: group.work(
        leader, (1.0, True), (1.0, False))) < 1.0 + CoordinatorConfig.election_min_s + 6 * STEP_S


def test_a_leader_that_computes_for_ever_is_replaced():
    limit_s = step_limit_s(CoordinatorConfig())
    assert limit_s < time_to_election_s(
        lambda group, leader: group.work(leader, (4.0, True))) < limit_s + 0.25


def test_a_busy_leader_that_is_cut_off_is_replaced_as_soon_and_renews_no_lease():
    def busy(group, leader):
        group.cut.add(leader)
        group.work(leader, (1.0, True))
        group._unread.clear()
        old = group.replicas[leader]
        assert old.keep_alive.covered and old.poll(group.now_s).lease is None
        old.tick(group.now_s + STEP_S)
        assert old.poll(group.now_s + STEP_S).lease is None and not old.leads
    assert time_to_election_s(busy) <= time_to_election_s(
        lambda group, leader: group.hold_up(leader, 1.0))


def test_a_leader_that_was_away_is_not_revived_by_its_thread():
    group = SlowGroup()
    leader = group.leader
    group.now_s += 0.4  # all of them were frozen
    group.work(leader, (0.1, True))
    old = group.replicas[leader]
    old.poll(group.now_s)
    assert old.keep_alive.covered is None and old.raft.last_step_down.startswith('stalled')


def test_decisions_that_outlast_their_period_take_turns_with_reading(monkeypatch):
    group, decide, done = SlowGroup(robots=1), Traffic.decide, []
    replica = group.replicas[group.leader]

    def slowly(*given):
        done.append('decide')
        group.work(replica.config.node_id, (0.2, True))
        return decide(*given)
    monkeypatch.setattr(Traffic, 'decide', slowly)
    for _ in range(3):
        done.append('read')
        replica.note_reading(group.now_s)
        group.run(seconds=0.8)
    assert done == ['read', 'decide'] * 3


def test_a_busy_leader_without_followers_gives_up():
    group = SlowGroup()
    leader = group.leader
    for other in set(group.voters) - {leader}:
        group.kill(other)
    for _ in range(8):
        group.hold_up(leader, 0.05)
        group.replicas[leader].show_life()
    assert group.replicas[leader].poll(group.now_s).lease is None and group.leader is None


def test_one_election_is_enough_however_long_it_takes_to_take_the_orders_over(monkeypatch):
    group = SlowGroup()
    for number in range(30):
        group.submit(move(f'o{number}'))
    group.run(seconds=0.5)
    term, = group.terms()
    monkeypatch.setattr(OrderQueue, 'update', lambda queue, _: group.hold_up(
        queue._view.config.node_id, 0.02))
    group.kill(group.leader)
    group.run(seconds=2.0)
    assert group.leader and group.terms() == {term + 1}


def slow_decisions(monkeypatch, group, piece_s):
    """Make each look at an order's places take time, and submit an order."""
    look = OrderPlaces.destination

    def slowly(places, *given):
        for _ in range(10):
            group.hold_up(places._view.config.node_id, piece_s)
            found = look(places, *given)
        return found
    monkeypatch.setattr(OrderPlaces, 'destination', slowly)
    group.submit(move('slow'))


def test_a_decision_that_outlasts_the_election_timeout_causes_no_election(monkeypatch):
    group = SlowGroup(robots=1)
    leader, terms, began_s = group.leader, group.terms(), group.now_s
    slow_decisions(monkeypatch, group, 0.05)
    group.run(until=lambda: getattr(group.replicas[leader].state.order('slow'), 'robot', ''))
    assert group.now_s - began_s > 0.5 and (group.leader, group.terms()) == (leader, terms)


def test_a_decision_during_which_the_lead_is_lost_is_dropped(monkeypatch):
    group = SlowGroup(robots=1)
    old, term = group.replicas[group.leader], max(group.terms())
    slow_decisions(monkeypatch, group, 0.25)
    hold_up = group.hold_up
    group.hold_up = lambda voter, seconds: voter == old.config.node_id and hold_up(voter, seconds)
    group.run(until=lambda: not old.leads)
    monkeypatch.undo()
    group.run(until=lambda: group.leader and group.status('slow').state == OrderState.DONE)
    assert max(group.terms()) > term


@pytest.mark.tier('commit')
def test_a_slow_decision_leaves_orders_to_the_next_so_that_leases_go_on(monkeypatch):
    group, look, spent_s, decisions_s = SlowGroup(robots=6), OrderPlaces.destination, [0.0], []
    group.replicas[group.leader]._parts.clock = lambda: spent_s[0]

    def slowly(places, *given):
        spent_s[0] += 0.1
        return look(places, *given)

    def timed(dispatch, *given, decide=Dispatch.decide):
        began_s, decided = spent_s[0], decide(dispatch, *given)
        decisions_s.append(spent_s[0] - began_s)
        return decided
    monkeypatch.setattr(OrderPlaces, 'destination', slowly)
    monkeypatch.setattr(Dispatch, 'decide', timed)
    names = [f'o{number}' for number in range(6)]
    for name in names:
        group.submit(move(name))
    state = group.replicas[group.leader].state
    group.run(until=lambda: all(getattr(state.order(name), 'robot', '') for name in names))
    assert 0.0 < max(decisions_s) < 0.35


def test_a_decision_that_was_slow_to_match_orders_still_begins_them_all(monkeypatch):
    group, match, spent_s, begun = SlowGroup(robots=6), Planner.match, [0.0], []
    replica = group.replicas[group.leader]
    replica._parts.clock = lambda: spent_s[0]

    def slowly(*given):
        matches = match(*given)
        spent_s[0] += 0.2
        begun.append(len(matches.starts))
        return matches
    monkeypatch.setattr(Planner, 'match', slowly)
    for number in range(6):
        group.submit(move(f'o{number}'))
    group.run(until=lambda: replica.state.engaged)
    assert len(replica.state.engaged) == max(begun) > 1


def test_slow_decisions_come_to_each_held_order_in_turn():
    time = DecisionTime(SimpleNamespace(clock=count().__next__, config=CoordinatorConfig()))
    time.begin()
    assert [list(time.in_rotation([1, 2, 3])) for _ in range(4)] == [[1], [2], [3], [1]]


def test_a_new_leader_has_read_the_edges_of_the_site_before(monkeypatch):
    group = SlowGroup()
    monkeypatch.delattr(Units, '__init__')
    group.kill(group.leader)
    group.run(until=lambda: group.leader, limit_s=0.25)


def test_a_word_with_an_earlier_time_does_not_make_a_leader_seem_away():
    group = SlowGroup()
    replica = group.replicas[group.leader]
    replica.poll(group.now_s + 0.1)
    replica.submit(group.now_s, move('late'))
    replica.poll(group.now_s + 0.2)
    assert replica.leads


def test_a_follower_does_not_blame_its_leader_for_the_time_it_was_held_up_itself():
    group = SlowGroup()
    heir = group.replicas[min(set(group.voters) - {group.leader})]
    heir.tick(group.now_s + 0.1)
    heir.tick(group.now_s + 0.2)
    assert heir.raft.role is Role.FOLLOWER


def test_a_follower_in_a_hurry_stores_and_answers_and_applies_later():
    group = SlowGroup()
    name = min(set(group.voters) - {group.leader})
    follower = group.replicas[name]
    group.submit(move('one'))
    group.hold_up(name, 0.1)
    group.lifeline(name).listen()
    answer = follower.poll(group.now_s, hurries=True).messages[-1]
    assert answer.index == follower.store.load()[2][-1].index == follower.raft.commit_index
    assert follower.state.order('one') is None
    follower.poll(group.now_s)
    assert follower.state.order('one') is not None


def test_the_heartbeat_thread_is_restarted_after_an_error(monkeypatch):
    errors, failed = Queue(), set()
    monkeypatch.setattr(threading, 'excepthook', errors.put)
    heartbeats = HeartbeatThread(CoordinatorConfig(), SimpleNamespace(due_s=lambda now_s: 1 / 0),
                                 send=None, is_active=lambda: True)
    for _ in range(2):
        heartbeats.watch()
        thread = errors.get(timeout=30).thread
        thread.join()
        failed.add(thread)
    heartbeats.close()
    assert len(failed) == 2
