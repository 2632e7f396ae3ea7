# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One picture of the worst cases, each cut out around its box."""

from typing import List, Tuple

import cv2
import numpy as np

from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.perception.onboard.output_decoding import Box
from robot_swarm_orch.types import Image

TILES_MAX = 48

_COLUMNS, _SIDE_PX, _CAPTION_PX, _LETTERS = 8, 200, 18, 28


class ContactSheet:
    """Keeps the tiles of the highest rank."""

    def __init__(self) -> None:
        """Start empty."""
        self._tiles: List[Tuple[float, np.ndarray]] = []

    def add(self, pixels: np.ndarray, box: Box, caption: str, rank: float) -> None:
        """Add a box of a BGR image."""
        x0, y0, x1, y1 = map(round, box)
        reach = max(16, round(0.7 * max(x1 - x0, y1 - y0)))
        left, top = (max(0, min((first + last) // 2 - reach, side - 1)) for first, last, side
                     in ((x0, x1, pixels.shape[1]), (y0, y1, pixels.shape[0])))
        part = pixels[top:top + 2 * reach, left:left + 2 * reach].copy()
        cv2.rectangle(part, (x0 - left, y0 - top), (x1 - left, y1 - top), (0, 200, 255),
                      1 + reach // 60)
        tile = np.zeros((_SIDE_PX + _CAPTION_PX, _SIDE_PX, 3), np.uint8)
        Letterbox(_SIDE_PX, _SIDE_PX, tile[:_SIDE_PX]).fit(Image(part, 'rgb8', 0.0))
        if len(caption) > _LETTERS:
            caption = f'{caption[:5]}..{caption[7 - _LETTERS:]}'
        cv2.putText(tile, caption.encode('ascii', 'replace').decode(), (2, _SIDE_PX + 13),
                    cv2.FONT_HERSHEY_SIMPLEX, 0.38, (255, 255, 255), 1, cv2.LINE_AA)
        self._tiles = sorted([*self._tiles, (rank, tile)], key=lambda one: -one[0])[:TILES_MAX]

    def jpeg(self) -> bytes:
        """Return the picture; empty without tiles."""
        tiles = [tile for _, tile in self._tiles]
        if not tiles:
            return b''
        tiles += [np.zeros_like(tiles[0])] * (-len(tiles) % min(len(tiles), _COLUMNS))
        return bytes(cv2.imencode('.jpg', np.vstack([
            np.hstack(tiles[at:at + _COLUMNS]) for at in range(0, len(tiles), _COLUMNS)]))[1])
