# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders per hour against fleet size, beside the congestion-free and the bottleneck bound."""

from concurrent.futures import as_completed, ThreadPoolExecutor
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate
from pathlib import Path
from statistics import fmean
from typing import Dict, Iterator, List, NamedTuple, Sequence

from robot_swarm_orch.config import check
from robot_swarm_orch.domain.ordinary_day import ORDINARY_DAY_MAX
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.evaluation.benchmarks.catalog import ThroughputOptions
from robot_swarm_orch.evaluation.benchmarks.driving.day_run import hall_site, HALLS
from robot_swarm_orch.evaluation.benchmarks.driving.throughput_plot import draw
from robot_swarm_orch.evaluation.benchmarks.driving.throughput_run import (
    ACTIVITIES, Group, GroupOrders, measure, robot_on)
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.other_python import checkout_root, in_checkout
from robot_swarm_orch.maps.checked import checked_site
from robot_swarm_orch.maps.fitting_radius import read_with_fitting_radius
from robot_swarm_orch.maps.importer import format_of, ImportOptions, OPEN_RMF, read_any
from robot_swarm_orch.routing.capacity.advice import capacity_lines
from robot_swarm_orch.routing.capacity.bound import Capacity
from robot_swarm_orch.routing.capacity.demand import demands_of, fleet_of, TypeDemand
from robot_swarm_orch.sim.ghost import Ghosts
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.loading import content_of
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import explained, file_errors
from robot_swarm_orch.util.plotting import pyplot
from robot_swarm_orch.util.wording import counted

LOSS_MAX_PERCENT, SHARE_GOAL = 5.0, 0.9
_SIZES = (1, 2, 3, 4, 6, 8, 12)
_STALL_S = 900.0  # without a completed order


@dataclass
class _Subject:
    """A site, and the fleet sizes to run on it."""

    name: str
    drawing: Document
    site: Site
    sizes: Sequence[int] = ()

    @cached_property
    def demands(self) -> List[TypeDemand]:
        demands = demands_of(self.site)
        check(bool(demands), f'{self.name} has no orders to measure: it needs a station, and a '
              'storage place or a second station. Add them with `swarm map edit FILE`, or with '
              'the option --kind of `swarm map import FILE`')
        return demands

    @cached_property
    def without_preferences(self) -> Site:
        return load_site({**self.drawing, 'against_cost_s': 0})

    def groups(self, robots: int, seed: int) -> Dict[TypeDemand, Group]:
        """Return the robots and orders of each type that is in a fleet."""
        fleet = fleet_of(self.site, self.demands, robots, seed)
        return {demand: {'starts': starts, 'picks': demand.picks, 'drops': demand.drops,
                         'tools': [f'type{index}'] * (len(self.demands) > 1)}
                for index, demand in enumerate(self.demands)
                if (starts := {name: self.site.node_names[node] for name, node in fleet.items()
                               if name in demand.robots})}

    def congestion_free(self, robots: int, seed: int, options: ThroughputOptions) -> float:
        """Return the orders per hour if these robots could drive through each other."""
        site = self.without_preferences
        return sum(Ghosts(
            site, len(group['starts']), seed, robot_on(site), stream=GroupOrders(group, seed),
            placement=[(name, site.node_names.index(node))
                       for name, node in group['starts'].items()],
        ).run(options.duration_s, options.settle_s).orders_per_hour
            for group in self.groups(robots, seed).values())


class _Run(NamedTuple):
    site: str
    robots: int
    checkout: str
    seed: int
    has_oracle: bool = False


def build_report(options: ThroughputOptions) -> Document:
    """Return means over the seeds for each site and fleet size, and draw them."""
    check(options.settle_s < options.duration_s, f'--settle {options.settle_s:g} must be less '
          f'than --duration {options.duration_s:g}')
    check(options.ordinary_day <= ORDINARY_DAY_MAX,
          f'--ordinary-day {options.ordinary_day:g} must be at most {ORDINARY_DAY_MAX:g}')
    if options.plot:
        with explained(f'--plot {options.plot}', ImportError):
            pyplot()
        check(Path(options.plot).parent.is_dir() and options.plot.endswith(('.png', '.svg')),
              f'--plot {options.plot} must be a .png or .svg file in an existing folder')
    subjects = list(_subjects(options))
    check(len({one.name for one in subjects}) == len(subjects),
          'two sites have the same file name: rename one, or measure them one after another')
    results = _run_all(subjects, options)
    report: Document = {'orders_per_hour': {}, 'percent_of_time': {}, 'limits': {}, 'sites': [],
                        'broken': []}
    for subject in subjects:
        _add_site(report, subject, results, options)
    if options.plot:
        with file_errors(f'--plot {options.plot} cannot be written'):
            draw(report, options.plot)
        tell(f'plot written to {options.plot}')
    return report


def read_map(path: str) -> Document:
    """Return the map in a file, or else the built-in site of that name."""
    if path in HALLS:
        return content_of(load_site(path)) if Path(path).is_file() else hall_site(path)
    with file_errors(f'cannot read the map {path}', kind=SiteError):
        read = read_with_fitting_radius if format_of(path) == OPEN_RMF else read_any
        return read(path, ImportOptions()).mapping


