# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Validates the configuration of all processes before a launch starts any of them.

A node with a wrong configuration says so and ends. Where many are launched that comes too late:
the others run by then, and the next launch meets them. So launch files ask here first. The rules
are the nodes' own: the settings in `kinds.KINDS`, filled in as ROS fills in parameters.
"""

from dataclasses import fields
import re
from typing import (
    Any, Callable, Dict, Iterable, Iterator, List, Optional, Pattern, Tuple, Type, TYPE_CHECKING,
    TypeVar)

from rclpy.exceptions import InvalidTopicNameException
from rclpy.validate_topic_name import validate_topic_name
from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.config import (
    check, check_fleet, CoordinatorConfig, DEFAULT_SITE, RobotConfig)
from robot_swarm_orch.domain.node_kinds import KINDS, parameter_names, plain_name, WATCHDOG
from robot_swarm_orch.domain.watchdog_timing import check_timeout, default_timeout_s
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id
from robot_swarm_orch.nodes.parameter_forms import check_policies
from robot_swarm_orch.nodes.params import check_files, check_ids, check_names, fits
from robot_swarm_orch.operations.bringup import FleetPlan, ProcessSpec
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.error_messages import located
from robot_swarm_orch.util.yaml_files import read_yaml

if TYPE_CHECKING:
    from _typeshed import DataclassInstance

_Settings = TypeVar('_Settings', bound='DataclassInstance')


def judge(specs: Iterable[ProcessSpec],
          check_more: Optional[Callable[[str, Document], None]] = None) -> None:
    """
    Raise ConfigError, which names the process, if one could not run as it is to be started.

    check_more: is given the kind of each process and all of its parameters, defaults included.
    """
    site_ids: Dict[str, str] = {}
    for spec in specs:
        with located(spec.name):
            values = values_of(spec)
            path = values.get('site_file') or default_site_file()
            if path not in site_ids:
                site_ids[path] = load_site(path).name
            made = checked_settings(spec, values, values.get('site_id') or site_ids[path])
            if check_more is not None:
                check_more(spec.kind, {
                    start + item.name: getattr(made[settings], item.name)
                    for settings, start in KINDS[spec.kind].classes()
                    for item in fields(settings)})


def client_arguments(plan: FleetPlan, specs: Iterable[ProcessSpec]) -> List[str]:
    """Return the arguments of `launch_client.py` for a fleet with coordinators on this machine."""
    of_kind = {spec.kind: spec for spec in specs}
    path, site_id = _site_of(values_of(of_kind['coordinator']))
    words = ['--site', path, '--site-id', site_id, '--seed', str(plan.seed),
             '--robots', *plan.robots]
    gateway = values_of(of_kind['gateway']) if 'gateway' in of_kind else {}
    if gateway.get('port'):
        address = str(gateway['address'])
        host = {'0.0.0.0': '127.0.0.1', '::': '::1'}.get(address, address)
        words += ['--url', f'{"https" if gateway.get("tls_cert_file") else "http"}://'
                  f'{f"[{host}]" if ":" in host else host}:{gateway["port"]}/']
    if plan.domain is not None:
        words += ['--domain', str(plan.domain)]
    return words + ['--simulated'] * plan.simulate


def uses_relays(spec: ProcessSpec) -> bool:
    """Return whether a process is an edge node that reaches the fleet through relays."""
    return spec.kind == 'edge' and any(values_of(spec).get('relays', ()))


def robot_hint(spec: ProcessSpec) -> str:
    """
    Return what a real robot's edge node needs, and how to see whether it has joined.

    No client waits for that: on every robot, it would double the fleet's DDS discovery traffic.
    """
    values, robot = values_of(spec), spec.namespace.strip('/')
    site_id, remapped = _site_of(values)[1], dict(spec.remappings)
    pose = {'tf': ('/tf',), 'pose': ('pose',)}.get(values.get('pose_source', ''), ())
    inputs = (remapped.get(name, name) for name in (*pose, 'odom', 'scan'))
    topics = ', '.join(name if name.startswith('/') else f'/{robot}/{name}' for name in inputs)
    site = '' if site_id == DEFAULT_SITE else f' --site {site_id}'
    where = ' on a server' if uses_relays(spec) else ''
    return (f'Robot {robot} joins fleet {site_id} once it receives the coordinators and {topics}. '
            f'Check{where} with: ros2 run robot_swarm_orch swarm why {robot}{site}')


def _site_of(values: Document) -> Tuple[str, str]:
    """Return the site file and the site id of a process with these parameters."""
    path = values.get('site_file') or default_site_file()
    return path, values.get('site_id') or load_site(path).name


def checked_settings(spec: ProcessSpec, values: Document, site_id: str) -> Dict[type, Any]:
    """Judge a process by its parameters, names and remappings; return its settings by class."""
    check_names(values, site_id)
    check_policies(values)
    made: Dict[type, Any] = {config_class: settings_of(config_class, values, prefix)
                             for config_class, prefix in KINDS[spec.kind].classes()}
    check_ids(site_id)
    if CoordinatorConfig in made:
        config = made[CoordinatorConfig]
        check_ids(site_id, config.cluster_id, config.node_id, *config.voters)
        check_fleet(made[RobotConfig], config)
    robot = spec.namespace.strip('/')
    check(not robot or is_robot_id(robot), f'{robot!r} is not a valid robot id: use a letter, '
          'then letters, digits and single underscores')
    for ours, theirs in spec.remappings:
        try:
            validate_topic_name(theirs)
        except InvalidTopicNameException as error:
            raise ConfigError(f'{theirs!r} is not a valid topic name for {ours}: '
                              f'{" ".join(str(error).split())}') from error
    return made


def settings_in(path: str, config_class: Type[_Settings]) -> _Settings:
    """Return the settings of a class as a parameter file has them, whichever nodes it is for."""
    check_files(('--params-file', path))
    values: Document = {}
    for _, given in _sections(read_yaml(path, 'parameter file')):
        values.update(_flat(given))
    check_names(values, DEFAULT_SITE)
    return settings_of(config_class, values)


def settings_of(config_class: Type[_Settings], values: Document, prefix: str = '') -> _Settings:
    """Return the settings of one class among some parameters; raises ConfigError."""
    return config_class(**{item.name: fits(item, prefix + item.name, values[prefix + item.name])
                           for item in fields(config_class) if prefix + item.name in values})


def values_of(spec: ProcessSpec) -> Document:
    """Return the parameters of a process as ROS will see them, strongest last."""
    values = {name: value for name, value in spec.parameters.items() if name in spec.yielding}
    node = f'{spec.namespace.rstrip("/")}/{spec.node_name}'
    for path in spec.parameter_files:
        check_files(('--params-file', path))
        for section, given in _sections(read_yaml(path, 'parameter file')):
            if _pattern(section).fullmatch(node):
                values.update(_flat(given))
    # `gateway.port` is a gateway's `port`, and counts before one that is for everybody.
    values.update({plain_name(spec.kind, name): value for name, value in values.items()
                   if plain_name(spec.kind, name) != name})
    values.update((name, value) for name, value in spec.parameters.items()
                  if name not in spec.yielding)
    return values


def watchdog_of(spec: ProcessSpec) -> Optional[ProcessSpec]:
    """Return the watchdog that a robot's parameters ask for; raises ConfigError."""
    values = values_of(spec) if WATCHDOG in parameter_names(spec.kind) else {}
    if values.get(WATCHDOG) is not True or values.get('robots'):
        return None
    timeout_s = default_timeout_s(values.get('tick_s', RobotConfig.tick_s))
    check_timeout(timeout_s, values.get('watchdog_s', RobotConfig.watchdog_s))
    return ProcessSpec(WATCHDOG, WATCHDOG, spec.namespace, {
        'timeout_s': timeout_s, 'cmd_vel_stamped': values.get('cmd_vel_stamped', True),
        'use_sim_time': values.get('use_sim_time', False)},
        remappings=spec.remappings, domain=spec.domain)


def _sections(content: object, name: str = '') -> Iterator[Tuple[str, dict]]:
    """Go through (name of nodes, parameters) of a parameter file."""
    for key, value in content.items() if isinstance(content, dict) else ():
        if key == 'ros__parameters':
            yield name, value if isinstance(value, dict) else {}
        else:
            yield from _sections(value, f'{name}/{str(key).strip("/")}')


def _pattern(section: str) -> Pattern[str]:
    """Return what the names of nodes match that a section is for: `**` stands for any part."""
    words = {'**': '(/[^/]+)*', '*': '/[^/]+'}
    return re.compile(''.join(words.get(word, f'/{re.escape(word)}')
                              for word in section.split('/') if word))


def _flat(values: dict, start: str = '') -> Dict[str, object]:
    """Return nested parameters by their names with dots."""
    flat: Dict[str, object] = {}
    for name, value in values.items():
        flat.update(_flat(value, f'{start}{name}.') if isinstance(value, dict)
                    else {f'{start}{name}': value})
    return flat
