# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Gateways that share a data_dir agree on alerts, their ids, acknowledgements and history."""

from dataclasses import replace
import os
from pathlib import Path
from random import Random
import shutil

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.gateway.alerts.book import AlertBook, Condition
from robot_swarm_orch.gateway.alerts.store import AlertFiles, OBSERVED_S, read_alerts
from robot_swarm_orch.util.atomic_files import locked

STOP, DOWN, FULL = (Condition(kind, '', 'critical', kind, 'Act.') for kind in ('a', 'b', 'c'))
KINDS = 'a', 'b', 'c'


class Member:
    """The book and the files of one gateway."""

    def __init__(self, folder, now_s=0.0):
        self.files = AlertFiles(folder)
        self.book = AlertBook(read_alerts(self.files.path), now_s)

    def sync(self, now_s):
        self.book.merge(*self.files.exchange(self.book.copy(), now_s))

    def see(self, now_s, *conditions, checked=KINDS):
        self.book.update(conditions, checked, now_s)
        self.sync(now_s)

    def spans(self):
        return [(one.condition.kind, one.raised_s, one.ended_s) for one in self.book.alerts()]


@pytest.fixture
def pair(tmp_path):
    return Member(tmp_path), Member(tmp_path)


def test_one_occurrence_is_one_alert_and_ends_when_nobody_observes_it(pair):
    one, two = pair
    one.see(100.4, STOP)
    two.see(100.1, replace(STOP, since_s=100.0))
    assert one.book.alerts() == two.book.alerts() and two.spans() == [('a', 100.4, 0.0)]
    one.sync(101.0)
    assert not two.files.is_due(two.book.observed, 101.0), 'they would take turns to write'
    one.see(102.0)
    assert one.spans() == [('a', 100.4, 0.0)]
    two.see(103.0)
    two.see(104.0)
    one.see(104.5)
    assert one.spans() == two.spans() == [('a', 100.4, 104.0)]


def test_what_only_one_gateway_observes_stays_active_until_that_gateway_dies(pair):
    one, two = pair
    for now_s in range(100, 160):
        one.see(float(now_s), DOWN)
        two.see(now_s + 0.5)
        assert one.spans() == two.spans() == [('b', 100.0, 0.0)]
    two.see(160.0 + OBSERVED_S)
    assert two.spans() == [('b', 100.0, 160.0 + OBSERVED_S)]
    one.see(200.0, DOWN)  # it was only frozen
    two.see(200.5)
    assert one.spans() == two.spans() == [('b', 100.0, 0.0)]


def test_the_first_acknowledgement_and_the_last_reason_count(pair):
    for member in pair:
        member.see(100.0, STOP)
    for member, who in zip(pair, ('kim', 'lee')):
        member.book.acknowledge(member.book.alerts()[0], who, 101.0)
        member.book.give_reason(member.book.alerts()[0], f'by {who}', who)
    for member in pair * 2:
        member.sync(102.0)
    assert {(one.acknowledged_by, one.reason) for member in pair
            for one in member.book.alerts()} == {('kim', 'by lee')}


@pytest.mark.parametrize('seed', range(5))
def test_three_gateways_converge_whatever_each_sees_and_whenever_it_syncs(
        tmp_path, seed, monkeypatch):
    monkeypatch.setattr(os, 'fsync', lambda descriptor: None)
    rng, members, acknowledged = Random(seed), [Member(tmp_path) for _ in range(3)], set()
    for now_s in map(float, range(100, 300)):
        member = rng.choice(members)
        seen = rng.sample([STOP, DOWN, FULL], rng.randrange(3))
        member.book.update(seen, rng.sample(KINDS, rng.randrange(4)), now_s)
        for alert in member.book.active.values():
            if rng.random() < 0.1 and member.book.acknowledge(alert, f'user {now_s}', now_s):
                acknowledged.add((alert.condition.key, now_s))
        if rng.random() < 0.5:
            member.sync(now_s)
        assert {one.key for one in seen} <= member.book.active.keys(), 'none is ever hidden'
    for now_s in (400.0, 401.0, 402.0):
        for member in members:
            member.see(now_s)
    stored = read_alerts(tmp_path / 'alerts.json')
    assert all(member.book.alerts() == stored for member in members)
    assert stored and all(one.raised_s <= one.ended_s for one in stored)
    assert len({one.alert_id for one in stored}) == len(stored)
    assert {one.condition.key for one in stored if one.acknowledged_s} == {
        key for key, _ in acknowledged}


def test_a_history_of_an_earlier_release_stays_whole_and_of_version_1(tmp_path):
    path = Path(shutil.copy(Path(__file__).with_name('alerts_version_1.json'),
                            tmp_path / 'alerts.json'))
    before, member = read_alerts(path), Member(tmp_path)
    member.see(2e9, STOP)
    assert read_alerts(path)[:-1] == before and path.read_text().startswith('{"version": 1,')


@pytest.mark.parametrize('name', ['alerts.json', 'alerts_observed.json'])
def test_a_damaged_file_loses_nothing_that_a_running_gateway_knows(pair, tmp_path, name):
    one, two = pair
    one.see(100.0, STOP)
    (tmp_path / name).write_text('{"vers')
    one.see(110.0, STOP)
    two.see(110.5)
    assert two.spans() == [('a', 100.0, 0.0)]


@pytest.fixture
def rigs(tmp_path):
    """Return two gateways, each with a fleet of its own, so that only the directory joins them."""
    made = [GatewayRig(tmp_path, keys=(), data_dir=str(tmp_path / 'data')) for _ in range(2)]
    yield made
    for rig in made:
        rig.close()


def test_two_gateways_give_the_same_answers(rigs):
    def history(rig):
        return rig.call('GET', '/alerts?ended=true').json()
    one, two = rigs
    one.call('POST', '/emergency-stop')
    (alert,) = history(one)['alerts']
    assert two.call('POST', '/alerts/acknowledge', json={'alerts': [alert['alert_id']]}).is_success
    two.call('POST', '/emergency-stop', json={'robot': two.robots[0]})
    assert history(two) == history(one)
    assert sorted(bool(alert['acknowledged']) for alert in history(one)['alerts']) == [False, True]


def test_a_gateway_that_hangs_with_the_lock_blocks_no_other(rigs, tmp_path, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.gateway.alerts.store._LOCK_S', 0.02)
    rig, _ = rigs
    (tmp_path / 'data').mkdir()
    rig.call('POST', '/emergency-stop')
    with locked(tmp_path / 'data' / 'alerts.lock', os.O_RDWR | os.O_CREAT):
        told = rig.call('GET', '/alerts').json()
    assert told['alerts'] and not told['is_stored']
    assert rig.call('GET', '/alerts').json()['is_stored']
