# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Combines the expected delays on lanes [s]."""

from typing import Dict, Mapping, Tuple

from robot_swarm_orch.site import Site

Lane = Tuple[int, int]


def directed(delays: Mapping[Lane, float], site: Site) -> Dict[Lane, float]:
    """Return delays for the directions that a site has; they may be of another version of it."""
    return {lane: delay_s for (a, b), delay_s in delays.items() for lane in ((a, b), (b, a))
            if site.is_edge(*lane)}


def longest(first: Mapping[Lane, float], second: Mapping[Lane, float]) -> Dict[Lane, float]:
    """Return the longer delay of each lane, since a robot may have reported a tracked vehicle."""
    return {**first, **{lane: max(delay_s, first.get(lane, 0.0))
                        for lane, delay_s in second.items()}}
