# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a folder of images, with labels in YOLO or COCO format if it has any."""

from collections import defaultdict
from functools import partial
import json
from pathlib import Path
from typing import Any, Callable, Dict, List, NamedTuple, Optional, Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import check
from robot_swarm_orch.perception.image_files import read_photo
from robot_swarm_orch.perception.onboard.output_decoding import Box
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.text_files import read_text
from robot_swarm_orch.util.yaml_files import read_yaml

_SUFFIXES = ('.jpg', '.jpeg', '.png', '.bmp', '.webp')
# The classes of a part of a data set are named in one of these files, so many folders up.
_NAME_FILES, _PARENTS = ('data.yaml', 'dataset.yaml', 'config.yaml', 'classes.txt'), 2


class Label(NamedTuple):
    """An object; its box is in shares of the image. A crowd need not be found, but may be."""

    name: str
    box: Box
    is_crowd: bool = False


class Sample(NamedTuple):
    """An image, of which `load` returns the BGR pixels. labels: None if nobody has labelled it."""

    name: str
    load: Callable[[], np.ndarray]
    labels: Optional[Sequence[Label]] = None


def _files_in(folder: Path) -> List[Path]:
    return [path for path in sorted(folder.rglob('*')) if not any(
        part.startswith(('.', '__MACOSX')) for part in path.relative_to(folder).parts)]


def read_folder(folder: Path, classes: Sequence[str],
                elsewhere: Optional[Path] = None) -> Tuple[List[Sample], str]:
    """
    Return the images, and what their labels are, or '' without any.

    classes: for YOLO files that come without names. elsewhere: a file or folder with the labels.
    """
    check(folder.is_dir(), f'{folder} is neither a folder nor an .mcap file')
    files = _files_in(folder)
    images = [path for path in files if path.suffix.lower() in _SUFFIXES]
    check(bool(images), f'{folder} has no images: expected {", ".join(_SUFFIXES)} files')
    if elsewhere is not None:
        files = _files_in(elsewhere) if elsewhere.is_dir() else [elsewhere]
    labels: Dict[Path, List[Label]] = {}
    for path in files:
        if path.suffix.lower() == '.json':
            labels.update(_coco(path, images))
    form = 'COCO' if labels else ''
    by_name = {path.name: path for path in files}
    texts = {image: by_name.get(f'{image.stem}.txt') if elsewhere else _yolo_file(image)
             for image in images}
    if not labels and any(texts.values()):
        above = [path for parent in (elsewhere or folder).resolve().parents[:_PARENTS]
                 for name in _NAME_FILES if (path := parent / name).is_file()]
        names = _yolo_names([*files, *above])
        labels = {image: _yolo(path, names or classes) for image, path in texts.items()}
        form = 'YOLO' if names else "YOLO, with the model's class numbers for lack of a data.yaml"
    check(bool(form) or elsewhere is None, f'{elsewhere} has no labels of the images in {folder}')
    return [Sample(str(image.relative_to(folder)), partial(read_photo, image), labels.get(image))
            for image in images if image in labels or not labels], form


def _coco(path: Path, images: Sequence[Path]) -> Dict[Path, List[Label]]:
    """Return the labels of the images that a file lists; none if it is another kind of JSON."""
    text = read_text(path, 'label file')
    if '"annotations"' not in text or '"segments_info"' in text:  # the latter: panoptic
        return {}
    by_name = defaultdict(list)
    for image in images:
        by_name[image.name].append(image)
    with explained(f'{path} is not in COCO format', KeyError, TypeError, ValueError,
                   ZeroDivisionError):
        document = json.loads(text)
        names = {one['id']: str(one['name']).lower() for one in document['categories']}
        by_image: Dict[Any, List[Any]] = defaultdict(list)
        for one in document['annotations']:
            by_image[one['image_id']].append(one)
        found = {}
        for entry in document['images']:
            name = entry['file_name'].replace('\\', '/')
            for image in sorted(by_name[name.rpartition('/')[2]], key=lambda image: (
                    not image.as_posix().endswith(name), path.parent not in image.parents))[:1]:
                wide, high = entry['width'], entry['height']
                found[image] = [
                    Label(names[one['category_id']], (
                        x / wide, y / high, (x + width) / wide, (y + height) / high),
                        bool(one.get('iscrowd')))
                    for one in by_image[entry['id']] for x, y, width, height in [one['bbox']]]
    check(bool(found), f'none of the images that {path} lists is in its folder: copy them there')
    return found


def _yolo_file(image: Path) -> Optional[Path]:
    """Return the labels of an image: beside it, or under `labels` in place of `images`."""
    first, images, rest = image.with_suffix('.txt').absolute().as_posix().rpartition('/images/')
    return next((path for path in (*[Path(first, 'labels', rest)] * bool(images),
                                   image.with_suffix('.txt')) if path.is_file()), None)


def _yolo_names(files: Sequence[Path]) -> Sequence[str]:
    for path in files:
        if path.name == 'classes.txt' or path.suffix == '.names':
            return [line.strip() for line in read_text(path, 'list of classes').splitlines()]
        if path.suffix in ('.yaml', '.yml'):
            document = read_yaml(path, 'data set description')
            names = document.get('names') if isinstance(document, dict) else None
            if isinstance(names, dict):
                names = [names.get(number, names.get(str(number))) for number in range(len(names))]
            if isinstance(names, list):
                return list(map(str, names))
    return ()


def _yolo(path: Optional[Path], names: Sequence[str]) -> List[Label]:
    """Return the labels in a file; an image without one shows nothing."""
    labels = []
    for number, line in enumerate(read_text(path, 'label file').splitlines() if path else (), 1):
        if not line.strip():
            continue
        with explained(f'{path}, line {number}: expected a class number below {len(names)}, then '
                       'center and size as shares of the image', IndexError, ValueError):
            kind, *values = map(float, line.split())
            if len(values) < 4 or kind < 0 or not all(-0.1 <= one <= 1.1 for one in values):
                raise ValueError(f'found {line[:80]!r}')
            x, y, wide, high = values[:4]
            box = ((x - 0.5 * wide, y - 0.5 * high, x + 0.5 * wide, y + 0.5 * high)
                   if len(values) < 6 else  # else it is a polygon
                   (min(values[::2]), min(values[1::2]), max(values[::2]), max(values[1::2])))
            labels.append(Label(names[int(kind)].lower(), box))
    return labels
