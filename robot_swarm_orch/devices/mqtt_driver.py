# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Doors, lifts, dispensers and fire panels on the topics of an MQTT broker."""

from collections import deque
import time
from typing import Callable, Deque, Dict, Iterable, Iterator, Mapping, Tuple

from paho.mqtt.client import Client, MQTTMessage
from robot_swarm_orch.devices.buttons import ButtonInputs
from robot_swarm_orch.devices.device_table import (
    DeviceSignal, DeviceTable, is_topic_name, openings_in)
from robot_swarm_orch.devices.fire_panels import said_in_words
from robot_swarm_orch.devices.freshness import MAX_AGE_S, max_age_s, Message, TrackedState
from robot_swarm_orch.devices.mqtt import BrokerConfig, MqttMessage
from robot_swarm_orch.devices.mqtt_client import MqttClient, Unanswered
from robot_swarm_orch.devices.request_repeats import Repeater
from robot_swarm_orch.types import ALARM, SHUT
from robot_swarm_orch.util.documents import Json

ALARM_HOLD_S = 60.0
"""An alarm message counts for this long, even if it is retained or its panel goes offline [s]."""

_KEEPALIVE_S = 2
_FIELDS = {'host': 'broker', 'port': 'broker_port'}
_QUEUE_MAX, _PAYLOAD_MAX_BYTES = 20_000, 4096


class _DeviceBroker(MqttClient):
    """A connection that keeps the retain flag of each message, and the connection it came on."""

    def __init__(self, config: BrokerConfig, topics: Iterable[str], clock: Callable[[], float]):
        self._clock = clock
        self._messages: Deque[Tuple[int, Message]] = deque(maxlen=_QUEUE_MAX)
        super().__init__(config, [(topic,) for topic in topics], _KEEPALIVE_S)

    def _take(self, client: Client, _: object, message: MQTTMessage) -> None:
        payload = message.payload[:_PAYLOAD_MAX_BYTES].decode('utf-8', 'replace').strip()
        self._messages.append((self.connects, Message(
            message.topic, payload, self._clock(), bool(message.retain))))

    def messages(self, connection: int) -> Iterator[Message]:
        """Yield what came on a connection; older messages are dropped, and newer ones wait."""
        for _ in range(len(self._messages)):
            if self._messages[0][0] > connection:
                return
            came_on, message = self._messages.popleft()
            if came_on == connection:
                yield message

    def fault(self, topics: Iterable[str]) -> str:
        """Return why nothing can be received on some topics, '' if it can."""
        if not self.is_there:
            return ('the MQTT broker does not answer' if isinstance(self._why, Unanswered)
                    else f'no connection to the MQTT broker at {self.name}: {self._why}')
        return next((f'the MQTT broker rejects the subscription to {topic}: correct its access '
                     'rules, and restart the device node'
                     for topic in topics if topic in self._denied), '')


