# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command that lets a whole fleet work in virtual time."""

from pathlib import Path
import re

import pytest
from robot_swarm_orch.sim import throughput
from robot_swarm_orch.sim.engine.fleet import SimFleet

FLEET = ['--site', str(Path(__file__).parents[2] / 'config' / 'site.yaml'), '--robots', '3']
CHEAP = [*FLEET, '--coordinators', '1', '--no-lasers']


@pytest.mark.tier('rotation')
def test_a_fleet_without_lasers_and_with_one_coordinator_does_orders(capsys):
    assert throughput.main([*CHEAP, '--duration', '200', '--settle', '0']) == 0
    assert int(re.search(r'orders/h (\d+)', capsys.readouterr().out)[1]) > 0


@pytest.mark.tier('commit')
def test_a_run_that_ends_before_it_has_settled_says_so(capsys):
    assert throughput.main([*FLEET, '--duration', '5', '--settle', '5']) == 0
    assert 'not counted' in capsys.readouterr().out


@pytest.mark.tier('commit')
def test_a_run_fails_and_names_the_robots_that_stand_for_want_of_a_leader(capsys, monkeypatch):
    monkeypatch.setattr(SimFleet.stuck, '__defaults__', (10.0,))
    assert throughput.main([*CHEAP, '--duration', '30', '--kill-leader-at', '10']) == 1
    assert 'a minute: 3 r001 r002 r003' in capsys.readouterr().out


@pytest.mark.parametrize('words, cause', [
    ('--duration 0', '--duration'), ('--robots 0', '--robots'), ('--site nope.yaml', 'nope.yaml'),
    ('--loss 2', 'loss_ratio')])
def test_what_can_not_be_run_is_refused_with_its_cause(words, cause, capsys):
    with pytest.raises(SystemExit, match='2'):
        throughput.main([*FLEET, *words.split()])
    assert cause in capsys.readouterr().err.splitlines()[-1]
