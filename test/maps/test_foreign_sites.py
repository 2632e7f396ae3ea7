# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Open-RMF and openTCS maps become valid sites, and graphs keep their speed limits."""

import json
from math import pi

from hypothesis import given, settings, strategies as st
from map_files import GRAPH, graph, lif, line, point, square
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.importer import ImportOptions, read_any
from robot_swarm_orch.maps.lif_export import lif_document
from robot_swarm_orch.site import load_site

PLANT = """<model version="7.0.0"><point name="A" positionX="0" positionY="0"/>
<point name="B" positionX="5000" positionY="0" type="PARK_POSITION"/>
<path name="AB" sourcePoint="A" destinationPoint="B" maxVelocity="800" maxReverseVelocity="200"/>
</model>"""


def imported(path, **options):
    found = read_any(path, ImportOptions(**options))
    return load_site(found.mapping), ' '.join(found.remarks)


def test_a_short_door_lane_is_lengthened_without_moving_the_charger(tmp_path):
    both, path = {'bidirectional': [4, True]}, tmp_path / 'lab.building.yaml'
    path.write_text(json.dumps({'levels': {'L1': {
        'vertices': [[0, 10, 0, 'plug', {'is_charger': [4, True]}], [30, 10, 0, 'hall'],
                     [30, 90, 0, 'desk'], [15, 0], [15, 20]],
        'lanes': [[0, 1, both], [1, 2, both]], 'doors': [[3, 4, {'name': [1, 'gate']}]],
        'measurements': [[3, 4, {'distance': [3, 2.0]}]]}}}))
    site, remarks = imported(path)
    assert site.xy[site.places['plug'].node].tolist() == [0.0, -1.0]
    assert [door.name for door in site.devices] == ['gate'] and 'hall (0.4' in remarks


def test_a_path_has_a_speed_for_each_direction(tmp_path):
    (tmp_path / 'plant.xml').write_text(PLANT)
    site, _ = imported(tmp_path / 'plant.xml')
    assert site.speeds == {(0, 1): 0.8, (1, 0): 0.2} and site.parking == ('B',)


def test_xml_with_entities_is_rejected(tmp_path):
    (tmp_path / 'plant.xml').write_text('<!DOCTYPE model [<!ENTITY a "b">]>' + PLANT)
    with pytest.raises(SiteError, match='DOCTYPE is not allowed'):
        imported(tmp_path / 'plant.xml')


def test_lif_and_nav2_keep_speed_limits(tmp_path):
    assert set(imported(lif(tmp_path, square(maxSpeed=0.3)))[0].speeds.values()) == {0.3}
    path = graph(tmp_path, [*GRAPH, line(20, 2, 1, metadata={'speed_limit': 20})])
    assert imported(path, max_speed=2.0)[0].speeds == {(2, 1): 0.4}


@pytest.mark.tier('commit')
@settings(max_examples=15, deadline=None, derandomize=True, database=None)
@given(st.lists(st.tuples(st.sampled_from(['both', 'oneway']), st.sampled_from([0.3, 1.2])),
                min_size=4, max_size=4),
       st.sampled_from(['storage', 'station', 'charger', 'parking']))
def test_a_site_with_a_lift_and_two_types_returns_from_lif(tmp_path_factory, lanes, kind):
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [5, 0], 'c': [5, 5], 'd': [0, 5], 'l0': [9, 0],
                  'l1': [29, 0], 'e': [25, 0], 'f': [25, 5]},
        'edges': [*([a, b, *lane] for a, b, lane in zip('abcd', 'bcda', lanes)),
                  ['b', 'l0'], ['l1', 'e'], ['e', 'f']],
        'places': {'p': [kind, 'd']}, 'levels': {'down': {'at': [0, 0]}, 'up': {'at': [20, 0]}},
        'robots': {'big': {'names': 'big*'}, 'small': {'names': 'small*'}},
        'areas': {'narrow': {'nodes': ['f'], 'only': 'small'}},
        'devices': {'lift_1': {'kind': 'lift', 'nodes': {'down': 'l0', 'up': 'l1'}}}})
    path = tmp_path_factory.mktemp('lif') / 'site.json'
    path.write_text(json.dumps(lif_document(site, '2026-01-01T00:00:00.00Z')))
    back, _ = imported(path)
    for field in ('node_names', 'successors', 'speeds', 'places', 'only', 'devices', 'origins'):
        assert getattr(back, field) == getattr(site, field), field
    assert (back.xy == site.xy).all()


def test_headings_and_reversing_return_from_lif(tmp_path):
    site = load_site({
        'nodes': {'a': [0, 0], 'b': [5, 0], 'c': [5, 5]}, 'edges': [['a', 'b'], ['b', 'c']],
        'places': {'rack': ['storage', 'c']}, 'headings': [{'places': ['rack'], 'yaw_deg': 90}],
        'no_turn': [{'nodes': ['c']}]})
    (tmp_path / 'site.json').write_text(json.dumps(lif_document(site, '')))
    rules = imported(tmp_path / 'site.json')[0].driving_of('r001')
    assert rules.heading_at(2).yaw_rad == pytest.approx(pi / 2) and not rules.may_turn(2)
    assert abs(rules.offset_rad(2, 1)) == pytest.approx(pi)


