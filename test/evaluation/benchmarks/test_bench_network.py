# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The network laboratory: its channel, plans and verdicts, and a small fleet in namespaces."""

import json
import subprocess
import sys

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import NetworkOptions
from robot_swarm_orch.evaluation.benchmarks.network.loads import not_moved_once
from robot_swarm_orch.evaluation.benchmarks.network.plan import (
    area_m2, LOSSY, trials_of, write_site)
from robot_swarm_orch.evaluation.benchmarks.network.report import judge, why_not
from robot_swarm_orch.evaluation.benchmarks.network.wifi import Channel, Conditions, QUEUE_S, WIRED
from robot_swarm_orch.evaluation.demo.truth import Truth

MACS = {WIRED: b'\2wired', 'a': b'\2aaaaa', 'b': b'\2bbbbb', 'all': b'\xff' * 6}


def send(channel, source, target, now_s=0.0):
    """Return when a frame arrives at each port."""
    return {port: at_s for at_s, port in channel.route(now_s, source, MACS[target] + MACS[source])}


def channel_with(**conditions):
    channel = Channel('ab', 1)
    for port in (WIRED, 'a', 'b'):
        send(channel, port, 'all')
    channel.conditions = Conditions(**conditions)
    return channel


def test_frames_between_robots_cross_the_channel_twice():
    channel = channel_with(delay_s=1.0)
    assert send(channel, WIRED, 'a') == {'a': 1.0}
    assert send(channel, 'a', 'b') == {'b': 2.0}
    assert send(channel, 'a', 'all') == {WIRED: 1.0, 'b': 2.0}


def test_an_unreachable_robot_neither_sends_nor_receives():
    channel = channel_with()
    channel.unreachable = {'a'}
    assert not send(channel, 'a', 'all')
    assert send(channel, WIRED, 'all').keys() == {'b'}


@pytest.mark.parametrize('way', [('a', WIRED), (WIRED, 'a')])
def test_loss_and_jitter_apply_in_each_direction(way):
    channel = channel_with(loss=0.1, jitter_s=0.05)
    delays_s = [at_s for _ in range(2000) for at_s in send(channel, *way).values()]
    assert len(delays_s) == pytest.approx(1800, abs=40)
    assert (min(delays_s), max(delays_s)) == pytest.approx((0.0, 0.05), abs=0.001)


def test_robots_share_the_packet_rate():
    channel = channel_with(packets_per_s=100)
    passed = sum(len(send(channel, robot, WIRED, step / 100))
                 for step in range(1000) for robot in 'ab')
    assert passed == pytest.approx(100 * (10 + QUEUE_S), abs=2)


def test_robots_roam_at_different_times():
    channel = channel_with(roam_gap_s=1.0, roam_every_s=10.0)
    first, second = ({step for step in range(100) if not send(channel, WIRED, robot, step / 10)}
                     for robot in 'ab')
    assert len(first) == len(second) == 10 and first != second


@pytest.mark.tier('commit')
def test_sites_have_the_density_of_the_demo(tmp_path):
    small, demo = (area_m2(write_site(size, tmp_path / 'site.yaml')) / size for size in (25, 100))
    assert small == pytest.approx(demo, rel=0.1)


@pytest.mark.parametrize('options, message', [
    ({'scenarios': ['trafic']}, 'traffic'), ({'scenarios': ['outage:soon']}, 'outage:30'),
    ({'scenarios': ['late'], 'real': 0}, '--real 1'), ({'against': 'nothing'}, 'commit nothing')])
def test_wrong_options_are_rejected_before_anything_starts(tmp_path, options, message):
    with pytest.raises(ConfigError, match=message):
        trials_of(NetworkOptions(**options), tmp_path)


@pytest.mark.parametrize('steps, is_right', [
    ('pick a, drop z', True), ('pick a, drop a, pick a, drop m, pick m, drop z', True),
    ('pick a, drop m', False), ('pick a, pick a, drop z', False),
    ('pick a, drop z, drop z', False), ('pick a, drop m, pick a, drop z', False),
    ('pick a, drop z, pick z, drop z', False)])
def test_a_load_may_be_handed_over_but_must_make_one_journey(steps, is_right):
    truth = Truth()
    for kind, place in map(str.split, steps.split(',')):
        for event in (f'{kind}_started', kind):
            truth.add({'t': 0, 'event': event, 'order': 'o', 'place': place})
    assert (not not_moved_once(truth, {'o': 'z'}, ['o'])) == is_right


def test_the_verdict_names_every_missed_limit(tmp_path):
    trials = trials_of(NetworkOptions(('traffic', 'outage', 'loss')), tmp_path)
    assert (trials[-1].conditions, trials[-1].signed) == (LOSSY, True)
    rates = {f'{robot}_{unit}_per_s': 30 for robot in ('mean', 'worst')
             for unit in ('kB', 'packets')}
    assert judge(trials, {
        'relays-25': {'traffic': rates, 'outage': {'works_after_s': None, 'elections': 0}},
        'relays-100': {'traffic': {**rates, 'worst_kB_per_s': 45}},
        'relays-25-clean': {'loss': {'orders_done': 100}},
        'relays-25-lossy': {'loss': {'orders_done': 94}},
        'relays-100-clean': {'failure': 'no leader'},
        'relays-100-lossy': {'loss': {'orders_done': 94}}})['broken'] == [
        'relays-25 outage.works_after_s: not reached, must be at most 10',
        'relays-100 traffic.worst_kB_per_s: 45, must be at most 40',
        'relays-100 growth.worst_bytes: 1.5, must be at most 1.3',
        'relays-25-lossy against_clean.orders: 0.94, must be at least 0.95',
        'relays-100-clean: no leader',
        'relays-100-lossy against_clean.orders: not reached, must be at least 0.95']


@pytest.mark.tier('rotation')
@pytest.mark.dds
@pytest.mark.real_time
def test_a_small_fleet_survives_an_outage_and_a_changed_interface(tmp_path):
    """Times, elections and lease stops depend on the machine's load, so they are not judged."""
    if reason := why_not():
        pytest.skip(f'this machine gives no network namespaces: {reason}')
    done = subprocess.run(
        [sys.executable, '-m', 'robot_swarm_orch.cli', 'bench', 'network', 'traffic:5', 'outage:4',
         'interface:2', '--robots', '4', '--real', '1', '--signed', '--loss', '0.02', '--jitter',
         '0.01', '--warm-up', '2', '--json', '--out', str(tmp_path)],
        capture_output=True, text=True, timeout=600)
    assert done.stdout, done.stderr
    fleet = json.loads(done.stdout)['fleets']['relays-4']
    assert 'failure' not in fleet, done.stderr
    assert all(0 < fleet['traffic'][f'{kind}_kB_per_s'] < 40 for kind in ('real', 'stand_in'))
    assert fleet['outage']['victims_stopped'] == 4
    assert fleet['outage']['works_after_s'] and fleet['interface']['works_after_s']
    assert fleet['interface']['stops_lost'] == 0
    audit = fleet['audit']
    assert audit['orders_accepted'] >= 4
    assert audit['orders_lost'] == audit['orders_not_once'] == audit['nodes_held_twice'] == 0
    assert (tmp_path / 'traffic.png').stat().st_size
