# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The routes that show and control the clock of a simulated fleet."""

from math import inf
from typing import Annotated, Literal, Optional, Union

from pydantic import BaseModel, Field
from robot_swarm_orch.domain.simtime.state import ClockState, Command, SPEED_MAX, SPEED_MIN
from robot_swarm_orch.gateway.middleware.api import Api
from robot_swarm_orch.gateway.middleware.gate import Gate
from robot_swarm_orch.gateway.names import invalid
from robot_swarm_orch.gateway.problems import Problem
from robot_swarm_orch.gateway.schemas.given import examples, Given
from robot_swarm_orch.gateway.schemas.told import moment
from robot_swarm_orch.network.client.simulation import NOT_SIMULATED

PATH = '/simulation'


class GivenSimulationCommand(Given):
    """A command to the simulator."""

    model_config = examples({'command': 'speed', 'speed': 2})

    command: Literal['pause', 'resume', 'speed']
    speed: Union[Annotated[float, Field(ge=SPEED_MIN, le=SPEED_MAX)], Literal['max'], None] = (
        Field(None, description='real-time factor, with the command `speed` only'))


class ToldSimulation(BaseModel):
    """The clock of a simulated fleet."""

    paused: bool
    speed: Optional[float] = Field(
        description='requested real-time factor; null: as fast as possible')
    real_time_factor: float = Field(description='measured over the last seconds; 0 while paused')
    time: Optional[str] = Field(description="the fleet's time, which deadlines refer to")


def tell_simulation(state: ClockState, time_s: float) -> ToldSimulation:
    """Return the simulator's state for clients; `time_s` is the fleet's time."""
    return ToldSimulation(paused=state.paused, speed=None if state.speed == inf else state.speed,
                          real_time_factor=round(state.real_time_factor, 3), time=moment(time_s))


def add_simulation_routes(app: Api, gate: Gate) -> None:
    """Add the routes to an application."""
    port = gate.port

    def current() -> ClockState:
        state = port.simulation()
        if state is None:
            raise Problem('not-found', NOT_SIMULATED)
        return state

    @app.serve(f'GET {PATH}', 'viewer', 'demo', may_be_gone=True)
    async def get_simulation() -> ToldSimulation:
        """Return the clock of a simulated fleet; 404 for a fleet that runs in real time."""
        return tell_simulation(current(), port.time_s())

    @app.serve(f'POST {PATH}', 'operator', 'demo', may_be_gone=True)
    async def control_simulation(given: GivenSimulationCommand) -> ToldSimulation:
        """Pause or resume the simulation, or set its speed; the simulator confirms it."""
        if (given.command == 'speed') != (given.speed is not None):
            raise invalid('required for the command `speed`, and not allowed for other commands',
                          'body/speed')
        current()
        speed = inf if given.speed == 'max' else float(given.speed or 0.0)
        state = await port.control_simulation(Command[given.command.upper()], speed)
        if state is None:
            raise Problem('no-simulator', 'the simulator has not confirmed the command: check '
                          'that it is running. It is safe to retry', 1.0)
        return tell_simulation(state, port.time_s())
