# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Output layouts of real exporters: a person ahead is found, or the model is rejected."""

from math import pi

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.output_decoding import OutputDecoder

from test_detector import detector, look, model_file, NAMES, PICTURE

# One person, in a model input of 320 x 256 px.
CENTRE, CORNERS = (160, 168, 40, 80), (140, 128, 180, 208)
FRACTIONS = (0.5, 168 / 256, 0.125, 80 / 256)
LYING = (160, 168, 80, 40)  # the same box, to be turned by a right angle
DETR = {'task': 'detect', 'head': 'RTDETRDecoder', 'end2end': 'False'}
END2END = {'task': 'detect', 'head': 'Detect', 'end2end': 'True'}
OBB = {'task': 'obb', 'head': 'OBB', 'end2end': 'False'}
POSE = {'task': 'pose', 'head': 'Pose', 'end2end': 'False', 'kpt_shape': '[2, 3]'}
NMS = {'args': "{'batch': 1, 'nms': True}"}
KEYPOINTS = (150, 140, 0.9, 170, 140, 0.9)


def rows(*values):
    output = np.zeros((1, 300, len(values)), np.float32)
    output[0, 0] = values
    return output


def columns(*values):
    return rows(*values).transpose(0, 2, 1)


def load(folder, output, classes, about, **options):
    return detector(model_file(folder, output, (1, 3, 256, 320),
                               names=str(dict(enumerate(NAMES[:classes]))), **about), **options)


DECODED = {
    'rt-detr': (rows(*FRACTIONS, 0.9, 0), 3, DETR, ''),
    'rt-detr, two classes': (rows(*FRACTIONS, 0.9, 0), 2, DETR, ''),
    'rt-detr, scores by class': (rows(*FRACTIONS, 0.9, 0.1, 0.1), 3, DETR, ''),
    'rt-detr, older exporter': (rows(*FRACTIONS, 0.9, 0.1, 0.1), 3, {
        'task': 'detect', 'description': 'Ultralytics rtdetr-l model'}, ''),
    'rt-detr, said to be final': (rows(*FRACTIONS, 0.9, 0), 2, DETR, 'final'),
    'detr without metadata': (rows(*FRACTIONS, 0.9, 0.1, 0.1), 3, {}, 'detr'),
    'rotated': (columns(*LYING, 0.9, 0, 0, pi / 2), 3, OBB, ''),
    'rotated, one class': (columns(*CENTRE, 0.9, 0), 1, {'task': 'obb'}, ''),
    'rotated, end to end': (rows(*LYING, 0.9, 0, pi / 2), 2, {**OBB, 'end2end': 'True'}, ''),
    'rotated, nms': (rows(*LYING, 0.9, 0, -pi / 2), 2, {**OBB, **NMS}, ''),
    'end to end, one class': (rows(*CORNERS, 0.9, 0), 1, END2END, ''),
    'end to end, two classes': (rows(*CORNERS, 0.9, 0), 2, END2END, ''),
    'nms, two classes': (rows(*CORNERS, 0.9, 0), 2, {**END2END, 'end2end': 'False', **NMS}, ''),
    'pose': (columns(*CENTRE, 0.9, *KEYPOINTS), 1, POSE, ''),
    'pose, nms': (rows(*CORNERS, 0.9, 0, *KEYPOINTS), 1, {**POSE, **NMS}, ''),
}


@pytest.mark.parametrize('case', DECODED)
def test_a_person_ahead_blocks_the_lane_in_every_supported_layout(tmp_path, case):
    output, classes, about, kind = DECODED[case]
    model = load(tmp_path, output, classes, about, camera_head=kind)
    thing, = model.look(PICTURE)
    assert thing.label == 'person' and thing.box == pytest.approx((280, 240, 360, 400), abs=0.01)
    assert look(LaneGuard(model, RobotConfig(camera=True)), 2).blocked


REJECTED = {
    'fractions': (rows(*FRACTIONS, 0.9, 0, 0), {}, '', 'not in pixels'),
    'final fractions': (rows(*FRACTIONS, 0.9, 0), {'task': 'detect'}, '', 'not in pixels'),
    'undecoded yolox': (rows(0.4, 0.6, 1.6, 2.3, 0.9, 0.9, 0, 0), {}, '', 'grid offsets'),
    'pixels as detr': (rows(*CENTRE, 0.9, 0, 0), {}, 'detr', 'not fractions'),
    'rotated without metadata': (columns(*CENTRE, 0.9, 0, 0, 0.1), {}, '', 'rotated boxes'),
    'rotated as objectness': (columns(*CENTRE, 0.9, 0, 0, 0), OBB, 'objectness', 'metadata'),
    'logits': (columns(*CENTRE, 0.2, -6, -6), {}, '', 'between 0 and 1'),
    'class before score': (rows(*CORNERS, 0, 0.9), {}, '', 'not integers'),
    'unknown task': (columns(*CENTRE, 0.9, 0, 0), {'task': 'depth'}, '', "task 'depth'"),
    'unknown head': (columns(*CENTRE, 0.9, 0, 0), {'task': 'detect', 'head': 'Mine'}, '', 'Mine'),
}


@pytest.mark.parametrize('case', REJECTED)
def test_a_model_that_would_miss_the_person_is_rejected_when_it_is_loaded(tmp_path, case):
    output, about, kind, message = REJECTED[case]
    with pytest.raises(ConfigError, match=message):
        load(tmp_path, output, 3, about, camera_head=kind)


@pytest.mark.parametrize('box, message', [(FRACTIONS, 'not in pixels'), (CENTRE, 'two corners')])
def test_a_model_with_no_boxes_on_a_blank_image_is_rejected_at_its_first_box(box, message):
    head = OutputDecoder('final', False, 3)
    head.check_blank(np.zeros((1, 0, 6), np.float32), is_guess=True)
    with pytest.raises(ConfigError, match=message):
        head.read(rows(*box, 0.9, 0), 0.35, 0.5)
