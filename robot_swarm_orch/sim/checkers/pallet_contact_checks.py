# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds robots that run into pallets in deep lanes, from the true positions of both.

An empty robot may have its forks in the pallet that it was sent to, or that it has set down, but
only from the side on which it entered the lane. Every other overlap is a contact.
"""

from typing import Callable, Collection, Dict, Iterator, Set, Tuple

from robot_swarm_orch.sim.checkers.checker import Checker
from robot_swarm_orch.sim.hardware.pallets import Move, Mover, Pallets, Spot
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site.model import DeepLane

_TOUCH_M = 0.8   # between the centers of robot and pallet; at most half the way to the next node
_BEYOND_M = 0.3  # a robot is on another edge of the pallet's node once it is this far along it

_Pair = Tuple[str, str]  # robot and place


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
        pallets.listeners.append(self._moved)

    def sent(self, robot: str, node: int) -> None:
        """Note the goal of a robot."""
        self._goals.add((robot, node))

    def _moved(self, move: Move) -> None:
        if move.target is not None and move.mover is not Mover.ROBOT:
            if move.target.is_robot:
                self._excused.update((move.target.name, place) for place in self._pallets.slots)
            else:
                self._excuse(move.target.name)

    def _excuse(self, place: str) -> None:
        self._excused.update((robot, place) for robot in self._world.robots)

    def feed(self, by_hand: Collection[str] = ()) -> None:
        """Check the present positions; by_hand: the robots that people drive."""
        for lane in self._world.site.deep_lanes.values():
            for place, node in zip(lane.places, lane.nodes):
                self._update_excuses(lane, place, by_hand)
                for robot in self._intruders(place, node):
                    if (pallet := self._pallets.at(place)) and (robot, place) not in self._excused:
                        self.report(self._world.time_s, f'{robot} runs into {pallet} at {place}',
                                    once=(robot, place))

    def _update_excuses(self, lane: DeepLane, place: str, by_hand: Collection[str]) -> None:
        for robot in self._world.robots:
            pair = robot, place
            if (pair in self._excused or pair in self._came_from) and (
                    pair not in self._on_place
                    and set(lane.nodes).isdisjoint(self._reserved(robot))):
                self._excused.discard(pair)
                self._came_from.pop(pair, None)
        if self._pallets.at(place) is not None and not self._is_recorded(Spot(place)):
            self._excuse(place)
        self._excused.update((robot, place) for robot in by_hand)

    def _intruders(self, place: str, node: int) -> Iterator[str]:
        """Yield the robots that would touch a pallet on a place."""
        world, site = self._world, self._world.site
        center = complex(*site.xy[node])
        for robot, x_m, y_m in zip(world.robots, world.x.tolist(), world.y.tolist()):
            offset, pair = complex(x_m, y_m) - center, (robot, place)
            if abs(offset) >= _TOUCH_M and pair not in self._on_place:
                continue
            ways = {other: complex(*site.xy[other]) - center for other in site.successors[node]}
            side = max(ways, key=lambda other: (offset / ways[other]).real * abs(ways[other]))
            if abs(offset) >= min(_TOUCH_M, 0.5 * abs(ways[side])):
                if pair in self._on_place:
                    self._on_place.remove(pair)
                    self._goals.discard((robot, node))
                continue
            if pair not in self._on_place and abs(offset) <= _BEYOND_M:  # it was put there
                self._excused.add(pair)
            self._on_place.add(pair)
            is_beyond = self._came_from.setdefault(pair, side) != side and abs(offset) > _BEYOND_M
            if is_beyond or self._pallets.on(robot) or (robot, node) not in self._goals:
                yield robot
