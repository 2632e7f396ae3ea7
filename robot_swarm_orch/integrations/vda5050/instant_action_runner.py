# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the instant actions that a vehicle receives, by the rules of `reporting_rules.py`."""

from dataclasses import dataclass
from itertools import islice
from typing import Dict, FrozenSet, List, Optional, Protocol

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.active_order import ActiveOrder
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.error_list import ErrorList
from robot_swarm_orch.integrations.vda5050.json_fields import objects
from robot_swarm_orch.integrations.vda5050.orders import action_of, pose_of
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.reporting_rules import (
    ACTION_RULES, ActionRule, Facts, Progress, Until)
from robot_swarm_orch.integrations.vda5050.state import ENDED
from robot_swarm_orch.integrations.vda5050.state_messages import instant_action_types
from robot_swarm_orch.integrations.vda5050.state_publisher import StatePublisher
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.documents import Document

# The state lists no more than this; the oldest that has ended goes first.
_LISTED_MAX = 200
_RUNNING = Progress('RUNNING')


class Robot(Protocol):
    """What instant actions act on; `robot.VdaRobot` explains the members."""

    address: Address
    also_instant: FrozenSet[str]
    errand: ActiveOrder
    error_list: ErrorList
    publisher: StatePublisher
    paused: bool
    now_s: float

    @property
    def is_held(self) -> bool:
        """Return whether no action may start."""

    @property
    def is_driving(self) -> bool:
        """Return whether the base is known to move."""

    def facts(self) -> Facts:
        """Return what decides whether an action has finished."""

    def is_at(self, pose: Pose) -> bool:
        """Return whether the robot is localized at a pose."""

    def cancel(self, order_id: object = None) -> Progress:
        """Begin `cancelOrder`."""

    def put(self, where: Document) -> bool:
        """Begin `initPosition`."""

    def start_charging(self) -> bool:
        """Begin `startCharging`."""

    def stop_charging(self) -> None:
        """Begin `stopCharging`."""


@dataclass
class _Open:
    """An action that has not ended; state: its entry in the state message."""

    action: Action
    rule: ActionRule
    state: Document
    started_s: float = 0.0
    pose: Optional[Pose] = None  # that it sets


class InstantActionRunner:
    """The instant actions of one vehicle. `states` has their entries, by id."""

    def __init__(self, robot: Robot):
        """Start with none."""
        self.states: Dict[str, Document] = {}
        self._robot, self._words = robot, robot.address.dialect
        self._open: List[_Open] = []

    def receive(self, message: Document) -> None:
        """Accept the actions of a message; WireError, after the others, if one is malformed."""
        # Drafts of 2.0, and master controls that follow them, have another name for the list.
        is_draft = message.get('actions') is None and 'instantActions' in message
        malformed = None
        for entry in objects(message, 'instantActions' if is_draft else 'actions'):
            try:
                action = action_of(entry)
            except WireError as error:  # a `startPause` behind it must still take effect
                malformed = error
                continue
            if not self._is_duplicate(action):
                self.accept(action)
        if malformed is not None:
            raise malformed

    def _is_duplicate(self, action: Action) -> bool:
        known = self.states.get(action.action_id)
        if known is None or known['actionType'] != action.kind:
            return False
        rule = ACTION_RULES.get(action.kind)
        return known['actionStatus'] not in ENDED or rule is None or not rule.is_repeatable

    def accept(self, action: Action) -> None:
        """List an action, and start it if it need not wait."""
        robot = self._robot
        if action.kind not in (*instant_action_types(robot.address), *robot.also_instant):
            self.reject(action, f'{action.kind} is not supported as an instant action')
            return
        robot.error_list.clear(Until.INSTANT_ACTION)
        for earlier in tuple(self._open):
            if earlier.rule.counter_action == action.kind:
                self._set(earlier, Progress('FAILED', f'overridden by a later {action.kind}'))
        self._follow(self._add(action))

    def reject(self, action: Action, reason: str) -> None:
        """List an action as FAILED, with the error for one that cannot be run."""
        self._set(self._add(action), Progress('FAILED', reason))
        self._robot.error_list.report('INVALID_INSTANT_ACTION', reason,
                                      {'actionId': action.action_id})

    def update(self) -> None:
        """Start and end the actions whose conditions now hold."""
        for one in tuple(self._open):
            self._follow(one)

    def has_unfinished(self, kind: str) -> bool:
        """Return whether an action of a type is WAITING or RUNNING."""
        return bool(self._open) and any(one.action.kind == kind for one in self._open)

    def drop_ended(self, count: Optional[int] = None) -> None:
        """Remove the oldest actions that have ended; by default all."""
        ended = (key for key, state in self.states.items() if state['actionStatus'] in ENDED)
        for key in list(islice(ended, count and max(0, count))):
            del self.states[key]

    def _add(self, action: Action) -> _Open:
        state = self.states[action.action_id] = {
            'actionId': action.action_id, 'actionType': action.kind, 'actionStatus': 'WAITING'}
        self.drop_ended(len(self.states) - _LISTED_MAX)
        self._open.append(_Open(action, ACTION_RULES.get(action.kind, ActionRule()), state))
        return self._open[-1]

    def _set(self, one: _Open, progress: Progress) -> None:
        one.state['actionStatus'] = progress.status
        if progress.result:
            one.state[self._words['result']] = progress.result
        if progress.status in ENDED:
            self._open = [other for other in self._open if other is not one]
        self._robot.error_list.follow_action(one.state, one.rule, progress, 'instantActions')

    def _follow(self, one: _Open) -> None:
        robot = self._robot
        if one.state['actionStatus'] == 'WAITING':
            if one.rule.waits_while_held and robot.is_held:
                return
            one.started_s = robot.now_s
            self._set(one, self._start(one))
        if one.state['actionStatus'] != 'RUNNING':
            return
        is_at_pose = one.pose is not None and robot.is_at(one.pose)
        if one.rule.is_finished(robot.facts()._replace(is_at_given_pose=is_at_pose)):
            self._set(one, Progress('FINISHED'))
            if is_at_pose:
                robot.errand.last_node = str(dict(one.action.parameters).get('lastNodeId') or '')
        elif robot.now_s - one.started_s >= one.rule.timeout_s:
            self._set(one, _fault(f'it had no effect within {one.rule.timeout_s:g} s'))

    def _start(self, one: _Open) -> Progress:
        """Begin what an action asks for; return its status."""
        robot, kind = self._robot, one.action.kind
        if kind == 'cancelOrder':
            return robot.cancel(dict(one.action.parameters).get('orderId'))
        if kind == self._words['init_position']:
            return self._start_position(one)
        if kind == 'startCharging':
            return _RUNNING if robot.start_charging() else _fault('the robot cannot charge now')
        if kind in ('startPause', 'stopPause'):
            robot.paused = kind == 'startPause'
        elif kind == 'stopCharging':
            robot.stop_charging()
        elif kind == 'stateRequest':
            robot.publisher.is_state_requested = True
        elif kind == 'factsheetRequest':
            robot.publisher.is_factsheet_requested = True
        elif kind == 'clearInstantActions':
            self.drop_ended()
        return _RUNNING

    def _start_position(self, one: _Open) -> Progress:
        parameters: Document = dict(one.action.parameters)
        try:
            one.pose = pose_of(parameters)
        except WireError as error:
            return _fault(str(error))
        if self._robot.is_driving:
            return _fault('the robot is driving')
        return _RUNNING if self._robot.put(parameters) else _fault('the robot cannot be there')


def _fault(reason: str) -> Progress:
    return Progress('FAILED', reason, is_fault=True)
