# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps Gazebo's picture up to date: status lights, loads, obstacles and doors.

None of this acts on the fleet's robots. A load aboard is a visual of its robot, which costs the
server nothing. A load on its way to or from a shelf must be a model, and each model slows the
server. So only a few are moved, in front of the window's camera; others appear aboard when the
pick ends. Without a window there are no such models, no stored loads and no door leaves.
"""

from itertools import count
from math import cos, dist, pi, sin
from typing import Callable, Dict, Iterable, List, Mapping, Optional, Sequence, Set, Tuple

import numpy as np

from robot_swarm_orch.operations.viz.roadmap import PLACES
from robot_swarm_orch.operations.viz.shapes import IDLE, MODES, SEVERE
from robot_swarm_orch.sim.gazebo import sdf
from robot_swarm_orch.sim.gazebo.engine import Engine
from robot_swarm_orch.sim.gazebo.shown import Thing, Transfer
from robot_swarm_orch.sim.gazebo.stored_loads import StoredLoads
from robot_swarm_orch.sim.gazebo.visuals.assets import temporary_assets
from robot_swarm_orch.sim.gazebo.visuals.equipment import DOOR_HEIGHT_M, load_spot
from robot_swarm_orch.sim.gazebo.visuals.layout import Layout
from robot_swarm_orch.sim.gazebo.visuals.props import door_leaf
from robot_swarm_orch.sim.gazebo.visuals.robots import (
    appearance_of, deck_of, LOAD_COLORS, load_visuals)
from robot_swarm_orch.sim.gazebo.world import thing_sdf
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.types import Mode

OFFLINE, DRIVING, CHARGING, RESTING = range(4)
_LIGHTS = SEVERE, MODES[Mode.AUTOMATIC], PLACES[PlaceKind.CHARGER][1], IDLE
_FRAME_S = 0.1  # between two positions of a load
_STAYS_S = 8.0  # a dropped load, until it is taken away
_LIFT_M = 0.12  # above the higher of shelf and deck
_LOADS_MAX = 6  # of each size
_VISIBLE_M, _VISIBLE_RAD = 60.0, 0.7  # from the camera, and from its axis
_HIDDEN = (0.0, 0.0, -1000.0, 0.0, 0.0)

Placement = Tuple[float, float, float, float, float]  # x, y, z, pitch, yaw


def load_path(shelf: Sequence[float], deck: Sequence[float], share: float) -> Sequence[float]:
    """Return where a load is after a share of a pick: it is lifted, moved across and lowered."""
    top = max(shelf[2], deck[2]) + _LIFT_M
    points = shelf, (*shelf[:2], top), (*deck[:2], top), deck
    # Vertical moves are slower, so that the short ones can be seen.
    times = 4.0 * (top - shelf[2]), dist(shelf[:2], deck[:2]), 4.0 * (top - deck[2])
    left = share * sum(times)
    for start, end, time in zip(points, points[1:], times):
        if left < time:
            return [a + (b - a) * left / time for a, b in zip(start, end)]
        left -= time
    return deck


class Display:
    """What is shown of a simulation besides the poses of its robots."""

    def __init__(self, engine: Engine, site: Site, robots: Mapping[str, float], first: int = 0):
        """
        Use a freshly loaded world.

        robots: the footprint radius of each. first: the robots before it are a user's models.
        """
        self._engine, self._first = engine, first
        self._layout = Layout(site)
        self._doorways = self._layout.doorways()
        self._robots = [appearance_of(site, *robot) for robot in robots.items()]
        self._load_sizes_m = {f'swarm_load{number}': size_m for number, size_m in enumerate(
            sorted({robot.load_m for robot in self._robots}) * _LOADS_MAX, 1)}
        self._thing_numbers = count(1)
        self.forget()

    def forget(self) -> None:
        """Start again, after Gazebo has loaded the world file."""
        self._lights = np.full(len(self._robots), -1)
        self._aboard: Dict[int, bool] = {}
        self._placed: Dict[str, Placement] = {}  # every model that was added
        self._things: Dict[Tuple[int, str, float], str] = {}
        self._moving: Dict[int, str] = {}  # the load that each robot is picking or dropping
        self._dropped: Dict[str, float] = {}  # until when each stays
        self._spare = list(reversed(self._load_sizes_m))
        self._stored = StoredLoads(self._engine, self._layout,
                                   max(self._load_sizes_m.values(), default=1.0))
        self._transfers: Mapping[int, Transfer] = {}  # of the last frame
        self._filled: Set[str] = set()  # places where robots have left a load
        self.next_frame_s = 0.0

    def show_lights(self, states: np.ndarray) -> None:
        """Color each robot's status light: OFFLINE, DRIVING, CHARGING or RESTING."""
        for robot in np.flatnonzero(states != self._lights).tolist():
            self._paint(robot, 'lid', _LIGHTS[states[robot]])
        self._lights = states

    def show_loads(self, time_s: float, poses: np.ndarray, masses_kg: Sequence[float],
                   transfers: Mapping[int, Transfer],
                   stock: Optional[Iterable[str]] = None) -> None:
        """
        Show the loads aboard robots at poses (n, 3), in storage, and on their way between.

        stock: the occupied places, if pallets are simulated.
        """
        self.next_frame_s = time_s + _FRAME_S - 1e-9
        moves: Dict[str, Placement] = {}
        for robot in [robot for robot in self._moving if robot not in transfers]:
            stays = not masses_kg[robot] and self._transfers[robot].place not in self._stored.poses
            self._dropped[self._moving.pop(robot)] = time_s + _STAYS_S * stays
        for name in [name for name, until_s in self._dropped.items() if until_s <= time_s]:
            del self._dropped[name]
            self._spare.append(name)
            moves[name] = _HIDDEN
        if self._spare or self._dropped:
            self._begin_moves(poses, transfers)
        for robot, name in self._moving.items():
            placement = self._load_at(robot, poses[robot], transfers[robot])
            if name not in self._placed:
                self._add(name, load_visuals(temporary_assets(), self._load_sizes_m[name]),
                          placement)
            moves[name] = placement
        self._move(moves)
        self._follow_transfers(masses_kg, transfers)
        if self._stored.poses and self._engine.camera() is not None:
            self._stored.show(set(self._filled if stock is None else stock).difference(
                transfers[robot].place for robot in self._moving))
        for robot, mass_kg in enumerate(masses_kg):
            aboard = bool(mass_kg) and robot not in self._moving
            if aboard != self._aboard.get(robot, False):
                self._aboard[robot] = aboard
                for part, color in LOAD_COLORS.items():
                    self._paint(robot, part, (*color, float(aboard)))

    def _follow_transfers(self, masses_kg: Sequence[float],
                          transfers: Mapping[int, Transfer]) -> None:
        """Note the places that completed picks have emptied, and completed drops have filled."""
        for robot, (place, is_pick, _) in self._transfers.items():
            if is_pick and masses_kg[robot]:
                self._filled.discard(place)
            elif not is_pick and not masses_kg[robot]:
                self._filled.add(place)
        self._transfers = transfers

    def _begin_moves(self, poses: np.ndarray, transfers: Mapping[int, Transfer]) -> None:
        """Give the unused load models to the visible transfers that have none."""
        waiting = self._visible(poses, [one for one in transfers if one not in self._moving])
        for robot in waiting:
            unused = *reversed(self._spare), *sorted(self._dropped, key=self._dropped.__getitem__)
            name = next((one for one in unused
                         if self._load_sizes_m[one] == self._robots[robot].load_m), '')
            if not name:
                continue
            if self._dropped.pop(name, None) is None:
                self._spare.remove(name)
            self._moving[robot] = name

    def _visible(self, poses: np.ndarray, robots: List[int]) -> List[int]:
        """Return those of some robots that the window shows, the nearest first."""
        camera = self._engine.camera() if robots else None
        if camera is None:
            return []
        ways = poses[robots] * (1.0, 1.0, 0.0) - camera[:3]
        away_m = np.linalg.norm(ways, axis=1)
        seen = (away_m < _VISIBLE_M) & (ways @ camera[3:] > away_m * cos(_VISIBLE_RAD))
        return [robots[index] for index in np.argsort(away_m) if seen[index]]

    def _load_at(self, robot: int, pose: np.ndarray, transfer: Transfer) -> Placement:
        (x, y, yaw), (ahead, z) = pose.tolist(), deck_of(self._robots[robot].description)
        deck = x + ahead * cos(yaw), y + ahead * sin(yaw), z
        # The load rests at both ends, so that the last frame shows it there.
        share = min(max(1.25 * transfer.share - 0.125, 0.0), 1.0)
        stored = self._stored.poses.get(transfer.place)
        shelf = stored[:3] if stored else load_spot(self._layout, transfer.place, (x, y))
        x, y, z = load_path(shelf, deck, share if transfer.is_pick else 1.0 - share)
        return x, y, z, 0.0, yaw

    def show_obstacles(self, obstacles: Mapping[int, Thing]) -> None:
        """Add, move and remove models, given the obstacles that are there by number."""
        there = {(number, thing.kind, thing.radius): thing for number, thing in obstacles.items()}
        for key in [key for key in self._things if key not in there]:
            self._engine.take(self._things[key])
            del self._placed[self._things.pop(key)]
        moves = {}
        for key, thing in there.items():
            placement = thing.x, thing.y, 0.0, 0.0, thing.yaw
            if key not in self._things:
                self._things[key] = name = f'swarm_thing{next(self._thing_numbers)}'
                self._engine.bring(thing_sdf(name, *thing))
                self._placed[name] = placement
            moves[self._things[key]] = placement
        self._move(moves)

    def show_doors(self, opened: Callable[[str, str], float]) -> None:
        """Swing each door's leaf up and over, as far as `opened(device, level)` says, 0 to 1."""
        if not self._doorways or self._engine.camera() is None:
            return
        moves = {}
        for number, way in enumerate(self._doorways):
            name = f'swarm_door{number + 1}'
            pitch = 0.5 * pi * opened(way.device, way.level)
            moves[name] = (way.x, way.y, DOOR_HEIGHT_M * (1.0 - 0.5 * cos(pitch)), pitch, way.yaw)
            if name not in self._placed:
                leaf = temporary_assets().mesh('door', door_leaf(way.width))
                self._add(name, sdf.visual('leaf', leaf), moves[name])
        self._move(moves)

    def _paint(self, robot: int, part: str, color: Sequence[float]) -> None:
        if robot >= self._first:
            self._engine.paint(robot, part, color)

    def _add(self, name: str, visuals: str, placement: Placement) -> None:
        x, y, z, pitch, yaw = self._placed[name] = placement
        self._engine.bring(sdf.document(
            sdf.static_model(name, [visuals], sdf.pose((x, y, z), yaw, pitch=pitch))))

    def _move(self, placements: Dict[str, Placement]) -> None:
        changed = {name: now for name, now in placements.items() if now != self._placed[name]}
        if changed:
            self._placed.update(changed)
            self._engine.move(changed)
