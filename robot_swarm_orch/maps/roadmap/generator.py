# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates the lanes and parking places that a fleet needs to serve given places."""

from typing import Callable, List, Mapping, NamedTuple, Sequence

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.findings import coordinates, Finding
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.rack_legs import without_racks
from robot_swarm_orch.maps.report import progress as progress_guarantee
from robot_swarm_orch.maps.roadmap import traffic
from robot_swarm_orch.maps.roadmap.candidates import Candidates, find_candidates
from robot_swarm_orch.maps.roadmap.diagnosis import Access, check_place
from robot_swarm_orch.maps.roadmap.draft import Draft, is_two_way
from robot_swarm_orch.maps.roadmap.finishing import Layout
from robot_swarm_orch.maps.roadmap.model import PlacePose, Roadmap
from robot_swarm_orch.maps.roadmap.network import Network
from robot_swarm_orch.maps.roadmap.output import site_mapping
from robot_swarm_orch.maps.roadmap.sidings import add_parking, add_passing_bays
from robot_swarm_orch.maps.roadmap.space import lengths, robot_of, Space
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.format import part
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.wording import counted

AREA_MAX_M2 = 100_000
"""The most free floor that a roadmap is generated for."""

_ATTEMPTS = 3
_EXTENSION_COST = 4.0  # factor on new lanes once most places have theirs: add as few as possible


class _Attempt(NamedTuple):
    """A network with its new parking places; missed: nodes that other lanes have shut out."""

    network: Network
    is_joined: np.ndarray
    parking: List[int]
    missed: List[int]


def generate_roadmap(site: Mapping[str, Json], floor: Floor, places: Sequence[PlacePose] = (),
                     robots: int = 1, avoid_racks: bool = True, keep_lanes: bool = True,
                     progress: Callable[[str], None] = lambda step: None) -> Roadmap:
    """
    Return a valid site in which each place is exactly where it was put, or else has a finding.

    site: the content of the site file so far, which gives the robots' size; its places need no
    lanes. places: more of them. keep_lanes: False drops the nodes that were generated before.
    progress: is told each step. Raises SiteError if no site can be made.
    """
    need(not site.get('free_zones') and not any(
        isinstance(device, dict) and device.get('kind') == 'lift'
        for device in part(site, 'devices', dict).values()),
        'lanes are generated for one level without free zones: add lifts and zones afterwards')
    draft = Draft(site, places)
    need(bool(draft.places), 'lanes are generated between places: add some first')
    area_m2 = np.count_nonzero(floor.free) * floor.resolution_m ** 2
    need(area_m2 <= AREA_MAX_M2, f'the map has {area_m2:,.0f} m2 of free floor, and '
         f'the limit is {AREA_MAX_M2:,}: check its resolution, or crop it')
    progress('measuring the floor')
    spots = list({node: draft.nodes[node] for _, node in draft.places.values()}.values())
    masked, racks = without_racks(floor, spots) if avoid_racks else (floor, [])
    space = Space(masked, robot_of(site))
    if not keep_lanes:
        draft.remove_nodes(draft.generated())
    draft.clear_walls(space)
    findings = _refuse_places(draft, space, floor)
    _need_site(bool(draft.places), findings)
    draft.clear_places(space.gap_m)
    progress('laying lanes')
    best = _best_attempt(draft, space, robots)
    progress('checking the roadmap')
    access = Access(space, best.network.points[best.is_joined])
    layout = Layout(best.network, best.is_joined, len(draft.nodes))
    findings += _refuse_unreached(draft, best.is_joined, access)
    _need_site(bool(layout.lanes), findings)
    mapping = site_mapping(draft, space, layout, best.parking)
    findings += [*_check_fleet(_loaded(mapping, findings), robots), *racks, *access.rooms()]
    return Roadmap(mapping, tuple(dict.fromkeys(findings)))


def _need_site(is_possible: bool, findings: Sequence[Finding]) -> None:
    need(is_possible, _with_findings(
        'no lane can be laid: check the places, the footprint radius and the pose error',
        findings))


def _with_findings(text: str, findings: Sequence[Finding]) -> str:
    return '\n  '.join([text, *(f'{finding.text}: {finding.remedy}' for finding in findings)])


def _refuse_places(draft: Draft, space: Space, floor: Floor) -> List[Finding]:
    """Remove the places without lanes where no robot can stand; of two, the first one stays."""
    taken = {node: draft.nodes[node] for node in sorted(draft.with_lanes() - draft.generated())}
    findings = []
    for name, (_, node) in list(draft.places.items()):
        if node in taken or name not in draft.places:
            continue
        finding = check_place(space, floor, name, draft.nodes[node], taken)
        if finding is None:
            taken[node] = draft.nodes[node]
        else:
            findings.append(finding)
            draft.remove_nodes({node})
    return findings


