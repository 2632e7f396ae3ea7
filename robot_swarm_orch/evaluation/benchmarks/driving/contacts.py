# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench contacts`: whether robots ever touch, however bad the network and whoever dies.

Seed after seed of dense traffic on a map, each with a network of its own: words are lost, late,
doubled and held back, all of them cease for a while, leaders and robots' programs are killed and
come back. Where words are late, leases last longer, so that robots drive on old words instead
of waiting for new ones. Every hundredth seed has three coordinators, the others one, whose log
survives it. The judges are those of any simulated fleet. What was driven is summed in a ledger
(`ledger.py`), a line for each seed, so that clean runs add up over days and versions.

Control ticks are late now and then, and three seeds in four have harsh bases. Their pose error is
large, so those robots are smaller by as much; on a map without that room all bases are ideal.
"""

from dataclasses import asdict, dataclass, replace
from functools import lru_cache
from pathlib import Path
import random
from time import perf_counter
from typing import Tuple

from robot_swarm_orch.about import commit
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import ContactsOptions, TrafficBenchOptions
from robot_swarm_orch.evaluation.benchmarks.driving.ledger import (
    add_line, next_seed, read_ledger, totals)
from robot_swarm_orch.evaluation.benchmarks.driving.traffic import (
    map_mapping, placed_goals, robot_for)
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.text import report_lines
from robot_swarm_orch.maps.checked import checked_site
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.checkers.checks import OverlapJudge
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.sim.hardware.base_profiles import IDEAL, PROFILES
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.process_delays import RandomDelays
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.sim.verification.verify import shared_out
from robot_swarm_orch.sim.world import WorldOptions

_SLICE_S = 0.5
_SUMMED = ('robot_seconds', 'driven_m', 'goals', 'leader_kills', 'robot_kills', 'blackouts',
           'late_ticks', 'contacts')
_IDEAL_EVERY = 4
_RADIUS_MIN_M = 0.15
_LATE_RATIO = 0.0005  # the chance of a burst of delays at each point of a tick
_GROUP_EVERY = 100  # every so manieth seed runs through a group of three coordinators
_LOSS_MAX, _DELAY_S_MAX = 0.7, 2.0
# Half of the seeds: what a fleet can still drive in, since robots that stand touch nobody.
_LIVELY_LOSS_MAX, _LIVELY_DELAY_S_MAX = 0.4, 0.15
# With long delays leases last so many times the mean delay, or nobody would ever drive on the old
# words that such a network brings.
_LEASE_DELAYS_MIN, _LEASE_DELAYS_MAX = 3.0, 8.0


@dataclass(frozen=True)
class Trial:
    """What one seed came to."""

    seed: int
    robots: int
    robot_seconds: float
    coordinators: int
    loss: float
    delay_s: float
    lease_s: float
    driven_m: float
    goals: int
    leader_kills: int
    robot_kills: int
    blackouts: int
    contacts: int
    violations: Tuple[str, ...]
    base: str = IDEAL
    late_ticks: int = 0


def build_report(options: ContactsOptions) -> dict:
    """Run the seeds and return their sums; a bad ledger raises ConfigError before any runs."""
    version, name, started, trials = commit(), Path(options.map).name, perf_counter(), []
    entries = read_ledger(options.ledger) if options.ledger else []
    if entries:
        tell('\n'.join(report_lines({'ledger': totals(entries)})))
    site, *_, base = _ground(options.map, 'harsh')
    tell(f'robots with harsh bases get a radius of {site.footprint_radius_m:.2f} m, to leave room '
         'for their pose error' if base != IDEAL else
         'all bases are ideal: harsh ones need lanes for a larger robot or pose error, and a site '
         'without robot types and narrow lanes')
    first = options.first_seed or next_seed(entries, version, name, options.robots)
    count = max(1, round(options.robot_seconds / (options.robots * options.seconds)))
    jobs = [(seed, options) for seed in range(first, first + count)]
    for trial in shared_out(run_trial, jobs, options.workers, options.ray):
        trials.append(trial)
        if options.ledger:
            add_line(options.ledger, {'commit': version, 'map': name, **asdict(trial)})
        tell(f'seed {trial.seed}, {len(trials)} of {count}: '
             + ('; '.join(trial.violations[:5]) or 'passed'))
    return {
        'first_seed': first, 'seeds': count, 'robots': options.robots,
        **{key: sum(getattr(trial, key) for trial in trials) for key in _SUMMED},
        'robot_seconds_with_three_coordinators': sum(
            trial.robot_seconds for trial in trials if trial.coordinators > 1),
        'robot_seconds_on_harsh_bases': sum(
            trial.robot_seconds for trial in trials if trial.base != IDEAL),
        'violations': sum(len(trial.violations) for trial in trials),
        'highest_loss': max(trial.loss for trial in trials),
        'highest_mean_delay_s': max(trial.delay_s for trial in trials),
        'wall_s': perf_counter() - started,
        'ledger': totals(read_ledger(options.ledger)) if options.ledger else {},
        'broken': [f'seed {trial.seed}: {trial.contacts} contacts; {trial.violations[0]}'
                   for trial in trials if trial.violations]}


@lru_cache(maxsize=2)
def _ground(path, base):
    """Return (site, robot, planner, base) for a map; each process works them out once."""
    mapping = map_mapping(path)
    site, settings = checked_site(mapping, path), {}
    if base != IDEAL:
        settings = PROFILES[base].robot_settings
        error_m = max(site.pose_error_m, settings.pop('position_error_m'))
        radius_m = site.footprint_radius_m + site.pose_error_m - error_m
        if radius_m < _RADIUS_MIN_M or site.robot_kinds or site.narrow:
            return _ground(path, IDEAL)
        site = checked_site({**mapping, 'footprint_radius_m': radius_m, 'pose_error_m': error_m},
                            path)
    robot = replace(robot_for(site), **settings)
    return site, robot, Planner(site, robot), base


def conditions(seed: int) -> NetworkOptions:
    """Return the network of a seed."""
    rng = random.Random(f'network {seed}')
    lively = rng.random() < 0.5
    loss = rng.uniform(0.0, _LIVELY_LOSS_MAX if lively else _LOSS_MAX)
    delay_s = rng.uniform(0.0, _LIVELY_DELAY_S_MAX if lively else _DELAY_S_MAX)
    return NetworkOptions(
        delay_s_min=0.5 * delay_s, delay_s_mean=0.5 * delay_s, loss_ratio=loss,
        duplicate_ratio=rng.uniform(0.0, 0.3), hold_ratio=rng.choice((0.0, 0.01)),
        hold_s_max=30.0)


def coordinator_for(seed: int) -> CoordinatorConfig:
    """Return a seed's settings of coordinators: how many, and a lease that fits the network."""
    rng, standard = random.Random(f'coordinators {seed}'), CoordinatorConfig()
    network = conditions(seed)
    lease_s = max(standard.lease_s, rng.uniform(_LEASE_DELAYS_MIN, _LEASE_DELAYS_MAX)
                  * (network.delay_s_min + network.delay_s_mean))
    number = 3 if seed % _GROUP_EVERY == 0 else 1
    return replace(
        standard, voters=tuple(f'c{index + 1}' for index in range(number)), lease_s=lease_s,
        robot_silent_s=standard.robot_silent_s + lease_s - standard.lease_s)


