# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When repeated orders come next: by the clocks on the wall, whatever summer time does to them."""

from datetime import datetime
from zoneinfo import ZoneInfo

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.domain.recurrence import DAYS, next_id, next_or_week_s, next_s, rule_of

BERLIN = ZoneInfo('Europe/Berlin')
RULES = st.builds(
    lambda days, times, zone: f'{",".join(days)} {",".join(times)} {zone}',
    st.lists(st.sampled_from(DAYS), min_size=1, max_size=7),
    st.lists(st.builds('{:02}:{:02}'.format, st.integers(0, 23), st.integers(0, 59)), min_size=1,
             max_size=4),
    st.sampled_from(['UTC', 'Europe/Berlin', 'America/New_York', 'Asia/Kolkata',
                     'Australia/Lord_Howe']))


def at(text):
    """Return a time on the clocks of Berlin [s]."""
    return datetime.fromisoformat(text).replace(tzinfo=BERLIN).timestamp()


@pytest.mark.parametrize('rule, after, comes', [
    ('mon 06:00', '2026-12-21 05:59', '2026-12-21 06:00'),
    ('mon 06:00', '2026-12-21 06:00', '2026-12-28 06:00'),
    ('Mon-Fri 6:00,14:00', '2026-12-18 14:00', '2026-12-21 06:00'),
    ('fri-mon 22:30', '2026-12-21 23:00', '2026-12-25 22:30'),
    ('daily 06:00', '2026-03-28 07:00', '2026-03-29 06:00'),  # a night of 23 hours
    ('daily 02:30', '2026-03-28 03:00', '2026-03-29 03:30'),  # the clocks leave it out
    ('daily 02:30', '2026-10-24 03:00', '2026-10-25 02:30'),  # the clocks show it twice
    ('daily 02:30', '2026-10-25 02:30', '2026-10-26 02:30')])
def test_it_comes_when_the_clocks_there_show_it(rule, after, comes):
    assert next_s(f'{rule} Europe/Berlin', at(after)) == at(comes)


@pytest.mark.tier('commit')
@given(RULES, st.floats(1.6e9, 2.0e9))
def test_the_next_moment_is_the_first_one_after(rule, after_s):
    found_s = next_s(rule, after_s)
    assert after_s < found_s <= after_s + 8 * 86_400
    for between_s in (after_s, (after_s + found_s) / 2, found_s - 0.001):
        assert next_s(rule, between_s) == found_s


@pytest.mark.parametrize('text, wrong', [
    ('mon 06:00', 'time zone'), ('', 'time zone'), ('moonday 06:00 UTC', "'moonday' is not a day"),
    ('mon 6 UTC', "'6' is not a time"), ('mon 24:00 UTC', "'24:00' is not a time"),
    ('mon 06:00 Europe/Berlim', "'Europe/Berlim' is not a known time zone"),
    ('mon 06:00 ../../etc/passwd', 'is not a known time zone')])
def test_what_is_no_rule_is_named_with_the_way_out(text, wrong):
    with pytest.raises(ValueError, match='mon-fri 06:00,14:00 Europe/Berlin') as error:
        rule_of(text)
    assert wrong in str(error.value)


def test_a_machine_without_the_time_zone_goes_on_week_by_week():
    lacking, week_s = 'mon 06:00 Mars/Olympus', 7 * 86_400
    assert next_or_week_s(lacking, 1000.0, 1000.0) == 1000.0 + week_s
    assert next_or_week_s(lacking, 1000.0 + 2.5 * week_s, 1000.0) == 1000.0 + 3 * week_s


def test_each_repetition_is_called_by_its_moment_and_names_do_not_grow():
    first = next_id('patrol', 0.0)
    assert first == 'patrol.19700101T0000'
    assert next_id(first, 60.0) == 'patrol.19700101T0001'
