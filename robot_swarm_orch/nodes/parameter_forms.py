# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Validates string parameters that name a frame, host, origin, node, robot, tool or QoS policy.

A wrong one would not fail at the start: it would never match, or fail when it is first used.
Parameters with a fixed set of values are checked by their settings class, files when they are
opened at the start. Nodes and launch files both check here.
"""

import re
from types import MappingProxyType
from typing import Callable, Mapping, Tuple

from robot_swarm_orch.config import check, check_choice
from robot_swarm_orch.domain.bids import TOOLS_MAX
from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id, TEXT_MAX
from robot_swarm_orch.operations.telemetry.sentry import service_of
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.spelling import is_id

_NAME, _IPV6 = r'[\w.-]+', r'[0-9A-Fa-f.]*:[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*(%[\w.-]+)?'
_Form = Tuple[Callable[[str], object], str]
_FRAME: _Form = re.compile(r'\S+').fullmatch, 'a TF frame without spaces, such as map or base_link'
_HOST: _Form = (re.compile(f'{_NAME}|{_IPV6}').fullmatch,
                'a host name or IP address, without scheme, port or path')
_ADDRESS: _Form = lambda text: not text or _HOST[0](text), _HOST[1]

FORMS: Mapping[str, _Form] = MappingProxyType({
    'map_frame': _FRAME, 'odom_frame': _FRAME, 'base_frame': _FRAME,
    'address': _ADDRESS, 'metrics_address': _ADDRESS, 'relay_address': _HOST, 'broker': _HOST,
    'hosts': _HOST,
    'node_id': (lambda text: not text or is_id(text), 'the id of a coordinator, such as c1'),
    'origins': (re.compile(rf'\*|null|[a-z][a-z0-9+.-]*://({_NAME}|\[{_IPV6}\])(:\d+)?').fullmatch,
                'scheme://host or scheme://host:port without a path, such as https://wms.example'),
    'other_drivers': (re.compile(r'\w+').fullmatch,
                      'the name of a ROS node without its namespace, such as teleop_twist_joy'),
    'frame_groups': (lambda text: all(map(is_robot_id, text.split())),
                     'robot ids separated by spaces'),
    'goal_robot': (lambda text: not text or is_robot_id(text), 'a robot id, such as r001'),
    'shown_robot': (lambda text: not text or is_robot_id(text), 'a robot id, such as r001'),
    'ray': (re.compile(rf'|(ray://)?({_NAME}|\[{_IPV6}\])(:\d+)?').fullmatch,
            'local, auto or host:port'),
    'nav2_dock_types': (re.compile(r'.+:[^:\s]+').fullmatch, 'DOCK:TYPE, such as bay_a:charger'),
    'tools': (lambda text: len(text) <= TEXT_MAX, f'a name of at most {TEXT_MAX} characters'),
})
"""Parameter name -> (whether a text has the right form, that form for an error message)."""

QOS_CHOICES: Mapping[str, Tuple[str, ...]] = MappingProxyType({
    'history': ('keep_last', 'keep_all', 'system_default'),
    'reliability': ('reliable', 'best_effort', 'best_available', 'system_default'),
    'durability': ('volatile', 'transient_local', 'best_available', 'system_default')})


def check_form(name: str, value: Json) -> None:
    """Raise ConfigError unless a parameter's text, or each text of its list, is well formed."""
    plain = name.rpartition('.')[2]
    if plain == 'crash_dsn' and value:
        service_of(value)
    if plain == 'tools':
        check(len(value) <= TOOLS_MAX, f'{name} has {len(value)} entries: at most {TOOLS_MAX}')
    if plain in FORMS:
        fits, form = FORMS[plain]
        for text in value if isinstance(value, tuple) else (value,):
            check(bool(fits(text)), f'{name} {text[:80]!r} is invalid: expected {form}')


def check_policies(values: Mapping[str, object]) -> None:
    """Raise ConfigError for a wrong QoS override, even of a topic that is opened much later."""
    for name, value in values.items():
        policy = name.rpartition('.')[2] if name.startswith('qos_overrides.') else ''
        if policy in QOS_CHOICES:
            check_choice(f'parameter {name}', str(value).lower(), QOS_CHOICES[policy])
        elif policy == 'depth':
            check(type(value) is int and value >= 0,
                  f'parameter {name} is {value!r}: expected a whole number, 0 or more')
