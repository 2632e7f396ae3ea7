# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns a robot's ticks into stops. It runs after the tick, and the agent knows nothing of it.

A robot is stopped while its odometry shows no motion, or has timed out. A stop is recorded once it
has lasted `SETTLE_MS`, and is divided where another cause, order or position lasts as long.
"""

from dataclasses import dataclass, replace
from math import hypot
from typing import Callable, List, Optional

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.domain.standstills.causes import CAUSES, Kind
from robot_swarm_orch.domain.standstills.outbox import Outbox
from robot_swarm_orch.domain.standstills.records import DAY_MS, DURATION_MAX_MS, Standstill
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.edge.safety import is_fresh
from robot_swarm_orch.edge.standstill_causes import Finding, why_stopped
from robot_swarm_orch.site.positions import located
from robot_swarm_orch.types import FleetView, Motion, Odometry, Reason, Safety

SETTLE_MS = 1000
UPDATE_MS, ROUTINE_UPDATE_MS = 10_000, 30_000
_FAULT_MS = 200  # a stop for a fault is recorded from this duration on
_STILL_RADPS = 0.05
_CREEPS_MPS = 0.08
_MOVED_M = 0.4
_JUMP_MS = 2000  # a longer time without a tick, or a larger step of the clock, is noticed


@dataclass
class _Open:
    """A stop that goes on. is_blind: the robot has had no odometry since it began to brake."""

    stop: Standstill
    seen: Optional[Odometry]
    is_blind: bool
    reported_ms: Optional[int] = None  # its duration when it was last put into the outbox


class StandstillRecorder:
    """The stops of one robot. `log` is called when a stop is first recorded, and at its end."""

    def __init__(self, agent: RobotAgent, first_id: int,
                 base_cause: Callable[[], Optional[Finding]] = lambda: None,
                 log: Callable[[Standstill], None] = lambda stop: None):
        """
        Watch an agent; first_id: a random number from which stops are numbered.

        base_cause: returns what stops the robot without its agent knowing, if anything does.
        """
        self.outbox = Outbox(agent.robot, first_id)
        self.time_ms = 0  # the ROS time of the last tick
        self._agent, self._base_cause, self._log = agent, base_cause, log
        self._first_id = self._last_id = first_id
        self._open: List[_Open] = []  # the current stop, and one that may take over
        self._inputs: Optional[Inputs] = None
        self._published: Optional[Safety] = None
        self._view: Optional[FleetView] = None
        self._drives_since_ms = 0

    def observe(self, inputs: Inputs, published: Optional[Safety] = None) -> None:
        """Take in a finished tick, and the safety state if that was published."""
        self._published, self._view = published or self._published, inputs.view or self._view
        self._advance(inputs)
        seen = inputs.odometry
        if seen is None or not is_fresh(inputs.control_s - seen.taken_s,
                                        self._agent.config.odometry_stale_s):
            self._stand(inputs, is_blind=True)
        elif self._is_still(seen.motion):
            for one in self._open:
                if one.is_blind:
                    one.seen, one.is_blind = seen, False
            self._stand(inputs, is_blind=False)
        elif self._open:
            current = self._open[0]
            if current.is_blind and self._has_braked(current.seen, seen):
                current.seen, current.is_blind = seen, False
            self._end(current, self.time_ms)
            self._open.clear()

    def flush(self) -> None:
        """Bring the duration of the current stop up to date, before the process ends."""
        if self._open and self._open[0].reported_ms is not None:
            self._report(self._open[0], self.time_ms, ended=False)

    def _is_still(self, motion: Motion) -> bool:
        """Return whether the robot gets nowhere; one that is held up may still steer or creep."""
        if self._agent.safety.reason != Reason.NONE:
            return abs(motion.speed_mps) < (_CREEPS_MPS if self._open else STILL_MPS)
        return abs(motion.speed_mps) < STILL_MPS and abs(motion.yaw_rate_radps) < _STILL_RADPS

    def _has_braked(self, before: Optional[Odometry], seen: Odometry) -> bool:
        """Return whether odometry is back within braking distance; its speed may be outdated."""
        if before is None or (reach_m := self._error_m(before, is_blind=True)) is None:
            return False
        return hypot(seen.pose.x_m - before.pose.x_m, seen.pose.y_m - before.pose.y_m) <= reach_m

    def _advance(self, inputs: Inputs) -> None:
        """Move on to the time of a tick; notice a clock that was set, and missing ticks."""
        before, self._inputs, time_ms = self._inputs, inputs, round(1000 * inputs.control_s)
        if before is None:
            self.time_ms = self._drives_since_ms = time_ms
            return
        passed_ms = round(1000 * (inputs.now_s - before.now_s))
        step_ms = time_ms - self.time_ms - passed_ms
        if abs(step_ms) > _JUMP_MS:
            self.time_ms += step_ms
            self._drives_since_ms += step_ms
            self.outbox.shift(step_ms, range(self._first_id, self._last_id + 1))
            for one in self._open:
                one.stop = replace(one.stop, begin_ms=max(0, one.stop.begin_ms + step_ms))
        if passed_ms > _JUMP_MS and not self._open:
            self._open.append(self._new(before, ('unresponsive', 'no control ticks'), True))
        self.time_ms = time_ms

    def _stand(self, inputs: Inputs, is_blind: bool) -> None:
        finding = self._base_cause() or why_stopped(self._agent, self._published, self._view)
        stops = self._open
        if stops and self._continues(stops[0], finding[0], inputs.odometry):
            del stops[1:]
        elif not (stops[1:] and self._continues(stops[1], finding[0], inputs.odometry)):
            stops[1:] = [self._new(inputs, finding, is_blind)]
        if stops[1:]:
            self._hand_over(*stops)
        current = stops[0]
        due_ms = SETTLE_MS if current.reported_ms is None else current.reported_ms + (
            UPDATE_MS if current.stop.lost_time else ROUTINE_UPDATE_MS)
        if self.time_ms - current.stop.begin_ms >= due_ms:
            self._report(current, self.time_ms, ended=False)

    def _hand_over(self, current: _Open, other: _Open) -> None:
        """Let another cause take over once it has lasted, or at once if the first was brief."""
        if self.time_ms - other.stop.begin_ms >= SETTLE_MS:
            self._end(current, other.stop.begin_ms)
            del self._open[0]
        elif (self.time_ms - current.stop.begin_ms < SETTLE_MS and other.stop.cause != 'unknown'
              and current.stop.cause != 'starting'  # the first lease takes a moment
              and (_is_fault(other.stop) or not _is_fault(current.stop))):
            other.stop = replace(other.stop, begin_ms=current.stop.begin_ms)
            del self._open[0]

    def _continues(self, one: _Open, cause: str, seen: Optional[Odometry]) -> bool:
        stop = one.stop
        if (stop.cause != cause or stop.order_id != (self._agent.runner.order_id or None)
                or self.time_ms - stop.begin_ms >= DAY_MS):
            return False
        return seen is None or one.seen is None or cause == 'localization' or not hypot(
            seen.pose.x_m - one.seen.pose.x_m, seen.pose.y_m - one.seen.pose.y_m) > _MOVED_M

    def _new(self, inputs: Inputs, finding: Finding, is_blind: bool) -> _Open:
        runner, kind = self._agent.runner, CAUSES[finding[0]].kind
        has_work = runner.goal >= 0 or bool(runner.order_id)
        self._last_id += 1
        return _Open(Standstill(
            self._agent.robot, self._last_id, self.time_ms, 0, False, *finding,
            order_id=runner.order_id or None,
            carrying=inputs.load is not None and bool(inputs.load.carrying),
            lost_time=kind is Kind.FAULT or kind is Kind.DELAY and has_work),
            inputs.odometry, is_blind)

    def _end(self, one: _Open, end_ms: int) -> None:
        if one.reported_ms is not None or end_ms - one.stop.begin_ms >= (
                _FAULT_MS if _is_fault(one.stop) else SETTLE_MS):
            self._report(one, end_ms, ended=True)
            self._drives_since_ms = end_ms

    def _report(self, one: _Open, end_ms: int, ended: bool) -> None:
        stop = replace(one.stop, ended=ended,
                       duration_ms=min(DURATION_MAX_MS, max(0, end_ms - one.stop.begin_ms)),
                       driven_ms=max(0, one.stop.begin_ms - self._drives_since_ms))
        if one.seen is not None:
            stop = located(stop, self._agent.site, one.seen.pose,
                           self._error_m(one.seen, one.is_blind))
        self.outbox.put(stop)
        if ended or one.reported_ms is None:
            self._log(stop)
        one.reported_ms = stop.duration_ms

    def _error_m(self, seen: Odometry, is_blind: bool) -> Optional[float]:
        """Return how far from its last odometry the robot may have stopped."""
        if not is_blind:
            return seen.pose_error_m
        if not self._agent.uses_cmd_vel:  # it may have driven on by itself
            return None
        config = self._agent.config
        return seen.pose_error_m + stop_distance_m(
            config.speed_mps if abs(seen.motion.speed_mps) >= STILL_MPS else 0.0,
            config.odometry_stale_s + config.react_s, config.brake_mps2)


def _is_fault(stop: Standstill) -> bool:
    return CAUSES[stop.cause].kind is Kind.FAULT
