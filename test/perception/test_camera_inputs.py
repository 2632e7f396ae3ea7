# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An edge node's camera with CameraInfo, TF, compressed images and depth."""

from math import cos, inf, sin
import struct

import cv2
import numpy as np
import pytest
from test_broken_eyes import model, NEEDED, Seeing, SPARED  # noqa: F401

from rclpy.serialization import serialize_message  # noqa: I100
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.messages.camera_wire import (
    read_depth_bytes, read_image_bytes, read_lens_bytes, write_image)
from robot_swarm_orch.nodes.messages.wire_checks import time_msg
from robot_swarm_orch.nodes.robot.uncertain_frames import UncertainFrames
from robot_swarm_orch.nodes.simulation.camera_feed import camera_info
from robot_swarm_orch.perception.model_loading import load_model
from robot_swarm_orch.perception.onboard.ground_projection import (
    Geometry, geometry_of, Mount, pose_of_frame, Thing)
from robot_swarm_orch.perception.onboard.options import DetectorOptions, EffortOptions
from robot_swarm_orch.sim.hardware.depth_rendering import DepthRenderer, forks
from robot_swarm_orch.types import Image, Reason
from scipy.spatial.transform import Rotation
from sensor_msgs.msg import CameraInfo, CompressedImage
from std_msgs.msg import Header

K = np.array(((380.0, 0.0, 300.0), (0.0, 385.0, 255.0), (0.0, 0.0, 1.0)))
BODY = Rotation.from_euler('ZYX', (0.1, 0.2, 0.02))
OPTICAL = BODY * Rotation.from_quat((-0.5, 0.5, -0.5, 0.5))
AT = 0.3, -0.1, 0.7
LEVEL = (*AT, 0.0, 0.0, 0.0, 1.0)


@pytest.mark.parametrize('turn', [OPTICAL, BODY], ids=['optical frame', 'body frame'])
@pytest.mark.parametrize(('name', 'distortion'), [
    ('plumb_bob', (-0.25, 0.07, 0.001, -0.002, 0.0)), ('equidistant', (0.02, -0.01, 0.0, 0.0)),
    ('rational_polynomial', (0.3, -0.1, 0.0, 0.0, 0.01, 0.5, -0.05, 0.0))])
def test_a_point_of_the_floor_is_found_where_opencv_projected_it_from(turn, name, distortion):
    info = CameraInfo(width=640, height=480, k=K.ravel(), d=distortion, distortion_model=name)
    geometry = Geometry(read_lens_bytes(serialize_message(info), False),
                        pose_of_frame((*AT, *turn.as_quat())))
    for place in ((1.5, -0.6), (2.5, 1.4), (4.0, 0.0)):
        seen = OPTICAL.inv().apply(np.subtract((*place, 0.0), AT)).reshape(1, 1, 3)
        project = cv2.fisheye.projectPoints if name == 'equidistant' else cv2.projectPoints
        x, y = project(seen, np.zeros(3), np.zeros(3), K, np.array(distortion))[0].ravel() + 0.5
        for scale in (1.0, 0.5):
            thing = geometry.thing('box', 1.0, scale * np.array((x, y - 9, x, y)), 640 * scale,
                                   480 * scale)
            assert (thing.ahead_m, thing.left_m) == pytest.approx(place, abs=0.01)


def test_an_uncalibrated_camera_has_no_lens():
    assert read_lens_bytes(serialize_message(CameraInfo(width=640, height=480)), False) is None


def troubles(rig):
    return ' '.join(text for _, text in rig.hosted.troubles(rig.base.now_s))


def framed(msg, _):
    msg.header.frame_id = 'camera_link'
    return msg


def test_tf_and_camera_info_replace_the_unconfirmed_defaults(model):  # noqa: F811
    frames = {}
    rig = Seeing(model, locate=frames.get)
    rig.spoil = framed
    rig.run(0.3)
    assert all(word in troubles(rig) for word in ('camera_pitch_rad', 'camera_field_rad',
                                                  'never checked'))
    frames['camera_link'] = LEVEL
    rig.box(topics.CAMERA_INFO.key).queue.append(serialize_message(camera_info(Header(), 48, 64)))
    rig.run(0.3)
    assert 'camera_pitch_rad' not in troubles(rig) and 'camera_field_rad' not in troubles(rig)
    frames['camera_link'] = *AT, 0.0, 0.0, 1.0, 0.0
    rig.run(0.3)
    assert 'facing backwards' in troubles(rig) and 'camera_pitch_rad' in troubles(rig)


def test_a_camera_that_sees_only_legs_says_so(model):  # noqa: F811
    model.warning = ''
    for pitch_rad, is_low in ((0.0, False), (0.4, True)):
        frame = *AT, 0.0, sin(0.5 * pitch_rad), 0.0, cos(0.5 * pitch_rad)
        rig = Seeing(model, locate={'camera_link': frame}.get)
        rig.spoil = framed
        rig.run(0.3)
        assert ('tilt it up' in troubles(rig)) == is_low


def test_a_real_robot_with_a_bundled_model_says_that_it_protects_nobody():
    assert 'PROTECTS NOBODY' in troubles(Seeing(load_model('floor', DetectorOptions())))


