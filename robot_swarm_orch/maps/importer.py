# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""From a file of any known format to a site: which format it has, and how it is read."""

from dataclasses import dataclass
from math import ceil, inf
from pathlib import Path
from typing import List, NamedTuple, Optional, Tuple

import numpy as np
from robot_swarm_orch.about import WHERE_PAGES_ARE
from robot_swarm_orch.edge.safety import wall_clearance_m
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import lane_speed_mps, read_level
from robot_swarm_orch.maps.drawing import Drawing, Transform, Walls
from robot_swarm_orch.maps.findings import Finding, numbered
from robot_swarm_orch.maps.graph.pipeline import site_mapping
from robot_swarm_orch.maps.graph.rules import as_identifier
from robot_swarm_orch.maps.json_files import read_json
from robot_swarm_orch.maps.lif import read_layout
from robot_swarm_orch.maps.movingai import draw_grid, read_map, read_scenario
from robot_swarm_orch.maps.nav2_route import read_graph
from robot_swarm_orch.maps.occupancy import draw_floor
from robot_swarm_orch.maps.open_rmf.building import read_building
from robot_swarm_orch.maps.opentcs.plant_model import read_plant_model
from robot_swarm_orch.maps.rack_legs import without_racks
from robot_swarm_orch.maps.roadmap.diagnosis import Access
from robot_swarm_orch.maps.roadmap.obstacles import Obstacles
from robot_swarm_orch.maps.roadmap.space import robot_of, Space
from robot_swarm_orch.maps.robot_types import only_for, with_fleets
from robot_swarm_orch.maps.unsupported_formats import stranger
from robot_swarm_orch.site import read_site, written_out
from robot_swarm_orch.site.building import building_of
from robot_swarm_orch.site.writing import site_text
from robot_swarm_orch.util.yaml_files import read_yaml

SITE, MOVINGAI, NAV2_MAP, NAV2_ROUTE, LIF = 'site', 'movingai', 'nav2_map', 'nav2_route', 'lif'
OPEN_RMF, OPENTCS = 'open_rmf', 'opentcs'
FORMATS = (SITE, MOVINGAI, NAV2_MAP, NAV2_ROUTE, LIF, OPEN_RMF, OPENTCS)
_ROUNDED_M = 0.05  # spacings are multiples of this
_GRIDS, _GRAPHS = (MOVINGAI, NAV2_MAP), (NAV2_ROUTE, LIF, OPEN_RMF, OPENTCS)
_FOR_VEHICLES = (LIF, OPENTCS)  # whose vehicles may reject nodes that their layout lacks
# Which formats have a use for an option; it is refused elsewhere, not forgotten.
_USED_BY = {'name': (*_GRIDS, *_GRAPHS), 'spacing': _GRIDS, 'transform': (*_GRIDS, *_GRAPHS),
            'kind': (*_GRIDS, *_GRAPHS), 'inside': (NAV2_MAP,), 'scenario': (MOVINGAI,),
            'robots': (MOVINGAI,), 'layout': (LIF,), 'vehicle_type': _GRAPHS, 'straight': _GRAPHS,
            'fleet': _GRAPHS, 'no_repair': _GRAPHS, 'max_speed': (NAV2_ROUTE,),
            'lane_length': _GRAPHS, 'keepout': (NAV2_MAP,), 'speed_mask': (NAV2_MAP,),
            'no_racks': (NAV2_MAP,)}


