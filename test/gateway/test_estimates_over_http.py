# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Estimated starts and ends over HTTP, with real coordinators and robots behind."""

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.network.client import desk, http_json
from virtual_fleet import VirtualFleet


class Fleet(VirtualFleet):
    """Counts the queries for estimates, and can ignore them as an earlier release does."""

    queries, is_earlier = 0, False

    def call(self, number, question):
        """Call the leader."""
        self.queries += isinstance(question, GetEstimates)
        if not (self.is_earlier and isinstance(question, GetEstimates)):
            super().call(number, question)


@pytest.fixture()
def rig(tmp_path):
    made = GatewayRig(tmp_path, Fleet(robots=1))
    for name, drop in ('a', 'station_01'), ('b', 'storage_01_1_01'):
        assert made.call('POST', '/orders', json={
            'order_id': name, 'kind': 'go', 'drop': drop}).status_code == 201
        made.fleet.cluster.run(1.0)
    yield made
    made.close()


def test_an_order_its_list_and_its_explanation_have_the_estimate(rig):
    running, waiting = (one['estimate'] for one in rig.call('GET', '/orders').json()['orders'])
    assert (running['start'], running['position'], running['rough']) == (None, None, False)
    assert (waiting['robot'], waiting['position'], waiting['after']) == (running['robot'], 1, 'a')
    assert running['end'] <= waiting['start'] < waiting['end']
    read = http_json.read_status(rig.call('GET', '/orders/b').json()['status']).estimate
    assert (read.order_id, read.position, read.after) == ('b', 1, 'a')
    assert 0.0 < read.start_s < read.end_s
    assert f'The order is number 1 in the plan of {read.robot}, and is expected to start in' in (
        rig.call('GET', '/orders/b/why').json()['text'])
    queries = rig.fleet.queries
    assert rig.call('GET', '/orders?fields=state').status_code == 200
    assert rig.fleet.queries == queries


def test_a_leader_without_estimates_is_not_asked_again_at_once(rig, monkeypatch):
    monkeypatch.setattr(desk, '_ESTIMATE_CALL_S', 0.001)
    rig.fleet.is_earlier = True
    for _ in range(2):
        assert rig.call('GET', '/orders/b').json()['status']['estimate'] is None
        assert rig.fleet.queries == desk._ESTIMATE_CALLS
