# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What the launch files share: arguments in, processes of `bringup.py` out, as launch actions.

`launch` and `launch_ros` come with a ROS installation. Where they are missing, `swarm demo` starts
the same processes.
"""

import asyncio
import atexit
from functools import partial
import os
from pathlib import Path
import shutil
import sys
import tempfile
import time
from typing import Any, Callable, Dict, Iterable, List, Optional, Set, Tuple

from ament_index_python.packages import get_package_prefix, PackageNotFoundError
from launch import Action, LaunchDescription
from launch.actions import (
    DeclareLaunchArgument, GroupAction, LogInfo, OpaqueFunction, PopLaunchConfigurations,
    PushLaunchConfigurations, SetEnvironmentVariable, Shutdown, TimerAction)
from launch.substitutions import LaunchConfiguration
from launch_ros.actions import Node, PushRosNamespace
from launch_ros.parameter_descriptions import Parameter
from robot_swarm_orch.about import resolve_files, resolve_pages
from robot_swarm_orch.config import check
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.launch_arguments import UndeclaredArguments
from robot_swarm_orch.nodes.launch_checks import (
    client_arguments, judge, robot_hint, uses_relays, values_of, watchdog_of)
from robot_swarm_orch.nodes.launch_inputs import check_inputs
from robot_swarm_orch.nodes.launch_respawn import Command
from robot_swarm_orch.nodes.process.running import EXIT_CONFIG, GIVES_WAY
from robot_swarm_orch.operations.bringup import (
    default_site_file, FleetPlan, PACKAGE, processes, ProcessSpec, rviz_config)
from robot_swarm_orch.operations.bringup.middleware import (
    FAST_DDS, node_variables, one_host_variables, PROFILE_VARIABLES, robot_warning)
from robot_swarm_orch.operations.bringup.plan import shown_robot
from robot_swarm_orch.operations.bringup.shards import shard_processes
from robot_swarm_orch.operations.telemetry import crashes
from robot_swarm_orch.site import load_site, robot_ids
from robot_swarm_orch.util.installation import site_home

COORDINATOR = 'coordinator_node'
LOG_LEVELS = ('debug', 'info', 'warn', 'error', 'fatal')
ONE_HOST = 'one_host'
# Arguments of all launch files: name -> (default, description).
COMMON: Dict[str, Tuple[str, str]] = {
    'site': (default_site_file(), 'site file with the roadmap, stations and racks'),
    'site_id': ('', 'site id in topic names, /fleet/<site_id>/...; empty: the name in the site '
                'file'),
    'params_file': ('', 'parameter file for all launched nodes, one section per node; launch '
                    'arguments with non-default values override it; empty: none'),
    'fleet_keys': ('', 'directory with the keys for message authentication, see '
                   'docs/how_to/authentication.md; empty: from params_file, else none'),
    'use_sim_time': ('false', 'take ROS time from /clock; does not affect leases or consensus'),
    'log_level': ('info', f'log level of all nodes: {", ".join(LOG_LEVELS)}'),
    'log_format': ('',
                   'log format of all nodes: text or json; empty: from params_file, else text'),
    'metrics_port': ('0', 'Prometheus metrics port of the first node; further nodes use the '
                     'following ports; 0: disabled'),
    'respawn': ('true', 'restart a node that dies, with a backoff of 1, 2, 4, ... 30 s; a node '
                'with an invalid configuration is not restarted'),
    'rviz': ('false', 'publish the fleet visualization and open RViz'),
    'rviz_robot': ('', 'with rviz:=true: the robot shown with its TF tree, scan, camera, '
                   'detections, route and reserved area; in a simulation, the 2D Goal Pose tool '
                   'gives it orders; empty: the first robot'),
    'headless': ('false', 'with rviz:=true: publish the visualization without opening a window, '
                 'for Foxglove or recording'),
    'fastdds_profile': ('', 'Fast DDS profile (XML file) for all nodes; one_host: the bundled '
                        'profile for a fleet on one machine, also with Cyclone DDS; empty: from '
                        'the environment'),
}
DATA_DIR = ('', 'directory for persistent logs and journals; empty: robot_swarm_orch/<site> in '
            'ROS_HOME (default ~/.ros)')
TF: Dict[str, Tuple[str, str]] = {
    'tf_topic': ('/tf',
                 "TF topic; tf: use the robot's namespace, as in Nav2's multi-robot bringup"),
    'tf_static_topic': ('/tf_static', "static TF topic; tf_static: use the robot's namespace"),
}
GATEWAY: Dict[str, Tuple[str, str]] = {
    'gateway_address': ('127.0.0.1', 'listen address of the HTTP gateway; any address other than '
                        'loopback requires gateway_keys_file'),
    'gateway_port': ('8080', 'port of the HTTP gateway'),
    'gateway_keys_file': ('', 'key file for verifying API tokens (see `swarm token`); empty: no '
                          'authentication, local clients only'),
}
GATEWAY_OPTION = {'gateway': ('false', 'also start the HTTP gateway'), **GATEWAY}
ACTION = ('true', 'also start a server of the ROS action /fleet/<site_id>/execute_order')
RELAY: Dict[str, Tuple[str, str]] = {
    'relay': ('false', 'also start a relay for robots on Wi-Fi, which opens a UDP port'),
    'relay_address': ('0.0.0.0', 'listen address of the relay'),
    'relay_port': ('7350', 'UDP port of the relay'),
}
CLUSTER_ID = ('main',
              'id of the Raft cluster and its log; choose a new one when restoring a backup')
VOTERS = ('c1,c2,c3', 'comma-separated coordinator ids; one, three or five')
PARAMS_FILES = {
    'robot_params_file': (
        '', 'parameter file of the edge nodes, see config/robot.yaml; empty: none'),
    'coordinator_params_file': (
        '', 'parameter file of the coordinators, see config/coordinator.yaml; empty: none')}
ORDERS = ('false', 'generate orders for the simulated robots, so that they always have work')
# Which argument a node's parameter comes from. At its default it gives way to a parameter file.
ARGUMENT_OF = {
    'site_file': 'site', 'shown_robot': 'rviz_robot', 'goal_robot': 'rviz_robot',
    **{name: f'gateway_{name}' for name in ('address', 'port', 'keys_file')},
    **{name: name for name in (
        'site_id', 'use_sim_time', 'data_dir', 'pose_source', 'cluster_id', 'join', 'driver',
        'cmd_vel_stamped', 'voters', 'seed', 'model_robots', 'model_lidar', 'vehicles_file',
        'broker', 'broker_port', 'relay_address', 'relay_port')}}
RESPAWN_FIRST_S, RESPAWN_MAX_S = 1.0, 30.0
# A node that ran this long had started well: its next death is a new story [s].
RESPAWN_FORGET_S = 60.0
# A coordinator that gives way to another fleet for now ends with this one: EX_TEMPFAIL.
EXIT_GIVES_WAY = 75


def described(arguments: Dict[str, Tuple[str, str]],
              plan_of: Callable[[Dict[str, str]], FleetPlan],
              leaving_out: Tuple[str, ...] = (),
              more: Optional[Callable[[Dict[str, str]], List[Action]]] = None
              ) -> LaunchDescription:
    """
    Return a launch description of a fleet, or of several.

    arguments: name -> (default, description), before `COMMON` without those left out. plan_of:
    makes the plan, or a tuple of plans, of the arguments' values; its ConfigError ends the launch
    with a message, and nothing is started. more: likewise makes further actions.
    """
    every = {**arguments, **{name: value for name, value in COMMON.items()
                             if name not in leaving_out}}

    def started(context):
        given = {name: LaunchConfiguration(name).perform(context) for name in every}
        if 'robot_id' in given:
            given['robot_id'] = robot_id_of(given, context)
        given['yielding'] = frozenset(
            parameter for parameter, name in ARGUMENT_OF.items()
            if name in every and given[name] == every[name][0])
        given['inherits'] = bool(context.launch_configurations.get('global_params'))
        try:
            ignored = UndeclaredArguments(every, ARGUMENT_OF).warnings(
                context.launch_configurations)
            plans = plan_of(given)
            last = [*(more(given) if more else ()), *(LogInfo(msg=text) for text in ignored)]
            return actions((plans,) if isinstance(plans, FleetPlan) else plans, given) + last
        except ConfigError as error:
            error.args = (resolve_pages(str(error)),)  # launch prints it
            raise

    # An include has no scope of its own: our defaults must not become those of the next file.
    return LaunchDescription([
        PushLaunchConfigurations(),
        *(DeclareLaunchArgument(name, default_value=default, description=resolve_files(text))
          for name, (default, text) in every.items()),
        OpaqueFunction(function=started),
        PopLaunchConfigurations()])


def actions(plans: Tuple[FleetPlan, ...], given: Dict[str, str]) -> List[Action]:
    """Return the launch actions of some plans, in the environment that the arguments ask for."""
    check(given['log_level'].lower() in LOG_LEVELS,
          f'log_level:={given["log_level"]} must be one of {", ".join(LOG_LEVELS)}')
    respawn = truth_of(given, 'respawn')
    is_headless = 'headless' in given and truth_of(given, 'headless')
    has_orders = 'orders' in given and truth_of(given, 'orders')
    result = dds_environment(given)
    environment = {**os.environ, **_profile_of(given)}
    for plan in plans:
        specs = processes(plan) if len(plans) == 1 else shard_processes(plan)
        judge(specs, partial(check_inputs, may_inherit=given.get('inherits', False)))
        coordinators = {spec.name for spec in specs if spec.executable == COORDINATOR}
        for spec in specs:
            dds = node_variables(environment, uses_relays(spec))
            result += Keeper(spec, given['log_level'].lower(), coordinators, dds).start(respawn)
            if watchdog := watchdog_of(spec):
                result += Keeper(watchdog, given['log_level'].lower(), dds=dds).start(respawn)
        if coordinators:
            words = client_arguments(plan, specs) + ['--orders'] * (has_orders and plan.simulate)
            result += ClientKeeper(words, plan.domain).start(respawn)
            result.append(LogInfo(msg='Starting the fleet; its status follows shortly'))
        elif plan.robots and not plan.obeys:
            result.append(LogInfo(msg=robot_hint(specs[0])))
        if (warning := robot_warning(environment)) and any(map(uses_relays, specs)):
            result.append(LogInfo(msg=resolve_files(warning)))
        if plan.viz and not is_headless:
            result.append(window(plan, given))
    return result


class Keeper:
    """Starts a process, and starts it again when it dies, waiting longer each time."""

    def __init__(self, spec: ProcessSpec, log_level: str, coordinators: Optional[Set[str]] = None,
                 dds: Optional[Dict[str, str]] = None):
        """
        Know how to start it; `coordinators`: those of its fleet, which share one set.

        dds: variables for this process only, so that nodes of an including file keep theirs.
        """
        self._spec, self._dds = spec, dds or {}
        self._coordinators = set() if coordinators is None else coordinators
        self._log_level = log_level
        self._delay_s = RESPAWN_FIRST_S
        self._started_s = 0.0
        self._command = None

    def start(self, respawn: bool = True) -> List[Action]:
        """Return the actions that start it, in its namespace; a simulation's end ends all."""
        self._started_s = time.monotonic()
        spec, on_exit = self._spec, self.again if respawn else self.ended
        if spec.executable == 'sim_node':
            on_exit = self._end_all
        environment = {name: os.environ.get(name, value) for name, value in spec.environment}
        environment.update(self._dds)
        environment[GIVES_WAY] = str(EXIT_GIVES_WAY)
        if spec.domain is not None:
            environment['ROS_DOMAIN_ID'] = str(spec.domain)
        node = self._node(output='screen', emulate_tty=True, on_exit=on_exit,
                          additional_env=environment)

        def remember(context):
            self._command = Command(node.process_details)
        return [GroupAction([PushRosNamespace(spec.namespace), node,
                             OpaqueFunction(function=remember)])]

    def _node(self, **common) -> Node:
        spec = self._spec
        return Node(package=PACKAGE, executable=spec.executable, name=spec.node_name,
                    parameters=parameters_of(spec), remappings=list(spec.remappings),
                    arguments=['--ros-args', '--log-level', self._log_level], **common)

    def _restart(self, context) -> List[Action]:
        """Return the action that starts it with the first command line and environment."""
        self._started_s = time.monotonic()
        return [self._command.action(self._spec.executable, self.again)]

    def again(self, event, context) -> List[Action]:
        """Return what is to be done when it has ended: nothing if it was asked to end."""
        if context.is_shutdown or event.returncode == 0:
            return []
        if event.returncode == EXIT_CONFIG:
            return [OpaqueFunction(function=self._give_up)]
        if time.monotonic() - self._started_s > RESPAWN_FORGET_S:
            self._delay_s = RESPAWN_FIRST_S
        delay_s, self._delay_s = self._delay_s, min(2.0 * self._delay_s, RESPAWN_MAX_S)
        return [LogInfo(msg=f'{self._spec.name} died; restarting it in {delay_s:g} s'),
                TimerAction(period=delay_s, actions=[OpaqueFunction(function=self._restart)])]

    def ended(self, event, context) -> List[Action]:
        """Return what is to be done when it has ended and is to stay down."""
        if context.is_shutdown or event.returncode == 0:
            return []
        return [OpaqueFunction(function=lambda context: _fail(f'{self._spec.name} died'))]

    def _end_all(self, event, context) -> List[Action]:
        """End the launch, with exit status 1 if the process failed."""
        return [*self.ended(event, context), Shutdown(reason='the simulation has ended')]

    def _give_up(self, context) -> List[Action]:
        """Leave it down, and let the launch fail: at once if nobody is left to lead."""
        text = f'{self._spec.name} is not restarted: its configuration is invalid, see above'
        if self._spec.name in self._coordinators:
            self._coordinators.remove(self._spec.name)
            if not self._coordinators:
                raise ConfigError(f'{text}. No coordinator of this fleet is left')
        return _fail(text)


