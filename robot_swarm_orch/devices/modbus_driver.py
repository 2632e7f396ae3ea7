# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driver for devices on a PLC, over Modbus TCP."""

from math import inf
import time
from typing import Any, Callable, Dict, Mapping, Optional, Sequence

from pymodbus.client import ModbusTcpClient
from pymodbus.exceptions import ModbusException
from robot_swarm_orch.devices.buttons import ButtonInputs
from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable
from robot_swarm_orch.devices.fire_panels import said_in_bits
from robot_swarm_orch.devices.freshness import max_age_s
from robot_swarm_orch.types import ALARM, SHUT
from robot_swarm_orch.util.documents import Json

_ANSWER_S = 0.3
_NO_ANSWER = 'the PLC does not answer'
# After so many devices in a row without an answer, the PLC itself counts as lost.
_UNANSWERED_MAX = 2
_EXCEPTIONS = {1: 'illegal function', 2: 'illegal data address', 3: 'illegal data value',
               4: 'device failure', 6: 'device busy', 10: 'gateway path unavailable',
               11: 'gateway target does not respond'}


class _Rejected(Exception):
    """One address cannot be used; the connection is sound."""


class ModbusDriver:
    """The devices of one PLC; each look reads their bits, so no state is ever kept."""

    def __init__(self, table: DeviceTable, clock: Callable[[], float] = time.monotonic,
                 data_dir: str = ''):
        """Connect with the first look, and again whenever the connection is lost."""
        server = table.server
        self._doors, self._panels, self._unit = table.doors, table.panels, server.get('unit', 1)
        self._asked: Dict[str, str] = {}
        self._order = list(dict.fromkeys((*table.panels, *table.doors, *table.buttons)))
        self._buttons, self._inputs = table.buttons, ButtonInputs(table.buttons, data_dir)
        self._heartbeat, self._max_age_s = server.get('heartbeat'), max_age_s(server)
        self._clock, self._toggled_s = clock, -inf
        self._beat: Optional[bool] = None
        self._client = ModbusTcpClient(server['host'], port=server.get('port', 502),
                                       timeout=_ANSWER_S, retries=0)

    def ask(self, door: str, opening: str) -> None:
        """Keep what a door is asked for; it is written with the next look."""
        if door in self._doors:
            self._asked[door] = opening
        elif door in self._buttons:
            self._inputs.queues[door].receive(self._clock(), opening)

    def look(self) -> Dict[str, DeviceSignal]:
        """Write what is asked, and return how each device is; a wrong address faults only one."""
        said = self._look_at_all()
        for name in self._buttons:  # after a gap, a button that is down may have been for long
            fault = said[name].fault
            self._inputs.level(name, self._clock(), None if fault else said[name].moving)
            said[name] = self._inputs.signal(name, fault)
        return said

    def _look_at_all(self) -> Dict[str, DeviceSignal]:
        """Exchange with each device; a button is `moving` while it is down."""
        said = dict.fromkeys(self._order, DeviceSignal(fault=_NO_ANSWER))
        unanswered = 0
        for name in tuple(self._order):
            if unanswered >= _UNANSWERED_MAX or not self._connect():
                return said
            try:
                said[name], unanswered = self._exchange(name), 0
            except _Rejected as error:
                said[name], unanswered = DeviceSignal(fault=str(error)), 0
            except (ModbusException, OSError):
                # Some PLCs ignore a wrong address, or hang up. The others go first next time.
                self._client.close()
                self._order.remove(name)
                self._order.append(name)
                unanswered += 1
        return said

    def _connect(self) -> bool:
        try:
            return bool(self._client.connected or self._client.connect())
        except (ModbusException, OSError):
            return False

    def _exchange(self, name: str) -> DeviceSignal:
        """Write the request of one device, and read its state."""
        if name in self._panels:
            said = said_in_bits(self._panels[name], self._bit)
            if said.opening == ALARM:
                return said
        elif name in self._buttons:
            said = DeviceSignal(moving=self._bit(self._buttons[name]['pressed']))
        else:
            if name in self._asked:
                self._write(self._doors[name]['ask'], self._asked[name])
            said = self._look_at(self._doors[name])
        return said if self._is_running() else DeviceSignal(
            fault=f'the heartbeat of the PLC has not changed within {self._max_age_s:g} s: is its '
                  'program running?')

    def _is_running(self) -> bool:
        """Return whether the PLC's program toggles its heartbeat bit, if it has one."""
        if self._heartbeat is None:
            return True
        beat, now_s = self._bit(self._heartbeat), self._clock()
        if self._beat is not None and beat != self._beat:
            self._toggled_s = now_s
        self._beat = beat
        return now_s - self._toggled_s <= self._max_age_s

    def _write(self, coils: Mapping[str, Mapping[str, int]], opening: str) -> None:
        """Set the coil of an opening after clearing the others: never two levels at once."""
        for level in sorted(coils, key=lambda level: level == opening):
            self._checked(coils[level], self._client.write_coil(
                coils[level]['coil'], opening == level, device_id=self._unit))

    def _look_at(self, door: Mapping[str, Mapping[str, Json]]) -> DeviceSignal:
        if 'fault' in door and self._bit(door['fault']):
            return DeviceSignal(fault='its PLC reports a fault')
        at = [level for level, place in door['open'].items() if self._bit(place)]
        if len(at) > 1:
            return DeviceSignal(fault=f'its PLC reports it at {" and ".join(at)} at once')
        is_shut = self._bit(door['shut']) if 'shut' in door else not at
        if at and is_shut:
            return DeviceSignal(fault='its PLC reports it as both open and closed')
        return DeviceSignal(at[0] if at else SHUT, moving=not (at or is_shut))

    def _bit(self, place: Mapping[str, int]) -> bool:
        client, unit = self._client, self._unit
        values: Sequence[int]
        if 'register' in place:
            if place['bit'] > 15:
                raise _Rejected(f'{place} in the device table: bit must be 0 to 15')
            values = [word >> place['bit'] & 1 for word in self._checked(
                place, client.read_holding_registers(place['register'], count=1,
                                                     device_id=unit)).registers]
        else:
            read = client.read_coils if 'coil' in place else client.read_discrete_inputs
            values = self._checked(place, read(place.get('coil', place.get('input', 0)), count=1,
                                               device_id=unit)).bits
        if not values:
            raise _Rejected(f'the PLC returns no value for {place}')
        return bool(values[0])

    @staticmethod
    def _checked(place: Mapping[str, int], answer: Any) -> Any:  # its class varies by version
        """Return an answer; _Rejected if it is an exception response."""
        if answer.isError():
            code = getattr(answer, 'exception_code', 0)
            raise _Rejected(f'the PLC rejects {place} with exception {code:02d} '
                            f'({_EXCEPTIONS.get(code, "unknown")}): check the device table')
        return answer

    def close(self) -> None:
        """End the connection; doors stay as they are."""
        self._client.close()
