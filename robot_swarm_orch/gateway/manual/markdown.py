# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Converts the Markdown that the manual uses to HTML.

That is headings, paragraphs, lists, tables, quotes, code, links, images and emphasis. Any other
text, including HTML, is shown as it is written.
"""

from html import escape
import re
from typing import Callable, Iterator, List, Optional

Resolver = Callable[[str], Optional[str]]
"""Returns the address for the target of a link or image, or None if it cannot be shown."""

_INLINE = re.compile(
    r'(?P<ticks>`+)(?P<code>.+?)(?<!`)(?P=ticks)(?!`)'
    r'|(?P<image>!?)\[(?P<label>(?:`[^`]*`|[^][])*)\]\((?P<target>[^)\s]+)\)'
    r'|\*\*(?P<strong>\S.*?)\*\*'
    r'|\*(?P<em>[^\s*](?:`[^`]*`|[^*`])*)(?<!\s)\*'
    r'|\\(?P<literal>[!-/:-@[-`{-~])|(?P<br><br>)', re.DOTALL)
_HEADING = re.compile(r'(#{1,6}) (.*)')
_ITEM = re.compile(r'(?:[*-]|(\d+)\.) +')
_RULE = re.compile(r'\|[-:| ]+\|$')
_STARTS_BLOCK = re.compile(r'#{1,6} |```|[*-] |1\. |> |<!--')


def anchor_of(heading: str) -> str:
    """Return the anchor of a heading, which is the same as on GitHub."""
    text = re.sub(r'\[([^]]*)\]\([^)]*\)', r'\1', heading).lower()
    return re.sub(r'[^\w\- ]', '', text).strip().replace(' ', '-')


def to_html(text: str, resolve: Resolver) -> str:
    """Return the HTML of a page's body."""
    return '\n'.join(_blocks(text.splitlines(), resolve))


def _inline(text: str, resolve: Resolver) -> str:
    parts, done = [], 0
    for found in _INLINE.finditer(text):
        parts += [escape(text[done:found.start()]), _span(found, resolve)]
        done = found.end()
    return ''.join(parts) + escape(text[done:])


def _span(found: re.Match[str], resolve: Resolver) -> str:
    if found['code']:
        return f'<code>{escape(found["code"])}</code>'
    if found['target']:
        address, label = resolve(found['target']), found['label']
        if address is None:
            return _inline(label, resolve)
        if found['image']:
            return f'<img src="{escape(address)}" alt="{escape(label)}">'
        return f'<a href="{escape(address)}">{_inline(label, resolve)}</a>'
    for tag in ('strong', 'em'):
        if found[tag]:
            return f'<{tag}>{_inline(found[tag], resolve)}</{tag}>'
    return found['br'] or escape(found['literal'])


def _take(lines: List[str], belongs: Callable[[str], object]) -> List[str]:
    """Remove and return the leading lines that belong to a block."""
    count = next((index for index, line in enumerate(lines) if not belongs(line)), len(lines))
    taken, lines[:count] = lines[:count], []
    return taken


def _blocks(lines: List[str], resolve: Resolver) -> Iterator[str]:
    """Consume lines, and yield their blocks."""
    while lines:
        line = lines[0]
        if not line.strip() or line.startswith('<!--'):
            del lines[0]
        elif line.lstrip().startswith('```'):
            del lines[0]
            code = '\n'.join(_take(lines, lambda one: one.strip() != '```'))
            del lines[:1]
            if '{' not in line:  # a directive for Sphinx
                yield f'<pre tabindex="0"><code>{escape(code)}</code></pre>'
        elif heading := _HEADING.match(line):
            del lines[0]
            tag = f'h{len(heading[1])}'
            yield f'<{tag} id="{anchor_of(heading[2])}">{_inline(heading[2], resolve)}</{tag}>'
        elif line.startswith('|') and len(lines) > 1 and _RULE.match(lines[1]):
            yield _table(_take(lines, lambda one: one.startswith('|')), resolve)
        elif line.startswith('>'):
            quoted = [one[2:] for one in _take(lines, lambda one: one.startswith('>'))]
            yield f'<blockquote>{"".join(_blocks(quoted, resolve))}</blockquote>'
        elif first := _ITEM.match(line):
            items = '\n'.join(_items(lines, bool(first[1]), resolve))
            yield f'<ol start="{first[1]}">{items}</ol>' if first[1] else f'<ul>{items}</ul>'
        else:
            del lines[0]
            rest = _take(lines, lambda one: one.strip() and not _STARTS_BLOCK.match(one))
            yield f'<p>{_inline(" ".join([line, *rest]), resolve)}</p>'


def _items(lines: List[str], is_numbered: bool, resolve: Resolver) -> Iterator[str]:
    while lines and (marker := _ITEM.match(lines[0])) and bool(marker[1]) == is_numbered:
        indent = marker.end()
        first = lines.pop(0)[indent:]
        rest = [re.sub(f'^ {{1,{indent}}}', '', line)
                for line in _take(lines, lambda one: not one or one.startswith(' '))]
        yield f'<li>{"".join(_blocks([first, *rest], resolve))}</li>'


def _table(lines: List[str], resolve: Resolver) -> str:
    def row(line: str, tag: str) -> str:
        cells = [cell.strip().replace('\\|', '|') for cell in re.split(r'(?<!\\)\|', line)[1:-1]]
        return f'<tr>{"".join(f"<{tag}>{_inline(cell, resolve)}</{tag}>" for cell in cells)}</tr>'
    rows = '\n'.join([row(lines[0], 'th'), *(row(line, 'td') for line in lines[2:])])
    return f'<div class="wide" tabindex="0"><table>{rows}</table></div>'
