# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm where`, `swarm occupy` and `swarm vacate`."""

import argparse
from dataclasses import asdict
from datetime import datetime
import sys
from typing import List, Optional, Sequence, Tuple

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.cli.verbs.coordinator_verbs import act, site_of_fleet
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.loads import in_words, LoadPlace, LoadSearch
from robot_swarm_orch.domain.operator_commands import SlotWord
from robot_swarm_orch.integrations.sheets.stock import COLUMNS, rows_of
from robot_swarm_orch.integrations.sheets.writing import write_table
from robot_swarm_orch.network.client.bulk_commands import operate_each
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer
from robot_swarm_orch.site.model import LoadKind
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.spelling import did_you_mean
from robot_swarm_orch.util.wording import aligned

_PAGE = 500


def show_load(client: FleetClient, options: argparse.Namespace) -> int:
    """Print where a load is and was, or where all are; 1 if there is no such load."""
    view = client.view(options.timeout)  # whoever answers must know as much as the leader
    if not options.load:
        return _show_all(client, options)
    page = client.ask(LoadSearch(options.load))
    if not page.loads:
        print(f'swarm: unknown load {options.load!r}' + did_you_mean(options.load, page.near),
              file=sys.stderr)
        return 1
    if options.out:
        return _write(options.out, page.history or page.loads)
    site = site_of_fleet(client, options)
    kind = None if site is None else site.kind_of_load(page.loads[0].load_id)
    return show(
        options, {**_row(page.loads[0]), **_of_kind(kind), 'history': [*map(_row, page.history)]},
        [in_words(page.loads[0], [last.robot for last in view.silent]),
         *_kind_in_words(kind), *table(page.history)])


def _of_kind(kind: Optional[LoadKind]) -> Document:
    """Return what the site says of a kind of load, for programs."""
    return {} if kind is None else {
        'kind': kind.name, 'mass_kg': kind.mass_kg or None, 'size_m': kind.size_m or None}


def _kind_in_words(kind: Optional[LoadKind]) -> List[str]:
    """Return the same as a line for people, [] without a kind."""
    return [] if kind is None else [', '.join(filter(None, (
        f'kind: {kind.name}', f'{kind.mass_kg:g} kg' * bool(kind.mass_kg), kind.size)))]


def _show_all(client: FleetClient, options: argparse.Namespace) -> int:
    loads = [load for page in client.pages(LoadSearch(limit=_PAGE)) for load in page.loads]
    if options.out:
        return _write(options.out, loads)
    return show(options, [*map(_row, loads)], table(loads, True) or ['no loads found'])


def _write(path: str, places: Sequence[LoadPlace]) -> int:
    write_table(path, COLUMNS, rows_of(places))
    print(f'{path}: {len(places)} rows')
    return 0


def _row(one: LoadPlace) -> Document:
    """Return where a load is for programs."""
    return {**asdict(one), 'state': one.state.name, 'since_s': one.since_s or None}


def table(places: Sequence[LoadPlace], with_names: bool = False) -> List[str]:
    """Return where loads are or were as lines, under a head; [] for none."""
    rows: List[Tuple[str, ...]] = [
        ('load', 'since', 'state', 'place', 'robot', 'order', 'reported by')]
    rows += [(one.load_id, _when(one.since_s), one.state.name.lower(), one.place, one.robot,
              one.order_id, one.who) for one in places]
    cells = [[cell or '-' for cell in row[0 if with_names else 1:]] for row in rows]
    return aligned(cells) if places else []


def _when(time_s: float) -> str:
    return datetime.fromtimestamp(time_s).isoformat(' ', 'seconds') if time_s else ''


def take_stock(client: FleetClient, options: argparse.Namespace, words: Sequence[SlotWord],
               rows: Sequence[int] = ()) -> int:
    """
    Say what storage places hold; print what was not taken in, and return 1 for any of that.

    rows: those of a file that the words come from.
    """
    if len(words) == 1 and not rows:
        return act(client, options, words[0])
    try:
        answers = client.call(operate_each(client.port, words))
    except NoAnswer as error:
        raise NoAnswer(f'{error} Some places may have been updated: run the same command again'
                       ) from error
    names = [f'rejected: row {row}, {word.place}' for row, word in zip(rows, words)] or [
        word.place for word in words]
    missed = [f'{name}: {words_of(reason)}'
              for name, (done, reason) in zip(names, answers) if not done]
    print('\n'.join([*missed, f'{len(words) - len(missed)} of {len(words)} places updated']))
    return 1 if missed else 0
