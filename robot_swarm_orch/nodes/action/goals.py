# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The goals of the action server: each submits an order, and follows it to its end.

The server stores nothing; the order in the coordinators' log is the state. A goal ends only when
its order has ended or was rejected, however long the fleet has no leader. A goal is accepted
before its order is validated, because a result can carry a reason and a rejection cannot.
"""

import asyncio
from collections import OrderedDict
from contextlib import aclosing
from copy import deepcopy
from functools import partial
import traceback
from typing import Any, Callable, Coroutine, Dict, List, Optional, Set

from action_msgs.msg import GoalStatus
from action_msgs.srv import CancelGoal
from robot_swarm_orch.action import ExecuteOrder
from robot_swarm_orch.domain.error_codes import ALSO, coded, Refusal
from robot_swarm_orch.domain.orders import Order, OrderState, OrderStatus
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.network.client.errors import ClientError, OrderNotFound, Rejected
from robot_swarm_orch.network.client.order_calls import ENDED, OrderCalls
from robot_swarm_orch.nodes.action.endpoints import (
    ActionEndpoints, Call, CANCEL_GOAL, GET_RESULT, goal_info, SEND_GOAL)
from robot_swarm_orch.nodes.action.fleet_link import FleetLink
from robot_swarm_orch.nodes.action.goal_wire import derived_id, read_goal
from robot_swarm_orch.nodes.action.peers import Peers, TURN_S
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import told

RESULT_KEPT_S = 900.0
"""A result can be requested for this long, as from other action servers."""
_STATUS_PERIOD_S, _ENDED_LISTED_S = 0.1, 5.0
_TASKS_PER_GOAL = 4
_ACCEPTED = 'accepted'
_GOAL_STATUS = {OrderState.DONE: GoalStatus.STATUS_SUCCEEDED,
                OrderState.CANCELLED: GoalStatus.STATUS_CANCELED}
UNSIGNED = ('this fleet uses message authentication, and goals cannot be signed: use the Python '
            'client with a key, or set accept_unsigned_goals where SROS2 restricts the callers')


class Goal:
    """One goal; `request` is None if it was adopted."""

    def __init__(self, goal_id: bytes, stamp_ns: int, request: Any, order_id: str):
        """Start as executing."""
        self.id, self.stamp_ns, self.request, self.order_id = goal_id, stamp_ns, request, order_id
        self.info = goal_info(goal_id, stamp_ns)
        self.code = GoalStatus.STATUS_EXECUTING
        self.result: Any = None
        self.ended_s = 0.0
        self.is_listed = False  # whether this server has spoken for it, and publishes its status
        self.decided, self.ended = asyncio.Event(), asyncio.Event()


class GoalServer:
    """Handles the requests of action clients. Use it in one event loop."""

    def __init__(self, endpoints: ActionEndpoints, link: Optional[FleetLink], site_id: str,
                 goals_max: int, now_ns: Callable[[], int], warn: Callable[[str], None]):
        """Serve goals; without a `link`, abort each because it is not signed."""
        self._endpoints, self._link, self._wire = endpoints, link, Wire(site_id)
        self._goals_max, self._now_ns, self._warn = goals_max, now_ns, warn
        self.peers = Peers(endpoints.announce, endpoints.position)
        self.is_accepting = False
        self._open: Dict[bytes, Goal] = {}
        self._ended: 'OrderedDict[bytes, Goal]' = OrderedDict()
        self._tasks: Set['asyncio.Task[None]'] = set()
        self._is_status_due = False

    @property
    def open_goals(self) -> int:
        """Return the number of goals that have not ended."""
        return len(self._open)

    def receive(self, call: Call) -> None:
        """Begin to handle a request; drop it in a flood, as a full DDS queue would."""
        if len(self._tasks) < _TASKS_PER_GOAL * self._goals_max + 1000:
            self._spawn(self._handle(call))

    # -- requests -------------------------------------------------------------------------------

    async def _handle(self, call: Call) -> None:
        handlers = {SEND_GOAL: self._send_goal, GET_RESULT: self._get_result,
                    CANCEL_GOAL: self._cancel_goal}
        with self._endpoints.handling(call):
            await handlers[call.service](call)

    async def _send_goal(self, call: Call) -> None:
        goal_id, request = bytes(call.request.goal_id.uuid), call.request.goal
        known = self._goal(goal_id)
        accepts = (known.request in (None, request) if known else
                   self.is_accepting and len(self._open) < self._goals_max)
        goal = known or Goal(goal_id, self._now_ns(), request, derived_id(goal_id))
        if accepts and not known:
            self._open[goal_id] = goal

        async def reply() -> str:
            goal.is_listed |= accepts
            await self._endpoints.reply(call, accepted=accepts, stamp=goal.info.stamp)
            return _ACCEPTED if accepts else ''
        is_accepted = await self.peers.once(call.key, reply, last=not accepts) == _ACCEPTED
        if accepts and not known:
            if is_accepted:
                self._spawn(self._execute(goal))
            else:
                self._end(goal, _status(goal, OrderState.REFUSED, 'the goal was rejected'))
        elif not is_accepted:
            self._warn('rejected a goal: its UUID is in use, the node is inactive, or '
                       f'{self._goals_max} goals are open (goals_max)')

    async def _get_result(self, call: Call) -> None:
        goal = await self._find(call, bytes(call.request.goal_id.uuid))
        if goal is None:
            await self._refuse(call, status=GoalStatus.STATUS_UNKNOWN)
            return
        await goal.ended.wait()
        await self._reply(call, status=goal.code, result=goal.result)

    async def _cancel_goal(self, call: Call) -> None:
        """Cancel one goal, all accepted up to a time, both, or all: see CancelGoal.srv."""
        info, codes = call.request.goal_info, CancelGoal.Response
        goal_id = bytes(info.goal_id.uuid)
        until_ns = info.stamp.sec * 1_000_000_000 + info.stamp.nanosec
        named = await self._find(call, goal_id) if any(goal_id) else None
        goals = [goal for goal in self._open.values() if goal is named or (
            goal.stamp_ns <= until_ns if until_ns else not any(goal_id))]
        if not goals and named is None:
            await self._refuse(call, return_code=(
                codes.ERROR_UNKNOWN_GOAL_ID if any(goal_id) else codes.ERROR_REJECTED))
            return
        self.peers.announce(f'known/{call.key}')
        done = await asyncio.gather(*(self._cancel(call, goal) for goal in goals))
        canceling = [goal.info for goal, is_done in zip(goals, done) if is_done]
        await self._reply(call, goals_canceling=canceling, return_code=(
            codes.ERROR_NONE if canceling else
            codes.ERROR_REJECTED if goals else codes.ERROR_GOAL_TERMINATED))

    async def _reply(self, call: Call, **fields: Any) -> None:
        await self.peers.once(call.key, partial(self._send, call, fields))

    async def _refuse(self, call: Call, **fields: Any) -> None:
        """Answer a request for an unknown goal, unless another server knows the goal."""
        await self.peers.once(f'known/{call.key}', partial(self._send, call, fields), last=True)

    async def _send(self, call: Call, fields: Dict[str, Any]) -> str:
        await self._endpoints.reply(call, **fields)
        return ''

    async def _find(self, call: Call, goal_id: bytes) -> Optional[Goal]:
        """Return the goal of a request; adopt one that only another or an earlier server got."""
        if self._goal(goal_id) is None:
            await asyncio.sleep(TURN_S)  # the goal or its announcement may still be on the way
        if self._goal(goal_id) is None and self._link is not None:
            order_id, _, refusal = (self.peers.outcome(f'submit/{goal_id.hex()}')
                                    or derived_id(goal_id)).partition(' ')
            try:
                with self._link.use() as orders:
                    await orders.status(order_id)
            except OrderNotFound:
                refusal = 'unknown'
            if not refusal and self._goal(goal_id) is None:
                self._open[goal_id] = Goal(goal_id, self._now_ns(), None, order_id)
                self._spawn(self._execute(self._open[goal_id]))
        goal = self._goal(goal_id)
        if goal is not None:
            self.peers.announce(f'known/{call.key}')
        return goal

    # -- orders ---------------------------------------------------------------------------------

    async def _execute(self, goal: Goal) -> None:
        self._publish_status_soon()
        try:
            status = await self._run_order(goal)
        except WireError as error:
            status = _status(goal, OrderState.REFUSED, coded(Refusal.MALFORMED, str(error)))
        except OrderNotFound as error:
            status = _status(goal, OrderState.UNKNOWN, str(error))
        except Exception:
            self._warn(f'internal error: {traceback.format_exc()}')
            status = _status(goal, OrderState.UNKNOWN, 'internal error of the action server; the '
                             'order may exist, so send the goal again with this order_id')
        self._end(goal, status)

    async def _run_order(self, goal: Goal) -> OrderStatus:
        """Submit the order of a goal, publish its progress, and return its final status."""
        order = None if goal.request is None else read_goal(self._wire, goal.id, goal.request)
        if order is not None:
            goal.order_id = order.order_id
        if self._link is None:
            return _status(goal, OrderState.REFUSED, UNSIGNED)
        with self._link.use() as orders, orders.updates(goal.order_id) as updates:
            if order is not None:
                outcome = await self.peers.once(f'submit/{goal.id.hex()}',
                                                partial(self._submit, orders, goal, order))
                if refusal := outcome.partition(' ')[2]:
                    return _status(goal, OrderState.REFUSED, refusal)
            goal.decided.set()
            async with aclosing(orders.follow(updates)) as statuses:
                async for status in statuses:
                    if status.state not in ENDED:
                        await self.peers.once(f'feedback/{goal.id.hex()}',
                                              partial(self._feed_back, goal, status), status.seq)
        return status

    async def _submit(self, orders: OrderCalls, goal: Goal, order: Order) -> str:
        """Return the order's id, followed by a space and the reason if it is rejected."""
        try:
            if not order.only_asks:
                await orders.submit(order, lambda why: self._publish_feedback(
                    goal, _status(goal, OrderState.UNKNOWN, f'still trying: {why}')))
        except Rejected as error:
            return f'{order.order_id} ' + told(ALSO.join(
                coded(error.code or Refusal.INVALID, *fault) for fault in error.faults))
        return order.order_id

    async def _cancel(self, call: Call, goal: Goal) -> bool:
        """
        Cancel the order of a goal; return whether that is committed.

        A submission that is under way is completed first, or it could overtake the cancellation.
        """
        async def cancel() -> str:
            assert self._link is not None
            try:
                with self._link.use() as orders:
                    await orders.cancel(goal.order_id)
            except ClientError as error:
                self._warn(f'did not cancel a goal: {error}')
                return told(str(error))
            return ''
        await goal.decided.wait()
        if goal.ended.is_set():
            return goal.code == GoalStatus.STATUS_CANCELED
        if await self.peers.once(f'{call.key}/{goal.id.hex()}', cancel):
            return False
        if not goal.ended.is_set():
            goal.code = GoalStatus.STATUS_CANCELING
            self._publish_status_soon()
        return True

    def _end(self, goal: Goal, status: OrderStatus) -> None:
        goal.code = _GOAL_STATUS.get(status.state, GoalStatus.STATUS_ABORTED)
        goal.result = ExecuteOrder.Result(**self._fields(status))
        goal.ended_s = asyncio.get_running_loop().time()
        goal.decided.set()
        goal.ended.set()
        self._ended[goal.id] = self._open.pop(goal.id)
        while len(self._ended) > self._goals_max or (
                next(iter(self._ended.values())).ended_s < goal.ended_s - RESULT_KEPT_S):
            self._ended.popitem(last=False)
        self._publish_status_soon()

    # -- publishing -----------------------------------------------------------------------------

    async def _feed_back(self, goal: Goal, status: OrderStatus) -> str:
        self._publish_feedback(goal, status)
        return ''

    def _publish_feedback(self, goal: Goal, status: OrderStatus) -> None:
        self._endpoints.publish_feedback(goal.id, ExecuteOrder.Feedback(**self._fields(status)))
        if not goal.is_listed:
            goal.is_listed = True
            self._publish_status_soon()

    def _fields(self, status: OrderStatus) -> Dict[str, Any]:
        """Return the fields that feedback and result have in common."""
        self._wire.set_time(self._now_ns())
        return {'state': status.state.name.lower(),
                'status': deepcopy(self._wire.write_status(status))}  # the header is shared

    def _publish_status_soon(self) -> None:
        """Publish the goals' states once for all changes within a period."""
        if not self._is_status_due:
            self._is_status_due = True
            asyncio.get_running_loop().call_later(_STATUS_PERIOD_S, self._publish_status)

    def _publish_status(self) -> None:
        self._is_status_due = False
        since_s = asyncio.get_running_loop().time() - _ENDED_LISTED_S
        goals: List[Goal] = [*self._open.values(),
                             *(goal for goal in self._ended.values() if goal.ended_s > since_s)]
        listed = [(goal.info, goal.code) for goal in goals if goal.is_listed]
        if listed:
            self._endpoints.publish_status(listed)

    def _goal(self, goal_id: bytes) -> Optional[Goal]:
        return self._open.get(goal_id) or self._ended.get(goal_id)

    def _spawn(self, coroutine: Coroutine[Any, Any, None]) -> None:
        task = asyncio.create_task(coroutine)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)


def _status(goal: Goal, state: OrderState, reason: str) -> OrderStatus:
    """Return a status that comes from this server, and not from the fleet."""
    return OrderStatus(goal.order_id, goal.id.hex(), 0, 0, state, reason=reason)
