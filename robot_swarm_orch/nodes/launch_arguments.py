# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Explains the arguments that a launch file is given but does not declare.

ROS ignores those, and released launch files did too, so they only cause a warning. The exception
is a misspelled argument for keys, which would start a node without authentication. This module
does not import `launch`.
"""

from difflib import get_close_matches
from typing import Collection, List, Mapping, Optional

from robot_swarm_orch.domain.node_kinds import KINDS, parameter_names
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.spelling import alike, did_you_mean

_READ_BY_LAUNCH = frozenset((
    'emulate_tty', 'global_params', 'launch-prefix', 'launch-prefix-filter', 'ros_namespace',
    'ros_remaps', 'sigkill_timeout', 'sigterm_timeout'))
_KEY_ARGUMENTS = ('fleet_keys', 'gateway_keys_file')
_MISSPELLED_FROM = 0.85  # similarity; `teleop_keys` of an including file is another argument


class UndeclaredArguments:
    """The checks for one launch file."""

    def __init__(self, declared: Collection[str], argument_of: Mapping[str, str]):
        """Take its arguments, and the argument that sets a parameter of another name."""
        self._declared, self._argument_of = declared, argument_of

    def warnings(self, given: Mapping[str, object]) -> List[str]:
        """
        Return warnings about the arguments that look meant for this file, but have no effect.

        given: all launch configurations, also those of including files. Raises ConfigError if one
        looks like an argument for keys that is not set.
        """
        unset_keys = [name for name in _KEY_ARGUMENTS if name in self._declared
                      and not given.get(name)]
        warnings = []
        for name in sorted(set(given).difference(self._declared, _READ_BY_LAUNCH)):
            meant = get_close_matches(name.lower(), unset_keys, 1, _MISSPELLED_FROM)
            if meant and given[name]:
                raise ConfigError(f'there is no argument {name!r}: did you mean {meant[0]!r}?')
            if problem := self._explain(name):
                warnings.append(f'WARNING: robot_swarm_orch ignores an argument: {problem}')
        return warnings

    def _explain(self, name: str) -> Optional[str]:
        """Return what to do instead; None if the name resembles no argument and no parameter."""
        argument = self._argument_of.get(name)
        if argument in self._declared:
            return f'{name} is a node parameter: set it with {argument}:='
        where = ('a file that you pass with params_file:=' if 'params_file' in self._declared
                 else 'the params_file of each shard')
        parameters = {full for kind in KINDS for plain in parameter_names(kind)
                      for full in (plain, f'{kind}.{plain}')}
        if name in parameters:
            return f'{name} is a node parameter, not a launch argument: set it in {where}'
        if question := did_you_mean(name, self._declared):
            return f'there is no argument {name!r}{question}'
        if similar := alike(name, sorted(parameters)):
            return (f'there is no argument {name!r}: if you mean the node parameter {similar[0]}, '
                    f'set it in {where}')
        return None
