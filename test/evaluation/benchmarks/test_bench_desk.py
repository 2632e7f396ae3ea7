# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm bench desk` looks at, without a browser: a recorded fleet, and bounds."""

import httpx
import pytest
from robot_swarm_orch.site import load_site

pytestmark = pytest.mark.tier('commit')

recorded_fleet = pytest.importorskip(
    'robot_swarm_orch.evaluation.benchmarks.services.recorded_fleet')
desk = pytest.importorskip('robot_swarm_orch.evaluation.benchmarks.services.web_ui')

SITE = load_site({'name': 'hall', 'warehouse': {'columns': 4, 'blocks': 1, 'block_cells': 3}})


def test_a_recording_is_told_for_more_robots_than_were_recorded():
    moments = recorded_fleet.record(SITE, 2, 1.0)
    with recorded_fleet.RecordedFleet(moments, SITE, 5) as fleet:
        told = httpx.get(f'{fleet.server.url}/robots').json()['robots']
        assert [one['robot'] for one in told] == ['r001', 'r002', 'r003', 'r004', 'r005']
        assert httpx.get(f'{fleet.server.url}/fleet').json()['leader']


def test_a_figure_breaks_its_bound_on_its_own_side():
    good = {name: bound for name, (_, bound) in desk.BOUNDS.items()}
    assert desk.broken(good) == []
    assert len(desk.appendix(good)) == len(good)
    halved = {name: 0.5 * bound for name, bound in good.items()}
    slow = [name for name in good if name.startswith('pictures a second')]
    doubled = {name: 2.0 * bound for name, bound in good.items()}
    assert [line.split(':')[0] for line in desk.broken(halved)] == slow
    assert {line.split(':')[0] for line in desk.broken(doubled)} == good.keys() - slow
