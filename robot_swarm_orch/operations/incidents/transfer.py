# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Downloads a file from a robot or a coordinator, one chunk at a time.

The next chunk is requested only when the last one has arrived. So a slow link slows the download
down, and never has more than one chunk of it queued.
"""

from concurrent.futures import Future
from dataclasses import dataclass
from functools import partial
from math import inf
from typing import Callable, Dict, Iterable, Optional, Tuple
from zlib import crc32

from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.util.daemon_call import call_in_daemon

PROCESS_FILE = 'process.json'
"""Versions, parameters and logs of a process, and the list of a robot's recordings."""

CHUNK_BYTES, FILE_BYTES_MAX = 8 << 10, 128 << 20
REPEAT_S, SILENT_S = 1.0, 10.0
TRANSFERS_MAX = 4


class DownloadFailed(SwarmError):
    """A file could not be downloaded."""


@dataclass(frozen=True)
class FileRequest:
    """See `msg/IncidentFileRequest.msg`."""

    source_id: str
    transfer_id: int
    name: str
    offset: int


@dataclass(frozen=True)
class FileChunk:
    """See `msg/IncidentFileChunk.msg`."""

    source_id: str
    transfer_id: int
    offset: int
    size: int = 0
    checksum: int = 0
    data: bytes = b''
    error: Optional[str] = None


class Download:
    """The receiving end. Times are of a steady clock [s]."""

    def __init__(self, source_id: str, name: str, transfer_id: int, now_s: float):
        """Start with nothing."""
        self._key, self._name = (source_id, transfer_id), name
        self._data = bytearray()
        self._requested_s, self._received_s = -inf, now_s

    def request(self, now_s: float) -> Optional[FileRequest]:
        """Return the request to send now, if any; raises DownloadFailed."""
        if now_s - self._received_s > SILENT_S:
            raise DownloadFailed(f'no answer within {SILENT_S:g} s: it is offline, it or its '
                                 "relay runs an earlier release, or this key is no operator's")
        if now_s - self._requested_s < REPEAT_S:
            return None
        self._requested_s = now_s
        return FileRequest(*self._key, self._name, len(self._data))

    def receive(self, chunks: Iterable[FileChunk], now_s: float) -> Optional[bytes]:
        """Take in the chunks of any downloads; return the file once it is complete."""
        for chunk in chunks:
            if (chunk.source_id, chunk.transfer_id, chunk.offset) != (*self._key, len(self._data)):
                continue
            if chunk.error or chunk.size > FILE_BYTES_MAX:
                raise DownloadFailed(chunk.error or 'it is too large: copy it from the robot')
            self._data += chunk.data
            self._requested_s, self._received_s = -inf, now_s
            if len(self._data) >= chunk.size:
                if crc32(self._data) != chunk.checksum:
                    raise DownloadFailed('it changed during the download: export again')
                return bytes(self._data)
        return None


@dataclass
class _Upload:
    file: 'Future[Tuple[bytes, int]]'
    requested_s: float = -inf
    request: Optional[FileRequest] = None  # not answered yet
    is_complete: bool = False


class Uploads:
    """The sending end. It never waits: `read(source_id, name)` runs in a thread."""

    def __init__(self, read: Callable[[str, str], bytes]):
        """Start idle."""
        self._read = read
        self._uploads: Dict[int, _Upload] = {}

    def step(self, requests: Iterable[FileRequest], now_s: float) -> Optional[FileChunk]:
        """Take in new requests; return at most one chunk, for the one that has waited longest."""
        uploads = self._uploads
        for request in requests:
            key = request.transfer_id
            if key not in uploads and self._make_room():
                uploads[key] = _Upload(call_in_daemon(partial(self._load, request)))
            if key in uploads:
                uploads[key].request, uploads[key].requested_s = request, now_s
        for key, upload in list(uploads.items()):
            if upload.file.done() and upload.request is not None:
                return self._answer(uploads.pop(key), upload.request)
            if upload.file.done() and now_s - upload.requested_s > SILENT_S:
                del uploads[key]
        return None

    def _make_room(self) -> bool:
        uploads = self._uploads
        complete = [key for key, upload in uploads.items() if upload.is_complete]
        if complete and len(uploads) >= TRANSFERS_MAX:
            del uploads[complete[0]]
        return len(uploads) < TRANSFERS_MAX

    def _load(self, request: FileRequest) -> Tuple[bytes, int]:
        data = self._read(request.source_id, request.name)
        return data, crc32(data)

    def _answer(self, upload: _Upload, request: FileRequest) -> FileChunk:
        head = request.source_id, request.transfer_id, request.offset
        end = request.offset + CHUNK_BYTES
        if error := upload.file.exception():
            return FileChunk(*head, error=f'it cannot be read: {error}')
        (data, checksum), upload.request = upload.file.result(), None
        upload.is_complete = end >= len(data)
        self._uploads[request.transfer_id] = upload  # also if complete: the chunk may get lost
        return FileChunk(*head, len(data), checksum, data[request.offset:end])
