# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Probes a running fleet before a command reports something as missing."""

import time
from typing import Any, Dict, List, Set, Tuple

from robot_swarm_orch.network.security.rejections import why_user_is_rejected
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.process.qos import profile
from robot_swarm_orch.types import FleetView, Report

_LEASE_S = 1.5  # time to match a publisher that is already discovered, and receive one lease


def key_problem(client: Any) -> str:
    """Return why a running leader ignores a FleetClient, '' if its key is not the reason."""
    name = topics.LEASE.name(site=client.site_id)
    if not client.node.count_publishers(name):
        return ''
    leases: List[bytes] = []
    subscription = client.node.create_subscription(
        topics.LEASE.message, name, leases.append, profile(topics.LEASE, 'subscription'), raw=True)
    client.wait(_LEASE_S, lambda: bool(leases))
    client.node.destroy_subscription(subscription)
    ring = None if client.guard is None else client.guard.files.ring
    return why_user_is_rejected(leases[-1], ring, time.time()) if leases else ''


def online(view: FleetView) -> Set[str]:
    """Return the enrolled robots whose reports the leader receives."""
    return set(view.robots) - {last.robot for last in view.silent}


def robot_reports(client: Any, timeout_s: float,
                  at_least_s: float) -> Tuple[FleetView, Dict[str, Report]]:
    """
    Return the leader's view and the newest reports; raises NoAnswer without a leader.

    DDS discovers each process separately, so this waits for every robot that the leader receives.
    at_least_s: time for robots that are not enrolled.
    """
    port = client.port
    port.want_reports(True)
    client.view(timeout_s)
    client.wait(at_least_s)
    client.wait(timeout_s, lambda: client.is_paused or all(
        port.last_report(robot)[0] is not None for robot in online(port.last_view())))
    reports = client.run(port.reports())
    return port.last_view(), {robot: report for robot, (report, _) in reports.items()}
