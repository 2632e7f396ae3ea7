# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's agent together with the checks that every host runs around it.

On a robot the host reads and writes ROS messages (`nodes/robot/hosted_robot.py`), in virtual time
it is `sim/engine/`. In each control period the host calls `sense` with what is new, tells the
agent what that returns, publishes each of `velocities` and calls `sent` with it, and asks `tells`
whether the neighbours shall hear of the robot now.
"""

from math import inf
from typing import Callable, Iterator, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.control.late_commands import limit_late, PUBLISH_TOLERANCE_M
from robot_swarm_orch.edge.hosted_agent import HostedAgent
from robot_swarm_orch.edge.monitors.frozen_odometry import FrozenOdometry
from robot_swarm_orch.edge.monitors.pose_gate import PoseGate
from robot_swarm_orch.edge.passing.surroundings import peer_reach_m
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.edge.poses import relative
from robot_swarm_orch.edge.ranging.clouds import RANGE_M
from robot_swarm_orch.edge.ranging.obstacle_memory import Vantage
from robot_swarm_orch.edge.track.levels import LevelMaps
from robot_swarm_orch.site.vehicles.footprints import Footprint
from robot_swarm_orch.types import Grant, GrantStatus, Mode, Motion, Odometry, Peer, STANDSTILL
from robot_swarm_orch.util.clock_skew import ahead_words, remedy as clock_remedy

# How often a robot tells its neighbours, at rest and moving [s]. They reckon on where it would be
# by now, and the roadmap's guarantee does not rest on it.
REST_PERIOD_S = 0.5
MOVING_PERIOD_S = 0.2
# A robot that may not join is silent towards its base for so long after each refusal [s]: another
# one of its name may be driving that base.
SILENT_S = 2.0
# A clock that has not moved for so long stands still; simulations may be slower than time [s].
CLOCK_STANDS_S = 1.0
# Stamps this far in the future say that clocks differ [s].
AHEAD_S = 0.2
# A velocity that was stuck on its way to the base is reported for so long [s].
STUCK_REPORTED_S = 30.0
# After so many consecutive ticks that were too late to drive, a person has to act.
WITHHELD_REPORTED = 5


class RobotProgram:
    """What a host runs for each of its robots."""

    def __init__(self, agent: HostedAgent,
                 locate: Optional[Callable[[Odometry, float], Optional[Odometry]]] = None,
                 levels: Optional[LevelMaps] = None):
        """
        Start with nothing heard.

        locate: returns odometry with its map pose at a control time, None while nobody knows it;
        left out: odometry has the map pose. levels: of a robot whose localisation does not know by
        itself that a lift has taken it to another level.
        """
        self.agent, self._locate, self.levels = agent, locate, levels
        self.control_s = 0.0  # the time by which sensor data ages [s]
        self.still = FrozenOdometry()
        self.odometry: Optional[Odometry] = None  # as it came last
        self._gate = PoseGate(agent.config)
        self._refused, self._refused_s = '', -inf
        self._claimed_s = -inf
        self._jump, self._jump_s = '', -inf
        self._ahead_s = 0.0
        self._ros_s, self._ticked_s = -1.0, 0.0
        self._moved, self._told_s = False, -REST_PERIOD_S
        self._sensed_s = 0.0
        self._published, self._reached_radps = STANDSTILL, 0.0
        self._stuck_for_s, self._stuck_s = 0.0, -inf
        self._withheld, self._late_s = 0, 0.0  # consecutive ticks that were too late; by how much

    def sense(self, now_s: float, ros_s: float, came: Optional[Odometry],
              grants: Tuple[Grant, ...]) -> Optional[Odometry]:
        """
        Take in new odometry, None if none came, and grants; return where the robot is.

        now_s: the steady clock. ros_s: ROS time, by which odometry is stamped.
        """
        control_s = self.control_s = self._control_s(now_s, ros_s)
        self._sensed_s = now_s
        if came is not None:
            self.odometry = self.still.check(came)
            self._ahead_s = came.taken_s - control_s
        if grants:
            self._note_refusals(grants, now_s)
        body = self.odometry
        if body is not None and self._locate is not None:
            body = self._locate(body, control_s)
        if body is not None and self.levels is not None and isinstance(self.agent, RobotAgent):
            body = self.levels.place(self.agent, body, grants, now_s)
        if body is None:
            return None
        body = self._gate.check(body, self.agent.rides_m)
        if self._gate.jump:
            self._jump, self._jump_s = self._gate.jump, now_s
        return body

    @property
    def footprint(self) -> Optional[Footprint]:
        """Return the robot's polygons; None if it is round."""
        site = self.agent.site
        return None if site is None else site.polygon_of(self.agent.robot)

    def vantage(self, wheels: Optional[Odometry], body: Optional[Odometry],
                now_s: float) -> Optional[Vantage]:
        """Return where a point cloud is read, by wheel odometry and the pose on the map."""
        if wheels is None or body is None:
            return None if wheels is None else Vantage(wheels)
        pose, robots = body.pose, []
        for peer in self.agent.peers.near(pose.x_m, pose.y_m, RANGE_M, now_s, self.agent.robot):
            center = relative(pose, peer.pose)
            robots.append((complex(center.x_m, center.y_m), peer_reach_m(peer)))
        footprint = self.footprint
        if footprint is None:
            return Vantage(wheels, robots, self.agent.config.footprint_radius_m)
        return Vantage(wheels, robots, min(max(sign * corner[axis] for corner in footprint.empty)
                                           for axis in (0, 1) for sign in (1.0, -1.0)))

    def _control_s(self, now_s: float, ros_s: float) -> float:
        """
        Return the time by which sensor data ages [s]: ROS time, as long as that goes on.

        Who takes it from /clock would else drive on by its last odometry for ever, once clock and
        sensors fall silent together.
        """
        if ros_s != self._ros_s:
            self._ros_s, self._ticked_s = ros_s, now_s
        return ros_s + max(0.0, now_s - self._ticked_s - CLOCK_STANDS_S)

    def _note_refusals(self, grants: Tuple[Grant, ...], now_s: float) -> None:
        """Remember that the coordinators refused this boot, or another one under this name."""
        for grant in grants:
            if grant.status == GrantStatus.REFUSED:
                if grant.boot_id == self.agent.book.boot_id:
                    self._refused, self._refused_s = grant.reason, now_s
                elif self.agent.book.mode != Mode.JOINING:
                    self._claimed_s = now_s

    def is_hushed(self, now_s: float) -> bool:
        """Return whether to say nothing to the base: another robot of this name may drive it."""
        return now_s - self._refused_s < SILENT_S and self.agent.book.mode == Mode.JOINING

    def velocities(self, outputs: Outputs,
                   clocks: Callable[[], Tuple[float, float]]) -> Iterator[Motion]:
        """
        Yield what to publish for the agent's motion: usually one velocity, more after a delay.

        The host publishes each at once, stamped with the ROS time that it gave to `sense`.
        clocks: returns the steady clock and ROS time [s].
        """
        wanted, previous, config = outputs.motion, self._published, self.agent.config
        if wanted == previous == STANDSTILL or not self.agent.uses_cmd_vel:
            self._withheld = 0
            yield wanted
            return
        fastest_mps = max(abs(wanted.speed_mps), abs(previous.speed_mps),
                          abs(wanted.yaw_rate_radps) * config.footprint_radius_m)
        sent, sent_late_s = None, 0.0
        while sent is None or sent != STANDSTILL:
            now_s, ros_s = clocks()
            late_s = max(now_s - self._sensed_s, ros_s - self._ros_s)
            if sent is not None and fastest_mps * (late_s - sent_late_s) <= PUBLISH_TOLERANCE_M:
                return
            motion = limit_late(wanted, outputs.room, previous, late_s, config)
            if sent is not None and motion == sent:
                return
            if sent is None:
                self._withheld = self._withheld + 1 if late_s >= config.tick_s else 0
                self._late_s = late_s
            elif late_s - sent_late_s >= config.tick_s:
                self._stuck_for_s, self._stuck_s = late_s - sent_late_s, now_s
            self.agent.reckoner.published(max(0.0, ros_s - self._ros_s), wanted, motion,
                                          sent is not None)
            sent, sent_late_s = motion, late_s
            yield motion

    def sent(self, motion: Motion) -> None:
        """Note what the base was told for this control period."""
        self._published = motion
        # A base takes time to reach a yaw rate; until then its odometry need not show the turn.
        config = self.agent.config
        self._reached_radps = min(abs(motion.yaw_rate_radps), self._reached_radps
                                  + config.yaw_acceleration_radps2 * config.tick_s)
        self.still.tell(Motion(motion.speed_mps, self._reached_radps), config.tick_s)

    def tells(self, state: Peer) -> bool:
        """
        Return whether neighbours hear this: on starting, on stopping, more often while it moves.

        Heirs, and neighbours in a free zone, need every word: its age is what costs them speed.
        """
        moves = abs(state.motion.speed_mps) > STILL_MPS
        period_s = MOVING_PERIOD_S if moves else REST_PERIOD_S
        if not (state.roster or state.vows or moves != self._moved
                or state.heard_s >= self._told_s + period_s - 0.05):
            return False
        self._moved, self._told_s = moves, state.heard_s
        return True

    def troubles(self, now_s: float) -> list:
        """Return (level, sentence) of what is wrong with this robot and needs a person."""
        robot, found = self.agent.robot, []
        if self.is_hushed(now_s):
            found.append((1, f'{robot} cannot join: {self._refused}'))
        if now_s - self._claimed_s < SILENT_S:
            found.append((1, f'another process tried to join as {robot} and was rejected, while '
                          'this one keeps driving: rename or stop it'))
        latch = self.agent.latch
        if latch.trouble:
            means = ('it stays stopped until this is fixed and the stop is released' if latch.by
                     else 'a restart would lose the stop messages received')
            found.append((2, f'{robot} cannot store its emergency stop: '
                          f'{latch.trouble}; {means}'))
        if self._withheld >= WITHHELD_REPORTED:
            found.append((2, f'{robot} is stopped: its control ticks take {self._late_s:.2f} s, '
                          f'longer than tick_s ({self.agent.config.tick_s:g} s). Reduce the CPU '
                          'load, or raise tick_s'))
        if now_s - self._stuck_s < STUCK_REPORTED_S:
            found.append((1, f'{robot}: publishing cmd_vel took {self._stuck_for_s:.2f} s, so the '
                          'base may have received an old velocity; a stop was sent after it. '
                          'Reduce the CPU load, or give the edge node a higher priority'))
        if now_s - self._jump_s < SILENT_S:
            found.append((1, f'{robot}: {self._jump}'))
        if self.levels is not None and self.levels.trouble:
            found.append((2, f'{robot} is stopped: {self.levels.trouble}'))
        if not -self.agent.config.odometry_stale_s <= self._ahead_s <= AHEAD_S:
            found.append((1, f'{robot}: its odometry is stamped {ahead_words(self._ahead_s)} '
                          f'on arrival: {clock_remedy(self._ahead_s)}'))
        return found
