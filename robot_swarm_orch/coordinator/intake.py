# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The door for orders: what is refused before it reaches the log, and why."""

from dataclasses import fields, replace
from itertools import chain, islice
import re
from typing import Callable, Iterable, Optional

from robot_swarm_orch.coordinator.state.ledger import Ledger
from robot_swarm_orch.coordinator.state.load_following import followed_loads
from robot_swarm_orch.domain.action_parameters import faults_of, PLAIN, Work
from robot_swarm_orch.domain.error_codes import ALSO, coded, Fault, Refusal, words_of
from robot_swarm_orch.domain.order_reasons import OrderReason
from robot_swarm_orch.domain.orders import (
    ADDED_FIELDS, AFTER_MAX, CHOICES_MAX, is_group, Leg, Order)
from robot_swarm_orch.domain.reasons import as_reason
from robot_swarm_orch.domain.recurrence import ID_MAX, rule_of
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.workflow.place_groups import places_for, VISITS
from robot_swarm_orch.types import content_digest, OrderKind, OrderState, OrderStatus
from robot_swarm_orch.util.spelling import did_you_mean

# With what is put behind it for parts and rescues, an id still fits the 64 of the messages.
_ORDER_ID = re.compile(r'[A-Za-z0-9_.-]{1,56}')
_OURS = re.compile(r'.*\.[pr][0-9]+')
_SERVING = (PlaceKind.STORAGE, PlaceKind.STATION)
_LEGS_AT_MOST = 1000
"""Legs of one order, places to inspect counted one by one."""

_NAMED_AT_MOST = 3  # wrong places that one refusal names

_NEEDS = {
    OrderKind.MOVE: ('pick', 'drop'), OrderKind.GO: ('drop',), OrderKind.INSPECT: ('places',),
    OrderKind.CHARGE: (), OrderKind.PARK: ('drop',), OrderKind.SEQUENCE: ('legs',),
    OrderKind.ACT: ('drop',)}
_MAY_HAVE = {OrderKind.MOVE: ('alternates',), OrderKind.CHARGE: ('drop',)}
# What says where to drive or what to do there, and the kind to order for whoever gives it.
_MEANT = {'pick': OrderKind.MOVE, 'drop': OrderKind.GO, 'alternates': OrderKind.MOVE,
          'places': OrderKind.INSPECT, 'legs': OrderKind.SEQUENCE}
_MANY = ('alternates', 'places', 'legs')
_WORK = {OrderKind.MOVE: ('pick_parameters', 'drop_parameters', 'confirm'),
         OrderKind.GO: ('confirm',),
         OrderKind.INSPECT: ('parameters',),
         OrderKind.ACT: ('action', 'repeatable', 'parameters', 'confirm')}
# What the places of a kind of order must be for.
_ONLY = {OrderKind.CHARGE: ((PlaceKind.CHARGER,), 'charging'),
         OrderKind.PARK: ((PlaceKind.PARKING,), 'parking')}


def required_fields(kind):
    """Return the fields that an order or leg of a kind must have, those of its work too."""
    return _NEEDS[kind] + ('action',) * (kind == OrderKind.ACT)


def why_refused(order, site, robots=None, inspect_places_max=25):
    """
    Return why an order (types.Order) can't be accepted on this site (`refusals`), '' if it can.

    robots: names of those that are known, None if that does not matter. inspect_places_max: places
    that one robot inspects in one go; an order for more is split, a part of a sequence can't be.
    """
    return ALSO.join(coded(Refusal.INVALID, *fault) for fault in _faults(
        order, site, robots, inspect_places_max))


def _faults(order, site, robots, inspect_places_max):
    """Return what is wrong with an order."""
    if not _ORDER_ID.fullmatch(order.order_id):
        return [Fault('order_id must be 1 to 56 of the characters A-Z a-z 0-9 _ . -')]
    if _OURS.fullmatch(order.order_id):
        return [Fault('order_id has the suffix of a part (.p1) or of a rescue (.r1), which is '
                      'reserved for the fleet')]
    faults = _faults_of_terms(order) if order.terms else []
    if faults:
        return faults
    if robots is not None and order.robot and order.robot not in robots:
        return [Fault(f'unknown robot {order.robot!r}' + did_you_mean(order.robot, robots),
                      'robot')]
    if len({*order.tools, *_actions_of(order)}) > CHOICES_MAX:
        return [Fault(f'it requires more than {CHOICES_MAX} tools and actions', 'tools')]
    if order.kind != OrderKind.SEQUENCE:
        return _faults_of_part(order, site) or _faults_of_load(order, order.load_id, site)
    faults = _faults_of_fields(order) or _faults_of_work(order)
    if faults:
        return faults
    for number, leg in enumerate(order.legs):
        faults = _faults_of_part(leg, site) or _faults_of_load(leg, leg.load_id, site)
        if not faults and len(leg.places) > inspect_places_max:
            faults = [Fault(
                f'it has {len(leg.places)} places to inspect, more than the {inspect_places_max} '
                'allowed for one robot: submit them as a separate order')]
        if faults:
            return [Fault(f'leg {number}: {words}', f'legs/{number}/{where}'.rstrip('/'))
                    for words, where in faults]
    return []


