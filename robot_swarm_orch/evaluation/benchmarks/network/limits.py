# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The limits on the laboratory's figures."""

from typing import Iterator, Optional, Tuple

from robot_swarm_orch.util.documents import Document

Check = Tuple[str, Optional[float], str, bool]
"""A figure's name, its value (None: it never happened), its limit in words, and if that is met."""

_UNDISTURBED = {'elections': 0, 'lease_stops': 0}
_REJOINED = {'works_after_s': 15, 'stops_lost': 0, **_UNDISTURBED}
AT_MOST: Document = {
    'traffic': {'worst_kB_per_s': 40, 'worst_packets_per_s': 80},
    'leader': {'lease_stops': 0},
    'outage': {'works_after_s': 10, 'elections': 0},
    'unreachable': _UNDISTURBED,
    'late': _REJOINED, 'address': _REJOINED, 'interface': _REJOINED,
    'upgrade': {'lease_stops': 0, 'stops_lost': 0},
    'audit': {'orders_lost': 0, 'orders_not_once': 0, 'nodes_held_twice': 0},
    'growth': dict.fromkeys(('mean_bytes', 'mean_packets', 'worst_bytes', 'worst_packets'), 1.3)}
AT_LEAST: Document = {'against_clean': {'orders': 0.95}}


def checks(result: Document) -> Iterator[Check]:
    """Yield each figure of one fleet that has a limit."""
    for part, figures in result.items():
        for limits, words, sign in ((AT_MOST, 'at most', 1), (AT_LEAST, 'at least', -1)):
            for key, limit in limits.get(part, {}).items():
                value = figures[key]
                yield (f'{part}.{key}', value, f'{words} {limit:g}',
                       value is not None and sign * value <= sign * limit)
