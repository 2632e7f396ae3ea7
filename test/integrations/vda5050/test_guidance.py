# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The errors that count as an obstacle, and the cancellation of a base that gets blocked."""

from edge_rig import line_site
import pytest
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.types import CommandKind, FleetView, Mode, Reason
from vda_rig import VdaRig


def under_way(**options):
    rig = VdaRig(line_site(), version='3.0', options=VehicleOptions(streets_ahead=4, **options))
    rig.run(1.0)
    rig.send(CommandKind.GO, 4)
    assert rig.run(5.0, lambda: rig.speed_mps > 0.5) < 5.0
    return rig


def is_canceled(rig):
    return any(action['actionType'] == 'cancelOrder'
               for one in rig.told('instantActions') for action in one['actions'])


@pytest.mark.parametrize('error, is_obstacle, is_renewed', [
    ('NODE_UNREACHABLE', True, True), ('pathBlocked', True, False), ('hotMotor', False, False)])
def test_only_some_errors_of_a_stopped_vehicle_are_obstacles(error, is_obstacle, is_renewed):
    rig = under_way(obstacle_errors=('pathBlocked',))
    vehicle, base = rig.robot_side, rig.robot_side.errand.base
    errors = vehicle.error_list  # its next order clears this one
    errors.entries.append({'errorType': error, 'errorLevel': 'CRITICAL'})
    vehicle.errand.base = lambda body, is_paused: base(body, bool(errors.entries))
    rig.run(5.0)
    assert (rig.agent.safety.reason == Reason.SCAN) == is_obstacle
    assert bool(rig.agent.way.obstacles.edges) == is_obstacle
    assert (rig.run(8.0, lambda: rig.speed_mps > 0.1) < 8.0) == is_renewed


@pytest.mark.parametrize('status, cancels', [
    ({'blocked_edges': ((2, 3),)}, True), ({'blocked_edges': ((0, 1),)}, False),
    ({'blocked_edges': ((2, 3),), 'alarm': 'fire'}, False)])
def test_a_base_is_canceled_if_the_vehicle_can_stop_before_a_new_block(status, cancels):
    rig = under_way()
    assert 3 in rig.vehicle.committed
    rig.tick(view=FleetView(1, 'c1', 1, rig.site.hash, ('c1',), (rig.robot,), (Mode.AUTOMATIC,),
                            (), 0, 0, 0, **status))
    assert 3 in rig.agent.book.held and is_canceled(rig) == cancels
    rig.run(15.0)
    assert (rig.body.odometry.pose.x_m < rig.site.xy[2][0] + 0.1) == cancels
