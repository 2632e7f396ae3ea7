# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Two groups of one name never mix, and every group comes to have one id that all agree on."""

from contextlib import suppress
from dataclasses import replace

import pytest
from raft_harness import Cluster, Faults
from raft_rig import accept, chunk, drain, leading, lone_raft, MEMBERS, state_at
from robot_swarm_orch.raft import (
    Append, AppendReply, CONFIG, decode, Entry, FileStore, MembershipRefused, MemoryStore,
    NotLeader, PreVote, Role, TimeoutNow, Vote)
from robot_swarm_orch.raft.members import pack_members

OURS, THEIRS = 11, 22


def named(group_id, index=1, term=1):
    """Return the entry by which c1, c2 and c3 belong to a group."""
    return Entry(term, index, pack_members(replace(MEMBERS, group_id=group_id)), CONFIG)


def follower_of(group_id, commit=1):
    """Return c1 with a log of one entry, that names its group; committed or not."""
    raft = lone_raft()
    raft.step(Append('c1', 'c2', 1, 0, 0, (named(group_id),), commit))
    drain(raft)
    return raft


def test_the_founder_names_the_group_in_the_first_entry_and_it_counts_once_committed():
    raft = leading(group_id=OURS)
    assert raft.log.slice(1, 1) == (named(OURS),) and raft.group_id == 0
    accept(raft, 'c2', 1)
    assert raft.group_id == OURS


@pytest.mark.parametrize('request_of_another', [
    PreVote('c1', 'c3', 9, 7, 8), Vote('c1', 'c3', 9, 7, 8), Append('c1', 'c3', 9, 0, 0, (), 0),
    TimeoutNow('c1', 'c3', 1), chunk(state_at(9), sender='c3')],
    ids=lambda message: type(message).__name__)
@pytest.mark.parametrize('group_id', [THEIRS, 0])
def test_leaders_and_candidates_of_another_group_are_not_heard(request_of_another, group_id):
    raft = follower_of(OURS)
    raft.step(request_of_another, group_id)
    assert drain(raft) == ([], []) and (raft.term, raft.leader_id) == (1, 'c2')
    raft.step(request_of_another, OURS)
    assert raft.messages_refused == 1


def test_a_group_that_is_not_decided_yet_shuts_nobody_out():
    # c1 follows a leader that died before its entry was on a majority; the next one names anew.
    raft = follower_of(THEIRS, commit=0)
    raft.step(Append('c1', 'c3', 2, 0, 0, (named(OURS, term=2),), 1), OURS)
    assert drain(raft)[0][-1].rejected is False and raft.group_id == OURS


def test_answers_count_whatever_their_log_says_so_that_it_can_be_mended():
    raft = leading(group_id=OURS)
    accept(raft, 'c2', 1)
    raft.step(AppendReply('c1', 'c3', raft.term, False, 1), THEIRS)
    assert raft.messages_refused == 0


def test_a_snapshot_brings_the_group_and_every_store_keeps_it(tmp_path):
    raft = lone_raft()
    snapshot = state_at(9, members=replace(MEMBERS, group_id=OURS))
    raft.step(chunk(snapshot), OURS)
    assert raft.group_id == OURS
    for store in (MemoryStore(), FileStore(tmp_path)):
        store.save(None, (), snapshot)
        store.reopen()
        assert store.load()[1].members.group_id == OURS


def test_a_change_of_the_group_keeps_its_id():
    raft = leading(group_id=OURS)
    for kind, name in (('add', 'c4'), ('remove', 'c4'), ('remove', 'c2')):
        for peer in ('c2', 'c3', 'c4'):
            accept(raft, peer, raft.last_index, sent_tick=raft.tick_count)
        drain(raft)
        raft.change_members(kind, name)
        assert raft.members.group_id == OURS


class Neighbour(Cluster):
    """A group whose words to those that do not run here are heard by another one."""

    other = None

    def _deliver(self):
        for at, _, to, payload, group_id in self.queue:
            node = self.other.nodes.get(to)
            if at <= self.now and self.nodes[to].raft is None and node is not None:
                node.raft.step(decode(payload), group_id)
                self.other.pump(node)
        super()._deliver()


def test_a_lone_group_loses_nothing_to_replicas_that_count_it_among_their_founders():
    """Day one c1 alone; day two c2 and c3 start empty beside it."""
    alone, others = Cluster(1, 1), Neighbour(2, 3)
    ours = alone.elect()
    kept = [alone.propose(b'order %d' % number) for number in range(5)]
    others.crash('c1')
    others.other = alone
    for _ in range(500):
        others.run(1)
        alone.run(1)
    theirs = others.elect()
    assert theirs.raft.group_id and theirs.raft.term >= ours.raft.term
    assert ours.raft.messages_refused > 50 and ours.raft.role is Role.LEADER
    assert [entry.data for entry in ours.raft.log.slice(kept[0], kept[-1])] == [
        b'order %d' % number for number in range(5)]


def test_a_group_is_named_once_and_only_by_a_leader_without_another_change_under_way():
    raft = leading()
    with pytest.raises(MembershipRefused):
        raft.name_group()
    with pytest.raises(NotLeader):
        lone_raft().name_group()


@pytest.mark.parametrize('seed', range(12))
def test_a_group_of_an_earlier_release_agrees_on_one_id_whatever_happens_meanwhile(seed):
    """All members run the new release; leaders come and go while they name it."""
    cluster = Cluster(seed, 3, Faults(delay_ticks_max=4, loss_ratio=0.1, crash_ratio=0.004,
                                      crash_in_ready_ratio=0.01, compact_ratio=0.01), group_id=0)
    cluster.run(200)
    for number, node in enumerate(cluster.nodes.values(), 1):
        node.config = replace(node.config, group_id=number)
    for _ in range(600):
        leader = cluster.leader()
        if leader is not None and not leader.raft.members.group_id:
            with suppress(NotLeader, MembershipRefused):
                leader.raft.name_group()
                cluster.pump(leader)
        cluster.run(1)
        cluster.propose()
    cluster.settle()
    cluster.run(50)
    groups = {node.raft.group_id for node in cluster.nodes.values()}
    assert len(groups) == 1 and groups <= {1, 2, 3}
