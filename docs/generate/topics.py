# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of topics and services, from their table in the package."""

from typing import Iterator

from docs.generate.markdown import fenced, wrapped
from robot_swarm_orch.nodes import topics

NAMES = """
Names under `/fleet/<site>/` belong to one site. Relative names are in the robot's namespace, which
is its id, and can be remapped. They contain no site id, so give each site its own ROS domain or
each robot a unique id; an edge node that detects a duplicate stops with the reason `RIVAL`.
[Messages](messages.md) describes the fields.
"""
INSPECTING = """
`ros2 node info /r001/edge` lists the topics of a node. Simulated robots share processes and have
a hidden node each, without parameters: `ros2 node info --include-hidden /r001/_edge`.
"""
DEFAULT_QOS = """
Your nodes can publish with ROS's default QoS, and sensors with best effort. A publisher with
incompatible QoS is reported on `/diagnostics` and by `swarm why`.
"""
OVERRIDES = """
Every node declares the read-only parameters
`qos_overrides.<topic>.<publisher|subscription>.<policy>` for `history`, `depth`, `reliability`
and `durability`; `ros2 param list` shows them. Name a fleet topic without its robot or zone, and a
robot topic by its relative name. A fully resolved name takes precedence for that robot. Safety
and consensus do not depend on QoS: a lost or late message only causes delay.
"""
EXAMPLE = """\
/**:
  ros__parameters:
    qos_overrides.odom.subscription.reliability: reliable
    qos_overrides./r007/odom.subscription.reliability: best_effort
    qos_overrides./fleet/warehouse/robot_report.subscription.depth: 4096"""
SERVICES = """
All coordinators offer each service under the same name, and normally only the leader responds.
A request reaches all of them. Use the first response, and repeat a call that gets none: there may
be no leader. With [Zenoh](../how_to/middleware.md#zenoh-and-other-middleware), the others respond
much later. [Errors](errors.md) lists the codes of rejected requests.
"""


def blocks() -> Iterator[str]:
    """Yield the page. It keeps the marks that `python -m robot_swarm_orch.nodes.topics` needs."""
    yield '# Topics and services'
    yield from map(wrapped, (NAMES, INSPECTING))
    yield '## Topic names, types and QoS'
    yield f'{topics.BEGIN}{topics.markdown_table()}{topics.END}'.rstrip()
    yield wrapped(DEFAULT_QOS)
    yield '## Override QoS'
    yield wrapped(OVERRIDES)
    yield fenced(EXAMPLE, 'yaml')
    yield '## Calling services'
    yield wrapped(SERVICES)