def _faults_of_terms(order):
    """Return what is wrong with what an order has to do with others and with time."""
    for name, value in order.added:
        low, high = (ADDED_FIELDS[name].metadata[end] for end in ('low', 'high'))
        if low is not None and value < low or high is not None and value > high:
            return [Fault(f'{name} is {value}: it must be between {low} and {high}', name)]
    if order.group and not is_group(order.group):
        return [Fault(f'group {order.group[:80]!r} must be a name of 1 to 64 characters without '
                      '/ \\ and %', 'group')]
    if len(order.after) > AFTER_MAX:
        return [Fault(f'it comes after {len(order.after)} orders; at most {AFTER_MAX} are '
                      'allowed', 'after')]
    if order.order_id in order.after:
        return [Fault('it cannot come after itself', 'after')]
    if order.appointment_s and order.appointment_s < order.not_before_s:
        return [Fault('its appointment is before its earliest start time',
                      'appointment')]
    return _faults_of_repetition(order) if order.repeat else []


def _faults_of_repetition(order):
    try:
        rule_of(order.repeat)
    except ValueError as error:
        return [Fault(str(error), 'repeat')]
    if len(order.order_id) > ID_MAX:
        return [Fault(f'the id of a repeated order has at most {ID_MAX} characters: each '
                      'repetition appends a timestamp', 'repeat')]
    return []


def why_not_after(order, state_of):
    """
    Return why an order can't come after those that it names, '' if it can.

    state_of(order_id): the OrderState of an order, None if it is not known.
    """
    faults = []
    for number, other in enumerate(order.after):
        state = state_of(other)
        if state is None:
            words = (f'it comes after order {other!r}, which is unknown: submit that order '
                     'first, or earlier in the same request')
        elif state in (OrderState.FAILED, OrderState.CANCELLED):
            words = f'it comes after order {other}, which is {state.name.lower()}'
        else:
            continue
        faults.append(coded(Refusal.INVALID, words, f'after/{number}'))
    return ALSO.join(faults[:_NAMED_AT_MOST])


def why_no_transport(leg: Leg, site: Site) -> Optional[str]:
    """Return what is wrong with the places of a transport."""
    faults = _faults_of_part(leg, site) or _faults_of_load(leg, leg.load_id, site)
    return faults[0][0] if faults else None


def why_not_located(order: Order, ledger: Ledger, site: Site,
                    coming: Callable[[], Iterable[Order]]) -> Optional[str]:
    """Return why the fleet cannot find a load without a pick; coming: uncommitted orders."""
    if not followed_loads(order):
        return None
    if not ledger.is_open:
        return coded(Refusal.INVALID, 'an order without a pick needs the load ledger: upgrade '
                     'and start all coordinators first', 'pick')

    def will_move(load_id: str, number: int) -> bool:
        earlier = chain(order.legs[:number], (
            part for other in coming() for part in other.legs or (other,)))
        return load_id in ledger.named_by or load_id in ledger.claimed_by or any(
            part.kind == OrderKind.MOVE and part.load_id == load_id for part in earlier)

    for number, part in enumerate(order.legs or (order,)):
        if part.kind != OrderKind.MOVE or part.pick:
            continue
        load_id, place, words = part.load_id, ledger.place_of(part.load_id), None
        if place not in site.places and (
                place or not (ledger.robot_of(load_id) or will_move(load_id, number))):
            words = (f'the location of the load {load_id!r} is unknown: give its pick place, or '
                     'record it in the stock')
        elif place in (part.drop, *part.alternates) and not (
                order.after or order.not_before_s or order.appointment_s or order.repeat
                or will_move(load_id, number)):
            words = OrderReason.LOAD_IS_THERE(load=load_id, place=place)
        if words:
            return (coded(Refusal.INVALID, f'leg {number}: {words}', f'legs/{number}/load_id')
                    if order.legs else coded(Refusal.INVALID, words, 'load_id'))
    return None


