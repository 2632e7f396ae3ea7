# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The interfaces of coordinator plugins: an allocator, and the choice of charger or parking place.

A plugin is a function. It runs in a process of its own, gets copies of these values, and may keep
state between calls. See docs/how_to/write_an_allocator.md.
"""

from dataclasses import dataclass
from typing import Mapping, Protocol, Sequence

__all__ = ['Allocator', 'Order', 'Place', 'PlaceChooser', 'Robot']


@dataclass(frozen=True)
class Robot:
    """A robot as it will be when it is free."""

    name: str
    kind: str  # robot type of the site file, or ''
    x_m: float  # where it is, or where its current order ends
    y_m: float
    battery: float  # state of charge now, 0 to 1; NaN if unknown
    free_in_s: float  # 0 if it is idle, else the estimated rest of its current order
    travel_s: Mapping[str, float]  # to the first place of each order that it can do, by order id


@dataclass(frozen=True)
class Order:
    """An order that waits for a robot."""

    order_id: str
    kind: str  # of its next leg, such as 'MOVE'
    pick: str  # a place or place group, or ''
    drop: str
    priority: int
    waited_s: float
    urgency_s: float  # age, priority, deadline, appointment; subtract it from travel time


@dataclass(frozen=True)
class Place:
    """A free charger or parking place that a robot may use."""

    name: str
    x_m: float
    y_m: float
    travel_s: float  # from the robot


class Allocator(Protocol):
    """The function that the parameter `allocator` names."""

    def __call__(self, robots: Sequence[Robot], orders: Sequence[Order]) -> Mapping[str, str]:
        """
        Return order ids by robot name; each must be in that robot's `travel_s`, and used once.

        `orders` are the 200 most urgent at most, the most urgent first. An idle robot starts its
        order. For a busy robot the answer is a plan, which the next call may change.
        """


class PlaceChooser(Protocol):
    """The function that the parameter `charger_chooser` or `parking_chooser` names."""

    def __call__(self, robot: Robot, places: Sequence[Place]) -> str:
        """Return the name of one of the places; the first one is the default choice."""
