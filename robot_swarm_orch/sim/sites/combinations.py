# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Generates scenarios that combine features, by a covering array of strength 2.

Of its three robots, the truck and the VDA 5050 vehicle get orders that lead them through every
feature of the row. The others get one order each.
"""

from copy import deepcopy
from itertools import combinations
from random import Random
from statistics import median_low
from typing import Collection, Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.checkers.liveness_checks import longest_trip_s
from robot_swarm_orch.sim.sites.equipment import (
    base_among, base_features, LIBERTIES, pose_error_m, vehicle_yaw_error_rad, with_liberties)
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.sites.faults import draw_faults
from robot_swarm_orch.sim.sites.features import (
    add_door_before, add_entrances, add_places, CHARGER, PARKING, STATION)
from robot_swarm_orch.sim.sites.generator import ATTEMPTS_MAX, draw_settings, Generated, PERIODS
from robot_swarm_orch.sim.sites.geometry import add_free_zone, site_document, SMALL
from robot_swarm_orch.sim.sites.layout import Cell, Layout
from robot_swarm_orch.sim.sites.lidar_faults import with_lidars
from robot_swarm_orch.sim.sites.narrow_lanes import NARROW, with_narrow_lanes
from robot_swarm_orch.sim.sites.relay_faults import with_relays
from robot_swarm_orch.sim.sites.restores import RESTORE, with_restore_first
from robot_swarm_orch.sim.sites.storage import (
    add_storage, describe_storage, draw_storage_work, ROOM, STORAGE)
from robot_swarm_orch.sim.sites.workload import with_pallets
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.util.documents import Document

FEATURES = ('polygon', 'vda5050', 'lift', 'door', 'free_zone', 'docking', 'groups',
            'confirmations', 'site_change', 'alarm', 'area_alarm', 'authentication', 'relays',
            'lidars')
ROWS = 7
"""Seeds 1 to 7 are the rows of one covering array, 8 to 14 those of another, and so on."""

_TRUCK, _VEHICLE = 'truck', 'agv'
_POLYGON = {'footprint': rectangle(1.2, 0.7), 'loaded_footprint': rectangle(1.3, 0.8),
            'backwards_mps': 1.0}
_DOCK = {'distance_m': 0.3, 'margin_m': 0.05, 'speed_mps': 0.5}
_SPEED_MPS = 1.5
_AGILE = {'acceleration_mps2': 2.0, 'brake_mps2': 2.0, 'jerk_mps3': 10.0, 'yaw_rate_radps': 2.5,
          'yaw_acceleration_radps2': 6.0}  # for short runs
_REPLICATED_SHARE = 0.15  # of rows with three coordinators, which need a tenth of the time step
_EXTRA_SHARE = 0.15  # of rows with a real base, and of those with narrow lanes
_LIBERTIES_SHARE = 0.5  # of rows with a VDA 5050 vehicle
_RESTORE_SHARE = 0.3  # of rows without relays, whose restart is not simulated
_ALWAYS = ('leader', 'robot', 'link')  # the faults of every row


def features_of(seed: int, relays: bool = False) -> Tuple[str, ...]:
    """
    Return the features of a seed; `relays` adds that one to every row.

    In an array, each feature is in its own four of the first six rows, and none is in the last.
    So any two occur together at least twice, each without the other, and neither. The first array
    leaves out relays, so it runs without ROS. Lidars, which cost the most, begin with the third.
    """
    array, row = divmod(seed - 1, ROWS)
    columns = Random(f'array {array}').sample(list(combinations(range(ROWS - 1), 4)),
                                              len(FEATURES))
    drawn = {name: row in rows for name, rows in zip(FEATURES, columns)}
    drawn['relays'] = relays or drawn['relays'] and array > 0
    drawn['lidars'] &= array > 1
    return tuple(filter(drawn.get, FEATURES))


def extras_of(seed: int, relays: bool = False) -> Tuple[str, ...]:
    """Return what a seed draws at random besides its row; the first array has none of it."""
    rng, row = Random(f'extras {seed}'), features_of(seed, relays)
    shares = {rng.choice(list(base_features())): _EXTRA_SHARE, NARROW: _EXTRA_SHARE,
              LIBERTIES: _LIBERTIES_SHARE * ('vda5050' in row),
              RESTORE: _RESTORE_SHARE * ('relays' not in row)}
    return tuple(name for name, share in shares.items() if rng.random() < share and seed > ROWS)


def generate_combination(seed: int, features: Sequence[str], keeps_out: bool = True) -> Generated:
    """
    Return a scenario that uses some features; raise the last SiteError if no site is valid.

    features: may include `storage` and those of `extras_of`, which are not part of the array.
    keeps_out: VDA 5050 vehicles are kept out of free zones, and get no lidars.
    """
    family = 'floors' if 'lift' in features else Random(f'family {seed}').choice(
        [name for name in FAMILIES if name != 'floors'])
    error = SiteError(f'no site of the family {family} has room: report seed {seed} as a bug')
    for attempt in range(ATTEMPTS_MAX):
        try:
            scenario = _attempt(Random(f'combination {seed} {attempt}'), family, features,
                                keeps_out)
            if scenario is not None:
                return Generated(seed, family, tuple(features), False, _equipped(
                    {'name': f'combination_{seed}', 'seed': seed, **scenario}, features,
                    keeps_out))
        except SiteError as invalid:
            error = invalid
    raise error


def _equipped(scenario: Document, features: Collection[str], keeps_out: bool) -> Document:
    """Return a scenario with pallets, and with the features that need no other roadmap."""
    if RESTORE in features:
        scenario = with_restore_first(scenario)
    scenario = with_pallets(scenario)
    if LIBERTIES in features:
        scenario = with_liberties(scenario, has_slow_lanes=NARROW in features)
    if 'lidars' in features:
        scenario = with_lidars(scenario, [name for name, one in scenario['robots'].items()
                                          if not (keeps_out and one['vda5050'])])
        scenario['actors'] = {'restarts_on_request': True}
    if NARROW in features:
        scenario = with_narrow_lanes(scenario)
    return with_relays(scenario) if 'relays' in features else scenario


def _attempt(rng: Random, family: str, features: Collection[str],
             keeps_out: bool) -> Optional[Document]:
    """Return a scenario, or None if its places do not fit or its lanes could deadlock."""
    kinds = [STATION] * 3 + [CHARGER] + [PARKING] * 2 + [STATION, PARKING] * (
        'site_change' in features)
    layout = FAMILIES[family](rng, len(kinds) + ROOM * (STORAGE in features))
    if 'free_zone' in features and not add_entrances(rng, layout):
        return None
    cells = add_storage(rng, layout) if STORAGE in features else None
    if STORAGE in features and cells is None or not add_places(rng, layout, kinds):
        return None
    stations = [cell for cell, kind in layout.places.items() if kind == STATION]
    resting = [cell for cell, kind in layout.places.items() if kind in (CHARGER, PARKING)]
    # A site change adds a station and removes a parking place.
    added, removed = ([stations.pop()], [resting[-1]]) if 'site_change' in features else ([], [])
    if 'door' in features:
        behind = add_door_before(rng, layout, stations.pop(0))
        if behind is None:
            return None
        stations.insert(0, behind)
    docked = rng.sample(stations, 2) if 'docking' in features else []
    whole = site_document(rng, layout, family, rng.uniform(2.0, 2.4))
    _add_rules(rng, whole, layout, features, stations, docked + added * bool(docked))
    if base := base_among(features):
        whole['pose_error_m'] = pose_error_m(base)
        if 'polygon' in features:
            whole['robots'][_VEHICLE]['yaw_error_rad'] = vehicle_yaw_error_rad(base)
    if cells:
        describe_storage(rng, whole, cells, {**_AGILE, 'speed_mps': _SPEED_MPS})
    lasting = load_site(_without(whole, added + removed))
    names = [f'{SMALL}1', f'{_TRUCK}2', f'{_VEHICLE if "vda5050" in features else _TRUCK}3']
    starts = dict(zip(names, rng.sample(resting, len(names))))
    if not check_progress(lasting, len(names)).holds or layout.lifts and len(
            {cell.level for cell in stations}) < 2:
        return None

    def named(cells: Sequence[Cell]) -> List[str]:
        return [name for name, place in whole['places'].items()
                if any(cell.name == place[1] for cell in cells)]
    pads = add_free_zone(whole, layout.entrances, lasting.clearance_m) if layout.entrances else []
    if pads and keeps_out and 'vda5050' in features:
        whole['areas']['entrances'] = {'nodes': [cell.name for cell in layout.entrances],
                                       'only': [SMALL, _TRUCK]}
    whole.setdefault('place_groups', {}).update(
        {'stations': named(stations)} if 'groups' in features else {})
    orders: List[Document] = []
    for name, start in starts.items():
        is_vehicle = name.startswith(_VEHICLE)
        targets = [[] if keeps_out and is_vehicle else pads, named(docked),
                   named(stations[:len(layout.doors)]),
                   named([cell for cell in stations if cell.level != start.level])]
        orders += _draw_tour(rng, name, features, whole['place_groups'], named(stations),
                             targets if is_vehicle or name == names[1] else targets[:1])
    if 'groups' in features:
        orders.append({'order_id': 'visit', 'kind': 'go', 'drop': 'stations'})
    first = _without(whole, added)
    site = load_site(first)
    trip_s = longest_trip_s(site, dict.fromkeys(names, _SPEED_MPS))
    events = draw_faults(rng, lasting, names, trip_s, _ALWAYS)
    events += [_with_a_leader(alarm, events) for alarm in _draw_alarms(
        rng, features, f'floor_{starts[names[1]].level}' if layout.lifts else 'east')]
    if added:
        changed = _without(whole, removed)
        changed['robots'][SMALL]['footprint_radius_m'] += 0.05
        load_site(changed)  # another site is drawn if the new station has no room
        calm_s = max(event['at_s'] + event['for_s'] for event in events)
        events.append({'at_s': round(rng.uniform(5.0, calm_s), 1), 'change_site': changed})
        orders.append({'order_id': 'new', 'at_s': round(calm_s + trip_s), 'kind': 'move',
                       'pick': named(added)[0], 'drop': rng.choice(named(stations))})
    stock: Document = {}
    if cells:
        stored = draw_storage_work(rng, whole, named(stations), names[1:], trip_s)
        orders, events = orders + stored.orders, events + stored.events
        stock = {'pallets': {'stock': stored.stock}}
    work = draw_settings(rng, site, len(names), _SPEED_MPS, trip_s, orders, events)
    work['robot'].update(_AGILE)
    if base:
        work['world']['base'] = base
    is_replicated = rng.random() < _REPLICATED_SHARE
    return {
        **work, **stock, 'coordinator': PERIODS, 'coordinators': 3 if is_replicated else 1,
        'step_s': 0.01 if is_replicated else 0.1,
        'site': first, 'authentication': 'authentication' in features,
        'confirm_every_s': 3 * ('confirmations' in features),
        'robots': {name: {'at': start.name, 'battery': round(rng.uniform(0.6, 1.0), 2),
                          'vda5050': name.startswith(_VEHICLE)} for name, start in starts.items()}}


def _add_rules(rng: Random, site: Document, layout: Layout, features: Collection[str],
               stations: Sequence[Cell], docked: Sequence[Cell]) -> None:
    """Add robot types, docks, an escape route and an area to a site file."""
    body = _POLYGON if 'polygon' in features else {}
    site['robots'] = {SMALL: {'names': f'{SMALL}*', 'footprint_radius_m': 0.25},
                      **{kind: {'names': f'{kind}*', **body} for kind in (_TRUCK, _VEHICLE)}}
    if body:  # they have to back out of this station
        site['no_turn'] = [{'nodes': [rng.choice(stations).name], 'only': [_TRUCK, _VEHICLE]}]
    site['docking'] = {name: _DOCK for name, (_, node) in site['places'].items()
                       if any(cell.name == node for cell in docked)}
    if 'alarm' in features or 'area_alarm' in features:
        site['escape'] = {'keep_clear': [rng.choice(layout.plain_cells).name]}
    middle = median_low(cell.x for cell in layout.cells)
    site['areas'] = {'east': {'nodes': [cell.name for cell in layout.cells if cell.x >= middle]}}


def _without(site: Document, cells: Sequence[Cell]) -> Document:
    """Return a copy of a site file without the places in some dead ends."""
    gone, site = {cell.name for cell in cells}, deepcopy(site)
    site['nodes'] = {name: at for name, at in site['nodes'].items() if name not in gone}
    site['edges'] = [edge for edge in site['edges'] if gone.isdisjoint(edge)]
    site['places'] = {name: one for name, one in site['places'].items() if one[1] not in gone}
    site['docking'] = {name: _DOCK for name in site['docking'] if name in site['places']}
    for area in site['areas'].values():
        area['nodes'] = [name for name in area['nodes'] if name not in gone]
    return site


def _draw_tour(rng: Random, robot: str, features: Collection[str], groups: Dict[str, List[str]],
               stations: List[str], targets: List[List[str]]) -> List[Document]:
    """Return orders that take a robot to a place of each of some targets; add their groups."""
    targets = [places for places in targets if places] or [stations]
    rng.shuffle(targets)
    orders: List[Document] = []
    for here, there in zip(targets[::2], [*targets[1::2], stations]):
        name, place = f'{robot}_{len(orders) + 1}', rng.choice(here)
        others = [one for one in there if one != place] or [
            one for one in stations if one != place]
        if 'groups' in features:
            groups[name] = others
        pick, drop = rng.sample((place, name if name in groups else rng.choice(others)), 2)
        orders.append({'order_id': name, 'kind': 'move', 'robot': robot, 'pick': pick,
                       'drop': drop})
    if 'confirmations' in features:
        rng.choice(orders)['confirm'] = {'at': rng.choice(('pick', 'drop', 'both'))}
    return orders


def _with_a_leader(alarm: Document, faults: Sequence[Document]) -> Document:
    """Return an alarm that lasts longer if the fleet would be without a leader for all of it."""
    led_s = alarm['at_s']
    for fault in sorted(faults, key=lambda fault: fault['at_s']):
        if 'leader' in (fault.get('kill'), fault.get('disconnect')) and fault['at_s'] <= led_s:
            led_s = max(led_s, fault['at_s'] + fault['for_s'])
    if led_s < alarm['at_s'] + alarm['for_s']:
        return alarm
    return {**alarm, 'for_s': round(led_s + alarm['for_s'] - alarm['at_s'], 1)}


def _draw_alarms(rng: Random, features: Collection[str], area: str) -> List[Document]:
    """Return an alarm for the whole site, one for a floor or area, both or neither."""
    alarms = {'alarm': 'drill', 'area_alarm': {'text': 'smoke', 'area': area}}
    return [{'at_s': round(rng.uniform(8.0, 35.0), 1), 'for_s': round(rng.uniform(10.0, 20.0), 1),
             'alarm': alarm} for name, alarm in alarms.items() if name in features]
