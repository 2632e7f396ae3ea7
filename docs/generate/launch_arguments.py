# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of launch arguments, from the launch files."""

import json
import runpy
import subprocess
import sys
from typing import Dict, Iterator, List
from unittest.mock import MagicMock, patch

from docs.generate import ROOT
from docs.generate.markdown import code, inline, prose, sentence, table, wrapped
from robot_swarm_orch.about import share_dir

INTRODUCTION = """
Start a launch file with `ros2 launch robot_swarm_orch FILE NAME:=VALUE`; `--show-args` prints its
arguments. [Launch nodes](../how_to/launch.md) explains parameter files and respawning.
"""
PURPOSES = {
    'coordinator': 'Starts one coordinator. Run it on each coordinator machine.',
    'device': 'Starts the device node, which controls doors, lifts and conveyors.',
    'fleet': 'Starts all coordinators and an edge node for each robot on one machine.',
    'gateway': 'Starts the gateway, which serves the HTTP API and the web UI.',
    'gazebo': 'Starts the simulated warehouse with Gazebo as its physics engine.',
    'perception': 'Starts a perception node for offloaded inference.',
    'robot': 'Starts the edge node of one robot, in the namespace of its id.',
    'shards': 'Starts several sites on one machine, each on its own ROS domain.',
    'vda5050': 'Starts the node that controls VDA 5050 vehicles through an MQTT broker.',
    'warehouse': 'Starts a simulated warehouse: coordinators, simulator and edge nodes.',
}
# The ROS wheels lack these, so the launch files run against stand-ins.
LAUNCH_MODULES = ('ament_index_python.packages', 'launch', 'launch.actions',
                  'launch.substitutions', 'launch.utilities', 'launch_ros.actions',
                  'launch_ros.parameter_descriptions')
Arguments = Dict[str, List[str]]  # name: [default, description]


def declared() -> Dict[str, Arguments]:
    """
    Return the arguments of each launch file, with paths relative to the package's folder.

    This leaves stand-ins in imported modules.
    """
    stand_in, found = MagicMock(), {}
    with patch.dict(sys.modules, dict.fromkeys(LAUNCH_MODULES, stand_in)):
        for path in sorted(ROOT.glob('launch/*.launch.py')):
            stand_in.reset_mock()
            runpy.run_path(str(path))['generate_launch_description']()
            found[path.name] = {
                call.args[0]: [call.kwargs[key].replace(f'{share_dir()}/', '')
                               for key in ('default_value', 'description')]
                for call in stand_in.DeclareLaunchArgument.call_args_list}
    return found


def argument_table(arguments: Arguments) -> str:
    """Return a table of arguments."""
    return table(('Argument', 'Default', 'Description'), (
        [code(name), code(default), inline(sentence(text))]
        for name, (default, text) in arguments.items()))


def blocks() -> Iterator[str]:
    """Yield the page."""
    files: Dict[str, Arguments] = json.loads(
        subprocess.check_output([sys.executable, '-m', __name__], cwd=ROOT))
    common = {name: value for name, value in files['robot.launch.py'].items()
              if sum(other.get(name) == value for other in files.values()) >= len(files) - 2}
    yield '# Launch arguments'
    yield wrapped(INTRODUCTION)
    yield '## Common launch arguments'
    yield argument_table(common)
    for name, arguments in files.items():
        lacking = ', '.join(code(argument) for argument in common if argument not in arguments)
        yield f'## {name}'
        yield prose(PURPOSES[name.partition('.')[0]])
        yield wrapped(f'It does not take {lacking}.') if lacking else ''
        yield argument_table({argument: value for argument, value in arguments.items()
                              if common.get(argument) != value})


if __name__ == '__main__':
    json.dump(declared(), sys.stdout)
