# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The four steps by which a running fleet switches to a new version of its site.

*Proposed*: places that go, or come to lie elsewhere, take no new orders. *Told*: no order needs
them any more, and streets that go are closed, so that robots leave them; robots are told of what
comes, and each goes over by itself once it is on what both versions have. *Taken*: so a robot has,
for as long as its program runs. *Opened*: all have, and no body lies on what goes; from now on the
new streets are driven. `site/versions.py` says why nobody touches anybody meanwhile.

An offline robot that the change does not affect is fenced instead (`site_changes.py`). Any other
robot that is offline, or can't leave what goes, holds the last step up, and is named. No time
limit takes its place: a person clears it, or brings it out.
"""

from dataclasses import dataclass, field
from typing import (
    Dict, FrozenSet, Iterator, List, Mapping, NamedTuple, Optional, Protocol, Set, Tuple, Union)

from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet import BaseFleet
from robot_swarm_orch.coordinator.state.keeper import Keeper, NOBODY
from robot_swarm_orch.coordinator.state.legs import Leg
from robot_swarm_orch.coordinator.state.load_following import followed_places
from robot_swarm_orch.coordinator.state.records import Effects, OrderRecord
from robot_swarm_orch.site.versions import Drawing
from robot_swarm_orch.util.wording import first_few

KEPT = 20
"""Former versions of which it is still known who brought them, and when."""


class Former(NamedTuple):
    """A line of history: a version, when [ROS s] and by whom it was asked for, and why."""

    number: int
    asked_s: float
    operator_id: str
    note: str


@dataclass
class Versions:
    """
    The versions of the site that matter to robots now.

    For reading: `number` of the one in force; `now` and `before`, its drawing and the one that it
    followed, None while the site was never changed; `coming` (events.SiteProposed), None while
    nothing changes; `is_told`; `taken` (robot -> the boot that has gone over); `history`.
    """

    number: int = 0
    now: Optional[Drawing] = None
    before: Optional[Drawing] = None
    coming: Optional[events.SiteProposed] = None
    is_told: bool = False
    taken: Dict[str, int] = field(default_factory=dict)
    history: Tuple[Former, ...] = ()

    def hashes(self, keeper: Keeper) -> Set[int]:
        """Return the versions that a robot may drive by."""
        told = {self.coming.hash} if self.coming is not None and self.is_told else set()
        return {keeper.site_hash} | told

    @property
    def leaves(self) -> FrozenSet[int]:
        """Return the nodes that robots have to leave: the version that comes lacks them."""
        return frozenset(self.coming.gone if self.coming is not None and self.is_told else ())

    def to_plain(self) -> tuple:
        """Return the whole as plain values; () while the site was never changed."""
        if self.now is None:
            return ()
        return ((self.number, self.now, self.before, self.coming, self.is_told,
                 tuple(sorted(self.taken.items())), tuple(map(tuple, self.history))),)

    @classmethod
    def from_plain(cls, plain: tuple) -> 'Versions':
        """Return what `to_plain` described."""
        for number, now, before, coming, is_told, taken, history in plain:
            return cls(number, now, before, coming, is_told, dict(taken),
                       tuple(Former(*line) for line in history))
        return cls()


class Fleet(BaseFleet, Protocol):
    """The fleet state with its site versions."""

    versions: Versions


def propose(state: Fleet, event: events.SiteProposed, effects: Effects) -> str:
    """Apply a SiteProposed."""
    versions = state.versions
    if versions.coming is not None:
        return (f'the site is already changing to version {versions.number + 1}: '
                f'{"; ".join(in_the_way(state)) or "it is about to become active"}')
    if versions.now not in (None, event.now):
        return f'the change is not based on the current version, {versions.number}'
    loads = [f'{state.slots.loads[place] or "a load"} at {place}'
             for place in event.places if place in state.slots.loads]
    if loads:
        return (f'the change affects places with loads: {_named(loads)}. Move the loads first, '
                'or mark the places as empty')
    versions.now, versions.coming = event.now, event
    return ''


def tell(state: Fleet, event: events.SiteTold, effects: Effects) -> str:
    """Apply a SiteTold."""
    versions, keeper = state.versions, state.keeper
    coming = versions.coming
    if coming is None or versions.is_told:
        return 'no site change is pending'
    orders = list(orders_there(state))
    if orders:
        return f'orders still use affected places: {_named(orders)}'
    versions.is_told, versions.taken = True, {}
    keeper.node_count = max(keeper.node_count, coming.coming.count)
    for robot in state.robots.values():
        if robot.parking in coming.places:
            robot.parking = ''
        if robot.open is not None and robot.open.place in coming.places:
            robot.open = None
    state.index_robots(state.robots)
    effects.ways = True
    return str(keeper.shut((), coming.closing))


def take(state: Fleet, event: events.SiteTaken, effects: Effects) -> str:
    """Apply a SiteTaken."""
    if not state.versions.is_told:
        return 'no site change was announced'
    state.versions.taken.update(event.robots)
    return ''


def open_up(state: Fleet, event: events.SiteOpened, effects: Effects) -> str:
    """Apply a SiteOpened."""
    versions, keeper = state.versions, state.keeper
    coming, reasons = versions.coming, list(in_the_way(state))
    if coming is None or not versions.is_told or reasons:
        return '; '.join(reasons) or 'no site change was announced'
    gone = frozenset(coming.gone)
    keeper.reopen(gone, [edge for edge in keeper.shut_edges
                         if edge in coming.closing or not gone.isdisjoint(edge)])
    keeper.site_hash = coming.hash
    versions.number += 1
    versions.before, versions.now, versions.coming = versions.now, coming.coming, None
    versions.is_told, versions.taken = False, {}
    versions.history = (*versions.history, Former(
        versions.number, coming.asked_s, coming.operator_id, coming.note))[-KEPT:]
    effects.ways = True
    return ''


def orders_there(state: Fleet) -> Iterator[str]:
    """Yield the ids of orders that have not ended and name a place that the change concerns."""
    coming = state.versions.coming
    if coming is None or not coming.places:
        return
    places = frozenset(coming.places)
    for order_id, order in dict.items(state.live):
        if not places.isdisjoint(places_of(order)) or order.turn and not places.isdisjoint(
                followed_places(state.ledger, order.spec)):
            yield order_id


def places_of(order: OrderRecord) -> Set[str]:
    """Return all places that an order names, or that were chosen for it."""
    found = {order.source, order.origin, order.target, order.refuge}
    parts: Tuple[Union[OrderRecord, Leg], ...] = (order, *order.legs)
    for part in parts:
        found.update((part.pick, part.drop, *part.alternates, *part.places))
    return found


def in_the_way(state: Fleet, affected: Optional[Mapping[str, Optional[str]]] = None
               ) -> List[str]:
    """
    Return in sentences what keeps a change of the site from the next step.

    affected: what the change does to each offline robot, if the caller knows; None for nothing.
    """
    versions = state.versions
    if versions.coming is None:
        return []
    if not versions.is_told:
        orders = list(orders_there(state))
        return [f'orders use affected places: {_named(orders)}'] if orders else []
    return list(_robots_in_the_way(state, versions.coming, affected or {}))


def _robots_in_the_way(state: Fleet, coming: events.SiteProposed,
                       affected: Mapping[str, Optional[str]]) -> Iterator[str]:
    """Yield whoever still keeps to the version in force, or lies where it ends."""
    keeper, versions = state.keeper, state.versions
    gone = frozenset(coming.gone)
    for number, name in enumerate(keeper.names):
        boot_id = keeper.boots[number]
        if keeper.enrolled[number] and boot_id != NOBODY:
            if versions.taken.get(name) == boot_id:
                continue
            if state.robots[name].lost:
                why = f', and the change {affected[name]}' if affected.get(name) else ''
                yield f'{name} is offline{why}: start it, or switch it off and clear it'
            elif gone.isdisjoint(keeper.owned[number]):
                yield f'{name} has not switched yet'
            else:
                yield f'{name} has not switched yet: it must first leave the nodes that change'
        elif not gone.isdisjoint(keeper.owned[number]):
            yield f'{name} is enrolled where the site changes, and has never joined'
    for node in sorted(gone.intersection(keeper.blocked)):
        yield f'cleared robot {keeper.names[keeper.blocked[node]]} blocks a node to be removed'


def _named(things: List[str]) -> str:
    return first_few(sorted(things), 5)
