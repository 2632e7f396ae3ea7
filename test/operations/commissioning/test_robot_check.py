# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm robot check` on robots with planted faults, in virtual time and from bags."""

from dataclasses import fields
from math import inf, pi

import pytest
import yaml

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from diff_drive import DiffDrive, Hardware, room, STEP_S  # noqa: E402,I100
from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.cli import main  # noqa: E402
from robot_swarm_orch.cli.verbs.mcap_export import definition  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.nodes.commissioning.recorder import Recorder  # noqa: E402
from robot_swarm_orch.nodes.messages.wire_checks import type_name  # noqa: E402
from robot_swarm_orch.nodes.robot.settings import EdgeParams  # noqa: E402
from robot_swarm_orch.operations.commissioning.drive import Drive  # noqa: E402
from robot_swarm_orch.operations.commissioning.motion_checks import check_motion  # noqa: E402
from robot_swarm_orch.operations.commissioning.report import MEASURED, Report  # noqa: E402
from robot_swarm_orch.operations.commissioning.sensor_checks import check_sensors  # noqa: E402
from robot_swarm_orch.operations.insight.findings import Level  # noqa: E402
from robot_swarm_orch.types import Motion  # noqa: E402

ROOM = room()
KEYS = {'amcl_pose': 'pose', 'map': 'robot_map', 'tf_static': 'robot_tf_static'}


class Bench:
    """A robot in virtual time; `publish(topic, message, time)` gets what it sends."""

    def __init__(self, hardware, publish, pose=(-2.0, 0.3, 0.1), floor=ROOM):
        self.robot, self._publish, self.now_s = DiffDrive(floor, pose, hardware), publish, 1000.0
        publish('tf_static', self.robot.static_transforms(), self.now_s)
        publish('map', floor.message(), self.now_s)
        self.run(None, 4.0)

    def step(self, motion):
        began_s = self.now_s
        if motion is not None:
            self.robot.command(began_s, motion.speed_mps, motion.yaw_rate_radps)
        self.now_s += STEP_S
        for topic, msg in self.robot.step(self.now_s):
            self._publish(topic, msg, self.now_s)
            if topic == 'scan' and (estimate := self.robot.estimate(msg.header.stamp)):
                self._publish('amcl_pose', estimate, self.now_s)
        return began_s

    def run(self, motion, duration_s):
        for _ in range(round(duration_s / STEP_S)):
            self.step(motion)


def checked(hardware, speed_mps=0.5, **place):
    """Return the report of a whole check, and the robot after it."""
    recorder, report = Recorder('r1', 0.25, {'pose': 'amcl_pose'}), Report()
    bench = Bench(hardware, lambda topic, msg, now_s: recorder.take(
        KEYS.get(topic, topic), serialize_message(msg), now_s), **place)
    check_sensors(recorder.recording, report)
    if not report.has_failed:
        Drive(bench, recorder.recording, report, lambda text: None).run(speed_mps)
    if not report.has_failed:
        check_motion(recorder.recording, report)
    bench.run(None, 3.0)
    assert bench.robot.speed == 0.0
    return report, bench.robot


def troubles(report):
    return {check: one.level for check, one in report.findings.items() if one.level != Level.OK}


@pytest.mark.tier('commit')
@pytest.mark.parametrize('hardware, speed_mps', [
    pytest.param(Hardware(), 0.5, id='good'),
    pytest.param(Hardware(body_deg=(80, 100)), 0.3, id='rear post'),
    pytest.param(Hardware(brake_mps2=3.0, skid_mps2=1.0), 0.8, id='skid'),
    pytest.param(Hardware(brake_mps2=0.4, delay_s=0.2, watchdog_s=1.0), 0.5, id='weak'),
    pytest.param(Hardware(brake_mps2=2.5, delay_s=0.0, watchdog_s=0.1), 1.0, id='sharp'),
    pytest.param(Hardware(wheel_scale=1.07), 0.3, id='worn wheels')])
def test_braking_is_measured_closely_and_never_too_optimistically(hardware, speed_mps):
    report, _ = checked(hardware, speed_mps)
    true_mps2, found = min(hardware.brake_mps2, hardware.skid_mps2), report.parameters
    assert troubles(report).keys() <= {'brakes', 'body'} and not report.unmeasured
    assert true_mps2 > 0.9 or troubles(report) == {'brakes': Level.WARN}
    assert 0.9 * true_mps2 <= found['brake_mps2'] <= true_mps2
    assert hardware.delay_s <= found['actuation_delay_s'] <= hardware.delay_s + 0.05
    assert 0.0 <= (found['watchdog_s'] + found['actuation_delay_s']
                   - hardware.watchdog_s - hardware.delay_s) <= 0.08
    assert 3.3 <= found['yaw_acceleration_radps2'] <= 4.1
    assert 0.03 <= found['localisation_error_m'] <= 0.15 and found['pose_spread_max_m'] > 0.75
    for settings in (RobotConfig, EdgeParams):
        settings(**{one.name: found[one.name] for one in fields(settings) if one.name in found})


@pytest.mark.tier('commit')
@pytest.mark.parametrize('check, hardware', [
    ('direction', Hardware(lidar_turn_rad=0.5 * pi)),
    ('direction', Hardware(lidar_turn_rad=0.1)),
    ('direction', Hardware(is_upside_down=True)),
    ('turning', Hardware(is_upside_down=True, lidar_turn_rad=pi)),
    ('watchdog', Hardware(watchdog_s=inf)),
    ('odom', Hardware(clock_offset_s=0.3)),
    ('odom', Hardware(clock_offset_s=-2.0)),
    ('odom', Hardware(has_twist=False)),
    ('scan', Hardware(scan_steps=25)),
    ('scan', Hardware(has_tf=False)),
    ('area', Hardware(blind_deg=(-110, -70))),
    ('body', Hardware(body_deg=(-95, -85))),
    ('odometry', Hardware(wheel_scale=0.85)),
    ('pose_error', Hardware(localizer_bias_m=1.5))])
