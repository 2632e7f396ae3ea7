# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Load actions of a vehicle: each is sent as an order with one node and one action.

What became of it is the vehicle's word. Where that is FAILED and the measured load says otherwise,
the load counts, as it does after a crash of the robot's mind (`edge/task_runner.py`).
"""

from hashlib import blake2b
from math import nan
from typing import Mapping, Optional

from robot_swarm_orch.domain.action_parameters import TEXT_MAX
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.state import ActionState, ASIDE, ENDED, State
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, LoadStatus, UNDOCK

_FULL = 0.995
_NO_WORK = ASIDE | {'stopCharging'}  # what concerns no load and no place
_NO_UNDOCK = 'its factsheet lacks the action undock: add that, or set distance_m to 0'


class LoadActions:
    """One load action at a time."""

    def __init__(self, options: VehicleOptions):
        """Start with none known."""
        self._options = options
        self._request: Optional[LoadRequest] = None
        self._action: Optional[Action] = None
        self._status, self._reason = LoadStatus.IDLE, ''
        self._state: Optional[State] = None
        self._carrying: Optional[bool] = None  # by what it has done, if it does not measure
        self._carried: Optional[bool] = None  # before the action, as measured
        self._has_charged = self._is_charge_begun = False
        self.is_cancelled = False    # the running action is to stop
        self.must_stop_charging = False  # a charge is over, and the vehicle still charges
        self.waits = False           # an action is to be told to the vehicle

    @property
    def is_running(self) -> bool:
        """Return whether an action is under way."""
        return self._status == LoadStatus.RUNNING

    @property
    def is_charging(self) -> bool:
        """Return whether the running action is to charge."""
        return (self.is_running and self._request is not None
                and self._request.action == LoadAction.CHARGE)

    def has_left_dock(self, place: str) -> bool:
        """Return whether the newest action is undocking at a place, or docking that failed."""
        request = self._request
        return request is not None and request.place == place and (
            request.action_name == UNDOCK
            or request.action == LoadAction.DOCK and self._status != LoadStatus.DONE)

    @property
    def action_id(self) -> str:
        """Return the id by which the vehicle knows the newest action, '' if there is none."""
        return '' if self._action is None else self._action.action_id

    @property
    def is_missing(self) -> bool:
        """Return whether an action was sent and has not ended, but the state does not list it."""
        return (self.is_running and not self.waits and not self._is_charge_begun
                and self._state is not None and self.action_id not in self._state.actions)

    def forget(self) -> None:
        """Give up an action that the vehicle has lost; the agent settles it by the load."""
        self._request = self._action = None
        self._end(LoadStatus.IDLE)

    def request(self, request: LoadRequest, sheet: Factsheet, must_undock: bool = False) -> None:
        """
        Start an action unless it is known, or stop the one that runs.

        must_undock: the action docks or undocks at a place where that moves the vehicle.
        """
        if request.action == LoadAction.CANCEL:
            self.cancel(request.action_id)
            return
        if self.is_running or self._is_known(request.action_id):
            return
        kind = request.action_name or self._options.action(request.action)
        self._request, self._reason = request, ''
        self._action = Action(kind, _told_id(request.action_id, sheet), self._parameters(request))
        self._has_charged = self._is_charge_begun = self.is_cancelled = False
        self._carried = self._state.carrying if self._state is not None else None
        if must_undock and sheet.actions is not None and UNDOCK not in sheet.actions:
            self._status, self._reason = LoadStatus.FAILED, _NO_UNDOCK
        elif sheet.actions is None or kind in sheet.actions:
            self._status, self.waits = LoadStatus.RUNNING, True
        elif kind == UNDOCK:  # not in the standard: enough for a vehicle that docks on its node
            self._status = LoadStatus.DONE
        else:
            self._status, self._reason = LoadStatus.FAILED, f'has no action {kind}'

    def _is_known(self, action_id: str) -> bool:
        return (self._request is not None and self._request.action_id == action_id
                or self._state is not None and action_id in self._state.actions)

    def _parameters(self, request: LoadRequest) -> tuple:
        """Return what the vehicle needs to know of an action."""
        if request.action == LoadAction.DOCK:
            return (('stationName', dict(request.parameters).get('dock_id', request.place)),)
        if request.action not in (LoadAction.PICK, LoadAction.DROP):
            return request.parameters
        told = {**dict(pair.split('=', 1) for pair in self._options.parameters),
                **dict(request.parameters)}
        if request.place:
            told.setdefault('stationName', request.place)
        return tuple(told.items())

    def cancel(self, action_id: str) -> None:
        """Ask for an end of the running action."""
        if not self.is_running or self._request is None or self._request.action_id != action_id:
            return
        if self.waits:
            self._end(LoadStatus.CANCELLED, 'cancelled')
        else:
            self.is_cancelled = True

    def take(self) -> Action:
        """Return the action that waits; from now on the vehicle may have started it."""
        assert self._action is not None, 'no action waits'
        self.waits = False
        return self._action

    def refuse(self, reason: str) -> None:
        """Note that the vehicle did not take the order with the action."""
        if self.is_running and not self.waits:
            self._end(LoadStatus.FAILED, reason[:80])

    def hear(self, state: State) -> None:
        """Take in what a state says of the running action."""
        self._state = state
        self.must_stop_charging = self.must_stop_charging and state.charging
        if not self.is_running or self.waits or self._action is None or self._request is None:
            return
        told = state.actions.get(self._action.action_id)
        if self._is_charge_begun or (
                self.is_charging and told is not None and told.status == 'FINISHED'):
            self._charge(state)
        elif told is None or told.status not in ENDED:
            return
        elif told.status == 'FINISHED' or self._has_happened(state):
            self._end(LoadStatus.DONE, told.result[:TEXT_MAX])
        elif self.is_cancelled:
            self._end(LoadStatus.CANCELLED, 'cancelled')
        else:
            self._end(LoadStatus.FAILED, told.result[:80] or 'device_failed')

    def _charge(self, state: State) -> None:
        """Follow a charge, which goes on after its action has ended."""
        self._has_charged = self._has_charged or state.charging
        self._is_charge_begun = True
        if state.battery >= _FULL or (
                self._has_charged or self.is_cancelled) and not state.charging:
            self.must_stop_charging = state.charging
            self._end(LoadStatus.CANCELLED if self.is_cancelled else LoadStatus.DONE)

    def _has_happened(self, state: State) -> bool:
        """Return whether the measured load says that a failed pick or drop took place."""
        assert self._request is not None
        changes = {LoadAction.PICK: (False, True), LoadAction.DROP: (True, False)}
        return changes.get(self._request.action) == (self._carried, state.carrying)

    def _end(self, status: LoadStatus, reason: str = '') -> None:
        self._status, self._reason, self.waits, self.is_cancelled = status, reason, False, False
        if status == LoadStatus.DONE and self._request is not None:
            self._carrying = {LoadAction.PICK: True, LoadAction.DROP: False}.get(
                self._request.action, self._carrying)

    @property
    def is_empty(self) -> bool:
        """Return whether the vehicle is known to carry nothing."""
        measured = None if self._state is None else self._state.carrying
        return (self._carrying if measured is None else measured) is False

    def reading(self) -> Optional[LoadReading]:
        """Return the newest state, None before the vehicle has spoken."""
        state = self._state
        if state is None:
            return None
        action_id, status, reason = '', LoadStatus.IDLE, ''
        if self._request is not None:
            action_id, status, reason = self._request.action_id, self._status, self._reason
        else:
            action_id, status = _newest(state.actions)
        if state.carrying is None:
            return LoadReading(action_id, status, bool(self._carrying), nan, '', reason)
        return LoadReading(action_id, status, state.carrying, state.mass_kg, state.load_id, reason)


def _newest(actions: Mapping[str, ActionState]) -> tuple:
    """Return (id, status) of the load action that a vehicle was told before this process."""
    for action_id, told in reversed(list(actions.items())):
        if told.kind not in _NO_WORK:
            status = {'FINISHED': LoadStatus.DONE, 'FAILED': LoadStatus.FAILED}
            return action_id, status.get(told.status, LoadStatus.RUNNING)
    return '', LoadStatus.IDLE


def _told_id(action_id: str, sheet: Factsheet) -> str:
    """Return the id by which the vehicle knows an action: always the same for the same one."""
    if not sheet.has_numerical_ids and len(action_id) <= sheet.id_length:
        return action_id
    digest = blake2b(action_id.encode(), digest_size=8).digest()
    return str(int.from_bytes(digest, 'big'))[-int(min(sheet.id_length, 18)):]
