# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checks a Nav2 map or mask that a browser has sent, and stores it under a hash of its content."""

from base64 import b64decode
import gzip
from hashlib import sha256
from io import BytesIO
from pathlib import Path
import re
from tempfile import TemporaryDirectory
import zlib

import cv2
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.maps.map_file import check_size, PIXELS_MAX, read_floor, read_mask
from robot_swarm_orch.site.map_store import is_upload
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.yaml_files import told_yaml
import yaml

UPLOADS_MAX = 100
_IMAGE_BYTES_MAX = 4 * PIXELS_MAX
_KEYS = ('resolution', 'origin', 'mode', 'negate', 'occupied_thresh', 'free_thresh')


def receive(asked: Document, folder: Path) -> Document:
    """Store an upload and return its `reference`; of a header, only check the size."""
    with TemporaryDirectory() as scratch:
        image, description = Path(scratch, 'image'), Path(scratch, 'map.yaml')
        try:
            _unpack(asked['image'], image)
            check_size(image)
            if asked['is_header']:
                return {}
            given = told_yaml(asked['text'], description, 'map')
            check(isinstance(given, dict) and 'resolution' in given,
                  f'{description} is not a Nav2 map: it needs `resolution` and `origin`')
            values = {key: given[key] for key in _KEYS if key in given}  # never its `image` path
            description.write_text(yaml.safe_dump({'image': image.name, **values}))
            (read_mask if asked['is_mask'] else read_floor)(description)
            return {'reference': _store(folder, Path(asked['name']).stem, values, image)}
        except ConfigError as error:
            raise ConfigError(str(error).replace(str(description), asked['name']).replace(
                str(image), asked['image_name'])) from error
        except OSError as error:
            raise ConfigError(f'cannot store the map in {folder}: {error.strerror}') from error


def _unpack(data: str, path: Path) -> None:
    try:
        with gzip.open(BytesIO(b64decode(data, validate=True))) as source, path.open('wb') as file:
            while file.tell() <= _IMAGE_BYTES_MAX and (chunk := source.read(2 ** 20)):
                file.write(chunk)
    except (gzip.BadGzipFile, EOFError, ValueError, zlib.error) as error:
        raise ConfigError(f'{path} arrived damaged: select it again') from error


def _store(folder: Path, stem: str, values: Document, image: Path) -> str:
    pixels = cv2.imread(str(image), cv2.IMREAD_UNCHANGED)
    assert pixels is not None  # it was read before
    png = cv2.imencode('.png', pixels)[1].tobytes()
    text = yaml.safe_dump(values, default_flow_style=False)
    stem = re.sub(r'\W', '_', re.sub('-[0-9a-f]{12}$', '', stem), flags=re.ASCII)[:40] or 'map'
    name = f'{stem}-{sha256(png + text.encode()).hexdigest()[:12]}'
    folder.mkdir(parents=True, exist_ok=True)
    others = [one for one in folder.glob('*.yaml') if is_upload(one.name) and one.stem != name]
    check(len(others) < UPLOADS_MAX,
          f'{folder} holds {len(others)} uploaded maps: delete those that no site uses')
    write_whole(folder / f'{name}.png', png)
    write_whole(folder / f'{name}.yaml', f'image: {name}.png\n{text}'.encode())
    return f'{name}.yaml'
