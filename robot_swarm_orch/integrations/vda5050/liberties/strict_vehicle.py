# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A virtual vehicle that takes some liberties, and rejects what it need not accept."""

from collections import Counter
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cached_property
from math import inf
from typing import Any, Callable, Dict, List, Optional

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.kinematics import stop_distance_m
from robot_swarm_orch.domain.load_reports import LoadReport
from robot_swarm_orch.edge.plugins import PayloadDriver
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.json_fields import member, objects
from robot_swarm_orch.integrations.vda5050.liberties import admission
from robot_swarm_orch.integrations.vda5050.liberties.admission import Breach, HasLane
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties, NO_FACTSHEET
from robot_swarm_orch.integrations.vda5050.liberties.datasheet import Datasheet, TRANSFERS
from robot_swarm_orch.integrations.vda5050.liberties.reports import OTHER_FAILURE, OWN_WORDS
from robot_swarm_orch.integrations.vda5050.liberties.strict_publisher import StrictPublisher
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.operating_modes import mode_rules
from robot_swarm_orch.integrations.vda5050.orders import action_of, OrderRefused
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.reporting_rules import ActionRule, Progress
from robot_swarm_orch.integrations.vda5050.state_messages import factsheet
from robot_swarm_orch.integrations.vda5050.virtual import Faults, VirtualVehicle
from robot_swarm_orch.types import Motion, Odometry
from robot_swarm_orch.util.documents import Document

_JITTER_S = 0.25  # orders may arrive this much closer together than they were sent


