# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
ROS parameters from configuration classes: each field is a parameter of the same name.

The class says name, default, description and range (`config.param`); this module declares them,
reads what YAML files and the command line gave, and builds the checked object. Most are read-only:
a running fleet's configuration does not change under it. What is wrong becomes a ConfigError that
names the parameter, so a node can say it in one line and end.
"""

from dataclasses import dataclass, fields
import re
import sys
from types import MappingProxyType
from typing import Any, Mapping

from rcl_interfaces.msg import FloatingPointRange, IntegerRange, ParameterDescriptor
from rclpy.exceptions import (
    InvalidParameterTypeException, InvalidParameterValueException, ParameterUninitializedException)
from rclpy.parameter import Parameter
from robot_swarm_orch.about import resolve_files, WHERE_PAGES_ARE
from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.domain.node_kinds import KINDS, parameter_names, plain_name
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.wire_checks import is_id, is_robot_id
from robot_swarm_orch.nodes.parameter_forms import check_form, check_policies
from robot_swarm_orch.nodes.process.qos import POLICIES
from robot_swarm_orch.nodes.process.rclpy_internals import parameter_overrides
from robot_swarm_orch.operations.telemetry.event_log import FORMATS
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.yaml_files import read_yaml

NO_SIDES: Mapping[str, str] = MappingProxyType({})
_TYPES = {bool: (Parameter.Type.BOOL, 'true or false'),
          int: (Parameter.Type.INTEGER, 'a whole number'),
          float: (Parameter.Type.DOUBLE, 'a number with a decimal point, such as 1.0'),
          str: (Parameter.Type.STRING, 'a string'),
          tuple: (Parameter.Type.STRING_ARRAY, "a list of strings, such as ['one', 'two']")}


def descriptor(item, side: str = '') -> ParameterDescriptor:
    """Return the descriptor of a configuration field, without a name; `side`: lower or higher."""
    kind, low, high = type(item.default), item.metadata.get('low'), item.metadata.get('high')
    result = ParameterDescriptor(
        description=item.metadata['doc'],
        read_only=not (item.metadata.get('live', False) or side), type=_TYPES[kind][0].value)
    if side:
        result.additional_constraints = (
            f'at run time, can only be set to the initial value or {side}')
    if low is not None and kind is float:
        result.floating_point_range = [FloatingPointRange(from_value=float(low),
                                                          to_value=float(high))]
    elif low is not None and kind is int:
        result.integer_range = [IntegerRange(from_value=int(low), to_value=int(high))]
    return result


def declare(node, config_class, prefix: str = '', sides: Mapping[str, str] = NO_SIDES):
    """
    Declare the fields of a configuration class as parameters of a node; return the checked object.

    `prefix` stands before each name, as in `robot.speed_mps`. sides: fields that may be made
    stricter while the node runs, as STRICTER has them. Raises ConfigError.
    """
    return config_class(**{
        item.name: _declare(node, item, prefix + item.name, sides.get(item.name, ''))
        for item in fields(config_class)})


def _declare(node, item, name, side):
    """Declare one parameter, unless another class did, and return its value."""
    kind, default = type(item.default), item.default
    # An empty ROS list has no type, so a list without items is the list of one empty text.
    given = (list(default) or ['']) if kind is tuple else default
    if not node.has_parameter(name):
        try:
            node.declare_parameter(name, given, descriptor(item, side))
        except InvalidParameterTypeException as error:
            raise ConfigError(f'parameter {name} must be {_TYPES[kind][1]}: {error}') from error
        except InvalidParameterValueException as error:
            raise ConfigError(
                f'parameter {name} must be between {item.metadata["low"]} and '
                f'{item.metadata["high"]}: {error}') from error
    try:
        value = node.get_parameter(name).value
    except ParameterUninitializedException as error:
        if kind is tuple:
            return ()
        raise ConfigError(
            f'parameter {name} has no value: it must be {_TYPES[kind][1]}') from error
    value = tuple(text for text in value if text) if kind is tuple else value
    check_form(name, value)
    return value


def fits(item, name: str, value):
    """Return a value for a configuration field, as `declare` would; else raise ConfigError."""
    kind = type(item.default)
    if kind is tuple:
        is_right = isinstance(value, (list, tuple)) and all(type(text) is str for text in value)
        value = tuple(text for text in value if text) if is_right else value
    else:
        is_right = type(value) is kind
    check(is_right, f'parameter {name} must be {_TYPES[kind][1]}, not {value!r}')
    check_form(name, value)
    return value


@dataclass(frozen=True)
class HostParams:
    """Parameters common to all nodes."""

    site_file: str = param('', 'path of the site file (YAML); empty: the demo warehouse')
    site_id: str = param(
        '',
        'site (shard) id in topic names, /fleet/<site_id>/...; empty: the name in the site file')
    autostart: bool = param(
        True, 'configure and activate the node at startup, without a lifecycle manager')
    executor: str = param('single', 'rclpy executor: single, multi or events')
    nice: int = param(0, 'nice value of all threads; higher means lower CPU priority', 0, 19)
    in_batches: bool = param(
        False, 'for simulations: save CPU time at the cost of a few milliseconds of latency; '
        'waking threads wait for a core, and hosted robots tick in batches')
    simulation_time: bool = param(
        False, "for simulated fleets only: ticks, leases and timers follow the simulator's clock "
        'instead of the steady clock; rejected on a real robot (docs/how_to/simulate.md)')
    frame_groups: tuple = param(
        (), 'for simulated fleets only: robots whose messages are batched into frames, as one '
        'string of space-separated ids per process; empty: no batching')
    metrics_port: int = param(
        0, 'port of the Prometheus metrics endpoint of this process; 0: disabled', 0, 65535)
    metrics_address: str = param(
        '127.0.0.1', 'listen address of the Prometheus metrics endpoint; 0.0.0.0: all interfaces, '
        'for a remote scraper')
    log_format: str = param(
        'text', 'log format: text (warnings and errors, in ROS format) or json (every event, one '
        'per line); can be set at run time', live=True)
    diagnostics: bool = param(
        True, 'publish on /diagnostics once per second; can be set at run time', live=True)
    fleet_keys: str = param(
        '', 'directory with the fleet roster and the key of this node; enables message '
        'authentication, which rejects unsigned messages (docs/how_to/authentication.md); empty: '
        'every sender on the network is trusted')

    crash_dir: str = param(
        '', 'directory for crash reports; empty: crashes/ in data_dir, or no reports without a '
        'data_dir')
    crash_dsn: str = param(
        '',
        'DSN of Sentry or a compatible service that receives crash reports; empty: none are sent')

    def __post_init__(self):
        """Check ranges."""
        check_ranges(self)
        check(self.log_format in FORMATS,
              f'log_format {self.log_format!r} is not {" or ".join(FORMATS)}')
        check(self.executor in ('single', 'multi', 'events'),
              f'executor {self.executor!r} is not single, multi or events')
        check(self.autostart or not self.fleet_keys, 'a node with `fleet_keys` needs `autostart: '
              'true`: lifecycle manager calls are not signed, so they are rejected')
        check(not self.site_id or is_robot_id(self.site_id),
              f'site_id {self.site_id!r} must be a ROS name: letters, digits, underscores')


LIVE_PARAMETERS = frozenset(item.name for item in fields(HostParams) if item.metadata['live'])
"""Those of HostParams that may be set while the node runs."""


def check_ids(site_id: str, *ids: str) -> None:
    """Raise ConfigError unless a site id and other ids are well formed."""
    check(is_robot_id(site_id), f'site_id {site_id!r} must be a ROS name: letters, digits, '
          'underscores')
    for text in ids:
        check(is_id(text), f'{text!r} is not a valid id: use 1 to 64 of A-Z a-z 0-9 _ . -')


# A robot's topic may go by its full name, as in qos_overrides./r001/odom.subscription.depth.
_OF_A_ROBOT = re.compile(r'^qos_overrides\./[A-Za-z]\w*/')
# What ROS itself reads from a parameter file.
_OF_ROS = {'use_sim_time', 'start_type_description_service'}


def check_files(arguments) -> None:
    """
    Raise ConfigError when a parameter file among a process's arguments is malformed.

    ROS's own parser says neither file nor column; so each file is read here first.
    """
    words = list(arguments)
    for flag, path in zip(words, words[1:]):
        if flag != '--params-file':
            continue
        content = read_yaml(path, 'parameter file')
        check(_has_section(content),
              f'the parameter file {path} has no section `ros__parameters`: write the '
              'parameters below `/**:` and `ros__parameters:`, '
              + resolve_files('as config/robot.yaml does'))


def _has_section(content) -> bool:
    """Return whether there are parameters somewhere below the names of namespaces and nodes."""
    return isinstance(content, dict) and (
        isinstance(content.get('ros__parameters'), dict)
        or any(map(_has_section, content.values())))


def take_own(node, kind: str) -> None:
    """
    Let what was given as `gateway.port` count as `port` on a gateway, whatever `port` says.

    So one file can serve a whole fleet, and mean one kind of its nodes.
    """
    given = parameter_overrides(node)
    for name in list(given):
        plain = plain_name(kind, name)
        if plain != name:
            own = given.pop(name)
            given[plain] = Parameter(plain, own.type_, own.value)


def check_given(node, site_id: str) -> None:
    """
    Raise ConfigError naming each parameter that was given to a node and that nobody knows.

    ROS ignores what a node does not declare, so a misspelt name would leave the default in force.
    A parameter of another node of this package passes: one file may serve a whole fleet.
    """
    check_names([name for name in parameter_overrides(node) if not node.has_parameter(name)],
                site_id, node.get_parameters_by_prefix(''))
    check_policies({name: given.value for name, given in parameter_overrides(node).items()})


def check_names(given, site_id: str, also=()) -> None:
    """Raise ConfigError for names that are no parameters of this package, nor among `also`."""
    known = _OF_ROS | {f'qos_overrides.{topic.shown_name(site_id)}.{direction}.{policy}'
                       for topic in (*topics.TOPICS, *topics.OF_OPEN_RMF)
                       for direction in ('publisher', 'subscription') for policy in POLICIES}
    unknown = {name for name in given
               if known.isdisjoint((name, _OF_A_ROBOT.sub('qos_overrides.', name)))} - set(also)
    if not unknown:
        return
    # Only now the settings of other kinds of node are needed.
    known = known.union(also, *(
        (name, f'{kind}.{name}') for kind in KINDS for name in parameter_names(kind)))
    unknown -= known
    if not unknown:
        return
    listed = ': see docs/reference/parameters.md for all of them'
    raise ConfigError('; '.join(
        f'there is no parameter {name!r}' + (did_you_mean(name, _like(name, known)) or listed)
        for name in sorted(unknown)))


def _like(name: str, known: set) -> set:
    """Return the known names of the same kind: those of QoS policies are compared apart."""
    is_qos = name.startswith('qos_overrides.')
    return {other for other in known if other.startswith('qos_overrides.') == is_qos}


def parameter_page(kind: str) -> str:
    """Return the text of a file of `config/`: all parameters of a node, a comment for each."""
    lines = [f'# All parameters, with their defaults, of the {KINDS[kind].about}.',
             f'# In a file shared by several kinds of node, parameters under `{kind}:` apply only '
             'to this kind.',
             '# Generated by `python3 -m robot_swarm_orch.nodes.params config`.',
             f'# {WHERE_PAGES_ARE}',
             '/**:', '  ros__parameters:']
    for config_class, prefix in KINDS[kind].classes():
        lines.append(f'    # {_headline(config_class)}')
        indent = '    '
        if prefix:
            lines.append(f'    {prefix[:-1]}:')
            indent += '  '
        for item in fields(config_class):
            lines.append(f'{indent}{item.name}: {_yaml(item.default)}  # {_comment(item)}')
    return '\n'.join(lines) + '\n'


def _headline(config_class) -> str:
    """Return the first sentence of a class's docstring."""
    return config_class.__doc__.strip().split('\n')[0]


def _yaml(value) -> str:
    """Return a default as YAML writes it."""
    if isinstance(value, bool):
        return 'true' if value else 'false'
    if isinstance(value, tuple):
        return '[' + ', '.join(map(_yaml, value)) + ']'
    return repr(value)


def _comment(item) -> str:
    """Return a parameter's description with its range."""
    low, high = item.metadata['low'], item.metadata['high']
    span = '' if low is None else f'; {low} to {high}'
    return item.metadata['doc'] + span


def main() -> None:
    """Write the files of `config/` into the folder named on the command line."""
    for name, kind in KINDS.items():
        with open(f'{sys.argv[1]}/{kind.page}', 'w', encoding='utf-8') as page:
            page.write(parameter_page(name))


def __getattr__(name: str) -> Any:
    """Return `EdgeParams` and its like, which are in the rooms of their nodes now."""
    for kind in KINDS.values():
        if any(place.endswith(f':{name}') for place, _ in kind.settings):
            return next(found for found, _ in kind.classes() if found.__name__ == name)
    raise AttributeError(f'module {__name__!r} has no attribute {name!r}')


if __name__ == '__main__':
    main()
