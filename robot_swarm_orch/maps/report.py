# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm map check` says of a site that may be driven: facts, and hints for traffic."""

from collections import Counter
from functools import partial
from itertools import takewhile
from typing import List, NamedTuple, Tuple

from robot_swarm_orch.maps import vehicle_report
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.routing.single_lanes import SingleLanes
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.passing import passing_width_m
from robot_swarm_orch.util.wording import counted


class Progress(NamedTuple):
    """The progress guarantee for a fleet in words; `advice` is about the named `nodes`."""

    robots: int
    holds: bool
    text: str
    advice: Tuple[str, ...]
    nodes: Tuple[str, ...]


def progress(site: Site, robots: int) -> Progress:
    """Return whether the progress guarantee holds for so many robots, and else what to add."""
    verdict = check_progress(site, robots)
    text = (f'progress guarantee: {"holds" if verdict.holds else "does NOT hold"} for {robots} '
            f'robot{"s" * (robots > 1)}: {verdict.reason}')
    generated = {name: curve for curve in site.curves for name in curve.nodes[1:-1]}
    named = [word for line in verdict.advice for word in line.split() if word in generated]
    note = [f'({named[0]} and similar nodes are generated along curves: change the curve '
            f'{generated[named[0]].name}, or make it straight)'] if named else []
    return Progress(robots, verdict.holds, text, (*verdict.advice, *note), verdict.nodes)


def facts(site: Site) -> List[str]:
    """Return lines that say how large the site is and what is on it."""
    one_way, two_way = _streets(site)
    x0, y0, x1, y1 = site.bounds
    lanes_at = Counter(node for pair in _pairs(site) for node in pair)
    kinds = ', '.join(f'{len(site.names_of(kind))} {kind.name.lower()}' for kind in PlaceKind)
    junctions = sum(count > 2 for count in lanes_at.values())
    return [
        f'{site.name}: {x1 - x0:.0f} x {y1 - y0:.0f} m, {site.real_count} nodes, {one_way} '
        f'one-way and {two_way} two-way lanes',
        f'places: {kinds}',
        f'{counted(site.node_count - site.real_count, "conflict node")} where lanes come closer '
        f'than {site.clearance_m:.2f} m, {counted(site.zone_count, "zone")}, '
        f'{counted(junctions, "junction")}, {counted(len(site.stubs), "dead end")}',
        *vehicle_report.facts(site), *_curves(site), *_narrow(site)]


def _narrow(site: Site) -> List[str]:
    """Return the line about narrow lanes and places, if there are some."""
    if not site.narrow:
        return []
    width_m, a, b = min((width_m, a, b) for (a, b), width_m in site.narrow.items())
    return [f'{counted(len(site.narrow) // 2, "narrow lane")} and '
            f'{counted(len(site.wall_gaps), "narrow place")}, where robots steer by their lidar: '
            f'the narrowest lane has {width_m:.2f} m ({site.node_names[a]} - '
            f'{site.node_names[b]})']


def _curves(site: Site) -> List[str]:
    """Return the line about curved streets, if there are some."""
    if not site.curves:
        return []
    worst = max(site.curves, key=lambda curve: curve.off_m)
    laid = {name for curve in site.curves for name in curve.nodes[1:-1]}
    return [f'{len(site.curves)} curves with {len(laid)} generated nodes: robots deviate from '
            f'them by up to {worst.off_m:.2f} m ({worst.name})']


def passing(site: Site) -> str:
    """Return the line that says on how many lanes robots have room to leave the center line."""
    if not site.passing.is_allowed:
        return 'passing obstacles: off, because the site has `passing: false`'
    if not site.free_m:
        return 'passing obstacles: off, because no lane states its free width (free_m)'
    lanes = _pairs(site)
    wide = sum(max(passing_width_m(site, *lane)) > site.clearance_m / 2.0 for lane in lanes)
    return (f'passing obstacles: {wide} of {counted(len(lanes), "lane")} with usable floor '
            'beside the robot')


