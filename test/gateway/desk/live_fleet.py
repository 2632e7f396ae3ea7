# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A fleet to look at: real robots and coordinators of the virtual fleet, moved on by the clock.

It runs in the gateway's own event loop, some times faster than life, so that a browser sees it as
it would see any other. `do` acts on it from the test's thread.
"""

import asyncio
import time

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.coordinator.state.order_forms import order_asked
from robot_swarm_orch.gateway.app import Gateway
from robot_swarm_orch.gateway.routes.sensor_views import SensorSources
from robot_swarm_orch.gateway.server import WebServer
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.network.client.desk import Desk
from robot_swarm_orch.network.client.simulation import is_paused
from robot_swarm_orch.sim.engine.options import COARSE_STEP_S
from robot_swarm_orch.site import load_site
from virtual_fleet import QUESTIONS, read, VirtualFleet

# The hall of `virtual_fleet`, all of which is an area.
HALL = load_site({'warehouse': {'columns': 8, 'blocks': 1, 'block_cells': 6}, 'areas': {
    'packing': {'robots_max': 12, 'polygon': [[-2, -2], [30, -2], [30, 38], [-2, 38]]}}})
TURN_S = 0.05
REPORT_S = 0.2


class LiveFleet(VirtualFleet):
    """A virtual fleet whose time passes by itself; nobody waits for it."""

    site = HALL
    options = {'robot': RobotConfig(scan_required=False), 'scans': False}  # half the work

    def __init__(self, robots, speed, replicated=False, **coordinator):
        """
        Start; `speed`: seconds that pass in one of the clock's.

        replicated: three coordinators instead of one, which needs five times as many steps.
        """
        if not replicated:
            self.options = {**self.options, 'step_s': COARSE_STEP_S}
            coordinator = {'voters': ('c1',), **coordinator}
        self.speed, self.wants, self._told_s = speed, False, 0.0
        self.epoch_s = time.time()
        self.simulator = None  # a FakeSimulator, for a fleet on simulation time
        super().__init__(robots, **coordinator)

    def attach(self, desk):
        """Hand what is heard to a desk."""
        self.desk = desk
        self.cluster.stops.subscribe(lambda state: desk.hear_stop_states([state]))

    async def sleep(self, for_s):
        """Wait as this fleet's time goes."""
        await asyncio.sleep(for_s / self.speed)

    def send_order(self, order):
        """Say an order to all coordinators."""
        for name in self.cluster.hosts:
            self.cluster.network.send(self.clock(), 'gateway', name, ('submit', order), True)

    def call(self, number, question):
        """Call the leader; nobody answers while there is none."""
        name = self.cluster.leader()
        if name is None:
            return
        replica, host = self.cluster.replicas[name], self.cluster.hosts[name]
        if isinstance(question, QUESTIONS):
            self.desk.hear_answer(number, read(replica, question))
        else:
            replica.operate(host.clock.at(self.clock()), question, number)

    def explain(self, number, robot, order_id):
        """Answer by what a listener knows, who asks the leader about orders first."""
        if order_id and self.cluster.leader():
            self.cluster.order(order_id, pick='', drop='')
            self.cluster.run(0.2)
        super().explain(number, robot, order_id)

    def send_stop(self, act, robot):
        """Say an act on the emergency stop to robots."""
        self.cluster.stops.publish(self.clock(), act, robot)

    def send_control(self, control):
        """Pass a command to the simulator."""
        self.simulator.send_control(control)

    def simulation(self):
        """Return the simulator's state, None without one."""
        return self.simulator and self.simulator.state

    def want_reports(self, wanted):
        """Tell what robots report from now on, or no more."""
        self.wants = wanted

    async def run(self):
        """Let time pass."""
        ahead_s = 0.0  # a turn ends on a whole step
        while True:
            began_s = time.monotonic()
            if not is_paused(self.simulation()):
                end_s = self.clock() + TURN_S * self.speed - ahead_s
                self.cluster.run(end_s - self.clock())
                ahead_s = self.clock() - end_s
            if self.wants and self.clock() >= self._told_s + REPORT_S:
                self._told_s = self.clock()
                super().want_reports(True)
            # On a busy machine the fleet gets slower, so that the gateway still answers.
            await asyncio.sleep(max(TURN_S, 2.0 * (time.monotonic() - began_s)))


class ServedFleet:
    """A live fleet behind a gateway on a port of this machine; a context manager."""

    def __init__(self, robots=4, speed=3.0, port=0, fleet=None, sensors=SensorSources(),
                 **options):
        """Start all of it; `fleet`: one that goes on behind a new gateway."""
        self.fleet = fleet or LiveFleet(robots, speed)
        self._sensors = sensors
        config = GatewayConfig(port=port, **{'local_role': 'admin', **options})
        self._server = WebServer(lambda loop: self._make(loop, config), config)
        self.desk = None

    def _make(self, loop, config):
        fleet = self.fleet
        self.desk = Desk(fleet, config, fleet.clock, sleep=fleet.sleep,
                         fleet_clock=lambda: fleet.epoch_s + fleet.clock(),
                         timeout_clock=fleet.simulator and time.monotonic,
                         simulation=fleet.simulation)
        gateway = self.gateway = Gateway(self.desk, fleet.site, config, sensors=self._sensors)
        fleet.attach(self.desk)
        self._turning = loop.create_task(fleet.run())
        return gateway

    def __enter__(self):
        """Serve."""
        self._server.start()
        self.port = self._server.port
        self.url = f'{self._server.url}/desk/'
        return self

    def __exit__(self, *_):
        """End."""
        self.close()

    def close(self):
        """End the gateway, and time for its fleet."""
        if self._server.is_alive:
            self.do(self._turning.cancel)
            self._server.stop()

    def do(self, act):
        """Act on the fleet between two turns of it; return what comes of it."""
        async def acted():
            return act()
        return asyncio.run_coroutine_threadsafe(acted(), self._server.loop).result(120.0)

    def state(self):
        """Return the leader's state of the fleet; `until` may look into it."""
        cluster = self.fleet.cluster
        return cluster.replicas[cluster.leader()].state

    def orders(self):
        """Return the leader's live orders."""
        return [order_asked(one) for one in list(self.state().live.values())]

    def until(self, holds, patience_s=120.0):
        """Let the fleet's time pass quicker until something holds of it."""
        until_s = time.monotonic() + patience_s

        def hurry():
            self.fleet.cluster.run(0.4, until=holds)
            return holds()
        while not self.do(hurry):
            assert time.monotonic() < until_s, f'not within {patience_s} s'
            time.sleep(0.05)
