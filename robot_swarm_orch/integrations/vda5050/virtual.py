# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A simulated VDA 5050 vehicle: it accepts orders and reports its state.

To try a fleet, a broker or a master control with. Whoever runs it hands it messages (`hear`), asks
each `config.tick_s` how its body is to move (`drive`), and sends what it says (`tell`). The body
and the load device are not in here, so that a simulation can bring its own; the simplest ones are
in `virtual_body.py`. `Faults` are what vehicles in the field do wrong.
"""

from dataclasses import dataclass, replace
from datetime import datetime
import json
from math import inf, pi
from typing import Dict, List, Optional, Tuple

from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.edge.control.motion import Follower, Reckoner
from robot_swarm_orch.edge.plugins import PayloadDriver
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.integrations.vda5050.active_order import ActiveOrder
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.instant_action_runner import InstantActionRunner
from robot_swarm_orch.integrations.vda5050.json_fields import objects
from robot_swarm_orch.integrations.vda5050.message_writer import MqttMessage
from robot_swarm_orch.integrations.vda5050.options import ACTIONS, VehicleOptions
from robot_swarm_orch.integrations.vda5050.orders import OrderRefused, pose_of, Waypoint
from robot_swarm_orch.integrations.vda5050.released_base import Action
from robot_swarm_orch.integrations.vda5050.reporting_rules import Progress
from robot_swarm_orch.integrations.vda5050.robot import VdaRobot
from robot_swarm_orch.integrations.vda5050.state import ENDED
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualForks
from robot_swarm_orch.integrations.vda5050.virtual_swerve import Swerve
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import LoadAction, LoadRequest, Motion, Odometry, Pose, UNDOCK
from robot_swarm_orch.util.documents import Document


@dataclass
class Faults:
    """What the vehicle does wrong; may be changed while it runs."""

    ignores_cancel: bool = False
    late_s: float = 0.0        # how long it keeps to itself that it passed a node
    malformed_every: int = 0   # every so many states is malformed; 0: none
    is_offline: bool = False   # hears and says nothing, and drives on
    is_deaf: bool = False      # hears nothing
    refuses: str = ''          # the error with which it answers each new order
    fails_actions: bool = False
    forgets_actions: bool = False     # drops an ended instant action after two states
    numeric_ids: bool = False         # its factsheet asks for ids that are numbers
    trickle_charges: bool = False     # charges on when full, and rejects orders while it charges
    omits_references: bool = False    # its rejections do not name the order
    ignores_max_speed: bool = False   # its factsheet does not list speed limits; it obeys none
    unknown_mass: bool = False        # reports its load without a weight
    fatal_error: str = ''             # a FATAL error: it stops and rejects orders
    emergency_pressed: bool = False   # its own emergency stop: it stops and rejects orders


QUIRKS = ('forgets_actions', 'numeric_ids', 'trickle_charges', 'omits_references',
          'ignores_max_speed', 'unknown_mass')
"""The switches of `Faults` that the standard allows: a fleet has to work with them for good."""


class VirtualVehicle(VdaRobot):
    """One vehicle, without its body."""

    also_instant = frozenset(('startCharging',))
    reverses = True

    def __init__(self, address: Address, config: RobotConfig, map_id: str,
                 device: Optional[PayloadDriver] = None, faults: Optional[Faults] = None,
                 visualization_s: float = inf, options: VehicleOptions = VehicleOptions()):
        """
        Stand without an order.

        visualization_s: how often it says where it is; options: what names its actions have.
        """
        super().__init__(address, config, map_id, device if device is not None else VirtualForks(),
                         visualization_s)
        self.load_actions = {options.action(action): action for action in ACTIONS}
        self.faults = faults or Faults()
        self.battery = 0.8  # simulated; a host may drain and charge it
        self._paused_id = ''  # of the action that its device was told to pause
        self.swerve = Swerve()  # used if `swerves` is set
        self._reckoner = Reckoner(config)
        self._follower = Follower(config, self._reckoner)
        self._unsaid: List[Tuple[float, Waypoint]] = []  # passed, not told yet
        self._is_backwards = False
        self.moved_to: Optional[Pose] = None  # where its host is to put the body
        self._states = 0
        self._was_pressed = False
        self._fatal: Optional[Document] = None  # its entry in `complaints`
        self._listed: Dict[str, int] = {}  # ended instant action -> states that have listed it

    def fit(self, site: Site, robot: str) -> None:
        """Report the size of a robot's type on a site, and offer to undock."""
        config, footprint = self.config, site.polygon_of(robot)
        self.config = replace(
            config, tools=tuple(dict.fromkeys((*config.tools, UNDOCK))),
            footprint_radius_m=min(config.footprint_radius_m, site.footprint_of(robot)))
        # The centered rectangle that reaches to the polygon's nearer sides.
        self.size_m = tuple(2.0 * min(max(axis), -min(axis))
                            for axis in zip(*(footprint.empty if footprint else ())))

    def brake_at(self, brake_mps2: float) -> None:
        """Plan stops with the braking rate that the body has with its present load."""
        if brake_mps2 != self._follower.config.brake_mps2:
            self._reckoner.config = replace(self._follower.config, brake_mps2=brake_mps2)
            self._follower.configure(self._reckoner.config)

    def set_faults(self, faults: Faults) -> None:
        """Do this wrong from now on, and nothing else."""
        self.faults = replace(faults)

    def reboot(self) -> None:
        """Restart: order, pause, errors and message numbers are lost; body and load stay."""
        self._clear_order()
        self.errand = ActiveOrder(self.config, self.address.version)
        self.instant_actions = InstantActionRunner(self)
        self.error_list.entries, self._unsaid = [], []
        self.paused = self.charging = False
        self.publisher.restart()

    def hear(self, topic: str, payload: bytes) -> None:
        """Take in an order or instant actions."""
        if not (self.faults.is_offline or self.faults.is_deaf):
            super().hear(topic, payload)

    def _hear_order(self, told: Document) -> None:
        if self.faults.refuses and told.get('orderId') != self.errand.order_id:
            raise OrderRefused(self.faults.refuses, 'this vehicle accepts no orders')
        if self._is_disabled:
            raise OrderRefused('MOBILE_ROBOT_NOT_AVAILABLE', 'this vehicle cannot drive')
        if self.faults.trickle_charges and self.charging:
            raise OrderRefused('MOBILE_ROBOT_NOT_AVAILABLE', 'this vehicle is charging')
        if self.faults.ignores_max_speed:
            for edge in objects(told, 'edges'):
                edge.pop(self.address.dialect['maximum_speed'], None)
        super()._hear_order(told)

    def _refuse(self, told: Document, error: OrderRefused) -> None:
        super()._refuse({} if self.faults.omits_references else told, error)

    @property
    def _is_disabled(self) -> bool:
        return bool(self.faults.fatal_error) or self.faults.emergency_pressed

    @property
    def is_held(self) -> bool:
        """Return whether the vehicle must neither drive nor start an action."""
        return self._is_disabled or super().is_held

    @property
    def _pauses_action(self) -> bool:
        """Return whether a running action is to be paused."""
        return self.paused or self._is_disabled

    def cancel(self, order_id: object = None) -> Progress:
        """Forget the order, or pretend to."""
        if self.faults.ignores_cancel and not self.is_idle:
            return Progress('FINISHED')
        return super().cancel(order_id)

    def put(self, where: Document) -> bool:
        """Take a position on another map, as after a lift ride; on its own map it knows better."""
        try:
            pose, map_id = pose_of(where), where.get('mapId', self.map_id)
        except WireError:
            return False
        if map_id == self.map_id:
            return self.is_at(pose)
        self.moved_to = pose
        self.map_id = str(map_id)
        if self.body is not None:
            self.body = replace(self.body, pose=self.moved_to)
        return True

    @property
    def is_idle(self) -> bool:
        """Return whether it has nothing left to drive or to do, as it tells."""
        return self.errand.is_idle and not self._unsaid

    def start_charging(self) -> bool:
        """Charge, unless an order is under way."""
        self.charging = self.charging or self.errand.is_idle
        return self.charging

    def stop_charging(self) -> None:
        """End charging at once."""
        self.charging = False

    def drive(self, body: Odometry, now_s: float) -> Motion:
        """Return how the body is to move in this tick; `body` is where it is."""
        self.look(body, now_s)
        self._pause_or_resume_device()
        if self.battery >= 1.0 and not self.faults.trickle_charges:
            self.charging = False
        while self._unsaid and self._unsaid[0][0] <= now_s:
            super().passed(self._unsaid.pop(0)[1], now_s)
        if abs(body.motion.speed_mps) < STILL_MPS:
            self._is_backwards = self.errand.is_backwards
        if self._is_backwards:  # the follower steers the end that leads
            body = replace(body, pose=replace(body.pose, yaw_rad=body.pose.yaw_rad + pi),
                           motion=Motion(-body.motion.speed_mps, body.motion.yaw_rate_radps))
        state = self._reckoner.at(body, now_s)
        base = self.errand.base(
            body, self.is_held or self._is_backwards != self.errand.is_backwards)
        if self.swerves and base.edges:
            base = self.swerve.base(self.errand, body) or base
        motion = self._follower.drive(state, base, base.speed_mps(
            state.pose.x_m, state.pose.y_m, self._follower.config.brake_mps2))
        self._reckoner.sent(now_s, motion)
        return Motion(-motion.speed_mps, motion.yaw_rate_radps) if self._is_backwards else motion

    def passed(self, stop: Waypoint, now_s: float) -> None:
        """Tell of a waypoint, some time later."""
        self._unsaid.append((now_s + self.faults.late_s, stop))

    def _pause_or_resume_device(self) -> None:
        started = self.errand.started_action
        if not self._pauses_action:
            if self._paused_id and not self.is_held:
                self.device.request(LoadRequest(self._paused_id, LoadAction.RESUME))
                self._paused_id = ''
        elif started is not None and self.rule_of(started.kind).moves and not self._paused_id:
            self._paused_id = self.device_actions.device_id
            self.device.request(LoadRequest(self._paused_id, LoadAction.PAUSE))

    def _work(self, action: Action, state: Document) -> Progress:
        if self.load_actions.get(action.kind) == LoadAction.CHARGE:
            self.charging = True  # this body has no device to charge with
            return Progress('FINISHED')
        if self.faults.fails_actions:
            return Progress('FAILED', is_fault=True)
        return super()._work(action, state)

    @property
    def ahead(self) -> List[Waypoint]:
        """Return the waypoints that the master is told it has not passed."""
        return [stop for _, stop in self._unsaid] + super().ahead

    def tell(self, now_s: float, utc: datetime) -> List[MqttMessage]:
        """Return what it says now."""
        if self.faults.is_offline:
            self.go_offline()
            return []
        faults = self.faults
        if faults.emergency_pressed or self._was_pressed:
            self.emergency_stop = 'MANUAL' if faults.emergency_pressed else 'NONE'
        self._was_pressed = faults.emergency_pressed
        self.complaints = [one for one in self.complaints if one is not self._fatal]
        if faults.fatal_error:
            self._fatal = {'errorType': faults.fatal_error, 'errorLevel': 'FATAL',
                           'errorReferences': []}
            self.complaints.append(self._fatal)
        return [self._spoilt(letter) for letter in super().tell(now_s, utc)]

    def _spoilt(self, letter: MqttMessage) -> MqttMessage:
        """Return a letter as this vehicle sends it."""
        faults, kind = self.faults, letter.topic.rpartition('/')[2]
        if kind == 'state' and faults.forgets_actions:
            self._forget_actions()
        if not (kind == 'factsheet' or kind == 'state' and (
                faults.malformed_every or faults.unknown_mass)):
            return letter
        told = json.loads(letter.payload)
        (self._spoil_state if kind == 'state' else self._spoil_factsheet)(told)
        return letter._replace(payload=json.dumps(told).encode())

    def _forget_actions(self) -> None:
        self._listed = {key: self._listed.get(key, 0) + 1 for key, told in self.instant.items()
                        if told['actionStatus'] in ENDED}
        for key, count in self._listed.items():
            if count >= 2:
                del self.instant[key]

    def _spoil_state(self, told: Document) -> None:
        for load in told.get('loads', ()) if self.faults.unknown_mass else ():
            load.pop('weight', None)
        if self.faults.malformed_every:
            self._states += 1
            if not self._states % self.faults.malformed_every:
                del told['nodeStates']

    def _spoil_factsheet(self, told: Document) -> None:
        words, features = self.address.dialect, told['protocolFeatures']
        if self.faults.numeric_ids:
            told['protocolLimits'][words['string_limits']]['idNumericalOnly'] = True
        if self.faults.ignores_max_speed:
            features['optionalParameters'] = [
                one for one in features['optionalParameters']
                if one['parameter'] != f'order.edges.{words["maximum_speed"]}']
