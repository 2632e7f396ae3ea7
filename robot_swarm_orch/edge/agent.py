# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The edge node of one robot, without ROS. `RobotAgent.phases` is its control tick.

sense -> receive -> select a driving mode -> plan -> reserve -> drive and limit -> gate -> publish

The agent has no clock and no network: the caller passes in what is new, publishes what comes out,
and calls it every `tick_s`. It needs no coordinators to be safe: without their messages it stops
inside the nodes that it has reserved.
"""

from random import Random
from typing import Iterable, Iterator, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.control.dead_band import APPROACHES
from robot_swarm_orch.edge.control.driving_direction import DrivingDirection
from robot_swarm_orch.edge.control.late_commands import StoppingRoom
from robot_swarm_orch.edge.docking.supervisor import DockingSupervisor
from robot_swarm_orch.edge.free_zones.company import Company
from robot_swarm_orch.edge.free_zones.free_floor import FreeFloor
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.modes.docking import supervise
from robot_swarm_orch.edge.modes.plugin import inform_plugin
from robot_swarm_orch.edge.modes.transitions import DrivingModes
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.plugins import MotionDriver
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.tick.load_limits import follow_load
from robot_swarm_orch.edge.tick.membership import (
    receive, receive_commands, update_gate, update_operating_mode)
from robot_swarm_orch.edge.tick.publishing import Publisher
from robot_swarm_orch.edge.tick.site_switch import follow_site
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.moved import keep_old_class_names, old_names
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.loaded_limits import NO_LIMITS
from robot_swarm_orch.types import Mode


class RobotAgent(AgentState):
    """The edge node of one robot, without ROS."""

    def __init__(self, robot_id: str, site: Site, config: RobotConfig, boot_id: int,
                 journal: Journal, planner: Planner, peers: PeerTable,
                 rng: Optional[Random] = None, driver: Optional[MotionDriver] = None,
                 company: Optional[Company] = None, avoidance: AvoidanceConfig = AvoidanceConfig(),
                 board: Optional[ObstacleBoard] = None):
        """
        Start at rest, with nothing reserved.

        `boot_id` is a random number that this robot never used before; `rng` draws the next ones.
        `driver` is a motion plugin; None selects the built-in path follower. The robots of one
        process share `company` (the robots in free zones) and `board` (the obstacle reports).
        """
        super().__init__(robot_id, site, config, boot_id, journal, planner, peers,
                         Random(boot_id) if rng is None else rng, driver, company, avoidance,
                         ObstacleBoard() if board is None else board)
        if self.guide is not None and self.guide.is_self_guided:
            self.guide.vehicle.resume(journal.load())
        self.modes = DrivingModes(driver is not None)
        self._publisher = Publisher(self.config)

    def tick(self, inputs: Inputs) -> Outputs:
        """Take one control step: called every `tick_s` with all that is new."""
        *_, outputs = self.phases(inputs)
        assert outputs is not None
        return outputs

    def phases(self, inputs: Inputs) -> Iterator[Optional[Outputs]]:
        """
        Take the same step; yield None between its parts, and at last the outputs.

        A simulator lets all its robots do one part before the next, which keeps CPU caches warm.
        """
        self.docks.adopt(self.site, self.config, self.book.mode)
        docking, gear = self.docks.supervisor, self.steering.gear
        tick = Tick(inputs if docking is None else docking.see(inputs, self.book.mode), gear)
        self._sense(tick)
        yield None
        receive(self, tick.inputs)
        update_gate(self, inputs)
        acks = receive_commands(self, inputs)
        if done := self.runner.step(inputs.now_s, self.steering.ready_at, inputs.load):
            acks += (done,)
        if page := self.runner.history_page(inputs.now_s):
            acks += (page,)
        mode = self.modes.select(self, tick)
        mode.plan(self, tick)
        yield None
        tick.base = mode.reserve(self, tick)
        if self.guide is not None:
            inform_plugin(self, tick, self.guide)
        yield None
        self.motion = self.body.limit_turn(mode.drive(self, tick))
        if self.floor is not None:
            self.motion = self.floor.guarantee.limit(inputs.now_s, self.motion)
        self.reckoner.sent(inputs.control_s, self.motion)
        yield None
        outputs = self._publisher.outputs(self, tick, acks, self._stopping_room(tick))
        if gear is not None:
            outputs = gear.say(outputs)
        if docking is not None:
            outputs = supervise(self, docking, inputs, outputs)
        is_waiting = self.safety.reason in APPROACHES or self.modes.name == 'free_zone'
        yield self.gate.apply(inputs, outputs, is_waiting, self.runner.is_charging,
                              self.runner.awaited_id)

    def _sense(self, tick: Tick) -> None:
        """Estimate the pose, and locate the robot on the current version of the site."""
        where, odometry = self.where, tick.inputs.odometry
        where.standing_at = -1
        if odometry is not None:
            tick.estimate = self.reckoner.at(odometry, tick.inputs.control_s)
            update_operating_mode(self, tick.inputs, odometry)
            if where.track is not None and self.book.mode == Mode.AUTOMATIC:
                self.modes.active.localize(self, where.track, odometry, tick.estimate)
        follow_site(self, odometry)
        if self.loaded_limits is not NO_LIMITS:
            follow_load(self, tick.is_empty)
        if self.steering.rules is not None:
            self.steering.check_heading(tick.estimate,
                                        self.situation.working or self.docks.is_engaged)

    def _stopping_room(self, tick: Tick) -> Optional[StoppingRoom]:
        """Return what limits this tick's motion if it is published late; None at standstill."""
        estimate, base, motion = tick.estimate, tick.base, self.motion
        if estimate is None or base is None or not (motion.speed_mps or motion.yaw_rate_radps):
            return None
        distance_m = self.modes.active.stopping_room_m(self, estimate, base)
        if self.limiter.obstacle_room_m < distance_m:  # an unknown distance stays unknown
            distance_m = self.limiter.obstacle_room_m
        return StoppingRoom(estimate.motion, distance_m, self.body.has_yaw_limits)

    @property
    def limiter(self) -> Limiter:
        """Return the safety limiter."""
        return self.body.limiter

    @limiter.setter
    def limiter(self, limiter: Limiter) -> None:
        self.body.limiter = limiter

    @property
    def docking(self) -> Optional[DockingSupervisor]:
        """Return what docks the robot; None on a site without docks."""
        return self.docks.supervisor

    @property
    def roadmap(self) -> Roadmap:
        """Return the lanes of the site version that the robot uses."""
        return self.where.roadmap

    @property
    def floor(self) -> Optional[FreeFloor]:
        """Return the part that drives in free zones; None on a site without any."""
        return self.where.floor

    @property
    def gear(self) -> Optional[DrivingDirection]:
        """Return what chooses the leading end; None if that is always the front."""
        return self.steering.gear

    @property
    def rides_m(self) -> Tuple[Tuple[float, float], ...]:
        """Return how far (x, y) the lift in which the robot is may take it; () outside lifts."""
        if not self.site.rides or self.where.standing_at not in self.site.guards:
            return ()
        here, xy = self.where.standing_at, self.site.xy
        return tuple(tuple((xy[node] - xy[here]).tolist())
                     for node in sorted(self.site.guards[here].cabin.intersection(self.book.held))
                     if node != here)


_OWN_TICK = RobotAgent.tick


def phases_of(agent: HostedAgent, inputs: Inputs) -> Iterable[Optional[Outputs]]:
    """Return the parts of an agent's tick; a single one, if somebody has overridden `tick`."""
    if isinstance(agent, RobotAgent) and getattr(agent.tick, '__func__', None) is _OWN_TICK:
        return agent.phases(inputs)
    return (agent.tick(inputs),)


keep_old_class_names(globals())  # releases offered the imported names here, too
__getattr__ = old_names(__name__)