def huge(data):
    return data[:16] + struct.pack('>II', 30_000, 30_000) + data[24:]


@pytest.mark.parametrize(('suffix', 'spoil', 'word'), [
    ('.png', huge, '30000 x 30000'), ('.png', lambda data: data[:60], 'damaged'),
    ('.jpg', lambda data: b'\0' + data, 'neither JPEG nor PNG')])
def test_a_robot_drives_by_compressed_images_and_stands_at_bad_ones(model, suffix,  # noqa: F811
                                                                    spoil, word):
    rig, changes = Seeing(model, effort=EffortOptions(camera_compressed=True)), [bytes]

    def compress(msg, _):
        data = cv2.imencode(suffix, np.reshape(msg.data, (48, 64, 3)))[1].tobytes()
        rig.box(topics.COMPRESSED_IMAGE.key).queue.append(serialize_message(
            CompressedImage(header=msg.header, data=changes[-1](data))))
        return msg
    rig.spoil = compress
    rig.drive()
    changes.append(spoil)
    assert rig.run(6.0, lambda: rig.base.v < 0.01) < inf and word in rig.words()


@pytest.mark.parametrize(('encoding', 'kind', 'value'), [
    ('16UC1', '<u2', 2500), ('16UC1', '>u2', 2500), ('32FC1', '<f4', 2.5)])
def test_depths_are_read_in_each_encoding(encoding, kind, value):
    msg = write_image(Image(np.full((4, 6), value, kind), encoding, 0.0), Header())
    msg.is_bigendian = kind[0] == '>'
    image, _ = read_depth_bytes(serialize_message(msg))
    assert image.values * image.unit_m == pytest.approx(np.full((4, 6), 2.5))


class SeeingDepth(Seeing):
    """A robot with compressed color images and a depth camera, before `blocks` on the map."""

    def __init__(self, detector, config):
        super().__init__(detector, config,
                         EffortOptions(camera_depth=True, camera_compressed=True))
        self.blocks = []
        self._renderer = DepthRenderer(geometry_of(Mount(pitch_rad=0.385), 160, 120), 160, 120,
                                       np.random.default_rng(1))

    def _sense(self):
        super()._sense()
        seen = self.base.odometry
        header = Header(stamp=time_msg(self.clock_ahead_s + seen.taken_s))
        image = self._renderer.render(block._replace(x_m=block.x_m - seen.pose.x_m)
                                      for block in self.blocks)
        color = read_image_bytes(self.box(topics.IMAGE.key).newest()).pixels
        for topic, msg in (
                (topics.COMPRESSED_IMAGE, CompressedImage(
                    header=header, data=cv2.imencode('.png', color)[1].tobytes())),
                (topics.CAMERA_INFO, camera_info(header, 48, 64)),
                (topics.DEPTH_INFO, camera_info(header, 120, 160)),
                (topics.DEPTH_IMAGE, write_image(Image(image, '16UC1', 0.0), header))):
            if (msg := self.fail.get(topic.key, lambda same: same)(msg)) is not None:
                self.box(topic.key).queue.append(serialize_message(msg))


def test_a_robot_stops_before_forks_and_goes_on_when_they_are_gone(model):  # noqa: F811
    rig = SeeingDepth(model, SPARED).drive()
    rig.blocks = forks(rig.base.odometry.pose.x_m + 6.0, 0.0, 0.0)
    rig.run(7.0)
    gap_m = rig.blocks[0].nearest_m - rig.base.odometry.pose.x_m - SPARED.footprint_radius_m
    assert rig.base.v < 0.02 and gap_m == pytest.approx(SPARED.camera_margin_m, abs=0.15)
    assert rig.agent.safety.reason == Reason.DETECTION and 'obstacle' in rig.agent.safety.detail
    rig.blocks = []
    assert rig.run(3.0, lambda: rig.base.v > 0.9) < inf


@pytest.mark.parametrize(('missing', 'word'), [(topics.DEPTH_IMAGE, 'no depth image'),
                                               (topics.DEPTH_INFO, 'no calibration')])
def test_a_robot_that_needs_its_camera_stands_without_depth(model, missing, word):  # noqa: F811
    rig = SeeingDepth(model, NEEDED)
    rig.fail[missing.key] = lambda _: None
    rig.run(3.0)
    assert rig.agent.safety.reason == Reason.STALE_CAMERA and word in troubles(rig)


def test_only_the_newest_uncertain_images_are_kept_and_only_their_owner_can_read_them(tmp_path):
    frames = UncertainFrames(tmp_path / 'kept', 3)
    for second in range(40):
        image = Image(np.full((48, 64), second, np.uint8), 'mono8', float(second))
        frames.offer(image, [Thing('person', 0.5 if second < 28 else 0.9, (0, 0, 1, 1))])
        frames._thread.submit(list).result()
    files = sorted((tmp_path / 'kept').iterdir())
    assert [cv2.imread(str(file))[0, 0, 0] for file in files] == [15, 20, 25]
    assert not any(file.stat().st_mode & 0o077 for file in files)
