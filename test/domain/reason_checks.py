# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets tests assert the code of an order's reason, and not its sentence."""

from robot_swarm_orch.domain.order_reasons import OrderReason


def has_reason(text, code, **args):
    """Return whether a reason, or one that is nested in it, has this code and these arguments."""
    return any(part.code is code and args.items() <= part.args.items()
               for part in OrderReason.read(text).parts())
