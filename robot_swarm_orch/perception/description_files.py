# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads and writes the description of a model: `MODEL.yaml` beside `MODEL.onnx`.

An installed model also carries it inside, because signatures, rollouts and Ray handle one file.
Its `checked` is a digest of the weights and settings with which it found a person in a photograph,
so it lapses when either changes.
"""

from dataclasses import asdict, fields, replace
from hashlib import sha256
import json
from pathlib import Path
import re
from typing import Any, Dict, Optional, Tuple, Union

from robot_swarm_orch.config import check, check_choice
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.util.error_messages import explained, located
from robot_swarm_orch.util.text_files import read_text
from robot_swarm_orch.util.yaml_files import read_yaml, told_yaml
import yaml

FORMAT = 1

_WHAT = 'model description'
_KEY = b'robot_swarm_orch.description'
_FORM = {'classes': str, 'detects': str, 'name': str, 'checked': str}
_DEFAULTS: Dict[str, Any] = {item.name: item.default for item in fields(Description)}
_KINDS = {str: 'a word', tuple: 'a list of names', int: 'a whole number', float: 'a number',
          bool: 'true or false'}
_ENTRY_MAX = 1 << 20
# Protocol Buffers may be appended to, and lengths may be padded: field 14 of a model is one entry
# of its metadata, with the key as field 1 and the value as field 2.
_LENGTH_BYTES = 3


def _from_document(document: Any, where: object) -> Description:
    with located(f'the {_WHAT} {where}'):
        document = {} if document is None else document
        check(isinstance(document, dict), 'it must be a mapping, such as `scale: unit`')
        values: Dict[str, Any] = dict(document)
        check(values.pop('format', FORMAT) == FORMAT,
              'a later release wrote it: upgrade, or install the model again')
        for key, value in values.items():
            check_choice('the key', str(key), _DEFAULTS)
            kind = type(_DEFAULTS[key])
            allowed = {tuple: (list,), float: (int, float)}.get(kind, (kind,))
            check(type(value) in allowed, f'{key} is {value!r:.80}, and must be {_KINDS[kind]}')
            values[key] = kind(value)
        return Description(**values)


def to_yaml(description: Description) -> str:
    """Return the text of a description."""
    values = {key: list(value) if isinstance(value, tuple) else value
              for key, value in asdict(description).items() if value}
    return yaml.safe_dump({'format': FORMAT, **values}, sort_keys=False, default_flow_style=None,
                          allow_unicode=True)


def beside(model: Path) -> Optional[Description]:
    """Return what the files beside a model say: its description, or Hugging Face's config.json."""
    for path in (model.with_suffix('.yaml'), model.with_suffix('.yml')):
        if path.is_file():
            return _from_document(read_yaml(path, _WHAT, _FORM), path)
    folder = model.parent.parent if model.parent.name == 'onnx' else model.parent
    is_export = model.stem.startswith('model')  # as all files of such an export are named
    if not (is_export and (classes := classes_in(_text_in(folder / 'config.json')))):
        return None
    is_plain = re.search(r'"do_normalize"\s*:\s*false',
                         _text_in(folder / 'preprocessor_config.json'))
    return Description(scale='unit' if is_plain else 'imagenet', classes=classes)


def _text_in(path: Path) -> str:
    return read_text(path, 'model configuration') if path.is_file() else '{}'


def classes_in(configuration: Union[str, bytes]) -> Tuple[str, ...]:
    """Return the classes that a config.json of `transformers` names."""
    with explained("cannot read `id2label` in the model's config.json", AttributeError, TypeError,
                   ValueError):
        labels = json.loads(configuration).get('id2label', {})
        return tuple(str(labels.get(str(number), 'N/A')) for number in range(len(labels)))


def _field(number: int, data: bytes) -> bytes:
    return bytes((number << 3 | 2, *(len(data) >> 7 * index & 0x7f | 0x80 * (
        index < _LENGTH_BYTES - 1) for index in range(_LENGTH_BYTES)))) + data


def joined(weights: bytes, description: Description) -> bytes:
    """Return a model with its description inside."""
    return weights + _field(14, _field(1, _KEY) + _field(2, to_yaml(description).encode()))


def split(data: bytes, path: object) -> Tuple[memoryview, Optional[Description]]:
    """Return a model without the description inside it, and that if there is one."""
    key = _field(1, _KEY)
    at = data.rfind(key, max(0, len(data) - _ENTRY_MAX))
    text = data[at + len(key) + 1 + _LENGTH_BYTES:] if at > 0 else b''
    entry = _field(14, key + _field(2, text))
    if not (text and data.endswith(entry)):
        return memoryview(data), None
    return memoryview(data)[:-len(entry)], _from_document(
        told_yaml(text.decode(errors='replace'), path, _WHAT, _FORM), path)


def digest_of(weights: memoryview, settings: Description) -> str:
    """Return what `checked` is for a model. Threshold, overlap and size are left to its user."""
    digest = sha256(weights)
    digest.update(to_yaml(replace(
        settings, name='', source='', license='', checked='', threshold=0.0, overlap=0.0,
        input_px=0, zoom=False, detects=())).encode())
    return f'sha256:{digest.hexdigest()[:32]}'
