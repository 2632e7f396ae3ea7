# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Models on their way to cameras, without DDS: tried, taken, undone, refused, kept."""

from types import SimpleNamespace

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('cryptography', reason='cryptography is not installed')
from robot_swarm_orch.config import RobotConfig  # noqa: E402,I100
from robot_swarm_orch.network.security.file_signatures import (  # noqa: E402
    private_key, signature_of)
from robot_swarm_orch.nodes.messages.model_wire import (  # noqa: E402
    ModelWord, read_model_word, write_model_word)
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.robot.lane_camera import eye_of  # noqa: E402
from robot_swarm_orch.nodes.robot.model_manager import ModelManager  # noqa: E402
from robot_swarm_orch.perception.model_rollout import (  # noqa: E402
    Model, next_plan, Rollout, to_text, way_back)
from robot_swarm_orch.perception.onboard.options import DetectorOptions  # noqa: E402
from robot_swarm_orch.types import Image, Motion, Odometry, Pose  # noqa: E402
from robot_swarm_orch.util.metrics import Metrics  # noqa: E402

from model_files import digest_of, key_pair, lane_model  # noqa: E402,I100
from robot_swarm_orch.perception.model_loading import load_model  # noqa: E402

DRIVES = Odometry(Pose(0.0, 0.0, 0.0), Motion(1.0, 0.0), 0.0)


class Air:
    """What is said is heard by all, and by whoever comes later (latched)."""

    def __init__(self):
        self.said, self.ears = {}, []

    def inbox(self, node, topic):
        """Return what hears all that was said, and all that will be."""
        ear = SimpleNamespace(queue=list(self.said.values()))
        ear.all = lambda: [ear.queue.pop(0) for _ in list(ear.queue)]
        self.ears.append(ear)
        return ear

    def outlet(self, node, topic):
        """Return what speaks to all."""
        return SimpleNamespace(send=lambda msg: self.say(node, msg))

    def say(self, who, msg):
        """Let all hear something; of each speaker the last word is kept."""
        self.said[who] = msg
        for ear in self.ears:
            ear.queue.append(msg)


class Hall:
    """Robots that drive and see, each in a process of its own, and a person who signs plans."""

    def __init__(self, folder, robots=('r1', 'r2', 'r3')):
        self.folder, self.air, self.number = folder, Air(), 0
        self.key, self.signers = key_pair(folder)
        self.own = load_model(lane_model(folder / 'own.onnx', 0.2), DetectorOptions())
        self.robots, self.rng = {}, np.random.default_rng(1)
        for robot in robots:
            self.start(robot)

    def start(self, robot):
        """Start a robot's process."""
        config = RobotConfig(camera=True)
        camera = SimpleNamespace(eye=eye_of(self.own, config), look_s=0.025, config=config)
        host = SimpleNamespace(
            endpoints=self.air, wire=Wire('north'), site_id='north', metrics=Metrics(),
            event_log=SimpleNamespace(event=lambda *words, **more: None))
        keeper = ModelManager(host, robot, {robot: camera}, self.own,
                              DetectorOptions(camera_signers=str(self.signers)),
                              self.folder / robot)
        self.robots[robot] = SimpleNamespace(camera=camera, keeper=keeper, host=host)

    def say(self, plan, key=None):
        """Sign a plan and say it."""
        text = to_text(plan)
        self.air.say('a person', write_model_word(ModelWord(
            text, signature_of(text.encode(), private_key(key or self.key)))))

    def push(self, path, first=('r1',), **model):
        """Roll a model out."""
        values = {'name': path.stem, 'digest': digest_of(path), 'size': path.stat().st_size,
                  'place': str(path), **model}
        self.say(next_plan(self.known, 1, 'north', Model(**values), first=first, images=50,
                           may_be_late=1.0))

    @property
    def known(self):
        """Return the newest roll-out that some robot knows."""
        found = [robot.keeper.rollout for robot in self.robots.values() if robot.keeper.rollout]
        return max(found, key=lambda one: one.plan.number, default=None)

    def until(self, holds):
        """Let robots drive and see until something holds."""
        for _ in range(20_000):
            for robot in self.robots.values():
                robot.keeper.step()
                for _ in range(5):
                    robot.camera.eye.look(Image(self.rng.integers(
                        0, 255, (16, 16, 3), np.uint8), 'rgb8', 0.0), DRIVES)
            if holds():
                return
        raise AssertionError(self.models())

    def models(self):
        """Return what each robot looks with."""
        return {name: robot.camera.eye.model.name for name, robot in self.robots.items()}

    def all_use(self, name):
        """Return whether all look with a model."""
        return set(self.models().values()) == {f'{name} 1'}


