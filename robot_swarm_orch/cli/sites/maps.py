# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm map`: look at, check and import roadmaps."""

import argparse
from dataclasses import fields
from datetime import datetime, timezone
from functools import partial
import json
from pathlib import Path
import re
import sys
from textwrap import shorten

from robot_swarm_orch.about import resolve_pages
from robot_swarm_orch.cli.arguments import a_count, a_length, a_positive, argument_type
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.cli.sites.added_places import add_places
from robot_swarm_orch.cli.sites.map_editor import add_edit
from robot_swarm_orch.cli.sites.map_generation import (
    add_generation, add_place_reading, generated, regenerated_text)
from robot_swarm_orch.cli.sites.map_transforms import add_transform
from robot_swarm_orch.cli.sites.robot_files import add_robot_files, robot_size
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.integrations.sheets.places import columns_of, rows_of
from robot_swarm_orch.integrations.sheets.writing import write_table
from robot_swarm_orch.maps import report
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.maps.building_check import check_building
from robot_swarm_orch.maps.checked import checked_site
from robot_swarm_orch.maps.drawing import KINDS, read_point, read_rule, Transform
from robot_swarm_orch.maps.findings import numbered
from robot_swarm_orch.maps.fitting_radius import read_with_fitting_radius
from robot_swarm_orch.maps.graph.long_lanes import LANE_LENGTH_M
from robot_swarm_orch.maps.importer import (
    format_of, FORMATS, ImportOptions, OPEN_RMF, read_any, SITE, written)
from robot_swarm_orch.maps.lif_export import lif_document, not_exported, reimport_note
from robot_swarm_orch.maps.map_file import read_floor
from robot_swarm_orch.maps.picture import draw_mapping
from robot_swarm_orch.maps.robot_types import read_fleet
from robot_swarm_orch.site.building import with_relative_paths
from robot_swarm_orch.site.checks import TooClose

_HELP = """\
Inspect, validate, import, draw and edit site roadmaps. FILE is a site file or
an importable map: a MovingAI grid (.map), a Nav2 occupancy grid (map.yaml), a
nav2_route graph (.geojson), a LIF layout (.json), an Open-RMF building map
(building.yaml) or an openTCS plant model (.xml). See
docs/reference/site_format.md for the formats and checks."""
_IMPORT_FORMATS = """\
formats, and what is imported:
  nav2_map    Nav2 occupancy grid, map.yaml. With --places, the lanes and
              parking that those places need. Without, a grid of two-way lanes
              on the largest connected part, or the one around --inside X,Y.
  nav2_route  nav2_route GeoJSON, in meters. Its nodes and directed edges. Node
              metadata: kind (makes a place), yaw, level. Edge metadata:
              vehicle_types, drive, door.
  lif         VDMA Layout Interchange Format 1. What --vehicle-type (default:
              each type) may use both loaded and unloaded. Stations become
              chargers (startCharging), storage (only pick) or stations.
  open_rmf    building.yaml. Levels, doors, lifts, mutex groups and places.
              Each graph is a robot type: size it with --fleet graph_0=0.3, or
              --fleet graph_0=FLEET_CONFIG.yaml.
  opentcs     Plant model, XML. Points, paths, locations, park positions,
              blocks, doors and vehicle sizes.
  movingai    Benchmark .map or .map.pd. A four-connected grid. --scenario
              turns starts into parking, and goals into storage and stations.

Graphs keep their speed limits; Nav2's percentages refer to --max-speed. Edges
between levels become lifts. Coincident nodes are merged, lanes are split at
nodes they pass through, and self-loops are removed. LIF trajectories and
GeoJSON polylines become curved lanes; malformed curves become straight. See
docs/how_to/sites.md for what to check afterwards."""
_NOTE_MAX = 500
_FINDINGS_MAX = 100
_reader = partial(argument_type, problem='{text!r}: {error}')
_FLEET_HELP = ('check that a fleet of N robots can always resolve its deadlocks, and say what to '
               'add otherwise; with --scenario, use its first N robots (default: no such check)')


