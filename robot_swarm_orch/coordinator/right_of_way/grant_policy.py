# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of a grant policy, which decides the order in which robots use the nodes."""

from typing import Dict, Optional, Protocol

from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)


class GrantPolicy(Protocol):
    """
    The rules (`rule_policy.py`) or the schedule (`schedule_policy.py`).

    A policy can only withhold nodes: the grant filter applies whatever it answers.
    """

    name: str  # of the part that `coordinator/containment.py` suspends if the policy raises
    grants_single_moves: bool  # a robot's next grant then waits until the last is committed

    def promises(self, now_s: float) -> Dict[int, int]:
        """Return the nodes to keep free in this decision, each with the robot it is kept for."""

    def next_stop(self, request: ReservationRequest) -> int:
        """Return the node at which a robot is to stop next; by default, its goal."""

    def out_of_turn(self, request: ReservationRequest) -> Optional[Obstacle]:
        """Return why a robot's next unit is not due, even if it is open and free."""

    def deadlock_risk(self, request: ReservationRequest, is_free: bool) -> Optional[Obstacle]:
        """Return why a next unit that is due and open would lead into a deadlock."""

    def may_follow(self, request: ReservationRequest) -> bool:
        """Return whether a robot may advance behind the robots that hold its next unit."""

    def lift_calls(self) -> Dict[int, float]:
        """Return the nodes to call lifts to in advance, each with when its robot sets out [s]."""

    def advise(self, now_s: float, is_due: bool) -> None:
        """Queue the advice that has changed; with `is_due`, also repeat the rest."""

    def reset(self) -> None:
        """Withdraw all plans and advice."""
