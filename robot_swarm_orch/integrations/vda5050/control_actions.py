# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides which instant actions a vehicle gets: pause, cancel, charge, position, and requests.

None is sent that the vehicle's operating mode forbids, or that its factsheet omits.
"""

from math import inf
from typing import Dict, List

from robot_swarm_orch.integrations.vda5050.instant_actions import ANEW_S, MANY_ACTIONS, OBEYS_S
from robot_swarm_orch.integrations.vda5050.navigation.level_changes import LevelChange
from robot_swarm_orch.integrations.vda5050.order_life import Phase
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.session import Session
from robot_swarm_orch.integrations.vda5050.state import INTERVENED, State
from robot_swarm_orch.types import LoadAction, LoadRequest

# A vehicle at rest is asked for its state this long before it would count as silent [s].
_LAST_CALL_S = 3.0
# A silent vehicle is asked this often [s]; one that has no factsheet at first this often.
_SILENT_ASK_S, _FACTSHEET_S = 10.0, 30.0
_COSTLY_ASK_S = 2.5
_ANEW_MAX_S = 60.0
_FEW_ACTIONS = 3  # so many remain after clearing, or arrive during it


class ControlActions:
    """The instant actions of one vehicle."""

    def __init__(self, session: Session, level_change: LevelChange):
        """Have asked for nothing yet."""
        self._session, self._level_change = session, level_change
        words = session.address.dialect
        self._set_position, self._clear = words['init_position'], words['clear_actions']
        self._charge = session.options.action(LoadAction.CHARGE)
        self._asked_s = -inf  # for its state

    def due(self, now_s: float, sets_out: bool, may_charge: bool) -> List[Action]:
        """
        Return the actions to send now, repeats included.

        sets_out: an order is about to begin. may_charge: it rests on a charger without one.
        """
        session, tracker, instant = self._session, self._session.tracker, self._session.instant
        if tracker.connection == 'HIBERNATING' or tracker.is_by_hand:
            return self._due_by_hand(now_s)
        # A short list of actions could lose the result of a resumed one to a request.
        wanted = {'factsheetRequest': not tracker.has_sheet and (
            tracker.state is not None or not session.loads.is_running)}
        if tracker.state is not None:
            wanted.update(self._wanted(tracker.state, now_s, sets_out, may_charge))
        kinds = [kind for kind, is_wanted in wanted.items()
                 if is_wanted and not tracker.sheet.omits(kind)]
        instant.keep_only((*kinds, self._set_position))
        for kind in kinds:
            self._want(kind, now_s)
        self._level_change.update(now_s)
        actions = instant.due(now_s)
        # Any instant action changes the state, so the vehicle sends one.
        probe = 'factsheetRequest' if tracker.sheet.omits('stateRequest') else 'stateRequest'
        if not tracker.sheet.omits(probe) and self._must_ask(now_s, probe != 'stateRequest'):
            self._asked_s = now_s
            actions.append(instant.make(probe, now_s))
        return actions

    def _due_by_hand(self, now_s: float) -> List[Action]:
        """Return the one action that INTERVENED allows; the other modes allow none."""
        instant, state = self._session.instant, self._session.tracker.state
        cancels = state is not None and state.mode == INTERVENED and self._must_cancel(state)
        instant.keep_only(('cancelOrder',) if cancels else ())
        if cancels:
            instant.want('cancelOrder', now_s)
        return instant.due(now_s)

    def _wanted(self, state: State, now_s: float, sets_out: bool,
                may_charge: bool) -> Dict[str, bool]:
        session, loads, sheet = self._session, self._session.loads, self._session.tracker.sheet
        command = session.pause.command(session.must_stop, now_s)
        must_unplug = state.charging and (loads.must_stop_charging or loads.waits or sets_out)
        most = min(MANY_ACTIONS, max(_FEW_ACTIONS, sheet.instant_states - _FEW_ACTIONS))
        return {
            self._charge: ((may_charge or loads.needs_instant_charge) and session.knows_limits
                           and sheet.takes_instantly(self._charge) and not session.must_stop),
            'startPause': command == 'startPause',
            'stopPause': command == 'stopPause',
            'cancelOrder': self._must_cancel(state),
            'stopCharging': must_unplug or loads.is_cancelled and loads.is_charging,
            self._clear: bool(self._clear) and len(state.actions) > most}

    def _want(self, kind: str, now_s: float) -> None:
        """Want an action. Each attempt stays in the vehicle's state, so some become rarer."""
        session, instant = self._session, self._session.instant
        anew_s, waited_s = ANEW_S, 0.5 * instant.unheeded_s(kind, now_s)
        values = {}
        if kind == 'factsheetRequest':  # if it finished, the factsheet may have been lost
            is_awaited = not session.knows_limits
            anew_s = session.options.repeat_s if is_awaited else max(_FACTSHEET_S, waited_s)
        elif kind == 'stopCharging':
            anew_s = max(ANEW_S, min(_ANEW_MAX_S, waited_s))
        elif kind == self._charge:
            values = session.loads.parameters.values(LoadRequest('', LoadAction.CHARGE),
                                                     session.sheet)
        instant.want(kind, now_s, tuple(values.items()), anew_s)

    def _must_cancel(self, state: State) -> bool:
        """Return whether what the vehicle has to do is to end."""
        session, loads = self._session, self._session.loads
        return not state.is_idle and (
            session.order.phase in (Phase.CANCELING, Phase.REJECTED) or session.has_strange_order
            or loads.is_cancelled and not loads.is_charging)

    def _must_ask(self, now_s: float, is_costly: bool) -> bool:
        """
        Return whether to ask for a state now; is_costly: the answer is a factsheet too.

        Each one stays in the state of a 2.x vehicle until its next order. So a vehicle at rest is
        asked only when the state that the standard demands every 30 s is overdue.
        """
        options, tracker = self._session.options, self._session.tracker
        silent_s = now_s - tracker.state_s
        period_s = max(options.state_period_s, tracker.sheet.state_interval_s,
                       _COSTLY_ASK_S if is_costly else 0.0)
        if min(silent_s, now_s - self._asked_s) < period_s:
            return False
        if options.silent_s < silent_s < inf:
            return now_s - self._asked_s >= _SILENT_ASK_S
        return (not self._session.rests or self._expects_news(now_s)
                or silent_s >= options.silent_s - _LAST_CALL_S)

    def _expects_news(self, now_s: float) -> bool:
        session = self._session
        return (not session.pause.is_settled or session.loads.awaits_state
                or session.order.phase is Phase.REVISED
                or 0.0 < now_s - self._level_change.arrived_s < OBEYS_S
                or 0.0 < session.instant.unheeded_s('stopCharging', now_s) < OBEYS_S)
