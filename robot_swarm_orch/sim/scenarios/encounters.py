# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Follows people and robots in a run: how close they came, and what the robots did about them."""

from math import inf
from typing import Dict, List, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.sim.checkers.obstacle_checks import distance_to_body_m
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.result import Encounters, EventResult, Frame
from robot_swarm_orch.types import Reason

_LANE_M = 1.0  # a route leads past a person if it has a node this near, beside a footprint
_EXACT_M = 6.0  # gaps to polygons are exact up to here


class EncounterLog(Observer):
    """Observes only. Gaps are between the true footprints and the circles around people."""

    def __init__(self, fleet: ScenarioFleet):
        """Begin before the first step."""
        self._fleet = fleet
        self.name = 'people' if fleet.script.people else ''
        self._gap_m = inf
        self._events: List[EventResult] = []
        self._logged: Set[Tuple[str, str]] = set()
        self._frame: Optional[Frame] = None
        self._passing: Dict[str, int] = {}  # robot -> the goal of its route past a person
        self.violations: List[str] = []

    def findings(self) -> List[str]:
        """Return the contacts."""
        return self.violations

    def observe(self) -> None:
        """Look at the world after a step."""
        world = self._fleet.world
        placed = [one for one in world.obstacles if one.visit is None]
        for number, thing in enumerate((one for one in placed if one.kind != 'person'), 1):
            if thing.is_there(world.time_s):
                self._note_contacts(f'obstacle {number} ({thing.kind})', self._gaps_m(thing))
        people = [one for one in placed if one.kind == 'person']
        for number, person in enumerate(people, 1):
            name = f'person {number}'
            gaps_m = self._gaps_m(person)
            self._gap_m = min(self._gap_m, float(gaps_m.min()))
            self._note_contacts(name, gaps_m)
            if person.walk is not None and world.time_s >= person.walk.began_s:
                self._log_once(name, 'walks back' if world.time_s >= person.walk.leaves_s
                               else 'steps out')
        if people and self._fleet.steps % 10 == 0:
            for name in world.robots:
                self._follow_camera(name)
                self._follow_route(name)

    def _note_contacts(self, name: str, gaps_m: np.ndarray) -> None:
        world = self._fleet.world
        for index in np.flatnonzero(gaps_m <= 0.0):
            if self._log_once(world.robots[index], f'touches {name}'):
                self.violations.append(f'{world.time_s:.1f} s: {world.robots[index]} touches '
                                       f'{name} at {abs(world.v[index]):.1f} m/s')

    def _gaps_m(self, person: Obstacle) -> np.ndarray:
        """Return the gap between a person and each robot."""
        world = self._fleet.world
        at = complex(person.x_m, person.y_m)
        gaps_m = np.abs(at - (world.x + 1j * world.y)) - world.radii_m
        # The circle around a polygon gives a lower bound, so most robots need no exact test.
        for index in np.flatnonzero(gaps_m - person.radius_m <= max(self._gap_m, _EXACT_M)):
            gaps_m[index] = distance_to_body_m(world, int(index), at)
        return gaps_m - person.radius_m

    def _follow_camera(self, name: str) -> None:
        fleet, world = self._fleet, self._fleet.world
        frame = fleet.cameras.frames.get(name) if fleet.cameras is not None else None
        agent, index = fleet.robots[name].agent, world.index_of[name]
        if frame is None or agent is None or frame.blocked_by != PERSON:
            return
        seen = min((thing for thing in frame.things if thing.label == PERSON),
                   key=lambda thing: abs(thing.left_m + thing.right_m), default=None)
        if seen and self._log_once(name, 'detects a person',
                                   f', {seen.ahead_m:.1f} m ahead (score {seen.sure:.2f})'):
            self._frame = self._frame or frame
        if agent.safety.reason == Reason.DETECTION and abs(world.v[index]) < STILL_MPS:
            away_m = min(self._gaps_m(one)[index] for one in world.obstacles)
            self._log_once(name, 'stops', f' {away_m:.2f} m from the nearest person')

    def _follow_route(self, name: str) -> None:
        """Note when a route that led past a person gives way to another one to the same goal."""
        fleet = self._fleet
        agent = fleet.robots[name].agent
        track = None if agent is None else agent.where.track
        if track is None or len(track.nodes) < 2:
            return
        nodes, index = list(track.nodes), fleet.world.index_of[name]
        spots = np.array([one.walk.goal if one.walk else (one.x_m, one.y_m)
                          for one in fleet.world.obstacles
                          if one.visit is None and one.kind == 'person'])
        reach_m = _LANE_M + fleet.world.radii_m[index]
        here = np.array([[fleet.world.x[index], fleet.world.y[index]]])
        if _distance_m(here, spots) < 2.0 * reach_m and not fleet.world.v[index] < STILL_MPS:
            self._passing.pop(name, None)  # it drives past
        elif _distance_m(agent.site.xy[nodes[1:]], spots) < reach_m:
            self._passing[name] = nodes[-1]
        elif self._passing.pop(name, None) == nodes[-1]:
            self._log_once(name, 'plans another route')

    def _log_once(self, who: str, what: str, detail: str = '') -> bool:
        """Log something the first time that it happens; return whether this is that time."""
        if (who, what) in self._logged:
            return False
        self._logged.add((who, what))
        self._events.append(EventResult(round(self._fleet.now_s, 2), f'{who} {what}{detail}'))
        return True

    def result(self) -> Optional[Encounters]:
        """Return what was observed, None in a scenario without people."""
        if self._gap_m == inf:
            return None
        return Encounters(round(self._gap_m, 3), tuple(self._events), self._frame)


def _distance_m(points: np.ndarray, others: np.ndarray) -> float:
    """Return the least distance between two sets of points."""
    return float(np.linalg.norm(points[:, None] - others, axis=2).min())
