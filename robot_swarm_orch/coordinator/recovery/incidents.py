# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the robots that need recovery, and the questions to ask about each."""

from typing import Optional

from robot_swarm_orch.coordinator.reports import ReportBook
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.keeper import NOBODY
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.recovery import Choices, Incident
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.node_names import describe_node
from robot_swarm_orch.types import Mode, Reason

PICKING = frozenset((State.PICKING, State.PICK_IN_DOUBT))
DELIVERING = frozenset((State.TO_DROP, State.AT_DROP, State.DROPPING, State.DROP_IN_DOUBT))
ACTING = frozenset((State.ACTING, State.ACT_IN_DOUBT))

_TEXTS = {
    recovery.OFFLINE: '{robot} is offline, and blocks {where}.',
    recovery.REMOVED: '{robot} was taken out of the fleet.',
    recovery.AWAITED: '{robot} is expected at {where}, and is not online yet: switch it on.',
    recovery.MISPLACED: '{robot} is at {where}, which is not where the fleet expects it. It '
                        'must stand exactly on a point of the map to go back to work.',
    recovery.POSE_UNCERTAIN: '{robot} is unsure of its position. Drive it manually until it finds '
                             'its position, or switch it off and move it.',
    recovery.IN_DOUBT: '{robot} waits at {where}.',
    recovery.STRAY_LOAD: '{robot} reports a load that belongs to no order, so it gets no orders. '
                         'Take the load off, or let the robot deliver it. If the robot is empty, '
                         'check its load sensor.'}


class Situation:
    """
    What the leader knows of one robot now.

    is_off: it has been silent for so long that it cannot be moving. report: its newest one, None
    unless it is online. order_state: None without an order.
    """

    def __init__(self, robot: str, state: FleetState, reports: ReportBook, site: Site,
                 now_s: float):
        """Look at a robot that the fleet state knows."""
        self.robot, self.state, self.reports, self.site = robot, state, reports, site
        self.record, self.number = state.robots[robot], state.keeper.numbers[robot]
        self.is_enrolled = state.keeper.enrolled[self.number]
        self.has_joined = state.keeper.boots[self.number] != NOBODY
        self.is_off = reports.is_quiet(now_s, self.number)
        self.report = None if self.is_off else reports.any_report_of(self.number)
        self.order = state.live.get(self.record.order_id)
        self.order_state = State(self.order.state) if self.order else None

    @property
    def nodes(self) -> tuple:
        """Return the nodes that are reserved for the robot or blocked by it."""
        keeper, number = self.state.keeper, self.number
        return tuple(sorted({*keeper.owned[number], *keeper.awaited.get(number, ()),
                             *(node for node, by in keeper.blocked.items() if by == number)}))

    @property
    def node(self) -> int:
        """Return the node nearest to where it was last, -1 if it is off the floor."""
        report = self.report or self.has_joined and self.reports.report_of(self.number)
        if report:
            return self.site.node_near(report.pose.x_m, report.pose.y_m)
        return next(filter(self.site.is_point, self.nodes), -1)

    @property
    def load(self) -> str:
        """Return the load of its order if that may be on the robot, else ''."""
        is_touched = self.order_state in PICKING | DELIVERING | saga.SETTING_DOWN
        return self.order.load if is_touched else ''

    @property
    def kind(self) -> str:
        """Return what is wrong, '' if the robot needs no recovery."""
        report = self.report
        if not self.is_enrolled:
            return recovery.REMOVED
        if report is None and self.record.lost:
            return recovery.OFFLINE
        if self.is_off and not self.has_joined:
            return recovery.AWAITED
        if report and report.mode == Mode.LOST:
            return recovery.POSE_UNCERTAIN
        if report and report.safety == Reason.POSE:
            return recovery.MISPLACED
        if self.order_state in saga.IN_DOUBT:
            return recovery.IN_DOUBT
        if report and report.carrying and not report.order_id and not self.order:
            return recovery.STRAY_LOAD
        return ''


def incident_of(now: Situation) -> Optional[Incident]:
    """Return the incident of a robot, None if it needs no recovery."""
    kind = now.kind
    if not kind:
        return None
    is_set_aside = now.report is None and not now.order and (
        not now.nodes or now.robot in now.state.pauses.drained)
    return Incident(now.robot, kind, _text(now), not is_set_aside, now.node, now.record.order_id,
                    now.load, _robot_choices(now), _load_choices(now))


def _text(now: Situation) -> str:
    where, order = describe_node(now.site, now.node), now.record.order_id
    text = _TEXTS[now.kind].format(robot=now.robot, where=where)
    if not now.is_enrolled and now.report:
        text += f' It is online again at {where}, and waits to be brought back.'
    elif not now.is_enrolled and now.nodes:
        text += f' It still blocks {where}.'
    if now.order_state in saga.CARRYING:
        text += f' It has the load {now.load} of order {order}.'
    elif now.load:
        text += f' Check where the load {now.load} of order {order} is.'
    elif now.order_state in ACTING:
        text += f' Check whether it did the action of order {order}.'
    return text


def _robot_choices(now: Situation) -> Choices:
    if now.kind in (recovery.IN_DOUBT, recovery.STRAY_LOAD):
        return ()
    return ((recovery.MOVED, 'At a point on the map, to go back to work from there'),
            (recovery.REMOVED, 'Off the lanes, for example in the workshop'),
            *[(recovery.UNMOVED, 'Still where it stopped')] * bool(now.nodes))


def _load_choices(now: Situation) -> Choices:
    if now.kind == recovery.STRAY_LOAD:
        return (recovery.UNLOAD, 'On the robot, which is to bring it to a place'),
    if now.order_state in ACTING:
        return ((recovery.DONE, 'The action was done'),
                (recovery.NOT_DONE, 'The action was not done'))
    if not now.load:
        return ()
    pick, drop = now.order.place('pick'), now.order.place('drop')
    return (*[(recovery.NOT_PICKED, f'Still at {pick}')] * (now.order_state in PICKING),
            (recovery.MOVED, 'Taken off, and put at a place'),
            (recovery.ON_ROBOT, 'On the robot'),
            *[(recovery.DELIVERED, f'At its destination, {drop}')] * bool(drop),
            (recovery.GONE, 'Damaged or missing'))
