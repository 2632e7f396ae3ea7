# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The cause of a robot or an order that waits for a person's confirmation."""

from typing import Optional

from robot_swarm_orch.domain.confirmations import WAIT_KIND
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.insight.cause import Cause
from robot_swarm_orch.insight.picture import Picture
from robot_swarm_orch.insight.reason_remedies import remedy_for


def order_wait(picture: Picture, who: str, order_id: str, reason: str) -> Optional[Cause]:
    """Return the cause if the reason of an order's status is a wait for a person, else None."""
    found = OrderReason.read(reason)
    if found.code is not OrderReason.WAITS_FOR_CONFIRMATION:
        return None
    return Cause(WAIT_KIND, who, found, '', remedy_for(picture, found, order=order_id))


def robot_wait(picture: Picture, robot: str) -> Optional[Cause]:
    """Return the cause if the leader reports that a robot waits for a person, else None."""
    wait = picture.waits.get(robot)
    if wait is None or wait.kind != WAIT_KIND:
        return None
    order_id, _, reason = wait.holder.partition(' ')
    return order_wait(picture, robot, order_id, reason)