def hints(site: Site, remedy: str = '') -> List[str]:
    """Return what would help traffic and orders; remedy: what gives places."""
    found = vehicle_report.hints(site)
    one_way, two_way = _streets(site)
    if two_way - len(site.bridges) > one_way:  # a street that is the only way can't be one-way
        found.append('most lanes are two-way: without a traffic schedule, robots prefer a '
                     'derived direction on each (against_cost_s), and traffic flows better on '
                     'lanes drawn one-way')
    only = [(a, b) for a, b in site.bridges if a not in site.stubs and b not in site.stubs]
    if only:
        one, two = (site.node_names[node] for node in only[0])
        edges = '1 edge is' if len(only) == 1 else f'{len(only)} edges are'
        found.append(f'{edges} the only connection between two parts of the map '
                     f'(such as {one} - {two}): robots take turns there, so a second lane or '
                     'passing bays raise the throughput')
    for kind, why in ((PlaceKind.STORAGE, 'loads can only move between stations' if site.stations
                       else 'no load can be picked up'),
                      (PlaceKind.STATION, 'loads can only move between storage places'
                       if site.storage else 'no load can be delivered'),
                      (PlaceKind.PARKING, 'idle robots will block others')):
        if not site.names_of(kind):
            found.append(f'there is no {kind.name.lower()} place: {why}{remedy}')
    beside = [(a, b, n) for a, b in sorted(_pairs(site)) for n in site.lock_set(a, b)
              if n not in (a, b) and site.place_at(n) is not None]
    if beside:
        one, two, node = beside[0]
        found.append(f'{len(beside)} lanes pass so close to a place that a robot stopped there '
                     f'blocks them (such as {site.node_names[one]} - {site.node_names[two]} next '
                     f'to {site.place_at(node).name})')
    parks = {site.places[name].node for name in site.parking}
    limited = [area.name for area in site.areas
               if area.robots_max and area.name not in site.deep_lanes]
    if limited and all(map(site.is_in_area, parks)):
        found.append(f'there is no parking place outside the area {limited[0]}: idle robots stay '
                     'in it and count toward its limit')
    for area in site.areas:
        inside = [name for name in site.chargers if site.places[name].node in area.nodes]
        if inside and area.name in limited:
            found.append(f'the area {area.name} admits only {counted(area.robots_max, "robot")} '
                         f'and has {counted(len(inside), "charger")} (such as {inside[0]}): a '
                         'charging robot counts toward the limit and has to leave for others, '
                         'so keep chargers outside')
    bare = [site.node_names[node] for node in site.stubs if site.place_at(node) is None]
    if bare:
        found.append(f'{counted(len(bare), "dead end")} without a place (such as {bare[0]}): '
                     'fine for a passing bay; otherwise add the missing place or lane')
    return found + deep_lane_hints(site)


def deep_lane_hints(site: Site) -> List[str]:
    """Return hints about storage places that seem to be missing from `deep_lanes`."""
    found = [f'robots drive over {site.places_at(end)[0].name} to reach the deep lane '
             f'{lane.name}, whatever it holds. If its load stands on the node, add it to the lane'
             for lane in site.deep_lanes.values() for end in (lane.entry, lane.exit)
             if end is not None and _is_floor_storage(site, end)]
    if rows := _undeclared_lanes(site):
        found.append(f'{counted(len(rows), "dead end")} with storage places behind each other: '
                     'robots drive over the front ones, whatever they hold. If the loads stand on '
                     'the nodes, declare each like `deep_lanes: {lane_1: {places: '
                     f'[{", ".join(rows[0])}]}}}}`')
    return found


def _is_floor_storage(site: Site, node: int) -> bool:
    """Return whether a node has one storage place, in neither a rack nor a deep lane."""
    places = site.places_at(node)
    return (len(places) == 1 and places[0].kind == PlaceKind.STORAGE
            and not (places[0].side or places[0].height_m or site.deep_lane_at(node)))


def _undeclared_lanes(site):
    """Return the places, from the entry inwards, of dead ends that look like deep lanes."""
    is_on_floor = partial(_is_floor_storage, site)
    rows = ([site.place_at(node).name for node in takewhile(is_on_floor, nodes[:0:-1])][::-1]
            for nodes in sorted(set(SingleLanes(site).dead_ends.values())))
    return [row for row in rows if len(row) > 1]


def _streets(site):
    """Return how many streets are one-way, and how many both ways."""
    arcs = {(a, b) for a, after in enumerate(site.successors) for b in after}
    back = sum((b, a) in arcs for a, b in arcs)
    return len(arcs) - back, back // 2


def _pairs(site):
    """Return the ends of each street, the lower number first."""
    return {(min(a, b), max(a, b)) for a, after in enumerate(site.successors) for b in after}
