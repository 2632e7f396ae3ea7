# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Starts the actors of a scenario, and lets them act in a fixed order."""

from dataclasses import dataclass, replace
from typing import List, Optional

from robot_swarm_orch.config import check, check_ranges, param
from robot_swarm_orch.sim.actors.customers import Customers
from robot_swarm_orch.sim.actors.faulty_plugins import FaultyPlugins
from robot_swarm_orch.sim.actors.stop_operators import StopOperators
from robot_swarm_orch.sim.actors.workers import Workers
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.checkers.transport_checks import TransportChecker
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.injection.injector import Injector
from robot_swarm_orch.sim.injection.simulated_operator import Operator

_CALL_STEPS = 5


@dataclass(frozen=True)
class ClientSetup:
    """What the random clients order."""

    orders: int = param(8, 'number of orders', 1, 1000)
    from_s: float = param(2.0, 'earliest time of an order [s]', 0.0, 1e6)
    until_s: float = param(30.0, 'latest time of an order [s]', 0.0, 1e6)
    sequence_ratio: float = param(0.08, 'share of orders with two transports', 0.0, 1.0)

    def __post_init__(self) -> None:
        """Check ranges."""
        check_ranges(self)
        check(self.from_s <= self.until_s, f'from_s {self.from_s:g} is after until_s '
              f'{self.until_s:g}: both count from the start of the run')


@dataclass(frozen=True)
class ActorSetup:
    """The key `actors` of a scenario."""

    clients: Optional[ClientSetup] = None
    stops_from_s: Optional[float] = None  # panels stop and release robots until the faults end
    workers: bool = False
    plugins: bool = False
    clean_up_from_s: Optional[float] = None  # see `sim/scenarios/stall_check.py`
    checks_attention: bool = False  # see `sim/scenarios/attention_check.py`
    restarts_on_request: bool = False  # see `sim/scenarios/clean_up.py`


def with_plugins(options: FleetOptions, plugins: FaultyPlugins) -> FleetOptions:
    """Return the options of a fleet whose coordinators use faulty plugins."""
    return replace(options, coordinator=plugins.configure(options.coordinator),
                   start_plugin=plugins.start)


class Cast:
    """The actors of one run; each is None unless the scenario has it."""

    def __init__(self, setup: ActorSetup, injector: Injector):
        """Start them on a fleet that has not made a step yet."""
        fleet, seed, end_s = injector.fleet, injector.fleet.seed, injector.end_s
        self._fleet, self._injector = fleet, injector
        self.clients: Optional[Customers] = None
        self.operator: Optional[Operator] = None
        self.workers: Optional[Workers] = None
        self.stops: Optional[StopOperators] = None
        if (wanted := setup.clients) is not None:
            self.clients = fleet.customers = Customers(
                fleet.site, seed, wanted.orders, wanted.from_s, wanted.until_s,
                wanted.sequence_ratio, fleet.options.epoch_s)
            fleet.judges[TransportChecker].follow(self.clients.orders)
            self.operator = injector.part(Operator)
        if setup.workers:
            self.workers = Workers(fleet, seed, end_s, injector.console)
            fleet.judges.add_rule('call_buttons', self.workers)
        if setup.stops_from_s is not None:
            self.stops = StopOperators(seed, fleet.stops, fleet.judges[StopChecker],
                                       fleet.world.robots, (setup.stops_from_s, end_s))

    def act(self) -> None:
        """Let each actor do what is due."""
        fleet, now_s = self._fleet, self._fleet.now_s
        if self.stops is not None:
            self.stops.step(now_s)
        if self.workers is not None:
            self.workers.step(now_s)
        if self.clients is None or self.operator is None or fleet.steps % _CALL_STEPS:
            return
        self.operator.step()
        self._call(self.clients.calls(now_s))
        for number, command in self.clients.acts_due(now_s):
            fleet.act(number, command)
        if self._injector.healed:
            self._call(self.clients.ask_again(now_s))

    def _call(self, calls: List) -> None:
        for number, order in calls:
            self._fleet.call(number, order)
