# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The part of `swarm map import` that generates a roadmap around the places of a table."""

import argparse
from pathlib import Path
import re
import sys
from typing import List

from robot_swarm_orch.cli.arguments import argument_type
from robot_swarm_orch.cli.tables import add_reading, notes_of
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.places import read_place_rows
from robot_swarm_orch.integrations.sheets.shelves import Levels, read_levels
from robot_swarm_orch.maps.building import read_level
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.findings import numbered
from robot_swarm_orch.maps.importer import empty_site, Found, ImportOptions, NAV2_MAP, SITE
from robot_swarm_orch.maps.roadmap.draft import Draft
from robot_swarm_orch.maps.roadmap.generator import generate_roadmap
from robot_swarm_orch.maps.roadmap.model import PlacePose
from robot_swarm_orch.site import read_site, written_out
from robot_swarm_orch.site.building import building_of
from robot_swarm_orch.site.editing import edited_text
from robot_swarm_orch.site.format import some
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.text_files import read_text

_FOR_SITES = ('format', 'robots', 'no_racks')
_FOR_MAPS = (*_FOR_SITES, 'name', 'footprint_radius', 'pose_error', 'keepout', 'speed_mask')


def add_generation(command: argparse.ArgumentParser) -> None:
    """Add the options that select and control the generator."""
    add = command.add_argument
    add('--places', metavar='TABLE', help='generate lanes around the places in this CSV or XLSX '
        'file (name, kind, x, y, and optionally heading). FILE is a Nav2 map, or a site with a '
        'building, whose lanes stay. Exit status 1 if a place is left out or the fleet does not '
        'fit')
    add('--start-over', action='store_true',
        help='with --places and a site: discard the lanes that were generated before')
    add_place_reading(command)


def add_place_reading(command: argparse.ArgumentParser) -> None:
    """Add the options that say how to read a table of places."""
    add_reading(command.add_argument)
    command.add_argument('--rack-columns', action='store_true',
                         help="use the table's columns height and side: where robots pick and "
                         'drop in a rack')
    command.add_argument('--level-heights', metavar='LEVEL=M,...',
                         type=argument_type(read_levels, '{text!r}: {error}'),
                         help="height in meters of each rack level in the table's level column, "
                         'such as 1=0,2=1.5; implies --rack-columns')


def levels_in(options: argparse.Namespace) -> Levels:
    """Return what those options say about racks."""
    return options.level_heights or ({} if options.rack_columns else None)


def generated(options: argparse.Namespace, reading: ImportOptions) -> Found:
    """Return the roadmap for the file and table that the options name."""
    site = _site_so_far(Path(options.file), reading)
    building = building_of(site.get('building'))
    need(None in building, f'{options.file}: --places needs the map of a single level: add '
         '`building: {map: map.yaml}` to the site')
    places = _places(options)
    floor = read_level(building[None])
    mapping, findings = generate_roadmap(
        site, floor, places, reading.robots or 1, not reading.no_racks, not options.start_over,
        lambda step: print(f'{step} ...', file=sys.stderr))
    remarks = numbered(findings)
    if options.out and Path(options.out).exists() and Path(options.out).samefile(options.file):
        _check_places_stay(options.file, site, mapping, remarks)
    return Found(mapping, remarks, floor.walls, findings)


def _check_places_stay(path: str, before: Document, after: Document, remarks: List[str]) -> None:
    """Raise SiteError rather than overwrite a site file with one that lacks some of its places."""
    lost = [name for name in Draft(before, ()).places if name not in after['places']]
    need(not lost, '\n  '.join([
        f'{path} is not changed, because it would lose {some(lost)}: correct what is listed '
        'below, delete those places, or write another file with --out', *remarks]))


def regenerated_text(path: str, mapping: Document, remarks: List[str]) -> str:
    """Return a site file with new content and findings; its other comments stay."""
    text = re.sub(r'(?m)^# \[\d+\] .*\n', '', read_text(path, 'site file'))
    return ''.join(f'# {remark}\n' for remark in remarks) + edited_text(text, mapping)


def _site_so_far(path: Path, reading: ImportOptions) -> Document:
    need(reading.format in (NAV2_MAP, SITE), f'{path}: --places needs a Nav2 map or a site; add '
         'places to other maps with `swarm map places SITE --add TABLE`')
    is_site = reading.format == SITE
    for name, default in vars(ImportOptions()).items():
        value = getattr(reading, name)
        need(name in (_FOR_SITES if is_site else _FOR_MAPS) or not value or value == default,
             f'{path}: --{name.replace("_", "-")} does not apply with --places: '
             + ('edit the site file instead' if name in _FOR_MAPS else 'leave it out'))
    return written_out(read_site(path)) if is_site else empty_site(path, reading)


def _places(options: argparse.Namespace) -> List[PlacePose]:
    table = read_place_rows(options.places, options.sheet, options.encoding, levels_in(options))
    notes = notes_of(table.remarks, table.problems)
    if table.problems:
        raise ConfigError('\n'.join([f'{options.places}: correct these rows', *notes]))
    for note in notes:
        print(note, file=sys.stderr)
    return [PlacePose(row.name, row.kind.name.lower(), *row.point, row.yaw_deg, row.shelf)
            for row in table.rows if row.point is not None]
