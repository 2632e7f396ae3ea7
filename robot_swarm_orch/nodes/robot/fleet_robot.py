# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot of the fleet: its agent and the fleet topics that it uses."""

from contextlib import suppress
from dataclasses import replace
from time import perf_counter
from typing import Any, Callable, Dict, Generic, Iterable, Iterator, List, Optional, Tuple, TypeVar

from rclpy.node import Node
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.domain.sensor_views import LaserState
from robot_swarm_orch.edge.agent import Inputs, Outputs, phases_of
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.edge.program import RobotProgram
from robot_swarm_orch.edge.waiting import NodeWait
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.robot_wire import write_safety
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.latch_keeper import Keeping
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.polled_endpoints import Inbox
from robot_swarm_orch.nodes.process.stop_topics import received_stops
from robot_swarm_orch.nodes.robot.fleet_outlets import FleetOutlets
from robot_swarm_orch.nodes.robot.fleet_subscriptions import Shared
from robot_swarm_orch.operations.telemetry.trail import RobotTrail
from robot_swarm_orch.types import (
    EmergencyStop, Grant, LoadRequest, Motion, Odometry, Reason, Safety, STANDSTILL)
from robot_swarm_orch.util.metrics import Histogram, Metrics

FROZEN = SafetyDetail.FROZEN(
    symptom='the odometry does not change although the base is commanded to move')

Agent = TypeVar('Agent', bound=HostedAgent, covariant=True)


