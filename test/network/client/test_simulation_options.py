# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Options of the command line that concern simulation time."""

from math import inf

import pytest
from robot_swarm_orch.cli.simulate.simulation import value_of
from robot_swarm_orch.cli.times import a_moment, a_moment_to_come
from robot_swarm_orch.errors import ConfigError


def test_relative_times_can_be_read_again_by_the_clock_of_a_fleet():
    assert a_moment('10m').at(2e9) == 2e9 - 600.0
    assert a_moment_to_come('1h').at(2e9) == 2e9 + 3600.0
    assert a_moment('2026-05-04T13:00Z').at(2e9) == a_moment('2026-05-04T13:00Z')


def test_step_and_speed_take_a_value():
    assert [value_of(*given) for given in (('step', '2m'), ('speed', 'max'), ('pause', ''))] == [
        120.0, inf, 0.0]


@pytest.mark.parametrize('action, text', [
    ('step', ''), ('step', '0'), ('step', '2h'), ('speed', ''), ('speed', '0'), ('pause', '2')])
def test_a_wrong_value_is_rejected(action, text):
    with pytest.raises(ConfigError):
        value_of(action, text)
