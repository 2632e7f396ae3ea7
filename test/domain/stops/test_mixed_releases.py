# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stops in a fleet of mixed releases, against the code of those releases from Git."""

from dataclasses import replace
from types import SimpleNamespace

from earlier_code import release_of
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.coordinator.fleet_stops import FleetStops  # noqa: E402
from robot_swarm_orch.domain.stops.overview import naming, StopOverview  # noqa: E402
from robot_swarm_orch.domain.stops.relay import relayed, StopState  # noqa: E402
from robot_swarm_orch.domain.stops.stop_latch import StopLatch  # noqa: E402
from robot_swarm_orch.edge.journal import FileJournal, MemoryJournal  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402

NOW_NS = 1_800_000_000 * 10 ** 9
WIRE = Wire('hall')
PANEL = EmergencyStop('panel', 1, True, 'drill', is_fleet=True, sent_ns=NOW_NS)
RELEASE = EmergencyStop('admin', NOW_NS, False, is_fleet=True)


@pytest.fixture(scope='module', params=[('cb304bb', 'nodes.wire'),
                                        ('6f2e686', 'nodes.messages.wire')], ids=lambda p: p[0])
def first(request, tmp_path_factory):
    commit, wire = request.param
    return release_of(commit, tmp_path_factory.mktemp(commit), wire=wire, latch='edge.stop_latch')


@pytest.fixture(scope='module')
def second(tmp_path_factory):
    return release_of('eb45212d', tmp_path_factory.mktemp('eb45212d'), latch='stops.stop_latch',
                      journal='edge.journal', types='types', overview='stops.overview')


def deliver(latch, wire, act):
    """Let a robot read the message of an act; return who holds it afterwards."""
    read = wire.hear(wire.read_stop, WIRE.write_stop(act))
    if read is not None:
        latch.hear(replace(read, is_fleet=act.is_fleet, sent_ns=act.sent_ns)
                   if wire is WIRE else read)
    latch.keep(MemoryJournal(), 0.0)
    return latch.by


@pytest.mark.tier('commit')
def test_a_fleet_release_leaves_the_own_stop_of_a_robot_on_release_0_1(first):
    old, new = (first.latch.StopLatch(), first.wire.Wire('hall')), (StopLatch(), WIRE)
    deliver(*old, EmergencyStop('technician', 7, True, 'repair'))
    assert deliver(*old, PANEL) and deliver(*new, PANEL)
    overview = StopOverview()
    overview.receive(StopState(('new',), new[0].stops), 1.0)
    for robot in ('old', 'new'):
        overview.receive_report(SimpleNamespace(robot=robot, emergency_stop=True), 1.0)
    release = overview.for_all_releases(naming(RELEASE, overview.held(1.0), ''))
    assert deliver(*old, release) and not deliver(*new, release)
    assert overview.older_robots() == ['old']
    assert not deliver(*old, overview.for_all_releases(replace(RELEASE, is_fleet=False, ends=())))


def test_without_such_robots_a_release_keeps_the_seq_that_all_releases_accept():
    assert StopOverview().for_all_releases(replace(RELEASE, ends=())).seq == RELEASE.seq


@pytest.mark.parametrize('by_coordinator', [False, True])
def test_a_release_ends_a_stop_that_the_last_release_knows_by_another_id(second, by_coordinator):
    old, coordinator = second.latch.StopLatch(), FleetStops('c1', None, tuple)
    old.hear(PANEL)
    coordinator.receive(PANEL)
    overview, state = StopOverview(), StopState(('old',), old.stops)
    overview.receive(state, 1.0)
    overview.receive(coordinator.due(1.0), 1.0)
    assert len(overview.held(1.0)) == 1
    acts = [naming(RELEASE, overview.held(1.0), '')]
    if by_coordinator:
        coordinator.receive(acts[0])
        coordinator.latch.keep(MemoryJournal(), 1.0)
        coordinator.receive_state(WIRE.read_stop_state(WIRE.write_stop_state(state)), 2.0)
        acts = relayed(coordinator.due(2.0))
    for act in acts if by_coordinator else map(overview.for_all_releases, acts):
        old.hear(act)
    old.keep(MemoryJournal(), 2.0)
    assert not old.by


def test_a_client_of_the_last_release_releases_a_restarted_panel(second):
    new, overview = StopLatch(), second.overview.StopOverview()
    for sent_ns in (NOW_NS, NOW_NS, NOW_NS - 10 ** 11):
        new.hear(replace(PANEL, sent_ns=sent_ns))
        overview.receive(StopState(('new',), new.stops), 1.0)
        assert new.by
        assert not deliver(new, WIRE, second.overview.naming(RELEASE, overview.held(1.0), ''))


def test_a_stop_in_a_journal_of_the_last_release_holds_until_it_is_released(second, tmp_path):
    old, journal = second.latch.StopLatch(), second.journal.FileJournal(tmp_path / 'r1.journal')
    old.hear(PANEL)
    old.keep(journal, 0.0)
    journal.close()
    journal = FileJournal(tmp_path / 'r1.journal')
    new, overview = StopLatch(journal.load().latch), StopOverview()
    journal.close()
    assert new.by == 'panel (drill)'
    overview.receive(StopState(('r1',), new.stops), 1.0)
    assert not deliver(new, WIRE, naming(RELEASE, overview.held(1.0), ''))
