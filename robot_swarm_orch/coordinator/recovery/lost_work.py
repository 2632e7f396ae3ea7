# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Collects what robots did between a backup and its restore, and lets an operator settle it.

The rules are in `state/lost_period.py`. The stock does not know of that work, so its incident is a
stock difference, one for each robot.
"""

from typing import Dict, List, Tuple

from robot_swarm_orch.coordinator.recovery.answers import check_answers
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.recovery import Incident, PlanRecovery
from robot_swarm_orch.domain.restore_points import restore_point
from robot_swarm_orch.domain.work_history import describe, Step, steps_in
from robot_swarm_orch.types import Ack
from robot_swarm_orch.util.wording import counted, first_few

_AT_ONCE = 100  # events in one entry
_NAMED_MAX = 8
_ID_MAX = 64


class LostWork:
    """The reports that one leader has received and not proposed yet."""

    def __init__(self, state: FleetState):
        """Begin with none."""
        self._state = state
        self._received: Dict[Tuple[str, str], Step] = {}

    def receive(self, ack: Ack) -> None:
        """Take in an acknowledgment, which may be a page of a robot's history."""
        if self._state.lost_period is not None:
            self._received.update(((ack.robot, step.order_id), step) for step in steps_in(ack)
                                  if self._is_news(ack.robot, step))

    def _is_news(self, robot: str, step: Step) -> bool:
        state, period = self._state, self._state.lost_period
        if period is None or period.step_of(robot, step.order_id) == (step.kind, step.outcome):
            return False
        order = state.order(step.order_id)
        if order is not None:  # else it had ended before the backup
            return bool(order.index >= restore_point(state.index))
        is_forgotten = (step.group_id == period.group_id
                        and step.seq <= period.command_seqs.get(robot, 0))
        return not is_forgotten

    def due(self) -> List[events.LostWorkReported]:
        """Return the events to propose now."""
        due: List[events.LostWorkReported] = []
        while self._received and len(due) < _AT_ONCE:
            robot, order_id = key = next(iter(self._received))
            step = self._received.pop(key)
            if self._is_news(robot, step):
                due.append(events.LostWorkReported(robot, order_id, step.kind, step.outcome))
        return due


def work_incidents(state: FleetState) -> Dict[str, str]:
    """Return the robots with work to be checked, by the ids of their incidents."""
    robots = sorted(state.lost_period.unchecked) if state.lost_period else ()
    return {f'lost_work_{robot}'[:_ID_MAX].rstrip('_'): robot for robot in robots}


def work_incident(key: str, robot: str, state: FleetState) -> Incident:
    """Return the incident of a robot's unchecked work."""
    steps = _steps(robot, state)
    text = (f'{key}: The restored backup lacks the work of {robot} on '
            f'{counted(len(steps), "order")}: {first_few(steps, _NAMED_MAX)}. Correct the stock, '
            'and tell the systems that sent these orders.')
    return Incident(key, recovery.STOCK_DIFFERENCE, text, True, -1, '', '', (),
                    ((recovery.DONE, 'The stock and the orders are checked'),))


def _steps(robot: str, state: FleetState) -> List[str]:
    period = state.lost_period
    if period is None:
        return []
    return [f'{order_id} ({describe(*period.step_of(robot, order_id))})'
            for order_id in sorted(period.unchecked[robot])]


class WorkPlan:
    """The event that settles a robot's work, as a `StockPlan` has it."""

    def __init__(self, incident: Incident, asked: PlanRecovery, robot: str, state: FleetState):
        """Make the plan; raise NoPlan."""
        check_answers(incident, asked)
        self.commands: List[object] = [events.LostWorkChecked(robot)]
        self.steps = ['recover']  # clients do not confirm a plan without steps
        self.effects = [f'Order {step} is recorded as checked.' for step in _steps(robot, state)]
        self.warnings = ['This changes neither the stock nor any order.']
