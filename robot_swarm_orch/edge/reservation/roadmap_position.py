# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot's position on the roadmap: its track, whether it is in its base, where it can stop.

What the body has left behind is judged by the odometry as it was measured: a base that did not
follow its commands is never believed to be further than it was seen. What lies ahead is judged by
the odometry carried forward to now.
"""

from math import inf
from typing import FrozenSet, Iterable, Optional

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.control.driver_limits import DriverLimits
from robot_swarm_orch.edge.free_zones.free_floor import FreeFloor
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.moving_block import MovingBlock
from robot_swarm_orch.edge.track.goal_regions import arrival_region_m
from robot_swarm_orch.edge.track.nearest_node import lanes_beside, locate, node_below
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.rounded_track import locate_round, RoundTrack
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.routing.corner_curves import drives_round
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.free_zones import FreeZone
from robot_swarm_orch.types import Mode, Nodes, Odometry, Pose

_CREEP_MPS = 0.06
"""Slower than this the robot has as good as arrived [m/s]."""


class RoadmapPosition:
    """
    What one robot knows of its place.

    For reading: `track`, None until it has joined; `committed`, the index of the first node of
    that at which it can still stop; `standing_at`, a node or -1; `is_inside` the nodes that it
    holds; `floor`, its part for free zones (`free_floor.FreeFloor`), None on a site without.
    """

    def __init__(self, site: Site, floor: Optional[FreeFloor], config: RobotConfig,
                 book: AuthorityBook, following: MovingBlock, guide: Optional[DriverLimits]):
        """Know nothing; guide: of a motion driver that is not our own follower."""
        self.roadmap, self.floor = roadmap_of(site), floor
        self.track: Optional[Track] = None
        self.committed, self.standing_at, self.is_inside = 0, -1, False
        self.is_passing = False   # it has reserved its full circle, on or beside its lanes
        self.was_brought = False  # by a person, and is not on a node that it holds
        self._config, self._book, self._following, self._guide = config, book, following, guide
        self._drives_round = guide is None and not site.has_polygons and drives_round(config)

    def configure(self, config: RobotConfig) -> None:
        """Use settings with another braking rate."""
        self._config = config
        if self.track is not None:
            self.track.configure(config)
        if self.floor is not None:
            self.floor.adopt(self.roadmap.site, config)

    def stop_at_corners(self) -> None:
        """Turn only on the spot on all tracks that are laid from now on."""
        self._drives_round = False

    @property
    def may_be_in_curve(self) -> bool:
        """Return whether the robot drives round corners, and is not at rest on a node."""
        return self._drives_round and self.standing_at < 0

    def follows_curve(self, seen: Optional[Odometry]) -> bool:
        """Return whether the robot is driving round a corner now."""
        return (seen is not None and isinstance(self.track, RoundTrack)
                and self._book.mode == Mode.AUTOMATIC and self.track.is_in_curve(seen.pose))

    def zone(self) -> Optional[FreeZone]:
        """Return the free zone that the robot is in, None on the roadmap."""
        return None if self.floor is None else self.floor.zone_of(self.track)

    @property
    def zone_floor(self) -> FreeFloor:
        """Return `floor` for a robot that is in a free zone."""
        assert self.floor is not None, 'only a site with free zones has one'
        return self.floor

    def sense(self, track: Track, seen: Odometry, body: Odometry, asked_mps: float,
              goal: int, steered: Optional[Pose] = None) -> None:
        """
        Note where on its track a robot is that drives by itself.

        seen: odometry as it was measured. body: carried forward to now. asked_mps: the speed that
        the base was told last. goal: a node, -1 for none. steered: the pose by which it reaches
        nodes, if it steers by its scan.
        """
        x, y, held = seen.pose.x_m, seen.pose.y_m, frozenset(self._book.held)
        speed = max(abs(seen.motion.speed_mps), asked_mps)
        if self.zone() is not None and self._sense_zone(held, seen, speed):
            return
        at = steered or seen.pose
        region_m = 0.0 if steered else arrival_region_m(self._config, seen)  # walls are exact
        track.pass_nodes(at.x_m, at.y_m, speed < _CREEP_MPS, region_m)
        self.committed = track.committed(body.pose.x_m, body.pose.y_m,
                                         max(abs(body.motion.speed_mps), asked_mps))
        self.is_inside = self.would_be_inside(track, held, seen, speed)
        self.was_brought = self.was_brought and not self.is_inside
        if speed < STILL_MPS and (not self.is_inside or self._is_off_its_end(track, x, y)):
            track = self.find_place(track, seen, goal)
        if self._guide is not None:
            driven = track.keep_to(self._guide.committed)  # which may shorten the track
            self.committed = min(max(self.committed, driven), len(track.nodes) - 1)
        if self.is_inside and self.committed == 0 and speed < STILL_MPS:
            self.standing_at = track.nodes[0]
            if self.floor is not None and self.floor.enter(track, self._book.held):
                self.standing_at = -1

    def _sense_zone(self, held: FrozenSet[int], seen: Odometry, speed_mps: float) -> bool:
        """Note where in a free zone the robot is; return whether it is in one still."""
        floor = self.zone_floor
        stays, self.is_inside, self.committed = floor.sense(self.track, held, seen, speed_mps)
        if stays and self.committed == 0:
            self.standing_at = floor.stands_at(self.track, speed_mps)
        return stays

    def would_be_inside(self, track: Track, held: FrozenSet[int], seen: Odometry,
                        speed_mps: float = inf) -> bool:
        """Return whether the body would be inside these nodes on a track."""
        return track.inside(
            held, seen.pose.x_m, seen.pose.y_m, self._config.position_error_m - seen.pose_error_m,
            speed_mps) or self._following.is_inside(track, held, seen)

    def _is_off_its_end(self, track: Track, x_m: float, y_m: float) -> bool:
        """Return whether the robot stands at the end of its track, off by more than the error."""
        return (len(track.nodes) == 1 and self.roadmap.off_node_m(track.nodes[0], x_m, y_m)
                > self._config.position_error_m)

    def find_place(self, track: Track, seen: Odometry, goal: int) -> Track:
        """
        Start a new track where the robot stands, on the way to its goal or back to where it was.

        Returns that, or the old one if it stands nowhere. A robot that rolled on too far gets the
        track of the edge that it is on, though it does not hold all of it: it stands until it
        does.
        """
        towards, held = goal if goal >= 0 else track.nodes[-1], self._book.held
        nodes = self.place(held, seen, towards) or self.place(held, seen, towards, True)
        if not nodes and self.was_brought:
            nodes = node_below(self.roadmap, seen.pose)
        if nodes:
            before, track = track, self.begin(nodes)
            if isinstance(track, RoundTrack):
                if not self.was_brought:
                    track.take_over(before)
                track.stands_in_curve(held, seen.pose,
                                      self._config.position_error_m - seen.pose_error_m)
            self.is_inside = (self.zone() is not None
                              or self.would_be_inside(track, frozenset(held), seen))
        return track

    def place(self, held: Nodes, seen: Odometry, towards: int = -1,
              strayed: bool = False) -> Nodes:
        """Return the track of a robot that stands inside `held`, () if it does not."""
        tolerance_m = self._config.position_error_m - seen.pose_error_m
        nodes = self.floor.place(held, seen) if self.floor is not None else ()
        nodes = nodes or locate(self.roadmap, held, seen.pose, tolerance_m, towards, strayed)
        return nodes or (locate_round(self.roadmap, self._config, held, seen.pose, tolerance_m)
                         if self._drives_round else ())

    def place_beside(self, held: Nodes, seen: Odometry) -> Nodes:
        """Return the track of a robot that has stopped beside a lane but inside `held`, or ()."""
        return next((nodes for nodes in lanes_beside(self.roadmap, held, seen.pose)
                     if self.would_be_inside(self._lay(nodes), frozenset(held), seen, 0.0)), ())

    def begin(self, nodes: Nodes) -> Track:
        """Return a new track, inside whose nodes the robot stands."""
        track = self.track = self._lay(nodes)
        self.committed, self.is_inside = len(nodes) - 1, True
        self.is_passing = False
        return track

    def leave_lane(self, nodes: Nodes, lanes: int) -> None:
        """Begin a track beside whose first lanes the robot passes an obstacle."""
        self.begin(nodes)
        self.committed, self.standing_at, self.is_passing = lanes, -1, True

    def forget(self) -> None:
        """Have no place: the robot joins anew."""
        self.track, self.is_inside, self.is_passing = None, False, False

    def _lay(self, nodes: Iterable[int]) -> Track:
        return (RoundTrack if self._drives_round else Track)(self.roadmap, self._config, nodes)

    def is_also_on(self, site: Site, seen: Odometry) -> bool:
        """Return whether body and way are on what another version has, with all held there."""
        if self.track is None or not self.is_inside:
            return False
        if self.zone() is not None:  # a zone survives a change as a whole, or not at all
            return site.free_zone_at(self.track.nodes[0]) is not None
        nodes, held = self.track.nodes[:self.committed + 1], frozenset(self._book.held)
        if not (all(map(site.is_point, nodes)) and all(map(site.joins, nodes, nodes[1:]))):
            return False
        track, x, y = Track(roadmap_of(site), self._config, nodes), seen.pose.x_m, seen.pose.y_m
        return held.issuperset(track.needed(x, y, self.committed)) and track.inside(
            held, x, y, self._config.position_error_m - seen.pose_error_m)

    def go_over(self, site: Site, floor: Optional[FreeFloor]) -> None:
        """Go by another version of the site, with no more of a track than cannot be helped."""
        self.roadmap, self.floor = roadmap_of(site), floor
        if self.track is not None:
            self.track = self._lay(self.track.nodes[:self.committed + 1])
