# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The findings and measurements of a robot's check, and the parameter file that they give."""

from math import ceil, floor
from pathlib import Path
import re
from typing import Callable, Dict, List, Mapping, Optional, Sequence, Set

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.insight.findings import Finding, Level
from robot_swarm_orch.util.documents import Json
import yaml

MEASURED = ('brake_mps2', 'actuation_delay_s', 'watchdog_s', 'yaw_acceleration_radps2',
            'odom_drift', 'localisation_error_m', 'position_error_m')
"""The safety assumptions that a complete check measures."""


class _RosDumper(yaml.SafeDumper):
    """Quotes the names `inf` and `nan`, which ROS, unlike YAML, would read as numbers."""


_RosDumper.add_implicit_resolver('tag:yaml.org,2002:float', re.compile('(inf|nan)$'), ['i', 'n'])


def rounded_up(value: float) -> float:
    """Return a value rounded up to hundredths."""
    return ceil(100.0 * value - 1e-6) / 100.0


def rounded_down(value: float) -> float:
    """Return a value rounded down to hundredths."""
    return floor(100.0 * value + 1e-6) / 100.0


def read_parameters(path: Path) -> Dict[str, Json]:
    """Return the parameters in a file of an earlier check; raises ConfigError."""
    try:
        (node, content), = yaml.safe_load(path.read_bytes()).items()
        if node != '/**':
            raise ValueError(f'its parameters are for {node}')
        return dict(content['ros__parameters'])
    except (OSError, ValueError, TypeError, KeyError, AttributeError, yaml.YAMLError) as error:
        raise ConfigError(f'cannot update {path}: {error}. It must be a parameter file with one '
                          'section, /**') from error


class Report:
    """`findings` by the name of their check, and the `parameters` of the edge node."""

    def __init__(self, show: Callable[[Finding], None] = lambda finding: None,
                 earlier: Optional[Mapping[str, Json]] = None):
        """Start without findings; `show` gets each at once. earlier: parameters to keep."""
        self.findings: Dict[str, Finding] = {}
        self.parameters: Dict[str, Json] = {}
        self._show, self._earlier = show, earlier or {}
        self._shown: Set[str] = set()

    def _add(self, check: str, finding: Finding) -> None:
        if check not in self.findings or self.findings[check].level != Level.ERROR:
            self.findings[check] = finding
        if finding.text not in self._shown:
            self._shown.add(finding.text)
            self._show(finding)

    def value(self, name: str, default: float) -> float:
        """Return a number as proposed so far, or as in the file that is updated."""
        return float({**self._earlier, **self.parameters}.get(name, default))

    def listed(self, name: str) -> List[str]:
        """Return a list of names, from the same sources."""
        return list({**self._earlier, **self.parameters}.get(name, ()))

    def ok(self, check: str, text: str, **parameters: Json) -> None:
        """Note a check that passed, and the parameters that follow from it."""
        self.parameters.update(parameters)
        self._add(check, Finding(Level.OK, text, ''))

    def warn(self, check: str, text: str, remedy: str, **parameters: Json) -> None:
        """Note something that the robot can work with."""
        self.parameters.update(parameters)
        self._add(check, Finding(Level.WARN, text, remedy))

    def fail(self, check: str, text: str, remedy: str) -> None:
        """Note a fault, with which the robot must not drive."""
        self._add(check, Finding(Level.ERROR, text, remedy))

    @property
    def has_failed(self) -> bool:
        """Return whether any check has found a fault."""
        return any(one.level == Level.ERROR for one in self.findings.values())

    @property
    def unmeasured(self) -> List[str]:
        """Return the safety assumptions that are still open."""
        return [name for name in MEASURED if name not in {*self._earlier, *self.parameters}]

    def parameter_file(self, defaults: Mapping[str, Json], confirmable: Sequence[str]) -> str:
        """Return the ROS parameter file; it adds nothing that was not measured."""
        values = {name: value for name, value in {**self._earlier, **self.parameters}.items()
                  if value != []}  # ROS cannot load an empty list
        if confirmed := [name for name in confirmable if name in self.parameters
                         and values[name] == defaults[name]
                         or name in values.get('confirmed_defaults', ())]:
            values['confirmed_defaults'] = confirmed
        lines = ['# Written by `swarm robot check`.',
                 *(f'# NOT MEASURED: {name}' for name in self.unmeasured)]
        return '\n'.join((*lines, yaml.dump({'/**': {'ros__parameters': values}},
                                            Dumper=_RosDumper, sort_keys=False)))
