# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts sensor views between messages and values."""

from robot_swarm_orch.domain.sensor_views import NODES_MAX, POINTS_MAX, SensorView
from robot_swarm_orch.msg import SensorView as SensorViewMsg
from robot_swarm_orch.nodes.messages.layout import AS_IS, between, Columns, each, layout
from robot_swarm_orch.nodes.messages.wire_checks import RADIUS_M, YAW_RAD
from robot_swarm_orch.site.format import FAR_M

_FAR, _AGE = between(-FAR_M, FAR_M), between(0.0, 1e10, may_be_nan=True)
_POINTS = each(AS_IS, POINTS_MAX, 'points')

# Node numbers are checked where they are used: they may be those of another site version.
write_sensor_view, read_sensor_view = layout(
    SensorView, SensorViewMsg, x_m=_FAR, y_m=_FAR, yaw_rad=between(-YAW_RAD, YAW_RAD),
    pose_error_m=between(0.0, FAR_M), pose_age_s=_AGE, scan_age_s=_AGE,
    footprint_radius_m=between(0.0, RADIUS_M), held=each(AS_IS, NODES_MAX, 'nodes'),
    lane=each(AS_IS, 2, 'nodes'), points_cm=Columns({'points_x': _POINTS, 'points_y': _POINTS}))
