# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Faults that wait until a vehicle with `liberties` reaches a point of its order (`order_points.py`).

The first word of a fault's `draw` names that point; with any other, the point is drawn.

A vehicle that reports no loads cannot know what became of a pick or drop that lost power. The
person who switches it on settles that. Nobody settles any other doubt, so it ends as a stall.
"""

from functools import partial
from random import Random
from typing import Callable, Dict, List, NamedTuple, Set

from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.domain.operator_commands import Settlement
from robot_swarm_orch.integrations.vda5050.liberties.strict_vehicle import StrictVehicle
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.operating_modes import MODES
from robot_swarm_orch.integrations.vda5050.virtual import Faults
from robot_swarm_orch.sim.injection.injector import Fault, Injector, NoTarget
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.sim.injection.order_points import is_at, point_of, POINTS
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY
from robot_swarm_orch.types import LoadStatus

INTERRUPTIONS = ('interrupt_adapter', 'interrupt_power', 'interrupt_mode')

_AUTOMATIC, _STARTUP = 'AUTOMATIC', 'STARTUP'
_STARTUP_S = 2.0
_ATTENDS_S = 30.0  # how long the person stays who has switched a vehicle on

_End = Callable[[], None]
_Begin = Callable[[str, _End], str]
"""Interrupts a vehicle, and calls a function when that is over; returns what it has done."""


class _Armed(NamedTuple):
    fault: Fault
    point: str
    begin: _Begin


class _Interruptions:
    """The faults that wait for their point. A vehicle has one of them at a time."""

    def __init__(self, injector: Injector):
        self._injector = injector
        self._vehicles = {name: here.robot for name, here in injector.fleet.bought.items()
                          if isinstance(here.robot, StrictVehicle)}
        self._armed: List[_Armed] = []
        self._sent: Dict[str, str] = {}  # vehicle -> the point of an order of the last step
        self._interrupted: Set[str] = set()
        self.attended: Dict[str, float] = {}  # vehicle -> until when a person is there [s]
        injector.fleet.vehicles.listeners.append(self._published)
        injector.each_step.append(self._step)
        injector.at_healing.append(self._end_all)

    def arm(self, fault: Fault, rng: Random, begin: _Begin) -> None:
        if not self._vehicles:
            raise NoTarget
        named = str(fault.draw).partition(' ')[0]
        self._armed.append(_Armed(fault, named if named in POINTS else rng.choice(POINTS), begin))
        self._injector.missed.append(fault)  # until its point comes

    def _published(self, name: str, message: MqttMessage) -> None:
        if self._armed and (point := point_of(message)):
            self._sent[name] = point

    def _step(self) -> None:
        for name, vehicle in self._vehicles.items():
            due = next((one for one in self._armed
                        if one.point == self._sent.get(name) or is_at(one.point, vehicle)), None)
            if due is not None and name not in self._interrupted:
                self._armed.remove(due)
                self._injector.missed.remove(due.fault)
                self._interrupted.add(name)
                what = due.begin(name, partial(self._interrupted.discard, name))
                self._injector.record(due.fault.kind, f'{what} at the point {due.point}, for '
                                                      f'{due.fault.lasts_s:.2f} s')
        self._sent.clear()
        if self._interrupted:
            self._injector.fleet.interrupted_s = self._injector.fleet.now_s
        if self.attended:
            self._settle()

    def _settle(self) -> None:
        fleet, console = self._injector.fleet, self._injector.console
        self.attended = {name: end_s for name, end_s in self.attended.items()
                         if fleet.now_s < end_s}
        leader = console.leader()
        for order in leader.state.live.values() if leader else ():
            if order.state in saga.IN_DOUBT and order.robot in self.attended:
                del self.attended[order.robot]
                carries = fleet.world.load(fleet.world.index_of[order.robot]).carrying
                happened = bool(carries) == (order.state == saga.State.PICK_IN_DOUBT)
                self._injector.record('settle', f'{order.robot} ' + ('not', 'happened')[happened])
                console.send(Settlement(order.robot, happened, WORDS_ONLY))
                return

    def _end_all(self) -> None:
        self._armed.clear()
        for name in self._interrupted:
            self._injector.fleet.bought[name].set_faults(Faults())
            self._injector.fleet.bought[name].mode = _AUTOMATIC


@drawn(is_mixed=False)
def interrupt_adapter(injector: Injector, fault: Fault, rng: Random) -> None:
    """Kill the adapter of a vehicle at a point of its order."""
    def begin(name: str, end: _End) -> str:
        injector.fleet.kill_robot(name)
        injector.later(fault.lasts_s, partial(injector.restart_robot, name))
        injector.later(fault.lasts_s, end)
        return name
    injector.part(_Interruptions).arm(fault, rng, begin)


def _lose_pending_report(injector: Injector, name: str) -> None:
    """Tell the checker if a transfer has just failed, so that its report may never arrive."""
    world, vehicle = injector.fleet.world, injector.fleet.bought[name].robot
    if (world.pallets is not None and isinstance(vehicle, StrictVehicle)
            and any(is_at(point, vehicle) for point in ('picking', 'dropping', 'failed'))
            and world.load(world.index_of[name]).status == LoadStatus.FAILED):
        world.pallets.on_lost_report()


@drawn(is_mixed=False)
def interrupt_power(injector: Injector, fault: Fault, rng: Random) -> None:
    """Switch a vehicle off at a point of its order. One of 3.0 returns in the mode STARTUP."""
    def begin(name: str, end: _End) -> str:
        here = injector.fleet.bought[name]
        _lose_pending_report(injector, name)
        here.robot.reboot()
        if isinstance(here.robot, StrictVehicle) and 'loads' in here.robot.liberties.omits:
            until_s = injector.fleet.now_s + fault.lasts_s + _ATTENDS_S
            injector.part(_Interruptions).attended[name] = until_s
        here.set_faults(Faults(is_offline=True))
        if _STARTUP in MODES[here.address.version]:
            here.mode = _STARTUP
        injector.later(fault.lasts_s, partial(here.set_faults, Faults()))
        injector.later(fault.lasts_s + _STARTUP_S, partial(setattr, here, 'mode', _AUTOMATIC))
        injector.later(fault.lasts_s + _STARTUP_S, end)
        return name
    injector.part(_Interruptions).arm(fault, rng, begin)


@drawn(is_mixed=False)
def interrupt_mode(injector: Injector, fault: Fault, rng: Random) -> None:
    """Switch a vehicle to another operating mode at a point of its order, without moving it."""
    def begin(name: str, end: _End) -> str:
        here = injector.fleet.bought[name]
        modes = [mode for mode in MODES[here.address.version]
                 if mode not in (_AUTOMATIC, _STARTUP)]
        named = [word for word in str(fault.draw).split() if word in modes]
        here.mode = rng.choice(named or modes)
        injector.later(fault.lasts_s, partial(setattr, here, 'mode', _AUTOMATIC))
        injector.later(fault.lasts_s, end)
        return f'{name} to {here.mode}'
    injector.part(_Interruptions).arm(fault, rng, begin)
