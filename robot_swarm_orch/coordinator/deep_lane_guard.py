# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that what people record does not wall a robot into a deep lane.

A load that is really there must be recordable, so a paused or failed robot is no objection.
"""

from dataclasses import replace
from typing import Callable, Optional, Sequence

from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.state.events import DifferenceResolved, LoadStranded, SlotSet
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.lane_stock import is_enclosed
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.operator_commands import Enrolment, Stranding
from robot_swarm_orch.domain.recovery import PlanRecovery, RecoveryPlan
from robot_swarm_orch.site import Site


class DeepLaneGuard:
    """Answers by the state as it is now."""

    def __init__(self, site: Site, state: BaseFleet, access: LaneAccess,
                 is_stopped: Callable[[str], bool]):
        """Take whether a robot is paused or has failed."""
        self._site, self._state, self._access, self._is_stopped = site, state, access, is_stopped

    def why_not(self, command: object) -> Optional[str]:
        """Return which working robot the load of a command or event would block."""
        robot = self._blocked_by(command)
        if robot is None or self._is_stopped(robot):
            return None
        return (f'{robot} is in the deep lane, and a load at {_filled_by(command)} would block '
                f'it. Wait until it has left, or pause {robot} first if the load is there already')

    def checked(self, asked: PlanRecovery, plan: RecoveryPlan,
                commands: Sequence[object]) -> RecoveryPlan:
        """Return the plan of a recovery, with a problem or warning if it walls a robot in."""
        moved = asked.robot if asked.robot_is in (recovery.MOVED, recovery.REMOVED) else None
        for command in commands:
            if isinstance(command, Enrolment) and self._is_enclosed(command.node, commands):
                return RecoveryPlan(plan.incidents, problem=(
                    f'{asked.robot_at} is behind a load in a deep lane. Put {asked.robot} at '
                    'another point.'))
            if (robot := self._blocked_by(command)) not in (None, moved):
                if robot != asked.robot and (why_not := self.why_not(command)):
                    return RecoveryPlan(plan.incidents, problem=f'{why_not}.')
                plan = replace(plan, warnings=(*plan.warnings, (
                    f'The load at {_filled_by(command)} blocks {robot} in the deep lane. Put it '
                    'at another place if you can.')))
        return plan

    def _blocked_by(self, command: object) -> Optional[str]:
        place = _filled_by(command)
        return self._access.robot_behind(place, getattr(command, 'robot', None)) if place else None

    def _is_enclosed(self, node: int, commands: Sequence[object]) -> bool:
        lane, filled = self._site.deep_lane_at(node), set(map(_filled_by, commands))
        return lane is not None and is_enclosed(lane, node, [
            index for index, place in enumerate(lane.places)
            if place in filled or place in self._state.ledger.stock])


def _filled_by(command: object) -> Optional[str]:
    """Return the place at which a command or event records a load."""
    if isinstance(command, SlotSet):
        return command.place if command.is_occupied else None
    if isinstance(command, (Stranding, LoadStranded, DifferenceResolved)):
        return command.place
    return None
