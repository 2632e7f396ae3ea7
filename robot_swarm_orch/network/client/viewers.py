# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated web UI viewers, which receive its streams but render nothing."""

from contextlib import suppress
import multiprocessing
import signal
import threading
from typing import Iterator


class Viewers:
    """So many viewers, in a process of their own that ends with the gateway at the latest."""

    def __init__(self, url: str, count: int):
        """Begin to look at the gateway at `url`."""
        self._process = multiprocessing.get_context('spawn').Process(
            target=_look_on, args=(url, count), daemon=True)
        self._process.start()

    def leave(self) -> None:
        """End them."""
        self._process.terminate()
        self._process.join()


def message_sizes(url: str) -> Iterator[int]:
    """Yield the size of each message [bytes] that a page of the gateway at `url` hears."""
    from websockets.exceptions import WebSocketException
    from websockets.sync.client import connect
    from websockets.typing import Subprotocol
    address = url.replace('http', 'ws', 1) + '/ws?topics=orders,fleet,frames'
    with suppress(OSError, WebSocketException), connect(
            address, subprotocols=[Subprotocol('swarm.v1')], max_size=None) as socket:
        for message in socket:
            yield len(message)


def _look_on(url: str, count: int) -> None:
    """Be the process."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # Ctrl-C is for the demo, which ends this
    viewers = [threading.Thread(target=lambda: sum(message_sizes(url))) for _ in range(count)]
    for viewer in viewers:
        viewer.start()
    for viewer in viewers:
        viewer.join()
