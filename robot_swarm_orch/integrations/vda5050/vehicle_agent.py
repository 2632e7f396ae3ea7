# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The agent of a native robot that runs under a third-party VDA 5050 master control.

It stands where `edge.agent.RobotAgent` does for a robot in a fleet of ours, so that the same host
gives it senses and a body. The master decides who may drive where; the connection to the broker is
the lease: without it the robot brakes, or drives on to the end of its base if `finish_base` says
so. The safety limiter and the actuation gate are last, as in a fleet of ours.
"""

from dataclasses import replace
from math import inf, isfinite
from typing import List, Optional

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.stops.stop_latch import StopLatch
from robot_swarm_orch.edge.actuation_gate import ActuationGate, Conditions
from robot_swarm_orch.edge.control.dead_band import APPROACHES
from robot_swarm_orch.edge.control.motion import Follower, Reckoner
from robot_swarm_orch.edge.hosted_agent import TaskState
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.edge.reservation.lease import LeaseClock
from robot_swarm_orch.edge.safety import clamp, is_fresh, Limiter, Situation
from robot_swarm_orch.edge.track.track_geometry import Base
from robot_swarm_orch.edge.words import explained
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.error_list import error_entry
from robot_swarm_orch.integrations.vda5050.orders import pose_of
from robot_swarm_orch.integrations.vda5050.payload_client import PayloadClient
from robot_swarm_orch.integrations.vda5050.robot import VdaRobot
from robot_swarm_orch.types import (
    Counters, Mode, Motion, Odometry, Pose, Reason, Safety, STANDSTILL)
from robot_swarm_orch.util.documents import Document

# The reasons for a stop that the master control gets as errors.
_NEEDS_HELP = frozenset((Reason.POSE, Reason.STALE_ODOM, Reason.STALE_SCAN, Reason.STALE_CAMERA,
                         Reason.RIVAL, Reason.EMERGENCY, Reason.INACTIVE))
_ON_PURPOSE = (Reason.EMERGENCY, Reason.INACTIVE)  # these are no faults, so only warnings
_RESEND_S = 30.0  # after a restart, for the master to send the order of a paused action again
_DEVICE_STUCK = 'the payload device has not ended a canceled action: check the load, and reset it'


class VehicleAgent(VdaRobot):
    """One robot under another's master control, without ROS and without a broker."""

    uses_cmd_vel = True
    floor = track = charts = site = None  # it knows no roadmap
    rides_m = ()  # nor lifts

    def __init__(self, robot: str, address: Address, config: RobotConfig, map_id: str,
                 journal: Journal, visualization_s: float = inf):
        """Stand without an order; the journal keeps an emergency stop."""
        self.hands = PayloadClient()
        super().__init__(address, config, map_id, self.hands, visualization_s)
        self.robot = robot
        self.latch = StopLatch(journal.load().latch)
        self.limiter, self.reckoner = Limiter(config), Reckoner(config)
        self.driver = Follower(config, self.reckoner)
        self.counters = Counters()
        self.safety = Safety(0.0, Reason.JOINING, True)
        self.moved_to: Optional[Pose] = None  # where a master says that the robot is
        self.book, self.clock = AuthorityBook(robot, 0, 0), LeaseClock(robot, 0)
        self.book.mode = Mode.AUTOMATIC
        self.peers = PeerTable(config.peer_forget_s)  # which stays empty
        self.gate = ActuationGate(config, self.reckoner.dead_band)
        self._situation, self._last = Situation(), (Reason.JOINING, True)
        self._stop_errors: List[Document] = []
        self._open_since_s = inf  # of the gate

    @property
    def runner(self) -> TaskState:
        """Return the state of its order and its payload device."""
        self.hands.order_id = self.errand.order_id
        return self.hands

    def stand(self) -> None:
        """Do nothing: the host has commanded standstill."""

    def hear_broker(self, is_there: bool) -> None:
        """Note whether the master can reach the robot."""
        if not is_there:
            self.go_offline()
        self.clock.until_s = inf if is_there else -inf

    def tick(self, inputs: Inputs) -> Outputs:
        """Take one control step: called every `tick_s` with all that is new."""
        for stop in inputs.stops:
            self.latch.hear(stop)
        self.hands.hear(inputs.load)
        self.charging = self.hands.is_charging
        self.battery = inputs.battery
        self._choose_mode(inputs)
        self._check_localization(inputs)
        self._update_gate(inputs)
        seen, body, wanted, base = inputs.odometry, None, STANDSTILL, None
        if seen is not None:
            body = self.reckoner.at(seen, inputs.control_s)
            self.look(seen, inputs.now_s)
            base = self.errand.base(body, self.is_held or self.charging)
            wanted = self.driver.drive(body, base, min(
                self.limiter.config.speed_mps, base.speed_mps(
                    body.pose.x_m, body.pose.y_m, self.config.brake_mps2)))
            most = self.errand.rate_radps
            wanted = replace(wanted, yaw_rate_radps=max(-most, min(most, wanted.yaw_rate_radps)))
        else:
            self.follow_device(inputs.now_s)
        changed = self._judge(inputs, body, base, wanted)
        self.complaints = self._stop_errors + self._device_errors(inputs)
        motion = clamp(wanted, self.safety)
        self.reckoner.sent(inputs.control_s, motion)
        outputs = Outputs(motion, load_request=self.hands.due(inputs.now_s), safety=changed,
                          by_hand=self.mode == 'MANUAL' and not self.latch.by)
        return self.gate.apply(inputs, outputs, self.safety.reason in APPROACHES, self.charging,
                               self._awaited_id(inputs.now_s))

    def _awaited_id(self, now_s: float) -> Optional[str]:
        """Return the action to finish. A restart forgets the order, but it may come again."""
        if self.hands.awaited_id is None and now_s - self._open_since_s >= _RESEND_S:
            return ''
        return self.hands.awaited_id

    def _device_errors(self, inputs: Inputs) -> List[Document]:
        """Return the error of a robot that a canceled action keeps from driving."""
        reading = inputs.load
        if reading is None or not (reading.status.is_active
                                   and self.gate.has_abandoned(reading.action_id, inputs.now_s)):
            return []
        return [error_entry(self.address.version, 'ROBOT_STOPPED', _DEVICE_STUCK,
                            own_type='robotStandsPayload')]

    def _update_gate(self, inputs: Inputs) -> None:
        self.emergency_stop = 'REMOTE' if self.latch.by else 'NONE'
        self.gate.update(Conditions(
            is_stopped=bool(self.latch.by),
            is_automatic=(self.book.mode == Mode.AUTOMATIC and self.is_localized and inputs.active
                          and not inputs.rival),
            has_lease=inputs.now_s < self.clock.until_s or self.config.finish_base,
            is_paused=self.paused, pauses_action=self.paused))
        self._open_since_s = min(self._open_since_s, inputs.now_s) if self.gate.is_open else inf

    @property
    def _may_act(self) -> bool:
        return self.gate.is_open and not self.is_held

    @property
    def _is_action_abandoned(self) -> bool:
        return self.gate.has_abandoned(self.device_actions.device_id, self.now_s)

    def _choose_mode(self, inputs: Inputs) -> None:
        """Follow the switch by which a person takes over."""
        self.book.mode = Mode.MANUAL if inputs.manual else Mode.AUTOMATIC
        self.set_mode(self.book.mode.name)

    def _check_localization(self, inputs: Inputs) -> None:
        """Judge the pose by itself: the limiter names only its first reason to stop."""
        seen = inputs.odometry
        self.is_localized = (
            seen is not None and seen.pose_error_m <= self.config.position_error_m
            and isfinite(seen.pose.x_m + seen.pose.y_m + seen.pose.yaw_rad)
            and is_fresh(inputs.control_s - seen.taken_s, self.config.odometry_stale_s))

    def _judge(self, inputs: Inputs, body: Optional[Odometry], base: Optional[Base],
               wanted: Motion) -> Optional[Safety]:
        """Ask the safety limiter; return its word if that has changed."""
        s, seen = self._situation, inputs.odometry
        s.active, s.emergency, s.rival = inputs.active, self.latch.by, inputs.rival
        s.mode, s.inside, s.working = self.book.mode, True, self.hands.is_working
        s.lease_left_s = self.clock.until_s - inputs.now_s
        s.control_s, s.now_s = inputs.control_s, inputs.now_s
        s.body, s.base, s.scan, s.sight, s.wanted = body, base, inputs.scan, inputs.sight, wanted
        if seen is not None:
            s.odometry_age_s = inputs.control_s - seen.taken_s
            if seen.pose_error_m > self.config.position_error_m:
                s.mode = Mode.LOST
        self.safety = safety = self.reckoner.dead_band.end_approach(self.limiter.limit(s))
        self.field_violation = safety.stopped and safety.reason == Reason.SCAN
        if (safety.reason, safety.stopped) == self._last:
            return None
        self._last = safety.reason, safety.stopped
        safety = explained(safety, s, self.config, self.clock, self.runner)
        if safety.reason == Reason.LEASE:
            safety = replace(safety, detail='no MQTT broker')
        self._stop_errors = self._errors_of(safety)
        return safety

    def _errors_of(self, safety: Safety) -> List[Document]:
        """Return the error of a robot that is stopped for a reason that needs a person."""
        if not (safety.stopped and safety.reason in _NEEDS_HELP):
            return []
        error_type = f'robotStands{safety.reason.name.title().replace("_", "")}'
        kind = error_type if safety.reason in _ON_PURPOSE else 'ROBOT_STOPPED'
        return [error_entry(self.address.version, kind, safety.detail, own_type=error_type)]

    def put(self, where: Document) -> bool:
        """Have the host pass a position on the robot's own map to the localization."""
        if where.get('mapId', self.map_id) not in (self.map_id, ''):
            return False
        self.moved_to = pose_of(where)
        return True
