# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Adds a backup and a restore to a generated scenario."""

from random import Random
from typing import List

from robot_swarm_orch.util.documents import Document

RESTORE = 'restore'

_OUTAGE_S = (3.0, 5.0)  # longer than the robots keep to a silent cluster
_PRELUDE_S = 40         # for the first orders, the restore and the enrolment


def restore_events(rng: Random, kind: str, latest_s: float) -> List[Document]:
    """Return a backup, and a fault of the given kind that restores it."""
    backup_s = rng.uniform(2.0, 0.6 * latest_s)
    return [{'at_s': round(backup_s, 1), 'inject': 'back_up'},
            {'at_s': round(rng.uniform(backup_s + 1.0, latest_s), 1), 'inject': kind,
             'for_s': round(rng.uniform(*_OUTAGE_S), 1)}]


def with_restore_first(scenario: Document) -> Document:
    """
    Return a scenario that begins with a restore; its own orders and events follow later.

    The restore hits copies of the orders that name a robot and no load, which may end in any way.
    """
    rng = Random(f'restore {scenario["seed"]}')
    events = restore_events(rng, 'restore_backup', latest_s=20.0)
    backup_s = events[0]['at_s']
    first = [{**order, 'order_id': f'first_{order["order_id"]}',
              'at_s': rng.choice((0.0, round(backup_s + 0.5, 1)))}  # the backup lacks the later
             for order in scenario['orders'] if 'robot' in order and 'load_id' not in order]

    def later(items: List[Document]) -> List[Document]:
        return [{**one, 'at_s': round(one.get('at_s', 0.0) + _PRELUDE_S, 1)} for one in items]
    return {**scenario, 'duration_s': scenario['duration_s'] + _PRELUDE_S,
            'orders': first + later(scenario['orders']),
            'events': events + later(scenario['events']),
            'expect': [{'order': order['order_id'], 'state': 'any'} for order in first]}
