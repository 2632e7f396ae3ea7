# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What Nav2's controller server and velocity smoother require of an edge node; without ROS."""

from typing import Container, Dict, Iterable, Mapping

from robot_swarm_orch.config import check

PLUGIN_IDS = ('controller_id', 'goal_checker_id', 'progress_checker_id', 'path_handler_id')
"""Fields of a FollowPath goal; the edge node has a parameter `nav2_<field>` for each."""

# MPPI scales its yaw rate limit with the speed limit: below this share it would hardly turn.
_LIMIT_SHARE_MIN = 0.3
# Of FollowPath. An unknown goal checker, progress checker or path handler gives UNKNOWN.
_UNKNOWN, _INVALID_CONTROLLER = 100, 101


def goal_ids(values: Mapping[str, str], fields: Container[str]) -> Dict[str, str]:
    """Return the plugin ids that are set; ConfigError for one that the goal has no field for."""
    ids = {name: value for name, value in values.items() if value}
    for name in ids:
        check(name in fields, f'nav2_{name} is set, but FollowPath of this Nav2 release has no '
              f'{name}: leave the parameter empty')
    return ids


def published_limit_mps(limit_mps: float, speed_mps: float) -> float:
    """Return the value for `speed_limit`; the edge node enforces the real limit itself."""
    return max(limit_mps, _LIMIT_SHARE_MIN * speed_mps)


def abort_message(error_code: int) -> str:
    """Return the warning for an aborted goal; error_code: 0 if this Nav2 release has none."""
    text = f'Nav2 aborted the path, with error code {error_code} of FollowPath; it is sent again'
    if error_code in (0, _UNKNOWN, _INVALID_CONTROLLER):
        text += ('. If the controller server has several plugins of one kind, name the one to use '
                 f'in {", ".join(f"nav2_{name}" for name in PLUGIN_IDS)}')
    return text


def smoother_warning(topic: str, subscribers: Iterable[str]) -> str:
    """Return a warning if a velocity smoother is among the nodes that take `cmd_vel`, else ''."""
    return next((f'{name} subscribes to {topic}: a velocity smoother repeats the last command '
                 'for its velocity_timeout (1 s by default), which defeats the watchdog of the '
                 'base. Connect cmd_vel to the base directly'
                 for name in subscribers if 'velocity_smoother' in name), '')
