# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses the robots and the settings of a scenario."""

from dataclasses import replace
from itertools import combinations, product
from math import pi
from time import perf_counter
from typing import Collection, Dict, Iterable, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import check_fleet, CoordinatorConfig, RobotConfig, why_too_large
from robot_swarm_orch.integrations.vda5050.dialects import Dialect
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.options import config_of, VehicleOptions
from robot_swarm_orch.network.link.settings import RELAYS_MAX
from robot_swarm_orch.sim.engine.options import COARSEST_STEP_S, FleetOptions, VehicleSetup
from robot_swarm_orch.sim.hardware.base_profiles import PROFILES as BASES
from robot_swarm_orch.sim.injection.process_faults import LEADER
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.sim.relays import relay_names
from robot_swarm_orch.sim.scenarios.model import RobotSetup
from robot_swarm_orch.sim.scenarios.parse_lidars import has_lidars, LIDAR_KEYS, lidars_of
from robot_swarm_orch.sim.world import sized, WorldOptions
from robot_swarm_orch.site import PlaceKind, Site
from robot_swarm_orch.site.node_names import node_name
from robot_swarm_orch.util.sections import parameter_names, Section, shown
from robot_swarm_orch.util.spelling import is_ros_name

FLEET = 'fleet'
"""In an event: all robots."""

ROBOTS_MAX = 1000
_COORDINATORS_MAX = 7
_BATTERY = 0.95
_EPOCH_MAX_S = 2.0 ** 31 - 1e7  # ROS time has 31 bits of seconds
# Besides the words of events, the simulated network has endpoints with these names.
_RESERVED = (LEADER, FLEET, 'client', 'customers', 'doors', 'peers')
# The loop fixes the control period, and `lidar` decides on scans.
_FLEET_KEYS = parameter_names(RobotConfig(), ('tick_s', 'scan_required'))
# The simulated world and the checkers have one value of these for all robots.
_SHARED = ('watchdog_s', 'actuation_delay_s', 'peer_forget_s', 'odometry_stale_s', 'scan_stale_s',
           'command_ttl_max_s')
_ROBOT_KEYS = ['at', 'battery', 'vda5050', 'corridors', 'liberties', 'path_follower', *LIDAR_KEYS,
               *_FLEET_KEYS]
_WORLD_KEYS = ('pick_s', 'drop_s', 'dock_s', 'inspect_s', 'pose_noise_m', 'beams', 'scan_range_m',
               'drive_hours', 'charge_hours', 'pose_bias_m', 'day_ends_s', 'track_forklifts',
               'base')
_COORDINATOR_KEYS = parameter_names(CoordinatorConfig(), ('node_id', 'voters', 'join'))


def parse_fleet(top: Section, site: Site) -> Tuple[FleetOptions, Tuple[RobotSetup, ...]]:
    """Return the options of the simulation, and the robots."""
    options = _options(top, site)
    robots = _robots(top, site, options)
    own = {robot.name: robot.config for robot in robots if robot.config != options.robot}
    is_lockstep = ('step_s' not in top and len(options.coordinator.voters) == 1
                   and not _depends_on_timing(top, robots))
    followers = frozenset(robot.name for robot in robots if robot.is_path_follower)
    vehicles = VehicleSetup(
        names=tuple(robot.name for robot in robots if robot.is_vda5050),
        with_corridors=tuple(robot.name for robot in robots if robot.takes_corridors),
        broker=_network(top, 'broker'),
        liberties={robot.name: robot.liberties for robot in robots if robot.liberties})
    return replace(options, own=own, path_followers=followers, vehicles=vehicles,
                   lidars={robot.name: robot.lidars for robot in robots if robot.lidars},
                   step_s=COARSEST_STEP_S if is_lockstep else options.step_s), robots


def _depends_on_timing(top: Section, robots: Tuple[RobotSetup, ...]) -> bool:
    """Return whether what happens within one control period may matter to a scenario."""
    keys = ('events', 'people', 'obstacles', 'network', 'coordinator', 'actors')
    return (any(map(top.values.get, keys))
            or 'base' in top.section('world', _WORLD_KEYS)
            or any('by_s' in expected for expected in top.items('expect', None))
            or any(key in top.section('robot', _FLEET_KEYS) for key in _SHARED)
            or any(robot.is_vda5050 or robot.config.camera or robot.lidars for robot in robots))


