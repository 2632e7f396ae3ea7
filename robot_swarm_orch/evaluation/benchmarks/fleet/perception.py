# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How long a robot takes from an image message to what it says of its lane.

Pictures of several sizes and encodings, serialized as the middleware hands them over, go through
the same code as in an edge node: reading, trust, fitting, `session.run`, verdict, and a detector's
things as a message. They come at a steady rate, as a camera's do, so that caches are as cold as
they are on a robot; `--rate 0` runs at full speed.
"""

import os
import sys
from time import perf_counter, sleep

import cv2
import numpy as np
from rclpy.serialization import serialize_message
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.evaluation.benchmarks.catalog import PerceptionOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.nodes.launch_checks import settings_in
from robot_swarm_orch.nodes.messages.camera_wire import (
    read_image_bytes, write_detections, write_image)
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.perception.model_loading import load_model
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
        why_blind(image, model.shrink(image))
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


def build_report(options: PerceptionOptions) -> dict:
    """Measure all cases."""
    detector, model_file = DetectorOptions(), options.model
    if options.params_file:
        detector = settings_in(options.params_file, DetectorOptions)
        model_file = model_file or settings_in(options.params_file, EdgeParams).camera_model
    model, images = load_model(model_file, detector), {}
    for encoding, rows, columns in CASES:
        whole, inference, beside = measure(model, encoding, rows, columns, options.frames,
                                           options.rate_per_s)
        images[f'{columns} x {rows} {encoding}'] = {
            'inference_p50_s': inference.quantile(0.5),
            'inference_p99_s': inference.quantile(0.99),
            'overhead_p50_s': beside.quantile(0.5), 'p50_s': whole.quantile(0.5),
            'p99_s': whole.quantile(0.99), 'max_s': whole.largest}
    beside_s, whole_s = (max(one[key] for one in images.values())
                         for key in ('overhead_p50_s', 'p99_s'))
    return {'model': model.name, 'frames': options.frames, 'images_per_s': options.rate_per_s,
            'worst_p99_s': whole_s, 'images': images,
            'broken': [*above('median overhead', beside_s, _BOUND_BESIDE_S, ' s'),
                       *above('p99 in total', whole_s, _BOUND_WHOLE_S, ' s')]}


if __name__ == '__main__':  # as earlier releases ran it
    os.execv(sys.executable, [sys.executable, '-m', 'robot_swarm_orch.cli', 'bench', 'perception',
                              *sys.argv[1:]])
