# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Traffic control: decides which of the nodes that robots request are granted, and when.

The reservation table (`state/keeper.py`) keeps robots apart, so a wrong decision only costs time.
Each decision chooses one policy (`grant_policy.py`): the schedule while there is one, or else the
rules. It then serves the robots that need more of their route (`grant_timing.py`), one unit at a
time (`units.py`), as far as the policy and the shared filter (`grant_filter.py`) allow.
"""

from math import dist
from typing import Dict, Iterable, List, Mapping, Optional, Protocol, Tuple

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.containment import Containment
from robot_swarm_orch.coordinator.right_of_way.advice import AdviceOutbox
from robot_swarm_orch.coordinator.right_of_way.areas import Areas
from robot_swarm_orch.coordinator.right_of_way.claims import Claims
from robot_swarm_orch.coordinator.right_of_way.congestion import Congestion
from robot_swarm_orch.coordinator.right_of_way.devices import Devices
from robot_swarm_orch.coordinator.right_of_way.grant_filter import GrantFilter
from robot_swarm_orch.coordinator.right_of_way.grant_policy import GrantPolicy
from robot_swarm_orch.coordinator.right_of_way.grant_timing import GrantTiming, lookahead_for
from robot_swarm_orch.coordinator.right_of_way.lane_access import LaneAccess
from robot_swarm_orch.coordinator.right_of_way.lift_exits import LiftExits
from robot_swarm_orch.coordinator.right_of_way.making_way import MakingWay
from robot_swarm_orch.coordinator.right_of_way.manual_mode import ManualMode
from robot_swarm_orch.coordinator.right_of_way.next_holders import NextHolders
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.coordinator.right_of_way.obstructions import Obstructions
from robot_swarm_orch.coordinator.right_of_way.oncoming import Oncoming
from robot_swarm_orch.coordinator.right_of_way.planned_routes import PlannedRoutes
from robot_swarm_orch.coordinator.right_of_way.progress_watch import ProgressWatch
from robot_swarm_orch.coordinator.right_of_way.queues import Queues
from robot_swarm_orch.coordinator.right_of_way.reservation_request import (
    Obstacle, ReservationRequest)
from robot_swarm_orch.coordinator.right_of_way.restrictions import Restrictions
from robot_swarm_orch.coordinator.right_of_way.returns import RETURNS, Returns
from robot_swarm_orch.coordinator.right_of_way.rule_policy import RulePolicy
from robot_swarm_orch.coordinator.right_of_way.schedule_policy import SchedulePolicy
from robot_swarm_orch.coordinator.right_of_way.scheduling import (
    Row, SCHEDULE, ScheduleInputs, Scheduling)
from robot_swarm_orch.coordinator.right_of_way.situation import Situation
from robot_swarm_orch.coordinator.right_of_way.units import Units
from robot_swarm_orch.coordinator.right_of_way.wait_graph import WaitGraph
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.coordinator.state.pauses import Pauses
from robot_swarm_orch.routing.move_graph import MoveGraph
from robot_swarm_orch.routing.obstacle_reports import ObstacleBoard
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import incarnation_of, Nodes, Report

_DISCOVERY_S = 1.0
"""Within this time a new leader has a report of every robot that is online [s]."""

_ADVICE_PERIOD_S = 0.3
"""How often to look for robots without progress, and to repeat advice [s]."""


class TravelTimes(Protocol):
    """The estimates that traffic control shares with allocation."""

    def least_s(self, goal: int, node: int) -> float:
        """Return the travel time from a node to a goal [s]."""

    def admit(self, goals: Iterable[int]) -> object:
        """Prepare for questions about some goals."""


class Traffic:
    """The traffic control of one leader on one version of the site."""

    def __init__(self, site: Site, robot: RobotConfig, coordinator: CoordinatorConfig,
                 keeper: Keeper, lookahead_m: Optional[float] = None,
                 travel: Optional[TravelTimes] = None, pauses: Optional[Pauses] = None,
                 devices: Optional[Devices] = None, units: Optional[Units] = None,
                 obstacles: Optional[ObstacleBoard] = None,
                 schedule: Optional[ScheduleInputs] = None,
                 containment: Optional[Containment] = None,
                 lane_access: Optional[LaneAccess] = None):
        """
        Build the parts, which all read the same requests.

        Without `travel`, straight distances stand in for travel times. Without `devices`, all
        doors are closed. Without `schedule`, the rules always apply.
        """
        self.keeper, self._site = keeper, site
        self.lookahead_m = lookahead_m or lookahead_for(robot, coordinator)
        self._containment = containment or Containment()
        self._devices = devices = devices or Devices(site, 0, robot, coordinator, 0.0)
        self._requests: Dict[int, ReservationRequest] = {}
        self._began_s: Optional[float] = None
        self._advice_due_s = 0.0
        requests, units = self._requests, units or Units(site)
        graph = MoveGraph(site, robot.speed_mps)
        cost_s = travel.least_s if travel else lambda a, b: dist(site.xy[a], site.xy[b])

        # What holds under both policies.
        areas = Areas(site, keeper.owner)
        self._manual = manual = ManualMode(site)
        self._next_units = next_units = NextUnits(site, keeper, units)
        self._timing = GrantTiming(site, robot, units, self.lookahead_m)
        self._claims = claims = Claims(keeper, manual, areas, requests)
        self._restrictions = restrictions = Restrictions(
            site, keeper, pauses or Pauses(), areas, devices, requests, lane_access)
        self._filter = GrantFilter(site, restrictions, claims, next_units)
        self._lift_exits = LiftExits(site, keeper, units, requests, manual)
        self.next_holders = NextHolders(site, keeper, requests, claims, next_units, self._filter)
        self.obstructions = Obstructions(site, keeper, units, requests, restrictions, manual)
        self.waits = WaitGraph(requests, claims, next_units)
        self.queues = Queues(requests, self.waits)
        self.planned_routes = PlannedRoutes(site, robot, units, next_units, requests)
        self.congestion = Congestion(units, self.planned_routes.edges)

        # The policies and their planners.
        self._situation = situation = Situation(
            graph, keeper, requests, next_units, restrictions, manual,
            obstacles or ObstacleBoard(), coordinator, self.obstructions)
        self.scheduling = scheduling = Scheduling(schedule, requests, situation, restrictions)
        self._watch = ProgressWatch(graph, requests, self.waits, lambda number: (
            situation.waits_with_reason(number) or scheduling.awaits_route(number)))
        self._outbox = AdviceOutbox()
        self._making_way = MakingWay(
            graph, requests, situation, next_units, claims, self.waits, restrictions, self._watch,
            cost_s, admit=travel.admit if travel else None)
        self.intents = situation.intents
        self._returns = Returns(requests, situation, scheduling, self._making_way,
                                coordinator.charge_below)
        self._rules: GrantPolicy = RulePolicy(
            units.junction, requests, self.waits,
            Oncoming(graph, units.single_lanes, requests, claims, cost_s),
            self.obstructions, self.next_holders, self._making_way, self._outbox)
        self._schedule: GrantPolicy = SchedulePolicy(
            scheduling, requests, situation, self.next_holders, self._rules, self._outbox)

    def take_over(self, other: 'Traffic') -> None:
        """Keep the requests of the traffic control for the previous version of the site."""
        self._requests.update(other._requests)
        for request in self._requests.values():
            request.told, request.cut_off, request.is_immobile = None, None, False
            self._containment.call(self._rules.name, None, self._making_way.observe, request)
        self.waits.is_new, self._began_s = other.waits.is_new, other._began_s
        self._manual.take_over(other._manual)

    def receive(self, now_s: float, robot: int, report: Report, priority: int = 0,
                awaits_work: bool = False) -> None:
        """
        Take in the newest report of a robot in automatic mode.

        awaits_work: whether it has arrived for a pick, drop or action that is yet to be commanded.
        """
        request = self._requests.get(robot)
        if request is None:
            request = self._requests[robot] = ReservationRequest(robot)
        request.receive(now_s, report, priority, awaits_work or self.is_pinned(robot, report))
        self._containment.call(self._rules.name, None, self._making_way.observe, request)
        if robot in self._manual.nodes and any(
                self._next_units.is_at(report.pose, node) for node in report.held):
            self._manual.take(robot)

    def receive_manual(self, robot: int, report: Report) -> None:
        """Take in the position of a robot that a person drives; it requests nothing."""
        self._requests.pop(robot, None)
        self._manual.put(robot, report.pose)

    def decide(self, now_s: float) -> Tuple[Row, ...]:
        """Return the changes of reservations to propose, and queue advice for robots."""
        self._update(now_s)
        run = self._containment.run
        if not self.waits.is_new:
            run(RETURNS, self._returns.allow_all, self._returns.update, now_s)
        run(self._rules.name, self._drop_plans, self._making_way.resolution.advance, now_s)
        run(SCHEDULE, self.scheduling.reset, self._update_schedule, now_s)
        policy = self._policy()
        if self._containment.suspension(policy.name):
            self._drop_plans()
            return self._grant(now_s, self._rules)  # the last resort, so nothing is contained
        rows = run(policy.name, self._drop_plans, self._grant, now_s, policy) or ()
        run(SCHEDULE, self.scheduling.reset, self.scheduling.ask_for_plan, now_s, rows)
        run(policy.name, self._drop_plans, self._advise, now_s)
        return rows

    def _update(self, now_s: float) -> None:
        if self._began_s is None:
            self._began_s = now_s
        self.waits.is_new = now_s - self._began_s < _DISCOVERY_S
        self._forget()
        self._lift_exits.update(now_s)
        self.obstructions.update(now_s)

    def _forget(self) -> None:
        """Forget the requests from before a robot's restart, and robots that were removed."""
        for robot, request in list(self._requests.items()):
            if incarnation_of(request.report.seq) != self.keeper.incarnations[robot]:
                del self._requests[robot]
        for robot in list(self._manual.nodes):
            if not self.keeper.enrolled[robot]:
                self._manual.take(robot)

    # Choosing the policy

    def _policy(self) -> GrantPolicy:
        return self._schedule if self.scheduling.is_in_force else self._rules

    def _update_schedule(self, now_s: float) -> None:
        """Advance the schedule, unless a robot has not reported or needs the deadlock solver."""
        scheduling = self.scheduling
        knows_all = not self.waits.is_new or 0 < len(self._requests) == sum(self.keeper.enrolled)
        if not (scheduling.is_possible and (knows_all or scheduling.is_in_force)):
            return
        if not knows_all or self._needs_solver(now_s):
            scheduling.suspend(now_s)
        scheduling.advance(now_s)
        if scheduling.is_in_force:
            self._making_way.abandon()

    def _needs_solver(self, now_s: float) -> bool:
        if self._making_way.resolution.must_go_on:
            return True
        return now_s >= self._advice_due_s and any(
            self._situation.can_drive(now_s, robot) and not self.scheduling.closure(robot)
            for robot in self._watch.stalled(now_s, is_scheduled=True))

    def _advise(self, now_s: float) -> None:
        is_due = not self.waits.is_new and now_s >= self._advice_due_s
        if is_due:
            self._advice_due_s = now_s + _ADVICE_PERIOD_S
        # Advice is for the next decision: the newest plan may have begun or ended the schedule.
        self._policy().advise(now_s, is_due)

    def _drop_plans(self) -> None:
        """Let robots plan for themselves, and evaluate each request anew."""
        self._policy().reset()
        for request in self._requests.values():
            request.told = None

    # Granting

    def _grant(self, now_s: float, policy: GrantPolicy) -> Tuple[Row, ...]:
        """Return a row for each robot that releases nodes or is granted some."""
        next_holders = {node: robot for node, (robot, _) in self.keeper.heirs.items()}
        self._claims.begin({**policy.promises(now_s), **next_holders, **self._lift_exits.promised})
        self.next_holders.begin()
        self._filter.open_doors = self._devices.open_nodes(now_s)
        # This reads the obstacles of the last decision, which `_evaluate` clears.
        self._timing.hurried = inherited_s = self.queues.inherited_s(now_s, self.keeper.owner)

        pending = list(filter(self._is_pending, self._requests.values()))
        releasing = {request.number for request in pending if self._evaluate(request, policy)}
        due = []
        for request in pending:
            if request.number in releasing or self._needs_grant(request):
                due.append(request)
            else:
                request.settled_seq = request.report.seq
        due.sort(key=lambda request: self._precedence(request, inherited_s))
        rows = []
        for request in due:
            is_offline = request.is_immobile and not request.is_fresh(now_s)
            grant = None if is_offline else self._serve(request, policy)
            if grant is not None or request.number in releasing:
                report, request.told = request.report, None
                keep = tuple(sorted({*report.held, *report.wanted, *request.beside}))
                rows.append((request.number, report.seq, keep, grant or ()))
        self._devices.need(now_s, self.keeper.owner, self._requests.values(), policy.lift_calls())
        return tuple(rows)

    def _is_pending(self, request: ReservationRequest) -> bool:
        """Return whether a robot's newest report may need a row, and the log has none."""
        seq = request.report.seq
        is_settled = seq == request.settled_seq and request.told is not None
        return not is_settled and seq > self.keeper.last_seq[request.number]

    def _evaluate(self, request: ReservationRequest, policy: GrantPolicy) -> bool:
        """Find a robot's next unit; return whether it releases something."""
        released = self._next_units.look(request, policy.next_stop(request))
        self._claims.free(released)
        request.obstacle = None
        return self.next_holders.reconcile(request) or bool(released)

    def _needs_grant(self, request: ReservationRequest) -> bool:
        if (request.awaits or request.wanted_beside or request.lift_exit
                or self._timing.is_short(request)):
            return True
        # A robot that requests a node which it owns has lost its grant.
        return request.told is None and not self.keeper.owned[request.number].isdisjoint(
            request.report.wanted)

    def _precedence(self, request: ReservationRequest,
                    inherited_s: Mapping[int, float]) -> Tuple[float, ...]:
        """Rank robots in escape routes first, then by waiting time, priority and number."""
        return (request.end not in self._site.escape,
                inherited_s.get(request.number, request.since_s), request.since_s,
                -request.priority, request.number)

    def _serve(self, request: ReservationRequest, policy: GrantPolicy) -> Optional[Nodes]:
        """Return the nodes to grant a robot now; None if it needs no row."""
        wanted, count_before = request.report.wanted, request.count
        lift_exit = self._extend_base(request, policy)
        grant: Optional[Nodes] = None
        if lift_exit:
            request.lift_exit, request.told = lift_exit, None
            grant = wanted[:request.count - len(lift_exit)] or None
        elif request.count > count_before or not self._next_units.allotted(request).isdisjoint(
                wanted):
            grant = wanted[:request.count]
        if request.wanted_beside and self._filter.may_pass(request):
            self._claims.give(request.number, request.wanted_beside)
            return (*request.wanted_beside, *(grant or ()))  # the log stops at an awaited node
        return grant

    def _extend_base(self, request: ReservationRequest, policy: GrantPolicy) -> Nodes:
        """Claim units until a robot has enough or meets an obstacle; return a withheld exit."""
        lift_exit = self._withheld_exit(request)
        while not lift_exit and self._timing.is_short(request):
            request.obstacle = self._filter.obstacle(request, policy)
            if request.obstacle is None and not self.next_holders.awaited(request):
                self._claims.give(request.number, request.next_unit)
                self._next_units.go_on(request)
                lift_exit = self._withheld_exit(request)
            elif not self._follow(request, policy):
                break
            if policy.grants_single_moves:
                break
        request.obstacle = self.next_holders.awaited(request) or request.obstacle
        return lift_exit

    def _follow(self, request: ReservationRequest, policy: GrantPolicy) -> bool:
        """Advance a robot behind one that drives on; return whether it became a next holder."""
        obstacle = request.obstacle
        return (obstacle is not None and obstacle.kind in ('held', 'promised')
                and obstacle.node not in self.obstructions.nodes
                and policy.may_follow(request) and self.next_holders.follow(request))

    def _withheld_exit(self, request: ReservationRequest) -> Nodes:
        """Return the exit of a lift that is not open there; a deadlock plan needs whole moves."""
        if (not self._site.rides or request.awaits
                or self._making_way.resolution.involves(request.number)):
            return ()
        return self._lift_exits.behind_closed_door(request, self._filter.open_doors)

    # Results

    def take_advice(self) -> List[Tuple[int, int]]:
        """Return the advice to send now, as (robot, the node that it should go to)."""
        return self._outbox.take()

    def route_of(self, robot: int) -> Nodes:
        """Return the route that a robot is advised to take, () if none."""
        return self._outbox.route_of(robot)

    def is_paused(self, robot: int) -> bool:
        """Return whether a robot is paused, or is in an area that is."""
        return self._restrictions.is_paused(robot)

    def is_pinned(self, robot: int, report: Report) -> bool:
        """Return whether a robot has to gain charge before it can make way."""
        return self._situation.is_pinned(robot, report)

    def obstacle(self, robot: int) -> Optional[Obstacle]:
        """Return why the last decision withheld a node from a robot; None if it did not."""
        request = self._requests.get(robot)
        return None if request is None else request.obstacle

    def waiting_s(self, now_s: float, robot: int) -> float:
        """Return for how long a robot has requested its next node [s]; 0 if it requests none."""
        request = self._requests.get(robot)
        return now_s - request.since_s if request is not None and request.front >= 0 else 0.0

    def wait_cycles(self) -> Tuple[Tuple[int, ...], ...]:
        """Return the cycles of robots, each waiting for the next."""
        return self.waits.cycles()
