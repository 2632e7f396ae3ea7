# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Takes back what the random operator has left in the fleet's way, as scenario events."""

from collections import Counter
from typing import Iterator

from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.coordinator.state.lane_stock import is_enclosed, occupied
from robot_swarm_orch.domain import recovery
from robot_swarm_orch.domain.confirmations import wait_in
from robot_swarm_orch.domain.recovery import Incident, PlanRecovery
from robot_swarm_orch.domain.robot_reasons import SafetyDetail
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.parse_fleet import FLEET
from robot_swarm_orch.types import Safety
from robot_swarm_orch.util.documents import Document

_ROUNDS_TO_RETURN = 4  # a robot that still needs recovery after so many rounds is taken away
_RESTART_S = 1.0


class CleanUp:
    """Works in rounds, since a command can be lost, or make another one necessary."""

    def __init__(self, fleet: ScenarioFleet):
        """Begin before the first round."""
        self._fleet, self._has_begun = fleet, False
        self._rounds: Counter[str] = Counter()  # in which each robot has needed recovery

    def events(self, leader: Replica) -> Iterator[Document]:
        """Yield the events of one round."""
        if not self._has_begun:
            self._has_begun = True
            yield {'release': FLEET}
            for name, robot in self._fleet.robots.items():
                yield from ({'release': name}, {'reconnect': name})
                if robot.agent is None:
                    yield {'restart': name}
                elif self._fleet.world.day is not None and _is_blind(robot.agent.safety):
                    # Visitors vanish when the day ends, which a robot takes for a covered lidar.
                    yield {'kill': name, 'for_s': _RESTART_S}
        yield from ({'send': command} for command in _reopenings(leader))
        for name, order in leader.state.live.items():
            if wait := wait_in(leader.state.status_of(order, leader.term).reason):
                yield {'send': {'confirm': {'order_id': name, 'wait': wait}}}
        for incident in leader.plan_recovery(PlanRecovery()).incidents:
            if incident.kind in recovery.ROBOT_KINDS and (incident.node >= 0 or incident.order_id):
                yield from self._recover(incident)
        for name, robot in self._fleet.robots.items():
            if robot.agent is not None and (self._fleet.world.battery[robot.index] <= 0.0
                                            or _is_walled_in(name, leader)):
                yield {'kill': name}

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


def _is_blind(safety: Safety) -> bool:
    return (safety.speed_limit_mps == 0.0
            and SafetyDetail.read(safety.detail).code is SafetyDetail.SCAN_BLIND)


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


def _is_walled_in(robot: str, leader: Replica) -> bool:
    keeper = leader.state.keeper
    return any(keeper.names[number] == robot and (lane := leader.site.deep_lane_at(node))
               and is_enclosed(lane, node, occupied(leader.state, lane))
               for node, number in keeper.owner.items())