class ClientKeeper(Keeper):
    """Starts `launch_client.py`, which prints the ready line and generates orders."""

    def __init__(self, words: List[str], domain: Optional[int]):
        """Take its arguments and its ROS domain."""
        super().__init__(ProcessSpec(  # `python -m` must not import from the current directory
            'fleet', 'fleet', '/', {}, environment=(('PYTHONSAFEPATH', '1'),), domain=domain),
            'info')
        self._words = words

    def _node(self, **common) -> Node:
        return Node(executable=sys.executable, exec_name=self._spec.name,
                    arguments=['-m', f'{PACKAGE}.nodes.launch_client', *self._words], **common)


def _fail(text: str) -> List[Action]:
    """Say what went wrong, and let the launch go on, but end with exit status 1."""
    # As launch hears of its own errors.
    asyncio.get_event_loop().call_exception_handler({'message': text})
    return [LogInfo(msg=text)]


def parameters_of(spec: ProcessSpec) -> list:
    """Return a node's parameters in rising precedence: defaults, files, what was asked for."""
    if not spec.parameter_files:
        return [dict(spec.parameters)]
    # As `-p`, because rcl puts what a dict gives into a section named after the node, and that
    # section, once begun, would keep its rank: what was asked for would stand before the files.
    yielding = [Parameter(name, value, value_type=List[str] if isinstance(value, list)
                          else type(value))
                for name, value in spec.parameters.items() if name in spec.yielding]
    return [*yielding, *spec.parameter_files, spec.firm]


