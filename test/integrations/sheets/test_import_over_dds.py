# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders and loads from files and into them, with a coordinator over real DDS."""

import pytest

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]

LIST = 'From;To;Priority\nshelf;desk;200\nshelf;desk;\n'


@pytest.fixture(scope='module')
def swarm(new_module_fleet):
    """Return a function that runs a command against a fleet that somebody leads."""
    fleet = new_module_fleet(0).start()
    fleet.until_led_by('c1')
    return fleet.swarm


def keep_rows(path, start):
    """Remove the orders of other tests from an exported file; return the rows that stay."""
    head, *rows = path.read_text('utf-8-sig').splitlines(keepends=True)
    kept = [row for row in rows if row.startswith(start)]
    path.write_text(''.join([head, *kept]), 'utf-8-sig')
    return kept


def test_stock_that_was_taken_comes_back_as_it_was(swarm, tmp_path):
    path, out = tmp_path / 'stock.csv', tmp_path / 'loads.csv'
    path.write_text('Lagerplatz;Palette\nshelf;0081\nshelfx;0082\n')
    status, said = swarm('occupy', '--file', str(path), '--yes')
    assert "rejected: row 3, shelfx: unknown place 'shelfx'" in said
    assert status == 1 and said.endswith('1 of 2 places updated\n')
    status, said = swarm('where', '--out', str(out))
    assert status == 0 and said == f'{out}: 1 rows\n', said
    status, said = swarm('occupy', '--file', str(out), '--yes')
    assert status == 0 and '2    shelf  0081' in said and said.endswith('1 of 1 places updated\n')


def test_a_file_is_placed_once_and_comes_back_as_it_was(swarm, tmp_path):
    path = tmp_path / 'wave.csv'
    path.write_text(LIST)
    status, said = swarm('import', str(path), '--yes')
    assert status == 0 and said.endswith('2 submitted\n'), said
    status, said = swarm('import', str(path), '--yes')
    assert status == 0 and said.endswith('2 already submitted\n'), said
    out = tmp_path / 'orders.csv'
    status, said = swarm('orders', '--out', str(out))
    ids = {row.partition(',')[0] for row in out.read_text('utf-8-sig').splitlines()[1:]}
    assert status == 0 and f'{len(ids)} orders' in said, said
    keep_rows(out, 'wave-')
    assert 'wave-2,move,shelf,desk,200' in out.read_text('utf-8-sig')
    status, said = swarm('import', str(out), '--yes')
    assert status == 0 and said.endswith('2 already submitted\n'), said


def test_what_the_fleet_refuses_is_told_with_its_row(swarm, tmp_path):
    path = tmp_path / 'typo.csv'
    path.write_text(LIST.replace('desk;\n', 'deskx;\n'))
    status, said = swarm('import', str(path), '--yes')
    assert "rejected: row 3, typo-3: unknown place 'deskx': did you mean 'desk'?" in said
    assert status == 1 and said.endswith('1 submitted, 1 rejected\n')


def test_a_sequence_of_the_command_line_comes_back_from_its_rows(swarm, tmp_path):
    status, said = swarm('order', 'desk', '--pick', 'shelf', '--pick-parameter', 'lane=3',
                         '--then', 'shelf', '--act', 'scan', '--id', 'tour',
                         '--no-follow')
    assert status == 0, said
    out = tmp_path / 'tour.csv'
    swarm('orders', '--out', str(out))
    rows = keep_rows(out, 'tour,')
    assert [row.split(',')[1] for row in rows] == ['move', 'act'] and 'lane=3' in rows[0]
    out.write_text(out.read_text('utf-8-sig').replace('tour,', 'again,'))
    status, said = swarm('import', str(out), '--yes')
    assert status == 0 and '\n1 submitted' in said, said


def test_schedules_and_alarms_in_areas_are_operated_from_the_command_line(swarm):
    swarm('order', 'desk', '--id', 'round', '--repeat', 'mon 06:00 UTC', '--no-follow')
    assert swarm('pause_schedule', 'round') == (0, 'done\n')
    assert 'swarm resume_schedule round' in swarm('why', 'round')[1]
    assert swarm('resume_schedule', 'round') == (0, 'done\n')
    assert swarm('alarm', 'smoke', '--area', 'shelf - desk') == (0, 'done\n')
    assert 'active: an alarm in shelf - desk' in swarm('alarm', 'end', '--area', 'attic')[1]
    assert swarm('alarm', 'end', '--area', 'shelf - desk') == (0, 'done\n')
