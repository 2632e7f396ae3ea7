# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The values that the simulator and the followers of its clock exchange."""

from enum import IntEnum
from math import inf
from pathlib import Path
from typing import NamedTuple, Union

from robot_swarm_orch.errors import ConfigError

SPEED_MIN, SPEED_MAX = 0.01, 1000.0
"""Range of the real-time factor; `inf`, as fast as possible, runs at SPEED_MAX at most."""


class ClockState(NamedTuple):
    """Simulation time as a function of the steady clock; see msg/SimulationTime.msg."""

    steady_s: float
    time_s: float
    rate: float
    limit_s: float
    ros_offset_ns: int = 0
    run: int = 0
    speed: float = 1.0
    real_time_factor: float = 1.0
    paused: bool = False
    request_id: int = 0

    def at(self, steady_s: float) -> float:
        """Return the simulation time at a moment of the steady clock [s]."""
        return min(self.limit_s, self.time_s + self.rate * max(0.0, steady_s - self.steady_s))

    def delay_s(self, due_s: float, steady_s: float) -> float:
        """Return the real time until `due_s` if the limit is raised in time; 0 if it is over."""
        return max(0.0, self.steady_s + (due_s - self.time_s) / self.rate - steady_s)


class TickAck(NamedTuple):
    """How far time may advance without a process; see msg/SimulationAck.msg."""

    process: str
    until_s: float
    time_s: float = 0.0
    run: int = 0
    pid: int = 0  # 0: on another machine


class Command(IntEnum):
    """What a user can ask of the simulator; see msg/SimulationControl.msg."""

    PAUSE = 1
    RESUME = 2
    STEP = 3
    SPEED = 4
    RESET = 5


class Control(NamedTuple):
    """A command with its argument; a repeated `request_id` other than 0 is applied once."""

    command: Command
    value: float = 0.0
    request_id: int = 0


def is_speed(value: float) -> bool:
    """Return whether a real-time factor can be requested."""
    return SPEED_MIN <= value <= SPEED_MAX or value == inf


def bounded_speed(value: float) -> float:
    """Return the nearest real-time factor that can be requested."""
    return inf if value > SPEED_MAX else max(SPEED_MIN, value)


def parse_speed(text: str) -> float:
    """Return the real-time factor written as `2`, `0.5x` or `max`; raises ConfigError."""
    try:
        plain = text.strip().lower()
        speed = inf if plain == 'max' else float(plain.removesuffix('x'))
    except ValueError:
        speed = 0.0
    if not is_speed(speed):
        raise ConfigError(f'speed {text!r} is not a real-time factor: give a number from '
                          f'{SPEED_MIN:g} to {SPEED_MAX:g}, such as 0.5 or 2, or max')
    return speed


def speed_text(speed: float) -> str:
    """Return a real-time factor as `parse_speed` reads it, and as no YAML takes for a number."""
    return 'max' if speed == inf else f'{speed:g}x'


def run_folder(folder: Union[str, Path], run: int) -> Path:
    """Return where a process keeps its data after `run` resets; earlier data stays untouched."""
    return Path(folder, f'reset-{run}') if run else Path(folder)
