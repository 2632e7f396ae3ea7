# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A site file, or a mapping of its form, read, checked and made a `Site`."""

from contextlib import contextmanager
from dataclasses import astuple, replace
import gc
import hashlib
import json
from math import inf
from pathlib import Path
from typing import Dict, Mapping
import zlib

import numpy as np
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site.areas import areas_of
from robot_swarm_orch.site.building import building_of, with_absolute_paths
from robot_swarm_orch.site.checks import (
    check_apart, check_connected, check_locks, check_streets)
from robot_swarm_orch.site.curve_nodes import check_curves, laid_out
from robot_swarm_orch.site.deep_lanes import deep_lanes_of
from robot_swarm_orch.site.devices import check_devices, check_rides, devices_of, origins_of
from robot_swarm_orch.site.doorways import rides_of, with_cabins
from robot_swarm_orch.site.escape_routes import panel_areas_of, panels_of, with_escape
from robot_swarm_orch.site.format import (
    errors_in, flag_of, free_widths_of, kind_of, nodes_of, number_of, part, places_of, racks_of,
    some, speeds_of)
from robot_swarm_orch.site.free_zones import (
    check_zones, split_places, zone_arcs, zone_content, zones_of)
from robot_swarm_orch.site.handovers import handovers_of, is_handover
from robot_swarm_orch.site.load_kinds import load_kinds_of
from robot_swarm_orch.site.lock_sets import lock_sets, release_distances, rooms_of
from robot_swarm_orch.site.model import Area, by_node, Place, PlaceKind, Site, with_curves
from robot_swarm_orch.site.narrow import NARROW_FORM, narrow_lanes_of, with_narrow
from robot_swarm_orch.site.passing import with_passing
from robot_swarm_orch.site.robot_kinds import check_kinds, clearance_of, only_of, robot_kinds_of
from robot_swarm_orch.site.storage_racks import check_sides
from robot_swarm_orch.site.streets import against_streets, segments_of, topology_of, with_doorways
from robot_swarm_orch.site.vehicles.body_yaws import driving_of
from robot_swarm_orch.site.vehicles.descriptions import with_own_footprints
from robot_swarm_orch.site.vehicles.docks import docks_of, with_docking_space
from robot_swarm_orch.site.vehicles.driving_format import DRIVING_FORM, Layout
from robot_swarm_orch.site.vehicles.driving_rules import DrivingRules
from robot_swarm_orch.site.vehicles.load_lanes import with_load_lanes
from robot_swarm_orch.site.vehicles.loaded_limits import NO_LIMITS
from robot_swarm_orch.site.vehicles.swept_bodies import swept_bodies_of
from robot_swarm_orch.site.warehouse import warehouse_drawing
from robot_swarm_orch.site.workflow.assigned_places import assigned_of
from robot_swarm_orch.site.workflow.buttons import BUTTONS_FORM, buttons_of
from robot_swarm_orch.site.workflow.place_groups import place_groups_of
from robot_swarm_orch.util.codec import pack
from robot_swarm_orch.util.spelling import did_you_mean, is_ros_name, name_before
from robot_swarm_orch.util.text_files import read_text, TEXT_BYTES_MAX
from robot_swarm_orch.util.yaml_files import read_yaml, told_yaml

# Where names stand in a site file; see util/yaml_files.py.
SITE_FORM = {'name': str, 'nodes': {}, 'edges': [str], 'places': {...: (str, str)},
             'areas': {...: {'nodes': str, 'only': str}}, 'free_zones': {...: {'doors': str}},
             'loads': {...: {'names': str, 'tools': str, 'places': str}}, 'largest_loads': {},
             'robots': {...: {'names': str, 'description': str}},
             'docking': {...: {'name': str, 'only': str}},
             'devices': {...: {'kind': str, 'nodes': str, 'excludes': str, 'place': str,
                               'area': str}},
             'place_groups': {...: str}, 'buttons': BUTTONS_FORM, 'assigned': {...: str},
             'escape': {'keep_clear': str, 'refuges': str}, 'building': {},
             'passing': {'not_in': str}, 'deep_lanes': {...: {'places': str}},
             'narrow': NARROW_FORM, **DRIVING_FORM}
