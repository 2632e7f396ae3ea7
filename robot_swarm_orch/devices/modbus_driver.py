# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Driver for devices on a PLC, over Modbus TCP."""

import time
from typing import Any, Callable, Dict, Mapping, Sequence

from pymodbus.client import ModbusTcpClient
from pymodbus.exceptions import ModbusException
from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable
from robot_swarm_orch.devices.plc_devices import PlcDevices, request_bits, Unusable

_ANSWER_S = 0.3
_NO_ANSWER = 'the PLC does not answer'
# After so many devices in a row without an answer, the PLC itself counts as lost.
_UNANSWERED_MAX = 2
_EXCEPTIONS = {1: 'illegal function', 2: 'illegal data address', 3: 'illegal data value',
               4: 'device failure', 6: 'device busy', 10: 'gateway path unavailable',
               11: 'gateway target does not respond'}


class ModbusDriver:
    """The devices of one PLC; each look reads their bits, so no state is ever kept."""

    def __init__(self, table: DeviceTable, clock: Callable[[], float] = time.monotonic,
                 data_dir: str = ''):
        """Connect with the first look, and again whenever the connection is lost."""
        server = table.server
        self._doors, self._unit, self._clock = table.doors, server.get('unit', 1), clock
        self._devices = PlcDevices(table, data_dir)
        self._order = list(self._devices.names)
        self._client = ModbusTcpClient(server['host'], port=server.get('port', 502),
                                       timeout=_ANSWER_S, retries=0)

    def ask(self, door: str, opening: str) -> None:
        """Keep what a door is asked for; it is written with the next look."""
        self._devices.ask(self._clock(), door, opening)

    def look(self) -> Dict[str, DeviceSignal]:
        """Write what is asked, and return how each device is; a wrong address faults only one."""
        said = self._look_at_all()
        return self._devices.with_presses(self._clock(), said)

    def _look_at_all(self) -> Dict[str, DeviceSignal]:
        """Exchange with each device; a button is `moving` while it is down."""
        said = dict.fromkeys(self._order, DeviceSignal(fault=_NO_ANSWER))
        unanswered = 0
        for name in tuple(self._order):
            if unanswered >= _UNANSWERED_MAX or not self._connect():
                return said
            try:
                said[name], unanswered = self._exchange(name), 0
            except Unusable as error:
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
        if name in self._devices.asked:
            for place, is_set in request_bits(self._doors[name], self._devices.asked[name]):
                self._checked(place, self._client.write_coil(
                    place['coil'], is_set, device_id=self._unit))
        return self._devices.state(self._clock(), name, self._bit)

    def _bit(self, place: Mapping[str, int]) -> bool:
        client, unit = self._client, self._unit
        values: Sequence[int]
        if 'register' in place:
            if place['bit'] > 15:
                raise Unusable(f'{place} in the device table: bit must be 0 to 15')
            values = [word >> place['bit'] & 1 for word in self._checked(
                place, client.read_holding_registers(place['register'], count=1,
                                                     device_id=unit)).registers]
        else:
            read = client.read_coils if 'coil' in place else client.read_discrete_inputs
            values = self._checked(place, read(place.get('coil', place.get('input', 0)), count=1,
                                               device_id=unit)).bits
        if not values:
            raise Unusable(f'the PLC returns no value for {place}')
        return bool(values[0])

    @staticmethod
    def _checked(place: Mapping[str, int], answer: Any) -> Any:  # its class varies by version
        """Return an answer; Unusable if it is an exception response."""
        if answer.isError():
            code = getattr(answer, 'exception_code', 0)
            raise Unusable(f'the PLC rejects {place} with exception {code:02d} '
                           f'({_EXCEPTIONS.get(code, "unknown")}): check the device table')
        return answer

    def close(self) -> None:
        """End the connection; doors stay as they are."""
        self._client.close()
