# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads text files in the encodings that editors and spreadsheets produce."""

import json
from pathlib import Path
import re
from typing import Union

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import file_errors

TEXT_BYTES_MAX = 64_000_000
"""Size limit of a text file; a site of 100,000 nodes has about 10 MB."""

_SHOWN_AT_MOST = 40
_NO_TEXT = re.compile(rb'[\x00-\x08\x0e-\x1f]').search


def read_text(path: Union[str, Path], what: str) -> str:
    """
    Return a file's text, without byte-order marks; `what` names its purpose.

    UTF-8 and, where the file shows it, UTF-16 and UTF-32. The code pages of single countries look
    like each other, so they are not guessed: ConfigError says which word needs to be saved anew.
    """
    path = Path(path)
    with file_errors(f'cannot read the {what} {path}'), path.open('rb') as file:
        data = file.read(TEXT_BYTES_MAX + 1)
    if len(data) > TEXT_BYTES_MAX:
        raise ConfigError(f'the {what} {path} is larger than {TEXT_BYTES_MAX // 10 ** 6} MB: '
                          'check that it is the right file')
    try:
        return decoded(data)
    except UnicodeDecodeError as error:
        raise ConfigError(f'the {what} {path} is not valid {error.encoding.upper()} text: byte '
                          f'{error.start} is 0x{data[error.start]:02x}'
                          + _advice(data, error.start)) from error


def decoded(data: bytes) -> str:
    """Return a text in the Unicode form that it shows, without byte-order marks."""
    return data.decode(json.detect_encoding(data)).replace('\ufeff', '')


def is_text(data: bytes) -> bool:
    """Return whether bytes may be a text, in whatever code page."""
    return not _NO_TEXT(data)


def as_number(written: Json) -> float:
    """Return the number that a file means; TypeError or ValueError where it is none."""
    if isinstance(written, bool):
        raise TypeError('a boolean is not a number')
    try:
        # Text documents and web pages have a minus of their own.
        return float(written.replace('\u2212', '-') if isinstance(written, str) else written)
    except OverflowError as error:
        raise ValueError('the number is too large') from error


def _advice(data: bytes, at: int) -> str:
    """Return what to do about a byte that is no UTF-8, '' where the file is no text at all."""
    if not is_text(data):
        return ''
    begin = max(data.rfind(b'\n', 0, at) + 1, at - _SHOWN_AT_MOST // 2)
    line = data[begin:].split(b'\n', 1)[0].decode('cp1252', 'replace').strip()
    return (f' in line {data.count(10, 0, at) + 1}, perhaps `{line[:_SHOWN_AT_MOST]}` in '
            'Windows-1252: save the file as UTF-8')
