# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A recorded fleet behind a real gateway, for measuring and testing the web UI and streams.

A minute of a fleet in virtual time is recorded once: what robots report and what the leader tells.
`RecordedRadio` says it again and again, for more robots than were recorded several times over, so
that a thousand cost the gateway what a thousand cost, and the machine no simulation.
"""

import asyncio
from dataclasses import dataclass, replace
import time
from typing import Any, Dict, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.gateway.app import Gateway
from robot_swarm_orch.gateway.server import WebServer
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.network.client.desk import Desk, Patience
from robot_swarm_orch.operations.insight.picture import Picture
from robot_swarm_orch.operations.insight.why import explain, explain_fleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.scenarios.measuring import measured_run
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import FleetView, Lease, Order, OrderStatus, Report

REPORT_S = 0.2
SETTLE_S = 40.0  # by then robots are under way [s, virtual]


@dataclass
class Moment:
    """What is said at once: reports of robots, states of orders, and perhaps the fleet's view."""

    reports: Tuple[Report, ...]
    statuses: Tuple[OrderStatus, ...]
    view: Optional[FleetView]


def record(site: Site, robots: int, duration_s: float, seed: int = 1) -> List[Moment]:
    """Return what a fleet at work says, a moment every `REPORT_S`."""
    run = measured_run(site, robots, seed, FleetOptions(
        robot=RobotConfig(scan_required=False), scans=False))
    cluster = run.fleet
    heard: Dict[str, Any] = {'statuses': [], 'view': None}

    def overhear(name: str, outputs: Any) -> None:
        heard['statuses'] += outputs.statuses
        heard['view'] = outputs.view or heard['view']
    cluster.listeners.append(overhear)
    run.advance(SETTLE_S)
    moments: List[Moment] = []
    while len(moments) * REPORT_S < duration_s:
        run.advance(REPORT_S)
        moments.append(Moment(
            tuple(robot.report for robot in cluster.robots.values() if robot.report is not None),
            tuple(heard['statuses']), heard['view']))
        heard['statuses'] = []
    return moments


class RecordedRadio:
    """A `desk.Radio` that plays moments; nobody hears what is asked of it."""

    def __init__(self, moments: List[Moment], site: Site, robots: int):
        """Play for `robots`, copies of those recorded, each copy at another moment."""
        self._moments, self._site, self._robots = moments, site, robots
        self._at = 0
        self.desk: Optional[Desk] = None

    async def run(self, desk: Desk) -> None:
        """Speak in time with the clock."""
        loop = asyncio.get_running_loop()
        due_s = loop.time()
        while True:
            self.say(desk)
            due_s = max(due_s + REPORT_S, loop.time())
            await asyncio.sleep(due_s - loop.time())

    def say(self, desk: Desk) -> None:
        """Say the next moment."""
        count, moments = len(self._moments[0].reports), self._moments
        now = moments[self._at % len(moments)]
        reports = list(now.reports)
        for copy in range(1, -(-self._robots // count)):
            then = moments[(self._at + copy * len(moments) * 7 // 11) % len(moments)]
            reports += [replace(report, robot=f'r{copy * count + number:03}')
                        for number, report in enumerate(then.reports, 1)]
        self.reports = reports[:self._robots]
        names = tuple(report.robot for report in self.reports)
        desk.hear_reports(self.reports)
        desk.hear_statuses(now.statuses)
        if now.view is not None and self._at % 5 == 0:
            desk.hear_lease(Lease(now.view.term, now.view.leader_id, self._at, 1.0, ()))
            desk.hear_view(replace(now.view, robots=names, silent=(), modes=tuple(
                report.mode for report in self.reports), commit_index=self._at))
        self._at += 1
        self._view = now.view

    def send_control(self, control: object) -> None:
        """Do nothing: a recording has no simulator."""

    def explain(self, number: int, robot: str, order_id: str) -> None:
        """Say why a robot stands, from what it and others report."""
        known = {report.robot: report for report in self.reports}
        picture = Picture(self._site.name, 3.0, reports=known, view=self._view,
                          lease=Lease(1, 'c1', 1, 1.0, ()), site=self._site)
        answer = explain(picture, robot) if robot or order_id else explain_fleet(picture)
        if self.desk is not None:
            self.desk.hear_answer(number, answer.to_plain())

    def send_order(self, order: Order) -> None:
        """Hear nothing."""

    def send_orders(self, orders: Sequence[Order], all_or_none: bool) -> None:
        """Hear nothing."""

    def call(self, number: int, question: object) -> None:
        """Hear nothing."""

    def send_stop(self, act: object, robot: str) -> None:
        """Hear nothing."""

    def want_reports(self, wanted: bool) -> None:
        """Speak all the same."""


class RecordedFleet:
    """A gateway over a recording, on a free port of this machine; a context manager."""

    def __init__(self, moments: List[Moment], site: Site, robots: int):
        """Serve `robots`."""
        self._radio = RecordedRadio(moments, site, robots)
        self._site, self._config = site, GatewayConfig(port=0)
        self.server = WebServer(self._make, self._config)

    def _make(self, loop: asyncio.AbstractEventLoop) -> Gateway:
        radio, self._loop = self._radio, loop
        desk = radio.desk = Desk(radio, Patience(), loop.time)
        radio.say(desk)
        self._speaking = loop.create_task(radio.run(desk))
        return Gateway(desk, self._site, self._config)

    def __enter__(self) -> 'RecordedFleet':
        """Serve."""
        self.server.start()
        self.url = f'{self.server.url}/desk/'
        return self

    def __exit__(self, *_: object) -> None:
        """End."""
        self._loop.call_soon_threadsafe(self._speaking.cancel)
        self.server.stop()

    def busy_s(self) -> float:
        """Return the processor time [s] that the gateway's thread has used."""
        async def read() -> float:
            return time.thread_time()
        return asyncio.run_coroutine_threadsafe(read(), self._loop).result(30.0)