def why_none(order_id, reason):
    """Return why an order is refused that is wanted only together with another, refused one."""
    is_full = as_reason(reason).code is OrderReason.QUEUE_FULL
    code = Refusal.QUEUE_FULL if is_full else Refusal.INVALID
    return coded(code, 'the all-or-none batch is rejected because of one order: order '
                 f'{order_id}: {words_of(reason)}')


def _faults_of_part(part, site):
    """Return what is wrong with an order or leg that is no sequence."""
    faults = _faults_of_fields(part) or _faults_of_work(part)
    if faults:
        return faults
    if part.kind == OrderKind.MOVE:
        drops = (part.drop, *part.alternates)
        if part.pick and part.pick in drops:
            return [Fault(f'pick and drop are the same place {part.pick!r}', 'pick')]
        if len(set(drops)) < len(drops):
            return [Fault('drop and alternates name a place twice', 'alternates')]
        if part.alternates and part.drop in site.place_groups:
            return [Fault(f'{part.drop!r} is a place group, which takes no alternates: add them '
                          'to the group', 'alternates')]
        ends = {'pick': part.pick, 'drop': part.drop}
        places = {where: name for where, name in ends.items()
                  if name and name not in site.place_groups}
        return _wrong_groups(ends, part.kind, site) or _wrong_places(
            {**places, **_numbered('alternates', part.alternates)}, site, _SERVING, 'loads')
    if part.kind in VISITS and part.drop in site.place_groups:
        return _wrong_groups({'drop': part.drop}, part.kind, site)
    if part.kind == OrderKind.INSPECT:
        if len(part.places) > _LEGS_AT_MOST:
            return [Fault(f'an inspect needs 1 to {_LEGS_AT_MOST} places, not '
                          f'{len(part.places)}', 'places')]
        return _wrong_places(_numbered('places', part.places), site)
    if part.kind == OrderKind.CHARGE and not part.drop:
        return [] if site.chargers else [Fault(f'site {site.name} has no charger')]
    return _wrong_places({'drop': part.drop}, site, *_ONLY.get(part.kind, ()))


def _wrong_groups(names, kind, site):
    """Return which place groups, given by member, have no place for a kind of order."""
    needed = 'parking place' if kind == OrderKind.PARK else 'storage place or station'
    return [Fault(f'place group {name!r} has no {needed}', where) for where, name in names.items()
            if name in site.place_groups and not places_for(site, name, kind)]


def _faults_of_work(part):
    """Return what is wrong with how the steps of an order or leg are to be done."""
    work, takes = part.work, _WORK.get(part.kind, ())
    if part.kind == OrderKind.ACT and not work.action:
        return [Fault('an act needs an action: the name of the custom action to run there',
                      'action')]
    if work == PLAIN:
        return []
    for field in fields(Work):
        if getattr(work, field.name) and field.name not in takes:
            instead = (f'give {" or ".join(takes[:2])}' if part.kind == OrderKind.MOVE else
                       'leave it out')
            return [Fault(f'{_a(part.kind)} takes no {field.name}: {instead}', field.name)]
    faults = [Fault(words, where) for words, where in faults_of(work)]
    if not faults and work.confirm and work.confirm.at != 'drop' and part.kind != OrderKind.MOVE:
        return [Fault(f'{_a(part.kind)} has no pick: confirm at drop', 'confirm/at')]
    return faults


def _faults_of_load(part, load_id, site):
    """Return which places of an order or leg do not take its load, for the kind that it is of."""
    if part.kind != OrderKind.MOVE or not site.load_kinds:
        return []
    kind = site.kind_of_load(load_id)
    if kind is not None and part.drop in site.place_groups:
        return [] if any(map(kind.takes, site.place_groups[part.drop])) else [Fault(
            f'no place of {part.drop!r} takes a {kind.name}, and {load_id!r} is one', 'drop')]
    return [Fault(f'place {place!r} takes no {kind.name}'
                  + f' of {kind.size}' * (place in kind.too_small) + f', and {load_id!r} is one',
                  where)
            for where, place in {'drop': part.drop,
                                 **_numbered('alternates', part.alternates)}.items()
            if kind is not None and not kind.takes(place)][:_NAMED_AT_MOST]


