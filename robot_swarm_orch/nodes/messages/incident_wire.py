# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts the requests and chunks of incident downloads between messages and values."""

from array import array

from robot_swarm_orch.msg import IncidentFileChunk, IncidentFileRequest
from robot_swarm_orch.nodes.messages.layout import AS_IS, ID, layout, Rule, TEXT
from robot_swarm_orch.nodes.messages.wire_checks import short_text, told
from robot_swarm_orch.operations.incidents.transfer import FileChunk, FileRequest

write_file_request, read_file_request = layout(
    FileRequest, IncidentFileRequest, source_id=ID, transfer_id=AS_IS, name=TEXT)
write_file_chunk, read_file_chunk = layout(
    FileChunk, IncidentFileChunk, source_id=ID, transfer_id=AS_IS,
    data=Rule(lambda wire, msg, name, data: bytes(data), lambda data: array('B', data)),
    error=Rule(lambda wire, msg, name, text: short_text(msg, name, text) or None,
               lambda text: told(text or '')))
