# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Routes for obstacle reports and tracked manual vehicles."""

import asyncio
from math import inf
from typing import Callable, List, Optional, Sequence

from pydantic import BaseModel, Field
from robot_swarm_orch.domain.obstacle_list import GetObstacles, ObstacleList
from robot_swarm_orch.domain.tracked_vehicles import (
    DEFAULT_RADIUS_M, EXPIRY_S, RADIUS_MAX_M, SPEED_MAX_MPS, TrackedVehicle, VEHICLES_MAX,
    YAW_MAX_RAD)
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.names import invalid, Names
from robot_swarm_orch.gateway.schemas.given import ANY_ORDER_ID, examples, Given, Name
from robot_swarm_orch.network.client.obstacles import obstacles_as_json
from robot_swarm_orch.network.client.port import FleetPort, NoConsensus
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.util.spelling import did_you_mean

PositionSink = Callable[[Sequence[TrackedVehicle]], None]
"""Sends positions to the coordinators, without blocking."""

_CACHED_S = 0.4


class ToldObstacleReport(BaseModel):
    """Something that a robot found in its way. It may have gone since."""

    nodes: List[str] = Field(description='the ends of the lane; one node: a person near it')
    x_m: float = Field(description='in the map frame; if unknown, the middle of `nodes`')
    y_m: float
    what: str = Field(description='a camera class such as `person`, or `something`')
    robot: str = Field(description='the robot that saw it last')
    age_s: float = Field(description='time since it was last seen')
    duration_s: float = Field(description='time since it was first seen')
    passable: bool = Field(description='a robot has found room to drive around it')


class ToldTrackedVehicle(BaseModel):
    """The latest position of a manually driven vehicle, in the map frame."""

    vehicle: str
    x_m: float
    y_m: float
    yaw_rad: float
    speed_mps: float
    radius_m: float
    age_s: float = Field(description='time since the position was measured')


class ToldObstacles(BaseModel):
    """What the leader believes to be in the robots' way."""

    reports: List[ToldObstacleReport]
    vehicles: List[ToldTrackedVehicle]


class GivenPosition(Given):
    """The position of a manually driven vehicle."""

    vehicle: str = Field(pattern=ANY_ORDER_ID, examples=['forklift_1'])
    x_m: float = Field(ge=-FAR_M, le=FAR_M, description='of its center')
    y_m: float = Field(ge=-FAR_M, le=FAR_M)
    yaw_rad: float = Field(0.0, ge=-YAW_MAX_RAD, le=YAW_MAX_RAD)
    speed_mps: float = Field(0.0, ge=-SPEED_MAX_MPS, le=SPEED_MAX_MPS,
                             description='along the heading, negative in reverse')
    radius_m: float = Field(DEFAULT_RADIUS_M, gt=0.0, le=RADIUS_MAX_M,
                            description='of a circle that contains the vehicle and its load')
    level: Optional[Name] = Field(
        None, description='the level on whose map the position is; default: the map frame')
    age_s: float = Field(0.0, ge=0.0, le=86_400.0, description='time since it was measured')


class GivenPositions(Given):
    """Positions from a tracking system."""

    model_config = examples({'vehicles': [{'vehicle': 'forklift_1', 'x_m': 12.0, 'y_m': 4.5}]})

    vehicles: List[GivenPosition] = Field(max_length=VEHICLES_MAX)


class ToldForwarded(BaseModel):
    """The positions are on their way to the coordinators, which do not confirm them."""

    forwarded: int = Field(description='how many had not expired yet')


class _SharedQuery:
    """Asks the leader once for all open maps."""

    def __init__(self, port: FleetPort, answer_s: float):
        self._port, self._lock = port, asyncio.Lock()
        self._found, self._found_s = ObstacleList(), -inf
        # A leader of an earlier release never answers. That must not open the circuit breaker.
        self._timeout_s = 0.8 * answer_s

    async def get(self) -> ObstacleList:
        try:
            return await asyncio.wait_for(self._get(), self._timeout_s)
        except asyncio.TimeoutError as error:
            raise NoConsensus('the leader did not list the obstacles; if this lasts, upgrade the '
                              'coordinators', self._port.leader(), 1.0) from error

    async def _get(self) -> ObstacleList:
        async with self._lock:
            if not 0.0 <= self._port.clock_s() - self._found_s < _CACHED_S:
                self._found = await self._port.ask(GetObstacles())
                self._found_s = self._port.clock_s()
            return self._found


def add_obstacle_routes(app: Api, port: FleetPort, names: Names, answer_s: float,
                        forward: PositionSink) -> None:
    """Add the routes to an application; answer_s: how long the port waits for the leader."""
    query = _SharedQuery(port, answer_s)

    @app.serve('GET /obstacles', 'viewer', 'sights')
    async def get_obstacles() -> ToldObstacles:
        """
        List the robots' obstacle reports and the tracked vehicles, with their ages.

        To clear the report of a lane, send its `nodes` as one of the `streets` of
        `POST /ways/unblock`.
        """
        names.seen()
        return ToldObstacles(**obstacles_as_json(await query.get(), names.site))

    @app.serve('POST /tracked-vehicles', 'operator', 'sights')
    async def track_vehicles(body: GivenPositions) -> ToldForwarded:
        """
        Report where manually driven vehicles are, so that routes avoid them.

        Send each position about once a second: it expires after 5 s. Positions are advice. They
        stop no robot, and are not recorded. A site tracks at most 100 vehicles.
        """
        levels = set(names.site.levels.values())
        for index, one in enumerate(body.vehicles):
            if one.level is not None and one.level not in levels:
                raise invalid(f'unknown level {one.level!r}' + did_you_mean(one.level, levels),
                              f'body/vehicles/{index}/level')
        fresh = [TrackedVehicle(**one.model_dump()) for one in body.vehicles
                 if one.age_s < EXPIRY_S]
        forward(fresh)
        return ToldForwarded(forwarded=len(fresh))
