# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Sequences in spreadsheets, which have a row for each step, and on the command line."""

from dataclasses import replace
from datetime import datetime
import json

import pytest
from robot_swarm_orch.cli import main, parser
from robot_swarm_orch.domain.action_parameters import Work
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.orders import COLUMNS, read_orders, rows_of
from robot_swarm_orch.integrations.sheets.writing import write_table
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Leg, Order, OrderKind

TOUR = Order('tour', '', OrderKind.SEQUENCE, '', '', priority=200, robot='r1', legs=(
    Leg(OrderKind.MOVE, 'a', 'b', ('c',), load_id='box'),
    Leg(OrderKind.ACT, drop='d', work=Work('scan', True, (('lane', 3),))),
    Leg(OrderKind.CHARGE), Leg(OrderKind.PARK, drop='p')))
HEAD = 'order,step,kind,from,to,priority\n'


def read(text):
    return read_orders('a.csv', datetime(2026, 5, 4), data=(HEAD + text).encode())


@pytest.mark.parametrize('name', ('a.csv', 'a.xlsx'))
def test_a_written_sequence_is_read_again(tmp_path, name):
    orders, path = [TOUR, Order('one', '', OrderKind.GO, '', 'a')], str(tmp_path / name)
    write_table(path, COLUMNS, rows_of(orders))
    assert [one.order for one in read_orders(path, datetime.now()).orders] == orders


def test_steps_are_sorted_and_a_single_row_stays_a_plain_order():
    found = read('t,10,park,,p,\nu,picking,move,a,b,\nt,9,move,a,b,high\n')
    (row, tour), (_, plain) = found.orders
    assert (row, tour.priority, [leg.drop for leg in tour.legs]) == (2, 200, ['b', 'p'])
    assert plain.kind == OrderKind.MOVE and not found.problems


@pytest.mark.parametrize('second, message', [
    ('t,1,park,,p,', 'number of its own'), ('t,,park,,p,', 'number of its own'),
    ('t,2,park,,p,low', 'holds for the whole order'), ('t,2,park,,,', 'the cell is empty'),
    ('t,2,,,,', 'no destination')])
def test_an_error_in_one_step_rejects_the_whole_sequence(second, message):
    found = read(f't,1,move,a,b,high\n{second}\n')
    assert not found.orders and [one.row for one in found.problems] == [3, 2]
    assert message in str(found.problems[0])


@pytest.mark.parametrize('last', (',3,park,,p,', 't,3,park,,p,high,surplus'))
def test_a_sequence_is_not_cut_short_by_a_row_whose_id_cannot_be_read(last):
    found = read(f'u,,go,,a,\nt,1,move,a,b,\nt,2,go,,c,\n{last}\nv,,go,,a,\n')
    assert [one.order.order_id for one in found.orders] == ['u', 'v']
    assert 'row 5 has an error, and may be a step' in str(found.problems[-1])


@pytest.mark.parametrize('text', (HEAD + 'tour,1,go,,a,\ntuor,2,go,,b,\n',
                                  HEAD + 'TOUR,10,go,,a,\ntour,20,go,,b,\ntour,30,go,,c,\n',
                                  'step,kind,to\n1,go,a\n2,go,b\n'))
def test_an_order_that_begins_with_a_later_step_is_pointed_out(text):
    found = read_orders('a.csv', datetime(2026, 5, 4), data=text.encode())
    assert len(found.orders) == 2 and found.remarks[-1].startswith('row 3 begins an order')
    assert not read('t,1,go,,a,\nt,2,go,,b,\nu,1,go,,a,\n').remarks


def test_steps_may_be_written_as_decimals():
    (_, tour), = read('t,2.0,go,,b,\nt,1.0,go,,a,\n').orders
    assert [leg.drop for leg in tour.legs] == ['a', 'b']


def test_a_sequence_has_a_limited_number_of_steps():
    found = read(''.join(f't,{step},go,,a,\n' for step in range(33)))
    assert not found.orders and 'more than 32 steps' in str(found.problems[0])


def test_the_import_previews_every_step(tmp_path, capsys):
    write_table(path := str(tmp_path / 'a.csv'), COLUMNS, rows_of([TOUR]))
    assert main(['import', path, '--dry-run']) == 0
    assert capsys.readouterr().out.count(' tour ') == 4
    assert main(['import', path, '--dry-run', '--json']) == 0
    order, = json.loads(capsys.readouterr().out)['orders']
    assert [step['kind'] for step in order['steps']] == ['move', 'act', 'charge', 'park']


def test_an_upload_becomes_one_request():
    pytest.importorskip('fastapi', reason='the gateway is not installed')
    from robot_swarm_orch.gateway.order_sheets.preview import preview
    site = load_site({'warehouse': {'columns': 4, 'blocks': 1}})
    rows = json.loads(preview(
        'a.csv', f'{HEAD}t,1,go,,Station 1,\nt,2,charge,,,\nu,1,charge,,,\nu,2,go,,x,\n'.encode(),
        site, None, 1e9, ('', '', None, '')))['rows']
    assert rows[0]['order']['legs'] == [{'kind': 'go', 'drop': 'station_01'}, {'kind': 'charge'}]
    assert not rows[0]['errors']
    assert rows[1]['errors'][0]['detail'].startswith("step in row 5: unknown place 'x'")


def test_then_begins_the_next_leg_on_the_command_line():
    pytest.importorskip('rclpy', reason='rclpy is not installed')
    from robot_swarm_orch.cli.verbs.order_verbs import _order_of

    def order(line):
        return _order_of(parser().parse_args(['order', *line.split()]), 0)
    made = order('--id tour --pick a b --alternate c --load box --then d --act scan --repeatable '
                 '--parameter lane=3 --priority high --then --charge --then p --park --robot r1')
    assert replace(made, trace_id='', client='') == TOUR
    assert [leg.drop for leg in order('--charge --then a').legs] == ['', 'a']
    with pytest.raises(ConfigError, match='leg 1: DROP is missing'):
        order('a --then --park')
