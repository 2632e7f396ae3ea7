# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How long a robot takes from an image message to what it says of its lane.

    python -m robot_swarm_orch.benchmarks.fleet.perception [--frames N] [--rate HZ]
    [--model FILE] [--params-file YAML]

Pictures of several sizes and encodings, serialized as the middleware hands them over, go through
the same code as in an edge node: reading, trust, fitting, `session.run`, verdict, and a detector's
things as a message. They come at a steady rate, as a camera's do, so that caches are as cold as
they are on a robot; `--rate 0` runs at full speed.
"""

import argparse
import sys
from time import perf_counter, sleep

import cv2
import numpy as np
from rclpy.serialization import serialize_message
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.nodes.launch_checks import settings_in
from robot_swarm_orch.nodes.messages.camera_wire import (
    read_image_bytes, write_detections, write_image)
from robot_swarm_orch.nodes.robot.lane_camera import load_model
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.frozen_images import why_blind
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import LaneWatch
from robot_swarm_orch.sim.hardware.cameras import NoPicture
from robot_swarm_orch.sim.hardware.floor_samples import FloorSamples, hall, HELD_OUT
from robot_swarm_orch.types import Image, Motion, Odometry, Pose
from robot_swarm_orch.util.metrics import Histogram
from std_msgs.msg import Header

CASES = (('rgb8', 120, 160), ('rgb8', 480, 640), ('bgr8', 480, 640), ('mono8', 480, 640),
         ('bgra8', 720, 1280))
_DIFFERENT = 8  # images that take turns
# Of the median of all but the model, and of the 99th percentile of everything [s].
_BOUND_BESIDE_S, _BOUND_WHOLE_S = 0.0006, 0.005


def measure(model, encoding: str, rows: int, columns: int, frames: int, rate: float):
    """Return the histograms (whole way, inference, the rest) [s] of images of one kind."""
    messages = _messages(encoding, rows, columns)
    is_detector = isinstance(model, Detector)
    watch = (LaneGuard if is_detector else LaneWatch)(model, RobotConfig(camera=True))
    seen = Odometry(Pose(0.0, 0.0, 0.0), Motion(1.0, 0.0), 0.0)
    whole, inference, beside = Histogram(), Histogram(), Histogram()
    for number in range(frames):
        if rate:
            sleep(1.0 / rate)
        began = perf_counter()
        image = read_image_bytes(messages[number % _DIFFERENT])
        why_blind(image)
        sight = watch.look(image, seen)
        if is_detector:
            write_detections(sight, image, 'r1', number, model.name, model.inference_s, Header(),
                             watch.things)
        took = perf_counter() - began
        whole.observe(took)
        inference.observe(model.inference_s)
        beside.observe(took - model.inference_s)
    return whole, inference, beside


def _messages(encoding: str, rows: int, columns: int) -> list:
    """Return images as bytes: drawn ones with people and things, or noise without OpenGL."""
    try:
        maker = FloorSamples(hall(HELD_OUT), 1)
        pictures = [maker.draw()[0] for _ in range(_DIFFERENT)]
        maker.close()
    except NoPicture:
        pictures = list(np.random.default_rng(1).integers(0, 256, (_DIFFERENT, 120, 160, 3),
                                                          np.uint8))
    way = {'rgb8': None, 'bgr8': cv2.COLOR_RGB2BGR, 'mono8': cv2.COLOR_RGB2GRAY,
           'bgra8': cv2.COLOR_RGB2BGRA}[encoding]
    found = []
    for picture in pictures:
        pixels = cv2.resize(picture, (columns, rows))
        pixels = pixels if way is None else cv2.cvtColor(pixels, way)
        found.append(bytes(serialize_message(write_image(Image(pixels, encoding, 0.0), Header()))))
    return found


def run_bench(frames: int = 500, rate: float = 50.0, model_file: str = '',
              params_file: str = '') -> int:
    """
    Measure and print all cases; return 0 if the bounds held, else 1.

    params_file: of a robot; says which model, unless model_file does, and what it means.
    """
    options, good = DetectorOptions(), True
    if params_file:
        options = settings_in(params_file, DetectorOptions)
        model_file = model_file or settings_in(params_file, EdgeParams).camera_model
    model = load_model(model_file, options)
    print(f'model {model.name}, {frames} images per row, '
          + (f'{rate:g} per second' if rate else 'at full speed') + '; times in ms')
    print(f'{"image":22} {"session.run p50":>16} {"p99":>8} {"overhead p50":>14} '
          f'{"total p50":>14} {"p99":>8} {"max":>8}')
    for encoding, rows, columns in CASES:
        whole, inference, beside = measure(model, encoding, rows, columns, frames, rate)
        rest_p50, whole_p99 = beside.quantile(0.5), whole.quantile(0.99)
        good &= rest_p50 <= _BOUND_BESIDE_S and whole_p99 <= _BOUND_WHOLE_S
        print(f'{f"{columns} x {rows} {encoding}":22} {1e3 * inference.quantile(0.5):16.3f} '
              f'{1e3 * inference.quantile(0.99):8.3f} {1e3 * rest_p50:14.3f} '
              f'{1e3 * whole.quantile(0.5):14.3f} {1e3 * whole_p99:8.3f} '
              f'{1e3 * whole.largest:8.3f}')
    print(f'limits: {1e3 * _BOUND_BESIDE_S:g} ms median overhead, {1e3 * _BOUND_WHOLE_S:g} ms p99 '
          'in total: ' + ('met' if good else 'BROKEN'))
    return 0 if good else 1


def main() -> int:
    """Run the benchmark from the command line."""
    parse = argparse.ArgumentParser(description='Measure the latency from an image message to the '
                                    'lane check result.')
    parse.add_argument('--frames', type=int, default=500, help='number of images per case '
                       '(default: %(default)s)')
    parse.add_argument('--rate', type=float, default=50.0, help='images per second; 0 is full '
                       'speed (default: %(default)g)')
    parse.add_argument('--model', default='', help='ONNX model file (default: the bundled model)')
    parse.add_argument('--params-file', default='', help='robot parameters that describe the '
                       'model (default: the built-in values)')
    chosen = parse.parse_args()
    try:
        return run_bench(max(1, chosen.frames), max(0.0, chosen.rate), chosen.model,
                         chosen.params_file)
    except SwarmError as error:
        print(f'perception_bench: {error}', file=sys.stderr)
        return 2


if __name__ == '__main__':
    sys.exit(main())
