# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the bits of a PLC mean for its doors, panels and buttons, whatever the protocol."""

from math import inf
from typing import Callable, Dict, List, Mapping, Optional, Tuple

from robot_swarm_orch.devices.buttons import ButtonInputs
from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable
from robot_swarm_orch.devices.fire_panels import said_in_bits
from robot_swarm_orch.devices.freshness import max_age_s
from robot_swarm_orch.types import ALARM, OPEN, SHUT
from robot_swarm_orch.util.documents import Json

Place = Mapping[str, Json]
"""Where a PLC keeps a value, as the device table has it."""

Read = Callable[[Place], int]
"""Returns the value at a place; a bit is set unless it is 0. Raises Unusable."""


class Unusable(Exception):
    """One place cannot be read or written; the connection is sound."""


class PlcDevices:
    """The devices of one table: what they are asked for, and their states by the PLC's bits."""

    def __init__(self, table: DeviceTable, data_dir: str = ''):
        """Start without requests. data_dir: where presses are kept."""
        self.names = tuple(dict.fromkeys((*table.panels, *table.doors, *table.buttons)))
        self.asked: Dict[str, str] = {}  # by door
        self._table, self._inputs = table, ButtonInputs(table.buttons, data_dir)
        self._heartbeat, self._max_age_s = table.server.get('heartbeat'), max_age_s(table.server)
        self._beat: Optional[int] = None
        self._beat_s = self._first_read_s = -inf

    def ask(self, now_s: float, name: str, opening: str) -> None:
        """Keep the request to a door, or pass it to a button's presses."""
        if name in self._table.doors:
            self.asked[name] = opening
        elif name in self._table.buttons:
            self._inputs.queues[name].receive(now_s, opening)

    def state(self, now_s: float, name: str, read: Read) -> DeviceSignal:
        """Return the state of a device; a button is `moving` while it is down."""
        table = self._table
        if name in table.panels:
            state = said_in_bits(table.panels[name], lambda place: bool(read(place)))
            if state.opening == ALARM:
                return state
        elif name in table.buttons:
            state = DeviceSignal(moving=bool(read(table.buttons[name]['pressed'])))
        else:
            state = _door_state(table.doors[name], read)
        fault = self._heartbeat_fault(now_s, read)
        return DeviceSignal(fault=fault) if fault else state

    def with_presses(self, now_s: float,
                     states: Mapping[str, DeviceSignal]) -> Dict[str, DeviceSignal]:
        """Return the states of all devices, with each button's position turned into presses."""
        signals = dict(states)
        for name in self._table.buttons:  # after a gap, one that is down may have been for long
            fault = states[name].fault
            self._inputs.level(name, now_s, None if fault else states[name].moving)
            signals[name] = self._inputs.signal(name, fault)
        return signals

    def forget_heartbeat(self) -> None:
        """Wait for a new change: a restart resets the value even if no program runs afterwards."""
        self._beat, self._beat_s = None, -inf

    def _heartbeat_fault(self, now_s: float, read: Read) -> str:
        """Return '' if the PLC's program changes its heartbeat, or if it has none."""
        if self._heartbeat is None:
            return ''
        beat = read(self._heartbeat)
        if self._beat is None:
            self._first_read_s = now_s
        elif beat != self._beat:
            self._beat_s = now_s
        self._beat = beat
        if now_s - self._beat_s <= self._max_age_s:
            return ''
        if now_s - self._first_read_s <= self._max_age_s:
            return 'connected, and waiting for the heartbeat of the PLC to change'
        return (f'the heartbeat of the PLC has not changed within {self._max_age_s:g} s: is its '
                'program running?')


def request_bits(door: Mapping[str, Mapping[str, Json]], opening: str) -> List[Tuple[Place, bool]]:
    """Return the bits of a request, to be written in this order: never two levels at once."""
    levels = sorted(door['ask'], key=lambda level: level == opening)
    return [(door['ask'][level], level == opening) for level in levels]


def _door_state(door: Mapping[str, Mapping[str, Json]], read: Read) -> DeviceSignal:
    if 'fault' in door and read(door['fault']):
        return DeviceSignal(fault='its PLC reports a fault')
    at = [level for level, place in door[OPEN].items() if read(place)]
    if len(at) > 1:
        return DeviceSignal(fault=f'its PLC reports it at {" and ".join(at)} at once')
    is_shut = bool(read(door['shut'])) if 'shut' in door else not at
    if at and is_shut:
        return DeviceSignal(fault='its PLC reports it as both open and closed')
    return DeviceSignal(at[0] if at else SHUT, moving=not (at or is_shut))
