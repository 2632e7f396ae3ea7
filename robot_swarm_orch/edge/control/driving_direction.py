# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Chooses forward or reverse, so that a robot can back out of a dead end without turning.

The agent knows forwards alone. While the back leads, it sees the world as if the back were the
front, and what it commands is turned round on its way out: so authority, limiter and follower hold
for both ways with the same lines. The ends change places only while the robot stands.
"""

from dataclasses import replace
from math import pi
from typing import Optional

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.control.motion import edge_to_face, Reckoner, SLOW_MPS
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.ranging.coverage import turned_round
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base, BEND_RAD, Track
from robot_swarm_orch.routing.planning import ramp_time_s, turn_time_s
from robot_swarm_orch.types import Motion, Odometry, Scan, STANDSTILL

# What a change must gain at least [s].
_GAIN_S = 0.5


class DrivingDirection:
    """Turns words round while the back of a robot leads."""

    def __init__(self, config: RobotConfig, reckoner: Reckoner, limiter: Limiter):
        """Lead with the front."""
        self.is_back = False
        self._config, self._reckoner, self._limiter = config, reckoner, limiter
        self._is_due = False

    @property
    def speed_mps(self) -> float:
        """Return the highest speed of the end that leads [m/s]."""
        return self._speed_of(self.is_back)

    def _speed_of(self, back: bool) -> float:
        return self._config.backwards_mps if back else self._config.speed_mps

    def see(self, inputs: Inputs) -> Inputs:
        """Return the world as the end sees it that leads; change ends first, if that is due."""
        seen = inputs.odometry
        if (self._is_due and seen is not None and self._reckoner.commanded == STANDSTILL
                and abs(seen.motion.speed_mps) < STILL_MPS):
            self.is_back = not self.is_back
            self._reckoner.turn_round()
        self._is_due = False
        if not self.is_back:
            return inputs
        return replace(inputs, scan=None if inputs.scan is None else turned_round(inputs.scan),
                       odometry=None if seen is None else _turned_round(seen))

    def say(self, outputs: Outputs) -> Outputs:
        """Return what the robot does and says, for a world that knows its front."""
        if not self.is_back:
            return outputs
        report, state = outputs.report, outputs.state
        if report is not None:
            report = replace(report, speed_mps=-report.speed_mps, pose=replace(
                report.pose, yaw_rad=wrap_rad(report.pose.yaw_rad + pi)))
        if state is not None:
            state = replace(state, motion=self.out(state.motion), pose=replace(
                state.pose, yaw_rad=wrap_rad(state.pose.yaw_rad + pi)))
        return replace(outputs, motion=self.out(outputs.motion), report=report, state=state)

    def out(self, motion: Motion) -> Motion:
        """Return a motion as the base is to hear it."""
        return Motion(-motion.speed_mps, motion.yaw_rate_radps) if self.is_back else motion

    def must_change(self, body: Odometry, base: Base, track: Track,
                    scan: Optional[Scan]) -> bool:
        """
        Return whether the other end shall lead, so that the robot has to stand.

        It is asked for where the robot is to turn on the spot, and about the way from there to the
        next turn. Who drives far turns round: backwards robots are slow.
        """
        state = self._reckoner.after_delay(body)
        edge, _ = edge_to_face(state, base)
        if edge is None or abs(state.motion.speed_mps) > SLOW_MPS:
            return False
        error = wrap_rad(edge.yaw_rad - state.pose.yaw_rad)
        if abs(error) <= 2.0 * BEND_RAD:
            return False
        way_m = straight_m(track, edge)
        self._is_due = (self._time_s(error + pi, way_m, not self.is_back) + _GAIN_S
                        < self._time_s(error, way_m, self.is_back)
                        and self._limiter.looks(scan, pi))
        return self._is_due

    def _time_s(self, turn_rad: float, way_m: float, back: bool) -> float:
        """Return how long it takes to turn and then to drive straight."""
        config = self._config
        return turn_time_s(turn_rad, config) + ramp_time_s(
            way_m, self._speed_of(back), config.acceleration_mps2, config.brake_mps2)


def straight_m(track: Track, edge: Edge) -> float:
    """Return the way along the track from the start of an edge to the next turn [m]."""
    nodes, way_m = track.nodes, edge.length_m
    ahead = nodes[nodes.index(edge.b):] if edge.b in nodes else ()
    for a, b in zip(ahead, ahead[1:]):
        after = track.roadmap.edge(a, b)
        if abs(wrap_rad(after.yaw_rad - edge.yaw_rad)) > BEND_RAD:
            break
        way_m += after.length_m
    return way_m


def _turned_round(seen: Odometry) -> Odometry:
    """Return odometry as the other end has it."""
    pose, motion = seen.pose, seen.motion
    return replace(seen, pose=replace(pose, yaw_rad=wrap_rad(pose.yaw_rad + pi)),
                   motion=Motion(-motion.speed_mps, motion.yaw_rate_radps))
