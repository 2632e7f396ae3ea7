# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the expectations of a scenario, and adds the default ones."""

from dataclasses import replace
from typing import Collection, FrozenSet, Iterable, List, Optional, Set, Tuple

from robot_swarm_orch.sim.scenarios.model import Condition, Event, Expectation
from robot_swarm_orch.sim.scenarios.parse_events import Names
from robot_swarm_orch.sim.scenarios.parse_fleet import place_or_node
from robot_swarm_orch.sim.scenarios.parse_pallets import labels_in
from robot_swarm_orch.types import OrderState
from robot_swarm_orch.util.sections import Section

EMPTY = 1e-9
"""A battery with a lower state of charge is empty."""

_ANY = 'any'
_SUBJECTS = ('order', 'robot', 'pallet')
_CONDITIONS = [condition.value for condition in Condition]
_STATES = {state.name.lower(): state for state in OrderState if state != OrderState.UNKNOWN}
_EXPECTATIONS_MAX = 100_000


def parse_expectations(top: Section, names: Names, events: Iterable[Event],
                       duration_s: float) -> Tuple[Expectation, ...]:
    """Return one expectation for each condition and subject."""
    given: List[Expectation] = []
    labels = labels_in(top)
    for section in top.items('expect', (*_SUBJECTS, 'from_s', 'by_s', *_CONDITIONS)):
        condition = Condition(section.one_of(_CONDITIONS))
        expectation = _expectation(section, condition, names, duration_s)
        subjects = ([_pallet(section, condition, labels)] if 'pallet' in section
                    else _subjects(section, condition, names))
        given += [replace(expectation, subject=name) for name in subjects]
        if len(given) > _EXPECTATIONS_MAX:
            raise section.error(f'there are more than {_EXPECTATIONS_MAX} checks: name the order '
                                'or robot in each item')
    cancelled = {event.target for event in events if event.action == 'cancel'}.union(
        *(names.groups[event.target] for event in events if event.action == 'cancel_group'))
    return (*(one for one in given if one.condition != Condition.STATE or one.states),
            *_defaults(given, names, cancelled))


def _defaults(given: List[Expectation], names: Names, cancelled: Set[str]) -> List[Expectation]:
    """Return that each order is done and no battery empty, where the file says nothing else."""
    covered = {(one.condition, one.subject) for one in given}
    done = frozenset((OrderState.DONE,))
    defaults = [Expectation(Condition.STATE, name,
                            states=done | {OrderState.CANCELLED} if name in cancelled else done)
                for name in names.orders]
    defaults += [Expectation(Condition.BATTERY_NEVER_BELOW, name, level=EMPTY)
                 for name in names.robots]
    return [one for one in defaults if (one.condition, one.subject) not in covered]


def _pallet(section: Section, condition: Condition, labels: Optional[Collection[str]]) -> str:
    """Return the label of the pallet that an item names."""
    if labels is None:
        raise section.error('pallet needs simulated pallets: add `pallets: {}`')
    if condition != Condition.AT:
        raise section.error(f'{condition.value} does not apply to pallets: use `at`')
    return section.name(section.one_of(_SUBJECTS), labels, 'pallet')


def _subjects(section: Section, condition: Condition, names: Names) -> Iterable[str]:
    """Return the order or robot that an item names, or all of them."""
    if condition == Condition.WHY_CONTAINS:
        key = section.one_of(('order', 'robot'))
    else:
        key, other = ('order', 'robot') if condition == Condition.STATE else ('robot', 'order')
        if other in section:
            raise section.error(f'{condition.value} applies to {key}s: replace {other} by {key}')
    known = names.orders if key == 'order' else names.robots
    if key in section or condition == Condition.AT or not known:
        return [section.name(key, known, key)]
    return known


def _expectation(section: Section, condition: Condition, names: Names,
                 duration_s: float) -> Expectation:
    from_s = section.moment('from_s', duration_s)
    by_s = section.moment('by_s', duration_s) if 'by_s' in section else None
    if by_s is not None and by_s < from_s:
        raise section.error(f'by_s {by_s:g} is before from_s {from_s:g}: both count from the '
                            'start of the run')
    bare, key = Expectation(condition, '', from_s, by_s), condition.value
    if condition == Condition.STATE:
        return replace(bare, states=_states(section))
    if condition == Condition.AT:
        site = names.sites.at(duration_s if by_s is None else by_s)
        if 'pallet' in section:
            return replace(bare, is_pallet=True, text=section.name(
                key, [*site.storage, *site.stations], 'storage place or station'))
        place_or_node(section, key, site)
    if condition in (Condition.AT, Condition.WHY_CONTAINS):
        return replace(bare, text=section.text(key))
    return replace(bare, level=section.number(key, 0.0, 0.0, 1.0))


def _states(section: Section) -> FrozenSet[OrderState]:
    """Return the acceptable states; none if the order does not matter."""
    words = [section.known(word.lower(), [*_STATES, _ANY], 'state')
             for word in section.texts('state') or ('',)]
    return frozenset() if _ANY in words else frozenset(_STATES[word] for word in words)