def place_or_node(section: Section, key: str, site: Site) -> int:
    """Return the node that a key names."""
    return node_named(section, section.text(key), site)


def node_named(section: Section, name: str, site: Site) -> int:
    """Return a place's node, or the node of that name."""
    node = site.node_named(name)
    if node is None:
        section.known(name, [*site.places, *site.node_names[:site.real_count]], 'place or node')
    if node is None or not site.is_point(node):
        raise section.error(f'no robot can stop at {shown(name)}')
    return node


def _options(top: Section, site: Site) -> FleetOptions:
    day = top.values.get('ordinary_day', False)
    if not isinstance(day, (int, float)):
        raise top.error(f'ordinary_day is {shown(day)}: it must be true, false or a number that '
                        'multiplies the rates')
    per_minute = float(day) if isinstance(day, bool) else top.number('ordinary_day', 0.0)
    lidar = has_lidars(top) or bool(per_minute or site.narrow) and 'lidar' not in top
    base = top.section('world', _WORLD_KEYS).applied_to(WorldOptions()).base
    default = replace(RobotConfig(scan_required=lidar),
                      **BASES[base].robot_settings if base in BASES else {})
    if base in BASES and site.pose_error_m < default.position_error_m:
        raise top.error(f'a {base} base needs a site with a pose_error_m of at least '
                        f'{default.position_error_m:g}; this one has {site.pose_error_m:g}')
    error_m = min(default.position_error_m, site.pose_error_m)
    robot = top.section('robot', _FLEET_KEYS).applied_to(replace(
        default, footprint_radius_m=site.footprint_radius_m, position_error_m=error_m,
        arrive_m=min(default.arrive_m, error_m)))
    count = top.integer('coordinators', 1, 1, _COORDINATORS_MAX)
    coordinator = top.section('coordinator', _COORDINATOR_KEYS).applied_to(
        CoordinatorConfig(voters=tuple(f'c{number + 1}' for number in range(count))))
    check_fleet(robot, coordinator)
    return FleetOptions(
        robot=robot, coordinator=coordinator, orders=False, scans=lidar,
        signed=top.flag('authentication'), relays=top.integer('relays', 0, 0, RELAYS_MAX),
        step_s=top.number('step_s', FleetOptions.step_s),
        network=_network(top, 'network'),
        coordinator_network=(_network(top, 'coordinator_network')
                             if 'coordinator_network' in top else None),
        disks=top.flag('disks'), drift_ratio=top.number('drift_ratio', 0.0, 0.0, 0.05),
        epoch_s=top.number('epoch_s', 0.0, 0.0, _EPOCH_MAX_S),
        watchdog_from_stamp=top.flag('watchdog_from_stamp'),
        decision_clock=perf_counter,  # cheaper than CPU time, which few scenarios look at
        world=top.section('world', _WORLD_KEYS).applied_to(
            WorldOptions(drive_hours=robot.battery_drive_h, ordinary_day=per_minute)))


def _network(top: Section, key: str) -> NetworkOptions:
    return top.section(key, parameter_names(NetworkOptions())).applied_to(NetworkOptions())


def _robots(top: Section, site: Site, options: FleetOptions) -> Tuple[RobotSetup, ...]:
    given = top.values.get('robots')
    if isinstance(given, int):
        placement = site.place_robots(top.integer('robots', 1, 1, ROBOTS_MAX))
        sections = {name: Section({}, 'robot', ()) for name, _ in placement}
        nodes = dict(placement)
    elif isinstance(given, dict) and 0 < len(given) <= ROBOTS_MAX:
        listed = top.section('robots', None)
        sections = {name: listed.section(name, _ROBOT_KEYS) for name in given}
        nodes = _start_nodes(sections, site)
    else:
        raise top.error(f'robots is {shown(given) if "robots" in top else "missing"}: it must be '
                        f'a count, or a mapping of 1 to {ROBOTS_MAX} robots such as '
                        '`r001: {at: parking_1}`')
    robots = tuple(replace(_robot(name, section, nodes[name], site, options),
                           lidars=lidars_of(top, section))
                   for name, section in sections.items())
    _check_apart(top, robots, site)
    return robots


