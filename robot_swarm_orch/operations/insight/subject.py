# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that `swarm why` explains, and the arguments that describe it in a cause."""

from dataclasses import dataclass
from typing import Any, Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.operations.insight.cause import Cause, CauseCode
from robot_swarm_orch.operations.insight.cause_table import Part
from robot_swarm_orch.operations.insight.locations import location
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.types import Report, Safety


@dataclass(frozen=True)
class Subject:
    """A robot with a recent report. A row of `Why` may name any property as an argument."""

    picture: Picture
    report: Report

    def cause(self, row: CauseCode, node: int = -1, holder: str = '', **args: Any) -> Cause:
        """Return a cause of this robot; see `CauseCode.of`."""
        own = {name: getattr(self, name) for name in row.needs - {*args, 'holder'}}
        return row.of(self.picture, self.robot, node, holder, **own, **args)

    def lack(self, topic: str) -> str:
        """Return what its diagnostics report about a topic, '' for nothing."""
        return self.picture.lack(self.robot, topic)

    def located(self, node: int) -> str:
        """Return a node by name; of the places of a rack, the one that its order uses."""
        return self.picture.own_place(self.robot, node) or location(self.picture.site, node)

    @property
    def robot(self) -> str:
        return self.report.robot

    @property
    def node(self) -> int:
        """Return the node where it is, -1 if it has reserved none."""
        return self.report.held[0] if self.report.held else -1

    @property
    def is_stopped(self) -> bool:
        return abs(self.report.speed_mps) < STILL_MPS

    @property
    def gait(self) -> str:
        return 'is stopped' if self.is_stopped else 'is driving'

    @property
    def waiting(self) -> str:
        return 'is waiting' if self.is_stopped else 'is slowing down to wait'

    @property
    def safety(self) -> Optional[Safety]:
        """Return the limiter's state if it is about the reason that the report gives."""
        safety = self.picture.safeties.get(self.robot)
        return safety if safety is not None and safety.reason == self.report.safety else None

    @property
    def detail(self) -> Reason:
        """Return what the limiter adds to its reason; empty if that was not received."""
        return SafetyDetail.read(self.safety.detail if self.safety else '')

    @property
    def brackets(self) -> str:
        return self.detail and Part.BRACKETS(why=self.detail)

    @property
    def since(self) -> str:
        """Return for how long the limiter has given its reason, '' if that is unknown."""
        age_s = self.picture.safety_ages_s.get(self.robot)
        return '' if self.safety is None or age_s is None else f' for {max(0.0, age_s):.1f} s'

    @property
    def place(self) -> str:
        return self.located(self.node) if self.report.held else 'its position'

    @property
    def at(self) -> str:
        return Part.AT(place=self.place) if self.report.held else ''

    @property
    def goal(self) -> str:
        goal = self.report.goal
        return self.located(goal) if goal >= 0 else 'the end of its reserved route'

    @property
    def percent(self) -> float:
        return 100.0 * self.report.battery

    @property
    def battery_note(self) -> str:
        return ' (estimated)' if 'battery' in self.report.estimated else ''

    @property
    def speed_note(self) -> str:
        return ' (estimated)' if 'speed' in self.report.estimated else ''
