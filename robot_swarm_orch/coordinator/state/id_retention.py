# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
How long the ids of ended orders are retained, and when a submission is too old.

An id that is forgotten is a new order's: handed in again, the same pallet would be moved twice.
Clients that say when an order was made are safe from that. Orders are forgotten in the order in
which they ended, so whatever was forgotten had ended before the oldest that is known, and had been
made before that. An unknown order that is younger is new for certain; an older one is refused.

The log's time runs while the fleet is led, the clients' always. So what ended so many seconds of
log time ago did so at least as long ago for them.

A restore forgets all that was accepted after the backup (`lost_period.py`), so the same holds for
an order that is older than the restore. It has no lower bound, since an order may be sent long
after it was made. Its age is compared, not its date, so no later correction of a clock matters.
"""

from typing import List

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.domain.error_codes import coded, Refusal
from robot_swarm_orch.domain.orders import Order
from robot_swarm_orch.domain.work_history import describe
from robot_swarm_orch.util.clock_skew import CLOCKS_DIFFER_S, SIMULATED_S

_PERIOD_MS = 60_000
# Replicas forget so many in one entry, since nothing else is applied meanwhile; more come soon.
_AT_ONCE, _SOON_MS = 2000, 1000


class IdRetention:
    """What a leader lets the fleet state forget."""

    def __init__(self, config: CoordinatorConfig, state: FleetState):
        """Keep to a CoordinatorConfig; `state` is the FleetState."""
        self._config, self._state = config, state
        self._due_ms = state.time_ms

    def forget(self, now_ms: int) -> List[events.OrdersForgotten]:
        """Return the event that lets old orders be forgotten, if it is time; now_ms: log time."""
        ended = self._state.ended
        if now_ms < self._due_ms or not ended:
            return []
        # The newest stays however old it is: it tells until when orders may have been forgotten.
        before_ms = min(now_ms - int(1000.0 * self._config.order_memory_s),
                        ended.newest_ms or 0)
        keep, oldest_ms = self._config.orders_remembered, ended.oldest_ms or 0
        if len(ended) <= keep and oldest_ms >= before_ms:
            self._due_ms = now_ms + _PERIOD_MS
            return []
        self._due_ms = now_ms + _SOON_MS
        next_ms = ended.time_of(_AT_ONCE)
        if next_ms is not None:
            before_ms = min(before_ms, max(next_ms, oldest_ms + 1))
        return [events.OrdersForgotten(before_ms, max(keep, len(ended) - _AT_ONCE))]

    def why_too_old(self, order: Order, now_ms: int, now_s: float) -> str:
        """
        Return why an order (types.Order) that is not known may have been carried out, '' if not.

        now_ms: log time. now_s: ROS time [s].
        """
        return self._why_lost(order, now_ms, now_s) or self._why_forgotten(order, now_ms, now_s)

    def _why_lost(self, order: Order, now_ms: int, now_s: float) -> str:
        period = self._state.lost_period
        if period is None:
            return ''
        age_s = now_s - order.created_s
        if steps := period.work.get(order.order_id):
            (robot, _), step = next(reversed(steps.items()))
            cause = f'{robot} {describe(*step)} of this order before that'
        elif not order.created_s or age_s > SIMULATED_S:
            return ''
        elif 1000.0 * age_s >= now_ms - period.restored_ms:
            cause = 'this order was created before that'
        elif now_s + CLOCKS_DIFFER_S < min(period.backup_s, order.created_s):
            cause = "the leader's clock is behind that backup and this order"
        else:
            return ''
        return coded(Refusal.TOO_OLD, (
            f'the fleet was restored from a backup, and {cause}: it may have been executed. '
            'Check, and submit what is left with a new id and creation time'))

    def _why_forgotten(self, order: Order, now_ms: int, now_s: float) -> str:
        state = self._state
        ended = state.done + state.failed + state.cancelled
        if not order.created_s or ended == len(state.ended) or not state.ended:
            return ''
        age_s, known_s = now_s - order.created_s, (now_ms - (state.ended.oldest_ms or 0)) / 1000.0
        if age_s < known_s or age_s > SIMULATED_S:  # the latter: a clock that was never set
            return ''
        return coded(Refusal.TOO_OLD, (
            f'too old: it was created {_ago(age_s)} ago, and orders are remembered for '
            f'{_ago(known_s)} '
            'after they end, so it may have been executed. Check, and submit it as a new order '
            'if it was not'))


def _ago(seconds: float) -> str:
    """Return a long time in words."""
    return f'{seconds / 86_400.0:.1f} days' if seconds >= 86_400.0 else f'{seconds / 3600.0:.1f} h'
