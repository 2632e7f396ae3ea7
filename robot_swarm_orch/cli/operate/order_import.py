# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm import`: preview and submit the orders in a spreadsheet."""

import argparse
from datetime import datetime
import json
from typing import Iterator, List, Sequence, Tuple, TYPE_CHECKING

from robot_swarm_orch.cli.commands import Subcommands
from robot_swarm_orch.cli.common import add_command, add_common, add_json, on_fleet
from robot_swarm_orch.cli.tables import (
    add_asking, add_reading, is_agreed, lines_of, notes_of, PROBLEMS_SHOWN, sum_of)
from robot_swarm_orch.domain.error_codes import words_of
from robot_swarm_orch.domain.orders import OrderState, OrderStatus
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.sheets.orders import (
    COLUMNS, read_orders, rows_of, Settings, Understood)
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.spelling import is_id

if TYPE_CHECKING:
    from robot_swarm_orch.nodes.client.fleet_client import FleetClient

_HELP = """\
Read orders from a CSV or XLSX file, preview them, and submit them after
confirmation. Importing the same file again creates no duplicates. See
docs/how_to/spreadsheets.md for the column names."""
_HEADERS_AND_LIMITS = """\
The following also applies to `swarm occupy`, `swarm vacate` and
`swarm map places`.

examples of header synonyms (integrations/sheets/names.py has the full list):
  order        Order No., ID, Task, Job, Auftragsnummer, N° de commande, Pedido
  kind         Type, Art, Tipo
  from         Source, Pick, Pickup, Origin, Von, De
  to           Destination, Drop, Target, Nach, Ziel, À
  priority     Prio, Priorität, Prioridad
  deadline     Due date, Due by, Termin, Fällig bis, Échéance
  load         Pallet, LPN, SSCC, Handling unit, Palette
  mass         Weight, Gewicht, Poids, Peso
  group        Wave, Gruppe, Welle
  after        Predecessor, Vorgänger
  not before   Earliest start, Frühestens
  appointment  Rendezvous, Cita
  step         Leg, Schritt, Étape, Paso
  place, name  Location, Bin, Slot, Lagerplatz, Emplacement, Ubicación (place
               in an inventory, name in a list of places)
  state        Status, Zustand
  quantity     Qty, Menge
  x, y         X [m], Y coordinate
  node         Knoten, Nodo

size limits:
  file          32 MB
  data rows     20,000; validation ends after 1,000 errors
  used cell     8,192 characters; 100 for a number or date
  CSV           4 million cells; 1 million characters per row
  XLSX archive  10,000 parts; 64 MB unpacked; 2 MB of XML per row, text or
                sheet list; no DTD
  XLSX sheets   all visible ones together: about 900,000 filled cells, fewer if
                sparse; 32 million characters
  XLSX columns  256; a note reports any beyond that"""
_SHOWN_ALWAYS = 6  # of COLUMNS; others only where an order has something there


def add_import(verbs: Subcommands) -> None:
    """Add `swarm import`."""
    command = add_command(verbs, 'import', _import, _HELP, raw=True, epilog=_HEADERS_AND_LIMITS)
    add_common(command)
    add = command.add_argument
    add('file', metavar='FILE', help='CSV or XLSX file with a header row')
    add_asking(add, 'submit the orders')
    add_reading(add)
    add('--dates', choices=('dmy', 'mdy'), default='',
        help='day and month order in dates such as 03/04/2026 (default: detected from the file)')
    add('--ids', default='', metavar='TEXT', help='prefix for rows without an order ID; the row '
        'number is appended (default: the file name)')
    add_json(command)


def _import(options: argparse.Namespace) -> int:
    if options.ids and not (is_id(options.ids) and len(options.ids) <= 50):
        raise ConfigError(f'--ids {options.ids!r} must be 1 to 50 characters from A-Z a-z 0-9 _ . '
                          '-')
    if options.json and not (options.yes or options.dry_run):
        raise ConfigError('--json cannot prompt for confirmation: add --yes or --dry-run')
    found = read_orders(options.file, datetime.now(), Settings(
        options.sheet, options.encoding, {'dmy': True, 'mdy': False}.get(options.dates),
        options.ids))
    if not options.json:
        _show(found)
    if found.problems or options.dry_run or not is_agreed(
            f'Submit {len(found.orders)} orders?', options, 'nothing was submitted'):
        if options.json:
            print(json.dumps(_plain(found, ()), indent=2))
        return 1 if found.problems or not options.dry_run else 0
    return _place(found, options)


def _show(found: Understood) -> None:
    """Print the orders in a table, then what people should know, then what is wrong."""
    rows = rows_of(item.order for item in found.orders)
    print('\n'.join([
        *lines_of(COLUMNS, [row for item in found.orders
                            for row in found.leg_rows.get(item.row, [item.row])],
                  rows, _SHOWN_ALWAYS),
        *notes_of(found.remarks, found.problems),
        sum_of('orders', len(found.orders), found.problems)]))


def _place(found: Understood, options: argparse.Namespace) -> int:
    """Hand the orders in, and say what became of them; 1 if one was not accepted."""
    from robot_swarm_orch.cli.verbs.order_verbs import place_orders

    def place(client: 'FleetClient', _: object) -> int:
        told = place_orders(client, options, [item.order for item in found.orders])
        if options.json:
            print(json.dumps(_plain(found, [status for status, _ in told]), indent=2))
        else:
            print('\n'.join(_outcome(found, told)))
        return 1 if any(status.state == OrderState.REFUSED for status, _ in told) else 0
    return on_fleet(place, options)


def _outcome(found: Understood, told: Sequence[Tuple[OrderStatus, bool]]) -> Iterator[str]:
    """Return what became of orders, as lines; told: of each its state, and whether it is new."""
    refused = [(item, status) for item, (status, _) in zip(found.orders, told)
               if status.state == OrderState.REFUSED]
    for item, status in refused[:PROBLEMS_SHOWN]:
        yield (f'rejected: row {item.row}, {status.order_id}: '
               + found.with_rows(item.row, words_of(status.reason)))
    if len(refused) > PROBLEMS_SHOWN:
        yield f'rejected: {len(refused) - PROBLEMS_SHOWN} more'
    new = sum(is_new for _, is_new in told)
    counts = {'submitted': new, 'already submitted': len(told) - new - len(refused),
              'rejected': len(refused)}
    yield ', '.join(f'{count} {what}' for what, count in counts.items() if count)


def _plain(found: Understood, told: Sequence[OrderStatus]) -> Document:
    """Return what was understood, and what became of it, for programs."""
    orders: List[Document] = []
    for row, one in found.orders:
        steps = [{name: value.isoformat() if isinstance(value, datetime) else value
                  for name, value in zip(COLUMNS, cells) if value not in (None, '')}
                 for cells in rows_of([one])]
        orders.append({'row': row, **({'order': one.order_id, 'kind': 'sequence', 'steps': steps}
                                      if one.legs else steps[0])})
    for order, status in zip(orders, told):
        order.update(state=status.state.name, reason=status.reason)
    return {'orders': orders, 'problems': [problem._asdict() for problem in found.problems],
            'notes': found.remarks}
