# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The raw outputs of each published family give the box that its publisher's formulas give."""

from math import log
from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.labels import COCO
from robot_swarm_orch.types import Image

# The input is 128 x 96, so the strides 8, 16, 32 and 64 have these numbers of cells.
CELLS = 192, 48, 12, 4
CELL = CELLS[0] + 3 * 8 + 4  # row 3 and column 4 of stride 16
RED = Image(np.full((192, 256, 3), (255, 0, 0), np.uint8), 'rgb8', 0.0)


def session(outputs, shape=(1, 3, 96, 128), names=('images',)):
    """Return a session that always says the same, and keeps what it was fed."""
    fed = {}
    inputs = [SimpleNamespace(name=name, type='tensor(float)', shape=[1, 64, 64] if number
                              else list(shape)) for number, name in enumerate(names)]
    return SimpleNamespace(
        fed=fed, get_inputs=lambda: inputs, run=lambda _, feed: fed.update(feed) or outputs,
        get_modelmeta=lambda: SimpleNamespace(custom_metadata_map={}))


def yolox():
    rows = np.zeros((1, sum(CELLS[:3]), 85), np.float32)
    rows[0, CELL, :6] = 0.5, -0.25, log(2.0), log(3.0), 0.9, 0.9
    return [rows]


def nanodet(strides):
    rows = np.zeros((1, sum(CELLS[:strides]), 112), np.float32)
    rows[..., 80:] = -30.0
    rows[0, CELL, [0, 81, 90, 97, 105]] = 0.81, 1, 1, 1, 1  # 1, 2, 1 and 1 cells to the sides
    return [rows]


def nanodet_by_stride():
    levels = np.split(nanodet(3)[0], np.cumsum(CELLS[:2]), axis=1)
    return [*(level[..., :80] for level in levels), *(level[..., 80:] for level in levels)]


def fastestdet():
    planes = np.zeros((1, 85, 6, 8), np.float32)
    planes[0, :6, 3, 4] = 0.81, np.arctanh(0.5), 0.0, log(1 / 3), 0.0, 0.81
    return [planes]


def detr(has_background):
    logits = np.full((1, 10, 80 + has_background), -30.0, np.float32)
    logits[0, :, 80:] = 0.0
    logits[0, 3, 0] = log(0.81 / 0.19)
    return [logits, np.full((1, 10, 4), (0.5, 0.5, 0.25, 0.5), np.float32)]


@pytest.mark.parametrize(('outputs', 'head', 'box', 'first_channel'), [
    (yolox(), 'yolox', (56, 20, 88, 68), 0.0),
    (nanodet(3), 'nanodet', (56, 24, 88, 72), -0.406 / 0.225),
    (nanodet_by_stride(), 'nanodet', (56, 24, 88, 72), -0.406 / 0.225),
    (nanodet(4), 'nanodet_plus', (48, 16, 80, 64), -0.406 / 0.225),
    (fastestdet(), 'fastestdet', (56, 24, 88, 72), 0.0),
    (detr(True), 'transformers', (48, 24, 80, 72), 0.515 / 0.229),
    (detr(False), 'transformers', (48, 24, 80, 72), 0.515 / 0.229)])
def test_a_family_is_recognized_fed_and_decoded(outputs, head, box, first_channel):
    fake = session(outputs)
    model = Detector(fake, float, description=Description(
        classes=COCO * (head == 'transformers')))
    person, = model.look(RED)
    assert (model.settings.head, person.label) == (head, 'person')
    assert person.box == pytest.approx(2 * np.array(box), abs=0.01)
    assert person.sure == pytest.approx(0.81, abs=1e-4)
    assert fake.fed['images'][0, 0, 0, 0] == pytest.approx(first_channel, abs=1e-5)


def test_fastestdet_at_another_input_size_keeps_the_sizes_of_its_training():
    person, = Detector(session(fastestdet()), float, description=Description(trained_px=64)).look(
        RED)
    assert person.box == pytest.approx((128, 64, 160, 128), abs=0.01)


def test_a_model_of_transformers_gets_the_shape_of_the_image_and_a_mask():
    fake = session(detr(True), ('batch', 3, 'height', 'width'), ('pixel_values', 'pixel_mask'))
    Detector(fake, float, description=Description(classes=COCO)).look(RED)
    assert fake.fed['pixel_values'].shape == (1, 3, 480, 640) and fake.fed['pixel_mask'].all()


def test_only_the_wanted_classes_are_reported():
    assert not Detector(session(yolox()), float, description=Description(detects=('dog',))).look(
        RED)


@pytest.mark.parametrize(('outputs', 'description', 'word'), [
    (yolox(), Description(head='nanodet'), 'cannot be read as nanodet'),
    (yolox(), Description(head='objectness', classes=COCO), 'grid offsets'),
    (yolox(), Description(classes=('person',)), '80 classes, but 1 are named'),
    (yolox(), Description(detects=('pallet',)), 'no such class')])
def test_a_description_that_contradicts_the_outputs_is_refused(outputs, description, word):
    with pytest.raises(ConfigError, match=word):
        Detector(session(outputs), float, description=description)


def test_a_zoomed_view_places_its_boxes_in_the_whole_image():
    model = Detector(session(detr(True)), float, description=Description(classes=COCO,
                                                                         fit='stretch'))
    (whole,), (zoomed,) = model.look(RED), model.look(RED, zooms=True)
    assert zoomed.box[0] + zoomed.box[2] == pytest.approx(256, abs=2)
    assert zoomed.box[2] - zoomed.box[0] < 0.7 * (whole.box[2] - whole.box[0])
