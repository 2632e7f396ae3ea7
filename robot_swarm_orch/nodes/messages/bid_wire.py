# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Calls for bids and bids: messages to plain values and back."""

from robot_swarm_orch.domain.bids import Bid, CALLED_MAX, CallForBids, GOALS_MAX, TOOLS_MAX
from robot_swarm_orch.msg import Bid as BidMsg, CallForBids as CallMsg
from robot_swarm_orch.nodes.messages.layout import (
    between, Columns, each, layout, NODE, ROBOT, TEXT)
from robot_swarm_orch.nodes.messages.wire_checks import MASS_KG

WAY_S_MAX = 1e6
_GOALS = each(NODE, GOALS_MAX, 'goals')


class BidWire:
    """The part of `wire.Wire` that reads and writes bids."""

    write_call, read_call = layout(CallForBids, CallMsg, goals=_GOALS,
                                   robots=each(ROBOT, CALLED_MAX, 'robots'))
    write_bid, read_bid = layout(
        Bid, BidMsg, node=NODE, battery=between(0.0, 1.0, may_be_nan=True),
        payload_max_kg=between(0.0, MASS_KG), tools=each(TEXT, TOOLS_MAX),
        offers=Columns({'goals': _GOALS, 'times': each(between(0.0, WAY_S_MAX))}))
