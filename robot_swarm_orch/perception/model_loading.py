# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Loads camera models, on robots and in perception nodes."""

from pathlib import Path
from time import perf_counter
from typing import Union

import cv2
from robot_swarm_orch.config import check
from robot_swarm_orch.perception import description_files
from robot_swarm_orch.perception.installation.catalog import RECOMMENDED
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.perception import LaneModel
from robot_swarm_orch.perception.onnx_runtime import (
    check_whole, is_bundled, model_file, read_model, session_of)
from robot_swarm_orch.routing.obstacle_reports import PERSON

_GET = f'run `swarm model get {RECOMMENDED}` and set `camera_model: {RECOMMENDED}`'
SYNTHETIC = ('camera model {name} knows only rendered images, and PROTECTS NOBODY on a real '
             f'camera: {_GET}')
_UNCHECKED = ('camera model {name} was never checked on a photograph of a person with these '
              'settings: run `swarm model add {path}`')
_NO_PEOPLE = ('camera model {name} reports no class `person`, so it was never checked on a '
              f'photograph of one: name that class in its description, or {_GET}')


def load_model(path: Union[str, Path], options: DetectorOptions) -> Union[LaneModel, Detector]:
    """
    Return the model of a file, a lane model or a detector; ConfigError if it is neither.

    path: see `onnx_runtime.model_file`. With `camera_signers`, files beside it do not count.
    """
    # One image is too little work for two threads, and OpenCV's pool would stay for good.
    cv2.setNumThreads(1)
    file, is_signed = model_file(path), bool(options.camera_signers)
    data = read_model(file, is_signed)
    session = session_of(data, file, options.camera_providers, options.camera_threads)
    if session.get_modelmeta().custom_metadata_map.get('kind') == 'lane':
        lane = LaneModel(session, perf_counter, file)
        lane.warning = (SYNTHETIC if is_bundled(data) else _NO_PEOPLE).format(name=lane.name)
        return lane
    weights, inside = description_files.split(data, file)
    description = (None if is_signed else description_files.beside(file)) or inside
    model = Detector(session, perf_counter, file, options, description or Description())
    if is_bundled(data):
        model.warning = SYNTHETIC.format(name=model.name)
    elif PERSON not in (model.settings.detects or model.classes):
        model.warning = _NO_PEOPLE.format(name=model.name)
    elif not (model.settings.checked
              and model.settings.checked == description_files.digest_of(weights, model.settings)):
        model.warning = _UNCHECKED.format(name=model.name, path=file)
    return model


def read_with_description(file: Path) -> bytes:
    """Return a model with the description from beside it inside, for another machine."""
    data, description = read_model(file), description_files.beside(file)
    return data if description is None else description_files.joined(
        bytes(description_files.split(data, file)[0]), description)


def read_to_sign(file: Path) -> bytes:
    """Return a model that is to be signed; ConfigError if that would leave a part of it out."""
    data = read_model(file)
    check_whole(data, file)
    description = description_files.beside(file)
    check(description in (None, description_files.split(data, file)[1]),
          f'a signature does not cover the description beside {file}: run `swarm model add '
          f'{file}`, which puts it into the model, and use the installed one')
    return data
