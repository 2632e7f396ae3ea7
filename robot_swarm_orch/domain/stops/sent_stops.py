# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The stops that may exist only in the history of their publisher, and would end with it."""

from typing import Dict, List, Set

from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.domain.stops.stop_set import stop_id, STOPS_MAX
from robot_swarm_orch.types import EmergencyStop
from robot_swarm_orch.util.bounded_dict import BoundedDict

FLEET = 'the whole fleet'


class SentStops:
    """
    Follows what one publisher has sent.

    A robot's own stop counts until the next release, because the robot may be out of reach. A
    fleet stop also ceases to count once a coordinator or a robot lists it: they pass it on.
    """

    def __init__(self) -> None:
        """Start with nothing sent."""
        self._robots: Set[str] = set()
        self._is_passed_on: Dict[str, bool] = BoundedDict(STOPS_MAX)  # by the id of a fleet stop

    def note_sent(self, act: EmergencyStop, robot: str) -> None:
        """Take in a stop or release that was published for a robot, or for all ('')."""
        if robot and act.active:
            self._robots.add(robot)
        elif robot:
            self._robots.discard(robot)
        elif act.active:
            self._is_passed_on.setdefault(stop_id(act), False)
        else:
            self._is_passed_on.clear()

    def receive(self, state: StopState) -> None:
        """Take in the stops that a coordinator or some robots keep."""
        if all(self._is_passed_on.values()):
            return
        for name in self._is_passed_on.keys() & {*map(stop_id, state.stops), *state.ended}:
            self._is_passed_on[name] = True

    def kept_for(self) -> List[str]:
        """Return for whom only the publisher may have a stop: FLEET, and robots."""
        return [FLEET] * (not all(self._is_passed_on.values())) + sorted(self._robots)
