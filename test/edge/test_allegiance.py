# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot obeys one group of coordinators, and stands while two lead."""

from dataclasses import replace

from edge_rig import line_site
from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import Inputs, RobotAgent
from robot_swarm_orch.edge.cluster_binding import ClusterBinding, Leaders, SILENT_S
from robot_swarm_orch.edge.journal import FileJournal, MemoryJournal
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.types import (
    Command, CommandKind, first_seq, Grant, Lease, Mode, Odometry, Outcome, Pose, STANDSTILL)

OURS, THEIRS = 11, 22
SITE, CONFIG = line_site(), RobotConfig()


def test_with_two_leaders_heard_none_is_the_only_one_until_one_has_been_silent():
    leaders = Leaders()
    assert leaders.hear(OURS, 0.0) and leaders.hear(OURS, 1.0)
    assert not leaders.hear(THEIRS, 1.1) and not leaders.hear(OURS, 1.2)
    assert leaders.are_two(1.2) and not leaders.are_two(1.1 + SILENT_S)
    assert leaders.hear(OURS, 1.1 + SILENT_S)


def test_leaders_of_an_earlier_release_are_nobodys_rivals():
    leaders = Leaders()
    assert leaders.hear(0, 0.0) and leaders.hear(OURS, 0.1) and leaders.hear(0, 0.2)


@pytest.mark.tier('commit')
@given(st.lists(st.tuples(st.sampled_from([0, OURS, THEIRS]), st.floats(0.01, 3.0)), min_size=1))
def test_another_group_counts_only_after_the_own_one_was_silent(words):
    allegiance, now_s, heard_s, own = ClusterBinding(), 0.0, 0.0, 0
    for group_id, pause_s in words:
        now_s += pause_s
        if own and group_id not in (0, own):
            assert allegiance.allows(group_id, now_s) == (now_s - heard_s >= SILENT_S)
        else:
            assert allegiance.allows(group_id, now_s)
        if allegiance.group_id != own or group_id in (0, own):
            own, heard_s = allegiance.group_id, now_s


class Robot:
    """A robot that stands on n0, and two groups that tell it what they like."""

    def __init__(self, journal=None, boot_id=7):
        self.agent = RobotAgent('r', SITE, CONFIG, boot_id, journal or MemoryJournal(),
                                Planner(SITE, CONFIG), PeerTable(CONFIG.peer_forget_s))
        self.now_s, self.acks, self.lease_seq = 0.0, [], 0

    def tick(self, for_s=0.1, **words):
        """Let time pass; the words come with the first tick."""
        end_s = self.now_s + for_s
        while self.now_s < end_s - 1e-9:
            self.now_s += CONFIG.tick_s
            stands = Odometry(Pose(0.0, 0.0, 0.0), STANDSTILL, self.now_s)
            out = self.agent.tick(Inputs(self.now_s, self.now_s, stands, **words))
            self.acks += out.acks
            words = {}
        return out

    def grant(self, group_id, nodes, ack_seq, term=1, **more):
        """Return what a group says that the robot owns."""
        return Grant('r', self.agent.book.boot_id, SITE.hash, term, ack_seq,
                     self.agent.book.seq, nodes, group_id=group_id, **more)

    def lease(self, group_id, term=1):
        """Return a fresh lease of a group."""
        self.lease_seq += 1
        return Lease(term, 'c1', self.lease_seq, 1.0, (('r', self.agent.book.seq),),
                     group_id=group_id)

    def join(self, group_id, incarnation=1, term=1):
        """Join a group at n0."""
        self.tick()
        self.tick(grants=(self.grant(group_id, (0,), first_seq(incarnation), term),))
        assert self.agent.book.mode == Mode.AUTOMATIC
        self.tick()
        self.tick(leases=(self.lease(group_id, term),))
        assert self.agent.clock.until_s > self.now_s

    def command(self, group_id, seq, term=1):
        """Return a command to go to where the robot stands."""
        return Command('r', self.agent.book.boot_id, f'{group_id}-{seq}', 't', term, seq,
                       self.agent.book.seq, 5.0, CommandKind.GO, 0, group_id=group_id)


def test_a_robot_ignores_what_another_group_gives_takes_or_orders():
    robot = Robot()
    robot.join(OURS)
    book = robot.agent.book
    book.want([1])
    robot.tick()
    seq = book.seq
    robot.tick(grants=(replace(robot.grant(THEIRS, (0, 1, 2), seq), group_id=THEIRS),),
               commands=(robot.command(THEIRS, 1),))
    assert book.held == (0,) and robot.acks == []
    assert robot.agent.counters.refused['grant_other_group'] == 1


def test_a_robot_whose_group_is_gone_joins_the_next_one_under_a_new_boot_and_counts_anew():
    """The coordinators were set up afresh: terms and commands begin at 1 again."""
    robot = Robot()
    robot.join(OURS, term=40)
    robot.tick(commands=(robot.command(OURS, 3, term=40),))
    assert robot.acks[-1].outcome == Outcome.DONE
    boot_id = robot.agent.book.boot_id
    robot.tick(SILENT_S + 0.1)
    robot.tick(leases=(robot.lease(THEIRS),))
    assert robot.agent.book.mode == Mode.JOINING and robot.agent.book.boot_id != boot_id
    robot.join(THEIRS)
    robot.tick(commands=(robot.command(THEIRS, 3),))
    assert (robot.acks[-1].outcome, robot.acks[-1].ack_seq) == (Outcome.DONE, 3)
    assert robot.acks[-1].command_id == f'{THEIRS}-3'


@pytest.mark.parametrize('group_id, outcome', [
    (OURS, (Outcome.REJECTED, 'seen')), (THEIRS, (Outcome.DONE, ''))])
def test_after_a_restart_the_journal_says_whose_commands_were_seen(tmp_path, group_id, outcome):
    journal = FileJournal(tmp_path / 'r')
    robot = Robot(journal)
    robot.join(OURS, term=9)
    robot.tick(commands=(robot.command(OURS, 5, term=9),))
    journal.close()
    journal = FileJournal(tmp_path / 'r')
    robot = Robot(journal, boot_id=8)
    robot.tick(SILENT_S + 0.1, leases=(robot.lease(group_id, 9),))
    robot.tick(leases=(robot.lease(group_id, 9),))
    robot.join(group_id, 2, term=9)
    robot.tick(commands=(robot.command(group_id, 2, term=9),))
    assert (robot.acks[-1].outcome, robot.acks[-1].reason) == outcome
    journal.close()
