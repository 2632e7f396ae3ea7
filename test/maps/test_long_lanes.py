# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The import adds nodes to long lanes, keeps their rules, and lets robots follow closer."""

import json
from random import Random

from map_files import graph, line, point
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.graph import long_lanes
from robot_swarm_orch.maps.importer import ImportOptions, read_any
from robot_swarm_orch.maps.lif_export import lif_document
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.site import load_site

SQUARE = {'nodes': {'a': [0, 0], 'b': [12, 0], 'c': [12, 12], 'd': [0, 12]},
          'edges': [['a', 'b', 'oneway', 0.5], ['b', 'c'], ['c', 'd'], ['d', 'a']],
          'places': {'p': ['station', 'd']}}


def imported(tmp_path, site, length_m):
    """Return what a site becomes by way of LIF."""
    path = tmp_path / 'layout.json'
    path.write_text(json.dumps(lif_document(load_site(site), '2026-01-01T00:00:00.00Z')))
    return read_any(path, ImportOptions(lane_length=length_m))


def lanes_of(site):
    return [(a, b) for a in site.points for b in site.successors[a] if site.is_street(a, b)]


def test_the_parts_are_equal_and_keep_direction_and_speed_limit(tmp_path):
    found = imported(tmp_path, SQUARE, 3.5)
    site = load_site(found.mapping)
    assert {round(site.edge_length_m(*lane), 3) for lane in lanes_of(site)} == {4.0}
    slow = sorted((site.xy[a][0], site.xy[b][0]) for a, b in site.speeds)
    assert slow == [(0, 4), (4, 8), (8, 12)] and set(site.speeds.values()) == {0.5}
    assert not any(site.is_edge(b, a) for a, b in site.speeds)
    assert '4 lanes are split by 8 new nodes' in ' '.join(found.remarks)


def test_parts_are_never_too_short_for_the_robots(tmp_path):
    site = load_site(imported(tmp_path, SQUARE, 0.01).mapping)
    assert {round(site.edge_length_m(*lane), 2) for lane in lanes_of(site)} == {1.71}


def test_short_lanes_stay_and_the_import_says_so(tmp_path):
    found = imported(tmp_path, SQUARE, 6.5)
    assert len(found.mapping['nodes']) == 4 and 'no lane is split' in ' '.join(found.remarks)


def test_lifts_doors_and_robot_types_stay_as_they_are(tmp_path):
    drawn = {
        'nodes': {'a': [0, 0], 'gate': [10, 0], 'b': [20, 0], 'l0': [30, 0], 'l1': [80, 0],
                  'e': [70, 0], 'f': [70, 10]},
        'edges': [['a', 'gate'], ['gate', 'b'], ['b', 'l0'], ['l1', 'e'], ['e', 'f']],
        'levels': {'down': {'at': [0, 0]}, 'up': {'at': [50, 0]}},
        'robots': {'big': {'names': 'big*'}, 'small': {'names': 'small*'}},
        'areas': {'narrow': {'nodes': ['f'], 'only': 'small'}},
        'devices': {'lift_1': {'kind': 'lift', 'nodes': {'down': 'l0', 'up': 'l1'}},
                    'door': {'kind': 'door', 'nodes': ['gate']}}}
    site = load_site(imported(tmp_path, drawn, 5.0).mapping)
    assert len(site.node_names) == 12 and len(site.rides) == 2
    assert {site.node_names[node] for node in site.guards} == {'gate', 'l0', 'l1'}
    assert {site.node_names[node] for node in site.barred_to('big1')} == {'e_f', 'f'}


def test_lanes_stay_whole_where_robots_must_not_turn(tmp_path):
    drawn = {'nodes': {'a': [0, 0], 'b': [10, 0], 'c': [20, 0], 'd': [20, 10]},
             'edges': [['a', 'b'], ['b', 'c'], ['c', 'd']], 'no_turn': [{'nodes': ['b']}]}
    whole, split = (imported(tmp_path, drawn, length_m).mapping for length_m in (0.0, 5.0))
    assert set(split['nodes']) - set(whole['nodes']) == {'c_d'}
    assert split['no_turn'] == whole['no_turn']


