# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm order` and `swarm orders`: hand one in and follow it; a table of all."""

from argparse import Namespace
from dataclasses import replace
import getpass
import sys
from typing import List, Optional, Sequence, Tuple
import uuid

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.config import check
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.order_estimates import OrderEstimate
from robot_swarm_orch.domain.orders import (
    LEGS_MAX, OrderFacts, OrderKind, OrderSearch, OrderState, with_terms)
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.orders import COLUMNS, rows_of
from robot_swarm_orch.integrations.sheets.writing import Cell, check_name, write_table
from robot_swarm_orch.network.client.desk import answers
from robot_swarm_orch.network.client.estimates import with_estimates
from robot_swarm_orch.network.client.port import GetGroup, GetOrder, Listener, NoConsensus
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer, operator
from robot_swarm_orch.nodes.messages.wire_checks import is_id, is_robot_id
from robot_swarm_orch.types import Confirm, Leg, Order, OrderStatus
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import composed, did_you_mean
from robot_swarm_orch.util.wording import aligned

ENDED = (OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED, OrderState.REFUSED)
OPEN = tuple(state for state in OrderState if state not in (OrderState.UNKNOWN, *ENDED))
_ESTIMATED = '  starts in    ends in'
_PAGE = 500


class _Follower(Listener):
    """Prints what becomes of an order, each news once."""

    def __init__(self, order: Order):
        """Know of nothing yet."""
        self._order = order
        self.last: Optional[OrderStatus] = None

    def hear_status(self, status: OrderStatus) -> None:
        """Take in what became of an order."""
        if answers(status, self._order) and (self.last is None or status.seq > self.last.seq):
            before, self.last = self.last, status
            if before is None or sentence(before) != sentence(status):
                print(sentence(status), flush=True)


def follow_order(client: FleetClient, options) -> int:
    """Hand an order in, print what becomes of it; 0 when done (or accepted, if not followed)."""
    def unanswered() -> NoAnswer:
        return NoAnswer(f'no leader of site {client.site_id} accepted the order within '
                        f'{options.timeout:g} s. ' + (
                            'It was sent, and may be accepted after the pause. '
                            if client.is_paused else '') + client.what_to_check())
    draft = _order_of(options, 0)  # wrong options are reported without waiting for the fleet
    if draft.kind == OrderKind.GO and draft.load_id:
        print('warning: without --pick the robot only drives there; to move the load, give '
              '--fetch instead of --load', file=sys.stderr)
    if not client.meet_clock():
        raise unanswered()
    order = _order_of(options, client.now_ns())
    heard = _Follower(order)
    client.port.listen(heard)
    try:
        client.run(client.port.submit(order))
    except NoConsensus as error:
        raise unanswered() from error
    if not options.no_follow:
        if not client.wait_while_led(lambda: heard.last.state in ENDED):
            raise NoAnswer(
                f'site {client.site_id} has lost its leader. {order.order_id} was last '
                f'{heard.last.state.name.lower()} and continues when the coordinators are back: '
                f'check it then with `swarm why {order.order_id}`')
        return 0 if heard.last.state == OrderState.DONE else 1
    return 1 if heard.last.state == OrderState.REFUSED else 0


def place_orders(client: FleetClient, options, orders: Sequence[Order]
                 ) -> List[Tuple[OrderStatus, bool]]:
    """Hand many orders in; return of each what is known, and whether it was accepted just now."""
    client.fleet_time_s()  # orders are stamped with it
    made = [replace(order, trace_id=uuid.uuid4().hex, client=operator()) for order in orders]
    try:
        told = client.run(client.port.submit_all(made))
    except NoConsensus as error:
        raise NoAnswer(f'no response for {options.timeout:g} s; some orders may have been '
                       'submitted. Run the same command again when there is a leader: it creates '
                       f'no duplicates. {client.what_to_check()}') from error
    return [(status, status.state != OrderState.REFUSED and status.trace_id == order.trace_id)
            for order, status in zip(made, told)]


def sentence(status) -> str:
    """Return what has become of an order, as a line for people."""
    state = 'rejected' if status.state == OrderState.REFUSED else status.state.name.lower()
    words = [status.order_id, state]
    if status.robot:
        words.append(f'{"to" if status.state == OrderState.ASSIGNED else "by"} {status.robot}')
    return ' '.join(words + [f'({words_of(status.reason)})'] * bool(status.reason))