def of_its_kind(order, site):
    """
    Return an order that asks for robots that can do it.

    They can carry its loads, by the kinds of these, and have its actions among their tools.
    """
    loads = [leg.load_id for leg in order.legs] or [order.load_id]
    kinds = [kind for kind in map(site.kind_of_load, loads) if kind is not None]
    actions = _actions_of(order)
    if not kinds and not actions:
        return order
    mass_kg = order.load_mass_kg or max((kind.mass_kg for kind in kinds), default=0.0)
    tools = dict.fromkeys((*order.tools, *actions,
                           *(tool for kind in kinds for tool in kind.tools)))
    return replace(order, load_mass_kg=mass_kg, tools=tuple(tools))


def place_groups_of(order, site):
    """Return the place groups that an order picks from or drops at."""
    if not site.place_groups:
        return ()
    return tuple(sorted({name for part in (order, *order.legs) for name in (part.pick, part.drop)
                         if name in site.place_groups}))


def visits_group(order, site):
    """Return whether an order leads to a place group with a leg that moves no load."""
    return any(part.kind in VISITS and part.drop in site.place_groups
               for part in (order, *order.legs))


def _actions_of(order):
    """Return the names of all actions of an order."""
    return tuple(part.work.action for part in (order, *order.legs) if part.work.action)


def _numbered(field, names):
    """Return the names in a list field by the member that holds each."""
    return {f'{field}/{number}': name for number, name in enumerate(names)}


def _faults_of_fields(part):
    """
    Return which field an order or leg of this kind lacks, or can't have.

    What would be left out silently is refused: whoever gives a pick expects that a load is moved.
    """
    needs = _NEEDS.get(part.kind)
    if needs is None:
        return [Fault(f'unknown kind {int(part.kind)}')]
    for name in needs:
        if not getattr(part, name, ()) and not (name == 'pick' and part.load_id):
            what = (f'1 to {_LEGS_AT_MOST} places' if name == 'places' else
                    'a pick or a load_id' if name == 'pick' else
                    name if name in _MANY else f'a {name}')
            return [Fault(f'{_a(part.kind)} needs {what}')]
    for name, kind in _MEANT.items():
        if getattr(part, name, ()) and name not in (*needs, *_MAY_HAVE.get(part.kind, ())):
            out = 'them' if name in _MANY else 'it'
            return [Fault(f'{_a(part.kind)} takes no {name}: leave {out} out, or order '
                          f'{_a(kind)}')]
    return []


def _a(kind):
    """Return the name of a kind of order with its article."""
    article = 'an' if kind in (OrderKind.INSPECT, OrderKind.ACT) else 'a'
    return f'{article} {OrderKind(kind).name.lower()}'


def why_no_load_place(name, site):
    """Return why no load can be picked up or set down at a place, '' if it can."""
    return _why_no_place(name, site, _SERVING, 'loads')


def _wrong_places(names, site, *wanted):
    """Return what is wrong with some places, given by member; of many the first few."""
    faults = (Fault(why_not, where) for where, name in names.items()
              if (why_not := _why_no_place(name, site, *wanted)))
    return list(islice(faults, _NAMED_AT_MOST))


def _why_no_place(name, site, kinds=tuple(PlaceKind), purpose=''):
    place = site.places.get(name)
    if not name:
        return 'a place has no name'
    if name in site.place_groups:
        return f'{name!r} is a place group: only a move, go, park or act order can name one'
    if place is None:
        return f'unknown place {name!r}' + did_you_mean(name, [*site.places, *site.place_groups])
    if place.kind not in kinds:
        return f'place {name!r} is for {place.kind.name.lower()}, not for {purpose}'
    return ''


def why_another(order, content):
    """Return why an order may not have the id of one with this digest, '' if it is the same."""
    if order.only_asks or not content or content_digest(order) == content:
        return ''
    return coded(Refusal.ID_REUSED, (
        f'id reused: order {order.order_id} was accepted with other content, and is unchanged; '
        'give a new order a new id'))


def unknown(order, term):
    """Return the answer to a question about an order that is not known."""
    return OrderStatus(order.order_id, order.trace_id, term, 0, OrderState.UNKNOWN)


def refusal(order, term, reason):
    """Return the status that refuses an order."""
    return OrderStatus(order.order_id, order.trace_id, term, 0, OrderState.REFUSED, '', reason,
                       order.priority, order.deadline_s)
