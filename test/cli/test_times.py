# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Times and durations on the command line, as people type them."""

import argparse
from datetime import datetime

import pytest
from robot_swarm_orch.cli.times import a_duration, moment_s

NOW = datetime(2026, 5, 4, 13, 0, 30)


@pytest.mark.parametrize('typed, then', [
    ('90s', '2026-05-04 12:59:00'), ('10m', '2026-05-04 12:50:30'),
    ('1h30m', '2026-05-04 11:30:30'), ('2 hours ago', '2026-05-04 11:00:30'),
    ('1,5h', '2026-05-04 11:30:30'), ('1d', '2026-05-03 13:00:30'),
    ('12:59', '2026-05-04 12:59:00'), ('7:05', '2026-05-04 07:05:00'),
    ('21:21', '2026-05-03 21:21:00'), ('21:21:07', '2026-05-03 21:21:07'),
    ('yesterday', '2026-05-03 00:00:00'), ('today 8:00', '2026-05-04 08:00:00'),
    ('2026-05-04', '2026-05-04 00:00:00'), ('2026-05-04 13:00', '2026-05-04 13:00:00'),
    ('2026-05-04T13:00', '2026-05-04 13:00:00')])
def test_a_time_is_read_as_it_is_meant(typed, then):
    assert moment_s(typed, NOW.timestamp()) == datetime.fromisoformat(then).timestamp()


def test_times_that_programs_print_are_read_too():
    assert moment_s('2026-05-04T13:00:00Z', 0.0) == 1777899600.0
    assert moment_s('1777899600.5', 0.0) == 1777899600.5


@pytest.mark.parametrize('typed', ['', '10', '25:00', '4.5.2026', '5/4/2026', 'tea time', '10q'])
def test_what_may_be_several_times_is_none(typed):
    with pytest.raises(ValueError):
        moment_s(typed, NOW.timestamp())


def test_a_duration_may_be_seconds_alone():
    assert [a_duration(text) for text in ('90', '2.5', '10m', '1h 30min')] == [
        90.0, 2.5, 600.0, 5400.0]
    for text in ('0', '-5', 'soon', '1e9', '.'):
        with pytest.raises(argparse.ArgumentTypeError, match='a duration such as 10m'):
            a_duration(text)
