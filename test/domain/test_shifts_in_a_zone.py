# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Shifts that name the site's time zone are the same for every viewer."""

from datetime import datetime, timezone
from zoneinfo import ZoneInfo

import pytest
from robot_swarm_orch.domain.shifts import read_shifts, shifts_between
from robot_swarm_orch.errors import ConfigError

NOON_S = datetime(2030, 7, 1, 12, 30, tzinfo=timezone.utc).timestamp()


@pytest.mark.parametrize('viewer', ('UTC', 'America/Los_Angeles', 'Asia/Kathmandu'))
def test_the_zone_of_one_shift_applies_to_all(viewer):
    daily = read_shifts(['Early 06:00-14:00 Europe/Rome', 'Late 14:00-22:00'])
    assert shifts_between(daily, NOON_S, NOON_S + 1, ZoneInfo(viewer)) == [
        ('Late', NOON_S - 1800, NOON_S + 7.5 * 3600)]


@pytest.mark.parametrize('zone, words', (('Europe', 'unknown time zone'), ('UTC', 'use one')))
def test_an_unknown_or_a_second_zone_is_rejected(zone, words):
    with pytest.raises(ConfigError, match=words):
        read_shifts([f'A 06:00-14:00 {zone}', 'B 14:00-22:00' + ' Europe/Rome' * (zone == 'UTC')])