def test_nothing_is_split_if_the_site_would_be_rejected(tmp_path, monkeypatch):
    monkeypatch.setattr(long_lanes, '_cuts', lambda *_: [(('a', 'b'), (4.0, 0.0)),
                                                         (('a', 'b'), (4.5, 0.0))])
    found = imported(tmp_path, SQUARE, 3.5)
    assert found.mapping == imported(tmp_path, SQUARE, 0.0).mapping
    assert 'no lane is split, because with the new nodes the site would be' in found.remarks[-1]


@pytest.mark.parametrize('seed', range(10))
def test_no_other_lane_locks_a_new_node(tmp_path, seed):
    rng = Random(seed)
    ends = {f'n{i}': [30.0 + rng.uniform(-5, 5), 8.0 * i - 12.0] for i in range(4)}
    fan = {'nodes': {'hub': [0, 0], **ends}, 'edges': [['hub', name] for name in ends]}
    site = load_site(imported(tmp_path, fan, rng.uniform(2.0, 6.0)).mapping)
    new = {node for node in site.points if site.node_names[node] not in fan['nodes']}
    assert len(new) > 8
    assert all(new.isdisjoint(set(site.lock_set(*lane)) - set(lane)) for lane in lanes_of(site))


@pytest.mark.tier('commit')
def test_robots_follow_each_other_sooner_on_a_split_lane(tmp_path):
    sides = {'w1': [0, 3], 'w2': [0, -3], 'e1': [40, 3], 'e2': [40, -3]}
    drawn = {'nodes': {'w': [0, 0], 'e': [40, 0], **sides},
             'edges': [['w', 'e'], *([name[0], name] for name in sides)],
             'places': {name: ['station', name] for name in sides}}

    def time_s(length_m):
        result = run_scenario(load_scenario({
            'site': imported(tmp_path, drawn, length_m).mapping, 'step_s': 0.05,
            'robots': {'r1': {'at': 'w1'}, 'r2': {'at': 'w2'}}, 'orders': [
                {'kind': 'go', 'drop': f'e{i}', 'robot': f'r{i}'} for i in (1, 2)]}))
        assert result.passed, result.summary()
        return result.time_s
    assert time_s(4.0) < 0.7 * time_s(0.0)


@pytest.mark.tier('commit')
def test_the_command_warns_when_the_site_loses_its_traffic_schedule(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.maps.graph.long_lanes.LANES_MAX', 5000)
    path = graph(tmp_path, [point(0, 0, 0), point(1, 8000, 0), line(2, 0, 1), line(3, 1, 0)])
    assert main(['map', 'import', str(path), '--lane-length', '3', '--out',
                 str(tmp_path / 'site.yaml')]) == 0
    assert 'gets no traffic schedule' in ''.join(capsys.readouterr())


@pytest.mark.parametrize('length_m, flags, nodes', [
    (15, [], 5), (15, ['--lane-length', '0'], 2), (15, ['--no-repair'], 2), (6, [], 2),
    (6000, [], 2)])  # the last is in millimeters
def test_long_lanes_of_a_route_graph_are_split_by_default(tmp_path, length_m, flags, nodes):
    path = graph(tmp_path, [point(0, 0, 0), point(1, length_m, 0), line(2, 0, 1), line(3, 1, 0)])
    assert main(['map', 'import', str(path), *flags, '--out', str(tmp_path / 'site.yaml')]) == 0
    assert len(load_site(tmp_path / 'site.yaml').node_names) == nodes


def test_by_default_no_site_loses_its_traffic_schedule(tmp_path, monkeypatch):
    monkeypatch.setattr(long_lanes, 'LANES_MAX', 7)
    path = graph(tmp_path, [point(0, 0, 0), point(1, 15, 0), line(2, 0, 1), line(3, 1, 0)])
    assert len(read_any(path, ImportOptions()).mapping['nodes']) == 2


def test_a_layout_for_vda5050_vehicles_keeps_its_nodes_by_default(tmp_path):
    assert set(imported(tmp_path, SQUARE, None).mapping['nodes']) == set(SQUARE['nodes'])


def test_a_map_in_millimeters_is_refused(tmp_path):
    path = graph(tmp_path, [point(0, 0, 0), point(1, 90000, 0), line(2, 0, 1), line(3, 1, 0)])
    with pytest.raises(SiteError, match='more than 20,000 nodes'):
        read_any(path, ImportOptions(lane_length=3.0))
