# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map places SITE --add TABLE`: extends a site by the places of a table."""

import argparse
from pathlib import Path
import sys
from typing import Dict, List, Sequence, Tuple

from robot_swarm_orch.about import WHERE_PAGES_ARE
from robot_swarm_orch.cli.sites.map_generation import levels_in
from robot_swarm_orch.cli.tables import lines_of, notes_of, sum_of
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.integrations.sheets.listing import Problem
from robot_swarm_orch.integrations.sheets.places import NewPlaces, Placed, PlaceRow, read_places
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.checked import checked_site
from robot_swarm_orch.maps.importer import Found
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.maps.place_insertion import insert_place
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.building import with_relative_paths
from robot_swarm_orch.site.editing import edited_text
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.text_files import read_text

_PROGRESS_EVERY = 20  # places


def add_places(options: argparse.Namespace, found: Found, site: Site) -> int:
    """Show what a table adds to a site, and write the site with it if nothing is wrong."""
    if options.out and not options.out.lower().endswith(('.yaml', '.yml')):
        raise ConfigError(f'--add writes a site file: --out {options.out} must end in .yaml')
    within_m = options.within or (site.clearance_m if options.snap else None)
    new = read_places(options.add, site, within_m, options.sheet, options.encoding,
                      levels_in(options))
    mapping = _with_places(found.mapping, new.places)
    if new.without_node:
        mapping, new = _inserted(options, mapping, new)
    print('\n'.join([
        *lines_of(('name', 'kind', 'node', 'distance [m]'), [one.row for one in new.places],
                  [(one.name, one.kind.name.lower(), f'{one.node} {one.shelf}'.strip(),
                    '' if one.away_m is None else f'{one.away_m:.2f}') for one in new.places],
                  3),
        *notes_of(new.remarks, new.problems),
        sum_of('new places', len(new.places), new.problems)]))
    if new.problems:
        return 1
    if options.out:
        out, site = Path(options.out), checked_site(mapping, options.add)
        out.write_text(edited_text(
            read_text(options.file, 'site file'), with_relative_paths(mapping, out.parent), [
                f'Made from {Path(options.file).name} and {Path(options.add).name} by `swarm map '
                'places SITE --add TABLE`; docs/reference/site_format.md explains the keys. '
                + WHERE_PAGES_ARE,
                *found.remarks]), encoding='utf-8')
        print(f'{options.out}: {len(site.places)} places')
    return 0


def _with_places(mapping: Document, places: Sequence[Placed]) -> Document:
    """Return the content of a site file with more places, and a heading for each node."""
    result = {**mapping, 'places': {**(mapping.get('places') or {}), **{
        one.name: one.shelf.entry(one.kind.name.lower(), one.node) for one in places}}}
    headings: Dict[str, Document] = {}
    for one in (one for one in places if one.yaw_deg is not None):
        first = headings.setdefault(one.node, {'places': [one.name], 'yaw_deg': one.yaw_deg})
        if (first['yaw_deg'] - one.yaw_deg) % 360.0:
            raise ConfigError(f'row {one.row}: {one.name} shares its node with '
                              f'{first["places"][0]}: give both the same heading')
    if headings:
        result['headings'] = [*(mapping.get('headings') or ()), *headings.values()]
    return result


def _inserted(options: argparse.Namespace, mapping: Document, new: NewPlaces
              ) -> Tuple[Document, NewPlaces]:
    """Give each place without a node its own, or add the reason to the problems."""
    site = checked_site(mapping, options.add)
    building = read_building(site)
    if options.walls and not building:
        building = {None: read_floor(options.walls)}
    places, problems, remarks = list(new.places), list(new.problems), list(new.remarks)
    racks: Dict[Tuple[float, float], List[PlaceRow]] = {}
    for one in new.without_node:
        racks.setdefault(one.point, []).append(one)
    for number, (one, *others) in enumerate(racks.values(), 1):
        if number % _PROGRESS_EVERY == 0:
            print(f'connecting place {number} of {len(racks)}', file=sys.stderr)
        headings = mapping.get('headings') or []
        try:
            mapping, site, summary = insert_place(
                mapping, site, building, one.name, one.kind.name.lower(), one.point, one.yaw_deg,
                one.shelf)
        except SiteError as error:
            problems.append(Problem(one.row, '', f'{one.name} cannot be added: {error}'))
            continue
        node = site.node_names[site.places[one.name].node]
        here = [Placed(row.row, row.name, row.kind, node, 0.0, row.yaw_deg, row.shelf)
                for row in (one, *others)]
        places += here
        if others:  # with the headings as they were before, so that the node gets only one
            mapping = _with_places({**mapping, 'headings': headings}, here)
        remarks.append(f'{one.name} {summary}')
    if not building and len(places) > len(new.places):
        remarks.append('the site has no `building`: check that the floor along new lanes is free, '
                       'or pass --walls')
    return mapping, NewPlaces(tuple(sorted(places)), tuple(sorted(problems)), tuple(remarks))
