# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One run of the benchmark `day`: a mixed fleet that always has orders, among people."""

from dataclasses import dataclass, replace
import gc
from pathlib import Path
from random import Random
from time import process_time
from typing import Dict, List, NamedTuple

from robot_swarm_orch.config import check
from robot_swarm_orch.evaluation.benchmarks.harness import quiet_collector
from robot_swarm_orch.sim.checkers.obstacle_checks import ObstacleContactChecker
from robot_swarm_orch.sim.checkers.reservation_checks import ReservationChecker
from robot_swarm_orch.sim.process_delays import RandomDelays
from robot_swarm_orch.sim.scenarios import load_scenario, Scenario
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.sim.scenarios.checkers.ordinary_day import OrdinaryDay
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import content_of
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.types import OrderState
from robot_swarm_orch.util.documents import Document


class _Hall(NamedTuple):
    aisles: int
    columns: int
    cross_every: int
    robots: int


HALLS = {'hall': _Hall(3, 13, 6, 8), 'loop': _Hall(2, 15, 14, 6), 'big': _Hall(4, 19, 6, 16),
         'huge': _Hall(6, 31, 6, 30)}
_MIX = ('round', 'polygon', 'plugin', 'vda5050', 'round', 'polygon_plugin', 'polygon', 'round')
_ROBOTS_MAX = 8
_FREE_M = 3.0
_ORDER_S = 10.0  # no order takes less than its pick and its drop


@dataclass(frozen=True)
class DayRun:
    """What to run; `variant` is one of `catalog.DAY_RUNS`, and robots 0 suits the site."""

    site: str
    variant: str
    seed: int
    minutes: int
    robots: int
    ordinary_day: float
    loss: float
    late: float
    is_mixed: bool


def hall_site(name: str) -> Document:
    """Return two-way aisles with cross aisles, and with stations and parking in pockets."""
    hall, nodes, edges, places = HALLS[name], {}, [], {}
    for row in range(hall.aisles):
        for column in range(hall.columns):
            at, x_m, y_m = f'{row}_{column}', 3.0 * column, 9.0 * row
            nodes[f'n{at}'] = [x_m, y_m]
            if column:
                edges.append([f'n{row}_{column - 1}', f'n{at}'])
            if column % hall.cross_every:
                nodes[f'k{at}'] = [x_m, y_m - 2.5]
                edges.append([f'n{at}', f'k{at}'])
                kind = 'station' if column % 2 else 'parking'
                places[f'{kind}_{at}'] = [kind, f'k{at}']
            elif row:
                nodes.update({f'x{at}': [x_m, y_m - 6.0], f'y{at}': [x_m, y_m - 3.0]})
                edges += [[f'n{row - 1}_{column}', f'x{at}'], [f'x{at}', f'y{at}'],
                          [f'y{at}', f'n{at}']]
    return {'name': name, 'nodes': nodes, 'edges': edges, 'places': places,
            'passing': {'free_m': _FREE_M}}


def scenario_of(run: DayRun) -> Scenario:
    """Return the scenario of a run; a shorter run is the beginning of a longer one."""
    check(run.site in HALLS or Path(run.site).is_file(),
          f'{run.site} is no site file, and none of {", ".join(HALLS)}')
    drawing = hall_site(run.site) if run.site in HALLS else content_of(load_site(run.site))
    site, rng = load_site(drawing), Random(run.seed)
    trips = [(pick, drop) for pick in site.storage or site.stations for drop in site.stations
             if pick != drop]
    check(bool(trips), f'{run.site} needs a station, and a storage place or a second station')
    count = run.robots or (HALLS[run.site].robots if run.site in HALLS else max(
        1, min(_ROBOTS_MAX, len(site.parking + site.chargers))))
    robots: object = count
    if run.is_mixed and not site.robot_kinds and not site.free_zones:
        robots = _mixed_fleet(count, has_polygons=run.seed % 2 == 0)
        if run.seed % 2 == 0:  # any polygon changes the lock sets of the whole site
            size_m = site.footprint_radius_m
            drawing['robots'] = {'polygon': {'names': 'polygon*',
                                             'footprint': rectangle(1.6 * size_m, 1.1 * size_m)}}
    if run.variant.startswith('narrow'):
        drawing['passing'] = False
    scenario = load_scenario({
        'site': drawing, 'seed': run.seed, 'step_s': 0.1, 'duration_s': 60 * run.minutes,
        'lidar': True, 'ordinary_day': run.ordinary_day * (run.variant != 'empty'),
        'network': {'loss_ratio': run.loss}, 'robots': robots,
        'orders': [dict(zip(('pick', 'drop'), rng.choice(trips)), kind='move')
                   for _ in range(count * int(3 + 60 * run.minutes / _ORDER_S))]})
    return replace(scenario, script=replace(scenario.script, options=replace(
        scenario.script.options, has_oracle=run.variant.endswith('reference'))))


