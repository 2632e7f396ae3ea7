# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws the small site, the fleet and the settings on which the random operator works."""

from random import Random
from typing import Callable, List, Optional

from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.sites.features import add_features, add_places, CHARGER, PARKING, STATION
from robot_swarm_orch.sim.sites.generator import ATTEMPTS_MAX, family_of, PERIODS
from robot_swarm_orch.sim.sites.geometry import site_document, SMALL, SPACING_MIN_M
from robot_swarm_orch.sim.sites.storage import add_storage, describe_storage, ROOM, STORAGE
from robot_swarm_orch.util.documents import Document

LOADS = ('P', 'Q', 'R', 'S')
TOOLS = ('fork', 'scan')

_DURATION_S, _WITH_STORAGE_S, _WITH_DIGGING_S = 30, 50, 90
_LONG_SHARE, _LONG_S = 0.03, 130  # long enough for stalls and for repetitions of orders
# Far quicker than real robots, so that little CPU time goes into driving.
_AGILE = {'speed_mps': 3.0, 'acceleration_mps2': 5.0, 'brake_mps2': 5.0, 'jerk_mps3': 50.0,
          'yaw_rate_radps': 5.0, 'yaw_acceleration_radps2': 20.0}
# Several coordinators need a tenth of the time step, so such runs are rare and short.
_REPLICATED_SHARE, _REPLICATED_S = 0.04, 20
_DIGGING_SHARE = 0.6   # of seeds with storage
_OPTIONAL_SHARE = 0.2  # of seeds that have any one optional section or setting
_COORDINATOR = {
    'allocator': ('auction', 'greedy', 'hungarian'), 'bid_period_s': (0,),
    'drop_wait_s': (0, 5, 15),
    'inspect_places_max': (1, 2), 'look_ahead_s': (0,), 'order_memory_s': (5, 30),
    'park_after_s': (0, 20), 'park_near_demand': (False,), 'preempt_priority_gap': (0, 1),
    'queue_bound': (6, 12), 'schedule_robots_max': (0,), 'snapshot_entries': (10, 50)}


def draw_setup(seed: int, storage: bool = False,
               complete: Optional[Callable[[Document], Document]] = None) -> Document:
    """
    Return the scenario of a seed, as yet without events; storage: with a rack and lanes.

    complete: adds to a scenario. Another is drawn if that makes it invalid.
    """
    for attempt in range(ATTEMPTS_MAX):
        rng = Random(f'operator setup {seed} {attempt}')
        robots = [f'{SMALL}1', 'r2', 'r3'][:rng.choice((1, 2, 2, 3, 3, 3, 3))]
        site = _draw_site(rng, family_of(seed), robots, storage)
        if site is None:
            continue
        scenario = {'name': f'operator_{seed}', 'seed': seed, 'site': site,
                    **_draw_fleet(rng, site, robots)}
        if storage and rng.random() < _DIGGING_SHARE:
            _allow_digging(rng, scenario)
        try:
            load_scenario(scenario)
            if complete is not None:
                scenario = complete(scenario)
                load_scenario(scenario)
        except (ConfigError, SiteError):
            continue
        return scenario
    raise SiteError(f'seed {seed}: none of {ATTEMPTS_MAX} sites is valid: report this seed as a '
                    'bug')


def _allow_digging(rng: Random, scenario: Document) -> None:
    """Let the fleet dig, and move the loads in lanes into one, so that they bury each other."""
    site, stock = scenario['site'], scenario['pallets']['stock']
    site['digging'] = True
    if scenario['duration_s'] == _WITH_STORAGE_S:
        scenario['duration_s'] = _WITH_DIGGING_S
    lanes = [lane['places'] for lane in site['deep_lanes'].values()]
    places = rng.choice(lanes)
    others = [place for lane in lanes for place in lane if place in stock and lane is not places]
    for place, other in zip((one for one in places[::-1] if one not in stock), others):
        stock[place] = stock.pop(other)


def _places(site: Document, *kinds: str) -> List[str]:
    return [name for name, (kind, *_) in site['places'].items() if kind in kinds]


def _some(rng: Random, options: Document) -> Document:
    return {key: value for key, value in options.items() if rng.random() < _OPTIONAL_SHARE}


