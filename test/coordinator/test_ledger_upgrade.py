# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The upgrade from d0985428, which had no load ledger, against that release's code from Git."""

from random import Random

from coordinator_rig import Group, move, ring_site
from earlier_code import release_of
from mixed_releases import OldReplica
import pytest
from reason_checks import has_reason
from robot_swarm_orch.coordinator.replication import presence
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.operator_commands import AuditNote, SlotWord
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.raft import FileStore
from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.types import Order, OrderKind
import yaml

pytestmark = pytest.mark.tier('commit')


@pytest.fixture(scope='module')
def old(tmp_path_factory):
    return release_of(
        'd0985428', tmp_path_factory.mktemp('d0985428'), replica='coordinator.replica',
        presence='coordinator.replication.presence', config='config', raft='raft', site='site',
        messages='raft.messages', types='types', orders='domain.orders',
        commands='domain.operator_commands', work='domain.action_parameters',
        planning='routing.planning', robot_states='domain.robot_states')


class MixedGroup(Group):
    """Three coordinators of the earlier release with stores in files, to be upgraded."""

    def __init__(self, old, folder, **settings):
        self.old, self.folder, self.upgraded, self.presences = old, folder, set(), {}
        super().__init__(ring_site(places=6, kind='storage'), 3, **settings)
        self.run(until=lambda: self.leader and self.state.slots.places)

    @property
    def state(self):
        return self.replicas[self.leader].state

    def start(self, voter):
        old, is_new = self.old, voter in self.upgraded
        self.stores[voter] = (FileStore if is_new else old.raft.FileStore)(self.folder / voter)
        own = presence if is_new else old.presence
        self.presences[voter] = own.Presence(
            'ring', 'demo', voter, own.marked_boot_id(int(voter[1])), self.now_s)
        if is_new:
            super().start(voter)
            return
        site = old.site.load_site(yaml.safe_load(unpacked(self.site.source)))
        robot = old.config.RobotConfig()
        self.replicas[voter] = OldReplica(old.replica.Replica(
            old.config.CoordinatorConfig(node_id=voter, voters=self.voters, **self.settings),
            site, robot, self.stores[voter], Random(voter), old.planning.Planner(site, robot),
            self.placement), old)

    def kill(self, voter):
        super().kill(voter)
        del self.presences[voter]
        self.stores[voter].close()

    def upgrade(self, *voters):
        for voter in voters:
            if voter in self.replicas:
                self.kill(voter)
            self.upgraded.add(voter)
            self.start(voter)
        self.run(seconds=1.0)
        self.run(until=lambda: self.leader)

    def step(self):
        for sender, own in self.presences.items():
            word = own.word(self.now_s)
            for other in self.presences.values() if word else ():
                other.hear(self.now_s, 'demo', sender, word)
        for voter in self.upgraded:
            own = self.presences[voter]
            self.replicas[voter].note_releases(own.outdated, own.earlier, own.knows_ledger,
                                               own.knows_codes)
        super().step()

    def command(self, command):
        self.answers.clear()
        self.operate(command, 'request')
        self.run(until=lambda: self.answers)
        assert self.answers[0][1], self.answers

    def deliver(self, order_id, pick, drop, **more):
        self.submit(move(order_id, f'shelf_{pick}', f'shelf_{drop}', **more))
        self.run(until=lambda: order_id in self.state.ended)
        assert self.state.ended[order_id].state == State.DONE
        self.command(AuditNote('note', '', 'ann'))
        self.run(until=lambda: len({one.state.index for one in self.replicas.values()}) == 1)
        assert len({one.state.digest() for one in self.replicas.values()}) == 1


@pytest.mark.parametrize('leader_last', [False, True], ids=['leader_first', 'leader_last'])
def test_in_a_rolling_upgrade_all_agree_and_the_ledger_opens_after_the_last(
        old, tmp_path, leader_last):
    group = MixedGroup(old, tmp_path)
    group.command(SlotWord('shelf_0', True, 'P'))
    group.deliver('o0', 0, 1, load_id='P')
    voters = sorted(group.voters, key=lambda voter: (voter == group.leader) == leader_last)
    for number, voter in enumerate(voters, 1):
        group.submit(move(f'o{number}', f'shelf_{number}', f'shelf_{number + 1}', load_id='P'))
        group.run(until=lambda: group.state.engaged and not group.state.slots.loads)
        group.upgrade(voter)
        group.deliver(f'o{number}', number, number + 1, load_id='P')
        assert group.replicas[voter].state.ledger.is_open == (number == 3)
    assert group.state.ledger.slot_of('P') == 'shelf_4' and not group.state.ledger.differences


def test_a_new_leader_waits_for_a_member_that_is_down_and_holds_duplicates_meanwhile(
        old, tmp_path):
    group = MixedGroup(old, tmp_path)
    group.kill('c3')
    group.upgrade('c1', 'c2')
    group.deliver('first', 0, 1, load_id='P')
    group.submit(move('again', 'shelf_0', 'shelf_2', load_id='P'))
    group.start('c3')
    group.deliver('other', 3, 4)
    assert has_reason(group.state.live['again'].reason, OrderReason.LOAD_TAKEN)
    assert not group.state.ledger.is_open


def test_a_store_that_holds_a_load_twice_loses_nothing_and_asks_which_it_is(old, tmp_path):
    group = MixedGroup(old, tmp_path)
    group.deliver('first', 0, 1, load_id='P')
    group.deliver('again', 0, 2, load_id='P')
    assert group.state.slots.loads == {'shelf_1': 'P', 'shelf_2': 'P'}
    group.upgrade(*group.voters)
    group.submit(move('ship', 'shelf_2', 'shelf_3', load_id='P'))
    group.run(until=lambda: 'ship' in group.state.live and group.state.live['ship'].held_ms)
    assert has_reason(group.state.live['ship'].reason, OrderReason.LOAD_AMBIGUOUS)
    leader = group.replicas[group.leader]
    incident, = leader.plan_recovery(PlanRecovery()).incidents
    assert 'shelf_1' in incident.text and 'shelf_2' in incident.text
    answer = PlanRecovery(incident.robot, load_is='moved', load_at='shelf_2')
    group.command(answer.confirmed(leader.plan_recovery(answer).confirmation, 'ann'))
    group.deliver('ship', 2, 3, load_id='P')
    assert group.state.slots.loads == {'shelf_1': '', 'shelf_3': 'P'}


def test_a_store_with_the_urgent_order_that_crashed_its_leader_opens_and_works(old, tmp_path):
    group = MixedGroup(old, tmp_path)
    group.run(seconds=1.0)
    group.robots['r0'].silent = True
    group.run(until=lambda: group.state.robots['r0'].lost)
    group.submit(move('job', 'shelf_5', 'shelf_4'))
    group.run(until=lambda: group.state.engaged)
    group.submit(Order('come', 't', OrderKind.GO, '', 'shelf_3', priority=200, robot='r0'))
    with pytest.raises(KeyError):
        group.run(seconds=3.0)
    group.upgrade(*group.voters)
    group.deliver('job', 5, 4)
    assert list(group.state.waiting) == ['come']
