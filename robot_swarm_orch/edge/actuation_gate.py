# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The one exit for all that moves a robot or its load: velocities and requests to its payload device.

The agent of a fleet robot and the agent under another master control both pass their outputs
through it, including those of docking.

    Condition                           Wheels            New action   Running action
    emergency stop                      standstill        waits        is paused
    `startPause` of a master control    brake             waits        is paused
    not in automatic mode               standstill        waits        goes on
    paused by an operator, or no lease  as the limiter    waits        goes on

A cancellation always passes. A paused action resumes when no row applies. It is canceled instead
if the robot has been moved meanwhile, or if the agent no longer waits for it. Charging moves
nothing, so it is never paused; docking is canceled by its supervisor, which can start it again.
"""

from dataclasses import replace
from math import hypot, inf
from typing import NamedTuple, Optional, Tuple

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.control.dead_band import DeadBand
from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIXES
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.types import LoadAction, LoadRequest, LoadStatus, Pose, STANDSTILL

_REPEAT_S = 0.5
# A device that cannot pause never confirms. After a restart it would not know the action's id, and
# might take PAUSE for a new action, so that is not repeated for long.
_PAUSES_MAX = 4
_CANCEL_WAIT_S = 10.0  # for a device to end an action that the gate has canceled
_TURNED_RAD = 0.2  # a robot that has turned further no longer faces its place


class Conditions(NamedTuple):
    """What decides whether a robot may act. The defaults allow nothing."""

    is_stopped: bool = False     # it holds an emergency stop
    is_automatic: bool = False   # it is active and localized, and nobody else drives it
    has_lease: bool = False      # its coordinators or its master control can reach it
    is_paused: bool = False      # it is to begin nothing
    pauses_action: bool = False  # the pause also interrupts a running action


class ActuationGate:
    """The gate of one robot. In each tick, call `update` before anything asks `is_open`."""

    def __init__(self, config: RobotConfig, dead_band: DeadBand):
        """Start closed."""
        self.conditions = Conditions()
        self._tolerance_m, self._dead_band = config.position_error_m, dead_band
        self._held: Optional[Tuple[str, Pose]] = None  # an interrupted action, and where
        self._sent: Optional[LoadRequest] = None       # the gate's own last request
        self._sent_s, self._pauses = -inf, 0           # PAUSEs that it has not confirmed
        self._canceled: Tuple[str, float] = ('', inf)  # an action that must not go on, since when

    def update(self, conditions: Conditions) -> None:
        """Set the conditions of this tick."""
        self.conditions = conditions

    @property
    def is_open(self) -> bool:
        """Return whether an action may begin or resume."""
        now = self.conditions
        return now.is_automatic and now.has_lease and not (now.is_stopped or now.is_paused)

    def has_abandoned(self, action_id: str, now_s: float) -> bool:
        """Return whether an action was canceled here so long ago that it should have ended."""
        canceled_id, since_s = self._canceled
        return action_id == canceled_id and now_s - since_s >= _CANCEL_WAIT_S

    def apply(self, inputs: Inputs, outputs: Outputs, is_waiting: bool,
              is_charging: bool, awaited_id: Optional[str]) -> Outputs:
        """
        Return an agent's outputs as they may be published.

        is_waiting: something in its way keeps the robot slow. is_charging: the payload device's
        newest action is to charge. awaited_id: the action that the agent wants done, or '';
        None while it cannot tell, which leaves a paused action paused.
        """
        motion = outputs.motion
        if self.conditions.is_stopped or not self.conditions.is_automatic:
            motion = STANDSTILL
        motion = self._dead_band.apply(motion, is_waiting)
        request = self._filter(inputs, outputs.load_request)
        if request is None and not is_charging:
            request = self._pause_or_resume(inputs, awaited_id)
        if motion is outputs.motion and request is outputs.load_request:
            return outputs
        return replace(outputs, motion=motion, load_request=request)

    def _filter(self, inputs: Inputs, request: Optional[LoadRequest]) -> Optional[LoadRequest]:
        """Return what is left of a request, which the agent repeats until the device names it."""
        if request is None or request.action == LoadAction.CANCEL:
            return request
        if not self.is_open:
            self._hold(inputs, request.action_id)
            return None
        if self._must_cancel(inputs, request.action_id, is_awaited=True):
            return replace(request, action=LoadAction.CANCEL)
        return request

    def _pause_or_resume(self, inputs: Inputs,
                         awaited_id: Optional[str]) -> Optional[LoadRequest]:
        """
        Return what the device's action has to be told, and repeat it while the state disagrees.

        It names an action that the device has reported, so a device that cannot pause takes it
        for a repeated request and ignores it.
        """
        reading = inputs.load
        if (reading is None or not reading.status.is_active
                or reading.action_id.startswith(ACTION_PREFIXES)):
            return None
        action_id, is_paused = reading.action_id, reading.status == LoadStatus.PAUSED
        if self.conditions.is_stopped or self.conditions.pauses_action:
            self._hold(inputs, action_id)
            return self._pause(inputs.now_s, action_id, is_paused)
        self._pauses = 0
        if not is_paused:
            self._held = None
            return None
        self._hold(inputs, action_id)
        if not self.is_open or awaited_id is None:
            return None
        must_cancel = self._must_cancel(inputs, action_id, is_awaited=action_id == awaited_id)
        action = LoadAction.CANCEL if must_cancel else LoadAction.RESUME
        return self._when_due(inputs.now_s, LoadRequest(action_id, action))

    def _pause(self, now_s: float, action_id: str, is_paused: bool) -> Optional[LoadRequest]:
        """Return PAUSE if it is due. The state may be older than a RESUME, so it is sent once."""
        request = LoadRequest(action_id, LoadAction.PAUSE)
        is_repeat = request == self._sent
        if is_paused or not is_repeat:
            self._pauses = 0
        if is_repeat and is_paused or self._pauses >= _PAUSES_MAX:
            return None
        due = self._when_due(now_s, request)
        self._pauses += due is not None
        return due

    def _when_due(self, now_s: float, request: LoadRequest) -> Optional[LoadRequest]:
        """Return a request if it is new, or if it is time to repeat it."""
        if request == self._sent and now_s - self._sent_s < _REPEAT_S:
            return None
        self._sent, self._sent_s = request, now_s
        return request

    def _hold(self, inputs: Inputs, action_id: str) -> None:
        """Note where the robot was when an action was interrupted."""
        if inputs.odometry is not None and (self._held is None or self._held[0] != action_id):
            self._held = action_id, inputs.odometry.pose

    def _must_cancel(self, inputs: Inputs, action_id: str, is_awaited: bool) -> bool:
        """Return whether an interrupted action must not go on. That is never taken back."""
        if self._canceled[0] != action_id and (
                not is_awaited or self._was_moved(inputs, action_id)):
            self._canceled = action_id, inputs.now_s
        return self._canceled[0] == action_id

    def _was_moved(self, inputs: Inputs, action_id: str) -> bool:
        """Return whether the robot has left the pose at which an action was interrupted."""
        if self._held is None or self._held[0] != action_id:
            return False
        if inputs.odometry is None:
            return True
        before, now = self._held[1], inputs.odometry.pose
        return not (hypot(now.x_m - before.x_m, now.y_m - before.y_m) <= self._tolerance_m
                    and abs(wrap_rad(now.yaw_rad - before.yaw_rad)) <= _TURNED_RAD)
