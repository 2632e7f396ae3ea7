# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The site as the fleet uses it: frozen, and asked for nodes, edges, locks, places and zones."""

from dataclasses import dataclass, field
from enum import IntEnum
from fnmatch import fnmatchcase
from functools import cached_property
from math import inf
from pathlib import Path
from typing import Dict, FrozenSet, Iterable, List, Mapping, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.domain.buttons import Button
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.doorways import Device, levels_of, passages_of
from robot_swarm_orch.site.free_zones import FreeZone
from robot_swarm_orch.site.vehicles.dock import Dock
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules, rules_for
from robot_swarm_orch.site.vehicles.footprints import Footprint
from robot_swarm_orch.site.vehicles.loaded_limits import LoadedLimits, lowest, NO_LIMITS
from robot_swarm_orch.util.spelling import composed


class PlaceKind(IntEnum):
    """What a place is for."""

    STORAGE = 0
    STATION = 1
    CHARGER = 2
    PARKING = 3


class Shelf(NamedTuple):
    """Where a place is at its node; see `Place`."""

    height_m: Optional[float] = None
    side: Optional[str] = None

    @property
    def key(self) -> Tuple[float, str]:
        """Return what must differ between the places at one node, and sorts them."""
        return self.height_m or 0.0, str(self.side)

    def entry(self, kind: str, node: str) -> List[object]:
        """Return a place with this shelf as a site file has it."""
        given = {key: value for key, value in self._asdict().items() if value is not None}
        return [kind, node, given] if given and kind in ('storage', 'station') else [kind, node]

    def __str__(self) -> str:
        """Return words such as `1.5 m left`."""
        return ' '.join(filter(None, (self.height_m is not None and f'{self.height_m:g} m',
                                      self.side)))


@dataclass(frozen=True)
class Place:
    """
    A named node where robots have something to do.

    before: what logs of earlier releases call it, '' for just the same; see `spelling.as_name`.
    height_m: of a load's underside above the floor. side: 'left' or 'right' of the robot.
    """

    name: str
    kind: PlaceKind
    node: int
    before: str = ''
    height_m: Optional[float] = None
    side: Optional[str] = None

    @property
    def shelf(self) -> Shelf:
        """Return its height and side."""
        return Shelf(self.height_m, self.side)


def by_node(places: Mapping[str, Place]) -> Dict[int, Tuple[Place, ...]]:
    """Return the places at each node, the lowest first."""
    found: Dict[int, list] = {}
    for place in places.values():
        found.setdefault(place.node, []).append(place)
    return {node: tuple(sorted(here, key=lambda place: place.shelf.key))
            for node, here in found.items()}


@dataclass(frozen=True)
class DeepLane:
    """
    Storage places behind each other on the floor, listed from the entry inwards.

    entry: the node in front of the first place. exit: the node behind the last place, from which
    a first-in-first-out lane is emptied; None for a last-in-first-out lane.
    """

    name: str
    places: Tuple[str, ...]
    nodes: Tuple[int, ...]
    entry: int
    exit: Optional[int] = None

    @property
    def is_fifo(self) -> bool:
        """Return whether loads leave at the far end."""
        return self.exit is not None

    def renumbered(self, ids: Tuple[int, ...]) -> 'DeepLane':
        """Return the same lane for nodes that have other ids."""
        return DeepLane(self.name, self.places, tuple(ids[node] for node in self.nodes),
                        ids[self.entry], None if self.exit is None else ids[self.exit])


@dataclass(frozen=True)
class Area:
    """
    A part of the floor with a name, of which at most `robots_max` robots may own nodes at once.

    robots_max: 0 for any number. only: the kinds of robots that may be there, () for all.
    Neither a zone, in which neighbours hear each other, nor a free zone without a roadmap.
    before: as that of a Place.
    """

    name: str
    nodes: FrozenSet[int]
    robots_max: int = 0
    before: str = ''
    only: Tuple[str, ...] = ()


