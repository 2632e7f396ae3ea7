# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which stops are in force: each ends only by a release that was meant for it."""

from dataclasses import replace
from random import Random

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.domain.stops.stop_set import (
    OVERFLOW, REPEATS_MAX, stop_id, STOPS_MAX, StopSet, unique_seq)
from robot_swarm_orch.types import EmergencyStop

WEEK_NS = 7 * 86400 * 10 ** 9
NOW_NS = 100 * WEEK_NS


def stop(source, seq=1, is_fleet=True, sent_ns=NOW_NS, **more):
    return EmergencyStop(source, seq, True, is_fleet=is_fleet, sent_ns=sent_ns, **more)


def release(*stops, is_fleet=True, sent_ns=NOW_NS + 10, **more):
    return EmergencyStop('admin', 9, False, ends=tuple(map(stop_id, stops)), is_fleet=is_fleet,
                         sent_ns=sent_ns, **more)


def unnamed(source='admin', seq=9, is_fleet=True, sent_ns=NOW_NS + 10, **more):
    return EmergencyStop(source, seq, False, is_fleet=is_fleet, sent_ns=sent_ns, **more)


def after(*acts):
    stops = StopSet()
    for act in acts:
        stops.apply(act)
        stops = StopSet(stops.record())
    return stops


def sources(*acts):
    return sorted(one.source for one in after(*acts).stops.values())


OWN, FLEET = stop('technician', is_fleet=False), stop('shift leader')


@pytest.mark.parametrize('act', [release(FLEET), release(FLEET, OWN), unnamed()])
def test_releasing_the_fleet_leaves_the_stop_of_one_robot(act):
    assert sources(OWN, FLEET, act) == ['technician']


@pytest.mark.parametrize('act', [release(FLEET, OWN, is_fleet=False), unnamed(is_fleet=False)])
def test_releasing_one_robot_leaves_the_stop_of_the_fleet(act):
    assert sources(OWN, FLEET, act) == ['shift leader']


def test_an_old_stop_and_release_from_a_history_do_not_end_a_current_stop():
    old = stop('B', sent_ns=NOW_NS - WEEK_NS, is_replayed=True)
    assert sources(stop('A'), old, release(old, is_replayed=True)) == ['A']
    assert sources(stop('A'), old, unnamed('B', 2, is_replayed=True)) == ['A', 'B']


def test_an_unnamed_release_counts_when_it_comes_live_after_its_copy_from_the_history():
    assert sources(FLEET, unnamed(is_replayed=True), unnamed()) == []


def test_a_delayed_unnamed_release_leaves_a_stop_that_was_published_after_it():
    assert sources(FLEET, stop('later', sent_ns=NOW_NS + 11), unnamed()) == ['later']


def test_a_repeated_unnamed_release_counts_once():
    assert sources(FLEET, unnamed(), stop('new'), unnamed(sent_ns=NOW_NS + 99)) == ['new']


def test_a_release_that_names_nothing_ends_nothing():
    assert sources(FLEET, release()) == ['shift leader']


def test_a_release_ends_later_relays_of_its_stop_but_no_later_message_of_the_publisher():
    assert sources(release(FLEET), replace(FLEET, is_replayed=True)) == []
    assert sources(release(FLEET), FLEET) == ['shift leader']


@pytest.mark.parametrize('sent_ns, again_ns', [
    (NOW_NS, NOW_NS - WEEK_NS), (NOW_NS, NOW_NS + 1), (NOW_NS, NOW_NS), (0, 0), (NOW_NS, 0)])
@pytest.mark.parametrize('seq', [0, 1, NOW_NS])
def test_no_old_release_ends_the_stop_of_a_restarted_panel(seq, sent_ns, again_ns):
    first, again = stop('plc', seq, sent_ns=sent_ns), stop('plc', seq, sent_ns=again_ns)
    assert sources(first, release(first)) == []
    assert sources(first, release(first), again, release(first)) == ['plc']
    if seq != NOW_NS:  # which is too large for a counter, and so marks a copy
        assert sources(first, again, release(first)) == ['plc']


@pytest.mark.parametrize('again', [stop('plc', 1, sent_ns=NOW_NS - WEEK_NS), stop('plc', 2)])
def test_a_new_stop_in_a_history_counts_although_its_seq_or_time_was_released(again):
    first = stop('plc', 1)
    assert sources(first, release(first), replace(again, is_replayed=True)) == ['plc']


