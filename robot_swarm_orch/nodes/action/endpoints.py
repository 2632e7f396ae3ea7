# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The services and topics of the ROS 2 action protocol, polled, and the topic between servers."""

import asyncio
from contextlib import contextmanager, suppress
from math import inf
import time
from typing import Any, Iterable, Iterator, NamedTuple, Tuple
import warnings

from action_msgs.msg import GoalInfo, GoalStatus, GoalStatusArray
from action_msgs.srv import CancelGoal
from builtin_interfaces.msg import Time
from rclpy.node import Node
from rclpy.qos import qos_profile_action_status_default
from robot_swarm_orch.action import ExecuteOrder
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Outlet
from robot_swarm_orch.nodes.process.qos import profile
from robot_swarm_orch.nodes.process.services import CallInbox
from robot_swarm_orch.nodes.process.wait_set import WaitSet
from std_msgs.msg import String
from unique_identifier_msgs.msg import UUID

SEND_GOAL, GET_RESULT, CANCEL_GOAL = 'send_goal', 'get_result', 'cancel_goal'
_SERVICES = {SEND_GOAL: ExecuteOrder.Impl.SendGoalService,
             GET_RESULT: ExecuteOrder.Impl.GetResultService, CANCEL_GOAL: CancelGoal}
_GRAPH_KEPT_S = 0.2
_REPLY_ATTEMPTS, _REPLY_PAUSE_S = 5, 0.4
_AT_ONCE = 100


class Call(NamedTuple):
    """A request to one of the action's services."""

    service: str
    ticket: Any
    request: Any

    @property
    def key(self) -> str:
        """Return an id of the request that is the same on every server."""
        return (f'{self.service}/{self.ticket.source_timestamp}/'
                f'{self.ticket.request_id.sequence_number}')


def goal_info(goal_id: bytes, stamp_ns: int) -> Any:
    """Return the message with a goal's id and time of acceptance."""
    sec, nanosec = divmod(stamp_ns, 1_000_000_000)
    return GoalInfo(goal_id=UUID(uuid=list(goal_id)), stamp=Time(sec=sec, nanosec=nanosec))


class ActionEndpoints:
    """One thread takes what arrives, and another one sends."""

    def __init__(self, node: Node, endpoints: Endpoints, site_id: str):
        """Open all endpoints; `endpoints` closes the topic between servers."""
        self._node, self.name = node, topics.EXECUTE_ORDER.name(site=site_id)
        prefix, qos = f'{self.name}/_action/', profile(topics.EXECUTE_ORDER)
        self._steps_out = endpoints.outlet(node, topics.ACTION_STEPS)
        self._steps_in = endpoints.inbox(node, topics.ACTION_STEPS)
        self._feedback = Outlet(node, ExecuteOrder.Impl.FeedbackMessage, f'{prefix}feedback', qos,
                                endpoints.traffic)
        self._status = Outlet(node, GoalStatusArray, f'{prefix}status',
                              qos_profile_action_status_default, endpoints.traffic)
        self._services = {name: CallInbox(node, kind, prefix + name, qos, endpoints.traffic)
                          for name, kind in _SERVICES.items()}
        self.wait_set = WaitSet(node.context, (self._steps_in,), self._services.values())
        self._position, self._position_s = (0, 0), -inf

    def announcements(self) -> Iterator[str]:
        """Yield the new announcements of servers."""
        return (msg.data for msg in self._steps_in.all())

    def calls(self) -> Iterator[Call]:
        """Yield new requests, goals first."""
        for name, service in self._services.items():
            for ticket, request in service.requests(_AT_ONCE):
                yield Call(name, ticket, request)

    async def reply(self, call: Call, **fields: Any) -> None:
        """Send a response. Retry while DDS has not yet matched the client's reader."""
        response = _SERVICES[call.service].Response(**fields)
        for _ in range(_REPLY_ATTEMPTS):
            # Depending on its release, rclpy reports the timeout as a warning or as an error.
            with warnings.catch_warnings(record=True) as timeouts, suppress(RuntimeError):
                warnings.simplefilter('always', RuntimeWarning)
                self._services[call.service].answer(call.ticket, response)
                if not timeouts:
                    return
            await asyncio.sleep(_REPLY_PAUSE_S)

    @contextmanager
    def handling(self, call: Call) -> Iterator[None]:
        """Let a request wait while it is handled: one for a result waits as long as its goal."""
        service = self._services[call.service]
        service.keep(call.ticket)
        try:
            yield
        finally:
            service.release(call.ticket)

    def answer_overdue(self) -> None:
        """Reject the requests that were left to another server long ago."""
        for service in self._services.values():
            service.answer_overdue()

    def publish_feedback(self, goal_id: bytes, feedback: Any) -> None:
        """Publish the feedback of a goal."""
        self._feedback.send(ExecuteOrder.Impl.FeedbackMessage(
            goal_id=UUID(uuid=list(goal_id)), feedback=feedback))

    def publish_status(self, goals: Iterable[Tuple[Any, int]]) -> None:
        """Publish (GoalInfo, GoalStatus code) of goals."""
        self._status.send(GoalStatusArray(status_list=[
            GoalStatus(goal_info=info, status=code) for info, code in goals]))

    def announce(self, text: str) -> None:
        """Publish an announcement to the other servers."""
        self._steps_out.send(String(data=text))

    def position(self) -> Tuple[int, int]:
        """Return how many servers have a lower node name, and how many others there are."""
        if time.monotonic() - self._position_s > _GRAPH_KEPT_S:
            own = self._node.get_namespace(), self._node.get_name()
            names = [(info.node_namespace, info.node_name)
                     for info in self._node.get_publishers_info_by_topic(self._steps_out.name)]
            others = max(0, len(names) - 1)
            self._position = min(others, sum(name < own for name in names)), others
            self._position_s = time.monotonic()
        return self._position

    def close(self) -> None:
        """Destroy the services and topics of the action."""
        for service in self._services.values():
            service.close(self._node)
        self._feedback.close(self._node)
        self._status.close(self._node)
