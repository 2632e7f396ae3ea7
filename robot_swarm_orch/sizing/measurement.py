# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measures one fleet in virtual time, with the real robot agents and one real coordinator.

A capacity run keeps a backlog of orders and measures throughput. A paced run releases orders as
the demand does and measures how long they wait. Batteries stay full in both: a charging cycle
takes hours, so `capacity.py` accounts for it by an energy balance.
"""

from collections import defaultdict, deque
from dataclasses import dataclass, field
from math import inf, sqrt
from statistics import fmean, pstdev
from typing import Any, Dict, List, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.client.waiting import is_waiting
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.operator_commands import SlotWord
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.checkers.panel import Judges
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.cluster import Cluster, ClusterOptions, COARSE_STEP_S
from robot_swarm_orch.sim.site_trial import bottleneck_of
from robot_swarm_orch.sim.world import MOVING, WorldOptions
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.sizing.demand import HOUR_S, Trip
from robot_swarm_orch.sizing.settings import SizingSettings
from robot_swarm_orch.sizing.study import Study
from robot_swarm_orch.types import Order, OrderKind, OrderState, OrderStatus

COARSE, FINE, PACED = 'coarse', 'fine', 'paced'
ERROR_GOAL = 0.02
"""A fine run ends when the relative standard error of its throughput is below this."""

_SAMPLE_S = 0.5
_IDLE_S = 10.0  # a fleet that has been idle and at rest for this long skips to the next order
_STALL_S = 900.0  # without a completed order, at the default speed
_OVERDUE = 3.0  # mean cycles after which a robot's unfinished order counts against it


class Run(NamedTuple):
    """
    One simulation of so many robots.

    A paced run stands for a fleet of `fleet` robots, of which `robots` are not charging. As that
    is a whole number, `speedup` scales the release times to give the same utilization.
    """

    kind: str
    robots: int
    fleet: int = 0
    speedup: float = 1.0


@dataclass(frozen=True)
class Measurement:
    """
    The outcome of a run.

    per_hour, error: throughput and its relative standard error. moving_share, blocked_share: of
    the robots' time. wait_s, wait_p95_s: from release to a robot. lead_s: from release to the end.
    blocked: the share of time in which a robot waited at each node. bottleneck: where that is most
    often, at worst at `bottleneck_node`. is_stalled: orders stopped completing.
    """

    run: Run
    orders: int = 0
    per_hour: float = 0.0
    error: float = 0.0
    moving_share: float = 1.0
    blocked_share: float = 0.0
    wait_s: Optional[float] = None
    wait_p95_s: Optional[float] = None
    lead_s: Optional[float] = None
    blocked: Dict[str, float] = field(default_factory=dict)
    bottleneck: str = ''
    bottleneck_node: str = ''
    is_stalled: bool = False


class _NoChecks(Judges):
    """Skips the invariant checkers, which `swarm verify` runs; crashes are still recorded."""

    def moved(self, happenings: Any) -> None:
        """Check nothing."""

    def ticked(self, robot: Any, inputs: Any, outputs: Any) -> None:
        """Check nothing."""


class _Customer(Client):
    """Submits a study's orders, and records when each was released, assigned and completed."""

    def __init__(self, cluster: Cluster, study: Study, run: Run):
        seed, self._cluster = study.settings.seed, cluster
        self._backlog = 0 if run.kind == PACED else max(10, run.robots // 4)
        self._trips = study.demand.trips(seed)
        count = max(20, 3 * run.robots) if study.settings.quick else max(80, 6 * run.robots)
        self.coming = deque((time_s / run.speedup, trip) for time_s, trip in (
            study.demand.arrivals(count, seed) if run.kind == PACED else ()))
        self.skipped_s = -_IDLE_S  # added to the fleet's time; robots enroll before the first
        self.released_s: Dict[str, float] = {}
        self.assigned_s: Dict[str, float] = {}
        self.completions: Dict[str, List[float]] = {name: [] for name in cluster.robots}
        self._storage = frozenset(cluster.site.storage)
        super().__init__(cluster.site, seed, run.robots, stream=self)

    def refill(self, waiting: int) -> List[Order]:
        """Return the orders to submit now, as an `OrderStream` does."""
        trips = [next(self._trips) for _ in range(self._backlog - waiting)]
        while self.coming and self.coming[0][0] <= self._cluster.now_s + self.skipped_s:
            trips.append(self.coming.popleft()[1])
        return list(map(self._order, trips))

    def _order(self, trip: Trip) -> Order:
        name = f'o{len(self.released_s) + 1:06d}'
        self.released_s[name] = self._cluster.now_s
        return Order(name, name, OrderKind.MOVE, *trip)

    def hear(self, now_s: float, status: OrderStatus) -> None:
        """Take in a status; raises ConfigError for an order that the fleet cannot do."""
        name, order = status.order_id, self.orders[status.order_id]
        if status.state in (OrderState.REFUSED, OrderState.FAILED):
            raise ConfigError(f'the simulated fleet cannot move a load from {order.pick} to '
                              f'{order.drop}: {words_of(status.reason)}')
        if status.robot:
            self.assigned_s.setdefault(name, now_s)
        if status.state == OrderState.DONE and name not in self.done_s:
            self.completions[status.robot].append(now_s)
            if order.drop in self._storage:  # trips repeat, so storage would fill up
                for replica in self._cluster.replicas.values():
                    replica.operate(now_s, SlotWord(order.drop, False), name)
        super().hear(now_s, status)


def make_fleet(site: Site, settings: SizingSettings, robots: int,
               drains: bool = False) -> Cluster:
    """Return a fleet without orders; its batteries stay full unless `drains` is set."""
    battery_h = settings.battery_h if drains else 1000.0
    robot = RobotConfig(
        speed_mps=settings.speed_mps, acceleration_mps2=settings.acceleration_mps2,
        brake_mps2=settings.acceleration_mps2, footprint_radius_m=site.footprint_radius_m,
        position_error_m=site.pose_error_m, arrive_m=min(RobotConfig.arrive_m, site.pose_error_m),
        scan_required=False, battery_drive_h=battery_h)
    coordinator = CoordinatorConfig(voters=('c1',), robot_silent_s=(
        CoordinatorConfig.robot_silent_s + robot.speed_mps / robot.brake_mps2))
    cluster = Cluster(site, robots, settings.seed, ClusterOptions(
        robot=robot, coordinator=coordinator, orders=False, scans=False, step_s=COARSE_STEP_S,
        world=WorldOptions(pick_s=settings.pick_s, drop_s=settings.drop_s, drive_hours=battery_h,
                           charge_hours=settings.charge_h)), judges=_NoChecks)
    cluster.world.battery[:] = 1.0
    return cluster


def throughput_of(completions: Sequence[Sequence[float]], from_s: float,
                  now_s: float) -> Tuple[float, float]:
    """
    Return the orders per hour of busy robots since a time, and the relative standard error.

    completions: of each robot, when it completed its orders. Whole cycles are timed, because a
    count in a short window depends on where the window cuts them.
    """
    per_s, cycles_s = 0.0, []
    for times_s in completions:
        ends_s = [time_s for time_s in times_s if time_s <= from_s][-1:] + [
            time_s for time_s in times_s if time_s > from_s]
        own_s = np.diff(ends_s).tolist()
        if own_s:
            is_overdue = now_s - ends_s[-1] > _OVERDUE * fmean(own_s)
            per_s += len(own_s) / ((now_s if is_overdue else ends_s[-1]) - ends_s[0])
            cycles_s += own_s
        elif ends_s and ends_s[0] > from_s:
            per_s += 1.0 / (now_s - from_s)
    if len(cycles_s) < 2:
        return HOUR_S * per_s, 1.0
    return HOUR_S * per_s, pstdev(cycles_s) / fmean(cycles_s) / sqrt(len(cycles_s) - 1)


def measure(study: Study, run: Run) -> Measurement:
    """Run one fleet; raises ConfigError if it cannot do the orders."""
    return _Observer(study, run).measure()


class _Observer:
    """Advances a fleet and samples what its robots do."""

    def __init__(self, study: Study, run: Run):
        self._run, self._settings = run, study.settings
        self._cluster = make_fleet(load_site(study.drawing), study.settings, run.robots)
        self._customer = self._cluster.client = _Customer(self._cluster, study, run)
        # At first all robots start together, and the allocator finds the nearest orders.
        self._warm_up = 0 if run.kind == PACED else run.robots + (0 if study.settings.quick else 4)
        self._from_s = inf
        self._samples = self._moving = 0
        self._blocked: Dict[int, float] = defaultdict(float)
        self._done, self._progress_s, self._active_s = 0, 0.0, 0.0

    def measure(self) -> Measurement:
        cluster, settings = self._cluster, self._settings
        patience_s = (_STALL_S * max(1.0, RobotConfig.speed_mps / settings.speed_mps)
                      + settings.pick_s + settings.drop_s)
        while cluster.now_s - self._progress_s < patience_s:
            cluster.run(_SAMPLE_S)
            if cluster.judges.failures:
                raise ConfigError(f'the simulation failed: {cluster.judges.failures[0]}')
            self._sample()
            if len(self._customer.done_s) > self._done:
                self._done, self._progress_s = len(self._customer.done_s), cluster.now_s
                if self._is_complete():
                    return self._result(False)
        return self._result(True)

    def _sample(self) -> None:
        cluster, customer, now_s = self._cluster, self._customer, self._cluster.now_s
        moving = int(((abs(cluster.world.v) > MOVING) | (abs(cluster.world.w) > MOVING)).sum())
        is_idle = len(customer.done_s) == len(customer.released_s)
        if is_idle:
            self._progress_s = now_s
        if moving or not is_idle:
            self._active_s = now_s
        elif customer.coming and now_s - self._active_s > _IDLE_S:
            customer.skipped_s = customer.coming[0][0] - now_s
        if self._done < self._warm_up:
            return
        self._from_s = min(self._from_s, now_s)
        self._samples += 1
        self._moving += moving
        for robot in cluster.robots.values():
            if robot.report is not None and is_waiting(robot.report):
                self._blocked[robot.report.held[0]] += 1.0

    def _throughput(self) -> Tuple[float, float]:
        return throughput_of(list(self._customer.completions.values()), self._from_s,
                             self._cluster.now_s)

    def _is_complete(self) -> bool:
        robots, counted = self._run.robots, self._done - self._warm_up
        if self._run.kind == PACED:
            return not self._customer.coming and self._done == len(self._customer.released_s)
        if self._run.kind == COARSE:
            return counted >= max(6 if self._settings.quick else 12, 3 * robots)
        return counted >= max(160, 5 * robots) or (
            counted >= max(40, 4 * robots) and self._throughput()[1] <= ERROR_GOAL)

    def _result(self, is_stalled: bool) -> Measurement:
        site, customer, samples = self._cluster.site, self._customer, max(1, self._samples)
        name, nodes = bottleneck_of(site, self._blocked)
        named = {site.node_names[node]: round(count / samples, 3)
                 for node, count in self._blocked.items() if node < site.real_count}
        worst = max((site.node_names[node] for node in nodes if node < site.real_count),
                    key=named.__getitem__, default='')
        per_hour, error = (0.0, 0.0) if is_stalled else self._throughput()
        waits_s = leads_s = None
        if self._run.kind == PACED and not is_stalled:
            waits_s, leads_s = (
                [until_s[name] - at_s for name, at_s in customer.released_s.items()]
                for until_s in (customer.assigned_s, customer.done_s))
        return Measurement(
            self._run, self._done, per_hour, error, self._moving / samples / self._run.robots,
            sum(self._blocked.values()) / samples / self._run.robots,
            fmean(waits_s) if waits_s else None,
            float(np.percentile(waits_s, 95)) if waits_s else None,
            fmean(leads_s) if leads_s else None, named, name, worst, is_stalled)
