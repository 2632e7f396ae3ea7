# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated payload device: it does what it is asked for if it can, one action at a time."""

from functools import lru_cache
from typing import Optional

from robot_swarm_orch.domain.load_reports import EXPECTED_LOAD
from robot_swarm_orch.sim.gazebo.shown import Transfer
from robot_swarm_orch.sim.hardware.docking import DockingDrive
from robot_swarm_orch.sim.hardware.pallets import Mover, Spot
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, LoadStatus, UNDOCK

_NOTES = {LoadAction.PICK: 'pick', LoadAction.DROP: 'drop', LoadAction.INSPECT: 'inspect',
          LoadAction.ACT: 'act', LoadAction.REPEATABLE_ACT: 'act'}
_FORK_PLAY_M = 0.05
_reading = lru_cache(maxsize=2048)(LoadReading)  # one stays the same for many ticks


class PayloadDevice:
    """The device of one robot; it survives the robot's edge process, as real hardware does."""

    def __init__(self, world, robot: int):
        """Belong to robot index `robot` of a `World`."""
        self._world = world
        self._robot, self._name = robot, world.robots[robot]
        self._request = None
        self._seen = set()
        self._status = LoadStatus.IDLE
        self._reason = ''
        self._done_s = self._left_s = 0.0
        self._charged_s = 0.0
        self._carrying = False
        self.mass_kg = 0.0
        self._load_id = ''
        self._drive = None

    def request(self, request: LoadRequest) -> None:
        """Start an action, or control the running one; a known `action_id` starts nothing."""
        if request.action in (LoadAction.PAUSE, LoadAction.RESUME):
            self._pause_or_resume(request)
            return
        if request.action == LoadAction.CANCEL:
            if self._status.is_active:
                self._status, self._reason = LoadStatus.CANCELLED, 'cancelled'
                if self._drive is not None:
                    self._drive.release()
            return
        if request.action_id in self._seen or self._status.is_active:
            return
        self._seen.add(request.action_id)
        self._request = request
        dock, docks = self._world.site.docks.get(request.place), request.action == LoadAction.DOCK
        self._drive = None
        if dock is not None and (docks or request.action_name == UNDOCK):
            self._drive = DockingDrive(self._world, self._robot, dock, docks)
            self._status, self._reason = LoadStatus.RUNNING, ''
            self._note('dock_started' if docks else 'undock_started')
            return
        self._reason = self._obstacle(request)
        if self._reason:
            self._status = LoadStatus.FAILED
            return
        options, truth = self._world.options, self._world.truth
        self._status = LoadStatus.RUNNING
        seconds = {LoadAction.PICK: options.pick_s, LoadAction.DROP: options.drop_s,
                   LoadAction.DOCK: options.dock_s,
                   LoadAction.INSPECT: options.inspect_s, LoadAction.ACT: options.inspect_s,
                   LoadAction.REPEATABLE_ACT: options.inspect_s}.get(request.action, float('inf'))
        self._done_s = self._world.time_s + seconds
        self._charged_s = self._world.time_s
        counts = {LoadAction.PICK: truth.picks, LoadAction.DROP: truth.drops}.get(request.action)
        if counts is not None:
            counts[request.order_id] = counts.get(request.order_id, 0) + 1
            self._note(f'{request.action.name.lower()}_started')

    def knows(self, action_id: str) -> bool:
        """Return whether an action has begun here, so that a request for it is a repetition."""
        return action_id in self._seen

    def _pause_or_resume(self, request: LoadRequest) -> None:
        """Halt or continue the action that a request names; charging and docking go on."""
        running, now_s = self._request, self._world.time_s
        if (running is None or running.action_id != request.action_id or self._drive is not None
                or running.action == LoadAction.CHARGE):
            return
        if request.action == LoadAction.PAUSE and self._status == LoadStatus.RUNNING:
            self._status, self._left_s = LoadStatus.PAUSED, self._done_s - now_s
        elif request.action == LoadAction.RESUME and self._status == LoadStatus.PAUSED:
            self._status, self._done_s = LoadStatus.RUNNING, now_s + self._left_s

    def _note(self, kind):
        """Tell the judges."""
        request = self._request
        self._world.note(kind, self._robot, order=request.order_id, place=request.place,
                         action=request.action_id)

    def _obstacle(self, request):
        """Return why an action cannot start, '' if it can."""
        if request.place and not self._world.at_place(self._robot, request.place):
            return f'not at {request.place}'
        if request.action == LoadAction.PICK and self._carrying:
            return 'already carrying a load'
        if request.action == LoadAction.DROP and not self._carrying:
            return 'no load to drop'
        pallets, name, report = self._world.pallets, self._name, None
        if pallets is not None and request.place and (missed := self._why_missed(request)):
            self._world.note('missed', self._robot, place=request.place, action=missed)
            return missed
        if pallets is not None and request.action == LoadAction.PICK:
            report = pallets.why_no_pick(name, request.place,
                                         dict(request.parameters).get(EXPECTED_LOAD))
        elif pallets is not None and request.action == LoadAction.DROP:
            report = pallets.why_no_drop(name, request.place)
        if report is None:
            return ''
        if name not in pallets.silent:
            pallets.on_failure(request.place)
        return report.reason

    def _why_missed(self, request: LoadRequest) -> Optional[str]:
        """Return why forks that go by the parameters of a pick or drop miss its place."""
        if request.action not in (LoadAction.PICK, LoadAction.DROP):
            return None
        site, told = self._world.site, dict(request.parameters)
        place, kind = site.places[request.place], site.kind_of_robot(self._name)
        if place.side not in (None, told.get('side')):
            return f'{place.name} is on the {place.side}, but the side is {told.get("side")}'
        if place.height_m is None:
            return None
        if kind and kind.reach_m and not kind.reach_m[0] <= place.height_m <= kind.reach_m[1]:
            return f'{place.name} is at {place.height_m:g} m, out of reach'
        height = told.get('height', 0.0)
        if not isinstance(height, (int, float)) or abs(height - place.height_m) > _FORK_PLAY_M:
            return f'{place.name} is at {place.height_m:g} m, but the height is {height}'
        return None

    def fail_transfer(self, reason: str) -> None:
        """End a running pick or drop, with the load where it was."""
        if self.transfer() is not None:
            self._status, self._reason = LoadStatus.FAILED, reason
            self._note(f'{_NOTES[self._request.action]}_failed')

    def _move_pallet(self) -> bool:
        """Move the pallet of an action that ends; return False if that has become impossible."""
        pallets, name, request = self._world.pallets, self._name, self._request
        if pallets is None or self.transfer() is None:
            return True
        if reason := self._obstacle(request):
            self.fail_transfer(reason)
        elif request.action == LoadAction.PICK:
            pallets.move(pallets.offered(name, request.place), Spot(name, True), Mover.ROBOT)
        else:
            pallets.move(pallets.on(name), Spot(request.place), Mover.ROBOT)
        return not reason

    def advance(self, now_s: float) -> bool:
        """Go on with the running action; return whether one runs still."""
        if self._status != LoadStatus.RUNNING:
            return self._status.is_active
        action = self._request.action
        if self._drive is not None:
            failure = self._drive.advance(now_s)
            if failure:
                self._status, self._reason = LoadStatus.FAILED, failure
            elif failure is not None:
                self._status = LoadStatus.DONE
                self._note('dock' if self._drive.docks else 'undock')
        elif action == LoadAction.CHARGE:
            if self._world.charge(self._robot, now_s - self._charged_s):
                self._status = LoadStatus.DONE
            self._charged_s = now_s
        elif now_s >= self._done_s - 1e-9 and self._move_pallet():
            self._status = LoadStatus.DONE
            if action == LoadAction.PICK:
                self.put_on(self._request.order_id)
            elif action == LoadAction.DROP:
                self.take_off()
            if action in _NOTES:
                self._note(_NOTES[action])
        return self._status == LoadStatus.RUNNING

    def put_on(self, load_id: str) -> None:
        """Carry a load from now on."""
        self._carrying, self.mass_kg, self._load_id = True, self._world.random_mass_kg(), load_id

    def take_off(self) -> str:
        """Carry nothing from now on; return the id of the load."""
        load_id = self._load_id
        self._carrying, self.mass_kg, self._load_id = False, 0.0, ''
        return load_id

    def transfer(self) -> Optional[Transfer]:
        """Return the pick or drop that is running, if any."""
        request, options = self._request, self._world.options
        if (request is None or not self._status.is_active
                or request.action not in (LoadAction.PICK, LoadAction.DROP)):
            return None
        is_pick = request.action == LoadAction.PICK
        takes_s = max(options.pick_s if is_pick else options.drop_s, 1e-9)
        is_paused = self._status == LoadStatus.PAUSED
        left_s = self._left_s if is_paused else self._done_s - self._world.time_s
        return Transfer(request.place, is_pick, 1.0 - left_s / takes_s)

    def reading(self) -> LoadReading:
        """Return what the device says now."""
        action_id = self._request.action_id if self._request else ''
        pallets, load_id = self._world.pallets, self._load_id
        if pallets is not None and self._carrying:
            load_id = pallets.read(self._name, pallets.on(self._name)) or ''
        return _reading(action_id, self._status, self._carrying, self.mass_kg, load_id,
                        self._reason)
