# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Images that show nothing are no information, and say so."""

import numpy as np
import pytest
from robot_swarm_orch.perception.onboard.frozen_images import why_blind
from robot_swarm_orch.types import Image

SCENE = np.random.default_rng(2).integers(20, 220, (480, 640, 3), np.uint8)


def torn(rest):
    """Return a picture whose lower third never came."""
    pixels = SCENE.copy()
    pixels[320:] = rest
    return pixels


@pytest.mark.parametrize(('pixels', 'word'), [
    (np.zeros((480, 640, 3), np.uint8), 'black'), (np.full((48, 64), 3, np.uint8), 'black'),
    (np.full((480, 640, 3), 255, np.uint8), 'overexposed'),
    (np.maximum(SCENE, 251), 'overexposed'),
    (np.full((480, 640, 3), 120, np.uint8), 'covered'),
    (torn(0), 'torn'), (torn(128), 'torn'), (torn(np.array((0, 135, 0), np.uint8)), 'torn')])
def test_an_image_that_shows_nothing_is_named(pixels, word):
    assert word in why_blind(Image(pixels, 'rgb8' if pixels.ndim == 3 else 'mono8', 1.0))


@pytest.mark.parametrize('pixels', [
    np.tile(np.linspace(0, 250, 480).astype(np.uint8)[:, None, None], (1, 640, 3)), SCENE,
    SCENE // 8, 255 - SCENE // 10, SCENE[:72, :96], SCENE[..., 0], SCENE[:3, :3]])
def test_an_image_that_shows_something_is_trusted(pixels):
    assert why_blind(Image(pixels, 'rgb8' if pixels.ndim == 3 else 'mono8', 1.0)) == ''
