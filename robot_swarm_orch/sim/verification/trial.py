# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
One seed of `swarm verify`: a fleet under faults, then healed, judged all the while.

First a phase in which only safety is asked: whatever the faults, no judge may find anything. Then
everything heals, and liveness is asked: somebody leads, all robots move, and every order that was
accepted ends, within bounds that are computed beforehand (`Bounds`).
"""

from dataclasses import dataclass, field, fields, replace
from functools import lru_cache
from math import ceil
import random
from typing import Tuple

import numpy as np
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig, safe_stop_bound_s
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.site_versions import in_the_way
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.sim.checkers.linearizability import order_violations
from robot_swarm_orch.sim.checkers.overshoot_checks import OvershootChecker
from robot_swarm_orch.sim.checkers.strict_panel import StrictJudges
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions
from robot_swarm_orch.sim.hardware.pallets import draw_readers, PalletOptions
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.shelves import with_shelves
from robot_swarm_orch.sim.verification import workers
from robot_swarm_orch.sim.verification.customers import Customers
from robot_swarm_orch.sim.verification.faults import draw_schedule, EPOCH_S, FaultOptions, Schedule
from robot_swarm_orch.sim.verification.faulty_plugins import FaultyPlugins
from robot_swarm_orch.sim.verification.process_faults import ProcessInjector
from robot_swarm_orch.sim.verification.simulated_operator import Operator
from robot_swarm_orch.sim.verification.stop_operators import StopOperators
from robot_swarm_orch.sim.verification.vehicle_faults import FaultyVehicles
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import OrderState

WAREHOUSE = {'columns': 6, 'blocks': 1, 'block_cells': 5, 'queue_cells': 1, 'spacing_m': 1.8}
ROBOT = RobotConfig(speed_mps=3.0, acceleration_mps2=3.0, brake_mps2=3.0, yaw_rate_radps=4.0,
                    yaw_acceleration_radps2=12.0)
WORLD = WorldOptions(pick_s=1.5, drop_s=1.5)
COORDINATOR = CoordinatorConfig(cluster_id='verify', snapshot_entries=150, park_after_s=2.0,
                                command_ttl_s=2.0, robot_silent_s=2.5, drop_wait_s=15.0)
_LASERS_EVERY = 8   # one seed in so many has robots with lasers
_FIVE_EVERY = 4     # one seed in so many has five coordinators
_SIZES_EVERY = 4    # one seed in so many has robots of two sizes
_BACKWARDS_EVERY = 4  # one seed in so many has robots that can drive backwards
_STOPS_EVERY = 5    # one seed in so many has emergency stops, besides those of these profiles
_WORKERS_EVERY = 5  # one seed in so many has place groups, confirmations and buttons
_PLUGIN_DIGITS = (8, 9)  # seeds that end in these have plugins; half of them have workers too
_WITH_STOPS = ('stops', 'vehicles')
_SMALL = 'r00[1-4]'
_SNAPSHOT_OFTEN = 12  # entries between snapshots, where coordinators are to restart from them
_OPERATOR_S = 120.0  # after the last fault, for the operator to finish [s]
# Traffic makes a leg longer than a robot alone would need, and a wave of orders is not carried
# out in step; measured over 1,000 seeds, this leaves room by more than half.
_TRAFFIC_FACTOR = 2.0
_MOVED_M = 0.5


@dataclass(frozen=True)
class Trial:
    """What to run: a seed, a fleet and its faults."""

    seed: int
    robots: int = 10
    faults: FaultOptions = FaultOptions()
    ordinary_day: float = 0.0  # lasts as long as the faults


@dataclass(frozen=True)
class Bounds:
    """Within what time after healing what has to happen [s]."""

    leader_s: float
    orders_s: float
    rest_s: float


def _shown(label: str):
    """Return a counted field of an Outcome, which the summary shows under this label."""
    return field(default=0, metadata={'label': label})


@dataclass
class Outcome:
    """What came of a seed; `violations` is empty if it passed."""

    seed: int
    profile: str
    virtual_s: float = _shown('virtual time [s]')
    faults: int = _shown('faults')
    leader_changes: int = _shown('leader changes')
    orders_done: int = _shown('orders done')
    orders_failed: int = _shown('orders failed')
    orders_cancelled: int = _shown('orders cancelled')
    calls: int = _shown('client calls')
    stop_acts: int = _shown('emergency stops and releases')
    refused_stale: int = _shown('stale commands rejected')
    held_back: int = _shown('messages held back')
    leader_found_s: float = _shown('leader after last fault [s]')
    orders_ended_s: float = _shown('orders ended after last fault [s]')
    rest_s: float = _shown('motion after loss of quorum [s]')
    digest: str = ''
    bounds: Bounds = None
    violations: list = field(default_factory=list)
    log: list = field(default_factory=list)
    schedule: str = ''
    features: dict = field(default_factory=dict)  # see `feature_counts.py`
    plugin_faults: int = 0
    fault_counts: dict = field(default_factory=dict)  # by kind
    accepted: dict = field(default_factory=dict)      # operator commands, by name
    rejected: dict = field(default_factory=dict)


class Ground:
    """Site, time limits and robots' settings, which all seeds of a process share: made once."""

    def __init__(self, has_sizes: bool, has_workers: bool = False):
        """Lay the roadmap and its tables of distances; has_sizes: for robots of two sizes."""
        hall = {'warehouse': WAREHOUSE, **(workers.SITE if has_workers else {})}
        self.site = load_site(with_shelves(hall, _SMALL, 4, 3) if has_sizes else hall)
        self.robots = {True: ROBOT, False: replace(ROBOT, scan_required=False)}
        self.planner = Planner(self.site, ROBOT)
        self.leg_s = self._longest_leg_s()

    def _longest_leg_s(self):
        """Return how long a robot alone drives on the longest way from place to place [s]."""
        site, planner = self.site, self.planner
        nodes = [site.places[name].node for name in (*site.storage, *site.stations)]
        return max(drive_time_s(site, planner.route(a, 0.0, b), 0.0, ROBOT)
                   for a in nodes for b in nodes if a != b)

    def bounds(self, robots: int, orders: int, coordinator: CoordinatorConfig,
               rows: int = 1) -> Bounds:
        """
        Return within what time a healed fleet must be through with its orders.

        A leader needs a few rounds of elections. Then robots that lost their programs join anew,
        which takes the silence that the coordinators wait for, and orders are carried out in
        waves, each of two legs with traffic, a pick and a drop; one wave more for those that were
        half way, and one for what failed and is given to another robot. rows: how many orders come
        after each other at most, each a wave later.
        """
        leader_s = 20.0 * coordinator.election_max_s
        join_s = coordinator.robot_silent_s + coordinator.lease_s + coordinator.resend_max_s
        wave_s = 2.0 * _TRAFFIC_FACTOR * self.leg_s + WORLD.pick_s + WORLD.drop_s
        waves = ceil(orders / robots) + 1 + rows
        return Bounds(leader_s, leader_s + 2.0 * join_s + waves * wave_s,
                      safe_stop_bound_s(ROBOT, coordinator))


