# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns a person's answers about a robot and its load into operator commands, and their effects.

The order is always: clear the robot, record the load, enrol the robot. A plan is checked so that
none of its commands is rejected. Its confirmation is a digest of the commands and of the state of
the robot, which each plan changes: so a confirmation works at most once.
"""

from copy import deepcopy
from hashlib import sha256
from math import dist
from typing import Any, List, Optional, Tuple, Union

from robot_swarm_orch.coordinator.intake import why_no_load_place
from robot_swarm_orch.coordinator.recovery.answers import check_answers, NoPlan
from robot_swarm_orch.coordinator.recovery.incidents import (
    DELIVERING, incident_of, PICKING, Situation)
from robot_swarm_orch.coordinator.recovery.lost_work import work_incident, work_incidents, WorkPlan
from robot_swarm_orch.coordinator.recovery.stock_differences import stock_incident, StockPlan
from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.derived_orders import rescue_of
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.legs import leg_count
from robot_swarm_orch.coordinator.state.operating import event_of
from robot_swarm_orch.coordinator.state.order_acts import is_to_go_on
from robot_swarm_orch.coordinator.state.unloading import why_not_unload
from robot_swarm_orch.coordinator.words import stranded_at
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.operator_commands import Enrolment, make_command, Unloading
from robot_swarm_orch.domain.order_reasons import for_operator, OrderReason, UNKNOWN_PLACE
from robot_swarm_orch.domain.recovery import Incident, PlanRecovery, RecoveryPlan
from robot_swarm_orch.routing.reachability import Reachability
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import describe_node, with_node_names
from robot_swarm_orch.types import Mode
from robot_swarm_orch.util.spelling import did_you_mean

_AT_REST_MPS = 0.02


def plan_recovery(asked: PlanRecovery, state: FleetState, reports: ReportBook, site: Site,
                  reach: Reachability, now_s: float) -> Tuple[RecoveryPlan, Tuple[Any, ...]]:
    """Return the answer to a question, and the commands or events that carry its plan out."""
    lost_work = work_incidents(state)
    if not asked.robot:
        return RecoveryPlan(tuple(filter(None, (
            incident_of(Situation(robot, state, reports, site, now_s))
            for robot in sorted(state.known_robots())))) + tuple(
            stock_incident(key, state, site) for key in state.ledger.differences) + tuple(
            work_incident(key, robot, state) for key, robot in lost_work.items())), ()
    if asked.robot in lost_work:
        return _plan_lost_work(asked, lost_work[asked.robot], state)
    if asked.robot in state.ledger.differences:
        return _plan_difference(asked, state, site)
    if asked.robot not in state.known_robots():
        return RecoveryPlan(problem=OrderReason.ROBOT_UNKNOWN(robot=asked.robot)
                            + did_you_mean(asked.robot, state.known_robots())), ()
    now = Situation(asked.robot, state, reports, site, now_s)
    incident = incident_of(now)
    if incident is None:
        return RecoveryPlan(problem=f'{asked.robot} needs no recovery. To recover a robot that '
                            'is online, switch it off first.'), ()
    try:
        plan = _Plan(now, incident, asked, reach)
    except NoPlan as problem:
        return RecoveryPlan((incident,), problem=str(problem)), ()
    basis = (plan.commands, state.keeper.incarnations[now.number], now.is_enrolled,
             now.record.order_id, now.order_state, now.record.command_seq)
    return _preview(incident, plan, basis)


def _plan_difference(asked: PlanRecovery, state: FleetState,
                     site: Site) -> Tuple[RecoveryPlan, Tuple[Any, ...]]:
    incident = stock_incident(asked.robot, state, site)
    try:
        plan = StockPlan(incident, asked, state, site)
    except NoPlan as problem:
        return RecoveryPlan((incident,), problem=str(problem)), ()
    return _preview(incident, plan, (asked, plan.effects, plan.warnings))


def _plan_lost_work(asked: PlanRecovery, robot: str,
                    state: FleetState) -> Tuple[RecoveryPlan, Tuple[Any, ...]]:
    incident = work_incident(asked.robot, robot, state)
    try:
        plan = WorkPlan(incident, asked, robot, state)
    except NoPlan as problem:
        return RecoveryPlan((incident,), problem=str(problem)), ()
    return _preview(incident, plan, (asked, plan.effects))


def _preview(incident: Incident, plan: Union['_Plan', StockPlan, WorkPlan],
             basis: tuple) -> Tuple[RecoveryPlan, Tuple[Any, ...]]:
    return RecoveryPlan((incident,), tuple(plan.steps), tuple(plan.effects), tuple(plan.warnings),
                        '', sha256(ascii(basis).encode()).hexdigest()[:16]), tuple(plan.commands)


class _Plan:
    """The commands for one set of answers, their names, and the sentences for the person."""

    def __init__(self, now: Situation, incident: Incident, asked: PlanRecovery,
                 reach: Reachability):
        """Make the plan; raise NoPlan."""
        check_answers(incident, asked)
        self._now, self._asked, self._robot, self._order = now, asked, now.robot, now.order
        self._reach = reach
        self.commands: List[Any] = []
        self.steps: List[str] = []
        self.effects: List[str] = []
        self.warnings: List[str] = []
        self._node = self._new_node() if asked.robot_is == recovery.MOVED else None
        self._is_moved = asked.robot_is in (recovery.MOVED, recovery.REMOVED)
        self._is_cleared = False
        if self._is_moved and now.nodes:
            self._clear()
        if asked.load_is:
            self._record_load()
        if self._node is not None:
            self._enrol(self._node)
        elif asked.robot_is:
            self._leave()

    def _add(self, name: str, **values: Any) -> None:
        self.steps.append(name)
        self.commands.append(make_command(name, **values))

    # The robot

    def _new_node(self) -> int:
        """Return the node that the person has named, if the robot can be enrolled there."""
        now, site, name = self._now, self._now.site, self._asked.robot_at
        node = site.node_named(name)
        if node is None or not site.is_point(node):
            raise NoPlan(f'The map has no point {name!r}'
                         + did_you_mean(name, [*site.places, *site.node_names]))
        coming = now.state.versions.coming
        if coming is not None and (node >= coming.now.count or node in coming.gone):
            raise NoPlan(f'The site is changing at {name}. Put {self._robot} at another point.')
        if why_not := event_of(Enrolment(self._robot, node), site)[1]:
            raise NoPlan(why_not)
        keeper = deepcopy(now.state.keeper)
        if why_not := keeper.clear(self._robot, ()) or keeper.enrol(self._robot, node):
            raise NoPlan(f'{with_node_names(site, why_not)}. Wait until it is free, or put '
                         f'{self._robot} at another point.')
        return node

    def _clear(self) -> None:
        """Fence the robot, which puts its load in doubt; if unmoved, it blocks all its nodes."""
        now, robot = self._now, self._robot
        if now.is_enrolled and not now.is_off and not self._is_locked_out():
            raise NoPlan(f'{robot} may still be switched on. Switch it off and wait a few '
                         'seconds, so that it cannot move.' + (
                             f' It reports that it is at {describe_node(now.site, now.node)}.'
                             if now.kind == recovery.MISPLACED else ''))
        self._add('clear', robot=robot, occupied=() if self._is_moved else now.nodes)
        self._is_cleared = True
        if self._is_moved:
            self.warnings.append(f'Other robots will at once drive where {robot} had stopped. '
                                 'Check that nothing and nobody is in that lane.')

    def _is_locked_out(self) -> bool:
        """
        Return whether the robot was switched on again where the person says, outside its nodes.

        It has no movement authority, and accepts none unless it is inside those nodes.
        """
        now = self._now
        return (now.kind == recovery.MISPLACED and now.report is not None
                and now.report.mode == Mode.JOINING and now.node == self._node
                and now.report.boot_id == now.state.keeper.boots[now.number]
                and now.node not in now.nodes and abs(now.report.speed_mps) < _AT_REST_MPS)

    def _enrol(self, node: int) -> None:
        now, robot, pauses = self._now, self._robot, self._now.state.pauses
        self._add('enrol', robot=robot, node=node)
        if robot not in pauses.robots:
            self._add('resume', robot=robot)
        where = describe_node(now.site, node)
        self.effects.append(f'{robot} is back in the fleet at {where}. ' + (
            'It stays paused.' if robot in pauses.robots else
            'It may drive at once.' if now.report else 'It may drive as soon as you switch it on.')
            + ' It stays out of service.' * (robot in pauses.drained))
        if now.report:
            off_m = dist(now.site.xy[node], (now.report.pose.x_m, now.report.pose.y_m))
            if off_m > now.site.pose_error_m:
                self.warnings.append(f'{robot} reports a position {off_m:.1f} m from that point. '
                                     'It starts only when it stands on the point.')

    def _leave(self) -> None:
        what = 'stays out of the fleet' if self._is_moved else 'keeps blocking its lane'
        self.effects.append(f'{self._robot} {what}. ' + (
            'It drives on by itself as soon as it can.' if self._will_be_enrolled() else
            'Recover it again to bring it back.'))

    def _will_be_enrolled(self) -> bool:
        return self._node is not None or self._now.is_enrolled and not self._is_cleared

    # The load

    def _record_load(self) -> None:
        now, order, answer = self._now, self._order, self._asked.load_is
        if answer == recovery.UNLOAD:
            self._unload(self._asked.load_at)
        elif answer in (recovery.DONE, recovery.NOT_DONE):
            self._settle(answer == recovery.DONE)
            self.effects.append(self._after_leg() if answer == recovery.DONE else self._restart())
        elif answer == recovery.ON_ROBOT:
            self._keep_load()
        elif answer == recovery.GONE:
            self._strand(None)
        else:
            self._put_load(self._asked.load_at
                           or order.place('drop' if answer == recovery.DELIVERED else 'pick'))
        if now.load and now.report and now.report.carrying != (answer == recovery.ON_ROBOT):
            self.warnings.append(f'{self._robot} reports that it is '
                                 f'{"loaded" if now.report.carrying else "empty"}. Look again.')

    def _is_in_doubt(self) -> bool:
        return self._is_cleared or self._now.order_state in saga.IN_DOUBT

    def _settle(self, happened: bool) -> None:
        if not self._is_in_doubt():
            self._clear()
        self._add('settle', robot=self._robot, happened=happened)

    def _keep_load(self) -> None:
        load, order_id = self._now.load, self._order.order_id
        if self._is_in_doubt() and self._will_be_enrolled():
            self._settle(self._now.order_state in PICKING)
        if self._node is not None or not self._asked.robot_is:
            self.effects.append(f'{self._robot} keeps {load}, and continues order {order_id}.')
        else:
            self.effects.append(f'Order {order_id} waits for {self._robot}. For another robot to '
                                f'deliver {load}, take it off and put it at a place.')

    def _put_load(self, place: str) -> None:
        now, order, state = self._now, self._order, self._now.order_state
        is_unpicked = state in PICKING and place == order.place('pick')
        if why_not := why_no_load_place(place, now.site):
            raise NoPlan(why_not)
        if not is_unpicked and (why_not := now.state.slots.why_taken(place, order.order_id)):
            raise NoPlan(f'{why_not}. Put {now.load} at another place, or correct the stock.')
        self.effects.append(f'{now.load} is recorded at {place}.')
        can_settle = self._is_in_doubt() or now.is_off
        if is_unpicked:
            self._settle(False)
            self.effects.append(self._restart())
        elif can_settle and state in DELIVERING and place == order.place('drop'):
            self._settle(True)
            self.effects.append(self._after_leg())
            return
        else:
            self._strand(place)
        if now.report is None:
            self._warn_if_cut_off(place)

    def _warn_if_cut_off(self, place: str) -> None:
        """Warn if the offline robot blocks the place, or every route between it and the drop."""
        now, robot, drop = self._now, self._robot, self._order.place('drop')
        blocked = (self._node,) if self._node is not None else () if self._is_moved else now.nodes
        node = now.site.places[place].node
        if node in blocked:
            self.warnings.append(f'No other robot can reach {place} while {robot} is there.')
        elif blocked and drop in now.site.places and is_to_go_on(self._order):
            reach = self._reach.without(blocked, ())
            if reach.component(node) != reach.component(now.site.places[drop].node):
                self.warnings.append(f'{robot} blocks the route between {place} and {drop}, so '
                                     f'{now.load} may have to wait until {robot} has left.')

    def _strand(self, place: Optional[str]) -> None:
        """End the order, and have its load fetched from a place; None: the load is gone."""
        now, order = self._now, self._order
        if not self._is_in_doubt() and now.order_state not in saga.CARRYING:
            self._clear()
        if now.order_state in PICKING and order.place('pick') in now.state.slots.loads:
            self._add('vacate', place=order.place('pick'))
        if place is None:
            self._add('cancel', order_id=order.order_id)
        self._add('strand', robot=self._robot, place=place or UNKNOWN_PLACE)
        if place is None or not is_to_go_on(order):
            self.effects.append(f'Order {order.order_id} fails, and orders that depend on it end. '
                                f'No robot fetches {now.load}.')
        elif rescue := rescue_of(order, place, now.state.free_id(order.order_id), 0):
            task = 'does the rest' if place == order.place('drop') else (
                f'takes it to {order.present.drop}')
            robot = rescue.only_robot or 'The next free robot'
            self.effects.append(f'{robot} {task}, as order {rescue.order_id}. That '
                                f'replaces order {order.order_id}: do not submit it again.')
        else:
            self.effects.append(f'Order {order.order_id} ends as failed, with nothing left to do.')

    def _unload(self, place: str) -> None:
        now, robot = self._now, self._robot
        if why_not := why_not_unload(Unloading(robot, place), now.state, now.reports, now.site):
            raise NoPlan(for_operator(why_not))
        self._add('unload', robot=robot, place=place)
        self.effects.append(f'{robot} brings the load to {place}, and then takes orders again.')
        if recorded := stranded_at(now.state, robot):
            self.warnings.append(f'Its last load was recorded at {recorded}. If this is that '
                                 'load, put it there by hand instead, or it is counted twice.')

    def _after_leg(self) -> str:
        order = self._order
        return f'Order {order.order_id} ' + (
            'is done.' if order.leg + 1 >= leg_count(order) else
            'ends as cancelled.' if order.is_cancelled else 'continues with its next step.')

    def _restart(self) -> str:
        order = self._order
        return f'Order {order.order_id} ' + (
            'ends as cancelled.' if order.is_cancelled else
            f'starts this step again, with {order.only_robot or "the next free robot"}.')