class FleetRobot(Generic[Agent]):
    """
    Reads what a robot hears, runs its program on that, and publishes what the agent decided.

    A subclass knows the base, and gives what stands below "the base" here. `fleet`
    holds the publishers that the robots of a process share; None under another master control.
    `host.times()` gives the steady clock [s] and ROS time [ns], `host.event_log` takes log lines.
    Each robot reads the times itself: among fifty robots, the last one's turn comes tens of
    milliseconds after the first one's. A tick that raises halts this robot for good, with zero
    speed; the others drive on.
    """

    def __init__(self, agent: Agent, node: Node, endpoints: Endpoints, wire: Wire,
                 metrics: Metrics, fleet: Optional[FleetOutlets], host: Host, frame: str):
        """Open the robot's endpoints on its own node; `frame` is that of its base."""
        self.robot = agent.robot
        self.halted = ''
        self.place: Optional[Tuple[float, float]] = None
        self.stopped: Optional[Reason] = None  # why it is held; None: it was never let drive
        self.keeping: Optional[Keeping] = None  # given by the host
        self.wiring: Any = None  # its ConnectionChecks, given by the host
        self.inputs: Any = None  # Inputs: what the agent was told last
        self.published_safety: Optional[Safety] = None
        # Reason -> how often the limiter stopped the robot for it. What people are alarmed by is
        # told from 0, since a counter that begins with 1 has not grown.
        self.stops = {Reason.LEASE.name: 0, Reason.EMERGENCY.name: 0}
        self.wait, self._waited = NodeWait(), metrics.histogram('authority_wait_s')
        self._trail = RobotTrail(host.event_log, agent.robot)
        self.agent: Agent = agent
        self._node, self._wire, self._fleet = node, wire, fleet
        # Runs one tick of the agent; a flight recorder puts itself here.
        self.agent_phases: Callable[[Inputs], Iterable[Optional[Outputs]]] = (
            lambda inputs: phases_of(self.agent, inputs))
        self._times = host.times
        self._stamp_ns = 0  # the ROS time that the current tick decides for
        self._decision = metrics.histogram('decision_s')
        self.decision_cpu: Optional[Histogram] = None  # given by a host on simulation time
        self._header = wire.header(frame)
        self.ends: Dict[topics.Topic, Any] = {}  # topic -> what the robot has of it
        self._faults: Dict[Reason, str] = {}  # what is wrong with what the base says
        self._endpoints = endpoints
        self._grants_in, self._commands_in = (
            self._inbox(topics.AUTHORITY), self._inbox(topics.COMMAND))
        self._stops_in = self._inbox(topics.ROBOT_STOP)
        self._safety_out = endpoints.outlet(node, topics.SAFETY_STATE)
        self.program = RobotProgram(agent, self._locate)

    def _inbox(self, topic: topics.Topic) -> Inbox:
        """Open a polled subscription."""
        self.ends[topic] = self._endpoints.inbox(self._node, topic, robot=self.robot)
        return self.ends[topic]

    @property
    def inboxes(self) -> list:
        """Return what the robot hears by topics of its own."""
        return [end for end in self.ends.values() if hasattr(end, 'parts')]

    # -- the base -------------------------------------------------------------------------------

    def _hear_base(self) -> Optional[Odometry]:
        """Take in what the base has said; return its odometry, None if that is not new."""
        raise NotImplementedError

    def _locate(self, seen: Odometry, control_s: float) -> Optional[Odometry]:
        """Return odometry with its pose on the map, None while nobody knows that."""
        return seen

    def _senses(self, body: Optional[Odometry], now_s: float) -> Dict[str, Any]:
        """Return the fields of Inputs that are about the base, as last known."""
        raise NotImplementedError

    @property
    def laser_fault(self) -> Optional[LaserState]:
        """Return why the agent gets no scans, if the base knows."""
        return LaserState.REJECTED if Reason.STALE_SCAN in self._faults else None

    def base_cause(self) -> Optional[Tuple[str, Optional[str]]]:
        """Return the cause and detail of a stop that the agent knows nothing of."""
        return ('unresponsive', self.halted) if self.halted else None

    def _move(self, motion: Motion) -> None:
        """Tell the base what the agent wants, unless a driver has."""

    def _handle(self, request: LoadRequest) -> None:
        """Ask the payload device for something."""
        raise NotImplementedError

    # -- running --------------------------------------------------------------------------------

    def tick(self, shared: Shared) -> None:
        """Run one control period."""
        for _ in self.phases(shared):
            pass

    def phases(self, shared: Shared) -> Iterator[None]:
        """Run one control period; pause between the parts of reading, deciding and sending."""
        if self.halted:
            self.stand()
            for stop in self._stops(shared):  # whoever starts this robot again must know of it
                self.agent.latch.hear(stop)
            self._keep(self._times()[0])
            return
        try:
            spent_s, cpu_s, began = 0.0, 0.0, perf_counter()
            for outputs in self._decide(shared):
                took_s = perf_counter() - began
                spent_s, cpu_s = spent_s + took_s, cpu_s + shared.cpu.of(took_s)
                yield
                began = perf_counter()
                if outputs is not None:
                    self._tell(outputs)
            self._decision.observe(spent_s)
            if self.decision_cpu is not None:
                self.decision_cpu.observe(cpu_s)
        except Exception as error:
            self.halt(error)
            raise
        self._keep(self.inputs.now_s)

    def _keep(self, now_s: float) -> None:
        """Write down what was heard of an emergency stop, now that the base has its speed."""
        if self.keeping is not None:
            self.keeping.tick(now_s)

    def halt(self, error: Exception) -> None:
        """Stand for good: the agent's state can no longer be trusted."""
        self.halted = f'{type(error).__name__}: {error}'[:200]
        self.stand()
        self._safety_out.send(write_safety(Safety(0.0, Reason.INACTIVE, True, self.halted),
                                           self.robot, self._header))

    def _decide(self, shared: Shared) -> Iterator[Optional[Outputs]]:
        """Read sensors and messages, and tick the agent; yields as `RobotAgent.phases` does."""
        wire = self._wire
        came = self._hear_base()
        grants = self._words(self._grants_in.all_raw(), self._read_grant, 'MovementAuthority')
        program, (now_s, self._stamp_ns) = self.program, self._times()
        body = program.sense(now_s, self._stamp_ns * 1e-9, came, grants)
        if body is not None:
            self.place = (body.pose.x_m, body.pose.y_m)
        yield None
        senses = self._senses(body, now_s)
        commands = self._words(self._commands_in.all(), wire.read_command, 'TaskCommand')
        for command in commands:
            self._trail.command(command)
        self.inputs = Inputs(
            now_s=now_s, control_s=program.control_s, odometry=body,
            grants=grants,
            leases=shared.leases.get(self.robot, ()),
            commands=commands,
            stops=self._stops(shared),
            view=shared.view, call=shared.call, active=shared.active,
            is_hushed=program.is_hushed(now_s), **senses)
        yield None
        yield from self.agent_phases(self.inputs)

    def _read_grant(self, data: bytes) -> Grant:
        """Return the movement authority in a serialized message."""
        return self._wire.read_grant_bytes(data)

    def _stops(self, shared: Shared) -> Tuple[EmergencyStop, ...]:
        """Return the new acts on the emergency stop: of the fleet, then of this robot."""
        return shared.stops + received_stops(self._stops_in, self._wire, False)

    def troubles(self, now_s: float) -> List[Tuple[int, str]]:
        """Return (level, sentence) of what is wrong with this robot and needs a person."""
        return self.program.troubles(now_s)

    def _words(self, messages: list, read: Callable[[Any], object], kind: str) -> tuple:
        """Return the new words to this robot; one to another robot is refused."""
        if not messages:
            return ()
        words = []
        for word in self._wire.hear_all(read, messages):
            if word.robot == self.robot:
                words.append(word)
            else:
                self._wire.counters.refuse(f'{kind}.robot_id')
        return tuple(words)

    def _tell(self, outputs: Outputs) -> None:
        """
        Publish what the agent decided; the speed first.

        All of it is stamped with the time that the tick decided for, so receivers see its true
        age. That is after the grants of this tick were read: a report's stamp is a moment at which
        the robot held what the report says.
        """
        self._wire.set_time(self._stamp_ns)
        if not (outputs.by_hand or self.program.is_hushed(self.inputs.now_s)):
            for motion in self.program.velocities(outputs, self._clocks):
                self._move(motion)
        if self._fleet is not None:
            self._send_to_fleet(self._fleet, outputs)
        if outputs.load_request is not None:
            self._handle(outputs.load_request)
        if outputs.safety is not None:
            self._note_safety(outputs.safety)

    def _send_to_fleet(self, fleet: FleetOutlets, outputs: Outputs) -> None:
        """Publish the messages for the coordinators and the neighbors."""
        wire = self._wire
        if outputs.report is not None:
            fleet.report.send(wire.report_to_send(outputs.report))
            waited_s = self.wait.hear(self.inputs.now_s, outputs.report)
            if waited_s is not None:
                self._waited.observe(waited_s)
        state = outputs.state
        if state is not None and self.program.tells(state):
            fleet.zones.send(wire.state_to_send(state), state.pose.x_m, state.pose.y_m)
        if outputs.bid is not None:
            fleet.bid.send(wire.write_bid(outputs.bid))
        if outputs.news is not None:
            fleet.news.send(wire.write_floor_news(outputs.news))
        for ack in outputs.acks:
            fleet.ack.send(wire.write_ack(ack))
            self._trail.ack(ack)

    def _note_safety(self, safety: Safety) -> None:
        """
        Publish a change of what limits the speed, and count stops by their reason.

        A robot that joins stands for want of a pose, a lease, ...: nothing has stopped it.
        """
        if safety.reason == Reason.STALE_ODOM and self.program.still.frozen:
            safety = replace(safety, detail=FROZEN)
        elif safety.reason in self._faults:
            safety = replace(safety, detail=self._faults[safety.reason])
        self._safety_out.send(write_safety(safety, self.robot, self._header))
        self.published_safety = safety
        reason = safety.reason if safety.stopped else Reason.NONE
        if self.stopped is None and reason != Reason.NONE:
            return
        if reason not in (self.stopped, Reason.NONE):
            self.stops[reason.name] = self.stops.get(reason.name, 0) + 1
        self.stopped = reason

    def _clocks(self) -> Tuple[float, float]:
        """Return the steady clock and ROS time [s]."""
        now_s, ros_ns = self._times()
        return now_s, ros_ns * 1e-9

    @property
    def stop_inboxes(self) -> Tuple[Inbox, ...]:
        """Return the subscriptions to the stops of this robot alone."""
        return self._stops_in.parts

    def receive_own_stops(self) -> Tuple[EmergencyStop, ...]:
        """Return this robot's new stops and releases between two ticks."""
        for inbox in self.stop_inboxes:
            inbox.has_news = True
        return received_stops(self._stops_in, self._wire, False)

    def stand(self) -> None:
        """Command standstill now; the base's own watchdog does the rest."""
        if not self.program.is_hushed(self._times()[0]):
            self._move(STANDSTILL)
            with suppress(Exception):  # the driver may be what halted the robot
                self.agent.stand()


def tick_together(robots: Iterable[FleetRobot[Agent]], shared: Shared,
                  failed: Callable[[FleetRobot[Agent], Exception], None]) -> None:
    """
    Run one control period of some robots: all do one phase before any does the next.

    A core does the same thing ten times in a row much sooner than several things in turns.
    `failed` hears of each robot whose tick raises; the others go on.
    """
    under_way = {robot: robot.phases(shared) for robot in robots}
    while under_way:
        for robot, phases in list(under_way.items()):
            try:
                next(phases)
            except StopIteration:
                del under_way[robot]
            except Exception as error:  # which ends its phases
                failed(robot, error)
