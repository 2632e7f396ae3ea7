# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares two versions of a site, for the event log and as text for operators."""

from dataclasses import dataclass
from operator import attrgetter
from typing import Callable, FrozenSet, Iterable, List, Mapping, Tuple

import numpy as np
from robot_swarm_orch.site.format import some
from robot_swarm_orch.site.model import Site
from robot_swarm_orch.site.versions import changed_places, Drawing, shared_ways, site_of

Way = Tuple[int, int]
"""(from, to)."""


@dataclass(frozen=True)
class Changes:
    """
    The two versions, and what one has that the other has not.

    gone, added: nodes. closed, opened: ways that may be driven. places: names of the former
    version's places that go, come to lie elsewhere, or become of another kind. reshaped: ways that
    stay, on which robots get another body yaw or may no longer carry loads.
    """

    old: Site
    new: Site
    gone: FrozenSet[int]
    added: FrozenSet[int]
    closed: FrozenSet[Way]
    opened: FrozenSet[Way]
    places: Tuple[str, ...]
    reshaped: FrozenSet[Way] = frozenset()

    @property
    def closing(self) -> Tuple[Way, ...]:
        """Return the ways that robots must leave, but for those out of nodes that go."""
        return tuple(sorted(way for way in self.closed | self.reshaped if way[0] not in self.gone))


def changes_between(now: Drawing, coming: Drawing) -> Changes:
    """Return what `coming` changes, which `versions.next_drawing` made of `now`."""
    old, new = site_of(now, now), site_of(coming, now)
    old_ways, new_ways = _ways(old), _ways(new)
    reshaped = (old_ways & new_ways) - shared_ways(now, coming)
    return Changes(
        old, new, frozenset(old.points).difference(new.points),
        frozenset(new.points).difference(old.points), old_ways - new_ways, new_ways - old_ways,
        changed_places(now, coming), reshaped)


def _ways(site: Site) -> FrozenSet[Way]:
    return frozenset((a, b) for a in site.points for b in site.successors[a])


def in_words(changes: Changes) -> List[str]:
    """Return what changes, a line each; none if robots drive and orders go as before."""
    return [*_of_nodes(changes), *_of_streets(changes), *_of_places(changes), *_of_rest(changes)]


def _line(what: str, things: Iterable[str]) -> List[str]:
    things = list(things)
    return [f'{what}: {some(things)}'] if things else []


def _of_nodes(changes: Changes) -> List[str]:
    old, new = changes.old, changes.new
    was = {old.node_names[node]: node for node in changes.gone}
    moved = {new.node_names[node]: node for node in changes.added
             if new.node_names[node] in was}

    def way_m(name: str) -> float:
        return float(np.hypot(*(new.xy[moved[name]] - old.xy[was[name]])))
    return [*_line('moved nodes', (f'{name} by {way_m(name):.2f} m'
                                   for name in sorted(moved) if way_m(name) > 0.0)),
            *_line('nodes that robots must leave while their rules change',
                   (name for name in sorted(moved) if way_m(name) == 0.0)),
            *_line('removed nodes', sorted(was.keys() - moved.keys())),
            *_line('new nodes', sorted(new.node_names[node] for node in changes.added
                                       if new.node_names[node] not in moved))]


def _of_streets(changes: Changes) -> List[str]:
    """Tell of streets by the names of their ends, so that those of a node that moves stay."""
    def named(site: Site, ways: Iterable[Way]) -> FrozenSet[Tuple[str, str]]:
        return frozenset((site.node_names[a], site.node_names[b]) for a, b in ways)
    closed, opened = named(changes.old, changes.closed), named(changes.new, changes.opened)
    old, new = named(changes.old, _ways(changes.old)), named(changes.new, _ways(changes.new))

    def streets(ways: Iterable[Tuple[str, str]], others: FrozenSet[Tuple[str, str]]) -> List[str]:
        """Return streets of which the other version has neither direction."""
        return sorted({' - '.join(sorted(way)) for way in ways
                       if way not in others and way[::-1] not in others})
    turned = sorted({' - '.join(sorted(way)) for way in closed ^ opened
                     if way not in old & new and (way[::-1] in old and way in new
                                                  or way[::-1] in new and way in old)})
    return [*_line('removed lanes', streets(closed, new)),
            *_line('new lanes', streets(opened, old)),
            *_line('lanes with a changed direction', turned)]


