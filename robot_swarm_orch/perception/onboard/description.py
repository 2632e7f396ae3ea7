# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What an ONNX file does not say about a detector: how to feed it, and how to read its output."""

from dataclasses import dataclass, fields, replace
from typing import Tuple

from robot_swarm_orch.config import check, check_choice

HEADS = ('boxes', 'objectness', 'final', 'classes', 'detr', 'detr_final', 'yolox', 'nanodet',
         'nanodet_plus', 'fastestdet', 'transformers')
"""The layouts of outputs."""

SCALES = ('unit', 'signed', 'imagenet', 'none')
"""How pixels become numbers: 0 to 1; -1 to 1; as PyTorch's ImageNet models want them; 0 to 255."""

CHANNELS = ('rgb', 'bgr')

FITS = ('center', 'corner', 'stretch', 'aspect')
"""How an image fills the input: padded all around; padded right and below; distorted; or whole,
for a model that takes any size."""

INPUT_MAX_PX = 4096


@dataclass(frozen=True)
class Description:
    """
    The settings of one model. An empty value leaves the choice to the next source (`over`).

    detects: the classes that are reported; empty: all. input_px: the longer side of the input, for
    a model that takes any size. trained_px: the side on which a FastestDet was trained, if its
    input has another size. zoom: while a robot sees nothing, every second image is searched in the
    far lane only. checked: see `perception/description_files.py`.
    """

    name: str = ''
    head: str = ''
    channels: str = ''
    scale: str = ''
    fit: str = ''
    input_px: int = 0
    trained_px: int = 0
    threshold: float = 0.0
    overlap: float = 0.0
    zoom: bool = False
    detects: Tuple[str, ...] = ()
    classes: Tuple[str, ...] = ()
    source: str = ''
    license: str = ''  # noqa: A003
    checked: str = ''

    def __post_init__(self) -> None:
        """Check words and ranges."""
        for name, choices in (('head', HEADS), ('channels', CHANNELS), ('scale', SCALES),
                              ('fit', FITS)):
            if getattr(self, name):
                check_choice(name, getattr(self, name), choices)
        for name, limit in (('threshold', 1), ('overlap', 1), ('input_px', INPUT_MAX_PX + 1),
                            ('trained_px', INPUT_MAX_PX + 1)):
            check(0 <= getattr(self, name) < limit,
                  f'{name} is {getattr(self, name)}, and must be positive and below {limit}')

    def over(self, other: 'Description') -> 'Description':
        """Return these settings, with the empty ones taken from others."""
        return replace(other, **{item.name: getattr(self, item.name) for item in fields(self)
                                 if getattr(self, item.name)})