_KEYS = {'footprint_radius_m', 'pose_error_m', 'zone_size_m', 'pass_cost_s', 'against_cost_s',
         'warehouse', 'racks', 'levels', 'digging', *SITE_FORM}


def load_site(source, site_id: str = '') -> Site:
    """
    Return the site described by a YAML file (a path) or by a mapping of the same form.

    site_id: what names the fleet in topics instead of the site's own name, which may be anything
    then. Raises SiteError that names the file and the offending nodes, keys or line.
    """
    with _garbage_left():
        if isinstance(source, Mapping):
            return replace(_build(source, site_id), source=packed(_as_text(source)))
        written = _read_site(source)
        with errors_in(f'the site file {Path(source)}: '):
            drawing = with_own_footprints(written, Path(source).parent)
            text = (read_text(Path(source), 'site file') if drawing is written
                    else _as_text(drawing))
            folder = Path(source).parent.resolve()
            return replace(_build(with_absolute_paths(drawing, folder), site_id),
                           source=packed(text), folder=folder)


def content_of(site: Site) -> dict:
    """Return the mapping that a site was loaded from, with paths that work from anywhere."""
    return with_absolute_paths(drawing_in(unpacked(site.source)), site.folder or Path())


def packed(text: str) -> bytes:
    """Return the text of a site file, compressed, as logs and messages carry it."""
    return zlib.compress(text.encode())


def unpacked(data: bytes) -> str:
    """Return the text that `packed` took; SiteError if it is longer than a site file may be."""
    stream = zlib.decompressobj()
    text = stream.decompress(data, 2 * TEXT_BYTES_MAX)  # UTF-8 may be longer than the file was
    if not stream.eof:
        raise SiteError('the compressed site file is incomplete, or too large')
    return text.decode()


def drawing_in(text: str) -> dict:
    """Return the mapping in the text of a site file, not checked; raises SiteError."""
    with errors_in(''):
        drawing = told_yaml(text, 'site.yaml', 'site file', SITE_FORM)
    if not isinstance(drawing, dict):
        raise SiteError('this is not a site file: it must contain a mapping such as `name: ..., '
                        'warehouse: ...`')
    return drawing


def site_in(text: str, site_id: str = '') -> Site:
    """Return the site described by the text of a site file; raises SiteError."""
    with _garbage_left():
        return replace(_build(drawing_in(text), site_id), source=packed(text))


def _as_text(drawing: Mapping) -> str:
    """Return a mapping as the text of a site file."""
    return json.dumps(drawing, ensure_ascii=False, default=_plain)


def _plain(value):
    """Return what JSON can hold of a mapping of another kind, or of NumPy's values."""
    return dict(value) if isinstance(value, Mapping) else value.tolist()


@contextmanager
def _garbage_left():
    """Pause the search for garbage: a fourth of the time, and all that is made here is kept."""
    was_on = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_on:
            gc.enable()


def read_site(path) -> dict:
    """Return the mapping in a site file, not checked; raises SiteError that names the file."""
    written = _read_site(path)
    with errors_in(f'the site file {Path(path)}: '):
        folder = Path(path).parent
        return with_absolute_paths(with_own_footprints(written, folder), folder)


def _read_site(path) -> dict:
    """Return the mapping in a site file as it is written."""
    with errors_in(''):
        drawing = read_yaml(path, 'site file', SITE_FORM)
    if not isinstance(drawing, dict):
        raise SiteError(f'the site file {Path(path)}: it must contain a mapping such as `name: '
                        '..., warehouse: ...`')
    return drawing


