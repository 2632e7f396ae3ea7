# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Who may import whom, read from the source without running it.

ROS stays in `nodes/` and `launch/`. Inside the package the direction is types <- edge, raft <-
coordinator <- sim, nodes, and client <- sim, gateway, nodes; never back. Rooms of one part lean on
each other in one direction, too.
"""

import ast
from graphlib import TopologicalSorter
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent.parent
PACKAGE = 'robot_swarm_orch'

ROS_PACKAGES = {
    'rclpy', 'rclcpp', 'rcl_interfaces', 'rosidl_runtime_py', 'rosgraph_msgs', 'rosbag2_py',
    'builtin_interfaces', 'geometry_msgs', 'std_msgs', 'nav_msgs', 'sensor_msgs',
    'diagnostic_msgs', 'lifecycle_msgs', 'visualization_msgs', 'vision_msgs', 'nav2_msgs',
    'tf2_ros', 'tf2_msgs', 'launch', 'launch_ros', 'launch_testing', 'ament_index_python',
    'cv_bridge', f'{PACKAGE}.msg', f'{PACKAGE}.srv'}

# What each part may import, besides itself and the plain modules that `PLAIN` names.
ALLOWED = {
    'edge': set(),
    'perception': {'edge'},
    'raft': set(),
    'coordinator': {'edge', 'raft'},
    'vda5050': {'edge'},
    'sim': {'edge', 'raft', 'coordinator', 'client', 'viz', 'vda5050'},
    'viz': set(),
    'telemetry': set(),
    'insight': set(),
    'doors': set(),
    'bringup': set(),
    'studio': {'maps', 'sim'},
    'bench': {'edge', 'raft', 'coordinator', 'maps', 'sim', 'bringup', 'client',
              'gateway', 'insight', 'trust'},
    'maps': set(),
    'client': set(),
    'sheets': set(),
    'trust': set(),
    'gateway': {'client'},
    'nodes': {'edge', 'raft', 'coordinator', 'sim', 'client', 'telemetry', 'demo', 'viz',
              'insight', 'bench', 'gateway', 'bringup', 'sheets', 'vda5050', 'doors', 'trust',
              'perception'},
    'demo': {'edge', 'raft', 'coordinator', 'sim', 'client', 'bringup', 'trust'},
    'cli': {'coordinator', 'sim', 'maps', 'gateway', 'bench', 'client', 'demo', 'nodes', 'bringup',
            'sheets', 'trust'},
}
# Which rooms of its own part a room may import; what lies beside the rooms may import them all.
ROOMS = {
    'coordinator/state': set(),
    'coordinator/right_of_way': {'state'},
    'coordinator/assignment': {'state'},
    'coordinator/event_log': {'state'},
    'edge/free_zones': set(),
    'edge/routes': set(),
    'edge/sight': set(),
    'gateway/door': set(),
    'gateway/routes': {'door', 'webhooks'},
    'gateway/webhooks': set(),
    'nodes/messages': set(),
    'nodes/process': {'messages'},
    'nodes/doors': {'vda5050'},
    'nodes/robot': {'messages', 'process'},
    'nodes/coordinator': {'messages', 'process'},
    'nodes/client': {'messages', 'process'},
    'nodes/simulation': {'messages', 'process'},
    'nodes/trials': {'messages', 'process', 'robot', 'client'},
    'nodes/vda5050': {'messages', 'process', 'robot'},
    'sim/gazebo': set(),
    'sim/hardware': {'gazebo'},
    'sim/judges': set(),
}
# Modules at the top that the pure parts may import; they import nothing above themselves.
PLAIN = {'types', 'acts', 'bids', 'orders', 'breaker', 'config', 'errors', 'codec', 'site',
         'metrics', 'spelling', 'text_files', 'yaml_files', 'plotting', 'compiled', 'clocks',
         'installing', 'about', 'wishes', 'work', 'refusals', 'kinds', 'figures', 'loads',
         'repeats', 'workshop', 'rollout', 'cluster', 'values', 'simtime', 'whole_files',
         'secret_files', 'alarm_text', 'stops'}
CLOCKS_AND_THREADS = {'time', 'threading', 'multiprocessing', 'asyncio', 'logging', 'socket',
                      'subprocess', 'signal'}
PURE = ('edge', 'raft', 'coordinator', 'sim', 'viz', 'maps', 'sheets', 'vda5050', 'stops')


def imports(path):
    """Return (line, module) of every import in a file, late ones too."""
    tree = ast.parse(path.read_text(encoding='utf-8'), filename=str(path))
    for node in ast.walk(tree):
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


def part_of(module):
    """Return the part of this package that a module belongs to, '' for others."""
    words = module.split('.')
    return words[1] if words[0] == PACKAGE and len(words) > 1 else ''


def test_ros_is_imported_in_nodes_and_launch_only():
    """The cores run, and are tested, without ROS."""
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources() if path.relative_to(ROOT / PACKAGE).parts[0] != 'nodes'
             for line, module in imports(path) if is_ros(module)]
    assert not wrong, '\n'.join(wrong)


@pytest.mark.parametrize('part', sorted(ALLOWED))
def test_a_part_imports_only_what_lies_below_it(part):
    """No import leads back."""
    parts = set(ALLOWED)
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources(part) for line, module in imports(path)
             if part_of(module) in parts - ALLOWED[part] - {part}]
    assert not wrong, '\n'.join(wrong)


def test_every_room_is_in_the_table():
    """A new one says what it leans on."""
    found = {str(path.parent.relative_to(ROOT / PACKAGE)) for part in ALLOWED
             for path in (ROOT / PACKAGE / part).glob('*/__init__.py')}
    assert found == set(ROOMS)


@pytest.mark.parametrize('room', sorted(ROOMS))
def test_a_room_imports_only_rooms_below_it(room):
    """No import leads back from one room of a part to another."""
    part, name = room.split('/')
    others = {other.split('/')[1] for other in ROOMS if other.startswith(part + '/')}
    above = tuple(f'{PACKAGE}.{part}.{other}.' for other in others - ROOMS[room] - {name})
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources(room) for line, module in imports(path)
             if f'{module}.'.startswith(above)]
    assert not wrong, '\n'.join(wrong)


def test_no_modules_import_each_other_in_a_circle():
    """Each can be read, tested and imported after those that it names."""
    names = {'.'.join(path.relative_to(ROOT).with_suffix('').parts).removesuffix('.__init__')
             for path in sources()}
    graph = {name: set() for name in names}
    for path in sources():
        name = '.'.join(path.relative_to(ROOT).with_suffix('').parts).removesuffix('.__init__')
        tree = ast.parse(path.read_text(encoding='utf-8'))
        graph[name] = {
            full if full in names else node.module
            for node in tree.body if isinstance(node, ast.ImportFrom)
            for full in (f'{node.module}.{item.name}' for item in node.names)} & names - {name}
    tuple(TopologicalSorter(graph).static_order())  # raises CycleError, which names them


@pytest.mark.parametrize('part', PURE)
def test_the_pure_parts_import_no_module_above_them(part):
    """Bring-up, supervision and the command line are none of their business."""
    known = PLAIN | set(ALLOWED)
    top = {path.stem for path in (ROOT / PACKAGE).glob('*.py')} - {'__init__'}
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources(part) for line, module in imports(path)
             if part_of(module) in top - known]
    assert not wrong, '\n'.join(wrong)


def test_the_plain_modules_import_no_part():
    """They are the ground that everything stands on."""
    wrong = [f'{name}.py:{line} imports {module}'
             for name in sorted(PLAIN)
             for path in [ROOT / PACKAGE / f'{name}.py', *sources(name)] if path.is_file()
             for line, module in imports(path)
             if part_of(module) and part_of(module) not in PLAIN]
    assert not wrong, '\n'.join(wrong)


@pytest.mark.parametrize('part', ('edge', 'raft', 'coordinator', 'site', 'viz', 'sheets',
                                  'trust'))
def test_the_cores_know_no_clock_thread_or_log(part):
    """Time and randomness are passed in, so that one seed replays everything."""
    wrong = [f'{path.relative_to(ROOT)}:{line} imports {module}'
             for path in sources(part) for line, module in imports(path)
             if module.split('.')[0] in CLOCKS_AND_THREADS]
    assert not wrong, '\n'.join(wrong)


def test_the_judge_finds_a_late_import_of_ros(tmp_path):
    """A check that cannot fail is none: an import inside a function is found too."""
    bad = tmp_path / 'bad.py'
    bad.write_text('def f():\n    from robot_swarm_orch.msg import RobotState\n'
                   '    return RobotState\n')
    assert any(is_ros(module) for _, module in imports(bad))