def _subjects(options: ThroughputOptions) -> Iterator[_Subject]:
    def sized(subject: _Subject, largest: int) -> _Subject:
        largest = min(max(2, largest), _SIZES[-1])
        subject.sizes = sorted(set(options.robots) or {min(size, largest) for size in _SIZES})
        return subject
    for path in options.sites:
        drawing = read_map(path)
        site = checked_site(drawing, path)
        yield sized(_Subject(Path(path).stem, drawing, site), len(site.parking + site.chargers))
    for seed in options.generated or range(0 if options.sites else len(FAMILIES)):
        scenario = generate(seed).scenario
        yield sized(_Subject(scenario['name'], scenario['site'], load_site(scenario['site'])),
                    len(scenario['robots']))


def _run_all(subjects: Sequence[_Subject], options: ThroughputOptions) -> Dict[_Run, Document]:
    """Run each fleet in a process of its own, and show the progress."""
    if options.against:
        root = checkout_root(options.against)
        check(not options.ordinary_day or (root / 'robot_swarm_orch/sim/day').is_dir(),
              f'{options.against} cannot simulate an ordinary day: remove --against')
    day = [options.ordinary_day] if options.ordinary_day else []
    jobs: Dict[_Run, tuple] = {_Run(one.name, robots, checkout, seed): (
        one.drawing, list(one.groups(robots, seed).values()), seed, options.settle_s,
        options.duration_s, *day)
        for one in subjects for robots in one.sizes for seed in options.seeds
        for checkout in dict.fromkeys((options.against, ''))}
    if options.ordinary_day:
        jobs.update({run._replace(has_oracle=True): (*job, True)
                     for run, job in jobs.items() if not run.checkout})
    tell(f'{counted(len(jobs), "run")} of {options.duration_s:g} simulated seconds, '
         f'{options.jobs} at a time')
    pool, results = ThreadPoolExecutor(options.jobs), {}
    try:
        runs = {pool.submit(in_checkout, run.checkout, measure, *job): run
                for run, job in jobs.items()}
        for future in as_completed(runs):
            run = runs[future]
            results[run] = future.result()
            tell(f'[{len(results)}/{len(runs)}] {run.site}, fleet of {run.robots}, seed {run.seed}'
                 f'{", baseline" * bool(run.checkout)}{", reference" * run.has_oracle}: '
                 f'{results[run]["per_hour"]:.0f} orders/h')
    finally:
        pool.shutdown(cancel_futures=True)
    return results


def _add_site(report: Document, subject: _Subject, results: Dict[_Run, Document],
              options: ThroughputOptions) -> None:
    name, rows = subject.name, {}
    for robots in subject.sizes:
        runs, old = ([results[_Run(name, robots, checkout, seed)] for seed in options.seeds]
                     for checkout in ('', options.against))
        rate = fmean(run['per_hour'] for run in runs)
        bounds = {
            'congestion_free': fmean(subject.congestion_free(robots, seed, options)
                                     for seed in options.seeds),
            'bottleneck': Capacity(subject.site, list(subject.groups(robots, 0))).bound().per_hour}
        lower = min(bounds.values())
        baseline = {'baseline': fmean(run['per_hour'] for run in old)} if options.against else {}
        if options.ordinary_day:
            baseline['reference'] = fmean(results[_Run(name, robots, '', seed, True)]['per_hour']
                                          for seed in options.seeds)
        rows[str(robots)] = {
            'measured': rate, **baseline, **bounds,
            'share_of_bound': rate / lower if lower else None,
            'longest_order_s': max(run['longest_order_s'] for run in runs)}
        report['percent_of_time'].setdefault(name, {})[str(robots)] = {
            activity: round(100.0 * fmean(run['shares'][index] for run in runs), 1)
            for index, activity in enumerate(ACTIVITIES)}
        for seed, run in zip(options.seeds, runs):
            quiet_s = options.duration_s - run['last_done_s']
            report['broken'] += [f'{name}, fleet of {robots}, seed {seed}: {text}' for text in (
                *run['problems'], *above('time without a completed order', quiet_s, _STALL_S,
                                         ' s'))]
    report['orders_per_hour'][name] = rows
    report['sites'] += [f'{name}:', *capacity_lines(subject.site),
                        f'longest waits with {counted(robots, "robot")}: '
                        f'{runs[0]["waits_at"] or "none"}']
    if bounds['congestion_free'] < bounds['bottleneck']:
        report['sites'].append(
            f'{counted(robots, "robot")} cannot saturate the bottleneck, so changing it may gain '
            'little: begin where the waits are longest')
    orders = round(rate * len(options.seeds) * (options.duration_s - options.settle_s) / 3600.0)
    if 0 < orders * LOSS_MAX_PERCENT <= 100.0:
        report['sites'].append(f'too few orders to compare fleets: each of the {orders} changes '
                               f'the rate by {100.0 / orders:.0f} %; raise --duration')
    _add_limits(report, name, list(rows.values()))


def _add_limits(report: Document, name: str, rows: Sequence[Document]) -> None:
    """Judge what more robots cost, and the largest fleet."""
    rates, largest = [row['measured'] for row in rows], rows[-1]
    loss = max(100.0 * (1.0 - rate / best) if best else 0.0
               for rate, best in zip(rates, accumulate(rates, max)))
    limits = report['limits'][name] = {
        'loss_by_more_robots_percent': loss, 'limit': LOSS_MAX_PERCENT,
        'share_of_bound': largest['share_of_bound'], 'goal': SHARE_GOAL}
    report['broken'] += above(f'{name}: loss by more robots', loss, LOSS_MAX_PERCENT, ' %')
    if largest.get('baseline'):
        gain = limits['gain_percent'] = 100.0 * (rates[-1] / largest['baseline'] - 1.0)
        report['broken'] += above(f'{name}: loss against the baseline', -gain, LOSS_MAX_PERCENT,
                                  ' %')
