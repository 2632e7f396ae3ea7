# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Simulates a draft site in virtual time: orders per hour, and where robots wait.

One coordinator leads the robots, and they have lidars only if the site has a building or narrow
lanes: that is faster, and what an ordinary lane takes stays the same.
"""

from collections import defaultdict
from typing import Dict, Iterator, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.network.client.waiting import is_waiting
from robot_swarm_orch.sim.checkers.wall_checks import WallContactChecker
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.sim.ghost import orders_per_hour_ghost
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.named_areas import aisles_of

DURATION_S, SETTLE_S = 600.0, 120.0
_SLICE_S, _TOLD_S = 0.5, 10.0
_FEW = 12  # orders that must be done before a rate means anything
_STUCK_S = 180.0
_GHOST_S = 1800.0

Frame = Tuple[float, List[List[float]]]
"""A time [s], and the true x, y and yaw of each robot."""


class Tried(NamedTuple):
    """What is known of a hall after some time."""

    time_s: float
    orders: int                       # done since the fleet has settled
    orders_per_hour: Optional[float]  # None: too few were done to tell
    waits_s: Dict[int, float]         # node -> how long robots stood there and were not let on
    bottleneck: str                   # where they waited most, '' if nowhere
    bottleneck_share: float           # of all that waiting
    waiting_share: float              # of the robots' time
    stuck: int                        # robots that have not got on for minutes
    without_traffic: Optional[float]  # orders an hour if nobody was in anybody's way; at the end
    frames: Tuple[Frame, ...] = ()    # since the previous report
    contacts: Optional[int] = None    # with the walls; None without lidars


def try_out(site: Site, robots: int, seed: int = 1, duration_s: float = DURATION_S,
            settle_s: float = SETTLE_S) -> Iterator[Tried]:
    """Let robots carry orders through a hall; tell every few seconds how it goes."""
    has_walls = _has_walls(site)
    robot = RobotConfig(scan_required=has_walls, footprint_radius_m=site.footprint_radius_m,
                        position_error_m=site.pose_error_m)
    run = measured_run(site, robots, seed, FleetOptions(
        robot=robot, coordinator=CoordinatorConfig(voters=('c1',)), scans=has_walls,
        step_s=COARSE_STEP_S))
    cluster = run.fleet
    waits: Dict[int, float] = defaultdict(float)
    frames: List[Frame] = []

    def sample() -> None:
        frames.append(_frame(cluster))
        for one in cluster.robots.values() if cluster.now_s > settle_s else ():
            if one.report is not None and is_waiting(one.report):
                waits[one.report.held[0]] += _SLICE_S
    run.every(_SLICE_S, sample)
    for _ in range(int(duration_s // _TOLD_S)):
        run.advance(_TOLD_S)
        yield _tell(cluster, waits, settle_s)._replace(frames=tuple(frames))
        frames.clear()
    run.advance(duration_s - cluster.now_s)
    yield _tell(cluster, waits, settle_s)._replace(
        without_traffic=orders_per_hour_ghost(site, robots, seed, _GHOST_S))


def _has_walls(site: Site) -> bool:
    return bool(site.building or site.narrow)


def _frame(cluster: SimFleet) -> Frame:
    bodies = cluster.world.bodies
    return round(cluster.now_s, 2), [[round(float(value), 2) for value in pose]
                                     for pose in zip(bodies.x, bodies.y, bodies.yaw)]


def _tell(cluster: SimFleet, waits: Dict[int, float], settle_s: float) -> Tried:
    """Return what is known now."""
    counted_s = cluster.now_s - settle_s
    assert cluster.client is not None  # it hands orders in
    done = cluster.client.done_between(settle_s, cluster.now_s)
    total_s = sum(waits.values())
    name, nodes = bottleneck_of(cluster.site, waits)
    most_s = sum(waits[node] for node in nodes)
    return Tried(
        cluster.now_s, done, 3600.0 * done / counted_s if done >= _FEW else None, dict(waits),
        name, most_s / total_s if total_s else 0.0,
        total_s / (counted_s * len(cluster.robots)) if counted_s > 0.0 else 0.0,
        len(cluster.stuck(_STUCK_S)), None,
        contacts=(len(cluster.judges[WallContactChecker].violations)
                  if _has_walls(cluster.site) else None))


def bottleneck_of(site: Site, waits: Dict[int, float]) -> Tuple[str, List[int]]:
    """Return name and nodes of where robots waited most: an aisle, or the lanes near a place."""
    aisle_at = {node: aisle.name for aisle in aisles_of(site) for node in aisle.nodes}
    places = sorted(site.places.values(), key=lambda place: place.node)
    nodes: Dict[str, List[int]] = defaultdict(list)
    for node in waits:
        name = aisle_at.get(node)
        if name is None and places and node < site.real_count:
            x, y = site.xy[node]
            near = min(places, key=lambda place: (site.xy[place.node][0] - x) ** 2
                       + (site.xy[place.node][1] - y) ** 2)
            name = f'near {near.name}'
        nodes[name or ''].append(node)
    return max(nodes.items(), key=lambda one: sum(waits[node] for node in one[1]),
               default=('', []))
