# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads a robot's messages into a `Recording`, and rejects those that an edge node would."""

from dataclasses import fields
from functools import partial
from math import isnan
from typing import Any, Callable, Dict, List, Mapping, Optional, Tuple

from geometry_msgs.msg import PoseWithCovarianceStamped
from nav_msgs.msg import OccupancyGrid, Odometry as OdometryMsg
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.transforms import yaw_of
from robot_swarm_orch.edge.monitors.twist_check import TwistCheck
from robot_swarm_orch.edge.poses import compose
from robot_swarm_orch.edge.ranging.entries import sensor_entries, sensor_model
from robot_swarm_orch.errors import ConfigError, WireError
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.commissioning.lidar_recorder import LidarRecorder
from robot_swarm_orch.nodes.messages.earlier_release import read_message
from robot_swarm_orch.nodes.messages.frames import ExpectedFrame
from robot_swarm_orch.nodes.messages.laser_mounting import LaserMounting
from robot_swarm_orch.nodes.messages.packed.codec import sensor_fields
from robot_swarm_orch.nodes.messages.point_cloud import read_points
from robot_swarm_orch.nodes.messages.range_input import RangeInput
from robot_swarm_orch.nodes.messages.robot_wire import read_map, read_odometry, read_pose
from robot_swarm_orch.nodes.messages.wire_checks import refuse
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.nodes.robot.tf_listener import RobotTransforms, store_transforms
from robot_swarm_orch.operations.commissioning.recording import Lidar, Recording, Stream
from robot_swarm_orch.operations.commissioning.rings import find_rings, is_flat, is_projection
from robot_swarm_orch.operations.commissioning.topic_choice import (
    choose_topics, CLOUD, range_topics, SCAN)
from robot_swarm_orch.types import Odometry, Pose, STANDSTILL
from robot_swarm_orch.util.documents import Json
from sensor_msgs.msg import BatteryState, LaserScan, PointCloud2

INPUTS = (topics.ODOM, topics.SCAN, topics.POSE, topics.ROBOT_MAP, topics.BATTERY_STATE,
          topics.ROBOT_TF, topics.ROBOT_TF_STATIC, topics.TF, topics.TF_STATIC)

_OPTIONS = EdgeParams()
_FRAME_AT = 16  # in a serialized message that begins with a header


def frame_of(data: bytes) -> str:
    """Return the frame of a serialized message that begins with a header."""
    return data[_FRAME_AT:].partition(b'\0')[0].decode(errors='replace').lstrip('/')


def _rings_in(types: Mapping[str, str], samples: Mapping[str, bytes]
              ) -> Tuple[Dict[str, str], List[str]]:
    """Return what `find_rings` does and the projections, given a message of each topic."""
    scans, clouds = {}, {}
    for name, data in samples.items():
        if types[name] == SCAN:
            scans[name] = frame_of(data)
        elif not _is_flat_cloud(data):
            clouds[name] = frame_of(data)
    projections = [name for name in scans if _is_projection(samples[name])]
    return find_rings(scans, clouds, projections), projections


def _is_projection(data: bytes) -> bool:
    try:
        msg = read_message(data, LaserScan)
    except WireError:
        return False
    return is_projection(msg.scan_time, msg.time_increment, len(msg.intensities) > 0)


def _is_flat_cloud(data: bytes) -> bool:
    try:
        return is_flat(read_points(sensor_fields(data, PointCloud2)))
    except WireError:
        return False


def _settings(kind: Any, parameters: Mapping[str, Json]) -> Any:
    """Return a settings object with those parameters that are its own; raises ConfigError."""
    try:
        return kind(**{one.name: tuple(value) if isinstance(value, list) else value
                       for one in fields(kind) if (value := parameters.get(one.name)) is not None})
    except (TypeError, AttributeError) as error:
        raise ConfigError(f'a value in the parameter file has the wrong type: {error}') from error


