# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Coordinator processes of d0985428 are upgraded one at a time, while its robots keep working."""

import os

from earlier_code import check_out
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import LANE, VOTERS  # noqa: E402,I100
from robot_swarm_orch.domain.node_kinds import LEAN  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

SITE = {**LANE, 'nodes': {**LANE['nodes'], 'c': [6, 0], 'd': [8, 0]},
        'edges': [*LANE['edges'], ['b', 'c'], ['c', 'd']],
        'places': {**LANE['places'], 'left': ['storage', 'c'], 'right': ['storage', 'd']}}


def test_after_a_rolling_upgrade_a_load_that_was_recorded_twice_is_recovered(new_fleet, tmp_path):
    old = tmp_path / 'old'
    old.mkdir()
    check_out('d0985428', old)
    fleet = new_fleet(1, SITE, coordinators=VOTERS)
    path = os.pathsep.join((str(old), fleet.environment.get('PYTHONPATH', '')))
    specs = bringup.processes(fleet.plan)
    for spec in specs:
        fleet.run_python(spec.name, '-m', f'robot_swarm_orch.nodes.{spec.executable}',
                         *spec.arguments(bringup.write_parameters(spec, fleet.folder)),
                         cwd=old, env={**fleet.environment, **dict(LEAN), 'PYTHONPATH': path})
    watcher = fleet.watcher
    watcher.until(lambda: any(report.held for report in watcher.reports.values()),
                  'the robot has joined', patience_s=600.0)
    for slot in ('left', 'right'):
        assert fleet.swarm('occupy', slot, '--load', 'P')[0] == 0
    for spec in (one for one in specs if one.executable == 'coordinator_node'):
        assert 'no robot needs recovery' in fleet.swarm('recover')[1]
        fleet.end(spec.name)
        fleet.run_spec(spec)
        fleet.watcher.carry_out(Order(spec.name, '', OrderKind.MOVE, 'shelf', 'desk'))
    fleet.until(lambda: 'Two loads have the id P' in fleet.swarm('recover')[1], 'the incident')
    assert fleet.swarm('recover', 'difference_1', '--load-at', 'right', '--yes')[0] == 0
    fleet.watcher.carry_out(Order('ship', '', OrderKind.MOVE, 'right', 'desk', 'P'))
    assert not fleet.exits()
