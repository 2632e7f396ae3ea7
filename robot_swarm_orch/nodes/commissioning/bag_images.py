# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the camera images of a recording."""

from math import inf
from pathlib import Path
from typing import Callable, Iterator, Set, Tuple

import cv2
import numpy as np
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes.commissioning.bag_files import messages_in
from robot_swarm_orch.nodes.messages.camera_wire import read_compressed_frame, read_frame
from robot_swarm_orch.perception.onboard.letterbox import Letterbox
from robot_swarm_orch.util.error_messages import explained

_READERS = {'sensor_msgs/msg/Image': read_frame,
            'sensor_msgs/msg/CompressedImage': read_compressed_frame}


def images_in(path: Path, topic: str, every_s: float,
              show: Callable[[str], None]) -> Iterator[Tuple[str, np.ndarray]]:
    """Yield name and BGR pixels of images some time apart; topic '': the first color camera."""
    topics: Set[str] = set()
    first_s = last_s = -inf
    for name, kind, data, time_s in messages_in(path, show, lambda _, kind: kind in _READERS):
        topics.add(name)
        topic = topic or name * ('depth' not in name.lower())
        if name != topic or abs(time_s - last_s) < every_s:
            continue
        first_s, last_s = time_s if first_s == -inf else first_s, time_s
        with explained(f'{path}, topic {name}', WireError):
            image = _READERS[kind](data).decode()
        pixels = Letterbox(*image.pixels.shape[:2]).fit(image).pixels
        yield f'{time_s - first_s:.1f} s', cv2.cvtColor(pixels, cv2.COLOR_RGB2BGR)
    check(topic in topics, f'{path} has no images on {topic or "any color topic"}; choose one '
          f'with --topic. Its image topics: {", ".join(sorted(topics)) or "none"}')
