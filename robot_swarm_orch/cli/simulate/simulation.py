# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm sim`: show and control the clock of a simulated fleet."""

import argparse

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_common, add_json, FleetVerb
from robot_swarm_orch.cli.times import a_duration
from robot_swarm_orch.domain.simtime.state import parse_speed
from robot_swarm_orch.errors import ConfigError

_ACTIONS = ('status', 'pause', 'resume', 'step', 'speed', 'reset')
_STEP_MAX_S = 3600.0


def add_sim(verbs: Subcommands) -> None:
    """Add `swarm sim`."""
    command = add_command(
        verbs, 'sim', _sim,
        description='Show or control the clock of a simulated fleet. `step SECONDS` advances a '
        'simulation and leaves it paused. `speed FACTOR` requests a real-time factor. `reset` '
        'puts robots back and starts the fleet from empty state.')
    add_common(command)
    command.add_argument('action', nargs='?', default='status', choices=_ACTIONS,
                         help='what to do (default: %(default)s)')
    command.add_argument('value', nargs='?', default='', metavar='SECONDS|FACTOR',
                         help='for step: 0.5, 10s, 2m; for speed: 0.5, 2, max')
    add_json(command)


def value_of(action: str, text: str) -> float:
    """Return the argument of an action, 0 if it takes none; raises ConfigError."""
    if action == 'speed':
        return parse_speed(text)
    if action != 'step':
        if text:
            raise ConfigError(f'{action} takes no value, but {text!r} was given')
        return 0.0
    try:
        step_s = a_duration(text)
    except argparse.ArgumentTypeError as error:
        raise ConfigError(f'step {error}') from None
    if step_s > _STEP_MAX_S:
        raise ConfigError(f'step {text!r} is longer than {_STEP_MAX_S:g} s')
    return step_s


def _sim(options: argparse.Namespace) -> int:
    options.value = value_of(options.action, options.value)
    return FleetVerb('simulation_verbs.control_simulation')(options)
