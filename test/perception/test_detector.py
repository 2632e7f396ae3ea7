# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Detectors that people have, run by ONNX Runtime: shapes, names, places on the floor."""

from math import atan2, cos, hypot, inf, isinf, radians, sin, tan
from types import SimpleNamespace

from hypothesis import given, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.detector import Detector, Thing
from robot_swarm_orch.perception.onboard.ground_projection import Mount, on_floor
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onnx_runtime import open_session
from robot_swarm_orch.types import Image, Motion, Odometry, Pose

onnx = pytest.importorskip('onnx', reason='onnx is not installed')

NAMES = ('person', 'pallet', 'box')
PICTURE = Image(np.random.default_rng(1).integers(0, 256, (480, 640, 3), np.uint8), 'rgb8', 1.0)


def model_file(folder, output, shape=(1, 3, 320, 320), kind=onnx.TensorProto.FLOAT, **metadata):
    """Write a model that says `output`, whatever it sees; it does read its input."""
    graph = onnx.helper.make_graph([
        onnx.helper.make_node('Cast', ['images'], ['fractions'], to=onnx.TensorProto.FLOAT),
        onnx.helper.make_node('ReduceMean', ['fractions'], ['mean'], keepdims=0),
        onnx.helper.make_node('Mul', ['mean', 'zero'], ['nothing']),
        onnx.helper.make_node('Add', ['said', 'nothing'], ['output0'])],
        'said', [onnx.helper.make_tensor_value_info('images', kind, shape)],
        [onnx.helper.make_tensor_value_info('output0', onnx.TensorProto.FLOAT, output.shape)],
        [onnx.numpy_helper.from_array(output.astype(np.float32), 'said'),
         onnx.numpy_helper.from_array(np.float32(0.0), 'zero')])
    model = onnx.helper.make_model(graph, opset_imports=[onnx.helper.make_opsetid('', 17)])
    model.ir_version = 8
    onnx.helper.set_model_props(model, metadata)
    path = folder / 'model.onnx'
    path.write_bytes(model.SerializeToString())
    return path


def detector(path, **options):
    """Return the detector of a file."""
    return Detector(open_session(path), lambda: 0.0, path, DetectorOptions(**options))


def anchors(count=2100, classes=3, objectness=False):
    """Return what a YOLO says: a person twice, a pallet, and nothing else; a row for each."""
    said = np.zeros((1, count, 4 + objectness + classes), np.float32)
    if objectness:
        said[0, :, 4] = 1.0
    for row, (x, y, wide, high, number, sure) in enumerate((
            (160, 200, 40, 80, 0, 0.9), (162, 201, 40, 80, 0, 0.8), (80, 180, 60, 20, 1, 0.6),
            (20, 20, 5, 5, 2, 0.1))):
        said[0, row, :4] = x, y, wide, high
        said[0, row, 4 + objectness + number % classes] = sure
    return said


@pytest.mark.parametrize('objectness', [False, True])
@pytest.mark.parametrize('turned', [False, True])
@pytest.mark.parametrize('told', ['metadata', 'parameters'])
def test_boxes_of_each_yolo_are_read_without_a_word_on_their_layout(
        tmp_path, objectness, turned, told):
    said = anchors(objectness=objectness)
    names = {'names': str(dict(enumerate(NAMES)))} if told == 'metadata' else {}
    path = model_file(tmp_path, said.transpose(0, 2, 1) if turned else said, **names)
    things = detector(path, **({} if names else {'camera_classes': NAMES})).look(PICTURE)
    assert sorted((thing.label, round(thing.sure, 2)) for thing in things) == [
        ('pallet', 0.6), ('person', 0.9)]
    person = next(thing for thing in things if thing.label == 'person')
    # 640 x 480 fits into 320 x 320 at one half, 40 rows lower.
    assert person.box == pytest.approx((280.0, 240.0, 360.0, 400.0))


def test_boxes_that_are_final_are_taken_as_they_are(tmp_path):
    said = np.zeros((1, 300, 6), np.float32)
    said[0, 0] = 140, 160, 180, 240, 0.9, 2
    things = detector(model_file(tmp_path, said), camera_classes=NAMES).look(PICTURE)
    assert [(thing.label, thing.box) for thing in things] == [
        ('box', pytest.approx((280.0, 240.0, 360.0, 400.0)))]


