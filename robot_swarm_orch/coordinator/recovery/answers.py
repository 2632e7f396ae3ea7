# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks that a person's answers fit the questions of an incident."""

from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.recovery import Choices, Incident, PlanRecovery


class NoPlan(Exception):
    """The answers are incomplete, or cannot be acted on now; the text says what to do."""


def check_answers(incident: Incident, asked: PlanRecovery) -> None:
    """Raise NoPlan unless each question has one of its answers."""
    _check_answer('robot', asked.robot_is, asked.robot_at, incident.robot_choices)
    _check_answer('load', asked.load_is, asked.load_at, incident.load_choices)


def _check_answer(subject: str, answer: str, place: str, choices: Choices) -> None:
    possible = [name for name, _ in choices]
    if answer and not possible:
        raise NoPlan(f'Nothing is asked about the {subject} now: leave that answer out.')
    if possible and answer not in possible:
        raise NoPlan(f'Say where the {subject} is: one of {", ".join(possible)}.')
    if answer in recovery.NEEDS_PLACE and not place:
        raise NoPlan(f'Name the place of the {subject}.')
    if place and answer not in recovery.NEEDS_PLACE:
        raise NoPlan(f'That answer about the {subject} takes no place: leave {place} out.')
