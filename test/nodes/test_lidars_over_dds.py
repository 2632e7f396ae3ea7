# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Edge nodes drive on the raw output of simulated lidars, whose mounts they find in TF."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('tf2_msgs', reason='the mounts of the lidars are published in TF')
from fleet_rig import LANE  # noqa: E402,I100
from robot_swarm_orch.sim.hardware.lidars import parse_lidars  # noqa: E402
from robot_swarm_orch.site.vehicles.footprints import rectangle  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

# The desk is round a corner, because a forklift needs both of its lidars to turn.
ROOM = {**LANE, 'nodes': {'p': [0, 0], 'a': [2, 0], 'b': [2, 2]},
        'racks': [[-3, -3, 5, -2], [-3, 4, 5, 5], [-3, -2, -2, 4], [4, -2, 5, 4]]}
FORKLIFT = {**ROOM, 'robots': {'forklift': {'names': 'r*', 'footprint': rectangle(1.2, 0.7)}}}


@pytest.mark.parametrize('site, lidars', [
    (FORKLIFT, ['microscan3 front_left', 'microscan3 rear_right']), (ROOM, ['vlp16'])],
    ids=['forklift with two corner lidars', 'only a 3D lidar'])
def test_a_robot_completes_an_order(new_fleet, site, lidars):
    sensors = [one.range_sensor for one in parse_lidars(lidars)]
    fleet = new_fleet(1, site, sim_parameters={'lidars': lidars},
                      edge_parameters={'range_sensors': sensors}).start()
    fleet.watcher.carry_out(Order('o1', '', OrderKind.MOVE, 'shelf', 'desk'))
    assert not fleet.exits()
    assert str(sensors) in fleet.said('sim')
    assert fleet.watcher.node.count_publishers('/r001/scan') == 0
