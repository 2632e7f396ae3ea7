# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts offloaded inference requests and results; the rules are those of `wire.py`."""

from array import array
from typing import List, NamedTuple, Sequence, Tuple

from robot_swarm_orch.msg import Detections, LookRequest
from robot_swarm_orch.nodes.messages.camera_wire import write_detection
from robot_swarm_orch.nodes.messages.wire_checks import (
    at_most, count, DURATION_S, refuse, robot_name, short_text, within)
from robot_swarm_orch.perception.onboard.crop import PICTURE_BYTES, PICTURE_PX, size_of
from robot_swarm_orch.perception.onboard.offload_client import OffloadRequest
from std_msgs.msg import Header

# More than this nobody sees in a small picture.
_THINGS_MAX = 300

Seen = Tuple[str, float, Sequence[float]]
"""What a model saw: label, confidence, box in pixels of the picture."""


class Asked(NamedTuple):
    """A question as a perception node hears it; left_s: how long an answer is worth anything."""

    robot: str
    seq: int
    left_s: float
    picture: bytes
    header: Header


class Answer(NamedTuple):
    """What a perception node says."""

    robot: str
    seq: int
    model: str
    inference_s: float
    seen: Sequence[Seen]


def write_question(question: OffloadRequest, robot: str, header: Header) -> LookRequest:
    """Return the message of a question that is asked now."""
    return LookRequest(header=header, robot_id=robot, seq=question.seq, rule=question.rule.name,
                       time_left=question.rule.deadline_s,
                       picture=array('B', question.crop.jpeg))


def read_question(msg: LookRequest) -> Asked:
    """Return a question; its picture is a JPEG of a size that can be looked at."""
    robot = robot_name(msg, msg.robot_id)
    picture = at_most(msg, 'picture', bytes(msg.picture), PICTURE_BYTES, 'bytes')
    rows, columns = size_of(picture)
    if not (0 < rows <= PICTURE_PX and 0 < columns <= PICTURE_PX):
        refuse(msg, 'picture',
               f'{columns} x {rows} pixels; expected a JPEG of 1 to {PICTURE_PX} pixels per side')
    return Asked(robot, count(msg, 'seq', msg.seq),
                 within(msg, 'time_left', msg.time_left, 0.0, DURATION_S), picture, msg.header)


def write_answer(answer: Answer, header: Header) -> Detections:
    """Return the message of an answer; header: that of the question."""
    things = [write_detection(*seen) for seen in answer.seen[:_THINGS_MAX]]
    return Detections(header=header, robot_id=answer.robot, seq=answer.seq, model=answer.model,
                      inference_time=answer.inference_s, detections=things)


def read_answer(msg: Detections) -> Answer:
    """Return an answer whose boxes lie in or beside the largest picture that is sent."""
    at_most(msg, 'detections', msg.detections, _THINGS_MAX, 'detections')
    return Answer(robot_name(msg, msg.robot_id), count(msg, 'seq', msg.seq),
                  short_text(msg, 'model', msg.model),
                  within(msg, 'inference_time', msg.inference_time, 0.0, DURATION_S), _seen(msg))


def _seen(msg: Detections) -> List[Seen]:
    """Return the things of an answer."""
    found: List[Seen] = []
    for thing in msg.detections:
        x0, y0, x1, y1 = (within(msg, 'detections', side, -PICTURE_PX, 2.0 * PICTURE_PX)
                          for side in (thing.x_min, thing.y_min, thing.x_max, thing.y_max))
        if not (thing.label and x0 < x1 and y0 < y1):
            refuse(msg, 'detections', f'{thing.label[:40]!r} from {x0:g}, {y0:g} to {x1:g}, '
                   f'{y1:g} is not a valid detection')
        found.append((short_text(msg, 'detections', thing.label),
                      within(msg, 'detections', thing.confidence, 0.0, 1.0), (x0, y0, x1, y1)))
    return found
