# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What was accepted by a group stays with it when it is upgraded, grows, or is started wrongly."""

from pathlib import Path
from random import Random
import shutil

from coordinator_rig import Group, move, ROBOT
from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.replication.group import check_voters, why_foreign
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.insight.findings import Facts, Level
from robot_swarm_orch.operations.insight.fleet_checks import consensus
from robot_swarm_orch.operations.insight.group import group_lines, group_rows
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.raft import FileStore, FOUNDED, Members, MemoryStore
from robot_swarm_orch.types import GroupAct, GroupVerb, OrderState

STORED = Path(__file__).with_name('stored') / 'cb304bb-group.tar.xz'
IDS = ('c1', 'c2', 'c3', 'c4', 'c5')


@pytest.fixture
def stored(tmp_path):
    """
    Return three stores as commit cb304bb wrote them, which knew no ids of groups.

    c2 was killed while an order was carried out, the others a while later.
    """
    shutil.unpack_archive(STORED, tmp_path)
    return lambda voter: FileStore(tmp_path / voter, f'ring/demo/{voter}')


@pytest.mark.parametrize('order', [('c1', 'c2', 'c3'), ('c2', 'c3', 'c1'), ('c3', 'c1', 'c2')])
def test_stores_of_an_earlier_release_open_whole_and_come_to_one_id(stored, order):
    """Started one after another, as in a rolling upgrade; the third one decides that all can."""
    group = Group(robots=1, make_store=stored)
    for voter in group.voters:
        group.kill(voter)
    for number, voter in enumerate(order, 1):
        group.group_ids[voter] = 10 + number
        group.start(voter)
        group.run(seconds=1.5)
        ids = {replica.raft.group_id for replica in group.replicas.values()}
        assert (ids == {0}) == (number < 3) and len(ids) == 1
    group.run(until=lambda: group.leader)
    state = group.replicas[group.leader].state
    state = group.replicas[group.leader].state
    assert 'first' in state.ended and state.order('second') and state.order('third')
    group.submit(move('fourth'))
    group.run(until=lambda: group.status('fourth'))
    assert group.status('fourth').state == OrderState.ACCEPTED


@pytest.mark.tier('commit')
def test_stores_of_an_earlier_release_take_a_change_of_the_site(stored):
    group = Group(robots=1, make_store=stored)
    group.run(until=lambda: group.leader)
    group.add_dock()
    group.submit(move('fourth', drop='dock'))
    group.run(until=lambda: group.status('fourth'))
    assert group.status('fourth').state == OrderState.ACCEPTED
    state = group.replicas[group.leader].state
    assert 'first' in state.ended and state.order('second') and state.order('third')
    for voter in group.voters:  # what they have written now opens, too, beside the old site file
        group.kill(voter)
        group.start(voter)
    assert {replica.state.versions.number for replica in group.replicas.values()} <= {0, 1}
    group.run(until=lambda: group.leader)
    assert group.replicas[group.leader].state.versions.number == 1


def test_a_member_of_an_earlier_release_keeps_a_group_from_an_id_that_it_could_not_read(stored):
    group = Group(robots=1, make_store=stored)
    group.group_ids = {'c1': 11, 'c2': 12}
    for voter in group.group_ids:
        group.start(voter)
    group.run(seconds=5.0)
    assert group.leader and {replica.raft.members.group_id
                             for replica in group.replicas.values()} == {0}


def alone():
    """Return c1 that has led alone and accepted an order, and its store."""
    group = Group(robots=1, replicas=1)
    group.group_ids['c1'] = 11
    group.start('c1')
    group.run(until=lambda: group.leader)
    group.submit(move('kept'))
    group.run(until=lambda: group.status('kept'))
    return group


def test_a_lone_group_refuses_founders_that_would_be_a_majority_without_it_and_says_how_to_grow():
    group = alone()
    group.voters = ('c1', 'c2', 'c3')
    with pytest.raises(ConfigError) as refusal:
        group.start('c1')
    for word in ('group of c1', 'c2, c3', 'swarm coordinators add c2', 'join'):
        assert word in str(refusal.value)


def test_a_lone_group_grows_to_three_and_then_all_may_be_named():
    group = alone()
    for name in ('c2', 'c3'):
        config = CoordinatorConfig(node_id=name, voters=('c1',), join=True)
        group.replicas[name] = Replica(config, group.site, ROBOT, MemoryStore(), Random(name),
                                       group.planner, group_id=20)
        group.replicas['c1'].operate(group.now_s, GroupAct(GroupVerb.ADD, name, 'a person'), name)
        group.run(until=lambda: name in group.replicas['c1'].raft.members.voters)
        group.run(seconds=0.2)
    assert {replica.raft.group_id for replica in group.replicas.values()} == {11}
    group.voters = ('c1', 'c2', 'c3')
    group.kill('c1')
    group.run(until=lambda: group.leader in ('c2', 'c3'))
    assert 'kept' in group.replicas[group.leader].state.live
    group.start('c1')
    group.run(until=lambda: group.replicas['c1'].raft.leader_id)


