# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The models that `swarm model get` knows. Their weights stay with their publishers."""

from dataclasses import replace
from typing import Mapping, NamedTuple, Optional, Tuple

from robot_swarm_orch.perception.onboard.description import Description


class Download(NamedTuple):
    """A file as its publisher has it."""

    url: str
    sha256: str
    size: int

    @property
    def name(self) -> str:
        """Return the file's name."""
        return self.url.rpartition('/')[2]


class Recall(NamedTuple):
    """The share of large people found in each set of photographs on the performance page."""

    warehouse: float
    coco: float
    pedestrians: float


class Entry(NamedTuple):
    """A model. size_px: width and height to which its input is changed. recall: if measured."""

    summary: str
    files: Tuple[Download, ...]
    license_url: str
    description: Description
    size_px: Optional[Tuple[int, int]] = None
    recall: Optional[Recall] = None


HUGGING_FACE = 'https://huggingface.co'
LABELER = 'detr-resnet-50'
RECOMMENDED = 'yolox-nano'

_FASTESTDET = 'dog-qiuqiu/FastestDet'
_YOLOX = 'https://github.com/Megvii-BaseDetection/YOLOX'
_DETR = f'{HUGGING_FACE}/facebook/detr-resnet-50'
_DETR_FILES = f'{_DETR}/resolve/1d5f47bd3bdd2c4bbfa585418ffe6da5028b4c0b'
# COCO has no pallets or forks, and its other classes would stop robots for benches and trains.
_PEOPLE = ('person',)
_YOLOX_NANO = Download(
    f'{_YOLOX}/releases/download/0.1.1rc0/yolox_nano.onnx',
    'c789161ed43c8269fcd4e67c67eeeb4e80c622da2eb296a20bc6007bd18a0b7d', 3_659_407)
_YOLOX_LICENSE = f'{_YOLOX}/blob/main/LICENSE'
_YOLOX_SETTINGS = Description(head='yolox', zoom=True, detects=_PEOPLE, license='Apache-2.0',
                              source=_YOLOX)

CATALOG: Mapping[str, Entry] = {
    'yolox-nano': Entry(
        'recommended; 11 ms', (_YOLOX_NANO,), _YOLOX_LICENSE,
        replace(_YOLOX_SETTINGS, threshold=0.3), (256, 192), Recall(0.59, 0.71, 0.98)),
    'yolox-nano-320': Entry(
        'for distant people; 17 ms', (_YOLOX_NANO,), _YOLOX_LICENSE,
        replace(_YOLOX_SETTINGS, threshold=0.35), (320, 256), Recall(0.66, 0.75, 0.98)),
    'fastestdet': Entry(
        'for slow computers; 6 ms',
        (Download(f'https://raw.githubusercontent.com/{_FASTESTDET}/50473cd155cb088aa4a99e64ff6a4b'
                  '3c24fa07e1/example/onnx-runtime/FastestDet.onnx',
                  '31cb14c017fce347cb4c846ec62fdf00d76bb3beecdf4be21e7116ac67feb880', 998_169),),
        f'https://github.com/{_FASTESTDET}/blob/main/LICENSE.md',
        Description(head='fastestdet', trained_px=352, threshold=0.59, zoom=True, detects=_PEOPLE,
                    license='BSD-3-Clause', source=f'https://github.com/{_FASTESTDET}'),
        (192, 192), Recall(0.44, 0.56, 0.89)),
    LABELER: Entry(
        'for perception nodes and labelling; 0.6 s',
        (Download(f'{_DETR_FILES}/model.safetensors',
                  '830f5e2eeaada8c8c8281779dcc8ab12833972eb8514ed0a35be6c1d4420ad81', 166_587_896),
         Download(f'{_DETR_FILES}/config.json',
                  'e7bcf3992363f27717a863f14b193140ad2e41d4338ee012730e58a92cae17e6', 4592)),
        _DETR,
        Description(head='transformers', input_px=416, threshold=0.8, detects=_PEOPLE,
                    license='Apache-2.0', source=_DETR))}
