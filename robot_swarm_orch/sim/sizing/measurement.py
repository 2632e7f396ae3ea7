# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measures one fleet in virtual time, with the real robot agents and one real coordinator.

A capacity run keeps a backlog of orders and measures throughput. A paced run releases orders as
the demand does and measures how long they wait. Robots charge in both, and in a capacity run their
batteries run ahead (`batteries.py`). Only a scarce run is limited to the site's own chargers.
"""

from collections import defaultdict, deque
from dataclasses import dataclass, field
from itertools import repeat
from math import inf, sqrt
from statistics import fmean, pstdev
from typing import Dict, List, Mapping, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.operator_commands import SlotWord
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.waiting import is_waiting
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.site_trial import bottleneck_of
from robot_swarm_orch.sim.sizing.batteries import Balance, BatteryClock
from robot_swarm_orch.sim.sizing.demand import HOUR_S, Trip
from robot_swarm_orch.sim.sizing.fleet import SizedFleet
from robot_swarm_orch.sim.sizing.study import Study
from robot_swarm_orch.sim.world import MOVING
from robot_swarm_orch.types import Order, OrderKind, OrderState, OrderStatus

COARSE, FINE, PACED, SCARCE = 'coarse', 'fine', 'paced', 'scarce'
ERROR_GOAL = 0.02
"""A fine run ends when the relative standard error of its throughput is below this."""

_SAMPLE_S = 0.5
_IDLE_S, _RESTS_S = 10.0, 2.0  # a fleet that is idle and at rest so long skips to the next order
_STALL_S = 900.0  # without a completed order, at the default speed
_DAY_S, _QUICK_DAY_S = 1200.0, 240.0  # shorter runs meet too few obstacles of an ordinary day
_OVERDUE = 3.0  # mean cycles after which a robot's unfinished order counts against it
_PER_ORDER = 0.04  # batteries run so fast that an order takes this much of one
_IMBALANCE = 0.03  # a period within this is a steady state
# A run waits for one for the time of so many orders per robot, or in a small fleet so many in all.
_CYCLES_MAX, _ORDERS_MAX = 40, 300


class Run(NamedTuple):
    """One simulation of so many robots."""

    kind: str
    robots: int


@dataclass(frozen=True)
class Measurement:
    """
    The outcome of a run.

    per_hour, error: throughput of the `at_work` robots that were not away to charge, and its
    relative standard error. balance: how the fleet spends its time in the long run. blocked_share:
    of the time at work. wait_s, wait_p95_s: from release to a robot. lead_s: from release to the
    end. blocked: the share of time in which a robot waited at each node. bottleneck: where that is
    most often, at worst at `bottleneck_node`. is_stalled: orders stopped completing.
    """

    run: Run
    at_work: float
    balance: Balance
    orders: int = 0
    per_hour: float = 0.0
    error: float = 0.0
    blocked_share: float = 0.0
    wait_s: Optional[float] = None
    wait_p95_s: Optional[float] = None
    lead_s: Optional[float] = None
    blocked: Dict[str, float] = field(default_factory=dict)
    bottleneck: str = ''
    bottleneck_node: str = ''
    is_stalled: bool = False


class _Customer(Client):
    """Submits a study's orders, and records when each was released, assigned and completed."""

    def __init__(self, cluster: SimFleet, study: Study, run: Run):
        seed, self._cluster = study.settings.seed, cluster
        self._backlog = 0 if run.kind == PACED else max(10, run.robots // 4)
        self._trips = study.demand.trips(seed)
        count = max(20, 3 * run.robots) if study.settings.quick else max(80, 6 * run.robots)
        self.coming = deque(study.demand.arrivals(count, seed) if run.kind == PACED else ())
        self.skipped_s = -_IDLE_S  # added to the fleet's time; robots enroll before the first
        self.released_s: Dict[str, float] = {}
        self.assigned_s: Dict[str, float] = {}
        self.ended_s: Dict[str, float] = {}
        # On a clock of each robot, which stands while it is away to charge.
        self.completions: Dict[str, List[float]] = {name: [] for name in cluster.robots}
        self.away_s = dict.fromkeys(cluster.robots, 0.0)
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
        self.released_s[name] = self._cluster.now_s + self.skipped_s
        return Order(name, name, OrderKind.MOVE, *trip)

    def hear(self, now_s: float, status: OrderStatus) -> None:
        """Take in a status; raises ConfigError for an order that the fleet cannot do."""
        name, order = status.order_id, self.orders[status.order_id]
        if status.state in (OrderState.REFUSED, OrderState.FAILED):
            raise ConfigError(f'the simulated fleet cannot move a load from {order.pick} to '
                              f'{order.drop}: {words_of(status.reason)}')
        if status.robot:
            self.assigned_s.setdefault(name, now_s + self.skipped_s)
        if status.state == OrderState.DONE and name not in self.done_s:
            self.ended_s[name] = now_s + self.skipped_s
            self.completions[status.robot].append(now_s - self.away_s[status.robot])
            if order.drop in self._storage:  # trips repeat, so storage would fill up
                for replica in self._cluster.replicas.values():
                    replica.operate(now_s, SlotWord(order.drop, False), name)
        super().hear(now_s, status)


def throughput_of(completions: Sequence[Sequence[float]], from_s: float, now_s: float,
                  away_s: Sequence[float] = ()) -> Tuple[float, float]:
    """
    Return the orders per hour of busy robots since a time, and the relative standard error.

    completions: of each robot, when it completed its orders. Whole cycles are timed, because a
    count in a short window depends on where the window cuts them. away_s: how long each robot was
    off work in the window; its completions leave that time out.
    """
    per_s, cycles_s = 0.0, []
    for times_s, off_s in zip(completions, away_s or repeat(0.0)):
        ends_s = [time_s for time_s in times_s if time_s <= from_s][-1:] + [
            time_s for time_s in times_s if time_s > from_s]
        own_s = np.diff(ends_s).tolist()
        if own_s:
            is_overdue = now_s - off_s - ends_s[-1] > _OVERDUE * fmean(own_s)
            per_s += (1.0 - off_s / (now_s - from_s)) * len(own_s) / (
                (now_s - off_s if is_overdue else ends_s[-1]) - ends_s[0])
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
        self._sized = SizedFleet(study, run.robots, run.kind != SCARCE)
        self._cluster = self._sized.run.fleet
        self._batteries = BatteryClock(self._sized)
        self._customer = self._cluster.client = _Customer(self._cluster, study, run)
        # At first all robots start together, and the allocator finds the nearest orders.
        self._warm_up = 0 if run.kind == PACED else run.robots + (0 if study.settings.quick else 4)
        self._from_s = self._order_s = inf  # end of the warm-up; time of one order until then
        self._speed = 1.0  # of the batteries in a capacity run
        self._samples = 0
        self._blocked: Dict[int, float] = defaultdict(float)
        self._done, self._progress_s, self._active_s, self._moved_s = 0, 0.0, 0.0, 0.0

    def measure(self) -> Measurement:
        cluster, settings = self._cluster, self._settings
        patience_s = (_STALL_S * max(1.0, RobotConfig.speed_mps / settings.speed_mps)
                      + settings.pick_s + settings.drop_s)
        while cluster.now_s - self._progress_s < patience_s:
            self._sized.run.advance(_SAMPLE_S)
            if cluster.judges.failures:
                raise ConfigError(f'the simulation failed: {cluster.judges.failures[0]}')
            self._sample()
            if len(self._customer.done_s) > self._done:
                self._done, self._progress_s = len(self._customer.done_s), cluster.now_s
                if self._is_complete():
                    return self._result(False)
        return self._result(True)

    def _sample(self) -> None:
        customer, now_s = self._customer, self._cluster.now_s
        away = self._sized.away()
        if self._done < self._warm_up:
            customer.completions.update({name: [now_s] for name in away})
        elif self._from_s == inf:
            self._from_s = now_s
            self._order_s = now_s * max(1, self._run.robots - len(away)) / max(1, self._done)
            self._speed = max(1.0, _PER_ORDER * self._done / max(self._batteries.used, 1e-9))
        else:
            self._count(away)
        self._skip_time(away)

    def _skip_time(self, away: Mapping[str, str]) -> None:
        """Let batteries run ahead; in a paced run, only together with the orders."""
        cluster, customer, now_s = self._cluster, self._customer, self._cluster.now_s
        is_idle = len(customer.done_s) == len(customer.released_s) or (
            len(away) == self._run.robots)
        if not is_idle:
            self._active_s = now_s
        if (np.maximum(abs(cluster.world.v), abs(cluster.world.w)) > MOVING).any():
            self._moved_s = now_s
        has_goal = any(one.report and one.report.goal >= 0 for one in cluster.robots.values())
        rests = now_s - self._active_s > _IDLE_S and now_s - self._moved_s > (
            _IDLE_S if has_goal else _RESTS_S)
        if self._run.kind != PACED:
            self._batteries.advance(away, inf if rests else (self._speed - 1.0) * _SAMPLE_S)
            return
        next_s = customer.coming[0][0] - now_s - customer.skipped_s if customer.coming else inf
        customer.skipped_s += self._batteries.advance(away, max(0.0, next_s) if rests else 0.0)
        if len(customer.done_s) == len(customer.released_s):
            self._progress_s = now_s

    def _count(self, away: Mapping[str, str]) -> None:
        self._samples += 1
        for name in away:
            self._customer.away_s[name] += _SAMPLE_S
        for name, robot in self._cluster.robots.items():
            if name not in away and robot.report is not None and is_waiting(robot.report):
                self._blocked[robot.report.held[0]] += 1.0

    def _throughput(self) -> Tuple[float, float]:
        return throughput_of(list(self._customer.completions.values()), self._from_s,
                             self._cluster.now_s, list(self._customer.away_s.values()))

    def _is_complete(self) -> bool:
        robots, counted = self._run.robots, self._done - self._warm_up
        if self._run.kind == PACED:
            return not self._customer.coming and self._done == len(self._customer.released_s)
        if self._settings.ordinary_day and self._cluster.now_s - self._from_s < (
                _QUICK_DAY_S if self._settings.quick or self._run.kind != FINE else _DAY_S):
            return False
        if self._batteries.balance().imbalance > _IMBALANCE and (
                self._cluster.now_s < max(_CYCLES_MAX, _ORDERS_MAX / robots) * self._order_s):
            return False
        if self._run.kind != FINE:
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
                for until_s in (customer.assigned_s, customer.ended_s))
        robots = self._run.robots
        at_work = robots - (0.0 if is_stalled else sum(customer.away_s.values())
                            / (samples * _SAMPLE_S))
        return Measurement(
            self._run, at_work, Balance(robots) if is_stalled else self._batteries.balance(),
            self._done, per_hour, error, sum(self._blocked.values()) / samples / at_work,
            fmean(waits_s) if waits_s else None,
            float(np.percentile(waits_s, 95)) if waits_s else None,
            fmean(leads_s) if leads_s else None, named, name, worst, is_stalled)