@dataclass(frozen=True)
class ImportOptions:
    """How a file is read; the names are those of the command line's options."""

    format: str = ''  # of FORMATS; '': by the file's name and content
    name: str = ''    # of the site; '': the file's
    footprint_radius: float = 0.75  # [m]
    pose_error: float = 0.1         # [m]
    spacing: float = 0.0  # [m] between neighbours on a grid; 0: as near as bodies allow
    transform: Optional[Transform] = None
    kind: Tuple[Tuple[str, str], ...] = ()  # (pattern, kind of place)
    inside: Optional[Tuple[float, float]] = None  # a point of a floor [m]: the part to take
    scenario: str = ''  # .scen file of a MovingAI map
    robots: int = 0     # how many of its robots; 0: all
    layout: str = ''    # id of a LIF layout, or of a level of them
    vehicle_type: str = ''  # whose lanes to take from a graph; '': those of all types
    straight: bool = False  # the curves of a graph are left out
    fleet: Tuple[Tuple[str, str], ...] = ()  # (robot type, radius [m] or Open-RMF fleet file)
    no_repair: bool = False  # nodes that are too close stay as they are
    max_speed: float = 0.0  # [m/s] of which Nav2's speed limits are percentages; 0: the default
    lane_length: Optional[float] = None  # [m] of the parts of long lanes; 0: they stay whole
    keepout: Optional[str] = None     # Nav2 keep-out mask of an occupancy grid
    speed_mask: Optional[str] = None  # its Nav2 speed mask
    no_racks: bool = False  # lanes may pass between what looks like rack legs

    @property
    def chosen_spacing_m(self) -> float:
        """Return the distance between neighbours on a grid [m]."""
        nearest_m = 2.0 * (self.footprint_radius + self.pose_error)
        return self.spacing or ceil(nearest_m / _ROUNDED_M + 1e-9) * _ROUNDED_M


class Found(NamedTuple):
    """A map that was read: a site as `site.load_site` takes it, not checked yet, and more."""

    mapping: dict
    remarks: List[str]
    walls: Optional[Walls] = None  # of the floor that it was made from
    findings: Tuple[Finding, ...] = ()  # to mark in a picture; the remarks have their text


def format_of(path) -> str:
    """Return the format of a file by its name, and by its content where that is not enough."""
    name, told = Path(path).name.lower(), None
    if name.endswith(('.map', '.map.pd')):
        return MOVINGAI
    if name.endswith(('.yaml', '.yml')):
        told = read_yaml(path, 'map')
        if not stranger(path, told):
            if _is_building(told):
                return OPEN_RMF
            return NAV2_MAP if isinstance(told, dict) and 'image' in told else SITE
    if name.endswith('.xml'):
        return OPENTCS
    if name.endswith(('.geojson', '.json', '.lif')):
        told = read_json(path)
        if 'layouts' in told or 'origins' in told:
            return LIF
        if 'features' in told:
            return NAV2_ROUTE
    raise SiteError(stranger(path, told) or f'{path}: cannot detect the format from the file '
                    f'name: pass --format with one of {", ".join(FORMATS)}')


def _is_building(content: object) -> bool:
    levels = content.get('levels') if isinstance(content, dict) else None
    return isinstance(levels, dict) and any(
        isinstance(level, dict) and 'vertices' in level for level in levels.values())


def read_mapping(path, options: ImportOptions) -> Tuple[dict, list]:
    """Return mapping and remarks of `read_any`."""
    return read_any(path, options)[:2]


def read_any(path, options: ImportOptions) -> Found:
    """
    Return what a file of any format holds; a parametric warehouse comes back written out.

    Raises SiteError, or OSError for a file that can't be read.
    """
    path = Path(path)
    kind = options.format or format_of(path)
    for field, kinds in _USED_BY.items():
        if getattr(options, field) and kind not in kinds:
            raise SiteError(f'{path}: --{field.replace("_", "-")} does not apply to the format '
                            f'{kind}, only to ' + ', '.join(kinds))
    if kind == SITE:
        return Found(written_out(read_site(path)), [])
    if kind in _GRIDS and options.transform is not None and options.transform.scale != 1.0:
        raise SiteError(f'{path}: only graphs can be scaled, because scaling a grid would change '
                        'the distance of lanes from walls; use --spacing, or change the '
                        'resolution of the map')
    if kind == NAV2_MAP:
        return _read_grid(path, options)
    drawing = _read_drawing(path, kind, options)
    if options.straight and drawing.curves:
        drawing.remarks.append(f'{len(drawing.curves)} curved lanes are driven straight: add '
                               'nodes where the straight line is obstructed')
        drawing.curves = {}
    if options.transform is not None:
        drawing = drawing.moved(options.transform)
    drawing = drawing.named(options.kind)
    name = options.name or _site_name(path)
    if kind in _GRAPHS:
        is_whole = options.lane_length is None and (kind in _FOR_VEHICLES or options.no_repair)
        return Found(*site_mapping(with_fleets(drawing, options.fleet), name,
                                   options.footprint_radius, options.pose_error,
                                   not options.no_repair,
                                   0.0 if is_whole else options.lane_length))
    mapping = drawing.mapping(name, options.footprint_radius, options.pose_error)
    return Found(mapping, drawing.remarks, drawing.walls)


