# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of messages and services, from msg/ and srv/."""

from itertools import takewhile
from typing import Iterator, List

from docs.generate import ROOT
from docs.generate.markdown import code, inline, table, wrapped

INTRODUCTION = """
The interfaces of `robot_swarm_orch.msg` and `robot_swarm_orch.srv`. [Topics](topics.md) shows
where each is used. New fields are added at the end of a message, so releases interoperate: a field
that an older node does not send reads as zero or empty. Service clients must be rebuilt when a
service changes.
"""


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
    for folder, title in (('msg', 'Messages'), ('srv', 'Services')):
        yield f'## {title}'
        for path in sorted(ROOT.glob(f'{folder}/*.{folder}')):
            lines = path.read_text(encoding='utf-8').splitlines()
            head = list(takewhile(lambda line: line.startswith('#'), lines))
            yield f'### {path.stem}'
            yield wrapped(inline(' '.join(line[1:] for line in head)))
            if folder == 'msg':
                yield field_table(lines[len(head):])
                continue
            divider = lines.index('---')
            yield from ('Request:', field_table(lines[len(head):divider]) or 'No fields.',
                        'Response:', field_table(lines[divider + 1:]))
