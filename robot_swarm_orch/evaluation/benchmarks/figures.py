# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Statistics of measured values, and limits on them."""

from math import ceil
from statistics import median
from typing import Dict, List, Sequence, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.documents import Json

QUANTILES = (('p50', 0.5), ('p90', 0.9), ('p99', 0.99), ('max', 1.0))
_BINS_MAX = 16
_STEPS_S = (0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0)


def quantile(values: Sequence[float], fraction: float) -> float:
    """Return the smallest value that a `fraction` of all values do not exceed (nearest rank)."""
    if not values:
        raise ConfigError('nothing was measured: a quantile needs at least one value')
    ordered = sorted(values)
    return ordered[max(1, ceil(fraction * len(ordered) - 1e-9)) - 1]


def summary(values: Sequence[float], quantiles: Sequence[Tuple[str, float]] = QUANTILES
            ) -> Dict[str, float]:
    """Return some quantiles, by default p50, p90, p99 and max, and the count of times [s]."""
    return {**{name: quantile(values, fraction) for name, fraction in quantiles},
            'count': len(values)}


def ratios(ours: Dict[str, float], theirs: Dict[str, float]) -> Dict[str, float]:
    """Return ours over theirs for each quantile of two summaries."""
    return {name: ours[name] / theirs[name] for name, _ in QUANTILES}


def bins(*samples: Sequence[float]) -> List[float]:
    """Return the edges [s] of common bins for some samples, of a round width, at most 16 bins."""
    low, high = min(map(min, samples)), max(map(max, samples))
    step = next((step for step in _STEPS_S if high - low <= step * (_BINS_MAX - 2)),
                _STEPS_S[-1])
    first = int(low / step)
    count = int(high / step) - first + 1
    return [round((first + number) * step, 9) for number in range(count + 1)]


def counts(values: Sequence[float], edges: Sequence[float]) -> List[int]:
    """Return how many values lie in each bin, its lower edge included."""
    result = [0] * (len(edges) - 1)
    for value in values:
        number = sum(value >= edge for edge in edges) - 1
        result[min(max(number, 0), len(result) - 1)] += 1
    return result


def middle(values: Sequence[Json]) -> Json:
    """Return the median of numbers, of dicts key by key, and what is the same in all others."""
    first = values[0]
    if isinstance(first, dict):
        return {name: middle([value[name] for value in values]) for name in first}
    if isinstance(first, (int, float)) and not isinstance(first, bool):
        return median(values)
    return first if all(value == first for value in values) else None


def above(what: str, value: float, limit: float = 0, unit: str = '') -> List[str]:
    """Return a line for a report's `broken` if a value exceeds its limit, else none."""
    return [f'{what}: {value:.4g}{unit}, limit {limit:g}{unit}'] if value > limit else []


def below(what: str, value: float, least: float, unit: str = '') -> List[str]:
    """Return a line for a report's `broken` if a value is too small, else none."""
    text = f'{what}: {value:.4g}{unit}, must be at least {least:g}{unit}'
    return [text] if value < least else []


def medians(runs: Sequence[Sequence[float]], *names: str) -> Dict[str, float]:
    """Return the median of each column of some runs, by its name."""
    return dict(zip(names, map(median, zip(*runs))))
