# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Draws who comes onto the floor, when, where and for how long.

The draw depends on the site and the seed alone, so different fleets meet the same day.
"""

from dataclasses import dataclass
from random import Random
from typing import List, NamedTuple, Optional, Tuple

from robot_swarm_orch.sim.day.floor_plan import FloorPlan

Path = Tuple[complex, ...]
Range = Tuple[float, float]

ROUND_MINUTES = 4
"""At a rate of 1, every activity takes place `per_round` times in so many minutes."""


class Activity(NamedTuple):
    """One kind of visit; `across_ratio` of them cross the lane, and the others follow it."""

    per_round: float
    kind: str
    radius_m: Range
    stay_s: Range
    speed_mps: float = 0.0
    across_ratio: float = 0.0
    is_at_edge: bool = False


ACTIVITIES = (
    Activity(3, 'person', (0.3, 0.3), (5.0, 20.0), 1.2, 0.7),
    Activity(1, 'forklift', (0.6, 0.6), (60.0, 180.0), 2.0),
    Activity(0.5, 'box', (0.15, 0.3), (60.0, 180.0)),
    Activity(0.5, 'box', (0.15, 0.3), (60.0, 180.0), is_at_edge=True),
    Activity(3, 'person', (0.3, 0.3), (0.0, 0.0), 1.2, 0.5),
    Activity(1, 'forklift', (0.6, 0.6), (0.0, 0.0), 2.0))

_ALONG_M, _ACROSS_M = 6.0, 3.0  # the length of a path on each side of its spot
_INTRUDES_M = 0.05, 0.25        # how far a box at the edge reaches into the robots' path
_ATTEMPTS = 30


@dataclass(frozen=True)
class Visit:
    """Somebody comes along `arrival` to a spot, stays, and leaves along `departure`."""

    due_s: float
    kind: str
    radius_m: float
    speed_mps: float
    stay_s: float
    arrival: Path    # ends at the spot
    departure: Path  # begins there


def draw_round(plan: FloorPlan, rng: Random, from_s: float, length_s: float,
               half_width_m: float) -> List[Visit]:
    """Return the visits of one round in order; half_width_m: of the widest robot."""
    # Obstacles on lanes with through traffic cost the most, so only boxes get into dead ends.
    stubs = set(plan.site.stubs)
    through = [lane for lane in plan.pairs if stubs.isdisjoint(lane)] or plan.pairs
    visits = []
    for activity in ACTIVITIES if plan.pairs else ():
        lanes = through if activity.speed_mps else plan.pairs
        lengths_m = [plan.site.edge_length_m(*lane) for lane in lanes]
        count = int(activity.per_round + rng.random())
        for slot in range(count):
            due_s = from_s + length_s * (slot + rng.random()) / count
            for lane in rng.choices(lanes, lengths_m, k=_ATTEMPTS):
                if visit := _draw_visit(plan, rng, activity, due_s, lane, half_width_m):
                    visits.append(visit)
                    break
    return sorted(visits, key=lambda visit: visit.due_s)


def _draw_visit(plan: FloorPlan, rng: Random, activity: Activity, due_s: float,
                lane: Tuple[int, int], half_width_m: float) -> Optional[Visit]:
    """Return a visit to a lane, or None if there is no room at the spot drawn."""
    a, b = rng.sample(lane, 2)
    radius_m, left = rng.uniform(*activity.radius_m), 1j * plan.direction(a, b)
    spot = plan.points[a] + rng.random() * (plan.points[b] - plan.points[a])
    if activity.is_at_edge:
        spot += left * (half_width_m + radius_m - rng.uniform(*_INTRUDES_M))
    if not plan.fits(spot, radius_m):
        return None
    paths: List[Path]
    if not activity.speed_mps:
        paths = [(spot,), (spot,)]
    elif rng.random() < activity.across_ratio:
        paths = [(spot, plan.farthest(spot, spot + side * _ACROSS_M, radius_m))
                 for side in (left, -left)]
    else:
        paths = [_follow_lanes(plan, rng, spot, *ends, radius_m) for ends in ((b, a), (a, b))]
    return Visit(due_s, activity.kind, radius_m, activity.speed_mps, rng.uniform(*activity.stay_s),
                 paths[0][::-1], paths[1])


def _follow_lanes(plan: FloorPlan, rng: Random, spot: complex, behind: int, node: int,
                  radius_m: float) -> Path:
    """Return a path from a spot on a lane towards its end `node`, and on along other lanes."""
    path, left_m = [spot], _ALONG_M
    while True:
        here, goal = path[-1], plan.points[node]
        length_m = abs(goal - here)
        path.append(plan.farthest(
            here, goal if length_m <= left_m else here + (goal - here) * left_m / length_m,
            radius_m))
        onward = [other for other in plan.neighbors[node] if other != behind]
        if path[-1] != goal or not onward:
            return tuple(path)
        behind, node, left_m = node, rng.choice(onward), left_m - length_m
