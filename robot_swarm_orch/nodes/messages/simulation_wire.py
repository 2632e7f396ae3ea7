# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Messages of simulation time to values and back; the rules are those of `wire.py`."""

from functools import lru_cache
from math import inf
import os
from pathlib import Path
import secrets

from robot_swarm_orch.domain.simtime.state import (
    ClockState, Command, Control, is_speed, SPEED_MAX, SPEED_MIN, TickAck)
from robot_swarm_orch.msg import SimulationAck, SimulationControl, SimulationTime
from robot_swarm_orch.nodes.messages.packed.codec import fields_of, packer
from robot_swarm_orch.nodes.messages.wire_checks import (
    DURATION_S, member, refuse, TEXT_MAX, within)

_TIME_MAX_S = 1e9
_pack_time, _pack_ack = packer(SimulationTime), packer(SimulationAck)


@lru_cache(maxsize=None)
def host_id() -> str:
    """Return a text that is equal in processes that share steady clock and process ids."""
    try:
        boot = Path('/proc/sys/kernel/random/boot_id').read_text(encoding='ascii').strip()
        spaces = (Path('/proc/self/ns', kind) for kind in ('pid', 'time'))
        return ' '.join([boot, *(os.readlink(space) for space in spaces if space.is_symlink())])
    except OSError:
        return secrets.token_hex(8)


def write_time(state: ClockState, site_id: str) -> bytes:
    """Return the serialized SimulationTime of the simulator's clock."""
    return _pack_time(
        site_id=site_id, host=host_id(), run=state.run, steady=state.steady_s, time=state.time_s,
        rate=state.rate, limit=state.limit_s, ros_offset=state.ros_offset_ns, speed=state.speed,
        real_time_factor=state.real_time_factor, paused=state.paused, request_id=state.request_id)


def read_time(data: bytes, arrived_s: float) -> ClockState:
    """Return the clock in a serialized SimulationTime; `arrived_s`: the own steady clock."""
    msg = fields_of(data, SimulationTime)
    if not (0.0 <= msg.steady <= _TIME_MAX_S and 0.0 <= msg.time <= msg.limit <= _TIME_MAX_S
            and SPEED_MIN <= msg.rate <= SPEED_MAX and is_speed(msg.speed)
            and 0.0 <= msg.real_time_factor < inf):
        refuse(msg, 'time', f'{msg.time} up to {msg.limit} at rate {msg.rate} and speed '
               f'{msg.speed} is not a valid clock state')
    return ClockState(min(msg.steady, arrived_s) if msg.host == host_id() else arrived_s, msg.time,
                      msg.rate, msg.limit, msg.ros_offset, msg.run, msg.speed,
                      msg.real_time_factor, msg.paused, msg.request_id)


def write_ack(ack: TickAck, site_id: str) -> bytes:
    """Return the serialized SimulationAck of a tick of this process."""
    return _pack_ack(site_id=site_id, process=ack.process, host=host_id(), pid=ack.pid,
                     run=ack.run, time=ack.time_s, until=ack.until_s)


def read_ack(data: bytes) -> TickAck:
    """Return a serialized SimulationAck; the process id is 0 unless it is of this machine."""
    msg = fields_of(data, SimulationAck)
    if not (0.0 <= msg.time <= _TIME_MAX_S and msg.until >= 0.0):
        refuse(msg, 'time', f'{msg.time} and {msg.until} are not valid times')
    return TickAck(msg.process[:TEXT_MAX], msg.until, msg.time, msg.run,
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
        refuse(msg, 'value',
               f'{msg.value} must be between {SPEED_MIN} and {SPEED_MAX}, or infinite')
    return Control(command, msg.value, msg.request_id)