class MqttDriver:
    """The devices of one broker; `freshness.py` says for how long a message counts."""

    def __init__(self, table: DeviceTable, clock: Callable[[], float] = time.monotonic,
                 data_dir: str = ''):
        """Begin to connect; ConfigError for settings that can't be used. clock: steady [s]."""
        self._doors, self._clock = table.doors, clock
        self._devices: Dict[str, Mapping[str, Json]] = {**table.doors, **table.panels}
        self._max_age_s = table.server.get('max_age_s', MAX_AGE_S)
        self._topics = {name: _topics_of(device, name not in table.panels)
                        for name, device in self._devices.items()}
        self._invalid = {name: topic for name, topics in self._topics.items()
                         for topic in topics if not is_topic_name(topic)}
        self._invalid.update((name, str(door['ask']['topic'])) for name, door in
                             table.doors.items() if not is_topic_name(str(door['ask']['topic'])))
        self._buttons, self._inputs = table.buttons, ButtonInputs(table.buttons, data_dir)
        self._start_over(0)
        self._broker = _DeviceBroker(
            BrokerConfig(**{_FIELDS.get(name, name): value for name, value in
                            table.server.items() if name != 'max_age_s'}),
            sorted({topic for topics in self._topics.values() for topic in topics
                    if is_topic_name(topic)}
                   | {str(button['topic']) for button in table.buttons.values()}), clock)
        self._broker.start()

    def _start_over(self, connection: int) -> None:
        """Forget what was received and requested on earlier connections."""
        self._connection = connection
        for name in self._buttons:
            self._inputs.level(name, self._clock(), None)
        self._repeaters = {name: Repeater(door) for name, door in self._doors.items()}
        self._states = {
            name: TrackedState(self._topics[name][0], max_age_s(device, self._max_age_s),
                               device.get('availability'))
            for name, device in self._devices.items()}

    def _receive(self) -> None:
        """Take in all new messages."""
        if self._broker.connects != self._connection:
            self._start_over(self._broker.connects)
        for message in self._broker.messages(self._connection):
            for state in self._states.values():
                state.receive(message)
            for name, button in self._buttons.items():
                if message.topic == str(button['topic']):
                    self._receive_button(name, button, message)

    def _receive_button(self, name: str, button: Mapping[str, Json], message: Message) -> None:
        """Take in a button's message; a retained one is of unknown age, and is never a press."""
        if message.payload == str(button['pressed']):
            if message.is_retained or 'released' not in button:
                self._inputs.level(name, message.received_s,
                                   None if message.is_retained else False)
            self._inputs.level(name, message.received_s, True)
        elif message.payload == str(button.get('released')):
            self._inputs.level(name, message.received_s, False)

    def ask(self, door: str, opening: str) -> None:
        """Ask a door for OPEN, a level or SHUT; `request_repeats.py` says when to publish."""
        if door in self._buttons:
            self._receive()  # earlier presses keep the ticket that they were made under
            self._inputs.queues[door].receive(self._clock(), opening)
        if door not in self._doors or door in self._invalid or not self._broker.is_there:
            return
        self._receive()
        now_s = self._clock()
        if self._repeaters[door].is_due(now_s, opening,
                                        self._state(door, now_s) == DeviceSignal(SHUT)):
            told = self._doors[door]['ask']
            word = str(told[opening if opening in openings_in(told) else 'shut'])
            self._broker.send(MqttMessage(str(told['topic']), word.encode(), 1, False))

    def look(self) -> Dict[str, DeviceSignal]:
        """Return the state of each device; one whose state is too old has a fault."""
        self._receive()
        now_s = self._clock()
        return {**{name: self._state(name, now_s) for name in self._devices},
                **{name: self._inputs.signal(name, self._broker.fault([str(button['topic'])]))
                   for name, button in self._buttons.items()}}

    def _state(self, name: str, now_s: float) -> DeviceSignal:
        if name in self._invalid:
            return DeviceSignal(fault=f'{self._invalid[name]!r} in the device table is not a '
                                'valid MQTT topic name: it must not be empty or contain + or #')
        fault = self._broker.fault(self._topics[name])
        if fault:
            return DeviceSignal(fault=fault)
        device, last = self._devices[name], self._states[name].last
        fault = self._states[name].fault(now_s)
        if last is None:
            return DeviceSignal(fault=fault)
        if 'say' in device:
            return DeviceSignal(fault=fault) if fault else _door_state(device['say'], last.payload)
        said = said_in_words(device, last.payload)
        is_held = said.opening == ALARM and now_s - last.received_s <= ALARM_HOLD_S
        return DeviceSignal(fault=fault) if fault and not is_held else said

    def close(self) -> None:
        """End the connection; doors stay as they are."""
        self._broker.stop()


def _topics_of(device: Mapping[str, Json], is_door: bool) -> Tuple[str, ...]:
    """Return a device's state topic, then its availability topic if it has one."""
    parts = device['say'] if is_door else device, device.get('availability')
    return tuple(str(part['topic']) for part in parts if part)


def _door_state(payloads: Mapping[str, Json], payload: str) -> DeviceSignal:
    """Return what a payload on a door's state topic means."""
    if 'fault' in payloads and payload == str(payloads['fault']):
        return DeviceSignal(fault='it reports a fault')
    if payload == str(payloads['shut']):
        return DeviceSignal(SHUT)
    return next((DeviceSignal(name) for name in openings_in(payloads)
                 if payload == str(payloads[name])),
                DeviceSignal(moving=True))
