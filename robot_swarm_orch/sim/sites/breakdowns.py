# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates a small mixed fleet whose robots die and whose places close, both for good."""

from math import ceil
from random import Random
from typing import List, Optional

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.checkers.liveness_checks import liveness_limits, longest_trip_s
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.sites.features import add_features, add_places, CHARGER, PARKING, STATION
from robot_swarm_orch.sim.sites.generator import ATTEMPTS_MAX, family_of, Generated, PERIODS
from robot_swarm_orch.sim.sites.geometry import site_document, SMALL
from robot_swarm_orch.sim.sites.workload import battery_s, with_pallets
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.util.documents import Document

_LARGE = 'large'
_HANDLING_S, _CHARGE_S, _DROP_WAIT_S = 1.0, 36.0, 15.0
# Longer than the defaults, which saves CPU time.


def generate_breakdowns(seed: int, family: str = '') -> Generated:
    """Return the scenario of a seed; it is within the progress guarantee until its first fault."""
    family = family_of(seed, family)
    count = Random(f'breakdowns {seed}').choice((2, 2, 3, 3, 3, 4))
    for attempt in range(ATTEMPTS_MAX):
        generated = _attempt(Random(f'breakdowns {seed} {attempt}'), seed, family, count)
        if generated is not None:
            return generated
    raise SiteError(f'seed {seed}: none of {ATTEMPTS_MAX} sites of the family {family} is within '
                    'the progress guarantee: report this seed as a bug')


def _attempt(rng: Random, seed: int, family: str, count: int) -> Optional[Generated]:
    # No order names the storage place: it is where the fleet can set a load down.
    kinds = [STATION] * 4 + [CHARGER] * 2 + [PARKING] * (count - 1) + (
        ['storage'] * rng.randint(0, 1))
    layout = FAMILIES[family](rng, len(kinds))
    if not add_places(rng, layout, kinds):
        return None
    features = add_features(rng, layout)
    if not layout.small_only and rng.random() < 0.4:
        layout.small_only.append(rng.choice(list(layout.places)))
        features.append('small_only')
    types = [SMALL, _LARGE, *rng.choices((SMALL, _LARGE), k=count - 2)]
    names = [f'{kind}{number}' for number, kind in enumerate(types, 1)]
    document = site_document(rng, layout, family, rng.uniform(1.5, 2.2))
    stations = [name for name, (kind, _) in document['places'].items() if kind == STATION]
    rng.shuffle(stations)
    document.update(
        robots={SMALL: {'names': f'{SMALL}*', 'footprint_radius_m': 0.25},
                _LARGE: {'names': f'{_LARGE}*'}},
        place_groups={'inbound': stations[:2], 'outbound': stations[2:]},
        assigned=dict(zip(('charger_1', 'charger_2'), rng.choice((
            (SMALL, _LARGE), (names[::2], names[1::2]), (rng.choice(names),))))))
    try:
        site = load_site(document)
    except SiteError:
        return None
    speeds_mps = dict(zip((SMALL, _LARGE), rng.sample((0.8, 1.2, 1.6, 2.0), 2)))
    starts = rng.sample((*site.parking, *site.chargers), count)
    if not check_progress(site, count).holds or any(
            site.places[at].node in site.barred_to(name) for name, at in zip(names, starts)):
        return None
    robots = {name: {'at': at, 'battery': round(rng.uniform(0.25, 0.8), 2),
                     'speed_mps': speeds_mps[kind]}
              for name, kind, at in zip(names, types, starts)}
    is_at_limit = not check_progress(site, count + 1).holds
    return Generated(seed, family, tuple(features), is_at_limit, with_pallets({
        'name': f'breakdowns_{family}_{seed}', 'seed': seed, 'site': document, 'robots': robots,
        **_draw_work(rng, site, robots)}))


def _draw_work(rng: Random, site: Site, robots: Document) -> Document:
    """Return the orders, faults and settings of a scenario."""
    speeds_mps = {name: robot['speed_mps'] for name, robot in robots.items()}
    trip_s = longest_trip_s(site, speeds_mps)
    orders = [{'order_id': f'o{number}', 'at_s': rng.randint(0, ceil(trip_s)) if number > 2 else 0,
               **_draw_order(rng, site, list(robots))} for number in range(1, rng.randint(4, 5))]
    events = [{'at_s': round(rng.uniform(1.0, trip_s), 1), **fault}
              for fault in _draw_faults(rng, site, list(robots))]
    sizes = (len(robots), len(site.chargers), trip_s, 2.0 * _HANDLING_S, _CHARGE_S)
    drive_s = battery_s(*sizes, 0.0)
    work: Document = {
        'duration_s': ceil(liveness_limits(*sizes).all_orders_s(len(orders)) + 10.0 * drive_s),
        'robot': {'speed_mps': max(speeds_mps.values()), 'report_period_s': 0.4,
                  'battery_drive_h': ceil(drive_s / 3.6) / 1000.0},
        'coordinator': {'drop_wait_s': _DROP_WAIT_S, **PERIODS},
        'world': {'pick_s': _HANDLING_S, 'drop_s': _HANDLING_S,
                  'charge_hours': _CHARGE_S / 3600.0},
        'orders': orders, 'events': events,
        'expect': [{'state': 'any'}, {'battery_never_below': 0.0}]}  # the checker decides
    if rng.random() < 0.15:  # the next leader has to find out what is dead
        events.append({'at_s': round(rng.uniform(2.0, 1.5 * trip_s), 1), 'for_s': 1.0,
                       'kill': 'leader'})
        if rng.random() < 0.1:
            return {**work, 'coordinators': 3}
    return {**work, 'step_s': 0.1}


def _draw_order(rng: Random, site: Site, robots: List[str]) -> Document:
    if rng.random() < 0.2:
        robot, drop = rng.choice(robots), rng.choice(site.stations)
        is_named = rng.random() < 0.5 and site.places[drop].node not in site.barred_to(robot)
        return {'kind': 'go', 'drop': drop, **({'robot': robot} if is_named else {})}
    source, target = rng.sample(sorted(site.place_groups), 2)
    drop, alternate = rng.sample(site.place_groups[target], 2)
    drops: List[Document] = [
        {'drop': drop}, {'drop': target}, {'drop': drop, 'alternates': [alternate]}]
    return {'kind': 'move', 'pick': rng.choice((source, rng.choice(site.place_groups[source]))),
            **rng.choice(drops)}


def _draw_faults(rng: Random, site: Site, robots: List[str]) -> List[Document]:
    deaths = 2 if len(robots) > 2 and rng.random() < 0.25 else 1
    places = (*site.stations, *site.chargers, *site.parking[:1])
    return [*({'kill': name} for name in rng.sample(robots, deaths)),
            *({'block': name} for name in rng.sample(places, rng.choice((0, 1, 1, 2))))]
