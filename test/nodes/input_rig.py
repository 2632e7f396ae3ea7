# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
A hosted robot with all its inputs as messages, any of which may fail; no DDS, no waiting.

Agent, readers and limiter are those of an edge node. A base on a long straight street plays the
hardware, and a leader answers.
"""

from copy import deepcopy
from math import inf, pi
from pathlib import Path
import sys
import time
from types import SimpleNamespace

from geometry_msgs.msg import Point, Pose as PoseMsg, TwistStamped
from nav_msgs.msg import MapMetaData, OccupancyGrid, Odometry as OdometryMsg
import numpy as np
from rclpy.serialization import deserialize_message, serialize_message
from robot_swarm_orch import types as t
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.domain.bids import CallForBids
from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.site_versions import SiteVersion, SiteVersions
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.robot_wire import (
    read_motion, write_load_reading, write_pose)
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.messages.wire_checks import time_msg
from robot_swarm_orch.nodes.params import EdgeParams
from robot_swarm_orch.nodes.robot.assumptions import OF_CAMERA
from robot_swarm_orch.nodes.robot.fleet_subscriptions import FleetSubscriptions
from robot_swarm_orch.nodes.robot.hosted_robot import HostedRobot
from robot_swarm_orch.operations.telemetry.event_log import EventLog
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site.versions import first_drawing, SiteWord
from robot_swarm_orch.util.metrics import Metrics
from sensor_msgs.msg import BatteryState, LaserScan
from std_msgs.msg import Header

sys.path.insert(0, str(Path(__file__).parent.parent / 'edge'))
from edge_rig import line_site, Rig  # noqa: E402,I100
from odometry_messages import fill_odometry  # noqa: E402

BEAMS = 360


class Box:
    """A subscription or a publisher that a test fills and empties."""

    def __init__(self):
        self.queue, self.parts, self.name = [], (self,), ''

    def all(self):
        """Return what has come since."""
        queue, self.queue = self.queue, []
        return queue

    def newest(self):
        """Return the last of it, None if nothing came."""
        return (self.all() or [None])[-1]

    newest_bytes = newest

    def all_raw(self):
        """Return what has come since, serialized."""
        return [msg if isinstance(msg, bytes) else serialize_message(msg) for msg in self.all()]

    def all_told(self):
        """Return what has come since, as if it had come just now."""
        info = dict.fromkeys(('source_timestamp', 'received_timestamp'), time.time_ns())
        return [(msg, info) for msg in self.all()]

    def send(self, msg, *_):
        """Keep what was published."""
        self.queue.append(msg)


class Endpoints(dict):
    """Boxes by topic key."""

    link = None

    def inbox(self, node, topic, message=None, **parts):
        """Return the box of a topic."""
        return self.setdefault(topic.key, Box())

    outlet = inbox

    def caller(self, node, topic):
        """Return the client of a service that nobody offers."""
        return SimpleNamespace(is_met=False)


class InputRig(Rig):
    """
    Drives a robot through its messages.

    fail: {topic key: function}, which changes each message of that topic, or returns None.
    """

    def __init__(self, config=RobotConfig(), **options):
        """Start the robot at the first node of the street."""
        options = {'pose_source': 'pose', **options}
        self.fail, self.boxes, self.wire = {}, Endpoints(), Wire('north', 100)
        self.clock_ahead_s, self.clock_stands_s, self.sight = 1000.0, None, None
        self.reasons = []
        super().__init__(line_site(30), config, 0)
        self.ears = FleetSubscriptions(
            None, self.boxes, self.wire, ('r1',), SimpleNamespace(
                received_bytes=self.box('robot_state').all_raw), PeerTable(config.peer_forget_s),
            None, SiteVersions(SiteVersion(self.site, Planner(self.site, config)), None))
        self.event_log = EventLog('rig')
        fleet = SimpleNamespace(report=self.box('report'), ack=self.box('ack'),
                                bid=self.box('bid'), news=Box(), zones=Box())
        self.hosted = HostedRobot(self.agent, None, self.boxes, self.wire, Metrics(), fleet,
                                  EdgeParams(**options), self)
        self._site_word = self.wire.write_site(SiteWord(
            0, self.site.hash, first_drawing(self.site)), 'fleet', 'c1')
        if config.camera:
            self.hosted.camera = SimpleNamespace(look=lambda seen, now_s, polygon: self.sight,
                                                 options=DetectorOptions(), warnings=list,
                                                 assumed=lambda: OF_CAMERA)

    def box(self, key):
        """Return the box of a topic."""
        return self.boxes.setdefault(key, Box())

    def times(self):
        """Return steady time [s] and ROS time [ns]."""
        now_s = self.base.now_s
        ros_s = now_s if self.clock_stands_s is None else self.clock_stands_s
        return now_s, round((self.clock_ahead_s + ros_s) * 1e9)

    def transforms(self):
        """Return the look-up of transforms: map -> odom, and the laser at the centre."""
        def lookup(target, source):
            return self.fail.get('tf', lambda found: found)(
                (t.Pose(0.0, 0.0, 0.0), self.times()[1] * 1e-9))
        lookup.mounting = lambda base, frame: (
            (0.0, 0.0, (0.0, 0.0, 0.0, 1.0)) if frame == 'laser' else None)
        return lookup

    def say(self, key, msg, as_bytes=False):
        """Let a message arrive, unless its topic fails."""
        if key in self.fail:
            msg = self.fail[key](msg)
        if msg is not None:
            self.box(key).queue.append(serialize_message(msg) if as_bytes else msg)

    def _sense(self):
        """Publish what the hardware has to say."""
        base, seen = self.base, self.base.odometry
        stamp = time_msg(self.clock_ahead_s + seen.taken_s)
        self.say('odom', fill_odometry(
            OdometryMsg(header=Header(stamp=stamp, frame_id='odom'), child_frame_id='base_link'),
            seen), True)
        self.say('pose', write_pose(t.Odometry(seen.pose, seen.motion, 0.0, 0.03), 'map', stamp))
        angles = np.arange(BEAMS) * 2.0 * pi / BEAMS - pi
        ranges = np.where(np.abs(np.sin(angles)) > 0.1, 5.0 + 0.01 * (base.x % 7.0) * angles, inf)
        self.say('scan', LaserScan(
            header=Header(stamp=stamp, frame_id='laser'), angle_min=-pi, angle_max=pi,
            angle_increment=2.0 * pi / BEAMS, range_min=0.1, range_max=20.0,
            ranges=ranges.astype(np.float32).tolist()), True)
        if self.hosted.ends.get(topics.ROBOT_MAP):  # every return matches it
            self.say('robot_map', OccupancyGrid(data=[100] * 100 * 20, info=MapMetaData(
                resolution=1.0, width=100, height=20,
                origin=PoseMsg(position=Point(x=-10.0, y=-10.0)))))
        self.say('battery_state', BatteryState(percentage=0.8), True)
        self.say('load_state', write_load_reading(self.load, 'r1', Header(stamp=stamp)))
        if self.agent.config.camera:
            sight = t.Sight(self.clock_ahead_s + seen.taken_s, False, 0.0, 9.0, seen.pose)
            self.sight = self.fail.get('image', lambda sight: sight)(sight) or self.sight

    def _answer(self):
        """Let the leader say what is due."""
        now_s = self.base.now_s
        while self.mail and self.mail[0][0] <= now_s + 1e-9:
            _, report = self.mail.popleft()
            self.lease_seq += 1
            self.say('lease', self.wire.write_lease(
                t.Lease(1, 'c1', self.lease_seq, 1.0, (('r1', report.seq),))))
            self.say('authority', self.wire.write_grant(self.keeper.hear(report)))
        self.say('status', self.wire.write_view(t.FleetView(
            1, 'c1', 9, self.site.hash, ('c1',), ('r1',), (t.Mode.AUTOMATIC,), (), 0, 0, 0)))
        self.say('site', deepcopy(self._site_word))
        self.say('call_for_bids', self.wire.write_call(CallForBids(1, 1, ('r1',), (29,))))
        self.say('floor_news', self.wire.write_floor_news(
            t.FloorNews('r2', round(1e3 * now_s), (t.Sighting(5, 'box', 1.0),))))
        for key in ('robot_stops', 'fleet_stops'):
            self.say(key, self.wire.write_stop_state(StopState(('r2',), ())))
        self.say('robot_state', self.wire.write_state(t.Peer(
            'r2', 9, 1, t.Mode.AUTOMATIC, t.Pose(self.base.x, 9.0, 0.0), t.STANDSTILL, 0.7, (),
            now_s)))
        for command in self.next_mail.pop('commands', ()):
            self.say('command', self.wire.write_command(command))

    def tick(self, **values):
        """Run one control period."""
        self._sense()
        self._answer()
        now_s = self.base.now_s
        self.agent.charts = self.ears.charts()
        self.ears.hear_news(now_s, self.agent.notes.board)
        self.hosted.tick(self.ears.hear(now_s, True))
        for data in self.box('report').all_raw():
            self.report = self.wire.read_report_bytes(data)
            self.mail.append((now_s + self.answer_s, self.report))
        self.acks += [self.wire.read_ack(msg) for msg in self.box('ack').all()]
        motion = self.box(topics.CMD_VEL.key).newest()
        if motion is not None:
            self.base.command(read_motion(deserialize_message(motion, TwistStamped)))
        self.agent.latch.keep(self.journal, now_s)
        self.base.run(self.config.tick_s)
        self.reasons.append(self.agent.safety.reason)

    def drive(self):
        """Send the robot down the street and wait until it drives; return the rig."""
        assert self.run(4.0, lambda: self.agent.book.mode == t.Mode.AUTOMATIC) < inf
        self.run(0.3)
        self.send(t.CommandKind.GO, 29)
        assert self.run(6.0, lambda: self.base.v > 0.9) < inf, self.agent.safety
        return self
