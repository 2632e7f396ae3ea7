# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that a conveyor or dispenser is ready before a robot picks or drops a load there.

One is asked from when the robot stands at its place until the robot's payload device has said that
the pick or drop is done: all of that stands in the log, so a new leader asks for the same at once.
It is never asked without a robot there: a dispenser might let a load fall. The pick or drop is
commanded only while the newest word of the device says that it is ready, is fresh, and answers a
request for this very act: between two acts it is asked for nothing for a while, so that it can
tell them apart.

One that is silent, has a fault, or does not get ready for long is out of order: no order sets out
for its place, and loads that are on their way go elsewhere if they can (`drop_places.py`).
"""

from dataclasses import dataclass
from math import inf
from typing import Dict, Iterable, Mapping, Optional, Tuple

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.device_polling import DevicePolling, FAULT_COUNTS_S
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.robot_reasons import DeviceTrouble
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import DeviceRequest, DeviceState, OPEN, SHUT

Act = Tuple[str, int, str]
"""An order, its leg, and whether its load is picked, dropped or set down."""

_AT: Mapping[int, str] = {
    State.AT_PICK: 'pick', State.PICKING: 'pick', State.PICK_IN_DOUBT: 'pick',
    State.AT_DROP: 'drop', State.DROPPING: 'drop', State.DROP_IN_DOUBT: 'drop',
    State.AT_SET_DOWN: 'set_down', State.SETTING_DOWN: 'set_down',
    State.SET_DOWN_IN_DOUBT: 'set_down'}
"""In which states of its order a robot needs the device at which of its places."""

_BEFORE = (State.AT_PICK, State.AT_DROP, State.AT_SET_DOWN)
"""Those in which the robot has not begun, and the device should get ready."""

_ASK_S, _ANSWER_S = 0.2, 1.0
"""How often each device is asked, and how long its first answer may take [s]."""

_APART_S = 1.0
"""For so long a device is asked for nothing between two acts [s]."""

_PATIENCE, _PATIENCE_S = 4.0, 10.0
"""One is out of order after so many times what it takes to get ready, and so long at least [s]."""

_AGAIN_S = 60.0
"""One that did not get ready is tried again after this long [s]."""

_DOWN = {'conveyor': OrderReason.CONVEYOR_DOWN, 'dispenser': OrderReason.DISPENSER_DOWN}


@dataclass
class _Device:
    """What is known of one device, and asked of it."""

    state: Optional[DeviceState] = None
    heard_s: float = -inf          # when the request was sent that it answered last
    act: Optional[Act] = None      # what it is asked for, None: nothing
    asked_s: float = -inf          # since when it is asked for that
    late_s: float = -inf           # when it was last given up
    fault: str = ''                # the newest one, and when it was last told of
    faulty_s: float = -inf


class Handovers:
    """All conveyors and dispensers of a site; one object a leadership."""

    def __init__(self, site: Site, term: int, config: CoordinatorConfig, now_s: float):
        """Know nothing yet: none is ready."""
        self._config, self._since_s, self._asking = config, now_s, DevicePolling(term, _ASK_S)
        self._devices: Dict[str, _Device] = {}
        self.change_site(site)

    def change_site(self, site: Site) -> None:
        """Go by another version of the site."""
        self._known = {one.name: one for one in site.handovers}
        self._at = {one.place: one.name for one in site.handovers}
        self._devices = {name: self._devices.get(name) or _Device() for name in self._known}

    def hear(self, now_s: float, state: DeviceState) -> None:
        """Take in what a device says; an answer to another leader, or an older one, is nothing."""
        device = self._devices.get(state.device)
        if device is None:
            return
        sent_s = self._asking.sent_s(state.seq, device.state.seq if device.state else 0)
        if sent_s is not None:
            device.state, device.heard_s = state, sent_s
            if state.fault:
                device.fault, device.faulty_s = state.fault, now_s

    def need(self, now_s: float, orders: Iterable[OrderRecord]) -> None:
        """Work out what to ask for; orders: those that robots carry out."""
        if not self._devices:
            return
        there = {order.place(_AT[order.state]): order for order in orders
                 if order.state in _AT and not order.wait_ms}
        for name, device in self._devices.items():
            order = there.get(self._known[name].place)
            act = None if order is None else (order.order_id, order.leg, _AT[order.state])
            if act != device.act and (device.act is not None
                                      or now_s - device.asked_s >= _APART_S):
                device.act = act if device.act is None else None  # by way of none to the next
                device.asked_s = now_s
                self._asking.hurry()
            if device.act is None or order is None or order.state not in _BEFORE:
                continue
            patience_s = max(_PATIENCE_S, _PATIENCE * self._known[name].opens_s)
            if self._is_ready(now_s, device):
                device.late_s = -inf
            elif now_s - device.asked_s > patience_s:
                device.late_s = now_s

    def _is_ready(self, now_s: float, device: _Device) -> bool:
        state = device.state
        return (state is not None and device.act is not None and device.heard_s >= device.asked_s
                and now_s - device.heard_s <= self._config.device_silent_s
                and state.opening == OPEN and not (state.moving or state.fault))

    def waits_for(self, now_s: float, place: str) -> str:
        """Return the device at a place that is not ready for the robot there, '' if none."""
        name = self._at.get(place, '')
        return name if name and not self._is_ready(now_s, self._devices[name]) else ''

    def needed_by(self, now_s: float, order: OrderRecord) -> str:
        """Return the device for which the robot of an order waits, '' if for none."""
        if order.state not in _BEFORE or order.wait_ms:
            return ''
        return self.waits_for(now_s, order.place(_AT[order.state]))

    def asked_for_s(self, now_s: float, name: str) -> float:
        """Return for how long a device has been asked for what it is asked now [s]."""
        return max(0.0, now_s - max(self._devices[name].asked_s, self._since_s))

    def requests(self, now_s: float) -> Tuple[DeviceRequest, ...]:
        """Return what to say to the devices now."""
        seq = self._asking.due(now_s) if self._devices else None
        return () if seq is None else tuple(
            DeviceRequest(name, SHUT if device.act is None else OPEN, seq, self._config.node_id)
            for name, device in self._devices.items())

    # What people and other decisions have to know

    def are_known(self, now_s: float) -> bool:
        """Return whether all have answered this leader, or had the time for it."""
        return now_s - self._since_s > _ANSWER_S or all(
            device.state is not None for device in self._devices.values())

    def out_of_order(self, now_s: float) -> Dict[str, str]:
        """
        Return the places whose device does not work, and what is wrong in words.

        These go into the log, so they stay the same while nothing else is wrong.
        """
        words = {name: self._why_out_of_order(now_s, device)
                 for name, device in self._devices.items()}
        return {self._known[name].place: _DOWN[self._known[name].kind](device=name, trouble=why)
                for name, why in words.items() if why}

    def _why_out_of_order(self, now_s: float, device: _Device) -> str:
        if now_s - device.faulty_s < FAULT_COUNTS_S:
            return f'fault: {device.fault}'
        if now_s - max(device.heard_s, self._since_s) > _PATIENCE_S:
            return 'offline' if device.state else 'never connected'
        return 'timed out getting ready' if now_s - device.late_s < _AGAIN_S else ''

    def says(self, now_s: float) -> Dict[str, str]:
        """Return what each device says, in words for people."""
        return {name: self._in_words(now_s, device) for name, device in self._devices.items()}

    def _in_words(self, now_s: float, device: _Device) -> str:
        if device.state is None:
            return DeviceTrouble.NEVER_CONNECTED()
        if now_s - device.heard_s > self._config.device_silent_s:
            return DeviceTrouble.OFFLINE(for_s=now_s - device.heard_s)
        if device.state.fault:
            return DeviceTrouble.FAULT(fault=device.state.fault)
        if self._is_ready(now_s, device):
            return 'ready'
        if now_s - device.late_s < _AGAIN_S:
            return DeviceTrouble.TIMED_OUT()
        return 'not ready' + ('' if device.act is None else
                              f', requested for {now_s - device.asked_s:.0f} s')
