# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Questions to perception nodes and their answers arrive as they were sent, or are refused."""

import cv2
import numpy as np
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.errors import WireError  # noqa: E402,I100
from robot_swarm_orch.msg import LookRequest  # noqa: E402
from robot_swarm_orch.nodes.messages.offload_wire import (  # noqa: E402
    Answer, read_answer, read_question, write_answer)
from std_msgs.msg import Header  # noqa: E402

ANSWER = Answer('r1', 7, 'yolov8m', 0.0125, [('person', 0.75, (4.0, 8.0, 16.0, 32.0))])


def question(**wrong):
    """Return a question with a picture of 40 by 30 pixels, and something wrong."""
    picture = cv2.imencode('.jpg', np.zeros((30, 40, 3), np.uint8))[1].tobytes()
    return LookRequest(**{'robot_id': 'r1', 'seq': 7, 'rule': 'unsure', 'time_left': 0.03,
                          'picture': picture, **wrong})


def test_an_answer_arrives_as_it_was_sent():
    heard = read_answer(write_answer(ANSWER, Header()))
    assert heard._replace(seen=list(heard.seen)) == ANSWER


@pytest.mark.parametrize('wrong, word', [
    ({'label': ''}, 'not a valid detection'), ({'x_max': 1.0}, 'not a valid detection'),
    ({'confidence': 1.5}, '1.5')])
def test_an_answer_that_means_nothing_is_refused(wrong, word):
    msg = write_answer(ANSWER, Header())
    for name, value in wrong.items():
        setattr(msg.detections[0], name, value)
    with pytest.raises(WireError, match=word):
        read_answer(msg)


def test_a_question_is_heard_with_its_picture():
    heard = read_question(question())
    assert (heard.robot, heard.seq) == ('r1', 7) and heard.left_s == pytest.approx(0.03)


@pytest.mark.parametrize('wrong, word', [
    ({'picture': b'no picture'}, 'JPEG'), ({'robot_id': 'a b'}, 'not a valid robot id'),
    ({'time_left': float('nan')}, 'time_left')])
def test_a_question_that_cannot_be_looked_at_is_refused(wrong, word):
    with pytest.raises(WireError, match=word):
        read_question(question(**wrong))
