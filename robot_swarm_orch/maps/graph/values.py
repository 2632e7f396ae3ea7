# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads numbers and flags of other tools' files, and says where one is malformed."""

from math import inf, isfinite, nan

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.text_files import as_number

_SPEED_MIN_MPS, _SPEED_MAX_MPS = 0.05, 100.0  # of a site file
_FLAGS = {'true': True, '1': True, 'false': False, '0': False}


def finite(where: str, value: Json) -> float:
    """Return a finite number; raises SiteError."""
    try:
        number = as_number(value)
    except (TypeError, ValueError):
        number = nan
    if not isfinite(number):
        raise SiteError(f'{where} is {"missing" if value is None else repr(value)[:60]}: it must '
                        'be a number, with a decimal point')
    return number


def flag(where: str, value: Json) -> bool:
    """Return a truth value, however it is spelled; raises SiteError."""
    word = str(value).strip().lower()
    if word not in _FLAGS:
        raise SiteError(f'{where} is {repr(value)[:60]}: it must be true or false')
    return _FLAGS[word]


def speed_limit(where: str, speed_mps: float) -> float:
    """Return a limit as a site has it, inf for 0, which means none; raises SiteError."""
    if speed_mps and speed_mps < _SPEED_MIN_MPS:
        raise SiteError(f'{where} is {speed_mps:g} m/s: it must be at least {_SPEED_MIN_MPS} m/s')
    return round(speed_mps, 4) if 0.0 < speed_mps < _SPEED_MAX_MPS else inf
