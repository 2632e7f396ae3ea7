# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What only the leader knows of the things that need a person, and its form on /diagnostics."""

from dataclasses import dataclass
from hashlib import blake2b
import json
from typing import Any, Optional, Tuple

from robot_swarm_orch.domain.dig_orders import has_dig_id
from robot_swarm_orch.domain.order_reasons import Bar, NEEDS_RECOVERY, OrderReason, STRANDED
from robot_swarm_orch.domain.reasons import Reason

LISTED_MAX = 100
"""How many orders, places or robots one cause names."""

OTHERS = 'others'
"""The key of the orders whose causes are too many to list one by one."""

PUT_BACK = 'put_back'
"""The first word of the key of an order whose robot fails to put its load back."""

BY_OPERATOR = Bar.PAUSED, Bar.MANUAL, Bar.STOPPED, Bar.ALARM
"""The bars that one command puts on many robots."""

_ID_MAX, _AGAIN = 56, '-again'
# One closure or pause causes these at many places, or for many robots.
_WIDE = (OrderReason.PLACE_BLOCKED, OrderReason.PLACE_CUT_OFF, OrderReason.WORKED_ON_BEFORE)
_NEVER_ABLE = (Bar.TOO_HEAVY, Bar.LACKS_TOOLS, Bar.OUT_OF_REACH, Bar.NOT_ALLOWED, Bar.NO_ROUTE,
               Bar.BEYOND_RANGE)


@dataclass(frozen=True)
class OrderGroup:
    """
    The orders that are blocked, or have failed, for one cause.

    key: identifies the cause. reason: that of the first order; '' if they wait for `robots[0]`.
    orders: the first of `count`. for_s: since when, 0 if unknown. places: that their reasons name.
    movable: blocked orders that another destination would help, or failed ones that can be
    submitted again. newest: the order that failed last. direct: those of `orders` that do not
    just wait for another of them. in_front: of a buried place, the place to empty first.
    """

    key: str
    reason: str
    orders: Tuple[str, ...]
    count: int
    for_s: float = 0.0
    places: Tuple[str, ...] = ()
    robots: Tuple[str, ...] = ()
    movable: Tuple[str, ...] = ()
    newest: str = ''
    direct: Tuple[str, ...] = ()
    in_front: str = ''


@dataclass(frozen=True)
class OpenIncident:
    """An incident of guided recovery; `name` is its robot, or the id of a stock difference."""

    name: str
    kind: str
    text: str
    node: int
    order_id: str


@dataclass(frozen=True)
class Needs:
    """
    The leader's part of the operator's list.

    set_aside: offline robots that hold up nothing. devices: (name, state) of those out of order.
    has_unfit_robots: some robot's own report is worth reading.
    """

    blocked: Tuple[OrderGroup, ...] = ()
    failed: Tuple[OrderGroup, ...] = ()
    incidents: Tuple[OpenIncident, ...] = ()
    set_aside: Tuple[str, ...] = ()
    devices: Tuple[Tuple[str, str], ...] = ()
    has_unfit_robots: bool = False


def cause_key(cause: Reason) -> str:
    """Return a text that is the same for all orders that one and the same thing holds up."""
    code, args = cause.code, cause.args
    if code in NEEDS_RECOVERY:
        return f'{OrderReason.ROBOT_IN_THE_WAY.name} {args["robot"]}'
    if code is OrderReason.NO_ROBOT:
        named = [who for bar in args['bars'] if not (who := bar.args.get('who', '0')).isdigit()
                 and bar.code not in BY_OPERATOR]
        return ' '.join([code.name, *named, *sorted({
            bar.code.name for bar in args['bars'] if bar.code in _NEVER_ABLE})])
    names = () if code in _WIDE else ('device', 'area', 'group', 'place', 'load', 'order')
    return ' '.join([code.name, *[args[name] for name in names if name in args][:1]])


def place_in(reason: Reason) -> str:
    """Return the first place that a reason names, or ''."""
    return next((part.args['place'] for part in reason.parts() if 'place' in part.args), '')


def retry_id(order_id: str) -> str:
    """Return the id under which a failed order is submitted again."""
    if len(order_id + _AGAIN) <= _ID_MAX:
        return order_id + _AGAIN
    return f'{order_id[:32]}-{blake2b(order_id.encode(), digest_size=8).hexdigest()}{_AGAIN}'


def can_retry(order_id: str, leg: int, pick: str, reason: str) -> bool:
    """Return whether a failed order has left everything as it was, so that it can be repeated."""
    if has_dig_id(order_id):  # a copy would move whichever load is at its pick by then
        return False
    why = OrderReason.read(reason)
    put_back = why.part(OrderReason.LOAD_PUT_BACK)
    return not (leg or put_back and pick not in ('', put_back.args['place']) or why.part(
        *STRANDED, OrderReason.LOAD_MISSING, OrderReason.LOAD_SET_DOWN, OrderReason.PARTS_FAILED,
        OrderReason.RESTORED, OrderReason.WORKED_ON_BEFORE, OrderReason.AFTER_FAILED))


def needs_to_json(needs: Optional[Needs]) -> str:
    """Return the text for /diagnostics; '' while the leader does not know yet."""
    return '' if needs is None else json.dumps(
        {name: [vars(one) for one in value] if name in ('blocked', 'failed', 'incidents')
         else value for name, value in vars(needs).items()}, separators=(',', ':'))


def needs_from_json(text: str) -> Optional[Needs]:
    """Return what `needs_to_json` wrote; None for any other text."""
    try:
        told = json.loads(text)
        return Needs(
            tuple(map(_group, told['blocked'])), tuple(map(_group, told['failed'])),
            tuple(OpenIncident(str(one['name']), str(one['kind']), str(one['text']),
                               int(one['node']), str(one['order_id']))
                  for one in told['incidents']), _texts(told['set_aside']),
            tuple((str(name), str(state)) for name, state in told['devices']),
            bool(told['has_unfit_robots']))
    except (KeyError, OverflowError, RecursionError, TypeError, ValueError):
        return None


def _group(one: Any) -> OrderGroup:
    group = OrderGroup(
        str(one['key']), str(one['reason']), _texts(one['orders']), int(one['count']),
        float(one['for_s']), _texts(one['places']), _texts(one['robots']), _texts(one['movable']),
        str(one['newest']), _texts(one['direct']), str(one['in_front']))
    if not (group.orders and 0.0 <= group.for_s < 1e9):
        raise ValueError('no orders, or an impossible duration')
    return group


def _texts(values: Any) -> Tuple[str, ...]:
    return tuple(map(str, values))
