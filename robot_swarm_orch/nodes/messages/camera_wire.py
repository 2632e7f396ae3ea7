# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's camera: images to values and back, and what was seen in them to messages.

The rules are those of `wire.py`. An image is taken straight from the serialized message: a camera
of 640 x 480 sends 27 MB a second, and each copy would cost as much as looking at it.
"""

from array import array
from math import isfinite, nan
from typing import Callable, NamedTuple, Optional, Sequence, Tuple

import numpy as np
from robot_swarm_orch.msg import Detection, Detections
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.wire_checks import LIST_MAX, refuse, seconds_of
from robot_swarm_orch.perception.image_files import decode_frame, header_size, PIXELS_MAX
from robot_swarm_orch.perception.onboard.depth import DepthImage
from robot_swarm_orch.perception.onboard.ground_projection import Lens
from robot_swarm_orch.perception.onboard.perception import BLOCKED, ENCODINGS
from robot_swarm_orch.types import Image, Sight
from sensor_msgs.msg import CameraInfo, CompressedImage, Image as ImageMsg

SIDE_MAX_PX = 8192

_BYTE = np.dtype(np.uint8)
# Type and unit [m] of the encodings of depth images (REP 118).
_DEPTHS = {'16UC1': ('u2', 1e-3), 'mono16': ('u2', 1e-3), '32FC1': ('f4', 1.0)}
# How many coefficients OpenCV takes, by ROS's name of the model.
_DISTORTIONS = {'plumb_bob': (4, 5), 'rational_polynomial': (8, 12, 14), 'equidistant': (4,)}


class Frame(NamedTuple):
    """A checked image message. `decode` takes long if it is compressed, and raises WireError."""

    frame_id: str
    columns: int
    rows: int
    taken_s: float
    decode: Callable[[], Image]


def read_frame(data: bytes) -> Frame:
    """Return a serialized Image."""
    msg = sensor_fields(data, ImageMsg)
    image = read_image(msg)
    return Frame(msg.header.frame_id, msg.width, msg.height, image.taken_s, lambda: image)


def read_compressed_frame(data: bytes) -> Frame:
    """Return a serialized CompressedImage, of which only the header is read yet."""
    msg = sensor_fields(data, CompressedImage)
    content, taken_s = bytes(msg.data), seconds_of(msg.header.stamp)
    rows, columns = header_size(content)
    if not rows * columns:
        refuse(msg, 'data', f'it is neither JPEG nor PNG, but {msg.format[:40]!r}')
    if rows * columns > PIXELS_MAX:
        refuse(msg, 'data', f'{columns} x {rows} pixels, and at most {PIXELS_MAX:,} are decoded: '
               'lower the resolution in the camera driver')

    def decode() -> Image:
        pixels = decode_frame(content)
        if pixels is None:
            refuse(msg, 'data', 'the image is damaged')
        return Image(pixels, 'bgr8', taken_s)
    return Frame(msg.header.frame_id, columns, rows, taken_s, decode)


def read_image_bytes(data: bytes) -> Image:
    """Return the checked image of a serialized message."""
    return read_frame(data).decode()


def read_image(msg: ImageMsg) -> Image:
    """Return the checked image of a message; its pixels are those of the message, not a copy."""
    known = ENCODINGS.get(msg.encoding)
    if known is None:
        refuse(msg, 'encoding', f'{msg.encoding[:40]!r} is not one of {", ".join(ENCODINGS)}; '
               'convert it in the camera driver (image_proc, v4l2_camera: output_encoding)')
    return Image(_pixels(msg, _BYTE, known[0]), msg.encoding, seconds_of(msg.header.stamp))


def _pixels(msg: ImageMsg, kind: np.dtype, channels: int = 1) -> np.ndarray:
    """Return the pixels of an image, without the padding of its rows."""
    height, width, encoding, step, data = msg.height, msg.width, msg.encoding, msg.step, msg.data
    pixel_bytes = kind.itemsize * channels
    if not (1 <= height <= SIDE_MAX_PX and 1 <= width <= SIDE_MAX_PX):
        refuse(msg, 'height',
               f'{width} x {height} pixels; each side must be 1 to {SIDE_MAX_PX}')
    if step < width * pixel_bytes:
        refuse(msg, 'step', f'{step} bytes per row cannot hold {width} pixels of {encoding}')
    if len(data) < step * height:
        refuse(msg, 'data', f'{len(data)} bytes; {width} x {height} {encoding} in rows of '
               f'{step} bytes needs {step * height}')
    axes = 2 if channels == 1 else 3
    pixels = np.ndarray((height, width, channels)[:axes], kind, data, 0,
                        (step, pixel_bytes, kind.itemsize)[:axes])
    return pixels if step == width * pixel_bytes else pixels.copy()


def read_depth_bytes(data: bytes) -> Tuple[DepthImage, str]:
    """Return a serialized depth image, and its frame."""
    msg = sensor_fields(data, ImageMsg)
    if msg.encoding not in _DEPTHS:
        refuse(msg, 'encoding', f'{msg.encoding[:40]!r} is no depth; expected 16UC1 in '
               'millimeters, or 32FC1 in meters')
    code, unit_m = _DEPTHS[msg.encoding]
    kind = np.dtype(('>' if msg.is_bigendian else '<') + code)
    return (DepthImage(_pixels(msg, kind), unit_m, seconds_of(msg.header.stamp)),
            msg.header.frame_id)


def read_lens_bytes(data: bytes, is_rectified: bool) -> Optional[Lens]:
    """Return the lens of a serialized CameraInfo; None if the camera was never calibrated."""
    msg = sensor_fields(data, CameraInfo)
    k, p, distortion = list(msg.k), list(msg.p), () if is_rectified else tuple(msg.d)
    fx, cx, fy, cy = (p[0], p[2], p[5], p[6]) if is_rectified else (k[0], k[2], k[4], k[5])
    if fx == 0.0:
        return None
    left, top, wide, high = ((msg.roi.x_offset, msg.roi.y_offset, msg.roi.width, msg.roi.height)
                             if msg.roi.width and msg.roi.height
                             else (0, 0, msg.width, msg.height))
    if not (min(fx, fy, wide, high) > 0 and isfinite(sum((fx, fy, cx, cy, *distortion)))):
        refuse(msg, 'k', f'focal lengths {fx:g} and {fy:g} for {wide} x {high} pixels cannot be '
               'right: calibrate the camera')
    if any(distortion) and len(distortion) not in _DISTORTIONS.get(msg.distortion_model, ()):
        refuse(msg, 'distortion_model', f'{msg.distortion_model[:40]!r} with {len(distortion)} '
               f'coefficients is not supported; use one of {", ".join(_DISTORTIONS)}')
    return Lens(fx / wide, fy / high, (cx + 0.5 - left) / wide, (cy + 0.5 - top) / high,
                distortion, msg.distortion_model == 'equidistant' and len(distortion) == 4)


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