def written_out(drawing: Mapping) -> dict:
    """Return a drawing with nodes, edges, places and racks in the place of `warehouse`."""
    result = dict(drawing)
    if 'warehouse' in result:
        result.update(warehouse_drawing(part(result, 'warehouse', dict)))
        del result['warehouse']
    return result


def _build(drawing, site_id) -> Site:
    """Check a drawing and make the site."""
    if 'image' in drawing and 'resolution' in drawing:
        raise SiteError('this is an occupancy map: make a site from it with `swarm map edit`')
    if 'site' in drawing and ('orders' in drawing or 'events' in drawing):
        raise SiteError('this is a scenario: run it with `swarm simulate FILE`, or give its '
                        '`site` as a file of its own')
    unknown = [key for key in drawing if key not in _KEYS]
    if unknown:
        raise SiteError(f'unknown keys in the site: {some(unknown)}'
                        + (did_you_mean(str(unknown[0]), _KEYS)
                           or f'; valid keys: {sorted(_KEYS)}'))
    drawing, curves = laid_out(written_out(drawing))
    name = str(drawing.get('name') or 'site')
    if not is_ros_name(site_id or name):
        raise SiteError(f'the site name {name[:80]!r} cannot be used in topic names: use up to 64 '
                        'letters a-z, digits and single underscores, starting with a letter')
    names, xy = nodes_of(part(drawing, 'nodes', dict))
    radius = number_of(drawing, 'footprint_radius_m', 0.75)
    error = number_of(drawing, 'pose_error_m', 0.1)
    speeds = speeds_of(part(drawing, 'edges', list), names)
    arcs = sorted(speeds)
    drawn_zones = part(drawing, 'free_zones', dict)
    at_nodes, spots = split_places(part(drawing, 'places', dict), drawn_zones)
    places = places_of(at_nodes, names)
    racks = racks_of(part(drawing, 'racks', list))
    areas = areas_of(part(drawing, 'areas', dict), names, xy, curves)
    panels, drawn_devices = panels_of(part(drawing, 'devices', dict))
    devices = devices_of({name: drawn for name, drawn in drawn_devices.items()
                          if not is_handover(drawn)}, names)
    devices = tuple(replace(device, nodes=with_curves(device.nodes, curves, names))
                    for device in devices)
    rides = rides_of(devices)
    check_rides(names, arcs, rides)
    ways = sorted({*arcs, *rides})
    segments = segments_of(arcs)
    robots = robot_kinds_of(part(drawing, 'robots', dict), radius)
    only = only_of(areas, robots)
    untyped_m, radius = radius, max([radius, *(kind.footprint_radius_m for kind in robots)])
    clearance = clearance_of(robots, only, len(xy), segments, (radius, error))
    if not any(kind.footprint for kind in robots):
        check_apart(names, xy, clearance)
    check_curves(curves)
    check_connected(names, ways)
    check_kinds(names, ways, robots, only)
    layout = Layout(names, arcs, places, areas, curves)
    driving = driving_of(drawing, layout, xy, rides, only)
    bodies = swept_bodies_of(xy, arcs, robots, only, driving, (untyped_m, error))
    narrow, too_wide = narrow_lanes_of(drawing, layout), {}
    if bodies is None:
        check_streets(names, xy, segments, clearance, racks, dict.fromkeys(narrow, error))
    else:
        clearance = rooms_of(clearance, len(xy), len(segments))._replace(bodies=bodies)
        check_apart(names, xy, clearance)
        check_streets(names, xy, segments, 2.0 * error, racks[:0])
        too_wide = bodies.check_racks(names, racks, narrow)
    zones = zones_of(drawn_zones, spots, names, xy, (radius, error)) if drawn_zones else ()
    if too_wide and not driving:
        driving = {name: DrivingRules(xy) for name in (*(kind.name for kind in robots), '')}
    driving = {kind: with_load_lanes(kind, rules, too_wide.get(kind, ()), layout, rides, only,
                                     zones)
               for kind, rules in driving.items()}
    locks, conflicts = lock_sets(xy, segments, clearance)
    check_locks(names, segments, arcs, locks, [place.node for place in places.values()], devices)
    locks = with_cabins(locks, devices)
    site = _assemble(drawing, (names, xy, arcs, places, racks, areas),
                     (segments, locks, conflicts), (radius, error), clearance, rides)
    site = replace(site, curves=curves, panels=panels, speeds={
        arc: speed_mps for arc, speed_mps in speeds.items() if speed_mps < inf})
    if robots:
        site = replace(site, robot_kinds=robots, only=only,
                       hash=_hash_with(site.hash, robots, only) if only else site.hash)
    if driving:
        site = replace(site, driving=driving, hash=bits_of((
            site.hash, tuple((kind.name, kind.names) for kind in robots),
            tuple(rules.content for rules in driving.values()))))
    if bodies is not None:
        sizes = tuple(astuple(kind)[:4] for kind in robots)  # without the description
        site = replace(site, body_yaws=bodies.yaws, untyped_radius_m=untyped_m, hash=bits_of((
            site.hash, untyped_m, sizes)))
    if site.loaded_limits() != NO_LIMITS:
        site = replace(site, hash=bits_of((site.hash, tuple(
            (kind.names, *astuple(kind.loaded)) for kind in robots))))
    if zones:
        site = _with_zones(site, drawing, zones, spots)
    if devices:
        site = _with_devices(site, devices)
    site = replace(site, origins=origins_of(part(drawing, 'levels', dict), devices))
    site = replace(site, free_m=free_widths_of(part(drawing, 'edges', list), names),
                   building=building_of(drawing.get('building'), {
                       level for device in devices for level, _ in device.levels}))
    site = with_narrow(with_passing(site, drawing.get('passing')), drawing, narrow)
    if narrow:
        site = replace(site, hash=bits_of((site.hash, tuple(sorted(narrow)))))
    handovers = handovers_of(drawn_devices, site.places)
    if handovers:
        site = replace(site, handovers=handovers, hash=bits_of((site.hash, tuple(
            (one.name, one.place) for one in handovers))))
    docks = docks_of(part(drawing, 'docking', dict), site)
    if docks:
        site = with_docking_space(replace(site, docks=docks, hash=bits_of((site.hash, tuple(
            astuple(docks[place]) for place in sorted(docks))))))
    site = replace(site, panel_areas=panel_areas_of(part(drawing, 'devices', dict), site))
    escape = part(drawing, 'escape', dict)
    if escape:
        site = with_escape(site, escape)
    site = _with_storage(site, part(drawing, 'deep_lanes', dict))
    site = replace(site, place_groups=place_groups_of(part(drawing, 'place_groups', dict),
                                                      site.places, site.deep_lanes),
                   assigned=assigned_of(part(drawing, 'assigned', dict), site.places),
                   digging=flag_of(drawing, 'digging'))
    if buttons := part(drawing, 'buttons', dict):
        site = replace(site, buttons=buttons_of(buttons, site, {*panels, *drawn_devices}))
    return replace(site, load_kinds=load_kinds_of(
        part(drawing, 'loads', dict), part(drawing, 'largest_loads', dict), site.places))


