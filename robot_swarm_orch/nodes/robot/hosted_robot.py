# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot in an edge process: the topics of its base on one side, its program on the other."""

from dataclasses import replace
from functools import partial
from math import inf
from typing import Optional

from geometry_msgs.msg import PoseWithCovarianceStamped, Twist
from nav_msgs.msg import Odometry
from robot_swarm_orch.domain.robot_reasons import Diagnosis, SafetyDetail
from robot_swarm_orch.edge.docking.sequence import ACTION_PREFIXES
from robot_swarm_orch.edge.monitors.map_match import MapMatch
from robot_swarm_orch.edge.monitors.twist_check import TwistCheck
from robot_swarm_orch.edge.safety import camera_fault
from robot_swarm_orch.edge.track.levels import LevelMaps
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.frames import ExpectedFrame, OdometryChildFrame
from robot_swarm_orch.nodes.messages.laser_mounting import stated_pose
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.range_input import RangeInput
from robot_swarm_orch.nodes.messages.robot_wire import (
    MotionWriter, read_battery, read_load_reading, read_map, read_odometry, read_pose,
    write_load_request, write_pose)
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import refuse
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.robot import assumptions
from robot_swarm_orch.nodes.robot.fleet_outlets import FleetOutlets
from robot_swarm_orch.nodes.robot.fleet_robot import Agent, FleetRobot
from robot_swarm_orch.nodes.robot.localiser import Localiser
from robot_swarm_orch.nodes.robot.nav2_docking import Nav2Docking
from robot_swarm_orch.nodes.robot.pose_sources import (
    OdometryIsMapPose, PoseMessages, TransformTree)
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.operations.telemetry.event_log import WARNING
from robot_swarm_orch.types import Odometry as Seen, Reason, STANDSTILL
from robot_swarm_orch.util.metrics import Metrics
from sensor_msgs.msg import BatteryState
from std_msgs.msg import String

# A real robot warns when it has had no state of charge for so long [s].
BATTERY_SILENT_S = 30.0
# Added to the error of a pose that the scans contradict; no position_error_m is larger [m].
UNMATCHED_M = 1.0
_ODOMETRY = Odometry()


