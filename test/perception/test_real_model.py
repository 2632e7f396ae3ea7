# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""DETR from Hugging Face on a photograph: installed, checked, and used to label images."""

import json
import shutil

import cv2
import pytest
from real_models import detr, photograph  # noqa: F401
from robot_swarm_orch.cli import main
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.output_decoding import overlap_of
from robot_swarm_orch.types import Image

pytestmark = pytest.mark.tier('commit')


def test_it_finds_the_person_where_she_is_and_nobody_without_her(detr):  # noqa: F811
    model, pixels = load_model(detr, DetectorOptions()), photograph()
    person, = model.look(Image(pixels, 'bgr8', 0.0))
    assert person.label == 'person' and person.sure > 0.95 and not model.warning
    assert overlap_of(person.box, (192, 180, 448, 480)) > 0.75
    assert not model.look(Image(pixels[180:280, 192:250], 'bgr8', 0.0))  # only the flag


@pytest.mark.tier('rotation')
def test_a_wrong_scale_is_refused_with_the_right_one(detr, tmp_path, capsys):  # noqa: F811
    shutil.copy(detr, tmp_path)
    text = detr.with_suffix('.yaml').read_text().replace('scale: imagenet', 'scale: none')
    (tmp_path / detr.with_suffix('.yaml').name).write_text(text)
    assert 'never checked' in load_model(tmp_path / detr.name, DetectorOptions()).warning
    assert main(['model', 'add', str(tmp_path / detr.name), '--to', str(tmp_path / 'to')]) == 2
    assert '`scale: imagenet` and `channels: rgb`' in capsys.readouterr().err
    assert not (tmp_path / 'to').exists()


@pytest.mark.tier('rotation')
def test_it_labels_images_that_have_no_labels(detr, tmp_path, capsys):  # noqa: F811
    cv2.imwrite(str(tmp_path / 'one.png'), photograph())
    assert main(['model', 'score', str(detr), str(tmp_path), '--labeler', str(detr), '--json',
                 '--out', str(tmp_path / 'out')]) == 0
    facts = json.loads(capsys.readouterr().out)
    assert facts['labels'] == 'model-labelled by detr-resnet-50'
    assert facts['classes']['person']['by_height']['over 1/2']['found'] == 1
