# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Downloads files from robots and coordinators for the export of an incident."""

import asyncio
from concurrent.futures import Future, InvalidStateError
from contextlib import suppress
from math import inf
import secrets
import time
from typing import Any, Dict, Sequence

from rclpy.node import Node
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.lookout import site_statuses
from robot_swarm_orch.nodes.messages.incident_wire import read_file_chunk, write_file_request
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.operations.incidents.export import Survey
from robot_swarm_orch.operations.incidents.transfer import Download, DownloadFailed, FileChunk
from robot_swarm_orch.operations.insight.group import group_rows, read_word
from robot_swarm_orch.util.documents import Document

# Each process publishes its diagnostics once a second, after DDS has discovered the reader [s].
_SURVEY_S, _SURVEY_MAX_S = 2.5, 10.0


class IncidentFiles:
    """The `Processes` of an export, for any event loop. The ROS thread calls `turn`."""

    def __init__(self, node: Node, endpoints: Endpoints, wire: Wire):
        """Open nothing before the first export."""
        self._node, self._endpoints, self._wire = node, endpoints, wire
        self._downloads: Dict[Download, 'Future[bytes]'] = {}
        self._diagnostics: Document = {}
        self._coordinators: Document = {}
        self._survey_until_s = -inf
        self._requests: Any = None
        self._chunks: Any = None
        self._statuses: Any = None

    @property
    def is_busy(self) -> bool:
        """Return whether an export waits for `turn`."""
        return bool(self._downloads) or time.monotonic() < self._survey_until_s

    async def survey(self) -> Survey:
        """Listen to all processes for a moment."""
        self._diagnostics, self._coordinators = {}, {}
        self._survey_until_s = time.monotonic() + _SURVEY_MAX_S
        while self.is_busy and not self._coordinators:
            await asyncio.sleep(_SURVEY_S)
        self._survey_until_s, words = -inf, self._coordinators.copy()
        return Survey(self._diagnostics.copy(),
                      [row['coordinator'] for row in group_rows(words)] if words else [])

    async def download(self, source_id: str, name: str) -> bytes:
        """Return a file of a robot or a coordinator; raises DownloadFailed."""
        download = Download(source_id, name, secrets.randbits(62), time.monotonic())
        self._downloads[download] = Future()
        try:
            return await asyncio.wrap_future(self._downloads[download])
        finally:
            del self._downloads[download]

    def turn(self) -> None:
        """Receive what has arrived, and send the due requests."""
        wire, now_s = self._wire, time.monotonic()
        self._listen(now_s)
        if not self.is_busy:
            return
        if self._requests is None:
            self._chunks = self._endpoints.inbox(self._node, topics.INCIDENT_FILE_CHUNK)
            self._requests = self._endpoints.outlet(self._node, topics.INCIDENT_FILE_REQUEST)
        chunks = wire.hear_all(lambda msg: read_file_chunk(wire, msg), self._chunks.all())
        for download, file in self._downloads.copy().items():
            with suppress(InvalidStateError):  # the export has given up on it
                self._advance(download, file, chunks, now_s)

    def _advance(self, download: Download, file: 'Future[bytes]', chunks: Sequence[FileChunk],
                 now_s: float) -> None:
        try:
            if (data := download.receive(chunks, now_s)) is not None:
                file.set_result(data)
            elif not file.done() and (request := download.request(now_s)):
                self._requests.send(write_file_request(self._wire, request))
        except DownloadFailed as error:
            file.set_exception(error)

    def _listen(self, now_s: float) -> None:
        if now_s >= self._survey_until_s:
            if self._statuses is not None:
                self._endpoints.drop(self._statuses)
                self._statuses = None
            return
        if self._statuses is None:
            self._statuses = self._endpoints.tap(self._node, topics.DIAGNOSTICS)
        for msg in self._statuses.all():
            for status, values in site_statuses(msg, self._wire.site_id):
                self._diagnostics[status.name] = {'message': status.message, **values}
                if word := read_word(values.get('group', '')):
                    self._coordinators[word['node_id']] = word
