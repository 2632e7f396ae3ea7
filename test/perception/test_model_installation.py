# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Descriptions, the check on a photograph, downloads, and `swarm model add`, `get` and `list`."""

from dataclasses import replace
from functools import partial
from hashlib import sha256
from http.server import HTTPServer, SimpleHTTPRequestHandler
import json
from pathlib import Path
import re
import shutil
from threading import Thread

import cv2
import numpy as np
import pytest

onnx = pytest.importorskip('onnx', reason='onnx is not installed')
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.perception import description_files  # noqa: E402
from robot_swarm_orch.perception.installation.catalog import CATALOG, Download  # noqa: E402
from robot_swarm_orch.perception.model_loading import (  # noqa: E402
    load_model, read_to_sign, read_with_description)
from robot_swarm_orch.perception.onboard.description import Description  # noqa: E402
from robot_swarm_orch.perception.onboard.options import DetectorOptions  # noqa: E402
from robot_swarm_orch.perception.onnx_runtime import model_file as file_of  # noqa: E402
from test_detector import anchors, model_file  # noqa: E402

OPTIONS = DetectorOptions()


def red_finder():
    """Return a FastestDet for 64 x 64 pixels: with BGR from 0 to 1, pure red is a person."""
    make, array = onnx.helper.make_node, onnx.numpy_helper.from_array
    weights, bias = np.zeros((6, 3, 1, 1), np.float32), np.zeros(6, np.float32)
    weights[0, :, 0, 0], bias[[0, 5]] = (0.0, 0.0, 1.0), (-1.0, 0.0)
    graph = onnx.helper.make_graph([
        make('AveragePool', ['x'], ['cells'], kernel_shape=[16, 16], strides=[16, 16]),
        make('Reshape', ['cells', 'flat'], ['row']), make('Reshape', ['row', 'back'], ['same']),
        make('Conv', ['same', 'weights', 'bias'], ['off']),
        make('Mul', ['off', 'off'], ['square']),
        make('Mul', ['square', 'steep'], ['power']), make('Exp', ['power'], ['near']),
        make('Mul', ['near', 'mask'], ['y'])], 'red',
        [onnx.helper.make_tensor_value_info('x', onnx.TensorProto.FLOAT, (1, 3, 64, 64))],
        [onnx.helper.make_tensor_value_info('y', onnx.TensorProto.FLOAT, (1, 6, 4, 4))],
        [array(weights, 'weights'), array(bias, 'bias'), array(np.float32(-20.0), 'steep'),
         array(np.array((1, 3, 16)), 'flat'), array(np.array((1, 3, 4, 4)), 'back'),
         array(np.float32((1, 0, 0, 0, 0, 1)).reshape(1, 6, 1, 1), 'mask')])
    return onnx.helper.make_model(graph, opset_imports=[onnx.helper.make_opsetid('', 13)],
                                  ir_version=8).SerializeToString()


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """Return the working folder, with red.onnx and a photograph for it."""
    monkeypatch.setenv('SWARM_MODELS', str(tmp_path / 'installed'))
    monkeypatch.chdir(tmp_path)
    (tmp_path / 'red.onnx').write_bytes(red_finder())
    (tmp_path / 'red.yaml').write_text('classes: [person]\n')
    cv2.imwrite('photo.png', np.full((480, 440, 3), (0, 0, 255), np.uint8))
    return tmp_path


def add(*more):
    return main(['model', 'add', 'red.onnx', '--photo', 'photo.png', *more])


def test_a_model_says_that_it_is_unchecked_until_it_is_installed_and_after_a_change(folder):
    assert 'never checked' in load_model('red.onnx', OPTIONS).warning
    assert add() == 0
    assert not load_model('red', OPTIONS).warning
    assert not load_model('red', DetectorOptions(camera_sure=0.9)).warning
    assert load_model('red', DetectorOptions(camera_scale='none')).warning
    beside = file_of('red').with_suffix('.yaml')
    beside.write_text(beside.read_text().replace('bgr', 'rgb'))
    assert 'swarm model add' in load_model('red', OPTIONS).warning


def test_an_installed_model_is_one_file_and_a_signature_covers_all_of_it(folder):
    with pytest.raises(ConfigError, match='does not cover the description'):
        read_to_sign(folder / 'red.onnx')
    add()
    (folder / 'copy.onnx').write_bytes(read_to_sign(file_of('red')))
    assert onnx.load('copy.onnx').metadata_props and not load_model('copy.onnx', OPTIONS).warning
    (folder / 'copy.yaml').write_text('{classes: [person], threshold: 0.99}')
    assert load_model('copy.onnx', OPTIONS).settings.threshold == 0.99
    assert load_model('copy.onnx', DetectorOptions(camera_signers='k')).settings.threshold == 0.65
    sent = read_with_description(folder / 'copy.onnx')
    assert description_files.split(sent, '') == (red_finder(), description_files.beside(
        folder / 'copy.onnx'))


@pytest.mark.parametrize(('wrong', 'word'), [
    ('scale: none', '`scale: unit` and `channels: bgr`'),
    ('channels: rgb', '`scale: unit` and `channels: bgr`'),
    ('head: yolox', 'cannot be read as yolox'), ('scale: units', 'did you mean'),
    ('treshold: 0.5', 'threshold'), ('threshold: high', 'must be a number'),
    ('threshold: 50', 'below 1'), ('format: 2', 'later release')])
def test_a_wrong_description_is_refused_with_the_cause(folder, capsys, wrong, word):
    (folder / 'red.yaml').write_text(f'classes: [person]\n{wrong}\n')
    assert add() == 2 and word in capsys.readouterr().err
    assert not (folder / 'installed').exists()


