# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Broken images and broken models: each gets a clear word, and the robot still comes to rest."""

from concurrent.futures import wait
from math import inf
from threading import Event
from types import SimpleNamespace

import numpy as np
import pytest

pytest.importorskip('rclpy', reason='rclpy is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
onnx = pytest.importorskip('onnx', reason='onnx is not installed')
pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')

from rclpy.serialization import serialize_message  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.camera_wire import write_image  # noqa: E402
from robot_swarm_orch.nodes.messages.wire_checks import time_msg  # noqa: E402
from robot_swarm_orch.nodes.robot import lane_camera  # noqa: E402
from robot_swarm_orch.nodes.robot.inference_thread import thread_of  # noqa: E402
from robot_swarm_orch.nodes.robot.lane_camera import LaneCamera  # noqa: E402
from robot_swarm_orch.perception.onboard.options import (  # noqa: E402
    DetectorOptions, EffortOptions)
from robot_swarm_orch.types import Image, Reason  # noqa: E402
from robot_swarm_orch.util.metrics import Metrics  # noqa: E402
from std_msgs.msg import Header  # noqa: E402

from input_rig import InputRig  # noqa: E402,I100
from robot_swarm_orch.perception.model_loading import load_model  # noqa: E402
from test_blind_images import vignette  # noqa: E402
from test_detector import anchors, model_file, NAMES  # noqa: E402

NEEDED = RobotConfig(camera=True, camera_required=True, scan_required=False)
SPARED = RobotConfig(camera=True, scan_required=False)


class Seeing(InputRig):
    """A robot on a street with a camera, whose messages a test spoils."""

    def __init__(self, model, config=NEEDED, effort=EffortOptions(), **more):
        """Look with a model."""
        super().__init__(config)
        self.box(topics.DETECTIONS.key).listeners = 0
        host = SimpleNamespace(endpoints=self.boxes, wire=self.wire, metrics=Metrics(),
                               event_log=self.event_log)
        self.hosted.camera = LaneCamera('r1', config, [model], DetectorOptions(), effort, None,
                                        host, **more)
        self.spoil, self.kept, self.is_silent = None, None, False
        self._noise = np.random.default_rng(3)

    def _sense(self):
        """Publish an image too."""
        super()._sense()
        if self.is_silent:
            return
        taken_s = self.clock_ahead_s + self.base.odometry.taken_s
        pixels = self._noise.integers(20, 220, (6, 8, 3), np.uint8).repeat(8, 0).repeat(8, 1)
        msg = write_image(Image(pixels, 'rgb8', taken_s), Header(stamp=time_msg(taken_s)))
        if self.spoil is None:
            self.kept = pixels
        else:
            msg = self.spoil(msg, self.kept)
        self.box(topics.IMAGE.key).queue.append(
            msg if isinstance(msg, bytes) else bytes(serialize_message(msg)))

    def words(self):
        """Return all that people were told of its safety since."""
        return ' '.join(msg.detail for msg in self.box(topics.SAFETY_STATE.key).all())


@pytest.fixture
def model(tmp_path, monkeypatch):
    """Return a detector that sees nothing, whatever comes, and is never late."""
    monkeypatch.setattr(lane_camera, 'perf_counter', lambda: 0.0)
    monkeypatch.setattr(lane_camera, 'wait', lambda futures, _: wait(futures, 60.0))
    said = np.zeros_like(anchors())
    return load_model(str(model_file(tmp_path, said, names=str(dict(enumerate(NAMES))))),
                      DetectorOptions())


def filled(value, first=0):
    """Return what overwrites an image with one value, from a share of its height on."""
    def spoil(msg, _):
        data = bytearray(msg.data)
        start = int(first * msg.height) * msg.step
        data[start:] = bytes([value]) * (len(data) - start)
        msg.data = bytes(data)
        return msg
    return spoil


def changed(**values):
    """Return what sets fields of an image."""
    def spoil(msg, _):
        for name, value in values.items():
            setattr(msg, name, value)
        return msg
    return spoil


def frozen(msg, kept):
    """Return the last good picture under a new stamp."""
    msg.data = kept.tobytes()
    return msg


def taped(msg, _):
    """Return the image of a covered lens."""
    msg.data = vignette(msg.height, msg.width, 3.0).tobytes()
    return msg


def old(msg, _):
    """Return an image of an hour ago."""
    msg.header.stamp.sec -= 3600
    return msg


@pytest.mark.parametrize(('spoil', 'word'), [
    (filled(0), 'black'), (filled(255), 'overexposed'), (filled(120), 'same color'),
    (filled(0, 0.6), 'torn'), (taped, 'no detail'),
    (frozen, 'frozen'), (old, '3600'),
    (changed(encoding='yuv422'), 'encoding'), (changed(height=4000), 'data'),
    (changed(height=0, width=0, data=b''), 'height'),
    (lambda msg, _: bytes(serialize_message(msg))[:500], 'truncated')])
def test_a_robot_that_needs_its_camera_stands_at_each_broken_image_and_then_goes_on(
        model, spoil, word):
    rig = Seeing(model).drive()
    rig.spoil = spoil
    assert rig.run(6.0, lambda: rig.base.v < 0.01) < inf
    rig.run(0.5)
    assert rig.agent.safety.reason in (Reason.STALE_CAMERA, Reason.DETECTION)
    assert word in rig.words()
    rig.spoil = None
    assert rig.run(8.0, lambda: rig.base.v > 0.9) < inf


@pytest.mark.parametrize('spoil', [filled(0), taped, frozen, old, None])
def test_a_robot_that_can_do_without_drives_slowly_while_its_camera_is_blind(model, spoil):
    rig = Seeing(model, SPARED).drive()
    rig.spoil, rig.is_silent = spoil, spoil is None
    rig.run(3.0)
    assert 0.1 < rig.base.v <= SPARED.camera_blind_mps + 0.01
    assert 'camera is blind' in str(rig.hosted.troubles(rig.base.now_s))
    rig.spoil, rig.is_silent = None, False
    assert rig.run(8.0, lambda: rig.base.v > 0.9) < inf


def test_a_camera_that_cycles_through_old_buffers_is_frozen(model):
    rig = Seeing(model, SPARED).drive()
    turns = iter(range(100))
    rig.spoil = lambda msg, kept: frozen(msg, np.roll(kept, 8 * (next(turns) % 3), 1))
    rig.run(3.0)
    assert 'frozen' in rig.agent.safety.detail


def test_a_blind_camera_does_not_report_an_obstacle_to_the_fleet(model):
    rig = Seeing(model, RobotConfig(camera=True, camera_blind_mps=0.0)).drive()
    rig.is_silent = True
    rig.run(5.0)
    assert rig.base.v == 0.0
    assert {node for _, node in rig.agent.notes.board.blocked(rig.base.now_s)} <= {5}  # by r2


@pytest.mark.parametrize(('config', 'speed_mps'), [(SPARED, 0.5), (NEEDED, 0.0)])
def test_a_model_that_hangs_blinds_the_camera_and_not_the_control_loop(
        model, monkeypatch, config, speed_mps):
    rig, patient = Seeing(model, config).drive(), lane_camera.wait
    monkeypatch.setattr(lane_camera, 'wait', wait)
    run, released = model._run, Event()
    model._run = lambda: (released.wait(60.0), run())[1]
    try:
        rig.run(3.0)
        assert rig.base.v == pytest.approx(speed_mps, abs=0.01)
        assert 'gives no result' in str(rig.hosted.troubles(rig.base.now_s))
    finally:
        released.set()
    monkeypatch.setattr(lane_camera, 'wait', patient)
    thread_of(model).submit(int).result(60.0)
    assert rig.run(8.0, lambda: rig.base.v > 0.9) < inf


def raising(outputs):
    """Fail as ONNX Runtime does."""
    raise RuntimeError('[ONNXRuntimeError] : 6 : RUNTIME_EXCEPTION')


@pytest.mark.parametrize(('says', 'word'), [
    (lambda outputs: [np.full_like(outputs[0], np.nan)], 'not finite'), (raising, 'RUNTIME')])
def test_a_model_that_breaks_on_the_way_is_named_and_the_robot_stands_until_it_works_again(
        model, says, word):
    rig = Seeing(model).drive()
    run = model._run
    model._run = lambda: says(run())
    assert rig.run(6.0, lambda: rig.base.v < 0.01) < inf
    assert word in rig.words()
    model._run = run
    assert rig.run(8.0, lambda: rig.base.v > 0.9) < inf


def no_file(folder):
    """Return the name of nothing."""
    return folder / 'none.onnx'


def written(content):
    """Return what writes a file that is no model."""
    def make(folder):
        (folder / 'odd.onnx').write_bytes(content)
        return folder / 'odd.onnx'
    return make


def cut_off(folder):
    """Return a model whose end never came."""
    path = model_file(folder, anchors(), names=str(dict(enumerate(NAMES))))
    path.write_bytes(path.read_bytes()[:-2000])
    return path


def made(said, shape=(1, 3, 320, 320), **metadata):
    """Return what writes a model that runs and fits nothing."""
    return lambda folder: model_file(folder, said, shape, **metadata)


@pytest.mark.parametrize(('make', 'word'), [
    (no_file, 'No such file'), (lambda folder: folder, 'directory'), (written(b''), 'runnable'),
    (written(b'GIF89a'), 'runnable'), (cut_off, 'runnable'),
    (made(anchors()), 'no classes are named'), (made(anchors(), names='{0: '), 'names'),
    (made(anchors(), (1, 1, 320, 320), names="['a']"), 'three color'),
    (made(np.zeros((1, 2, 3, 4)), names="['a']"), 'one output'),
    (made(np.zeros((4, 9, 6)), names="['a']"), 'one output')])
def test_each_broken_model_is_refused_at_the_start_with_one_line_that_names_it(
        tmp_path, make, word):
    path = make(tmp_path)
    with pytest.raises(ConfigError, match=word) as refusal:
        load_model(str(path), DetectorOptions())
    assert str(path) in str(refusal.value) and '\n' not in str(refusal.value)
