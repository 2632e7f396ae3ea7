# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm model score`: runs a detector over images, and prints and draws the result."""

import argparse
from dataclasses import replace
from itertools import islice
import os
from pathlib import Path
import sys
from time import perf_counter
from typing import Iterable, Iterator, List, Optional, Tuple

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.scoring.datasets import read_folder, Sample
from robot_swarm_orch.perception.scoring.score import labels_by, OVERLAP_MIN, Score
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import file_errors
from robot_swarm_orch.util.wording import aligned, first_few

_LABELER_PX = 800
_PROGRESS_S = 2.0
_CLASSES_MAX = 6


def _tell(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def _detector(name: str, options: DetectorOptions) -> Detector:
    model = load_model(name, options)
    if not (isinstance(model, Detector) and model.tells_places):
        raise ConfigError(f'{name} is a classifier, and gives no boxes to compare: name a '
                          'detector')
    if model.warning:
        _tell(f'warning: the {model.warning}')
    return model


def _samples(options: argparse.Namespace, model: Detector) -> Tuple[Iterable[Sample], str, int]:
    """Return the images, the format of their labels, and how many there are if that is known."""
    path = Path(options.images).expanduser()
    if path.suffix == '.mcap' or any(path.glob('*.mcap')):
        from robot_swarm_orch.nodes.commissioning.bag_images import images_in
        return (Sample(name, pixels.view) for name, pixels
                in images_in(path, options.topic, options.every, _tell)), '', 0
    samples, form = read_folder(path, model.classes,
                                Path(options.labels).expanduser() if options.labels else None)
    return samples, form, len(samples)


def score(options: argparse.Namespace) -> int:
    """Score a model."""
    settings = DetectorOptions()
    if options.params_file:
        from robot_swarm_orch.nodes.launch_checks import settings_in
        settings = settings_in(options.params_file, DetectorOptions)
    model = _detector(options.model, replace(settings, camera_signers=''))
    samples, form, total = _samples(options, model)
    labeler: Optional[Detector] = None
    if not form:
        _tell(f'{options.images} has no labels, so {options.labeler} supplies them')
        labeler = _detector(options.labeler, DetectorOptions(
            camera_input_px=_LABELER_PX, camera_threads=min(8, len(os.sched_getaffinity(0)))))
    result = Score(model, settings.mount if options.params_file else None, perf_counter)
    told_s, total = perf_counter(), min(total, options.limit or total)
    for number, sample in enumerate(islice(samples, options.limit), 1):
        pixels = sample.load()
        result.add(sample.name, pixels,
                   labels_by(labeler, pixels) if labeler else sample.labels or ())
        if perf_counter() - told_s > _PROGRESS_S:
            told_s = perf_counter()
            _tell(f'{number}{f" of {total}" * bool(total)} images')
    facts = {**result.facts(), 'labels': f'model-labelled by {labeler.name}' if labeler else form,
             'pictures': _write_sheets(result, Path(options.out))}
    return show(options, facts, _lines(facts))


def _write_sheets(result: Score, folder: Path) -> List[str]:
    written = []
    with file_errors(f'cannot write the contact sheets to {folder}'):
        for name, sheet in (('misses', result.misses), ('false_alarms', result.false_alarms)):
            path = folder / f'{name}.jpg'
            path.unlink(missing_ok=True)
            if data := sheet.jpeg():
                folder.mkdir(parents=True, exist_ok=True)
                write_whole(path, data)
                written.append(str(path))
    return written


def _lines(facts: Document) -> Iterator[str]:
    yield f'{facts["model"]} on {facts["images"]} images; labels: {facts["labels"]}'
    yield (f'time per image: {1e3 * facts["p50_s"]:.1f} ms median, {1e3 * facts["p99_s"]:.1f} ms '
           'at the 99th percentile')
    if facts['blind_images']:
        yield f'a robot would count {facts["blind_images"]} of these images as blind'
    if not facts['classes']:
        yield "none of the model's classes was labelled or detected: compare their names"
    kinds = list(facts['classes'])
    for kind in kinds[:_CLASSES_MAX]:
        one = facts['classes'][kind]
        yield f'\n{kind}, found if the boxes overlap by {OVERLAP_MIN:g} (IoU)'
        for key, title in (('by_height', 'height in the image'), ('by_distance', 'distance')):
            rows = [(band, str(row['labelled']), str(row['found']), f'{row["recall"]:.1%}')
                    for band, row in one[key].items()]
            yield from aligned([(f'  {band}', *rest) for band, *rest in (
                (title, 'labelled', 'found', 'recall'), *rows)], (1, 2, 3)) if rows else ()
        empty = one['images_without']
        yield f'  false alarms: {one["false_alarms"]}' + (
            f', of which {one["false_alarms_in_those"]} in the {empty} images without a {kind} '
            f'({one["false_alarms_in_those"] / empty:.3f} per image)' if empty else '')
    if kinds[_CLASSES_MAX:]:
        yield f'\n--json also gives {first_few(kinds[_CLASSES_MAX:], 5)}'
    if facts['pictures']:
        yield f'\nwrote {" and ".join(facts["pictures"])}'
