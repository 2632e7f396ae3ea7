# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Driver for devices on a PLC, over OPC UA.

A thread writes the requests and polls the variables, so a slow PLC never holds up the node. It
polls instead of subscribing: each answer proves that the values are current, whereas a silent
subscription may be a constant value or a frozen server.
"""

import asyncio
from collections import deque
from contextlib import suppress
from functools import partial
import threading
import time
from typing import Callable, Deque, Dict, Iterator, Mapping, NamedTuple

from robot_swarm_orch.devices.device_table import DeviceSignal, DeviceTable
from robot_swarm_orch.devices.opcua_sessions import Rejected, Sessions
from robot_swarm_orch.devices.opcua_variables import NotRunning, Values, Variables
from robot_swarm_orch.devices.plc_devices import Place, PlcDevices, request_bits, Unusable
from robot_swarm_orch.types import SHUT
from robot_swarm_orch.util.documents import Json

FRESH_S = 1.0
"""Values count for this long after they were requested from the server [s]."""

_POLL_S = 0.1
# Before the next attempt to connect; a rejected one costs the PLC a handshake and a log entry.
_PAUSE_S, _REJECTED_PAUSE_S = 1.0, 5.0
_READINGS_MAX = 20
_CLOSE_S = 2.0
_NO_ANSWER = 'the OPC UA server does not answer'


class _Request(NamedTuple):
    """What a door is asked for."""

    opening: str
    serial: int  # counts the changes, so that a repeated opening differs from the earlier one


class _Reading(NamedTuple):
    """The outcome of one poll."""

    requested_s: float
    values: Values
    requests: Mapping[str, _Request]  # those that had been written before, by door
    unwritten: Mapping[str, str]  # why one could not be, by door
    fault: str = ''  # of the whole PLC; the rest is then empty


class OpcUaDriver:
    """The devices of one OPC UA server."""

    def __init__(self, table: DeviceTable, clock: Callable[[], float] = time.monotonic,
                 data_dir: str = ''):
        """Begin to connect; ConfigError for files that can't be used. clock: steady [s]."""
        self._table, self._clock = table, clock
        self._devices = PlcDevices(table, data_dir)
        self._sessions = Sessions(table.server, data_dir)
        self._requests: Dict[str, _Request] = {}  # by door; the thread copies it
        self._readings: Deque[_Reading] = deque(maxlen=_READINGS_MAX)  # from the thread
        self._last = _Reading(clock(), {}, {}, {}, _NO_ANSWER)
        self._is_closed = False  # ends the thread's loops even if the library swallows a cancel
        self._loop = asyncio.new_event_loop()
        self._task = self._loop.create_task(self._stay_connected())
        self._thread = threading.Thread(target=self._run, name='opcua', daemon=True)
        self._thread.start()

    def ask(self, door: str, opening: str) -> None:
        """Keep what a door is asked for; it is written with the next poll."""
        self._devices.ask(self._clock(), door, opening)
        known = self._requests.get(door)
        if door in self._table.doors and (known is None or known.opening != opening):
            self._requests[door] = _Request(opening, known.serial + 1 if known else 0)

    def look(self) -> Dict[str, DeviceSignal]:
        """Return the state of each device; without a current and good value it has a fault."""
        for _ in range(len(self._readings)):
            self._last = self._readings.popleft()
            if self._readings:
                self._states()  # a button may be down in this reading alone
        return self._states()

    def close(self) -> None:
        """End the session; doors stay as they are."""
        self._is_closed = True
        with suppress(RuntimeError):  # the thread has ended
            self._loop.call_soon_threadsafe(self._task.cancel)
        self._thread.join(_CLOSE_S)

    def _states(self) -> Dict[str, DeviceSignal]:
        now_s, devices = self._clock(), self._devices
        fault = self._last.fault
        if fault:
            devices.forget_heartbeat()
        elif now_s - self._last.requested_s > FRESH_S:
            fault = _NO_ANSWER
        return devices.with_presses(now_s, {
            name: DeviceSignal(fault=fault) if fault else self._state(now_s, name)
            for name in devices.names})

    def _state(self, now_s: float, name: str) -> DeviceSignal:
        reading = self._last
        if name in reading.unwritten:
            return DeviceSignal(fault=reading.unwritten[name])
        try:
            state = self._devices.state(now_s, name, partial(_value_at, reading.values))
        except Unusable as error:
            return DeviceSignal(fault=str(error))
        # The node reports this as the answer to the latest request. If the PLC did not have that
        # yet, the door may be closing on the one before.
        request = self._requests.get(name)
        if (request and state.opening == request.opening != SHUT
                and reading.requests.get(name) != request):
            return DeviceSignal(moving=True)
        return state

    # The rest runs in the thread.

    def _run(self) -> None:
        with suppress(asyncio.CancelledError):
            self._loop.run_until_complete(self._task)
        self._loop.close()

    async def _stay_connected(self) -> None:
        while not self._is_closed:
            pause_s = _PAUSE_S
            try:
                async with self._sessions.session() as client:
                    await self._poll(Variables(client, _nodes(self._table),
                                               self._table.server.get('namespace', '')))
            except Rejected as error:
                self._report_fault(str(error))
                pause_s = _REJECTED_PAUSE_S
            except Exception as error:
                self._report_lost(error)
            await asyncio.sleep(pause_s)

    async def _poll(self, variables: Variables) -> None:
        """Write and read until the session fails, and report that before it is closed."""
        try:
            values = await variables.read()
            while not self._is_closed:
                requests = self._requests.copy()
                unwritten = await self._write(variables, requests, values)
                requested_s = self._clock()
                values = await variables.read()
                self._readings.append(_Reading(requested_s, values, requests, unwritten))
                await asyncio.sleep(_POLL_S)
        except Exception as error:
            self._report_lost(error)

    async def _write(self, variables: Variables, requests: Mapping[str, _Request],
                     values: Values) -> Dict[str, str]:
        """Write the request bits that differ on the PLC; return the failures by door."""
        unwritten = {}
        for name, (opening, _) in requests.items():
            try:
                for place, is_set in request_bits(self._table.doors[name], opening):
                    if values[place['node']] != is_set:
                        await variables.write(place['node'], is_set)
            except Unusable as error:
                unwritten[name] = str(error)
        return unwritten

    def _report_lost(self, error: Exception) -> None:
        if isinstance(error, NotRunning):
            self._report_fault(str(error))
        elif isinstance(error, (TimeoutError, asyncio.TimeoutError)):
            self._report_fault(_NO_ANSWER)
        else:
            self._report_fault(f'no connection to the OPC UA server at {self._sessions.url}: '
                               f'{str(error) or type(error).__name__}')

    def _report_fault(self, fault: str) -> None:
        self._readings.append(_Reading(self._clock(), {}, {}, {}, fault))


def _nodes(table: DeviceTable) -> Iterator[str]:
    """Yield the node of each place in a table."""
    def within(entry: Json) -> Iterator[str]:
        if isinstance(entry, dict):
            if isinstance(entry.get('node'), str):
                yield entry['node']
            for part in entry.values():
                yield from within(part)
    for section in (table.server, table.doors, table.panels, table.buttons):
        yield from within(section)


def _value_at(values: Values, place: Place) -> int:
    """Return the value of a variable, one of its bits, or whether it equals a number."""
    value = values[place['node']]
    if isinstance(value, str):
        raise Unusable(value)
    if 'bit' in place:
        return value >> place['bit'] & 1
    return value == place['equals'] if 'equals' in place else value
