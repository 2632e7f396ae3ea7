# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The relays of a simulated fleet: converts between the simulator's values and ROS messages.

The scenario's `network` is the air between robots and relays. The datagrams of one moment share
their fate, so that a seed does not depend on how keys and compression split them.
"""

from itertools import cycle
from typing import Any, Callable, Collection, Dict, Optional, Set, Tuple

from robot_swarm_orch.coordinator.outputs import Outputs
from robot_swarm_orch.domain.stops.relay import relayed, StopState
from robot_swarm_orch.domain.stops.stop_set import stop_id
from robot_swarm_orch.edge.ports import Outputs as RobotOutputs
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.robot.zones import zone_name
from robot_swarm_orch.nodes.virtual.dds import Domain, Name, Sample, VirtualEndpoints
from robot_swarm_orch.nodes.virtual.edge import VirtualEdge
from robot_swarm_orch.nodes.virtual.hosts import Burst, Hosts
from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.link_checks import ZoneStateChecker
from robot_swarm_orch.sim.engine.coordinators import GROUP_ID
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import COARSEST_STEP_S
from robot_swarm_orch.sim.network import Network
from robot_swarm_orch.sim.processes import SimRobot
from robot_swarm_orch.sim.relays import relay_names
from robot_swarm_orch.sim.signed_network import LATE
from robot_swarm_orch.types import EmergencyStop, FleetView, Lease

_STEPS = 2  # relays, and the threads of robots' links, work once in this many steps of 10 ms
_OPERATOR = 'operator'


class FleetRelays:
    """Implements `sim.relays.Relays`."""

    def __init__(self, cluster: SimFleet, robots: Collection[str]):
        """Start the relays for some robots; the others are on the wired network."""
        self.names = relay_names(cluster.options.relays)
        voters = cluster.options.coordinator.voters
        self.users: Set[str] = set()
        self._cluster, self._linked = cluster, robots
        self._air = Network(cluster.seed + 3)
        self._domain = Domain(cluster.network.is_open)
        self._domain.on_sample = self._receive
        rings = {} if cluster.authentication is None else cluster.authentication.rings
        self.hosts = Hosts(cluster.site, dict(zip(self.names, cycle(voters))), rings, self._domain,
                           self._transmit, cluster.seed)
        self._zone_states, self._rejections = ZoneStateChecker(), Checker()
        self.checkers = {'link_stops': self.hosts.checker, 'zone_states': self._zone_states,
                         'rejections': self._rejections}
        self._wire = Wire(cluster.site.name)
        self._wire.group_id = GROUP_ID
        self._guard = self.hosts.guard(voters[0], self._wire)
        self._verifiers: Dict[Name, Optional[Callable[[bytes], Optional[bytes]]]] = {}
        self._publishers: Dict[str, VirtualEndpoints] = {}
        self._edges: Dict[str, VirtualEdge] = {}
        self._reasons: Dict[str, str] = {}  # of stops, by their ids
        self._view: Optional[FleetView] = None
        cluster.stops.subscribe(self._publish_stops)

    def start(self, relay: str) -> None:
        """Start a relay anew."""
        self.hosts.start_relay(relay)

    def kill(self, process: str) -> None:
        """End a relay, a robot's link, or the publishers of a coordinator."""
        self.hosts.kill(process)
        self._publishers.pop(process, None)

    def set_stalled(self, relay: str, is_stalled: bool) -> None:
        """Suspend a relay's process, or let it continue."""
        if relay in self.hosts.relays:
            self.hosts.relays[relay].is_stalled = is_stalled

    def connect(self, robot: SimRobot) -> None:
        """Start the link of a robot's new program."""
        link = self.hosts.start_robot(robot.name)
        self._edges[robot.name] = VirtualEdge(self._cluster, robot, link)

    def _transmit(self, burst: Burst) -> None:
        network = self._cluster.network
        if network.is_open(burst.sender, burst.receiver):
            self._air.options = network.options
            self._air.send(self._cluster.now_s, burst.sender, burst.receiver, burst)

    def deliver(self) -> None:
        """Hand over the datagrams that arrive now."""
        self._domain.advance(self._cluster.now_s)
        self._wire.set_time(self._domain.unix_ns())
        for _, burst in self._air.deliver(self._cluster.now_s):
            self.hosts.deliver(burst)
        if self._cluster.stride > _STEPS:  # or a coarse step would delay reports by its length
            for relay in self.hosts.relays.values():
                relay.receive()

    def step(self) -> None:
        """Let the relays work, after the coordinators."""
        if self._cluster.steps % _STEPS >= self._cluster.stride:
            return
        for name, relay in self.hosts.relays.items():
            relay.step()
            self._check_rejections(name, relay.wire)
        for name, link in self.hosts.robots.items():
            if self._cluster.options.step_s < COARSEST_STEP_S:  # else each step has a tick
                link.flush()
            self._check_rejections(name, link.wire)
        self._check_rejections('a coordinator', self._wire)

    def _check_rejections(self, receiver: str, wire: Wire) -> None:
        """Report a message that was rejected, unless it was late: all senders are healthy."""
        while wire.refusals:
            kind, text = wire.refusals.popitem()
            if not (kind.endswith(LATE) or kind.startswith('Datagram.')):
                self._rejections.report(self._cluster.now_s, f'{receiver} rejects {text}', kind)

    def read(self, robot: SimRobot) -> None:
        """Give a robot what its link has received for this tick."""
        cluster, name = self._cluster, robot.name
        self._edges[name].read()
        peers, steady_s = cluster.peers_of(name), robot.clock.at(cluster.now_s)
        if robot.leases:
            self.users.update((name,), filter(peers.get, cluster.wired_robots))
        zones = {other: cluster.world.site.free_zone_at(spot)
                 for other, spot in (self._view.in_zones if self._view else ())}
        self._zone_states.feed(cluster.now_s, name, [
            other for other, zone in zones.items() if other != name and zone is zones.get(name)
            and getattr(peers.get(other), 'heard_s', None) != steady_s], bool(robot.leases))

    def from_robot(self, robot: SimRobot, outputs: RobotOutputs) -> None:
        """Send the outputs of a tick; of a wired robot, those that concern other robots."""
        name, state = robot.name, outputs.state
        if name in self._linked:
            self._edges[name].send(outputs)
            self.hosts.checker.feed(self._cluster.now_s, name,
                                    {stop.reason for stop in robot.agent.latch.stops})
            return
        if state is not None:
            zone = zone_name(self._cluster.site.zone_of(state.pose.x_m, state.pose.y_m))
            self._as(name).publish(topics.ROBOT_STATE, self._wire.state_to_send(state), zone=zone)
        if outputs.news is not None:
            self._as(name).publish(topics.FLOOR_NEWS, self._wire.write_floor_news(outputs.news))

    def _as(self, member: str) -> VirtualEndpoints:
        if member not in self._publishers:
            self._publishers[member] = VirtualEndpoints(self._domain, member,
                                                        self.hosts.guard(member, self._wire))
        return self._publishers[member]

    def from_coordinator(self, name: str, outputs: Outputs, lease: Optional[Lease]) -> None:
        """Publish a coordinator's outputs, with the lease that fleet stops leave."""
        publish, wire = self._as(name).publish, self._wire
        if lease is not None:
            publish(topics.LEASE, wire.lease_to_send(lease))
        for grant in outputs.grants:
            publish(topics.AUTHORITY, wire.grant_to_send(grant), robot=grant.robot)
        for command in outputs.commands:
            publish(topics.COMMAND, wire.write_command(command), robot=command.robot)
        if outputs.call is not None:
            publish(topics.CALL_FOR_BIDS, wire.write_call(outputs.call))
        for news in outputs.news:
            publish(topics.FLOOR_NEWS, wire.write_floor_news(news))
        if outputs.view is not None:
            self._view = outputs.view
            publish(topics.FLEET_STATUS, wire.write_view(outputs.view))
        if outputs.site is not None:
            publish(topics.SITE, wire.write_site(outputs.site, 'simulated', name))

    def from_operator(self, act: EmergencyStop, robot: Optional[str]) -> None:
        """Publish a stop once. A release stays latched, as if repeated until it is confirmed."""
        checker, msg = self.hosts.checker, self._wire.write_stop(act)
        if act.active:
            self._reasons[stop_id(act)] = act.reason
            checker.stopped(act.reason, robot)
        for name in self._reasons.keys() & (act.ends or ()):
            checker.released(self._reasons[name])
        self._as(_OPERATOR).publish(
            topics.EMERGENCY_STOP if robot is None else topics.ROBOT_STOP, msg,
            [act.reason] * act.active, not act.active, **{'robot': robot} if robot else {})

    def _publish_stops(self, state: StopState) -> None:
        if state.holders[0] not in self._linked:
            self._as(state.holders[0]).publish(
                topics.FLEET_STOPS if state.is_coordinator else topics.ROBOT_STOPS,
                self._wire.write_stop_state(state),
                [stop.reason for stop in state.stops if stop.is_fleet])

    def _receive(self, sample: Sample) -> None:
        """Give coordinators, wired robots and clients what a relay has published."""
        if sample.sender not in self.names:
            return
        topic = topics.BY_KEY[sample.name[0]]
        if self._guard is not None and sample.name not in self._verifiers:
            self._verifiers[sample.name] = self._guard.verifier(topic, {'zone': sample.name[-1]})
        verify = self._verifiers.get(sample.name)
        data = sample.message.data if verify is None else verify(sample.message.data)
        for receivers, kind, item in data and self._wire.hear(self._addressed, data, topic) or ():
            for to in receivers:
                if self._cluster.network.is_open(sample.sender, to):
                    self._cluster.delivery.deliver(to, kind, item)

    def _addressed(self, data: bytes,
                   topic: topics.Topic) -> Collection[Tuple[Collection[str], str, Any]]:
        """Return (receivers, kind, value) of a robot's message; raises WireError."""
        cluster, wire = self._cluster, self._wire
        if topic is topics.ROBOT_REPORT:
            return [(cluster.hosts, 'hear_report', wire.read_report_bytes(data))]
        if topic is topics.ROBOT_STATE:
            peer = wire.read_state_bytes(data, cluster.now_s)
            self._zone_states.published(cluster.now_s, peer.robot)
            return [(('peers',) * bool(cluster.wired_robots), 'peer', peer)]
        msg = read_message(data, topic.message)
        if topic is topics.ROBOT_STOPS:
            state = wire.read_stop_state(msg, False, self._domain.unix_ns())
            cluster.stops.show(state)
            return [(cluster.hosts, 'stop_state', state),
                    *((cluster.wired_robots, 'stops', act) for act in relayed(state))]
        if topic is topics.FLOOR_NEWS:
            return [((*cluster.wired_robots, *cluster.hosts), 'news', wire.read_floor_news(msg))]
        if topic is topics.BID:
            return [(cluster.hosts, 'hear_bid', wire.read_bid(msg))]
        return [(cluster.hosts, 'hear_ack', wire.read_ack(msg))]