def test_copies_of_a_stop_with_a_unique_seq_are_one_stop_even_without_a_clock():
    rng = Random(1)
    first, second = (stop('kim', unique_seq(0, rng)) for _ in range(2))
    copies = [replace(first, sent_ns=NOW_NS - number) for number in range(9)]
    assert sources(*copies) == ['kim'] == sources(*copies, second, release(first))


@pytest.mark.parametrize('ahead_s, remain', [(0.5, []), (-5, ['button']), (60, ['button'])])
def test_a_late_or_misdated_unnamed_release_ends_only_the_stops_of_its_source(ahead_s, remain):
    stops = [stop(source, sent_ns=NOW_NS - WEEK_NS) for source in ('admin', 'button')]
    assert sources(*stops, unnamed(received_ns=NOW_NS - int(1e9 * ahead_s))) == remain


@pytest.mark.tier('commit')
def test_a_panel_whose_clock_stands_can_release_its_own_stop():
    stops = StopSet()
    for act in (*[stop('plc', 1)] * 600, unnamed('plc', 2, sent_ns=NOW_NS, received_ns=1)):
        stops.apply(act)
        assert len(stops.stops) <= 2 * REPEATS_MAX
    assert not stops.stops


def test_a_panel_that_uses_its_number_again_stops_again():
    again = replace(FLEET, sent_ns=NOW_NS + WEEK_NS)
    assert sources(FLEET, release(FLEET), again, release(FLEET)) == ['shift leader']


@pytest.mark.parametrize('is_released', [True, False])
@pytest.mark.parametrize('seq', [1, 10, 20])
@pytest.mark.parametrize('again_ns', [NOW_NS + 99, NOW_NS + 20, NOW_NS - WEEK_NS])
def test_a_panel_that_restarts_after_a_long_press_stops_again(seq, is_released, again_ns):
    stops = StopSet()
    for number in range(2, 22):
        stops.apply(stop('plc', number, sent_ns=NOW_NS + number))
    prepared = release(*stops.stops.values(), sent_ns=NOW_NS + 50)
    again = stop('plc', seq, sent_ns=again_ns)
    for act in (prepared, again) if is_released else (again, prepared):
        stops.apply(act)
    assert stops.stops


def test_one_number_with_two_reasons_is_two_stops():
    oil, smoke = stop('panel', reason='oil'), stop('panel', reason='smoke')
    assert list(after(oil, smoke, release(oil)).stops) == [stop_id(smoke)]


def test_two_typed_stops_are_two_stops():
    first, second = stop('', 0), stop('', 0, sent_ns=NOW_NS - 5)  # from a slower clock
    assert sources(first, second, release(first)) == ['']


def test_a_pressed_button_keeps_the_set_small_and_cannot_be_released():
    stops = StopSet()
    for tick in range(1000):
        seen = list(stops.stops.values())
        stops.apply(stop('panel', 0, sent_ns=NOW_NS + tick))
        if tick % 50 == 0:
            stops.apply(release(*seen))
        assert 1 <= len(stops.stops) <= REPEATS_MAX
    stops.apply(release(*stops.stops.values()))
    for tick in range(984, 1000):  # the panel's history, after a restart of the robot
        stops.apply(stop('panel', 0, sent_ns=NOW_NS + tick, is_replayed=True))
    assert not stops.stops


def test_stops_beyond_the_limit_still_hold_the_robot():
    many = [stop(f'source {number}', sent_ns=NOW_NS + number) for number in range(300)]
    stops = after(*many)
    assert len(stops.stops) <= STOPS_MAX + REPEATS_MAX
    stops.apply(release(*many[:STOPS_MAX]))
    assert {one.source for one in stops.stops.values()} == {OVERFLOW}
    stops.apply(release(*stops.stops.values()))
    assert not stops.stops


def test_a_stop_beyond_the_limit_from_a_slow_clock_survives_a_release_of_all_others():
    stops = after(*(stop(f'source {number}', sent_ns=NOW_NS + number) for number in range(99)))
    prepared = release(*stops.stops.values())
    stops.apply(stop('slow', sent_ns=NOW_NS - WEEK_NS))
    stops.apply(prepared)
    assert stops.stops


STOPS = [stop(f's{number}', number + 1, number % 2 == 0, is_replayed=True) for number in range(6)]


@given(st.sets(st.sampled_from(STOPS)), st.randoms())
def test_relayed_stops_and_named_releases_give_one_result_in_any_order(released, random):
    acts = 2 * [*STOPS, *(release(one, is_fleet=one.is_fleet) for one in released)]
    random.shuffle(acts)
    assert sources(*acts) == sorted(one.source for one in STOPS if one not in released)