def add_map(verbs) -> None:
    """Add `swarm map`."""
    command = add_command(verbs, 'map', description=_HELP, raw=True)
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    check = add_command(acts, 'check', _check, summary='validate and summarize a map; exit status '
                        '1 if it is invalid, or if robots can deadlock for good (see --robots)')
    check.add_argument('--picture', default='', metavar='IMAGE',
                       help='draw the map to this file, with errors in red (default: only an '
                       'invalid map is drawn, to FILE.wrong.png in the current folder)')
    show = add_command(acts, 'show', _show, summary='draw a map to an image file')
    show.add_argument('--out', default='map.png', metavar='IMAGE', help='image file to write '
                      '(default: %(default)s)')
    take = add_command(acts, 'import', _import, summary='convert a map to a site file',
                       epilog=_IMPORT_FORMATS, raw=True)
    take.add_argument('--out', default='', metavar='YAML',
                      help='site file to write (default: standard output)')
    take.add_argument('--picture', default='', metavar='IMAGE',
                      help='also draw the site to this file (default: YAML.png when importing a '
                      'floor plan)')
    add_generation(take)
    places = add_command(acts, 'places', _places, summary='list the places that orders can use')
    places.add_argument('--out', default='', metavar='FILE',
                        help='write the places to a new .xlsx or .csv file; with --add, write the '
                        'extended site file')
    places.add_argument('--add', default='', metavar='TABLE',
                        help='read more places from a CSV or XLSX file (name, kind, x and y or '
                        'node, and optionally heading, level or height, and side), and connect '
                        'each where it is')
    places.add_argument('--snap', action='store_true', help='with --add: move each place to the '
                        'nearest node, and leave the lanes as they are')
    places.add_argument('--within', type=a_positive, default=0.0, metavar='METERS',
                        help='implies --snap: maximum distance from x and y to a node, in meters '
                        '(default: the minimum distance between two robots)')
    add_place_reading(places)
    export = add_command(acts, 'export', _export, summary='convert a map to a LIF layout')
    export.add_argument('--out', default='', metavar='JSON',
                        help='LIF file to write (default: standard output)')
    for act in (check, show, places, take, export):
        _add_reading(act, act is check)
    add_edit(acts)
    add_transform(acts)


def _add_reading(act, is_check=False):
    """Add what says how a file is read."""
    chosen, add = ImportOptions(), act.add_argument
    # A point such as -3,5 is no option either.
    act._negative_number_matcher = re.compile(r'-\.?\d')
    add('file', metavar='FILE', help='site file or map to import')
    add('--format', choices=FORMATS, default='', help='input format (default: detected from the '
        "file's name and content)")
    add('--name', default='', metavar='NAME', help='site name (default: taken from the file)')
    add('--footprint-radius', type=a_positive, default=None, metavar='METERS',
        help='footprint radius of a loaded robot, in meters (default: '
        f'{chosen.footprint_radius:g}; less, with a note, if an Open-RMF map needs that)')
    add('--pose-error', type=a_positive, default=chosen.pose_error, metavar='METERS',
        help='the largest position_error_m of the robots, as `swarm robot check` measures it, in '
        'meters (default: %(default)g)')
    add_robot_files(act)
    add('--spacing', type=a_positive, default=0.0, metavar='METERS',
        help='distance between neighboring grid nodes, or the cell size of a .map, in meters '
        '(default: the minimum distance between two robots)')
    add('--transform', type=_reader(Transform.parse), default=None,
        metavar='X,Y[,DEGREES[,SCALE]]',
        help="transform from the file's frame to the map frame: scale, rotate, then shift by X,Y "
        'meters (default: none)')
    add('--kind', type=_reader(read_rule), action='append', default=[], metavar='PATTERN=KIND',
        help='assign a kind to the nodes or stations whose names match, such as dock_*=station; '
        f'kinds: {", ".join(KINDS)}; may be repeated, the first match wins')
    add('--walls', default='', metavar='MAP.yaml',
        help='Nav2 map to draw behind the lanes and to check them against (default: the '
        '`building` of a site, or FILE if it is a Nav2 map)')
    add('--inside', type=_reader(read_point), default=None, metavar='X,Y',
        help='for a floor plan with disconnected parts: a point in the part to import, in meters '
        '(default: the largest part)')
    add('--keepout', metavar='MASK.yaml', help='for a Nav2 map: its keep-out mask')
    add('--speed-mask', metavar='MASK.yaml', help='for a Nav2 map: its speed mask')
    add('--no-racks', action='store_true', help='for a Nav2 map: allow lanes between what looks '
        'like the legs of racks or tables')
    add('--scenario', default='', metavar='SCEN', help='scenario file for a MovingAI map: starts '
        'become parking places, goals alternate between storage and stations (default: none)')
    add('--robots', type=a_count, default=0, metavar='N', help=_FLEET_HELP if is_check
        else 'use only the first N robots of the scenario (default: all); in an import with '
        '--places, the fleet that needs parking (default: 1)')
    add('--layout', default='', metavar='ID',
        help='for a LIF file with several layouts: the layout ID, a level ID (all its layouts) or '
        'a mapId (the nodes on that map)')
    add('--vehicle-type', default='', metavar='ID', help='for a graph: import only what this '
        'robot type may use (default: all types, each with its own lanes)')
    add('--straight', action='store_true', help='for a graph: import curved lanes as straight '
        'ones')
    add('--fleet', type=_reader(read_fleet), action='append', default=[], metavar='TYPE=SIZE',
        help="footprint radius of a graph's robot type in meters, or the configuration file of "
        'its Open-RMF fleet adapter, such as graph_0=0.3; may be repeated')
    add('--no-repair', action='store_true', help='for a graph: reject nodes that are too close '
        'instead of merging or moving them')
    add('--lane-length', type=a_length, metavar='METERS',
        help='for a graph: split long straight lanes into parts of at least this length, so that '
        f'robots can follow each other; 0: do not (default: {LANE_LENGTH_M:g} for Open-RMF and '
        'GeoJSON, else 0)')
    add('--max-speed', type=a_positive, default=0.0, metavar='MPS',
        help='for a GeoJSON file: the speed that its percentage limits refer to, in m/s (default: '
        'that of a default robot)')


