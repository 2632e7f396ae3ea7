# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds people, forklifts and boxes to a generated scenario, and room to pass them."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.sim.sites.generator import Generated
from robot_swarm_orch.util.documents import Document

FEATURE = 'ordinary_day'
DAY_S = 180.0
"""The visitors leave after this time, and the limits for progress count from then."""

_EVERY = 5
_PER_MINUTE = 2.0  # generated runs are short
_FREE_M, _FREE_AT_RACKS_M = 3.0, 1.5


def rate_of(seed: int, asked: Optional[float]) -> float:
    """Return the setting `ordinary_day` of a seed: as asked, or else on in every fifth."""
    return _PER_MINUTE * (seed % _EVERY == 0) if asked is None else asked


def with_ordinary_day(generated: Generated, asked: Optional[float]) -> Generated:
    """Return a scenario with an ordinary day, if its seed has one."""
    per_minute, scenario = rate_of(generated.seed, asked), dict(generated.scenario)
    if not per_minute:
        return generated
    scenario.update(ordinary_day=per_minute, site=with_room(scenario['site']),
                    world={**scenario['world'], 'day_ends_s': DAY_S},
                    duration_s=scenario['duration_s'] + DAY_S)
    # Batteries are drawn just large enough, and a charger may be cut off for the whole day.
    scenario['robot'] = {**scenario['robot'], 'battery_drive_h': round(
        scenario['robot']['battery_drive_h'] + 5.0 * DAY_S / 3600.0, 3)}
    if 'events' in scenario:
        scenario['events'] = [{**event, 'change_site': with_room(event['change_site'])}
                              if 'change_site' in event else event for event in scenario['events']]
    return replace(generated, features=(*generated.features, FEATURE), scenario=scenario)


def with_room(site: Document) -> Document:
    """Return a site on which robots may pass obstacles."""
    is_lined = site.get('racks') or site.get('building')
    return {**site, 'passing': {'free_m': _FREE_AT_RACKS_M if is_lined else _FREE_M}}