ground = lru_cache(maxsize=None)(Ground)
"""Return this process's ground, made once for robots of one size and once for those of two."""


class Run:
    """One trial under way."""

    def __init__(self, trial: Trial):
        """Set the fleet up as the seed says."""
        seed, rng = trial.seed, random.Random(f'fleet {trial.seed}')
        self.trial = trial
        has_workers = not trial.faults.profile and seed % _WORKERS_EVERY == _WORKERS_EVERY - 1
        self.ground = ground(random.Random(f'sizes {seed}').randrange(_SIZES_EVERY) == 0,
                             has_workers)
        self.schedule: Schedule = draw_schedule(seed, trial.faults)
        lasers = rng.randrange(_LASERS_EVERY) == 0 or bool(trial.ordinary_day)
        network = NetworkOptions(delay_s_mean=rng.choice((0.0005, 0.002, 0.008)),
                                 loss_ratio=rng.choice((0.0, 0.0, 0.02)))
        robot = self.ground.robots[lasers]
        if random.Random(f'backwards {seed}').randrange(_BACKWARDS_EVERY) == 0:
            robot = replace(robot, backwards_mps=1.0)
        is_late = self.schedule.profile == 'late_processes'
        options = ClusterOptions(
            robot=robot, network=network, orders=False,
            world=replace(WORLD, ordinary_day=trial.ordinary_day, day_ends_s=self.schedule.heal_s),
            scans=lasers, disks=True, drift_ratio=trial.faults.drift_ratio,
            coordinator=self._coordinator(rng),
            pallets=PalletOptions(restocks=True, readers=draw_readers(
                seed, (name for name, _ in self.ground.site.place_robots(trial.robots)))),
            watchdog_from_stamp=is_late and rng.random() < 0.3,
            coordinator_network=NetworkOptions(delay_s_mean=rng.choice((0.0005, 0.002))))
        self.plugins = FaultyPlugins(seed)
        if not trial.faults.profile and seed % 10 in _PLUGIN_DIGITS:
            options = replace(options, coordinator=self.plugins.configure(options.coordinator),
                              start_plugin=self.plugins.start)
        # A planner's cached tables influence allocation, so sharing one would link the seeds.
        fleet = self.ground.site, trial.robots, seed, options, Planner(self.ground.site, ROBOT)
        has_vehicles = self.schedule.profile == 'vehicles'
        self.cluster = (FaultyVehicles(*fleet, (trial.faults.start_s, self.schedule.heal_s))
                        if has_vehicles else Cluster(*fleet, StrictJudges))
        self.customers = self.cluster.customers = self._customers(rng.randint(6, 10))
        orders = self.customers.legs
        self.cluster.judges.follow(self.customers.orders)
        if is_late:  # faults of the sensors may use up the margin between robots
            self.cluster.judges.overshoot = OvershootChecker(self.ground.site,
                                                             robot.position_error_m)
        self.injector = ProcessInjector(self.cluster, self.schedule, trial.faults)
        self.operator = Operator(self.injector)
        if has_vehicles:
            self.cluster.log = self.injector.done
        self.workers = None
        if has_workers:
            self.workers = self.cluster.judges.workers = workers.Workers(
                self.cluster, seed, self.schedule.heal_s, self.injector.console)
            orders += workers.ORDERS + workers.PRESSES
        self.bounds = self.ground.bounds(trial.robots, orders + trial.robots, options.coordinator,
                                         self.customers.rows)
        self.operators = self._stop_operators()
        self._start = None

    def _customers(self, orders):
        """Return the clients; for recoveries they order early, so that loads are under way."""
        site, seed, heal_s = self.ground.site, self.trial.seed, self.schedule.heal_s
        if self.schedule.profile == 'recovery':
            return Customers(site, seed, orders, 2.0, 0.3 * heal_s, 0.3, EPOCH_S)
        return Customers(site, seed, orders, 2.0, heal_s, epoch_s=EPOCH_S)

    def _stop_operators(self):
        """Return who stops and releases robots while the faults last; None in most seeds."""
        seed, cluster, schedule = self.trial.seed, self.cluster, self.schedule
        is_drawn = random.Random(f'with stops {seed}').randrange(_STOPS_EVERY) == 0
        if schedule.profile not in _WITH_STOPS and (self.trial.faults.profile or not is_drawn):
            return None
        return StopOperators(seed, cluster.stops, cluster.judges.stop, cluster.world.robots,
                             (self.trial.faults.start_s, schedule.heal_s))

    def _coordinator(self, rng):
        """Return the coordinators' settings; some groups are of five, some vote in a hurry."""
        hurried = self.schedule.profile == 'elections' and rng.random() < 0.5
        count = 5 if rng.randrange(2 if hurried else _FIVE_EVERY) == 0 else 3
        entries = (_SNAPSHOT_OFTEN if self.schedule.has('restart_from_snapshot')
                   else COORDINATOR.snapshot_entries)
        # A short range of timeouts makes several replicas stand at once, so that votes split.
        return replace(COORDINATOR, voters=tuple(f'c{i + 1}' for i in range(count)),
                       snapshot_entries=entries,
                       election_max_s=0.17 if hurried else COORDINATOR.election_max_s)

    # Phases

    def run(self) -> Outcome:
        """Carry the trial out and return what came of it."""
        outcome = Outcome(self.trial.seed, self.schedule.profile, schedule=str(self.schedule),
                          bounds=self.bounds)
        try:
            self._until(lambda: self.injector.healed)
            if not self._found():
                self._ask_for_liveness(outcome)
        except Exception as error:  # a broken program is a finding like any other
            outcome.violations.append(f'{self.cluster.now_s:.2f} s: the run ended with '
                                      f'{type(error).__name__}: {error}')
        return self._close(outcome)

    def _found(self):
        return self.cluster.judges.violations()

    def _until(self, holds, patience_s=1e9):
        """Let time pass until something holds or a judge finds something; return whether so."""
        cluster, end_s = self.cluster, self.cluster.now_s + patience_s
        while not holds():
            if cluster.now_s >= end_s or (cluster.steps % 100 == 0 and self._found()):
                return False
            self._step()
        return True

    def _step(self):
        """Let one step pass: faults, customers, a person, then the fleet."""
        cluster, now = self.cluster, self.cluster.now_s
        self.injector.step()
        if self.operators is not None:
            self.operators.step(now)
        if self.workers is not None:
            self.workers.step(now)
        if cluster.steps % 5 == 0:
            self.operator.step()
            for number, order in self.customers.calls(now):
                cluster.call(number, order)
            for number, act in self.customers.acts_due(now):
                cluster.act(number, act)
            if self.injector.healed:
                for number, order in self.customers.ask_again(now):
                    cluster.call(number, order)
        cluster.step()

    def _ask_for_liveness(self, outcome):
        """Ask a healed fleet to do its work."""
        cluster, bounds, healed_s = self.cluster, self.bounds, self.cluster.now_s
        if not self._until(lambda: cluster.leader() is not None, bounds.leader_s):
            return self._miss(outcome, f'no leader {bounds.leader_s:.1f} s after the last fault')
        outcome.leader_found_s = cluster.now_s - healed_s
        if not self._until(lambda: not self.operator.unfinished, _OPERATOR_S):
            return self._miss(outcome, f'the operator cannot finish {self.operator.unfinished}; '
                              f'last rejection: {self.injector.console.last_rejection}')
        self._start = cluster.world.x.copy(), cluster.world.y.copy()
        self._order_drives()
        left_s = healed_s + bounds.orders_s - cluster.now_s
        if not self._until(self._is_through, left_s):
            return self._miss(outcome, f'{bounds.orders_s:.0f} s after the last fault, '
                              + self._what_is_left())
        outcome.orders_ended_s = cluster.now_s - healed_s
        return None

    def _is_through(self):
        """Return whether every accepted order has ended and every robot has moved."""
        if self.cluster.steps % 10:
            return False
        customers = self.customers
        return (customers.is_through and not customers.live() and not self._unmoved()
                and not self._changes() and not (self.workers and self.workers.left())
                and self.cluster.leader() is not None and not self._derived())

    def _derived(self):
        """Return the open orders that no client submitted, such as rescues, if they are due."""
        leader, now_s = self.injector.console.leader(), EPOCH_S + self.cluster.now_s
        return [name for name, order in (leader.state.live.items() if leader else ())
                if '.' in name and order.not_before_s <= now_s]

    def _changes(self):
        """Return what a change of the site still waits for."""
        leader = self.cluster.leader()
        state = None if leader is None else self.cluster.replicas[leader].state
        if state is None or state.versions.coming is None:
            return []
        return in_the_way(state) or ['the new site version is about to take effect']

    def _unmoved(self):
        """Return the robots that have not moved since all healed; give them a reason to."""
        x, y = self._start
        world = self.cluster.world
        gone = (abs(world.x - x) + abs(world.y - y) > _MOVED_M)
        for index in gone.nonzero()[0]:
            x[index] = y[index] = float('inf')
        still = [name for name, index in world.index_of.items() if not gone[index]]
        if still and not self.customers.live():
            self._order_drives()
        return still

    def _order_drives(self):
        """
        Hand in orders to drive until there are as many as robots, so that every idle one gets one.

        Not to parking places: who parks there is not sent away, and would be waited for. Nor to
        where somebody stands, who would have nothing to drive, or where not everybody may be.
        """
        site, world = self.ground.site, self.cluster.world
        places = [place for name in (*site.storage, *site.stations)
                  if (place := site.places[name]).node not in site.only]
        free = [place.name for place in places if np.hypot(
            world.x - site.xy[place.node, 0], world.y - site.xy[place.node, 1]).min()
            > 2.0 * _MOVED_M]
        for number in range(len(self.customers.live()), len(world.robots)):
            self.cluster.call(*self.customers.order_drive(
                self.cluster.now_s, free[number % len(free)]))

    def _miss(self, outcome, text):
        """Note that the fleet did not do what it had to."""
        if not self._found():
            outcome.violations.append(f'{self.cluster.now_s:.2f} s: {text}')

    def _what_is_left(self):
        """Return what keeps the fleet from being through, for people."""
        live, still = self.customers.live() + self._derived(), self._unmoved()
        live += self.workers.left() if self.workers else []
        robots = [f'{name} ({robot.agent.safety.reason.name}, {robot.agent.runner.phase.value})'
                  for name, robot in self.cluster.robots.items() if robot.agent is not None]
        return (f'{len(live)} orders have not ended ({", ".join(live[:4])}), {len(still)} robots '
                f'have not moved ({", ".join(still[:4])}); {"; ".join(self._changes())}; robots: '
                f'{", ".join(robots)}')

    def _close_loads(self, promised):
        """Compare where the loads are with what was reported."""
        customers, judges = self.customers, self.cluster.judges
        transport = judges.transport

        def legs(state):
            return {transport.load_of(name): leg for name in customers.ended(state)
                    if (leg := transport.leg_of(name)) is not None}
        judges.order.close({load: leg.drop for load, leg in legs(OrderState.DONE).items()})
        # A cancellation is also kept by a stranding without a rescue. It comes too late for a drop
        # in doubt that had taken place.
        judges.load.close(
            {load: (leg.pick, leg.drop) for load, leg in legs(OrderState.CANCELLED).items()},
            {name: is_kept or name in transport.stranded - transport.rescued
             or name in self.operator.settled_drops and transport.is_delivered(name)
             for name, is_kept in promised.items()})
        leader = self.injector.console.leader()
        if leader is not None:
            transport.close(lambda name: (order := leader.state.order(name))
                            and saga.PUBLIC[order.state])

    def _close(self, outcome):
        """Ask the judges that look at the whole, and count."""
        cluster, customers, judges = self.cluster, self.customers, self.cluster.judges
        done, console = customers.ended(OrderState.DONE), self.injector.console
        is_cut_short = bool(self._found())  # then acknowledged commands may still be under way
        self._close_loads({} if is_cut_short else customers.promised())
        for name, replica in cluster.replicas.items():
            judges.snapshots.compare(name, replica.state, again=True)
        outcome.violations = judges.violations() + order_violations(customers.history) + [
            f'the amendment of {name} was acknowledged but not applied'
            for name in customers.amended_in_vain() if not is_cut_short] + outcome.violations
        if cluster.leader() is not None:
            outcome.violations += customers.broken_series(
                cluster.replicas[cluster.leader()].state, judges.turn.latest_s)
        outcome.violations += self.plugins.violations(len(cluster.plugin_failures))
        outcome.features, outcome.plugin_faults = judges.features.counts, self.plugins.faults
        for act, _, answer in customers.acts:
            if answer is not None:
                console.count(act, *answer)
        outcome.accepted, outcome.rejected = dict(console.accepted), dict(console.rejected)
        outcome.fault_counts = dict(self.injector.counts)
        outcome.virtual_s, outcome.faults = cluster.now_s, self.injector.count
        outcome.leader_changes = max(0, len(judges.leaders) - 1)
        outcome.orders_done = len(done)
        outcome.orders_cancelled = len(customers.ended(OrderState.CANCELLED))
        outcome.orders_failed = len(customers.ended(OrderState.FAILED))
        outcome.calls = len(customers.history)
        outcome.stop_acts = self.operators.count if self.operators else 0
        outcome.refused_stale = judges.command.refused_stale
        outcome.held_back = cluster.network.held_back + cluster.coordinator_network.held_back
        outcome.rest_s = judges.rest.longest_s
        outcome.digest, outcome.log = judges.digest, self.injector.done
        return outcome


def run_trial(trial: Trial) -> Outcome:
    """Run one seed and return what came of it."""
    return Run(trial).run()


def summary_fields() -> Tuple[str, ...]:
    """Return the counted fields of an Outcome, in the order in which a summary shows them."""
    return tuple(item.name for item in fields(Outcome) if item.metadata)
