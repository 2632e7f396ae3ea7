# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Storage places as slots: each takes one pallet, so no two drops may aim at one.

A slot is

- *aimed at* by the order that will set its load down there, from its assignment (or from when the
  place was chosen) until it has;
- *kept* for the orders that picked, or will pick, from it, until their drop is done: so the load
  can be put back. Of several the first that has to gets it; the others go elsewhere.
  In a deep lane it is kept only until the load has left the lane (`events.PickPlaceFreed`);
- *occupied* by a load, from a drop there until a pick from there, or by the word of a person.

What is occupied is in the ledger (`ledger.py`); the rest follows from the orders. A slot of which
nothing is known may still hold a load: whoever orders a pick says that there is one. Stations take
any number of loads, so they are no slots; who aims at them is known all the same, and who is on
the way to a charger or parking place, or there.

A place that was chosen from a place group is *reserved* until the step there is done. Unless it
is a station, it is not chosen for a second order. A slot that an open order has yet to use is
*named*.
"""

from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.legs import legs_of
from robot_swarm_orch.coordinator.state.saga import ENDED, SETTING_DOWN, State
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.types import OrderKind

_ON_THE_WAY = frozenset((
    State.TO_PICK, State.AT_PICK, State.PICKING, State.PICK_IN_DOUBT, State.TO_DROP,
    State.AT_DROP, State.DROPPING, State.DROP_IN_DOUBT))
_TO_THE_PICK = frozenset((State.TO_PICK, State.AT_PICK, State.PICKING, State.PICK_IN_DOUBT))
_AT_WORK = frozenset((State.GOING, State.TO_WORK, State.AT_WORK, State.WORKING))
_WITH_PLACE = _ON_THE_WAY | _AT_WORK | {State.ACTING, State.ACT_IN_DOUBT}


class Slots:
    """Who aims at which place, and the `ledger` of what stands where."""

    def __init__(self):
        """Start without any slot."""
        self.ledger = Ledger()
        self._aims = {}   # place -> set of ids of those that will set down, or go, there
        self._kept = {}   # slot -> set of ids of those that picked, or will pick, from it
        self._reserved = {}  # place -> set of ids of those for which it was chosen
        self._of = {}     # order id -> (place aimed at, slot kept, place reserved), '' for none
        self._named = {'pick': {}, 'drop': {}}  # place -> ids of those that have yet to use it
        self._named_by = {}  # order id -> (pick, drop) of each such leg
        self._changed = set()  # places where `why_taken` may answer otherwise now

    @property
    def places(self) -> frozenset:
        """Return the names of the slots."""
        return self.ledger.slots

    @property
    def loads(self) -> dict:
        """Return the name of the load in each occupied slot."""
        return self.ledger.stock

    @property
    def planned_picks(self) -> dict:
        """Return by place or place group the orders with a pick there that has not begun."""
        return self._named['pick']

    @property
    def planned_drops(self) -> dict:
        """Return the same for drops."""
        return self._named['drop']

    def lay(self, places) -> None:
        """Fix which places are slots."""
        self.ledger.set_slots(frozenset(places))
        self._changed.update(self._aims)

    def rename(self, names) -> None:
        """Call slots otherwise: old name -> new name. The orders are to be noted anew."""
        self.ledger.rename(names)

    def note(self, order) -> None:
        """Bring what an OrderRecord aims at and keeps up to date."""
        order_id = order.order_id
        self._note_named(order_id, _legs_ahead(order))
        claims = (*_claims_of(order), _reserved_by(order))
        known = self._of.get(order_id, ('', '', ''))
        if claims == known:
            return
        for index, place, was in zip((self._aims, self._kept, self._reserved), claims, known):
            if place != was:
                self._changed.update(self.places.intersection((place, was)))
            if was:
                index[was].discard(order_id)
                if not index[was]:
                    del index[was]
            if place:
                index.setdefault(place, set()).add(order_id)
        if any(claims):
            self._of[order_id] = claims
        else:
            del self._of[order_id]

    def _note_named(self, order_id, legs) -> None:
        known = self._named_by.pop(order_id, ())
        if legs:
            self._named_by[order_id] = legs
        for step, index in enumerate(self._named.values()) if legs != known else ():
            for place in {leg[step] for leg in known}:
                index[place].discard(order_id)
                if not index[place]:
                    del index[place]
            for leg in legs:
                index.setdefault(leg[step], set()).add(order_id)

    def take(self, place) -> None:
        """Empty a slot without any check, as log entries from before the ledger do."""
        self._changed.update(self.places & {place})
        if self.ledger.is_open:
            self.ledger.clear(place, 0)
        else:
            self.loads.pop(place, None)

    def put(self, place, load) -> None:
        """Replace the load of a slot without any check, as those entries do."""
        if place not in self.places:
            return
        self.take(place)
        if self.ledger.is_open and load:
            self.ledger.move(load, 0, place=place)
        else:
            self.loads[place] = load

    def mark_changed(self, places) -> None:
        """Note places whose stock the ledger has changed."""
        self._changed.update(places)

    def picks_at(self, place):
        """Return the orders under way that have picked, or will pick, at a place."""
        return self._kept.get(place, ())

    def planned_at(self, place, step):
        """Return the orders with a leg that has not begun and has a slot as 'pick' or 'drop'."""
        return self._named[step].get(place, ()) if place in self.places else ()

    def affected_orders(self) -> list:
        """Return the orders that aim at a slot whose use has changed since the last call."""
        found = [order_id for place in self._changed for order_id in self._aims.get(place, ())]
        self._changed.clear()
        return found

    def aims_at(self, place, order_id='') -> tuple:
        """Return the other orders that will set a load down, charge or park at a place."""
        return _others(self._aims.get(place, ()), order_id)

    def why_taken(self, place, order_id='') -> str:
        """Return why an order may not set its load down at a place, '' if it may."""
        if place not in self.places:
            return ''
        if place in self.loads:
            load = self.loads[place]
            return (OrderReason.PLACE_HOLDS_LOAD(place=place, load=load) if load
                    else OrderReason.PLACE_OCCUPIED(place=place))
        for other in self.aims_at(place, order_id):
            return OrderReason.PLACE_AIMED_AT(place=place, order=other)
        kept = self._kept.get(place, ())
        for other in () if order_id in kept else _others(kept, order_id):
            return OrderReason.PLACE_KEPT(place=place, order=other)
        return ''

    def why_reserved(self, place, order_id='') -> str:
        """Return for which other order a place was chosen from a place group, '' if for none."""
        for other in _others(self._reserved.get(place, ()), order_id):
            return OrderReason.PLACE_RESERVED(place=place, order=other)
        return ''

    def why_no_load(self, place, order_id='') -> str:
        """Return why a slot has no load that an order could have, '' if it has or is no slot."""
        if place not in self.places:
            return ''
        if place not in self.loads:
            return OrderReason.PLACE_EMPTY(place=place)
        for other in _others(self._kept.get(place, ()), order_id):
            return OrderReason.LOAD_CLAIMED(place=place, order=other)
        return ''

    def is_named(self, place, step) -> bool:
        """Return whether a leg that has not begun names a slot as its 'pick' or 'drop'."""
        return place in self.places and place in self._named[step]

    def to_plain(self) -> tuple:
        """Return what must be remembered as plain values, the same for equal states."""
        plain = tuple(sorted(self.places)), tuple(sorted(self.loads.items()))
        return (*plain, self.ledger.to_plain()) if self.ledger.is_open else plain

    @classmethod
    def from_plain(cls, plain) -> 'Slots':
        """Return what `to_plain` described; the live orders are still to be noted."""
        slots = cls()
        slots.ledger = Ledger(slots=frozenset(plain[0]), stock=dict(plain[1]))
        if len(plain) > 2:
            slots.ledger.restore(plain[2])
        return slots


def _others(order_ids, order_id):
    """Return the others in one order, the same in all replicas."""
    return tuple(sorted(other for other in order_ids if other != order_id))


def _claims_of(order):
    """Return the place that an order aims at and the slot that it keeps, '' for none."""
    state = order.state
    if state in _ON_THE_WAY or state in SETTING_DOWN:
        return (order.refuge if state in SETTING_DOWN else order.place('drop'),
                '' if order.has_freed_pick else order.place('pick'))
    if state in _AT_WORK and order.leg_kind in (OrderKind.CHARGE, OrderKind.PARK):
        return order.place('drop'), ''
    return '', ''


def _reserved_by(order):
    """Return the place of a place group that an order is yet to be done with, or ''."""
    if not order.place_groups or order.state not in _WITH_PLACE:
        return ''
    which = 'pick' if order.state in _TO_THE_PICK else 'drop'
    return order.place(which) if order.place_group(which) else ''


def _legs_ahead(order):
    """Return (pick, drop) of each transport of an order that has not begun."""
    spec, waits = order.spec, order.state == State.WAITING
    if spec.kind == OrderKind.MOVE:
        return ((order.source or spec.pick, spec.drop),) if waits else ()
    if spec.kind != OrderKind.SEQUENCE or order.state in ENDED:
        return ()
    return tuple((order.source or leg.pick if number == order.leg else leg.pick, leg.drop)
                 for number, leg in enumerate(legs_of(order))
                 if number >= order.leg + (not waits) and leg.kind == OrderKind.MOVE)
