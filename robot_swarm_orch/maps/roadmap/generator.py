# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates the lanes and parking places that a fleet needs to serve given places."""

from itertools import count
from typing import Callable, List, Mapping, Sequence, Tuple

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.findings import coordinates, Finding
from robot_swarm_orch.maps.map_file import Floor
from robot_swarm_orch.maps.rack_legs import without_racks
from robot_swarm_orch.maps.report import progress as progress_guarantee
from robot_swarm_orch.maps.roadmap.construction import construct, Construction
from robot_swarm_orch.maps.roadmap.diagnosis import Access
from robot_swarm_orch.maps.roadmap.draft import Draft
from robot_swarm_orch.maps.roadmap.model import PlacePose, Roadmap
from robot_swarm_orch.maps.roadmap.obstacles import Obstacles
from robot_swarm_orch.maps.roadmap.output import site_mapping
from robot_swarm_orch.maps.roadmap.selection import requests_of, Selection
from robot_swarm_orch.maps.roadmap.space import robot_of, Space
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.site.format import part
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.wording import counted

AREA_MAX_M2 = 100_000
"""The most free floor that a roadmap is generated for."""

_ORDER = ('place', 'door', 'fleet', 'lane', 'rack')  # what costs a place comes first


def generate_roadmap(site: Mapping[str, Json], floor: Floor, places: Sequence[PlacePose] = (),
                     robots: int = 1, avoid_racks: bool = True, keep_lanes: bool = True,
                     progress: Callable[[str], None] = lambda step: None) -> Roadmap:
    """
    Return a valid site in which each place is exactly where it was put, or else has a finding.

    A place that has lanes is never left out for one that has none, and stays where it is if it
    cannot be moved.

    site: the content of the site file so far, which gives the robots' size; its places need no
    lanes. places: more of them. keep_lanes: False drops the nodes that were generated before.
    progress: is told each step. Raises SiteError if no site can be made.
    """
    need(not site.get('free_zones') and not any(
        isinstance(device, dict) and device.get('kind') == 'lift'
        for device in part(site, 'devices', dict).values()),
        'lanes are generated for one level without free zones: add lifts and zones afterwards')
    before, draft = Draft(site, ()), Draft(site, places)
    need(bool(draft.places), 'lanes are generated between places: add some first')
    area_m2 = int(np.count_nonzero(floor.free)) * floor.resolution_m ** 2
    need(area_m2 <= AREA_MAX_M2, f'the map has {area_m2:,.0f} m2 of free floor, and '
         f'the limit is {AREA_MAX_M2:,}: check its resolution, or crop it')
    progress('measuring the floor')
    spots = list(dict.fromkeys(one.nodes[node] for one in (draft, before)
                               for node in one.places_by_node()))
    robot, trials = robot_of(site), count(1)

    def measure(one: Floor) -> Space:
        return Space(one, robot).with_narrow_lanes()

    def lay_lanes(trial: Draft) -> Construction:
        number = next(trials)
        progress('laying lanes' if number == 1 else f'finding the places that fit, trial {number}')
        return construct(trial, space, robots)
    while True:
        masked, racks = without_racks(floor, spots) if avoid_racks else (floor, [])
        space = measure(masked)
        obstacles = Obstacles(space, floor)
        selection = Selection(site, obstacles, keep_lanes, lay_lanes)
        selection.add(requests_of(before, draft, places, space.gap_m))
        # A place under a suspected rack opens it to all lanes, so close it if that is left out.
        opened_in_vain = selection.rejected_positions().intersection(spots).intersection(
            finding.at for finding in racks)
        if not opened_in_vain:
            break
        spots = [spot for spot in spots if spot not in opened_in_vain]
    result = selection.result
    if result is None:
        raise _no_site(selection.findings(None))
    progress('checking the roadmap')
    findings = [*selection.findings(Access(obstacles, result.points, measure)),
                *_unreached_nodes(result)]
    if not result.layout.lanes:
        raise _no_site(_by_urgency(findings))
    mapping = site_mapping(result.draft, space, result.layout, result.parking,
                           reserved={*draft.places, *draft.places_by_node()})
    findings += [*_check_fleet(_loaded(mapping, findings), robots), *racks]
    return Roadmap(mapping, _by_urgency(findings))


def _by_urgency(findings: Sequence[Finding]) -> Tuple[Finding, ...]:
    return tuple(sorted(dict.fromkeys(findings), key=lambda finding: _ORDER.index(finding.kind)))


def _no_site(findings: Sequence[Finding]) -> SiteError:
    return SiteError(_with_findings(
        'no lane can be laid: check the places, the footprint radius and the pose error',
        findings))


def _with_findings(text: str, findings: Sequence[Finding]) -> str:
    return '\n  '.join([text, *(f'{finding.text}: {finding.remedy}' for finding in findings)])


def _unreached_nodes(result: Construction) -> List[Finding]:
    """Report the nodes that were drawn by hand, and that no lane leads to."""
    generated = result.draft.generated()
    return [Finding('lane', at, f'the node {node} at {coordinates(at)} is left out, because no '
                    'lanes fit to it and back', 'draw it again with its lanes')
            for node, at in result.draft.nodes.items()
            if node not in result.joined and node not in generated]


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
