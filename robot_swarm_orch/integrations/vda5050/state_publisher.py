# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Decides when a vehicle publishes on each of its topics, and numbers the messages."""

from datetime import datetime
import json
from math import inf
from typing import Callable, Dict, List, Optional

from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage, write
from robot_swarm_orch.util.documents import Document


class StatePublisher:
    """The outgoing messages of one vehicle."""

    interval_min_s, interval_max_s = 0.1, 30.0  # between two states

    def __init__(self, address: Address, visualization_s: float = inf):
        """Start offline; visualization_s: the period of that topic."""
        self.is_online = False
        self.is_state_requested = self.is_factsheet_requested = False
        self._address, self._visualization_s = address, visualization_s
        self._header_ids: Dict[str, int] = {}
        self._last_events: Optional[str] = None  # the last state, without what changes steadily
        self._state_s = self._visualized_s = -inf

    def restart(self) -> None:
        """Go offline, and number the messages anew."""
        self._header_ids.clear()
        self._last_events, self.is_online = None, False

    def due(self, state: Document, factsheet: Callable[[], Document], has_pose: bool,
            now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return the messages to publish now."""
        words, messages = self._address.dialect, []
        if not self.is_online:
            self.is_online = True
            messages.append(self.connection('ONLINE', utc))
        if self.is_factsheet_requested:
            self.is_factsheet_requested = False
            messages.append(self._message('factsheet', factsheet(), utc))
        position = state[words['position']]
        events = json.dumps({**state, words['position']: (position[words['localized']],
                                                          position['mapId']),
                             'velocity': 0, words['power']: state[words['power']]['charging']})
        if self._is_state_due(events != self._last_events, now_s - self._state_s):
            self._last_events, self._state_s, self.is_state_requested = events, now_s, False
            messages.append(self._message('state', state, utc))
        if has_pose and now_s - self._visualized_s >= self._visualization_s:
            self._visualized_s = now_s
            messages.append(self._message('visualization', {
                words['position']: position, 'velocity': state['velocity'],
                'referenceStateHeaderId': self._header_ids.get('state', 0)}, utc))
        return messages

    def connection(self, connection_state: str, utc: datetime) -> MqttMessage:
        """Return a message of the topic `connection`."""
        return self._message('connection', {'connectionState': connection_state}, utc)

    def _is_state_due(self, is_new: bool, since_s: float) -> bool:
        return (is_new and since_s >= self.interval_min_s or self.is_state_requested
                or since_s >= self.interval_max_s)

    def _message(self, topic: str, body: Document, utc: datetime) -> MqttMessage:
        header_id = self._header_ids[topic] = self._header_ids.get(topic, -1) + 1
        return write(self._address, topic, header_id, body, utc, int(topic == 'connection'),
                     topic in ('connection', 'factsheet'))
