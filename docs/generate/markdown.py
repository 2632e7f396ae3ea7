# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Turns the plain text of descriptions into Markdown for a page in docs/reference/."""

import re
import textwrap
from typing import Iterable, Sequence

from docs.generate import ROOT

WIDTH = 120
_CODE = re.compile(r'(`[^`]+`)')
_SPECIAL = re.compile(r'[\\<*]|(?<!\w)_|\](?=\()')
_UNBROKEN = re.compile(r'`[^`]+`|\[[^]]+\]\(| (?=[-+#>=|]|\d+[.)] )')
_PAGE = re.compile(r'\bdocs/([\w/]+\.md)')


def code(text: object) -> str:
    """Return a code span, or nothing for an empty text."""
    return f'`{text}`' if text != '' else ''


def _link(path: re.Match[str]) -> str:
    """Return a link for the path of a page. test/test_pages.py reports paths that are wrong."""
    return f'[{path[1]}](../{path[1]})' if (ROOT / path[0]).exists() else path[1]


def inline(text: str) -> str:
    """Return text on one line: code spans are kept, and paths of pages become links."""
    parts = _CODE.split(' '.join(text.split()))
    parts[::2] = [_PAGE.sub(_link, _SPECIAL.sub(r'\\\g<0>', part)) for part in parts[::2]]
    return ''.join(parts)


def sentence(text: str) -> str:
    """Return text with a capital first letter, unless it begins with a name, and a full stop."""
    text = text.strip()
    if re.match(r'(?!rclpy )[a-z]+(-[a-z]+)?[ ,;]', text):
        text = text[0].upper() + text[1:]
    return text if not text or text[-1] in '.:?' else f'{text}.'


def wrapped(markdown: str) -> str:
    """Return a paragraph, never broken in code, in a link, or before what would begin a block."""
    glued = _UNBROKEN.sub(lambda found: found[0].replace(' ', '\0'), ' '.join(markdown.split()))
    return textwrap.fill(glued, WIDTH, break_long_words=False,
                         break_on_hyphens=False).replace('\0', ' ')


def prose(text: str) -> str:
    """Return the paragraphs of a text. One with indented lines keeps its layout."""
    return '\n\n'.join(
        fenced(textwrap.dedent(part)) if re.search(r'(?m)^  ', part)
        else wrapped(inline(sentence(part)))
        for part in re.split(r'\n\s*\n', text.strip('\n')) if part.strip())


def fenced(text: str, language: str = '') -> str:
    """Return a code block."""
    return f'```{language}\n{text}\n```'


def table(header: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Return a table of cells that are Markdown already, or nothing if there are no rows."""
    lines = ['| ' + ' | '.join(cell.replace('|', r'\|') for cell in row) + ' |'
             for row in (header, *rows)]
    return '\n'.join([lines[0], '|---' * len(header) + '|', *lines[1:]]) if lines[1:] else ''
