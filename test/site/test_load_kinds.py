# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Kinds of load: which robots carry them, and which places take them."""

import pytest
from robot_swarm_orch.coordinator.intake import of_its_kind, why_refused
from robot_swarm_orch.domain.loads import LoadPlace, LoadState
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Leg, Order, OrderKind

WAREHOUSE = {'columns': 8, 'blocks': 1, 'block_cells': 6}
KINDS = {'pallet': {'names': 'PAL-*', 'mass_kg': 800, 'tools': ['fork'],
                    'places': ['storage_01_*', 'station_01']},
         'tote': {'names': ['TOTE-*', 'BOX-??'], 'mass_kg': 30}}


def floor(largest_loads=(), **kinds):
    """Return a site with kinds of load."""
    return load_site({'warehouse': WAREHOUSE, 'loads': kinds,
                      'largest_loads': dict(largest_loads)})


SITE = floor(**KINDS)


def move(load_id, drop='station_01', **more):
    """Return an order that moves a load."""
    return Order('o', 't', OrderKind.MOVE, 'storage_02_1_01', drop, load_id, **more)


@pytest.mark.parametrize('load_id, kind', [
    ('PAL-7', 'pallet'), ('TOTE-1', 'tote'), ('BOX-07', 'tote'), ('BOX-007', None), ('', None),
    ('pal-7', None)])
def test_a_load_is_of_the_first_kind_that_its_name_fits(load_id, kind):
    found = SITE.kind_of_load(load_id)
    assert (found and found.name) == kind


def test_robots_stay_with_the_site_when_kinds_of_load_change():
    assert SITE.hash == load_site({'warehouse': WAREHOUSE}).hash


def test_an_order_asks_for_what_its_load_needs_unless_it_says_more():
    needs = of_its_kind(move('PAL-7', tools=('camera',)), SITE)
    assert (needs.load_mass_kg, needs.tools) == (800.0, ('camera', 'fork'))
    assert of_its_kind(move('PAL-7', load_mass_kg=500.0), SITE).load_mass_kg == 500.0
    assert of_its_kind(move('4711'), SITE) == move('4711')
    both = Order('o', 't', OrderKind.SEQUENCE, '', '', legs=(
        Leg(OrderKind.MOVE, 'a', 'b', (), (), 'TOTE-1'),
        Leg(OrderKind.MOVE, 'b', 'c', (), (), 'PAL-1')))
    assert of_its_kind(both, SITE).load_mass_kg == 800.0


def test_places_that_do_not_take_a_load_are_named():
    assert not why_refused(move('PAL-7', alternates=('storage_01_1_02',)), SITE)
    assert not why_refused(move('TOTE-1', 'station_02'), SITE)
    why_not = why_refused(move('PAL-7', 'station_02', alternates=('storage_02_1_02',)), SITE)
    assert "place 'station_02' takes no pallet, and 'PAL-7' is one" in why_not
    assert '[invalid drop]' in why_not and '[invalid alternates/0]' in why_not


def test_a_place_takes_no_load_that_is_larger_than_it_says_whichever_way_round():
    site = floor({'storage_01_*': [0.8, 1.2, 1.5], 'storage_01_1_02': [1.2, 0.7, 2.0],
                  'storage_01_1_03': [2, 2, '1.4']},
                 pallet={'names': 'PAL-*', 'size_m': [1.2, 0.8, 1.5]}, box={'names': 'BOX-*'})
    assert not why_refused(move('PAL-7', 'storage_01_1_01'), site)
    for place in ('storage_01_1_02', 'storage_01_1_03'):
        assert (f"place '{place}' takes no pallet of 1.2 x 0.8 x 1.5 m, and 'PAL-7' is one"
                in why_refused(move('PAL-7', place), site))
        assert not why_refused(move('BOX-7', place), site)
    with pytest.raises(SiteError, match='did you mean'):
        floor({'storage_1_1_01': [1, 1, 1]})
    with pytest.raises(SiteError, match='length, width, height'):
        floor({'station_01': [1, 1]})


def test_clients_are_told_what_kind_of_load_it_is_and_how_large():
    pytest.importorskip('pydantic', reason='pydantic is not installed')
    from robot_swarm_orch.gateway.schemas.load_responses import tell_load
    site = floor(pallet={'names': 'PAL-*', 'mass_kg': 800, 'size_m': [1.2, 0.8, 1.5]})
    told = [tell_load(LoadPlace(load_id, LoadState.STANDS, 'station_01'), site)
            for load_id in ('PAL-7', 'BOX-7')]
    assert [(one.kind, one.mass_kg, one.size_m) for one in told] == [
        ('pallet', 800.0, [1.2, 0.8, 1.5]), (None, None, None)]


@pytest.mark.parametrize('told, says', [
    ({'names': 'A', 'size_m': [1, 0, 1]}, 'load type box: size_m'),
    ({'names': 'A', 'size_m': []}, 'load type box: size_m'),
    ({'mass_kg': 5}, 'it must be like'), ({'names': 'A', 'weight': 5}, 'it must be like'),
    ({'names': 'A', 'mass_kg': -1}, 'mass_kg is -1'), ('A', 'it must be like'),
    ({'names': 'A', 'places': ['station_1']}, "did you mean 'station_01'")])
def test_a_malformed_kind_is_refused_by_name(told, says):
    with pytest.raises(SiteError, match='mass_kg|load type box') as error:
        floor(box=told)
    assert says in str(error.value)


def test_names_in_a_site_file_stay_as_they_are_written(tmp_path):
    file = tmp_path / 'site.yaml'
    file.write_text('warehouse: {columns: 8, blocks: 1, block_cells: 6}\n'
                    'loads:\n  010: {names: [007, no], tools: 10}\n')
    kind, = load_site(file).load_kinds
    assert (kind.name, kind.names, kind.tools) == ('010', ('007', 'no'), ('10',))
