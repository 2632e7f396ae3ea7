# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tracks the latest state of one vehicle, and decides whether it is fit to drive."""

from dataclasses import replace
from math import hypot, inf, isnan, nan
from typing import Dict, Iterator, Mapping, Optional, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet, factsheet_of
from robot_swarm_orch.integrations.vda5050.json_fields import member, opened, short
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMap
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.state import (
    CONTROLLED, motion_of, Place, place_of, stamp_of, STARTING, STARTUP, State, state_of)
from robot_swarm_orch.types import Motion, STANDSTILL
from robot_swarm_orch.util.documents import Json

HEARD = ('state', 'connection', 'factsheet', 'visualization')
"""The kinds of messages that a vehicle sends."""

# How long a refused message is named [s].
_NAMED_S = 30.0
# A vehicle that is `driving` and reports no velocity is taken to be this fast at least [m/s].
_DRIVING_MPS = 0.1
# Positions that arrive closer together than this give no usable speed [s].
_SPAN_S = 0.3
# A message that comes this long after a last will was not merely under way [s].
_OUTLIVED_S = 5.0
# An older position is taken after this long, because the vehicle's clock may have been set [s].
_OVERTAKE_S = 1.0
# What a vehicle reports that only knows a bad and a good battery level (2.x, section 6.10.6).
_COARSE_CHARGES = (0.2, 0.8)


