# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Produces periodic frames of all robots while there are viewers, and for a while after."""

import asyncio
from contextlib import suppress
from math import inf
from typing import Callable

from robot_swarm_orch.gateway.events import Hub
from robot_swarm_orch.gateway.frames import Frames
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.supervision import Supervised
from robot_swarm_orch.gateway.view_history import ViewHistory
from robot_swarm_orch.gateway.wait_heatmap import Heatmap
from robot_swarm_orch.network.client.port import FleetPort
from robot_swarm_orch.network.client.simulation import age_scale, is_paused

_FIRST_FRAME_S = 2.0


class FrameProducer:
    """Films a fleet; a context manager in the gateway's own loop."""

    def __init__(self, port: FleetPort, hub: Hub, config: GatewayConfig,
                 count: Callable[[str], None] = lambda name: None):
        """Begin with nothing seen."""
        self.frames = Frames(config.history_s)
        self.heat = Heatmap(port.clock_s, lambda: age_scale(port.simulation()))
        self.views = ViewHistory(port.time_s, config.history_s)
        self._port, self._hub = port, hub
        self._period_s = config.telemetry_period_s
        self._linger_s = config.history_s if config.desk else 0.0
        self._always = config.record_always and self._linger_s > 0.0
        self._watched_s = -inf
        self._wanted, self._rolling = asyncio.Event(), asyncio.Event()
        self.task = Supervised('the frame recorder', self._turn, count)
        port.listen(self.frames)
        port.listen(self.heat)
        port.listen(self.views)

    @property
    def is_rolling(self) -> bool:
        """Return whether frames are being made, so that the robots' reports are received."""
        return self._rolling.is_set()

    def __enter__(self) -> 'FrameProducer':
        """Be ready to film."""
        self.task.start()
        return self

    def __exit__(self, *_: object) -> None:
        """End."""
        self.task.cancel()

    def watch(self) -> None:
        """Note a viewer: start to film, or go on for longer."""
        self._watched_s = asyncio.get_running_loop().time()
        self._wanted.set()

    async def catch_up(self) -> None:
        """Note a viewer, and wait for a current frame if the gateway was idle."""
        self.watch()
        if self.task.is_running:
            with suppress(asyncio.TimeoutError):
                await asyncio.wait_for(self._rolling.wait(), _FIRST_FRAME_S)

    async def _turn(self) -> None:
        """Sleep until there is a viewer, film, and sleep again."""
        while True:
            if not self._always:
                with self.heat.suspended():
                    await self._wanted.wait()
            self._port.want_reports(True)
            try:
                await self._port.reports()  # else the first frame shows all robots as timed out
                await self._film()
            finally:
                self._port.want_reports(False)
            self._wanted.clear()
            self._rolling.clear()
            self.frames.forget()

    async def _film(self) -> None:
        """Make frames in time with a clock, so that late ones do not shift the next."""
        loop = asyncio.get_running_loop()
        due_s = loop.time()
        while True:
            simulation = self._port.simulation()
            self.frames.make(self._port.time_s(), age_scale(simulation), is_paused(simulation))
            self._hub.hear_frame()
            self._rolling.set()
            due_s = max(due_s + self._period_s, loop.time())
            await asyncio.sleep(due_s - loop.time())
            if self._always or self._hub.wants_frames:
                self._watched_s = loop.time()
            elif loop.time() > self._watched_s + self._linger_s:
                return
