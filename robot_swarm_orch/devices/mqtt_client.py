# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An MQTT client that never blocks the control loop.

The library's thread reads, writes and connects again, after pauses that grow. What it hears waits
here with the time at which it came. What is said while the broker is away is lost on purpose: a
vehicle is told again what it has not shown to know, and old words would only confuse it.
"""

from collections import deque
from contextlib import suppress
from ssl import SSLError
import sys
import threading
import time
from typing import Any, Callable, Deque, Dict, Iterable, List, NamedTuple, Optional, Tuple

from paho.mqtt import client as mqtt
from paho.mqtt.enums import CallbackAPIVersion, MQTTErrorCode
from paho.mqtt.properties import Properties
from paho.mqtt.reasoncodes import ReasonCode
from robot_swarm_orch.devices.mqtt import BrokerConfig, LARGEST_BYTES, MqttMessage
from robot_swarm_orch.util.error_messages import explained
from robot_swarm_orch.util.text_files import read_text

# First and longest pause before the next attempt to connect [s].
PAUSE_S, PAUSE_MAX_S = 1, 16
# A connection on which nothing came for one and a half times this long is dead [s].
_KEEPALIVE_S = 10
# More messages or bytes than this do not wait; the oldest go first.
_WAITING_MAX, _WAITING_MAX_BYTES = 20_000, 32_000_000
_VERSIONS = {'3.1.1': mqtt.MQTTv311, '5': mqtt.MQTTv5}


class Received(NamedTuple):
    """A message as it came."""

    came_s: float  # steady clock
    topic: str
    payload: bytes


class Unanswered(str):
    """Why there is no connection, if the broker is silent rather than rejecting the client."""


class _SupervisedClient(mqtt.Client):
    """A client whose network thread reports an exception and reconnects, instead of ending."""

    def __init__(self, on_crash: Callable[[Exception], None], *args: Any, **more: Any):
        """Take the arguments of the library's client after the function to report to."""
        super().__init__(*args, **more)
        self.stopping = threading.Event()
        self._on_crash = on_crash

    def loop_forever(self, timeout: float = 1.0,
                     retry_first_connection: bool = False) -> MQTTErrorCode:
        """Run the network loop until the client is disconnected."""
        while True:
            try:
                return super().loop_forever(timeout, retry_first_connection)
            except Exception as error:
                self._on_crash(error)
            if self.stopping.wait(PAUSE_S):
                return mqtt.MQTT_ERR_NO_CONN
            with suppress(Exception):  # the loop tries again, and that failure is reported
                self.reconnect()


