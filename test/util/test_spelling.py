# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A wrong name gets the likely right one, quickly however many there are."""

import pytest
from robot_swarm_orch.util.spelling import did_you_mean, meant
from work_counts import count_calls

PLACES = [f'station_{number:02d}' for number in range(1, 31)] + [
    f'storage_{aisle:02d}_{block}_{bay:02d}' for aisle in range(1, 28) for block in (1, 2)
    for bay in range(1, 5)]
ROBOTS = [f'r{number:03d}' for number in range(1, 101)]


def test_a_slip_of_the_pen_is_answered_with_what_was_meant():
    assert did_you_mean('speed_mp', ['speed_mps', 'tick_s']) == ": did you mean 'speed_mps'?"
    assert did_you_mean('dekc', ['shelf', 'desk']) == ": did you mean 'desk'?"


@pytest.mark.parametrize('typed, name', [
    ('Station_3', 'station_03'), ('station 3 ', 'station_03'), ('STATION03', 'station_03'),
    ('storage_1_1_1', 'storage_01_1_01'), ('storage-01-1-1', 'storage_01_1_01')])
def test_case_blanks_and_leading_zeros_leave_no_doubt(typed, name):
    assert did_you_mean(typed, PLACES) == f': did you mean {name!r}?'
    assert meant(typed, PLACES) == name


@pytest.mark.parametrize('typed', ['1', 'R001', 'r1', 'r 1', 'r0001'])
def test_a_robot_is_known_by_its_number(typed):
    assert meant(typed, ROBOTS) == 'r001'


@pytest.mark.parametrize('typed', ['storage_99_1_01', 'station_31', 'r101', '101'])
def test_a_number_is_never_taken_for_another_one(typed):
    assert did_you_mean(typed, PLACES + ROBOTS) == ''


def test_what_may_be_several_names_is_asked_and_not_decided():
    assert did_you_mean('1', ['dock_1', 'lift_01', 'dock_2']) == (
        ": did you mean 'dock_1' or 'lift_01'?")
    assert meant('1', ['dock_1', 'lift_01', 'dock_2']) == ''
    assert meant('dokc_1', ['dock_1']) == ''


@pytest.mark.parametrize('typed', ['sped_mps', 'speed_msp'])
def test_a_slip_is_found_among_many_names_in_either_half_of_a_word(typed):
    names = [f'{letter}{letter}_most_s' for letter in map(chr, range(97, 123))] * 3
    assert did_you_mean(typed, [*names, 'speed_mps']) == ": did you mean 'speed_mps'?"


def test_the_nearest_of_many_long_names_with_one_beginning_is_found_in_any_order():
    names = [f'qos_overrides./fleet/ring/{topic}.subscription.{policy}'
             for topic in map(chr, range(97, 123)) for policy in ('depth', 'history', 'deadline')]
    right = 'qos_overrides./fleet/ring/lease.subscription.depth'
    typed = right.replace('lease', 'leese')
    for among in ([right, *names], [*names, right], [*names[:9], right, *names[:8:-1]]):
        assert did_you_mean(typed, among).startswith(f': did you mean {right!r}')


def test_a_slip_of_the_pen_keeps_to_the_aisle():
    assert did_you_mean('storge_01_1_1', PLACES) == ": did you mean 'storage_01_1_01'?"
    assert 'storage_01_1_04' in did_you_mean('storage_01_1_05', PLACES)
    assert 'did you mean' in did_you_mean('station_0x', PLACES)


def test_a_word_like_no_other_gets_no_advice():
    assert did_you_mean('xyzzy', ['speed_mps', 'tick_s']) == ''


def test_among_thousands_of_names_it_costs_little_and_still_finds_the_neighbour():
    names = [f'storage_{column:03d}_{row:02d}' for column in range(100) for row in range(50)]
    assert "'storage_042_07'" in did_you_mean('storage_042_077', names)
    calls = count_calls(lambda: did_you_mean('storage_xyz', names))
    assert 0 < calls['real_quick_ratio'] <= 64, 'difflib begins each comparison with this'
    assert calls.total() < 10 * len(names)
