# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How a client of a simulated fleet reads the simulator's state and confirms its commands."""

from typing import Optional

from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.simtime.state import ClockState, Command, Control

PAUSED = OrderReason.SIMULATION_PAUSED()
NOT_SIMULATED = 'this fleet does not run on simulation time, or its simulator is not running'


def is_paused(state: Optional[ClockState]) -> bool:
    """Return whether there is a simulation and it is paused."""
    return state is not None and state.paused


def age_scale(state: Optional[ClockState]) -> float:
    """
    Return the factor for the age at which a message counts as stale.

    Clients read in real time. In a fast simulation their own delay would look like a time-out.
    """
    return 1.0 if state is None else max(1.0, state.rate)


def confirms(state: ClockState, control: Control, earlier_id: int) -> bool:
    """
    Return whether a state shows that a command was applied; `earlier_id` is the id before it.

    The simulator names only the newest request. If that is another client's, the effect decides.
    """
    if state.request_id == control.request_id:
        return True
    return state.request_id != earlier_id and {
        Command.PAUSE: state.paused, Command.RESUME: not state.paused,
        Command.SPEED: state.speed == control.value}.get(control.command, False)
