# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the adapter knows about one vehicle, and what it has asked of it.

Each message is handed to the parts here in one fixed order. The parts that decide
(`order_dispatch.py`, `control_actions.py`) and explain (`diagnosis.py`) read them from here.
"""

from math import inf
from typing import Mapping, Set

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.factsheet import Factsheet
from robot_swarm_orch.integrations.vda5050.fallbacks import Fallbacks
from robot_swarm_orch.integrations.vda5050.identifiers import Counter, DIGITS_MIN
from robot_swarm_orch.integrations.vda5050.instant_actions import InstantActions
from robot_swarm_orch.integrations.vda5050.load_actions import LoadActions
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMap
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.order_life import Phase, UNANSWERED
from robot_swarm_orch.integrations.vda5050.pause import Pause, PAUSE_PREFIX
from robot_swarm_orch.integrations.vda5050.released_base import QUIET_S, Released, SURE_S
from robot_swarm_orch.integrations.vda5050.state import CONTROLLED, Fault, STARTING, State
from robot_swarm_orch.integrations.vda5050.state_tracker import StateTracker

# The first order waits this long for a factsheet [s].
_FACTSHEET_WAIT_S = 8.0
# A vehicle that answers other messages, but not an order for this long, has rejected that [s].
_IGNORED_S = 20.0
_IGNORED = Fault('no answer', 'WARNING', '')


class Session:
    """The exchange with one vehicle, since this process started."""

    def __init__(self, address: Address, options: VehicleOptions, maps: Mapping[str, VehicleMap]):
        """Know nothing yet; maps: those of the vehicle, by id."""
        self.address, self.options = address, options
        self.tracker = StateTracker(address, options, maps)
        self.order = Released()
        self.loads = LoadActions(options, address.version)
        self.instant = InstantActions(self._instant_id, options.repeat_s)
        self.pause = Pause()
        self.fallbacks = Fallbacks()
        self.ids = Counter()
        self.is_stopped = False   # an emergency stop latches the agent
        self.is_halted = False    # the agent wants it to stand, wherever it is
        self.is_met = False       # it was heard without an order of somebody else
        self.lost_s = -inf        # when an order that it no longer had was given up
        self.moved_s = -inf       # when it last drove, or had a reason not to
        self.idle_s = inf         # when it was last idle or busy for this process
        self._first_s = inf       # when its first state came
        self._missing_s = inf     # since when states lack its order or action
        self._is_rejection_passing = False  # its cause was the vehicle's condition, not the order
        self._waits_for_sheet = True

    # Receiving

    def hear(self, topic: str, payload: bytes, now_s: float) -> None:
        """Take in a message; one that can't count is counted and named, and changes nothing."""
        tracker = self.tracker
        before, state = tracker.state, tracker.hear(topic, payload, now_s)
        self.loads.follow(now_s, tracker.sheet, tracker.is_battery_estimated)
        if state is None:
            return
        self._first_s = min(self._first_s, now_s)
        self.instant.hear(state)
        tracker.state = state = self.pause.completed(
            self.instant.with_types(state), now_s,
            start=self.instant.status('startPause'), stop=self.instant.status('stopPause'))
        self.pause.observe(state, now_s)
        self._follow_order(state, now_s)
        self.loads.hear(state, is_accepted=self.order.is_shown)
        self._give_up_what_is_lost(state, now_s)
        self.is_met = self.is_met or not self.has_strange_order
        if before is not None and before.field_violation and not state.field_violation:
            self.fallbacks.end_pause()  # some reject orders until the field is free
        if before is None or not before.ahead or before.driving or before.is_at_rest:
            self.moved_s = now_s
        if before is None or before.is_idle or not self.order.is_over or self.loads.is_running:
            self.idle_s = now_s

    def _follow_order(self, state: State, now_s: float) -> None:
        order, phase = self.order, self.order.phase
        order.hear(state, now_s)
        if order.phase in UNANSWERED and self.loads.shows_effect(state):
            order.confirm()  # it has restarted since, and would take a repeat for a new order
        if self._is_ignored(state, now_s):
            order.reject(_IGNORED)
        if order.rejection is None:
            if phase is not order.phase and (phase in UNANSWERED or phase is Phase.REJECTED):
                self.fallbacks.end_pause()
            return
        if phase in UNANSWERED:
            self.fallbacks.back_off(now_s)
            self._is_rejection_passing = (state.is_disabled or state.field_violation
                                          or state.mode not in CONTROLLED)
        if order.is_over and phase is not Phase.OVER:  # only now is it certain not to run
            if not self._is_rejection_passing or order.stops[-1].corridor_m is not None:
                self.fallbacks.concede(order.rejection, order.stops[order.first:],
                                       self.tracker.sheet)
            had_action = self.loads.is_running
            self.loads.refuse(order.refusal,
                              self._is_rejection_passing or self.fallbacks.is_worth_retrying)
            if had_action and not self.loads.is_running:
                self.fallbacks.end_pause()  # the next order is without the action that has failed

    def _is_ignored(self, state: State, now_s: float) -> bool:
        """Return whether the vehicle has received a later message, and left the order aside."""
        order = self.order
        return (order.phase in UNANSWERED and now_s - order.begun_s >= _IGNORED_S
                and not state.is_disabled and not state.paused and state.mode in CONTROLLED
                and self.instant.newest_listed_s(state) > order.sent_s + SURE_S)

    def _give_up_what_is_lost(self, state: State, now_s: float) -> None:
        """End an order or action that the vehicle no longer knows, as after its restart."""
        order, loads = self.order, self.loads
        is_lost = order.is_forgotten(state) or order.is_over and loads.is_missing
        if not (is_lost and state.is_idle):
            self._missing_s = inf
            return
        self._missing_s = min(self._missing_s, now_s)
        # The last message of an earlier process may be in transit too.
        sent_s = max(order.sent_s, self._first_s)
        if now_s - self._missing_s >= SURE_S and now_s - sent_s >= QUIET_S:
            order.abandon()
            if loads.is_missing:
                loads.forget()
            self._missing_s, self.lost_s = inf, now_s

    # What follows from it

    @property
    def sheet(self) -> Factsheet:
        """Return the factsheet by which orders are written."""
        return self.fallbacks.sheet(self.tracker.sheet)

    @property
    def knows_limits(self) -> bool:
        """Return whether the factsheet has come, or is not to be expected."""
        tracker = self.tracker
        if self._waits_for_sheet and (
                tracker.has_sheet or self.instant.status('factsheetRequest') == 'FAILED'
                or tracker.now_s - tracker.controlled_s >= _FACTSHEET_WAIT_S):
            self._waits_for_sheet = False
        return not self._waits_for_sheet

    @property
    def has_lost_order(self) -> bool:
        """Return whether the last state lacks the order that the vehicle had accepted."""
        state = self.tracker.state
        return state is not None and self.order.is_forgotten(state)

    @property
    def has_strange_order(self) -> bool:
        """Return whether the vehicle drives an order that it does not have from here."""
        state, order = self.tracker.state, self.order
        if state is None or not (state.ahead or state.has_horizon):
            return False
        if not order.is_over:
            return state.order_id != order.order_id
        # An earlier process's order with an action may list its only node.
        return not (self.loads.is_running and self.loads.action_id in state.actions)

    @property
    def is_blocked(self) -> bool:
        """Return whether a state reports what keeps orders from the vehicle."""
        state = self.tracker.state
        return state is not None and (state.is_disabled or self.pause.is_foreign)

    @property
    def must_stop(self) -> bool:
        """Return whether the vehicle is to be paused; an emergency stop pauses actions too."""
        return self.is_halted or self.is_stopped and not self.tracker.is_by_hand

    @property
    def rests(self) -> bool:
        """Return whether the vehicle stays where it is until it reports otherwise."""
        state = self.tracker.state
        if state is None or state is STARTING or not state.is_at_rest:
            return False
        if state.has_finished_base:
            return self.order.is_over or self.order.is_waiting or self.tracker.is_by_hand
        return self.pause.is_settled and self.tracker.motion.speed_mps < STILL_MPS and (
            self.must_stop or self.pause.is_foreign or not state.paused)

    @property
    def takes_orders(self) -> bool:
        """Return whether the newest order message may be sent, or repeated, now."""
        return self.may_send_order and not (
            self.must_stop or self.has_lost_order or self.is_blocked or self.tracker.is_by_hand)

    @property
    def may_send_order(self) -> bool:
        """Return whether the factsheet's interval has passed, with a margin for the network."""
        interval_s = self.tracker.sheet.order_interval_s
        sent_s = max(self.order.sent_s, self._first_s)
        return not interval_s or self.tracker.now_s - sent_s >= 1.1 * interval_s + 0.1

    # Ids

    def new_id(self, prefix: str = '') -> str:
        """Return an id for an order or action, which is new after a restart too."""
        return self.ids.new_id(self.tracker.sheet, self._ids_in_use(), prefix)

    def _instant_id(self, kind: str) -> str:
        if kind == 'factsheetRequest' or not self.knows_limits:
            return self.ids.new_number(DIGITS_MIN, self._ids_in_use())
        return self.new_id(PAUSE_PREFIX if kind == 'startPause' else '')

    def _ids_in_use(self) -> Set[str]:
        state = self.tracker.state
        if state is None:
            return set()
        return {state.order_id, *state.actions,
                *(value for fault in state.errors for value in fault.about.values())}