class HostedRobot(FleetRobot[Agent]):
    """
    A robot whose base speaks ROS: odometry, laser, payload and battery come by topics.

    `host.transforms()` gives the process's look-up of transforms.
    """

    def __init__(self, agent: Agent, node, endpoints: Endpoints, wire: Wire,
                 metrics: Metrics, fleet: Optional[FleetOutlets], options: EdgeParams, host):
        """Open the robot's endpoints on its own node."""
        self.camera = None  # a LaneCamera, given by the host of a robot that has one
        self.rivals = None  # a rivals.Rivals, given by the host
        prefix = f'{agent.robot}/' if options.robots else ''
        super().__init__(agent, node, endpoints, wire, metrics, fleet, host,
                         prefix + options.base_frame)
        config, base = agent.config, prefix + options.base_frame
        self._options = options
        self._ranges = RangeInput(
            options, config, base, lambda: host.transforms(), agent.robot,
            warn=lambda text: host.event_log.event('lidar_blind_zone', WARNING,
                                                   robot_id=agent.robot, reason=text))
        self._child_frame = OdometryChildFrame(_ODOMETRY, base, lambda: host.transforms())
        # The map pose of a simulated robot need not follow its wheels.
        self._twist = None if options.robots else TwistCheck()
        self._pose_fault = ''
        self._battery_s = host.times()[0]  # when the charge was last known [steady s]
        self._scan = self._load = None
        self.load_heard_s = 0.0  # when the payload device spoke last [steady s]
        self._battery, self._manual = float('nan'), False
        self._map_frame = ExpectedFrame(PoseWithCovarianceStamped(), options.map_frame,
                                        'map_frame')
        self._odom_frame = None
        self._docking = None if options.docking != 'nav2' else Nav2Docking(
            agent.robot, node, options.cmd_vel_stamped, agent.config.watchdog_s,
            options.nav2_dock_types)
        self._open(options)
        self._source = self._pose_source(options, prefix, host)
        self._level_out = self._pose_out = None
        if options.pose_source != 'odom' and agent.site is not None:
            self.program.levels = LevelMaps()

    def _open(self, options):
        """Open the polled subscriptions and the publishers."""
        inbox = self._inbox
        self._odom_in = inbox(topics.ODOM)
        self._range_topics = {name: topics.range_topic(name, laser.is_cloud)
                              for name, laser in self._ranges.lasers.items()}
        self._ranges_in = {name: inbox(topic) for name, topic in self._range_topics.items()}
        self._battery_in, self._load_in = inbox(topics.BATTERY_STATE), inbox(topics.LOAD_STATE)
        self._manual_in = inbox(topics.MANUAL)
        self._poses_in = self._localiser = self._match = None
        if options.map_match_min:
            self._map_in = inbox(topics.ROBOT_MAP)
            self._match = MapMatch(options.map_match_min, options.odom_drift)
        stamped = options.cmd_vel_stamped
        self._motion = MotionWriter(self._header if stamped else None)
        self._cmd_vel = None
        if self.agent.uses_cmd_vel:
            self._cmd_vel = self.ends[topics.CMD_VEL] = self._endpoints.outlet(
                self._node, topics.CMD_VEL, None if stamped else Twist)
        self._load_out = self.ends[topics.LOAD_COMMAND] = self._endpoints.outlet(
            self._node, topics.LOAD_COMMAND)

    def _pose_source(self, options, prefix, host):
        """Return where the map pose comes from."""
        if options.pose_source == 'odom':
            return OdometryIsMapPose()
        self._poses_in = self._endpoints.inbox(self._node, topics.POSE)
        self._localiser = Localiser(self._endpoints, self._node)
        errors = options.odom_drift, options.localisation_error_m, options.pose_spread_max_m
        if options.pose_source == 'pose':
            self.ends[topics.POSE] = self._poses_in
            return PoseMessages(*errors)
        self._odom_frame = ExpectedFrame(_ODOMETRY, prefix + options.odom_frame, 'odom_frame')
        return TransformTree(host.transforms(), options.map_frame, prefix + options.odom_frame,
                             *errors)

    def _hear_base(self):
        """Take in odometry, battery, payload, the person's switch, and poses."""
        hear = self._wire.hear
        msg = self._odom_in.newest_bytes()
        came = None if msg is None else self._heard(Reason.STALE_ODOM, self._read_odometry, msg)
        msg = self._battery_in.newest_bytes()
        if msg is not None:
            # Not its serial number, which a driver may fill with bytes that are no text.
            heard = hear(lambda data: read_battery(sensor_fields(
                data, BatteryState, 'cell_voltage'), self._options.battery_full), msg)
            self._battery = float('nan') if heard is None else heard
            if self._battery == self._battery:
                self._battery_s = self._times()[0]
        msg = self._load_in.newest()
        if msg is not None:
            self._load = hear(read_load_reading, msg, self.robot) or self._load
            self.load_heard_s = self._times()[0]
        msg = self._manual_in.newest()
        if msg is not None:
            self._manual = msg.data
        if self._poses_in is not None:
            for msg in self._poses_in.all():
                found = hear(self._read_pose, msg)
                self._pose_fault = self._wire.refused and SafetyDetail.REJECTED(
                    fault=self._wire.refused)
                if found is not None and not self._source.hear(*found):
                    self._wire.counters.refuse('PoseWithCovarianceStamped.stamp')
        if self._match is not None:
            self._match.map = self._wire.hear_newest(read_map, self._map_in) or self._match.map
        return came

    def _locate(self, seen, control_s):
        """Return odometry with its pose on the map."""
        found = self._source.locate(seen, control_s)
        if found is not None and self._match is not None:
            self._match.check(found, self._scan)
            if self._match.fault:
                found = replace(found, pose_error_m=found.pose_error_m + UNMATCHED_M)
        if self._localiser is not None:
            # An error just below the limit leaves no tolerance to be on a node: reason POSE.
            self._localiser.look(self._times()[0], found is None or (
                found.pose_error_m > self.agent.config.position_error_m
                or self.agent.safety.reason == Reason.POSE))
        return found

    def _senses(self, body, now_s):
        """Return what laser, camera and payload say, and whether others drive."""
        self._read_ranges(now_s, body)
        return {'scan': self._scan, 'load': self._load, 'battery': self._battery,
                'manual': self._manual,
                'docking': None if self._docking is None else self._docking.state(),
                'sight': (None if self.camera is None
                          else self.camera.look(body, self.program.control_s, self._polygon())),
                'rival': '' if self.rivals is None else self.rivals.look(now_s)}

    def _polygon(self):
        """Return its polygon, () if it is round; it counts as loaded unless it is known empty."""
        footprint = self.program.footprint
        return footprint.polygon(self._load is None or self._load.carrying) if footprint else ()

    def _heard(self, reason, read, *what):
        """Return a sensor's value, None if it is refused: for that the robot stands soon."""
        value = self._wire.hear(read, *what)
        if value is not None:
            self._faults.pop(reason, None)
        elif self._wire.refused:
            self._faults[reason] = SafetyDetail.REJECTED(fault=self._wire.refused)[:250]
        return value

    def _read_odometry(self, data):
        """Return the odometry in some bytes, if its frames and its twist can be right."""
        msg = sensor_fields(data, Odometry)
        seen = read_odometry(msg)
        if self._odom_frame is not None:
            self._odom_frame.check(msg.header.frame_id)
        self._child_frame.check(msg.child_frame_id)
        if self._twist is not None and self._twist.check(seen):
            refuse(_ODOMETRY, 'twist', self._twist.fault)
        return seen

    def _read_pose(self, msg):
        """Return a localiser's word."""
        self._map_frame.check(msg.header.frame_id)
        return read_pose(msg)

    @property
    def is_switched_to_manual(self) -> bool:
        """Return whether the last message on `manual` says that a person drives."""
        return self._manual

    def scan_age_s(self) -> float:
        """Return the age of the scan in the last tick; inf without one."""
        return inf if self._scan is None else self.program.control_s - self._scan.taken_s

    def _read_ranges(self, now_s, body=None):
        """Take the newest message of each range sensor, and merge them."""
        seen, ranges = self.program.odometry, self._ranges
        motion = STANDSTILL if seen is None else seen.motion
        vantage = self.program.vantage(seen, body, now_s) if ranges.has_clouds else None
        for name, inbox in self._ranges_in.items():
            if (data := inbox.newest_bytes()) is not None:
                self._heard(Reason.STALE_SCAN, partial(ranges.receive, name), data, motion, now_s,
                            vantage)
        self._scan = ranges.scan(self.program.control_s, motion)
        if self._scan is not None and self._scan.taken_s == -inf:
            self._faults.setdefault(Reason.STALE_SCAN, 'waiting for its transform')

    def troubles(self, now_s: float) -> list:
        """Return (level, sentence) of what is wrong with this robot and needs a person."""
        found = super().troubles(now_s)
        if self.rivals is not None and self.rivals.word:
            found.append((2, f'{self.robot} is stopped: {self.rivals.word}'))
        if self._match is not None and self._match.fault and self._match.misses:
            found.append((2, f'{self.robot} is stopped: {self._match.fault}'))
        if fault := getattr(self.agent.driver, 'fault', ''):
            found.append((2, f'{self.robot} is stopped: {fault}'))
        if self.camera is not None and (fault := camera_fault(
                self.inputs and self.inputs.sight, self.program.control_s, self.agent.config)):
            found.append((1, f'{self.robot}: its {SafetyDetail.CAMERA_BLIND(fault=fault)}'))
        found += [(1, f'{self.robot}: {text}')
                  for text in self._ranges.warnings(self.program.control_s)]
        if not self._options.robots:
            found += [(1, f'{self.robot}: {text}') for text in self._assumptions(now_s) if text]
        return found

    @property
    def rejections(self) -> dict:
        """Return why the latest message of a sensor was rejected, by topic key."""
        found = ((topics.ODOM, 'odometry', self._faults.get(Reason.STALE_ODOM)),
                 *((self._range_topics[name], 'laser scan', SafetyDetail.REJECTED(fault=fault))
                   for name, fault in self._ranges.rejected.items()),
                 (topics.POSE, 'pose', self._pose_fault))
        return {topic.key: Diagnosis.INPUT_REJECTED(sensor=what, detail=text)
                for topic, what, text in found if text}

    def _assumptions(self, now_s):
        """Yield a warning for each thing that a real robot assumes instead of knowing it."""
        options, source = self._options, self._source
        names = [*['odom_drift'] * (options.pose_source != 'odom'),
                 *['localisation_error_m'] * source.assumes_error]
        defaults = {**assumptions.defaults_in(self.agent.config, assumptions.OF_BASE),
                    **assumptions.defaults_in(options, names)}
        for laser in self._ranges.lasers.values():
            if stated_pose(laser.options) is not None:
                defaults.update(assumptions.defaults_in(laser.options, assumptions.OF_LIDAR))
        if self.camera is not None:
            defaults.update(assumptions.defaults_in(self.camera.options, self.camera.assumed()))
            yield from (f'its {text}' for text in self.camera.warnings())
        elif options.camera_model:
            yield 'its camera is not used, although camera_model is set: set camera: true'
        yield assumptions.unconfirmed_warning(defaults, options.confirmed_defaults)
        yield from (laser.mounting.warning for laser in self._ranges.lasers.values())
        if source.is_static and not options.odom_is_map_pose:
            yield (f'the transform {options.map_frame} -> {options.odom_frame} is static, so '
                   'odometry drift goes unnoticed: run a localizer, or set odom_is_map_pose: true '
                   'if this odometry does not drift')
        if self._child_frame.is_assumed:
            yield (f'its odometry has no child_frame_id, so {options.base_frame} is assumed: set '
                   'it in the driver')
        if now_s - self._battery_s > BATTERY_SILENT_S:
            yield ('its state of charge is unknown or old, so it may run empty instead of '
                   'charging: publish battery_state with a percentage from 0 to 1, or set '
                   'battery_full')

    def _tell(self, outputs):
        """Publish what the agent decided, and which map counts after a ride in a lift."""
        super()._tell(outputs)
        move = None if self.program.levels is None else self.program.levels.take_move()
        if move is None:
            return
        if self._level_out is None:
            self._level_out = self._endpoints.outlet(self._node, topics.LEVEL)
            self._pose_out = self._endpoints.outlet(self._node, topics.INITIAL_POSE)
        self._level_out.send(String(data=move.level))
        if move.pose is not None:
            self._pose_out.send(write_pose(Seen(move.pose, STANDSTILL, 0.0), self._map_frame.name,
                                           self._header.stamp))

    def _move(self, motion):
        """Send a velocity to the base, if it moves by that."""
        if self._cmd_vel is not None:
            self._cmd_vel.send(self._motion.write(motion))
        self.program.sent(motion)

    def _handle(self, request):
        """Ask the payload device for something."""
        if self._docking is not None and request.action_id.startswith(ACTION_PREFIXES):
            self._docking.request(request)
        else:
            self._load_out.send(write_load_request(request, self.robot, self._header))
