# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Recordings reach the disk within a budget, and the control thread never waits for that."""

import errno
from itertools import count
import os
import threading
from types import SimpleNamespace

import pytest
from recorded_fleets import BLOCKED_LANE
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.operations.recorder import channels, store, writer
from robot_swarm_orch.operations.recorder.flight_recorder import (
    AFTER_S, BEFORE_S, FlightRecorder, Stop)
from robot_swarm_orch.operations.recorder.store import RecordingStore
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run


class Robot:
    """A simulated robot with a writer, as an edge node has it."""

    def __init__(self, folder):
        self.fleet = Run(load_scenario(BLOCKED_LANE)).fleet
        robot = self.fleet.robots['r001']
        self.agent, self.recorder = robot.agent, FlightRecorder(robot.agent, robot.journal)
        self.store = RecordingStore(folder, 'r001', 1 << 24)
        self.writer = writer.RecordingWriter(self.recorder, self.store)
        robot.phases = self.recorder.phases
        for _ in range(10):
            self.tick()

    def tick(self):
        self.fleet.run(0.1)
        self.writer.after_tick(self.fleet.now_s)

    def stop(self, cause):
        """Have a recording handed to the writer."""
        self.recorder.mark(cause, Inputs(self.fleet.now_s - AFTER_S, self.fleet.now_s))
        self.tick()

    def written(self):
        """Return the causes of all files, once the writer is idle."""
        while self.writer.is_busy:
            self.writer.close()
        return [one.cause for one in self.store.recordings()]


def test_ticks_go_on_while_the_disk_hangs_and_few_recordings_wait(tmp_path, monkeypatch):
    robot, hangs, is_over = Robot(tmp_path), threading.Event(), threading.Event()

    def hanging(call):
        def wait_and_call(*arguments, **keywords):
            assert threading.current_thread() is not threading.main_thread()
            hangs.set()
            assert is_over.wait(60.0)
            return call(*arguments, **keywords)
        return wait_and_call
    with monkeypatch.context() as patch:
        for name in ('mkdir', 'stat', 'scandir', 'unlink', 'fdatasync', 'replace', 'statvfs'):
            patch.setattr(os, name, hanging(getattr(os, name)))
        robot.stop('first')
        while not hangs.wait(0.001):
            assert robot.writer.trouble is None
            robot.tick()
        for cause in 'abcde':
            robot.stop(cause)
        assert 'too slow' in robot.writer.trouble
        is_over.set()
    assert set(robot.written()) == {'first', 'a', 'b', 'c'} and robot.writer.trouble is None


def test_a_full_disk_costs_one_recording_and_leaves_no_file(tmp_path, monkeypatch):
    def fail(descriptor):
        raise OSError(errno.ENOSPC, 'No space left on device')
    robot = Robot(tmp_path)
    with monkeypatch.context() as patch:
        patch.setattr(os, 'fdatasync', fail)
        robot.stop('lost')
        assert robot.written() == list(robot.store.folder.iterdir()) == []
    assert 'No space left' in robot.writer.trouble
    robot.stop('kept')
    assert robot.written() == ['kept'] and robot.writer.trouble is None


def test_encoding_pauses_when_its_time_is_used(tmp_path, monkeypatch):
    robot, encoded = Robot(tmp_path), []
    monkeypatch.setattr(writer, 'perf_counter', count(0.0, 0.6 * writer.SLICE_S).__next__)
    monkeypatch.setattr(channels, 'decision_message', lambda *tick: encoded.append(tick) or b'')
    robot.stop('slow')
    robot.tick()
    assert len(encoded) == 3  # and the checkpoint: two steps after each tick


def test_a_cause_that_repeats_shares_recordings_and_none_of_its_stops_is_lost(tmp_path):
    recorder, recordings = Robot(tmp_path).recorder, []
    for now_s in range(2, 2 + int(BEFORE_S + AFTER_S) + 1):
        recorder.mark('lease', Inputs(now_s, now_s))
        recordings += filter(None, [recorder.between_ticks(now_s)])
    assert [len(one.stops) for one in recordings] == [AFTER_S + 1, BEFORE_S]


def test_a_fault_that_flickers_for_minutes_keeps_a_bounded_past(tmp_path):
    recorder = Robot(tmp_path).recorder
    for now_s in range(2, 300):
        recorder.mark('stale_scan', Inputs(now_s, now_s))
        recorder.between_ticks(now_s)
        assert now_s - recorder._segments[0].start_s < 3 * BEFORE_S


def test_a_robot_that_its_host_halts_is_recorded_and_then_collects_nothing(tmp_path):
    robot = Robot(tmp_path)
    robot.writer.after_tick(20.0)  # a checkpoint that no tick follows
    robot.recorder.halt()
    for now_s in range(21, 30):
        robot.agent.notes.answer(now_s, 0.0)
        robot.writer.after_tick(now_s)
    assert robot.written() == ['halted'] and not robot.recorder._taps.changes


def test_state_that_cannot_be_captured_gives_a_warning_and_stops_no_robot(tmp_path):
    robot = Robot(tmp_path)
    robot.agent.way.lock = threading.Lock()
    robot.writer.after_tick(100.0)
    robot.stop('unrecorded')
    assert 'cannot take a checkpoint' in robot.writer.trouble and not robot.written()


def test_the_budget_holds_and_a_frequent_cause_does_not_displace_a_rare_one(tmp_path):
    files = RecordingStore(tmp_path, 'r001', 3500)
    for time_s, cause in enumerate(['pose', *['scan'] * 9]):
        files.write(Stop(cause, time_s), bytes(1000))
    with pytest.raises(OSError, match='recorder_mib'):
        files.write(Stop('scan', 20), bytes(4000))
    assert [one[:2] for one in files.recordings()] == [(0, 'pose'), (8, 'scan'), (9, 'scan')]


def test_recordings_leave_room_for_the_journal(tmp_path, monkeypatch):
    monkeypatch.setattr(store, 'disk_usage', lambda _: SimpleNamespace(free=store.RESERVE_BYTES))
    with pytest.raises(OSError, match='less than 64 MiB free'):
        RecordingStore(tmp_path, 'r001', 3500).write(Stop('scan', 0), b'x')


def test_only_recordings_are_served(tmp_path):
    files = RecordingStore(tmp_path, 'r001', 3500)
    assert files.read(files.write(Stop('scan', 0), b'x').name) == b'x'
    (tmp_path / 'r001.key').write_text('secret')
    for name in ('../r001.key', str(tmp_path / 'r001.key')):
        with pytest.raises(OSError, match='no such recording'):
            files.read(name)


def test_scans_and_one_image_a_second_are_ros_messages(tmp_path):
    reader = pytest.importorskip('mcap_ros2.reader', reason='mcap-ros2-support is not installed')
    from rclpy.serialization import serialize_message
    from sensor_msgs.msg import Image
    robot, image = Robot(tmp_path), serialize_message(Image(height=1, width=2, data=b'ab'))
    for time_s in (0.0, 0.5, 1.0):
        robot.writer.add_image((channels.IMAGE, time_s, image))
    robot.stop('seen')
    robot.written()
    path, = robot.store.folder.iterdir()
    images, scans = ([one.ros_msg for one in reader.read_ros2_messages(path, [topic])]
                     for topic in ('/image', '/scan'))
    assert [(one.width, one.data) for one in images] == [(2, b'ab')] * 2
    assert scans[-1].ranges == pytest.approx(robot.agent.situation.scan.ranges_m.tolist())