def empty_site(path: Path, options: ImportOptions) -> dict:
    """Return a site without nodes whose building is a Nav2 map."""
    files = {'map': path, 'keepout': options.keepout, 'speed': options.speed_mask}
    return {'name': options.name or _site_name(path),
            'footprint_radius_m': options.footprint_radius, 'pose_error_m': options.pose_error,
            'building': {key: str(Path(file).absolute()) for key, file in files.items() if file}}


def _read_grid(path: Path, options: ImportOptions) -> Found:
    """Return a grid of lanes over all the free floor of a Nav2 map."""
    site = empty_site(path, options)
    mapped = read_level(building_of(site['building'])[None])
    floor, findings = (mapped, []) if options.no_racks else without_racks(mapped)
    robot = robot_of(site)
    drawing = draw_floor(floor, options.chosen_spacing_m, wall_clearance_m(robot), options.inside,
                         wall_clearance_m(robot, is_ahead=True))
    space, at = Space(floor, robot), drawing.nodes
    nodes = np.array([space.from_map(point) for point in at.values()])
    findings += Access(Obstacles(space, mapped), nodes, lambda one: Space(one, robot)).rooms()
    if options.transform is not None:
        drawing, findings = drawing.moved(options.transform), []
        del site['building']
        drawing.remarks.append('the site has no building, because its frame is not that of the '
                               "map: change the map's origin instead of using --transform")
    drawing = drawing.named(options.kind)
    site.update(drawing.mapping(site['name'], options.footprint_radius, options.pose_error))
    for row in site['edges']:
        speed_mps = lane_speed_mps(floor, at[row[0]], at[row[1]])
        if speed_mps < inf:
            row[2:] = ['both', speed_mps]
    return Found(site, drawing.remarks + numbered(findings), drawing.walls, tuple(findings))


def _read_drawing(path, kind, options) -> Drawing:
    if kind == MOVINGAI:
        grid = read_map(path)
        pairs = read_scenario(options.scenario, grid.size) if options.scenario else ()
        return draw_grid(grid, options.chosen_spacing_m, pairs, options.robots)
    if kind == LIF:
        return read_layout(path, options.layout, options.vehicle_type, whole=True)
    if kind == NAV2_ROUTE:
        drawing = read_graph(path, options.transform is not None, options.max_speed)
    elif kind == OPEN_RMF:
        drawing = read_building(path, (options.transform or Transform()).scale != 1.0)
    else:
        drawing = read_plant_model(path)
    return only_for(drawing, options.vehicle_type) if options.vehicle_type else drawing


def _site_name(path):
    """Return a file's name as a site may be called: letters, digits, single underscores."""
    name = as_identifier(path.name.split('.')[0]) or 'site'
    return name if name[0].isalpha() else f'site_{name}'


def written(mapping: dict, path, remarks) -> str:
    """Return the text of the site file that an import makes."""
    return site_text(mapping, [
        f'Made from {Path(path).name} by `swarm map import`; docs/reference/site_format.md '
        f'explains the keys. {WHERE_PAGES_ARE}',
        *remarks])