@dataclass(frozen=True)
class LoadKind:
    """
    Loads whose names fit one of `names`, with `*` for anything and `?` for a character.

    mass_kg: of one whose order gives none, 0: unknown. tools: what a robot needs for them.
    places: where they may be set down, None: anywhere. size_m: length, width and height, (): not
    known. too_small: places that do not take one of this size.
    """

    name: str
    names: Tuple[str, ...]
    mass_kg: float = 0.0
    tools: Tuple[str, ...] = ()
    places: Optional[FrozenSet[str]] = None
    size_m: Tuple[float, ...] = ()
    too_small: FrozenSet[str] = frozenset()

    def fits(self, load_id: str) -> bool:
        """Return whether a load is of this kind."""
        return any(fnmatchcase(load_id, names) for names in self.names)

    def takes(self, place: str) -> bool:
        """Return whether such a load may be set down at a place."""
        return place not in self.too_small and (self.places is None or place in self.places)

    @property
    def size(self) -> str:
        """Return the size for people, '' if it is not known."""
        return f'{" x ".join(f"{side:g}" for side in self.size_m)} m' if self.size_m else ''


@dataclass(frozen=True)
class RobotKind:
    """
    Robots whose names fit one of `names`, with `*` for anything and `?` for a character.

    footprint_radius_m: circle around the largest of them, loaded. footprint: their polygon, None
    for round robots. description: a bundled robot or a URDF file, '' if the site names none.
    reach_m: the lowest and highest place at which they pick and drop, None for any.
    """

    name: str
    names: Tuple[str, ...]
    footprint_radius_m: float
    footprint: Optional[Footprint] = None
    description: str = ''
    reach_m: Optional[Tuple[float, float]] = None
    loaded: LoadedLimits = NO_LIMITS

    def fits(self, robot: str) -> bool:
        """Return whether a robot is of this kind."""
        return any(fnmatchcase(robot, names) for names in self.names)

    def reaches(self, height_m: Optional[float]) -> bool:
        """Return whether such a robot can pick and drop at a place of some height."""
        return (self.reach_m is None or height_m is None
                or self.reach_m[0] <= height_m <= self.reach_m[1])


@dataclass(frozen=True)
class Handover:
    """
    A conveyor or dispenser at a place, which is asked before a robot picks or drops there.

    opens_s: how long it takes to be ready.
    """

    name: str
    place: str
    kind: str
    opens_s: float


@dataclass(frozen=True)
class Curve:
    """
    A curved street as it is driven: the names of its ends, and of the nodes laid between them.

    off_m: how far that way is from the drawn one at most. within_m: how far it may be.
    """

    nodes: Tuple[str, ...]
    off_m: float
    within_m: float

    @property
    def name(self) -> str:
        """Return what people call it."""
        return f'{self.nodes[0]} - {self.nodes[-1]}'


@dataclass(frozen=True)
class LevelFiles:
    """
    The building on one level: the YAML files of its Nav2 map and of its filter masks.

    keep_out_areas: polygons in site coordinates [m]. A value of the speed mask means the limit
    `speed_base + speed_multiplier * value`, in percent of the maximum speed or in m/s.
    """

    map: Path
    keepout: Optional[Path] = None
    speed: Optional[Path] = None
    keep_out_areas: Tuple[Tuple[Tuple[float, float], ...], ...] = ()
    speed_base: float = 100.0
    speed_multiplier: float = -1.0
    speed_in_percent: bool = True


@dataclass(frozen=True)
class PassingRules:
    """Whether robots pass obstacles where lanes have the width, how fast, and where not."""

    is_allowed: bool = True
    speed_mps: float = 0.8
    not_in: Tuple[str, ...] = ()  # names of areas


class WallGap(NamedTuple):
    """The gap that a body keeps at a narrow place to the wall in a direction of the map."""

    gap_m: float
    toward_rad: float


def with_curves(nodes: FrozenSet[int], curves: Tuple[Curve, ...],
                names: Tuple[str, ...]) -> FrozenSet[int]:
    """Return some nodes, and those of all curves that have both ends among them."""
    if not curves:
        return nodes
    named = {names[node] for node in nodes}
    between = {name for curve in curves if {curve.nodes[0], curve.nodes[-1]} <= named
               for name in curve.nodes}
    return nodes.union(node for node, name in enumerate(names) if name in between)


def largest_m(kinds: Tuple[RobotKind, ...], only: Mapping[int, FrozenSet[str]], radius_m: float,
              nodes: Iterable[int]) -> float:
    """
    Return the footprint of the largest robot that may be at all of some nodes [m].

    only: the kinds that may be at a node, where not all may. radius_m: of the largest of all.
    """
    told = [only[node] for node in nodes if node in only]
    if not told:
        return radius_m
    names = frozenset.intersection(*told)
    return max((kind.footprint_radius_m for kind in kinds if kind.name in names), default=radius_m)


