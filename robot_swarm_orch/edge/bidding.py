# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot offers when the leader asks how long it would take to work that waits."""

from typing import Optional, Tuple

from robot_swarm_orch.domain.bids import Bid, CallForBids, TOOLS_MAX
from robot_swarm_orch.routing.route_search import OBSTRUCTED_S


def bid_of(robot: str, boot_id: int, call: CallForBids, heard_term: int, node: int, cost_s,
           battery: float, config, more_tools: Tuple[str, ...] = ()) -> Optional[Bid]:
    """
    Return a robot's answer to a call, None if it is not asked, or not by the leader.

    heard_term: highest term heard. node: where the robot would set out. cost_s(goal): travel time
    from there by its own search [s], inf if there is no way. config: its RobotConfig. more_tools:
    what its base says itself that it can do.
    """
    if robot not in call.robots or call.term < heard_term:
        return None
    offers = tuple((goal, float(cost_s(goal))) for goal in call.goals)
    tools = dict.fromkeys((*config.tools, *more_tools))
    return Bid(robot, boot_id, call.term, call.seq, node,
               tuple(offer for offer in offers if offer[1] < OBSTRUCTED_S), battery,
               config.payload_max_kg, tuple(tools)[:TOOLS_MAX])
