# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The order that a robot received from a master control: its progress and next step.

What is released is driven: nobody takes it back. The robot stops at each node that has actions,
and does them there one after the other, whatever their `blockingType` allows.
"""

from math import atan2, cos, hypot, inf, isnan, nan, sin
from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.types import Odometry, Pose
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.vda5050.orders import away_m, Order, OrderRefused, Waypoint
from robot_swarm_orch.vda5050.released_base import Action
from robot_swarm_orch.vda5050.state import ENDED

# How far beyond its last node it may come to rest [m].
_SLACK_M = 0.03
# A heading this near the one that was asked for is that one, if the robot hardly turns [rad].
_FACES_RAD, _TURNS_RADPS = 0.03, 0.05

Key = Tuple[int, int]
"""Identifies an action by its node's sequenceId and its index there: ids may be reused."""


class Leg:
    """A straight piece of way, as the motion driver sees streets."""

    def __init__(self, x_m: float, y_m: float, to: Optional[Waypoint], yaw_rad: float):
        """Lead from a point to a waypoint, or nowhere; yaw_rad: of a leg that has no length."""
        self.x_m, self.y_m, self.length_m = x_m, y_m, 0.0
        self.speed_mps, self.yaw_rad = inf, yaw_rad
        if to is not None:
            dx, dy = to.x_m - x_m, to.y_m - y_m
            self.length_m, self.speed_mps = hypot(dx, dy), to.speed_mps
            if self.length_m > _SLACK_M:
                self.yaw_rad = atan2(dy, dx)
        self._ux, self._uy = cos(self.yaw_rad), sin(self.yaw_rad)

    def along_m(self, x_m: float, y_m: float) -> float:
        """Return how far along it a point lies [m]."""
        return (x_m - self.x_m) * self._ux + (y_m - self.y_m) * self._uy

    def left_m(self, x_m: float, y_m: float) -> float:
        """Return how far to its left a point lies [m]."""
        return (y_m - self.y_m) * self._ux - (x_m - self.x_m) * self._uy


