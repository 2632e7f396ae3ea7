# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Site versions: keeps node numbers stable when a site changes while the fleet is running.

Ids are for ever. A node that stays where it is keeps its id from version to version, and so does
the crossing of two streets that stay; all else gets new ids. So what a robot holds means the same
in each version, and nothing is ever translated.

While a fleet goes over from version k to k + 1, some robots keep to the one and some to the other,
and only streets of both, or of k, are driven. Let D_k(E) be the lock set of a street E that
`lock_sets.py` finds for the drawing of version k. Who keeps to version k holds

    L_k(E) = D_k(E) and, where E was there before, D_(k-1)(E)

on E, and lets a node go where that is safe whichever of the two versions others keep to. Why no
two bodies touch, also if they keep to different ones: streets E and F that come too near to each
other share a node f of D_k, and both L_k and L_(k+1) have all of that. So whoever enters the one
last finds f held, or let go by a robot that stays clear of the street from there on (`always` in
`release_distances`). Only when nobody keeps to version k any more are new streets driven: they
lie in D_(k+1), with which all are safe by then.

So each version is a site by itself in one of three shapes (`Ways`).
"""

from dataclasses import dataclass, replace
from enum import Enum
from functools import lru_cache
from itertools import chain
from typing import Dict, FrozenSet, Iterable, List, Mapping, Optional, Set, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.free_zones import FreeZone
from robot_swarm_orch.site.loading import bits_of, site_in, unpacked
from robot_swarm_orch.site.lock_sets import Clearance, release_distances, Rooms
from robot_swarm_orch.site.model import Place, RobotKind, Site
from robot_swarm_orch.site.streets import segments_of, topology_of
from robot_swarm_orch.site.vehicles.docks import with_docking_space
from robot_swarm_orch.site.vehicles.driving_rules import angle_between, STEERED_RAD
from robot_swarm_orch.util.codec import register

Street = Tuple[int, int]
"""The two ends of a street, the smaller id first."""

_UM = 1e6  # micrometres in a metre


class Ways(Enum):
    """What of a version may be driven."""

    NEW = 'new'        # all of its streets: everybody knows it
    SHARED = 'shared'  # streets that the version before has, too: not everybody knows this one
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


def next_drawing(now: Drawing, text: bytes) -> Drawing:
    """
    Return a site file as the version that follows.

    Raises SiteError where the file is wrong, or changes what can't be while robots drive.
    """
    before, plain = _numbered(now), _loaded(text)
    if before.plain.has_polygons or plain.has_polygons:
        raise SiteError('a site with polygon footprints cannot be changed in a running fleet: '
                        'change it with a new cluster_id and an empty data directory')
    if _zones_of(before.plain) != _zones_of(plain):
        raise SiteError('free zones cannot be changed in a running fleet: keep them as they are, '
                        'or change them with a new cluster_id and an empty data directory')
    if before.plain.docks != plain.docks:
        raise SiteError('docking cannot be changed in a running fleet: keep `docking` and its '
                        'places as they are, or change them with a new cluster_id and an empty '
                        'data directory')
    known, count = {point: node for node, point in before.points.items()}, now.count
    was, will_be = _barred(before.plain), _barred(plain)
    if any(was[point] != who for point, who in will_be.items() if point in was):
        raise SiteError('access by robot type cannot be changed in a running fleet: for all '
                        'remaining nodes, keep `robots` and the areas with `only` as they are')
    _check_turning(before.plain, plain)
    nodes = []
    for point in _points_of(plain):
        nodes.append(known.get(point, count))
        count += point not in known
    crossings = []
    for a, b, c, d in _crossings_of(plain, tuple(nodes)).values():
        number = before.crossings.get((a, b, c, d), count)
        count += number == count
        crossings.append((number, a, b, c, d))
    return Drawing(text, tuple(nodes), tuple(crossings), count, now.zones)


def shows(drawing: Drawing, site: Site) -> bool:
    """Return whether a drawing is that of a site as `load_site` returns it."""
    return _loaded(drawing.text).hash == site.hash


def site_of(now: Drawing, before: Optional[Drawing] = None, ways: Ways = Ways.NEW) -> Site:
    """Return a version of a site; before: the version that it followed, if it followed one."""
    new = _numbered(now)
    if before is None:
        return new.plain
    return with_docking_space(_Merged(new, _numbered(before), now).site(ways))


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
    points: Dict[int, tuple]           # node -> what it is known by
    crossings: Dict[Tuple[int, int, int, int], int]
    locks: Dict[Street, FrozenSet[int]]          # of streets, not of ways in free zones
    arcs: FrozenSet[Street]                      # (from, to), those in free zones too

    def named(self, pairs: Iterable[Street]) -> Set[Street]:
        """Return pairs of nodes of `plain` under their ids."""
        return {(self.ids[a], self.ids[b]) for a, b in pairs}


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
    locks = {_street(ids[a], ids[b]): frozenset(ids[node] for node in plain.lock_set(a, b))
             for a, b in _arcs_of(plain) if plain.is_street(a, b)}
    return _Numbered(plain, ids, dict(zip(nodes, _points_of(plain))),
                     {key: ids[node] for node, key in pairs.items()}, locks,
                     frozenset((ids[a], ids[b]) for a, b in _arcs_of(plain)))


def _street(a: int, b: int) -> Street:
    return (a, b) if a < b else (b, a)


def _arcs_of(site: Site) -> List[Street]:
    return [(a, b) for a in site.points for b in site.successors[a]]


def _points_of(site: Site) -> List[tuple]:
    """Return what each node is known by: where it is and, in a free zone, all of that zone."""
    where = np.round(site.xy[:site.real_count] * _UM).astype(np.int64).tolist()
    zones = dict(zip((zone.name for zone in site.free_zones), _zones_of(site)))
    return [(x, y, zones[zone.name] if zone else ()) for node, (x, y) in enumerate(where)
            for zone in (site.free_zone_at(node),)]


def _zones_of(site: Site) -> tuple:
    """Return the free zones by all that robots in them rely on."""
    def place(point: Tuple[float, float]) -> Tuple[int, int]:
        return round(point[0] * _UM), round(point[1] * _UM)
    return tuple((zone.name, tuple(map(place, zone.polygon)), zone.speed_mps, zone.clearance_m,
                  tuple(sorted(map(place, zone.points.values())))) for zone in site.free_zones)


def _barred(site: Site) -> Dict[tuple, FrozenSet[RobotKind]]:
    """Return for each node, by what it is known by, which robots may be there; none: all."""
    kinds = {kind.name: kind for kind in site.robot_kinds}
    return {point: frozenset(kinds[name] for name in site.only.get(node, ()))
            for node, point in enumerate(_points_of(site))}


def _check_turning(old: Site, new: Site) -> None:
    """Raise SiteError if a robot could stand at a no-turn node in a yaw that is now wrong."""
    if not new.driving:
        return
    was = {point: node for node, point in enumerate(_points_of(old))}
    points = _points_of(new)
    retyped = ([(kind.name, kind.names) for kind in old.robot_kinds]
               != [(kind.name, kind.names) for kind in new.robot_kinds])
    for kind, rules in new.driving.items():
        yaws = {} if retyped else old.driving_of_kind(kind).fixed_yaws
        for node, yaw_rad in rules.fixed_yaws.items():
            before = was.get(points[node])
            if before is not None and (
                    before not in yaws or angle_between(yaws[before], yaw_rad) > STEERED_RAD):
                raise SiteError(
                    f'{new.node_names[node]} cannot become a no-turn node, or change its body '
                    'yaw or robot types, in a running fleet: a robot may stand there facing '
                    'another way. Remove the node in one change and add it in the next',
                    [new.node_names[node]])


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

class _Merged:
    """A version and the one before it, from which the shapes of `Ways` are cut."""

    def __init__(self, new: _Numbered, old: _Numbered, drawing: Drawing):
        """Work out lock sets, and where nodes are let go."""
        self._new, self._old, self._drawing = new, old, drawing
        both = (new.locks, old.locks)
        self._streets = sorted(new.locks.keys() | old.locks.keys())
        self._locks = {street: tuple(sorted(frozenset().union(
            *(locks.get(street, ()) for locks in both)))) for street in self._streets}
        self._always = [tuple(sorted(frozenset.intersection(
            *(locks[street] for locks in both if street in locks)))) for street in self._streets]
        self._xy = np.zeros((drawing.count, 2))
        for one in (old, new):
            self._xy[list(one.ids)] = one.plain.xy
        self._xy.setflags(write=False)
        self._releases = self._let_go()

    def _let_go(self) -> Dict[Street, Dict[int, float]]:
        """Return from where on nodes are let go, on all streets of both versions."""
        real = sorted(self._new.points.keys() | self._old.points.keys())
        others = sorted(frozenset(chain(*self._locks.values())).difference(real))
        number = {node: index for index, node in enumerate((*real, *others))}
        ids = (*real, *others)

        def dense(locks: Iterable[Iterable[int]]) -> List[Tuple[int, ...]]:
            return [tuple(sorted(number[node] for node in lock)) for lock in locks]
        found = release_distances(
            self._xy[real], [(number[a], number[b]) for a, b in self._streets],
            dense(self._locks.values()), self._clearance(real), dense(self._always))
        return {(ids[a], ids[b]): {ids[node]: way_m for node, way_m in release.items()}
                for (a, b), release in found.items()}

    def _clearance(self, real: List[int]) -> Clearance:
        """Return the clearance that is enough in both versions."""
        both = (self._old, self._new)
        if not any(one.plain.only for one in both):
            return max(one.plain.clearance_m for one in both)
        rooms: Dict[Tuple[int, ...], float] = {}
        for one in both:
            own = {node: index for index, node in enumerate(one.ids)}
            for place in (*((node,) for node in one.points), *one.locks):
                rooms[place] = max(rooms.get(place, 0.0),
                                   one.plain.room_m(*(own[node] for node in place)))
        return Rooms(np.asarray([rooms[node,] for node in real]),
                     np.asarray([rooms[street] for street in self._streets]))

    def _arcs(self, ways: Ways) -> Set[Street]:
        """Return the ways (from, to) that may be driven."""
        new, old = self._new, self._old
        if ways is Ways.NEW:
            return set(new.arcs)
        shared = {(a, b) for a, b in new.arcs
                  if _street(a, b) in old.locks or (a, b) in old.arcs}
        return shared | old.arcs if ways is Ways.BOTH else shared

    def site(self, ways: Ways) -> Site:
        """Return one shape."""
        drawn = self._new if ways is Ways.NEW else self._old
        plain, count, arcs = drawn.plain, self._drawing.count, sorted(self._arcs(ways))
        points = frozenset(drawn.points)
        if ways is Ways.SHARED:
            points &= self._new.points.keys()
        real_count = max(points) + 1
        names = [''] * real_count
        for one in (self._new, self._old) if drawn is self._old else (self._old, self._new):
            for node, name in zip(one.ids, one.plain.node_names):
                if node in points:
                    names[node] = name
        places = self._places(drawn, ways)
        free_zones = tuple(_moved(zone, drawn.ids) for zone in plain.free_zones)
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
        ruling = self._old if ways is Ways.BOTH else self._new
        return replace(
            plain, hash=self._hash(), node_names=tuple(names), xy=self._xy, real_count=real_count,
            places=places, pass_cost_s=passing,
            against=frozenset(drawn.named(plain.against)).intersection(arcs),
            footprint_radius_m=sizes.footprint_radius_m, pose_error_m=sizes.pose_error_m,
            zone_size_m=self._drawing.zones[4], zone_bounds=self._drawing.zones[:4],
            areas=areas, devices=devices, _locks=locks, _releases=releases, _lengths=lengths,
            **topology_of(count, arcs, free_zones, devices),
            rides={(drawn.ids[a], drawn.ids[b]): time_s
                   for (a, b), time_s in plain.rides.items()},
            _place_at={place.node: place for place in places.values()},
            _in_area=frozenset().union(*(area.nodes for area in areas if area.robots_max)),
            speeds={(one.ids[a], one.ids[b]): speed_mps for one in (self._old, self._new)
                    for (a, b), speed_mps in one.plain.speeds.items()
                    if one is drawn or (one.ids[a], one.ids[b]) not in drawn.arcs},
            only={drawn.ids[node]: kinds for node, kinds in plain.only.items()},
            driving={kind: rules.renumbered(ruling.ids, self._xy)
                     for kind, rules in ruling.plain.driving.items()},
            escape=_under(drawn, plain.escape),
            named_refuges=_under(drawn, plain.named_refuges) & points,
            source=self._drawing.text, gaps=frozenset(range(real_count)).difference(points))

    def _places(self, drawn: _Numbered, ways: Ways) -> Mapping[str, Place]:
        """Return the places: all, or those that are the same in both versions."""
        def under_ids(one: _Numbered) -> Dict[str, Place]:
            return {name: replace(place, node=one.ids[place.node])
                    for name, place in one.plain.places.items()}
        places = under_ids(drawn)
        if ways is Ways.NEW:
            return places
        others = under_ids(self._new)
        return {name: place for name, place in places.items() if name in others
                and (others[name].kind, others[name].node) == (place.kind, place.node)}

    def _geometry(self, arcs: List[Street]
                  ) -> Tuple[Dict[Street, float], dict, Dict[Street, Dict[int, float]]]:
        """Return lengths, lock sets and release distances of what may be driven, both ways."""
        lengths, locks, releases = {}, {}, {}
        for arc in arcs:
            street = _street(*arc)
            length_m = float(np.hypot(*(self._xy[arc[1]] - self._xy[arc[0]])))
            if street in self._locks:
                for way in (street, street[::-1]):
                    lengths[way], locks[way] = length_m, self._locks[street]
                    releases[way] = self._releases[way]
            else:  # in a free zone, or by a lift
                lengths[arc], locks[arc] = length_m, street
                releases[arc] = {arc[0]: min(length_m, self._new.plain.clearance_m)}
        return lengths, locks, releases

    def _hash(self) -> int:
        """Return 63 bits over all that authorities rest on, the same for every shape."""
        return bits_of(tuple((one.plain.hash, one.ids) for one in (self._old, self._new)))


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