def window(plan: FleetPlan, given: Dict[str, str]) -> Action:
    """Return the action that opens RViz; ConfigError where there is no RViz or no screen."""
    try:
        get_package_prefix('rviz2')
    except PackageNotFoundError as error:
        raise ConfigError('rviz:=true needs RViz (apt install ros-$ROS_DISTRO-rviz2); '
                          'headless:=true publishes the visualization without it') from error
    check(bool(os.environ.get('DISPLAY') or os.environ.get('WAYLAND_DISPLAY')),
          'rviz:=true needs a display, but neither DISPLAY nor WAYLAND_DISPLAY is set; '
          'headless:=true publishes the visualization without one')
    has_camera = any(values_of(spec).get('camera') for spec in processes(plan)
                     if spec.kind in ('edge', 'vda5050_robot'))
    layout = rviz_config(site_id_of(given), Path(fresh_dir()), plan.site_file,
                         plan.robots if plan.simulate else (), shown_robot(plan), has_camera)
    return Node(package='rviz2', executable='rviz2', name='rviz', namespace='/',
                arguments=['-d', layout], parameters=[{'use_sim_time': plan.use_sim_time}])


def dds_environment(given: Dict[str, str]) -> List[Action]:
    """Return the actions that set the DDS profile of all processes."""
    return [SetEnvironmentVariable(name, value) for name, value in _profile_of(given).items()]


