# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws orders, operator commands and queries from their descriptors, as scenario events."""

from dataclasses import Field, fields
from typing import Any, Dict, List

from robot_swarm_orch.coordinator.intake import required_fields, why_refused
from robot_swarm_orch.coordinator.state.lane_stock import loads_in_front
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.command_descriptor import Descriptor
from robot_swarm_orch.domain.confirmations import Confirm
from robot_swarm_orch.domain.orders import ADDED_FIELDS, Leg, MOMENTS, OrderKind, OrderSpec
from robot_swarm_orch.domain.recovery import Incident, NEEDS_PLACE
from robot_swarm_orch.sim.scenarios.parse_orders import parse_order
from robot_swarm_orch.sim.scenarios.queries import QUERIES
from robot_swarm_orch.sim.verification.random_operator.values import Values
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.sections import Section

_TRIES = 5  # to draw an order that the fleet would accept


def _fields_of(cls: Any) -> Dict[str, Field]:
    """Return the fields of an order or leg besides its id and kind, with those of its work."""
    return {one.name: one for one in (*fields(cls), *fields(Work))
            if one.name not in ('order_id', 'kind', 'work')}


class Orders:
    """Draws orders; each run has its own shares of the kinds and of the optional fields."""

    def __init__(self, values: Values):
        """Draw the shares."""
        self._values, self._rng = values, values.rng
        self._fields, self._leg_fields = {**_fields_of(OrderSpec), **ADDED_FIELDS}, _fields_of(Leg)
        self._shares = {name: self._rng.choice((0.0, 0.0, 0.05, 0.3)) for name in self._fields}
        self._shares['load_id'] = self._rng.choice((0.2, 0.9, 0.9))
        self._kinds = [kind for kind in OrderKind if self._rng.random() < 0.6]
        self._kinds += [OrderKind.MOVE] * (1 + len(self._kinds))
        self._group_share = self._rng.choice((0.0, 0.1, 0.5))
        self._earlier: List[Document] = []

    def draw(self) -> Document:
        """Return a new order, a duplicate of a recent one, or one that moves its load on."""
        rng = self._rng
        order, roll = self._part(self._fields, self._kinds), rng.random()
        if self._earlier and roll < 0.3:
            recent = rng.choice(self._earlier[-3:])
            order = recent if roll < 0.12 or not {'pick', 'drop'} <= set(recent) else {
                **recent, 'pick': recent['drop'], 'drop': self._end(OrderKind.MOVE, 'drop')}
        return self._with_id(order)

    def draw_for(self, robot: str) -> Document:
        """Return an order of any kind and priority for one robot, whatever its state."""
        return self._with_id({**self._part(self._fields, list(OrderKind)), 'robot': robot,
                              'priority': self._values.field('priority', 0)})

    def draw_from(self, slot: str) -> Document:
        """Return an order that ships the load in a slot."""
        return self._with_id({
            'kind': 'move', 'pick': slot, 'drop': self._values.name(self._values.site.stations),
            'load_id': self._rng.choice(('', *[self._values.state.slots.loads[slot]] * 3))})

    def draw_by_load(self) -> Document:
        """Return an order that names only a load, mostly a stored one, and its destination."""
        values = self._values
        return self._with_id({'kind': 'move', 'drop': self.destination(), 'load_id': values.name(
            [values.load()], sorted(values.state.slots.loads.values()))})

    def draw_buried(self) -> Document:
        """Return an order for a stored load, mostly one that others are in front of."""
        values, site = self._values, self._values.site
        stock = sorted(values.state.slots.loads)
        return self._move_from(values.name(stock, [
            place for place in stock if (lane := site.deep_lane_of(place))
            and loads_in_front(values.state, lane, place, lane.is_fifo)]),
            values.name(site.stations))

    def draw_swap(self) -> List[Document]:
        """Return orders by which two or three stored loads take each other's places."""
        stock = sorted(self._values.state.slots.loads)
        places = self._rng.sample(stock, min(len(stock), self._rng.choice((2, 2, 2, 3))))
        return list(map(self._move_from, places, places[1:] + places[:1]))

    def _move_from(self, slot: str, drop: str) -> Document:
        """Return an order that names the load in a slot, or the slot, or both."""
        load = self._values.state.slots.loads.get(slot)
        return self._with_id({'kind': 'move', 'drop': drop, 'priority': 150, **self._rng.choice((
            {'pick': slot}, *[{'load_id': load}, {'pick': slot, 'load_id': load}] * bool(load)))})

    def destination(self) -> str:
        """Return where a load may go; half of the time a deep lane."""
        return (self._values.name(self._values.site.deep_lanes) if self._rng.random() < 0.5
                else self._end(OrderKind.MOVE, 'drop'))

    def _with_id(self, order: Document) -> Document:
        values = self._values
        self._earlier.append(order)
        values.order_ids.append(values.order_id() if values.makes_mistake()
                                else f'o{len(self._earlier)}')
        return {'order_id': values.order_ids[-1], **order}

    def _part(self, known: Dict[str, Field], kinds: List[OrderKind]) -> Document:
        """Return an order or leg; it keeps what the fleet would reject only by mistake."""
        kind = self._rng.choice([one for one in kinds
                                 if known.keys() >= set(required_fields(one))])
        is_careless = self._values.makes_mistake()
        for _ in range(_TRIES):
            part: Document = {'kind': kind.name.lower()}
            for name in required_fields(kind):
                if not is_careless or self._rng.random() < 0.8:
                    part[name] = self._value(known[name], kind, part)
            if is_careless or self._is_valid(part):
                break
        for name, field in known.items():
            if name not in part and self._rng.random() < self._shares[name]:
                more = {**part, MOMENTS.get(name, name): self._value(field, kind, part)}
                part = more if is_careless or self._is_valid(more) else part
        return part

    def _is_valid(self, part: Document) -> bool:
        order = parse_order(Section(part, 'order', None), 'draft')
        try:
            return not why_refused(order, self._values.site)
        except Exception:  # submit it, so that the exception becomes a finding that replays
            return True

    def _value(self, field: Field, kind: OrderKind, part: Document) -> Json:
        values, name = self._values, field.name
        if name in ('pick', 'drop'):
            return self._end(kind, name)
        if name == 'load_id':
            return values.name([values.load()], [values.state.slots.loads.get(part.get('pick'))])
        if name in MOMENTS:
            return values.moment()
        if name == 'legs':
            return values.several(lambda: self._part(self._leg_fields, self._kinds),
                                  self._rng.randint(1, 2))
        if name == 'after':
            return values.several(values.order_id)
        if name == 'confirm':
            return _some_fields(values, Confirm(), 0.7)
        if name.endswith('parameters'):
            return {'height': values.field('height', self._rng.choice((True, 1, 1.0, 'text')))}
        return values.field(name, '' if field.type is str else field.default,
                            field.metadata.get('low'), field.metadata.get('high'))

    def _end(self, kind: OrderKind, step: str) -> str:
        """Return the pick or drop of an order: mostly one at which it could succeed now."""
        values, site = self._values, self._values.site
        if self._rng.random() < self._group_share:
            return values.name(site.place_groups)
        if kind != OrderKind.MOVE:
            return values.name([values.place()], {OrderKind.PARK: site.parking,
                                                  OrderKind.CHARGE: site.chargers}.get(kind, ()))
        slots = [name for name in site.storage
                 if (name in values.state.slots.loads) == (step == 'pick')]
        places = [*slots * 2, *site.stations]
        if step == 'pick':  # where a robot is, so that less of the run is empty driving
            places += 4 * [name for name in map(values.fleet.nearest_place, values.fleet.robots)
                           if name in places]
        return values.name([values.load_place()], places)


