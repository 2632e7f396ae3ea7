# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Site versions: keeps node numbers stable when a site changes while the fleet is running.

Ids are for ever. A node keeps its id from version to version if robots may go on standing there
as they did (`renewal.py`), and so does the crossing of two lanes that stay; all else gets new ids.
So what a robot holds means the same in each version, and nothing is ever translated.

While a fleet switches from version k to k + 1, some robots follow the one and some the other. Let
D_k(E) be the lock set of a lane E in the drawing of version k. A robot on version k holds

    L_k(E) = D_k(E) and, where E was there before, D_(k-1)(E)

on E, and releases a node as late as either drawing says. Why no two bodies touch: until all robots
have switched, they drive only lanes of version k, by its rules, and all hold at least D_k for at
least as long as that drawing asks. Afterwards all hold at least D_(k+1), and a robot that does not
know yet that the change is complete does only what both versions allow.

So each version is a site by itself in one of three shapes (`Ways`).
"""

from dataclasses import dataclass, replace
from enum import Enum
from functools import cached_property, lru_cache
from typing import Dict, FrozenSet, Iterable, List, Mapping, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.free_zones import FreeZone
from robot_swarm_orch.site.loading import bits_of, site_in, unpacked
from robot_swarm_orch.site.model import by_node, Place, Site
from robot_swarm_orch.site.renewal import is_beyond_earlier_releases, keeps_yaws, kept_nodes
from robot_swarm_orch.site.storage_racks import side_yaws_rad, swaps_sides
from robot_swarm_orch.site.streets import segments_of, topology_of
from robot_swarm_orch.util.codec import register

Street = Tuple[int, int]
"""The two ends of a street, the smaller id first."""


class Ways(Enum):
    """What of a version may be driven."""

    NEW = 'new'        # all of its streets: everybody knows it
    SHARED = 'shared'  # what the version before allows, too: not everybody knows this one
    BOTH = 'both'      # those and all of the version before: what the leader sees until then


@register(60)
@dataclass(frozen=True, slots=True)
class Drawing:
    """
    One version of a site, as the log and messages carry it.

    text: the site file, compressed (`loading.packed`). nodes: the id of each node in the order of
    the file, then of each place in a free zone; () while ids are as `load_site` gives them.
    crossings: (id, a, b, c, d) for the streets a - b and c - d that share a conflict node. count:
    so many ids are given by now, in all versions. zones: what the squares are cut from in which
    neighbours hear each other: x min, y min, x max, y max, side [m]; they stay as they were.
    """

    text: bytes
    nodes: Tuple[int, ...] = ()
    crossings: Tuple[Tuple[int, int, int, int, int], ...] = ()
    count: int = 0
    zones: Tuple[float, ...] = ()


@register(65)
@dataclass(frozen=True, slots=True)
class SiteWord:
    """
    What a fleet tells its robots, and newcomers, of its site.

    number, hash: of the version in force, `now`, which followed `before`. coming, coming_hash: the
    version to go over to, None and 0 while there is none. is_changing: whether there will be one.
    in_the_way: what that waits for, in sentences. history: of former changes (version, when they
    were asked for [ROS s], by whom, and why).
    """

    number: int
    hash: int
    now: Drawing
    before: Optional[Drawing] = None
    coming: Optional[Drawing] = None
    coming_hash: int = 0
    is_changing: bool = False
    in_the_way: Tuple[str, ...] = ()
    history: Tuple[Tuple[int, float, str, str], ...] = ()


def first_drawing(site: Site) -> Drawing:
    """Return the drawing of a site that was never changed."""
    return Drawing(site.source, count=site.node_count,
                   zones=(*map(float, site.bounds), float(site.zone_size_m)))


def next_drawing(now: Drawing, text: bytes, robots: Iterable[str] = ()) -> Drawing:
    """
    Return a site file as the version that follows; raises SiteError where the file is wrong.

    robots: the names of the fleet's robots, which matter if the file gives one another type.
    """
    before, plain, count, robots = _numbered(now), _loaded(text), now.count, tuple(robots)
    kept = kept_nodes(before.plain, plain, robots)
    nodes = []
    for node in plain.points:
        nodes.append(before.ids[kept[node]] if node in kept else count)
        count += node not in kept
    crossings = []
    for a, b, c, d in _crossings_of(plain, tuple(nodes)).values():
        number = before.crossings.get((a, b, c, d), count)
        count += number == count
        crossings.append((number, a, b, c, d))
    coming = Drawing(text, tuple(nodes), tuple(crossings), count, now.zones)
    if robots and not shared_ways(now, coming):
        raise SiteError('the change leaves no lane as it is, so robots would have nowhere to wait '
                        'for it: change one part of the site after the other')
    return coming


def shared_ways(now: Drawing, coming: Drawing) -> Set[Street]:
    """Return the ways (from, to) that stay open during a change."""
    return _shared(_numbered(now), _numbered(coming))


def changed_places(now: Drawing, coming: Drawing) -> Tuple[str, ...]:
    """Return the sorted names of the places that a change removes or alters."""
    old, new = _numbered(now), _numbered(coming)
    return tuple(sorted(name for name in old.plain.places if not old.keeps(name, new)))


def shows(drawing: Drawing, site: Site) -> bool:
    """Return whether a drawing is that of a site as `load_site` returns it."""
    return _loaded(drawing.text).hash == site.hash


def site_of(now: Drawing, before: Optional[Drawing] = None, ways: Ways = Ways.NEW) -> Site:
    """Return a version of a site; before: the version that it followed, if it followed one."""
    new = _numbered(now)
    if before is None:
        return new.plain
    return replace(_Merged(new, _numbered(before), now).site(ways),
                   merged_from=(now, before, ways))


def forget_drawings() -> None:
    """Let go of what was worked out of drawings, which takes much memory on a large site."""
    _numbered.cache_clear()
    _loaded.cache_clear()


# -- one drawing, with the ids that it has for ever ----------------------------------------------

@dataclass(frozen=True)
class _Numbered:
    """A drawing's own geometry under ids that stay."""

    plain: Site
    ids: Tuple[int, ...]                         # of each node of `plain`, conflict nodes too
    points: FrozenSet[int]
    crossings: Dict[Tuple[int, int, int, int], int]
    releases: Dict[Street, Dict[int, float]]     # of streets, not of ways in free zones
    arcs: FrozenSet[Street]                      # (from, to), those in free zones too

    def named(self, pairs: Iterable[Street]) -> Set[Street]:
        """Return pairs of nodes of `plain` under their ids."""
        return {(self.ids[a], self.ids[b]) for a, b in pairs}

    def keeps(self, place: str, new: '_Numbered') -> bool:
        """Return whether a place is the same in another version, so that it stays in use."""
        return self._place(place) == new._place(place) and not swaps_sides(
            self._side_yaws_rad.get(place), new._side_yaws_rad.get(place))

    @cached_property
    def _side_yaws_rad(self) -> Dict[str, Optional[float]]:
        return side_yaws_rad(self.plain)

    def _place(self, name: str) -> Optional[tuple]:
        place, lane = self.plain.places.get(name), self.plain.deep_lane_of(name)
        return None if place is None else (place.kind, self.ids[place.node], place.height_m,
                                           place.side, lane and lane.renumbered(self.ids))


