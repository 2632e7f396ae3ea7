# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Stops in a fleet in virtual time: relay, retention, leases, and stops of older journals."""

from dataclasses import replace

import pytest
from robot_swarm_orch.domain.stops.overview import StopOverview
from robot_swarm_orch.domain.stops.relay import PERIOD_S, relayed, StopAnnouncer, StopState
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.domain.stops.stop_set import stop_id, StopSet
from robot_swarm_orch.edge.journal import FileJournal, Latch
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.verification.profiles import FaultOptions
from robot_swarm_orch.sim.verification.trial import run_trial, Trial
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import EmergencyStop, Reason

SITE = load_site({'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6}})
STOP = EmergencyStop('panel', 1, True, 'drill', is_fleet=True, sent_ns=1)
RELEASE = EmergencyStop('admin', 1, False, ends=(stop_id(STOP),), is_fleet=True)


@pytest.fixture
def cluster():
    made = SimFleet(SITE, 3, seed=8)
    made.run(20.0, until=lambda: abs(made.world.v).min() > 0.3)
    yield made
    assert made.judges.violations() == []


def stopped(cluster):
    return [name for name, robot in cluster.robots.items() if robot.agent and robot.agent.latch.by]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('receiver, has_leader', [('r002', True), ('r002', False), ('c3', True)])
def test_a_stop_that_reaches_one_receiver_stops_all_robots(cluster, receiver, has_leader):
    for name in () if has_leader else list(cluster.replicas):
        cluster.kill_replica(name)
    cluster.stops.publish(cluster.now_s, STOP, receivers=[receiver])
    cluster.run(0.25)
    assert stopped(cluster) == list(cluster.robots)


@pytest.mark.tier('commit')
def test_coordinators_keep_a_stop_across_a_restart_for_robots_that_were_off(cluster):
    for name in cluster.robots:
        cluster.kill_robot(name)
    cluster.stops.publish(cluster.now_s, STOP, receivers=['c1'])
    cluster.run(3.0)
    for name in list(cluster.replicas):
        cluster.kill_replica(name)
        cluster.start_replica(name)
    cluster.restart_robot('r001')
    cluster.run(8.0, until=lambda: abs(cluster.world.v).max() > 0.0)
    assert stopped(cluster) == ['r001'] and abs(cluster.world.v).max() == 0.0


@pytest.mark.tier('commit')
def test_a_robot_that_never_receives_the_stop_gets_no_lease(cluster):
    cluster.robots['r001'].agent.latch.hear = lambda act: False
    cluster.stops.publish(cluster.now_s, STOP)
    cluster.run(4.0)
    assert cluster.robots['r001'].agent.safety.reason == Reason.LEASE
    assert abs(cluster.world.v).max() == 0.0


@pytest.mark.tier('commit')
def test_a_robot_that_was_off_during_the_release_neither_stays_stopped_nor_stops_others(cluster):
    cluster.stops.publish(cluster.now_s, STOP)
    cluster.run(1.0)
    cluster.kill_robot('r001')
    cluster.stops.publish(cluster.now_s, RELEASE)
    cluster.run(1.0)
    cluster.restart_robot('r001')
    assert stopped(cluster) == ['r001']
    cluster.run(1.0, until=lambda: len(stopped(cluster)) > 1)
    assert stopped(cluster) == []


@pytest.mark.tier('commit')
@pytest.mark.parametrize('first_s, again_s', [(-60, -36), (0, -86_400), (-60, -60)])
def test_a_restarted_panel_stops_the_fleet_whatever_its_clock_shows(cluster, first_s, again_s):
    def at(offset_s):
        return (1_800_000_000 + offset_s) * 10 ** 9
    first = replace(STOP, sent_ns=at(first_s))
    cluster.stops.publish(cluster.now_s, first)
    cluster.run(0.5)
    release = replace(RELEASE, ends=(stop_id(first),), sent_ns=at(3))
    cluster.stops.publish(cluster.now_s, release)
    cluster.run(0.5)
    assert stopped(cluster) == []
    cluster.stops.publish(cluster.now_s, replace(STOP, sent_ns=at(again_s)), receivers=['r002'])
    cluster.run(0.5)
    cluster.stops.publish(cluster.now_s, release)
    cluster.run(2.0)
    assert stopped(cluster) == list(cluster.robots) and abs(cluster.world.v).max() == 0.0


@pytest.mark.tier('commit')
def test_the_stop_of_one_robot_is_not_relayed(cluster):
    cluster.stops.publish(cluster.now_s, STOP, 'r002')
    cluster.run(3.0)
    assert stopped(cluster) == ['r002']


def test_a_robot_cannot_relay_a_release():
    assert relayed(StopState(('r1',), (), ended=RELEASE.ends)) == ()


def test_a_pressed_button_does_not_flood_the_network():
    announcer, ticks = StopAnnouncer(), 600
    sent = [announcer.due(0.1 * tick, {'r1': (replace(STOP, seq=tick),)}) for tick in range(ticks)]
    assert sent[0] and sum(map(len, sent)) < ticks / 3
    other = replace(STOP, source='gateway')
    assert announcer.due(0.1 * ticks, {'r1': (STOP, other)}), 'a new stop does not wait'
    quiet = [announcer.due(100.0 + 0.1 * tick, {}) for tick in range(100)]
    assert quiet[0] == [StopState(('r1',), ())] and not any(quiet[3:])


def test_a_robot_that_is_stopped_for_another_reason_does_not_confirm_a_stop(cluster):
    overview, own = StopOverview(), replace(STOP, is_fleet=False)
    report = replace(cluster.robots['r001'].report, emergency_stop=True)
    overview.receive(StopState(('r001',), (STOP,)), 1.0)
    overview.receive_report(report, 1.0)
    assert overview.confirms('r001', own, report, 0.5, 1.0) is False
    overview.receive(StopState(('r001',), (STOP, own)), 1.1)
    assert overview.confirms('r001', own, report, 0.5, 1.1)


def test_a_stop_beyond_the_limit_is_confirmed():
    latch, overview = StopLatch(), StopOverview()
    for number in range(1, 100):
        act = replace(STOP, reason=f'reason {number}', sent_ns=number)
        latch.hear(act)
        overview.receive(StopState(('r001',), latch.stops), 1.0)
        assert overview.confirms('r001', act, None, 0.5, 1.0)


def test_a_robot_of_an_older_release_confirms_by_its_reports_alone(cluster):
    overview = StopOverview()
    report = replace(cluster.robots['r001'].report, emergency_stop=True)
    overview.receive_report(report, 1.0)
    assert not overview.confirms('r001', STOP, report, 0.5, 1.0)
    assert overview.confirms('r001', STOP, report, 0.5, 1.0 + 2.0 * PERIOD_S)
    assert not overview.confirms('r001', RELEASE, report, 0.5, 9.0)
    assert overview.confirms('r001', RELEASE, replace(report, emergency_stop=False), 0.5, 9.0)


# What FileJournal of 6f2e686 wrote for: stop 1 and release 2 by `hall`, stop 7 by `panel`.
FORMAT_1 = bytes.fromhex(
    '737761726d2d6a6f75726e616c2d310a10000000aea846b89304a468616c6c9192a468616c6c91010d000000'
    'd678e4ef9304a09192a468616c6c92010221000000831499ea9304ab70616e656c20286f696c299292a46861'
    '6c6c92010292a570616e656c9107')


def test_a_stop_in_a_journal_of_format_1_becomes_the_robots_own(tmp_path):
    (tmp_path / 'r1.journal').write_bytes(FORMAT_1)
    journal = FileJournal(tmp_path / 'r1.journal')
    assert journal.load().latch == Latch('panel (oil)', (('hall', (1, 2)), ('panel', (7,))))
    latch = StopLatch(journal.load().latch)
    assert not latch.hear(EmergencyStop('hall', 1, True, is_fleet=True, is_replayed=True))
    latch.hear(EmergencyStop('admin', 1, False, is_fleet=True))
    assert StopLatch(journal.load().latch).hear(EmergencyStop('hall', 1, True, sent_ns=5))
    latch.keep(journal, 0.0)
    journal.close()
    journal = FileJournal(tmp_path / 'r1.journal')
    latch = StopLatch(journal.load().latch)
    assert latch.by.startswith('panel (oil)')
    latch.hear(EmergencyStop('admin', 2, False, ends=tuple(map(stop_id, latch.stops))))
    latch.keep(journal, 0.0)
    assert latch.by == '' == StopLatch(journal.load().latch).by


@pytest.mark.tier('commit')
def test_swarm_verify_stops_and_releases_a_fleet_under_faults():
    outcome = run_trial(Trial(1, 4, FaultOptions(profile='stops', phase_s=(12.0, 12.0))))
    assert outcome.violations == [] and outcome.stop_acts > 3 and outcome.orders_done > 0


@pytest.mark.tier('commit')
def test_swarm_verify_finds_a_robot_that_ignores_a_restarted_panel(monkeypatch):
    apply = StopSet.apply
    monkeypatch.setattr(StopSet, 'apply', lambda stops, act: apply(stops, replace(
        act, seq=0, sent_ns=1, is_replayed=True) if act.source.startswith('panel ') else act))
    outcome = run_trial(Trial(7, 4, FaultOptions(profile='stops', phase_s=(30.0, 30.0))))
    assert any('without a release' in str(found) for found in outcome.violations)
