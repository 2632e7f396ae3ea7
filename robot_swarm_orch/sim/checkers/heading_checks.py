# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks true body yaws: at picks and drops, at no-turn nodes, and on lanes with a rule."""

from math import degrees, hypot, pi
from typing import Callable, Collection, Dict, Iterable, List, Optional, Sequence, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.lane_lookup import Lane, LaneLookup
from robot_swarm_orch.sim.world import Happening, World
from robot_swarm_orch.site import Site

_AT_NODE_M = 0.3
_ON_LANE_M = 0.3
_STEERING_RAD = 0.35  # what steering and wheel slip may add to a prescribed yaw
_DRIVING_MPS = 0.15


def _off_rad(one: float, other: float) -> float:
    return abs((one - other + pi) % (2.0 * pi) - pi)


class HeadingChecker(Checker):
    """Compares the simulated world with the site's rules; it knows no planner or controller."""

    def __init__(self, passes_along: Callable[[str], Sequence[int]] = lambda robot: (),
                 reserved: Callable[[str], Collection[int]] = lambda robot: ()) -> None:
        """Take for a robot the route beside which it passes an obstacle, or (), and its nodes."""
        self._passes_along, self._reserved = passes_along, reserved
        self._lookup: Optional[LaneLookup] = None
        self._entered: Dict[str, Tuple[int, float]] = {}  # robot -> no-turn node, yaw on arrival
        self._checked: Dict[int, tuple] = {}  # the last state of each robot; at rest it repeats

    def feed(self, now_s: float, site: Site, world: World,
             happenings: Iterable[Happening]) -> None:
        """Look at the world after a step."""
        for one in happenings:
            if one.kind in ('pick_started', 'drop_started') and one.place in site.places:
                heading = site.driving_of(one.robot).heading_at(site.places[one.place].node)
                yaw = float(world.yaw[world.robots.index(one.robot)])
                if heading and _off_rad(yaw, heading.yaw_rad) > heading.tolerance_rad:
                    self._report(now_s, one.robot, f'works at {one.place} outside its heading',
                                 yaw)
        for index, state in enumerate(zip(world.x.tolist(), world.y.tolist(), world.yaw.tolist(),
                                          world.v.tolist())):
            if (state[3] or self._checked.get(index) != (site, state)) and site.driving_of(
                    world.robots[index], loaded=True).restricts_motion:
                self._check_motion(now_s, site, world, index)
            self._checked[index] = site, state

    def _check_motion(self, now_s: float, site: Site, world: World, index: int) -> None:
        robot, x, y = world.robots[index], float(world.x[index]), float(world.y[index])
        rules, node, yaw = site.driving_of(robot), site.node_near(x, y), float(world.yaw[index])
        dx, dy = x - site.xy[node][0], y - site.xy[node][1]
        if hypot(dx, dy) <= _AT_NODE_M and not rules.may_turn(node):
            if self._entered.get(robot, (-1, 0.0))[0] != node:
                self._entered[robot] = node, yaw
            if _off_rad(yaw, self._entered[robot][1]) > _STEERING_RAD:
                self._report(now_s, robot, f'turns at {site.node_names[node]}', yaw)
            return
        self._entered.pop(robot, None)
        before = self._checked.get(index)
        if before is None or hypot(dx, dy) <= _AT_NODE_M or (
                abs(world.bodies.v.item(index)) < _DRIVING_MPS):
            return
        position = complex(x, y)
        lanes = self._possible_lanes(site, robot, position, position - complex(*before[1][:2]))
        if any(node in lane for lane in lanes):  # else it only crosses another lane
            self._check_lanes(now_s, site, robot, lanes, yaw, world.load(index).carrying)

    def _possible_lanes(self, site: Site, robot: str, position: complex,
                        travel: complex) -> List[Lane]:
        """Return the lanes that a robot may be on; near a sharp fork there are several."""
        if self._lookup is None or self._lookup.site is not site:
            self._lookup = LaneLookup(site, _ON_LANE_M)
        lanes = self._lookup.lanes_at(position, travel)
        if route := self._passes_along(robot):  # it only crosses any other lane
            lanes = [lane for lane in lanes if lane[0] in route and lane[1] in route]
        if len(lanes) > 1:
            reserved = self._reserved(robot)
            lanes = [lane for lane in lanes if lane[1] in reserved] or lanes
        return lanes

    def _check_lanes(self, now_s: float, site: Site, robot: str, lanes: Sequence[Lane],
                     yaw: float, is_loaded: bool) -> None:
        """Report a robot that breaks a rule on whichever of some lanes it is."""
        rules = site.driving_of(robot)

        def is_misoriented(lane: Lane) -> bool:
            flips = (0.0, pi) if rules.either_way.intersection(lane) else (0.0,)
            return lane in rules.offsets and all(
                _off_rad(yaw + flip, rules.yaw_rad(*lane)) > _STEERING_RAD for flip in flips)

        def is_barred(lane: Lane) -> bool:
            return is_loaded and lane in rules.empty_only

        if not all(is_misoriented(lane) or is_barred(lane) for lane in lanes):
            return
        names = ' -> '.join(site.node_names[end] for end in lanes[0])
        if is_misoriented(lanes[0]):
            self._report(now_s, robot, f'drives {names} in the wrong orientation', yaw)
        if is_barred(lanes[0]):
            self._report(now_s, robot, f'carries a load along {names}', yaw)

    def _report(self, now_s: float, robot: str, what: str, yaw: float) -> None:
        self.report(now_s, f'{robot} {what}, facing {degrees(yaw):.0f} degrees', (robot, what))
