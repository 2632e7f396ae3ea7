# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of messages, services and actions, from msg/, srv/ and action/."""

from itertools import takewhile
from typing import Iterator, List

from docs.generate import ROOT
from docs.generate.markdown import code, inline, table, wrapped

INTRODUCTION = """
The interfaces of `robot_swarm_orch.msg`, `.srv` and `.action`. [Topics](topics.md) shows
where each is used. New fields are added at the end of a message, so releases interoperate: a field
that an older node does not send reads as zero or empty. Clients of a service or action must be
rebuilt when it changes.
"""
PARTS = {'srv': ('Request:', 'Response:'), 'action': ('Goal:', 'Result:', 'Feedback:')}


def field_table(lines: List[str]) -> str:
    """Return the fields and constants. A comment line continues or introduces a description."""
    rows: List[List[str]] = []
    above = ''
    for line in lines:
        declaration, _, comment = line.partition('#')
        if declaration.strip():
            kind, name = declaration.split(maxsplit=1)
            name, _, default = name.strip().partition(' ')
            rows.append([name, kind, f'{above} {comment}{f" ({default})" if default else ""}'])
            above = ''
        elif declaration and rows:
            if comment.startswith(' "'):  # a further special value
                rows[-1][2] = rows[-1][2].rstrip(';') + ';'
            rows[-1][2] += comment
        elif not comment.startswith(' Appended last'):  # the introduction covers this
            above += comment
    return table(('Field', 'Type', 'Description'),
                 ([code(name), code(kind), inline(text)] for name, kind, text in rows))


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Messages and services'
    yield wrapped(INTRODUCTION)
    for folder, title in (('msg', 'Messages'), ('srv', 'Services'), ('action', 'Actions')):
        yield f'## {title}'
        for path in sorted(ROOT.glob(f'{folder}/*.{folder}')):
            lines = path.read_text(encoding='utf-8').splitlines()
            head = list(takewhile(lambda line: line.startswith('#'), lines))
            yield f'### {path.stem}'
            yield wrapped(inline(' '.join(line[1:] for line in head)))
            if folder == 'msg':
                yield field_table(lines[len(head):])
                continue
            parts = '\n'.join(['', *lines[len(head):]]).split('\n---')
            for name, part in zip(PARTS[folder], parts):
                yield from (name, field_table(part.splitlines()) or 'No fields.')
