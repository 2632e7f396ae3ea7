# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm gazebo`: export a site as a Gazebo world, and bridge configurations."""

import argparse
from pathlib import Path
from typing import Callable

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.cli.arguments import a_count, a_positive
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.spelling import is_ros_name

_HELP = """\
Export a site for use with your own Gazebo worlds and robots. `swarm demo
--physics gazebo` generates its world automatically and does not need these
files. See docs/how_to/simulate.md."""


def add_gazebo(verbs: Subcommands) -> None:
    """Add `swarm gazebo`."""
    command = add_command(verbs, 'gazebo', None, _HELP, raw=True)
    acts = command.add_subparsers(metavar='SUBCOMMAND', required=True)
    world = acts.add_parser('world', help='write a site as an SDF world: floor, racks, places and '
                            'walls')
    add = world.add_argument
    add('--site-file', default='', metavar='YAML', help='site file (default: the demo warehouse)')
    add('--out', default='hall.sdf', metavar='SDF', help='world file to write, with its meshes in '
        'the folder <name>_meshes beside it (default: %(default)s)')
    add('--robots', type=a_count, default=0, metavar='N',
        help='number of robot bodies to add, without wheels or motors (default: none)')
    add('--walls', default='', metavar='MAP.yaml',
        help="take the walls from this Nav2 map (default: the site's `building`)")
    add('--models', default='', metavar='SDF',
        help='add the robot models in this file, which Gazebo simulates itself (default: none)')
    add('--physics-step', type=a_positive, default=0.004, metavar='SECONDS',
        help='physics time step in seconds (default: %(default)g)')
    world.set_defaults(verb=_world)
    bridge = acts.add_parser('bridge', help='write ros_gz_bridge configurations for robots that '
                             'Gazebo simulates itself')
    bridge.add_argument('robots', nargs='+', metavar='ROBOT', help='robot IDs, which are also '
                        'their model names')
    bridge.add_argument('--out', default='.', metavar='DIR',
                        help='folder for clock.yaml, robots_1.yaml, ... (default: the current '
                        'folder)')
    bridge.add_argument('--robots-per-bridge', type=a_count, default=10, metavar='N',
                        help='maximum number of robots per bridge process (default: %(default)s)')
    bridge.set_defaults(verb=_bridge)


def _world(options: argparse.Namespace) -> int:
    """Write the world of a site."""
    from robot_swarm_orch.maps.building import read_building
    from robot_swarm_orch.maps.map_file import read_floor
    from robot_swarm_orch.maps.wall_boxes import building_boxes
    from robot_swarm_orch.sim.gazebo.visuals.assets import Assets
    from robot_swarm_orch.sim.gazebo.world import models_of, world_sdf
    from robot_swarm_orch.sim.hardware.gazebo_bodies import hull_of
    from robot_swarm_orch.sim.hardware.wheels import Chassis
    site = load_site(options.site_file or default_site_file())
    robots = {robot: (*site.xy[node].tolist(), 0.0)
              for robot, node in site.place_robots(options.robots)}
    walls = building_boxes([read_floor(options.walls)] if options.walls
                           else read_building(site).values())
    hulls = {robot: hull_of(Chassis(site.footprint_of(robot) or RobotConfig().footprint_radius_m,
                                    site.polygon_of(robot))) for robot in robots}
    out = Path(options.out)
    meshes = out.with_name(f'{out.stem}_meshes')
    text = world_sdf(site, robots, hulls, options.physics_step, walls,
                     more=_read(options.models, models_of) if options.models else '',
                     assets=Assets(meshes, meshes.name), has_lidars=bool(options.models))
    out.write_text(text, encoding='utf-8')
    print(f'{options.out}: {len(site.racks)} racks, {len(site.places)} places, {len(walls)} '
          f'walls, {len(robots)} robots; keep {meshes} beside it, and view it with: '
          f'gz sim {options.out}')
    return 0


def _read(path: str, take: Callable[[str], str]) -> str:
    """Return what a function takes from a file; ConfigError that names it."""
    with explained(path, OSError, ValueError, ConfigError):
        return take(Path(path).read_text(encoding='utf-8'))


def _bridge(options: argparse.Namespace) -> int:
    """Write the tables of the bridges, and how they are started."""
    from robot_swarm_orch.sim.gazebo.bridge import bridge_yaml, clock_yaml, shares
    for robot in options.robots:
        check(is_ros_name(robot), f'{robot!r} is not a valid robot ID: use letters, digits and '
              'underscores')
    groups = shares(options.robots, options.robots_per_bridge)
    tables = {'clock': clock_yaml(), **{f'robots_{number}': bridge_yaml(group)
                                        for number, group in enumerate(groups, 1)}}
    for name, text in tables.items():
        path = Path(options.out) / f'{name}.yaml'
        path.write_text(text, encoding='utf-8')
        print('ros2 run ros_gz_bridge parameter_bridge --ros-args '
              f'-r __node:=bridge_{name} -p config_file:={path.resolve()}')
    return 0
