# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts between RMF's messages and the values of `integrations/open_rmf/messages.py`."""

from importlib import import_module
from typing import Any, List

from robot_swarm_orch.integrations.open_rmf.messages import (
    DoorRequest, DoorSession, DoorState, FleetState, LiftRequest, LiftState, Location, RobotState)
from robot_swarm_orch.integrations.open_rmf.settings import RmfSettings
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.missing_packages import importing

_NS_PER_S = 1_000_000_000


def check_installed(settings: RmfSettings) -> None:
    """Raise ConfigError, with the command to run, if a needed message package is missing."""
    uses = {'rmf_door_msgs': settings.doors, 'rmf_lift_msgs': settings.lifts,
            'rmf_fleet_msgs': settings.fleet_states}
    needed = [package for package, use in uses.items() if use]
    debs = ' '.join(f'ros-jazzy-{package.replace("_", "-")}' for package in needed)
    with importing(f"open_rmf needs Open-RMF's messages: sudo apt install {debs}, or source the "
                   'workspace that has them; see docs/how_to/open_rmf.md'):
        for package in needed:
            import_module(f'{package}.msg')


def read_door_state(msg: Any) -> DoorState:
    """Return the value of a DoorState."""
    return DoorState(msg.door_name, _read_time(msg.door_time), msg.current_mode.value)


def read_heartbeat(msg: Any) -> List[DoorSession]:
    """Return the sessions of a SupervisorHeartbeat."""
    return [DoorSession(door.door_name, session.requester_id, _read_time(session.request_time))
            for door in msg.all_sessions for session in door.sessions]


def write_door_request(request: DoorRequest) -> Any:
    """Return a DoorRequest."""
    msg = topics.RMF_DOOR_REQUESTS.message(door_name=request.door, requester_id=request.requester)
    msg.requested_mode.value = int(request.mode)
    _write_time(msg.request_time, request.stamp_ns)
    return msg


def read_lift_state(msg: Any) -> LiftState:
    """Return the value of a LiftState."""
    return LiftState(
        lift=msg.lift_name, stamp_ns=_read_time(msg.lift_time), floors=tuple(msg.available_floors),
        floor=msg.current_floor, destination=msg.destination_floor, door=msg.door_state,
        motion=msg.motion_state, modes=tuple(msg.available_modes), mode=msg.current_mode,
        session=msg.session_id)


def write_lift_request(request: LiftRequest, ros_ns: int) -> Any:
    """Return a LiftRequest."""
    msg = topics.RMF_LIFT_REQUESTS.message(
        lift_name=request.lift, session_id=request.session, request_type=int(request.kind),
        destination_floor=request.floor, door_state=int(request.door))
    _write_time(msg.request_time, ros_ns)
    return msg


def read_fleet_state(msg: Any) -> FleetState:
    """Return the names and locations in a FleetState."""
    return FleetState(msg.name, tuple(
        RobotState(robot.name, _read_location(robot.location)) for robot in msg.robots))


def write_fleet_state(fleet: FleetState, seq: int) -> Any:
    """Return a FleetState; seq counts these messages."""
    types = import_module('rmf_fleet_msgs.msg')
    return types.FleetState(name=fleet.name, robots=[
        types.RobotState(
            name=robot.name, model=robot.model, task_id=robot.task_id, seq=seq,
            mode=types.RobotMode(mode=int(robot.mode)), battery_percent=robot.battery_percent,
            location=_write_location(types, robot.location),
            path=[_write_location(types, location) for location in robot.path])
        for robot in fleet.robots])


def _read_location(msg: Any) -> Location:
    return Location(msg.level_name, Pose(msg.x, msg.y, msg.yaw), _read_time(msg.t))


def _write_location(types: Any, location: Location) -> Any:
    pose = location.pose
    msg = types.Location(x=pose.x_m, y=pose.y_m, yaw=pose.yaw_rad, level_name=location.map_name)
    _write_time(msg.t, location.stamp_ns)
    return msg


def _read_time(msg: Any) -> int:
    return int(msg.sec * _NS_PER_S + msg.nanosec)


def _write_time(msg: Any, stamp_ns: int) -> None:
    msg.sec, msg.nanosec = divmod(stamp_ns, _NS_PER_S)