def _order_of(options, now_ns: int) -> Order:
    """Return the order that the options describe; raises ConfigError."""
    order_id = options.id or f'{getpass.getuser()}-{uuid.uuid4().hex[:12]}'
    check(is_id(order_id), f'--id {order_id!r} must be 1 to 64 characters from A-Z a-z 0-9 _ . -')
    check(0 <= options.priority <= 255, f'--priority {options.priority} must be between 0 and 255')
    deadline_s = 1e-9 * now_ns + options.deadline if options.deadline else 0.0
    if options.robot and not is_robot_id(options.robot):
        raise ConfigError(f'--robot {options.robot!r} is not a valid robot ID')
    own = {'kind': OrderKind.SEQUENCE, 'pick': '', 'drop': '', 'legs': _legs_of(options)
           } if options.then else vars(_leg_of(options))
    return Order(order_id, uuid.uuid4().hex, **own, priority=options.priority,
                 deadline_s=deadline_s, robot=options.robot,
                 load_mass_kg=options.mass, tools=tuple(options.tool), client=operator(),
                 group=options.group, after=tuple(options.after),
                 not_before_s=options.not_before, appointment_s=options.at, repeat=options.repeat)


def _legs_of(options) -> Tuple[Leg, ...]:
    """Return the legs that `--then` separates; raises ConfigError."""
    check(len(options.then) < LEGS_MAX, f'a sequence has at most {LEGS_MAX} legs: split it')
    given, drops = zip(*options.then)
    legs = []
    for number, (values, drop) in enumerate(zip((*given, vars(options)), (options.drop, *drops))):
        with explained(f'leg {number}', ConfigError):
            legs.append(_leg_of(Namespace(**{**values, 'drop': drop})))
    return tuple(legs)


def _leg_of(options) -> Leg:
    check(not (options.fetch and (options.pick or options.load)),
          '--fetch names the load and finds its place: leave out --pick and --load')
    return Leg(_kind_of(options), options.pick or '', options.drop, tuple(options.alternate),
               tuple(filter(None, options.inspect.split(','))), options.fetch or options.load,
               Work(options.act, options.repeatable, options.parameter, options.pick_parameter,
                    options.drop_parameter, _confirm_of(options)))


def _confirm_of(options) -> Optional[Confirm]:
    """Return where the robot waits for a person; raises ConfigError."""
    given = {name: value for name, value in (
        ('at', options.confirm), ('timeout_s', options.confirm_timeout),
        ('on_timeout', options.on_timeout), ('prompt', options.prompt)) if value is not None}
    if given and not options.confirm:
        raise ConfigError('--confirm-timeout, --on-timeout and --prompt need --confirm')
    return Confirm(**given) if given else None


def _kind_of(options) -> OrderKind:
    """Return the kind of order that the options describe; raises ConfigError."""
    chosen = [kind for kind, given in (
        (OrderKind.MOVE, options.pick or options.fetch), (OrderKind.INSPECT, options.inspect),
        (OrderKind.CHARGE, options.charge), (OrderKind.PARK, options.park),
        (OrderKind.ACT, options.act)) if given]
    if len(chosen) > 1:
        raise ConfigError('give only one of --pick, --inspect, --charge, --park and --act')
    kind = chosen[0] if chosen else OrderKind.GO
    if kind not in (OrderKind.INSPECT, OrderKind.CHARGE) and not options.drop:
        raise ConfigError('DROP is missing: give the destination of the load or the robot')
    return kind


def show_orders(client: FleetClient, options) -> int:
    """Print how many orders there are, and those that the options ask for."""
    if options.out:
        check_name(options.out)
    states = states_of(options.state, options.all or bool(options.since and not options.state))
    view = client.view(options.timeout)
    found = orders(client, options, states)
    if options.out:
        write_orders(client, options.out, found)
        print(f'{options.out}: {len(found)} orders'
              + ', the first by ID: raise --limit for more' * (len(found) == options.limit))
        return 0
    found, now_s = client.run(with_estimates(client.port, found)), client.fleet_time_s()
    rows = [_row(status, now_s) for status in found]
    if options.fields:
        rows = _chosen(rows, options.fields)
    counts = {'waiting': view.orders_waiting, 'open': view.orders_open, 'done': view.orders_done}
    return show(options, {**counts, 'orders': rows}, [
        '{waiting} waiting, {open} in progress, {done} done'.format(**counts),
        *(_columns(rows) if options.fields else table(found, now_s))])


def _chosen(rows, text) -> list:
    """Return rows with the fields alone that a text names; raises ConfigError."""
    names = ['order', *(name for name in text.split(',') if name != 'order')]
    known = _row(OrderStatus('', '', 0, 0, OrderState.UNKNOWN), 0.0)
    for name in names:
        if name not in known:
            raise ConfigError(f'--fields: unknown field {name!r}'
                              + (did_you_mean(name, known) or f'; choose from {", ".join(known)}'))
    return [{name: row[name] for name in names} for row in rows]


def _columns(rows) -> list:
    """Return rows as lines, each column as wide as it must be."""
    return aligned([[*row] for row in rows[:1]] + [
        ['-' if value in (None, '') else str(value) for value in row.values()] for row in rows])


def states_of(words, everything: bool) -> tuple:
    """Return the states that words name; of none the open ones, or () for all."""
    if everything and words:
        raise ConfigError('give --state or --all, not both')
    known = {state.name.lower(): state for state in OrderState}
    for word in words:
        if word.lower() not in known:
            raise ConfigError(f'--state {word!r} is not an order state'
                              + (did_you_mean(word.lower(), known) or ': choose from '
                                 + ', '.join(known)))
    return tuple(known[word.lower()] for word in words) or (() if everything else OPEN)


