# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Fills in the remedies of the table of reasons."""

from typing import NamedTuple

from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.insight.picture import Picture


class _Commands(NamedTuple):
    """What turns `{swarm:why r1}` in a remedy into a command line."""

    picture: Picture

    def __format__(self, words: str) -> str:
        return self.picture.command(*words.split())


def remedy_for(picture: Picture, reason: Reason, **context: str) -> str:
    """Return the engineer's remedy of a reason, with command lines for this fleet."""
    return reason.remedy(swarm=_Commands(picture), **context)
