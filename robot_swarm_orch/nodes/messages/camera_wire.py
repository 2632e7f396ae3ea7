# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's camera: images to values and back, and what was seen in them to messages.

The rules are those of `wire.py`. An image is taken straight from the serialized message: a camera
of 640 x 480 sends 27 MB a second, and each copy would cost as much as looking at it.
"""

from array import array
from math import isfinite, nan
from typing import Sequence

import numpy as np
from robot_swarm_orch.msg import Detection, Detections
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.wire_checks import LIST_MAX, refuse, seconds_of
from robot_swarm_orch.perception.onboard.perception import BLOCKED, ENCODINGS
from robot_swarm_orch.types import Image, Sight
from sensor_msgs.msg import Image as ImageMsg

SIDE_MAX_PX = 8192


def read_image_bytes(data: bytes) -> Image:
    """Return the checked image of a serialized message."""
    return read_image(sensor_fields(data, ImageMsg))


def read_image(msg: ImageMsg) -> Image:
    """Return the checked image of a message; its pixels are those of the message, not a copy."""
    height, width, encoding, step = msg.height, msg.width, msg.encoding, msg.step
    pixels = np.frombuffer(msg.data, dtype=np.uint8)
    known = ENCODINGS.get(encoding)
    if known is None:
        refuse(msg, 'encoding', f'{encoding[:40]!r} is not one of {", ".join(ENCODINGS)}; '
               'convert it in the camera driver (image_proc, v4l2_camera: output_encoding)')
    if not (1 <= height <= SIDE_MAX_PX and 1 <= width <= SIDE_MAX_PX):
        refuse(msg, 'height',
               f'{width} x {height} pixels; each side must be 1 to {SIDE_MAX_PX}')
    channels = known[0]
    if step < width * channels:
        refuse(msg, 'step', f'{step} bytes per row cannot hold {width} pixels of {encoding}')
    if len(pixels) < step * height:
        refuse(msg, 'data', f'{len(pixels)} bytes; {width} x {height} {encoding} in rows of '
               f'{step} bytes needs {step * height}')
    rows = pixels[:step * height].reshape(height, step)[:, :width * channels]
    shape = (height, width) if channels == 1 else (height, width, channels)
    return Image(np.ascontiguousarray(rows).reshape(shape), encoding, seconds_of(msg.header.stamp))


def write_image(value: Image, header) -> ImageMsg:
    """Return the message of an image."""
    pixels = np.ascontiguousarray(value.pixels)
    height, width = pixels.shape[:2]
    return ImageMsg(header=header, height=height, width=width, encoding=value.encoding,
                    step=pixels.nbytes // height, data=array('B', pixels.tobytes()))


def write_detections(sight: Sight, image: Image, robot: str, seq: int, model: str,
                     inference_s: float, header, things=None) -> Detections:
    """
    Return the message of what was seen in an image.

    things: as a detector found them (edge.sight.detector.Thing). The lane model says whether, not
    where: its one detection is the whole image, and how far away it is stays unknown.
    """
    if things is not None:
        seen = [write_detection(one.label, one.sure, one.box, one.ahead_m)
                for one in things[:LIST_MAX]]
    else:
        high, wide = image.pixels.shape[:2]
        seen = [write_detection(BLOCKED, sight.sure, (0, 0, wide - 1, high - 1))
                ] if sight.blocked else []
    return Detections(header=header, robot_id=robot, seq=seq, model=model,
                      inference_time=inference_s, detections=seen)


def write_detection(label: str, sure: float, box: Sequence[float],
                    ahead_m: float = nan) -> Detection:
    """Return the message of one thing; a distance that is not finite is unknown."""
    x_min, y_min, x_max, y_max = map(float, box)
    return Detection(label=label, confidence=sure, x_min=x_min, y_min=y_min, x_max=x_max,
                     y_max=y_max, distance=ahead_m if isfinite(ahead_m) else nan)