class StrictVehicle(VirtualVehicle):
    """
    One vehicle, without its body. `breaches` counts the messages that it rejected, by rule.

    Its host sets `has_lane` for `knows_layout`, and `abort_transfer` to stop a pick or drop.
    """

    def __init__(self, address: Address, config: RobotConfig, map_id: str, liberties: Liberties,
                 device: Optional[PayloadDriver] = None):
        """Stand without an order; the version of the liberties replaces that of the address."""
        self.liberties = liberties
        super().__init__(replace(address, version=liberties.version), config, map_id, device)
        self.publisher = StrictPublisher(self.address, liberties)
        self.has_lane: HasLane = lambda start, end: True
        self.abort_transfer: Callable[[], None] = lambda: None
        self.breaches: Counter[str] = Counter()
        self.set_faults(Faults())
        self._ordered_s, self._triggered_s = -inf, inf
        self._is_preparing = False  # its action has not reached the device yet
        self._bytes = 0  # of the message that it is reading
        self._decision_point: Document = {}
        self._drives_to_node = False  # after a `cancelOrder`
        self._connected: Optional[datetime] = None

    @cached_property
    def sheet(self) -> Datasheet:
        """Return its rules; the first call comes after `fit`."""
        return Datasheet(self.liberties, factsheet(self))

    def set_faults(self, faults: Faults) -> None:
        """Do this wrong from now on; the quirks among its liberties stay."""
        quirks: Dict[str, Any] = dict.fromkeys(self.liberties.quirks, True)
        self.faults = replace(faults, **quirks)

    # Operating modes

    def set_mode(self, mode: str) -> None:
        """Enter an operating mode; in STARTUP it does not know its position."""
        super().set_mode(mode)
        self.is_localized = mode != 'STARTUP'

    def reboot(self) -> None:
        """Restart; without power, a pick or drop stops with the load where it was."""
        self.abort_transfer()
        super().reboot()
        self._drives_to_node = False

    # What it receives

    def hear(self, topic: str, payload: bytes) -> None:
        """Take in an order or instant actions."""
        self._bytes = len(payload)
        super().hear(topic, payload)

    def _hear_order(self, told: Document) -> None:
        is_update = told.get('orderId') == self.errand.order_id
        is_repeat = is_update and member(told, 'orderUpdateId', int) <= self.errand.update_id
        admission.check_limit('message_bytes', self._bytes, self.liberties.message_bytes)
        admission.check_order(told, self.sheet)
        if not is_repeat:
            self._admit(told, is_update)
        for edge in told['edges']:  # checked above; it drives straight from node to node
            edge.pop('trajectory', None)
        super()._hear_order(told)
        if not is_repeat:
            self._decision_point = [node for node in told['nodes'] if node['released']][-1]

    def _admit(self, order: Document, is_update: bool) -> None:
        """Raise WireError unless it can take a valid order or update now."""
        liberties, nodes = self.liberties, order['nodes']
        if not self.takes_orders:
            raise Breach('MOBILE_ROBOT_NOT_AVAILABLE', 'mode', f'its mode is {self.mode}')
        since_s, self._ordered_s = self.now_s - self._ordered_s, self.now_s
        if since_s < liberties.order_interval_s - _JITTER_S:
            raise Breach('INSUFFICIENT_MEMORY', 'order_interval_s',
                         f'the previous order came only {since_s:.1f} s ago')
        if is_update:
            admission.check_stitching(nodes[0], self._decision_point)
        elif member(nodes[0], 'sequenceId', int) != 0:
            raise Breach('VALIDATION_FAILURE', 'graph', 'a new order begins with sequenceId 0')
        kept = sum(stop.released for stop in self.errand.ahead) if is_update else 0
        admission.check_limit('node_states', kept + len(nodes) - 1, liberties.node_states)
        if liberties.knows_layout:
            admission.check_layout(nodes, self.has_lane)

    def _refuse(self, told: Document, error: OrderRefused) -> None:
        self.breaches[error.rule if isinstance(error, Breach) else error.kind.lower()] += 1
        if isinstance(error, Breach) and error.parameter:  # the standard asks for no more
            self.error_list.report(error.kind, str(error), {'parameter': error.parameter})
        else:
            super()._refuse(told, error)

    def _hear_instant_actions(self, told: Document) -> None:
        actions = objects(told, 'actions')
        admission.check_limit('message_bytes', self._bytes, self.liberties.message_bytes)
        admission.check_limit('instant_actions', len(actions), self.liberties.instant_actions)
        for action in actions:
            try:
                self._admit_instant(action)
            except Breach as breach:
                self._fail_instant(action_of(action), breach)
            else:
                super()._hear_instant_actions({'actions': [action]})
            if self.liberties.action_states:
                shared = 0 if self.address.version == '3.0' else len(self.errand.actions)
                self.instant_actions.drop_ended(
                    len(self.instant) + shared - self.liberties.action_states)

    def _admit_instant(self, action: Document) -> None:
        kind = member(action, 'actionType', str)
        allowed = mode_rules(self.address.version, self.reported_mode).instant_actions
        if allowed is not None and kind not in allowed:
            raise Breach('INVALID_INSTANT_ACTION', 'mode', f'its mode is {self.mode}')
        if kind == 'factsheetRequest' and self.liberties.factsheet == NO_FACTSHEET:
            raise Breach('INVALID_INSTANT_ACTION', 'factsheet', 'it has no factsheet')
        admission.check_action(action, 'INSTANT', self.sheet)

    def _fail_instant(self, action: Action, breach: Breach) -> None:
        self.breaches[breach.rule] += 1
        self.instant_actions.reject(action, str(breach))

    # What it does

    def cancel(self, order_id: object = None) -> Progress:
        """Begin to cancel the order; return the status of the action that asks for it."""
        body, is_meant = self.body, order_id in (None, self.errand.order_id)
        if (self.liberties.cancels_at_node and is_meant and not self.faults.ignores_cancel
                and self.errand.current is not None and body is not None and self._is_moving):
            self.errand.end_after(body.pose, stop_distance_m(
                abs(body.motion.speed_mps), self.config.react_s, self._follower.config.brake_mps2))
            self._drives_to_node = True
            return Progress('RUNNING')
        return super().cancel(order_id)

    @property
    def is_cancelling(self) -> bool:
        """Return whether a `cancelOrder` is running."""
        return self.instant_actions.has_unfinished('cancelOrder')

    @property
    def _pauses_action(self) -> bool:
        """Return whether its action is to halt; under `startPause`, one that runs goes on."""
        return self._is_disabled and not self._is_preparing

    @property
    def _is_moving(self) -> bool:
        return self.body is not None and abs(self.body.motion.speed_mps) >= STILL_MPS

    def _clear_order(self) -> None:
        if self._is_preparing:  # nothing has moved, so it fails like one that has not begun
            self._is_preparing = False
            self.errand.actions[self.errand.todo[0][0]]['actionStatus'] = 'WAITING'
        super()._clear_order()
        if self.errand.started_action is not None and self.liberties.aborts_transfers:
            self.abort_transfer()

    def drive(self, body: Odometry, now_s: float) -> Motion:
        """Return how the body is to move in this tick; `body` is where it is."""
        motion = super().drive(body, now_s)
        if self._drives_to_node and not self._is_moving:  # at the node, or stopped before it
            self._drives_to_node = False
            if self.errand.is_cancelled:
                self._clear_order()
        return motion

    def _work(self, action: Action, state: Document) -> Progress:
        if state['actionStatus'] == 'WAITING':
            self._is_preparing, self._triggered_s = True, self.now_s
        if self._is_preparing:
            if self.is_held or self.now_s < self._triggered_s + self.liberties.prepares_s:
                # The schema of 2.1 lacks PAUSED, although its text has it.
                is_paused = self.is_held and self.address.version != '2.1'
                return Progress('PAUSED' if is_paused else 'INITIALIZING')
            self._is_preparing = False
            state['actionStatus'] = 'WAITING'  # from which the device is started
        return super()._work(action, state)

    def _report_result(self, state: Document, rule: ActionRule, progress: Progress) -> None:
        """Replace the fleet's code for a failed pick or drop, which no other maker knows."""
        style = self.liberties.failure_report
        is_failed_transfer = progress.status == 'FAILED' and state['actionType'] in TRANSFERS
        if style == 'fleet_code' or not is_failed_transfer:
            super()._report_result(state, rule, progress)
            return
        report = LoadReport.from_reason(progress.result)
        words = OWN_WORDS.get(report.finding, OTHER_FAILURE) if report else OTHER_FAILURE
        if style == 'own_result':
            super()._report_result(state, rule, progress._replace(result=words.result))
        elif style == 'own_error':
            self.error_list.report(rule.error, 'see the manual of the vehicle',
                                   {'actionId': state['actionId']}, words.error_type)

    # What it sends

    def tell(self, now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return what it says now."""
        utc -= timedelta(seconds=self.liberties.clock_behind_s)
        if not self.publisher.is_online:
            self._connected = utc
            self.publisher.is_factsheet_requested |= self.liberties.factsheet == 'at_start'
        return super().tell(now_s, utc)

    def last_will(self, utc: datetime) -> MqttMessage:
        """Return what the broker says when it loses the vehicle, as written when it connected."""
        return super().last_will(self._connected or utc)

    def _factsheet(self) -> Document:
        return self.sheet.factsheet()
