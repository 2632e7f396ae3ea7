# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Site files, workbooks and batches that cost far more to process than their size suggests."""

from io import BytesIO
import json
from math import cos, pi, sin
from zipfile import ZIP_DEFLATED, ZipFile

from robot_swarm_orch.util.documents import Document, Json

SMALL = 'nodes: {a: [0, 0], b: [3, 0]}\nedges: [[a, b]]\n'


def aliases(levels: int = 9) -> str:
    """Return a site file of a few hundred bytes that stands for 10 ** levels values."""
    lists = ['&v0 [' + ','.join('1' * 10) + ']']
    lists += [f'&v{level} [' + ','.join([f'*v{level - 1}'] * 10) + ']'
              for level in range(1, levels)]
    return f'{SMALL}pose_error_m: [{", ".join(lists)}]\n'


def warehouse(columns: int, blocks: int, block_cells: int) -> Document:
    """Return a parametric site."""
    return {'warehouse': {'columns': columns, 'blocks': blocks, 'block_cells': block_cells}}


def heap(count: int) -> Document:
    """Return a site with all nodes on one point."""
    return {'nodes': {f'n{node}': [0, 0] for node in range(count)}, 'edges': [['n0', 'n1']]}


def crossings(count: int) -> Document:
    """Return a ring of nodes in which each is joined to the opposite one, so all lanes cross."""
    nodes = {f'n{node}': [round(count * part(2.0 * pi * node / count)) for part in (cos, sin)]
             for node in range(count)}
    return {'nodes': nodes, 'edges': [[f'n{node}', f'n{(node + step) % count}']
                                      for node in range(count) for step in (1, count // 2)]}


def curves(count: int) -> Document:
    """Return a chain of long curves; laying nodes along each takes a good part of a second."""
    return {'nodes': {f'n{node}': [120 * node, 0] for node in range(count + 1)},
            'edges': [[f'n{node}', f'n{node + 1}', {'radius_m': 60, 'turn': 'left'}]
                      for node in range(count)]}


def workbook(rows: int = 900_000) -> bytes:
    """Return a ZIP file with a sheet of formatted empty rows, 70 MB unpacked by default."""
    data = BytesIO()
    with ZipFile(data, 'w', ZIP_DEFLATED) as archive:
        archive.writestr('xl/worksheets/sheet1.xml', '<worksheet><sheetData>' + (
            '<row>' + '<c s="1"/>' * 7 + '</row>') * rows + '</sheetData></worksheet>')
    return data.getvalue()


def batch(count: int, name: str = 'o', **fields: Json) -> Document:
    """Return a batch of orders that differ in their ids only."""
    return {'orders': [{'order_id': f'{name}{number}', **fields} for number in range(count)]}


def circles(count: int, **fields: Json) -> Document:
    """Return a batch in which pairs of orders wait for each other, and for many earlier ones."""
    return {'orders': [{'order_id': f'c{number}', **fields, 'after': [
        f'c{number ^ 1}', *(f'c{other}' for other in range(max(0, number - 16), number - 1))]}
        for number in range(count)]}


def body(value: Json) -> bytes:
    """Return a value as compact JSON."""
    return json.dumps(value, separators=(',', ':')).encode()


def repeated_key(count: int) -> bytes:
    """Return a JSON object whose last key is there twice."""
    return ('{' + ''.join(f'"k{key}":0,' for key in range(count)) + f'"k{count - 1}":0}}').encode()


def open_string(count: int) -> bytes:
    """Return a JSON string of escaped quotation marks that never ends."""
    return b'"' + b'\\"' * count
