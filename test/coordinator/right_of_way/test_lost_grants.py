# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The leader sends grants twice on a lossy link, and only there."""

from itertools import cycle, pairwise

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

LANE = load_site({'nodes': {f'n{i}': [2 * i, 0] for i in range(30)},
                  'edges': [[f'n{i}', f'n{i + 1}'] for i in range(29)]})


def share_of_copies(loss_ratio):
    """Return the share of grants that follow the one before within half a traffic period."""
    cluster = SimFleet(LANE, 1, 1, FleetOptions(
        robot=RobotConfig(scan_required=False), coordinator=CoordinatorConfig(voters=('c1',)),
        network=NetworkOptions(loss_ratio=loss_ratio), orders=False, scans=False),
        leader=Errands({'r': cycle([29, 0])}).lead, placement=[('r', 0)])
    sent_s = []
    cluster.listeners.append(
        lambda _, outputs: sent_s.extend(cluster.now_s for _ in outputs.grants))
    cluster.run(3.0)
    sent_s.clear()
    cluster.run(25.0)
    assert len(sent_s) > 15 and not cluster.judges.violations()
    return sum(after - before < 0.05 for before, after in pairwise(sent_s)) / len(sent_s)


def test_grants_are_sent_twice_while_reports_get_lost():
    assert 0.4 < share_of_copies(0.3) < 0.7


def test_a_good_link_gets_no_more_than_the_answers_to_reports_under_way(monkeypatch):
    share = share_of_copies(0.0)
    monkeypatch.setattr(ReportBook, 'has_losses', lambda *_: False)
    assert share == share_of_copies(0.0) < 0.1
