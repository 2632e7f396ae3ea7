# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Guided recovery of differences between the ledger and the floor.

No robot needs help with a difference, so its incident has the difference's id in place of a robot.
"""

from typing import List, Optional

from robot_swarm_orch.coordinator.intake import why_no_load_place
from robot_swarm_orch.coordinator.recovery.answers import check_answers, NoPlan
from robot_swarm_orch.coordinator.state import events, stock_commands
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.ledger import Difference, DifferenceKind
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.recovery import Choices, Incident, PlanRecovery
from robot_swarm_orch.site import Site


def stock_incident(key: str, state: FleetState, site: Site) -> Incident:
    """Return the incident of an open difference."""
    difference = state.ledger.differences[key]
    place = site.places.get(difference.place)
    return Incident(key, recovery.STOCK_DIFFERENCE, f'{key}: {_text(difference, state)}', True,
                    place.node if place else -1, difference.order_id or '',
                    difference.expected or '', (), _choices(difference))


def _text(one: Difference, state: FleetState) -> str:
    found = ('no load' if one.kind == DifferenceKind.EMPTY else
             f'the load {one.found}' if one.found else 'an unexpected load')
    text = (f'Two loads have the id {one.expected}; one was at {one.place}.'
            if one.kind == DifferenceKind.DUPLICATE else
            f'{one.place} is no longer a storage place, but held a load.'
            if one.kind == DifferenceKind.REMOVED else
            f'{one.robot} found {found} at {one.place}, and the stock was corrected.')
    if one.expected is None:
        return f'{text} Check that place.'
    load = state.ledger.loads.get(one.expected)
    if load and (load.place or load.robot):
        text += f' {one.expected} is recorded ' + (
            f'at {load.place}.' if load.place else f'on {load.robot}.')
    return f'{text} Check where {one.expected} is.'


def _choices(one: Difference) -> Choices:
    if one.expected:
        return ((recovery.MOVED, 'At another place'), (recovery.NOT_PICKED, f'At {one.place}'),
                (recovery.GONE, 'Damaged or missing'))
    if one.kind == DifferenceKind.REMOVED:
        return (recovery.DONE, 'The load was taken away'),
    return ((recovery.DONE, 'The robot was right'),
            (recovery.NOT_DONE, f'The robot was wrong: {one.place} '
             + ('holds a load' if one.kind == DifferenceKind.EMPTY else 'is empty')))


class StockPlan:
    """The log events for one answer, their equivalent operator commands, and their effects."""

    def __init__(self, incident: Incident, asked: PlanRecovery, state: FleetState, site: Site):
        """Make the plan; raise NoPlan."""
        check_answers(incident, asked)
        self._state, self._key = state, incident.robot
        self._difference = difference = state.ledger.differences[self._key]
        self.commands: List[object] = []
        self.steps: List[str] = []
        self.effects: List[str] = []
        self.warnings: List[str] = []
        if difference.expected is None:
            self._check_place(asked.load_is == recovery.DONE)
            return
        place = None if asked.load_is == recovery.GONE else asked.load_at or difference.place
        if place and (why_not := why_no_load_place(place, site)):
            raise NoPlan(why_not)
        self._locate(difference.expected, place)

    def _check_place(self, was_right: bool) -> None:
        state, place = self._state, self._difference.place
        if was_right or place not in state.ledger.slots:
            is_occupied = place in state.ledger.stock
            self.commands.append(events.DifferenceResolved(self._key))
        else:
            is_occupied = self._difference.kind == DifferenceKind.EMPTY
            if why_not := stock_commands.why_in_use(state, place, None):
                raise NoPlan(why_not)
            self.commands.append(events.SlotSet(place, is_occupied))
            if not is_occupied:
                self._warn_of_removal(place, None)
        self.steps.append('occupy' if is_occupied else 'vacate')
        self.effects.append(f'{place} is recorded as {"occupied" if is_occupied else "empty"}.')

    def _locate(self, load_id: str, place: Optional[str]) -> None:
        event = events.DifferenceResolved(self._key, place)
        if why_not := stock_commands.why_not_resolve(self._state, event):
            raise NoPlan(why_not)
        self.steps.append('occupy' if place else 'vacate')
        self.effects.append(f'{load_id} is recorded ' + (f'at {place}.' if place else 'as gone.'))
        if place:
            self._warn_of_removal(place, load_id)
        if self._difference.kind == DifferenceKind.DUPLICATE:
            self.warnings.append('The other load stays in stock without an id. Give it one, or '
                                 'mark its place as empty.')
        order = stock_commands.waiting_order(self._state, self._difference)
        if order and place in (None, order.place('drop')):
            self.effects.append(f'Order {order.order_id} fails, and orders that depend on it end.')
        elif order:
            self.effects.append(f'Order {order.order_id} picks it up there.')
        self.commands.append(event)

    def _warn_of_removal(self, place: str, load_id: Optional[str]) -> None:
        held = self._state.ledger.stock.get(place)
        if held and held != load_id:
            self.warnings.append(f'{held} is recorded at {place}, and is taken out of the stock.')
