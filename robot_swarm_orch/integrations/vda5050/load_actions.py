# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Load actions of a vehicle: each is sent as an order with one node and one action.

The vehicle's state says what became of it. Where that is FAILED and the measured load says
otherwise, the load counts, as it does after a crash of the agent (`edge/task_runner.py`).
After a restart, the agent's journal names the action that may be running (`resume`).
"""

from dataclasses import dataclass
from math import inf, nan
from typing import FrozenSet, Optional, Tuple

from robot_swarm_orch.domain.action_parameters import TEXT_MAX
from robot_swarm_orch.domain.load_reports import EXPECTED_LOAD
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.identifiers import listed_id, load_action_id
from robot_swarm_orch.integrations.vda5050.load_parameters import LoadParameters
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.outcomes import errors_about, finding_of
from robot_swarm_orch.integrations.vda5050.released_base import Action, SURE_S
from robot_swarm_orch.integrations.vda5050.state import ActionState, State
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, LoadStatus, UNDOCK

UNPLUG_S = 10.0
"""`stopCharging` is awaited this long at most: some vehicles stop only by leaving [s]."""

_FULL = 0.995
_PLUG_S = 60.0  # a charge that has not begun by then has failed
_GOOD = 0.8      # the standard's reading for a vehicle that tells only good from bad
_START_S = 25.0  # such a vehicle is full if it has not begun to charge by then
_REASON_MAX = 80
_ATTEMPTS = 5   # of an action whose orders are rejected
_NO_UNDOCK = 'its factsheet lacks the action undock: add that, or set distance_m to 0'
_CARRIES_AFTER = {LoadAction.PICK: True, LoadAction.DROP: False}


@dataclass
class _Job:
    """One requested action, and how far it is."""

    request: LoadRequest
    told_id: str                    # by which the vehicle knows it
    status: LoadStatus = LoadStatus.RUNNING
    reason: str = ''
    is_resumed: bool = False        # an earlier process may have sent it
    waits: bool = False             # it has yet to be sent
    attempts: int = 0
    was_listed: bool = False
    has_begun: bool = False         # a state has listed it as other than WAITING
    carried: Optional[bool] = None  # before the action, as measured
    earlier_errors: FrozenSet[Tuple[str, str]] = frozenset()
    finding: str = ''               # what the vehicle has found at the place
    is_stuck: bool = False          # it has failed, but the vehicle waits for an intervention
    failed_s: float = inf
    cancelled_s: float = inf
    is_orderless: bool = False      # a charge that begins by an instant action, or on contact
    plugged_s: float = inf          # when the action of a charge ended
    has_charged: bool = False
    level: float = 0.0              # the highest state of charge so far
    risen_s: float = inf            # when that was first reported

    def note_status(self, status: str, state: State) -> None:
        """Follow the load until the action begins: a change before that is a person's doing."""
        self.has_begun = self.has_begun or status != 'WAITING'
        if not (self.has_begun or self.is_resumed):
            self.carried = state.carrying

    def has_changed_load(self, state: State) -> bool:
        """Return whether the measured load has changed as this pick or drop would change it."""
        return self.carried is not None and (
            _CARRIES_AFTER.get(self.request.action) == state.carrying == (not self.carried))