def _with_storage(site: Site, drawn_lanes: dict) -> Site:
    """Return a site with checked racks and deep lanes; without them it keeps its hash."""
    check_sides(site)
    lanes = deep_lanes_of(drawn_lanes, site)
    content = (tuple(sorted((one.name, one.height_m, one.side) for one in site.places.values()
                            if one.side or one.height_m is not None)),
               tuple(sorted(map(astuple, lanes.values()))))
    areas = [Area(name, frozenset(lane.nodes), robots_max=1) for name, lane in lanes.items()]
    return replace(site, deep_lanes=lanes, areas=(*site.areas, *areas),
                   _in_area=site._in_area.union(*(area.nodes for area in areas)),
                   hash=bits_of((site.hash, content)) if any(content) else site.hash)


def _with_devices(site, devices) -> Site:
    """Return a site with devices, checked; to pass one costs what it takes to open."""
    in_use = {place.node: f'place {place.name}' for place in site.places.values()}
    in_use.update((door, f'an entrance of the free zone {zone.name}')
                  for zone in site.free_zones for door in zone.doors)
    check_devices(devices, site.node_names, site.successors, in_use)
    passing = site.pass_cost_s.copy()
    for device in devices:
        passing[list(device.nodes)] += device.opens_s / len(device.nodes)
    passing.setflags(write=False)
    content = tuple((device.name, tuple(sorted(device.nodes)), device.excludes)
                    for device in devices)
    return replace(site, devices=devices, pass_cost_s=passing, hash=bits_of((site.hash, content)),
                   _junctions=with_doorways(site._junctions, devices))


