# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a box in an aisle costs the fleet, with robots that report it to each other and without.

The demo's hundred robots run in virtual time, and a fifth of all messages are lost. The box stays
for as long as orders are counted. Then a robot is restarted, to see how soon it knows of the box.
"""

from collections import Counter
from typing import Any, Callable, Optional

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import ObstacleOptions
from robot_swarm_orch.evaluation.benchmarks.harness import require_no_violation, side_by_side
from robot_swarm_orch.operations.bringup import default_site_file
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document

ROBOTS, SETTLE_S, COUNT_S = 100, 120.0, 480.0
_APART_M = 3.0
KINDS = ('no box', 'reported', 'not reported')


def box_in_the_way(site: Site, is_street: bool) -> Obstacle:
    """Return a box halfway along the lane, or aisle, that most shortest routes use."""
    planner, places = Planner(site, RobotConfig()), sorted({
        place.node for place in site.places.values()})
    routes = [planner.route(start, 0.0, goal) for goal in places[::5] for start in places[::3]
              if start != goal]
    count = Counter(edge for route in routes for edge in zip(route[2:-3], route[3:-2]))
    racks = {site.places[name].node for name in site.storage}
    a, b = max((edge for edge in sorted(count) if is_street or racks.issuperset(edge)),
               key=count.__getitem__)
    x, y = 0.5 * (site.xy[a] + site.xy[b])
    return Obstacle(float(x), float(y), 0.3, 'box', SETTLE_S)


def run(kind: str, seed: int, is_street: bool) -> Document:
    """Return the orders done, and how soon 95 % of the robots and a restarted one knew."""
    site = load_site(default_site_file())
    trial = measured_run(site, ROBOTS, seed, FleetOptions(
        network=NetworkOptions(loss_ratio=0.2, delay_s_mean=0.005),
        shares_obstacles=kind != 'not reported'))
    fleet: Any = trial.fleet
    box, end_s, figures = box_in_the_way(site, is_street), SETTLE_S + COUNT_S, {}

    def knowing(*names: str) -> int:
        return sum(bool(robot.agent.notes.board.blocked(robot.clock.at(fleet.now_s)))
                   for robot in map(fleet.robots.get, names or fleet.robots))

    def took_s(holds: Callable[[], object], most_s: float) -> Optional[float]:
        began_s = fleet.now_s
        trial.advance(most_s, holds)
        return fleet.now_s - began_s if holds() else None
    trial.advance(SETTLE_S)
    if kind != 'no box':  # on nobody: a robot that has it at its side may not move
        trial.advance(60.0, lambda: np.hypot(
            fleet.world.x - box.x_m, fleet.world.y - box.y_m).min() > _APART_M)
        fleet.world.obstacles = (box,)
    if kind == 'reported':
        trial.advance(end_s - fleet.now_s, knowing)
        figures['known_s'] = took_s(lambda: knowing() >= 0.95 * ROBOTS, end_s - fleet.now_s)
    trial.advance(end_s - fleet.now_s)
    figures['orders'] = fleet.client.done_between(SETTLE_S, fleet.now_s)
    require_no_violation(fleet)
    if kind == 'reported':
        name = max(fleet.robots)
        fleet.kill_robot(name)
        fleet.restart_robot(name)
        figures['rejoined_s'] = took_s(lambda: fleet.robots[name].agent.book.incarnation, 30.0)
        figures['known_after_rejoining_s'] = took_s(lambda: knowing(name), 30.0)
    return figures


def build_report(options: ObstacleOptions) -> Document:
    """Return the figures by seed and kind of run."""
    return {f'seed {seed}': dict(zip(KINDS, side_by_side(
        run, [(kind, seed, options.street) for kind in KINDS]))) for seed in options.seeds}
