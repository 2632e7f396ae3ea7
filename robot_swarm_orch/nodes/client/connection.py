# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The connection of a program to a fleet: its ROS node, keys and clock, and its port.

The command line (`fleet_client.py`), the Python client and the action server (`ros_transport.py`)
and the demo build on it. They differ only in which thread calls `poll`. The gateway is a lifecycle
node, and opens the same port on that.
"""

import asyncio
from contextlib import contextmanager, ExitStack
import re
import time
from typing import Any, Callable, Iterator, List, Optional

from rclpy.context import Context
from rclpy.node import Node
from rclpy.utilities import get_rmw_implementation_identifier
from robot_swarm_orch.network.client.desk import Desk, Patience
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.radio import Radio
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.clock import ObserverClock
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.roster_topics import RosterTopics
from robot_swarm_orch.nodes.process.signed_endpoints import Guard, guard_of_user
from robot_swarm_orch.operations.bringup.type_matching import matching_by_type_name

_SITE_TOPIC = re.compile(r'/fleet/([A-Za-z0-9_]+)/(?:lease|robot_report)').fullmatch
_ROBOT_TOPIC = re.compile(r'/([A-Za-z0-9_]+)/safety_state').fullmatch
_KEYS_PERIOD_S = 0.25
# An endpoint's GUID begins with the RTPS vendor id.
_VENDORS = {b'\x01\x0f': 'rmw_fastrtps_cpp', b'\x01\x10': 'rmw_cyclonedds_cpp'}


@contextmanager
def client_node(name: str, domain_id: Optional[int] = None, context: Optional[Context] = None,
                use_ros_args: bool = True) -> Iterator[Node]:
    """
    Give a node without services; signals stay with the caller.

    context: that of a hosting node, instead of a new one on `domain_id`. use_ros_args: whether the
    `--ros-args` of the process apply to the node.
    """
    with ExitStack() as stack:
        if context is None:
            context = Context()
            context.init(args=None if use_ros_args else [], domain_id=domain_id)
            stack.callback(context.try_shutdown)
        with matching_by_type_name():
            node = Node(name, context=context, enable_rosout=False,
                        use_global_arguments=use_ros_args, start_parameter_services=False)
        stack.callback(node.destroy_node)
        yield node


class Connection:
    """A node that talks to one site, as a context manager."""

    radio: Radio  # once the port is open

    def __init__(self, wire: Wire, name: str,
                 make_guard: Callable[[Wire], Optional[Guard]] = guard_of_user,
                 make_clock: Callable[[Node, Endpoints, Wire], Any] = ObserverClock, **ros: Any):
        """Join ROS as `client_node(name, **ros)`; raises ConfigError for unusable keys."""
        self.site_id, self.wire, self.guard = wire.site_id, wire, make_guard(wire)
        with ExitStack() as stack:
            self.node = stack.enter_context(client_node(name, **ros))
            self.endpoints = Endpoints(self.node, self.site_id, Traffic(), self.guard)
            stack.callback(self.endpoints.close)
            self.clock = make_clock(self.node, self.endpoints, wire)
            self._rosters: Optional[RosterTopics] = None
            self._keys_due_s = 0.0
            if self.guard is not None and ros.get('context') is None:  # else the host does it
                self._rosters = RosterTopics(self.node, self.endpoints, self.guard.files.newest)
            self._resources = stack.pop_all()

    def __enter__(self) -> Any:
        """Return the connection."""
        return self

    def __exit__(self, *_: object) -> None:
        """Leave ROS."""
        self.close()

    def close(self) -> None:
        """Leave ROS; a second call does nothing."""
        self._resources.close()

    def open_port(self, loop: asyncio.AbstractEventLoop, patience: Patience,
                  **options: Any) -> Desk:
        """Return the fleet as a `FleetPort` that lives in `loop`; `options` are a `Desk`'s."""
        self.radio = Radio(self.node, self.node.context, self.endpoints, self.wire,
                           self.clock.ros_ns, clock=self.clock)
        self._resources.callback(self.radio.close)
        self.radio.active = True
        return self.radio.open_port(loop, patience, **options)

    def poll(self, for_s: float) -> None:
        """Wait up to `for_s` for a message or a request, then serve the open port."""
        self.radio.ears.wait(for_s)
        self.clock.poll()
        self.follow_keys()
        self.radio.turn(self.clock.timeout_s())

    def follow_keys(self) -> None:
        """Exchange rosters with the fleet, and take in changed key files."""
        if self.guard and self._rosters and time.monotonic() >= self._keys_due_s:
            self._keys_due_s = time.monotonic() + _KEYS_PERIOD_S
            self._rosters.exchange()
            self.guard.files.look(time.time())


def on_domain(node: Node) -> str:
    """Return in words which ROS domain a node is on, and what chooses another."""
    return (f'on ROS domain {node.context.get_domain_id()} (ROS_DOMAIN_ID; with ./swarm: '
            'SWARM_DOMAIN_ID)')


def sites_on(node: Node) -> List[str]:
    """Return the ids of the sites that have topics on a node's domain."""
    return _published(node, _SITE_TOPIC)


def _published(node: Node, matches: Callable[[str], Any]) -> List[str]:
    return sorted({match[1] for name, _ in node.get_topic_names_and_types()
                   if (match := matches(name)) and node.count_publishers(name)})


def relayed_robots(node: Node) -> List[str]:
    """Return the robots on a domain without fleet topics: their edge nodes use relays."""
    return [] if sites_on(node) else _published(node, _ROBOT_TOPIC)


def relay_hint(node: Node) -> str:
    """Return where to run a command if this is a robot behind relays, else ''."""
    robots = ', '.join(relayed_robots(node))
    return robots and (f'This is the robot {robots}, which uses relays: run this on the '
                       "coordinators' wired network. Here, `swarm doctor` checks the link")


def other_middleware(node: Node, site_id: str) -> str:
    """Return the RMW implementation of a site's coordinators if none has ours, else ''."""
    ours = get_rmw_implementation_identifier().replace('_dynamic', '')
    theirs = {_VENDORS.get(bytes(info.endpoint_gid[:2]), ours)
              for info in node.get_publishers_info_by_topic(topics.LEASE.name(site=site_id))}
    return '' if ours in theirs else min(theirs, default='')


def where_else(node: Node, site_id: str, prefix: str = '--site ') -> str:
    """Return what to check when a site is not found; `prefix` and a site's id select that site."""
    if rmw := other_middleware(node, site_id):
        return ('The fleet uses another middleware, and services do not cross: export '
                f'RMW_IMPLEMENTATION={rmw}')
    others = [other for other in sites_on(node) if other != site_id]
    if others:
        return f'Found site {" and ".join(others)} instead: select it with {prefix}{others[0]}'
    return relay_hint(node) or f'Is the fleet running with this site id, {on_domain(node)}?'