def test_a_model_is_tried_then_taken_by_all_and_there_is_a_way_back(tmp_path):
    hall, good = Hall(tmp_path), lane_model(tmp_path / 'good.onnx', 0.1)
    hall.push(good)
    hall.until(lambda: hall.models()['r1'] == 'good 1')
    assert hall.models() == {'r1': 'good 1', 'r2': 'own 1', 'r3': 'own 1'}
    hall.until(lambda: hall.all_use('good'))
    good.unlink()
    hall.start('r2')  # again: it has kept the file, and what is known
    hall.until(lambda: hall.all_use('good'))
    hall.say(way_back(hall.known, 1))
    hall.until(lambda: hall.all_use('own'))


def test_a_model_that_differs_is_undone_and_the_last_good_one_stays(tmp_path):
    hall = Hall(tmp_path)
    hall.push(lane_model(tmp_path / 'good.onnx', 0.1))
    hall.until(lambda: hall.all_use('good'))
    hall.push(lane_model(tmp_path / 'bad.onnx', 0.9), ('r1', 'r2'))
    hall.until(lambda: hall.known.said and hall.all_use('good'))
    robot, why = next(iter(hall.known.said.items()))  # whoever of the two found it first
    assert 'differs from the old model' in why
    assert 'was rolled back' in hall.robots[robot].keeper.troubles()[0][1]
    hall.start('r4')  # bought later, it hears all of it from the others
    hall.until(lambda: hall.all_use('good'))


def test_what_is_no_model_is_undone_and_what_is_not_the_signed_file_is_never_loaded(tmp_path):
    hall, text = Hall(tmp_path), tmp_path / 'text.onnx'
    text.write_text('no model')
    hall.push(text)
    hall.until(lambda: hall.known is not None and hall.known.said)
    assert 'not a runnable ONNX model' in hall.known.said['r1'] and hall.all_use('own')
    good = lane_model(tmp_path / 'good.onnx', 0.1)
    hall.push(good, digest='0' * 64)
    hall.until(lambda: 'not the file that was signed' in str(
        hall.robots['r1'].keeper.troubles()))
    assert hall.all_use('own') and not hall.known.said


def test_a_plan_counts_only_if_a_known_key_has_signed_it_for_this_site(tmp_path):
    hall, good = Hall(tmp_path, ('r1',)), lane_model(tmp_path / 'good.onnx', 0.1)
    (tmp_path / 'other').mkdir()
    stranger, _ = key_pair(tmp_path / 'other')
    model = Model('good', digest_of(good), good.stat().st_size, str(good))
    hall.say(next_plan(None, 1, 'north', model), stranger)
    hall.say(next_plan(None, 2, 'south', model))
    hall.until(lambda: hall.robots['r1'].host.wire.counters.refused['String.models'] == 2)
    assert hall.known is None and hall.all_use('own')


def test_robots_say_what_they_look_with(tmp_path):
    hall = Hall(tmp_path, ('r1',))
    hall.push(lane_model(tmp_path / 'good.onnx', 0.1))
    hall.until(lambda: hall.all_use('good') and hall.known.said)
    hall.robots['r1'].keeper.step()
    word = read_model_word(hall.air.said['r1'])
    assert word.said == {'r1': ''} and word.does['r1'].startswith('uses good')
    assert Rollout(hall.known.plan, word.said) == hall.known