def _profile_of(given: Dict[str, str]) -> Dict[str, str]:
    """Return the variables that select the DDS profile that the arguments ask for."""
    if given['fastdds_profile'] == ONE_HOST:
        return one_host_variables(os.environ)
    return {name: path for path in files_of(given, 'fastdds_profile')
            for name in PROFILE_VARIABLES[FAST_DDS]}


def robot_id_of(given: Dict[str, str], context) -> str:
    """Return the robot's id: the argument, else the namespace that an including file pushed."""
    pushed = context.launch_configurations.get('ros_namespace', '').strip('/')
    robot_id = given['robot_id'] or pushed
    check(bool(robot_id), 'robot_id is missing: give robot_id:=<id>, or include this file after '
          "pushing the robot's namespace")
    return robot_id


def common_of(given: Dict[str, str]) -> dict:
    """Return the fields of a FleetPlan that the common arguments give."""
    check(given['log_format'] in ('', 'text', 'json'),
          f'log_format:={given["log_format"]} must be text or json')
    return {'site_file': file_of(given, 'site'), 'site_id': given['site_id'],
            'use_sim_time': truth_of(given, 'use_sim_time'), 'viz': truth_of(given, 'rviz'),
            'viz_parameters': {'shown_robot': given['rviz_robot']} if given['rviz_robot'] else {},
            'viz_files': files_of(given, 'params_file'), 'log_format': given['log_format'],
            'fleet_keys': folder_of(given, 'fleet_keys'),
            'metrics_port': count_of(given, 'metrics_port', 0), 'yielding': given['yielding'],
            'action': 'action' in given and truth_of(given, 'action')}


