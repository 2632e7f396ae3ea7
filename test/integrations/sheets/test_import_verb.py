# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm import` shows before anything is placed, and when it places nothing."""

import json

import pytest
from robot_swarm_orch.cli import main

RIGHT = 'Order;From;To;Priority;Deadline\n008;shelf;desk;high;24.12.2026 14:30\n'


@pytest.fixture
def shown(tmp_path, capsys):
    """Return a function that imports a text and returns (exit status, output, errors)."""
    def run(text, *options):
        path = tmp_path / 'list.csv'
        path.write_text(text, encoding='utf-8')
        status = main(['import', str(path), *options])
        return status, *capsys.readouterr()
    return run


def test_every_order_is_a_line_and_every_problem_names_its_cell(shown):
    status, said, _ = shown(RIGHT + '009;\x9b31mred;;;\n', '--dry-run')
    assert status == 1
    assert said.splitlines() == [
        'row  order  kind  from   to    priority  deadline',
        '2    008    move  shelf  desk  200       2026-12-24 14:30',
        'error: row 3, To: the cell is empty, but a move order requires it',
        'orders: 1; rows with errors: 1. Nothing was done: correct the file and try again']


def test_a_name_does_nothing_to_the_terminal(shown):
    status, said, _ = shown(RIGHT.replace('shelf', '\x9b31mred'), '--dry-run')
    assert status == 0 and '\x9b' not in said and '\ufffd31mred' in said


def test_nothing_is_placed_before_somebody_says_so(shown, monkeypatch):
    """The fleet is not even looked for."""
    status, _, errors = shown(RIGHT)
    assert status == 2 and 'nothing was submitted' in errors and '--yes' in errors
    monkeypatch.setattr('sys.stdin.isatty', lambda: True, raising=False)
    monkeypatch.setattr('builtins.input', lambda question: '')
    status, said, _ = shown(RIGHT)
    assert status == 1 and said.endswith('nothing was submitted\n')


def test_programs_get_json(shown):
    status, said, _ = shown(RIGHT, '--dry-run', '--json')
    assert status == 0 and json.loads(said) == {'orders': [{
        'row': 2, 'order': '008', 'kind': 'move', 'from': 'shelf', 'to': 'desk', 'priority': 200,
        'deadline': '2026-12-24T14:30:00'}], 'problems': [], 'notes': []}
    assert shown(RIGHT, '--json')[0] == 2