def _with_zones(site, drawing, zones, spots) -> Site:
    """Return a site with free zones, checked; their spots come after the nodes of streets."""
    count, more = site.real_count, len(spots)
    names = site.node_names + tuple(str(spot.name) for spot in spots)
    xy = np.vstack([site.xy[:count], np.asarray([(spot.x_m, spot.y_m) for spot in spots])])
    check_apart(names[count:], xy[count:], site.clearance_m)
    streets = [(a, b) for a in range(count) for b in site.successors[a]]
    check_zones(zones, names, xy, segments_of(arc for arc in streets if arc not in site.rides))

    # Earlier releases accepted such a door for round robots, and their logs must stay readable.
    fixed = sorted({names[door] for zone in zones for door in zone.doors
                    for rules in site.driving.values() if door in rules.either_way
                    or site.has_polygons and not rules.may_turn(door)})
    if fixed:
        raise SiteError('robots must be able to turn at the door of a free zone: remove '
                        f'{some(fixed)} from `no_turn`', fixed)

    def moved(node):
        return node if node < count else node + more
    locks = {arc: tuple(map(moved, lock)) for arc, lock in site._locks.items()}
    releases = {arc: {moved(node): way_m for node, way_m in release.items()}
                for arc, release in site._releases.items()}
    lengths, free = dict(site._lengths), zone_arcs(zones)
    only = dict(site.only)
    for zone in zones:
        if all(door in only for door in zone.doors):  # who cannot get in is not sent there
            only.update(dict.fromkeys(zone.spots, frozenset().union(*map(only.get, zone.doors))))
        # Robots in a zone count on a whole clearance to whoever has released a door.
        for a, b in lengths if site.has_polygons else ():
            if a in zone.doors:
                releases[a, b][a] = max(releases[a, b][a], min(lengths[a, b], site.clearance_m))
    for a, b in free:
        lengths[a, b] = float(np.hypot(*(xy[b] - xy[a])))
        locks[a, b] = (min(a, b), max(a, b))
        releases[a, b] = {a: min(lengths[a, b], site.clearance_m)}
    places = dict(site.places)
    places.update((str(spot.name), Place(str(spot.name), kind_of(spot.name, spot.kind),
                                         count + index, name_before(spot.name)))
                  for index, spot in enumerate(spots))
    full = np.vstack([xy, site.xy[count:]])
    full.setflags(write=False)
    place_at = by_node(places)
    passing = _pass_costs(len(full), place_at, drawing, count)
    x, y = zip(*(corner for zone in zones for corner in zone.polygon))
    low_x, low_y, high_x, high_y = site.bounds
    content = site.hash, _place_content(places), zone_content(zones)
    return replace(
        site, hash=bits_of(content), node_names=names, xy=full, real_count=len(xy),
        places=places, pass_cost_s=passing, only=only,
        driving={kind: replace(rules, xy=full) for kind, rules in site.driving.items()},
        bounds=(min(low_x, *x), min(low_y, *y), max(high_x, *x), max(high_y, *y)),
        _locks=locks, _releases=releases, _lengths=lengths, _place_at=place_at,
        **topology_of(len(full), sorted(streets + free), zones))


