# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Models as the exporters of their makers write them run with parameters alone."""

import numpy as np
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onnx_runtime import model_file, open_session
from robot_swarm_orch.types import Image

onnx = pytest.importorskip('onnx', reason='onnx is not installed')

PICTURE = Image(np.random.default_rng(1).integers(0, 256, (480, 640, 3), np.uint8), 'rgb8', 1.0)
LABELS = ('clear', 'pallet', 'person')


@pytest.fixture
def parted(tmp_path):
    """Return a classifier as PyTorch exports it by default: its weights lie beside it."""
    graph = onnx.helper.make_graph([
        onnx.helper.make_node('GlobalAveragePool', ['x'], ['mean']),
        onnx.helper.make_node('Flatten', ['mean'], ['colours']),
        onnx.helper.make_node('Gemm', ['colours', 'weight', 'bias'], ['linear'])],
        'main_graph', [onnx.helper.make_tensor_value_info('x', 1, (1, 3, 224, 224))],
        [onnx.helper.make_tensor_value_info('linear', 1, (1, 3))],
        [onnx.numpy_helper.from_array(np.zeros((3, 3), np.float32), 'weight'),
         onnx.numpy_helper.from_array(np.array([0.0, 9.0, 1.0], np.float32), 'bias')])
    model = onnx.helper.make_model(graph, opset_imports=[onnx.helper.make_opsetid('', 18)])
    model.ir_version = 10
    path = tmp_path / 'mobilenet_v2.onnx'
    onnx.save(model, path, save_as_external_data=True, size_threshold=0,
              location='mobilenet_v2.onnx.data')
    return path


def test_weights_that_lie_beside_a_model_are_found(parted, monkeypatch, tmp_path):
    monkeypatch.chdir('/')
    names = tmp_path / 'labels.txt'
    names.write_text('\n'.join(LABELS) + '\n')
    for classes in (LABELS, (str(names),)):
        thing, = load_model(parted, DetectorOptions(
            camera_classes=classes, camera_scale='imagenet')).look(PICTURE)
        assert thing.label == 'pallet' and thing.sure > 0.99


def test_weights_that_no_signature_covers_are_refused_with_what_to_do(parted, tmp_path, capsys):
    with pytest.raises(ConfigError, match='onnx.save'):
        load_model(parted, DetectorOptions(camera_classes=LABELS, camera_signers='keys'))
    assert main(['model', 'sign', str(parted), '--key', 'none']) == 2
    assert 'weights in another file' in capsys.readouterr().err
    onnx.save(onnx.load(parted), tmp_path / 'whole.onnx')
    open_session(tmp_path / 'whole.onnx', must_be_whole=True)
    open_session(model_file('floor'), must_be_whole=True)


def test_what_a_model_means_may_stand_in_the_parameters_of_a_robot(parted, tmp_path, capsys):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    assert main(['bench', 'perception', '--frames', '1', '--model', str(parted)]) == 2
    assert 'list its 3 classes in camera_classes' in capsys.readouterr().err
    file = tmp_path / 'robot.yaml'
    file.write_text(f'/**: {{ros__parameters: {{camera_model: {parted}, camera_scale: imagenet, '
                    f'camera_classes: [{", ".join(LABELS)}]}}}}')
    assert main(['bench', 'perception', '--frames', '1', '--params-file', str(file)]) != 2
    assert 'mobilenet_v2' in capsys.readouterr().out