def test_outputs_of_two_bytes_are_read_though_their_sum_is_no_such_number(tmp_path):
    said = anchors()
    said[0, 4:, :4] = 300.0
    path = model_file(tmp_path, said)
    model = onnx.load(path)
    model.graph.node[-1].output[0] = 'whole'
    model.graph.node.append(onnx.helper.make_node(
        'Cast', ['whole'], ['output0'], to=onnx.TensorProto.FLOAT16))
    model.graph.output[0].type.tensor_type.elem_type = onnx.TensorProto.FLOAT16
    onnx.save(model, path)
    assert len(detector(path, camera_classes=NAMES).look(PICTURE)) == 2


def test_two_classes_in_columns_are_no_final_boxes(tmp_path):
    path = model_file(tmp_path, anchors(classes=2).transpose(0, 2, 1))
    assert {thing.label for thing in detector(path, camera_classes=NAMES[:2]).look(PICTURE)} == {
        'person', 'pallet'}


@pytest.mark.parametrize(('scale', 'low', 'high'), [
    ('unit', 0.0, 1.0), ('signed', -1.0, 1.0), ('none', 0.0, 255.0),
    ('imagenet', -0.485 / 0.229, 0.515 / 0.229)])
def test_pixels_become_what_a_model_was_trained_on(tmp_path, scale, low, high):
    path = model_file(tmp_path, anchors())
    for value, told in ((0, low), (255, high)):
        one = detector(path, camera_classes=NAMES, camera_scale=scale)
        one.look(Image(np.full((320, 320, 3), value, np.uint8), 'rgb8', 1.0))
        assert one._input.feed['images'][0, 0, 0, 0] == pytest.approx(told, abs=1e-5)


@pytest.mark.parametrize('said', [[0.0, 5.0, 1.0], [0.0, 1.0, 0.0]])
def test_a_classifier_with_labels_tells_its_likeliest_class(tmp_path, said):
    path = model_file(tmp_path, np.array([said]), (1, 3, 224, 224))
    thing, = detector(path, camera_classes=('free', 'pallet', 'person'),
                      camera_scale='imagenet').look(PICTURE)
    assert thing.label == 'pallet' and thing.sure > 0.9


@pytest.mark.parametrize('channels', [3, 'channels'])
def test_a_model_for_pictures_of_any_size_is_told_one(tmp_path, channels):
    path = model_file(tmp_path, anchors(), ('batch', channels, 'height', 'width'))
    with pytest.raises(ConfigError, match='camera_input_px'):
        detector(path, camera_classes=NAMES)
    assert detector(path, camera_classes=NAMES, camera_input_px=320).look(PICTURE)


@pytest.mark.parametrize(('said', 'options', 'shape', 'words'), [
    (anchors(), {}, (1, 3, 320, 320), 'no classes are named'),
    (anchors(), {'camera_classes': ('a',)}, (1, 3, 320, 320), '1 classes are named'),
    (anchors(), {'camera_classes': NAMES, 'camera_head': 'final'}, (1, 3, 320, 320), 'correct'),
    (anchors(classes=2), {'camera_classes': ('a', 'b')}, (1, 3, 320, 320), 'choose one'),
    (anchors(), {'camera_classes': NAMES}, (1, 1, 320, 320), 'three color'),
    (anchors(), {'camera_classes': NAMES}, (4, 3, 320, 320), 'batch size is 4'),
    (anchors(), {'camera_classes': NAMES}, (3, 320, 320), 'one image'),
    (np.zeros((1, 1000)), {}, (1, 3, 224, 224), 'list its 1000 classes'),
    (np.zeros((1, 2, 3, 4)), {'camera_classes': NAMES}, (1, 3, 320, 320), 'one output'),
])
def test_a_model_that_fits_nothing_is_refused_with_what_was_found(
        tmp_path, said, options, shape, words):
    with pytest.raises(ConfigError, match=words):
        detector(model_file(tmp_path, said, shape), **options)


def test_a_model_that_says_no_numbers_is_named(tmp_path):
    said = anchors()
    said[0, 5, 0] = np.nan
    with pytest.raises(ConfigError, match='not finite'):
        detector(model_file(tmp_path, said), camera_classes=NAMES).look(PICTURE)


@given(ahead=st.floats(0.8, 12.0), left=st.floats(-2.0, 2.0), pitch=st.floats(0.0, 0.8),
       height=st.floats(0.2, 2.5), field=st.floats(0.5, 1.8))
