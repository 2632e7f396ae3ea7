# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Launch arguments and fleet plan shared by the launch files of simulated warehouses."""

from typing import Any, Dict, Tuple

from launch.actions import ExecuteProcess
from robot_swarm_orch.domain.simtime.state import parse_speed
from robot_swarm_orch.nodes.launch_actions import (
    count_of, fields_of, fresh_dir, GATEWAY_OPTION, ORDERS, PARAMS_FILES, truth_of, VOTERS)
from robot_swarm_orch.operations.bringup import FleetPlan, simulated_fleet
from robot_swarm_orch.sim.gazebo.gui import window_command

ARGUMENTS: Dict[str, Tuple[str, str]] = {
    'robots': ('10', 'number of simulated robots'),
    'orders': ORDERS,
    'robots_per_process': ('50', 'maximum number of robots per edge node process; 1: one process '
                           'per robot'),
    'voters': VOTERS,
    'seed': ('1', 'random seed of the simulation'),
    'speed': ('1', 'target real-time factor, such as 0.5 or 2, or max; a slow machine runs the '
              'fleet more slowly'),
    'real_time': ('false', "run the fleet on the steady clock instead of the simulator's: for "
                  'latency measurements, or with real robots or devices'),
    'truth_path': ('', 'output file for the ground truth, as JSON lines; empty: none'),
    **PARAMS_FILES,
    'data_dir': ('', 'directory for logs and journals; empty: a temporary directory, removed at '
                 'exit unless it has crash reports. A simulation starts from scratch and cannot '
                 'reuse an old log'),
    **GATEWAY_OPTION,
}


def gazebo_window() -> ExecuteProcess:
    """Return the action that opens Gazebo's window; ConfigError where there is none."""
    command, variables = window_command('gui:=true', 'gui:=false')
    return ExecuteProcess(cmd=command, output='log', additional_env=variables)


def warehouse_of(given: Dict[str, str], **more: Any) -> FleetPlan:
    """Return the plan: simulation, robots and coordinators; `more`: other fields of it."""
    common = fields_of(given, 'robot', 'coordinator', 'sim')
    # Robots are placed on this site: no parameter file may name another.
    common['yielding'] -= {'site_file'}
    return simulated_fleet(
        common.pop('site_file'), count_of(given, 'robots'), **common,
        robots_per_process=count_of(given, 'robots_per_process'),
        simulation_time='real_time' in given and not truth_of(given, 'real_time'),
        speed=parse_speed(given.get('speed', '1')), seed=count_of(given, 'seed'),
        truth_path=given['truth_path'], data_dir=given['data_dir'] or fresh_dir(), **more)
