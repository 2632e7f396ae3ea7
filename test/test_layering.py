# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The layout of the package, read from the source without running it. Imports in functions count.

Each package imports only packages of lower layers. So do the finer units: the packages, and those
of their sub-packages that have a job of their own. Sub-packages of one unit depend on each other
in one direction, too.
"""

import ast
from functools import cache
from graphlib import TopologicalSorter
from pathlib import Path
import re

import pytest
from robot_swarm_orch.moved import current_path

ROOT = Path(__file__).resolve().parent.parent
PACKAGE = 'robot_swarm_orch'

ROS_PACKAGES = {
    'rclpy', 'rclcpp', 'rcl_interfaces', 'rosidl_runtime_py', 'rosgraph_msgs', 'rosbag2_py',
    'builtin_interfaces', 'geometry_msgs', 'std_msgs', 'nav_msgs', 'sensor_msgs',
    'diagnostic_msgs', 'lifecycle_msgs', 'visualization_msgs', 'vision_msgs', 'nav2_msgs',
    'tf2_ros', 'tf2_msgs', 'launch', 'launch_ros', 'launch_testing', 'ament_index_python',
    'cv_bridge', f'{PACKAGE}.msg', f'{PACKAGE}.srv', f'{PACKAGE}.action', 'action_msgs',
    'unique_identifier_msgs', 'rmf_door_msgs', 'rmf_fleet_msgs', 'rmf_lift_msgs'}

ROS_FOLDERS = ('nodes/', 'cli/verbs/', 'evaluation/trials/', 'evaluation/benchmarks/fleet/',
               'evaluation/benchmarks/network/')

# From the bottom up, as in docs/concepts/architecture.md.
LAYERS = (
    ('util',), ('domain',), ('site', 'raft'), ('routing', 'network', 'devices'),
    ('edge', 'perception', 'plugins'), ('coordinator', 'maps', 'integrations'), ('operations',),
    ('sim',), ('gateway',), ('nodes',), ('evaluation',), ('cli',))
# The sub-packages that are units of their own.
UNITS = {
    'cli': {'provisioning'},
    'domain': {'simtime', 'standstills', 'stops', 'work_history'},
    'evaluation': {'benchmarks'},
    'gateway': {'order_sheets', 'site_editor'},
    'integrations': {'open_rmf', 'sheets', 'vda5050'},
    'network': {'client', 'link', 'security'},
    'operations': {'attention', 'backups', 'bringup', 'commissioning', 'incidents', 'insight',
                   'recorder', 'telemetry', 'upkeep', 'viz'},
    'routing': {'capacity'},
    'sim': {'sizing'},
    'site': {'description'},
}

# Anybody may import these, and each of them those before it.
BASE = ('errors', 'moved', 'util', 'about', 'config', 'domain', 'types', 'simtime', 'stops',
        'standstills', 'work_history', 'description', 'site', 'network',
        'integrations', 'operations')
# What each other unit may import, besides those.
ALLOWED = {
    **dict.fromkeys(('client', 'devices', 'plugins', 'raft', 'routing', 'security', 'sheets',
                     'telemetry', 'upkeep'), set()),
    'viz': {'maps'},
    'bringup': {'viz'},
    'link': {'security'},
    'insight': {'link', 'upkeep'},
    'attention': {'insight', 'upkeep'},
    'edge': {'routing'},
    'recorder': {'edge', 'routing', 'telemetry'},
    'incidents': {'client', 'telemetry'},
    'capacity': {'routing'},
    'commissioning': {'edge', 'insight'},
    'maps': {'capacity', 'edge', 'routing'},
    'perception': {'routing'},
    'coordinator': {'plugins', 'raft', 'routing'},
    'backups': {'bringup', 'coordinator', 'raft', 'security', 'telemetry'},
    'gateway': {'attention', 'bringup', 'client', 'incidents', 'insight', 'security', 'sheets',
                'upkeep'},
    'vda5050': {'devices', 'edge'},
    'open_rmf': {'devices', 'vda5050'},
    'sim': {'attention', 'client', 'coordinator', 'edge', 'insight', 'link', 'maps', 'perception',
            'plugins', 'raft', 'recorder', 'routing', 'security', 'vda5050', 'viz'},
    'sizing': {'client', 'coordinator', 'maps', 'sheets', 'sim', 'vda5050'},
    'site_editor': {'maps', 'sim', 'sizing'},
    'order_sheets': {'client', 'coordinator', 'gateway', 'sheets'},
    'nodes': {'bringup', 'client', 'commissioning', 'coordinator', 'devices', 'edge', 'gateway',
              'insight', 'link', 'maps', 'perception', 'plugins', 'raft', 'routing', 'security',
              'incidents', 'open_rmf', 'recorder', 'sim', 'telemetry', 'upkeep', 'vda5050',
              'viz'},
    'provisioning': {'bringup', 'gateway', 'maps', 'nodes', 'security'},
    'api': {'client', 'nodes'},
    'evaluation': {'bringup', 'client', 'coordinator', 'edge', 'gateway', 'insight', 'maps',
                   'nodes', 'perception', 'raft', 'routing', 'security', 'sim'},
    'benchmarks': {'bringup', 'capacity', 'client', 'coordinator', 'edge', 'evaluation', 'gateway',
                   'insight', 'link', 'maps', 'nodes', 'perception', 'raft', 'routing', 'security',
                   'recorder', 'sheets', 'sim', 'sizing', 'telemetry'},
    'cli': {'backups', 'benchmarks', 'bringup', 'capacity', 'client', 'commissioning',
            'coordinator', 'evaluation', 'gateway', 'insight', 'maps', 'nodes', 'perception',
            'plugins', 'provisioning', 'raft', 'security', 'sheets', 'sim', 'sizing', 'telemetry',
            'attention', 'incidents', 'recorder', 'upkeep', 'vda5050'},
}
# Which subpackages of its own package a subpackage may import.
SIBLINGS = {
    'benchmarks.fleet': {'driving', 'services'},
    'cli.administer': {'verbs'},
    'cli.monitor': {'verbs'},
    'cli.operate': {'verbs'},
    'cli.simulate': {'verbs'},
    'cli.sites': {'verbs'},
    'coordinator.assignment': {'state'},
    'coordinator.event_log': {'state'},
    'coordinator.leadership': {'assignment', 'right_of_way', 'state'},
    'coordinator.needs': {'assignment', 'recovery', 'stalls', 'state'},
    'coordinator.recovery': {'state'},
    'coordinator.replication': {'state'},
    'coordinator.right_of_way': {'state'},
    'coordinator.stalls': {'right_of_way', 'state'},
    'coordinator.standstills': {'event_log'},
    'edge.control': {'ranging', 'track'},
    'edge.docking': {'reservation'},
    'edge.free_zones': {'track'},
    'edge.modes': {'control', 'docking', 'free_zones', 'narrow', 'passing', 'reservation', 'tick',
                   'track'},
    'edge.narrow': {'control', 'track'},
    'edge.passing': {'control', 'ranging', 'reservation', 'track'},
    'edge.ranging': {'monitors'},
    'edge.reservation': {'control', 'free_zones', 'track'},
    'edge.routes': {'ranging', 'track'},
    'edge.tick': {'control', 'docking', 'free_zones', 'passing', 'reservation', 'routes', 'track'},
    'evaluation.trials': {'demo'},
    'gateway.alerts': {'middleware', 'schemas'},
    'gateway.login': {'middleware', 'schemas'},
    'gateway.routes': {'alerts', 'audit', 'manual', 'middleware', 'order_tools', 'schemas',
                       'webhooks'},
    'gateway.webhooks': {'schemas'},
    'maps.open_rmf': {'graph'},
    'maps.opentcs': {'graph'},
    'nodes.action': {'messages', 'process'},
    'nodes.client': {'messages', 'process'},
    'nodes.commissioning': {'messages', 'robot'},
    'nodes.coordinator': {'messages', 'process'},
    'nodes.link': {'messages', 'process', 'robot'},
    'nodes.open_rmf': {'messages', 'process'},
    'nodes.process': {'messages'},
    'nodes.robot': {'messages', 'process'},
    'nodes.simulation': {'messages', 'process'},
    'nodes.vda5050': {'messages', 'process', 'robot'},
    'nodes.virtual': {'link', 'messages', 'process', 'robot'},
    'perception.installation': {'onboard'},
    'perception.offload': {'onboard'},
    'perception.scoring': {'onboard'},
    'sim.actors': {'checkers', 'engine', 'injection'},
    'sim.checkers': {'day', 'hardware'},
    'sim.day': {'hardware'},
    'sim.engine': {'checkers', 'day', 'hardware'},
    'sim.hardware': {'gazebo'},
    'sim.injection': {'checkers', 'engine', 'hardware'},
    'sim.scenarios': {'actors', 'checkers', 'engine', 'hardware', 'injection', 'sites'},
    'sim.sites': {'checkers', 'day', 'hardware'},
    'sim.verification': {'actors', 'checkers', 'engine', 'hardware', 'injection', 'scenarios',
                         'sites'},
}
CLOCKS_AND_THREADS = {'time', 'threading', 'multiprocessing', 'asyncio', 'logging', 'socket',
                      'subprocess', 'signal'}


@cache
def import_statements(path):
    """Return the import statements of a file, late ones too."""
    tree = ast.parse(path.read_text(encoding='utf-8'), filename=str(path))
    return [node for node in ast.walk(tree) if isinstance(node, (ast.Import, ast.ImportFrom))]


def imports(path):
    """Return (line, module) of every import in a file, late ones too."""
    for node in import_statements(path):
        if isinstance(node, ast.Import):
            for name in node.names:
                yield node.lineno, name.name
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, f'{path}:{node.lineno} imports relatively'
            yield node.lineno, node.module
            for name in node.names:
                yield node.lineno, f'{node.module}.{name.name}'


def sources(folder=''):
    """Return the Python files of a part of the package."""
    return sorted((ROOT / PACKAGE / folder).rglob('*.py'))


def is_ros(module):
    """Return whether a module belongs to ROS or is generated for it."""
    return any(module == name or module.startswith(name + '.') for name in ROS_PACKAGES)


def below_unit(module):
    """Return the names of a module's path from its unit on; none for another package's module."""
    words = module.split('.')
    if words[0] != PACKAGE:
        return []
    return words[2:] if len(words) > 2 and words[2] in UNITS.get(words[1], ()) else words[1:]


def part_of(module):
    """Return the unit that a module belongs to, '' for others."""
    return ''.join(below_unit(module)[:1])


def package_of(module):
    """Return the package at the top that a module belongs to, '' for others."""
    return ''.join(module.split('.')[1:2]) if part_of(module) else ''


def name_of(path):
    """Return the module name of a file."""
    return '.'.join(path.relative_to(ROOT).with_suffix('').parts).removesuffix('.__init__')


def test_ros_is_imported_in_the_shell_only():
    """The cores run, and are tested, without ROS."""
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}' for path in sources()
             if not str(path.relative_to(ROOT / PACKAGE)).startswith(ROS_FOLDERS)
             for line, module in imports(path) if is_ros(module)]
    assert not wrong, '\n'.join(wrong)


def test_private_parts_of_rclpy_are_used_in_one_module():
    private = re.compile(r'rclpy\.impl|\b_rclpy\.|\._parameter_overrides|\._rcl\b|take_message'
                         r'|(context|publisher|subscription|service|client|node)\.handle\b')
    assert [path.name for path in sources() if private.search(path.read_text('utf-8'))] == [
        'rclpy_internals.py']


def test_each_package_imports_only_lower_layers():
    layer = {name: number for number, names in enumerate(LAYERS) for name in names}
    assert layer.keys() == {path.parent.name for path in (ROOT / PACKAGE).glob('*/__init__.py')}
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for name in layer for path in sources(name) for line, module in imports(path)
             if package_of(module) != name and layer.get(package_of(module), -1) >= layer[name]]
    assert not wrong, '\n'.join(wrong)


def test_the_picture_of_the_architecture_shows_these_layers():
    page = (ROOT / 'docs/concepts/architecture.md').read_text('utf-8')
    picture = page.partition('## Package layout')[2].split('```')[1]
    rows = [sorted(re.findall(r'<b>(\w+)</b>', row)) for row in picture.splitlines()]
    assert [row for row in reversed(rows) if row] == list(map(sorted, LAYERS))


def test_each_unit_imports_only_what_lies_below_it():
    """No import leads back, and a new unit has to be entered in the tables."""
    allowed = {**{unit: set(BASE[:index]) for index, unit in enumerate(BASE)},
               **{unit: {*BASE, *more} for unit, more in ALLOWED.items()}}
    tuple(TopologicalSorter(allowed).static_order())
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources() if (unit := part_of(name_of(path)))
             for line, module in imports(path) if not is_ros(module)
             and part_of(module) not in {'', unit, *allowed[unit]}]
    assert not wrong, '\n'.join(wrong)


def test_only_swarm_bench_imports_the_benchmarks_and_they_import_no_test():
    users = {name_of(path) for path in sources() for _, module in imports(path)
             if part_of(module) == 'benchmarks' != part_of(name_of(path))}
    assert users and all(name.startswith(f'{PACKAGE}.cli.simulate.bench') for name in users)
    of_tests = {'test', *(path.stem for path in (ROOT / 'test').glob('*/**/*.py'))}
    assert not of_tests & {module.split('.')[0] for path in sources('evaluation/benchmarks')
                           for _, module in imports(path)}


def test_only_the_runner_builds_a_fleet_in_virtual_time():
    """Every experiment then meets every fault and feature of a scenario."""
    builds = re.compile(r'\b(SimFleet|ScenarioFleet)(\(|\):$)', re.MULTILINE)
    found = {name_of(path) for path in sources() for line in path.read_text('utf-8').splitlines()
             if builds.search(line) and not line.lstrip().startswith('def ')}
    assert found == {f'{PACKAGE}.sim.{name}'
                     for name in ('engine.fleet', 'scenarios.fleet', 'scenarios.running')}


def test_a_subpackage_imports_only_the_siblings_below_it():
    """No import leads back from one subpackage of a package to another."""
    def subpackage(module):
        return '.'.join(below_unit(module)[:2])
    found = {subpackage(name_of(path)) for path in sources() if path.name == '__init__.py'
             and len(below_unit(name_of(path))) == 2}
    below = {name: {f'{name.split(".")[0]}.{other}' for other in SIBLINGS.get(name, ())}
             for name in found}
    tuple(TopologicalSorter(below).static_order())
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources() if (name := subpackage(name_of(path))) in found
             for line, module in imports(path) if part_of(module) == name.split('.')[0]
             and subpackage(module) in found - below[name] - {name}]
    assert not wrong, '\n'.join(wrong)


def test_no_modules_import_each_other_in_a_cycle():
    """Each can be read, tested and imported after those that it names."""
    names = set(map(name_of, sources()))

    def imported(path):
        for node in import_statements(path):
            if isinstance(node, ast.Import):
                yield from (item.name for item in node.names)
            elif isinstance(node, ast.ImportFrom):
                yield from (full if full in names else node.module
                            for full in (f'{node.module}.{item.name}' for item in node.names))
    graph = {name_of(path): set(imported(path)) & names - {name_of(path)} for path in sources()}
    tuple(TopologicalSorter(graph).static_order())  # raises CycleError, which names them


def test_the_package_names_none_of_its_old_paths():
    """They would import with a warning."""
    assert not [f'{path.relative_to(ROOT)}:{line}' for path in sources()
                for line, module in imports(path) if current_path(module) != module]


@pytest.mark.parametrize('part', ('edge', 'raft', 'coordinator', 'site', 'viz', 'sheets',
                                  'security', 'routing', 'stops', 'link', 'commissioning',
                                  'capacity', 'open_rmf'))
def test_the_cores_know_no_clock_thread_or_log(part):
    """Time and randomness are passed in, so that one seed replays everything."""
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources() if part_of(name_of(path)) == part
             for line, module in imports(path) if module.split('.')[0] in CLOCKS_AND_THREADS]
    assert not wrong, '\n'.join(wrong)


def test_the_check_finds_a_late_import_of_ros(tmp_path):
    """A check that cannot fail is none: an import inside a function is found too."""
    bad = tmp_path / 'bad.py'
    bad.write_text('def f():\n    from robot_swarm_orch.msg import RobotState\n'
                   '    return RobotState\n')
    assert any(is_ros(module) for _, module in imports(bad))
