# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Lays the lanes for all places of a draft, and finds out which places they reach."""

from functools import partial
from typing import List, NamedTuple, Set, Tuple

import numpy as np
from robot_swarm_orch.maps.roadmap import traffic
from robot_swarm_orch.maps.roadmap.bypasses import add_bypasses
from robot_swarm_orch.maps.roadmap.candidates import Candidates, find_candidates
from robot_swarm_orch.maps.roadmap.doorways import Doorways
from robot_swarm_orch.maps.roadmap.draft import Draft, is_two_way
from robot_swarm_orch.maps.roadmap.finishing import Layout
from robot_swarm_orch.maps.roadmap.network import Network
from robot_swarm_orch.maps.roadmap.repair import repaired
from robot_swarm_orch.maps.roadmap.sidings import add_parking, add_passing_bays
from robot_swarm_orch.maps.roadmap.space import lengths, Space

_ATTEMPTS = 3
_EXTENSION_COST = 4.0  # factor on new lanes once most places have theirs: add as few as possible


class _Attempt(NamedTuple):
    """
    A network with its new parking places.

    missed: nodes that other lanes have shut out. reached: how many of the wanted nodes it joins.
    """

    network: Network
    is_joined: np.ndarray
    parking: List[int]
    missed: List[int]
    reached: int
    is_complete: bool

    def score(self) -> Tuple[int, int]:
        """Return what is greater for a better attempt."""
        return self.reached, len(self.parking)


class Construction(NamedTuple):
    """
    A draft with its lanes and new parking places.

    joined: the draft's nodes that lanes lead to and from. points: of all such nodes, new ones too.
    """

    draft: Draft
    layout: Layout
    parking: List[int]
    joined: Set[str]
    points: np.ndarray

    def reached_places(self) -> Set[str]:
        """Return the draft's places that robots can reach and leave."""
        return {name for name, (_, node) in self.draft.places.items() if node in self.joined}


def construct(draft: Draft, space: Space, robots: int) -> Construction:
    """
    Lay the lanes, and narrow ones only if ordinary ones do not do.

    The draft loses the generated lanes that are too close to its places.
    """
    draft.clear_places(space.gap_m)
    doorways = Doorways(space)
    best = None
    if _may_be_wide(draft, space):
        best = _best_attempt(draft, space.wide, doorways, robots)
    if best is None or space is not space.wide and not best.is_complete:
        narrow = _best_attempt(draft, space, doorways, robots)
        best = narrow if best is None else max(best, narrow, key=_Attempt.score)
    joined = {node for node, is_joined in zip(draft.nodes, best.is_joined) if is_joined}
    return Construction(draft, Layout(best.network, best.is_joined, len(draft.nodes)),
                        best.parking, joined, best.network.points[best.is_joined])


def _may_be_wide(draft: Draft, space: Space) -> bool:
    """Return whether all places that lack lanes have the room for ordinary ones."""
    new = set(draft.places_by_node()) - draft.with_lanes()
    return space is space.wide or all(
        space.wide.room_m(space.from_map(draft.nodes[node])) >= space.wide.side_m for node in new)


def _best_attempt(draft: Draft, space: Space, doorways: Doorways, robots: int) -> _Attempt:
    """Build the network. If lanes shut out places or parking, build those first."""
    number = {name: index for index, name in enumerate(draft.nodes)}
    nodes = np.array([space.from_map(at) for at in draft.nodes.values()])
    kept = [nodes[[number[row[0]], number[row[1]]]] for row in draft.edges]
    on_lanes = [np.linspace(a, b, 2 * min(int(lengths(b - a) / space.gap_m), 200) + 1)
                for a, b in kept]
    candidates = find_candidates(
        space, doorways, nodes, {number[node]: yaw for node, yaw in draft.yaws_deg().items()},
        np.vstack([np.zeros((0, 2)), *on_lanes]))
    parking = max(0, robots - sum(kind == 'parking' for kind, _ in draft.places.values()))
    with_lanes = draft.with_lanes()
    new = [index for name, index in number.items() if name not in with_lanes]
    if 2 * sum(node in with_lanes for _, node in draft.places.values()) > len(draft.places):
        candidates = candidates._replace(costs=_EXTENSION_COST * candidates.costs)
        new = []
    generated = draft.generated()
    wanted = [index for name, index in number.items() if name not in generated]
    rests = [number[node] for kind, node in draft.places.values()
             if kind in ('parking', 'charger')]
    attempt = partial(_attempt, wanted=wanted, new=new, rests=rests, parking=parking)
    attempts: List[_Attempt] = []
    while len(attempts) < _ATTEMPTS:
        last = attempt(_network(draft, space, candidates), attempts)
        attempts.append(last)
        if not last.missed and (len(last.parking) == parking or len(attempts) > 1):
            break
    best = max(range(len(attempts)), key=lambda index: attempts[index].score())
    if attempts[best].reached < len(wanted) and space is not space.wide:
        attempts.append(attempt(_network(draft, space, candidates), attempts[:best],
                                may_repair=True))
    return max(attempts, key=_Attempt.score)


def _network(draft: Draft, space: Space, candidates: Candidates) -> Network:
    number = {name: index for index, name in enumerate(draft.nodes)}
    network = Network(space, candidates, len(number),
                      [number[node] for _, node in draft.places.values()])
    for index, row in enumerate(draft.edges):
        a, b = number[row[0]], number[row[1]]
        network.add_lane(a, b, is_two_way(row), index,
                         draft.may_split(row) and (b, a) not in network.lanes)
    return network


def _attempt(network: Network, earlier: List[_Attempt], wanted: List[int], new: List[int],
             rests: List[int], parking: int, may_repair: bool = False) -> _Attempt:
    """Join the wanted nodes. After an earlier attempt, save room with single lanes."""
    nodes = traffic.reachable(network, wanted)
    first = [node for attempt in reversed(earlier) for node in attempt.missed]
    is_tight = len(earlier) > bool(first)
    traffic.connect_all(network, list(dict.fromkeys(first + nodes)), is_tight)
    if may_repair:
        nodes = list(dict.fromkeys(nodes + wanted))
        network = repaired(network, nodes)
    is_joined = traffic.joined(network, nodes)
    served = sorted((node for node in nodes if is_joined[node]),
                    key=lambda node: not network.is_place[node])
    parked = add_parking(network, served, parking) if is_tight else []
    traffic.add_shortcuts(network, served, new)
    parked += add_parking(network, served, parking - len(parked))
    add_bypasses(network, served, rests)
    add_passing_bays(network)
    is_joined = traffic.joined(network, served)
    parked, reached = [node for node in parked if is_joined[node]], int(is_joined[wanted].sum())
    return _Attempt(network, is_joined, parked, [node for node in nodes if not is_joined[node]],
                    reached, reached == len(wanted) and len(parked) == parking)