def _start_nodes(sections: Dict[str, Section], site: Site) -> Dict[str, int]:
    """Return where each robot starts; one without `at` takes the first free place."""
    nodes = {name: place_or_node(section, 'at', site) for name, section in sections.items()
             if 'at' in section}
    for name, section in sections.items():
        if name not in nodes:
            free = _free_nodes(site, {*nodes.values(), *site.barred_to(name)})
            if not free:
                raise section.error('no parking place, charger or storage place is left for it: '
                                    'give its start with `at`')
            nodes[name] = free[0]
    return nodes


def _free_nodes(site: Site, taken: Collection[int]) -> List[int]:
    return [node for kind in (PlaceKind.PARKING, PlaceKind.CHARGER, PlaceKind.STORAGE)
            for node in site.start_nodes(kind) if node not in taken]


def _robot(name: str, section: Section, node: int, site: Site,
           options: FleetOptions) -> RobotSetup:
    if not is_ros_name(name):
        raise section.error('a robot name has up to 64 letters, digits and single underscores, '
                            'and begins with a letter')
    if name in (*_RESERVED, *options.coordinator.voters, *relay_names(options.relays)):
        raise section.error('this name is reserved: choose another one')
    for key in _SHARED:
        if key in section:
            raise section.error(f'{key} is the same for all robots: set it under `robot`')
    if node in site.barred_to(name):
        raise section.error(f'{node_name(site, node)} is in an area for other robot types')
    config = section.applied_to(options.robot)
    inherits_size = 'footprint_radius_m' not in section and (
        config.footprint_radius_m <= site.footprint_radius_m)
    too_large = why_too_large(sized(config, site, name) if inherits_size else config, site, name)
    if too_large:
        raise section.error(f'{name} is {too_large}')
    is_vda5050 = section.flag('vda5050')
    if is_vda5050 and section.flag('path_follower'):
        raise section.error('a VDA 5050 vehicle has its own controller: remove `path_follower`')
    if section.flag('corridors') and not is_vda5050:
        raise section.error('`corridors` is for VDA 5050 vehicles: add `vda5050: true`')
    if is_vda5050 and config.camera:
        if 'camera' in section:
            raise section.error('VDA 5050 carries no camera images: remove `camera`')
        config = replace(config, camera=False, camera_required=False)
    with section.locating():
        check_fleet(config, options.coordinator)
        if is_vda5050:
            config_of(config, VehicleOptions())
    is_drawn = section.values.get('battery') == 'random'
    battery = None if is_drawn else section.number('battery', _BATTERY, 0.0, 1.0)
    return RobotSetup(name, node, battery, config, is_vda5050,
                      is_path_follower=section.flag('path_follower'),
                      takes_corridors=section.flag('corridors'), liberties=_liberties(section))


def _liberties(robot: Section) -> Optional[Liberties]:
    if 'liberties' not in robot:
        return None
    if not robot.flag('vda5050'):
        raise robot.error('`liberties` is for VDA 5050 vehicles: add `vda5050: true`')
    liberties = robot.section('liberties', parameter_names(Liberties())).applied_to(Liberties())
    if robot.flag('corridors') and not Dialect(liberties.version)['corridor']:
        raise robot.error(f'version {liberties.version} has no corridors: remove `corridors`')
    return liberties


def check_vehicles(top: Section, robots: Iterable[RobotSetup], sites: Sequence[Site]) -> None:
    """Reject a vehicle that could not drive on one of the versions of the site."""
    for name, site in product((robot.name for robot in robots if robot.is_vda5050), sites):
        if set(site.driving_of(name).offsets.values()) - {0.0, pi}:
            raise top.error(f'robots: the simulated vehicle {name} has a differential drive, '
                            'which cannot go sideways: give it a type without sideways_mps')


def _check_apart(top: Section, robots: Tuple[RobotSetup, ...], site: Site) -> None:
    """Reject robots that start on one node; on different nodes of a site they cannot touch."""
    for one, other in combinations(robots, 2):
        if one.node == other.node:
            raise top.error(f'robots: {one.name} at {node_name(site, one.node)} and {other.name} '
                            f'at {node_name(site, other.node)} overlap: start them further apart')
