# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Bulk work pauses while a stop is served, in short steps, and is never starved."""

import asyncio
import json

from gateway_rig import GatewayRig
from pydantic import TypeAdapter
import pytest
from robot_swarm_orch.evaluation.benchmarks.services import costly_inputs as costly
from robot_swarm_orch.gateway.middleware.large_bodies import validated
from robot_swarm_orch.gateway.middleware.strict_json import parse
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import GivenSlots
from robot_swarm_orch.gateway.schemas.order_requests import OneOrMany
from robot_swarm_orch.operations.bringup.site_worker_protocol import line_of
from robot_swarm_orch.util.precedence import BULK_S, PERIOD_S, POLL_S, PRECEDENCE, Precedence
from virtual_fleet import SITE


class Clock:
    """Time that passes only in `sleep`; it starts just after the share of bulk work."""

    def __init__(self):
        """Make a Precedence that follows it."""
        self.now_s = self.began_s = BULK_S + 0.001
        self.precedence = Precedence(lambda: self.now_s, self._sleep)

    def _sleep(self, for_s):
        self.now_s += for_s


@pytest.fixture
def pauses(monkeypatch):
    """Return a list that grows whenever work offers to pause."""
    offers = []
    monkeypatch.setattr(PRECEDENCE, 'give_way', lambda: offers.append(None))
    return offers


@pytest.fixture
def rig(tmp_path):
    """Return a gateway over a fleet."""
    made = GatewayRig(tmp_path, keys=(), local_role='admin')
    yield made
    made.close()


def test_a_bulk_thread_pauses_until_a_claim_ends():
    clock = Clock()
    clock.precedence.mark_bulk_thread()
    clock.precedence.give_way()
    assert clock.now_s == clock.began_s
    clock.precedence.claim(0.009)
    clock.precedence.give_way()
    assert 0.009 <= clock.now_s - clock.began_s < 0.009 + POLL_S


def test_a_stop_that_never_ends_leaves_bulk_work_its_share():
    clock = Clock()
    clock.precedence.mark_bulk_thread()
    with clock.precedence.held():
        clock.precedence.give_way()
    assert PERIOD_S <= clock.now_s < PERIOD_S + BULK_S


def test_the_thread_that_serves_a_stop_never_pauses():
    clock = Clock()
    with clock.precedence.held():
        assert clock.precedence.must_wait()
        clock.precedence.give_way()
    assert clock.now_s == clock.began_s and not clock.precedence.must_wait()


def test_a_stop_over_http_has_precedence_until_it_is_answered(rig, monkeypatch):
    monkeypatch.setattr(PRECEDENCE, '_clock', lambda: BULK_S + 0.001)
    monkeypatch.setattr(PRECEDENCE, '_until_s', 0.0)
    port, paused = rig.gateway.gate.port, []
    stop = port.stop
    monkeypatch.setattr(port, 'stop', lambda *act: paused.append(PRECEDENCE.must_wait())
                        or stop(*act))
    assert rig.call('POST', '/emergency-stop', json={}).status_code == 200
    assert paused == [True] and not PRECEDENCE.must_wait()


@pytest.mark.parametrize('item', [0, 0.5, {}, True])
def test_parsing_can_pause_within_a_body(pauses, item):
    assert parse(costly.body([item] * 4000)) == [item] * 4000
    assert len(pauses) >= 20


def test_a_question_to_a_worker_is_encoded_in_steps(pauses):
    question = {'site': {'racks': [[0, 0.5, 'ä\n']] * 4000}}
    line = line_of(question, 1.0)
    assert line.count(b'\n') == 1 and json.loads(line)['site'] == question['site']
    assert len(pauses) >= 20


@pytest.mark.parametrize('schema, name', [(OneOrMany, 'orders'), (GivenSlots, 'slots')])
def test_validation_ends_when_there_are_more_errors_than_are_listed(monkeypatch, schema, name):
    items = [{f'k{key}': True for key in range(100)}] * 300
    models = []
    monkeypatch.setattr('robot_swarm_orch.gateway.schemas.given.PRECEDENCE', type(
        'Counter', (), {'give_way': lambda: models.append(None)}))
    with pytest.raises(Problem, match='more than 2000 errors'):
        asyncio.run(validated(costly.body({name: items}), TypeAdapter(schema), False))
    assert 20 <= len(models) < 30


def test_each_long_order_of_a_batch_gets_a_turn_of_the_event_loop(rig, monkeypatch):
    leg, turns = {'kind': 'go', 'drop': SITE.stations[0]}, []
    monkeypatch.setattr(PRECEDENCE, 'must_wait', lambda: False)
    monkeypatch.setattr('robot_swarm_orch.gateway.order_submission.PRECEDENCE', type(
        'Counter', (), {'must_wait': lambda: turns.append(None)}))
    answer = rig.call('POST', '/orders', json=costly.batch(5, kind='sequence', legs=[leg] * 20))
    assert answer.json()['accepted'] == 5 and len(turns) >= 5
