# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A whole fleet in virtual time behind a gateway: real coordinators, real robots, no network.

It is the radio of a `client.desk.Desk`. Time stands still between calls: a call lets so much of
it pass as its answer takes, and no more than a second.
"""

from dataclasses import astuple

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.event_log.log_clock import LogClock
from robot_swarm_orch.coordinator.event_log.order_search import filter_of, page_of, with_facts
from robot_swarm_orch.coordinator.state.load_places import known_loads, load_names
from robot_swarm_orch.coordinator.state.order_dependencies import how_many
from robot_swarm_orch.coordinator.state.order_forms import order_asked
from robot_swarm_orch.domain.audit import AuditPage, AuditQuery, QUERY_MARK
from robot_swarm_orch.domain.loads import LoadSearch
from robot_swarm_orch.domain.needs import needs_to_json
from robot_swarm_orch.domain.obstacle_list import GetObstacles
from robot_swarm_orch.domain.order_estimates import GetEstimates
from robot_swarm_orch.domain.orders import OrderSearch
from robot_swarm_orch.domain.recovery import PlanRecovery
from robot_swarm_orch.domain.report_fields import Report, Row, SUMS
from robot_swarm_orch.domain.standstills.records import StandstillPage, StandstillQuery
from robot_swarm_orch.network.client.port import (
    GetGroup, GetLog, GetOrder, GetReport, GroupPage, ListOrders, LoadsPage, LogPage, OrderPage,
    OrdersPage)
from robot_swarm_orch.operations.insight.group import offline_voters
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.picture import waits_to_json
from robot_swarm_orch.operations.insight.why import explain, explain_stalls
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, Reason
from robot_swarm_orch.util.spelling import alike, meant
from staged_fleet import Staged

SITE = load_site({'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6}})
PATIENCE_S = 1.0
TERMS = 'group', 'after', 'not_before_s', 'appointment_s', 'repeat'
QUESTIONS = (StandstillQuery, GetObstacles, GetEstimates,
             GetGroup, GetOrder, ListOrders, OrderSearch, LoadSearch, GetLog, GetReport,
             AuditQuery, PlanRecovery)
_READY = Mode.AUTOMATIC, Reason.NONE
CLOCK = LogClock()
CLOCK.note(0, 1)


class VirtualFleet:
    """A `desk.Radio` to three coordinators and some robots."""

    site, options = SITE, {}

    def __init__(self, robots=2, seed=1, **coordinator):
        """Run until somebody leads and all robots drive."""
        self.desk = None
        self.sent = []          # (when [s, virtual], order) of all that was said
        self.slept_s = 0.0
        self.lost = set()       # numbers of sayings that get lost, from 1
        self.cluster = Staged(robots, seed, self.site,
                              coordinator=CoordinatorConfig(**coordinator), **self.options)
        self.cluster.listeners.append(self._hear)
        self._answered = set()
        self.cluster.run(5.0, until=lambda: all(
            robot.report and (robot.report.mode, robot.report.safety) == _READY
            for robot in self.cluster.robots.values()))

    def clock(self) -> float:
        """Return the virtual time [s]."""
        return self.cluster.now_s

    async def sleep(self, for_s) -> None:
        """Let virtual time pass, and hear what robots report meanwhile."""
        self.cluster.run(for_s)
        self.slept_s += for_s
        self.want_reports(True)

    def attach(self, desk) -> None:
        """Hand what is heard to a desk, from now on."""
        self.desk = desk
        self.cluster.stops.subscribe(lambda state: desk.hear_stop_states([state]))
        self.cluster.run(2.5)

    def kill_all(self) -> None:
        """Kill all coordinators."""
        for name in list(self.cluster.replicas):
            self.cluster.kill_replica(name)

    # -- the radio ------------------------------------------------------------------------------

    def send_order(self, order) -> None:
        """Say an order to all coordinators; let time pass until a status names it."""
        self.sent.append((self.clock(), order))
        if len(self.sent) in self.lost:
            self.cluster.run(0.1)
            return
        self._answered.discard(order.order_id)
        for name in self.cluster.hosts:
            self.cluster.network.send(self.clock(), 'gateway', name, ('submit', order), True)
        self.cluster.run(PATIENCE_S, until=lambda: order.order_id in self._answered)

    def send_orders(self, orders, all_or_none) -> None:
        """Say many orders to all coordinators; let time pass until statuses name them."""
        self.sent += [(self.clock(), order) for order in orders]
        self._answered.difference_update(order.order_id for order in orders)
        word = 'submit_together' if all_or_none else 'submit_each', tuple(orders)
        for name in self.cluster.hosts:
            self.cluster.network.send(self.clock(), 'gateway', name, word, True)
        self.cluster.run(PATIENCE_S, until=lambda: self._answered.issuperset(
            order.order_id for order in orders))

    def call(self, number, question) -> None:
        """Call the leader; nobody answers while there is none."""
        name = self.cluster.leader()
        if name is None:
            self.cluster.run(PATIENCE_S)
            return
        replica, host = self.cluster.replicas[name], self.cluster.hosts[name]
        if isinstance(question, QUESTIONS):
            self.cluster.run(0.05)
            self.desk.hear_answer(number, read(replica, question))
            return
        replica.operate(host.clock.at(self.clock()), question, number)
        self.cluster.run(PATIENCE_S, until=lambda: number in self._answered)

    def send_stop(self, act, robot) -> None:
        """Say an act on the emergency stop to robots, and let them report."""
        self.cluster.stops.publish(self.clock(), act, robot)
        self.cluster.run(0.4)
        self.want_reports(True)

    def explain(self, number, robot, order_id) -> None:
        """Answer by what a listener knows."""
        picture, leader = self.cluster.picture(), self.cluster.leader()
        offline = offline_voters(self.cluster.replicas[leader].group_word()) if leader else ()
        words = {'waits': waits_to_json(map(astuple, picture.waits.values())),
                 'needs': needs_to_json(picture.needs)}
        answer = (explain_order(picture, order_id) if order_id else explain(picture, robot)
                  if robot else explain_stalls(picture.waits, offline, (), words))
        self.desk.hear_answer(number, answer.to_plain())

    def want_reports(self, wanted) -> None:
        """Hand the newest reports of robots over, but of none whose program is dead."""
        if wanted:
            self.desk.hear_reports([robot.report for robot in self.cluster.robots.values()
                                    if robot.report is not None
                                    and robot.agent is not None])

    def _hear(self, name, outputs) -> None:
        self._answered.update(status.order_id for status in outputs.statuses)
        self._answered.update(number for number, _, _ in outputs.answers)
        if self.desk is None:
            return
        told = {(one.order_id, one.seq): one for one in with_facts(
            outputs.statuses, self.cluster.replicas[name].state, CLOCK)}
        self.desk.hear_statuses([told.get((one.order_id, one.seq), one)
                                 for one in outputs.statuses])
        if outputs.lease is not None:
            self.desk.hear_lease(outputs.lease)
        if outputs.view is not None:
            self.desk.hear_view(outputs.view)
        for number, done, reason in outputs.answers:
            self.desk.hear_answer(number, (done, reason))


def read(replica, question):
    """Return what a leader answers to a question, from its own fleet state."""
    if isinstance(question, GetObstacles):
        return replica.obstacles()
    if isinstance(question, GetEstimates):
        return replica.estimates(question.order_ids)
    if isinstance(question, PlanRecovery):
        return replica.plan_recovery(question)
    state = replica.state
    ended = [state.ended[order_id] for order_id in state.ended]
    known = sorted([*state.live.values(), *ended], key=lambda one: one.order_id)

    def status(record):
        return state.status_of(record, replica.raft.term)
    if isinstance(question, GetOrder):
        record = state.order(question.order_id)
        return OrderPage() if record is None else OrderPage(order_asked(record), status(record))
    if isinstance(question, ListOrders):
        found = [one for one in map(status, known)
                 if one.order_id > question.after
                 and (not question.states or one.state in question.states)
                 and question.robot in ('', one.robot)]
        page = tuple(found[:question.limit])
        return OrdersPage(page, page[-1].order_id if len(found) > len(page) else '',
                          len(state.live))
    if isinstance(question, GetGroup):
        record = state.order(question.order_id)
        group = question.group or (record.group if record else '')
        counts = how_many(state, group)
        terms = record and dict(zip(TERMS, (
            record.group, record.after, record.not_before_s, record.appointment_s, record.repeat)))
        return GroupPage(group if any(counts) else '', tuple(counts), terms)
    if isinstance(question, StandstillQuery):
        return StandstillPage()  # `stop_record_rig.py` has a stop record
    if isinstance(question, AuditQuery):
        return AuditPage()  # `recorded_fleet.py` has an audit trail
    if isinstance(question, GetReport) and question.group.startswith(QUERY_MARK):
        return Report()
    if isinstance(question, GetReport):
        sums = [0] * len(SUMS)
        sums[SUMS.index('done')] = state.done
        now = len(question.bounds) - 2  # all of it happened in the last span
        return Report((Row(now, 'station_01' if question.group else '', sums),),
                      question.bounds[0], question.bounds[-1])
    if isinstance(question, OrderSearch):
        fits = filter_of(question, CLOCK)
        last = state.order(question.after)
        page, has_more = page_of(question, filter(fits, known), (), last.placed_ms if last else -1)
        return OrdersPage(tuple(with_facts(map(status, page), state, CLOCK)),
                          page[-1].order_id if has_more else '', len(state.live))
    if isinstance(question, LoadSearch):
        if question.slots:
            return LoadsPage(held=tuple(state.slots.loads.items()))
        known_names = load_names(state)
        found = known_loads(state, {meant(question.load_id, known_names)} if question.load_id
                            else known_names)
        names = sorted(name for name in found if name > question.after)
        return LoadsPage(tuple(found[name] for name in names[:question.limit]),
                         names[question.limit - 1] if len(names) > question.limit else '',
                         near=tuple(alike(question.load_id, known_names)))
    return LogPage((), question.after, 1)
