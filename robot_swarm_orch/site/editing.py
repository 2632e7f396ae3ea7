# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Applies edits to the text of a site file, preserving its comments and formatting.

Only what differs is written anew, each value where it stands: comments, order, quotes and blanks
of all else stay. A row that goes takes the comment behind it along, new ones come after the last
of their kind. What comes out is read again: a file in which that does not end well, as one with
anchors, is written out whole instead (`writing.py`).
"""

from difflib import SequenceMatcher
from typing import Dict, Iterable, Iterator, List, Mapping, NamedTuple, Optional, Tuple

from robot_swarm_orch.site import loading
from robot_swarm_orch.site.loading import SITE_FORM
from robot_swarm_orch.site.writing import plain, site_text
from robot_swarm_orch.util.documents import Document, Json
from robot_swarm_orch.util.text_files import as_number
from robot_swarm_orch.util.yaml_files import parse
import yaml

_LOADER = getattr(yaml, 'CSafeLoader', yaml.SafeLoader)
_FLAT = 120  # a longer list or mapping of a new key gets a line for each item


class _Splice(NamedTuple):
    """Characters of a text that become others."""

    start: int
    end: int
    text: str


class _Unclear(Exception):
    """The text says something in a way that is not followed here."""


def drawing_in(text: str) -> Document:
    """Return the drawing in a site file's text, to be edited, not checked; raises SiteError."""
    return _with_speeds(loading.drawing_in(text))


def edited_text(text: str, drawing: Mapping[str, Json], head: Iterable[str] = (),
                renamed: Optional[Mapping[str, str]] = None) -> str:
    """
    Return the text of a site file with another drawing in it.

    head: comment lines for a file that must be written out whole. renamed: names that nodes,
    places and areas have now -> those that they have in the text, so that their lines stay.
    """
    wanted = _told(drawing)
    try:
        known = _with_speeds(parse(text, SITE_FORM))
        root = yaml.compose(text, _LOADER)
        if isinstance(known, dict) and isinstance(root, yaml.MappingNode):
            new = _spliced(text, _root(text, root, known, wanted, dict(renamed or {})))
            if _told(_with_speeds(parse(new, SITE_FORM))) == wanted:
                return new
    except (yaml.YAMLError, ValueError, RecursionError, _Unclear):
        pass
    return site_text(wanted, head)


def _with_speeds(drawing: Json) -> Json:
    """Return a drawing whose streets have limits and curves in numbers: the rest are names."""
    if not isinstance(drawing, dict) or not _is_table(drawing.get('edges')):
        return drawing

    def number(word: Json) -> Json:
        if isinstance(word, dict):
            return {key: number(value) for key, value in word.items()}
        if isinstance(word, list):
            return list(map(number, word))
        try:
            return as_number(word)
        except (TypeError, ValueError):
            return word
    return {**drawing, 'edges': [[*row[:2], *map(number, row[2:])] for row in drawing['edges']]}


def _told(drawing: Json) -> Json:
    """Return a drawing without the parts in which nothing stands."""
    return {key: value for key, value in drawing.items()  # an empty warehouse has default sizes
            if value not in (None, [], {}) or key == 'warehouse'}


def _spliced(text: str, splices: Iterable[_Splice]) -> str:
    """Return a text with its changes; of those that overlap, all that they take out goes."""
    parts, at = [], 0
    for start, end, new in sorted(splices):
        parts += [text[at:max(at, start)], new]
        at = max(at, end)
    return ''.join([*parts, text[at:]])


def _root(text: str, root: yaml.MappingNode, known: Document, wanted: Document,
          renamed: Dict[str, str]) -> Iterator[_Splice]:
    """Return what changes in a whole file."""
    if len(known) != len(root.value) or root.flow_style:
        raise _Unclear
    for (key, node), name in zip(root.value, known):
        if name not in wanted:
            if name in _told(known):
                yield _lines_of(text, key, node)
        elif known[name] != wanted[name]:
            yield from _value(text, node, known[name], wanted[name], renamed)
    new = {name: value for name, value in wanted.items() if name not in known}
    if new:
        yield _Splice(len(text), len(text), ('' if text.endswith('\n') else '\n')
                      + site_text(new, ()))


def _value(text: str, node: yaml.Node, old: Json, new: Json,
           renamed: Dict[str, str]) -> Iterator[_Splice]:
    """Return what changes in a value that becomes another one."""
    if isinstance(node, yaml.MappingNode) and old and new and isinstance(new, dict):
        if len(old) != len(node.value):
            raise _Unclear  # `<<` brings more
        yield from _items(text, node, old, new, renamed)
    elif isinstance(node, yaml.SequenceNode) and old and _is_table(old) and _is_table(new):
        yield from _rows(text, node, old, new, renamed)
    elif (isinstance(node, yaml.SequenceNode) and not node.flow_style and new
          and isinstance(new, list)):
        yield from _entries(text, node, old, new)
    elif isinstance(new, (dict, list)) and len(plain(new)) > _FLAT:
        lines = ([f'{plain(name)}: {plain(item)}' for name, item in new.items()]
                 if isinstance(new, dict) else [f'- {plain(item)}' for item in new])
        yield _Splice(node.start_mark.index, _end(node), ''.join(f'\n  {line}' for line in lines))
    else:
        blank = '' if text[node.start_mark.index - 1:node.start_mark.index].isspace() else ' '
        yield _Splice(node.start_mark.index, _end(node), blank + plain(new))


