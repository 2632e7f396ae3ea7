# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A site with two floors, two lifts and three doors, and a fault injection run on it.

    python -m robot_swarm_orch.sim.floors --minutes 30 --robots 40 --seed 1
    python -m robot_swarm_orch.sim.floors --write config/two_floors_site.yaml

Messages are lost and late, leaders die, doors and lifts stick, fall silent or shut by themselves,
and one lift is out of order for minutes. Judges watch all the while; at the end all is whole
again, and every order that was handed in must end.
"""

import argparse
from dataclasses import dataclass, replace
import random
import sys
from time import perf_counter
from typing import Callable, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.sim.checkers.checks import OrderJudge
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.warehouse import warehouse_drawing
from robot_swarm_orch.site.writing import site_text
from robot_swarm_orch.types import Order
from robot_swarm_orch.util.documents import Document

HEAD = ('Two floors beside each other in one plane, joined by two lifts, with three doors.',
        '`./swarm demo --site-file config/two_floors_site.yaml --robots 40` runs it.',
        'Made by `python -m robot_swarm_orch.sim.floors --write config/two_floors_site.yaml`.')
LEVELS = ('ground', 'upper')
MEASURES = {'columns': 8, 'blocks': 1, 'block_cells': 5, 'queue_cells': 1}
_CELL_M = 2.0
_APART_M = 60.0
"""From one floor to the next in the plane, along x [m]."""

# The rows at which ways leave the eastern rim for a lift, and come back to it.
_LIFTS = {'lift_1': (2, 4), 'lift_2': (11, 13)}


def floors_drawing(measures: Optional[Document] = None) -> Document:
    """Return the site as the mapping that `load_site` takes; measures: of each floor's hall."""
    site: Document = {'name': 'two_floors', 'nodes': {}, 'edges': [], 'places': {},
                      'racks': [], 'devices': {}}
    for floor, level in enumerate(LEVELS):
        _add_floor(site, level, floor * _APART_M, measures or MEASURES)
    return site


def _add_floor(site: Document, level: str, x0_m: float, measures: Document) -> None:
    """Draw a hall, and its ways to the lifts."""
    hall = warehouse_drawing({**measures, 'spacing_m': _CELL_M})

    def named(name: str) -> str:
        return f'{level}_{name}'
    nodes, devices = site['nodes'], site['devices']
    nodes.update({named(name): [x + x0_m, y] for name, (x, y) in hall['nodes'].items()})
    site['edges'] += [[named(a), named(b), way] for a, b, way in hall['edges']]
    site['places'].update({named(name): [kind, named(node)]
                           for name, (kind, node) in hall['places'].items()})
    site['racks'] += [[x0 + x0_m, y0, x1 + x0_m, y1] for x0, y0, x1, y1 in hall['racks']]
    rim = round(max(x for x, _ in hall['nodes'].values()) / _CELL_M)
    for lift, (leaves, returns) in _LIFTS.items():
        ways = [[rim, leaves], [rim + 2, leaves], [rim + 4, leaves], [rim + 6, leaves],
                [rim + 6, returns], [rim + 4, returns], [rim + 2, returns], [rim, returns]]
        names = [f'n{rim}_{leaves}', f'{lift}_in', f'{lift}_queue', lift, f'{lift}_left',
                 f'{lift}_way', f'{lift}_out', f'n{rim}_{returns}']
        nodes.update({named(name): [x0_m + x * _CELL_M, y * _CELL_M]
                      for name, (x, y) in zip(names[1:-1], ways[1:-1])})
        site['edges'] += [[named(a), named(b), 'oneway'] for a, b in zip(names, names[1:])]
        devices.setdefault(lift, {'kind': 'lift', 'nodes': {}, 'opens_s': 3.0, 'rides_s': 8.0})
        devices[lift]['nodes'][level] = named(lift)
    devices[f'lobby_{level}'] = {'nodes': [named('lift_1_in'), named('lift_1_out')],
                                 'opens_s': 3.0}
    if level == LEVELS[0]:
        devices['gate'] = {'kind': 'gate', 'nodes': [named('lift_2_in'), named('lift_2_out')]}


@dataclass(frozen=True)
class FloorsTrial:
    """
    A fleet on two floors, and how long it works.

    across: share of orders that lead to the other floor. patience_s: so long a robot may stand
    that has somewhere to go [s].
    """

    robots: int = 40
    duration_s: float = 1800.0
    seed: int = 1
    across: float = 0.25
    backlog: int = 10
    patience_s: float = 600.0


@dataclass(frozen=True)
class Result:
    """What came of a trial; waited_s: the longest that a robot stood that had to go on."""

    done: int
    across: int
    rides: int
    deaths: int
    waited_s: float
    ended_s: float
    violations: Tuple[str, ...]
    wall_s: float


class _Orders(OrderStream):
    """Orders of which only some lead to the other floor; lifts are slow."""

    def __init__(self, site: Site, trial: FloorsTrial):
        super().__init__(site, trial.seed, trial.robots, trial.backlog)
        self._of, self._share = site.stations, trial.across

    def next(self) -> Order:
        """Return the next order."""
        order = super().next()
        here = order.pick.split('_')[0]
        is_across = self._rng.random() < self._share
        drop = self._rng.choice([name for name in self._of
                                 if name.startswith(here) != is_across])
        return replace(order, drop=drop)


