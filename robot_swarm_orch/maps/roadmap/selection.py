# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides which places the roadmap gets, if they do not all fit.

A place is accepted only if lanes reach it and every place accepted before it. Places that already
had lanes come first, so none is lost to a new one. Each trial starts from the site as it was
given, so a rejected place leaves no trace and blocks no other.

Places are tried in batches, and a batch that fails is divided, so a place is rejected only when it
fails alone. Usually all fit in the first trial.
"""

from enum import IntEnum
from typing import (
    Callable, Dict, FrozenSet, List, Mapping, NamedTuple, Optional, Sequence, Set, Tuple)

from robot_swarm_orch.maps.findings import coordinates, Finding, Point
from robot_swarm_orch.maps.roadmap.construction import Construction
from robot_swarm_orch.maps.roadmap.diagnosis import Access, blocking
from robot_swarm_orch.maps.roadmap.draft import Draft
from robot_swarm_orch.maps.roadmap.floor_parts import FloorParts
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.maps.roadmap.obstacles import Obstacles
from robot_swarm_orch.maps.roadmap.place_check import better_position, has_room, why_no_room
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Json


class Rank(IntEnum):
    """The order in which places are accepted."""

    CONNECTED = 0
    DISPLACES_LANES = 1  # it has lanes, but was put too close to generated ones
    NEW = 2


class Request(NamedTuple):
    """The places at one node, and the poses that put them there. A move is a second request."""

    names: Tuple[str, ...]
    at: Point
    rank: Rank
    poses: Tuple[PlacePose, ...]
    is_move: bool = False


class _Rejection(NamedTuple):
    request: Request
    cuts_off: Set[str]


def requests_of(before: Draft, after: Draft, poses: Sequence[PlacePose],
                gap_m: float) -> List[Request]:
    """Return the places of a site by rank. before, after: the site without and with the poses."""
    connected, displacing = before.with_lanes(), before.places_near_generated(gap_m)
    names_before = before.places_by_node()
    poses_at: Dict[str, List[PlacePose]] = {}
    for pose in poses:
        poses_at.setdefault(after.places[pose.name][1], []).append(pose)
    requests = []
    for node, names in after.places_by_node().items():
        request = Request(names, after.nodes[node], Rank.NEW, tuple(poses_at.get(node, ())))
        if node in connected:
            rank = Rank.DISPLACES_LANES if node in displacing else Rank.CONNECTED
            if before.nodes[node] == request.at:
                request = request._replace(rank=rank)
            else:
                requests.append(Request(names_before[node], before.nodes[node], rank, ()))
                request = request._replace(is_move=True)
        requests.append(request)
    return sorted(requests, key=lambda request: request.rank)


def _names(requests: Sequence[Request]) -> Set[str]:
    return {name for request in requests for name in request.names}


class Selection:
    """The places accepted so far. `result` has their lanes, and is None without any."""

    def __init__(self, site: Mapping[str, Json], obstacles: Obstacles, keep_lanes: bool,
                 construct: Callable[[Draft], Construction]):
        """Start without places."""
        self.result: Optional[Construction] = None
        self._site, self._space, self._obstacles = site, obstacles.space, obstacles
        self._keep_lanes, self._construct = keep_lanes, construct
        self._parts = FloorParts(self._space)
        self._accepted: List[Request] = []
        self._rejected: List[_Rejection] = []
        self._trials: Dict[FrozenSet[Request], Construction] = {}

    def add(self, batch: List[Request]) -> None:
        """Accept the requests that fit, and reject the others."""
        if not batch:
            return
        draft = self._draft([*self._accepted, *batch])
        if hopeless := self._hopeless(draft, batch):
            self._rejected += [_Rejection(request, set()) for request in hopeless]
            self.add([request for request in batch if request not in hopeless])
            return
        trial = self._trial(draft, batch)
        reached = trial.reached_places()
        missed = [request for request in batch if not reached.issuperset(request.names)]
        earlier = _names(self._accepted) - _names(batch)
        if not missed and earlier <= reached:
            self._accepted += batch
            self.result = trial
        elif parts := self._divide(batch, missed):
            for part in parts:
                self.add(part)
        else:
            # Where the site falls into two parts, name the smaller one.
            cut_off = earlier - reached
            if 0 < len(earlier & reached) < len(cut_off):
                cut_off = earlier & reached
            self._rejected += [_Rejection(request, cut_off) for request in batch]

    def findings(self, access: Optional[Access]) -> List[Finding]:
        """Return why each rejected request does not fit into `result`, which `access` is of."""
        kept = _names(self._accepted)
        taken = _taken(self.result.draft) if self.result else {}
        found: List[Finding] = []
        for rejection in self._rejected:
            if rejection.request.is_move or kept.isdisjoint(rejection.request.names):
                proposed = [finding.move_to for finding in found if finding.move_to]
                found += self._explain(rejection, taken, proposed, access)
        return found

    def rejected_positions(self) -> Set[Point]:
        """Return where only rejected places are."""
        return ({rejection.request.at for rejection in self._rejected}
                - {request.at for request in self._accepted})

    def _draft(self, requests: Sequence[Request]) -> Draft:
        """Return the site with only these places."""
        draft = Draft(self._site, [pose for request in requests for pose in request.poses])
        if not self._keep_lanes:
            draft.remove_nodes(draft.generated())
        wanted = _names(requests)
        draft.remove_nodes({node for name, (_, node) in draft.places.items()
                            if name not in wanted})
        draft.clear_walls(self._space)
        return draft

    def _hopeless(self, draft: Draft, batch: Sequence[Request]) -> List[Request]:
        """Return the requests that cannot fit, whatever becomes of the rest of their batch."""
        undecided = {draft.places[name][1] for name in _names(batch)}
        taken = {node: at for node, at in _taken(draft).items() if node not in undecided}
        reached = self._parts.around(self.result.points) if self.result else None
        return [request for request in _without_lanes(draft, batch)
                if not has_room(self._space, request.at, taken)
                or reached is not None and self._parts.at(request.at) not in reached]

    def _trial(self, draft: Draft, batch: Sequence[Request]) -> Construction:
        """Lay the lanes. Of two places that are too close to each other, the first takes part."""
        requests, taken = {*self._accepted, *batch}, draft.fixed_nodes()
        for request in _without_lanes(draft, [*self._accepted, *batch]):
            node = draft.places[request.names[0]][1]
            if not has_room(self._space, request.at, taken):
                draft.remove_nodes({node})
                requests = {other for other in requests if other.names[0] in draft.places}
            else:
                taken[node] = request.at
        key = frozenset(requests)
        if key not in self._trials:
            self._trials[key] = self._construct(draft)
        return self._trials[key]

    def _divide(self, batch: List[Request], missed: List[Request]) -> List[List[Request]]:
        """Return the parts in which to try a batch that failed; none if it is to be rejected."""
        last_rank = batch[-1].rank
        if any(request.rank < last_rank for request in missed):
            return [[request for request in batch if request.rank < last_rank],
                    [request for request in batch if request.rank == last_rank]]
        if 0 < len(missed) < len(batch):
            return [[request for request in batch if request not in missed], missed]
        if len(batch) > 1:
            return [batch[:len(batch) // 2], batch[len(batch) // 2:]]
        return []

    def _explain(self, rejection: _Rejection, taken: Dict[str, Point], proposed: List[Point],
                 access: Optional[Access]) -> List[Finding]:
        """Return the finding on a place, then any on its door. proposed: for other places."""
        request, space = rejection.request, self._space
        label, *others = request.names
        if others:
            label += f' (with {some(others)})'
        draft = self.result.draft if self.result else None
        if request.is_move and draft and request.names[0] in draft.places:
            label = f'the new position of {label}'
            own = draft.places[request.names[0]][1]
            taken = {node: at for node, at in taken.items() if node != own}
        named = _by_place(draft, taken) if draft else {}
        if not has_room(space, request.at, taken):
            finding = why_no_room(self._obstacles, label, request.at, named)
            target = better_position(space, request.at, [*taken.values(), *proposed],
                                     lambda at: access is None or access.reaches(at))
            found = [finding if target is None else finding._replace(
                remedy=f'move it to {coordinates(target)}', move_to=target)]
        elif access is None or draft is None:
            return []
        elif rejection.cuts_off and access.reaches(request.at):
            found = [blocking(space, label, request.at, sorted(rejection.cuts_off))]
        else:
            found = access.refusal(label, request.at, {
                name: at for name, at in named.items() if name in draft.places})
        return [found[0]._replace(place=request.names[0]), *found[1:]]


def _by_place(draft: Draft, nodes: Dict[str, Point]) -> Dict[str, Point]:
    """Return nodes under the names of their places, where they have one."""
    places = draft.places_by_node()
    return {places.get(node, (node,))[0]: at for node, at in nodes.items()}


def _taken(draft: Draft) -> Dict[str, Point]:
    """Return the nodes that a further place must keep clear of."""
    return {**draft.fixed_nodes(), **{node: draft.nodes[node] for node in draft.places_by_node()}}


def _without_lanes(draft: Draft, requests: Sequence[Request]) -> List[Request]:
    """Return the requests whose node has no lane in a draft, and has not been moved elsewhere."""
    with_lanes = draft.with_lanes()
    nodes = (draft.places[request.names[0]][1] for request in requests)
    return [request for request, node in zip(requests, nodes)
            if node not in with_lanes and draft.nodes[node] == request.at]
