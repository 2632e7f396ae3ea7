# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs any ONNX object detector: which objects are in an image, and how far away they are.

Each setting comes from the first of these that has it: a parameter that differs from its default,
the model's description, its metadata, the family that its outputs belong to, and the default.
"""

from dataclasses import replace
from functools import lru_cache, partial
from math import isfinite
from pathlib import Path
from typing import Any, Callable, List, Mapping, Optional, Sequence, Tuple, Union
import zlib

import numpy as np

from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.ground_projection import geometry_of, Thing as Thing
from robot_swarm_orch.perception.onboard.labels import COCO, labels_of
from robot_swarm_orch.perception.onboard.model_input import ModelInput
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onboard.output_decoding import head_of, OutputDecoder
from robot_swarm_orch.perception.onboard.published_heads import published_head, PublishedHead
from robot_swarm_orch.perception.onboard.sharp_scene import COLUMNS_MAX
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.types import Image

_WARM_UPS = 2
_DEFAULTS = Description(channels='rgb', scale=DetectorOptions.camera_scale, fit='center',
                        threshold=DetectorOptions.camera_sure,
                        overlap=DetectorOptions.camera_overlap)
# A detection is faint from this share of the threshold on.
_FAINT = 0.75
# A zoomed view has more false alarms, so its threshold is nearer to 1 by this share.
_ZOOMED = 0.25
# A box that ends below this share of the view may go on beyond it.
_CUT_OFF = 0.93


class Detector:
    """
    One model, warm and with its buffers; ConfigError if nobody knows what it says.

    settings: all that it runs with. faint: what the last image showed just below the threshold.
    warning: why it may not detect people; set by whoever loads it.
    """

    warning = ''

    def __init__(self, session: Any, clock: Callable[[], float],
                 path: Union[str, Path] = 'the model',
                 options: DetectorOptions = DetectorOptions(),
                 description: Description = Description()):
        """Check a session of ONNX Runtime, or what acts like one; `clock` times inference [s]."""
        self._session, self._clock, self._path, self.options = session, clock, path, options
        about = dict(session.get_modelmeta().custom_metadata_map)
        told = options.description.over(description)
        self.name = str(told.name or about.get('name') or about.get('description') or
                        getattr(path, 'stem', path)).strip()[:60]
        self.classes = _spelled(labels_of(options.camera_classes or told.classes, about, path))
        told = replace(told, detects=_spelled(told.detects))
        self.inference_s = 0.0
        self.faint: List[Thing] = []
        self._stated_geometry = lru_cache(1)(partial(geometry_of, options.mount))
        self._input = ModelInput(session, path, told.input_px or _side_in(about))
        self._head = self._head_for(self._run(), told.head, about)
        usual = getattr(self._head, 'usual', Description(head=self._head.kind))
        self.settings = replace(told, classes=self.classes).over(usual).over(_DEFAULTS)
        self._select(self.settings.detects)
        self._input.prepare(self.settings)
        for _ in range(_WARM_UPS):
            self._run()

    def _head_for(self, blank: Sequence[np.ndarray], kind: str,
                  about: Mapping[str, str]) -> Union[PublishedHead, OutputDecoder]:
        size_px, named, path = self._input.size_px, len(self.classes), self._path
        is_ultralytics = not kind and ('task' in about or 'head' in about)
        head = None if is_ultralytics else published_head(blank, size_px, named, kind, path)
        if head is None:
            return head_of(blank, named, kind, path, about, size_px)
        if not named and head.classes == len(COCO):
            self.classes = COCO
        check(head.classes == len(self.classes),
              f'{path} is a {head.kind} model with {head.classes} classes, but {named or "none"} '
              'are named: list them in its description or in camera_classes, or put its '
              'config.json beside it')
        return head

    def _select(self, wanted: Sequence[str]) -> None:
        unknown = [name for name in wanted if name not in self.classes]
        check(not unknown, f'{self._path} is to detect {", ".join(unknown)}, but has no such '
              'class: correct `detects` in its description')
        self._wanted = frozenset(wanted or self.classes)
        if isinstance(self._head, PublishedHead):
            self._head.prepare(self.settings)

    @property
    def tells_places(self) -> bool:
        """Return whether it says where things are, not just which there are."""
        return self._head.kind != 'classes'

    def fit(self, image: Image) -> Image:
        """Return an image as the model will see it."""
        return self._input.fit(image)

    def shrink(self, image: Image) -> Optional[Image]:
        """Return the model's input for `why_blind`, if that can use it; `look` then reuses it."""
        letterbox, settings = self._input.letterbox, self.settings
        if settings.fit != 'center' or settings.zoom or letterbox.columns > COLUMNS_MAX:
            return None
        return letterbox.fit(image)

    def look(self, image: Image, zooms: bool = False) -> List[Thing]:
        """
        Return what is in an image, the nearest first; ConfigError on odd outputs.

        zooms: look only at the far lane, where people then have more pixels.
        """
        high, wide = image.pixels.shape[:2]
        geometry = image.geometry or self._stated_geometry(wide, high)
        left, top, right, low = geometry.lane_window(wide, high) if zooms else (0, 0, wide, high)
        self._input.fill(replace(image, pixels=image.pixels[top:low, left:right]) if zooms
                         else image)
        outputs = self._run()
        if not all(isfinite(float(output.sum())) for output in outputs):
            raise ConfigError(f'the output of {self._path} is not finite')
        if not self.tells_places:
            return self._judge(outputs[0][0], wide, high)
        threshold = self.settings.threshold + _ZOOMED * zooms * (1.0 - self.settings.threshold)
        things = []
        for number, sure, box in self._head.find(outputs, self._input.size_px, _FAINT * threshold,
                                                 self.settings.overlap):
            if (label := self._label(number)) in self._wanted:
                x0, y0, x1, y1 = self._input.letterbox.in_image(box)
                things.append(geometry.thing(
                    label, sure, (x0 + left, y0 + top, x1 + left, y1 + top), wide, high,
                    y1 > _CUT_OFF * (low - top)))
        things.sort(key=lambda thing: thing.ahead_m)
        self.faint = [thing for thing in things if thing.sure < threshold]
        return [thing for thing in things if thing.sure >= threshold]

    def _judge(self, scores: np.ndarray, wide: int, high: int) -> List[Thing]:
        """Return the likeliest class of the whole image."""
        if scores.min() < 0.0 or abs(float(scores.sum()) - 1.0) > 0.01:
            scores = np.exp(scores - scores.max())
            scores = scores / scores.sum()
        best = int(scores.argmax())
        return [Thing(self.classes[best], float(scores[best]), (0.0, 0.0, wide, high), 0.0)]

    def _label(self, number: int) -> str:
        """Return the name of a class."""
        if not 0 <= number < len(self.classes):
            raise ConfigError(f'{self._path} detected class {number}, but has only '
                              f'{len(self.classes)} classes')
        return self.classes[number]

    def _run(self) -> List[np.ndarray]:
        began = self._clock()
        outputs = self._session.run(None, self._input.feed)
        self.inference_s = self._clock() - began
        return [output.astype(np.float32, copy=False) for output in outputs]  # halves overflow

    def print_of_input(self) -> int:
        """Return a checksum of what the model saw last."""
        return zlib.crc32(self._input.letterbox.pixels.data)


def _spelled(classes: Sequence[str]) -> Tuple[str, ...]:
    """Return class names, with that of people as the safety rules know it."""
    return tuple(PERSON if name.lower() == PERSON else name for name in classes)


def _side_in(about: Mapping[str, str]) -> int:
    """Return the side of a model's pictures as its metadata tell it [px], 0 if they do not."""
    digits = ''.join(sign if sign.isdigit() else ' ' for sign in about.get('imgsz', '')).split()
    return int(digits[0]) if digits else 0
