# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Tracks who paused a vehicle, which decides whether the fleet may resume it.

The state cannot answer this: vehicles drop finished instant actions from it. The owner of a pause
is decided when it begins. A pause that a person began at the vehicle is never ended from here.
The host keeps `is_ours` across restarts. Where it has nothing, the owner of a pause is guessed.

A `startPause` is RUNNING, and `paused` false, until the vehicle has stopped and its action has
paused or ended. However long that takes, the pause that follows is the fleet's.

The field `paused` is optional. Without it, a vehicle is paused from a finished `startPause` to a
finished `stopPause`, and each `startPause` is followed by a `stopPause`, confirmed or not.
"""

from dataclasses import replace
from enum import Enum
from math import inf
from typing import Optional

from robot_swarm_orch.integrations.vda5050.released_base import QUIET_S
from robot_swarm_orch.integrations.vda5050.state import ENDED, State

PAUSE_PREFIX = 'swarm-pause-'
"""Prefix of the ids of `startPause`, by which a restarted process may recognize its pause."""


class Owner(Enum):
    """Who began the current pause."""

    NOBODY = 'nobody'    # the vehicle is not paused
    FLEET = 'fleet'
    OTHER = 'other'      # a button on the vehicle, or another client
    UNKNOWN = 'unknown'  # it was already paused when this process started


class Pause:
    """Decides when one vehicle is sent `startPause` and `stopPause`."""

    def __init__(self, was_ours: Optional[bool] = None) -> None:
        """Start without a state of the vehicle; was_ours: `is_ours` of the previous process."""
        self.owner, self._was_ours = Owner.NOBODY, was_ours
        self._state_s: Optional[float] = None
        self._is_requested = False  # a startPause may still take effect
        self._awaits_pause = bool(was_ours)  # the vehicle has not paused since the last startPause
        self._is_pausing = False    # and it lists that action as running
        self._requested_s = self._commanded_s = -inf
        self._is_resuming = False   # the last command was stopPause
        self._is_reported = False   # a state has had the field `paused`
        self._seems_paused = self._owes_resume = bool(was_ours)  # used only without that field

    def completed(self, state: State, now_s: float, start: str, stop: str) -> State:
        """Return a state with `paused`; start, stop: the status of startPause and stopPause."""
        self._is_reported = self._is_reported or state.reports_pause
        if self._is_reported:
            self._owes_resume = False
            return state
        is_quiet = now_s - self._requested_s >= QUIET_S
        if stop == 'FINISHED':
            self._seems_paused = False
            # A late copy of startPause is ended by the next stopPause.
            self._owes_resume = now_s - self._requested_s < 2.0 * QUIET_S
        elif start == 'FINISHED':
            self._seems_paused = True
        elif state.driving and is_quiet:
            self._seems_paused = False
        return replace(state, paused=True) if self._seems_paused else state

    def observe(self, state: State, now_s: float) -> None:
        """Follow the `paused` field of a state."""
        self._awaits_pause = self._awaits_pause and not state.paused
        self._is_pausing = self._awaits_pause and any(
            action.status not in ENDED and (
                action.kind == 'startPause' or action_id.startswith(PAUSE_PREFIX))
            for action_id, action in state.actions.items())
        if self._is_pausing:
            self._is_requested, self._requested_s = True, now_s
        if not state.paused:
            self.owner = Owner.NOBODY
            self._is_requested = self._is_requested and now_s - self._requested_s < QUIET_S
            self._awaits_pause = self._awaits_pause and self._is_requested
        elif self._state_s is None and self._was_ours is not None:
            self.owner = Owner.FLEET if self._was_ours else Owner.OTHER
        elif self._state_s is None:
            is_listed = any(action_id.startswith(PAUSE_PREFIX) for action_id in state.actions)
            self.owner = Owner.FLEET if is_listed else Owner.UNKNOWN
        elif self.owner == Owner.NOBODY:
            self.owner = Owner.FLEET if self._is_requested else Owner.OTHER
        self._state_s = now_s

    def command(self, must_stop: bool, now_s: float) -> str:
        """Return the instant action that the vehicle needs now, '' if none."""
        if must_stop and self.owner == Owner.UNKNOWN:
            self.owner = Owner.FLEET  # the previous process had the same reason to pause it
        if must_stop and self._is_resuming and not self._is_reported:
            self.owner, self._seems_paused = Owner.NOBODY, False  # no state would tell in time
        self._is_resuming = self._is_resuming and not must_stop
        if must_stop and self.owner == Owner.NOBODY:
            self._is_requested, self._requested_s, self._commanded_s = True, now_s, now_s
            self._awaits_pause, self._owes_resume = True, not self._is_reported
            return 'startPause'
        if not must_stop and (self.owner == Owner.FLEET or self._owes_resume or self._is_pausing):
            self._commanded_s, self._is_resuming = now_s, True
            return 'stopPause'
        return ''

    @property
    def is_ours(self) -> Optional[bool]:
        """Return whether the fleet has paused the vehicle, or is pausing it; None: unknown."""
        if self._state_s is None or self.owner == Owner.UNKNOWN:
            return self._was_ours
        return self.owner == Owner.FLEET or self._is_requested or self._owes_resume

    @property
    def is_resumed(self) -> bool:
        """Return whether the vehicle is not paused, as far as is known."""
        return self.owner == Owner.NOBODY

    @property
    def is_foreign(self) -> bool:
        """Return whether the vehicle is paused and the fleet will not resume it."""
        return self.owner in (Owner.OTHER, Owner.UNKNOWN)

    @property
    def is_settled(self) -> bool:
        """Return whether the last state is too new to be changed by a command in transit."""
        return self._state_s is not None and self._state_s - self._commanded_s >= QUIET_S
