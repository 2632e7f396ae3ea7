# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the layout of a detector's output: from its metadata if it has any, else from its shape.

Ultralytics writes `task`, `head`, `end2end` and `args` into its ONNX files. They come first, since
one shape can mean several things, and a wrong guess reports a clear lane.
"""

from pathlib import Path
import re
from typing import List, Mapping, NamedTuple, Tuple, Union

from robot_swarm_orch.config import check


class Layout(NamedTuple):
    """What the values of one box mean."""

    kind: str                  # as the parameter camera_head names it
    is_rotated: bool = False   # centre and size, and an angle as the last value [rad]
    keypoint_values: int = 0   # values after the scores that are ignored

    @property
    def is_final(self) -> bool:
        """Return whether a box has one score and a class number, not a score for each class."""
        return self.kind in ('final', 'detr_final')

    @property
    def is_normalised(self) -> bool:
        """Return whether boxes are centre and size in fractions of the model's input."""
        return self.kind in ('detr', 'detr_final')

    def values(self, classes: int) -> int:
        """Return how many values a box has."""
        scores = 2 if self.is_final else classes + (self.kind == 'objectness')
        return 4 + scores + self.is_rotated + self.keypoint_values


# Where the metadata give the unit, camera_head need only tell these two apart.
_IN_PIXELS = {'detr': 'boxes', 'detr_final': 'final'}
_DETR = 'RTDETRDecoder'
_TASK_OF_HEAD = {
    'Detect': 'detect', 'v10Detect': 'detect', 'WorldDetect': 'detect', 'YOLOEDetect': 'detect',
    _DETR: 'detect', 'OBB': 'obb', 'OBB26': 'obb', 'Pose': 'pose', 'Pose26': 'pose',
    'Classify': 'classify'}


def task_of(about: Mapping[str, str], kind: str, path: Union[str, Path]) -> str:
    """Return the task that a model's metadata name, '' if none; ConfigError if unsupported."""
    head = about.get('head', '')
    task = about.get('task') or _TASK_OF_HEAD.get(head, '')
    check(task in ('', *_TASK_OF_HEAD.values()),
          f'{path} was exported for the task {task[:40]!r}, which is not supported: export a '
          'detect, obb, pose or classify model')
    check(not head or bool(kind) or _TASK_OF_HEAD.get(head) == task,
          f'{path} has the head {head[:40]!r}, whose output layout is unknown: set the layout in '
          'camera_head, or export a model with a standard head')
    return task


def _candidates(about: Mapping[str, str], task: str, kind: str) -> List[Layout]:
    """Return the layouts that the metadata allow."""
    head = about.get('head', '')
    if head == _DETR or not head and re.search('rt-?detr', about.get('description', ''), re.I):
        return [Layout('detr_final'), Layout('detr')]
    end2end = about.get('end2end', '').lower()
    kinds: Tuple[str, ...] = ('boxes', 'final')
    if end2end == 'true' or head == 'v10Detect' and not end2end or re.search(
            r"""['"]nms['"]: *true""", about.get('args', ''), re.I):
        kinds = ('final',)
    elif end2end == 'false' and head in _TASK_OF_HEAD:
        kinds = ('boxes',)
    elif task in ('', 'detect'):
        kinds += ('objectness',)
    if task == 'obb':
        return [Layout(name, is_rotated=True) for name in kinds]
    if task == 'pose':
        sides = re.findall(r'\d{1,4}', about.get('kpt_shape', ''))
        return [Layout(name, keypoint_values=int(sides[0]) * int(sides[1]))
                for name in kinds if len(sides) == 2]
    if Layout(kind).is_normalised and head not in _TASK_OF_HEAD:  # never guessed
        return [Layout(kind)]
    return [Layout(name) for name in kinds if task != 'classify']


def layout_of(shape: List[int], classes: int, kind: str, about: Mapping[str, str],
              path: Union[str, Path]) -> Tuple[Layout, bool]:
    """
    Return the layout of an output [1, a, b], and whether each box is a column; ConfigError.

    classes: how many are named. kind: the parameter camera_head. about: the model's metadata.
    """
    task = task_of(about, kind, path)
    named = ', '.join(f'{key} {about[key][:40]}' for key in ('task', 'head', 'end2end')
                      if key in about)
    found = (f'{path} has outputs of shape {shape}' + f' ({named})' * bool(named)
             + f', and {classes or "no"} classes are named')
    check(classes > 0, f'{found}: list them in camera_classes, or as `classes` in its description')
    fits = [(layout, axis == 1) for layout in _candidates(about, task, kind)
            for axis in ((2,) if layout.is_final else (2, 1))
            if shape[axis] == layout.values(classes)
            and kind in ('', layout.kind, _IN_PIXELS.get(layout.kind))]
    check(bool(fits), f'{found}: boxes have 4 + classes values, or 5 + classes with objectness, '
          'or 6 if they are final, and must agree with the metadata; correct camera_classes or '
          'camera_head')
    if about.get('head') == _DETR:  # exporters that write `head` select the best boxes too
        return fits[0]
    names = sorted({layout.kind for layout, _ in fits})
    check(len(names) == 1,
          f'{found}, which may mean {" or ".join(names)}: choose one in camera_head')
    return fits[0]
