# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The cause of a robot or an order that waits for a person's confirmation."""

from typing import Optional

from robot_swarm_orch.domain.confirmations import wait_in, WAIT_KIND
from robot_swarm_orch.insight.cause import Cause
from robot_swarm_orch.insight.picture import Picture


def order_wait(picture: Picture, who: str, order_id: str, reason: str) -> Optional[Cause]:
    """Return the cause if the reason of an order's status is a wait for a person, else None."""
    wait = wait_in(reason)
    if wait is None:
        return None
    return Cause(WAIT_KIND, who, reason, '', 'confirm it with '
                 + picture.command('confirm', order_id, '--wait', str(wait)))


def robot_wait(picture: Picture, robot: str) -> Optional[Cause]:
    """Return the cause if the leader reports that a robot waits for a person, else None."""
    wait = picture.waits.get(robot)
    if wait is None or wait.kind != WAIT_KIND:
        return None
    order_id, _, reason = wait.holder.partition(' ')
    return order_wait(picture, robot, order_id, reason)
