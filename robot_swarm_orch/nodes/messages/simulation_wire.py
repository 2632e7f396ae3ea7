# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Messages of simulation time to values and back; the rules are those of `wire.py`."""

from functools import lru_cache
from math import inf
import os
from pathlib import Path
import secrets

from robot_swarm_orch.msg import SimulationAck, SimulationControl, SimulationTime
from robot_swarm_orch.nodes.messages.wire_checks import (
    DURATION_S, member, refuse, short_text, within)
from robot_swarm_orch.simtime.state import (
    ClockState, Command, Control, is_speed, SPEED_MAX, SPEED_MIN, TickAck)

_TIME_MAX_S = 1e9


@lru_cache(maxsize=None)
def host_id() -> str:
    """Return a text that is equal in processes that share steady clock and process ids."""
    try:
        boot = Path('/proc/sys/kernel/random/boot_id').read_text(encoding='ascii').strip()
        spaces = (Path('/proc/self/ns', kind) for kind in ('pid', 'time'))
        return ' '.join([boot, *(os.readlink(space) for space in spaces if space.is_symlink())])
    except OSError:
        return secrets.token_hex(8)


def write_time(state: ClockState, site_id: str) -> SimulationTime:
    """Return the message of the simulator's clock."""
    return SimulationTime(
        site_id=site_id, host=host_id(), run=state.run, steady=state.steady_s, time=state.time_s,
        rate=state.rate, limit=state.limit_s, ros_offset=state.ros_offset_ns, speed=state.speed,
        real_time_factor=state.real_time_factor, paused=state.paused, request_id=state.request_id)


def read_time(msg: SimulationTime, arrived_s: float) -> ClockState:
    """Return the simulator's clock; `arrived_s` is the steady clock of this process."""
    steady_s = within(msg, 'steady', msg.steady, 0.0, _TIME_MAX_S)
    time_s = within(msg, 'time', msg.time, 0.0, _TIME_MAX_S)
    return ClockState(
        min(steady_s, arrived_s) if msg.host == host_id() else arrived_s, time_s,
        within(msg, 'rate', msg.rate, SPEED_MIN, SPEED_MAX),
        within(msg, 'limit', msg.limit, time_s, _TIME_MAX_S), msg.ros_offset, msg.run,
        within(msg, 'speed', msg.speed, SPEED_MIN, inf),
        within(msg, 'real_time_factor', msg.real_time_factor, 0.0, 2.0 * SPEED_MAX), msg.paused,
        msg.request_id)


def write_ack(ack: TickAck, site_id: str) -> SimulationAck:
    """Return the message that acknowledges a tick of this process."""
    return SimulationAck(site_id=site_id, process=ack.process, host=host_id(), pid=ack.pid,
                         run=ack.run, time=ack.time_s, until=ack.until_s)


def read_ack(msg: SimulationAck) -> TickAck:
    """Return an acknowledgement; the process id is 0 unless it is one of this machine."""
    return TickAck(short_text(msg, 'process', msg.process),
                   within(msg, 'until', msg.until, 0.0, inf),
                   within(msg, 'time', msg.time, 0.0, _TIME_MAX_S), msg.run,
                   msg.pid if msg.host == host_id() else 0)


def write_control(control: Control) -> SimulationControl:
    """Return the message of a command to the simulator."""
    return SimulationControl(command=int(control.command), value=float(control.value),
                             request_id=control.request_id)


def read_control(msg: SimulationControl) -> Control:
    """Return a command to the simulator."""
    command = member(msg, 'command', Command, msg.command)
    if command == Command.STEP:
        within(msg, 'value', msg.value, 0.0, DURATION_S)
    elif command == Command.SPEED and not is_speed(msg.value):
        refuse(msg, 'value', f'{msg.value} must lie in {SPEED_MIN} to {SPEED_MAX}, or be infinite')
    return Control(command, msg.value, msg.request_id)
