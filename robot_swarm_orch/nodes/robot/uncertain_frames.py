# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Keeps a robot's most recent images with uncertain detections, for `swarm model score`."""

from datetime import datetime, timezone
from math import inf
from pathlib import Path
from typing import Sequence

import cv2
from robot_swarm_orch.nodes.robot.inference_thread import InferenceThread
from robot_swarm_orch.perception.onboard.ground_projection import Thing
from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.types import Image
from robot_swarm_orch.util.atomic_files import write_whole

_SURE = 0.7
_EVERY_S = 5.0
_SIDE_MAX_PX = 1280


class UncertainFrames:
    """Writes them in a thread of its own, readable by the owner only. `trouble`: why it fails."""

    def __init__(self, folder: Path, most: int):
        """Keep at most some images in a folder."""
        self._folder, self._most, self._thread = folder, most, InferenceThread()
        self._kept_s, self.trouble = -inf, ''

    def offer(self, image: Image, things: Sequence[Thing]) -> None:
        """Keep an image if a detection in it is uncertain, unless one was kept just before."""
        if (abs(image.taken_s - self._kept_s) >= _EVERY_S and self._thread.is_idle
                and any(thing.sure < _SURE for thing in things)):
            self._kept_s = image.taken_s
            self._thread.submit(lambda: self._write(image))

    def _write(self, image: Image) -> None:
        rows, columns = image.pixels.shape[:2]
        scale = min(1.0, _SIDE_MAX_PX / max(rows, columns))
        pixels = Letterbox(round(scale * rows), round(scale * columns)).fit(image).pixels
        _, data = cv2.imencode('.jpg', cv2.cvtColor(pixels, cv2.COLOR_RGB2BGR))
        try:
            self._folder.mkdir(0o700, parents=True, exist_ok=True)
            for old in sorted(self._folder.glob('*.jpg'), reverse=True)[self._most - 1:]:
                old.unlink()
            write_whole(self._folder / f'{datetime.now(timezone.utc):%Y%m%dT%H%M%S_%f}.jpg',
                        data.tobytes(), 0o600)
            self.trouble = ''
        except OSError as error:
            self.trouble = (f'camera images cannot be kept in {self._folder}: {error.strerror}. '
                            'Free disk space, or set camera_keep_frames: 0')
