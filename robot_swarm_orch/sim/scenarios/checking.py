# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides the expectations of a scenario while it runs."""

from math import dist, inf
from typing import Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.sim.hardware.pallets import Spot
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.model import Condition, Expectation, FINAL_STATES
from robot_swarm_orch.sim.scenarios.parse_expectations import EMPTY
from robot_swarm_orch.sim.scenarios.result import Check, FAILED, MET, UNDECIDED
from robot_swarm_orch.types import OrderState

_ROUNDING_S = 1e-6
_ROUNDING = 1e-12  # of a charge
_WHY_PERIOD_S = 1.0


class Checker:
    """Follows expectations until each is met or has failed."""

    def __init__(self, fleet: ScenarioFleet, expectations: Sequence[Expectation],
                 duration_s: float):
        """Begin with all of them undecided."""
        self._fleet, self._all, self._duration_s = fleet, expectations, duration_s
        self._open = dict(enumerate(expectations))
        self._decided: Dict[int, Check] = {}
        self._polled = [number for number, one in self._open.items()
                        if one.condition not in (Condition.STATE, Condition.BATTERY_NEVER_BELOW)]
        self._least_charge = max((one.level for one in expectations
                                  if one.condition == Condition.BATTERY_NEVER_BELOW), default=0.0)
        self._seen_changes = 0
        self._why_due_s = self._all_due_s = 0.0
        self._awaits_any = any(map(_is_awaited, expectations))
        self.has_failed = False

    @property
    def is_waiting(self) -> bool:
        """Return whether the run has to go on for some expectation."""
        return any(map(_is_awaited, self._open.values()))

    @property
    def is_decided(self) -> bool:
        """Return whether the verdict is known; with nothing to wait for, only the end decides."""
        return self.has_failed or self._awaits_any and not self.is_waiting

    def update(self) -> None:
        """Decide what can be decided now."""
        now_s = self._fleet.now_s + _ROUNDING_S
        is_why_due = now_s >= self._why_due_s
        if is_why_due:
            self._why_due_s += _WHY_PERIOD_S
        for number in self._due(now_s):
            one = self._open[number]
            is_last = now_s >= self._end_s(one)
            if now_s < one.from_s or one.condition == Condition.WHY_CONTAINS and not (
                    is_why_due or is_last):
                continue
            outcome = self._outcome(one, is_last)
            if outcome != UNDECIDED:
                self.has_failed |= outcome == FAILED
                self._decided[number] = self._check(self._open.pop(number), outcome)

    def _due(self, now_s: float) -> List[int]:
        """Return what to check: all after an order changed, a low charge, `from_s` or `by_s`."""
        if (now_s < self._all_due_s and self._seen_changes == self._fleet.order_changes
                and min(self._fleet.world.battery.tolist(), default=1.0) >= self._least_charge):
            return [number for number in self._polled if number in self._open]
        self._seen_changes = self._fleet.order_changes
        self._all_due_s = min((one.from_s if now_s < one.from_s else self._end_s(one)
                               for one in self._open.values()), default=inf)
        return list(self._open)

    def _end_s(self, one: Expectation) -> float:
        return self._duration_s if one.by_s is None else one.by_s

    def checks(self) -> Tuple[Check, ...]:
        """Return the outcomes at the end of the run."""
        return tuple(self._decided.get(number) or self._check(
            one, UNDECIDED if _is_awaited(one) or self.has_failed else MET)
            for number, one in enumerate(self._all))

    def _check(self, one: Expectation, outcome: str) -> Check:
        return Check(one.subject, describe(one), outcome, round(self._fleet.now_s, 2),
                     self._found(one) if outcome == FAILED else '')

    def _outcome(self, one: Expectation, is_last: bool) -> str:
        if one.condition == Condition.BATTERY_NEVER_BELOW:
            return FAILED if self._battery(one) < one.level else MET if is_last else UNDECIDED
        if self._holds(one):
            return MET
        has_ended = one.condition == Condition.STATE and not FINAL_STATES.isdisjoint(
            self._states(one))
        return FAILED if is_last or has_ended else UNDECIDED

    def _holds(self, one: Expectation) -> bool:
        fleet = self._fleet
        if one.condition == Condition.STATE:
            return not one.states.isdisjoint(self._states(one))
        if one.condition == Condition.BATTERY_ABOVE:
            return self._battery(one) > one.level
        if one.condition == Condition.WHY_CONTAINS:
            fleet.ask_about(one.subject)
            return one.text.casefold() in fleet.why(one.subject).casefold()
        if one.is_pallet:
            return self._spot(one) == Spot(one.text)
        world, index = fleet.world, fleet.world.index_of[one.subject]
        node = world.site.node_named(one.text)
        if node is None:  # a site change has yet to add it
            return False
        away_m = dist(world.site.xy[node], (world.x[index], world.y[index]))
        return bool(away_m < 2.0 * fleet.config_of(one.subject).position_error_m
                    and abs(world.v[index]) < STILL_MPS)

    def _states(self, one: Expectation) -> List[OrderState]:
        """Return the states that an order has had since `from_s`, the newest first."""
        states = []
        for time_s, state, _ in reversed(self._fleet.history.get(one.subject, ())):
            states.append(state)
            if time_s <= one.from_s:
                break
        return states

    def _spot(self, one: Expectation) -> Optional[Spot]:
        pallets = self._fleet.world.pallets
        return None if pallets is None else pallets.labeled(one.subject).spot

    def _battery(self, one: Expectation) -> float:
        world = self._fleet.world
        return float(world.battery[world.index_of[one.subject]])

    def _found(self, one: Expectation) -> str:
        """Return what is the case instead."""
        if one.condition == Condition.STATE:
            states = self._states(one)
            return f'it is {states[0].name if states else "not accepted"}'
        if one.is_pallet:
            spot = self._spot(one)
            return ('it is not on the site' if spot is None
                    else f'it is {"on" if spot.is_robot else "at"} {spot.name}')
        if one.condition == Condition.AT:
            return f'it is near {self._fleet.nearest_place(one.subject)}'
        if one.condition == Condition.WHY_CONTAINS:
            return f'it says: {self._fleet.why(one.subject)}'
        percent = f'{100.0 * self._battery(one):.1f}'
        is_close = self._battery(one) < one.level <= float(percent) / 100.0 + _ROUNDING
        return f'it has {"just under " * is_close}{percent} %'


def _is_awaited(one: Expectation) -> bool:
    """Return whether the run has to go on for an expectation."""
    return (one.condition != Condition.BATTERY_NEVER_BELOW or one.by_s is not None
            or one.from_s > 0.0)


def describe(one: Expectation) -> str:
    """Return an expectation as a sentence."""
    percent, is_lasting = f'{100.0 * one.level:g} %', (
        one.condition == Condition.BATTERY_NEVER_BELOW)
    text = {
        Condition.STATE: f'{one.subject} is ' + ' or '.join(
            state.name for state in sorted(one.states)),
        Condition.AT: f'{one.subject} is at {one.text}',
        Condition.BATTERY_ABOVE: f'the battery of {one.subject} is above {percent}',
        Condition.BATTERY_NEVER_BELOW: f'the battery of {one.subject} is never ' + (
            'empty' if one.level == EMPTY else f'below {percent}'),
        Condition.WHY_CONTAINS: f'`swarm why {one.subject}` contains {one.text!r}',
    }[one.condition]
    return (text + (f' from {one.from_s:g} s' if one.from_s else '')
            + ('' if one.by_s is None else f' {"until" if is_lasting else "by"} {one.by_s:g} s'))
