# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Readable summaries of a command applied to an area, an aisle or several robots."""

from typing import List, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.site import Area, Site
from robot_swarm_orch.site.named_areas import BETWEEN, closed_parts, part_named, ways_in
from robot_swarm_orch.site.node_names import lane_name, node_name
from robot_swarm_orch.types import FleetView, Mode, Report
from robot_swarm_orch.util.wording import counted, joined

_ON_ROBOTS = {
    'pause': ('is pausing', 'are pausing'), 'resume': ('resumes', 'resume'),
    'drain': ('gets no new orders', 'get no new orders'),
    'undrain': ('gets orders again', 'get orders again'),
    'manual': ('is under manual control', 'are under manual control'),
    'automatic': ('is under automatic control again', 'are under automatic control again')}


def on_robots(verb: str, robots: Sequence[str], is_all: bool, paused: Sequence[str] = ()) -> str:
    """Return what became of robots; paused: what people had paused before."""
    whom = joined(robots) if not is_all or len(robots) == 1 else f'all {len(robots)} robots'
    still = [] if verb != 'resume' else [
        name for name in paused if (name != '*' if is_all else name == '*')]
    return '; '.join([f'{whom} {_ON_ROBOTS[verb][len(robots) != 1]}', *_still(still)])


def robots_in(part: Area, view: FleetView, reports: Mapping[str, Report]) -> Tuple[str, ...]:
    """Return the enrolled robots that hold nodes of a part, or were there last."""
    last = {one.robot: one.node for one in view.silent}
    return tuple(robot for robot in view.robots if not part.nodes.isdisjoint(
        reports[robot].held if robot in reports else (last.get(robot, -1),)))


def places_in(part: Area, site: Site) -> Tuple[str, ...]:
    """Return the names of the places in a part."""
    return tuple(sorted(place.name for place in site.places.values() if place.node in part.nodes))


def on_part(verb: str, part: Area, site: Optional[Site], view: FleetView,
            reports: Mapping[str, Report]) -> str:
    """
    Return what became of a part of the floor, and of the robots in it.

    view: as it was before. site: None if it is not known here, and so neither who is where.
    """
    if site is None:
        return (f'{part.name} is paused: robots inside stop, and no robot enters'
                if verb == 'pause' else f'{part.name} is resumed')
    is_between = BETWEEN in part.name and all(area.name != part.name for area in site.areas)
    name = f'{part.name}, both ends included,' if is_between else part.name
    robots, count = robots_in(part, view, reports), len(places_in(part, site))
    size = counted(count, 'place') if count else counted(len(part.nodes), 'node')
    if verb == 'pause':
        rest = f'{joined(robots)} {_ON_ROBOTS[verb][len(robots) > 1]} in it, and ' * bool(robots)
        return f'{name} is paused: {rest}no robot enters'
    if verb == 'resume':
        return '; '.join([f'{name} is resumed', *_still_paused(part, site, view, robots)])
    if verb == 'close':
        return '; '.join([f'{name} is closed: {size}', *_inside(robots, view, reports)])
    return '; '.join([f'{name} is open: {size}', *_still_shut(part, site, view)])


def _said(some: Sequence[str], one: str, more: str) -> List[str]:
    """Return in a list what is so with some names, nothing if there are none."""
    return [f'{joined(some)} {more if len(some) > 1 else one}'] if some else []


def _still_paused(part: Area, site: Site, view: FleetView, robots: Sequence[str]) -> List[str]:
    """Return which other pauses hold robots in a part."""
    def holds(name: str) -> bool:
        other = None if name in view.robots else part_named(name, site)
        return name in ('*', *robots) or other is not None and not other.nodes.isdisjoint(
            part.nodes)
    return _still([name for name in view.paused if name != part.name and holds(name)])


def _still(paused: Sequence[str]) -> List[str]:
    return _said(['the fleet' if name == '*' else name for name in paused], 'is still paused',
                 'are still paused')


def _inside(robots: Sequence[str], view: FleetView, reports: Mapping[str, Report]) -> List[str]:
    """Return who drives out of what was closed, and who stands there."""
    out = [robot for robot in robots if _drives(robot, view, reports.get(robot))]
    return [*_said(out, 'is driving out', 'are driving out'),
            *_said([robot for robot in robots if robot not in out], 'is stopped inside',
                   'are stopped inside')]


def _drives(robot: str, view: FleetView, report: Optional[Report]) -> bool:
    """Return whether a robot has somewhere to go, and nobody holds it back."""
    return (report is not None and report.mode == Mode.AUTOMATIC and not report.emergency_stop
            and {'*', robot}.isdisjoint(view.paused) and bool(report.order_id or report.goal >= 0))


def _still_shut(part: Area, site: Site, view: FleetView) -> List[str]:
    """Return what keeps robots from a part, or from places in it, once its ways are open."""
    shut = set(view.blocked_edges).difference(ways_in(site, part.nodes))
    closed = [one for one in closed_parts(site, shut) if one.nodes & part.nodes]
    around = [one for one in closed if not any(  # a part of an aisle goes without saying
        one.name.startswith(f'{other.name}_') and one.nodes <= other.nodes for other in closed)]
    shut.difference_update(*(ways_in(site, one.nodes) for one in around))
    inside = [node for node in view.blocked if node in part.nodes]
    streets = [edge for edge in sorted(shut) if not part.nodes.isdisjoint(edge)]
    return [*_said([one.name for one in around], 'is still closed', 'are still closed'),
            *_said([node_name(site, node) for node in inside]
                   + [lane_name(site, *edge) for edge in streets],
                   'is still blocked', 'are still blocked')]
