# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The emergency stops that a relay knows to be in force, for the fleet or for one robot.

A relay applies the rules of every receiver (`stops/stop_set.py`). What it concludes only decides
which stops it passes on: on the robot, a stop ends by the operator's own release.
"""

from dataclasses import replace
from typing import Dict, List, Set, Tuple, Union

from robot_swarm_orch.domain.stops.relay import relayed, Stops, StopState
from robot_swarm_orch.domain.stops.stop_set import (
    OVERFLOW, stop_id, stopped_by, STOPS_MAX, StopSet)
from robot_swarm_orch.network.link.channels import Message
from robot_swarm_orch.types import EmergencyStop
from robot_swarm_orch.util.bounded_dict import BoundedDict

RELEASES_KEPT = 16
_HOLDERS_MAX = 32


class KnownStops:
    """The stops of one scope, and the messages that began and ended them."""

    def __init__(self, is_fleet: bool):
        """Start without any."""
        self.is_fleet, self._set = is_fleet, StopSet()
        # In their order of arrival: stops by their id, and releases by the ids that they name.
        self._messages: Dict[Union[str, Tuple[str, ...]], Message] = {}
        self._reported: Dict[Tuple[str, ...], Set[str]] = BoundedDict(_HOLDERS_MAX)
        self._unlisted: Dict[str, Tuple[EmergencyStop, Message]] = BoundedDict(STOPS_MAX)

    @property
    def in_force(self) -> Stops:
        """Return the stops in force."""
        return tuple(self._set.stops.values())

    @property
    def messages(self) -> List[Message]:
        """Return a message of each stop in force, and the last releases that name stops."""
        return list(self._messages.values())

    def is_over(self, stop: EmergencyStop) -> bool:
        """Return whether a stop that was received has ended, with all its repeats."""
        return not any(stopped_by(one) == stopped_by(stop) or one.source == OVERFLOW
                       for one in self._set.stops.values())

    def receive(self, act: EmergencyStop, message: Message) -> None:
        """Take in an operator's stop or release."""
        self._set.apply(replace(act, may_be_late=True))
        if act.active or act.ends:
            self._messages.setdefault(act.ends or stop_id(act), message)
        self._prune()

    def receive_state(self, state: StopState) -> None:
        """
        Take in a state: any for the fleet's stops, and only the robot's for its own.

        If the robot, or a coordinator, no longer lists a stop, this relay has missed its release.
        A stop that they have never listed is still on its way to them. If they list one again,
        the state without it was an old one, from a relay that had stalled.
        """
        for act in relayed(state) if self.is_fleet else ():
            self._set.apply(act)
        if state.is_coordinator == self.is_fleet:
            holder = state.holders if self.is_fleet else ()
            listed = set(map(stop_id, state.stops))
            for name in self._reported.get(holder, listed) - listed:
                if name in self._messages and name in self._set.stops:
                    self._unlisted[name] = self._set.stops[name], self._messages[name]
                self._set.forget(name)
            for name in sorted(listed & self._unlisted.keys()):
                stop, message = self._unlisted.pop(name)
                self.receive(replace(stop, is_replayed=True), message)
            self._reported[holder] = listed
        self._prune()

    def distrust_reports(self) -> None:
        """Note that the robot may have restarted, and so have lost a stop that it had listed."""
        if not self.is_fleet:
            self._reported.clear()

    def _prune(self) -> None:
        releases = [key for key in self._messages if isinstance(key, tuple)]
        for key in self._messages.keys() - self._set.stops.keys() - {*releases[-RELEASES_KEPT:]}:
            del self._messages[key]