@given(st.sets(st.sampled_from(IDS), min_size=1), st.sets(st.sampled_from(IDS), min_size=1))
def test_voters_are_refused_just_where_strangers_to_a_part_of_them_would_be_a_majority(log, named):
    config = CoordinatorConfig(node_id=min(named), voters=sorted(named))
    danger = log < named and len(named - log) > len(named) / 2
    try:
        check_voters(config, Members(tuple(sorted(log))))
    except ConfigError:
        assert danger
    else:
        assert not danger


def test_an_empty_disk_founds_nothing_beside_a_group_that_is_there_and_does_once_it_is_gone():
    config = CoordinatorConfig(node_id='c2', voters=('c2',))
    group = Group(robots=1, replicas=1)
    replica = Replica(config, group.site, ROBOT, MemoryStore(), Random(1), group.planner)
    replica.found_or_join(True)
    for _ in range(100):
        group.now_s += 0.01
        replica.tick(group.now_s)
        replica.poll(group.now_s)
    assert not replica.leads and replica.raft.last_index == 0
    replica.found_or_join(False)
    group.now_s += 0.01
    replica.tick(group.now_s)
    replica.poll(group.now_s)
    assert replica.leads


def beside_a_new_group(stored, group_id, orders):
    """Return a group that c2 and c3 founded on empty disks, and the status of each member."""
    group = Group(robots=1, make_store=lambda voter: (
        stored(voter) if voter == 'c1' else MemoryStore()))
    group.kill('c1')
    group.group_ids = dict.fromkeys(group.voters, group_id)
    group.start('c2')
    group.start('c3')
    group.run(until=lambda: group.leader)
    for number in range(orders):
        group.submit(move(f'o{number}'))
        group.run(seconds=0.05)
    kept = group.stores['c1'].load()[2]
    group.start('c1')
    group.submit(move('new'))
    group.run(seconds=5.0)
    assert group.stores['c1'].load()[2] == kept
    return group, {voter: replica.group_word() for voter, replica in group.replicas.items()}


@pytest.mark.tier('commit')
@pytest.mark.parametrize('orders', [0, 100])
def test_an_old_log_beside_a_group_that_release_6f2e686_founded_is_not_counted(stored, orders):
    _, members = beside_a_new_group(stored, 12, orders)
    assert '2 of 3 voters respond' in group_lines(members)[0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('orders', [0, 100])
def test_an_old_log_beside_a_group_that_two_empty_disks_founded_is_no_voter(stored, orders):
    group, members = beside_a_new_group(stored, FOUNDED | 12, orders)
    assert 'Split brain' in why_foreign(group.replicas['c1'].raft)
    assert [row['part'] for row in group_rows(members)] == ['other group', 'voter', 'voter']
    assert group_lines(members)[0].startswith(f'{group.leader} is the leader')
    assert group_lines(members)[0].endswith('2 of 3 voters respond, 2 are needed: none may fail')
    voters = frozenset(group.voters)
    finding, = consensus(Facts(None, Picture(
        'ring', 5.0, lease=group.leases[-1], alive=voters, voters=voters, members=members)))
    assert finding.level == Level.ERROR and finding.text.startswith('c1 has the log of another')


def test_a_member_that_missed_the_naming_of_its_group_rejoins(stored):
    group = Group(robots=1, make_store=stored)
    group.group_ids = dict.fromkeys(group.voters, FOUNDED | 12)
    group.cut = {'c2'}
    for voter in group.voters:
        group.start(voter)
    group.run(until=lambda: group.replicas['c1'].raft.group_id)
    assert not group.replicas['c2'].raft.group_id
    group.cut = set()
    group.run(until=lambda: group.replicas['c2'].raft.group_id == 12)


def test_a_voter_whose_replies_do_not_reach_the_leader_is_not_counted():
    group = Group(robots=1)
    group.run(until=lambda: group.leader)
    name = next(voter for voter in group.voters if voter != group.leader)
    group.cut = {name}
    group.run(seconds=3.0)
    members = {voter: replica.group_word() for voter, replica in group.replicas.items()}
    assert '2 of 3 voters respond' in group_lines(members)[0]
    finding, = consensus(Facts(None, Picture('ring', 5.0, lease=group.leases[-1],
                                             members=members)))
    assert finding.text.startswith(f'{name} runs, but')
