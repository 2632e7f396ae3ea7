# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks a detector, and puts it where robots find it by name."""

from dataclasses import replace
from pathlib import Path
import re
from time import perf_counter
from typing import NamedTuple, Optional

from robot_swarm_orch.config import check
from robot_swarm_orch.perception import description_files
from robot_swarm_orch.perception.image_files import read_photo
from robot_swarm_orch.perception.installation.catalog import CATALOG
from robot_swarm_orch.perception.installation.downloads import obtain, Progress
from robot_swarm_orch.perception.installation.reference_check import (
    check_finds_person, usual_photo)
from robot_swarm_orch.perception.model_loading import SYNTHETIC
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onnx_runtime import (
    check_whole, is_bundled, models_folder, OWN_DETECTORS, read_model, session_of)
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.util.atomic_files import staged
from robot_swarm_orch.util.error_messages import file_errors
from robot_swarm_orch.util.missing_packages import importing, pip_install

_CHECK_PX = 320  # a large model is checked at no more than this, to save time


class Installed(NamedTuple):
    """A model's file and settings; its confidence in the photograph, None without a person."""

    file: Path
    settings: Description
    confidence: Optional[float]


def get(name: str, folder: Optional[Path], source: Optional[Path], photo: Optional[Path],
        progress: Progress) -> Installed:
    """Install a model of the catalog, from its publisher or from a folder with its files."""
    entry = CATALOG[name]
    with importing(f'converting {name} needs the package onnx: {pip_install("onnx")}'):
        from robot_swarm_orch.perception.installation.detr_graph import detr_to_onnx
        from robot_swarm_orch.perception.installation.input_size import resized
    source = source.parent if source and source.is_file() else source
    weights, *configuration = (obtain(file, source, progress) for file in entry.files)
    description = replace(entry.description, name=name)
    if entry.size_px:
        weights = resized(weights, entry.size_px)
    else:
        weights = detr_to_onnx(weights)
        description = replace(description, classes=description_files.classes_in(*configuration))
    return _install(weights, description, Path(entry.files[0].name), folder, photo)


def add(file: Path, name: str, folder: Optional[Path], photo: Optional[Path]) -> Installed:
    """Install a model from a file, with the description beside it or inside it."""
    data = read_model(file)
    check_whole(data, file)
    weights, inside = description_files.split(data, file)
    description = description_files.beside(file) or inside or Description()
    name = name or file.stem
    check(name not in CATALOG or description.source == CATALOG[name].description.source,
          f'{name} is the name of a published model: choose another one with --name')
    return _install(bytes(weights), replace(description, name=name), file, folder, photo)


def _install(weights: bytes, description: Description, origin: Path, folder: Optional[Path],
             photo: Optional[Path]) -> Installed:
    name = description.name
    check(bool(re.fullmatch(r'\w[\w.-]{0,59}', name)) and name not in OWN_DETECTORS,
          f'{name!r} cannot be the name of a model: choose one with --name, of up to 60 letters, '
          f'digits, dots and hyphens, other than {" and ".join(OWN_DETECTORS)}')
    check(not is_bundled(weights), f'the {SYNTHETIC.format(name=origin)}')
    session = session_of(weights, origin)

    def load(settings: Description) -> Detector:
        return Detector(session, perf_counter, origin, DetectorOptions(), replace(
            settings, input_px=min(settings.input_px, _CHECK_PX)))
    settings = replace(load(description).settings, input_px=description.input_px, checked='')
    confidence = None
    if PERSON in (settings.detects or settings.classes):
        photo = photo or usual_photo()
        confidence = check_finds_person(load, settings, read_photo(photo), photo.name)
        settings = replace(settings,
                           checked=description_files.digest_of(memoryview(weights), settings))
    folder = folder or models_folder()
    file = folder / f'{name}.onnx'
    with file_errors(f'cannot write the model {file}'):
        folder.mkdir(parents=True, exist_ok=True)
        data = description_files.joined(weights, settings)
        is_new = not file.is_file() or file.read_bytes() != data
        with staged(file, data), staged(
                file.with_suffix('.yaml'), description_files.to_yaml(settings).encode()):
            if is_new:  # its signature is that of the model before
                Path(f'{file}.sig').unlink(missing_ok=True)
    return Installed(file, settings, confidence)
