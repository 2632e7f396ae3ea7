# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot's pending request for nodes, as stored by the leader's traffic control."""

from dataclasses import dataclass, replace
from math import inf
from typing import Any, NamedTuple, Optional, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.types import Nodes, Report

_TURNED_RAD = 0.1
"""A robot whose heading has changed by this much is turning; less may be noise [rad]."""

_FRESH_S = 1.0
"""A report is fresh for this long [s]."""


class Obstacle(NamedTuple):
    """
    What keeps a robot from a node that it needs next: one word for each check of a grant.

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


@dataclass(eq=False, slots=True)
class ReservationRequest:
    """What a robot wants, from its newest report; a node of -1 means none."""

    number: int
    report: Any = None  # without the nodes `beside`
    heard_s: float = 0.0
    priority: int = 0
    front: int = -1  # the first node that it wants
    since_s: float = 0.0  # since when it wants that
    goal: int = -1  # none while it is `cut_off`, so that it makes way like an idle robot
    goal_s: float = 0.0  # since when it has that goal
    moved_s: float = 0.0  # when it last drove
    active_s: float = 0.0  # when it last drove or turned
    _yaw_rad: float = 0.0  # its heading then
    is_at_work: bool = False  # at a place, or about to be, so that it is not to be moved
    worked_s: float = -inf  # when that was last so
    beside: Nodes = ()  # the nodes beside its route, for passing
    wanted_beside: Nodes = ()  # those of them that it lacks

    # Its base, and the unit that follows (`next_units.py`).
    aim: int = -1  # where it is to stop next
    count: int = 0  # how many of the wanted nodes are part of the base
    end: int = -1
    ahead_m: float = 0.0  # the distance to `end`
    awaits: Tuple[Tuple[int, int], ...] = ()  # the base's lanes to nodes whose next holder it is
    lift_exit: Nodes = ()  # promised, and part of the base (`lift_exits.py`)
    unit: Any = None  # a Unit, or None
    next_unit: Nodes = ()  # the nodes of `unit`
    told: Optional[Tuple[object, ...]] = None  # the inputs of these; None: stale
    settled_seq: int = -1  # the newest report that was found to need nothing

    obstacle: Optional[Obstacle] = None  # why the last decision granted no more
    is_immobile: bool = False  # it cannot drive (`obstructions.py`)
    cut_off: Optional[Obstacle] = None  # the obstruction that leaves no route to its goal

    @property
    def needs(self) -> Nodes:
        """Return the nodes that the robot has to be granted next, () if it wants none."""
        return () if self.stays else self.next_unit or self.report.wanted[:1]

    @property
    def stays(self) -> bool:
        """Return whether the robot will not drive on, whatever it wants."""
        return self.is_immobile or self.cut_off is not None and self.aim == self.report.goal

    @property
    def returns_to_node(self) -> bool:
        """Return whether the next unit is no lane ahead, but gets the robot back onto a node."""
        return self.unit is not None and not self.unit.length_m

    def is_fresh(self, now_s: float) -> bool:
        """Return whether the robot has reported recently."""
        return now_s - self.heard_s < _FRESH_S

    def set_cut_off(self, now_s: float, obstacle: Optional[Obstacle]) -> None:
        """Note what cuts the robot off from its goal; None if nothing does."""
        self.cut_off, goal = obstacle, -1 if obstacle else self.report.goal
        if goal != self.goal:
            self.goal, self.goal_s = goal, now_s

    @property
    def waits_at(self) -> str:
        """Return the kind of the robot's obstacle, '' if it has none."""
        return '' if self.obstacle is None else self.obstacle.kind

    def receive(self, now_s: float, report: Report, priority: int, awaits_work: bool) -> None:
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
        if self.end < 0 and len(report.held) == 1:
            self.end, = report.held  # so that the first allocation finds a schedule in force

    def _without_passing_nodes(self, report: Report) -> Report:
        """Note the nodes beside the route, and return the report of the route alone."""
        self.beside = beside = tuple(node for node in (*report.held, *report.wanted)
                                     if node in report.passing_nodes)
        self.wanted_beside = tuple(node for node in report.wanted if node in beside)
        self.told = None
        return replace(report, held=tuple(node for node in report.held if node not in beside),
                       wanted=tuple(node for node in report.wanted if node not in beside))