def fields_of(given: Dict[str, str], *kinds: str) -> dict:
    """
    Return the fields of a FleetPlan that follow from arguments of the same name in every file.

    kinds: of the nodes that are launched, as `FleetPlan` names their parameter files.
    """
    found = {f'{kind}_files': files_of(given, 'params_file', f'{kind}_params_file')
             for kind in kinds}
    return {**common_of(given), **found, **(gateway_of(given) if 'gateway_port' in given else {}),
            'coordinators': names_of(given, 'voters') if 'voters' in given else ()}


def fleet_plan(given: Dict[str, str], *kinds: str, **more: Any) -> FleetPlan:
    """Return the plan with `fields_of`, the data folder if there is one, and `more`."""
    return FleetPlan(**fields_of(given, *kinds), **more,
                     data_dir=data_dir_of(given) if 'data_dir' in given else '')


def gateway_of(given: Dict[str, str]) -> dict:
    """Return the fields of a FleetPlan that GATEWAY's arguments, or GATEWAY_OPTION's, give."""
    keys = files_of(given, 'gateway_keys_file')
    is_wanted = 'gateway' not in given or truth_of(given, 'gateway')
    return {'gateway': is_wanted, 'gateway_files': files_of(given, 'params_file'),
            'gateway_parameters': {
                'address': given['gateway_address'], 'keys_file': keys[0] if keys else '',
                'port': count_of(given, 'gateway_port', 0)}}


