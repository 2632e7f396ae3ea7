# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The order that a robot received from a master control: its progress and next step.

What is released is driven: nobody takes it back. The robot stops at each node that has actions,
and does them there one after the other, whatever their `blockingType` allows. It also stops where
it has to turn to a node's `theta`, and has traversed that node only after the turn.

After a failed action that the rest of the order needs, the order is halted: the robot keeps it,
but neither drives nor acts until it is canceled.
"""

from dataclasses import replace
from math import atan2, cos, hypot, inf, pi, sin
from typing import Dict, FrozenSet, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.track.roadmap import Edge
from robot_swarm_orch.edge.track.track_geometry import Base, BEND_RAD
from robot_swarm_orch.integrations.vda5050.orders import (
    away_m, HEADING_RAD, Order, OrderRefused, Waypoint)
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.state import ENDED
from robot_swarm_orch.types import Odometry, Pose
from robot_swarm_orch.util.documents import Document

# How far beyond its last node it may come to rest [m].
_SLACK_M = 0.03
# Below this yaw rate a turn has ended [rad/s].
_TURNS_RADPS = 0.05
_STARTED = ('RUNNING', 'PAUSED')

Key = Tuple[int, int]
"""Identifies an action by its node's sequenceId and its index there: ids may be reused."""


class Leg(Edge):
    """A straight part of an order. It is no edge of a site, so it has no nodes and locks none."""

    a = b = -1
    lock: FrozenSet[int] = frozenset()
    extras = wanted = release_m = ()

    def __init__(self, x_m: float, y_m: float, to: Optional[Waypoint], yaw_rad: float):
        """Lead from a point to a waypoint, or nowhere; yaw_rad: of a leg that has no length."""
        self.x_m, self.y_m, self.length_m = x_m, y_m, 0.0
        self.speed_mps, self.yaw_rad = inf, yaw_rad
        if to is not None:
            dx, dy = to.x_m - x_m, to.y_m - y_m
            self.length_m, self.speed_mps = hypot(dx, dy), to.speed_mps
            if self.length_m > _SLACK_M:
                self.yaw_rad = atan2(dy, dx)
        self.ux, self.uy = cos(self.yaw_rad), sin(self.yaw_rad)