def test_a_capital_letter_skips_no_check_and_a_model_without_people_says_so(folder):
    (folder / 'red.yaml').write_text('{classes: [Person], scale: none}')
    assert add() == 2
    (folder / 'red.yaml').write_text('classes: [Mensch]')
    assert add() == 0 and 'no class `person`' in load_model('red', OPTIONS).warning
    assert add('--name', 'fastestdet') == 2


def test_a_description_as_windows_saves_it_is_read(folder):
    (folder / 'red.yaml').write_bytes('classes: [person]\r\nthreshold: 0.5\r\n'.encode('utf-16'))
    assert load_model('red.onnx', OPTIONS).settings.threshold == 0.5


def test_a_model_that_finds_nobody_or_always_the_same_box_is_refused(folder, capsys):
    cv2.imwrite('photo.png', np.zeros((480, 440, 3), np.uint8))
    assert add() == 2 and 'finds nobody' in capsys.readouterr().err
    assert main(['model', 'add', str(model_file(folder, anchors(), classes='person,a,b'))]) == 2
    assert 'do not follow the photograph' in capsys.readouterr().err


@pytest.mark.parametrize('name', ['', 'floor', 'floor_small'])
def test_a_bundled_model_says_that_it_protects_nobody_wherever_it_lies(folder, name):
    shutil.copy(file_of(name), 'copy.onnx')
    warning = load_model('copy.onnx', OPTIONS).warning
    assert 'PROTECTS NOBODY' in warning and 'swarm model get yolox-nano' in warning
    assert main(['model', 'add', 'copy.onnx']) == 2


def test_classes_and_scale_of_a_hugging_face_export_are_read_from_its_files(tmp_path):
    (tmp_path / 'config.json').write_text('{"id2label": {"1": "dog", "0": "person"}}')
    (tmp_path / 'preprocessor_config.json').write_text('{"do_normalize": false}')
    assert description_files.beside(tmp_path / 'onnx' / 'model.onnx') == Description(
        scale='unit', classes=('person', 'dog'))


@pytest.fixture
def publisher(folder, monkeypatch):
    """Serve the working folder, and let the catalog's fastestdet be red.onnx there."""
    server = HTTPServer(('127.0.0.1', 0), partial(SimpleHTTPRequestHandler, directory=folder))
    Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    entry, data = CATALOG['fastestdet'], red_finder()
    monkeypatch.setitem(CATALOG, 'fastestdet', entry._replace(
        files=(Download(f'http://127.0.0.1:{server.server_port}/red.onnx',
                        sha256(data).hexdigest(), len(data)),),
        description=replace(entry.description, classes=('person',), trained_px=128)))
    yield
    server.shutdown()
    server.server_close()


@pytest.mark.parametrize('source', [(), ('--from', '.')])
def test_a_published_model_is_resized_and_installed_with_its_license(publisher, capsys, source):
    with pytest.raises(ConfigError, match='swarm model get'):
        load_model('fastestdet', OPTIONS)
    assert main(['model', 'get', 'fastestdet', '--photo', 'photo.png', *source]) == 0
    assert 'BSD-3-Clause' in capsys.readouterr().out
    model = load_model('fastestdet', OPTIONS)
    assert not model.warning and model._input.size_px == CATALOG['fastestdet'].size_px
    main(['model', 'list'])
    assert re.search(r'^fastestdet[ \d%]+installed', capsys.readouterr().out, re.MULTILINE)


def test_the_list_starts_with_the_recommended_model_and_its_hardest_photographs(folder, capsys):
    recall = CATALOG['yolox-nano'].recall
    assert main(['model', 'list']) == 0
    assert [line.split()[:2] for line in capsys.readouterr().out.splitlines()[:2]] == [
        ['name', 'warehouse'], ['yolox-nano', f'{min(recall):.0%}']]
    assert main(['model', 'list', '--json']) == 0
    first, *_, bundled = json.loads(capsys.readouterr().out)
    assert (first['state'], first['recall']) == ('not installed', recall._asdict())
    assert bundled['recall'] is None


@pytest.mark.parametrize('page', ['how_to/cameras.md', 'reference/detection_quality.md'])
@pytest.mark.parametrize('name', [name for name, entry in CATALOG.items() if entry.recall])
def test_the_manual_gives_the_same_recall_as_the_list(page, name):
    shares = ' | '.join(f'{100 * share:.0f} %' for share in CATALOG[name].recall)
    assert f'| `{name}` | {shares} |' in (
        Path(__file__).parents[2] / 'docs' / page).read_text(encoding='utf-8')


@pytest.mark.parametrize('source', [(), ('--from', '.')])
def test_a_truncated_file_is_called_incomplete(publisher, folder, capsys, source):
    (folder / 'red.onnx').write_bytes(red_finder()[:100])
    assert main(['model', 'get', 'fastestdet', *source]) == 2
    assert f'is incomplete: got 100 of {len(red_finder()):,} bytes' in capsys.readouterr().err


@pytest.mark.parametrize('source', [(), ('--from', '.')])
def test_another_file_or_none_is_refused(publisher, folder, capsys, source):
    (folder / 'red.onnx').write_bytes(red_finder() + b'\0')
    assert main(['model', 'get', 'fastestdet', *source]) == 2
    assert 'is not the published file' in capsys.readouterr().err
    (folder / 'red.onnx').unlink()
    assert main(['model', 'get', 'fastestdet', *source]) == 2
    assert 'copy' in capsys.readouterr().err