def _assemble(drawing, parts, locked, sizes, clearance, rides) -> Site:
    """
    Return the site of checked parts, and of segments with their locks and conflict nodes.

    rides: ways by lifts (doorways.rides_of).
    """
    names, xy, arcs, places, racks, areas = parts
    segments, locks, conflicts = locked
    radius, error = sizes
    lengths = np.hypot(*(xy[[b for _, b in segments]] - xy[[a for a, _ in segments]]).T).tolist()
    everything = np.vstack([xy, racks[:, :2], racks[:, 2:]])
    low, high = everything.min(axis=0) - 2.0 * radius, everything.max(axis=0) + 2.0 * radius
    full = np.vstack([xy, conflicts])
    full.setflags(write=False)
    racks.setflags(write=False)
    place_at = by_node(places)
    lifted = {(a, b): float(np.hypot(*(xy[b] - xy[a]))) for a, b in rides}
    return Site(
        name=str(drawing.get('name') or 'site'), node_names=names, xy=full, real_count=len(xy),
        hash=_hash_of(xy, arcs, locks, places, sizes), places=places,
        racks=racks, pass_cost_s=_pass_costs(len(full), place_at, drawing),
        against=against_streets(xy, arcs),
        against_cost_s=number_of(drawing, 'against_cost_s', 20.0),
        footprint_radius_m=radius, pose_error_m=error,
        zone_size_m=number_of(drawing, 'zone_size_m', 25.0, 0.1),
        bounds=(float(low[0]), float(low[1]), float(high[0]), float(high[1])),
        _locks={**_both_ways(segments, locks),
                **{ride: (min(ride), max(ride)) for ride in rides}},
        _lengths={**_both_ways(segments, lengths), **lifted}, rides=rides,
        _releases={**release_distances(xy, segments, locks, clearance),
                   **{ride: {ride[0]: length_m} for ride, length_m in lifted.items()}},
        **topology_of(len(full), sorted({*arcs, *rides})), _place_at=place_at,
        areas=areas, _in_area=frozenset().union(
            *(area.nodes for area in areas if area.robots_max)))


def _both_ways(segments, values) -> Dict:
    """Return {(a, b): value} for both directions of each segment."""
    result = {}
    for (a, b), value in zip(segments, values):
        result[a, b] = result[b, a] = value
    return result


def _pass_costs(count, place_at, drawing, first_spot=inf):
    """Return what it costs to drive through each node: stations are no through streets."""
    costs = np.zeros(count)
    for node, (place, *_) in place_at.items():
        if place.kind != PlaceKind.STORAGE or node >= first_spot:
            costs[node] = number_of(drawing, 'pass_cost_s', 30.0)
    costs.setflags(write=False)
    return costs


def _hash_of(xy, arcs, locks, places, sizes) -> int:
    """Return 63 bits over the content that authorities rest on, in whole micrometres."""
    content = (tuple(map(tuple, np.round(xy * 1e6).astype(int).tolist())), tuple(arcs),
               tuple(locks), tuple(round(size * 1e6) for size in sizes), _place_content(places))
    return bits_of(content)


def _hash_with(site_hash, kinds, only) -> int:
    """Return 63 bits over a site's hash and which robots may be where."""
    return bits_of((site_hash, tuple((kind.name, kind.names, round(kind.footprint_radius_m * 1e6))
                                     for kind in kinds),
                    tuple((node, tuple(sorted(only[node]))) for node in sorted(only))))


def _place_content(places):
    """Return what of places the hash covers: names as the log of any release has them."""
    return tuple(sorted((place.before or place.name, int(place.kind), place.node)
                        for place in places.values()))


def bits_of(content) -> int:
    """Return 63 bits over plain values."""
    return int.from_bytes(hashlib.sha256(pack(content)).digest()[:8], 'big') >> 1