class MqttClient:
    """Carries messages between vehicles and a control loop."""

    def __init__(self, config: BrokerConfig, topics: Iterable[Tuple[str, ...]],
                 keepalive_s: int = _KEEPALIVE_S, last_will: Optional[MqttMessage] = None,
                 live_only: Iterable[str] = ()):
        """
        Prepare to listen to topics, one subscription for each tuple; ConfigError.

        last_will: what the broker says for this client when it loses it. live_only: topics on
        which a retained message is ignored, since its age is not known.
        """
        self.name = f'{config.broker}:{config.port}'
        self.is_there = False
        self.connects = self.lost = 0  # connections made; words that no broker took
        self._topics = tuple(topics)
        self._heard: Deque[Received] = deque()
        self._heard_bytes, self._lock = 0, threading.Lock()
        self._live_only = frozenset(live_only)
        self._subscribing: Dict[Optional[int], Tuple[str, ...]] = {}  # by message id
        self._denied: List[str] = []  # topics whose subscription the broker has rejected
        self._why: str = Unanswered('no answer yet')
        self._away_s = time.monotonic()
        is_new = config.mqtt_version == '5'
        client = self._client = _SupervisedClient(
            self._crashed, CallbackAPIVersion.VERSION2, config.client_id,
            protocol=_VERSIONS[config.mqtt_version], clean_session=None if is_new else True)
        client.reconnect_delay_set(PAUSE_S, PAUSE_MAX_S)
        client.on_connect, client.on_disconnect = self._connected, self._disconnected
        client.on_connect_fail, client.on_message = self._failed, self._take
        client.on_subscribe = self._subscribed
        if config.user:
            client.username_pw_set(config.user, read_text(
                config.password_file, 'password file').strip() if config.password_file else None)
        if config.tls:
            self._secure(config)
        if last_will is not None:
            client.will_set(last_will.topic, last_will.payload, last_will.qos, last_will.retain)
        client.connect_async(config.broker, config.port, keepalive_s)

    def _secure(self, config: BrokerConfig) -> None:
        """Use TLS, as the settings say."""
        with explained('a certificate or key for the broker cannot be used',
                       OSError, SSLError, ValueError,
                       advice='see tls_ca_file, tls_cert_file and tls_key_file'):
            self._client.tls_set(config.tls_ca_file or None, config.tls_cert_file or None,
                                 config.tls_key_file or None)

    def start(self) -> None:
        """Connect, and stay connected."""
        self._client.loop_start()

    def stop(self) -> None:
        """Send what waits, and leave."""
        self._client.stopping.set()
        self._client.disconnect()
        with suppress(AttributeError):  # paho raises it if its thread ends just then
            self._client.loop_stop()
        self.is_there = False

    # -- by the library's thread ----------------------------------------------------------------

    def _connected(self, client: mqtt.Client, _: object, flags: mqtt.ConnectFlags,
                   reason: ReasonCode, properties: Optional[Properties]) -> None:
        if reason.is_failure:
            self._why = f'it rejects this client: {reason}; check the user and the password'
            return
        self._denied = []
        self._subscribing = {client.subscribe([(topic, 1) for topic in topics])[1]: topics
                             for topics in self._topics}
        self.connects += 1
        self.is_there = True

    def _subscribed(self, client: mqtt.Client, _: object, message_id: int,
                    reasons: List[ReasonCode], properties: Optional[Properties]) -> None:
        topics = self._subscribing.pop(message_id, ())
        self._denied += [topic for topic, reason in zip(topics, reasons) if reason.is_failure]

    def _crashed(self, error: Exception) -> None:
        if self.is_there:
            self._away_s = time.monotonic()
        self.is_there = False
        self._why = f'the MQTT client failed ({type(error).__name__}: {error})'[:200]

    def _disconnected(self, client: mqtt.Client, _: object, flags: mqtt.DisconnectFlags,
                      reason: ReasonCode, properties: Optional[Properties]) -> None:
        if self.is_there:
            self._why = Unanswered(f'the connection was lost ({reason})')
            self._away_s = time.monotonic()
        self.is_there = False

    def _failed(self, client: mqtt.Client, _: object) -> None:
        error = sys.exc_info()[1]  # the library calls this while it handles the error
        self._why = (f'TLS failed ({error}); check the certificates' if isinstance(error, SSLError)
                     else Unanswered('no response at that address'))

    def _take(self, client: mqtt.Client, _: object, message: mqtt.MQTTMessage) -> None:
        if message.retain and message.topic in self._live_only:
            return
        payload = bytes(message.payload[:LARGEST_BYTES + 1])  # enough to be rejected as too long
        with self._lock:
            self._heard.append(Received(time.monotonic(), message.topic, payload))
            self._heard_bytes += len(payload)
            while len(self._heard) > _WAITING_MAX or self._heard_bytes > _WAITING_MAX_BYTES:
                self._heard_bytes -= len(self._heard.popleft().payload)

    # -- by the control loop --------------------------------------------------------------------

    def heard(self) -> List[Received]:
        """Return all that has come since, oldest first."""
        with self._lock:
            heard, self._heard, self._heard_bytes = self._heard, deque(), 0
        return list(heard)

    def send(self, letter: MqttMessage) -> None:
        """Say something now, or never."""
        if self.is_there:
            self._client.publish(letter.topic, letter.payload, letter.qos, letter.retain)
        else:
            self.lost += 1

    def trouble(self, now_s: float) -> str:
        """Return what is wrong with the broker, '' if nothing [steady s]."""
        denied = self._denied
        if self.is_there and denied:
            return (f'the MQTT broker at {self.name} rejects {len(denied)} subscriptions, such as '
                    f'{denied[0]}: correct its access rules, and restart this process')
        if self.is_there:
            return ''
        return f'no MQTT broker at {self.name} for {now_s - self._away_s:.0f} s: {self._why}'
