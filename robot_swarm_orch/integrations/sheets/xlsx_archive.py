# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The ZIP archive of an XLSX file, read within limits.

A few kB can unpack to gigabytes of XML, and a tree of elements takes thirty times the size of its
text. So large parts are streamed, and elements are dropped as soon as they have been handed out.
"""

from io import BytesIO
import re
from typing import Any, Iterator, Optional, Tuple
from xml.etree.ElementTree import Element, XMLPullParser
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile

from defusedxml.ElementTree import iterparse

UNPACKED_MAX_BYTES = 64_000_000
"""What the parts of a file that are read may come to."""
PARTS_MAX = 10_000
ELEMENT_MAX_BYTES = 2_000_000
"""Size limit of a row, a string, or a part that is read whole."""

_CHUNK_BYTES = 65_536
# Formatting a million rows leaves millions of empty cells. Those that end a row are not parsed.
_EMPTY_CELLS = re.compile(rb'<c [^<>]*/>(?:<c [^<>]*/>)*(</row>)?')
# "Strict Open XML" differs from the usual form in its namespaces, which openpyxl does not know.
_STRICT = {
    b'http://purl.oclc.org/ooxml/spreadsheetml/main':
        b'http://schemas.openxmlformats.org/spreadsheetml/2006/main',
    b'http://purl.oclc.org/ooxml/officeDocument/relationships':
        b'http://schemas.openxmlformats.org/officeDocument/2006/relationships'}


class TooLarge(Exception):
    """A file exceeds a limit; the message continues a sentence that begins with its name."""


class Archive(ZipFile):
    """An archive whose parts count towards one limit each time that they are read."""

    def __init__(self, data: bytes):
        """Open the bytes of a file; raises TooLarge or BadZipFile."""
        if data.count(b'PK\x01\x02') > PARTS_MAX:  # what each entry of the directory begins with
            self.fp = None
            raise TooLarge(f'has more than {PARTS_MAX:,} parts')
        super().__init__(BytesIO(data))
        self._bytes_left = UNPACKED_MAX_BYTES

    def read(self, name: Any, pwd: Optional[bytes] = None) -> bytes:
        """Return a small XML part whole; openpyxl reads the structure of a workbook with this."""
        if self.getinfo(name).file_size > ELEMENT_MAX_BYTES:
            raise TooLarge(f'has more than {ELEMENT_MAX_BYTES // 10 ** 6} MB in its part {name}')
        return b''.join(self._chunks(name))

    def elements(self, name: str, level: int) -> Iterator[Tuple[str, Element]]:
        """Yield (local name of the parent, element) for one level of a part; the root's is 0."""
        parser: Any = XMLPullParser(('start',))
        root, pending_bytes = None, 0
        for chunk in self._chunks(name):
            parser.feed(_EMPTY_CELLS.sub(lambda cells: cells[1] or cells[0], chunk))
            started = list(parser.read_events())
            if root is None and started:
                root = started[0][1]
            pending_bytes += len(chunk)
            for found in () if root is None else _take_complete(root, level, True):
                pending_bytes = 0
                yield found
            if pending_bytes > ELEMENT_MAX_BYTES:
                raise TooLarge(f'has a row or text of more than {ELEMENT_MAX_BYTES // 10 ** 6} MB')
        parser.close()
        if root is not None:
            yield from _take_complete(root, level, False)

    def _chunks(self, name: str) -> Iterator[bytes]:
        """Yield an XML part in pieces; raises ValueError if it has a DTD, and so entities."""
        entry = self.getinfo(name)
        self._bytes_left -= entry.file_size
        if self._bytes_left < 0:
            raise TooLarge(f'unpacks to more than {UNPACKED_MAX_BYTES // 10 ** 6} MB')
        if entry.compress_type not in (ZIP_STORED, ZIP_DEFLATED):  # others unpack without a limit
            raise ValueError(f'{name} is compressed in a way that XLSX does not allow')
        with self.open(entry) as part:
            chunk = part.read(_CHUNK_BYTES)
            next(iterparse(BytesIO(chunk), ('start',), forbid_dtd=True))  # up to the root
            for strict, usual in _STRICT.items():
                chunk = chunk.replace(strict, usual)
            while chunk:
                yield chunk
                chunk = part.read(_CHUNK_BYTES)


def _take_complete(parent: Element, level: int, is_open: bool) -> Iterator[Tuple[str, Element]]:
    """Remove and yield the complete elements of a level; an open parent's last child may grow."""
    children = list(parent)
    complete = max(0, len(children) - is_open)
    del parent[:complete]
    if level == 1:
        name = parent.tag.rpartition('}')[2]
        yield from ((name, child) for child in children[:complete])
    else:
        for number, child in enumerate(children):
            yield from _take_complete(child, level - 1, number >= complete)