class StateTracker:
    """Listens to one vehicle."""

    def __init__(self, address: Address, options: VehicleOptions, maps: Mapping[str, VehicleMap]):
        """Have heard nothing yet; maps: those of the vehicle, by id."""
        self.topics = {address.topic(kind): kind for kind in HEARD}
        self.now_s = 0.0
        self.connection = ''
        self.sheet = Factsheet()
        self.has_sheet = False
        self.state: Optional[State] = None
        self.state_s = -inf
        self.controlled_s = inf  # since when it has been in a mode in which the fleet drives it
        self.place: Optional[Place] = None
        self.place_s = -inf
        self.motion = STANDSTILL
        self.is_speed_estimated = False  # from its positions, because it reports no velocity
        self._has_exact_charge = False
        self.refused: Dict[str, int] = {}
        self._address, self._options, self._maps = address, options, maps
        self._stamps: Dict[str, Tuple[str, int, float]] = {}  # and when the message came
        self._place_stamp = ''                    # the timestamp of `place`
        self._connected: Tuple[object, ...] = ()  # the last connection message
        self._connected_s = -inf                  # and when it came
        self._last_refused, self._last_refused_s = '', -inf
        self._mark: Optional[Tuple[Place, float]] = None  # from where and when speed is measured

    def hear(self, topic: str, payload: bytes, now_s: float) -> Optional[State]:
        """Take in a message; return a new state. What can't count is counted, and no more."""
        self.now_s = max(self.now_s, now_s)
        kind = self.topics.get(topic, 'foreign')
        try:
            if kind == 'foreign':
                raise WireError(f'unexpected topic {topic[:100]}')
            return self._take(kind, opened(payload, self._address))
        except WireError as error:
            self._last_refused, self._last_refused_s = f'a {kind} message: {error}', now_s
            self.refused[kind] = self.refused.get(kind, 0) + 1
            return None

    def _take(self, kind: str, told: Mapping[str, Json]) -> Optional[State]:
        if kind == 'connection':
            self._connect(told)
        elif kind == 'factsheet':
            self.sheet = factsheet_of(told, self._address.dialect, self._options.safety_fields)
            self.has_sheet = True
        elif kind == 'visualization':
            place, motion = place_of(told, self._address), motion_of(told)
            self._check_age(kind, told)
            if self.state is not STARTING:
                self._move(self._unless_overtaken(place, told), motion)
        elif told.get('operatingMode') == STARTUP:
            self._stamps.clear()
            self._keep(STARTING)
        else:
            state = state_of(told, self._address)
            self._check_age(kind, told)
            self._keep(state)
            self._move(self._unless_overtaken(state.place, told),
                       state.motion if state.driving else STANDSTILL)
            return state
        return None

    def _keep(self, state: State) -> None:
        self.state, self.state_s = state, self.now_s
        if not isnan(state.battery) and state.battery not in _COARSE_CHARGES:
            self._has_exact_charge = True
        # A broker can publish the will of a dead connection after the vehicle has reconnected.
        if (self.connection == self._address.dialect['broken']
                and self.now_s - self._connected_s >= _OUTLIVED_S):
            self.connection = 'ONLINE'
        self.controlled_s = min(self.controlled_s, self.now_s) if state.mode in CONTROLLED else inf

    def _connect(self, told: Mapping[str, Json]) -> None:
        """Follow the connection; a vehicle that reconnects may number its messages anew."""
        self.connection, self._connected_s = member(told, 'connectionState', str), self.now_s
        message = self.connection, told.get('timestamp'), told.get('headerId')
        if message != self._connected:
            self._connected = message
            self._stamps.clear()

    def _check_age(self, kind: str, told: Mapping[str, Json]) -> None:
        """Refuse a message that is older than the last one by both its time and its number."""
        if kind == 'visualization' and 'headerId' not in told:
            return
        stamp, last = stamp_of(told), self._stamps.get(kind)
        # A vehicle that restarts unnoticed may reset both: its old numbers expire.
        if (last is not None and stamp[0] <= last[0] and stamp[1] <= last[1]
                and self.now_s - last[2] < self._options.silent_s):
            raise WireError(f'out of order: number {stamp[1]} arrived after {last[1]}')
        self._stamps[kind] = (*stamp, self.now_s)

    def _unless_overtaken(self, place: Optional[Place], message: Mapping[str, Json]
                          ) -> Optional[Place]:
        """Return a position, or None if a newer one has just come on the other topic."""
        stamp = message.get('timestamp')
        if place is None or not isinstance(stamp, str):
            return place
        is_comparable = len(stamp) == len(self._place_stamp)
        if is_comparable and stamp < self._place_stamp and self.now_s - self.place_s < _OVERTAKE_S:
            return None
        self._place_stamp = stamp
        return place

    def _move(self, place: Optional[Place], motion: Optional[Motion]) -> None:
        if place is not None:
            known = self._maps.get(place.map_id)
            if known is not None:
                place = replace(place, pose=known.transform.to_site(place.pose),
                                error_m=known.error_m)
            self.place, self.place_s = place, self.now_s
        if motion is not None:
            self.motion, self._mark = motion, None if place is None else (place, self.now_s)
            self.is_speed_estimated = False
        elif self.state is not None and self.state.driving:
            self.motion, self.is_speed_estimated = self._estimated_motion(place, self.state), True

    def _estimated_motion(self, place: Optional[Place], state: State) -> Motion:
        """Return the speed of a driving vehicle that reports none, from its positions."""
        speed_mps = self.motion.speed_mps
        if place is not None:
            before, before_s = self._mark = self._mark or (place, self.now_s)
            if self.now_s - before_s >= _SPAN_S:
                way_m = hypot(place.pose.x_m - before.pose.x_m, place.pose.y_m - before.pose.y_m)
                speed_mps = min(way_m / (self.now_s - before_s), self.sheet.speed_mps)
                self._mark = place, self.now_s
        return Motion(max(speed_mps, 0.0 if state.is_self_stopped else _DRIVING_MPS), 0.0)

    @property
    def is_here(self) -> bool:
        """Return whether the vehicle knows where it is on the site's map."""
        return (self.place is not None and self.place.localized
                and self.place.map_id in self._maps)

    @property
    def is_online(self) -> bool:
        """Return whether the broker has it, as far as is known: some never say that they are."""
        return self.connection in ('ONLINE', '')

    @property
    def is_heard(self) -> bool:
        """Return whether its state still holds: one that rests may be silent for longer."""
        if self.state is None or not self.is_online:
            return False
        return self._is_recent(self.state_s) and (
            self.state.is_at_rest or self.is_by_hand  # by hand, it may not be asked
            or self.now_s - max(self.state_s, self.place_s) < self._options.state_old_s)

    @property
    def has_position(self) -> bool:
        """Return whether the last position is recent enough for a vehicle at rest."""
        return self._is_recent(self.place_s)

    def _is_recent(self, came_s: float) -> bool:
        return self.now_s - came_s < self._options.silent_s

    @property
    def battery(self) -> float:
        """Return how full the battery is, 0 to 1; NaN: unknown."""
        return (self.state.battery if self.state is not None and self._is_recent(self.state_s)
                else nan)

    @property
    def is_battery_estimated(self) -> bool:
        """Return whether the vehicle has so far reported only a good or a bad battery level."""
        return not (self._has_exact_charge or isnan(self.battery))

    @property
    def is_by_hand(self) -> bool:
        """Return whether the vehicle says that it does not obey a fleet."""
        return self.state is not None and self.state.mode not in CONTROLLED

    def complaints(self) -> Iterator[Tuple[int, str]]:
        """Yield (level, words) for whatever keeps the vehicle from getting more way."""
        state, place = self.state, self.place
        if not self.is_online:
            yield 1, {'OFFLINE': 'has disconnected from the '
                      'broker', 'HIBERNATING': 'is hibernating'}.get(
                self.connection, f'lost its connection to the broker ({self.connection[:40]})')
        if state is None:
            if self.is_online:
                yield 1, 'has never reported its state: check that it publishes to this broker'
            return
        if self.is_online and not self.is_heard:
            yield 1, f'has not reported its state for {self.now_s - self.state_s:.0f} s'
        if self.is_by_hand:
            yield 1, f'is in mode {state.mode[:40]}, in which it accepts no orders'
        if state is STARTING:
            return
        if place is None or self.is_heard and not self.has_position:
            yield 2, ('does not report its position: the fleet cannot drive it without positions '
                      'in its state')
        elif not place.localized:
            yield 2, 'is not localized: localize it, or put it on a node'
        elif place.map_id not in self._maps:
            known = ' or '.join(map(repr, self._maps))
            yield 2, (f'is on map {short(place.map_id)} instead of {known}: change its '
                      'map, or the parameter map_id')

    def remarks(self) -> Iterator[Tuple[int, str]]:
        """Yield (level, words) for what people should know besides."""
        if self.now_s - self._last_refused_s < _NAMED_S:
            yield 1, (f'sent invalid data, {self._last_refused}; {sum(self.refused.values())} '
                      'rejected so far')
