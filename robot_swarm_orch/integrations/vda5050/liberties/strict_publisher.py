# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Publishes the messages of a vehicle with some liberties."""

from datetime import datetime
import json
from math import inf

from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.integrations.vda5050.liberties.reports import shape_position, shape_state
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.state_publisher import StatePublisher
from robot_swarm_orch.util.documents import Document

_BEFORE_OVERFLOW = 2 ** 32 - 20
_HEADER = ('headerId', 'timestamp', 'version', 'manufacturer', 'serialNumber')


class StrictPublisher(StatePublisher):
    """The outgoing messages of one `StrictVehicle`."""

    def __init__(self, address: Address, liberties: Liberties):
        """Start offline."""
        super().__init__(address, liberties.visualization_s or inf)
        self._liberties = liberties

    def _is_state_due(self, is_new: bool, since_s: float) -> bool:
        return since_s >= self._liberties.state_interval_s - 1e-6 and (
            is_new or self.is_state_requested or since_s >= self._liberties.state_period_s)

    def _message(self, topic: str, body: Document, utc: datetime) -> MqttMessage:
        liberties = self._liberties
        if liberties.wraps_header_id:
            self._header_ids.setdefault(topic, _BEFORE_OVERFLOW)
        if topic == 'state':
            body = shape_state(body, liberties)
        elif topic == 'visualization':
            body = shape_position(body, liberties)
            body['referenceStateHeaderId'] %= 2 ** 32
        message = super()._message(topic, body, utc)
        if topic == 'factsheet' and liberties.factsheet == 'unretained':
            return message._replace(retain=False)
        if topic == 'visualization' and 'visualizationHeader' in liberties.omits and (
                liberties.version != '3.0'):
            bare = {key: value for key, value in json.loads(message.payload).items()
                    if key not in _HEADER}
            return message._replace(payload=json.dumps(bare).encode())
        return message
