# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts `OrderEstimate.msg`."""

from robot_swarm_orch import msg
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.nodes.messages.layout import AS_IS, layout, ROBOT_OR_NONE

write_estimate, read_estimate = layout(
    OrderEstimate, msg.OrderEstimate, is_rough=AS_IS._replace(name='rough'), robot=ROBOT_OR_NONE)
