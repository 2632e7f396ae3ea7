# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The service that returns the progress of an order group and the dependencies of an order."""

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.order_dependencies import how_many
from robot_swarm_orch.coordinator.state.order_forms import order_asked
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.srv import GetGroup
from robot_swarm_orch.util.spelling import composed

_PAGE, _MOST = 100, 500


def look_group(replica: Replica, wire: Wire, desk: CallInbox, ticket: object,
               request: GetGroup.Request) -> None:
    """Answer a call from the state of a replica that leads."""
    state, group = replica.state, composed(request.group)
    order = state.order(request.order_id) if request.order_id else None
    answer = GetGroup.Response(found=order is not None)
    if order is not None:
        answer.terms = wire.write_terms(order_asked(order))
        group = group or order.group
    counts = how_many(state, group)
    if any(counts):
        limit = min(request.limit or _PAGE, _MOST)
        names = sorted(one for one in state.ties.groups.get(group, ()) if one > request.after)
        answer.found = answer.found or not request.order_id
        answer.terms.group, answer.counts = group, counts
        answer.orders = [wire.write_status(state.status_of(state.live[name], replica.term))
                         for name in names[:limit]]
        answer.next = names[limit - 1] if len(names) > limit else ''
    desk.answer(ticket, answer)
