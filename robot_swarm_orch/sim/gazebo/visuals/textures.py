# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws the textures. They are gray, and a material's color tints them."""

from functools import lru_cache

import cv2
import numpy as np

SIGN = 'sign:'
"""The prefix of a texture that shows the ASCII text after it; it is 5 times as wide as high."""
_SIZE_PX = 256


@lru_cache(maxsize=None)
def png_of(name: str) -> bytes:
    """Return a texture as a PNG file."""
    image = _sign(name[len(SIGN):]) if name.startswith(SIGN) else _TEXTURES[name]()
    gray = np.clip(255.0 * image, 0.0, 255.0).astype(np.uint8)
    return cv2.imencode('.png', np.dstack([gray] * 3))[1].tobytes()


def _noise(blur_px: float) -> np.ndarray:
    """Return seamless noise with a standard deviation of 1."""
    white = np.random.default_rng(1).standard_normal((_SIZE_PX, _SIZE_PX))
    frequency = np.fft.fftfreq(_SIZE_PX)
    damping = np.exp(-2.0 * (np.pi * blur_px) ** 2 * (frequency[:, None] ** 2 + frequency ** 2))
    noise = np.fft.ifft2(np.fft.fft2(white) * damping).real
    return (noise - noise.mean()) / noise.std()


def _concrete() -> np.ndarray:
    image = 0.93 + 0.011 * _noise(12.0) + 0.009 * _noise(3.0) + 0.012 * _noise(0.5)
    image[0] = image[:, 0] = 0.76  # joints between slabs
    return image


def _carton() -> np.ndarray:
    image = 0.82 + 0.015 * _noise(1.0)
    image[:, 112:144] = 0.97  # tape
    image[160:215, 170:235] = 1.0  # label
    image[185:208, 178:228:5] = 0.2
    image[:4] = image[-4:] = image[:, :4] = image[:, -4:] = 0.58
    return image


def _ribs() -> np.ndarray:
    row = 0.93 + 0.07 * np.clip(3.0 * np.sin(np.linspace(0.0, 16.0 * np.pi, _SIZE_PX)), -1.0, 1.0)
    return np.tile(row, (_SIZE_PX, 1))


def _sign(text: str) -> np.ndarray:
    image, font = np.full((64, 320), 255, dtype=np.uint8), cv2.FONT_HERSHEY_SIMPLEX
    scale = min(1.5, 300.0 / max(cv2.getTextSize(text, font, 1.0, 3)[0][0], 1))
    (width, height), _ = cv2.getTextSize(text, font, scale, 3)
    cv2.putText(image, text, (160 - width // 2, 30 + height // 2), font, scale, (25,),
                max(1, round(2.0 * scale)), cv2.LINE_AA)
    return image / 255.0


_TEXTURES = {'concrete': _concrete, 'carton': _carton, 'cladding': _ribs,
             'shutter': lambda: _ribs().T}
