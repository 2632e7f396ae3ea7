# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A real pretrained model, installed as a user would, and a real photograph."""

from pathlib import Path

import numpy as np
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.image_files import read_photo
from robot_swarm_orch.perception.installation.catalog import CATALOG, LABELER
from robot_swarm_orch.perception.installation.downloads import obtain
from robot_swarm_orch.perception.installation.installing import get
from robot_swarm_orch.perception.installation.reference_check import usual_photo
from robot_swarm_orch.util.atomic_files import locked, write_whole

DOWNLOADS = Path(__file__).resolve().parents[2] / '.swarm' / 'downloads' / LABELER


def photograph():
    """Return 640 x 480 BGR pixels with Grace Hopper from column 192 to 448, below row 180."""
    pixels = np.full((480, 640, 3), 150, np.uint8)
    pixels[180:, 192:448] = read_photo(usual_photo())[::2, ::2]
    return pixels


@pytest.fixture(scope='session')
def detr(tmp_path_factory):
    """Return the file of facebook/detr-resnet-50; its download is kept."""
    pytest.importorskip('onnx', reason='onnx is not installed')
    DOWNLOADS.mkdir(parents=True, exist_ok=True)
    with locked(DOWNLOADS):
        for file in CATALOG[LABELER].files:
            try:
                if not (DOWNLOADS / file.name).exists():
                    write_whole(DOWNLOADS / file.name, obtain(file, None, lambda *_: None))
            except ConfigError as error:
                pytest.skip(f'the test needs Hugging Face: {error}')
    return get(LABELER, tmp_path_factory.mktemp('models'), DOWNLOADS, None, lambda *_: None).file
