# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How many orders a fleet carries out in virtual time, and what that costs.

    python -m robot_swarm_orch.sim.throughput --robots 100 --duration 600 --seed 1
    python -m robot_swarm_orch.sim.throughput --robots 20 --physics mujoco --slippery-patches 400
"""

import argparse
import gc
import sys
from time import perf_counter

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.sim.checkers.checks import HoldJudge, OrderJudge, OverlapJudge
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.ghost import orders_per_hour_ghost
from robot_swarm_orch.sim.hardware.physics import PHYSICS
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.scenarios.measuring import leader_dies, measured_run
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site


def main(arguments=None) -> int:
    """Run a fleet in virtual time and print what it did; return 1 if anything went wrong."""
    parser = argparse.ArgumentParser(description='simulate a whole fleet in virtual time')
    parser.add_argument('--site', default=default_site_file(), help='site file')
    parser.add_argument('--robots', type=int, default=100)
    parser.add_argument('--duration', type=float, default=600.0, help='virtual seconds')
    parser.add_argument('--settle', type=float, default=150.0,
                        help='virtual seconds before orders are counted')
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--loss', type=float, default=0.0, help='fraction of messages lost')
    parser.add_argument('--delay', type=float, default=0.001, help='mean latency [s]')
    parser.add_argument('--physics', choices=sorted(PHYSICS), default='kinematic')
    parser.add_argument('--slippery-patches', type=int, default=0)
    parser.add_argument('--kill-leader-at', type=float, default=0.0, help='virtual time [s]')
    parser.add_argument('--coordinators', type=int, choices=(1, 3, 5), default=3,
                        help='number of voting coordinators (default: 3)')
    parser.add_argument('--no-lasers', action='store_true',
                        help='skip lidar ray casting: faster, if robots are the only obstacles')
    chosen = parser.parse_args(arguments)
    if chosen.robots < 1 or not chosen.duration > 0.0:
        parser.error('--robots and --duration must be above 0')
    try:
        run = _start(chosen)
    except SwarmError as error:
        parser.error(str(error))
    cluster, started, stuck = run.fleet, perf_counter(), set()
    run.every(10.0, lambda: stuck.update(cluster.stuck()))
    run.every(50.0, lambda: print(f'{_progress(cluster)}; after {perf_counter() - started:.0f} s',
                                  flush=True))
    run.advance(chosen.duration)
    stuck.update(cluster.stuck())
    for event in run.director.log:
        print(f'{event.time_s:7.1f} s: killed the leader {event.text.split()[-1]}')
    wall_s = perf_counter() - started
    print(_rate(cluster, chosen.settle, chosen.duration))
    per_tick_us = 1e6 * cluster.cpu_s['agents'] / max(1, cluster.agent_ticks)
    print(f'wall time {wall_s:.0f} s; agent tick {per_tick_us:.0f} us; CPU time per virtual '
          'second: '
          + ', '.join(f'{name} {spent / chosen.duration:.3f}'
                      for name, spent in cluster.cpu_s.items()))
    cluster.judges[OrderJudge].close(
        {name: cluster.client.orders[name].drop for name in cluster.client.done_s})
    violations = cluster.judges.violations()
    print(f'violations: {len(violations)}', *violations[:20], sep='\n  ')
    print(f'robots stopped en route for more than a minute: {len(stuck)}', *sorted(stuck))
    return 1 if violations or stuck else 0


def _start(chosen: argparse.Namespace) -> Run:
    """Return the run that the command line asks for."""
    voters = tuple(f'c{number + 1}' for number in range(chosen.coordinators))
    return measured_run(load_site(chosen.site), chosen.robots, chosen.seed, FleetOptions(
        network=NetworkOptions(delay_s_mean=chosen.delay, loss_ratio=chosen.loss),
        coordinator=CoordinatorConfig(voters=voters),
        scans=not chosen.no_lasers, robot=RobotConfig(scan_required=not chosen.no_lasers),
        world=WorldOptions(physics=chosen.physics, slippery_patches=chosen.slippery_patches)),
        events=[leader_dies(chosen.kill_leader_at)] if chosen.kill_leader_at > 0.0 else [])


def _rate(cluster: SimFleet, from_s: float, until_s: float) -> str:
    """Return a line about the orders that were done in a span, beside the ghost bound."""
    if until_s <= from_s:
        return f'orders/h: not counted in a run no longer than --settle {from_s:g}'
    rate = 3600.0 * cluster.client.done_between(from_s, until_s) / (until_s - from_s)
    ghost = orders_per_hour_ghost(cluster.site, len(cluster.robots), cluster.seed)
    return f'orders/h {rate:.0f}, congestion-free bound {ghost:.0f}, ratio {rate / ghost:.3f}'


def _progress(cluster) -> str:
    """Return a line about the fleet."""
    moving = int((abs(cluster.world.v) > 0.02).sum())
    client = cluster.client
    return (f'{cluster.now_s:7.1f} s: {len(client.done_s)} orders done, {client.waiting()} '
            f'waiting, {moving} robots moving, leader {cluster.leader()}, '
            f'{len(cluster.judges[OverlapJudge].violations)} overlaps, '
            f'{len(cluster.judges[HoldJudge].violations)} double reservations, stuck '
            f'{cluster.stuck()[:8]}')


if __name__ == '__main__':
    gc.set_threshold(50_000, 50, 100)  # as the processes of a fleet have it
    sys.exit(main())
