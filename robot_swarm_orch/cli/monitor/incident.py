# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm incident`: export what is known about a stop, and replay a robot's recording of it."""

import argparse
import os
from pathlib import Path
import re
import sys
from typing import Any, Dict, Iterable

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json, FleetVerb, show
from robot_swarm_orch.cli.times import a_duration, a_moment
from robot_swarm_orch.errors import ConfigError, RecordingError
from robot_swarm_orch.util.spelling import did_you_mean

_BOOLEANS = {'true': True, 'false': False}


def add_incident(verbs: Subcommands) -> None:
    """Add `swarm incident`."""
    commands = add_command(verbs, 'incident').add_subparsers(required=True, metavar='COMMAND')
    add = add_command(
        commands, 'export', FleetVerb('incident_verbs.export'),
        summary='collect everything about a time span into one ZIP file',
        more=" It holds the stops, the event log, the robots' recordings, the site, parameters, "
        'versions and logs, but no secrets. It lists what could not be collected.').add_argument
    add('--at', type=a_moment, metavar='TIME',
        help='time of the incident: 10m or 2h ago, 13:00, or 2026-05-04T13:00 (default: now)')
    add('--around', type=a_duration, default=300.0, metavar='DURATION',
        help='time to include before and after it (default: 5m)')
    add('--robot', action='append', default=[], metavar='ROBOT',
        help='download from this robot; can be repeated (default: all)')
    add('--wait', type=a_duration, default=600.0, metavar='DURATION',
        help='time limit of the downloads (default: 10m)')
    add('--out', type=Path, metavar='ZIP', help='file to write (default: incident-SITE-TIME.zip)')
    command = add_command(
        commands, 'replay', replay, summary="replay a robot's recording of a stop",
        more=' It needs no fleet. The exit status is 1 if a decision differs from the recorded '
        'one.')
    add = command.add_argument
    add('file', type=Path, metavar='MCAP', help='recording from a robot or from an export')
    add('--set', action='append', default=[], metavar='NAME=VALUE',
        help='also show the decisions with another value of a robot parameter; can be repeated')
    add('--picture', type=Path, metavar='PNG', help='draw what the robot saw')
    add('--at', type=float, default=0.0, metavar='SECONDS',
        help='time of the picture, relative to the stop (default: %(default)g)')
    add_json(command)


def replay(options: argparse.Namespace) -> int:
    """Replay a recording; return the exit status."""
    _turn_numba_off()
    from robot_swarm_orch.operations.recorder.analysis import analyze, as_json, as_text
    from robot_swarm_orch.operations.recorder.picture import draw
    from robot_swarm_orch.operations.recorder.recording_file import decode
    values = _values(options.set)
    if options.file.suffix == '.zip':
        raise ConfigError(f'{options.file} is an archive: unzip it, and name one of the '
                          'recordings in it, robots/ROBOT/*.mcap')
    try:
        recording, other_software = decode(options.file.read_bytes())
        if other_software:
            print(_printable(f'swarm: {options.file}: {other_software}'), file=sys.stderr)
        analysis = analyze(recording, values)
        facts, lines = as_json(analysis), list(as_text(analysis))
    except OSError as error:
        raise ConfigError(f'cannot read {options.file}: {error.strerror}') from error
    except (RecordingError, ArithmeticError, AttributeError, LookupError, TypeError,
            ValueError) as error:  # the file decides the types of all values
        raise ConfigError(_printable(f'cannot replay {options.file}: {error}')) from error
    if options.picture:
        try:
            draw(analysis, analysis.tick_at(options.at), options.picture)
        except (ImportError, OSError, ValueError) as error:
            raise ConfigError(f'cannot draw {options.picture}: {error}') from error
        lines.append(f'Wrote {options.picture}.')
    show(options, facts, map(_printable, lines))
    return int(not facts['identical'])


def _turn_numba_off() -> None:
    """Compiled code checks no array bounds, and a recording chooses its arrays and indices."""
    if 'robot_swarm_orch.util.compiled' not in sys.modules:  # which reads the variable once
        os.environ['NUMBA_DISABLE_JIT'] = '1'


def _printable(text: str) -> str:
    return re.sub(r'[\x00-\x1f\x7f-\x9f]', '?', text)


def _values(settings: Iterable[str]) -> Dict[str, Any]:
    from robot_swarm_orch.operations.recorder.what_if import PARAMETERS
    values = {}
    for name, _, text in (setting.replace(':=', '=').partition('=') for setting in settings):
        if name not in PARAMETERS:
            raise ConfigError(f'--set: a replay has no parameter {name!r}' + (
                did_you_mean(name, PARAMETERS) or ". It can change the robot's limits and "
                'behavior (docs/reference/parameters.md), but not its tick or sensor filters'))
        kind: Any = type(PARAMETERS[name])
        try:
            values[name] = _BOOLEANS[text.lower()] if kind is bool else kind(text)
        except (KeyError, ValueError):
            raise ConfigError(f'--set {name}={text}: expected a value such as '
                              f'{name}={str(PARAMETERS[name]).lower()}') from None
    return values
