# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Takes back what the random operator has left in the fleet's way, as scenario events.

Beyond that, it does only what the fleet asks of a person, on its list or in its recovery plan. Any
other help would hide a fleet that cannot go on by itself, and does not say so.
"""

from collections import Counter
from typing import Callable, Dict, Iterator, Set

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.lane_stock import is_enclosed, occupied
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.recovery import Incident, PlanRecovery
from robot_swarm_orch.operations.attention.listing import rows_of
from robot_swarm_orch.operations.attention.row import Row
from robot_swarm_orch.operations.insight.cause_table import Why
from robot_swarm_orch.sim.checkers.obstacle_checks import distance_to_body_m
from robot_swarm_orch.sim.engine.participants import Observer
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET
from robot_swarm_orch.util.documents import Document

_ROUNDS_TO_RETURN = 4  # a robot that still needs recovery after so many rounds is taken away
_RESTART_S = 1.0
_BESIDE_M = 1.0  # a restarted robot may meet what is this near before it can see that
_LOOK_S = 10.0  # as long as such a row lasts before it is shown
_ASK_FOR_RESTART = (Why.SCAN_REMEMBERED.name, Why.WAY_REMEMBERED.name)
_ASK_FOR_CHARGE = ('battery', Why.BATTERY.name, Why.NEARLY_EMPTY.name)


class CleanUp:
    """Works in rounds, since a command can be lost, or make another one necessary."""

    def __init__(self, fleet: ScenarioFleet):
        """Begin before the first round."""
        self._fleet, self._has_begun = fleet, False
        self._rounds: Counter[str] = Counter()  # in which each robot has needed recovery
        self._listed_s: Dict[str, float] = {}  # since when each row is on the list
        self._were_off: Set[str] = set()  # in the first round, and so may have missed its release

    def events(self, leader: Replica) -> Iterator[Document]:
        """Yield the events of one round."""
        if not self._has_begun:
            self._has_begun = True
            yield {'release': FLEET}
            for name, robot in self._fleet.robots.items():
                yield from ({'release': name}, {'reconnect': name})
                if robot.agent is None:  # the operator has killed it
                    self._were_off.add(name)
                    yield {'restart': name}
        else:
            yield from self._late_releases()
        yield from ({'send': command} for command in _reopenings(leader))
        for name, order in leader.state.live.items():
            if wait := wait_in(leader.state.status_of(order, leader.term).reason):
                yield {'send': {'confirm': {'order_id': name, 'wait': wait}}}
        for incident in leader.plan_recovery(PlanRecovery()).incidents:
            if incident.kind in recovery.ROBOT_KINDS and (incident.node >= 0 or incident.order_id):
                yield from self._recover(incident)
        now_s, rows = self._fleet.now_s, rows_of(self._fleet.picture())
        self._listed_s = {row.row_id: self._listed_s.get(row.row_id, now_s) for row in rows}
        for row in rows:
            if now_s >= self._listed_s[row.row_id] + row.delay_s:  # only then is it shown
                yield from self._help(row, leader)

    def _late_releases(self) -> Iterator[Document]:
        """Release, once, each robot that has come back with a stop of its own."""
        fleet = self._fleet
        held = fleet.known_stops.held(fleet.now_s)
        for name in sorted(self._were_off):
            if fleet.robots[name].agent is not None and any(one.is_of(name) for one in held):
                self._were_off.remove(name)
                yield {'release': name}

    def _help(self, row: Row, leader: Replica) -> Iterator[Document]:
        """Do what a row of the list asks for its robots."""
        fleet = self._fleet
        for name in row.robots:
            robot = fleet.robots.get(name)
            if robot is None or robot.agent is None:
                continue
            if row.code in _ASK_FOR_RESTART:
                if _is_floor_clear(fleet, name):
                    yield {'kill': name, 'for_s': _RESTART_S}
            elif row.code in _ASK_FOR_CHARGE and fleet.world.battery[robot.index] <= 0.0:
                yield {'kill': name}  # it is taken away to be charged
            elif place := _load_that_walls_in(name, leader):
                yield {'send': {'vacate': {'place': place}}}

    def _recover(self, incident: Incident) -> Iterator[Document]:
        name, answers = incident.robot, {}
        self._rounds[name] += 1
        if incident.kind == recovery.STRAY_LOAD:
            yield {'move_pallet': {'from': name}}
        elif incident.robot_choices and self._rounds[name] <= _ROUNDS_TO_RETURN:
            yield {'ask': {'recovery': {}}}
        else:
            if incident.robot_choices:
                answers['robot_is'] = recovery.REMOVED
                if name in self._fleet.robots:
                    yield {'kill': name}
            if incident.load_choices:
                answers['load_is'] = recovery.GONE if incident.load_id else recovery.DONE
            yield {'send': {'recover': {'robot': name, **answers}}}


class RestartsOnRequest(Observer):
    """A person who does nothing but restart robots that the list names twice for that."""

    def __init__(self, fleet: ScenarioFleet, add: Callable[[Document], None]):
        """Begin before the first look at the list; add: queues an event."""
        self._fleet, self._add, self._look_s = fleet, add, _LOOK_S
        self._named: Set[str] = set()

    def observe(self) -> None:
        """Look at the list, if that is due."""
        fleet = self._fleet
        if fleet.now_s < self._look_s:
            return
        self._look_s = fleet.now_s + _LOOK_S
        named = {name for row in rows_of(fleet.picture()) if row.code in _ASK_FOR_RESTART
                 for name in row.robots if _is_floor_clear(fleet, name)}
        for name in sorted(named & self._named):
            self._add({'at_s': round(fleet.now_s, 2), 'kill': name, 'for_s': _RESTART_S})
        self._named = named - self._named


def _is_floor_clear(fleet: ScenarioFleet, robot: str) -> bool:
    """Return whether no obstacle is left beside a robot; a row asks for that before a restart."""
    world, index = fleet.world, fleet.world.index_of[robot]
    return all(distance_to_body_m(world, index, complex(thing.x_m, thing.y_m))
               > thing.radius_m + _BESIDE_M
               for thing in world.obstacles if thing.is_there(world.time_s))


def _reopenings(leader: Replica) -> Iterator[Document]:
    state, names = leader.state, leader.site.node_names
    pauses, keeper = state.pauses, state.keeper
    if pauses.is_fleet:
        yield {'resume': {}}
    yield from ({'resume': {'area': area}} for area in sorted(pauses.areas))
    for command, robots in (('resume', pauses.robots | pauses.newcomers),
                            ('undrain', pauses.drained), ('automatic', pauses.manual)):
        yield from ({command: {'robot': robot}} for robot in sorted(robots))
    if state.alarms:
        yield {'end_alarm': {}}
    if keeper.shut_nodes or keeper.shut_edges:
        yield {'unblock': {
            'nodes': [names[node] for node in sorted(keeper.shut_nodes)],
            'edges': [f'{names[a]}-{names[b]}' for a, b in sorted(keeper.shut_edges)]}}


def _load_that_walls_in(robot: str, leader: Replica) -> str:
    """Return the place of the outermost load if loads shut a robot in a deep lane, else ''."""
    keeper = leader.state.keeper
    for node, number in keeper.owner.items():
        lane = leader.site.deep_lane_at(node)
        if lane and keeper.names[number] == robot:
            loads = occupied(leader.state, lane)
            if is_enclosed(lane, node, loads):
                return lane.places[loads[0]]
    return ''