class Recorder:
    """Fills `recording`. `inputs` are its topics and `names` their names, both by key."""

    def __init__(self, robot: str, footprint_m: float, names: Mapping[str, str],
                 earlier: Optional[Mapping[str, Json]] = None):
        """Start empty. names: those that the user gave. earlier: the parameters to update."""
        self.robot, self.given, self._earlier = robot, dict(names), earlier or {}
        self._options: EdgeParams = _settings(EdgeParams, self._earlier)
        _settings(RobotConfig, self._earlier)  # a wrong file is rejected before the long work
        self._entries = dict(zip(self._options.range_sensors, sensor_entries(self._options)))
        if self._entries:
            self.given.setdefault('scan', ','.join(one.topic for one in self._entries.values()))
        self.recording = Recording(footprint_m, {}, edge_node=self._edge_node,
                                   lists_lidars=bool(self._entries))
        self._tf = RobotTransforms()
        self._twist = TwistCheck()
        self._odom_frame = ''
        self._map_frame = ExpectedFrame(PoseWithCovarianceStamped(), _OPTIONS.map_frame,
                                        'rename the frame of the localizer')
        self._readers: Dict[str, Callable[[bytes, float], float]] = {
            'odom': self._read_odometry, 'pose': self._read_pose, 'robot_map': self._read_map,
            'battery_state': self._read_battery}
        self.choose({}, {}, f'/{robot}/')

    def choose(self, types: Mapping[str, str], frames: Mapping[str, str], namespace: str,
               samples: Optional[Mapping[str, bytes]] = None) -> None:
        """Select among the topics, before recording. samples: a message of each scan and cloud."""
        recording, self.namespace = self.recording, namespace
        own = range_topics(types, namespace, self.given, frames)
        recording.rings, recording.projections = _rings_in(types, {
            name: data for name, data in (samples or {}).items() if name in own})
        names, lidars = choose_topics(types, frames, namespace, self.given, recording.rings,
                                      prefers_scan=not recording.is_bag)
        self.inputs = {topic.key: topic for topic in INPUTS}
        self.names = {key: names.get(key, topic.template) for key, topic in self.inputs.items()}
        used = {frames.get(name, name) for name in lidars}  # others in that frame are copies
        self.unused = sorted(name for name in own
                             if frames.get(name, name) not in used and name not in recording.rings)
        recording.streams = {key: Stream(name) for key, name in self.names.items()}
        self._lidars: List[Tuple[LidarRecorder, EdgeParams]] = []
        for index, name in enumerate(lidars):
            lidar = Lidar(name.removeprefix(f'/{self.robot}/'), Stream(name),
                          types.get(name) == CLOUD, frame=frames.get(name, ''))
            if len(lidars) == 1 and not (lidar.is_cloud or self._entries):
                lidar.topic = topics.SCAN.template  # the launch file remaps it
            self._add_lidar(f'scan{index or ""}', lidar, namespace)
        recording.lidars = [one.lidar for one, _ in self._lidars]
        recording.scans = recording.lidars[0].scans

    def _add_lidar(self, key: str, lidar: Lidar, namespace: str) -> None:
        options, name = self._options, lidar.stream.name
        for text, entry in self._entries.items():
            if name in (entry.topic, namespace + entry.topic):
                options, lidar.topic = entry.options, entry.topic
                for setting, value in (word.split('=', 1) for word in text.split()[1:]):
                    lidar.settings[setting] = value
        lidar.stated = sensor_model(options)
        recorder = LidarRecorder(lidar, self.recording.is_bag, self.recording.footprint_m)
        self._lidars.append((recorder, options))
        self.names[key], self.recording.streams[key] = name, lidar.stream
        self.inputs[key] = topics.range_topic(lidar.topic, lidar.is_cloud)
        self._readers[key] = partial(self._read_scan, recorder)

    def _edge_node(self, parameters: Mapping[str, Json]) -> Tuple[RangeInput, RobotConfig]:
        values = {**self._earlier, 'footprint_radius_m': self.recording.footprint_m, **parameters}
        options, config = _settings(EdgeParams, values), _settings(RobotConfig, values)
        return (RangeInput(options, config, options.base_frame, lambda: self._tf, self.robot),
                config)

    def note_type(self, key: str, type_name: str) -> bool:
        """Return whether a topic has the right type; else that is its fault."""
        wanted = self.inputs[key].type_name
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
            stream.accept()
        except WireError as error:
            stream.reject(str(error))

    def _read_odometry(self, data: bytes, _: float) -> float:
        msg, recording = sensor_fields(data, OdometryMsg), self.recording
        seen = read_odometry(msg)
        if self._twist.check(seen):
            refuse(OdometryMsg(), 'twist', self._twist.fault)
        if not recording.odometry:
            base = msg.child_frame_id.lstrip('/') or _OPTIONS.base_frame
            self._odom_frame = msg.header.frame_id.lstrip('/') or _OPTIONS.odom_frame
            recording.parameters.update({
                name: frame for name, frame in (('base_frame', base),
                                                ('odom_frame', self._odom_frame))
                if frame != getattr(self._options, name)})
            for lidar, options in self._lidars:
                lidar.mounting = LaserMounting(options, base, lambda: self._tf, self.robot)
        if not recording.odometry or seen.taken_s > recording.odometry[-1].taken_s:
            recording.odometry.append(seen)
        return seen.taken_s

    def _read_scan(self, lidar: LidarRecorder, data: bytes, arrival_s: float) -> float:
        count = len(self.recording.scans)
        taken_s = lidar.read(data, arrival_s)
        if len(self.recording.scans) > count:
            self._locate_by_tf(taken_s)
        return taken_s

    def _read_battery(self, data: bytes, arrival_s: float) -> float:
        msg = sensor_fields(data, BatteryState, 'cell_voltage')
        if (msg.present or msg.percentage) and not isnan(msg.percentage):
            self.recording.battery.append(msg.percentage)
        return arrival_s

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
