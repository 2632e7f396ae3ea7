# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Names in a site file are text, whatever they look like, and a log that was laid still fits."""

from unicodedata import normalize

import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site

ROAD = 'nodes: {a: [0, 0], b: [3, 0], c: [6, 0], d: [9, 0], e: [12, 0]}\n' \
       'edges: [[a, b], [b, c], [c, d], [d, e]]\n'
BAYS = ROAD + 'places: {007: [storage, a], 010: [storage, b], 10:15: [storage, c], no: ' \
    '[station, d], 1e3: [parking, e]}\n'


def site_of(tmp_path, text):
    """Return the site of a file with this text."""
    path = tmp_path / 'site.yaml'
    path.write_text(text, encoding='utf-8')
    return load_site(path)


def test_places_are_called_as_they_are_written(tmp_path):
    assert list(site_of(tmp_path, BAYS).places) == ['007', '010', '10:15', 'no', '1e3']


def test_nodes_areas_and_free_zones_are_called_as_they_are_written(tmp_path):
    site = site_of(tmp_path, """
nodes: {00: [0, 0], 01: [3, 0], 02: [6, 0], off: [6, 3]}
edges: [[00, 01], [01, 02], [02, off]]
places: {08: [storage, 07, 6.0, 8.0], 1_0: [station, 01]}
areas: {on: {robots_max: 2, nodes: [00, 01]}}
free_zones: {07: {polygon: [[0, 4], [12, 4], [12, 12], [0, 12]], doors: [off]}}
""")
    assert site.node_names == ('00', '01', '02', 'off', '08')
    assert set(site.places) == {'08', '1_0'}
    assert [area.name for area in site.areas] == ['on']
    assert [zone.name for zone in site.free_zones] == ['07']


@pytest.mark.parametrize('text, laid', [
    (BAYS, 8223781816085663040),
    (normalize('NFD', ROAD + 'places: {Übergabe: [station, b]}\n'), 370607399107277474)])
def test_a_log_that_was_laid_when_names_were_read_as_numbers_still_fits(tmp_path, text, laid):
    assert site_of(tmp_path, text).hash == laid


def test_a_name_in_another_unicode_form_is_the_same_name(tmp_path):
    site = site_of(tmp_path, normalize('NFD', ROAD + 'places: {Übergabe: [station, b]}\n'))
    assert list(site.places) == [normalize('NFC', 'Übergabe')]


def test_a_site_that_no_topic_could_be_named_after_is_refused_with_the_rule(tmp_path):
    with pytest.raises(SiteError, match="'My hall'.*letters a-z, digits and single underscores"):
        site_of(tmp_path, 'name: My hall\n' + ROAD)
    path = tmp_path / 'site.yaml'
    assert load_site(path, site_id='hall').name == 'My hall'


@pytest.mark.parametrize('name', ['""', '"a\\tb"', 'x' * 129])
def test_a_place_that_no_order_could_name_is_refused(tmp_path, name):
    with pytest.raises(SiteError, match='invalid name: use 1 to 128 characters'):
        site_of(tmp_path, f'{ROAD}places: {{{name}: [station, b]}}\n')


def test_names_that_are_the_same_text_stand_twice():
    drawing = {'nodes': {1: [0, 0], '1': [3, 0]}, 'edges': [[1, '1']]}
    with pytest.raises(SiteError, match="the node '1' is defined twice"):
        load_site(drawing)
