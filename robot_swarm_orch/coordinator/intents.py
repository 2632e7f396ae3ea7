# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a robot without an order is to do: charge or rest at its place, or make way and then return.

Dispatch and traffic control read the same intent, so that neither undoes the other's decision.

* Dispatch gives a robot its place, and ends the intent with an order or another place
  (`assignment/resting_places.py`). It also says with how much charge the robot may be moved.
* Traffic control moves the robot away, and alone decides when it may return
  (`right_of_way/returns.py`). Dispatch then sends the command.

Nothing is replicated. A new leader finds the places in the fleet state, and takes a robot that
is not at its place to be making way.
"""

from dataclasses import dataclass
from enum import auto, Enum
from math import inf
from typing import Dict

from robot_swarm_orch.types import Report

_SMALL_LOSS = 0.005
"""Nobody waits for a robot to regain less. Such losses add up until it has regained them."""


class Stage(Enum):
    """Where a robot is in relation to its place."""

    SETTLED = auto()     # at its place, or driving there
    MAKING_WAY = auto()  # moved away, until the robots that needed the room have passed
    MAY_RETURN = auto()


@dataclass
class Intent:
    """
    One robot's intent; charges are shares of a full battery.

    Written by dispatch: `node` of its place; whether it `is_sent` there now, and `is_urgent` on
    that drive; whether it `must_charge`; `stays_below`, the charge below which it is not moved
    off; `charge_rate`, per second; `came_s` and `came_with`, when and with what charge it came;
    `way_back`, what the drive back to its charger would use while it makes way.
    Written by traffic control: `stage`; `left_with`, its charge when it began to make way;
    `lost`, how much of that it has used before it was back. Both can span several absences.
    """

    node: int
    is_sent: bool = False
    is_urgent: bool = False
    must_charge: bool = False
    stays_below: float = 0.0
    charge_rate: float = 1.0
    stage: Stage = Stage.SETTLED
    left_with: float = 0.0
    lost: float = 0.0
    came_s: float = inf
    came_with: float = 1.0
    way_back: float = 0.0

    @property
    def must_regain(self) -> bool:
        """Return whether making way has cost the robot so much that others have to wait."""
        return self.lost > _SMALL_LOSS

    def note_position(self, now_s: float, battery: float, is_there: bool) -> None:
        """Follow the robot to its place; it drains a little after it has reserved that."""
        self.came_s = min(now_s, self.came_s) if is_there else now_s
        self.came_with = min(battery, self.came_with) if is_there else battery

    def note_departure(self, battery: float) -> None:
        """Begin an absence; a small loss from earlier ones is carried over."""
        if self.must_regain or not battery < self.left_with:
            self.left_with = battery
        self.lost = self.left_with - battery

    def stay_s(self, battery: float) -> float:
        """Return how long the robot has to charge before it can make way."""
        return (self.stays_below - battery) / self.charge_rate if (
            battery < self.stays_below) else 0.0

    def pins(self, report: Report) -> bool:
        """Return whether the robot is on its charger, and too low to make way."""
        return report.battery < self.stays_below and report.held[-1:] == (self.node,)


Intents = Dict[int, Intent]
"""By the robot's number in the reservation table."""
