# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lets an allocation count the waits that the traffic schedule expects for idle robots."""

from math import inf
from typing import Callable, List, Sequence, Tuple

import numpy as np
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.availability import Availability

Pairs = List[Tuple[int, int, str]]
"""The row of a robot, and the column and id of its next order."""

_SEARCHES = 6  # in one allocation


def with_waits(view: Availability, idle: Sequence[Candidate], costs_s: np.ndarray,
               solve: Callable[[np.ndarray], Pairs], has_time: Callable[[], bool]) -> Pairs:
    """
    Return the pairs that `solve` finds for some costs plus the waits; idle robots come first.

    Each wait takes a search, so it is found only once its pair has been chosen.
    """
    pairs, waits = solve(costs_s), view.waits
    if waits is None or not waits.are_known:
        return pairs
    known_s, left = np.full(costs_s.shape, inf), _SEARCHES
    while left and has_time() and (new := [
            pair for pair in pairs if pair[0] < len(idle) and known_s[pair[:2]] == inf][:left]):
        left -= len(new)
        for row, column, order_id in new:
            known_s[row, column] = waits.delay(idle[row].name, view.state.live[order_id]).wait_s
        if known_s[known_s < inf].any():
            pairs = solve(costs_s + _assumed_waits_s(known_s, len(idle), is_final=not left))
    return pairs


def _assumed_waits_s(known_s: np.ndarray, idle: int, is_final: bool) -> np.ndarray:
    """
    Return the wait of each pair, given some; the others are inf in `known_s`.

    An order is assumed to hold up every idle robot at least as much as the best one so far.
    Once no search is left, the same goes for a robot's other orders. Otherwise a pair would win
    just because its wait is unknown.
    """
    of_orders_s, of_robots_s = (np.nan_to_num(known_s.min(axis=axis, keepdims=True), posinf=0.0)
                                for axis in (0, 1))
    waits_s = np.where(known_s < inf, known_s, np.maximum(of_orders_s, is_final * of_robots_s))
    waits_s[idle:] = 0.0
    return waits_s