def _mixed_fleet(count: int, has_polygons: bool) -> Dict[str, Document]:
    kinds = (_MIX[index % len(_MIX)] for index in range(count))
    return {f'{kind if has_polygons else kind.replace("polygon", "round")}_{number}':
            {'path_follower': 'plugin' in kind, 'vda5050': kind == 'vda5050',
             'corridors': kind == 'vda5050' and number // len(_MIX) % 2 == 0}
            for number, kind in enumerate(kinds, 1)}


def start(run: DayRun) -> Run:
    """Return a run before its first step, with a client that keeps two orders per robot open."""
    scenario = scenario_of(run)
    trial = Run(scenario, checkers=(*CHECKERS, OrdinaryDay))
    fleet = trial.fleet
    for name, robot in fleet.robots.items() if run.late else ():
        robot.delays = RandomDelays(Random(f'late {run.seed} {name}'), run.late)

    def submit() -> None:
        while len(fleet.history) - fleet.finished_orders < 2 * len(fleet.robots):
            fleet.submit(scenario.script.orders[len(fleet.history)].order)
        fleet.serve_client()
    trial.actors = [submit]  # in the place of the one that would submit all at once
    return trial


def measure(run: DayRun) -> Document:
    """Return what happened in a run; `orders_by_minute` is cumulative."""
    started_s, trial = process_time(), start(run)
    fleet = trial.fleet
    checkers, thresholds = fleet.judges, gc.get_threshold()
    quiet_collector()
    try:
        trial.advance(60.0 * run.minutes)
    except Exception as error:  # a crash of the fleet is a finding, and the other runs go on
        checkers.failed('the fleet', error)
    finally:
        gc.unfreeze()
        gc.set_threshold(*thresholds)
        trial.close()
    done_s: List[float] = [changes[-1][0] for changes in fleet.history.values()
                           if changes and changes[-1][1] == OrderState.DONE]
    day, passes = checkers[OrdinaryDay], checkers[ReservationChecker].passes
    delays_s, late_lanes = day.reopening.delays_s, day.reopening.violations
    return {
        'robot_seconds': round(len(fleet.robots) * fleet.now_s), 'orders': len(done_s),
        'orders_failed': fleet.finished_orders - len(done_s),
        'passes': sum(passes.values()),
        'violations': [text for text in checkers.violations() if text not in late_lanes],
        'reopenings': len(delays_s), 'worst_reopening_s': round(max(delays_s, default=0.0), 1),
        'worst_reaction_s': round(day.reopening.worst_reaction_s, 1),
        'late_reactions': day.reopening.late_reactions,
        'late_reopenings': late_lanes, 'needless_calls': day.calls.needless,
        'pending_calls': list(day.calls.open), 'cpu_s': round(process_time() - started_s, 1),
        'nearest_obstacle_m': round(checkers[ObstacleContactChecker].nearest_m, 3),
        'obstructed_s': round(day.reopening.obstructed_s),
        'lost_messages': fleet.network.lost,
        'late_ticks': sum(robot.delays.counts.total() for robot in fleet.robots.values()
                          if robot.delays),
        'passes_by_robot': passes,
        'orders_by_minute': [sum(at_s <= 60.0 * minute for at_s in done_s)
                             for minute in range(1, run.minutes + 1)]}