@lru_cache(maxsize=4)
def _loaded(text: bytes) -> Site:
    """Return the site of a file's text; its name is no matter here."""
    return site_in(unpacked(text), 'site')


@lru_cache(maxsize=4)
def _numbered(drawing: Drawing) -> _Numbered:
    """Work out a drawing."""
    plain = _loaded(drawing.text)
    nodes = drawing.nodes or tuple(range(plain.real_count))
    known = {(a, b, c, d): number for number, a, b, c, d in drawing.crossings}
    pairs = _crossings_of(plain, nodes)
    ids = (*nodes, *(known[key] if drawing.nodes else node for node, key in pairs.items()))
    releases = {(ids[a], ids[b]): {ids[node]: way_m for node, way_m in release.items()}
                for (a, b), release in plain._releases.items() if plain.is_street(a, b)}
    return _Numbered(plain, ids, frozenset(nodes), {key: ids[node] for node, key in pairs.items()},
                     releases, frozenset((ids[a], ids[b]) for a, b in _arcs_of(plain)))


def _street(a: int, b: int) -> Street:
    return (a, b) if a < b else (b, a)


def _arcs_of(site: Site) -> List[Street]:
    return [(a, b) for a in site.points for b in site.successors[a]]


def _crossings_of(site: Site, nodes: Tuple[int, ...]) -> Dict[int, Tuple[int, int, int, int]]:
    """Return {conflict node of a plain site: the ends of its two streets under their ids}."""
    streets: Dict[int, List[Street]] = {}
    for a, b in segments_of(_arcs_of(site)):
        for node in site.lock_set(a, b):
            if node >= site.real_count:
                streets.setdefault(node, []).append(_street(nodes[a], nodes[b]))
    return {node: (*one, *two) for node, (one, two) in (
        (node, sorted(pair)) for node, pair in sorted(streets.items()))}


