# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks that a fleet with random clients recovers when its faults end, and has told them the truth.

There must be a leader, the operator must finish, every robot must move, and every accepted order
must end, each within a limit.
"""

from itertools import cycle
from math import inf
from typing import Callable, Dict, Generator, Iterator, List, Optional, Sequence, Set

import numpy as np
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.site_versions import in_the_way
from robot_swarm_orch.sim.actors import workers
from robot_swarm_orch.sim.actors.cast import Cast
from robot_swarm_orch.sim.actors.recovery_limits import bounds_of
from robot_swarm_orch.sim.checkers.checks import LoadJudge, OrderJudge, SequenceChecker
from robot_swarm_orch.sim.checkers.linearizability import order_violations
from robot_swarm_orch.sim.checkers.snapshot_checks import SnapshotChecker
from robot_swarm_orch.sim.checkers.transport_checks import TransportChecker
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.injection.injector import Injector
from robot_swarm_orch.types import Leg, OrderState

_OPERATOR_S = 120.0  # after the last fault, for the operator to finish
_MOVED_M = 0.5
_LOOK_STEPS = 10


class RecoveryCheck(Observer):
    """`leader_found_s` and `orders_ended_s` count from the last fault."""

    name = 'recovery'
    awaits = 'the fleet had recovered'

    def __init__(self, cast: Cast, injector: Injector):
        """Work out the limits for the orders that the clients have planned."""
        assert cast.clients is not None and cast.operator is not None
        self._clients, self._operator, self._workers = cast.clients, cast.operator, cast.workers
        self._injector, self._fleet = injector, injector.fleet
        orders = cast.clients.legs + len(self._fleet.robots)  # each robot gets one to drive
        if cast.workers is not None:
            orders += workers.ORDERS + workers.PRESSES
        self.bounds = bounds_of(self._fleet, orders, cast.clients.rows)
        self.leader_found_s = self.orders_ended_s = 0.0
        self._missed: List[str] = []
        self._healed_at = self._fleet.world.x, self._fleet.world.y
        self._moved: Set[str] = set()
        self._phases = self._follow()

    def observe(self) -> None:
        """Go on with the current phase."""
        self.is_over = next(self._phases, True) is True

    def _follow(self) -> Iterator[None]:
        fleet, bounds = self._fleet, self.bounds
        yield from self._wait(lambda: self._injector.healed, inf)
        healed_s = fleet.now_s
        if not (yield from self._wait(lambda: fleet.leader() is not None, bounds.leader_s)):
            self._miss(f'no leader {bounds.leader_s:.1f} s after the last fault')
            return
        self.leader_found_s = fleet.now_s - healed_s
        if not (yield from self._wait(lambda: not self._operator.unfinished, _OPERATOR_S)):
            self._miss(f'the operator cannot finish {self._operator.unfinished}; last rejection: '
                       f'{self._injector.console.last_rejection}')
            return
        self._healed_at = fleet.world.x.copy(), fleet.world.y.copy()
        self._order_drives([''] * (len(fleet.robots) - len(self._clients.live())))
        if (yield from self._wait(self._is_through, healed_s + bounds.orders_s - fleet.now_s)):
            self.orders_ended_s = fleet.now_s - healed_s
        else:
            self._miss(f'{bounds.orders_s:.0f} s after the last fault, {self._what_is_left()}')

    def _wait(self, holds: Callable[[], bool], limit_s: float) -> Generator[None, None, bool]:
        end_s = self._fleet.now_s + limit_s
        while not holds():
            if self._fleet.now_s >= end_s:
                return False
            yield
        return True

    def _miss(self, text: str) -> None:
        self._missed.append(f'{self._fleet.now_s:.2f} s: {text}')

    def _is_through(self) -> bool:
        clients = self._clients
        if self._fleet.steps % _LOOK_STEPS or not clients.is_through or clients.live():
            return False
        if unmoved := self._unmoved_robots():  # a plan may leave a far robot without work
            self._order_drives(unmoved)
            return False
        return (self._fleet.leader() is not None and not self._pending_site_change()
                and not self._other_open_orders())

    def _unmoved_robots(self) -> List[str]:
        world, (x_m, y_m) = self._fleet.world, self._healed_at
        away_m = abs(world.x - x_m) + abs(world.y - y_m)
        self._moved.update(name for name, index in world.index_of.items()
                           if away_m[index] > _MOVED_M)
        return [name for name in world.robots if name not in self._moved]

    def _other_open_orders(self) -> List[str]:
        """Return the workers' open orders, and due ones that the fleet made, such as rescues."""
        leader = self._injector.console.leader()
        now_s = self._fleet.options.epoch_s + self._fleet.now_s
        derived = [name for name, order in (leader.state.live.items() if leader else ())
                   if '.' in name and order.not_before_s <= now_s]
        return derived + (self._workers.left() if self._workers else [])

    def _pending_site_change(self) -> List[str]:
        leader = self._fleet.leader()
        state = None if leader is None else self._fleet.replicas[leader].state
        if state is None or state.versions.coming is None:
            return []
        return in_the_way(state) or ['the new site version is about to take effect']

    def _order_drives(self, robots: Sequence[str]) -> None:
        """
        Order a drive for each of some robots; '' stands for any robot.

        None leads to a parking place, whose robot would be waited for. None leads to where a robot
        stands, which would have nothing to drive, or into an area for some types only.
        """
        fleet, site, world = self._fleet, self._fleet.site, self._fleet.world
        places = [site.places[name] for name in (*site.storage, *site.stations)]
        free = [place.name for place in places if place.node not in site.only and np.hypot(
            world.x - site.xy[place.node, 0],
            world.y - site.xy[place.node, 1]).min() > 2.0 * _MOVED_M]
        for robot, place in zip(robots, cycle(free)):
            fleet.call(*self._clients.order_drive(fleet.now_s, place, robot))

    def _what_is_left(self) -> str:
        orders, unmoved = self._clients.live() + self._other_open_orders(), self._unmoved_robots()
        robots = [f'{name} ({robot.agent.safety.reason.name}, {robot.agent.runner.phase.value})'
                  for name, robot in self._fleet.robots.items() if robot.agent is not None]
        return (f'{len(orders)} orders have not ended ({", ".join(orders[:4])}), {len(unmoved)} '
                f'robots have not moved ({", ".join(unmoved[:4])}); '
                f'{"; ".join(self._pending_site_change())}; robots: {", ".join(robots)}')

    def findings(self) -> List[str]:
        """Compare what the clients were told with what happened; most go to the checkers."""
        fleet, clients = self._fleet, self._clients
        found = order_violations(clients.history)
        for name, replica in fleet.replicas.items():
            fleet.judges[SnapshotChecker].compare(name, replica.state, again=True)
        if not self.is_over:  # acknowledged commands may still be under way
            return found
        self._check_loads()
        found += [f'the amendment of {name} was acknowledged but not applied'
                  for name in clients.amended_in_vain()]
        if (leader := fleet.leader()) is not None:
            found += clients.broken_series(fleet.replicas[leader].state,
                                           fleet.judges[SequenceChecker].latest_s)
        return found + self._missed

    def _check_loads(self) -> None:
        judges, clients = self._fleet.judges, self._clients
        transport = judges[TransportChecker]

        def legs(state: OrderState) -> Dict[str, Leg]:
            return {transport.load_of(name): leg for name in clients.ended(state)
                    if (leg := transport.leg_of(name)) is not None}

        def is_excused(order: str) -> bool:
            """Return whether its load was stranded for good, or a drop in doubt came first."""
            return (order in transport.stranded - transport.rescued
                    or order in self._operator.settled_drops and transport.is_delivered(order))

        def state_of(name: str) -> Optional[OrderState]:
            order = leader.state.order(name) if leader else None
            return None if order is None else saga.PUBLIC[saga.State(order.state)]

        judges[OrderJudge].close(
            {load: leg.drop for load, leg in legs(OrderState.DONE).items()})
        judges[LoadJudge].close(
            {load: (leg.pick, leg.drop) for load, leg in legs(OrderState.CANCELLED).items()},
            {name: is_kept or is_excused(name) for name, is_kept in clients.promised().items()})
        leader = self._injector.console.leader()
        if leader is not None:
            transport.close(state_of)
