# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs `swarm robot check` on a live robot or a bag."""

import argparse
from contextlib import contextmanager
from dataclasses import asdict
from pathlib import Path
import signal
import sys
from typing import Iterator, Mapping

from rclpy.parameter import Parameter
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.nodes.client.connection import client_node
from robot_swarm_orch.nodes.commissioning.bag import read_bag
from robot_swarm_orch.nodes.commissioning.live_robot import LiveRobot
from robot_swarm_orch.nodes.commissioning.recorder import Recorder
from robot_swarm_orch.nodes.robot.assumptions import CONFIRMABLE
from robot_swarm_orch.nodes.robot.settings import EdgeParams
from robot_swarm_orch.operations.commissioning.drive import Drive, ROOM_M, run_length_m
from robot_swarm_orch.operations.commissioning.motion_checks import check_motion
from robot_swarm_orch.operations.commissioning.picture import draw
from robot_swarm_orch.operations.commissioning.proposals import check_prediction
from robot_swarm_orch.operations.commissioning.report import read_parameters, Report
from robot_swarm_orch.operations.commissioning.sensor_checks import check_sensors
from robot_swarm_orch.operations.insight.findings import Finding
from robot_swarm_orch.util.documents import Json
from robot_swarm_orch.util.error_messages import file_errors
from robot_swarm_orch.util.spelling import is_ros_name

_ENDING = signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGTSTP
_SPEED_MPS = 0.3


def check_robot(options: argparse.Namespace) -> int:
    """Print the findings and write the parameter file; return 1 if the robot has a fault."""
    robot = options.robot.strip('/')
    check(is_ros_name(robot), f'{robot!r} is not a robot ID: use a letter, then letters, digits '
          'and single underscores')
    out = Path(options.out or f'{robot}.yaml')
    check(out.parent.is_dir(), f'cannot write {out}: its folder does not exist')
    check(options.update or not out.exists(),
          f'{out} exists: use --update to change it, or --out for another file')
    check(out.exists() or not options.update,
          f'cannot update {out}: it does not exist. Leave out --update, or name it with --out')
    earlier = read_parameters(out) if options.update else {}
    _complete(options, earlier)
    recorder = Recorder(robot, options.footprint, {key: name for key, name in (
        ('odom', options.odom_topic), ('scan', options.scan_topic), ('pose', options.pose_topic),
        ('robot_map', options.map_topic)) if name}, earlier)
    report = Report(_show_finding, earlier)
    if options.bag:
        bag = Path(options.bag)
        read_bag(bag.parent if bag.name == 'metadata.yaml' else bag, recorder, _show_progress)
        _show_progress('examining the scans')
        check_sensors(recorder.recording, report)
    else:
        _check_live(robot, recorder, report, options)
    _check_recording(recorder, report, out.with_name(f'{out.stem}.scan.png'))
    if report.has_failed:
        print(f'{robot} must not join a fleet yet; {out} was not written.')
        return 1
    with file_errors(f'cannot write {out}'):
        out.write_text(report.parameter_file({**asdict(RobotConfig()), **asdict(EdgeParams())},
                                             CONFIRMABLE), encoding='utf-8')
    print(f'Wrote {out}.' + bool(report.unmeasured) * (
        f' NOT MEASURED, and left out: {", ".join(report.unmeasured)}.'))
    if 'watchdog_s' in report.unmeasured:
        print('If its base does not stop by itself when cmd_vel is silent, as a TurtleBot 3 does '
              'not, set cmd_vel_watchdog: true.')
    if options.drive and recorder.recording.estimates:
        pose = recorder.recording.last_map_pose()
        print(f'{robot} now stands at ({pose.x_m:.2f}, {pose.y_m:.2f}).')
    if error_m := report.parameters.get('position_error_m'):
        print(f'Its position error is {error_m:g} m. Make its site with: swarm map edit MAP.yaml '
              f'--robot-file {out}')
    _show_remappings(recorder, options.cmd_vel_topic)
    return 0


