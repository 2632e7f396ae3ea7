# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Serves what a process contributes to the export of an incident."""

import json
import platform
import time
from typing import Callable, Container

from rclpy.node import Node
from rclpy.utilities import get_rmw_implementation_identifier
from robot_swarm_orch.about import release
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.incident_wire import read_file_request, write_file_chunk
from robot_swarm_orch.nodes.process.crash_reports import ros_log
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.operations.incidents.transfer import Uploads
from robot_swarm_orch.operations.telemetry.crashes import scrubbed, tail_of
from robot_swarm_orch.util.dependencies import DEPENDENCIES
from robot_swarm_orch.util.installed_versions import installed

PERIOD_S = 0.5
"""How often a process without recordings looks for requests [s]."""


def process_file(host: Host, **more: object) -> bytes:
    """Return the `transfer.PROCESS_FILE` of a process. It reads files: call it in a thread."""
    packages = {one.project: found.version for one in DEPENDENCIES
                if (found := installed(one.project, one.module))}
    return json.dumps({
        'versions': {'release': release(), 'python': platform.python_version(),
                     'system': f'{platform.system()} {platform.release()} {platform.machine()}',
                     'middleware': get_rmw_implementation_identifier(), 'packages': packages},
        'parameters': scrubbed({name: one.value
                                for name, one in host.get_parameters_by_prefix('').items()
                                if not name.startswith('qos_overrides.')}),
        'log': ''.join(scrubbed(['\n'.join(tail_of(ros_log())) + '\n',
                                 *host.event_log.recent.copy()])),
        'crashes': [] if host.aftermath is None else host.aftermath.latest(),
        **more}, default=list).encode()


class IncidentFileServer:
    """Answers for some robots, or for a coordinator; `read` is as in `Uploads`."""

    def __init__(self, host: Host, node: Node, source_ids: Container[str],
                 read: Callable[[str, str], bytes]):
        """Open the endpoints on a node."""
        self._wire, self._source_ids, self._uploads = host.wire, source_ids, Uploads(read)
        self._requests = host.endpoints.inbox(node, topics.INCIDENT_FILE_REQUEST)
        self._chunks = host.endpoints.outlet(node, topics.INCIDENT_FILE_CHUNK)

    def step(self) -> None:
        """Send at most one chunk; this never waits for a disk."""
        wire = self._wire
        requests = wire.hear_all(lambda msg: read_file_request(wire, msg), [
            msg for msg in self._requests.all() if msg.source_id in self._source_ids])
        if chunk := self._uploads.step(requests, time.monotonic()):
            self._chunks.send(write_file_chunk(wire, chunk))
