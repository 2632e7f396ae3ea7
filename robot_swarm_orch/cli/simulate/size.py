# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm size`."""

import argparse
from dataclasses import fields
from datetime import datetime
import json
from pathlib import Path
import sys
from typing import Sequence

from robot_swarm_orch.cli.arguments import a_count, add_ordinary_day
from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_json
from robot_swarm_orch.cli.tables import add_reading, printable
from robot_swarm_orch.sim.sizing.settings import SizingSettings
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.editor_files import EditorFiles
from robot_swarm_orch.util.error_messages import explained, file_errors
from robot_swarm_orch.util.fast_start import simulator_imports
from robot_swarm_orch.util.wording import aligned

_HELP = """\
Find the smallest fleet that sustains a target rate with an acceptable waiting
time. Fleets are simulated in virtual time with the real robot and coordinator
code: with a backlog for the throughput, which is interpolated between sizes,
and at the target rate for the waiting time. Exit status 1 means that no fleet
reaches the target.

With --rate alone, orders go from every storage place to every station and
arrive at random. With --orders alone, the busiest hour of the file is replayed
by its column "Not before". With both, the file's trips arrive at that rate.
Only the places of move orders are used, and storage never fills up. Waiting
time includes what the allocator waits for a nearer robot that is almost free.

Robots charge as in a real fleet, as if the target rate lasted all day; their
batteries run ahead in time. Chargers are planned to be occupied at most 75 %
of the time. Parking places stand in for those that the site lacks, and one
more run shows what the fleet does without them. Breakdowns are not included,
and people and obstacles only with --ordinary-day, so add a reserve.

Results are kept in SITE.editor/, where `swarm map edit` shows them too."""
_ROW_COLUMNS = {'robots': 'robots', 'chargers': 'chargers', 'per_hour': 'orders/h',
                'peak_per_hour': 'without charging', 'wait_s': 'mean wait [s]',
                'wait_p95_s': 'p95 wait [s]', 'lead_s': 'lead time [s]'}
_RESULT_COLUMNS = {'when': 'time', 'label': 'label', 'target': 'target', 'robots': 'robots',
                   'chargers': 'chargers', 'per_hour': 'orders/h', 'wait_s': 'mean wait [s]'}


def add_size(verbs: Subcommands) -> None:
    """Add `swarm size`."""
    command = add_command(verbs, 'size', _size, _HELP, raw=True)
    add = command.add_argument
    add('file', type=Path, metavar='SITE.yaml', help='site file')
    add('--orders', default='', metavar='FILE',
        help='CSV or XLSX file of real orders, with the columns of `swarm import`')
    add('--factsheet', default='', metavar='FILE',
        help='VDA 5050 factsheet message that limits the speed, acceleration and turning of the '
        'vehicles; without --vda5050-share, all robots are such vehicles')
    for item in fields(SizingSettings):
        flag, text = f'--{item.name.replace("_", "-")}', item.metadata['doc'].replace('%', '%%')
        if isinstance(item.default, bool):
            add(flag, action='store_true', help=text)
        elif item.name == 'ordinary_day':
            add_ordinary_day(command)
        else:
            add(flag, type=type(item.default), default=item.default,
                metavar='NAME' if item.default == '' else 'N',
                help=text + ' (default: %(default)s)' * bool(item.default))
    add_reading(add)
    add('--dates', choices=('dmy', 'mdy'), default='',
        help='day and month order in dates such as 03/04/2026 (default: detected from the file)')
    add('--label', default='', metavar='TEXT', help='name of this result, for comparison')
    add('--plot', type=Path, metavar='PNG', help='draw throughput, waiting time and bottleneck')
    add('--list', action='store_true', help='compare the kept results instead of simulating')
    add('--workers', type=a_count, default=2, metavar='W',
        help='number of worker processes (default: %(default)s)')
    add('--ray', default='', metavar='ADDRESS',
        help='run the simulations on a Ray cluster: host:port, auto for the one running on this '
        'machine, or local to start one (default: none)')
    add_json(command)


def _size(options: argparse.Namespace) -> int:
    files = EditorFiles.beside(options.file)
    if options.list:
        return _list(files, options.json)
    with simulator_imports():
        from robot_swarm_orch.integrations.sheets.orders import Settings
        from robot_swarm_orch.sim.sizing.executors import executor
        from robot_swarm_orch.sim.sizing.study import make_study
        from robot_swarm_orch.sim.sizing.sweep import sweep
        from robot_swarm_orch.site.loading import read_site
    settings = SizingSettings(**{item.name: getattr(options, item.name)
                                 for item in fields(SizingSettings)})
    study = make_study(read_site(options.file), settings, options.orders, Settings(
        options.sheet, options.encoding, {'dmy': True, 'mdy': False}.get(options.dates)),
        options.factsheet)
    shown = None
    with executor(options.workers, options.ray) as submit:
        for result in sweep(study, submit):
            if 'stage' in result and (result['stage'], result['runs']) != shown:
                shown = result['stage'], result['runs']
                print(f'{100 * result["share"]:3.0f} %  {result["stage"]}', file=sys.stderr)
    result['label'] = options.label
    try:
        result = files.add_result(result)
    except OSError as error:
        print(f'the result is not kept: {files.folder}: {error.strerror}', file=sys.stderr)
    if options.json:
        print(json.dumps(result, indent=2))
    else:
        print(_table(_ROW_COLUMNS, result['rows']), '',
              *map(printable, (result['verdict'], *result['notes'])), sep='\n')
    if options.plot:
        _plot(result, study.drawing, options.plot)
    return 0 if result['robots'] else 1


def _plot(result: Document, drawing: Document, path: Path) -> None:
    from robot_swarm_orch.sim.sizing.plot import draw_result
    with explained(f'cannot draw {path}', ImportError, OSError, ValueError):
        draw_result(result, drawing, path)


def _list(files: EditorFiles, as_json: bool) -> int:
    with file_errors(f'cannot read {files.folder}'):
        results = [result for result in files.results() if result['kind'] == 'sizing']
    if as_json:
        print(json.dumps(results, indent=2))
    elif results:
        print(_table(_RESULT_COLUMNS, [
            {**result, 'when': f'{datetime.fromisoformat(result["time"]).astimezone():%F %R}'}
            for result in results]))
    else:
        print(f'no results in {files.folder}')
    return 0


def _table(columns: Document, rows: Sequence[Document]) -> str:
    def cell(value: object) -> str:
        return f'{value:.0f}' if isinstance(value, float) else printable(str(value or '-'))
    lines = [list(columns.values()), *([cell(row[key]) for key in columns] for row in rows)]
    return '\n'.join(aligned(lines, right=range(len(columns))))
