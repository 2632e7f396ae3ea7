# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How a fleet stop reaches every robot although its publisher reached only one receiver.

Robots and coordinators publish the stops that they keep (`StopState`), and adopt the fleet stops
in each other's states. Only coordinators relay releases: a robot's key can stop the fleet, but
cannot release it. Robots publish nothing while they have no stops.
"""

from dataclasses import dataclass, replace
from math import inf
from typing import Dict, List, Mapping, Set, Tuple

from robot_swarm_orch.domain.stops.stop_set import kind_of
from robot_swarm_orch.types import EmergencyStop

Stops = Tuple[EmergencyStop, ...]

PERIOD_S = 1.0
"""A state with stops is repeated this often [s]."""

FRESH_S = 3.5 * PERIOD_S
"""Whoever has not repeated its stops for this long is off, or has none any more [s]."""

# A changed state is published so many times in a row, since any one message may be lost.
_COPIES = 3
# A panel that repeats its stop changes the state in every tick. A large fleet must not flood the
# network then, so changes that are only repeats are limited to a burst and then a rate [1/s].
_BURST, _RATE = 8.0 * _COPIES, 2.0


@dataclass(frozen=True)
class StopState:
    """
    The stops that some robots, or a coordinator, keep.

    Only a coordinator fills in `ended`, the ids of released fleet stops, and `enrolled`.
    """

    holders: Tuple[str, ...]
    stops: Stops
    is_coordinator: bool = False
    ended: Tuple[str, ...] = ()
    enrolled: Tuple[str, ...] = ()
    sent_ns: int = 0


def relayed(state: StopState) -> Stops:
    """Return the stops and the release that a receiver takes from another's state."""
    acts = tuple(replace(stop, is_replayed=True) for stop in state.stops if stop.is_fleet)
    if state.is_coordinator and state.ended:
        acts += (EmergencyStop('', 0, False, '', state.ended, True, state.sent_ns, True),)
    return acts


def _kinds(stops: Mapping[str, Stops]) -> Set[Tuple[str, bool, str, str]]:
    """Return which stops robots have, without telling repeats apart."""
    return {(robot, *kind_of(stop)) for robot, held in stops.items() for stop in held}


class StopAnnouncer:
    """Decides when the robots of one process publish their stops."""

    def __init__(self) -> None:
        """Start with nothing to publish."""
        self._stops: Dict[str, Stops] = {}  # of robots that have some, or had some just now
        self._copies = 0
        self._sent_s = -inf
        self._budget = _BURST

    def due(self, now_s: float, stopped: Mapping[str, Stops]) -> List[StopState]:
        """Return the states to publish in this tick; `stopped` has the robots with stops."""
        if not (stopped or self._stops):
            return []
        current = {**dict.fromkeys(self._stops, ()), **stopped}
        if current != self._stops:
            if _kinds(current) != _kinds(self._stops):
                self._budget = _BURST
            self._stops, self._copies = current, _COPIES
        since_s = now_s - self._sent_s
        budget = min(_BURST, self._budget + _RATE * since_s)
        if since_s < PERIOD_S and not (self._copies and budget >= 1.0):
            return []
        self._sent_s, self._budget = now_s, budget - 1.0
        self._copies = max(0, self._copies - 1)
        if not self._copies:
            self._stops = dict(stopped)
        holders: Dict[Stops, List[str]] = {}
        for robot, stops in current.items():
            holders.setdefault(stops, []).append(robot)
        return [StopState(tuple(robots), stops) for stops, robots in holders.items()]
