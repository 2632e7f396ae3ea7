# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One cause in an explanation of `swarm why`, and helpers for its text."""

from dataclasses import dataclass
from typing import Optional, Sequence

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.insight.picture import Picture, some, Wait
from robot_swarm_orch.site.node_names import node_label
from robot_swarm_orch.types import Report, Safety

CLEAR_AWAY = 'remove the obstacle; robots continue as soon as they detect that the lane is clear'


@dataclass(frozen=True)
class Cause:
    """
    One link of the chain.

    `who` is the robot (or order) that it is about and `text` is said behind its name; `link` is
    said behind `which` when another waits for it. `holder` is whom the chain goes on to.
    `remedy` is what a person must do, '' when nothing.
    """

    kind: str
    who: str
    text: str
    link: str = ''
    remedy: str = ''
    node: int = -1
    holder: str = ''


def is_stopped(report: Report) -> bool:
    """Return whether a robot is at a standstill."""
    return abs(report.speed_mps) < STILL_MPS


def gait(report: Report) -> str:
    """Return `is stopped` or `is driving`."""
    return 'is stopped' if is_stopped(report) else 'is driving'


def limiter_word(picture: Picture, report: Report) -> Optional[Safety]:
    """Return the limiter's word if it is about the reason that the report gives, else None."""
    safety = picture.safeties.get(report.robot)
    return safety if safety is not None and safety.reason == report.safety else None


def detail_of(picture: Picture, report: Report) -> str:
    """Return what the limiter says besides its reason, '' where that was not heard."""
    safety = limiter_word(picture, report)
    return '' if safety is None else safety.detail


def in_brackets(safety: Optional[Safety]) -> str:
    """Return what the limiter says besides its reason, to be said behind something."""
    return f' ({safety.detail})' if safety is not None and safety.detail else ''


def for_how_long(picture: Picture, report: Report) -> str:
    """Return for how long the limiter has given its reason, '' when that is not known."""
    if limiter_word(picture, report) is None or report.robot not in picture.safety_ages_s:
        return ''
    return f' for {max(0.0, picture.safety_ages_s[report.robot]):.1f} s'


def name_of(picture: Picture, node: int) -> str:
    """Return the name of a node, or of the place there."""
    return node_label(picture.site, node)


def names_of(picture: Picture, nodes: Sequence[int]) -> str:
    """Return the names of the first few nodes."""
    return some([name_of(picture, node) for node in nodes])


def place_of(picture: Picture, report: Report) -> str:
    """Return the place, or else the node, where a robot is."""
    return name_of(picture, report.held[0]) if report.held else ''


NO_WAIT = Wait('', -1, '')
