# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether an image has the sharp detail of a scene.

A covered lens gives a smooth gradient, a dark sensor gives noise, and a fogged lens gives blur. So
each color channel is split into fine, middle and coarse detail. A scene has more middle detail
than its noise explains, and fine detail in proportion to the coarse. A bare floor before a bare
wall has too little of either, and is recognized by the one long edge between them.
"""

from typing import Callable

import cv2
import numpy as np

# Of each band, the strongest pixels count: this share of them.
_PEAK_SHARE = 0.01
# The middle band must exceed what compression leaves [of 255], plus this share of the noise.
_DETAIL, _NOISE_SHARE = 3.0, 0.3
# Ratio of the fine to the coarse band. Blur of 2 % of the image's width gives about 0.4.
_SHARP = 0.7
# A long edge has at least this contrast [of 255], and this many times that of ordinary rows.
_EDGE, _EDGE_RATIO = 5.0, 6.0
_BORDER_PX = 3
# Drivers write metadata into the outer rows, and rectifying leaves a rim: this share is ignored.
_MARGIN_SHARE = 1 / 16
# The bars around a letterboxed image are this dark [of 255], and no wider than this share.
_BAR, _BAR_SHARE = 20, 0.25


def has_detail(pixels: np.ndarray) -> bool:
    """Return whether an image (rows, columns, channels), about 96 x 128, shows a scene."""
    channels = (1, 0, 2) if pixels.shape[2] >= 3 else (0,)  # green has the least noise
    # Most images have no bars, so only their outermost lines are read; bytes are quickest at that.
    green, (rows, columns) = pixels.tobytes()[channels[0]::pixels.shape[2]], pixels.shape[:2]
    inner = pixels[_inside_frame(rows, lambda row: green[row * columns:(row + 1) * columns]),
                   _inside_frame(columns, lambda column: green[column::columns])]
    return any(_has_detail(inner[..., channel].astype(np.float32)) for channel in channels)


def _inside_frame(size: int, line: Callable[[int], bytes]) -> slice:
    """Return the rows or columns without margins and black bars, whose edges are no scene."""
    depths = range(int(_BAR_SHARE * size) + 1)
    bars = (next((depth for depth in depths if max(line(abs(edge - depth))) > _BAR), 0)
            for edge in (0, size - 1))
    first, last = (max(int(_MARGIN_SHARE * size), bar + (bar > 0)) for bar in bars)
    return slice(first, size - last) if size - first - last >= 8 * _BORDER_PX else slice(size)


def _has_detail(channel: np.ndarray) -> bool:
    rows, columns = channel.shape[0] // 2, channel.shape[1] // 2
    channel = channel[:2 * rows, :2 * columns]
    # This filter passes little of a scene; it has the gain 6, and a mean is 0.8 deviations.
    noise = cv2.norm(cv2.Sobel(channel, -1, 2, 2), cv2.NORM_L1) / (4.8 * channel.size)
    half = cv2.resize(channel, (columns, rows), interpolation=cv2.INTER_AREA)
    soft = cv2.GaussianBlur(half, (3, 3), 0)
    softer = cv2.GaussianBlur(soft, (5, 5), 0)
    if _peak(soft, softer) > _DETAIL + _NOISE_SHARE * noise:
        coarse = _peak(softer, cv2.GaussianBlur(softer, (11, 11), 2.0))
        if _peak(half, soft) ** 2 - noise ** 2 > (_SHARP * coarse) ** 2:
            return True
    return _has_long_edge(half.mean(axis=1))


def _peak(one: np.ndarray, other: np.ndarray) -> float:
    """Return the difference of two images that only their strongest pixels exceed."""
    band = cv2.absdiff(one, other)[_BORDER_PX:-_BORDER_PX, _BORDER_PX:-_BORDER_PX].ravel()
    rank = int((1.0 - _PEAK_SHARE) * len(band))
    band.partition(rank)
    return float(band[rank])


def _has_long_edge(rows: np.ndarray) -> bool:
    """Return whether the mean brightness of rows has a step; a gradient cancels out."""
    steps = np.sort(np.abs(2.0 * (rows[3:-1] - rows[1:-3]) - (rows[4:] - rows[:-4])))
    return bool(steps[-1] > max(_EDGE, _EDGE_RATIO * steps[3 * len(steps) // 4]))
