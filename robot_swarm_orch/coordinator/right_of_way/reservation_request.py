# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot's pending request for nodes, as stored by the leader's traffic control."""

from dataclasses import replace
from math import inf
from typing import Any, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.types import Nodes, Report

_TURNED_RAD = 0.1
"""A robot whose heading has changed by this much is turning; less may be noise [rad]."""


class Obstacle(NamedTuple):
    """
    What keeps a robot from a node that it needs next: one word for each rule of the policy.

    kind: `held` by `holder`, `blocked` by its body, or `promised` to it; `shut` by people, or the
    street to it; in an `area` that is full; `barred` to robots of its kind; `paused`, the robot or
    an area; to be entered later by a `plan`; a `junction`, where nobody may wait, and the robot
    wants nothing behind it; free, but to give it would close a `ring`; in a single lane that the
    `oncoming` holder has to leave first; scheduled for the holder's `turn` before this robot's, or
    not scheduled for it at all; or in the doorway of a `device` that is not open.
    """

    node: int
    kind: str
    holder: Optional[int] = None


class ReservationRequest:
    """
    What a robot wants, from its newest report.

    front, since_s: its next node, and since when. count: how many of the wanted nodes it has been
    given. end: the node where its base ends, those included; ahead_m: the way to there. unit,
    next_unit: the unit that it needs next, as from `Units.unit` and as nodes, () if none.
    obstacle: what kept it from more when that was decided last (Obstacle), None if nothing did.
    moved_s: when it was last seen to move. goal, goal_s: where it goes, and since when. aim: where
    it goes now, by its own goal or as it was told to. told: what end and unit follow from, None if
    they have to be found anew (`next_units.py`). awaits: (from, to) of the streets up to `end`
    that lead to a node whose heir it is. active_s: when it was last seen to drive or turn.
    is_at_work: whether it works at a place or is about to, so that it is not to be moved;
    worked_s: when that was last so.
    is_immobile: whether it cannot drive. cut_off: the obstruction that leaves no route to its
    goal; meanwhile `goal` is -1, as of an idle robot (`obstructions.py`).
    beside, wanted_beside: its nodes for passing, which `report` leaves out, and those it lacks.
    """

    __slots__ = ('number', 'report', 'heard_s', 'priority', 'front', 'since_s', 'count', 'end',
                 'ahead_m', 'unit', 'next_unit', 'obstacle', 'moved_s', 'goal', 'goal_s', 'aim',
                 'told', 'awaits', 'active_s', 'is_at_work', 'is_immobile', 'cut_off', '_yaw_rad',
                 'worked_s', 'lift_exit', 'beside', 'wanted_beside')

    def __init__(self, number: int):
        """Know nothing yet but whose it is."""
        self.number = number
        self.report: Any = None
        self.heard_s = self.since_s = self.ahead_m = self.moved_s = self.goal_s = 0.0
        self.active_s = self._yaw_rad = 0.0
        self.worked_s = -inf
        self.priority = self.count = 0
        self.front = self.end = self.goal = self.aim = -1
        self.is_at_work = self.is_immobile = False
        self.cut_off: Optional[Obstacle] = None
        self.unit: Any = None
        self.told: Optional[Tuple[Nodes, Nodes, int, int, int]] = None
        self.obstacle: Optional[Obstacle] = None
        self.next_unit: Nodes = ()
        self.lift_exit: Nodes = ()  # promised, and part of its base (`lift_exits.py`)
        self.beside: Nodes = ()
        self.wanted_beside: Nodes = ()
        self.awaits: Tuple[Tuple[int, int], ...] = ()

    @property
    def needs(self) -> Nodes:
        """Return the nodes that the robot has to be granted next, () if it wants none."""
        return () if self.stays else self.next_unit or self.report.wanted[:1]

    @property
    def stays(self) -> bool:
        """Return whether the robot will not drive on, whatever it wants."""
        return self.is_immobile or self.cut_off is not None and self.aim == self.report.goal

    def set_cut_off(self, now_s: float, obstacle: Optional[Obstacle]) -> None:
        """Note what cuts the robot off from its goal; None if nothing does."""
        self.cut_off, goal = obstacle, -1 if obstacle else self.report.goal
        if goal != self.goal:
            self.goal, self.goal_s = goal, now_s

    @property
    def waits_at(self) -> str:
        """Return the kind of the robot's obstacle, '' if it has none."""
        return '' if self.obstacle is None else self.obstacle.kind

    def hear(self, now_s: float, report: Report, priority: int, awaits_work: bool = False) -> None:
        """Note the newest report of the robot's present incarnation."""
        if report.passing_nodes or self.beside:
            report = self._without_passing_nodes(report)
        self.report, self.heard_s, self.priority = report, now_s, priority
        self.is_at_work = report.goal < 0 and (awaits_work or bool(report.order_id))
        if self.is_at_work:
            self.worked_s = now_s
        if abs(report.speed_mps) >= STILL_MPS:
            self.moved_s = self.active_s = now_s
            self._yaw_rad = report.pose.yaw_rad
        elif abs(wrap_rad(report.pose.yaw_rad - self._yaw_rad)) > _TURNED_RAD:
            self.active_s, self._yaw_rad = now_s, report.pose.yaw_rad
        self.set_cut_off(now_s, self.cut_off)
        front = report.wanted[0] if report.wanted else -1
        if front != self.front:
            self.front, self.since_s = front, now_s

    def _without_passing_nodes(self, report: Report) -> Report:
        """Note the nodes beside the route, and return the report of the route alone."""
        self.beside = beside = tuple(node for node in (*report.held, *report.wanted)
                                     if node in report.passing_nodes)
        self.wanted_beside = tuple(node for node in report.wanted if node in beside)
        self.told = None
        return replace(report, held=tuple(node for node in report.held if node not in beside),
                       wanted=tuple(node for node in report.wanted if node not in beside))
