# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How many robots a site carries well, and where a parking place would help most."""

from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.evaluation.benchmarks.driving.throughput_run import measure
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.building_check import check_building
from robot_swarm_orch.maps.fleet_report import fleet_report
from robot_swarm_orch.maps.parking_advice import best_parking, with_parking
from robot_swarm_orch.routing.capacity.demand import demands_of, fleet_of
from robot_swarm_orch.routing.capacity.fleet_size import estimate_fleet_size
from robot_swarm_orch.routing.progress_guarantee import is_crowded
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import content_of
from test_building import write_map
import yaml

ROOT = Path(__file__).resolve().parents[2]
POCKETS = {'ch': ('c4', [8, 2]), 'p1': ('c1', [2, -2]), 'p2': ('c3', [6, -2]),
           'p3': ('c5', [10, -2])}
CORRIDOR = {
    'nodes': {**{f'c{index}': [2 * index, 0] for index in range(7)},
              **{name: at for name, (_, at) in POCKETS.items()}},
    'edges': [*([f'c{index}', f'c{index + 1}'] for index in range(6)),
              *([entry, name] for name, (entry, _) in POCKETS.items())],
    'places': {'west': ['station', 'c0'], 'east': ['station', 'c6'],
               **{name: ['charger' if name == 'ch' else 'parking', name] for name in POCKETS}}}
LANE = {'nodes': {'a': [1.6, 1.6], 'b': [4, 1.6], 'c': [6.4, 1.6]},
        'edges': [['a', 'b'], ['b', 'c']], 'footprint_radius_m': 0.25,
        'places': {'west': ['station', 'a'], 'east': ['station', 'c']}}


def advised(mapping):
    site = load_site(mapping)
    return best_parking(mapping, site, read_building(site), estimate_fleet_size(site))


@pytest.mark.parametrize('robots, warning', [
    (5, ''), (6, 'use fewer, or add 1 parking place\n'), (7, 'or add 2 parking places\n')])
def test_map_check_warns_of_a_fleet_that_is_too_large_but_accepts_it(
        tmp_path, capsys, robots, warning):
    (tmp_path / 'site.yaml').write_text(yaml.safe_dump(CORRIDOR))
    assert main(['map', 'check', str(tmp_path / 'site.yaml'), '--robots', str(robots)]) == 0
    out = capsys.readouterr().out
    assert 'carries about 5 robots well: 1 at work, and 4 on parking places' in out
    assert ('probably slower than 5' in out) == bool(warning) and warning in out
    assert 'would help most at (4.00, 1.87), on a lane of its own from c2' in out


def test_the_advised_place_carries_one_more_robot():
    larger = load_site(with_parking(CORRIDOR, 'new', advised(CORRIDOR)))
    assert estimate_fleet_size(larger).robots == 6


def test_the_estimate_is_no_fleet_that_crowds_the_site():
    """No robot can wait in a deep lane, so five robots leave only three nodes free."""
    spurs = {'in': ('m0', [0, 0]), 'out': ('m2', [12, 0]), 'p': ('m0', [3, 3]),
             's': ('m1', [6, 3]), 'q': ('m2', [9, 3]), 'a1': ('m1', [6, -3]),
             'a2': ('a1', [6, -5]), 'a3': ('a2', [6, -7]), 'b1': ('m2', [9, -3]),
             'b2': ('b1', [9, -5])}
    kinds = {'in': 'station', 'out': 'station', 'p': 'parking', 'q': 'parking'}
    site = load_site({
        'nodes': {'m0': [3, 0], 'm1': [6, 0], 'm2': [9, 0],
                  **{name: at for name, (_, at) in spurs.items()}},
        'edges': [['m0', 'm1'], ['m1', 'm2'],
                  *([entry, name] for name, (entry, _) in spurs.items())],
        'places': {name.upper(): [kinds.get(name, 'storage'), name] for name in spurs},
        'deep_lanes': {'lane_a': {'places': ['A1', 'A2', 'A3']},
                       'lane_b': {'places': ['B1', 'B2']}}})
    assert is_crowded(site, 5) and estimate_fleet_size(site).robots == 4


def test_a_parking_place_on_the_route_does_not_count():
    site = load_site({**CORRIDOR, 'places': {**CORRIDOR['places'], 'aisle': ['parking', 'c2']}})
    assert estimate_fleet_size(site).robots == 5


def test_where_all_robots_drive_the_lanes_are_the_limit_and_not_the_parking_places():
    """Simulated, 17 robots do 690 orders per hour here, 24 do 420, and 46 do 120."""
    mapping = {'warehouse': {'columns': 4, 'blocks': 1, 'block_cells': 4}}
    report = fleet_report(mapping, load_site(mapping), {}, 24)
    assert 14 <= report.robots <= 20 and report.advice[0].endswith('use fewer, or add lanes')


def test_a_site_without_orders_gets_no_estimate():
    mapping = {**LANE, 'places': {'west': ['station', 'a']}}
    assert fleet_report(mapping, load_site(mapping), {}) is None


@pytest.mark.parametrize('blocked, side', [
    ([(3, 2.4, 5, 4)], -1), ([(3, 0, 5, 0.8)], 1), ([(3, 2.4, 5, 4), (3, 0, 5, 0.8)], 0)])
@pytest.mark.parametrize('by', ['racks', 'walls'])
def test_the_place_is_on_the_side_that_is_free(tmp_path, by, blocked, side):
    mapping = {**LANE, 'racks': blocked} if by == 'racks' else {**LANE, 'building': {
        'map': write_map(tmp_path / 'map.yaml', *((*box, 0) for box in blocked))}}
    parking = advised(mapping)
    assert (parking is None) == (not side)
    if side:
        assert side * (parking.at[1] - 1.6) > 0.0
        site = load_site(with_parking(mapping, 'new', parking))
        assert not check_building(site, read_building(site))


def test_beside_a_lane_for_one_robot_type_the_place_is_for_that_type():
    mapping = {**CORRIDOR, 'robots': {'small': {'names': ['s*']}, 'large': {'names': ['l*']}},
               'areas': {'west': {'only': ['small'], 'nodes': ['c0', 'c1', 'c2', 'p1']}}}
    assert 'from c2, in the area west' in fleet_report(mapping, load_site(mapping), {}).advice[0]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('name', ['site', 'two_floors_site', 'free_zone_site', 2, 4, 7])
def test_the_advised_place_is_valid_on_other_sites(name):
    mapping = (generate(name).scenario['site'] if isinstance(name, int)
               else content_of(load_site(ROOT / 'config' / f'{name}.yaml')))
    before, after = load_site(mapping), load_site(with_parking(mapping, 'new', advised(mapping)))
    assert len(after.parking) == len(before.parking) + 1
    assert after.places['new'].node in after.stubs


@pytest.mark.tier('rotation')
def test_the_estimated_fleet_beats_one_robot_and_a_larger_fleet():
    site = load_site(CORRIDOR)
    demand, = demands = demands_of(site)

    def per_hour(robots):
        starts = {name: site.node_names[node]
                  for name, node in fleet_of(site, demands, robots, 1).items()}
        return measure(CORRIDOR, [{'starts': starts, 'picks': demand.picks, 'drops': demand.drops,
                                   'tools': []}], 1, 40.0, 340.0)['per_hour']
    robots = estimate_fleet_size(site).robots
    assert per_hour(robots) > max(per_hour(1), per_hour(robots + 2))
