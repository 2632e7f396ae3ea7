# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Random camera faults of every severity, from harmless to plain."""

import cv2
import numpy as np
from robot_swarm_orch.types import Image

FORMATS = (('rgb8', 120, 160), ('rgb8', 240, 320), ('bgr8', 480, 640), ('mono8', 480, 640),
           ('rgb8', 480, 848), ('bgra8', 720, 1280))
_FROM_RGB = {'bgr8': cv2.COLOR_RGB2BGR, 'mono8': cv2.COLOR_RGB2GRAY, 'bgra8': cv2.COLOR_RGB2BGRA}
_NOISE = np.random.default_rng(0).standard_normal((800, 1360, 3), np.float32)


def drawn_scene(rng):
    """Return boxes of random colors before a wall; most are upright."""
    pixels = np.full((240, 320, 3), rng.integers(40, 200, 3), np.uint8)
    for _ in range(rng.integers(3, 25)):
        box = cv2.boxPoints((rng.uniform(0, 240, 2).tolist(), rng.uniform(8, 120, 2).tolist(),
                             rng.uniform(0, 90) * (rng.random() < 0.3)))
        cv2.fillConvexPoly(pixels, box.astype(np.int32), rng.integers(0, 240, 3).tolist())
    return pixels


def _blur(scene, rng):
    small = cv2.resize(scene, (160, 120), interpolation=cv2.INTER_AREA)
    return cv2.GaussianBlur(small, (0, 0), 160 * rng.uniform(0.004, 0.04))


def _tape(scene, rng):
    y, x = np.mgrid[-1:1:60j, -1:1:80j] + rng.uniform(-0.5, 0.5, (2, 1, 1))
    return np.exp(-rng.uniform(0, 4) * (x * x + y * y))[..., None] * rng.uniform(0, 255, 3)


def _fog(scene, rng):
    clear = 10 ** rng.uniform(-2.0, -0.3)
    return clear * scene + (1.0 - clear) * rng.uniform(60, 240)


def _shaken(scene, rng):
    length = int(len(scene) * rng.uniform(0.02, 0.3))
    return cv2.blur(scene, (length, 1) if rng.random() < 0.5 else (1, length))


def _spots(scene, rng):
    """Return a few small lights or specks before something without detail."""
    behind = FAULTS[rng.choice(('blur', 'tape', 'dark', 'even'))](scene, rng)
    pixels = cv2.resize(behind.astype(np.float32), (320, 240))
    for _ in range(rng.integers(1, 5)):
        (y, x), (high, wide) = rng.integers(0, 230, 2), rng.integers(1, 20, 2)
        pixels[y:y + high, x:x + wide] = rng.uniform(0, 255)
    return pixels


def _flicker(scene, rng):
    """Return a covered lens with the bands of a rolling shutter, or with noise in each row."""
    bands = (np.sin(np.arange(240) * 10 ** rng.uniform(-1.5, 0)) if rng.random() < 0.5
             else rng.standard_normal(240))
    return cv2.resize(_tape(scene, rng), (80, 240)) + rng.uniform(0, 20) * bands[:, None, None]


FAULTS = {
    'shaken': _shaken, 'spots': _spots, 'flicker': _flicker,
    'none': lambda scene, rng: scene, 'blur': _blur, 'tape': _tape, 'fog': _fog,
    'dark': lambda scene, rng: scene * 10 ** rng.uniform(-2.2, -0.5),
    'glare': lambda scene, rng: scene * rng.uniform(1.5, 8.0) * rng.uniform(0.5, 1.0, 3),
    'even': lambda scene, rng: np.full((2, 2, 3), rng.uniform(0, 255, 3)),
    'torn': lambda scene, rng: scene}


def _noisy(pixels, rng):
    """Add the noise of a sensor, which may be coarser than a pixel, and some defective pixels."""
    rows, columns = pixels.shape[:2]
    grain, (top, left) = rng.choice((1, 1, 2, 4)), rng.integers(0, 80, 2)
    noise = _NOISE[top:top + rows // grain, left:left + columns // grain]
    pixels = cv2.addWeighted(pixels, 1.0, cv2.resize(noise, (columns, rows)),
                             rng.choice((0.0, 3.0, 8.0, 25.0)) * rng.random(), 0.0,
                             dtype=cv2.CV_8U)
    if rng.random() < 0.15:
        count = int(rows * columns * 10 ** rng.uniform(-4, -2))
        pixels[rng.integers(0, rows, count), rng.integers(0, columns, count)] = 255
    return pixels


def _framed(pixels, rng):
    """Add black bars on some sides, or rows of metadata."""
    rows, columns = pixels.shape[:2]
    if rng.random() < 0.3:
        pixels[:rng.integers(1, rows // 16)] = rng.integers(0, 256, (columns, 1))
        return
    high, wide = (1 + int(rng.uniform(0, 0.24) * side) for side in (rows, columns))
    for side in (np.s_[:high], np.s_[-high:], np.s_[:, :wide], np.s_[:, -wide:]):
        if rng.random() < 0.4:
            pixels[side] = rng.choice((0, 16))


def faulty_image(scene, fault, form, rng):
    """Return what a camera with one of `FAULTS` sends of an RGB scene, in one of `FORMATS`."""
    encoding, rows, columns = form
    pixels = _noisy(cv2.resize(FAULTS[fault](scene, rng).astype(np.float32), (columns, rows)), rng)
    if rng.random() < 0.25:
        _framed(pixels, rng)
    if rng.random() < 0.3:
        quality = [cv2.IMWRITE_JPEG_QUALITY, int(rng.integers(15, 95))]
        pixels = cv2.imdecode(cv2.imencode('.jpg', pixels, quality)[1], cv2.IMREAD_COLOR)
    if fault == 'torn':
        pixels[int(rng.uniform(0.3, 0.95) * rows):] = rng.integers(0, 256, 3)
    if encoding in _FROM_RGB:
        pixels = cv2.cvtColor(pixels, _FROM_RGB[encoding])
    return Image(pixels, encoding, 0.0)