def relay_of(given: Dict[str, str]) -> dict:
    """Return the fields of a FleetPlan that RELAY's arguments give."""
    return {'relay': truth_of(given, 'relay'), 'relay_parameters': {
        'relay_address': given['relay_address'], 'relay_port': count_of(given, 'relay_port')}}


def site_id_of(given: Dict[str, str]) -> str:
    """Return the site id: the argument, else the name in the site file."""
    return given['site_id'] or load_site(file_of(given, 'site')).name


def data_dir_of(given: Dict[str, str]) -> str:
    """Return the data folder that an argument names, or the default one of this site."""
    if given['data_dir']:
        return os.path.abspath(os.path.expanduser(given['data_dir']))
    return str(site_home(site_id_of(given)))


def fresh_dir() -> str:
    """Return a new folder that is removed when the launch exits, unless a node has crashed."""
    folder = tempfile.mkdtemp(prefix=f'{PACKAGE}-')
    atexit.register(_remove_unless_crashed, Path(folder))
    return folder


def _remove_unless_crashed(folder: Path) -> None:
    if any(folder.glob(f'**/{crashes.FOLDER}/*.json')):
        print(f'Kept {folder}, which contains crash reports', file=sys.stderr)
    else:
        shutil.rmtree(folder, ignore_errors=True)


def truth_of(given: Dict[str, str], name: str) -> bool:
    """Return an argument's value as true or false."""
    text = given[name].lower()
    check(text in ('true', 'false', '1', '0'), f'{name}:={given[name]} must be true or false')
    return text in ('true', '1')


def count_of(given: Dict[str, str], name: str, least: int = 1) -> int:
    """Return an argument's value as a whole number of at least `least`."""
    try:
        value = int(given[name])
    except ValueError as error:
        raise ConfigError(f'{name}:={given[name]} must be a whole number') from error
    check(value >= least, f'{name}:={value} must be at least {least}')
    return value


def number_of(given: Dict[str, str], name: str) -> float:
    """Return an argument's value as a number."""
    try:
        return float(given[name])
    except ValueError as error:
        raise ConfigError(f'{name}:={given[name]} must be a number') from error


def names_of(given: Dict[str, str], name: str) -> tuple:
    """Return an argument's value as a list of names, separated by commas."""
    return tuple(part.strip() for part in given[name].split(',') if part.strip())


def robots_of(given: Dict[str, str]) -> tuple:
    """Return the ids of robots that an argument names, or counts."""
    if given['robots'].strip().isdecimal():
        return robot_ids(count_of(given, 'robots'))
    return names_of(given, 'robots')


def files_of(given: Dict[str, str], *names: str) -> tuple:
    """Return the files that arguments name, without those that are empty."""
    return tuple(file_of(given, name) for name in names if given.get(name))


def file_of(given: Dict[str, str], name: str) -> str:
    """Return the absolute path of the file that an argument names."""
    check(bool(given[name]), f'{name} is missing: give {name}:=FILE')
    path = os.path.abspath(os.path.expanduser(given[name]))
    check(os.path.isfile(path), f'{name}:={given[name]}: there is no such file')
    return path


def folder_of(given: Dict[str, str], name: str) -> str:
    """Return the absolute path of the folder that an argument names, '' if it is empty."""
    return os.path.abspath(os.path.expanduser(given[name])) if given.get(name) else ''


def remappings_of(given: Dict[str, str], names: Iterable[str] = ('/tf', '/tf_static')) -> tuple:
    """Return remapping rules from arguments `<topic>_topic` that differ from `<topic>`."""
    asked = ((name, given[f'{name.lstrip("/")}_topic']) for name in names)
    return tuple((name, wanted) for name, wanted in asked if wanted not in ('', name))