def test_a_point_on_the_floor_is_found_where_the_lens_shows_it(ahead, left, pitch, height, field):
    mount = Mount(0.4, height, pitch, field)
    far = ahead - mount.forward_m
    along = far * cos(pitch) + height * sin(pitch)
    down = height * cos(pitch) - far * sin(pitch)
    if along <= 0.05:
        return
    focal = 240.0 / tan(0.5 * field)
    x, y = 320.0 - left / along * focal, 240.0 + down / along * focal
    found = on_floor(mount, x, y, 640, 480)
    assert found == pytest.approx((ahead, left), abs=1e-6 * hypot(ahead, height) / sin(
        min(1.5, max(1e-3, atan2(height, far)))))


def test_what_is_seen_at_the_horizon_has_no_place():
    assert isinf(on_floor(Mount(pitch_rad=0.0), 320.0, 240.0, 640, 480)[0])


class Saying:
    """A detector that sees what the test says."""

    tells_places, options, faint, settings = True, DetectorOptions(), (), Description()

    def __init__(self):
        self.things, self.number = [], 0

    def look(self, image, zooms):
        self.number += 1
        return self.things

    def print_of_input(self):
        return self.number


def guard(**options):
    """Return a guard and its detector, after one look at a clear lane."""
    model = Saying()
    model.options = DetectorOptions(**options)
    watch = LaneGuard(model, RobotConfig(camera=True))
    return watch, model


def look(watch, times=1, x=0.0):
    """Return the verdict after some images at a place."""
    for _ in range(times):
        sight = watch.look(PICTURE, Odometry(Pose(x, 0.0, 0.0), Motion(1.0, 0.0), 1.0))
    return sight


def thing(label, ahead, right, left):
    """Return a thing on the floor."""
    return Thing(label, 0.9, (0.0, 0.0, 1.0, 1.0), ahead, right, left)


def test_a_thing_in_the_lane_blocks_it_from_where_it_stands():
    watch, model = guard()
    assert look(watch).lane_m == 4.0
    model.things = [thing('pallet', 2.5, -0.3, 0.4)]
    sight = look(watch, 2, x=0.5)
    assert sight.blocked and sight.lane_m == 2.5 and sight.clear_at.x_m == 0.5
    assert sight.what == 'pallet'
    model.things = []
    assert look(watch, 2, x=0.6).blocked  # it may have missed it this time
    assert not look(watch, 1).blocked


@pytest.mark.parametrize(('what', 'blocks'), [
    (thing('pallet', 2.0, 1.0, 2.0), False), (thing('person', 2.0, 1.0, 1.5), True),
    (thing('person', 2.0, 2.0, 2.5), False), (thing('robot', 1.5, -0.5, 0.5), False),
    (thing('pallet', 4.5, -0.5, 0.5), False), (thing('pallet', inf, 0.0, 0.0), False),
    (thing('pallet', 2.0, -2.0, -0.7), True)])
def test_what_lies_beside_the_lane_blocks_it_only_if_it_is_a_person_nearby(what, blocks):
    watch, model = guard()
    model.things = [what]
    assert look(watch, 3).blocked == blocks


def test_people_in_sight_are_placed_on_the_map_wherever_they_stand():
    watch, model = guard()
    model.things = [thing('pallet', 1.0, 1.0, 1.4), thing('person', 3.0, 1.8, 2.2),
                    thing('person', 9.0, 0.0, 0.4)]  # too far off to tell where
    (x_m, y_m), = watch.look(PICTURE, Odometry(
        Pose(10.0, 5.0, radians(90.0)), Motion(0.0, 0.0), 1.0)).people
    assert (x_m, y_m) == pytest.approx((8.0, 8.0))
    assert watch.look(PICTURE, None).people == ()  # the robot does not know where it is


def test_a_robot_must_be_able_to_stop_within_what_it_sees():
    with pytest.raises(ConfigError, match='lower speed_mps'):
        LaneGuard(SimpleNamespace(options=DetectorOptions(camera_sees_m=1.0)), RobotConfig())


def test_the_mount_of_the_options_is_that_of_the_simulation():
    told, mount = DetectorOptions().mount, Mount()
    assert (told.pitch_rad, told.field_rad) == pytest.approx((radians(20.0), radians(60.0)),
                                                             abs=1e-3)
    assert (told.forward_m, told.height_m) == (mount.forward_m, mount.height_m)
