# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The base released to a vehicle, and the part of it that the vehicle has not passed yet.

The standard lets nobody take a released node back. So what is in here leaves it in three ways
only, each by a word of the vehicle: it passed the node, it has no order any more, or it refused
the message and nothing of it can be under way. Messages may be lost, doubled or late: each fact is
taken from what a state says about this very order and update, and stays true once it was.

An order is a list of stops. An update begins with the last stop of the one before, unchanged, and
is made only when the state has shown that one. Each message also replaces the horizon, the planned
stops behind the base. A vehicle that has one waits for an update and takes no new order.

`order_life.py` has the phases; this module decides which event a state amounts to.
"""

from dataclasses import dataclass
from itertools import groupby
from math import inf
from typing import FrozenSet, Optional, Tuple

from robot_swarm_orch.integrations.vda5050.order_life import (
    allows, Event, next_phase, Phase, UNANSWERED)
from robot_swarm_orch.integrations.vda5050.state import CLEARING, Fault, State

ORDER_ERRORS = frozenset((
    'validationerror', 'ordererror', 'orderupdateerror', 'norouteerror', 'validationfailure',
    'unsupportedparameter', 'invalidorderaction', 'outdatedorderupdate', 'sameorderupdateid',
    'orderupdatefollowingcancel', 'otherorderactive', 'startnodeoutofrange', 'noroutetotarget',
    'mobilerobotnotavailable', 'unknownmapid', 'insufficientmemory'))
"""Types of errors that refuse an order, in small letters and without underscores."""

QUIET_S = 5.0
"""A message that the vehicle refused may come a second time for so long [s]."""

SURE_S = 2.0
"""A vehicle that has left an order unfinished must have said so for so long [s]: some tell of a
new order first, and of its nodes a moment later."""

# An error that names no order counts as a rejection this long after the order was sent [s].
_ANSWER_S = 1.0
# Longest interval between repeats of an order that the vehicle neither takes nor rejects [s].
_REPEAT_MAX_S = 16.0


@dataclass(frozen=True)
class Action:
    """Something to do at a node, or at once."""

    kind: str
    action_id: str
    parameters: Tuple[Tuple[str, object], ...] = ()


@dataclass(frozen=True)
class Stop:
    """
    A released node; speed_mps: on the street that leads there.

    at: (x, y) of a temporary first node, for a vehicle that has stopped between two nodes.
    yaw_rad, tolerance_rad: the body yaw at the node, in the site's frame. orientation_rad: body
    yaw minus direction of travel on the lane that leads there. None: not sent.
    corridor_m: how far the control point may leave that lane, to the left and to the right.
    """

    node: int
    deviation_m: float
    speed_mps: float = inf
    actions: Tuple[Action, ...] = ()
    at: Optional[Tuple[float, float]] = None
    yaw_rad: Optional[float] = None
    tolerance_rad: Optional[float] = None
    orientation_rad: Optional[float] = None
    corridor_m: Optional[Tuple[float, float]] = None


class Released:
    """One order of one vehicle, and its updates."""

    def __init__(self) -> None:
        """Start with nothing released."""
        self.phase = Phase.OVER
        self.order_id = ''
        self.update_id = 0
        self.stops: Tuple[Stop, ...] = ()
        self.horizon: Tuple[Stop, ...] = ()  # of the newest update
        self.first = 0          # index of the stop with which the newest update begins
        self.passed = 0         # index of the last stop that the vehicle says it passed
        self.rejection: Optional[Fault] = None  # why the vehicle did not take the newest update
        self.begun_s = self.sent_s = -inf  # when that was said first, and last [s]
        self._left_s = inf      # since when it has left the order unfinished [s]
        self._stale_errors: FrozenSet[Tuple[str, str]] = frozenset()  # listed at an acceptance

    @property
    def is_over(self) -> bool:
        """Return whether the vehicle has no part of the order left."""
        return self.phase is Phase.OVER

    @property
    def is_shown(self) -> bool:
        """Return whether no message is unconfirmed."""
        return self.phase not in UNANSWERED and self.phase is not Phase.REJECTED

    @property
    def is_waiting(self) -> bool:
        """Return whether the vehicle stands at the last stop, with a horizon."""
        return self.phase in (Phase.WAITING, Phase.REVISED)

    @property
    def is_recalled(self) -> bool:
        """Return whether the fleet has decided to cancel the order."""
        return self.phase in (Phase.RECALLED, Phase.CANCELING)

    @property
    def may_grow(self) -> bool:
        """Return whether an update may be made."""
        return allows(self.phase, Event.EXTEND)

    @property
    def refusal(self) -> str:
        """Return why the newest update was rejected, '' if it was not."""
        return '' if self.rejection is None else self.rejection.summary

    @property
    def way(self) -> Tuple[int, ...]:
        """Return the nodes of the way that the vehicle may drive whatever comes."""
        return () if self.is_over else self.nodes_from(self.passed)

    def nodes_from(self, index: int) -> Tuple[int, ...]:
        """Return the nodes from a stop on; the two stops of a turn on the spot count once."""
        return tuple([node for node, _ in groupby([stop.node for stop in self.stops[index:]])])

    def _take(self, event: Event) -> None:
        self.phase = next_phase(self.phase, event)

    # The fleet's decisions

    def begin(self, order_id: str, stops: Tuple[Stop, ...],
              horizon: Tuple[Stop, ...] = ()) -> None:
        """Make a new order; the vehicle stands at the first stop."""
        self._take(Event.BEGIN)
        self.order_id, self.update_id, self.stops = order_id, 0, stops
        self.first = self.passed = 0
        self._make_message(horizon)

    def extend(self, stops: Tuple[Stop, ...], horizon: Tuple[Stop, ...] = ()) -> None:
        """Release more, or only replace the horizon, by an update from the last stop."""
        self._take(Event.EXTEND if stops else Event.REVISE)
        self.first = len(self.stops) - 1
        self.stops += stops
        self.update_id += 1
        self._make_message(horizon)

    def _make_message(self, horizon: Tuple[Stop, ...]) -> None:
        self.horizon, self.rejection = horizon, None
        self.begun_s = self._left_s = inf

    def recall(self) -> None:
        """Have the order canceled, unless it is ending already."""
        if allows(self.phase, Event.RECALL):
            self._take(Event.RECALL)

    # What states report

    def hear(self, state: State, now_s: float) -> None:
        """Take in what a state says of this order."""
        errors = frozenset((fault.kind, fault.text) for fault in state.errors)
        self._stale_errors &= errors
        if self.is_over:
            return
        if state.order_id == self.order_id and state.update_id <= self.update_id:
            self._follow(state)
            if state.update_id == self.update_id and not self.is_shown:
                self._take(Event.ACCEPT)
                self.rejection, self._stale_errors = None, errors
        for fault in state.errors:
            if self.phase in UNANSWERED and self._is_refused(fault, now_s):
                self.reject(fault)
        if self._is_cleared(state, now_s):
            self.abandon()
        elif self._is_base_done(state, now_s):
            self._end_base(state)

    def reject(self, fault: Fault) -> None:
        """Note that the vehicle did not take the newest update."""
        self._take(Event.REJECT)
        self.rejection = fault

    def confirm(self) -> None:
        """Note that the vehicle took the newest update, although no state has shown that."""
        self._take(Event.ACCEPT)

    def abandon(self) -> None:
        """End an order that the vehicle no longer has; only a state known to be new proves it."""
        if not self.is_over:
            self._take(Event.LOSE)

    def _is_cleared(self, state: State, now_s: float) -> bool:
        """Return whether a mode has cleared the order, and no message can bring it back."""
        return (state.mode in CLEARING and not (state.ahead or state.has_horizon)
                and now_s - self.sent_s >= QUIET_S)

    def _is_base_done(self, state: State, now_s: float) -> bool:
        if not (state.has_finished_base and self._is_all_known(state, now_s)):
            self._left_s = inf
            return False
        self._left_s = min(self._left_s, now_s)
        return self.passed == len(self.stops) - 1 or now_s - self._left_s >= SURE_S

    def _end_base(self, state: State) -> None:
        """Note that nothing released is left; with a horizon the order goes on."""
        if not state.has_horizon:
            self._take(Event.FINISH)
        elif allows(self.phase, Event.WAIT):
            self._take(Event.WAIT)
            self.passed = len(self.stops) - 1

    def is_forgotten(self, state: State) -> bool:
        """Return whether a state lacks what the vehicle had accepted, as after its restart."""
        if self.is_over:
            return False
        accepted = self.update_id if self.is_shown else self.update_id - 1
        return accepted >= 0 and (state.order_id != self.order_id or state.update_id < accepted)

    def _is_all_known(self, state: State, now_s: float) -> bool:
        """Return whether a state speaks of all that the vehicle may have of this order."""
        is_own = state.order_id == self.order_id
        if self.is_shown:
            return is_own and state.update_id == self.update_id
        before = self.update_id - 1
        return (self.phase is Phase.REJECTED and now_s - self.sent_s >= QUIET_S
                and (is_own and state.update_id == before if self.update_id else not is_own))

    def _follow(self, state: State) -> None:
        """Note which stops the vehicle has passed."""
        known = len(self.stops) if state.update_id == self.update_id else self.first + 1
        passed = self.passed
        while (passed + 1 < known and 2 * (passed + 1) <= state.last_sequence
               and 2 * (passed + 1) not in state.ahead):
            passed += 1
        self.passed = passed

    def _is_refused(self, fault: Fault, now_s: float) -> bool:
        """Return whether an error says that the newest update was not taken."""
        if fault.is_late_cancel:
            return False
        is_standard = fault.plain_kind in ORDER_ERRORS
        update = str(self.update_id)
        if not fault.reference('orderId'):  # references are optional
            return (is_standard and now_s - self.begun_s >= _ANSWER_S
                    and (fault.kind, fault.text) not in self._stale_errors)
        # An error of the maker's own type may be about an earlier update that was accepted.
        named = fault.reference('orderUpdateId') or (update if is_standard else '0')
        return fault.reference('orderId') == self.order_id and named == update

    # Sending

    def is_due(self, now_s: float, repeat_s: float) -> bool:
        """Return whether to say the newest update, or to say it again."""
        if self.phase not in UNANSWERED:
            return False
        wait_s = max(repeat_s, min(_REPEAT_MAX_S, 0.5 * (self.sent_s - self.begun_s)))
        return self.begun_s == inf or now_s - self.sent_s >= wait_s

    def say(self, now_s: float) -> Tuple[Stop, ...]:
        """Note that the newest update is said now; return its stops."""
        self.begun_s, self.sent_s = min(self.begun_s, now_s), now_s
        return self.stops[self.first:]
