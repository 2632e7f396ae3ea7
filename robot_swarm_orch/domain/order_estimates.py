# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When orders are expected to start and to end. The leader works that out when it is asked."""

from dataclasses import dataclass
from typing import Tuple

ESTIMATES_MAX = 500
"""Orders in one query."""


@dataclass(frozen=True)
class OrderEstimate:
    """
    When a robot is expected to set out for an order, and to end it [s, ROS time].

    start_s: 0 once it has begun. is_rough: it is in no plan, or a step takes an unknown time.
    robot: the one that has the order, or whose plan has it. position: among the waiting orders of
    that plan, from 1; 0 outside a plan. after: the order that this robot does before it.
    """

    order_id: str
    start_s: float
    end_s: float
    is_rough: bool = False
    robot: str = ''
    position: int = 0
    after: str = ''


@dataclass(frozen=True)
class GetEstimates:
    """A query; its answer is a tuple of the `OrderEstimate`s of those orders that have one."""

    order_ids: Tuple[str, ...] = ()
