# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds robots that run into pallets in deep lanes, from the true positions of both.

An empty robot may have its forks in the pallet that it was sent to, or that it has set down, but
only from the side on which it entered the lane. Every other overlap is a contact.

A pallet is a Euro pallet along its lane, scaled down on a site for smaller robots. A robot is on
its place if their outlines overlap, or if their centers are close.
"""

from cmath import rect
from typing import Callable, Collection, Dict, Iterator, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.checkers.polygon_checks import gap_m
from robot_swarm_orch.sim.hardware.pallets import Move, Mover, Pallets, Spot
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site.model import DeepLane

_TOUCH_M = 0.8   # between the centers of robot and pallet; at most half the way to the next node
_BEYOND_M = 0.3  # a robot is on another edge of the pallet's node once it is this far along it
_REPORT_S = 1.0  # for a robot to report a load that a person has put on it
_PALLET_M = (0.6 + 0.4j, 0.6 - 0.4j, -0.6 - 0.4j, -0.6 + 0.4j)

_Pair = Tuple[str, str]  # robot and place


def _distance_to_ray_m(point: complex, direction: complex) -> float:
    """Return the distance of a point from a ray that starts at the origin."""
    turned = point * abs(direction) / direction
    return abs(turned.imag) if turned.real > 0.0 else abs(point)


class PalletContactChecker(Checker):
    """A pallet that a person brings counts for a robot once the fleet could keep the two apart."""

    def __init__(self, world: World, pallets: Pallets, is_recorded: Callable[[Spot], bool],
                 reserved: Callable[[str], Collection[int]]):
        """Take whether the fleet knows that a place is full, and the nodes of each robot."""
        self._world, self._pallets = world, pallets
        self._is_recorded, self._reserved = is_recorded, reserved
        self._goals: Set[Tuple[str, int]] = set()
        self._on_place: Set[_Pair] = set()      # whether that is full or not
        self._came_from: Dict[_Pair, int] = {}  # the node, until the robot has left the lane
        self._excused: Set[_Pair] = set()
        self._loaded_s: Dict[str, float] = {}   # when a person last loaded a robot
        pallets.listeners.append(self._moved)

    def sent(self, robot: str, node: int) -> None:
        """Note the goal of a robot."""
        self._goals.add((robot, node))

    def _moved(self, move: Move) -> None:
        source, target = move.source, move.target
        if target is None:
            return
        if move.mover is Mover.ROBOT:
            # A robot that is sent to where it stands never reports that goal.
            if source is not None and source.is_robot and target.name in self._world.site.places:
                self.sent(source.name, self._world.site.places[target.name].node)
        elif target.is_robot:
            self._loaded_s[target.name] = self._world.time_s
        else:
            self._excuse(target.name)

    def _excuse(self, place: str) -> None:
        self._excused.update((robot, place) for robot in self._world.robots)

    def feed(self, by_hand: Collection[str] = ()) -> None:
        """Check the present positions; by_hand: the robots that people drive."""
        by_hand = [*by_hand, *(robot for robot, time_s in self._loaded_s.items()
                               if self._world.time_s <= time_s + _REPORT_S)]
        for lane in self._world.site.deep_lanes.values():
            for place, node in zip(lane.places, lane.nodes):
                self._update_excuses(lane, place, by_hand)
                for robot in self._intruders(lane, place, node):
                    if (pallet := self._pallets.at(place)) and (robot, place) not in self._excused:
                        self.report(self._world.time_s, f'{robot} runs into {pallet} at {place}',
                                    once=(robot, place))

    def _update_excuses(self, lane: DeepLane, place: str, by_hand: Collection[str]) -> None:
        for robot in self._world.robots:
            pair = robot, place
            if pair in self._on_place:
                continue
            if pair in self._excused and set(lane.nodes).isdisjoint(self._reserved(robot)):
                self._excused.remove(pair)
            if pair in self._came_from and self._node_of(robot) not in lane.nodes:
                del self._came_from[pair]
        if self._pallets.at(place) is not None and not self._is_recorded(Spot(place)):
            self._excuse(place)
        self._excused.update((robot, place) for robot in by_hand)

    def _node_of(self, robot: str) -> int:
        world, index = self._world, self._world.index_of[robot]
        return world.site.node_near(world.x.item(index), world.y.item(index))

    def _intruders(self, lane: DeepLane, place: str, node: int) -> Iterator[str]:
        """Yield the robots that would touch a pallet on a place."""
        world, site = self._world, self._world.site
        center = complex(*site.xy[node])
        for index, robot in enumerate(world.robots):
            offset = complex(world.x.item(index), world.y.item(index)) - center
            pair = robot, place
            if abs(offset) >= _TOUCH_M + world.radii_m.item(index) and pair not in self._on_place:
                continue
            ways = {other: complex(*site.xy[other]) - center for other in site.successors[node]}
            side = max(ways, key=lambda other: (offset / ways[other]).real * abs(ways[other]))
            if abs(offset) >= min(_TOUCH_M, 0.5 * abs(ways[side])) and not self._overlaps(
                    index, offset, ways[side]):
                if pair in self._on_place:
                    self._on_place.remove(pair)
                    self._goals.discard((robot, node))
                continue
            if pair not in self._on_place and abs(offset) <= _BEYOND_M:  # it was put there
                self._excused.add(pair)
                self._put_into(lane, place, robot)
            self._on_place.add(pair)
            way_in = self._came_from.setdefault(pair, side)
            is_beyond = (side != way_in and abs(offset) > _BEYOND_M and site.pose_error_m
                         < _distance_to_ray_m(offset, complex(*site.xy[way_in]) - center))
            if is_beyond or self._pallets.on(robot) or (robot, node) not in self._goals:
                yield robot

    def _put_into(self, lane: DeepLane, place: str, robot: str) -> None:
        """Note that a robot was brought in through the exit, if a pallet bars the entry."""
        index = lane.places.index(place)
        if lane.exit is not None and any(map(self._pallets.at, lane.places[:index])):
            for passed, side in zip(lane.places[index:], (*lane.nodes, lane.exit)[index + 1:]):
                self._came_from[robot, passed] = side

    def _overlaps(self, index: int, offset: complex, way: complex) -> bool:
        """Return whether a robot's outline reaches a pallet; way: from there to the next node."""
        world = self._world
        scale = min(1.0, min(world.site.footprint_radius_m, 0.5 * abs(way)) / abs(_PALLET_M[0]))
        if abs(offset) > scale * abs(_PALLET_M[0]) + world.radii_m.item(index):
            return False
        pallet = [scale * corner * way / abs(way) for corner in _PALLET_M]
        if polygon := world.polygon(index):
            turn = rect(1.0, world.yaw.item(index))
            return gap_m(pallet, [offset + turn * complex(*corner) for corner in polygon]) <= 0.0
        return gap_m(pallet, [offset]) < world.radii_m.item(index)
