# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Making way: the leader advises a robot to go to a neighbouring node, or along a route.

Advice changes what the robot wants, never what it may do: the node is given by the keeper like any
other. To ignore it costs somebody time.
"""

from math import inf

# Advice that is not repeated is forgotten after this long [s].
ADVICE_S = 2.0


class Advice:
    """The advice that one robot follows."""

    def __init__(self):
        """Start without any."""
        self._node, self._route, self._until_s = -1, (), -inf

    def hear(self, now_s: float, node: int, route=()) -> None:
        """Take in the node that the leader advises the robot to go to, or a whole route."""
        self._node, self._route = route[-1] if route else node, tuple(route)
        self._until_s = now_s + ADVICE_S

    def forget(self) -> None:
        """Follow no advice until new advice comes."""
        self._node = -1

    def lead(self, now_s: float, track, committed: int, standing_at: int, held) -> bool:
        """
        Lead a track (base.Track) to the advised node and no further; return whether that was done.

        committed: index of the first node of the track at which the robot can still stop.
        standing_at: the node that it stands at, -1 if none. held: the nodes that it holds. It
        wants nothing more until it stands there and has given back where it was: that is what
        somebody waits for.
        """
        node, here, site = self._node, track.nodes[0], track.roadmap.site
        if node < 0:
            return False
        if now_s > self._until_s or here == standing_at == node and held == (node,):
            self._node = -1
            return False
        if self._route:
            return self._lead_along(track, committed)
        if here == node and committed == 0:
            track.nodes = (here,)
        elif node in track.nodes[1:2] and committed <= 1 or standing_at == here and (
                site.is_edge(here, node)):
            track.nodes = (here, node)
        elif site.devices and (way := site.passages.get((here, node))) and (
                standing_at == here or track.nodes[1:] == way):
            track.nodes = (here, *way)  # nobody stops in a doorway
        else:
            return False  # it could not stop there any more
        return True

    def _lead_along(self, track, committed: int) -> bool:
        """Lead a track along the rest of the advised route, if it is on that or leads to it."""
        if track.nodes[0] in self._route:
            rest = self._route[self._route.index(track.nodes[0]):]
        elif self._route[0] in track.nodes:
            rest = track.nodes[:track.nodes.index(self._route[0])] + self._route
        else:
            return False
        if rest[:committed + 1] != track.nodes[:committed + 1] or not all(
                map(track.roadmap.site.is_edge, rest, rest[1:])):
            return False
        if rest != track.nodes:
            track.nodes = rest
        return True
