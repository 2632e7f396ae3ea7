# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Stand-ins for RMF's supervisors and adapters in virtual time, and a site with two levels.

The supervisors follow `door_supervisor/Node.cpp` and `lift_supervisor/Node.cpp` of rmf_ros2's
branch jazzy. The lift follows lift_adapter_template.
"""

from robot_swarm_orch.integrations.open_rmf.building import Building
from robot_swarm_orch.integrations.open_rmf.messages import (
    DoorMode, DoorSession, DoorState, LiftMode, LiftMotion, LiftRequest, LiftRequestType,
    LiftState)
from robot_swarm_orch.integrations.open_rmf.settings import RmfSettings
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import MapSettings
from robot_swarm_orch.types import Mode, Pose, Report

HOUSE = {
    'name': 'house',
    'nodes': {'p': [0, 0], 'a': [2, 0], 'd': [4, 0], 'b': [6, 0], 'c': [6, 3], 'l0': [9, 3],
              'k': [2, 2], 'l1': [109, 3], 'u': [106, 3], 'q': [103, 3]},
    'edges': [['p', 'a'], ['a', 'd'], ['d', 'b'], ['b', 'c'], ['c', 'l0'], ['a', 'k'],
              ['l1', 'u'], ['u', 'q']],
    'places': {'park': ['parking', 'p'], 'plug': ['charger', 'k'], 'desk': ['station', 'q']},
    'devices': {'gate': {'nodes': ['d']},
                'lift': {'kind': 'lift', 'nodes': {'ground': 'l0', 'upper': 'l1'}}},
    'levels': {'upper': {'at': [100.0, 0.0]}}}
SETTINGS = RmfSettings('ours', {'gate': 'main_door'}, {'lift': 'Lift1'},
                       (MapSettings('L1', 'ground'), MapSettings('L2', 'upper')))
STEP_S = 0.1


def report(site, x_m, y_m, held, wanted='', goal=None, robot='r001', **more):
    """Return a report; nodes are names with spaces between them."""
    node = site.node_names.index
    return Report(**{
        'robot': robot, 'boot_id': 1, 'seq': 1, 'mode': Mode.AUTOMATIC, 'site_hash': site.hash,
        'held': tuple(map(node, held.split())), 'wanted': tuple(map(node, wanted.split())),
        'pose': Pose(x_m, y_m, 0.0), 'goal': node(goal) if goal else -1, **more})


class DoorSupervisor:
    """Keeps a session until an end that is not older than its last request."""

    def __init__(self):
        self.sessions = {}

    def request(self, request):
        """Return the heartbeat that answers a request."""
        key = request.door, request.requester
        stamp_ns = self.sessions.get(key, 0)
        if request.mode == DoorMode.OPEN:
            self.sessions[key] = max(stamp_ns, request.stamp_ns)
        elif request.stamp_ns >= stamp_ns:
            self.sessions.pop(key, None)
        return [DoorSession(*key, stamp_ns) for key, stamp_ns in self.sessions.items()]


class LiftSupervisor:
    """Serves the first session, and drops the requests of others."""

    def __init__(self):
        self.active = None

    def request(self, request):
        if self.active is None or self.active.session == request.session:
            self.active = None if request.kind == LiftRequestType.END_SESSION else request


class Rig:
    """
    Our `Building` with one door and one lift, which act and report once a second.

    door_says, lift_says: fields that replace those of each state; None silences the adapter.
    """

    def __init__(self):
        self.steps, self.clock_offset_s, self.sent = 0, 1000.0, []
        self.door_supervisor, self.lift_supervisor = DoorSupervisor(), LiftSupervisor()
        self.door, self.door_says, self.lift_says = DoorMode.CLOSED, {}, {}
        self.lift = LiftState('Lift1', 0, ('L1', 'L2'), 'L1', 'L1', DoorMode.CLOSED,
                              LiftMotion.STOPPED, (LiftMode.HUMAN, LiftMode.AGV), LiftMode.AGV, '')
        self.restart()

    @property
    def now_s(self):
        return self.steps * STEP_S

    def restart(self):
        self.building = Building(SETTINGS, self.now_s)

    def other_fleet_asks_lift(self, kind=LiftRequestType.AGV_MODE):
        self.lift_supervisor.request(LiftRequest('Lift1', 'other', kind, 'L1', DoorMode.OPEN))

    def run(self, device, opening, for_s):
        """Ask for an opening, or for nothing with None; return the signal of each step."""
        signals = []
        for _ in range(round(for_s / STEP_S)):
            self.steps += 1
            if opening is not None:
                self.building.ask(device, opening)
            if self.steps % 10 == 0:
                self._move_door()
                self._move_lift()
            self._send()
            signals.append(self.building.look(self.now_s)[device])
        return signals

    def _send(self):
        ros_ns = round(1e9 * (self.now_s + self.clock_offset_s))
        for request in self.building.due_door_requests(self.now_s, ros_ns):
            self.sent.append(request)
            if self.door_supervisor:
                self.building.receive_heartbeat(self.now_s, self.door_supervisor.request(request))
        for request in self.building.due_lift_requests(self.now_s):
            self.sent.append(request)
            if self.lift_supervisor:
                self.lift_supervisor.request(request)

    def _move_door(self):
        is_wanted = self.door_supervisor and self.door_supervisor.sessions
        self.door = _towards(self.door, DoorMode.OPEN if is_wanted else DoorMode.CLOSED)
        if self.door_says is not None:
            state = DoorState('main_door', self.steps, self.door)
            self.building.receive_door_state(self.now_s, state._replace(**self.door_says))

    def _move_lift(self):
        active, lift = self.lift_supervisor and self.lift_supervisor.active, self.lift
        floor = active.floor if active else lift.floor
        door = _towards(lift.door,
                        DoorMode.OPEN if active and floor == lift.floor else DoorMode.CLOSED)
        self.lift = lift._replace(
            stamp_ns=self.steps, session=active.session if active else '', destination=floor,
            door=door, floor=floor if lift.door == door == DoorMode.CLOSED else lift.floor)
        if self.lift_says is not None:
            self.building.receive_lift_state(self.now_s, self.lift._replace(**self.lift_says))


def _towards(mode, goal):
    return DoorMode(mode + (goal > mode) - (goal < mode))
