# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How long `swarm why` waits for a robot that sends no reports, on a fake clock."""

from math import inf

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.cli.verbs.insight_verbs import _finds_edge_node  # noqa: E402


class Network:
    """Stands in for the client, its node and the lookout."""

    def __init__(self, in_graph_s, diagnosed_s):
        self.node, self.now_s, self.in_graph_s, self.diagnosed_s = self, 0, in_graph_s, diagnosed_s

    def count_publishers(self, topic):
        return topic == '/r1/safety_state' and self.now_s in self.in_graph_s

    def has_diagnosed(self, robot):
        return self.now_s >= self.diagnosed_s

    def listen(self, for_s, until):
        end_s = self.now_s + for_s
        while not until() and self.now_s < end_s:
            self.now_s += 1


@pytest.mark.parametrize('robot, in_graph_s, diagnosed_s, waited_s', [
    pytest.param('r1', range(99), 1, 1, id='prompt'),
    pytest.param('r1', range(4, 99), 12, 12, id='diagnostics after the timeout'),
    pytest.param('r1', (), 2, 2, id='behind a relay'),
    pytest.param('r1', range(7), inf, 7, id='exits'),
    pytest.param('r1', range(99), inf, 15, id='hangs'),
    pytest.param('r2', range(99), inf, 5, id='absent'),
    pytest.param('order 7', range(99), inf, 0, id='no robot ID')])
def test_the_wait_follows_the_discovery_of_the_edge_node(robot, in_graph_s, diagnosed_s, waited_s):
    network = Network(in_graph_s, diagnosed_s)
    assert _finds_edge_node(network, network, robot, 5) == (diagnosed_s < inf)
    assert network.now_s == waited_s
