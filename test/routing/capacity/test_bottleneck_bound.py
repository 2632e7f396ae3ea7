# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The bottleneck bound of sites that can be computed by hand, and of simulated fleets.

The default robot is 1.5 m wide, drives at 1.5 m/s, and accelerates and brakes at 1 m/s^2.
"""

from math import pi, sqrt
from pathlib import Path

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.evaluation.benchmarks.driving.throughput_run import measure
from robot_swarm_orch.routing.capacity import bound
from robot_swarm_orch.routing.capacity.advice import capacity_lines, find_bottleneck
from robot_swarm_orch.routing.capacity.demand import demands_of, fleet_of
from robot_swarm_orch.routing.capacity.resources import Timing
from robot_swarm_orch.routing.planning import turn_time_s
from robot_swarm_orch.sim.sites.generator import generate
from robot_swarm_orch.sim.world import WorldOptions
from robot_swarm_orch.site import load_site
import yaml

ROOT = Path(__file__).resolve().parents[3]
MOVE_UP_S = 2.0 * sqrt(1.5)  # 1.5 m from rest to rest
TURN_S = turn_time_s(pi, RobotConfig())


def ring(name, x, kinds, y=0.0):
    """Return a one-way square of 4 m, with places on its first corners."""
    corners = [(0, 0), (4, 0), (4, 4), (0, 4)]
    return {'nodes': {f'{name}{n}': [x + dx, y + dy] for n, (dx, dy) in enumerate(corners)},
            'edges': [[f'{name}{n}', f'{name}{(n + 1) % 4}', 'oneway'] for n in range(4)],
            'places': {f'{name}_{n}': [kind, f'{name}{n}'] for n, kind in enumerate(kinds)}}


def joined(*parts):
    site = {'edges': []}
    for part in parts:
        for key, value in part.items():
            site[key] = site[key] + value if key == 'edges' else {**site.get(key, {}), **value}
    return site


def conveyor(ready_s):
    return joined(ring('a', 0, ['storage', 'storage', 'station']), {
        'devices': {'belt': {'kind': 'conveyor', 'place': 'a_2', 'opens_s': ready_s}}})


def dead_end(length_m=6):
    return joined(ring('a', 0, ['storage'] * 2), {
        'nodes': {'end': [4 + length_m, 4]}, 'edges': [['a2', 'end']],
        'places': {'dock': ['station', 'end']}})


def halls(length_m=30):
    return joined(ring('a', 0, ['storage'] * 4), ring('b', 4 + length_m, ['station'] * 4),
                  {'edges': [['a1', 'b0']]})


def floors(lifts=1, kinds=('storage', 'station')):
    """Return a ring on each level, and cabins 3 m from its corners."""
    parts = [ring(f'f{level}n', 20 * level, [kind] * 2) for level, kind in enumerate(kinds)]
    for lift in range(lifts):
        cabins = {f'level{level}': f'c{lift}_{level}' for level in range(len(kinds))}
        parts.append({
            'nodes': {name: [20 * level + 4 * lift, 7]
                      for level, name in enumerate(cabins.values())},
            'edges': [[f'f{level}n{3 - lift}', name]
                      for level, name in enumerate(cabins.values())],
            'devices': {f'lift_{lift}': {'kind': 'lift', 'nodes': cabins, 'opens_s': 2,
                                         'rides_s': 6}}})
    return joined(*parts)


def found(drawing, timing=Timing()):
    site = load_site(drawing)
    return find_bottleneck(site, demands_of(site), timing)


def test_a_station_serves_one_robot_after_the_other():
    one = found(ring('a', 0, ['storage'] * 3 + ['station']))
    assert one.per_hour == pytest.approx(3600 / (5 + MOVE_UP_S))
    assert (one.name, one.change) == ('the station a_3', 'a second station')
    assert one.changed_per_hour == pytest.approx(2 * one.per_hour)
    assert (Timing.pick_s, Timing.drop_s) == (WorldOptions.pick_s, WorldOptions.drop_s)


def test_a_conveyor_adds_the_time_until_it_is_ready_but_at_most_the_pause():
    assert found(conveyor(2)).per_hour == pytest.approx(3600 / (5 + 2 + MOVE_UP_S))
    assert found(conveyor(20)).per_hour == pytest.approx(3600 / (5 + 2 * MOVE_UP_S))


def test_between_stations_a_drop_and_a_pick_share_one_visit():
    one = found(ring('a', 0, ['station'] * 3))
    assert one.per_hour == pytest.approx(3 * 3600 / (10 + MOVE_UP_S))
    assert one.name.endswith('(and 2 more, as busy)') and one.change == 'one more station'


def test_a_dead_end_is_occupied_on_the_way_in_and_out():
    one = found(dead_end())
    assert one.name == 'the station dock in its dead end of 6 m'
    assert one.per_hour == pytest.approx(3600 / (2 * 6.75 / 1.5 + 1.5 + 5 + TURN_S))
    assert one.change == 'a second lane that lets robots drive through it'
    assert one.changed_per_hour == pytest.approx(3600 / (5 + MOVE_UP_S))


def test_a_speed_limit_makes_a_dead_end_longer():
    slow = dead_end()
    slow['edges'][-1] += ['both', 0.5]
    assert found(slow).per_hour == pytest.approx(3600 / (2 * (12 + 0.5) + 5 + TURN_S))


def test_a_single_lane_is_crossed_both_ways_by_convoys_that_fit_behind_it():
    one = found(halls())
    assert one.name.startswith('the single lane from ') and 'a1' in one.name
    assert one.per_hour == pytest.approx(3600 / (2 * (30.75 / 1.5 + 3 * 1.0) / 4))
    assert one.change == 'a second lane beside it'


def test_the_cheaper_of_two_changes_that_gain_the_same_is_named():
    """With long work, the stations limit the site once the lane is half as long."""
    assert found(halls(60), Timing(drop_s=60.0)).change == 'a passing bay halfway along it'


@pytest.mark.parametrize('lifts', (1, 2))
def test_a_lift_carries_each_robot_up_and_down_again(lifts):
    ride_s = 2 + 6 + 2 + (2 * 3.75 / 1.5 + 1.5)
    one = found(floors(lifts))
    assert one.per_hour == pytest.approx(lifts * 3600 / (2 * ride_s))
    assert one.change == ('a second lift', 'one more lift')[lifts - 1]
    assert one.changed_per_hour == pytest.approx((lifts + 1) * 3600 / (2 * ride_s))


def test_loads_in_both_directions_need_no_empty_ride(monkeypatch):
    """Of the 12 trips between two stations on each of two levels, 8 change the level."""
    drawing = floors(kinds=['station'] * 2)
    assert found(drawing).per_hour == pytest.approx(3600 / (8 / 12 * 16.5))
    tall = floors(kinds=['station'] * 6)
    exact = found(tall).per_hour
    monkeypatch.setattr(bound, '_FLOWS_MAX', 0)
    assert found(tall).per_hour > exact


def test_two_doors_share_the_traffic():
    drawing = joined(ring('a', 0, ['storage'] * 4), ring('b', 12, ['station'] * 4), {
        'nodes': {'d1': [8, 0], 'd2': [8, 4]},
        'edges': [['a1', 'd1'], ['d1', 'b0'], ['a2', 'd2'], ['d2', 'b3']],
        'devices': {name: {'kind': 'door', 'nodes': [name]} for name in ('d1', 'd2')}})
    one = found(drawing, Timing(pick_s=0.0, drop_s=0.0))
    assert one.name.startswith('the door d') and one.change == 'one more door'
    assert one.per_hour == pytest.approx(2 * 3600 / (2 * 1.0))


def test_types_take_turns_and_have_orders_where_they_may_drive():
    site = load_site(joined(dead_end(), {
        'places': {'lobby': ['station', 'a3']},
        'robots': {'tug': {'names': ['tug??'], 'footprint_radius_m': 0.75},
                   'cart': {'names': ['anna', 'cart_*'], 'footprint_radius_m': 0.5}},
        'areas': {'narrow': {'nodes': ['end'], 'only': ['cart']}}}))
    demands = demands_of(site)
    assert [one.drops for one in demands] == [('lobby',), ('dock', 'lobby')]
    fleet = fleet_of(site, demands, 4, 1)
    assert list(fleet) == ['anna', 'tug01', 'tug02', 'cart_001']
    assert fleet_of(site, demands, 2, 1).items() <= fleet.items() and len({*fleet.values()}) == 4
    assert all(node not in site.barred_to(name) for name, node in fleet.items())
    with pytest.raises(SiteError, match='not 6: use fewer'):
        fleet_of(site, demands, 6, 1)


@pytest.mark.parametrize('kinds', ([], ['station'], ['storage'] * 2, ['parking', 'charger']))
def test_a_site_without_orders_has_no_bottleneck(kinds):
    assert capacity_lines(load_site(ring('a', 0, kinds))) == []


def test_map_check_names_the_bottleneck_and_the_best_change(tmp_path, capsys):
    (tmp_path / 'site.yaml').write_text(yaml.safe_dump(floors()))
    assert main(['map', 'check', str(tmp_path / 'site.yaml')]) == 0
    assert ('bottleneck: the lift lift_0\n  no fleet exceeds 109 orders per hour from storage to '
            'stations, at 1.5 m/s and 5 s per pick or drop\n  best change: a second lift, for up '
            'to 218 (+100 %)\ntraffic schedule: none, because most') in capsys.readouterr().out


@pytest.mark.parametrize('robots, said, unsaid', [
    (4, 'traffic schedule: for 2 to 150 robots', 'crowded'),
    (4, 'limited sooner by the single lane from a_0 to b_0\n  one robot at a time, it allows 88 ',
     'crowded'),  # there and back, with half a body: 41 s
    (7, 'crowded: with 7 robots, orders run one at a time', 'do not fit'),
    (151, 'none, because 151 robots exceed', 'for 2 to 150'),
    (25, 'they do not fit on the 10 nodes', 'add a passing bay')])
def test_map_check_tells_what_a_fleet_meets_on_a_corridor(tmp_path, capsys, robots, said, unsaid):
    site = {'nodes': {}, 'edges': [['a_0', 'b_0']], 'places': {}}
    for end, sign, kind in (('a', -1, 'storage'), ('b', 1, 'station')):
        for number, (x, y) in enumerate([(15, 0), (18, 3), (22, 3), (22, -3), (18, -3)]):
            site['nodes'][f'{end}_{number}'] = [sign * x, y]
            site['edges'].append([f'{end}_{number}', f'{end}_{(number + 1) % 5}'])
        site['places'][kind] = [kind, f'{end}_2']
    (tmp_path / 'site.yaml').write_text(yaml.safe_dump(site))
    main(['map', 'check', str(tmp_path / 'site.yaml'), '--robots', str(robots)])
    out = capsys.readouterr().out
    assert said in out and unsaid not in out


def test_where_no_change_helps_the_reason_is_named():
    lines = capacity_lines(load_site(ring('a', 0, ['storage', 'station'])))
    assert 'no single change gains' in lines[-1] and ('a_0' in lines[0]) != ('a_0' in lines[-1])


@pytest.mark.tier('commit')
def test_every_bundled_and_generated_site_has_a_bound():
    for source in (*ROOT.glob('config/*site.yaml'),
                   *(generate(seed).scenario['site'] for seed in range(16))):
        site = load_site(source)
        assert not demands_of(site) or 0 < found(source).per_hour < 20_000


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('drawing, robots', [
    (dead_end(10), 3), (floors(), 3), (conveyor(20), 2)],
    ids=['dead end', 'lift', 'station'])
def test_a_saturated_fleet_stays_below_the_bound_but_not_far(drawing, robots):
    site = load_site(drawing)
    demand, = demands_of(site)
    starts = {name: site.node_names[node]
              for name, node in fleet_of(site, [demand], robots, 1).items()}
    run = measure(drawing, [{'starts': starts, 'picks': demand.picks, 'drops': demand.drops,
                             'tools': []}], 1, 40.0, 300.0)
    assert not run['problems'] and 0.3 < run['per_hour'] / found(drawing).per_hour <= 1.0