def _found(options):
    """Return what the file that the options name holds."""
    given = {item.name: getattr(options, item.name) for item in fields(ImportOptions)}
    given['format'], read = options.format or format_of(options.file), read_any
    if options.robot_file:
        if options.footprint_radius or options.pose_error != ImportOptions().pose_error:
            raise ConfigError('--robot-file replaces --footprint-radius and --pose-error: leave '
                              'those out')
        if given['format'] == SITE:
            raise ConfigError(f'{options.file} is a site, which states the size of its robots: '
                              'change that with `swarm map edit SITE.yaml --robot-file YAML`')
        size = robot_size(options.robot_file)
        given.update(footprint_radius=size['footprint_radius_m'], pose_error=size['pose_error_m'])
    elif options.footprint_radius is None:
        del given['footprint_radius']
        if not options.fleet and given['format'] == OPEN_RMF:
            read = read_with_fitting_radius
    reading = ImportOptions(**given)
    found = (generated(options, reading) if getattr(options, 'places', None)
             else read(options.file, reading))
    return found._replace(walls=read_floor(options.walls).walls) if options.walls else found


def _checked(options, found):
    """Return the site of a map; draws and names what is wrong, and raises SiteError."""
    picture = getattr(options, 'picture', '')
    try:
        return checked_site(found.mapping, options.file, picture, found.walls)
    except SiteError as error:
        if not found.remarks or not isinstance(error.__cause__, TooClose):
            raise
        raise SiteError(f'{error}. If the robots are smaller than a radius of '
                        f'{found.mapping["footprint_radius_m"]:g} m, pass --footprint-radius or '
                        '--fleet', error.nodes) from error


def _check(options) -> int:
    from robot_swarm_orch.maps.fleet_report import fleet_report  # these load SciPy
    from robot_swarm_orch.routing.capacity.advice import capacity_lines, traffic_lines
    robots, options.robots = options.robots, options.robots if options.scenario else 0
    found = _found(options)
    try:
        site = _checked(options, found)
        floors = _floors(options, site)
    except SiteError as error:
        print(f'swarm: {error}', file=sys.stderr)
        return 1
    print('\n'.join((*report.facts(site), *capacity_lines(site), *traffic_lines(site, robots))))
    if fleet := fleet_report(found.mapping, site, floors, robots):
        print('\n  '.join((fleet.text, *fleet.advice)))
    print(report.passing(site))
    for text in (*found.remarks, *report.hints(site, ' (use --kind to define places)')):
        print(f'hint: {resolve_pages(text)}')
    progress = report.progress(site, robots) if robots else None
    print('progress guarantee: not checked; pass --robots N' if progress is None
          else '\n  '.join((progress.text, *progress.advice)))
    findings = check_building(site, floors) if floors else []
    if floors:
        print(_building_report(findings))
    # Released versions exited 0 whatever --walls or an imported map showed.
    fails = bool(findings) and not options.walls and SITE == (
        options.format or format_of(options.file))
    if options.picture or fails:
        path = options.picture or f'{Path(options.file).name}.wrong.png'
        draw_mapping(found.mapping, path, () if progress is None else progress.nodes, '',
                     found.walls, site, findings[:_FINDINGS_MAX], floors.values())
        print(f'image written to {path}')
    # With --scenario, released versions took --robots and exited 0 for every valid map.
    return int(fails or progress is not None and not progress.holds and not options.scenario)


