# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How robots do, told to receivers at their own rate: the newest counts, and nothing is kept."""

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
from webhook_rig import is_signed, LoggedFleet, Post, Receiver, webhooks_file


@pytest.fixture
def fleet(tmp_path):
    made = LoggedFleet(tmp_path / 'log')
    yield made
    made.fold.chronicle.close()


@pytest.fixture
def wms():
    made = Receiver()
    yield made
    made.close()


def places(letters):
    """Return where the robot was by each word on it [m]."""
    return [robot['pose']['x_m'] for letter in letters if letter['type'] == 'robots'
            for robot in letter['data']['robots']]


def test_all_robots_are_told_each_period_beside_the_events(fleet, tmp_path, wms):
    post = Post(fleet, tmp_path, wms={'port': wms.port, 'telemetry_s': 0.1})
    post.until(lambda: (tmp_path / 'places' / 'wms.json').exists())
    fleet.go('a')
    post.until(lambda: len(places(wms.letters())) >= 5 and len(wms.taken) >= 8)
    assert fleet.wanted == 1
    post.close()
    assert fleet.wanted == 0
    assert all(is_signed(headers, body) for headers, body in wms.taken)
    told = places(wms.letters())
    assert told == [1.0 + number for number in range(len(told))]
    robot, = next(letter for letter in wms.letters() if letter['type'] == 'robots')['data'][
        'robots']
    assert (robot['robot'], robot['mode'], robot['battery']) == ('r0', 'automatic', 0.5)


def test_a_receiver_that_is_slow_misses_what_was_meanwhile(fleet, tmp_path, wms):
    post = Post(fleet, tmp_path, wms={'port': wms.port, 'telemetry_s': 0.1})
    post.until(lambda: places(wms.letters()))
    go_on = wms.hold()
    tried = len(wms.tried)
    post.until(lambda: len(wms.tried) > tried)
    asked_m = fleet.way_m
    post.run(_pass(0.5))
    assert fleet.way_m == asked_m  # nothing is made up for it, or kept
    go_on()
    post.until(lambda: post.counts.get('gateway_telemetry_dropped', 0) >= 4)
    post.until(lambda: places(wms.letters())[-1] > asked_m)
    post.close()


async def _pass(for_s):
    import asyncio
    await asyncio.sleep(for_s)


def test_a_receiver_that_is_away_is_told_again_once_it_is_back(fleet, tmp_path, wms):
    wms.close()
    post = Post(fleet, tmp_path, wms={'port': wms.port, 'telemetry_s': 0.1})
    post.until(lambda: fleet.way_m > 3.0)  # the fourth is made when three have failed
    assert post.counts['gateway_telemetry_dropped'] >= 3
    assert 'refused' in post.couriers.trouble
    back = Receiver(wms.port)
    try:
        post.until(lambda: places(back.letters()))
    finally:
        post.close()
        back.close()
    assert places(back.letters())[0] > 3.0


@pytest.mark.parametrize(('given', 'words'), [
    ({'telemetry_s': 0}, 'telemetry_s 0 must be 0.1 to 3600'),
    ({'url': 'otlp://127.0.0.1', 'secret': None, 'telemetry_s': 1}, 'only to event receivers')])
def test_a_rate_that_cannot_be_is_refused(tmp_path, given, words):
    with pytest.raises(ConfigError, match=words):
        load_receivers(webhooks_file(tmp_path, wms=given))