def _of_places(changes: Changes) -> List[str]:
    old, new = changes.old.places, changes.new.places

    def told(name: str) -> str:
        before, after = old[name], new[name]
        if before.kind != after.kind:
            return f'{name} becomes a {after.kind.name.lower()} place'
        if before.node == after.node:
            return (f'{name} gets another height' if before.height_m != after.height_m else
                    f'{name} gets another side' if before.side != after.side else
                    f'{name} (robots face another way)' if before.side else
                    f'{name} with its deep lane')
        return f'{name} to {changes.new.node_names[after.node]}'
    return [*_line('removed places', (name for name in changes.places if name not in new)),
            *_line('changed places', (told(name) for name in changes.places if name in new)),
            *_line('new places', (f'{name} ({new[name].kind.name.lower()})'
                                  for name in sorted(new.keys() - old.keys())))]


def _of_rest(changes: Changes) -> List[str]:
    """Tell of what has to do neither with streets nor with places."""
    old, new = changes.old, changes.new
    lines = [f'{words} changes from {was:g} to {now:g} m' for words, was, now in (
        ('the footprint radius', old.footprint_radius_m,
         new.footprint_radius_m),
        ('the allowed pose error', old.pose_error_m, new.pose_error_m))
        if was != now]

    def changed(words: str, describe: Callable[[Site], Mapping[str, object]]) -> List[str]:
        before, after = describe(old), describe(new)
        return _line(words, sorted(name for name in before.keys() | after.keys()
                                   if before.get(name) != after.get(name)))
    lines += changed('changed areas', lambda site: {
        area.name: (area.robots_max, area.only, {
            site.node_names[node] for node in area.nodes if site.is_point(node)})
        for area in site.areas})
    lines += changed('changed doors', lambda site: {
        device.name: (device.excludes, {site.node_names[node] for node in device.nodes},
                      [(level, site.node_names[node]) for level, node in device.levels])
        for device in site.devices})
    lines += _line('changed conveyors and dispensers', sorted(
        one.name for one in frozenset(old.handovers) ^ frozenset(new.handovers)))
    for words, part in (('escape routes', 'escape'), ('refuges', 'named_refuges')):
        was_in, is_in = ({site.node_names[node] for node in getattr(site, part)}
                         for site in (old, new))
        lines += _line(f'removed from {words}', sorted(was_in - is_in))
        lines += _line(f'added to {words}', sorted(is_in - was_in))
    for words, part in (('fire panels', 'panels'), ('areas of fire panels', 'panel_areas'),
                        ('place groups', 'place_groups'), ('docks', 'docks'),
                        ('assigned places', 'assigned'), ('buttons', 'buttons')):
        lines += changed(f'changed {words}', attrgetter(part))

    def speeds(site: Site) -> dict:
        return {(site.node_names[a], site.node_names[b]): speed_mps
                for (a, b), speed_mps in site.speeds.items()}
    slower, faster = speeds(old), speeds(new)
    lines += _line('lanes with a changed speed limit', sorted(
        {' - '.join(sorted(way)) for way in slower.keys() | faster.keys()
         if slower.get(way) != faster.get(way)}))
    lines += changed('changed free zones', lambda site: {
        zone.name: (zone.polygon, zone.speed_mps, set(zone.points.values()))
        for zone in site.free_zones})
    if old.robot_kinds != new.robot_kinds:
        lines.append('the robot types change')
    if ({kind: rules.content for kind, rules in old.driving.items()}
            != {kind: rules.content for kind, rules in new.driving.items()}):
        lines.append('headings, lane orientations, no-turn nodes or empty-only lanes change')
    if old.load_kinds != new.load_kinds:
        lines.append('the load types change')
    if old.passing != new.passing:
        lines.append('the rules for passing obstacles change')
    if old.digging != new.digging:
        lines.append(f'digging is {"now" if new.digging else "no longer"} allowed')
    if old.building != new.building:
        lines.append("the building's maps or keep-out areas change")
    lines += changed('lanes with a changed free width', lambda site: {
        f'{site.node_names[a]} - {site.node_names[b]}': sides
        for (a, b), sides in site.free_m.items()
        if site.node_names[a] < site.node_names[b] and old.joins(a, b) and new.joins(a, b)})
    lines += changed('changed narrow lanes', lambda site: {
        f'{site.node_names[a]} - {site.node_names[b]}': width_m
        for (a, b), width_m in site.narrow.items()
        if site.node_names[a] < site.node_names[b] and site.joins(a, b)})
    lines += changed('changed narrow places', lambda site: {
        name: site.wall_gaps.get(place.node) for name, place in site.places.items()})
    if (old.racks.shape, old.racks.tolist()) != (new.racks.shape, new.racks.tolist()):
        lines.append('the racks change (simulated lidars detect them)')
    return lines
