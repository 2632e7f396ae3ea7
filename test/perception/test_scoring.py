# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm model score` on labels in each format, and on a recording."""

import json

import cv2
import numpy as np
import pytest
from robot_swarm_orch.cli import main
from test_detector import model_file

# The model always sees a person in this box of a 320 x 320 image.
SAID = np.zeros((1, 40, 5))
SAID[0, 0] = 160, 160, 80, 240, 0.9
BOXES = {'a': [(120, 40, 80, 240), (10, 200, 20, 60)], 'b': [(0, 0, 60, 300)], 'c': []}


def yolo(folder):
    (folder / 'labels').mkdir()
    (folder / 'data.yaml').write_text('names: {0: pallet, 1: Person}')
    for name in 'ab':
        (folder / 'labels' / f'{name}.txt').write_bytes(''.join(
            f'1 {(x + w / 2) / 320} {(y + h / 2) / 320} {w / 320} {h / 320}\r\n'
            for x, y, w, h in BOXES[name]).encode('utf-8-sig'))


def coco(folder):
    (folder / 'labels.json').write_text(json.dumps({
        'categories': [{'id': 7, 'name': 'person'}],
        'images': [{'id': name, 'file_name': f'{name}.JPG', 'width': 320, 'height': 320}
                   for name in BOXES],
        'annotations': [{'image_id': name, 'category_id': 7, 'bbox': box}
                        for name, boxes in BOXES.items() for box in boxes]}))


@pytest.fixture
def score(tmp_path):
    """Return what runs the command on three images in the folder `set`."""
    (tmp_path / 'set' / 'images').mkdir(parents=True)
    for name in BOXES:
        cv2.imwrite(f'{tmp_path}/set/images/{name}.JPG', np.zeros((320, 320, 3), 'u1'))
    model = str(model_file(tmp_path, SAID, classes='person'))
    return lambda *more, images='set': main([
        'model', 'score', model, str(tmp_path / images), '--out', str(tmp_path / 'out'),
        '--labeler', model, *more])


@pytest.mark.parametrize('write', [yolo, coco])
def test_hits_misses_and_false_alarms_are_counted_and_drawn(score, tmp_path, capsys, write):
    write(tmp_path / 'set')
    (tmp_path / 'robot.yaml').write_text('/**: {ros__parameters: {camera_pitch_rad: 0.0}}')
    assert score('--json', '--params-file', str(tmp_path / 'robot.yaml')) == 0
    facts = json.loads(capsys.readouterr().out)
    person = facts['classes']['person']
    assert {band: (row['labelled'], row['found']) for band, row in person['by_height'].items()
            } == {'all over 1/4': (2, 1), 'over 1/2': (2, 1), '1/8 to 1/4': (1, 0)}
    assert sum(row['labelled'] for row in person['by_distance'].values()) == 3
    assert (person['false_alarms'], person['images_without'], person['false_alarms_in_those'],
            facts['blind_images']) == (2, 1, 1, 3)
    assert [cv2.imread(path).shape[1] for path in facts['pictures']] == [400, 400]
    assert score() == 0 and '50.0%' in capsys.readouterr().out


def test_labels_and_class_names_are_found_outside_the_folder_of_images(score, tmp_path, capsys):
    yolo(tmp_path / 'set')
    assert score(images='set/images') == 0 and '50.0%' in capsys.readouterr().out
    (tmp_path / 'set' / 'labels').rename(tmp_path / 'set' / 'other')
    assert score('--labels', f'{tmp_path}/set/other', images='set/images') == 0
    assert '50.0%' in capsys.readouterr().out


@pytest.mark.parametrize('line', ['1 120 40 80 240', '5 0.5 0.5 0.1 0.1', '1 0,5 0,5 0,1 0,1'])
def test_a_label_that_cannot_be_right_is_named_with_its_line(score, tmp_path, capsys, line):
    yolo(tmp_path / 'set')
    (tmp_path / 'set' / 'labels' / 'c.txt').write_text(f'\n{line}\n')
    assert score() == 2 and 'c.txt, line 2' in capsys.readouterr().err


def test_a_recording_is_sampled_and_its_labels_are_called_model_labelled(score, tmp_path, capsys):
    messages = pytest.importorskip('sensor_msgs.msg', reason='ROS is not installed')
    mcap = pytest.importorskip('mcap.writer', reason='mcap is not installed')
    from rclpy.serialization import serialize_message
    data = serialize_message(messages.CompressedImage(
        format='jpeg', data=(tmp_path / 'set' / 'images' / 'a.JPG').read_bytes()))
    with open(tmp_path / 'drive.mcap', 'wb') as file:
        writer = mcap.Writer(file)
        writer.start()
        channel = writer.register_channel('/camera/image_raw/compressed', 'cdr', (
            writer.register_schema('sensor_msgs/msg/CompressedImage', 'ros2msg', b'')))
        for number in range(10):
            writer.add_message(channel, number * 260_000_000, data, 0)
        writer.finish()
    assert score(images='drive.mcap') == 0
    assert 'on 3 images; labels: model-labelled by model' in capsys.readouterr().out
    assert score('--topic', '/other', images='drive.mcap') == 2
    assert '/camera/image_raw/compressed' in capsys.readouterr().err
