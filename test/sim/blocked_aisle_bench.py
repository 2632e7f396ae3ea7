# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What a box in an aisle costs the fleet, with robots that tell each other of it and without.

    python test/sim/blocked_aisle_bench.py [--street] [SEED ...]

The demo's hundred robots in virtual time, a fifth of all words lost. The box stands in the way of
the robots for as long as orders are counted: in the aisle between racks that most ways lead
through, or with `--street` next to the busiest crossing. Then a robot is started anew: how soon it
knows.
"""

from concurrent.futures import ProcessPoolExecutor
import sys

import numpy as np
from robot_swarm_orch.bringup import default_site_file
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions, STEP_S
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.site import load_site, PlaceKind

ROBOTS, SETTLE_S, COUNT_S = 100, 120.0, 480.0
_APART_M = 3.0
KINDS = ('no box', 'told', 'not told')


class Silent(Cluster):
    """A fleet whose robots keep to themselves what they see."""

    def _tell_news(self, to, news):
        """Lose all of it."""


def box_in_the_way(site, is_street=True):
    """Return a box halfway along the street, or aisle, that most shortest ways lead over."""
    from robot_swarm_orch.config import RobotConfig
    from robot_swarm_orch.routing.planning import Planner
    planner, count = Planner(site, RobotConfig()), {}
    places = sorted({place.node for place in site.places.values()})
    for goal in places[::5]:
        for start in places[::3]:
            way = planner.route(start, 0.0, goal) if start != goal else ()
            for edge in zip(way[2:-3], way[3:-2]):
                count[edge] = count.get(edge, 0) + 1
    racks = {place.node for place in site.places.values() if place.kind == PlaceKind.STORAGE}
    a, b = max((edge for edge in sorted(count) if is_street or racks.issuperset(edge)),
               key=count.get)
    x, y = 0.5 * (site.xy[a] + site.xy[b])
    return Obstacle(float(x), float(y), 0.3, 'box', SETTLE_S), b


def run(kind, seed, is_street):
    """Return orders done, seconds until all robots knew, and until one that came anew did."""
    site = load_site(default_site_file())
    fleet = (Silent if kind == 'not told' else Cluster)(site, ROBOTS, seed, ClusterOptions(
        network=NetworkOptions(loss_ratio=0.2, delay_s_mean=0.005)))
    box, node = box_in_the_way(site, is_street)
    first_s = agree_s = None
    fleet.run(SETTLE_S)
    if kind != 'no box':  # on nobody: who has it at its side may not move
        fleet.run(60.0, lambda: np.hypot(
            fleet.world.x - box.x_m, fleet.world.y - box.y_m).min() > _APART_M)
        fleet.world.obstacles = (box,)
    while fleet.now_s < SETTLE_S + COUNT_S:
        fleet.run(10 * STEP_S if first_s is None or agree_s is None else 1.0)
        if kind == 'told' and agree_s is None:
            knows = [any(robot.agent.notes.board.blocked(robot.clock.at(fleet.now_s)))
                     for robot in fleet.robots.values()]
            first_s = first_s or (fleet.now_s if any(knows) else None)
            if sum(knows) >= 0.95 * ROBOTS:
                agree_s = fleet.now_s - first_s
    done = sum(SETTLE_S < at_s for at_s in fleet.client.done_s.values())
    assert not fleet.judges.violations(), fleet.judges.violations()[:5]
    again_s = None
    if kind == 'told' and first_s is not None:
        name = max(fleet.robots)
        fleet.kill_robot(name)
        fleet.restart_robot(name)
        began_s = fleet.now_s
        fleet.run(30.0, lambda: fleet.robots[name].agent.book.incarnation > 0)
        joined_s = fleet.now_s
        fleet.run(30.0, lambda: bool(fleet.robots[name].agent.notes.board.blocked(
            fleet.robots[name].clock.at(fleet.now_s))))
        again_s = fleet.now_s - joined_s, joined_s - began_s
    return done, agree_s, again_s


def main() -> None:
    """Print a line for each seed."""
    is_street = '--street' in sys.argv
    for seed in [int(word) for word in sys.argv[1:] if word != '--street'] or [1]:
        with ProcessPoolExecutor(2) as workers:
            none, told, silent = workers.map(run, KINDS, [seed] * 3, [is_street] * 3)
        print(f'seed {seed}: {none[0]} orders without a box, {told[0]} with one that is told of '
              f'({told[0] / none[0]:.3f}), {silent[0]} if it is not ({silent[0] / none[0]:.3f}); '
              f'95 % of the robots knew after {told[1]} s, one that joined anew after {told[2]} s',
              flush=True)


if __name__ == '__main__':
    main()