class ActiveOrder:
    """One robot's order; before the first one it has none."""

    def __init__(self, config: RobotConfig):
        """Have no order yet."""
        self.order_id, self.update_id = '', 0
        self.last_node, self.last_sequence = '', 0
        self.horizon: Tuple[Waypoint, ...] = ()
        self.todo: List[Tuple[Key, Action]] = []       # at the node where the robot stands
        self.actions: Dict[Key, Document] = {}   # as the state tells them
        self._config = config
        self._legs: List[Tuple[Leg, Waypoint]] = []    # released, and not passed
        self._newest: Optional[Order] = None           # as it came
        self._end: Optional[Waypoint] = None           # the last one that was released
        self._reached: Optional[Waypoint] = None       # the last one at which it stayed
        self._is_cancelled = False
        self._facing_rad = nan                         # how it is to stand before it goes on

    @property
    def is_idle(self) -> bool:
        """Return whether nothing is left to drive, to do or to wait for."""
        return not (self._legs or self.horizon) and isnan(self._facing_rad) and all(
            told['actionStatus'] in ENDED for told in self.actions.values())

    @property
    def ahead(self) -> List[Waypoint]:
        """Return the waypoints that were not passed, those of the horizon too."""
        return [*(stop for _, stop in self._legs), *self.horizon]

    # What it is told

    def hear(self, order: Order, pose: Pose) -> None:
        """Take an order or an update, from where the robot is; OrderRefused."""
        first, newest = order.stops[0], self._newest
        if newest is not None and order.order_id == self.order_id:
            if order.update_id == self.update_id:
                if order != newest:
                    raise OrderRefused('SAME_ORDER_UPDATE_ID', 'this orderUpdateId was already '
                                       'received with different contents')
                return
            if order.update_id < self.update_id:
                raise OrderRefused('OUTDATED_ORDER_UPDATE', f'update {self.update_id} was already '
                                   'received')
            if self._is_cancelled:
                raise OrderRefused('ORDER_UPDATE_FOLLOWING_CANCEL', 'the order was cancelled')
            end = self._end
            if end is None or (first.node_id, first.sequence) != (end.node_id, end.sequence):
                raise OrderRefused('VALIDATION_FAILURE', f'the update begins at {first.node_id}, '
                                   f'but the base ended at {end.node_id if end else "no node"}')
        else:
            self._begin(order, first, pose)
        self._take(order)

    def _begin(self, order: Order, first: Waypoint, pose: Pose) -> None:
        """Take the first node of a new order."""
        if not self.is_idle:
            raise OrderRefused('OTHER_ORDER_ACTIVE', f'order {self.order_id} is still active')
        if order.update_id != 0:
            raise OrderRefused('OUTDATED_ORDER_UPDATE', 'a new order must begin with update 0')
        away = away_m(first, pose.x_m, pose.y_m)
        if away > max(first.deviation_m, self._config.arrive_m):
            raise OrderRefused('START_NODE_OUT_OF_RANGE',
                               f'the robot is {away:.2f} m away from {first.node_id}')
        self.actions.clear()
        self._is_cancelled = False
        self.last_node, self.last_sequence = first.node_id, first.sequence
        self._end = first
        self._note_actions(first)
        if first.actions:
            self._arrive(first)

    def _take(self, order: Order) -> None:
        """Add the waypoints beyond the first one."""
        self.order_id, self.update_id, self._newest = order.order_id, order.update_id, order
        # An update replaces the horizon, with its actions.
        self.actions = {key: told for key, told in self.actions.items()
                        if key[0] <= order.stops[0].sequence}
        for stop in order.stops[1:]:
            if stop.released:
                assert self._end is not None
                yaw_rad = self._legs[-1][0].yaw_rad if self._legs else 0.0
                self._legs.append((Leg(self._end.x_m, self._end.y_m, stop, yaw_rad), stop))
                self._end = stop
            self._note_actions(stop)
        self.horizon = tuple(stop for stop in order.stops if not stop.released)

    def _note_actions(self, stop: Waypoint) -> None:
        for index, action in enumerate(stop.actions):
            self.actions[stop.sequence, index] = {
                'actionId': action.action_id, 'actionType': action.kind,
                'actionStatus': 'WAITING'}

    def cancel(self) -> Optional[Action]:
        """Forget all but the action that is under way, and return that one."""
        self._is_cancelled = True
        self._legs, self.horizon, self._facing_rad = [], (), nan
        self.todo = [(key, action) for key, action in self.todo
                     if self.actions[key]['actionStatus'] == 'RUNNING']
        for told in self.actions.values():
            if told['actionStatus'] not in (*ENDED, 'RUNNING'):
                told['actionStatus'] = 'FAILED'
        return self.todo[0][1] if self.todo else None

    # What it does

    def look(self, body: Odometry) -> List[Waypoint]:
        """Take in where the robot is; return the waypoints that it has passed since."""
        self._turn(body)
        pose, slow = body.pose, abs(body.motion.speed_mps) < 3.0 * STILL_MPS
        passed = []
        while self._legs and not self.is_busy:
            leg, stop = self._legs[0]
            short_m = min(self._config.arrive_m, max(_SLACK_M, stop.deviation_m)) if slow else 0.0
            if leg.along_m(pose.x_m, pose.y_m) < leg.length_m - short_m:
                break
            self._legs.pop(0)
            passed.append(stop)
            if stop.actions or not (self._legs or self.horizon):
                self._arrive(stop)
        return passed

    def _arrive(self, stop: Waypoint) -> None:
        """Stay at a waypoint until all that is to be done there is done."""
        self.todo = [((stop.sequence, index), action) for index, action in enumerate(stop.actions)]
        self._facing_rad, self._reached = stop.yaw_rad, stop

    def _turn(self, body: Odometry) -> None:
        """Note whether the robot stands as it has to."""
        if (abs(wrap_rad(self._facing_rad - body.pose.yaw_rad)) < _FACES_RAD
                and abs(body.motion.yaw_rate_radps) < _TURNS_RADPS):
            self._facing_rad = nan

    @property
    def turning_at(self) -> Optional[Waypoint]:
        """Return the waypoint whose theta the robot has yet to take."""
        return None if isnan(self._facing_rad) else self._reached

    @property
    def is_backwards(self) -> bool:
        """Return whether the robot is to reverse now."""
        return bool(self._legs) and self._legs[0][1].is_backwards and not self.is_busy

    @property
    def is_busy(self) -> bool:
        """Return whether the robot stays at its node, to turn or to do something."""
        return bool(self.todo) or not isnan(self._facing_rad)

    @property
    def next_action(self) -> Optional[Action]:
        """Return what is to be done now, None while the robot drives or turns."""
        return self.todo[0][1] if self.todo and isnan(self._facing_rad) else None

    def base(self, body: Odometry, is_paused: bool = False) -> Base:
        """Return how far the robot may go now, without edges while it stays."""
        legs: List[Leg] = []
        face = None
        if not isnan(self._facing_rad) and not is_paused:
            face = Leg(body.pose.x_m, body.pose.y_m, None, self._facing_rad)
        elif not (self.todo or is_paused):
            for leg, stop in self._legs:
                if stop.is_backwards != self.is_backwards:
                    break
                legs.append(leg)
                if stop.actions:
                    break
        return Base(-1, tuple(legs), face, _SLACK_M)  # type: ignore[arg-type]

    @property
    def rate_radps(self) -> float:
        """Return how fast the robot may turn where it is."""
        return self._legs[0][1].rate_radps if self._legs else inf