# -- two versions together -----------------------------------------------------------------------

def _shared(old: _Numbered, new: _Numbered) -> Set[Street]:
    """Return the ways that robots may drive whichever of two versions is in force."""
    if not any(one.plain.driving or one.plain.has_polygons for one in (old, new)):
        return {arc for arc in new.arcs if arc in old.releases or arc in old.arcs}
    # The earlier rules and swept bodies know nothing of a lane's new direction.
    was, will_be = _body_yaws(old), _body_yaws(new)
    narrowed = set().union(*(
        new.named(rules.empty_only) - old.named(old.plain.driving_of_kind(kind).empty_only)
        for kind, rules in new.plain.driving.items()))
    return {arc for arc in (new.arcs & old.arcs) - narrowed
            if keeps_yaws(was, will_be, _street(*arc))}


class _Merged:
    """A version and the one before it, from which the shapes of `Ways` are cut."""

    def __init__(self, new: _Numbered, old: _Numbered, drawing: Drawing):
        """Put the nodes of both versions into one plane."""
        self._new, self._old, self._drawing = new, old, drawing
        self._xy = np.zeros((drawing.count, 2))
        for one in (old, new):
            self._xy[list(one.ids)] = one.plain.xy
        self._xy.setflags(write=False)

    def _arcs(self, ways: Ways) -> Set[Street]:
        """Return the ways (from, to) that may be driven."""
        if ways is Ways.NEW:
            return set(self._new.arcs)
        shared = _shared(self._old, self._new)
        return shared | self._old.arcs if ways is Ways.BOTH else shared

    def site(self, ways: Ways) -> Site:
        """Return one shape."""
        drawn = self._new if ways is Ways.NEW else self._old
        plain, count, arcs = drawn.plain, self._drawing.count, sorted(self._arcs(ways))
        points = drawn.points & self._new.points if ways is Ways.SHARED else drawn.points
        real_count = max(points) + 1
        names = [''] * real_count
        for one in (self._new, self._old) if drawn is self._old else (self._old, self._new):
            for node, name in zip(one.ids, one.plain.node_names):
                if node in points:
                    names[node] = name
        places = self._places(drawn, ways)
        free_zones = tuple(_moved(zone, drawn.ids) for zone in plain.free_zones
                           if drawn.ids[zone.spots[0]] in points)
        lengths, locks, releases = self._geometry(arcs)
        passing = np.zeros(count)
        passing[list(drawn.ids)] = plain.pass_cost_s
        passing.setflags(write=False)
        areas = tuple(replace(area, nodes=frozenset(drawn.ids[node] for node in area.nodes))
                      for area in plain.areas)
        devices = tuple(replace(
            device, nodes=frozenset(drawn.ids[node] for node in device.nodes) & points,
            levels=tuple((level, drawn.ids[node]) for level, node in device.levels
                         if drawn.ids[node] in points)) for device in plain.devices)
        sizes = self._new.plain
        return replace(
            plain, hash=self._hash(), node_names=tuple(names), xy=self._xy, real_count=real_count,
            places=places, pass_cost_s=passing,
            against=frozenset(drawn.named(plain.against)).intersection(arcs),
            footprint_radius_m=sizes.footprint_radius_m, pose_error_m=sizes.pose_error_m,
            zone_size_m=self._drawing.zones[4], zone_bounds=self._drawing.zones[:4],
            areas=areas, devices=devices, _locks=locks, _releases=releases, _lengths=lengths,
            **topology_of(count, arcs, free_zones, devices),
            rides={ride: time_s for (a, b), time_s in plain.rides.items()
                   if (ride := (drawn.ids[a], drawn.ids[b])) in lengths},
            _place_at=by_node(places),
            deep_lanes={name: lane.renumbered(drawn.ids) for name, lane in plain.deep_lanes.items()
                        if all(place in places for place in lane.places)},
            _in_area=frozenset().union(*(area.nodes for area in areas if area.robots_max)),
            speeds={(one.ids[a], one.ids[b]): speed_mps for one in (self._old, self._new)
                    for (a, b), speed_mps in one.plain.speeds.items()
                    if one is drawn or (one.ids[a], one.ids[b]) not in drawn.arcs},
            free_m={(drawn.ids[a], drawn.ids[b]): sides for (a, b), sides in plain.free_m.items()},
            narrow={way: width_m for one in (self._old, self._new)
                    for (a, b), width_m in one.plain.narrow.items()
                    if (way := (one.ids[a], one.ids[b])) in lengths and (
                        one is drawn or {way, way[::-1]}.isdisjoint(drawn.arcs))},
            wall_gaps={drawn.ids[node]: gap for node, gap in plain.wall_gaps.items()},
            only={drawn.ids[node]: kinds for node, kinds in plain.only.items()},
            driving={kind: rules.renumbered(drawn.ids, self._xy)
                     for kind, rules in plain.driving.items()},
            body_yaws=_body_yaws(drawn), following=None if ways is Ways.NEW else sizes,
            escape=_under(drawn, plain.escape),
            named_refuges=_under(drawn, plain.named_refuges) & points,
            source=self._drawing.text, gaps=frozenset(range(real_count)).difference(points))

    def _places(self, drawn: _Numbered, ways: Ways) -> Mapping[str, Place]:
        """Return the places: all, or those that are the same in both versions."""
        return {name: replace(place, node=drawn.ids[place.node])
                for name, place in drawn.plain.places.items()
                if ways is Ways.NEW or drawn.keeps(name, self._new)}

    def _geometry(self, arcs: List[Street]
                  ) -> Tuple[Dict[Street, float], dict, Dict[Street, Dict[int, float]]]:
        """Return lengths, lock sets and release distances of what may be driven, both ways."""
        lengths, locks, releases = {}, {}, {}
        for arc in arcs:
            length_m = float(np.hypot(*(self._xy[arc[1]] - self._xy[arc[0]])))
            both = [one.releases for one in (self._old, self._new) if arc in one.releases]
            if both:
                for way in (arc, arc[::-1]):
                    first, last = both[0][way], both[-1][way]
                    releases[way] = {node: max(first.get(node, 0.0), last.get(node, 0.0))
                                     for node in sorted({*first, *last})}
                    lengths[way], locks[way] = length_m, tuple(sorted({*releases[way], *arc}))
            else:  # in a free zone, or by a lift
                lengths[arc], locks[arc] = length_m, _street(*arc)
                releases[arc] = {arc[0]: min(length_m, max(
                    one.plain.clearance_m for one in (self._old, self._new)))}
        return lengths, locks, releases

    def _hash(self) -> int:
        """Return 63 bits over all that authorities rest on, the same for every shape."""
        content = tuple((one.plain.hash, one.ids) for one in (self._old, self._new))
        # A robot that cannot follow the change gets another hash, and so no movement authority.
        return bits_of((content,) if is_beyond_earlier_releases(self._old.plain, self._new.plain)
                       else content)


def _body_yaws(drawn: _Numbered) -> Dict[str, Dict[Tuple[int, ...], Tuple[float, ...]]]:
    """Return `Site.body_yaws` under the ids of a version."""
    return {kind: {tuple(sorted(drawn.ids[node] for node in spot)): yaws
                   for spot, yaws in spots.items()}
            for kind, spots in drawn.plain.body_yaws.items()}


def _under(drawn: _Numbered, nodes: Iterable[int]) -> FrozenSet[int]:
    """Return nodes of a plain site under their ids."""
    return frozenset(drawn.ids[node] for node in nodes)


def _moved(zone: FreeZone, ids: Tuple[int, ...]) -> FreeZone:
    """Return a free zone with the ids of its nodes."""
    return replace(
        zone, doors=tuple(sorted(ids[node] for node in zone.doors)),
        spots=tuple(sorted(ids[node] for node in zone.spots)),
        points={ids[node]: point for node, point in zone.points.items()},
        entries={ids[node]: point for node, point in zone.entries.items()})
