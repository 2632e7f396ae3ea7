# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Messages of simulation time to values and back; the rules are those of `wire.py`."""

from functools import lru_cache
from math import inf
import os
from pathlib import Path
import secrets
from struct import Struct
from typing import Any, Optional, Sequence, Tuple, Union

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.msg import SimulationAck, SimulationControl, SimulationTime
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.packed.cdr import aligned
from robot_swarm_orch.nodes.messages.packed.flat import Flat
from robot_swarm_orch.nodes.messages.wire_checks import (
    DURATION_S, member, refuse, TEXT_MAX, within)
from robot_swarm_orch.security.message_authentication import without_seal
from robot_swarm_orch.simtime.state import (
    ClockState, Command, Control, is_speed, SPEED_MAX, SPEED_MIN, TickAck)

_TIME_MAX_S = 1e9
# Every process handles these two many times a second. Their beginnings hardly ever change.
_PREFIXES = {SimulationTime: '$$I', SimulationAck: '$$$II'}
_TIME, _ACK = Struct('<ddddqdd?7xQ'), Struct('<dd')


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
    return _prefix(site_id, host_id(), state.run) + _TIME.pack(
        state.steady_s, state.time_s, state.rate, state.limit_s, state.ros_offset_ns, state.speed,
        state.real_time_factor, state.paused, state.request_id)


def read_time(data: bytes, arrived_s: float) -> ClockState:
    """Return the clock in a serialized SimulationTime; `arrived_s`: the own steady clock."""
    (_, host, run), numbers = _fields(data, SimulationTime, _TIME)
    steady_s, time_s, rate, limit_s, offset_ns, speed, factor, paused, request_id = numbers
    if not (0.0 <= steady_s <= _TIME_MAX_S and 0.0 <= time_s <= limit_s <= _TIME_MAX_S
            and SPEED_MIN <= rate <= SPEED_MAX and is_speed(speed) and 0.0 <= factor < inf):
        raise WireError(f'SimulationTime.time: {time_s} up to {limit_s} at rate {rate} and speed '
                        f'{speed} is not a valid clock state')
    return ClockState(min(steady_s, arrived_s) if host == host_id() else arrived_s, time_s, rate,
                      limit_s, offset_ns, run, speed, factor, paused, request_id)


def write_ack(ack: TickAck, site_id: str) -> bytes:
    """Return the serialized SimulationAck of a tick of this process."""
    return (_prefix(site_id, ack.process, host_id(), ack.pid, ack.run)
            + _ACK.pack(ack.time_s, ack.until_s))


def read_ack(data: bytes) -> TickAck:
    """Return a serialized SimulationAck; the process id is 0 unless it is of this machine."""
    (_, process, host, pid, run), (time_s, until_s) = _fields(data, SimulationAck, _ACK)
    if not (0.0 <= time_s <= _TIME_MAX_S and until_s >= 0.0):
        raise WireError(f'SimulationAck.time: {time_s} and {until_s} are not valid times')
    return TickAck(process[:TEXT_MAX], until_s, time_s, run, pid if host == host_id() else 0)


@lru_cache(maxsize=16)
def _prefix(*values: Union[str, int]) -> bytes:
    """Return the strings and uint32 that a message begins with, padded for the numbers behind."""
    data = Flat(''.join('$' if isinstance(value, str) else 'I' for value in values)).write(*values)
    return data.ljust(aligned(len(data), 8), b'\0')


def _fields(data: bytes, message: type, numbers: Struct) -> Tuple[Sequence[Any], Sequence[Any]]:
    """Return the fields before the first float64 of a serialized message, and those from there."""
    data = without_seal(data)
    start = _read_prefix(data[:-numbers.size], message)
    if start is not None:
        return start, numbers.unpack(data[-numbers.size:])
    msg = read_message(data, message)
    values = [getattr(msg, name) for name in msg.get_fields_and_field_types()]
    return values[:len(_PREFIXES[message])], values[len(_PREFIXES[message]):]


@lru_cache(maxsize=256)
def _read_prefix(data: bytes, message: type) -> Optional[Sequence[Any]]:
    """Return the values that `_prefix` has packed, None for other bytes."""
    values = Flat(_PREFIXES[message]).read(data)
    return values if values is not None and len(_prefix(*values)) == len(data) else None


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
