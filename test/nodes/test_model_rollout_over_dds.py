# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Models rolled out over real DDS: one that is good gets everywhere, one that is not is undone."""

import json

import pytest

pytest.importorskip('rclpy', reason='rclpy is not installed')
pytest.importorskip('onnx', reason='onnx is not installed')
pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')
pytest.importorskip('cryptography', reason='cryptography is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from model_files import key_pair, lane_model  # noqa: E402,I100
import numpy as np  # noqa: E402
from rclpy.time import Time  # noqa: E402
from robot_swarm_orch.network.security.file_signatures import sign  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.model_wire import read_model_word  # noqa: E402
from robot_swarm_orch.types import Order, OrderKind  # noqa: E402
from sensor_msgs.msg import Image  # noqa: E402

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]
ROBOTS = ('r001', 'r002')


class Floor:
    """A fleet whose robots drive and see; the test hears how the roll-out stands."""

    def __init__(self, new_fleet, folder):
        self.key, signers = key_pair(folder)
        own = lane_model(folder / 'own.onnx', 0.2)
        sign(own, self.key)
        self.fleet = new_fleet(edge_parameters={
            'camera': True, 'camera_signers': str(signers), 'camera_model': str(own)}).start()
        self.watcher = watcher = self.fleet.watcher
        self.cameras = [watcher.endpoints.outlet(
            watcher.node, topics.IMAGE.of_a_robot, robot=robot) for robot in ROBOTS]
        self.words = watcher.endpoints.inbox(watcher.node, topics.MODELS)
        self.does, self.said, self.orders, self.rng = {}, {}, 0, np.random.default_rng(1)

    def look(self):
        """Show each robot an image, keep them at work, and hear what they say of models."""
        stamp = Time(nanoseconds=self.watcher.clock.ros_ns()).to_msg()
        for camera in self.cameras:
            tiles = self.rng.integers(0, 240, (4, 4, 3), np.uint8).repeat(8, 0).repeat(8, 1)
            tiles += self.rng.integers(0, 2, tiles.shape, np.uint8)
            image = Image(encoding='rgb8', height=32, width=32, step=96, data=tiles.tobytes())
            image.header.stamp = stamp
            camera.send(image)
        for msg in self.words.all():
            word = read_model_word(msg)
            self.does.update(word.does)
            self.said = word.said if word.does else self.said
        return False

    def until(self, holds, what):
        """Wait until something holds, while robots drive and see."""
        def more():
            self.orders += 1
            self.watcher.orders.send(self.watcher.wire.write_order(Order(
                f'o{self.orders}', f't{self.orders}', OrderKind.MOVE, 'shelf', 'desk')))
        self.watcher.until(lambda: self.look() or holds(), f'{what}: {self.does}', more, 150.0)

    def swarm(self, *words):
        """Run `swarm model`."""
        done = self.fleet.cli('model', *words, '--site', 'ring', '--timeout', '60')
        assert done.returncode == 0, done.stderr
        return done.stdout


def test_a_good_model_gets_everywhere_and_a_bad_one_is_undone(new_fleet, tmp_path):
    """r001 tries both; r002 gets the good one alone, and still has it after a restart."""
    good, bad = lane_model(tmp_path / 'good.onnx', 0.1), lane_model(tmp_path / 'bad.onnx', 0.9)
    floor = Floor(new_fleet, tmp_path)
    trial = '--first', 'r001', '--images', 20, '--may-be-late', 1, '--key', floor.key
    floor.until(lambda: floor.does.keys() == set(ROBOTS), 'both take models')
    assert 'good' in floor.swarm('push', good, *trial)
    floor.until(lambda: all(does.startswith('uses good') for does in floor.does.values()),
                'both go by the good one')
    assert floor.said == {'r001': ''}
    floor.swarm('push', bad, *trial)
    floor.until(lambda: floor.said.get('r001') and 'uses good' in floor.does['r001'],
                'the bad one is undone')
    assert 'differs from the old model' in floor.said['r001']
    assert floor.does['r002'].startswith('uses good')
    floor.fleet.end('edge')
    good.unlink()  # robots have kept it
    floor.does.clear()
    floor.fleet.start('edge')
    floor.until(lambda: floor.does.get('r002', '').startswith('uses good'),
                'it is there after a restart')
    told = json.loads(floor.swarm('status', '--json'))
    assert told['stage'] == 'undone' and told['robots'].keys() == set(ROBOTS)
