# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the operator of a scenario does on the floor: moves robots and loads, presses stops."""

from dataclasses import replace
from itertools import count
from typing import Dict, List, Sequence, Tuple

from robot_swarm_orch.domain.operator_commands import Clearance, Enrolment, SlotWord, Stranding
from robot_swarm_orch.domain.order_reasons import UNKNOWN_PLACE
from robot_swarm_orch.domain.stops.overview import naming
from robot_swarm_orch.domain.stops.stop_set import stop_id
from robot_swarm_orch.sim import by_hand
from robot_swarm_orch.sim.checkers.stop_checks import StopChecker
from robot_swarm_orch.sim.hardware.pallets import Spot
from robot_swarm_orch.sim.pallet_work import WORDS_ONLY
from robot_swarm_orch.sim.scenarios.fleet import OnAnswer, ScenarioFleet
from robot_swarm_orch.sim.scenarios.model import Command, PalletMove
from robot_swarm_orch.types import EmergencyStop, Pose, STANDSTILL

Point = Tuple[float, float]

_AT_REST = 0.005  # [m/s; rad/s]
_UNIQUE_SEQ = 1 << 60


class FloorWork:
    """Changes the true state of a fleet's world."""

    def __init__(self, fleet: ScenarioFleet):
        """Begin with nothing to do."""
        self._fleet, self._world = fleet, fleet.world
        self._drives: Dict[str, List[Point]] = {}
        self._issued: Dict[str, List[str]] = {}  # ids that relays may keep for an absent robot
        self._numbers = count(1)

    def make_true(self, command: Command) -> None:
        """Do what an accepted command has reported about the floor; see also `PalletWork`."""
        world = self._world
        if isinstance(command, Clearance) and not command.occupied:
            by_hand.take_away(world, command.robot)
        elif isinstance(command, Enrolment):
            by_hand.set_down(world, command.robot, command.node)
        elif isinstance(command, Stranding) and not world.pallets and self._carries(command.robot):
            world.unload_by_hand(world.index_of[command.robot], command.place)

    def _carries(self, robot: str) -> bool:
        return self._world.load(self._world.index_of[robot]).carrying

    def load(self, robot: str) -> str:
        """Put a load on a robot; return why not, or ''."""
        if self._carries(robot):
            return f'{robot} already carries a load'
        self._world.load_by_hand(self._world.index_of[robot])
        return ''

    def move_pallet(self, move: PalletMove, on_answer: OnAnswer) -> None:
        """Move a pallet if that is possible, and then report it if the person does."""
        world, pallets, source, target = self._world, self._world.pallets, move.source, move.target
        assert pallets is not None
        pallet = pallets.labeled(move.load_id) if source is None else pallets.held(source)
        if pallet is None or move.load_id not in (None, pallet.label):
            return on_answer(f'{source} holds {pallet or "no pallet"}')
        if source is None and pallets.is_inside(pallet):
            return on_answer(f'{pallet} is already at {pallet.spot}')
        if target is not None and pallets.at(target) is not None:
            return on_answer(f'{target} already holds {pallets.at(target)}')
        reports: List[Command] = []
        if source is not None and source.is_robot:
            world.unload_by_hand(world.index_of[source.name], target)
            reports.append(Stranding(source.name, target or UNKNOWN_PLACE, WORDS_ONLY))
        else:
            pallets.move(pallet, Spot(target) if target else None)
            if source is not None:
                reports.append(SlotWord(source.name, False, '', WORDS_ONLY))
            if target is not None and target in pallets.slots:
                reports.append(SlotWord(target, True, pallet.label or '', WORDS_ONLY))
        for report in reports if move.is_reported else ():
            self._fleet.command(report, lambda why: on_answer(why) if why else None)

    def set_stop(self, robot: str, is_active: bool) -> None:
        """Press or release the emergency stop of a robot, or of the fleet ('')."""
        fleet, number = self._fleet, next(self._numbers)
        message = EmergencyStop('scenario', number, is_active, f'stop {number}' * is_active)
        checker = fleet.judges[StopChecker]
        if is_active:
            checker.stopped(message.reason, robot)
        else:
            checker.released(checker.presses(checker.issued(robot)))
            message = naming(message, fleet.known_stops.held(fleet.now_s), robot)
        if fleet.relays is not None:
            message = self._with_unique_id(message, robot)
            fleet.relays.from_operator(message, robot or None)
        fleet.stops.publish(fleet.now_s, message, robot)

    def _with_unique_id(self, act: EmergencyStop, robot: str) -> EmergencyStop:
        """Return a stop as `swarm estop` numbers it, or a release that names all such stops."""
        act = replace(act, seq=_UNIQUE_SEQ + act.seq, is_fleet=not robot)
        if act.active:
            self._issued.setdefault(robot, []).append(stop_id(act))
            return act
        return replace(act, ends=tuple(sorted({*(act.ends or ()), *self._issued.pop(robot, ())})))

    def move(self, robot: str, points: Sequence[Point]) -> None:
        """Begin to drive a robot through some points; carry one that is off to the last."""
        if self._fleet.robots[robot].agent is None:
            index = self._world.index_of[robot]
            self._world.set_down(index, Pose(*points[-1], float(self._world.yaw[index])))
        else:
            self._drives.setdefault(robot, []).extend(points)

    def is_driving(self, robot: str) -> bool:
        """Return whether a drive with the joystick has not ended yet."""
        return robot in self._drives

    def step(self) -> None:
        """Work the joysticks."""
        fleet, world = self._fleet, self._world
        for robot, points in list(self._drives.items()):
            index, is_on = world.index_of[robot], fleet.robots[robot].agent is not None
            motion = by_hand.joystick(world, robot, points[0]) if points and is_on else None
            fleet.joysticks[robot] = motion or STANDSTILL
            if motion is None and points:
                del points[0]
            elif not points and max(abs(world.v[index]), abs(world.w[index])) < _AT_REST:
                del self._drives[robot], fleet.joysticks[robot]