def draw_arguments(values: Values, descriptor: Descriptor) -> Document:
    """Return the arguments of a command; of its optional targets, a message carries only one."""
    target = values.rng.choice((*descriptor.targets[:1] * 3, *descriptor.targets, None))
    return {one.name: values.argument(descriptor, one) for one in descriptor.arguments
            if not descriptor.is_optional(one) or one.name not in values.unused
            and (one is target if one in descriptor.targets else values.rng.random() < 0.5)}


def draw_answers(values: Values, incident: Incident) -> Document:
    """Return the arguments of `recover`: any of the offered answers, whether true or not."""
    answers = {'robot': incident.robot}
    for subject, choices in (('robot', incident.robot_choices), ('load', incident.load_choices)):
        if choices:
            answer = answers[f'{subject}_is'] = values.rng.choice((choices[0], *choices))[0]
            if answer in NEEDS_PLACE:
                answers[f'{subject}_at'] = values.field(f'{subject}_at', '')
    return answers


def draw_question(values: Values, name: str) -> Document:
    """Return the fields of a query."""
    default = QUERIES[name].default
    return _some_fields(values, default, 1.0 / max(1, len(fields(default))))


def _some_fields(values: Values, default: Any, share: float) -> Document:
    return {name: values.field(name, example) for name, example in vars(default).items()
            if values.rng.random() < share}
