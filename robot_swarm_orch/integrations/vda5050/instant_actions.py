# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Sends instant actions and repeats them, rate-limited, until the state confirms them.

Whoever wants one says so again and again (`want`). The same action is repeated until the state
lists it. One that has ended and is wanted still, since it failed or the vehicle did not do what it
said, is said anew after a while.
"""

from dataclasses import dataclass, replace
from math import inf
from typing import Callable, Container, Dict, List, Tuple

from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.state import ENDED, State
from robot_swarm_orch.util.bounded_dict import BoundedDict

ANEW_S = 5.0
"""An action that ended and is wanted still is said anew after so long [s]."""

MANY_ACTIONS = 40
"""More actions than this in one state are cleared away."""

OBEYS_S = 5.0
"""A vehicle should have carried out an instant action after this long [s]."""

_REMEMBERED = 64


@dataclass
class _Open:
    """One that is wanted."""

    action: Action
    wanted_s: float
    since_s: float        # when this action was first said
    said_s: float = -inf  # and last
    status: str = ''      # what the state says of it
    until_s: float = inf  # it is not sent after this


class InstantActions:
    """The instant actions of one vehicle."""

    def __init__(self, new_id: Callable[[str], str], repeat_s: float):
        """Start with none; new_id returns an id for an action of a kind."""
        self._new_id, self._repeat_s = new_id, repeat_s
        self._open: Dict[str, _Open] = {}
        self._made: BoundedDict[str, Tuple[str, float]] = BoundedDict(_REMEMBERED)  # kind, when

    def make(self, kind: str, now_s: float,
             parameters: Tuple[Tuple[str, object], ...] = ()) -> Action:
        """Return a new action, which is not repeated."""
        action = Action(kind, self._new_id(kind), parameters)
        self._made[action.action_id] = kind, now_s
        return action

    def want(self, kind: str, now_s: float, parameters: Tuple[Tuple[str, object], ...] = (),
             anew_s: float = ANEW_S) -> None:
        """Say that an action is wanted now; it is forgotten by `drop`."""
        one = self._open.get(kind)
        if one is None:
            self._open[kind] = _Open(self.make(kind, now_s, parameters), now_s, now_s)
        elif one.status in ENDED and now_s - one.since_s >= anew_s:
            self._open[kind] = _Open(self.make(kind, now_s, parameters), one.wanted_s, now_s)

    def send_once(self, kind: str, now_s: float,
                  parameters: Tuple[Tuple[str, object], ...]) -> None:
        """Send an action that is only true now: it is repeated for `ANEW_S` at most."""
        self._open[kind] = _Open(self.make(kind, now_s, parameters), now_s, now_s,
                                 until_s=now_s + ANEW_S)

    def drop(self, *kinds: str) -> None:
        """Say that actions are not wanted any more."""
        for kind in kinds:
            self._open.pop(kind, None)

    def keep_only(self, kinds: Container[str]) -> None:
        """Drop all actions but some."""
        self.drop(*[kind for kind in self._open if kind not in kinds])

    def with_types(self, state: State) -> State:
        """Return a state that names the type of each instant action, which is optional."""
        typed = {action_id: replace(shown, kind=self._made[action_id][0])
                 for action_id, shown in state.actions.items()
                 if not shown.kind and action_id in self._made}
        return replace(state, actions={**state.actions, **typed}) if typed else state

    def newest_listed_s(self, state: State) -> float:
        """Return when the newest action that a state lists was made [s]."""
        return max((self._made[action_id][1] for action_id in state.actions
                    if action_id in self._made), default=-inf)

    def hear(self, state: State) -> None:
        """Note what a state says of them."""
        for one in self._open.values():
            shown = state.actions.get(one.action.action_id)
            if shown is not None:
                one.status = shown.status
            elif one.status:
                one.status = 'FINISHED'  # vehicles drop actions that have ended

    def due(self, now_s: float) -> List[Action]:
        """Return what to say now."""
        found = [one for one in self._open.values()
                 if not one.status and now_s - one.said_s >= self._repeat_s
                 and now_s < one.until_s]
        for one in found:
            one.said_s = now_s
        return [one.action for one in found]

    def status(self, kind: str) -> str:
        """Return what the state says of an action that is wanted, '' if nothing."""
        one = self._open.get(kind)
        return one.status if one is not None else ''

    def unheeded_s(self, kind: str, now_s: float) -> float:
        """Return for how long an action has been wanted in vain [s], 0 if it is not."""
        one = self._open.get(kind)
        return now_s - one.wanted_s if one is not None else 0.0
