# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Builds the commands that `swarm why` suggests to unblock, release or activate a robot."""

from typing import Any, Dict

from robot_swarm_orch.domain.alarm_text import area_in, areas_of
from robot_swarm_orch.domain.order_reasons import BY_ALARM
from robot_swarm_orch.domain.reasons import Reason
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.site.escape_routes import alarm_nodes
from robot_swarm_orch.site.named_areas import closed_parts
from robot_swarm_orch.site.node_names import lane_name, node_name


def closed_part(picture: Picture, node: int) -> str:
    """Return the area or aisle with a node that people have closed, '' if there is none."""
    if picture.site is None or picture.view is None:
        return ''
    return next((part.name for part in closed_parts(picture.site, picture.view.blocked_edges)
                 if node in part.nodes), '')


def unblocking(picture: Picture, node: int) -> str:
    """Return what opens a node again, or the aisle or streets to it if only they are shut."""
    view, part = picture.view, closed_part(picture, node)
    if part and view is not None and node not in view.blocked:
        return picture.command('open', part)
    streets = () if view is None or node in view.blocked else [
        lane_name(picture.site, a, b) for a, b in view.blocked_edges if b == node]
    return picture.command('unblock', *(streets or [node_name(picture.site, node)]))


def alarm_at(picture: Picture, *nodes: int) -> Dict[str, Any]:
    """Return the `alarm` that covers the site or one of some nodes, and the `command` to end."""
    view, site = picture.view, picture.site
    if view is None or not view.alarm:
        return {}
    if not areas_of(view.alarms):
        return {'alarm': view.alarm, 'command': picture.command('alarm', 'end')}
    return next(({'alarm': f'{text}, raised by {source}',
                  'command': picture.command('alarm', 'end', '--area', area_in(text))}
                 for text, source in view.alarms if site is not None
                 and not alarm_nodes(site, frozenset([area_in(text)])).isdisjoint(nodes)), {})


def ending_alarm(picture: Picture, reason: Reason) -> str:
    """Return what ends the alarm that an order's reason names, '' if it names none."""
    alarm = reason.part(*BY_ALARM)
    return picture.command('alarm', 'end', '--area', alarm.args['area']) if alarm else ''


def resuming(picture: Picture, robot: str) -> str:
    """Return what ends the pause of a robot: its own, the fleet's, or an area's."""
    paused = () if picture.view is None else picture.view.paused
    areas = [name for name in paused if name != '*' and not picture.is_known(name)]
    whom = (('--robot', robot) if robot in paused else
            ('--area', areas[0]) if areas and '*' not in paused else ())
    return picture.command('resume', *whom)


def activating(picture: Picture, robot: str) -> str:
    """Return what activates the program that drives a robot, by its name if it has its own."""
    node = next((name for name in picture.processes if name.startswith(f'/{robot}/')), 'NODE')
    where = ' on the robot' if picture.link(robot) else ''
    return f'`ros2 lifecycle set {node} activate`{where}'