class LoadActions:
    """One load action at a time."""

    def __init__(self, options: VehicleOptions, version: str = '3.0'):
        """Start with none known; version: of the standard."""
        self.parameters = LoadParameters(options, version)
        self.must_stop_charging = False  # a charge is over, and the vehicle still charges
        self._options = options
        self._job: Optional[_Job] = None
        self._state: Optional[State] = None
        self._sheet = Factsheet()
        self._now_s = 0.0
        self._is_battery_estimated = False
        self._carrying: Optional[bool] = None  # by what it has done, if it does not measure

    @property
    def _running(self) -> Optional[_Job]:
        job = self._job
        return job if job is not None and job.status == LoadStatus.RUNNING else None

    @property
    def is_running(self) -> bool:
        """Return whether an action is under way."""
        return self._running is not None

    @property
    def waits(self) -> bool:
        """Return whether an action is to be sent to the vehicle."""
        job = self._running
        return job is not None and job.waits

    @property
    def is_cancelled(self) -> bool:
        """Return whether the running action is to stop."""
        job = self._running
        return job is not None and (job.cancelled_s < inf or job.is_stuck)

    @property
    def is_charging(self) -> bool:
        """Return whether the running action is to charge."""
        job = self._running
        return job is not None and job.request.action == LoadAction.CHARGE

    @property
    def needs_instant_charge(self) -> bool:
        """Return whether a charge that no order can begin has yet to begin."""
        job = self._running
        return job is not None and job.is_orderless and not (job.has_charged or self.is_cancelled)

    @property
    def action_id(self) -> str:
        """Return the id by which the vehicle knows the newest action, '' if there is none."""
        return '' if self._job is None else self._job.told_id

    @property
    def is_missing(self) -> bool:
        """Return whether an action was sent and has not ended, but the state does not list it."""
        job, state = self._running, self._state
        return (job is not None and state is not None and not job.waits
                and job.plugged_s == job.failed_s == inf and job.told_id not in state.actions)

    @property
    def awaits_state(self) -> bool:
        """Return whether only another state can end the action, though nothing may change."""
        job = self._running
        return job is not None and (self.is_missing or self.is_cancelled or job.failed_s < inf)

    def shows_effect(self, state: State) -> bool:
        """Return whether the measured load says that the action which was sent has been done."""
        job = self._running
        return job is not None and not job.waits and job.has_changed_load(state)

    def has_left_dock(self, place: str) -> bool:
        """Return whether the newest action is undocking at a place, or docking that failed."""
        job = self._job
        return job is not None and job.request.place == place and (
            job.request.action_name == UNDOCK
            or job.request.action == LoadAction.DOCK and job.status != LoadStatus.DONE)

    # What the agent asks for

    def resume(self, action_id: str, action: LoadAction) -> None:
        """Follow an action that an earlier process may have sent. It is never sent again."""
        self._job = _Job(LoadRequest(action_id, action), action_id, is_resumed=True)
        if action in _CARRIES_AFTER:
            self._carrying = self._job.carried = not _CARRIES_AFTER[action]

    def request(self, request: LoadRequest, must_undock: bool = False) -> None:
        """
        Start an action unless it is known, or stop the one that runs.

        must_undock: the action docks or undocks at a place where that moves the vehicle.
        """
        before, state = self._job, self._state
        if request.action == LoadAction.CANCEL:
            self.cancel(request.action_id)
        elif before is None and state is not None and listed_id(request.action_id, state.actions):
            self.resume(request.action_id, request.action)  # the agent has lost its journal
            self.hear(state)
        elif before is None or not (self.is_running
                                    or before.request.action_id == request.action_id):
            self._job = _Job(request, load_action_id(request.action_id, self._sheet))
            if request.action == LoadAction.DROP and self._carrying is None:
                self._carrying = True  # the pick was before a restart, or a person has settled it
            self._start(self._job, must_undock)

    def _start(self, job: _Job, must_undock: bool) -> None:
        kind, offered = self.parameters.kind_of(job.request), self._sheet.actions
        if must_undock and offered is not None and UNDOCK not in offered:
            self._end(job, LoadStatus.FAILED, _NO_UNDOCK)
        elif why_unfit := self.parameters.why_unfit(job.request, self._sheet):
            self._end(job, LoadStatus.FAILED, why_unfit)
        elif offered is None or kind in offered:
            job.waits = True
        elif job.request.action == LoadAction.CHARGE:
            job.is_orderless, job.plugged_s = True, self._now_s
        elif kind == UNDOCK:  # not in the standard: enough for a vehicle that docks on its node
            self._end(job, LoadStatus.DONE)
        else:
            self._end(job, LoadStatus.FAILED, f'has no action {kind}')

    def cancel(self, action_id: str) -> None:
        """Ask for an end of the running action."""
        job = self._running
        if job is None or job.request.action_id != action_id:
            return
        if job.waits or job.has_charged and self._sheet.omits('stopCharging'):
            self._end(job, LoadStatus.CANCELLED, 'cancelled')
        else:
            job.cancelled_s = min(job.cancelled_s, self._now_s)

    # What becomes of its order

    def take(self, is_bare: bool = False) -> Action:
        """Return the action that waits; from now on the vehicle may have started it."""
        job, state = self._running, self._state
        assert job is not None and state is not None, 'no action waits'
        job.waits, job.attempts, job.carried = False, job.attempts + 1, state.carrying
        job.earlier_errors = frozenset((fault.kind, fault.text) for fault in state.errors)
        values = self.parameters.values(job.request, self._sheet, state.load_id, is_bare)
        return Action(self.parameters.kind_of(job.request), job.told_id, tuple(values.items()))

    def refuse(self, reason: str, may_retry: bool = False) -> None:
        """Note that the vehicle did not take the order with the action, and never will."""
        job = self._running
        if job is None or job.waits or not job.attempts:
            return
        if may_retry and job.attempts < _ATTEMPTS and not self.is_cancelled:
            job.waits = True
        else:
            self._end(job, LoadStatus.FAILED, reason[:_REASON_MAX])

    def forget(self) -> None:
        """Give up an action that the vehicle does not list; the agent settles it by the load."""
        job, state = self._running, self._state
        if job is None or state is None:
            return
        # An order with an action has one node. So the last order was the drive to this place.
        if not job.was_listed and state.order_id and state.last_sequence > 0 and (
                state.carrying is None):
            self._end(job, LoadStatus.FAILED, 'not_happened')
        else:
            self._job = self._carrying = None

    # What states report

    def follow(self, now_s: float, sheet: Factsheet, is_battery_estimated: bool = False) -> None:
        """Follow the clock, the factsheet, and whether the vehicle reports only two levels."""
        self._now_s, self._sheet = now_s, sheet
        self._is_battery_estimated = is_battery_estimated

    def hear(self, state: State, is_accepted: bool = True) -> None:
        """Take in a state; is_accepted: of the newest order, so an equal id is no older action."""
        self._state, job = state, self._running
        self.must_stop_charging = self.must_stop_charging and state.charging
        if job is None or job.waits or not is_accepted:
            return
        if job.is_resumed and not job.was_listed:
            job.told_id = listed_id(job.request.action_id, state.actions) or job.told_id
        listed = state.actions.get(job.told_id)
        job.was_listed = job.was_listed or listed is not None
        if listed is not None:
            job.note_status(listed.status, state)
        is_finished = listed is not None and listed.status == 'FINISHED'
        if self.is_charging and (is_finished or job.plugged_s < inf
                                 or job.is_resumed and state.charging):
            self._follow_charge(job, state)
        elif listed is not None and is_finished:
            self._end(job, LoadStatus.DONE, listed.result[:TEXT_MAX])
        elif listed is not None or job.failed_s < inf:
            self._follow_failure(job, state, listed or ActionState('', 'FAILED', job.reason))

    def _follow_failure(self, job: _Job, state: State, listed: ActionState) -> None:
        """Collect the signs of a failure; end the action once the vehicle has, and said why."""
        job.earlier_errors &= {(fault.kind, fault.text) for fault in state.errors}
        errors = errors_about(job.told_id, state, job.earlier_errors)
        action, outcomes = job.request.action, self._options.outcomes
        if listed.status != 'FAILED':
            grave = [fault for fault in errors if fault.level in ('CRITICAL', 'FATAL')]
            job.finding = job.finding or finding_of(action, '', grave, outcomes)
            job.is_stuck = job.is_stuck or bool(job.finding) or listed.status == 'RETRIABLE'
            return
        job.finding = job.finding or finding_of(action, listed.result, errors, outcomes)
        job.failed_s, job.reason = min(job.failed_s, self._now_s), listed.result
        if job.has_changed_load(state) and not (job.is_resumed and job.finding):
            self._end(job, LoadStatus.DONE, '' if job.finding else listed.result[:TEXT_MAX])
        elif job.finding:
            self._end(job, LoadStatus.FAILED, job.finding[:TEXT_MAX])
        elif job.cancelled_s < inf:
            self._end(job, LoadStatus.CANCELLED, 'cancelled')
        elif not outcomes or self._now_s - job.failed_s >= SURE_S:  # an error may come later
            reason = listed.result or next((fault.summary for fault in errors), 'device_failed')
            self._end(job, LoadStatus.FAILED, reason[:_REASON_MAX])

    def _follow_charge(self, job: _Job, state: State) -> None:
        """Follow a charge, which goes on after its action has ended."""
        job.has_charged = job.has_charged or state.charging
        job.plugged_s = min(job.plugged_s, self._now_s)
        has_stopped = (job.has_charged or self.is_cancelled) and not state.charging
        if state.battery > job.level:
            job.level, job.risen_s = state.battery, self._now_s
        if self._is_full(job, state) or has_stopped or self._now_s - job.cancelled_s >= UNPLUG_S:
            self.must_stop_charging = state.charging
            self._end(job, LoadStatus.CANCELLED if self.is_cancelled else LoadStatus.DONE)
        elif not job.has_charged and self._now_s - job.plugged_s >= _PLUG_S:
            self._end(job, LoadStatus.FAILED, 'it does not report that it charges')

    def _is_full(self, job: _Job, state: State) -> bool:
        """Return whether charging adds nothing that the vehicle could report."""
        if state.battery >= _FULL:
            return True
        if job.has_charged:
            return (state.battery >= _GOOD
                    and self._now_s - job.risen_s >= self._options.full_after_s)
        return (self._is_battery_estimated and state.battery == _GOOD
                and self._now_s - job.plugged_s >= _START_S)

    def _end(self, job: _Job, status: LoadStatus, reason: str = '') -> None:
        job.status, job.reason = status, reason
        if status == LoadStatus.DONE:
            self._carrying = _CARRIES_AFTER.get(job.request.action, self._carrying)

    # What the agent reads

    @property
    def is_empty(self) -> bool:
        """Return whether the vehicle is known to carry nothing."""
        measured = None if self._state is None else self._state.carrying
        return (self._carrying if measured is None else measured) is False

    def reading(self) -> Optional[LoadReading]:
        """Return the newest state, None while there is nothing to say."""
        job, state = self._job, self._state
        if job is None and state is None:
            return None
        action_id, status, reason = ('', LoadStatus.IDLE, '') if job is None else (
            job.request.action_id, job.status, job.reason)
        if state is None or state.carrying is None:
            return LoadReading(action_id, status, bool(self._carrying), nan, '', reason)
        load_id = '' if self._may_be_cut(state.load_id) else state.load_id
        return LoadReading(action_id, status, state.carrying, state.mass_kg, load_id, reason)

    def _may_be_cut(self, load_id: str) -> bool:
        """Return whether a reported id may be only as much of the id as the vehicle keeps."""
        job = self._job
        if job is None or len(load_id) < self._sheet.load_id_length:
            return False
        expected = str(dict(job.request.parameters).get(EXPECTED_LOAD, ''))
        return job.is_resumed or expected != load_id and expected.startswith(load_id)
