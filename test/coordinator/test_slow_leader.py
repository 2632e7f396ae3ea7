# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A leader that works slowly keeps its lead; one that stands still loses it as soon as ever."""

from itertools import count
from types import SimpleNamespace

from coordinator_rig import Group, move, STEP_S
import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.assignment.decision_time import DecisionTime
from robot_swarm_orch.coordinator.assignment.dispatch import Dispatch
from robot_swarm_orch.coordinator.assignment.order_places import OrderPlaces
from robot_swarm_orch.coordinator.assignment.order_queue import OrderQueue
from robot_swarm_orch.coordinator.replica import Lifeline
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.raft import Role
from robot_swarm_orch.types import OrderState


class SlowGroup(Group):
    """A group in which time passes for the others while one works."""

    def __init__(self, robots=0):
        """Start with a leader."""
        self._unread = []
        super().__init__(robots=robots)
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
