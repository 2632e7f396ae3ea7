# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Says where an order is in whose plan, and when it is expected to start and to end."""

from robot_swarm_orch.domain.order_estimates import OrderEstimate

_SECONDS_UP_TO_S, _MINUTES_UP_TO_S = 120.0, 7200.0


def with_outlook(text: str, estimate: OrderEstimate, now_s: float) -> str:
    """Return an explanation of an order, followed by its estimate; now_s: ROS time."""
    about = 'roughly ' * estimate.is_rough
    times = f'end in {about}{_duration(estimate.end_s - now_s)}'
    if estimate.start_s:
        times = f'start in {about}{_duration(estimate.start_s - now_s)} and to {times}'
    place = f'number {estimate.position} in the plan of {estimate.robot}, and is '
    return f'{text.rstrip(".")}. The order is {place * bool(estimate.position)}expected to {times}'


def _duration(time_s: float) -> str:
    if time_s < _SECONDS_UP_TO_S:
        return f'{max(0.0, time_s):.0f} s'
    return f'{time_s / 60.0:.0f} min' if time_s < _MINUTES_UP_TO_S else f'{time_s / 3600.0:.1f} h'
