# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts `TrackedVehicles.msg` and the response of `GetObstacles.srv`."""

from math import inf

from robot_swarm_orch import msg, srv
from robot_swarm_orch.domain.obstacle_list import ObstacleList, ReportedObstacle
from robot_swarm_orch.domain.tracked_vehicles import (
    DEFAULT_RADIUS_M, RADIUS_MAX_M, SPEED_MAX_MPS, TrackedVehicle, TrackedVehicles, VEHICLES_MAX,
    YAW_MAX_RAD)
from robot_swarm_orch.nodes.messages.layout import (
    AS_IS, between, checked, CUT_TEXT, each, ID, layout, nested, Rule, TEXT)
from robot_swarm_orch.nodes.messages.wire_checks import short_text, within
from robot_swarm_orch.site.format import FAR_M

_AGE, _ANY = between(0.0, inf), between(-inf, inf)


def _vehicles(far_m: float) -> Rule:
    return each(nested(
        TrackedVehicle, msg.TrackedVehicle, vehicle=ID, age_s=_AGE,
        x_m=between(-far_m, far_m), y_m=between(-far_m, far_m),
        yaw_rad=between(-YAW_MAX_RAD, YAW_MAX_RAD),
        speed_mps=between(-SPEED_MAX_MPS, SPEED_MAX_MPS),
        radius_m=checked(lambda *field: within(*field) or DEFAULT_RADIUS_M, 0.0, RADIUS_MAX_M,
                         write=float),
        level=checked(lambda *field: short_text(*field) or None, write=lambda level: level or '')),
        VEHICLES_MAX, 'vehicles')


write_positions, read_positions = layout(
    TrackedVehicles, msg.TrackedVehicles, vehicles=_vehicles(FAR_M))

write_list, read_list = layout(
    ObstacleList, srv.GetObstacles.Response,
    vehicles=_vehicles(2.0 * FAR_M),  # the origin of the level was added
    reports=each(nested(ReportedObstacle, msg.ReportedObstacle, start=AS_IS, what=CUT_TEXT,
                        robot=TEXT, age_s=_AGE, duration_s=_AGE, x_m=_ANY, y_m=_ANY)))