def _complete(options: argparse.Namespace, earlier: Mapping[str, Json]) -> None:
    """Take the footprint and the speed that were not given from the file; raises ConfigError."""
    options.footprint = options.footprint or earlier.get('footprint_radius_m')
    check(isinstance(options.footprint, (int, float)),
          'give --footprint: the radius of the loaded robot in meters')
    top_mps = earlier.get('speed_mps', _SPEED_MPS)
    check(isinstance(top_mps, (int, float)), 'speed_mps in the parameter file must be a number')
    options.speed = options.speed or min(_SPEED_MPS, top_mps)
    RobotConfig(footprint_radius_m=options.footprint, speed_mps=options.speed)  # in their ranges


def _check_recording(recorder: Recorder, report: Report, picture: Path) -> None:
    """Check the motion, predict the stops, and draw them; the last two also after a fault."""
    recording = recorder.recording
    if recorder.unused and 'scan' not in recorder.given:
        report.warn('unused', f'not used: {", ".join(recorder.unused)}',
                    'if the robot has more lidars, list them all with --scan-topic A,B')
    if not report.has_failed:
        _show_progress('comparing the scans with odometry')
        check_motion(recording, report)
    if all(lidar.scans for lidar in recording.lidars):
        stops = check_prediction(recording, report, _show_progress).stops
        try:
            draw(recording, stops, picture)
            print(f'{picture} shows the scan and the stops.')
        except (ImportError, OSError) as error:
            print(f'{picture} was not drawn: {error}')


def _show_remappings(recorder: Recorder, cmd_vel: str) -> None:
    streams = recorder.recording.streams
    keys = {'odom': 'odom', 'pose': 'pose', 'map': 'robot_map', 'battery_state': 'battery_state'}
    if recorder.recording.lidars[0].topic == 'scan':
        keys['scan'] = 'scan'
    names = {usual: streams[key].name for usual, key in keys.items() if streams[key].times_s}
    names['cmd_vel'] = cmd_vel if cmd_vel.startswith('/') else recorder.namespace + cmd_vel
    own = f'/{recorder.robot}/'
    if arguments := [f'{usual}_topic:={name.removeprefix(own)}' for usual, name in names.items()
                     if name != own + usual]:
        print(f'Start robot.launch.py with {" ".join(arguments)}')


def _check_live(robot: str, recorder: Recorder, report: Report,
                options: argparse.Namespace) -> None:
    check(not options.drive or _confirm(robot, options),
          'the drive was not confirmed; without a terminal, use --yes')
    with client_node('robot_check') as node:
        node.set_parameters([Parameter('use_sim_time', value=options.use_sim_time)])
        live = LiveRobot(node, recorder, options.cmd_vel_topic)
        _show_progress(f'listening to {robot}')
        live.listen()
        check_sensors(recorder.recording, report)
        live.check_cmd_vel(report, options.drive)
        if options.drive and not report.has_failed:
            with _one_interrupt():
                Drive(live, recorder.recording, report, _show_progress).run(options.speed)


@contextmanager
def _one_interrupt() -> Iterator[None]:
    """Let every signal that would end this process stop the robot first, undisturbed."""
    def interrupt(*_: object) -> None:
        for number in _ENDING:
            signal.signal(number, signal.SIG_IGN)
        raise KeyboardInterrupt
    before = {number: signal.signal(number, interrupt) for number in _ENDING}
    try:
        yield
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)


def _confirm(robot: str, options: argparse.Namespace) -> bool:
    topic = options.cmd_vel_topic
    if not topic.startswith('/'):
        topic = f'/{topic}' if options.odom_topic == '/odom' else f'/{robot}/{topic}'
    print(f'Every base that listens to {topic} will be driven.')
    print(f'{robot} will turn and drive to and fro at up to {options.speed:g} m/s, for about two '
          'minutes. It is also left without commands, to test its watchdog.\n'
          f'Clear {run_length_m(options.speed):.1f} m of floor ahead of it and behind it, and '
          f'{ROOM_M:g} m all around. Load it fully, and keep a hand on its emergency stop.')
    return bool(options.yes) or (sys.stdin.isatty()
                                 and input(f'Type {robot} to start: ').strip() == robot)


def _show_finding(finding: Finding) -> None:
    print(f'{finding.level.name:5} {finding.text}'
          + f'\n      -> {finding.remedy}' * bool(finding.remedy), flush=True)


def _show_progress(text: str) -> None:
    print(f'      {text} ...', file=sys.stderr, flush=True)