def orders(client: FleetClient, options, states) -> list:
    """Return the newest word on up to `options.limit` orders, by id; raises NoAnswer."""
    found = []
    for page in client.pages(OrderSearch(
            states, options.robot, options.client, options.load, composed(options.place),
            composed(options.group), options.since, options.until, options.newest,
            limit=min(_PAGE, options.limit))):
        found += page.orders
        if len(found) >= options.limit:
            break
    return found[:options.limit]


def orders_naming(client: FleetClient, places: Sequence[str]) -> List[str]:
    """Return the ids of orders that have not ended and name one of these places."""
    pages = client.ask_all([OrderSearch(OPEN, place=place, limit=_PAGE) for place in places])
    return sorted({status.order_id for page in pages for status in page.orders})


def write_orders(client: FleetClient, path: str, found: Sequence[OrderStatus]) -> None:
    """Write orders to a file, with what was ordered, from which `swarm import` reads them."""
    rows: List[List[Cell]] = []
    pages = client.ask_all([GetOrder(one.order_id) for one in found])
    extras = client.ask_all([GetGroup(order_id=one.order_id) for one in found])
    for status, page, extra in zip(found, pages, extras):
        order = page.order and with_terms(page.order, **extra.terms or {})
        for ordered in rows_of([order]) if order else [[status.order_id]]:
            rows.append([*ordered, *[None] * (len(COLUMNS) - len(ordered)),
                         status.state.name.lower(), status.robot, words_of(status.reason)])
    write_table(path, (*COLUMNS, 'state', 'done by', 'why'), rows)


def _row(status, now_s: float) -> dict:
    """Return where an order stands, and what it asks for, for programs."""
    facts = status.facts or OrderFacts(OrderKind.MOVE)
    end_s, estimate = facts.ended_s or now_s, status.estimate or OrderEstimate('', 0.0, 0.0)
    return {'order': status.order_id, 'state': status.state.name, 'robot': status.robot,
            'leg': status.leg, 'legs': status.legs, 'priority': status.priority,
            'deadline_s': status.deadline_s or None, 'missed_deadline': status.missed_deadline,
            'reason': status.reason,
            'kind': facts.kind.name if status.facts else None, 'load': facts.load_id or None,
            'pick': facts.pick or None, 'drop': facts.drop or None,
            'client': facts.client or None, 'group': facts.group or None,
            'accepted_s': facts.accepted_s or None, 'ended_s': facts.ended_s or None,
            'late_s': (round(end_s - status.deadline_s, 3)
                       if 0.0 < status.deadline_s < end_s else None),
            'estimated_start_s': round(estimate.start_s) or None,
            'estimated_end_s': round(estimate.end_s) or None}


def table(found, now_s: float) -> list:
    """Return orders as lines; now_s: ROS time, for deadlines [s]."""
    if not found:
        return []
    wide = max(len('order'), *(len(status.order_id) for status in found))
    ways = [_way(status.facts) for status in found]
    widest, has_estimates = max(map(len, ways)), any(status.estimate for status in found)
    way = f'  {"what":{widest}}' if widest else ''
    return [f'{"order":{wide}}  {"state":13}{"robot":10}{"leg":>6}{"prio":>6}{"due in":>12}'
            f'{_ESTIMATED * has_estimates}{way}  why',
            *(_line(status, wide, now_s, _estimated(status.estimate, now_s) * has_estimates
                    + (f'  {text:{widest}}' if widest else ''))
              for status, text in zip(found, ways))]


def _estimated(estimate: Optional[OrderEstimate], now_s: float) -> str:
    """Return the columns of an estimate; a rough one is marked with a tilde."""
    mark = '~' if estimate and estimate.is_rough else ''
    return ''.join((f'{mark}{max(0.0, at_s - now_s):.0f} s' if at_s else '').rjust(11)
                   for at_s in ((estimate.start_s, estimate.end_s) if estimate else (0.0, 0.0)))


def _way(facts) -> str:
    """Return what an order moves, and from where to where."""
    if facts is None:
        return ''
    way = ' -> '.join(filter(None, (facts.pick, facts.drop)))
    return f'{facts.load_id}: {way}' if facts.load_id else way


def _line(status, wide, now_s, way) -> str:
    leg = f'{status.leg + 1}/{status.legs}' if status.legs > 1 else ''
    due = ''
    if status.missed_deadline:
        ended_s = (status.facts.ended_s if status.facts else 0.0) or now_s
        due = f'late {ended_s - status.deadline_s:.0f} s'
    elif status.deadline_s:
        due = f'{status.deadline_s - now_s:.0f} s'
    return (f'{status.order_id:{wide}}  {status.state.name.lower():13}{status.robot or "-":10}'
            f'{leg:>6}{status.priority:6}{due:>12}{way}  {status.reason}').rstrip()
