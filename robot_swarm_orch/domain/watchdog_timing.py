# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The timeout of `cmd_vel_watchdog`, which the edge node's stopping distance must allow for."""

from robot_swarm_orch.config import check

_LATE_S = 0.05  # allowed for its scheduling and delivery


def default_timeout_s(tick_s: float) -> float:
    """Return the timeout that tolerates one late command."""
    return 2.0 * tick_s


def check_timeout(timeout_s: float, watchdog_s: float) -> None:
    """Raise ConfigError if the base would stop later than the edge node assumes."""
    needed_s = round(timeout_s + _LATE_S, 3)
    check(watchdog_s >= needed_s, f'cmd_vel_watchdog stops the base after {timeout_s:g} s: set '
          f'watchdog_s to at least {needed_s:g}')
