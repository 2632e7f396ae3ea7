# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Puts the outputs of coordinators and robots on the simulated networks, as their nodes do."""

from dataclasses import replace
from typing import Collection, Optional

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.edge.ports import Outputs as RobotOutputs
from robot_swarm_orch.sim.engine.base import FleetBase
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.site.versions import SiteWord
from robot_swarm_orch.types import Lease


class CoordinatorPublisher:
    """Publishes for all coordinators of a fleet."""

    def __init__(self, fleet: FleetBase):
        """Begin before the first lease."""
        self._fleet = fleet
        self._last_lease: Optional[Lease] = None

    def publish(self, name: str, outputs: Outputs) -> None:
        """Show one coordinator's outputs to the checkers, send them, and tell the listeners."""
        fleet = self._fleet
        send, now_s = fleet.network.send, fleet.now_s
        if fleet.names_groups and name in fleet.replicas:
            outputs = _of_group(outputs, fleet.replicas[name].raft.group_id)
        fleet.judges.published(name, outputs)
        for message in outputs.messages:
            fleet.coordinator_network.send(now_s, name, message.to, message, True)
        lease = outputs.lease
        if lease is not None:
            lease = fleet.stops.restrict(name, lease, fleet.hosts[name].clock.at(now_s))
            self._send_lease(name, lease)
        if fleet.relays is not None:
            fleet.relays.from_coordinator(name, outputs, lease)
        for grant in outputs.grants:
            send(now_s, name, grant.robot, ('grants', grant))
        for command in outputs.commands:
            send(now_s, name, command.robot, ('commands', command), True)
        for status in outputs.statuses:
            send(now_s, name, 'client', ('status', status), True)
        if fleet.customers is not None and name in fleet.replicas:
            self._answer_calls(name, outputs)
        if outputs.call is not None:
            fleet.broadcast(outputs.call.robots, name, ('call', outputs.call))
        if outputs.view is not None:
            fleet.broadcast(fleet.robots, name, ('view', outputs.view))
        for news in outputs.news:
            fleet.broadcast((*fleet.robots, *fleet.hosts), name, ('news', news))
        for request in outputs.devices:
            send(now_s, name, 'doors', (None, request))
        if outputs.site is not None:
            self._send_site(name, outputs.site)
        for listener in fleet.listeners:
            listener(name, outputs)

    def _send_lease(self, name: str, lease: Lease) -> None:
        """Send each robot its part. Where ticks are left out, so is a part that renews nothing."""
        fleet, last, self._last_lease = self._fleet, self._last_lease, lease
        unchanged: Collection[object] = ()
        if fleet.skips_ticks and last is not None and (
                (last.term, last.open_nodes) == (lease.term, lease.open_nodes)):
            unchanged = frozenset(last.heard)
        for heard in lease.heard:
            if heard not in unchanged:
                part = Lease(lease.term, lease.leader_id, lease.seq, lease.duration_s, (heard,),
                             lease.report_period_s, lease.group_id, lease.open_nodes)
                fleet.network.send(fleet.now_s, name, heard[0], ('leases', part))

    def _answer_calls(self, name: str, outputs: Outputs) -> None:
        fleet = self._fleet
        answers = fleet.hosts[name].desk.answers(fleet.replicas[name], outputs.statuses)
        for answer in answers:
            fleet.network.send(fleet.now_s, name, 'customers', ('answer', answer), True)
        for request_id, is_done, reason in outputs.answers:
            if isinstance(request_id, tuple):
                fleet.network.send(fleet.now_s, name, 'customers',
                                   ('told', (request_id[1], is_done, reason)), True)

    def _send_site(self, name: str, message: SiteWord) -> None:
        """Send a version of the site; the world changes when the leader's version does."""
        fleet = self._fleet
        site = fleet.atlas.charts_of(message).now.site
        if site is not fleet.world.site and name == fleet.leader():
            fleet.world.change_site(site)
            fleet.world.change_walls(site)
            fleet.doors.change_site(site)
        fleet.broadcast(fleet.robots, name, ('site', message))


def _of_group(outputs: Outputs, group_id: int) -> Outputs:
    """Return outputs whose messages to robots say which cluster they are from."""
    return replace(
        outputs, lease=outputs.lease and replace(outputs.lease, group_id=group_id),
        grants=tuple(replace(grant, group_id=group_id) for grant in outputs.grants),
        commands=tuple(replace(command, group_id=group_id) for command in outputs.commands))


def publish_robot_outputs(fleet: FleetBase, robot: SimRobot, outputs: RobotOutputs) -> None:
    """Send everything but the velocity, and tell the listeners."""
    if outputs.load_request is not None:
        robot.hardware.request(outputs.load_request)
    if fleet.relays is not None:
        fleet.relays.from_robot(robot, outputs)
    if robot.name not in fleet.relayed_peers:
        _send_over_wire(fleet, robot, outputs)
    for listener in fleet.robot_listeners:
        listener(robot.name, outputs)


def _send_over_wire(fleet: FleetBase, robot: SimRobot, outputs: RobotOutputs) -> None:
    send, name = fleet.broadcast, robot.name
    if outputs.report is not None:
        send(fleet.hosts, name, ('hear_report', outputs.report))
    if outputs.bid is not None:
        send(fleet.hosts, name, ('hear_bid', outputs.bid))
    if outputs.news is not None:
        send((*fleet.robots, *fleet.hosts), name, ('news', outputs.news))
    for ack in outputs.acks:
        send(fleet.hosts, name, ('hear_ack', ack), True)
    if outputs.state is not None and robot.program.tells(outputs.state):
        send(('peers',), name, ('peer', outputs.state))
        if outputs.state.roster:
            send(fleet.robots, name, ('words', outputs.state))
