# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The action node: serves the action `/fleet/<site>/execute_order` (`nodes/action/`).

It is a client of the coordinators, in a process of its own, so goals take no time from consensus
and outlive a leader. The main thread takes requests; an event loop in another thread handles them.
"""

import os
from typing import List, Tuple

from rclpy.node import Node
from robot_swarm_orch.network.client.loop_thread import LoopThread
from robot_swarm_orch.nodes.action.endpoints import ActionEndpoints
from robot_swarm_orch.nodes.action.fleet_link import FleetLink
from robot_swarm_orch.nodes.action.goal_wire import CLIENT
from robot_swarm_orch.nodes.action.goals import GoalServer
from robot_swarm_orch.nodes.action.settings import ActionParams
from robot_swarm_orch.nodes.client.ros_transport import RosTransport
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.clock import SteadyClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.nodes.process.signed_endpoints import guarded

IDLE_PERIOD_S = 0.25
"""Lifecycle and parameter requests wait this long; goals wake the thread at once."""


class ActionNode(Host):
    """The lifecycle host of one action server."""

    def __init__(self) -> None:
        """Declare and check parameters; raises ConfigError."""
        super().__init__('action')
        self._config = declare(self, ActionParams)
        # A server that refuses unsigned goals needs no key, and cannot misuse one.
        self._refuses = bool(self.shared.fleet_keys) and not self._config.accept_unsigned_goals
        self.signs = not self._refuses

    def open_clock(self) -> None:
        """Load the key `action`, which needs the role of a gateway's key, and open the clock."""
        if self.shared.fleet_keys and self.signs and self.endpoints.guard is None:
            self.endpoints.guard = guarded(self, self.shared.fleet_keys, self.wire, 'gateway',
                                           (CLIENT,))
        super().open_clock()

    def make_clock(self, node: Node, endpoints: Endpoints) -> SteadyClock:
        """Stay on the steady clock: a simulation must not wait for this process."""
        return self.clock

    def build(self) -> None:
        """Open the action; the connection to the fleet waits for the first goal."""
        endpoints = ActionEndpoints(self.open_io(), self.endpoints, self.site_id)
        self.resources.callback(endpoints.close)
        link = FleetLink(lambda: RosTransport(self.site_id, CLIENT, context=self.context,
                                              guard=self.endpoints.guard))
        thread = LoopThread('goals')
        self.resources.callback(thread.close, link.close)  # drops all goals; orders continue
        self._server = server = GoalServer(
            endpoints, None if self._refuses else link, self.site_id, self._config.goals_max,
            self.ros_ns, lambda text: self.get_logger().warning(text, throttle_duration_sec=1.0))

        def receive() -> None:
            server.is_accepting = self.active
            for text in endpoints.announcements():
                thread.loop.call_soon_threadsafe(server.peers.receive, text)
            for call in endpoints.calls():
                thread.loop.call_soon_threadsafe(server.receive, call)
        self.pulse = Pulse(IDLE_PERIOD_S, endpoints.answer_overdue, lambda: endpoints.wait_set,
                           receive)

    def active_health(self) -> Tuple[int, str]:
        """Return whether goals are accepted."""
        if self._refuses:
            return 0, 'aborts all goals, because the fleet uses message authentication'
        count = self._server.open_goals
        if count >= self._config.goals_max:
            return 1, f'{count} open goals: further goals are rejected (goals_max)'
        return 0, f'{count} open goals'

    def troubles(self) -> List[Tuple[int, str]]:
        """Warn if anybody can use this node's key."""
        is_enforced = (os.environ.get('ROS_SECURITY_ENABLE') == 'true'
                       and os.environ.get('ROS_SECURITY_STRATEGY') == 'Enforce')
        if self.endpoints.guard is None or is_enforced:
            return []
        return [(1, 'accept_unsigned_goals is set and SROS2 is not enforced: anybody on this ROS '
                 'domain can submit and cancel orders')]


main = entry_point(ActionNode)

if __name__ == '__main__':
    main()
