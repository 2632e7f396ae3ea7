# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the readers of JSON formats share."""

from collections import Counter
import json

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import as_name
from robot_swarm_orch.util.text_files import as_number, read_text
from robot_swarm_orch.util.yaml_files import DEPTH_MAX, VALUES_MAX


def read_json(path) -> dict:
    """Return the JSON object in a file; raises SiteError with line and column."""
    text = read_text(path, 'map')
    need(text.strip() != '', f'{path}: this file is empty')
    need(sum(map(text.count, ',[{')) <= VALUES_MAX,
         f'{path}: this file has more than {VALUES_MAX:,} values: export a smaller part')
    with explained(f'{path}: invalid JSON', ValueError, RecursionError, kind=SiteError):
        told = json.loads(text, object_pairs_hook=_object)
    need(isinstance(told, dict), f'{path}: it must contain a JSON object, {{...}}')
    _check_depth(path, told)
    return told


def _check_depth(path, told: dict) -> None:
    """Raise SiteError for nesting so deep that walking or printing it would fail."""
    level = [told]
    for _ in range(DEPTH_MAX):
        level = [item for one in level for item in (one.values() if isinstance(one, dict) else one)
                 if isinstance(item, (dict, list))]
    need(not level, f'{path}: this JSON is nested more than {DEPTH_MAX} levels deep')


def _object(pairs):
    """Return a JSON object; ValueError for a name that stands twice, as one would be lost."""
    result = dict(pairs)
    if len(result) < len(pairs):
        counts = Counter(name for name, _ in pairs)
        twice = next(name for name, count in counts.items() if count > 1)
        raise ValueError(f'{twice!r} appears twice in one object')
    return result


def normal(name) -> str:
    """Return a name, or a number that stands for one, in the form in which names are compared."""
    if isinstance(name, float) and name.is_integer():  # spreadsheets make 7.0 of 7
        name = int(name)
    return str(as_name(name))


def name_in(where, item, key) -> str:
    """Return the name under a key; raises SiteError."""
    name = item.get(key)
    need(isinstance(name, (str, int, float)) and not isinstance(name, bool) and name != '',
         f'{where}: {key} is missing')
    return normal(name)


def point_of(where, x, y):
    """Return a finite point; raises SiteError."""
    try:
        point = as_number(x), as_number(y)
    except (TypeError, ValueError) as error:
        raise SiteError(f'{where}: ({x!r}, {y!r}) is not a point: it needs two numbers, with '
                        'decimal points') from error
    need(all(abs(value) < 1e7 for value in point), f'{where}: {point} is not a valid point in '
         'meters')
    return point
