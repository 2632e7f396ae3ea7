# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a robot's messages into a `Recording`, and rejects those that an edge node would."""

from math import inf
from typing import Callable, Dict, Mapping, Optional

from geometry_msgs.msg import PoseWithCovarianceStamped
from nav_msgs.msg import OccupancyGrid, Odometry as OdometryMsg
import numpy as np
from robot_swarm_orch.commissioning.recording import RawScan, Recording, Stream
from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.domain.transforms import yaw_of
from robot_swarm_orch.edge.monitors.twist_check import TwistCheck
from robot_swarm_orch.edge.poses import compose
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.frames import ExpectedFrame
from robot_swarm_orch.nodes.messages.laser import Laser
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.robot_wire import read_map, read_odometry, read_pose
from robot_swarm_orch.nodes.messages.wire_checks import refuse, seconds_of
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.nodes.robot.tf_listener import RobotTransforms, store_transforms
from robot_swarm_orch.types import Odometry, Pose, STANDSTILL
from sensor_msgs.msg import LaserScan

INPUTS = (topics.ODOM, topics.SCAN, topics.POSE, topics.ROBOT_MAP, topics.BATTERY_STATE,
          topics.ROBOT_TF, topics.ROBOT_TF_STATIC, topics.TF, topics.TF_STATIC)

_OPTIONS, _ROBOT = EdgeParams(), RobotConfig()


class Recorder:
    """Fills `recording`. `names` are those of the topics of `INPUTS`, by key."""

    def __init__(self, robot: str, footprint_m: float, names: Mapping[str, str]):
        """Start empty; `names` has those that differ from the edge node's."""
        self.names = {topic.key: name if name.startswith('/') else f'/{robot}/{name}'
                      for topic in INPUTS for name in [names.get(topic.key, topic.template)]}
        self.recording = Recording(
            footprint_m, {key: Stream(name) for key, name in self.names.items()})
        self._robot = robot
        self._tf = RobotTransforms()
        self._laser: Optional[Laser] = None  # once odometry has named the base's frame
        self._twist = TwistCheck()
        self._odom_frame = ''
        self._map_frame = ExpectedFrame(PoseWithCovarianceStamped(), _OPTIONS.map_frame,
                                        'rename the frame of the localizer')
        self._readers: Dict[str, Callable[[bytes, float], float]] = {
            'odom': self._read_odometry, 'scan': self._read_scan, 'pose': self._read_pose,
            'robot_map': self._read_map, 'battery_state': lambda data, arrival_s: arrival_s}

    def note_type(self, key: str, type_name: str) -> bool:
        """Return whether a topic has the right type; else that is its fault."""
        wanted = topics.BY_KEY[key].type_name
        if type_name != wanted:
            self.recording.streams[key].fault = f'its type is {type_name}, but must be {wanted}'
        return type_name == wanted

    def take(self, key: str, data: bytes, arrival_s: float) -> None:
        """Take a serialized message."""
        stream = self.recording.streams[key]
        try:
            if key in self._readers:
                stream.times_s.append((arrival_s, self._readers[key](data, arrival_s)))
            else:
                store_transforms([self._tf.own if key.startswith('robot_') else self._tf.shared],
                                 key.endswith('_static'), read_message(data, topics.TF.message))
            stream.fault = ''
        except WireError as error:
            stream.fault = str(error)

    def _read_odometry(self, data: bytes, _: float) -> float:
        msg, recording = sensor_fields(data, OdometryMsg), self.recording
        seen = read_odometry(msg)
        if self._twist.check(seen):
            refuse(OdometryMsg(), 'twist', self._twist.fault)
        if self._laser is None:
            base = msg.child_frame_id.lstrip('/') or _OPTIONS.base_frame
            self._odom_frame = msg.header.frame_id.lstrip('/') or _OPTIONS.odom_frame
            recording.parameters.update({
                name: frame for name, frame in (('base_frame', base),
                                                ('odom_frame', self._odom_frame))
                if frame != getattr(_OPTIONS, name)})
            self._laser = Laser(_OPTIONS, base, _ROBOT.scan_stale_s, lambda: self._tf, self._robot,
                                recording.footprint_m + _ROBOT.scan_margin_m)
        if not recording.odometry or seen.taken_s > recording.odometry[-1].taken_s:
            recording.odometry.append(seen)
        return seen.taken_s

    def _read_scan(self, data: bytes, arrival_s: float) -> float:
        msg, laser = sensor_fields(data, LaserScan, 'intensities'), self._laser
        taken_s, scans = seconds_of(msg.header.stamp), self.recording.scans
        if laser is None:
            return taken_s
        scan = laser.read_bytes(
            data, abs(self.recording.odometry[-1].motion.speed_mps) > STILL_MPS, arrival_s)
        if scan is None or laser.pose is None:
            return taken_s
        if scan.frozen:
            refuse(LaserScan(), 'ranges', 'they stay the same while the robot drives')
        ranges = np.frombuffer(msg.ranges, np.float32)
        x_m, y_m, yaw_rad, is_upside_down = laser.pose
        if not scans or taken_s > scans[-1].taken_s:
            scans.append(RawScan(
                taken_s, (msg.angle_min + msg.angle_increment * np.arange(len(ranges))).astype(
                    np.float32), np.where(ranges > msg.range_max, inf, np.maximum(ranges, 0.0)),
                Pose(x_m, y_m, yaw_rad), is_upside_down))
            self._locate_by_tf(taken_s)
        return taken_s

    def _locate_by_tf(self, taken_s: float) -> None:
        """Note the pose by TF, for a localizer that publishes no pose messages."""
        recording = self.recording
        found = self._tf.mounting(_OPTIONS.map_frame, self._odom_frame)
        if found is not None and recording.parameters.setdefault('pose_source', 'tf') == 'tf':
            recording.estimates.append(Odometry(
                compose(Pose(found[0], found[1], yaw_of(found[2])), recording.pose_at(taken_s)),
                STANDSTILL, taken_s))

    def _read_pose(self, data: bytes, _: float) -> float:
        msg, recording = read_message(data, PoseWithCovarianceStamped), self.recording
        self._map_frame.check(msg.header.frame_id)
        pose, taken_s, spread_m = read_pose(msg)
        if recording.parameters.get('pose_source') != 'pose':
            recording.parameters['pose_source'] = 'pose'
            recording.estimates.clear()
        if not recording.estimates or taken_s > recording.estimates[-1].taken_s:
            recording.estimates.append(Odometry(pose, STANDSTILL, taken_s, spread_m))
        return float(taken_s)

    def _read_map(self, data: bytes, arrival_s: float) -> float:
        self.recording.map = read_map(read_message(data, OccupancyGrid))
        return arrival_s
