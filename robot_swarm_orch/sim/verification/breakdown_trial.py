# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs one seed of `swarm verify --sites --breakdowns`, and shows its checker the ground truth."""

from collections import Counter
from dataclasses import replace
from math import dist, inf
from time import process_time
from typing import Dict, Iterator, List, Optional, Sequence, Tuple

from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.why import Answer
from robot_swarm_orch.sim.checkers.breakdown_checks import BreakdownChecker, OrderFacts
from robot_swarm_orch.sim.checkers.feasibility import Floor, Job, Robot, Verdict
from robot_swarm_orch.sim.checkers.liveness_checks import liveness_limits, longest_trip_s
from robot_swarm_orch.sim.checkers.remaining_roadmap import Nodes
from robot_swarm_orch.sim.scenarios import load_scenario, Result
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.invariants import ScenarioCheckers
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.breakdowns import generate_breakdowns
from robot_swarm_orch.sim.sites.generator import Generated
from robot_swarm_orch.sim.verification.generated_trial import SeedOutcome
from robot_swarm_orch.sim.verification.seed_records import SeedRecord
from robot_swarm_orch.sim.world import Happening, REST_SHARE
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.types import Order, OrderState
from robot_swarm_orch.util.documents import Document

_FEED_STEPS = 100
_STILL_S = 2.0
_DRAIN_MIN = 0.085  # the leader would take a smaller step for consumption, and learn from it
_HANDLING = (OrderState.PICKING, OrderState.DROPPING, OrderState.SETTING_DOWN, OrderState.IN_DOUBT)


