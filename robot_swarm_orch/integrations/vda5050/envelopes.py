# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Finds the body of a vehicle among the 2D envelopes of its factsheet.

`envelopes2d` may list safety fields beside the mechanical outlines, and only free text tells them
apart. An envelope counts as body unless it is clearly labeled as a field, and the body is never
smaller than the factsheet's length and width.
"""

from fnmatch import fnmatchcase
import re
from typing import NamedTuple, Sequence, Tuple

Outline = Tuple[Tuple[float, float], ...]

# These match the result of `_words`.
_BODY = re.compile(
    r'mechani|body|contour|kontur|footprint|outline|chassis|bumper|margin|\b(?:fork|hull)').search
_FIELD = re.compile(
    r'(?:safety|protect\w*?|warn\w*?|scanner|laser|lidar) ?(?:field|zone|area)'
    r'|(?:schutz|warn|sicherheits) ?feld').search
_FIELD_HINT = re.compile(r'\b(?:safety|protective|warning|fields?)\b').search
_LOAD = re.compile(r'load|laden|\b(?:pallet|empty|trailer)').search
_CONNECTIVE = re.compile(r'\b(?:with\w*|incl\w*|excl\w*|no|not|inside|of|for|ohne|mit)\b').search


class Envelope(NamedTuple):
    """One entry of `envelopes2d`, in the vehicle's frame [m]."""

    name: str
    description: str
    corners: Outline


def is_safety_field(envelope: Envelope, patterns: Sequence[str] = ()) -> bool:
    """Return whether an envelope matches one of `patterns` or, without any, has such a label."""
    if patterns:
        return any(envelope.name == one or fnmatchcase(envelope.name, one) for one in patterns)
    name, description = _words(envelope.name), _words(envelope.description)
    if _BODY(name):
        return False
    if _calls_field(name):
        return True
    if _BODY(description):
        return False
    return _calls_field(description) or bool(_FIELD_HINT(name)) and not (
        _LOAD(name) or _CONNECTIVE(name))


def _calls_field(label: str) -> bool:
    """Return whether a field is the subject of a label, unlike in "load without safety field"."""
    found = _FIELD(label)
    return found is not None and not _CONNECTIVE(label[:found.start()])


def _words(label: str) -> str:
    """Return the lowercase words of `safetyField_2` or `Safety field 2`, separated by spaces."""
    return ' '.join(re.findall(r'[A-Z]+(?![a-z])|[A-Z]?[a-z]+', label[:200])).lower()


def body_of(envelopes: Sequence[Envelope], length_m: float, width_m: float,
            patterns: Sequence[str] = ()) -> Tuple[Envelope, ...]:
    """Return the envelopes whose convex hull holds the body; a size of 0 is unknown."""
    envelopes = [one for one in envelopes if one.corners]
    body = [one for one in envelopes if not is_safety_field(one, patterns)]
    if not body and not (length_m and width_m):
        body = envelopes  # nothing else tells how large the vehicle is
    missing = _missing(tuple(corner for one in body for corner in one.corners), length_m, width_m)
    return (*body, Envelope('', '', missing)) if missing else tuple(body)


def _missing(corners: Outline, length_m: float, width_m: float) -> Outline:
    """Return the points to which a vehicle of this size may extend beyond `corners`."""
    if not corners:
        x_m, y_m = 0.5 * length_m, 0.5 * width_m
        return ((x_m, y_m), (x_m, -y_m), (-x_m, -y_m), (-x_m, y_m)) if x_m or y_m else ()
    xs, ys = zip(*corners)
    mid_x_m, mid_y_m = 0.5 * (min(xs) + max(xs)), 0.5 * (min(ys) + max(ys))
    return (*((x_m, mid_y_m) for x_m in _ends(xs, length_m)),
            *((mid_x_m, y_m) for y_m in _ends(ys, width_m)))


def _ends(values: Sequence[float], size_m: float) -> Tuple[float, ...]:
    """Return both ends to which an interval may have to be extended to reach a size."""
    low, high = min(values), max(values)
    return (high - size_m, low + size_m) if size_m > high - low else ()