def _is_table(value: Json) -> bool:
    """Return whether a value is a list of lists: of streets, or of racks."""
    return isinstance(value, list) and bool(value) and all(isinstance(row, list) for row in value)


def _items(text: str, node: yaml.MappingNode, old: Document, new: Document,
           renamed: Dict[str, str]) -> Iterator[_Splice]:
    """Return what changes in a mapping."""
    now = {before: name for name, before in renamed.items() if name in new and before in old}
    kept, added = [], dict(new)
    for (key, value), name in zip(node.value, old):
        called = now.get(name, name)
        if called not in added:
            continue
        wanted = added.pop(called)
        kept.append((key, value))
        if called != name:
            yield _Splice(key.start_mark.index, _end(key), plain(called))
        if old[name] != wanted:
            yield from _value(text, value, old[name], wanted, renamed)
    yield from _less_and_more(text, node, node.value, kept, [
        f'{plain(name)}: {plain(value)}' for name, value in added.items()])


def _rows(text: str, node: yaml.SequenceNode, old: List[list], new: List[list],
          renamed: Dict[str, str]) -> Iterator[_Splice]:
    """Return what changes in a list of streets or racks."""
    before = {name: renamed.get(name, name) for row in new for name in row
              if isinstance(name, str)}
    left: Dict[Json, List[list]] = {}
    for row in new:
        left.setdefault(_ends(row, before), []).append(row)
    kept = []
    for item, row in zip(node.value, old):
        found = left.get(_ends(row, {}))
        if not found:
            continue
        kept.append((item, item))
        wanted = found.pop(found.index(row) if row in found else 0)
        if wanted != row:
            yield _Splice(item.start_mark.index, _end(item), plain(wanted))
    yield from _less_and_more(text, node, [(item, item) for item in node.value], kept, [
        plain(row) for rows in left.values() for row in rows])


def _entries(text: str, node: yaml.SequenceNode, old: List[Json],
             new: List[Json]) -> Iterator[_Splice]:
    """Return what changes in a list with an item on each line, whose order matters."""
    items, wanted = node.value, list(map(plain, new))
    lines = [_lines_of(text, item, item) for item in items]
    front = text[lines[0].start:items[0].start_mark.index]
    if front.strip() != '-':
        raise _Unclear
    matcher = SequenceMatcher(None, list(map(plain, old)), wanted, autojunk=False)
    for tag, start, end, new_start, new_end in matcher.get_opcodes():
        if tag == 'equal':
            continue
        for item, value in zip(items[start:end], wanted[new_start:new_end]):
            yield _Splice(item.start_mark.index, _end(item), value)
        yield from lines[start + new_end - new_start:end]
        added = wanted[new_start + end - start:new_end]
        if added:
            at = lines[end - 1].end if end else lines[0].start
            yield _Splice(at, at, ('' if text[at - 1] == '\n' else '\n') + ''.join(
                f'{front}{value}\n' for value in added))


def _ends(row: list, before: Dict[str, str]) -> Json:
    """Return what makes a row the same one: the two nodes of a street, or where a rack is."""
    if row and isinstance(row[0], str):
        return frozenset(before.get(name, name) for name in row[:2])
    return tuple(row)


Pairs = List[Tuple[yaml.Node, yaml.Node]]


def _less_and_more(text: str, node: yaml.Node, items: Pairs, kept: Pairs,
                   added: List[str]) -> Iterator[_Splice]:
    """Return what takes items out that are not kept, and adds others behind the last one."""
    stay = {id(first) for first, _ in kept}
    if node.flow_style:
        for number, (first, last) in enumerate(items):
            if id(first) not in stay:
                after = items[number + 1][0].start_mark.index if number + 1 < len(items) \
                    else _end(last)
                yield _Splice(first.start_mark.index, after, '')
        at = _end(kept[-1][1]) if kept else node.start_mark.index + 1
        if added:
            yield _Splice(at, at, (', ' if kept else '') + ', '.join(added))
        if kept and kept[-1][0] is not items[-1][0] and '#' not in text[at:_end(items[-1][1])]:
            yield _Splice(at, _end(items[-1][1]), '')  # the comma that would be left over
        return
    for first, last in items:
        if id(first) not in stay:
            yield _lines_of(text, first, last)
    first, last = items[-1]
    begin = text.rfind('\n', 0, first.start_mark.index) + 1
    front = text[begin:first.start_mark.index]
    if front.strip(' -'):
        raise _Unclear  # something else stands on that line
    at = _line_end(text, _end(last))
    if added:
        yield _Splice(at, at, ('' if text[:at].endswith('\n') else '\n') + ''.join(
            f'{front}{item}\n' for item in added))


def _lines_of(text: str, first: yaml.Node, last: yaml.Node) -> _Splice:
    """Return what takes the lines out on which an item stands."""
    return _Splice(text.rfind('\n', 0, first.start_mark.index) + 1,
                   _line_end(text, _end(last)), '')


def _line_end(text: str, at: int) -> int:
    """Return where the line after a point begins."""
    return text.find('\n', at) + 1 or len(text)


def _end(node: yaml.Node) -> int:
    """Return where a value ends; the parser ends one on lines where the next thing begins."""
    while isinstance(node, yaml.CollectionNode) and not node.flow_style and node.value:
        last = node.value[-1]
        node = last[1] if isinstance(last, tuple) else last
    return node.end_mark.index