class ActiveOrder:
    """One robot's order; before the first one it has none."""

    def __init__(self, config: RobotConfig, version: str = '3.0'):
        """Have no order yet; version: of the standard whose rules decide what is accepted."""
        self.order_id, self.update_id = '', 0
        self.last_node, self.last_sequence = '', 0
        self.horizon: Tuple[Waypoint, ...] = ()
        self.todo: List[Tuple[Key, Action]] = []       # at the node where the robot stands
        self.actions: Dict[Key, Document] = {}   # as the state tells them
        self._config, self._version = config, version
        self._legs: List[Tuple[Leg, Waypoint]] = []    # released, and not passed
        self._newest: Optional[Order] = None           # as it came
        self._end: Optional[Waypoint] = None           # the last one that was released
        self.turning_at: Optional[Waypoint] = None     # whose theta it has yet to take
        self.is_cancelled = self.is_halted = False

    @property
    def is_idle(self) -> bool:
        """Return whether nothing is left to drive, to do or to wait for."""
        return self.turning_at is None and self._reports_idle

    @property
    def _reports_idle(self) -> bool:
        """Return whether the state shows no order; it cannot show a turn on the first node."""
        return not self.ahead and all(
            told['actionStatus'] in ENDED for told in self.actions.values())

    @property
    def ahead(self) -> List[Waypoint]:
        """Return the waypoints that were not traversed, those of the horizon too."""
        turning = self.turning_at
        return [*([turning] if turning and turning.sequence > self.last_sequence else ()),
                *(stop for _, stop in self._legs), *self.horizon]

    # What it is told

    def hear(self, order: Order, pose: Pose) -> bool:
        """Take an order or update; return False for a repeat, which is ignored; OrderRefused."""
        first, newest = order.stops[0], self._newest
        if newest is not None and order.order_id == self.order_id:
            if order.update_id == self.update_id:
                if self._version == '3.0' and order != newest:
                    raise OrderRefused('SAME_ORDER_UPDATE_ID', 'this orderUpdateId was already '
                                       'received with different contents')
                return False
            if order.update_id < self.update_id:
                raise OrderRefused('OUTDATED_ORDER_UPDATE', f'update {self.update_id} was already '
                                   'received')
            if self.is_cancelled:
                raise OrderRefused('ORDER_UPDATE_FOLLOWING_CANCEL', 'the order was cancelled')
            if self.is_halted:
                raise OrderRefused('ORDER_UPDATE_FOLLOWING_FAILURE', 'an action of the order has '
                                   'failed: cancel the order, and send a new one')
            end = self._end
            if end is None or (first.node_id, first.sequence) != (end.node_id, end.sequence):
                raise OrderRefused('VALIDATION_FAILURE', f'the update begins at {first.node_id}, '
                                   f'but the base ended at {end.node_id if end else "no node"}')
        else:
            self._begin(order, first, pose)
        self._take(order)
        return True

    def _begin(self, order: Order, first: Waypoint, pose: Pose) -> None:
        """Take the first node of a new order."""
        if not self._reports_idle:
            raise OrderRefused('OTHER_ORDER_ACTIVE', f'order {self.order_id} is still active')
        if self._version == '3.0' and order.update_id != 0:
            raise OrderRefused('OUTDATED_ORDER_UPDATE', 'a new order must begin with update 0')
        away = away_m(first, pose.x_m, pose.y_m)
        if away > max(first.deviation_m, self._config.arrive_m):
            raise OrderRefused('START_NODE_OUT_OF_RANGE',
                               f'the robot is {away:.2f} m away from {first.node_id}')
        self.actions.clear()
        self.is_cancelled = self.is_halted = False
        self.last_node, self.last_sequence = first.node_id, first.sequence
        self._end = first
        self._note_actions(first)
        self._arrive(first, pose.yaw_rad)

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
        self.is_cancelled = True
        self._legs, self.horizon, self.turning_at = [], (), None
        self.todo = [(key, action) for key, action in self.todo
                     if self.actions[key]['actionStatus'] in _STARTED]
        for state in self.actions.values():
            if state['actionStatus'] not in (*ENDED, *_STARTED):
                state['actionStatus'] = 'FAILED'
        return self.started_action

    def end_action(self, halts: bool) -> None:
        """Go on to the next action; halts: to none, and no further."""
        self.todo.pop(0)
        self.is_halted = halts

    def end_after(self, pose: Pose, distance_m: float) -> None:
        """Cut the order at the first node that is at least so far ahead, or at its next action."""
        self.is_cancelled, self.horizon = True, ()
        left_m = distance_m + (self._legs[0][0].along_m(pose.x_m, pose.y_m) if self._legs else 0.0)
        for index, (leg, stop) in enumerate(self._legs):
            left_m -= leg.length_m
            if left_m <= 0.0 or stop.actions:
                self._legs[index:] = [(leg, replace(stop, actions=()))]
                break

    # What it does

    def look(self, body: Odometry) -> List[Waypoint]:
        """Take in where the robot is; return the waypoints that it has passed since."""
        pose, slow = body.pose, abs(body.motion.speed_mps) < 3.0 * STILL_MPS
        passed = self._end_turn(body)
        while self._legs and not self.is_busy:
            leg, stop = self._legs[0]
            short_m = min(self._config.arrive_m, max(_SLACK_M, stop.deviation_m)) if slow else 0.0
            if leg.along_m(pose.x_m, pose.y_m) < leg.length_m - short_m:
                break
            if self._stops_after(0):
                self._arrive(stop, pose.yaw_rad)
            self._legs.pop(0)
            if self.turning_at is None:
                passed.append(stop)
        return passed

    def _stops_after(self, index: int) -> bool:
        """Return whether the robot stops at the end of a released leg."""
        leg, stop = self._legs[index]
        if stop.actions or index == len(self._legs) - 1:
            return True
        if leg.length_m <= _SLACK_M:  # it has no direction
            return stop.yaw_rad is not None
        after = self._legs[index + 1][0]
        is_straight = abs(wrap_rad(after.yaw_rad - leg.yaw_rad)) <= BEND_RAD
        return not any(stop.admits(one.yaw_rad + pi * stop.is_backwards)
                       for one in ((leg, after) if is_straight else (leg,)))

    def _arrive(self, stop: Waypoint, yaw_rad: float) -> None:
        """Stay at a waypoint until the robot has its heading and has done its actions."""
        self.todo = [((stop.sequence, index), action) for index, action in enumerate(stop.actions)]
        self.turning_at = None if stop.admits(yaw_rad) else stop

    def _end_turn(self, body: Odometry) -> List[Waypoint]:
        """End a turn that has reached its heading; return the waypoint that this traverses."""
        stop = self.turning_at
        if (stop is None or stop.yaw_rad is None or abs(body.motion.yaw_rate_radps) >= _TURNS_RADPS
                or abs(wrap_rad(stop.yaw_rad - body.pose.yaw_rad)) >= HEADING_RAD):
            return []
        self.turning_at = None
        return [stop] if stop.sequence > self.last_sequence else []

    @property
    def current(self) -> Optional[Tuple[Leg, Waypoint]]:
        """Return the released leg that the robot is on, and its end."""
        return self._legs[0] if self._legs else None

    @property
    def is_backwards(self) -> bool:
        """Return whether the robot is to reverse now."""
        return bool(self._legs) and self._legs[0][1].is_backwards and not self.is_busy

    @property
    def is_busy(self) -> bool:
        """Return whether the robot stays at its node, to turn or to do something."""
        return bool(self.todo) or self.turning_at is not None or self.is_halted

    @property
    def has_motion_left(self) -> bool:
        """Return whether the order lets the robot drive or turn now."""
        return self.turning_at is not None or bool(self._legs) and not self.is_busy

    @property
    def started_action(self) -> Optional[Action]:
        """Return the action that is RUNNING or PAUSED."""
        if not self.todo:
            return None
        key, action = self.todo[0]
        return action if self.actions[key]['actionStatus'] in _STARTED else None

    @property
    def is_action_paused(self) -> bool:
        """Return whether the started action is PAUSED."""
        return bool(self.todo) and self.actions[self.todo[0][0]]['actionStatus'] == 'PAUSED'

    @property
    def next_action(self) -> Optional[Action]:
        """Return what is to be done now, None while the robot drives or turns."""
        is_due = self.todo and self.turning_at is None and not self.is_halted
        return self.todo[0][1] if is_due else None

    def base(self, body: Odometry, is_paused: bool = False) -> Base:
        """Return how far the robot may go now, without edges while it stays."""
        legs: List[Leg] = []
        face, turning = None, self.turning_at
        if turning is not None and turning.yaw_rad is not None and not is_paused:
            face = Leg(body.pose.x_m, body.pose.y_m, None, turning.yaw_rad)
        elif not (self.is_busy or is_paused):
            for index, (leg, stop) in enumerate(self._legs):
                if stop.is_backwards != self.is_backwards:
                    break
                legs.append(leg)
                if self._stops_after(index):
                    break
        base = Base(-1, tuple(legs), face, _SLACK_M)
        base.final_yaw_rad = None if face is None else face.yaw_rad
        return base

    @property
    def rate_radps(self) -> float:
        """Return how fast the robot may turn where it is."""
        return self._legs[0][1].rate_radps if self._legs else inf
