# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The editor's server opens only the maps that it was given."""

from base64 import b64encode
import gzip
from pathlib import Path

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.site_editor import __main__ as worker
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.site.map_store import MapStore

MAP = Path(__file__).resolve().parents[2] / 'examples' / 'workshop_map' / 'map.yaml'
SITE = {'nodes': {'a': [2, 2], 'b': [5, 2]}, 'edges': [['a', 'b']]}


@pytest.fixture
def ask(tmp_path, monkeypatch):
    """Return a function that asks the worker's code, without limiting this process."""
    monkeypatch.setattr(worker, '_allow', lambda address_bytes: None)
    maps = MapStore(str(tmp_path), str(tmp_path / 'site.yaml'))
    return lambda act, **asked: next(worker.ACTS[act]({**asked, 'maps': maps}))


def upload(ask, image, **changes):
    """Upload an image with a minimal description."""
    return ask('upload', **{
        'name': 'map.yaml', 'text': 'resolution: 0.05', 'image_name': 'map.pgm', 'is_mask': False,
        'is_header': False, 'image': b64encode(gzip.compress(image)), **changes})


@pytest.mark.parametrize('act', ['building', 'generate', 'try', 'write'])
@pytest.mark.parametrize('building', [
    {'map': str(MAP)}, {'map': '../map-0123456789ab.yaml'}, {'upper': {'map': str(MAP)}}])
def test_a_path_from_a_client_is_neither_opened_nor_saved(ask, act, building):
    with pytest.raises(ConfigError, match='the editor does not have the map'):
        ask(act, site={**SITE, 'building': building}, robots=1)


def test_only_the_paths_in_the_own_site_file_are_opened(ask, tmp_path):
    (tmp_path / 'site.yaml').write_text(f'building: {{map: "{MAP}"}}')
    assert len(ask('building', site={'building': {'map': str(MAP)}})['plans']) == 1
    with pytest.raises(ConfigError, match='does not have the map site.yaml'):
        ask('building', site={'building': {'map': str(MAP), 'speed': 'site.yaml'}})


def test_a_draft_is_checked_against_its_keep_out_areas(ask, tmp_path):
    site = {**SITE, 'building': {'map': str(MAP)}}
    with pytest.raises(ConfigError, match='the editor does not have the map'):
        ask('check', site=site)
    (tmp_path / 'site.yaml').write_text(f'building: {{map: "{MAP}"}}')
    assert ask('check', site=site)['building'] == []
    site['building']['keep_out_areas'] = [[[3, 1], [4, 1], [4, 3]]]
    assert 'keep-out' in ask('check', site=site)['building'][0]['text']


def test_an_upload_chooses_neither_its_folder_nor_another_image(ask, tmp_path):
    name = upload(ask, b'P5 3 2 255\n' + b'\xfe' * 6, name='../up.yaml',
                  text=f'resolution: 0.05\nimage: {MAP.with_suffix(".png")}')['reference']
    assert name.startswith('up-') and read_floor(tmp_path / name).free.shape == (2, 3)


@pytest.mark.parametrize('image, changes, message', [
    (b'P5 13000 13000 255\n', {'is_header': True}, r'^map.pgm: .*million pixels'),
    (b'text', {}, '^map.pgm: this is not an image'),
    (b'text', {'text': 'nodes: {}'}, '^map.yaml is not a Nav2 map')])
def test_a_bad_upload_is_refused_by_its_name_and_not_stored(
        ask, tmp_path, image, changes, message):
    with pytest.raises(ConfigError, match=message):
        upload(ask, image, **changes)
    assert not list(tmp_path.iterdir())
