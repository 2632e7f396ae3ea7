# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Determines the level of a robot whose localization has one map per level.

All levels of a site lie in one plane. A localisation knows nothing of that: it says where on one
map the robot is, and that map's origin lies somewhere in the plane. So the level has to be known
first, and it changes in two ways only:

* In the cabin of a lift, when a fresh lease says that it stands open at another level. Then the
  localisation is told the map to go by, and where on it the robot is. Until its poses agree, the
  robot is outside what it holds, and stands.
* When a program starts, by what the log says that the robot owns. In a cabin any of its levels
  will do, since the lease corrects that before the robot may leave. Before a cabin that it was
  given two levels may fit: then it has no pose, and stands until a person has enrolled it anew.
"""

from dataclasses import replace
from math import inf
from typing import Dict, FrozenSet, Iterable, NamedTuple, Optional, Protocol

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.track.nearest_node import locate
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Grant, Nodes, Odometry, Pose

_AGAIN_S = 2.0
"""A localisation whose poses do not agree with the new level is told again after so long [s]."""


class Move(NamedTuple):
    """What to tell a localisation: the level whose map counts; and where on it the robot is."""

    level: str
    pose: Optional[Pose] = None


class _Clock(Protocol):
    """The part of `LeaseClock` that is used here."""

    until_s: float
    open_nodes: FrozenSet[int]


class _Book(Protocol):
    """The part of `AuthorityBook` that is used here."""

    boot_id: int


class _Agent(Protocol):
    """The part of `RobotAgent` that is used here; importing it would be circular."""

    site: Site
    config: RobotConfig

    @property
    def track(self) -> Optional[Track]:
        """Return the robot's track, None before it has joined."""

    @property
    def clock(self) -> _Clock:
        """Return its lease clock."""

    @property
    def book(self) -> _Book:
        """Return its reservations."""


class LevelMaps:
    """Follows one robot (agent.RobotAgent) from level to level."""

    def __init__(self) -> None:
        """Know nothing yet."""
        self.level = ''
        self.trouble = ''
        self._owned: Nodes = ()
        self._move: Optional[Move] = None
        self._last: Optional[Move] = None  # of the newest ride
        self._told_s = -inf

    def take_move(self) -> Optional[Move]:
        """Return what the localisation has to hear, None if nothing is new."""
        move, self._move = self._move, None
        return move

    def place(self, agent: _Agent, seen: Odometry, grants: Iterable[Grant],
              now_s: float) -> Optional[Odometry]:
        """Return odometry with its pose in the plane, None while the level is in doubt."""
        site = agent.site
        if not site.rides:
            return seen
        if agent.track is None:
            self._join(agent, seen, grants)
        else:
            self._ride(agent, agent.track.nodes[0], seen, now_s)
        return None if self.trouble else _in_plane(site, self.level, seen)

    def _ride(self, agent: _Agent, here: int, seen: Odometry, now_s: float) -> None:
        """Go over to another level where the lift stands open."""
        site = agent.site
        if now_s >= agent.clock.until_s or here not in site.guards:
            return
        at = site.guards[here].cabin & agent.clock.open_nodes
        if not at:
            return
        (node,) = at
        level = site.levels[node]
        if here in at:
            if level != self.level:  # its localisation has noticed by itself
                self.level, self._move = level, Move(level)
            return
        if level != self.level:
            before = _in_plane(site, self.level, seen).pose
            x_m, y_m = (site.xy[node] - site.xy[here]
                        - site.origins.get(level, (0.0, 0.0))).tolist()
            self.level = level
            self._last = Move(level, replace(before, x_m=before.x_m + x_m, y_m=before.y_m + y_m))
        elif now_s < self._told_s + _AGAIN_S:
            return
        self._move, self._told_s = self._last, now_s

    def _join(self, agent: _Agent, seen: Odometry, grants: Iterable[Grant]) -> None:
        """Find the level by what the log says that the robot owns."""
        site = agent.site
        for grant in grants:
            if grant.boot_id == agent.book.boot_id:
                self._owned = grant.nodes
        before, fits = self.level, self._fitting(agent, seen)
        is_in_cabin = all(len(nodes) == 1 and nodes[0] in site.guards for nodes in fits.values())
        self.trouble = '' if len(fits) < 2 or is_in_cabin else (
            f'it has reserved nodes in front of a lift at {" and ".join(sorted(fits))}, and '
            'could be on either level: clear it, and enrol it at its current node')
        owned = [site.levels[node] for node in self._owned if node in site.levels]
        if self.level not in (fits or owned):
            self.level = next(iter((*fits, *owned, *site.levels.values())))
        if self.level != before:
            self._move = Move(self.level)

    def _fitting(self, agent: _Agent, seen: Odometry) -> Dict[str, Nodes]:
        """Return the levels on which the robot is inside what it owns, with its track there."""
        site, room_m = agent.site, agent.config.position_error_m - seen.pose_error_m
        levels = dict.fromkeys(site.levels[node] for node in self._owned if node in site.levels)
        found = {level: locate(roadmap_of(site), self._owned, _in_plane(site, level, seen).pose,
                               room_m) for level in levels}
        return {level: nodes for level, nodes in found.items() if nodes}


def _in_plane(site: Site, level: str, seen: Odometry) -> Odometry:
    """Return odometry on a level's map as it is in the plane."""
    x_m, y_m = site.origins.get(level, (0.0, 0.0))
    return replace(seen, pose=replace(seen.pose, x_m=seen.pose.x_m + x_m,
                                      y_m=seen.pose.y_m + y_m))