def _refuse_unreached(draft: Draft, is_joined: np.ndarray, access: Access) -> List[Finding]:
    """Remove the places that no lane leads to, and report such nodes that were drawn by hand."""
    place_at = {node: name for name, (_, node) in draft.places.items()}
    generated, findings = draft.generated(), []
    for (node, at), is_reached in zip(draft.nodes.items(), is_joined):
        if not is_reached and node in place_at:
            findings += access.refusal(place_at[node], at)
            for name in [name for name, place in draft.places.items() if place[1] == node]:
                draft.remove_place(name)
        elif not is_reached and node not in generated:
            findings.append(Finding(
                'lane', at, f'the node {node} at {coordinates(at)} is left out, because no lanes '
                'fit to it and back', 'draw it again with its lanes'))
    return findings


def _best_attempt(draft: Draft, space: Space, robots: int) -> _Attempt:
    """Build the network. If lanes shut out places or parking, build those first."""
    number = {name: index for index, name in enumerate(draft.nodes)}
    nodes = np.array([space.from_map(at) for at in draft.nodes.values()])
    kept = [nodes[[number[row[0]], number[row[1]]]] for row in draft.edges]
    on_lanes = [np.linspace(a, b, 2 * min(int(lengths(b - a) / space.gap_m), 200) + 1)
                for a, b in kept]
    candidates = find_candidates(
        space, nodes, {number[node]: yaw for node, yaw in draft.yaws_deg().items()},
        np.vstack([np.zeros((0, 2)), *on_lanes]))
    parking = max(0, robots - sum(kind == 'parking' for kind, _ in draft.places.values()))
    with_lanes = draft.with_lanes()
    new = [index for name, index in number.items() if name not in with_lanes]
    if 2 * sum(node in with_lanes for _, node in draft.places.values()) > len(draft.places):
        candidates = candidates._replace(costs=_EXTENSION_COST * candidates.costs)
        new = []
    generated = draft.generated()
    wanted = [index for name, index in number.items() if name not in generated]
    attempts: List[_Attempt] = []
    while len(attempts) < _ATTEMPTS:
        last = _attempt(_network(draft, space, candidates), wanted, new, parking, attempts)
        attempts.append(last)
        if not last.missed and (len(last.parking) == parking or len(attempts) > 1):
            break
    return min(attempts, key=lambda attempt: (len(attempt.missed), -len(attempt.parking)))


def _network(draft: Draft, space: Space, candidates: Candidates) -> Network:
    number = {name: index for index, name in enumerate(draft.nodes)}
    network = Network(space, candidates, len(number),
                      [number[node] for _, node in draft.places.values()])
    for index, row in enumerate(draft.edges):
        a, b = number[row[0]], number[row[1]]
        network.add_lane(a, b, is_two_way(row), index,
                         draft.may_split(row) and (b, a) not in network.lanes)
    return network


def _attempt(network: Network, wanted: List[int], new: List[int], parking: int,
             earlier: List[_Attempt]) -> _Attempt:
    """Join the wanted nodes. After an earlier attempt, save room with single lanes."""
    nodes = traffic.reachable(network, wanted)
    first = [node for attempt in reversed(earlier) for node in attempt.missed]
    is_tight = len(earlier) > bool(first)
    traffic.connect_all(network, list(dict.fromkeys(first + nodes)), is_tight)
    is_joined = traffic.joined(network, nodes)
    served = sorted((node for node in nodes if is_joined[node]),
                    key=lambda node: not network.is_place[node])
    parked = add_parking(network, served, parking) if is_tight else []
    traffic.add_shortcuts(network, served, new)
    parked += add_parking(network, served, parking - len(parked))
    add_passing_bays(network)
    is_joined = traffic.joined(network, served)
    return _Attempt(network, is_joined, [node for node in parked if is_joined[node]],
                    [node for node in nodes if not is_joined[node]])


def _loaded(mapping: Document, findings: Sequence[Finding]) -> Site:
    """Load the site. If a rule names a place that was left out, the error says why it was."""
    try:
        return load_site(mapping)
    except SiteError as error:
        raise SiteError(_with_findings(str(error), findings)) from error


def _check_fleet(site: Site, robots: int) -> List[Finding]:
    """Return what the site lacks for the fleet."""
    findings = []
    if len(site.parking) < robots:
        findings.append(Finding(
            'fleet', None, f'there is room for {counted(len(site.parking), "parking place")}, and '
            f'the fleet has {counted(robots, "robot")}', 'use fewer robots, or free more floor'))
    verdict = progress_guarantee(site, robots)
    if not verdict.holds:
        findings.append(Finding('fleet', None, verdict.text, ' '.join(verdict.advice)))
    return findings
