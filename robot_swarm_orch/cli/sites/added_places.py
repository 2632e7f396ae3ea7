# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm map places SITE --add TABLE`: extends a site by the places of a table."""

import argparse
from pathlib import Path
import sys
from typing import Tuple

from robot_swarm_orch.cli.tables import lines_of, notes_of, sum_of
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.checked import checked_site
from robot_swarm_orch.maps.importer import Found
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.maps.place_insertion import insert_place, with_place
from robot_swarm_orch.sheets.listing import Problem
from robot_swarm_orch.sheets.places import NewPlaces, Placed, read_places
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
    new = read_places(options.add, site, within_m, options.sheet, options.encoding)
    mapping = found.mapping
    for one in new.places:
        mapping = with_place(mapping, one.name, [one.kind.name.lower(), one.node], one.yaw_deg)
    if new.without_node:
        mapping, new = _inserted(options, mapping, new)
    print('\n'.join([
        *lines_of(('name', 'kind', 'node', 'distance [m]'), [one.row for one in new.places],
                  [(one.name, one.kind.name.lower(), one.node,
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
                'places SITE --add TABLE`; docs/reference/site_format.md explains the keys.',
                *found.remarks]), encoding='utf-8')
        print(f'{options.out}: {len(site.places)} places')
    return 0


def _inserted(options: argparse.Namespace, mapping: Document, new: NewPlaces
              ) -> Tuple[Document, NewPlaces]:
    """Give each place without a node its own, or add the reason to the problems."""
    site = checked_site(mapping, options.add)
    building = read_building(site)
    if options.walls and not building:
        building = {None: read_floor(options.walls)}
    places, problems, remarks = list(new.places), list(new.problems), list(new.remarks)
    for number, one in enumerate(new.without_node, 1):
        if number % _PROGRESS_EVERY == 0:
            print(f'connecting place {number} of {len(new.without_node)}', file=sys.stderr)
        try:
            mapping, site, summary = insert_place(
                mapping, site, building, one.name, one.kind.name.lower(), one.point, one.yaw_deg)
        except SiteError as error:
            problems.append(Problem(one.row, '', f'{one.name} cannot be added: {error}'))
            continue
        places.append(Placed(one.row, one.name, one.kind,
                             site.node_names[site.places[one.name].node], 0.0, one.yaw_deg))
        remarks.append(f'{one.name} {summary}')
    if not building and len(places) > len(new.places):
        remarks.append('the site has no `building`: check that the floor along new lanes is free, '
                       'or pass --walls')
    return mapping, NewPlaces(tuple(sorted(places)), tuple(sorted(problems)), tuple(remarks))