class BreakdownCheckers(ScenarioCheckers):
    """All checkers of a scenario of move and go orders whose faults never end."""

    def __init__(self, fleet: ScenarioFleet):
        """Derive the limits from the site and the fleet."""
        super().__init__(fleet)
        script, world = fleet.script, fleet.options.world
        speeds_mps = {robot.name: robot.config.speed_mps for robot in script.robots}
        limits = liveness_limits(len(speeds_mps), 1, longest_trip_s(fleet.site, speeds_mps),
                                 world.pick_s + world.drop_s, 3600.0 * world.charge_hours)
        self.breakdown = BreakdownChecker(
            replace(limits,
                    standstill_s=limits.standstill_s + fleet.options.coordinator.drop_wait_s),
            max([event.until_s or event.at_s for event in script.events]
                + [order.at_s for order in script.orders]), self._why)
        self.floor = Floor(fleet.site, {})
        self.timeline: List[Tuple[float, str]] = []
        self._orders = {timed.order.order_id: timed.order for timed in script.orders}
        self._loads: Dict[str, Happening] = {}  # the last pick or drop of each order
        self._goals: Dict[str, int] = {}

    def moved(self, happenings: Sequence[Happening]) -> None:
        """Follow the loads."""
        super().moved(happenings)
        self._loads.update((one.order, one) for one in happenings
                           if one.kind in ('pick_started', 'drop'))

    def stepped(self) -> None:
        """Feed the breakdown checker once a second."""
        super().stepped()
        fleet = self.cluster
        if fleet.steps % _FEED_STEPS or not all(map(self.owner.nodes_of, fleet.robots)):
            return
        self.floor = Floor(
            fleet.site, {name: self._robot(name) for name in fleet.robots},
            frozenset(event.target for event in fleet.script.events
                      if event.action == 'block' and event.at_s <= fleet.now_s))
        before = dict(self.breakdown.verdicts)
        self.breakdown.feed(fleet.now_s, self.floor,
                            {name: self._facts(self._orders[name]) for name in fleet.history})
        self.timeline += [(fleet.now_s, f'{name} is {verdict.value}') for name, verdict
                          in self.breakdown.verdicts.items() if verdict is not before.get(name)]
        self._note_goals()
        for name in sorted(self.breakdown.awaited):
            self._skip_idle_time(name)

    def _skip_idle_time(self, name: str) -> None:
        """Drain a standing robot until it is due to charge, instead of simulating the wait."""
        fleet, battery = self.cluster, self.floor.robots[name].battery
        above = battery - fleet.options.coordinator.charge_below
        drained = max(above + 0.01, _DRAIN_MIN)
        if above > 0.0 and drained <= self.floor.spare_charge(name) and (
                fleet.now_s - fleet.robots[name].still_since_s >= _STILL_S):
            fleet.world.battery[fleet.world.index_of[name]] -= drained
            self.timeline.append((fleet.now_s, f'{name} is drained to {battery - drained:.0%}'))

    def _note_goals(self) -> None:
        fleet = self.cluster
        for name, node in self.floor.live.items():
            report = fleet.robots[name].report
            if report is not None and report.goal not in (-1, self._goals.get(name)):
                self._goals[name] = report.goal
                self.timeline.append((fleet.now_s, (
                    f'{name} ({report.battery:.0%}) drives from {node_name(fleet.site, node)} to '
                    f'{node_name(fleet.site, report.goal)}')))

    def _why(self, order_id: str) -> Answer:
        self.cluster.ask_about(order_id)
        return explain_order(self.cluster.picture(), order_id)

    def _robot(self, name: str) -> Robot:
        fleet, site, world = self.cluster, self.cluster.site, self.cluster.world
        index, config = world.index_of[name], fleet.config_of(name)
        reserved = frozenset(self.owner.nodes_of(name))
        path = [min(filter(site.is_point, sorted(reserved)),
                    key=lambda node: dist(site.xy[node], (world.x[index], world.y[index])))]
        for node in path:  # it may be too late to stay out of a one-way lane that it has reserved
            path += [to for to in site.successors[node]
                     if to in reserved and to not in path and not site.is_edge(to, node)][:1]
        is_dead = fleet.robots[name].agent is None
        if is_dead:  # nobody can withdraw its claim as the next holder of a node
            reserved = reserved.union(self.owner.awaited_by(name))
        return Robot(path[-1], reserved, config.speed_mps, float(world.battery[index]),
                     3600.0 * config.battery_drive_h, is_dead, self._unload(name))

    def _unload(self, robot: str) -> Optional[Nodes]:
        """Return where a robot may deliver, return or store its load; None if it has none."""
        for name, last in self._loads.items():
            if last.robot == robot and last.kind != 'drop':
                order = self._orders[name]
                return self._nodes(order.drop, *order.alternates, last.place, *(
                    set(self.cluster.site.storage) - {one.place for one in self._loads.values()}))
        return None

    def _nodes(self, *names: str) -> Nodes:
        site = self.cluster.site
        return frozenset(site.places[place].node for name in names
                         for place in site.place_groups.get(name, (name,)))

    def _facts(self, order: Order) -> OrderFacts:
        history, last = self.cluster.history[order.order_id], self._loads.get(order.order_id)
        _, state, robot = history[-1] if history else (0.0, OrderState.UNKNOWN, '')
        drops = self._nodes(order.drop, *order.alternates)
        if last is not None and last.kind != 'drop':
            return OrderFacts(state, Job((drops,), last.robot, True), robot)
        if not order.pick:
            return OrderFacts(state, Job((drops,), order.robot), robot)
        picks = self._nodes(order.pick if last is None else last.place)
        # Only a person can tell whether a robot that died at the load had handled it.
        is_in_doubt = state in _HANDLING and robot in self.floor.faults and (
            self.floor.robots[robot].reserved & picks)
        return OrderFacts(state, Job((picks, drops), robot if is_in_doubt else order.robot), robot)


def run_breakdown_seed(seed: int, family: str = '') -> SeedOutcome:
    """Generate and run the scenario of a seed."""
    return run_breakdowns(generate_breakdowns(seed, family))


