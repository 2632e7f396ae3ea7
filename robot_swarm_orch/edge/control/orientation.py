# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Drives by the site's rules: backwards where a lane says so, and to the heading of a place.

`PrescribedDirection` decides which end of the robot leads, and keeps a robot from turning where it
must not. `PlaceHeading` holds back work until the robot faces the right way.
"""

from math import pi
from typing import Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.control.driving_direction import DrivingDirection
from robot_swarm_orch.edge.control.motion import edge_to_face, Reckoner
from robot_swarm_orch.edge.safety import Limiter
from robot_swarm_orch.edge.track.nearest_node import STRAY_M
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base, Track
from robot_swarm_orch.site.vehicles.driving_rules import angle_between, DrivingRules, STEERED_RAD
from robot_swarm_orch.types import Odometry, Scan

_MISALIGNED_RAD = 0.3  # a larger yaw error is not corrected where turning is forbidden
_MARGIN_RAD = 0.03     # of a heading's tolerance, this much is left for localization error
_STILL_RADPS = 0.05


def why_unable(rules: DrivingRules, config: RobotConfig) -> str:
    """Return why a robot that is driven through cmd_vel cannot follow rules; '' if it can."""
    offsets = set(rules.offsets.values())
    if offsets - {0.0, pi}:
        return ('its type drives lanes sideways, but cmd_vel is sent for a differential drive: '
                'give it a type without sideways_mps')
    if (pi in offsets or rules.either_way) and config.camera_required:
        return ('it drives lanes backwards, but camera_required is set and the camera faces '
                'forward: unset that, or give it a type with backwards_mps: 0')
    return ''


def apply_rules(rules: DrivingRules, base: Base, track: Track, is_back: bool = False) -> None:
    """End a base's straight section where the orientation changes, and set its final yaws."""
    def facing_rad(edge: Edge) -> float:  # in a two-way aisle, if it goes on as it drives now
        return (base.ahead or edge).yaw_rad + pi * is_back

    def offset_rad(edge: Edge) -> float:
        return rules.offset_rad(edge.a, edge.b, facing_rad(edge))
    way_m = 0.0
    for edge, after in zip(base.edges, base.edges[1:]):
        way_m += edge.length_m
        if after is base.turn_edge:
            break
        if offset_rad(edge) != offset_rad(after):
            base.turn_edge, base.straight_m = after, way_m
            break
    if (turn := base.turn_edge) is not None:
        base.turn_yaw_rad = rules.yaw_rad(turn.a, turn.b, facing_rad(turn))
    last = base.edges[-1].b if base.edges else base.node
    if base.next_edge is None and last == track.nodes[-1]:
        base.final_yaw_rad = _final_yaw_rad(rules, last)


def _final_yaw_rad(rules: DrivingRules, node: int) -> Optional[float]:
    """Return the yaw to take at a place; at a no-turn node only a steering correction."""
    heading = rules.heading_at(node)
    if heading is None or rules.may_turn(node):
        return None if heading is None else wrap_rad(heading.yaw_rad)
    fixed, most = rules.fixed_yaws[node], 0.5 * STEERED_RAD
    return wrap_rad(fixed + max(-most, min(most, wrap_rad(heading.yaw_rad - fixed))))


class PrescribedDirection(DrivingDirection):
    """Leads with the end that the lane prescribes. `is_misaligned`: it needs a forbidden turn."""

    def __init__(self, config: RobotConfig, reckoner: Reckoner, limiter: Limiter,
                 rules: DrivingRules, is_back: bool):
        """Go on with the end that leads now."""
        super().__init__(config, reckoner, limiter)
        self.rules, self.is_back, self.is_misaligned = rules, is_back, False

    def _speed_of(self, back: bool) -> float:
        config = self._config
        if not back:
            return config.speed_mps
        return min(self.rules.backwards_mps, config.backwards_mps or config.speed_mps)

    def lead_with_front(self) -> None:
        """Change to the front as soon as the robot stands."""
        self._is_due = self.is_back

    def must_change(self, body: Odometry, base: Base, track: Track,
                    scan: Optional[Scan]) -> bool:
        """Return whether the robot has to stand: to change ends, or because it is misaligned."""
        edge, _ = edge_to_face(self._reckoner.after_delay(body), base)
        front_rad = body.pose.yaw_rad + pi * self.is_back
        if edge is None:
            self.is_misaligned = min((angle_between(front_rad, yaw_rad) for yaw_rad
                                      in self.rules.yaws_at(base.node)), default=0.0
                                     ) > _MISALIGNED_RAD
            return self.is_misaligned
        free = [node for node in (edge.a, edge.b) if self.rules.may_turn(node)]
        turns_at = [node for node in free if len(free) == 2
                    or track.roadmap.off_node_m(node, body.pose.x_m, body.pose.y_m) <= STRAY_M]
        if self._keeps_yaw(edge, base, edge.a in turns_at):
            self._is_due = (angle_between(front_rad, edge.yaw_rad) > 0.5 * pi) != self.is_back
        else:
            self._is_due = self._is_backwards(edge) != self.is_back
        self.is_misaligned = (
            not self._is_due and angle_between(edge.yaw_rad, body.pose.yaw_rad) > _MISALIGNED_RAD
            and not turns_at)
        return self._is_due or self.is_misaligned

    def _keeps_yaw(self, edge: Edge, base: Base, may_turn_first: bool) -> bool:
        """Return whether the end leads that points along an edge now, as in a two-way aisle."""
        return not (may_turn_first or self.rules.either_way.isdisjoint((edge.a, edge.b)))

    def _is_backwards(self, edge: Edge) -> bool:
        """Return whether the back leads; also on a closed lane that the robot has rolled onto."""
        for node in (edge.a, edge.b):
            if not (self.rules.may_turn(node) or node in self.rules.either_way):
                return angle_between(self.rules.fixed_yaws[node], edge.yaw_rad) > 0.5 * pi
        return self.rules.offset_rad(edge.a, edge.b) == pi


class PlaceHeading:
    """Tracks whether a robot that stands at a place has taken its heading."""

    def __init__(self, has_margin: bool):
        """has_margin: False for a vehicle that turns by itself and uses all of the tolerance."""
        self.aligned_at = -1
        self._margin_rad = _MARGIN_RAD if has_margin else 0.0

    def update(self, rules: DrivingRules, standing_at: int, yaw_rad: float,
               yaw_rate_radps: float, is_working: bool) -> None:
        """Set `aligned_at` to the node at which the robot stands in its heading, or to -1."""
        heading = rules.heading_at(standing_at)
        if heading is not None and not is_working:
            within_rad = heading.tolerance_rad
            if standing_at != self.aligned_at:
                within_rad -= min(self._margin_rad, 0.5 * within_rad)
            if not (angle_between(yaw_rad, heading.yaw_rad) <= within_rad
                    and abs(yaw_rate_radps) < _STILL_RADPS):
                standing_at = -1
        self.aligned_at = standing_at
