# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The values of guided recovery: an incident, a person's answers, and the plan that follows."""

from dataclasses import asdict, dataclass
from typing import Tuple

from robot_swarm_orch.domain.operator_commands import Recovery

STOCK_DIFFERENCE = 'stock_difference'
ROBOT_KINDS = OFFLINE, REMOVED, AWAITED, MISPLACED, POSE_UNCERTAIN, IN_DOUBT, STRAY_LOAD = (
    'offline', 'removed', 'awaited', 'misplaced', 'pose_uncertain', 'in_doubt', 'stray_load')
KINDS = (*ROBOT_KINDS, STOCK_DIFFERENCE)

MOVED, UNMOVED = 'moved', 'unmoved'
ROBOT_ANSWERS = MOVED, REMOVED, UNMOVED

ON_ROBOT, NOT_PICKED, DELIVERED, GONE, UNLOAD = (
    'on_robot', 'not_picked', 'delivered', 'gone', 'unload')
DONE, NOT_DONE = 'done', 'not_done'  # of a custom action, or whether a robot was right
LOAD_ANSWERS = MOVED, ON_ROBOT, NOT_PICKED, DELIVERED, GONE, UNLOAD, DONE, NOT_DONE

NEEDS_PLACE = MOVED, UNLOAD

Choices = Tuple[Tuple[str, str], ...]
"""The possible answers to a question, each with its label."""


@dataclass(frozen=True)
class Incident:
    """A robot or stock difference that needs a person; `Incident.msg` explains the fields."""

    robot: str
    kind: str
    text: str
    needs_person: bool
    node: int
    order_id: str
    load_id: str
    robot_choices: Choices
    load_choices: Choices


@dataclass(frozen=True)
class PlanRecovery:
    """A question: what follows from these answers. Without a robot: which incidents there are."""

    robot: str = ''
    robot_is: str = ''
    robot_at: str = ''
    load_is: str = ''
    load_at: str = ''

    def confirmed(self, confirmation: str, operator_id: str) -> Recovery:
        """Return the command that carries out the plan with this confirmation."""
        return Recovery(**asdict(self), confirmation=confirmation, operator_id=operator_id)


@dataclass(frozen=True)
class RecoveryPlan:
    """The answer; `PlanRecovery.srv` explains the fields."""

    incidents: Tuple[Incident, ...] = ()
    steps: Tuple[str, ...] = ()
    effects: Tuple[str, ...] = ()
    warnings: Tuple[str, ...] = ()
    problem: str = ''
    confirmation: str = ''
