# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Our session with one lift of RMF's lift supervisor.

The supervisor gives a lift to the first session that asks, and drops the requests of all others
until that session ends. It has no queue, sends no answer, and sessions never expire.

* A lift is open only if its own state names our session, so we never enter another fleet's cabin.
* A request repeats for as long as the leader needs the lift.
* Only the leader ends a session, because a robot may be inside: neither a fault nor a restart
  does. The next session waits until the lift has shown that end, because until then a state with
  our name may belong to the old one.
"""

from math import inf
from typing import Callable, Optional

from robot_swarm_orch.devices.device_table import DeviceSignal
from robot_swarm_orch.devices.request_repeats import REPEAT_S
from robot_swarm_orch.integrations.open_rmf.latest_state import LatestState
from robot_swarm_orch.integrations.open_rmf.messages import (
    DoorMode, LiftMode, LiftMotion, LiftRequest, LiftRequestType, LiftState)
from robot_swarm_orch.types import OPEN, SHUT

PATIENCE_S = 60.0
"""Waiting for control of a lift is normal. After this time, a fault tells operators why [s]."""

_HANDOVER_S = 5.0  # from the end of another session until the lift shows ours
_OUT_OF_SERVICE = {LiftMode.FIRE.value: 'in fire mode', LiftMode.OFFLINE.value: 'offline',
                   LiftMode.EMERGENCY.value: 'in emergency mode'}
_TRAVELING = (LiftMotion.UP, LiftMotion.DOWN)


class Lift:
    """One lift. Times are of a steady clock."""

    def __init__(self, name: str, session: str, max_age_s: float, floor_of: Callable[[str], str]):
        """Leave the lift as it is until `ask`. floor_of: RMF's name of a level of the site."""
        self.name, self._session, self._floor_of = name, session, floor_of
        self.latest: LatestState[LiftState] = LatestState(name, 'lift_states', max_age_s)
        self._level: Optional[str] = None  # what the leader asked for last, or SHUT
        self._is_ending = False
        self._ended_s = inf  # when the end of the session was first requested
        self._redirected_s = -inf  # when a call replaced another; older states do not count
        self._waiting_s = inf  # since when we have asked without having control
        self._holder, self._held_s = '', -inf  # the last session of another fleet, and when
        self._due_s = -inf

    def ask(self, opening: str) -> None:
        """Note what the leader asks for: a level or SHUT."""
        if opening == self._level:
            return
        self._redirected_s = inf if self._level else -inf
        self._level, self._due_s = opening, -inf
        if opening == SHUT:  # also the first time: our previous process may have had a session
            self._is_ending, self._waiting_s = True, inf

    def due_request(self, now_s: float) -> Optional[LiftRequest]:
        """Follow the latest state, and return the request to publish now, if any."""
        state = self.latest.state
        if state is None or self._level is None:
            return None
        self._follow(now_s, state)
        if now_s < self._due_s:
            return None
        if self._is_ending:
            self._due_s, self._ended_s = now_s + REPEAT_S, min(self._ended_s, now_s)
            # Adapters ignore even this request unless it names a floor that they serve.
            return LiftRequest(self.name, self._session, LiftRequestType.END_SESSION, state.floor,
                               DoorMode.CLOSED)
        if not self._may_request(now_s, state):
            return None
        self._due_s, self._redirected_s = now_s + REPEAT_S, min(self._redirected_s, now_s)
        return LiftRequest(self.name, self._session, LiftRequestType.AGV_MODE,
                           self._floor_of(self._level), DoorMode.OPEN)

    def signal(self, now_s: float) -> DeviceSignal:
        """Return the lift's state for the leader. One that is busy for others counts as moving."""
        state, fault = self.latest.state, self.latest.fault(now_s)
        if state is None or fault:
            return DeviceSignal(fault=fault)
        fault = _mode_fault(state) or self._level_fault(state) or self._wait_fault(now_s, state)
        if fault:
            return DeviceSignal(fault=fault)
        is_current = self.latest.renewed_s > self._redirected_s
        if self._level and is_current and self._has_control(state) and _is_open_at(
                state, self._floor_of(self._level)):
            return DeviceSignal(self._level)
        return DeviceSignal(SHUT, state.door != DoorMode.CLOSED or state.motion in _TRAVELING)

    def _follow(self, now_s: float, state: LiftState) -> None:
        """Note whether the session has ended, and whether we are still waiting for control."""
        if state.session == self._session:
            self._is_ending = self._is_ending or self._level == SHUT
        elif self.latest.renewed_s > self._ended_s:
            self._is_ending, self._ended_s, self._due_s = False, inf, -inf
        if state.session not in ('', self._session):
            self._holder, self._held_s = state.session, now_s
        is_waiting = self._level != SHUT and not self._has_control(state)
        self._waiting_s = min(self._waiting_s, now_s) if is_waiting else inf

    def _has_control(self, state: LiftState) -> bool:
        """Return whether the lift obeys us, and keeps its door open; in human mode it does not."""
        has_no_modes = state.mode == LiftMode.UNKNOWN and not state.modes
        return (state.session == self._session and not self._is_ending
                and (state.mode == LiftMode.AGV or has_no_modes))

    def _may_request(self, now_s: float, state: LiftState) -> bool:
        """Return whether to ask. A session that the lift cannot serve would lock others out."""
        if self._level == SHUT or self._level_fault(state):
            return False
        return state.session == self._session or not (
            self.latest.fault(now_s) or _mode_fault(state))

    def _level_fault(self, state: LiftState) -> str:
        if self._level == OPEN:
            return f'it is a door on the site: write {{door: {self.name}}} in the device table'
        if self._level and state.floors and self._floor_of(self._level) not in state.floors:
            return (f'it has no floor {self._floor_of(self._level)}, only '
                    f'{", ".join(state.floors)}: give the level {self._level} its map_id in the '
                    'device table')
        return ''

    def _wait_fault(self, now_s: float, state: LiftState) -> str:
        if now_s - self._waiting_s < PATIENCE_S:
            return ''
        if now_s - self._held_s < _HANDOVER_S:
            return f'it is held by the session {self._holder} of another fleet'
        if state.session and not self._is_ending:
            return 'it does not switch to AGV mode: check its adapter'
        return "it ignores our requests: check Open-RMF's lift_supervisor and the lift's adapter"


def _mode_fault(state: LiftState) -> str:
    if state.mode <= LiftMode.AGV:
        return ''
    return f'its adapter reports that it is {_OUT_OF_SERVICE.get(state.mode, "out of service")}'


def _is_open_at(state: LiftState, floor: str) -> bool:
    """Return whether a cabin is open at a floor, and is not about to leave."""
    return (state.floor == floor and state.destination in ('', floor)
            and state.door == DoorMode.OPEN and state.motion not in _TRAVELING)
