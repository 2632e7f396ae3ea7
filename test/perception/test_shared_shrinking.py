# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An image is shrunk once for the model and the checks of the lens, and no fault gets past."""

import cv2
from lens_faults import drawn_scene, FAULTS, faulty_image, FORMATS
import numpy as np
import pytest
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.frozen_images import why_blind
from robot_swarm_orch.perception.onboard.letterbox import ENCODINGS, Letterbox
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.sharp_scene import is_sharp_scene
from robot_swarm_orch.types import Image

INPUTS = ((72, 96), (128, 160))  # of the lane model and of `floor`
SCENE = np.random.default_rng(1).integers(40, 220, (6, 8, 3), np.uint8).repeat(80, 0).repeat(80, 1)


@pytest.mark.parametrize('fault', FAULTS)
def test_the_models_input_gives_the_verdict_of_the_whole_image(fault):
    rng, verdicts, shortcuts = np.random.default_rng(5), [], 0
    for form in (*FORMATS[:2] * 15, *FORMATS[2:]):
        image = faulty_image(drawn_scene(rng), fault, form, rng)
        verdicts.append(why_blind(image))
        for size in INPUTS:
            shrunk = Letterbox(*size).fit(image)
            assert why_blind(image, shrunk) == verdicts[-1], (form, size)
            shortcuts += is_sharp_scene(shrunk.pixels)
    assert shortcuts > 10 if fault == 'none' else any(verdicts)


def spoiled(part, value):
    """Return a sharp scene with one value in a part of it."""
    pixels = SCENE.copy()
    pixels[part] = value
    return pixels


def covered(part, value):
    """Return a covered lens with one value in a part of the image."""
    pixels = np.full_like(SCENE, 130)
    pixels[part] = value
    return pixels


@pytest.mark.parametrize('size', INPUTS)
@pytest.mark.parametrize('pixels', [
    spoiled(np.s_[400:], 128), spoiled(np.s_[..., ::2], 255), covered(np.s_[:60], 0),
    covered(np.s_[-110:], 16), covered(np.s_[200:208, 300:308], 255),
    cv2.blur(cv2.blur(SCENE, (45, 45)), (45, 45))],
    ids=['torn', 'two channels saturated', 'bar', 'low bar', 'speck', 'blur'])
def test_a_fault_with_or_beside_sharp_edges_is_found(pixels, size):
    image = Image(pixels, 'rgb8', 0.0)
    assert why_blind(image, Letterbox(*size).fit(image)) == why_blind(image) != ''


@pytest.mark.parametrize('name', ['', 'floor', 'floor_small'])
def test_a_sharp_image_is_read_once(name):
    pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')
    model = load_model(name, DetectorOptions())
    look = getattr(model, 'look', None) or model.blocked_probability
    expected, image = look(Image(SCENE, 'rgb8', 0.0)), Image(SCENE.copy(), 'rgb8', 0.0)
    look(Image(255 - SCENE, 'rgb8', 0.0))
    shrunk = model.shrink(image)
    image.pixels[:] = 0  # a second reading would find it black
    assert why_blind(image, shrunk) == '' and look(image) == expected


def test_only_sizes_that_the_thresholds_hold_for_pass():
    sizes = ((96, 72), (160, 90), (64, 48), (96, 32), (96, 128), (320, 240))
    assert [is_sharp_scene(cv2.resize(SCENE, size, interpolation=cv2.INTER_AREA))
            for size in sizes] == [True, True, False, False, False, False]
    tiny = Image(SCENE[::24, ::24], 'rgb8', 0.0)
    assert 'too small' in why_blind(tiny, Letterbox(72, 96).fit(Image(SCENE, 'rgb8', 0.0)))


@pytest.mark.parametrize('encoding', ENCODINGS)
@pytest.mark.parametrize(('rows', 'columns'), [(480, 640), (720, 1280)])
def test_a_whole_buffer_and_a_view_into_one_are_shrunk_alike(encoding, rows, columns):
    """The first is sampled by its strides, and the second by OpenCV."""
    channels = ENCODINGS[encoding][0]
    wider = np.random.default_rng(1).integers(0, 256, (rows, columns + 1, channels), np.uint8)
    view, letterbox = wider.squeeze()[:, :columns], Letterbox(128, 160)
    expected = letterbox.fit(Image(view, encoding, 0.0)).pixels.copy()
    letterbox.pixels[:] = 0
    assert np.array_equal(letterbox.fit(Image(view.copy(), encoding, 0.0)).pixels, expected)
