# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An order says the same in each of its forms; a field that one of them forgets is named."""

from dataclasses import fields, MISSING, replace
from datetime import datetime
from tempfile import TemporaryDirectory

import pytest
from robot_swarm_orch.cli import parser
from robot_swarm_orch.config import param
from robot_swarm_orch.coordinator.intake import why_refused
from robot_swarm_orch.coordinator.state.order_forms import order_asked, order_placed, record_of
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.domain.orders import ADDED_FIELDS
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.types import Confirm, content_digest, Leg, Order, OrderKind
from robot_swarm_orch.util.codec import pack, unpack

ORDER = Order(
    'o1', 't1', OrderKind.MOVE, 'a', 'b', 'pallet', 7, 2e9, ('c',), ('d',),
    (Leg(OrderKind.MOVE, 'a', 'b', ('c',), ('d',), 'box', Work(
        'scan', True, (('code', 'ean13'),))),), 'r001', 12.5, ('fork',), 'ann', 1e9,
    'W1', ('o0',), 1.5e9, 1.9e9, 'mon-fri 06:00 UTC', Work(
        pick_parameters=(('height_m', 1.2), ('careful', True)), drop_parameters=(('lane', 3),),
        confirm=Confirm('both', 90, 'continue', 'Load it; then go')))
"""An order that says something in every field, if not something that makes sense."""


def through_the_log(order):
    return order_asked(unpack(pack(record_of(unpack(pack(order_placed(order))), 0))))


def through_a_message(order):
    pytest.importorskip('rclpy', reason='rclpy is not installed')
    from robot_swarm_orch.nodes.messages.wire import Wire
    wire = Wire('s', 10)
    return wire.read_batched(wire.write_batch((order,)), 0)


def over_http(order):
    """Let a client hand in what it was told of an order."""
    pytest.importorskip('fastapi', reason='fastapi is not installed')
    from robot_swarm_orch.gateway.schemas.order_requests import GivenOrder
    from robot_swarm_orch.gateway.schemas.order_responses import tell_order
    told = tell_order(order).model_dump(exclude={'client'})
    return GivenOrder.model_validate(told).value(
        told['order_id'], order.trace_id, tell_order(order).client)


def by_command(order):
    pytest.importorskip('rclpy', reason='rclpy is not installed')
    from robot_swarm_orch.cli.verbs.order_verbs import _order_of
    made = _order_of(parser().parse_args([
        'order', order.drop, '--id', order.order_id, '--pick', order.pick, '--load', order.load_id,
        '--priority', str(order.priority), '--deadline', '1000', '--alternate',
        *order.alternates, '--robot', order.robot, '--mass', str(order.load_mass_kg), '--tool',
        *order.tools, '--group', order.group, '--after', *order.after, '--not-before',
        '2017-07-14T02:40Z', '--at', '2030-03-17T17:46:40Z', '--repeat', order.repeat,
        '--pick-parameter', 'height_m=1.2', '--pick-parameter', 'careful=true',
        '--drop-parameter', 'lane=3', '--confirm', 'both', '--confirm-timeout', '90',
        '--on-timeout', 'continue', '--prompt', 'Load it; then go']),
        round((order.deadline_s - 1000) * 1e9))
    assert made.deadline_s == pytest.approx(order.deadline_s)
    return replace(made, deadline_s=order.deadline_s, trace_id=order.trace_id,
                   client=order.client)  # the last two are of its own making


def through_a_spreadsheet(order):
    from robot_swarm_orch.integrations.sheets.orders import COLUMNS, read_orders, rows_of
    from robot_swarm_orch.integrations.sheets.writing import write_table
    with TemporaryDirectory() as folder:
        path = f'{folder}/orders.csv'
        write_table(path, COLUMNS, rows_of([order]))
        found = read_orders(path, datetime.now())
    return found.orders[0].order


@pytest.mark.parametrize('form, without', [
    (through_a_spreadsheet, {'trace_id', 'client', 'legs', 'created_s'}),  # it is no sequence
    (through_the_log, {'created_s'}),  # is judged at the door
    (through_a_message, set()),
    (over_http, {'created_s'}),  # is taken, and not told
    (by_command, {'places', 'legs', 'created_s'})])  # --inspect makes another order
def test_a_form_of_an_order_carries_every_field(form, without):
    same = form(ORDER)
    lost = {field.name for field in fields(Order)
            if getattr(same, field.name) != getattr(ORDER, field.name)}
    if form in (through_a_spreadsheet, by_command):  # these need not offer a newer field
        lost -= ADDED_FIELDS.keys()
    assert lost == without, f'{form.__name__}: these fields get lost, or are carried again'


def test_the_order_that_goes_through_all_forms_says_something_in_every_field():
    silent = [field.name for field in fields(Order) if field.default is not MISSING
              and getattr(ORDER, field.name) == field.default]
    assert not silent, 'give ORDER a value there, or nobody notices who forgets it'


@pytest.fixture
def added_order(monkeypatch):
    """Return an order whose mass counts as a field that was added."""
    monkeypatch.setitem(ADDED_FIELDS, 'load_mass_kg', param(0.0, 'mass [kg]', 0.0, 10.0))
    return Order('o', 't', OrderKind.GO, '', 'b', load_mass_kg=12)


def test_an_added_field_travels_in_the_terms_and_is_validated(added_order):
    pytest.importorskip('rclpy', reason='rclpy is not installed')
    from robot_swarm_orch.nodes.messages.wire import Wire
    wire = Wire('s', 10)
    assert added_order.terms and not replace(added_order, load_mass_kg=0.0).terms
    terms = wire.write_terms(added_order)
    assert wire.read_terms(terms)['load_mass_kg'] == 12.0
    assert 'load_mass_kg is 12.0: it must be between 0.0 and 10.0' in why_refused(
        added_order, None)
    parameter, = terms.work[0].parameters
    for parameter.name, parameter.value.type in (('load_mass_kg', 1), ('priority', 3)):
        with pytest.raises(WireError, match='must have fields of an order, with their types'):
            wire.read_terms(terms)


def test_two_orders_are_the_same_if_they_ask_for_the_same():
    """Who made it and when, and its names, tell no order from another."""
    other = Order('o2', 't2', OrderKind.GO, 'x', 'y')
    same = {field.name for field in fields(Order) if content_digest(
        replace(ORDER, **{field.name: getattr(other, field.name)})) == content_digest(ORDER)}
    assert same == {'order_id', 'trace_id', 'client', 'created_s'}
