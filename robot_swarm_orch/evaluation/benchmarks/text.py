# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Prints any report as text, so that a benchmark only returns data.

Mappings with the same keys become the rows of one table. A key's suffix is its unit, and `_s`
holds for everything below that key but `count`. Lists of texts are printed line by line.
"""

import os
from typing import Dict, Iterable, Iterator, List, Sequence, Tuple

from robot_swarm_orch.evaluation.benchmarks.figures import bins, counts
from robot_swarm_orch.util.documents import Document, Json

_WIDTH, _BAR = 99, 24
_UNITS = {'m': 'm', 'mps': 'm/s', 'ms': 'ms', 'us': 'us', 'mib': 'MiB', 'mb': 'MB'}
# Plain terms for the keys that released reports have.
_TERMS = {
    'ghost': 'congestion-free', 'processor': 'CPU', 'word': 'message', 'words': 'messages',
    'seal': 'sign', 'open': 'verify', 'letters': 'webhook events', 'heard': 'received',
    'told': 'with streams', 'gaps_told': 'gap notices', 'refused': 'rejected', 'p999': 'p99.9',
    'fold': 'aggregation', 'remembered': 'IDs retained', 'held': 'reserved', 'twice': 'duplicated',
    'nodes_held_twice': 'nodes reserved twice', 'out_of_turn': 'out of order',
    'back': 'reconnected after', 'came_back': 'reconnected', 'began_with_it': 'started on it'}
_Keys = Tuple[str, ...]


def report_lines(report: Json, appendix: Iterable[str] = ()) -> List[str]:
    """Return a report as lines; the verdict comes last, if it has limits (`broken`)."""
    tables: Dict[_Keys, Dict[_Keys, Document]] = {}
    for path, row in _rows((), report):
        tables.setdefault(tuple(row), {})[path] = row
    lines = [line for rows in tables.values() for line in (*_table(rows), '')] + list(appendix)
    if isinstance(report, dict) and 'broken' in report:
        lines += [f'BROKEN: {text}' for text in report['broken']] or ['all limits met']
    return lines


def duration(seconds: float) -> str:
    """Return a time in the unit that suits it."""
    for least, factor, unit in ((1.0, 1.0, 's'), (1e-3, 1e3, 'ms'), (1e-9, 1e6, 'us')):
        if abs(seconds) >= least:
            return f'{number(factor * seconds)} {unit}'
    return '0'


def number(value: float) -> str:
    """Return a number with three significant digits, and all digits before the point."""
    return f'{value:.3g}' if abs(value) < 100 else f'{value:,.0f}'


def _rows(path: _Keys, node: Json) -> Iterator[Tuple[_Keys, Document]]:
    """Yield the path and the plain values of each mapping in a report."""
    named = node if isinstance(node, dict) else {str(n): one for n, one in enumerate(node, 1)}
    nested = [key for key, value in named.items() if isinstance(value, dict)
              or isinstance(value, list) and any(isinstance(one, dict) for one in value)]
    row = {key: value for key, value in named.items() if key not in (*nested, 'broken')
           and not (isinstance(value, (str, list)) and (not value or type(value[0]) is list))}
    if row:
        yield path, row
    for key in nested:
        yield from _rows((*path, key), named[key])


def _table(rows: Dict[_Keys, Document]) -> List[str]:
    """Return rows with the same keys; turned on its side if there is one, or they are wide."""
    title = os.path.commonprefix(list(rows))  # type: ignore[type-var]
    keys = list(next(iter(rows.values())))
    cells = [[', '.join(map(_label, path[len(title):])),
              *(cell_text((*path, key), row[key]) for key in keys)] for path, row in rows.items()]
    heading = [', '.join(map(_label, title))] * bool(title)
    if len(cells) == 1:
        width = max(len(_label(key)) for key in keys) + 2
        return heading + [f'  {_label(key):{width}}' + cell.replace('\n', '\n  ' + ' ' * width)
                          for key, cell in zip(keys, cells[0][1:])]
    cells.insert(0, ['', *map(_label, keys)])
    upright, turned = _aligned(cells), _aligned(list(zip(*cells)))
    return heading + min(upright, turned, key=lambda lines: max(_WIDTH, len(lines[0])))


def _aligned(cells: Sequence[Sequence[str]]) -> List[str]:
    first, *widths = (max(map(len, column)) for column in zip(*cells))
    return ['  '.join(['', row[0].ljust(first), *map(str.rjust, row[1:], widths)])
            for row in cells]


def _is_time(key: str) -> bool:
    return key.endswith('_s') and 'per_' not in key


def _label(key: str) -> str:
    *words, last = _TERMS.get(key, key.removesuffix('_s') if _is_time(key) else key).split('_')
    last = f'[{_UNITS[last]}]' if words and last in _UNITS else last
    return ' '.join(_TERMS.get(word, word) for word in (*words, last))


def cell_text(path: _Keys, value: Json) -> str:
    """Return a value in the unit that the keys above it give."""
    if isinstance(value, list):
        return ('\n' if isinstance(value[0], str) else ', ').join(
            cell_text(path, one) for one in value)
    if (isinstance(value, bool) or not isinstance(value, (int, float))
            or path[-1] in ('count', 'seed', 'seeds')):
        return '-' if value is None else str(value)
    return duration(value) if any(map(_is_time, path)) else number(value)


def histogram(samples: Dict[str, List[float]]) -> List[str]:
    """Return the trials of each group in common bins, as bars beside each other."""
    edges = bins(*samples.values())
    tallies = {name: counts(values, edges) for name, values in samples.items()}
    most = max(max(tally) for tally in tallies.values())
    lines = ['trials by failover time [ms]', '  ' + f'{"from":>6}' + ''.join(
        f'   {name:<{_BAR + 4}}' for name in samples)]
    for number, edge in enumerate(edges[:-1]):
        row = f'  {1000.0 * edge:6.0f}'
        for tally in tallies.values():
            bar = '#' * max(int(tally[number] > 0), round(_BAR * tally[number] / most))
            row += f'   {bar:<{_BAR}}{tally[number] or "":>4}'
        lines.append(row.rstrip())
    return lines + ['']
