# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parses an XML file within limits, and without DTDs, which could define or fetch entities."""

from pathlib import Path
from typing import Dict, Iterator, List, NamedTuple, Optional
from xml.parsers import expat

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.drawing import need
from robot_swarm_orch.maps.graph.values import finite, flag
from robot_swarm_orch.maps.json_files import normal
from robot_swarm_orch.util.text_files import TEXT_BYTES_MAX
from robot_swarm_orch.util.yaml_files import DEPTH_MAX

ELEMENTS_MAX = 1_000_000


class Element(NamedTuple):
    """An element without its namespace and text; where: file and line, for messages."""

    tag: str
    where: str
    attributes: Dict[str, str]
    children: List['Element']

    def each(self, tag: str) -> Iterator['Element']:
        """Yield the children with a tag."""
        return (child for child in self.children if child.tag == tag)

    def first(self, tag: str) -> Optional['Element']:
        """Return the first child with a tag."""
        return next(self.each(tag), None)

    def name(self, key: str = 'name') -> str:
        """Return an attribute that must be there; raises SiteError."""
        need(bool(self.attributes.get(key)), f'{self.where}: <{self.tag}> has no {key}')
        return normal(self.attributes[key])

    def number(self, *keys: str, default: Optional[float] = None) -> float:
        """Return the number in the first of some attributes that is there; raises SiteError."""
        key = next((key for key in keys if key in self.attributes), keys[0])
        return finite(f'{self.where}: {key}', self.attributes.get(key, default))

    def flag(self, key: str) -> bool:
        """Return a flag, False if it is missing; raises SiteError."""
        return flag(f'{self.where}: {key}', self.attributes.get(key, False))


def read_xml(path: Path) -> Element:
    """Return the root element, decoded as the file declares; raises SiteError or OSError."""
    with path.open('rb') as file:
        data = file.read(TEXT_BYTES_MAX + 1)
    need(len(data) <= TEXT_BYTES_MAX, f'{path} is larger than {TEXT_BYTES_MAX // 10 ** 6} MB: '
         'check that it is the right file')
    parser = expat.ParserCreate()
    stack, count = [Element('', '', {}, [])], 0

    def start(tag: str, attributes: Dict[str, str]) -> None:
        nonlocal count
        count += 1
        if count > ELEMENTS_MAX or len(stack) > DEPTH_MAX:
            raise SiteError(f'{path} has more than {ELEMENTS_MAX:,} elements or {DEPTH_MAX} '
                            'levels of them: export a smaller part')
        element = Element(tag.rpartition(':')[2], f'{path}:{parser.CurrentLineNumber}',
                          attributes, [])
        stack[-1].children.append(element)
        stack.append(element)

    def reject_dtd(*_: object) -> None:
        raise SiteError(f'{path}:{parser.CurrentLineNumber}: a DOCTYPE is not allowed, because it '
                        'can define entities: remove it')
    parser.StartElementHandler = start
    parser.EndElementHandler = lambda _: stack.pop()
    parser.StartDoctypeDeclHandler = reject_dtd
    try:
        parser.Parse(data.lstrip(), True)
    except SiteError:
        raise
    except (expat.ExpatError, LookupError, ValueError) as error:
        raise SiteError(f'{path}: invalid XML: {error}. Check that place, and that the file is '
                        'saved in the encoding that its first line names') from error
    return stack[0].children[0]
