# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads camera models, on robots and in perception nodes."""

from pathlib import Path
from time import perf_counter
from typing import Union

import cv2
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import LaneModel
from robot_swarm_orch.perception.onnx_runtime import model_file, open_session


def load_model(path: Union[str, Path], options: DetectorOptions) -> Union[LaneModel, Detector]:
    """
    Return the model of a file, a lane model or a detector; ConfigError if it is neither.

    path: see `onnx_runtime.model_file`.
    """
    # One image is too little work for two threads, and OpenCV's pool would stay for good.
    cv2.setNumThreads(1)
    file = model_file(path)
    session = open_session(file, options.camera_providers, bool(options.camera_signers))
    if session.get_modelmeta().custom_metadata_map.get('kind') == 'lane':
        return LaneModel(session, perf_counter, file)
    return Detector(session, perf_counter, file, options)