def _draw_site(rng: Random, family: str, robots: List[str],
               has_lanes: bool) -> Optional[Document]:
    kinds = ([STATION] * 2 + [STORAGE] * (1 if has_lanes else rng.randint(4, 5))
             + [CHARGER] * rng.choice((1, 1, 2))
             + [PARKING] * (len(robots) - rng.randint(0, 1)))
    layout = FAMILIES[family](rng, len(kinds) - 2 + ROOM * has_lanes)
    if not add_places(rng, layout, kinds):
        return None
    add_features(rng, layout)
    cells = add_storage(rng, layout) if has_lanes else None
    if has_lanes and cells is None:
        return None
    site = {**site_document(rng, layout, family, SPACING_MIN_M), 'footprint_radius_m': 0.35}
    if cells:
        site['robots'] = {SMALL: {'names': f'{SMALL}*'}, **site.get('robots', {}),
                          'truck': {'names': 'r*'}}
        describe_storage(rng, site, cells, _AGILE)
    storage, stations = _places(site, STORAGE), _places(site, STATION)
    site['place_groups'] = site.get('place_groups', {}) | {'racks': f'{STORAGE}_*', **_some(rng, {
        'docks': stations, 'rest': _places(site, PARKING) or stations,
        'mixed': rng.sample(_places(site, STORAGE, STATION, PARKING), 3)})}
    site.setdefault('areas', {})['east'] = {
        'nodes': [cell.name for cell in layout.cells[len(layout.cells) // 2:]]}
    site.setdefault('devices', {}).update(_some(rng, {'belt': {
        'kind': rng.choice(('conveyor', 'dispenser')), 'place': stations[0], 'opens_s': 1}}))
    return {**site, **_some(rng, {
        'buttons': {'call': {'order': {'kind': 'move', 'pick': 'racks', 'drop': stations[0]}},
                    'done': {'confirms': stations[0]}},
        'escape': {'keep_clear': [rng.choice(layout.cells).name]},
        'assigned': {rng.choice(_places(site, CHARGER, PARKING)): [rng.choice(robots)]},
        'docking': {rng.choice(stations + storage): {'distance_m': 0.2, 'speed_mps': 0.5}},
        'loads': {'heavy': {'names': rng.choice(LOADS), 'mass_kg': 500,
                            'places': stations + storage[:2]}}})}


def _draw_fleet(rng: Random, site: Document, robots: List[str]) -> Document:
    is_replicated = rng.random() < _REPLICATED_SHARE
    in_lanes = [place for lane in site.get('deep_lanes', {}).values() for place in lane['places']]
    duration_s = (_LONG_S if rng.random() < _LONG_SHARE else _WITH_STORAGE_S if in_lanes
                  else _DURATION_S)
    full = rng.sample([place for place in _places(site, STORAGE) if place not in in_lanes],
                      rng.randint(1, 3))
    starts = {name: {'at': slot} for name, slot in zip(robots[1:] or robots, full)}
    if in_lanes:
        full += rng.sample(in_lanes, len(LOADS) - len(full))
    return {
        'duration_s': _REPLICATED_S if is_replicated else duration_s,
        'coordinators': 3 if is_replicated else 1, 'step_s': 0.01 if is_replicated else 0.1,
        'coordinator': {**PERIODS, 'robot_silent_s': 3, **{
            key: rng.choice(values) for key, values in _some(rng, _COORDINATOR).items()}},
        'robot': {**_AGILE, 'tools': list(TOOLS), **_some(rng, {'battery_drive_h': 0.02})},
        'world': {'pick_s': 1, 'drop_s': 1, 'dock_s': 1, 'inspect_s': 1, 'charge_hours': 0.01},
        'robots': {name: starts.get(name, {}) | _some(rng, {
            'battery': rng.choice((0.02, 0.15, 0.31, 0.5)), 'tools': [TOOLS[0]],
            'payload_max_kg': 400, 'vda5050': rng.random() < 0.4}) for name in robots},
        'pallets': {'stock': dict(zip(full, LOADS)),
                    'readers': rng.sample(robots, rng.randint(0, len(robots)))},
        'check_log': True, 'expect': [{'battery_never_below': 0}]}
