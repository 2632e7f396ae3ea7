# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm bench`: makes a subcommand of each class in `evaluation/benchmarks/catalog.py`."""

import argparse
from contextlib import ExitStack
from dataclasses import Field, fields, MISSING
from functools import partial
from inspect import getdoc
from typing import Any, Dict, get_args, Tuple

from robot_swarm_orch.cli.arguments import (
    a_count, a_delay, a_domain, a_positive, a_share, a_whole, stay_on_this_machine)
from robot_swarm_orch.cli.commands import help_of, Subcommands
from robot_swarm_orch.cli.common import add_domain, add_json
from robot_swarm_orch.evaluation.benchmarks.catalog import BENCHMARKS
from robot_swarm_orch.evaluation.benchmarks.harness import run_bench


def some_seeds(text: str) -> Tuple[int, ...]:
    """Read seeds with commas between, each once."""
    try:
        seeds = tuple(map(int, text.split(',')))
    except ValueError:
        seeds = ()
    if not seeds or len(set(seeds)) < len(seeds):
        raise argparse.ArgumentTypeError(
            f'{text!r} must be distinct whole numbers separated by commas, such as 1,2,3')
    return seeds


# A field's annotation -> how its option is read, and what the help calls the value.
_READERS = {
    int: (int, 'N'), 'count': (a_count, 'N'), 'whole': (a_whole, 'N'), 'domain': (a_domain, 'N'),
    'seconds': (a_positive, 'SECONDS'), 'delay': (a_delay, 'SECONDS'), 'share': (a_share, 'SHARE'),
    'rate': (a_positive, 'PER_SECOND'), 'positive': (a_positive, 'N'),
    'seeds': (some_seeds, 'N,N,...')}


def add_bench(verbs: Subcommands) -> None:
    """Add `swarm bench`."""
    parts = verbs.add_parser(
        'bench', help=help_of('bench'), description='Run a benchmark on this machine. The exit '
        'status is 1 if a limit is exceeded. See docs/reference/performance.md.'
        ).add_subparsers(metavar='BENCHMARK', required=True)
    for kind, declared in BENCHMARKS.items():
        summary, _, more = (getdoc(kind) or '').partition('\n\n')
        initial = summary[0] if summary[:2].isupper() else summary[0].lower()  # keeps "CPU"
        command = parts.add_parser(declared.name, help=initial + summary[1:-1],
                                   description=' '.join(more.split()) or summary)
        options = [one for one in fields(kind) if one.metadata]
        # `one_of` marks options that exclude each other, and says whether one is required.
        groups = {required: command.add_mutually_exclusive_group(required=required) for required
                  in {one.metadata['one_of'] for one in options if 'one_of' in one.metadata}}
        for one in options:
            groups.get(one.metadata.get('one_of'), command).add_argument(
                one.metadata['flag'], **_argument(one))
        if declared.out:
            command.add_argument('--out', default=declared.out, metavar='DIR', help='folder for '
                                 'the report, logs and data, on the disk to measure (default: '
                                 '%(default)s)')
            if not (hasattr(kind, 'domains') or declared.is_isolated):
                add_domain(command)
        add_json(command)
        command.set_defaults(verb=partial(_run, kind))


def _argument(option: 'Field[Any]') -> Dict[str, Any]:
    """Return what `add_argument` needs for a field."""
    given = {key: value for key, value in option.metadata.items() if key not in ('flag', 'one_of')}
    default = option.default
    if option.metadata['flag'].startswith('-'):
        given.update(dest=option.name, required=default is MISSING)
    if option.type is bool:
        return {**given, 'action': 'store_false' if default else 'store_true'}
    reader, metavar = _READERS.get((get_args(option.type) or [option.type])[-1], (str, None))
    if default is not MISSING:
        given['default'] = default
        if '(default' not in given['help']:
            shown = [f'{one:g}' if isinstance(one, float) else str(one)
                     for one in (default if isinstance(default, tuple) else [default]) if one]
            joined = (',' if reader is some_seeds else ' ').join(shown)
            given['help'] += f' (default: {joined or "none"})'
    return {'type': reader, 'metavar': None if 'choices' in given else metavar, **given}


def _run(kind: type, given: argparse.Namespace) -> int:
    """Run a benchmark; one that starts a fleet keeps DDS on this machine."""
    options = kind(**{one.name: getattr(given, one.name) for one in fields(kind) if one.metadata})
    with ExitStack() as stack:
        if 'domain' in given or 'domains' in given:
            from robot_swarm_orch.evaluation.demo.main import reserved_domain
            stack.enter_context(reserved_domain(stay_on_this_machine(
                given.domain if 'domain' in given else given.domains[0])))
        return run_bench(options, given.json, getattr(given, 'out', ''))