def run_trial(job) -> Trial:
    """Run one seed: (seed, options)."""
    seed, options = job
    site, robot, planner, base = _ground(options.map, 'harsh' if seed % _IDEAL_EVERY else IDEAL)
    network, coordinator = conditions(seed), coordinator_for(seed)
    starts, goals = placed_goals(site, TrafficBenchOptions(
        options.map, robots=options.robots, seed=seed))
    errands = Errands(goals())
    run = measured_run(
        site, options.robots, seed, FleetOptions(
            robot=robot, network=network, orders=False, scans=False,
            coordinator=coordinator, world=WorldOptions(base=base),
            coordinator_network=NetworkOptions(loss_ratio=min(0.1, network.loss_ratio))),
        planner=planner, leader=errands.lead, placement=starts)
    cluster = run.fleet
    for name, one in cluster.robots.items():
        one.delays = RandomDelays(random.Random(f'late {seed} {name}'), _LATE_RATIO)
    trouble = _Trouble(cluster, random.Random(f'trouble {seed}'))
    run.every(_SLICE_S, trouble.stir)
    run.advance(options.seconds)
    return Trial(
        seed, options.robots, options.robots * options.seconds, len(coordinator.voters),
        network.loss_ratio, network.delay_s_min + network.delay_s_mean, coordinator.lease_s,
        cluster.world.truth.driven_m, len(errands.reached), trouble.leader_kills,
        trouble.robot_kills, trouble.blackouts, len(cluster.judges[OverlapJudge].violations),
        tuple(cluster.judges.violations()[:20]), base,
        sum(one.delays.counts.total() for one in cluster.robots.values()))


class _Trouble:
    """Kills programs and starts them again, and cuts everybody off for a while."""

    def __init__(self, cluster, rng):
        self._cluster, self._rng = cluster, rng
        self._due = []  # (time, what to do)
        self.leader_kills = self.robot_kills = self.blackouts = 0

    def stir(self):
        """Do what is due, and now and then something new; called every half second."""
        cluster, rng, now = self._cluster, self._rng, self._cluster.now_s
        for due in [due for due in self._due if due[0] <= now]:
            self._due.remove(due)
            due[1]()
        chance = rng.random()
        if chance < 0.02:
            name = cluster.leader()
            if name is not None:
                cluster.kill_replica(name)
                self.leader_kills += 1
                self._later(rng.uniform(0.1, 5.0), lambda: cluster.start_replica(name))
        elif chance < 0.08:
            name = rng.choice(sorted(cluster.robots))
            if cluster.robots[name].agent is not None:
                cluster.kill_robot(name)
                self.robot_kills += 1
                self._later(rng.uniform(0.1, 20.0), lambda: cluster.restart_robot(name))
        elif chance < 0.10:
            pairs = [pair for host in cluster.hosts for robot in cluster.robots
                     for pair in ((host, robot), (robot, host))]
            cluster.network.cut_pairs(pairs)
            self.blackouts += 1
            self._later(rng.uniform(0.2, 8.0), lambda: cluster.network.mend_pairs(pairs))

    def _later(self, seconds, act):
        self._due.append((self._cluster.now_s + seconds, act))
