# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether a fleet can always get out of its own way on a site.

The guarantee holds if, wherever the robots stand, there are moves that bring any one of them to
any node; `deadlock_solver.py` then finds such moves. Each of two conditions is sufficient:

*   Free nodes: enough nodes stay free to clear the longest single lane (here).
*   Sidings: every robot can be put out of the way, with one siding to spare (`sidings.py`).

Lane orientations and no-turn nodes leave both intact, because a robot can drive any open lane
whatever it did before. Lanes that are closed to some robot type are not counted on, nor are deep
lanes, which may be full.

docs/concepts/progress.md has the argument for both.
"""

from dataclasses import dataclass
from itertools import islice
from typing import FrozenSet, List, NamedTuple, Optional, Set, Tuple

from robot_swarm_orch.routing.move_graph import Lane, Move, MoveGraph
from robot_swarm_orch.routing.sidings import find_sidings, is_strongly_connected, siding_sites
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.format import some
from robot_swarm_orch.types import Nodes
from robot_swarm_orch.util.graphs import adjacency, bridges
from robot_swarm_orch.util.wording import counted

_ADVICE_MAX = 5
_NODES_TO_PASS = 4  # free nodes that one trip can need on a crowded site

_DENSE = 0.6
"""With robots on more than this share of the nodes, each trip to a charger moves most of them."""
_DENSE_WARNING = ('; but the site is so full that making way may use more than the chargers '
                  'supply: use fewer robots, or add parking places')


@dataclass(frozen=True)
class Verdict:
    """
    Whether the progress guarantee holds for a site and a number of robots.

    reason: why, as a clause. advice: what to change if it does not hold. nodes: the names of the
    nodes that the advice is about.
    """

    holds: bool
    reason: str
    advice: Tuple[str, ...] = ()
    nodes: Tuple[str, ...] = ()


class _SingleLane(NamedTuple):
    """A stretch without a branch or an alternative, and the free nodes that clearing it takes."""

    nodes: Nodes
    needs: int


def is_dense(site: Site, robots: int) -> bool:
    """Return whether robots fill most nodes and not all can park, so that charging takes long."""
    return robots > max(_DENSE * len(site.standing_nodes),
                        len(site.parking) + len(site.chargers))


def is_crowded(site: Site, robots: int) -> bool:
    """Return whether so few nodes are free that one trip needs them all to pass the others."""
    return len(site.standing_nodes) - robots <= _NODES_TO_PASS and is_dense(site, robots)


def check_progress(site: Site, robots: int) -> Verdict:
    """Return whether every feasible order ends on a site with this many robots."""
    if site.free_zones:
        return Verdict(False, 'robots steer freely in free zones, where they can get stuck', (
            f'replace the free zones with lanes: {some(zone.name for zone in site.free_zones)}',))
    if robots <= 1:
        return Verdict(True, 'a single robot meets no other')
    closed = frozenset(lane for rules in site.driving.values() for lane in rules.loaded.closed)
    verdict = _check_moves(site, robots, closed)
    if verdict.holds or not closed or not _check_moves(site, robots, frozenset()).holds:
        return verdict
    names = site.node_names
    return Verdict(
        False, 'robots may need lanes to pass each other that not all robot types can drive',
        ('allow turning at these lanes, or change their orientation: '
         + some(f'{names[a]} -> {names[b]}' for a, b in sorted(closed)),),
        tuple(sorted({names[node] for lane in closed for node in lane})))


def _check_moves(site: Site, robots: int, closed: FrozenSet[Lane]) -> Verdict:
    """Return the verdict if nobody uses some lanes."""
    graph = MoveGraph(site)
    nodes = list(site.standing_nodes)
    moves = [move for node in nodes for move in graph.moves_from(node)
             if closed.isdisjoint(move.lanes) and not site.deep_lane_at(move.end)]
    plain = [move for move in moves if not _restriction(site, move, robots)]
    lanes = _single_lanes(site, plain) if is_strongly_connected(nodes, plain) else None
    free = len(nodes) - robots
    if lanes is not None and free >= lanes[0].needs:
        is_full = bool(site.chargers) and robots > _DENSE * len(nodes)
        return Verdict(True, f'{free} nodes stay free, and robots need at most {lanes[0].needs} '
                             'to pass each other' + _DENSE_WARNING * is_full)
    sidings = find_sidings(site, nodes, moves, robots)
    if len(sidings) > robots:
        return Verdict(True, 'there is a siding off the lanes for every robot, and a spare one')
    missing = robots + 1 - len(sidings)
    beside = [site.node_names[node] for node in islice(
        siding_sites(site, nodes, moves, robots, sidings), min(missing + 1, _ADVICE_MAX))]
    more = [f'add {missing} parking place{"s" * (missing > 1)} for all robot types, each on a '
            f'short lane of its own from {" or ".join(beside)}'] if beside else []
    if lanes is None:
        return _restricted(site, moves, robots, sidings, more)
    return _too_narrow(site, lanes, len(nodes), robots, more)


def _alternatives(*options: List[str]) -> Tuple[str, ...]:
    """Return advice of which one option is enough; all lines of that option are needed."""
    return tuple(('and ' if line else 'or ' if number else '') + text
                 for number, option in enumerate(filter(None, options))
                 for line, text in enumerate(option))


def _restriction(site: Site, move: Move, robots: int) -> str:
    """Return what to change so that a move needs nothing but a free end; '' if that is so."""
    names = site.node_names
    beside = [node for node in sorted(move.locks)
              if node != move.end and site.is_point(node) and node not in site.guards]
    if beside:
        ends = ' - '.join(names[node] for node in sorted((move.start, move.end)))
        return f'move {names[beside[0]]} away from the lane {ends}, which locks it'
    for area in (site.areas[index] for index in move.areas):
        if area.robots_max < min(robots, len(area.nodes)):
            return f'remove robots_max from the area {area.name}'
    for area in site.areas if site.kinds_at(*move.path) is not None else ():
        if area.only and not area.nodes.isdisjoint(move.path):
            return f'open the area {area.name} to all robot types'
    return ''


def _single_lanes(site: Site, moves: List[Move]) -> List[_SingleLane]:
    """Return the single lanes, the most demanding first. Directions do not matter for this."""
    pairs = sorted({(min(move.start, move.end), max(move.start, move.end)) for move in moves})
    neighbours = adjacency(pairs, both_ways=True)
    has_branches = any(len(near) > 2 for near in neighbours.values())
    lanes = [_SingleLane((), 1 + has_branches)]
    seen: Set[Tuple[int, int]] = set()
    for pair in sorted(bridges(site.node_count, pairs)):
        for start, following in (pair, pair[::-1]):
            if len(neighbours[start]) == 2 or (start, following) in seen:
                continue
            lane = [start, following]
            while len(neighbours[lane[-1]]) == 2:
                lane.append(next(node for node in neighbours[lane[-1]] if node != lane[-2]))
            seen.add((lane[-1], lane[-2]))
            dead_ends = sum(len(neighbours[end]) == 1 for end in (lane[0], lane[-1]))
            # All of the lane has to be free, and between two junctions one node to step aside.
            lanes.append(_SingleLane(tuple(lane), len(lane) + (not dead_ends)))
    return sorted(lanes, key=lambda lane: -lane.needs)


def _too_narrow(site: Site, lanes: List[_SingleLane], nodes: int, robots: int,
                more: List[str]) -> Verdict:
    """Return the verdict on a site that lacks free nodes."""
    names, needs = site.node_names, lanes[0].needs
    bays = [(lane, bay) for lane in lanes
            if lane.needs > nodes - robots and (bay := _bay_for(lane)) is not None]
    advice = [f'add a passing bay beside {names[bay]}, on the single lane from '
              f'{names[lane.nodes[0]]} to {names[lane.nodes[-1]]}'
              for lane, bay in bays[:_ADVICE_MAX]]
    reason = ('the site is one lane on which robots cannot pass each other' if needs == nodes else
              f'robots need {needs} free nodes to pass each other, but {robots} robots leave '
              f'{nodes - robots}')
    fewer = [f'use at most {counted(max(1, nodes - needs), "robot")}']
    if robots > nodes:
        return Verdict(False, f'they do not fit on the {nodes} nodes where robots can stand',
                       _alternatives(more, fewer))
    return Verdict(False, reason, _alternatives(advice, more, fewer),
                   tuple(names[bay] for _, bay in bays))


def _bay_for(lane: _SingleLane) -> Optional[int]:
    """Return the node at which a bay halves a lane, None if the lane is too short for that."""
    return lane.nodes[len(lane.nodes) // 2] if len(lane.nodes) > 2 else None


def _restricted(site: Site, moves: List[Move], robots: int, sidings: FrozenSet[int],
                more: List[str]) -> Verdict:
    """Return the verdict on a site whose areas or close lanes leave only the second condition."""
    changes = {_restriction(site, move, robots): move for move in moves}
    changes.pop('', None)
    first = list(changes)[:_ADVICE_MAX]
    rest = len(changes) - len(first)
    found = some(site.node_names[node] for node in sorted(sidings)) if sidings else 'none'
    return Verdict(
        False, f'with its areas or close lanes the site needs {robots + 1} sidings that robots '
        f'can always reach, and has {len(sidings)} ({found})',
        _alternatives(more, first + [f'make {rest} more such changes'] * bool(rest)),
        tuple(dict.fromkeys(site.node_names[changes[change].end] for change in first)))
