# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A robot under a VDA 5050 master control: receives orders, runs actions, reports its state.

Whoever runs it hands it messages (`hear`), tells it each `config.tick_s` where its body is
(`look`), drives as far as `errand.base` says, and sends what it says (`tell`).
"""

from datetime import datetime
from itertools import islice
import json
from math import inf
from typing import Callable, Dict, FrozenSet, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.plugins import PayloadDriver
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.active_order import ActiveOrder
from robot_swarm_orch.integrations.vda5050.device_ids import DeviceIds
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.json_fields import objects, opened
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage, write
from robot_swarm_orch.integrations.vda5050.options import ACTIONS
from robot_swarm_orch.integrations.vda5050.orders import (
    action_of, order_of, OrderRefused, Waypoint)
from robot_swarm_orch.integrations.vda5050.parameter_values import for_device
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.settings import RobotType
from robot_swarm_orch.integrations.vda5050.state import CONTROLLED, ENDED
from robot_swarm_orch.integrations.vda5050.state_messages import factsheet, state_words
from robot_swarm_orch.types import LoadAction, LoadRequest, LoadStatus, Odometry
from robot_swarm_orch.util.documents import Document

# A state follows the one before no sooner than this, and no later than that [s].
_STATE_MIN_S, _STATE_MAX_S = 0.1, 30.0
# The state lists no more instant actions than this; the oldest that has ended goes first.
_INSTANT_MAX = 200
# Instant actions that are carried out whenever they come, since a repeat does no harm.
_IDEMPOTENT = frozenset(('startPause', 'stopPause', 'stateRequest', 'factsheetRequest',
                         'stopCharging', 'clearInstantActions'))
_INVALID_INSTANT = 'INVALID_INSTANT_ACTION'


class VdaRobot:
    """One robot as a master control sees it, without its body."""

    also_instant: FrozenSet[str] = frozenset()  # load actions that may be instant actions too
    reverses = False  # it drives edges whose orientation is pi
    swerves = False   # it drives around obstacles within corridors
    size_m: Tuple[float, ...] = ()  # length and width in the factsheet; (): from the radius

    def __init__(self, address: Address, config: RobotConfig, map_id: str, device: PayloadDriver,
                 visualization_s: float = inf):
        """Stand without an order; visualization_s: how often it says where it is."""
        self.address, self.config, self.map_id, self.device = address, config, map_id, device
        self.errand = ActiveOrder(config, address.version)
        self.type = RobotType()  # for the factsheet
        self._device_ids = DeviceIds()
        self._rests_s = inf      # since when it has stood where an action is due
        self._device_id = ''     # of the action that the device was asked for last
        self.load_actions = {kind: action for action, kind in ACTIONS.items()}  # by its names
        self.paused, self.mode = False, 'AUTOMATIC'
        self.battery, self.charging = 0.8, False
        self.emergency_stop, self.field_violation, self.is_localized = 'NONE', False, True
        self.body: Optional[Odometry] = None
        self.instant: Dict[str, Document] = {}
        self.errors: List[Document] = []   # of rejected messages: one per type, newest first
        self.complaints: List[Document] = []  # what else is wrong with it now
        self._ending: List[Document] = []  # cancellations that are under way
        self._headers: Dict[str, int] = {}
        self._told: Optional[str] = None
        self._told_s, self._seen_s, self._visualization_s = -inf, -inf, visualization_s
        self._is_asked = self._is_asked_for_sheet = self._is_online = False

    # What it hears

    def hear(self, topic: str, payload: bytes) -> None:
        """Take in an order or instant actions; what can't be taken is told as an error."""
        told: Document = {}
        try:
            told = opened(payload, self.address)
            if topic == self.address.topic('order'):
                self._hear_order(told)
            elif topic == self.address.topic('instantActions'):
                self._hear_instant_actions(told)
        except OrderRefused as error:
            self._refuse(told, error)
        except WireError as error:
            self._refuse(told, OrderRefused('VALIDATION_FAILURE', str(error)))

    def _hear_instant_actions(self, told: Document) -> None:
        # Drafts of 2.0, and master controls that follow them, have another name for the list.
        name = 'instantActions' if told.get('actions') is None and (
            'instantActions' in told) else 'actions'
        for action in map(action_of, objects(told, name)):
            known = self.instant.get(action.action_id, {}).get('actionType')
            if known != action.kind or action.kind in _IDEMPOTENT:
                self._act(action)
                self._drop_ended(len(self.instant) - _INSTANT_MAX)

    def _drop_ended(self, count: int) -> None:
        """Remove up to `count` of the oldest instant actions that have ended."""
        ended = (key for key, told in self.instant.items() if told['actionStatus'] in ENDED)
        for key in list(islice(ended, max(0, count))):
            del self.instant[key]

    @property
    def takes_orders(self) -> bool:
        """Return whether its operating mode allows orders."""
        return self.mode in CONTROLLED

    def _hear_order(self, told: Document) -> None:
        if not self.takes_orders:
            raise OrderRefused('MOBILE_ROBOT_NOT_AVAILABLE', f'its mode is {self.mode}')
        order = order_of(told, self.address, self.map_id,
                         frozenset((*self.load_actions, *self.config.tools)), self.reverses,
                         self.swerves)
        if self.body is None:
            raise OrderRefused('START_NODE_OUT_OF_RANGE', 'the robot is not localized')
        before = self.errand.order_id
        if self.errand.hear(order, self.body.pose):
            self._clear_errors(lambda kind: kind != _INVALID_INSTANT)
        if order.order_id != before:
            if self.charging:
                self.stop_charging()
            if not self.address.dialect['clear_actions']:
                self._drop_ended(len(self.instant))

    def _refuse(self, told: Document, error: OrderRefused) -> None:
        """Tell the master what it said that can't be taken."""
        self._report(error, {name: told[name] for name in ('orderId', 'orderUpdateId')
                             if name in told})

    def _report(self, error: OrderRefused, about: Document) -> None:
        """List an error in the state, in place of an earlier one of its type."""
        version = self.address.version
        self._clear_errors(lambda kind: kind == error.type_in(version))
        self.errors.insert(0, {
            'errorType': error.type_in(version), 'errorLevel': error.level_in(version),
            'errorDescription': str(error)[:500], 'errorReferences': [
                {'referenceKey': name, 'referenceValue': str(value)[:256]}
                for name, value in about.items()]})

    def _clear_errors(self, has_ended: Callable[[str], bool]) -> None:
        self.errors = [one for one in self.errors if not has_ended(one['errorType'])]

    def _act(self, action: Action) -> None:
        """Carry out an instant action."""
        kind, status = action.kind, 'FINISHED'
        told = self.instant[action.action_id] = {
            'actionId': action.action_id, 'actionType': kind, 'actionStatus': 'RUNNING'}
        about = {'actionId': action.action_id}
        self._clear_errors(lambda listed: listed == _INVALID_INSTANT)
        if kind in ('startPause', 'stopPause'):
            self.paused = kind == 'startPause'
        elif kind == 'stateRequest':
            self._is_asked = True
        elif kind == 'factsheetRequest':
            self._is_asked_for_sheet = True
        elif kind == 'stopCharging':
            self.stop_charging()
        elif kind == 'startCharging':
            status = 'FINISHED' if self.start_charging() else 'FAILED'
        elif kind == 'clearInstantActions':
            self._drop_ended(len(self.instant))
        elif kind == 'cancelOrder':
            status = self.cancel(told, dict(action.parameters).get('orderId'))
            if status == 'FAILED':
                self._report(OrderRefused('NO_ORDER_TO_CANCEL', 'no such order is active'), about)
        elif kind == self.address.dialect['init_position']:
            status = 'FINISHED' if self.put(dict(action.parameters)) else 'FAILED'
        else:
            status = 'FAILED'
            if self.address.version == '3.0':
                self._report(OrderRefused(_INVALID_INSTANT, f'{kind} is not supported'), about)
        told['actionStatus'] = status

    def cancel(self, told: Document, order_id: object = None) -> str:
        """Begin to forget the order; return the status of the action that asks for it."""
        if self.errand.is_idle or order_id not in (None, self.errand.order_id):
            return 'FAILED'
        running = self.errand.cancel()
        if running is not None:
            self.device.cancel(self._device_id)
        self._ending.append(told)
        return 'RUNNING'

    def put(self, where: Document) -> bool:
        """Take a master's word for where the robot is; return whether that can be done."""
        return False

    def start_charging(self) -> bool:
        """Begin to charge by an instant action; return whether this robot can."""
        return False

    def stop_charging(self) -> None:
        """End charging."""
        self.charging = False

    # What it does

    def look(self, body: Odometry, now_s: float) -> None:
        """Take in where the body is, and go on with what is to be done there."""
        self.body = body
        for stop in self.errand.look(body):
            self.passed(stop, now_s)
        stands = abs(body.motion.speed_mps) < STILL_MPS
        action = self.errand.next_action
        self._rests_s = min(self._rests_s, now_s) if action is not None and stands else inf
        # A velocity that was commanded before the arrival may still move the base.
        if action is not None and now_s - self._rests_s >= self.config.react_s:
            self._work(action, self.errand.actions[self.errand.todo[0][0]])
        if self._ending and stands and self.errand.is_idle:
            for told in self._ending:
                told['actionStatus'] = 'FINISHED'
            self._ending.clear()

    def passed(self, stop: Waypoint, now_s: float) -> None:
        """Note that a waypoint lies behind the robot."""
        self.errand.last_node, self.errand.last_sequence = stop.node_id, stop.sequence

    def _work(self, action: Action, told: Document) -> None:
        """Go on with an action at the node where the robot stands."""
        load_action = self.load_actions.get(action.kind, LoadAction.ACT)
        if told['actionStatus'] == 'WAITING':
            place, parameters = for_device(action)
            self._device_id = self._device_ids.new(
                action.action_id, (self.errand.order_id, self.errand.todo[0][0]), load_action,
                self.device.reading())
            self.device.request(LoadRequest(
                self._device_id, load_action, '', place,
                action.kind if load_action == LoadAction.ACT else '', parameters))
            told['actionStatus'] = 'RUNNING'
        else:
            reading = self.device.reading()
            if reading is None or reading.action_id != self._device_id:
                return
            begins = load_action == LoadAction.CHARGE and reading.status == LoadStatus.RUNNING
            if reading.status == LoadStatus.DONE or begins:
                told['actionStatus'] = 'FINISHED'
                if reading.reason:
                    told[self.address.dialect['result']] = reading.reason
            elif reading.status in (LoadStatus.FAILED, LoadStatus.CANCELLED):
                told['actionStatus'] = 'FAILED'
                told[self.address.dialect['result']] = reading.reason
        if told['actionStatus'] in ENDED:
            self.errand.todo.pop(0)

    # What it says

    @property
    def ahead(self) -> List[Waypoint]:
        """Return the waypoints that the master is told it has not passed."""
        return self.errand.ahead

    def tell(self, now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return what it says now: its state when something changed, else when it is time."""
        letters = []
        if not self._is_online:
            self._is_online = True
            letters.append(self._letter('connection', {'connectionState': 'ONLINE'}, utc, 1))
        if self._is_asked_for_sheet:
            self._is_asked_for_sheet = False
            letters.append(self._letter('factsheet', factsheet(self), utc))
        words = self.address.dialect
        state = state_words(self)
        is_localized = state[words['position']][words['localized']]
        news = json.dumps({**state, words['position']: is_localized, 'velocity': 0,
                           words['power']: self.charging})
        if self._is_state_due(news != self._told, now_s - self._told_s):
            self._told, self._told_s, self._is_asked = news, now_s, False
            letters.append(self._letter('state', state, utc))
        if self.body is not None and now_s - self._seen_s >= self._visualization_s:
            self._seen_s = now_s
            letters.append(self._letter('visualization', {
                words['position']: state[words['position']], 'velocity': state['velocity'],
                'referenceStateHeaderId': self._headers.get('state', 0)}, utc))
        return letters

    def _is_state_due(self, is_new: bool, since_s: float) -> bool:
        return is_new and since_s >= _STATE_MIN_S or self._is_asked or since_s >= _STATE_MAX_S

    def go_offline(self) -> None:
        """Say that it is there when it is heard next."""
        self._is_online = False

    def last_word(self, utc: datetime) -> MqttMessage:
        """Return what it says before it leaves the broker by its own will."""
        return self._letter('connection', {'connectionState': 'OFFLINE'}, utc, 1)

    def last_will(self, utc: datetime) -> MqttMessage:
        """Return what the broker says when it loses the robot."""
        return self._letter('connection', {
            'connectionState': self.address.dialect['broken']}, utc, 1)

    def _letter(self, kind: str, told: Document, utc: datetime, qos: int = 0) -> MqttMessage:
        number = self._headers[kind] = self._headers.get(kind, -1) + 1
        return write(self.address, kind, number, told, utc, qos, kind in (
            'connection', 'factsheet'))