@dataclass(frozen=True, eq=False)
class Site:
    """
    An immutable site; make one with `site.load_site`.

    Node ids run from 0 to `node_count - 1`. The first `real_count` are points of the roadmap; the
    others are conflict nodes, which are held like nodes but are nowhere to stand. `hash` is 63
    bits over all that authorities rest on: equal hashes, equal roadmaps.

    A site that was changed while robots drove on it (`versions.py`) has gaps among its points: ids
    that other versions use. So ask for `points`, or whether a node `is_point`.
    """

    name: str
    hash: int
    node_names: Tuple[str, ...]
    xy: np.ndarray = field(repr=False)  # (node_count, 2) [m; map frame]
    real_count: int
    successors: Tuple[Tuple[int, ...], ...] = field(repr=False)
    places: Mapping[str, Place] = field(repr=False)
    racks: np.ndarray = field(repr=False)  # (M, 4): x min, y min, x max, y max [m; map frame]
    pass_cost_s: np.ndarray = field(repr=False)  # (node_count,) cost of driving through [s]
    against: FrozenSet[Tuple[int, int]] = field(repr=False)  # arcs against their street
    against_cost_s: float  # cost of driving such an arc, on top of its time [s]
    footprint_radius_m: float
    pose_error_m: float
    zone_size_m: float
    bounds: Tuple[float, float, float, float]
    stubs: Tuple[int, ...] = field(repr=False)  # dead ends: nodes with a single neighbour
    bridges: Tuple[Tuple[int, int], ...] = field(repr=False)  # whose loss would part the roadmap
    areas: Tuple[Area, ...]  # parts of the floor that the site file names
    _locks: Dict = field(repr=False)
    _releases: Dict = field(repr=False)
    _lengths: Dict = field(repr=False)
    _junctions: Tuple[bool, ...] = field(repr=False)
    _place_at: Dict = field(repr=False)
    _in_area: FrozenSet[int] = field(repr=False)
    free_zones: Tuple[FreeZone, ...] = ()  # parts of the floor without streets
    _free_zone_at: Dict = field(default_factory=dict, repr=False)  # spot -> its zone
    load_kinds: Tuple[LoadKind, ...] = ()  # the first that fits a load is its kind
    source: bytes = field(default=b'', repr=False)  # what it was made from, as `versions.py` packs
    gaps: FrozenSet[int] = field(default=frozenset(), repr=False)
    zone_bounds: Tuple[float, ...] = ()  # what zones are cut from, if not `bounds`
    speeds: Mapping[Tuple[int, int], float] = field(default_factory=dict, repr=False)
    robot_kinds: Tuple[RobotKind, ...] = ()  # the first that fits a robot is its kind
    only: Mapping[int, FrozenSet[str]] = field(default_factory=dict, repr=False)  # node -> kinds
    devices: Tuple[Device, ...] = ()  # doors, gates and lifts on the way
    rides: Mapping[Tuple[int, int], float] = field(default_factory=dict, repr=False)  # -> [s]
    origins: Mapping[str, Tuple[float, float]] = field(default_factory=dict)  # of levels' maps [m]
    handovers: Tuple[Handover, ...] = ()  # conveyors and dispensers at places
    escape: FrozenSet[int] = frozenset()  # nodes of escape routes: no robot rests there
    named_refuges: FrozenSet[int] = frozenset()  # as the site file names them, if it does
    panels: Mapping[str, bool] = field(default_factory=dict)  # fire panel -> is silence an alarm?
    curves: Tuple[Curve, ...] = field(default=(), repr=False)  # streets that are drawn curved
    docks: Mapping[str, Dock] = field(default_factory=dict, repr=False)  # by place
    driving: Mapping[str, DrivingRules] = field(default_factory=dict, repr=False)  # by kind
    # With polygons: each polygon type's yaws (`SweptBodies.yaws`), and untyped robots' radius [m].
    body_yaws: Mapping[str, Mapping[Tuple[int, ...], Tuple[float, ...]]] = field(
        default_factory=dict, repr=False)
    untyped_radius_m: float = 0.0
    place_groups: Mapping[str, Tuple[str, ...]] = field(default_factory=dict, repr=False)
    buttons: Mapping[str, Button] = field(default_factory=dict, repr=False)
    assigned: Mapping[str, Tuple[str, ...]] = field(default_factory=dict, repr=False)
    panel_areas: Mapping[str, str] = field(default_factory=dict)  # of panels that watch one
    # While a fleet switches versions: the site as it is drawn next, with node ids of its own.
    following: Optional['Site'] = field(default=None, repr=False)
    # The maps of the building by level, or under None for the whole site.
    building: Mapping[Optional[str], LevelFiles] = field(default_factory=dict, repr=False)
    # Free width to the left and right of a lane's center line, where the site states it [m].
    free_m: Mapping[Tuple[int, int], Tuple[float, float]] = field(default_factory=dict, repr=False)
    folder: Optional[Path] = field(default=None, repr=False)  # of its file, if it came from one
    # Of a version that followed another: the arguments of `versions.site_of` that made it.
    merged_from: Optional[tuple] = field(default=None, repr=False)
    passing: PassingRules = field(default=PassingRules(), repr=False)
    deep_lanes: Mapping[str, DeepLane] = field(default_factory=dict, repr=False)
    # The width of lanes on which robots steer by their lidar, in both directions [m].
    narrow: Mapping[Tuple[int, int], float] = field(default_factory=dict, repr=False)
    wall_gaps: Mapping[int, WallGap] = field(default_factory=dict, repr=False)  # by node
    digging: bool = field(default=False, repr=False)  # whether the fleet may move loads unasked

    @cached_property
    def narrow_nodes(self) -> FrozenSet[int]:
        """Return the ends of the narrow lanes."""
        return frozenset(a for a, _ in self.narrow)

    @property
    def has_polygons(self) -> bool:
        """Return whether a robot type has a polygon; radii and rooms are upper bounds then."""
        return bool(self.body_yaws)

    def polygon_of(self, robot: str) -> Optional[Footprint]:
        """Return the polygon footprint of a robot, None if it is round."""
        kind = self.kind_of_robot(robot)
        return None if kind is None else kind.footprint

    def description_name_of(self, robot: str) -> str:
        """Return the `description` of a robot's type, '' if there is none."""
        kind = self.kind_of_robot(robot)
        return '' if kind is None else kind.description

    @property
    def node_count(self) -> int:
        """Return how many nodes there are to hold, conflict nodes included."""
        return len(self.xy)

    @cached_property
    def points(self) -> Tuple[int, ...]:
        """Return the nodes at which a robot can stand, ascending."""
        return tuple(node for node in range(self.real_count) if node not in self.gaps)

    @cached_property
    def standing_nodes(self) -> Tuple[int, ...]:
        """Return the points at which a robot can wait: not in a doorway, lift or deep lane."""
        return tuple(node for node in self.points
                     if not (node in self.guards or self.deep_lane_at(node)))

    def is_point(self, node: int) -> bool:
        """Return whether a robot can stand at a node; False also for what is none here."""
        return 0 <= node < self.real_count and node not in self.gaps

    @property
    def clearance_m(self) -> float:
        """Return the distance between two centres at which bodies surely do not touch [m]."""
        return 2.0 * (self.footprint_radius_m + self.pose_error_m)

    def kind_of_robot(self, robot: str) -> Optional[RobotKind]:
        """Return the kind of a robot, by its name; None if it has none."""
        return next((kind for kind in self.robot_kinds if kind.fits(robot)), None)

    def can_reach(self, robot: str, place: str) -> bool:
        """Return whether the height of a place lets a robot pick and drop there."""
        height_m = self.places[place].height_m if place in self.places else None
        kind = None if height_m is None else self.kind_of_robot(robot)
        return kind is None or kind.reaches(height_m)

    @cached_property
    def has_reach_limits(self) -> bool:
        """Return whether some place is beyond the reach of some robot type."""
        heights_m = {place.height_m for place in self.places.values()}
        return not all(kind.reaches(one) for kind in self.robot_kinds for one in heights_m)

    def deep_lane_of(self, place: str) -> Optional[DeepLane]:
        """Return the deep lane that a place belongs to, if any."""
        return self._deep_lane_of.get(place)

    def deep_lane_at(self, node: int) -> Optional[DeepLane]:
        """Return the deep lane that a node belongs to, if any."""
        place = self.place_at(node) if self.deep_lanes else None
        return place and self.deep_lane_of(place.name)

    @cached_property
    def _deep_lane_of(self) -> Dict[str, DeepLane]:
        return {place: lane for lane in self.deep_lanes.values() for place in lane.places}

    def is_assigned(self, place: str, robot: str) -> bool:
        """Return whether a charger or parking place is assigned to a robot or its type."""
        users = self.assigned.get(place)
        kind = self.kind_of_robot(robot) if users else None
        return any(fnmatchcase(robot, user) or kind is not None and user == kind.name
                   for user in users or ())

    def may_rest_at(self, place: str, robot: str) -> bool:
        """Return whether a place is assigned to a robot, or to none."""
        return place not in self.assigned or self.is_assigned(place, robot)

    def footprint_of(self, robot: str) -> float:
        """Return for how large a robot streets are drawn where only its kind may be [m]."""
        kind = self.kind_of_robot(robot)
        if kind is None:
            return self.untyped_radius_m or self.footprint_radius_m
        return kind.footprint_radius_m

    def loaded_limits(self, robot: Optional[str] = None) -> LoadedLimits:
        """Return the speed and braking rate of a loaded robot; None: the lowest of all types."""
        if robot is None:
            return lowest(kind.loaded for kind in self.robot_kinds)
        kind = self.kind_of_robot(robot)
        return NO_LIMITS if kind is None else kind.loaded

    def driving_of_kind(self, kind: str) -> DrivingRules:
        """Return how a robot type may drive and turn; '' for robots without a type."""
        return rules_for(self.driving, kind, self.xy)

    def driving_of(self, robot: str, loaded: bool = False) -> DrivingRules:
        """Return how a robot may drive and turn, by its name."""
        kind = self.kind_of_robot(robot)
        rules = self.driving_of_kind(kind.name if kind else '')
        return rules.loaded if loaded else rules

    def barred_to(self, robot: str) -> FrozenSet[int]:
        """Return the nodes where a robot may not be."""
        if not self.only:
            return frozenset()
        kind = self.kind_of_robot(robot)
        return self.barred_by_kind[kind.name if kind else '']

    def kinds_at(self, *nodes: int) -> Optional[FrozenSet[str]]:
        """Return the kinds of robots that may be at all of some nodes, None if all may."""
        told = [self.only[node] for node in nodes if node in self.only] if self.only else []
        return frozenset.intersection(*told) if told else None

    def may_move_up(self, a: int, b: int) -> bool:
        """Return whether a robot may enter the street from a to b while another one leaves b."""
        return (self.joins(a, b) and len(self.lock_set(a, b)) == 2 and (a, b) not in self.narrow
                and a not in self.guards and b not in self.guards
                and not any(a in zone.points or b in zone.points for zone in self.free_zones))

    def room_m(self, *nodes: int) -> float:
        """Return what the largest robot that may be at all of these needs round its centre [m]."""
        return self.pose_error_m + largest_m(
            self.robot_kinds, self.only, self.footprint_radius_m, nodes)

    @cached_property
    def barred_by_kind(self) -> Dict[str, FrozenSet[int]]:
        """Return the nodes where each kind of robot may not be; '' for robots of no kind."""
        return {name: frozenset(node for node, kinds in self.only.items() if name not in kinds)
                for name in ('', *(kind.name for kind in self.robot_kinds))}

    def edge_length_m(self, a: int, b: int) -> float:
        """Return the length of the edge a->b [m]; KeyError if there is none."""
        return self._lengths[a, b]

    def speed_mps(self, a: int, b: int) -> float:
        """Return how fast robots may drive from a to b [m/s], inf where the site sets no limit."""
        return self.speeds.get((a, b), inf)

    def lock_set(self, a: int, b: int) -> Tuple[int, ...]:
        """Return the sorted nodes to hold on the edge between a and b, both included."""
        return self._locks[a, b]

    def lock_through(self, a: int, b: int) -> Tuple[int, ...]:
        """Return the lock set of an edge, or all that is locked on the way through a doorway."""
        if (a, b) in self._locks:
            return self._locks[a, b]
        way = (a, *self.passages[a, b])
        return tuple(sorted({node for pair in zip(way, way[1:]) for node in self._locks[pair]}))

    def release_m(self, a: int, b: int) -> Mapping[int, float]:
        """
        Return from where on the way a->b each locked node but b may be let go.

        Maps node to the distance of the robot's centre from a, along a->b [m].
        """
        return self._releases[a, b]

    def is_edge(self, a: int, b: int) -> bool:
        """Return whether a robot may drive from a straight to b."""
        return 0 <= a < self.real_count and b in self.successors[a]

    def joins(self, a: int, b: int) -> bool:
        """Return whether a street joins two nodes, whichever way it may be driven."""
        return (a, b) in self._lengths

    def is_street(self, a: int, b: int) -> bool:
        """Return whether a way leads along the floor: not through a free zone, nor by a lift."""
        return self.free_zone_on(a, b) is None and (a, b) not in self.rides

    @cached_property
    def levels(self) -> Dict[int, str]:
        """Return the level that each node lies on; {} on a site without lifts."""
        return levels_of(self.successors, self.devices)

    def is_junction(self, node: int) -> bool:
        """
        Return whether streets part at a node, so that waiting there could block other ways.

        Stubs such as parking pockets do not make a junction, and neither do mere merges: whoever
        waits behind a robot at a merge needs the same next node. On open ground, at the corner
        of a square of two-way streets, others can pass round. A doorway counts as one.
        """
        return self._junctions[node]

    @cached_property
    def refuges(self) -> FrozenSet[int]:
        """Return where robots go when there is an alarm: as named, else all places that may be."""
        return self.named_refuges or frozenset(
            place.node for place in self.places.values()).difference(self.escape)

    @cached_property
    def guards(self) -> Dict[int, Device]:
        """Return the device that guards each node in a doorway."""
        return {node: device for device in self.devices for node in device.nodes}

    @cached_property
    def passages(self) -> Dict[Tuple[int, int], Tuple[int, ...]]:
        """Return the ways through doorways: (from, to) -> the nodes behind `from`."""
        return passages_of(self.successors, frozenset(self.guards))

    @cached_property
    def bridge_ends(self) -> FrozenSet[int]:
        """Return the nodes at either end of a bridge."""
        return frozenset(node for pair in self.bridges for node in pair)

    def free_zone_at(self, node: int) -> Optional[FreeZone]:
        """Return the free zone that a node is a spot of, None for any other node."""
        return self._free_zone_at.get(node)

    def free_zone_on(self, a: int, b: int) -> Optional[FreeZone]:
        """Return the free zone that a->b leads through, None for a street of the roadmap."""
        return self._free_zone_at.get(a) or self._free_zone_at.get(b)

    def place_at(self, node: int) -> Optional[Place]:
        """Return the place at a node, the lowest of several; None if there is none."""
        return self._place_at.get(node, (None,))[0]

    def places_at(self, node: int) -> Tuple[Place, ...]:
        """Return all places at a node, the lowest first. They are of one kind."""
        return self._place_at.get(node, ())

    def docks_at(self, node: int) -> Tuple[Dock, ...]:
        """Return the docks of the places at a node."""
        return tuple(self.docks[one.name] for one in self.places_at(node)
                     if one.name in self.docks)

    def nodes_of(self, places: Iterable[str]) -> Tuple[int, ...]:
        """Return the nodes of some places, each once."""
        return tuple(dict.fromkeys(self.places[name].node for name in places))

    def node_named(self, name: str) -> Optional[int]:
        """Return the node of a place, or that is called so itself; None if there is none."""
        name = composed(name)
        if name in self.places:
            return self.places[name].node
        return self.node_names.index(name) if name in self.node_names else None

    def kind_of_load(self, load_id: str) -> Optional[LoadKind]:
        """Return the kind of a load, by its name; None if it has none."""
        return next((kind for kind in self.load_kinds if kind.fits(load_id)), None)

    def takes_load(self, place: str, load_id: str) -> bool:
        """Return whether a load may be set down at a place, as far as its kind goes."""
        kind = self.kind_of_load(load_id)
        return kind is None or kind.takes(place)

    def is_in_area(self, node: int) -> bool:
        """Return whether a node lies in an area that only so many robots may enter."""
        return node in self._in_area

    def names_of(self, kind: PlaceKind) -> Tuple[str, ...]:
        """Return the sorted names of the places of one kind."""
        return tuple(sorted(p.name for p in self.places.values() if p.kind == kind))

    @cached_property
    def storage(self) -> Tuple[str, ...]:
        """Return the names of the storage places."""
        return self.names_of(PlaceKind.STORAGE)

    @cached_property
    def stations(self) -> Tuple[str, ...]:
        """Return the names of the packing stations."""
        return self.names_of(PlaceKind.STATION)

    @cached_property
    def chargers(self) -> Tuple[str, ...]:
        """Return the names of the chargers."""
        return self.names_of(PlaceKind.CHARGER)

    @cached_property
    def parking(self) -> Tuple[str, ...]:
        """Return the names of the parking places."""
        return self.names_of(PlaceKind.PARKING)

    @cached_property
    def _points_xy(self) -> np.ndarray:
        return self.xy[list(self.points)]

    def node_near(self, x_m: float, y_m: float) -> int:
        """Return the real node nearest to a point."""
        gap = self._points_xy - (x_m, y_m)
        return self.points[int(np.argmin(np.einsum('ij,ij->i', gap, gap)))]

    def _zone_shape(self) -> Tuple[int, int]:
        """Return how many square zones lie along x and along y."""
        x0, y0, x1, y1 = self.zone_bounds or self.bounds
        return (max(1, int(np.ceil((x1 - x0) / self.zone_size_m))),
                max(1, int(np.ceil((y1 - y0) / self.zone_size_m))))

    @property
    def zone_count(self) -> int:
        """Return how many zones the site is cut into."""
        columns, rows = self._zone_shape()
        return columns * rows

    def zone_of(self, x_m: float, y_m: float) -> int:
        """Return the zone of a point; points outside the bounds count to the nearest zone."""
        columns, rows = self._zone_shape()
        x0, y0 = (self.zone_bounds or self.bounds)[:2]
        column = int((x_m - x0) // self.zone_size_m)
        row = int((y_m - y0) // self.zone_size_m)
        return min(max(row, 0), rows - 1) * columns + min(max(column, 0), columns - 1)

    def zones_in(self, x0: float, y0: float, x1: float, y1: float) -> Tuple[int, ...]:
        """Return the zones that a box touches [m; map frame]."""
        columns = self._zone_shape()[0]
        (bottom, left), (top, right) = (divmod(self.zone_of(*corner), columns)
                                        for corner in ((x0, y0), (x1, y1)))
        return tuple(row * columns + column for row in range(bottom, top + 1)
                     for column in range(left, right + 1))

    def zones(self) -> np.ndarray:
        """Return the centres of the zones, (zone_count, 2) [m; map frame]."""
        columns, rows = self._zone_shape()
        x0, y0 = (self.zone_bounds or self.bounds)[:2]
        x = x0 + (np.arange(columns) + 0.5) * self.zone_size_m
        y = y0 + (np.arange(rows) + 0.5) * self.zone_size_m
        return np.stack([np.tile(x, rows), np.repeat(y, columns)], axis=1)

    def place_robots(self, count: int) -> Tuple[Tuple[str, int], ...]:
        """
        Return (robot id, node) for the initial placement of a fleet.

        Parking places come first, spread evenly over the site, then chargers, then storage.
        """
        if self.only:
            return self._place_each(robot_ids(count))
        chosen = []
        for kind in (PlaceKind.PARKING, PlaceKind.CHARGER, PlaceKind.STORAGE):
            free = self.start_nodes(kind)
            take = min(len(free), count - len(chosen))
            chosen += [free[index * len(free) // take] for index in range(take)]
        if len(chosen) < count:
            raise SiteError(f'site {self.name} has places for {len(chosen)} robots, not {count}: '
                            'add parking')
        return tuple(zip(robot_ids(count), chosen))

    def start_nodes(self, kind: PlaceKind) -> Tuple[int, ...]:
        """Return the nodes of one kind of place at which a simulated robot may start."""
        return self.nodes_of(name for name in self.names_of(kind) if not self.deep_lane_of(name))

    def _place_each(self, robots: Tuple[str, ...]) -> Tuple[Tuple[str, int], ...]:
        """Return (robot id, node) for robots that may not all be everywhere."""
        free = [node for kind in (PlaceKind.PARKING, PlaceKind.CHARGER, PlaceKind.STORAGE)
                for node in self.start_nodes(kind)]
        result = []
        for robot in robots:
            barred = self.barred_to(robot)
            able = [node for node in free if node not in barred]
            if not able:
                raise SiteError(f'site {self.name} has no place left for {robot}: add parking in '
                                'an area that admits it')
            # Who may be at few places leaves the others to the rest.
            node = min(able, key=lambda node: len(self.only.get(node, self.robot_kinds)))
            free.remove(node)
            result.append((robot, node))
        return tuple(result)


def robot_ids(count: int) -> Tuple[str, ...]:
    """Return the ids of robots that are only counted: r001, r002 and so on."""
    width = max(3, len(str(count)))
    return tuple(f'r{number + 1:0{width}d}' for number in range(count))
