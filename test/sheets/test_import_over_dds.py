# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Orders and loads from files and into them, with a coordinator over real DDS."""

import os
from pathlib import Path
import subprocess
import sys

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
TESTS = Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / folder) for folder in ('nodes', 'nodes')]
from bad_input_rig import planned_fleet  # noqa: E402,I100
from fleet_rig import running  # noqa: E402
from robot_swarm_orch import bringup  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time]

LIST = 'From;To;Priority\nshelf;desk;200\nshelf;desk;\n'


@pytest.fixture(scope='module')
def swarm(tmp_path_factory):
    """Return a function that runs a command against a fleet that somebody leads."""
    with running(planned_fleet(tmp_path_factory.mktemp('fleet'), coordinators=('c1',))) as fleet:
        def run(*arguments):
            done = subprocess.run(
                [sys.executable, '-m', 'robot_swarm_orch.cli', *arguments, '--site', 'ring',
                 '--timeout', '60'], env=bringup.one_host_environment(os.environ, fleet.domain),
                capture_output=True, text=True, timeout=100, check=False)
            return done.returncode, done.stdout + done.stderr
        assert any(run('leader')[0] == 0 for _ in range(5))
        yield run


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
    assert status == 0 and '2 orders' in said, said
    assert 'wave-2,move,shelf,desk,200' in out.read_text('utf-8-sig')
    status, said = swarm('import', str(out), '--yes')
    assert status == 0 and said.endswith('2 already submitted\n'), said


def test_what_the_fleet_refuses_is_told_with_its_row(swarm, tmp_path):
    path = tmp_path / 'typo.csv'
    path.write_text(LIST.replace('desk;\n', 'deskx;\n'))
    status, said = swarm('import', str(path), '--yes')
    assert "rejected: row 3, typo-3: unknown place 'deskx': did you mean 'desk'?" in said
    assert status == 1 and said.endswith('1 submitted, 1 rejected\n')
