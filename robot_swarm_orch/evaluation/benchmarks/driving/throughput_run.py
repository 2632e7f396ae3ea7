# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One run of the throughput benchmark: a fleet that always has orders, and where its time goes."""

from collections import Counter, defaultdict
from dataclasses import replace
import gc
from typing import Any, Dict, List, Sequence, Set

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.network.client.waiting import is_waiting
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S, FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.sim.site_trial import bottleneck_of
from robot_swarm_orch.sim.sizing.demand import Demand
from robot_swarm_orch.sim.world import MOVING
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import Order, OrderKind, OrderState, Report

ACTIVITIES = ('loaded', 'empty', 'working', 'traffic', 'door_or_lift', 'making_way', 'idle')
_SAMPLE_S = 0.5
_ADVICE_S = 2.0  # robots follow advice that is not repeated for this long
_WAITING = (OrderState.UNKNOWN, OrderState.ACCEPTED)

Group = Dict[str, Any]
"""The robots of one type: `starts` (robot -> node name), `picks`, `drops` and `tools`."""


class GroupOrders:
    """The endless orders of one group. Each trip has its turn before any repeats."""

    def __init__(self, group: Group, seed: int):
        """Deal the trips from a seed; the group's tools keep other types from taking them."""
        self._trips = Demand(0.0, listed=tuple(
            (pick, drop) for pick in group['picks'] for drop in group['drops'] if pick != drop)
        ).trips(seed)
        self._tools, self._made = tuple(group['tools']), 0
        self._backlog = max(10, len(group['starts']) // 4)

    def refill(self, waiting: int) -> List[Order]:
        """Return the orders to submit while so many have no robot."""
        first, self._made = self._made, self._made + max(0, self._backlog - waiting)
        names = (f'{"".join(self._tools)}o{number:06d}' for number in range(first, self._made))
        return [Order(name, name, OrderKind.MOVE, *next(self._trips), tools=self._tools)
                for name in names]


def robot_on(site: Site, tools: Sequence[str] = ()) -> RobotConfig:
    """Return a default robot without a lidar, as large as the site allows."""
    return RobotConfig(scan_required=False, footprint_radius_m=site.footprint_radius_m,
                       position_error_m=site.pose_error_m, tools=tuple(tools),
                       arrive_m=min(RobotConfig.arrive_m, site.pose_error_m))


class _Fleet:
    """A fleet with one coordinator, in which each group has a backlog of its own."""

    def __init__(self, site: Site, groups: Sequence[Group], seed: int, ordinary_day: float = 0.0,
                 has_oracle: bool = False):
        starts = [(name, site.node_names.index(node))
                  for group in groups for name, node in group['starts'].items()]
        options = FleetOptions(
            robot=robot_on(site), coordinator=CoordinatorConfig(voters=('c1',)), scans=False,
            orders=False, step_s=COARSE_STEP_S,
            own={name: robot_on(site, group['tools'])
                 for group in groups for name in group['starts']})
        if ordinary_day:
            options = replace(options, scans=True, has_oracle=has_oracle,
                              world=replace(options.world, ordinary_day=ordinary_day))
        self.run = measured_run(site, len(starts), seed, options, placement=starts)
        self.cluster = self.run.fleet
        self._open: Dict[GroupOrders, Set[str]] = {
            GroupOrders(group, seed): set() for group in groups}
        self.order_of: Dict[str, str] = {}  # robot -> the order that it has
        self._advised_s: Dict[str, float] = defaultdict(float)  # until when
        self.client = self.cluster.client = Client(site, seed, len(starts), stream=self)
        self.cluster.listeners.append(self._overhear)

    def refill(self, _: int) -> List[Order]:
        status, orders, self.order_of = self.client.status, [], {}
        for stream, names in self._open.items():
            names -= {name for name in names if name in self.client.done_s}
            begun = [status[name] for name in names
                     if name in status and status[name].state not in _WAITING]
            self.order_of.update((one.robot, one.order_id) for one in begun)
            new = stream.refill(len(names) - len(begun))
            names.update(order.order_id for order in new)
            orders += new
        return orders

    def _overhear(self, _: str, outputs: Any) -> None:
        for grant in outputs.grants:
            report = self.cluster.robots[grant.robot].report
            if grant.advice >= 0 and report is not None:
                self._advised_s[grant.robot] = (grant.advice != report.goal) * (
                    self.cluster.now_s + _ADVICE_S)

    def activity(self, robot: Any) -> str:
        """Return which of `ACTIVITIES` a robot is busy with."""
        report, world = robot.report, self.cluster.world
        if self._advised_s[robot.name] > self.cluster.now_s:
            return 'making_way'
        if report is None or robot.name not in self.order_of:
            return 'idle'
        if max(abs(world.v[robot.index]), abs(world.w[robot.index])) <= MOVING:
            if report.goal < 0 or report.held == (report.goal,):
                return 'working'
            if self._waits_for_device(report):
                return 'door_or_lift'
            if is_waiting(report):
                return 'traffic'
        return 'loaded' if report.carrying else 'empty'

    def _waits_for_device(self, report: Report) -> bool:
        """Return whether a robot is in or before a lift, or before a door with nobody behind."""
        guards, ahead = self.cluster.site.guards, set(report.wanted[:2])
        devices = [guards[node] for node in (*report.held, *report.wanted[:1]) if node in guards]
        return any(device.is_lift or all(
            ahead.isdisjoint(other.report.held) for other in self.cluster.robots.values()
            if other.report is not None) for device in devices)


def measure(drawing: Dict[str, Any], groups: Sequence[Group], seed: int, settle_s: float,
            duration_s: float, ordinary_day: float = 0.0,
            has_oracle: bool = False) -> Dict[str, Any]:
    """Return what a fleet does after it has settled; `problems` lists what must not happen."""
    gc.set_threshold(50_000, 50, 100)  # as in the processes of a fleet
    fleet = _Fleet(load_site(drawing), groups, seed, ordinary_day, has_oracle)
    cluster, client = fleet.cluster, fleet.client
    samples: Counter[str] = Counter()
    orders_s: Dict[str, float] = defaultdict(float)
    waits: Dict[int, float] = defaultdict(float)

    def sample() -> None:
        for robot in cluster.robots.values():
            activity = fleet.activity(robot)
            samples[activity] += cluster.now_s > settle_s
            if activity in ('traffic', 'making_way') and robot.report.held:
                waits[robot.report.held[0]] += _SAMPLE_S
        for name in fleet.order_of.values():
            orders_s[name] += _SAMPLE_S
    fleet.run.every(_SAMPLE_S, sample)
    fleet.run.advance(duration_s)
    failed = [f'order {name} failed: {status.reason}' for name, status in client.status.items()
              if status.state in (OrderState.FAILED, OrderState.REFUSED)]
    return {'per_hour': 3600.0 * client.done_between(settle_s, duration_s) / (
                duration_s - settle_s),
            'shares': [samples[name] / max(1, samples.total()) for name in ACTIVITIES],
            'longest_order_s': max(orders_s.values(), default=0.0),
            'last_done_s': max(client.done_s.values(), default=0.0),
            'waits_at': bottleneck_of(cluster.site, waits)[0],
            'problems': cluster.judges.violations()[:3] + failed[:3]}