def _floors(options, site):
    """Return the building of a site, or the map of --walls in its place."""
    return {None: read_floor(options.walls)} if options.walls else read_building(site)


def _building_report(findings) -> str:
    if not findings:
        return 'building: all lanes and nodes are clear of the walls and obey the masks'
    more = len(findings) - _FINDINGS_MAX
    return '\n  '.join(['building: the roadmap does not fit', *numbered(findings[:_FINDINGS_MAX]),
                        *([f'... and {more} more'] if more > 0 else [])])


def _draw(found, site, path, out=None):
    draw_mapping(found.mapping, path, walls=found.walls, site=site, findings=found.findings,
                 floors=read_building(site).values())
    print(f'image written to {path}', file=out)


def _show(options) -> int:
    found = _found(options)
    _draw(found, _checked(options, found), options.out)
    return 0


def _places(options) -> int:
    found = _found(options)
    site = _checked(options, found)
    if options.add:
        return add_places(options, found, site)
    width = max(map(len, site.places), default=0)
    places = sorted(site.places.values(), key=lambda place: (place.kind, place.name))
    if options.out:
        write_table(options.out, columns_of(site), rows_of(site, places))
        print(f'{options.out}: {len(places)} places')
        return 0
    for place in places:
        x_m, y_m = site.xy[place.node]
        print(f'{place.name:{width}}  {place.kind.name.lower():8}  x {x_m:8.2f}  y {y_m:8.2f}  '
              f'node {site.node_names[place.node]}  {place.shelf}'.rstrip())
    return 0


def _import(options) -> int:
    if options.start_over and not options.places:
        raise ConfigError('--start-over needs --places')
    found = _found(options)
    site = _checked(options, found)
    mapping = found.mapping
    if options.walls and 'building' not in mapping:
        mapping = {**mapping, 'building': {'map': str(Path(options.walls).absolute())}}
    if options.out:
        mapping = with_relative_paths(mapping, Path(options.out).parent)
    if options.places and (options.format or format_of(options.file)) == SITE:
        text = regenerated_text(options.file, mapping, found.remarks)
    else:
        text = written(mapping, options.file, found.remarks)
    _write(options, text)
    for remark in found.remarks:
        short = shorten(remark, _NOTE_MAX, placeholder=' ... (the site file has the full list)')
        print(f'note: {resolve_pages(short)}', file=_beside(options))
    if options.out:
        print(f'{options.out}: {len(found.mapping["nodes"])} nodes, {len(found.mapping["edges"])} '
              f'lanes, {len(found.mapping["places"])} places')
    if options.picture or options.out and found.walls is not None:
        _draw(found, site, options.picture or f'{options.out}.png', _beside(options))
    return int(any(finding.kind in ('place', 'fleet') for finding in found.findings))


def _export(options: argparse.Namespace) -> int:
    found = _found(options)
    site = _checked(options, found)
    now = datetime.now(timezone.utc).strftime('%Y-%m-%dT%H:%M:%S.00Z')
    _write(options, json.dumps(lif_document(site, now), indent=1) + '\n')
    missing = ', '.join(not_exported(site, found.mapping)) or 'nothing'
    for remark in (*found.remarks, f'not exported: {missing}', *reimport_note(site)):
        print(f'note: {remark}', file=_beside(options))
    return 0


def _write(options, text):
    """Write a text to the file of `--out`, else to standard output."""
    if options.out:
        Path(options.out).write_text(text, encoding='utf-8')
    else:
        sys.stdout.write(text)


def _beside(options):
    """Return where words for people go: not into a site file on standard output."""
    return sys.stdout if options.out else sys.stderr