class _Run:
    """One trial under way: faults come as the seed says."""

    def __init__(self, trial: FloorsTrial, site: Site, tell: Callable[[str], None]):
        self._tell = tell
        self.trial, self.rng = trial, random.Random(f'floors {trial.seed}')
        self._run = measured_run(site, trial.robots, trial.seed, FleetOptions(
            robot=RobotConfig(scan_required=False), scans=False,
            network=NetworkOptions(delay_s_mean=0.005, loss_ratio=0.02), orders=False))
        self.cluster = self._run.fleet
        self.client = self.cluster.client = Client(site, trial.seed, trial.robots,
                                                   stream=_Orders(site, trial))
        self.deaths = 0
        self.waited_s = 0.0
        self.rides = 0

    def go(self, until_s: float) -> None:
        """Let time pass, and note who waits, and who rides."""
        cluster = self.cluster
        while cluster.now_s < until_s:
            self._run.step()
            self.rides += len(cluster.doors.rides)
            cluster.doors.rides = []
            if cluster.steps % 100 == 0:
                self.waited_s = max([self.waited_s, *(
                    cluster.now_s - robot.still_since_s for robot in cluster.robots.values()
                    if robot.report is not None and robot.report.goal >= 0)])

    def say(self, what: str) -> None:
        """Tell people what happens, and how far the fleet is."""
        cluster = self.cluster
        self._tell(f'{cluster.now_s:6.0f} s, {len(self.client.done_s):4} orders done, '
                   f'{self.rides} rides, {len(cluster.judges.violations())} violations: {what}')

    def fail(self) -> None:
        """Let one thing go wrong, and time pass until the next one may."""
        cluster, rng = self.cluster, self.rng
        if rng.random() < 0.3 and (leader := cluster.leader()):
            self.say(f'the leader {leader} is killed')
            self.deaths += 1
            cluster.kill_replica(leader)
            self.go(cluster.now_s + 10.0)
            cluster.start_replica(leader)
        else:
            self.say(cluster.doors.fail(rng, cluster.now_s, rng.uniform(5.0, 30.0)))
        self.go(cluster.now_s + rng.uniform(20.0, 60.0))


def run(trial: FloorsTrial = FloorsTrial(), measures: Optional[Document] = None,
        tell: Callable[[str], None] = lambda _: None) -> Result:
    """Let a fleet work under faults, then let it end what it has; return what came of it."""
    started, site = perf_counter(), load_site(floors_drawing(measures))
    work = _Run(trial, site, tell)
    cluster, client = work.cluster, work.client
    work.go(0.3 * trial.duration_s)
    lift = cluster.doors.lifts['lift_1']
    lift.faults.sticks_until_s = cluster.now_s + 0.2 * trial.duration_s
    work.say(f'lift_1 is out of order until {lift.faults.sticks_until_s:.0f} s')
    while cluster.now_s < trial.duration_s:
        work.fail()
    violations, done = [], len(client.done_s)
    healed_s = cluster.now_s
    cluster.doors.mend()
    work.say('all faults are repaired, and no more orders are submitted')
    client.stop()
    while client.open() and cluster.now_s < healed_s + trial.patience_s:
        work.go(cluster.now_s + 1.0)
    if client.open():
        violations.append(f'{trial.patience_s:.0f} s after the last fault, orders have not ended: '
                          + ', '.join(sorted(client.open())[:5]))
    if work.waited_s > trial.patience_s:
        violations.append(f'a robot was stopped for {work.waited_s:.0f} s')
    cluster.judges[OrderJudge].close({name: client.orders[name].drop for name in client.done_s})
    orders = [client.orders[name] for name in client.done_s]
    return Result(
        done, sum(order.pick.split('_')[0] != order.drop.split('_')[0] for order in orders),
        work.rides, work.deaths, work.waited_s, cluster.now_s - healed_s,
        (*cluster.judges.violations(), *violations), perf_counter() - started)


def main(arguments: Optional[List[str]] = None) -> int:
    """Run a trial, or write the site; return 1 if a judge found something."""
    parser = argparse.ArgumentParser(description='simulate a fleet on two floors, in virtual time')
    parser.add_argument('--robots', type=int, default=40)
    parser.add_argument('--minutes', type=float, default=30.0, help='virtual minutes')
    parser.add_argument('--seed', type=int, default=1)
    parser.add_argument('--write', metavar='FILE', default='', help='write the site file instead')
    chosen = parser.parse_args(arguments)
    if chosen.write:
        with open(chosen.write, 'w', encoding='utf-8') as file:
            file.write(site_text(floors_drawing(), HEAD))
        return 0
    result = run(FloorsTrial(chosen.robots, 60.0 * chosen.minutes, chosen.seed),
                 tell=lambda words: print(words, flush=True))
    print(f'orders done: {result.done}, {result.across} of them across floors; lift rides with a '
          f'robot: {result.rides}\nlongest wait of a robot en route: {result.waited_s:.0f} s\n'
          f'all orders ended {result.ended_s:.0f} s after the last fault\nwall time '
          f'{result.wall_s:.0f} s')
    print(f'violations: {len(result.violations)}', *result.violations[:20], sep='\n  ')
    return 1 if result.violations else 0


if __name__ == '__main__':
    sys.exit(main())
