# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Open-RMF and openTCS maps become valid sites, and graphs keep their speed limits."""

import json

from hypothesis import given, settings, strategies as st
from map_files import GRAPH, graph, lif, line, square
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
