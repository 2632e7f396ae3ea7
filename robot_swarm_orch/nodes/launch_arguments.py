# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Explains the arguments that a launch file is given but does not declare.

ROS ignores those, so a misspelled `fleet_keys` would start a robot without authentication. This
module does not import `launch`.
"""

from typing import Collection, Iterable, List, Mapping, Optional

from robot_swarm_orch.config import check
from robot_swarm_orch.domain.node_kinds import KINDS, parameter_names
from robot_swarm_orch.util.spelling import alike, did_you_mean

_READ_BY_LAUNCH = frozenset((
    'emulate_tty', 'global_params', 'launch-prefix', 'launch-prefix-filter', 'ros_namespace',
    'ros_remaps', 'sigkill_timeout', 'sigterm_timeout'))


class UndeclaredArguments:
    """The checks for one launch file."""

    def __init__(self, declared: Collection[str], argument_of: Mapping[str, str]):
        """Take its arguments, and the argument that sets a parameter of another name."""
        self._declared, self._argument_of = declared, argument_of

    def reject(self, passed: Iterable[str]) -> None:
        """Raise ConfigError if an argument that was passed to this very file has no effect."""
        problems = [self._explain(name) or f'there is no argument {name!r}: --show-args lists them'
                    for name in self._undeclared(passed)]
        check(not problems, '; '.join(problems))

    def warnings(self, inherited: Iterable[str]) -> List[str]:
        """Return warnings about arguments of an including file that look meant for this one."""
        return [f'Ignored by robot_swarm_orch: {problem}'
                for problem in map(self._explain, self._undeclared(inherited)) if problem]

    def _undeclared(self, names: Iterable[str]) -> List[str]:
        return sorted(set(names).difference(self._declared, _READ_BY_LAUNCH))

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
