# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The rows of blocked and failed orders, one for each cause."""

from typing import List, Sequence

from robot_swarm_orch.domain.needs import OrderGroup, OTHERS, PUT_BACK
from robot_swarm_orch.domain.order_reasons import Bar, BY_ALARM, NEEDS_RECOVERY, OrderReason
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.operations.attention import remedies
from robot_swarm_orch.operations.attention.row import (
    DELAY_S, ORDER_BLOCKED, ORDER_FAILED, Remedy, Row, sentence, Subject)
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.types import Mode
from robot_swarm_orch.util.wording import counted

_CLOSED = OrderReason.PLACE_BLOCKED, OrderReason.PLACE_CUT_OFF
_OCCUPIED = OrderReason.PLACE_HOLDS_LOAD, OrderReason.PLACE_OCCUPIED
_ABSENT = OrderReason.PLACE_EMPTY, OrderReason.LOAD_NOT_FOUND
_REDIRECTS_MAX = 3
_ADVICE = {Bar.DRAINED: 'return a robot to service',
           Bar.PAUSED: 'resume the robots when they may continue',
           Bar.MANUAL: 'switch the robots back to automatic mode'}


def of_blocked(picture: Picture, group: OrderGroup) -> Row:
    """Return the row of the orders that one cause blocks."""
    why = OrderReason.read(group.reason)
    found = [*_unblocking(picture, group, why), *map(remedies.redirect,
                                                     group.movable[:_REDIRECTS_MAX])]
    if group.direct and group.key != OTHERS:
        found.append(remedies.cancel(group.direct))
    return _row(ORDER_BLOCKED, group, ('is blocked', 'are blocked'), why, _advice(group, why),
                found, DELAY_S)


def _advice(group: OrderGroup, why: Reason) -> str:
    if group.key.partition(' ')[0] == PUT_BACK:
        return ('check the place and the robot. If its load is gone, switch the robot off and '
                'recover it')
    if why.part(Bar.CHARGING, Bar.LOW_BATTERY):
        return 'check that a charger is free and reachable, and that a full battery is enough'
    if why.part(Bar.BEYOND_RANGE):
        return 'add a charger near its places, or cancel the order'
    if why.part(Bar.TOO_HEAVY, Bar.LACKS_TOOLS, Bar.OUT_OF_REACH, Bar.NOT_ALLOWED):
        return 'bring in a robot that can do it, or cancel the order'
    held = why.part(*_ADVICE)
    return _ADVICE[held.code] if held else why.remedy(True, order=group.orders[0]) or (
        'resolve this, choose another destination, or cancel the order' if group.movable
        else 'resolve this, or cancel the order')


def of_failed(group: OrderGroup) -> Row:
    """Return the row of the orders that have failed for one cause."""
    why = OrderReason.read(group.reason)
    found = [remedies.retry(group.movable)] if group.movable and group.key != OTHERS else []
    advice = ('resolve the cause and try again, or dismiss this' if found
              else 'check what is left to do and submit that, or dismiss this')
    return _row(ORDER_FAILED, group, ('has failed', 'have failed'), why, advice,
                [*found, remedies.dismiss(group.newest or group.orders[-1])], 0.0)


def _row(kind: str, group: OrderGroup, verbs: Sequence[str], why: Reason, advice: str,
         found: Sequence[Remedy], delay_s: float) -> Row:
    is_rest, others = group.key == OTHERS, len(group.places) - 1
    title = (f'Order {group.orders[0]} {verbs[0]}' if group.count == 1 and not is_rest else
             f'{counted(group.count, "more order" if is_rest else "order")} '
             f'{verbs[group.count > 1]}')
    text = why.operator_text + (f' (and {counted(others, "more place")})' if others > 0 else '')
    return Row(kind, group.key, title, f'For example: {why.operator_text}' if is_rest else text,
               sentence(advice), Subject('order', group.orders[0]), group.key.partition(' ')[0],
               place=next(iter(group.places), ''), robots=group.robots, orders=group.orders,
               order_count=group.count, remedies=tuple(found), for_s=group.for_s, delay_s=delay_s)


def _unblocking(picture: Picture, group: OrderGroup, why: Reason) -> List[Remedy]:
    """Return what removes the cause itself."""
    code, args, site, view = why.code, why.args, picture.site, picture.view
    if site is None or view is None or group.key == OTHERS:
        return []
    if code in _CLOSED:
        return remedies.reopening(picture, [
            site.places[name].node for name in group.places if name in site.places])
    if code in _OCCUPIED:
        return [remedies.move_load(args['place'], args.get('load', '')),
                remedies.vacate(args['place'])]
    if code in _ABSENT and args['place'] in site.storage:
        return [remedies.occupy(args['place'], args.get('load', ''))]
    if group.in_front:
        return [remedies.move_load(group.in_front)]
    if code in BY_ALARM:
        return [remedies.end_alarm(args['area'])]
    named, found = group.robots, []
    if code in NEEDS_RECOVERY or why.part(Bar.PAUSED):
        found += remedies.resuming(picture, named)
    if why.part(Bar.DRAINED):
        found += remedies.undraining([name for name in view.drained if name in named or not named])
    if code in NEEDS_RECOVERY or why.part(Bar.MANUAL):
        found += remedies.ending_manual_mode([
            name for name, mode in zip(view.robots, view.modes)
            if mode == Mode.MANUAL and (name in named or not named)])
    return found
