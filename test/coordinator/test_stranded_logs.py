# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Logs in which earlier releases stranded a load open whole, and a diverged group is repaired.

Those releases wrote the data; `test/coordinator/stored/make_stranded.py` describes each scenario.
"""

from contextlib import closing
import json
from pathlib import Path
import shutil
import sqlite3

from coordinator_rig import Group, HoppingRobot, move
import pytest
from reason_checks import has_reason
from robot_swarm_orch import cli
from robot_swarm_orch.cli.administer.backup import read_copy, restore
from robot_swarm_orch.cli.administer.repair import repair
from robot_swarm_orch.coordinator.event_log import chronicle_file
from robot_swarm_orch.coordinator.replication.presence import marked_boot_id, Presence
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import Diverged, FleetState
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.raft import FileStore, NORMAL, StoreLocked
from robot_swarm_orch.types import AuditNote, CommandKind, OrderState, Stranding
from robot_swarm_orch.util.codec import pack, unpack
from snapshot_twin import apply_with_twin

pytestmark = pytest.mark.tier('commit')

STORED = Path(__file__).parents[1] / 'coordinator' / 'stored' / 'stranded.tar.xz'
VOTERS = ('c1', 'c2', 'c3')
EARLIER = frozenset({'c3'})


@pytest.fixture
def stored(tmp_path):
    """Return the folder with a folder for each release, and in it one for each scenario."""
    shutil.unpack_archive(STORED, tmp_path)
    return tmp_path


def log_of(folder, voter):
    return read_copy(folder / f'coordinator_{voter}')[1]


def started(folder, earlier=frozenset()):
    """Return a group that runs on stored logs, with robots that have restarted where they were."""
    group = Group(make_store=lambda voter: FileStore(folder / f'coordinator_{voter}'))
    keeper = log_of(folder, 'c1').replay().keeper
    group.robots = {name: HoppingRobot(name, keeper.nodes_of(number)[0], group.site, group.planner,
                                       70 + number) for number, name in enumerate(keeper.names)}
    for replica in group.replicas.values():
        replica.note_releases(frozenset(), earlier)
    group.run(until=lambda: group.leader)
    return group


def states(group, order_id):
    return {State(replica.state.order(order_id).state) for replica in group.replicas.values()}


def picks(group):
    return sorted(order_id for robot in group.robots.values()
                  for kind, order_id, _ in robot.actions if kind == CommandKind.PICK)


def assert_agreement(group):
    """Run past the next comparison of digests, and compare them without any allowance."""
    state = group.replicas[group.leader].state
    goal = (state.index // 256 + 1) * 256
    while state.index < goal:
        group.operate(AuditNote('note', '', 'anna'), 'note')
        group.run(seconds=0.02)
    group.run(seconds=1.2)
    assert len({replica.state.digests[goal] for replica in group.replicas.values()}) == 1


def test_the_leaders_logs_replay_to_the_state_that_it_had(stored, monkeypatch):
    monkeypatch.setattr(FleetState, 'apply', apply_with_twin)
    files = sorted(stored.glob('*/*/leader.json'))
    assert len(files) == 11
    for path in files:
        leader = json.loads(path.read_text())
        state = log_of(path.parent, leader['leader']).replay(leader['index'])
        assert state.digest().hex() == leader['digest'], path
        assert {one: state.order(one).state for one in leader['orders']} == leader['orders']


@pytest.mark.parametrize('scenario, end, picked', [
    ('rescue_under_way', State.DONE, ['a.r1', 'b']), ('rescue_done', State.DONE, ['b']),
    ('rescue_stranded', State.DONE, ['a.r2', 'b']), ('rescue_cancelled', State.CANCELLED, []),
    ('all_restarted', State.CANCELLED, []), ('dependent_executed', State.DONE, [])])
def test_after_the_upgrade_the_dependent_order_follows_the_rescue(stored, scenario, end, picked):
    group = started(stored / 'eb45212d' / scenario)
    group.run(until=lambda: states(group, 'b') == {end})
    assert_agreement(group)
    assert picks(group) == picked
    assert not any(replica.state.live for replica in group.replicas.values())


def test_an_order_submitted_after_a_stranded_one_waits_for_its_rescue(stored):
    group = started(stored / 'eb45212d' / 'rescue_stranded')
    group.submit(move('late', after=('a',)))
    group.run(until=lambda: group.status('late'))
    assert has_reason(group.status('late').reason, OrderReason.AFTER_RUNNING, order='a.r2')
    group.run(until=lambda: group.status('late').state == OrderState.DONE)


def events_in(group):
    return [event for entry in group.stores[group.leader].load()[2] if entry.kind == NORMAL
            for event in unpack(entry.data).events]


@pytest.mark.parametrize('scenario, meanwhile, end', [
    ('rescue_under_way', State.DONE, State.DONE),
    ('rescue_cancelled', State.WAITING, State.CANCELLED)])
def test_the_repair_waits_for_the_last_coordinator_and_no_order_begins_too_soon(
        stored, scenario, meanwhile, end):
    group = started(stored / 'eb45212d' / scenario, EARLIER)
    group.run(seconds=3.0)
    group.run(until=lambda: states(group, 'b') == {meanwhile})
    assert events.DependenciesRepaired() not in events_in(group)
    group.replicas[group.leader].note_releases(frozenset(), frozenset())
    group.run(until=lambda: states(group, 'b') == {end})


def test_earlier_releases_get_no_digest_that_could_make_them_exit(stored):
    group = started(stored / 'eb45212d' / 'rescue_cancelled', EARLIER)
    assert_agreement(group)
    assert [event.index for event in events_in(group)
            if isinstance(event, events.StateDigest)] == [256]  # that of the earlier release


@pytest.mark.parametrize('more, orders, why_not', [
    ({}, (), ''), ({}, (move('b', after=('a',)),), 'the orders that depend on order a'),
    ({'work': Work(drop_parameters=(('height_m', 2.4),))}, (), 'the parameters of order a')])
def test_while_releases_are_mixed_a_load_is_stranded_only_if_nothing_is_lost(
        more, orders, why_not):
    group = Group()
    for replica in group.replicas.values():
        replica.note_releases(frozenset(), EARLIER)
    group.run(until=lambda: group.leader)
    for order in (move('a', drop='shelf_3', **more), *orders):
        group.submit(order)
    group.run(until=lambda: group.status('a') and group.status('a').state == OrderState.CARRYING)
    group.operate(Stranding(group.status('a').robot, 'shelf_1'), 'strand')
    group.run(until=lambda: group.answers)
    (_, is_done, reason), = group.answers
    assert is_done == (not why_not) and why_not in reason and ('c3' in reason) != is_done
    assert [event.rules for event in events_in(group) if isinstance(event, events.LoadStranded)
            ] == [events.EARLIER_RULES] * is_done


def test_events_of_earlier_rules_have_the_bytes_of_earlier_releases(stored):
    found = [(event, entry.data) for entry in log_of(stored / 'cb304bb/fields_lost', 'c1').entries
             if entry.kind == NORMAL for event in unpack(entry.data).events
             if hasattr(event, 'rules')]
    assert [(event.rules, pack(event) in data) for event, data in found] == [
        (events.EARLIER_RULES, True)] * 2
    assert unpack(pack(events.LoadStranded('r0', 's0'))).rules == events.RULES


def test_the_presence_of_a_coordinator_tells_which_rules_it_knows():
    own = Presence('site', 'demo', 'c1', marked_boot_id(1), 0.0)
    for boot_id, earlier in ((0x200200 << 38 | 12345, {'c2'}), (marked_boot_id(2), set())):
        own.hear(1.0, 'demo', 'c2', Presence('site', 'demo', 'c2', boot_id, 0.0).word(1.0))
        assert own.earlier == earlier and not own.outdated


# Repair

def files_of(folder):
    return {path: path.read_bytes() for path in folder.rglob('*') if path.is_file()}


@pytest.mark.parametrize('release', ('6f2e686', 'eb45212d'))
def test_a_diverged_group_names_the_command_that_brings_it_back(stored, release, capsys):
    folder = stored / release / 'diverged'
    before = {voter: log_of(folder, voter) for voter in VOTERS}
    with pytest.raises(Diverged, match='`swarm coordinators repair DATA_DIR --from COPY`'):
        before['c2'].replay()
    assert cli.main(['coordinators', 'repair', str(folder)]) == 0
    assert capsys.readouterr().out.count('repaired with the state of') == 2
    for voter, log in before.items():
        after = log_of(folder, voter)
        assert (after.hard_state, after.entries) == (log.hard_state, log.entries)
    group = started(folder)
    group.submit(move('d'))
    group.run(until=lambda: group.status('d') and group.status('d').state == OrderState.DONE)
    assert_agreement(group)
    assert picks(group) == ['d']
    assert (states(group, 'b'), states(group, 'c')) == ({State.CANCELLED}, {State.DONE})


def snapshot_at(folder, voter, index):
    """Let a stored coordinator have taken a later snapshot."""
    log = log_of(folder, voter)
    with closing(FileStore(folder / f'coordinator_{voter}')) as store:
        store.save(None, (), type(log.snapshot)(
            index, log.term_at(index), log.replay(index).snapshot(), log.snapshot.members))


@pytest.mark.parametrize('index', (100, 256, 257))
def test_a_source_with_a_later_snapshot_repairs_too_and_is_only_read(stored, index):
    folder = stored / 'eb45212d' / 'diverged'
    snapshot_at(folder, 'c1', index)
    source = files_of(folder / 'coordinator_c1')
    repair(str(folder / 'coordinator_c2'), str(folder / 'coordinator_c1'))
    assert files_of(folder / 'coordinator_c1') == source
    assert log_of(folder, 'c2').replay(257).digest() == log_of(folder, 'c1').replay(257).digest()
    repaired = files_of(folder)
    repair(str(folder / 'coordinator_c2'), str(folder / 'coordinator_c1'))
    assert files_of(folder) == repaired


def test_the_event_log_is_replaced_and_the_previous_files_are_kept(stored):
    folder = stored / 'eb45212d' / 'diverged'
    for number, voter in enumerate(VOTERS):
        with closing(chronicle_file.open_to_write(
                folder / f'coordinator_{voter}' / chronicle_file.NAME)) as database:
            database.execute('INSERT INTO gap VALUES (?, 0)', (number,))
    repair(str(folder))
    own = folder / 'coordinator_c2'
    for path, mark in ((own, 0), (own / 'before-repair-1', 1)):
        with closing(sqlite3.connect(path / chronicle_file.NAME)) as database:
            assert database.execute('SELECT first FROM gap').fetchall() == [(mark,)]
    assert read_copy(own / 'before-repair-1')[1].has_diverged()


def test_a_source_that_does_not_help_is_rejected_and_nothing_changes(stored):
    folder = stored / 'eb45212d' / 'diverged'
    log, own = log_of(folder, 'c1'), folder / 'coordinator_c3'
    for name, identity, entries in (('old', 'ring/demo/c1', log.entries[:1]),
                                    ('foreign', 'ring/other/c1', log.entries)):
        with closing(FileStore(stored / name, identity)) as store:
            store.save(log.hard_state, entries, log.snapshot)
    before = log_of(folder, 'c3')
    for source, why in ((folder / 'coordinator_c2', 'it has diverged too'),
                        (stored / 'old', 'a newer copy is needed'),
                        (stored / 'foreign', 'not of cluster ring/demo'),
                        (stored / 'none', 'none does not exist'),
                        (stored, 'not a copy of a data_dir'), (own, 'Pass --from')):
        with pytest.raises(ConfigError, match=why):
            repair(str(own), str(source))
    with closing(FileStore(own)), pytest.raises(StoreLocked):
        repair(str(own), str(folder))
    assert log_of(folder, 'c3') == before and not list(own.glob('before-repair-*'))


def test_without_a_healthy_coordinator_a_diverged_one_can_still_be_restored(stored, capsys):
    folder = stored / 'eb45212d' / 'diverged'
    for name, source, warns in (('one', folder / 'coordinator_c2', True), ('all', folder, False)):
        assert restore(str(source), str(stored / name), 'ring', 'anew', 'c1', VOTERS) == 0
        assert ('had diverged' in capsys.readouterr().out) == warns
