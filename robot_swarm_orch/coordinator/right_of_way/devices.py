# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Requests doors, gates and lifts to open for approaching robots, and tracks their state.

A node in a doorway is given only while the newest word of its door says that it is open, and that
word is fresh (`coordinator/device_polling.py`). A door that is silent, faulty or unknown is shut.

A door is asked to open in time for a robot that comes, and for as long as anybody owns a node in
the doorway: that stands in the log, so a new leader asks for the same at once. Of doors that
exclude each other, those of an airlock, one is asked at a time, and only once the others say that
they are shut: first the one with a robot in it, then the one that was wanted first. A lift is
asked to open at a level (`lifts.py`), and is open there for nobody once it is to go elsewhere.

One that stays shut though it was asked for long, or has a fault, is out of order: robots look for
another way, as they do where people have blocked one. It is asked on until it opens. The time for
which it is held open does not count, however slow the robot is.
"""

from dataclasses import dataclass
from math import hypot, inf
from typing import Dict, FrozenSet, Iterable, List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.device_polling import DevicePolling, FAULT_COUNTS_S
from robot_swarm_orch.coordinator.right_of_way.lifts import (
    entry_of, fetching_s, level_for_comers, level_for_rider, owner_of)
from robot_swarm_orch.coordinator.right_of_way.reservation_request import ReservationRequest
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.domain.robot_reasons import DeviceTrouble
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.model import Device
from robot_swarm_orch.types import DeviceRequest, DeviceState, OPEN, Report, SHUT

_ASK_S = 0.2
"""How often each device is asked, which also tells how old its answer is [s]."""

_EARLY_S = 1.0
"""So long before a robot arrives its door had better be open [s]."""

_LINGER_S = 2.0
"""A door that nobody needs any more is held open for this long, since robots follow others [s]."""

_PATIENCE = 4.0
_PATIENCE_S = 10.0
"""A door is out of order after so many times what it takes to open, and so long at least [s]."""


@dataclass
class _Door:
    """What is known of one device, and asked of it: SHUT, or one of its openings."""

    opens_s: float                        # what it took to open last, but no less than it should
    state: Optional[DeviceState] = None
    heard_s: float = -inf                 # when the request was sent that it answered last
    opened: str = SHUT                    # where it was last open
    asked: str = SHUT
    asked_s: float = -inf                 # since when it is asked for that
    awaited_s: float = -inf               # since then it has not been open as asked
    needed_s: float = -inf                # when somebody needed it last
    is_late: bool = False                 # whether it did not open for long
    faulty_s: float = -inf                # when it last told of a fault


class Devices:
    """All devices of a site; one object a leadership, whatever becomes of the site."""

    def __init__(self, site: Site, term: int, robot: RobotConfig, config: CoordinatorConfig,
                 now_s: float, units: Optional[Units] = None):
        """Know nothing yet: all doors are shut. units: of the site, if already worked out."""
        self._config, self._speed_mps = config, robot.speed_mps
        self._since_s, self._asking = now_s, DevicePolling(term, _ASK_S)
        self._doors: Dict[str, _Door] = {}
        self.closed: FrozenSet[int] = frozenset()  # doorways that robots had better go round
        # Lifts that may have a robot in their door, at a level that this leader has yet to hear.
        self._unplaced = {device.name for device in site.devices if device.is_lift}
        self.change_site(site, units)

    def change_site(self, site: Site, units: Optional[Units] = None) -> None:
        """Go by another version of the site."""
        self._units = (units or Units(site)) if site.devices else None
        self._site, self._guards = site, site.guards
        self._devices = {device.name: device for device in site.devices}
        self._doors = {device.name: self._doors.get(device.name) or _Door(device.opens_s)
                       for device in site.devices}
        self._against = {name: frozenset(device.excludes) | {
            other.name for other in site.devices if name in other.excludes}
            for name, device in self._devices.items()}

    # What they say

    def hear(self, now_s: float, state: DeviceState) -> None:
        """Take in what a device says; an answer to another leader, or an older one, is nothing."""
        door = self._doors.get(state.device)
        if door is None:
            return
        sent_s = self._asking.sent_s(state.seq, door.state.seq if door.state else 0)
        if sent_s is None:
            return
        was = _opening(door.state)
        door.state, door.heard_s, door.opened = state, sent_s, _opening(state) or door.opened
        if state.fault:
            door.faulty_s = now_s
        if door.asked and _opening(state) == door.asked:
            if was != door.asked:
                door.opens_s = max(self._devices[state.device].opens_s, now_s - door.awaited_s)
            door.is_late, door.awaited_s = False, now_s

    def _is_fresh(self, now_s: float, door: _Door) -> bool:
        return now_s - door.heard_s <= self._config.device_silent_s

    def open_nodes(self, now_s: float) -> FrozenSet[int]:
        """Return the nodes in doorways that robots may enter now."""
        return frozenset(
            node for name, device in self._devices.items() for door in (self._doors[name],)
            if self._is_fresh(now_s, door) and not (
                device.is_lift and _opening(door.state) != door.asked)
            for node in device.openings.get(_opening(door.state), ()))

    def _is_out_of_order(self, now_s: float, name: str) -> bool:
        door = self._doors[name]
        heard_s = max(door.heard_s, self._since_s)
        return (door.is_late or now_s - heard_s > max(_PATIENCE_S, self._config.device_silent_s)
                or now_s - door.faulty_s < FAULT_COUNTS_S)

    def says(self, now_s: float) -> Dict[str, str]:
        """Return what each device says, in words for people."""
        return {name: self._in_words(now_s, name) for name in self._devices}

    def _in_words(self, now_s: float, name: str) -> str:
        door = self._doors[name]
        if name in self._unplaced and now_s - self._since_s > self._config.device_silent_s:
            return DeviceTrouble.KEPT_FOR_ROBOT()
        if door.state is None:
            return DeviceTrouble.NEVER_CONNECTED()
        if not self._is_fresh(now_s, door):
            return DeviceTrouble.OFFLINE(for_s=now_s - door.heard_s)
        if door.state.fault:
            return DeviceTrouble.FAULT(fault=door.state.fault)
        is_lift, is_at = self._devices[name].is_lift, _opening(door.state)
        if is_at and is_at == door.asked or is_at == OPEN:
            return f'open at {is_at}' if is_lift else 'open'
        asked = (f', requested to open {f"at {door.asked} " * is_lift}for '
                 f'{now_s - door.asked_s:.0f} s'
                 if door.asked else '')
        position = f'open at {is_at}' if is_at else 'closed'
        return ('moving' if door.state.moving else position) + asked

    def shut_before(self, now_s: float,
                    nodes: Iterable[int]) -> Optional[Tuple[int, str, str]]:
        """Return (node, 'device', name) of the first of some nodes whose door is not open."""
        if not self._guards:
            return None
        open_nodes = self.open_nodes(now_s)
        return next(((node, 'device', self._guards[node].name) for node in nodes
                     if node in self._guards and node not in open_nodes
                     and self._guards[node].cabin.isdisjoint(open_nodes)), None)

    def troubles(self, now_s: float) -> List[str]:
        """Return which devices a person should look after, in words."""
        return [f'{device.kind} {name}: {self._in_words(now_s, name)}'
                f'{self._had_fault(now_s, name)}'
                for name, device in self._devices.items() if self._is_out_of_order(now_s, name)]

    def _had_fault(self, now_s: float, name: str) -> str:
        door = self._doors[name]
        ago_s = now_s - door.faulty_s
        if ago_s >= FAULT_COUNTS_S or door.state is None or door.state.fault:
            return ''
        return f'; it reported a fault {ago_s:.0f} s ago'

    # What they are asked for

    def need(self, now_s: float, owner: Mapping[int, int],
             wishes: Iterable[ReservationRequest], calls: Mapping[int, float] = {}) -> None:
        """
        Work out which devices have to be open.

        owner: who owns which node. wishes: what robots want (their reservation requests).
        calls: when the schedule has a robot set out for each lift [s], by the node of its entry.
        """
        if not self._doors:
            return
        self.closed = frozenset(node for name, device in self._devices.items()
                                if self._is_out_of_order(now_s, name) for node in device.nodes)
        since = {device.name: -inf for node, device in self._guards.items() if node in owner}
        comers: Dict[str, List[Tuple[float, int]]] = {}
        for wish in wishes:
            for device in self._coming_to(now_s, wish):
                since[device.name] = min(since.get(device.name, inf), wish.since_s)
                if device.is_lift:
                    comers.setdefault(device.name, []).append(
                        (wish.since_s, entry_of(device, self._route(wish.report))))
        for node, depart_s in calls.items():
            lift = self._guards[node]
            if lift.name not in since and depart_s - now_s <= fetching_s(
                    lift, self._doors[lift.name].opened, node):
                since[lift.name], comers[lift.name] = now_s, [(now_s, node)]
        for name in since:
            self._doors[name].needed_s = now_s
        for name, door in self._doors.items():
            if door.is_late or now_s - door.needed_s < _LINGER_S:
                since.setdefault(name, inf)
        opening: List[str] = []
        for name in sorted(since, key=lambda name: (since[name], name)):
            if self._against[name].isdisjoint(opening):
                opening.append(name)
        reports = {wish.number: wish.report for wish in wishes} if self._site.rides else {}
        for name, door in self._doors.items():
            is_due = name in opening and all(
                self._is_shut(now_s, other) for other in self._against[name])
            self._ask(now_s, name, door, SHUT if not is_due else self._level(
                now_s, name, owner, reports, comers.get(name, ()))
                if self._devices[name].is_lift else OPEN)
        self._unplaced = {name for name in self._unplaced.intersection(self._doors)
                          if since.get(name) == -inf and not self._doors[name].asked}

    def _is_shut(self, now_s: float, name: str) -> bool:
        door = self._doors[name]
        return (door.asked == SHUT and self._is_fresh(now_s, door) and door.state is not None
                and door.state.opening == SHUT and not door.state.moving)

    def _level(self, now_s: float, name: str, owner: Mapping[int, int],
               reports: Mapping[int, Report], comers: Iterable[Tuple[float, int]]) -> str:
        """Return at which level a lift is to be open that somebody needs."""
        lift, door = self._devices[name], self._doors[name]
        stands_at = door.asked or ('' if door.state is None else door.state.opening)
        number = owner_of(lift, owner)
        if number is None:
            is_under_way = bool(door.asked) and _opening(door.state) != door.asked
            return level_for_comers(lift, now_s, stands_at, comers, is_under_way) or stands_at
        report = reports.get(number)
        if report is None:
            return stands_at
        return level_for_rider(self._site, lift, report, door.asked)

    def _route(self, report: Report) -> Sequence[int]:
        """Return the wanted nodes without the cabins that the route only passes close to."""
        units, wanted = self._units, report.wanted
        if units is None or not report.held or self._guards.keys().isdisjoint(wanted):
            return wanted
        edges = units.edges_of(units.start(report), wanted, 0, len(wanted))
        beside = {node for edge in edges for node in units.edges[edge][1]
                  if node in self._guards and self._guards[node].is_lift}
        beside.difference_update(end for _, end in edges)
        return [node for node in wanted if node not in beside]

    def _ask(self, now_s: float, name: str, door: _Door, wanted: str) -> None:
        """Note what to ask a device for; what is new is said at once."""
        if wanted != door.asked:
            door.asked, door.asked_s, door.awaited_s = wanted, now_s, now_s
            self._asking.hurry()
        elif wanted and _opening(door.state) != wanted:
            door.is_late = door.is_late or now_s - door.awaited_s > patience_s(self._devices[name])

    def _coming_to(self, now_s: float, wish: ReservationRequest) -> List[Device]:
        """Return the devices that a robot will need soon, if it waits for nothing else first."""
        report, obstacle = wish.report, wish.obstacle
        if now_s - wish.heard_s > self._config.device_silent_s or (
                obstacle is not None and obstacle.kind != 'device'):
            return []
        result: List[Device] = []
        for node in self._route(report):
            device = self._guards.get(node)
            if device is None or any(one.name in self._against[device.name] for one in result):
                continue  # of an airlock it needs the first door first
            time_s = self._least_way_m(report, node) / self._speed_mps
            early_s = self._doors[device.name].opens_s + _EARLY_S
            if time_s <= early_s or obstacle is not None and obstacle.node == node:
                result.append(device)
        return result

    def _least_way_m(self, report: Report, node: int) -> float:
        """Return how far a robot has to drive at least before it needs a node that it wants."""
        units, wanted, (x_m, y_m) = self._units, report.wanted, self._site.xy[node]
        along_m = 0.0
        if units is not None and report.held:
            along_m = sum(units.edges[lane][0] for lane in units.edges_of(
                units.start(report), wanted, 0, wanted.index(node))
                if lane not in self._site.rides)
        return max(along_m, hypot(x_m - report.pose.x_m, y_m - report.pose.y_m))

    def requests(self, now_s: float) -> Tuple[DeviceRequest, ...]:
        """Return what to say to the devices now."""
        seq = self._asking.due(now_s) if self._doors else None
        return () if seq is None else tuple(
            DeviceRequest(name, door.asked, seq, self._config.node_id)
            for name, door in self._doors.items() if name not in self._unplaced)


def patience_s(device: Device) -> float:
    """Return how long a device may take to open before it is out of order [s]."""
    return max(_PATIENCE_S, _PATIENCE * device.slowest_s)


def _opening(state: Optional[DeviceState]) -> str:
    """Return what a device says that it is open at: OPEN, or a level; SHUT for nothing."""
    return SHUT if state is None or state.moving or state.fault else state.opening
