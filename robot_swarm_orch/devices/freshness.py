# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Decides whether the last message of an MQTT device still counts as its state.

A broker keeps a retained message long after its sender has died, so the message alone proves
nothing. The device must have published within its maximum age, or have a last will.
"""

from math import inf
from typing import Mapping, NamedTuple, Optional, Union

from robot_swarm_orch.util.documents import Json

MAX_AGE_S = 5.0
"""Default maximum age of a device's state [s]."""

UNLIMITED = 'unlimited'
"""The value of `max_age_s` that switches the check off."""

_ADVICE = ('publish its state periodically (heartbeat), name its last will in `availability`, or '
           'set `max_age_s: unlimited`; see docs/how_to/devices.md')


class Message(NamedTuple):
    """An MQTT message. is_retained: the broker replayed it from its store, so it has no age."""

    topic: str
    payload: str
    received_s: float
    is_retained: bool = False


def max_age_s(device: Mapping[str, Json], default: Union[float, str] = MAX_AGE_S) -> float:
    """Return the maximum age of a device's state [s]; a last will replaces the default."""
    value = device.get('max_age_s', UNLIMITED if 'availability' in device else default)
    return inf if value == UNLIMITED else float(value)


class TrackedState:
    """The state of one device, during one connection to the broker."""

    def __init__(self, topic: str, limit_s: float, availability: Optional[Mapping[str, Json]]):
        """Track a state topic. availability: topic and `online` payload of its last will."""
        self.last: Optional[Message] = None
        self._topic, self._limit_s = topic, limit_s
        self._will_topic = str(availability['topic']) if availability else None
        self._online = str(availability.get('online', 'online')) if availability else ''
        self._is_online: Optional[bool] = None if availability else True
        self._alive_s = -inf
        self._is_void = False  # `last` is from before the device went offline

    def receive(self, message: Message) -> None:
        """Take in a message on any topic."""
        if message.topic == self._will_topic:
            self._is_online = message.payload == self._online
            if not self._is_online:
                self._is_void = True
                return
        elif message.topic == self._topic:
            self.last = message
            self._is_void = message.is_retained and self._is_online is False
        else:
            return
        if not message.is_retained:
            self._alive_s = message.received_s

    def fault(self, now_s: float) -> str:
        """Return why `last` does not count, '' if it does."""
        if self._is_online is None:
            return f'no availability message on {self._will_topic}'
        if not self._is_online:
            return f'it is offline, according to {self._will_topic}'
        if self.last is None:
            return f'no message received on {self._topic}'
        if self._is_void:
            return f'no message on {self._topic} since it came back online'
        if self._limit_s == inf or now_s - self._alive_s <= self._limit_s:
            return ''
        if self._alive_s == -inf:
            return f'only a retained message on {self._topic}: {_ADVICE}'
        return f'no message on {self._topic} for {self._limit_s:g} s: {_ADVICE}'