def test_nav2_metadata_gives_lifts_headings_and_types(tmp_path):
    nodes = [point(0, 0, 0, metadata={'level': 1, 'kind': 'station', 'yaw': pi}),
             point(1, 4, 0, metadata={'level': 1}), point(2, 4, 0, metadata={'level': 2}),
             point(3, 0, 0, metadata={'level': 2}), point(4, 0, 4, metadata={'level': 2})]
    lanes = [line(9, *ends, metadata={'vehicle_types': ['tote']} if 4 in ends else {})
             for a in range(4) for ends in ((a, a + 1), (a + 1, a))]
    site, _ = imported(graph(tmp_path, nodes + lanes))
    assert site.devices[0].levels == (('1', 1), ('2', 2))
    assert site.barred_to('r001') == {4} and not site.barred_to('tote_1')
    assert abs(site.driving_of('tote_1').heading_at(0).yaw_rad) == pytest.approx(pi)


def test_levels_are_aligned_by_fiducials_and_graphs_become_types(tmp_path):
    def lane(a, b, graph_idx, **more):
        return [a, b, {'bidirectional': [4, True], 'graph_idx': [2, graph_idx], **more}]
    ground = {'vertices': [[0, 0, 0, 'plug', {'dock_name': [1, 'bay']}], [50, 0], [100, 0]],
              'lanes': [lane(0, 1, 0, speed_limit=[3, 0.4], orientation=[1, 'backward']),
                        lane(1, 2, 0), lane(1, 2, 1)],
              'measurements': [[0, 2, {'distance': [3, 10.0]}]],
              'fiducials': [[0, 0, 'west'], [100, 0, 'east']]}
    upper = {'elevation': 4, 'lanes': [lane(0, 1, 1, mutex=[1, 'ward'])],  # turned, at half scale
             'vertices': [[0, 200], [0, 100, 0, 'bed', {'dropoff_ingestor': [1, 'hatch']}]],
             'fiducials': [[0, 0, 'west'], [0, 200, 'east']]}
    path, fleet = tmp_path / 'ward.building.yaml', tmp_path / 'fleet.yaml'
    path.write_text(json.dumps({'levels': {'L1': ground, 'L2': upper}, 'lifts': {
        'car': {'x': 100, 'y': 0, 'width': 2, 'depth': 2}}}))
    fleet.write_text('rmf_fleet: {profile: {footprint: 0.3}, robots: {nurse: {}}}')
    site, _ = imported(path, fleet=(('graph_1', str(fleet)),))
    plug, bed = site.places['plug'].node, site.places['bed'].node
    assert site.xy[bed] - site.origins['L2'] == pytest.approx((5.0, 0.0))
    assert [device.name for device in site.devices] == ['car']
    assert site.footprint_of('nurse') == 0.3 and site.barred_to('nurse') == {plug}
    assert site.docks['plug'].name == 'bay' and site.handovers[0].name == 'hatch'
    assert [area.name for area in site.areas if area.robots_max == 1] == ['ward']
    assert site.speed_mps(plug, 1) == 0.4
    assert abs(site.driving_of('graph_0_a').offset_rad(plug, 1)) == pytest.approx(pi)


def test_locations_blocks_doors_and_vehicles_of_a_plant_model(tmp_path):
    (tmp_path / 'plant.xml').write_text(PLANT.replace('</model>', """
<point name="C" positionX="0" positionY="6000" vehicleOrientationAngle="90"/>
<path name="AC" sourcePoint="A" destinationPoint="C" maxVelocity="500" maxReverseVelocity="500">
<peripheralOperation name="Open" locationName="shutter"/></path>
<vehicle name="AGV-1"><boundingBox length="1200" width="500" height="300"/></vehicle>
<locationType name="T"><allowedOperation name="CHARGE"/></locationType>
<location name="plug" type="T"><link point="C"/></location>
<block name="bay"><member name="AB"/></block></model>"""))
    site, _ = imported(tmp_path / 'plant.xml')
    assert site.chargers == ('plug',) and [door.name for door in site.devices] == ['shutter']
    assert site.areas[0].nodes == {0, 1} and site.areas[0].robots_max == 1
    assert site.polygon_of('AGV_1').empty[0] in ((0.6, 0.25), (-0.6, 0.25), (0.6, -0.25))
    assert site.driving_of('AGV_1').heading_at(2).yaw_rad == pytest.approx(pi / 2)


def test_a_dense_chain_is_thinned_and_keeps_its_lowest_limit(tmp_path):
    features = [point(index, 0.5 * index, 0) for index in range(21)] + [
        line(99, *ends, metadata={'abs_speed_limit': 0.2 if a == 9 else 1.0})
        for a in range(20) for ends in ((a, a + 1), (a + 1, a))]
    site, remarks = imported(graph(tmp_path, features))
    assert 'are removed from their lanes' in remarks and {'0', '20'} <= set(site.node_names)
    assert all(speed_mps == 0.2 for (a, b), speed_mps in site.speeds.items()
               if site.xy[a][0] < 4.75 < site.xy[b][0])
