# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders suit how fast a vehicle drives and how hard it brakes."""

from dataclasses import replace

from edge_rig import line_site
import pytest
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.types import CommandKind, Outcome, Pose, STANDSTILL
from vda_rig import CONFIG, VdaRig


def first_edges(version, **physical):
    """Return the released edges of the first order to a vehicle with this in its factsheet."""
    rig = VdaRig(line_site(), version=version, options=VehicleOptions(streets_ahead=1))
    rig.robot_side.config = replace(CONFIG, **physical)
    rig.run(1.0)
    rig.send(CommandKind.GO, 11)
    assert rig.run(5.0, lambda: rig.told('order')) < 5.0
    rig.run(0.3)
    return [edge for order in rig.told('order') for edge in order['edges'] if edge['released']]


@pytest.mark.parametrize('version, key', [('2.1', 'maxSpeed'), ('3.0', 'maximumSpeed')])
@pytest.mark.parametrize('share', [0.5, 1.2])
def test_edges_carry_the_lower_of_the_configured_speed_and_the_vehicle_s(version, key, share):
    edges = first_edges(version, speed_mps=share * CONFIG.speed_mps)
    assert {edge[key] for edge in edges} == {round(min(1.0, share) * CONFIG.speed_mps, 3)}


@pytest.mark.parametrize('version', ['2.1', '3.0'])
def test_weak_brakes_lengthen_the_base_and_strong_ones_do_not_shorten_it(version):
    weak, usual, strong = (len(first_edges(version, brake_mps2=share * CONFIG.brake_mps2))
                           for share in (0.2, 1.0, 4.0))
    assert weak > usual == strong


def test_a_vehicle_that_stops_abruptly_just_before_its_goal_gets_no_second_order():
    rig = VdaRig(line_site())
    rig.run(1.0)
    rig.send(CommandKind.GO, 1)
    assert rig.run(5.0, lambda: rig.vehicle.ears.motion.speed_mps > 0.5
                   and rig.vehicle.ears.place.pose.x_m > 0.5) < 5.0
    rig.run(0.2)
    rig.body.odometry = replace(rig.body.odometry, pose=Pose(1.999, 0.0, 0.0), motion=STANDSTILL)
    assert rig.run(5.0, lambda: rig.has(Outcome.DONE)) < 5.0
    assert len(rig.told('order')) == 1
