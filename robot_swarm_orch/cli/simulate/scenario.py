# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm simulate`."""

import argparse
from dataclasses import replace
import json
from pathlib import Path
import sys
import time
from typing import Mapping, TYPE_CHECKING

from robot_swarm_orch.cli.arguments import a_whole
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.atomic_files import write_whole
from robot_swarm_orch.util.fast_start import simulator_imports
from robot_swarm_orch.util.plotting import pyplot

if TYPE_CHECKING:
    from robot_swarm_orch.sim.scenarios import Result, Scenario

_HELP = """\
Run a scenario file in virtual time: a site, robots, orders and timed events,
on the real robot and coordinator code. The same file and seed give the same
run. The exit status is 0 if all expectations are met and all invariants hold,
1 if not or if a plugin fails, and 2 for an invalid file.
See docs/reference/scenario_format.md."""

_PICTURES = ('.png', '.svg', '.pdf')
_TERMINAL_PERIOD_S, _LOG_PERIOD_S = 0.25, 10.0


def add_simulate(verbs: Subcommands) -> None:
    """Add `swarm simulate`."""
    command = add_command(verbs, 'simulate', _simulate, _HELP, raw=True)
    add = command.add_argument
    add('scenario', type=Path, metavar='YAML', help='scenario file')
    add('--seed', type=a_whole, metavar='N', help="random seed (default: the file's, or 1)")
    add('--picture', type=_a_picture, metavar='FILE',
        help='draw paths and timelines into a PNG, SVG or PDF file (default: none)')
    add('--save', type=Path, metavar='YAML',
        help='write the scenario with its site and seed into one file (default: none)')
    add('--allocator', action='append', default=[], metavar='NAME',
        help='use plan, hungarian, auction, greedy or a plugin such as module:function (default: '
        "the file's); given several times, compare them in a table")
    add('--full', action='store_true',
        help='run until duration_s, and check batteries and invariants for that long')
    add_json(command)


def _a_picture(text: str) -> Path:
    if Path(text).suffix.lower() not in _PICTURES:
        raise argparse.ArgumentTypeError(f'{text!r} must end in one of {", ".join(_PICTURES)}')
    return Path(text)


def _simulate(options: argparse.Namespace) -> int:
    with simulator_imports():
        from robot_swarm_orch.maps.report import deep_lane_hints
        from robot_swarm_orch.sim.scenarios import draw_result, load_scenario
        from robot_swarm_orch.sim.scenarios.comparison import with_allocator
    scenario = load_scenario(options.scenario)
    _check_outputs(options)
    if options.seed is not None:
        scenario = replace(scenario, seed=options.seed)
    variants = {name: with_allocator(scenario, name) for name in options.allocator}
    if len(variants) > 1:
        return _compare(variants, options)
    scenario = next(iter(variants.values()), scenario)
    if options.save:  # before the run, which may be the one that crashes
        write_whole(options.save, scenario.to_yaml().encode())
        print(f'scenario written to {options.save}', file=sys.stderr)
    result = _run(scenario, options.full)
    print(json.dumps(result.to_dict(), indent=2) if options.json else result.summary(), flush=True)
    if not result.passed and not options.json:
        for hint in deep_lane_hints(scenario.site):
            print(f'hint: {hint}', file=sys.stderr)
    if options.picture:
        draw_result(result, options.picture)
        print(f'picture written to {options.picture}', file=sys.stderr)
    elif not result.passed and not options.json:
        print('--picture FILE.png draws what happened.', file=sys.stderr)
    return 0 if result.passed else 1


def _run(scenario: 'Scenario', full: bool) -> 'Result':
    from robot_swarm_orch.sim.scenarios import run_scenario
    progress = _Progress(scenario)
    try:
        return run_scenario(scenario, full=full, progress=progress.show)
    finally:
        progress.clear()


def _compare(variants: Mapping[str, 'Scenario'], options: argparse.Namespace) -> int:
    """Run a scenario with each allocator, and print the results side by side."""
    from robot_swarm_orch.plugins.host import PluginHost
    from robot_swarm_orch.sim.scenarios.comparison import comparison
    if options.picture or options.save:
        raise ConfigError('--picture and --save describe one run: give only one --allocator')
    for scenario in variants.values():  # before the first long run
        PluginHost(scenario.script.options.coordinator, print).close()
    results = {name: _run(scenario, options.full) for name, scenario in variants.items()}
    if options.json:
        print(json.dumps({name: result.to_dict() for name, result in results.items()}, indent=2))
    else:
        print(comparison(results))
        for name, result in results.items():
            if not result.passed:
                print(f'\n{name}: {result.summary()}')
    return 0 if all(result.passed for result in results.values()) else 1


def _check_outputs(options: argparse.Namespace) -> None:
    """Raise ConfigError now for what would fail after a long run, or destroy a file."""
    for path in filter(None, (options.picture, options.save)):
        if not path.parent.is_dir():
            raise ConfigError(f'cannot write {path}: the directory {path.parent} does not exist')
    if options.save and options.save.exists():
        raise ConfigError(f'{options.save} exists: remove it, or give --save another name')
    if options.picture:
        try:
            pyplot()
        except ImportError as error:
            raise ConfigError(str(error)) from error


class _Progress:
    """One line on stderr: rewritten on a terminal, and repeated seldom in a log."""

    def __init__(self, scenario: 'Scenario'):
        self._scenario = scenario
        self._is_terminal = sys.stderr.isatty()
        self._period_s = _TERMINAL_PERIOD_S if self._is_terminal else _LOG_PERIOD_S
        self._shown_s = time.monotonic()

    def show(self, time_s: float, finished: int) -> None:
        if time.monotonic() - self._shown_s < self._period_s:
            return
        self._shown_s = time.monotonic()
        self.clear()
        print(f'{time_s:.0f} of at most {self._scenario.duration_s:g} s simulated, {finished} of '
              f'{len(self._scenario.script.orders)} orders finished', file=sys.stderr, flush=True,
              end='' if self._is_terminal else '\n')

    def clear(self) -> None:
        if self._is_terminal:
            print('\r\x1b[K', end='', file=sys.stderr, flush=True)