def run_breakdowns(generated: Generated) -> SeedOutcome:
    """Run a scenario until all is decided; the explanation describes the whole run."""
    started_s = process_time()
    run = Run(load_scenario(generated.scenario), checkers=BreakdownCheckers)
    checkers = run.fleet.judges
    result = run.finish(until=lambda: checkers.breakdown.is_decided)
    failure = next(iter(result.violations), '' if checkers.breakdown.is_decided else (
        f'{result.time_s:.2f} s: not_settled: the run reached its time limit'))
    record = SeedRecord(
        generated.seed, generated.family, generated.features, len(result.robots),
        len(result.orders), True, generated.is_at_limit, failure, result.time_s, None, False, 0.0,
        round(min(robot.battery_min for robot in result.robots), 3), 0.0,
        round(process_time() - started_s, 2), _counts(result, checkers))
    return SeedOutcome(record, '\n'.join(_describe(generated, result, checkers)),
                       load_scenario(_replay(result, checkers)).to_yaml() if failure else '')


def _counts(result: Result, checkers: BreakdownCheckers) -> Dict[str, int]:
    checker, floor = checkers.breakdown, checkers.floor
    died_s = min((event.at_s for event in result.scenario.script.events
                  if event.action == 'kill' and event.target in floor.robots), default=inf)
    return {'deaths': sum(robot.is_dead for robot in floor.robots.values()),
            'closures': len(floor.closed), 'charges': checker.charges,
            'empty batteries': sum(one.battery <= 0.0 and not one.is_dead
                                   for one in floor.robots.values()),
            'orders done': sum(order.state == 'DONE' for order in result.orders),
            'orders done after a death': sum(
                order.state == 'DONE' and order.history[-1][0] > died_s
                for order in result.orders),
            **Counter(f'orders not done, {one.value}' for one in checker.verdicts.values()),
            **Counter(f'live robots, charging {one.value}' for one in checker.charging.values())}


def _replay(result: Result, checkers: BreakdownCheckers) -> Document:
    """Return the scenario, expecting the possible orders done and no avoidable empty battery."""
    replay = result.scenario.to_dict()
    # A scenario cannot skip idle time, so it gets as long as a full battery lasts at rest.
    end_s = result.time_s + round(3600.0 * replay['robot']['battery_drive_h'] / REST_SHARE)
    return {**replay, 'duration_s': end_s, 'expect': [
        {'state': 'any'}, *({'order': name, 'state': 'done'} for name, verdict
                            in checkers.breakdown.verdicts.items() if verdict is Verdict.POSSIBLE),
        *({'robot': name, 'battery_never_below': 0.0}
          for name in checkers.floor.robots if name not in checkers.breakdown.flagged_robots)]}


def _describe(generated: Generated, result: Result, checkers: BreakdownCheckers) -> Iterator[str]:
    """Yield the site, the timeline, and the final state of robots and orders."""
    site, scenario, checker = result.scenario.site, generated.scenario, checkers.breakdown
    yield 'lanes: ' + ', '.join(
        f'{node_name(site, a)}{"-" if site.is_edge(b, a) else ">"}{node_name(site, b)}'
        for a in site.points for b in site.successors[a] if a < b or not site.is_edge(b, a))
    for area in site.areas:
        yield (f'area for {", ".join(area.only) or area.robots_max}: '
               + ', '.join(node_name(site, node) for node in sorted(area.nodes)))
    yield from (f'{key}: {scenario["site"][key]}'
                for key in ('devices', 'place_groups', 'assigned') if key in scenario['site'])
    yield from (f'{key}: {scenario[key]}' for key in ('robot', 'robots'))
    yield from map(str, scenario['orders'])
    yield from (f'{time_s:6.1f} s  {text}' for time_s, text in sorted((
        *checkers.timeline,
        *((one.time_s, f'{one.text} {one.rejection}') for one in result.events),
        *((time_s, f'{one.order_id} {state} {robot}')
          for one in result.orders for time_s, state, robot in one.history))))
    for name, robot in checkers.floor.robots.items():
        nodes = ', '.join(node_name(site, node) for node in sorted(robot.reserved))
        state = f', charging {checker.charging[name].value}' if name in checker.charging else ''
        yield f'{name} ({robot.battery:.0%}{state}) on {nodes}: {checkers.cluster.why(name)}'
    yield from (order.why for order in result.orders if order.why)
