# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot under a VDA 5050 master control: receives orders, runs actions, reports its state.

Its host passes it each message (`hear`) and, every `config.tick_s`, its odometry (`look`). The
host drives along `errand.base` unless the robot `is_held`, and publishes what `tell` returns.

This class connects the parts. Read `reporting_rules.py` first, then `active_order.py`,
`instant_action_runner.py`, `device_actions.py`, `error_list.py` and `state_publisher.py`.
"""

from datetime import datetime
from math import hypot, inf, nan
from typing import Dict, FrozenSet, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import wrap_rad
from robot_swarm_orch.edge.plugins import PayloadDriver
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.active_order import ActiveOrder
from robot_swarm_orch.integrations.vda5050.device_actions import DeviceActions
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.error_list import ErrorList
from robot_swarm_orch.integrations.vda5050.instant_action_runner import InstantActionRunner
from robot_swarm_orch.integrations.vda5050.json_fields import opened
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.operating_modes import mode_rules, ModeRules
from robot_swarm_orch.integrations.vda5050.options import ACTIONS
from robot_swarm_orch.integrations.vda5050.orders import order_of, OrderRefused, Waypoint
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.reporting_rules import (
    ACTION_RULES, ActionRule, CUSTOM_ACTION, Facts, Progress, Until)
from robot_swarm_orch.integrations.vda5050.settings import RobotType
from robot_swarm_orch.integrations.vda5050.state import CLEARING, ENDED, INTERVENED
from robot_swarm_orch.integrations.vda5050.state_messages import factsheet, is_driving, state_words
from robot_swarm_orch.integrations.vda5050.state_publisher import StatePublisher
from robot_swarm_orch.types import LoadAction, LoadReading, LoadStatus, Odometry, Pose
from robot_swarm_orch.util.documents import Document

# Localization refines a given pose at once, so that pose counts as taken within this [m; rad].
_GIVEN_POSE_M, _GIVEN_POSE_RAD = 0.25, 0.25
# A robot that a person has moved further than this has left its last node [m].
_MOVED_BY_HAND_M = 0.5
_RUNNING = Progress('RUNNING')
_ABANDONED = Progress('FAILED', 'the action was interrupted and cannot go on, and the payload '
                      'device has not ended it: check the load', is_fault=True)


class VdaRobot:
    """
    One robot as a master control sees it, without its body.

    The host sets `battery`, `charging`, `emergency_stop`, `field_violation`, `is_localized` and
    `complaints`. `paused` is the request for a pause, by `startPause` or by a button.
    """

    also_instant: FrozenSet[str] = frozenset()  # load actions that may be instant actions too
    reverses = False  # it drives edges whose orientation is pi
    swerves = False   # it drives around obstacles within corridors
    size_m: Tuple[float, ...] = ()  # length and width in the factsheet; (): from the radius

    def __init__(self, address: Address, config: RobotConfig, map_id: str, device: PayloadDriver,
                 visualization_s: float = inf):
        """Start without an order; visualization_s: the period of that topic."""
        self.address, self.config, self.map_id, self.device = address, config, map_id, device
        self.type = RobotType()  # for the factsheet
        self.load_actions = {kind: action for action, kind in ACTIONS.items()}  # by its names
        self.errand = ActiveOrder(config, address.version)
        self.instant_actions = InstantActionRunner(self)
        self.error_list = ErrorList(address.version)
        self.device_actions = DeviceActions(device)
        self.publisher = StatePublisher(address, visualization_s)
        self.paused, self.mode = False, 'AUTOMATIC'
        self.battery, self.charging = nan, False
        self.emergency_stop, self.field_violation, self.is_localized = 'NONE', False, True
        self.body: Optional[Odometry] = None
        self.complaints: List[Document] = []  # errors that last as long as their cause
        self.now_s = 0.0
        self._moved_s = -inf       # when the base last moved, or was allowed to
        self._action_due_s = inf   # since when it has been stopped where an action is due
        self._has_paused = False   # the requested pause has taken effect
        self._is_charge_running = False  # its `startCharging` has finished, and the device works
        self._manual_from: Optional[Pose] = None   # where a person took over
        self._cleared_ahead: List[Waypoint] = []   # of the order that a mode has cleared

    # Conditions

    @property
    def _mode_rules(self) -> ModeRules:
        return mode_rules(self.address.version, self.mode)

    @property
    def takes_orders(self) -> bool:
        """Return whether its operating mode allows orders."""
        return self._mode_rules.takes_orders

    @property
    def is_held(self) -> bool:
        """Return whether the robot must neither drive nor start an action."""
        if (self.paused or self.emergency_stop != 'NONE' or not self.is_localized
                or not self._mode_rules.drives):
            return True
        # A new order waits until the robot has stopped for the old one, and knows its position.
        instant = self.instant_actions
        return (instant.has_unfinished(self.address.dialect['init_position'])
                or instant.has_unfinished('cancelOrder') and not self.errand.is_cancelled)

    @property
    def _may_act(self) -> bool:
        """Return whether the payload device may be asked to start an action."""
        return not self.is_held

    @property
    def _is_at_rest(self) -> bool:
        # A velocity that was commanded before a stop may still move the base.
        return self.now_s - self._moved_s >= self.config.react_s

    @property
    def _is_still(self) -> bool:
        started = self.errand.started_action
        return self._is_at_rest and (started is None or not self.rule_of(started.kind).moves
                                     or self.errand.is_action_paused)

    @property
    def is_driving(self) -> bool:
        """Return whether the base is known to move."""
        return self.is_localized and self.body is not None and is_driving(self.body)

    def is_at(self, pose: Pose) -> bool:
        """Return whether the robot is localized at a pose."""
        if self.body is None or not self.is_localized:
            return False
        return (_distance_m(self.body.pose, pose) <= _GIVEN_POSE_M
                and abs(wrap_rad(self.body.pose.yaw_rad - pose.yaw_rad)) <= _GIVEN_POSE_RAD)

    def facts(self, reading: Optional[LoadReading] = None) -> Facts:
        """Return what decides whether an action has finished."""
        return Facts(
            is_at_rest=self._is_at_rest, is_still=self._is_still,
            is_resuming=self.errand.is_action_paused and self._may_act,
            is_order_cleared=self.errand.is_idle or not self.errand.is_cancelled,
            is_charging=self.charging, is_charge_starting=self._is_charge_starting,
            is_carrying=self.device_actions.carries(reading))

    @property
    def _is_charge_starting(self) -> bool:
        started = self.errand.started_action
        return started is not None and self.load_actions.get(started.kind) == LoadAction.CHARGE

    def rule_of(self, kind: str) -> ActionRule:
        """Return the rule of an action on a node, which may have the maker's own name."""
        if kind in self.load_actions:
            return ACTION_RULES[ACTIONS[self.load_actions[kind]]]
        return ACTION_RULES[kind] if kind == 'waitForTrigger' else CUSTOM_ACTION

    # Orders

    def hear(self, topic: str, payload: bytes) -> None:
        """Receive an order or instant actions; what is rejected becomes an error."""
        message: Document = {}
        is_instant = topic == self.address.topic('instantActions')
        try:
            message = opened(payload, self.address)
            if is_instant:
                self._hear_instant_actions(message)
            elif topic == self.address.topic('order'):
                self._hear_order(message)
        except OrderRefused as error:
            self._refuse(message, error)
        except WireError as error:
            self._refuse(message, self._malformed(error, is_instant))

    def _hear_instant_actions(self, message: Document) -> None:
        self.instant_actions.receive(message)

    def _malformed(self, error: WireError, is_instant: bool) -> OrderRefused:
        has_own_type = is_instant and self.address.version == '3.0'
        return OrderRefused('INVALID_INSTANT_ACTION' if has_own_type else 'VALIDATION_FAILURE',
                            str(error))

    def _hear_order(self, message: Document) -> None:
        if not self.takes_orders:
            raise OrderRefused('MOBILE_ROBOT_NOT_AVAILABLE', f'its mode is {self.mode}')
        order = order_of(message, self.address, self.map_id,
                         frozenset((*self.load_actions, *self.config.tools)), self.reverses,
                         self.swerves)
        is_new = order.order_id != self.errand.order_id
        if self.body is None or is_new and not self.is_localized:
            raise OrderRefused('START_NODE_OUT_OF_RANGE', 'the robot is not localized')
        if not self.errand.hear(order, self.body.pose):
            return
        self.error_list.clear(Until.NEW_ORDER if is_new else Until.ORDER_UPDATE)
        if is_new:
            self._cleared_ahead = []
            if self.charging:
                self.stop_charging()
            if not self.address.dialect['clear_actions']:
                self.instant_actions.drop_ended()

    def _refuse(self, message: Document, error: OrderRefused) -> None:
        """Report why a message was rejected."""
        ids: Document = {name: message[name] for name in ('orderId', 'orderUpdateId')
                         if name in message}
        self.error_list.report(error.kind, str(error), {**ids, **error.references})

    def cancel(self, order_id: object = None) -> Progress:
        """Begin to cancel the order; return the status of the action that asks for it."""
        errand = self.errand
        if errand.is_idle or errand.is_cancelled or order_id not in (None, errand.order_id):
            return Progress('FAILED', 'no such order is active', is_fault=True)
        self._clear_order()
        return _RUNNING

    def _clear_order(self) -> None:
        if self.errand.cancel() is not None:
            self.device_actions.cancel(self.now_s)

    def set_mode(self, mode: str) -> None:
        """Enter an operating mode; most of those in which a person takes over clear the order."""
        if mode == self.mode:
            return
        self.mode, self._manual_from = mode, None
        rules = self._mode_rules
        if rules.clears_order and not self.errand.is_idle:
            self._cleared_ahead = self._cleared_ahead or self.errand.ahead
            self._clear_order()
        if rules.forgets_node:
            self.errand.last_node = ''
        if rules.takes_orders:
            self._cleared_ahead = []
            self.error_list.clear(Until.MODE_TAKES_ORDERS)

    # What instant actions start

    def put(self, where: Document) -> bool:
        """Begin to take the position that `initPosition` gives; return whether the robot can."""
        return False

    def start_charging(self) -> bool:
        """Begin to charge by an instant action; return whether this robot can."""
        return False

    def stop_charging(self) -> None:
        """Begin to end a charge, also one that is only starting."""
        if self._is_charge_running or self._is_charge_starting:
            self.device_actions.cancel(self.now_s)

    # Each tick

    def look(self, body: Odometry, now_s: float) -> None:
        """Take in where the body is, and go on with what is to be done there."""
        errand = self.errand
        self.body, self.now_s = body, now_s
        for stop in errand.look(body):
            self.passed(stop, now_s)
        if is_driving(body) or errand.has_motion_left and not self.is_held:
            self._moved_s = now_s
        if self.mode == 'MANUAL' and self.address.version == '3.0':
            self._manual_from = self._manual_from or body.pose
            if _distance_m(body.pose, self._manual_from) > _MOVED_BY_HAND_M:
                errand.last_node = ''
        is_due = errand.next_action is not None and abs(body.motion.speed_mps) < STILL_MPS
        self._action_due_s = min(self._action_due_s, now_s) if is_due else inf
        self.follow_device(now_s)

    def follow_device(self, now_s: float) -> None:
        """Go on with the order's actions. `look` does so too; this needs no odometry."""
        errand, action, self.now_s = self.errand, self.errand.next_action, now_s
        if self._is_charge_running:
            self._follow_charge()
        if action is not None:
            state = errand.actions[errand.todo[0][0]]
            if state['actionStatus'] != 'WAITING' or self._may_start_action:
                self._run_action(action, state)

    def passed(self, stop: Waypoint, now_s: float) -> None:
        """Note that a waypoint lies behind the robot."""
        self.errand.last_node, self.errand.last_sequence = stop.node_id, stop.sequence

    @property
    def _may_start_action(self) -> bool:
        # A velocity that was commanded before the arrival may still move the base.
        return (self.now_s - self._action_due_s >= self.config.react_s and self._may_act
                and not self._is_charge_running)

    @property
    def _is_action_abandoned(self) -> bool:
        """Return whether an actuation gate has canceled the newest action long ago."""
        return False

    def _run_action(self, action: Action, state: Document) -> None:
        """Go on with the action at the node where the robot is stopped."""
        rule, progress = self.rule_of(action.kind), self._work(action, state)
        state['actionStatus'] = progress.status
        if progress.status in ENDED:
            self.errand.end_action(halts=progress.is_fault and rule.halts_order)
            self._report_result(state, rule, progress)

    def _report_result(self, state: Document, rule: ActionRule, progress: Progress) -> None:
        if progress.result:
            state[self.address.dialect['result']] = progress.result
        self.error_list.follow_action(state, rule, progress, 'order')

    def _work(self, action: Action, state: Document) -> Progress:
        """Start an action that is WAITING, or follow it; return its status."""
        errand, load_action = self.errand, self.load_actions.get(action.kind, LoadAction.ACT)
        if state['actionStatus'] == 'WAITING':
            self.device_actions.start(action, load_action, (errand.order_id, errand.todo[0][0]))
            return _RUNNING
        reading = self.device.reading()
        progress = self.device_actions.progress(
            reading, self.rule_of(action.kind), self.facts(reading), not self._may_act,
            self.now_s)
        if progress.status not in ENDED and self._is_action_abandoned:
            self.device_actions.cancel(self.now_s)
            return _ABANDONED
        self._is_charge_running = load_action == LoadAction.CHARGE and (
            progress.status == 'FINISHED')
        return progress

    def _follow_charge(self) -> None:
        """Report a charge that fails after its `startCharging` has finished."""
        reading = self.device.reading()
        status = self.device_actions.charge_status(reading)
        self._is_charge_running = status is not None and status.is_active
        if reading is not None and status == LoadStatus.FAILED:
            self.error_list.report('CHARGING_FAILED', f'charging failed: {reading.reason}',
                                   {'actionId': self.device_actions.action_id, 'topic': 'order'})

    def _follow_pause(self) -> None:
        """Note when a pause has taken effect. One by a button has no action to announce it."""
        self._has_paused = self.paused and (
            self._has_paused or not self.instant_actions.has_unfinished('startPause'))

    # What it reports

    @property
    def instant(self) -> Dict[str, Document]:
        """Return the states of the instant actions, by id."""
        return self.instant_actions.states

    @property
    def reports_paused(self) -> bool:
        """Return the state's `paused`."""
        return self.paused and self._has_paused

    @property
    def reported_mode(self) -> str:
        """Return the mode; in 3.0, one that clears the order only after its actions have ended."""
        is_clearing = self.mode in CLEARING and self.errand.started_action is not None
        return INTERVENED if is_clearing and self.address.version == '3.0' else self.mode

    @property
    def ahead(self) -> List[Waypoint]:
        """Return the waypoints that the state lists as not passed."""
        return self._cleared_ahead if self.reported_mode != self.mode else self.errand.ahead

    def tell(self, now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return the messages to publish now."""
        self.now_s = now_s
        self.instant_actions.update()
        self._follow_pause()
        return self.publisher.due(state_words(self), self._factsheet, self.body is not None,
                                  now_s, utc)

    def _factsheet(self) -> Document:
        return factsheet(self)

    def go_offline(self) -> None:
        """Publish ONLINE again with the next message."""
        self.publisher.is_online = False

    def last_word(self, utc: datetime) -> MqttMessage:
        """Return what it publishes before it disconnects from the broker."""
        return self.publisher.connection('OFFLINE', utc)

    def last_will(self, utc: datetime) -> MqttMessage:
        """Return what the broker publishes when it loses the robot."""
        return self.publisher.connection(self.address.dialect['broken'], utc)


def _distance_m(one: Pose, other: Pose) -> float:
    return hypot(one.x_m - other.x_m, one.y_m - other.y_m)