def test_a_planted_fault_is_found_for_what_it_is(check, hardware):
    report, _ = checked(hardware)
    assert troubles(report).get(check) == Level.ERROR, report.findings


def test_a_robot_without_room_does_not_move():
    start = (-5.2, 0.0, pi)
    report, robot = checked(Hardware(), pose=start)
    assert troubles(report) == {'area': Level.ERROR} and robot.true == start


@pytest.mark.parametrize('range_m', [-inf, 0.2, 0.5])
def test_a_drive_ends_when_something_appears_ahead_however_near(range_m):
    recorder, report = Recorder('r1', 0.25, {'pose': 'amcl_pose'}), Report()
    robots = []

    def publish(topic, msg, now_s):
        if topic == 'scan' and robots and robots[0].true[0] > -1.9:
            for beam in range(85, 96):
                msg.ranges[beam] = range_m
        recorder.take(KEYS.get(topic, topic), serialize_message(msg), now_s)
    bench = Bench(Hardware(watchdog_s=inf), publish)
    robots.append(bench.robot)
    Drive(bench, recorder.recording, report, lambda text: None).run(0.5)
    assert troubles(report) == {'area': Level.ERROR}
    assert bench.robot.speed == 0.0 and bench.robot.true[0] < -1.85


@pytest.mark.tier('commit')
def test_a_robot_does_not_begin_a_run_that_is_too_long_for_the_room():
    report, robot = checked(Hardware(), 2.0, pose=(0.0, 0.0, 0.0), floor=room(7.0, 8.0))
    assert 'lower --speed' in report.findings['area'].remedy and abs(robot.true[0]) < 3.0


@pytest.fixture
def record(tmp_path):
    """Return what writes the bag of a robot that makes some (motion, duration)."""
    writer = pytest.importorskip('mcap.writer', reason='mcap is not installed')

    def write(hardware, *moves):
        path, channels = tmp_path / 'tour.mcap', {}
        with path.open('wb') as file:
            bag = writer.Writer(file, chunk_size=50_000)
            bag.start('ros2')

            def publish(topic, msg, now_s):
                if topic not in channels:
                    channels[topic] = bag.register_channel(
                        f'/r1/{topic}', 'cdr', bag.register_schema(
                            type_name(type(msg)), 'ros2msg', definition(type(msg)).encode()))
                bag.add_message(channels[topic], int(1e9 * now_s), serialize_message(msg),
                                int(1e9 * now_s))
            bench = Bench(hardware, publish)
            for move in moves:
                bench.run(*move)
            bag.finish()
        return path
    return write


def check_bag(bag, *more):
    return main(['robot', 'check', 'r1', '--footprint', '0.25', '--bag', str(bag), '--out',
                 str(bag.with_name('r1.yaml')), *more])


def written(bag):
    return yaml.safe_load(bag.with_name('r1.yaml').read_text())['/**']['ros__parameters']


def test_a_bag_at_rest_gives_the_body_and_nothing_that_needs_motion(record, capsys):
    bag = record(Hardware(body_deg=(80, 100)))
    assert check_bag(bag) == 0
    first, last = map(int, written(bag)['laser_body_deg'][0].split(':'))
    assert 78 <= first <= 80 and 100 <= last <= 102 and written(bag).keys().isdisjoint(MEASURED)
    assert 'NOT MEASURED, and left out: brake_mps2' in capsys.readouterr().out


def test_a_tour_updates_the_pose_error_and_keeps_the_rest_of_the_file(record):
    bag = record(Hardware(localizer_bias_m=0.12), (Motion(0.5, 0.0), 9.0))
    bag.with_name('r1.yaml').write_text(yaml.safe_dump({'/**': {'ros__parameters': {
        'brake_mps2': 0.8, 'localisation_error_m': 0.01, 'confirmed_defaults': ['watchdog_s']}}}))
    assert check_bag(bag) != 0 and written(bag)['localisation_error_m'] == 0.01
    assert check_bag(bag, '--update') == 0
    found = written(bag)
    assert 0.14 <= found['localisation_error_m'] <= 0.26 and found['pose_source'] == 'pose'
    assert found['brake_mps2'] == 0.8 and 'watchdog_s' in found['confirmed_defaults']


def test_a_bag_shows_a_turned_lidar_and_no_file_is_written(record, capsys):
    bag = record(Hardware(lidar_turn_rad=-0.5), (Motion(0.3, 0.0), 3.0))
    assert check_bag(bag) == 1 and not bag.with_name('r1.yaml').exists()
    assert 'turned by -2' in capsys.readouterr().out


def test_a_bag_that_is_cut_off_is_used_and_a_wrong_one_is_explained(record, capsys):
    bag = record(Hardware(), (None, 4.0))
    assert check_bag(bag, '--odom-topic', 'wheels') != 0 and '/r1/odom' in capsys.readouterr().err
    bag.write_bytes(bag.read_bytes()[:bag.stat().st_size * 3 // 4])
    assert check_bag(bag) == 0 and 'cut off' in capsys.readouterr().err
    (bag.parent / 'empty').mkdir()
    assert check_bag(bag.parent / 'empty', '--update') != 0
    assert 'has no .mcap file' in capsys.readouterr().err
    bag.write_bytes(b'SQLite format 3')
    assert check_bag(bag, '--update') != 0 and '--storage mcap' in capsys.readouterr().err
