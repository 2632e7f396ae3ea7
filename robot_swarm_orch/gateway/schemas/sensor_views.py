# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The response with a robot's sensor view."""

from math import isnan
from typing import List, Optional

from pydantic import BaseModel, Field
from robot_swarm_orch.domain.sensor_views import LaserState, PoseState, SensorView
from robot_swarm_orch.gateway.schemas.told import ToldPose
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.reserved_area import reserved_area


class ToldSensorView(BaseModel):
    """What a robot saw and had reserved. Ages are as of this response, states as of the view."""

    age_s: float = Field(description='time since the gateway received this view')
    pose_state: str = Field(json_schema_extra={'enum': [one.name.lower() for one in PoseState]})
    pose: Optional[ToldPose] = Field(description='null if the robot is not localized')
    pose_error_m: float
    pose_age_s: Optional[float]
    level: Optional[str] = Field(description='its floor, on a site with lifts')
    footprint_radius_m: float
    footprint: Optional[List[List[float]]] = Field(
        description='corners [ahead, left] as it is loaded [m]; null for a round robot')
    reserved_area: Optional[List[List[List[float]]]] = Field(
        description='overlapping polygons of [x, y] in the map frame [m]; null while the robot '
        'uses another version of the site')
    laser_state: str = Field(json_schema_extra={'enum': [one.name.lower() for one in LaserState]})
    scan_age_s: Optional[float]
    points: List[List[float]] = Field(description="[ahead, left] of the robot's center [m]")


class ToldSensors(BaseModel):
    """Whether a robot sends its sensor view, and the latest one."""

    robot: str
    status: str = Field(
        description='`unsupported`: the robot reports, but does not subscribe to requests, as in '
        'earlier releases',
        json_schema_extra={'enum': ['live', 'offline', 'no_answer', 'unsupported']})
    view: Optional[ToldSensorView] = Field(description='old unless `status` is `live`')


def tell_sensor_view(view: SensorView, age_s: float, site: Site) -> ToldSensorView:
    """Return a view that was received `age_s` ago."""
    def aged(sent_s: float) -> Optional[float]:
        return None if isnan(sent_s) else round(sent_s + age_s, 2)

    footprint, is_placed = site.polygon_of(view.robot), view.pose_state != PoseState.UNKNOWN
    return ToldSensorView.model_validate({
        'age_s': aged(0.0), 'pose_state': view.pose_state.name.lower(),
        'pose': ToldPose(x_m=view.x_m, y_m=view.y_m, yaw_rad=view.yaw_rad) if is_placed else None,
        'pose_error_m': round(view.pose_error_m, 3), 'pose_age_s': aged(view.pose_age_s),
        'level': site.levels.get(site.node_near(view.x_m, view.y_m)) if is_placed else None,
        'footprint_radius_m': round(view.footprint_radius_m, 3),
        'footprint': footprint and footprint.polygon(view.carrying),
        'reserved_area': None if view.site_hash != site.hash else reserved_area(
            site, view.robot, view.footprint_radius_m, view.held, view.lane if is_placed else (),
            complex(view.x_m, view.y_m)),
        'laser_state': view.laser_state.name.lower(), 'scan_age_s': aged(view.scan_age_s),
        'points': [(x / 100, y / 100) for x, y in view.points_cm]})
