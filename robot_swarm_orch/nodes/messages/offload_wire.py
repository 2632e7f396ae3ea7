# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts offloaded inference requests and results; the rules are those of `wire.py`."""

from array import array
from typing import Any, List, NamedTuple, Sequence, Tuple

from robot_swarm_orch.msg import Detection, Detections, LookRequest
from robot_swarm_orch.nodes.messages.wire_checks import (
    count, DURATION_S, is_robot_id, refuse, short_text, within)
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
    robot, picture = _robot(msg), bytes(msg.picture)
    if len(picture) > PICTURE_BYTES:
        refuse(msg, 'picture', f'{len(picture)} bytes; at most {PICTURE_BYTES} are allowed')
    rows, columns = size_of(picture)
    if not (0 < rows <= PICTURE_PX and 0 < columns <= PICTURE_PX):
        refuse(msg, 'picture',
               f'{columns} x {rows} pixels; expected a JPEG of 1 to {PICTURE_PX} pixels per side')
    return Asked(robot, count(msg, 'seq', msg.seq),
                 within(msg, 'time_left', msg.time_left, 0.0, DURATION_S), picture, msg.header)


def write_answer(answer: Answer, header: Header) -> Detections:
    """Return the message of an answer; header: that of the question."""
    things = []
    for label, sure, box in answer.seen[:_THINGS_MAX]:
        x_min, y_min, x_max, y_max = map(float, box)
        things.append(Detection(label=label, confidence=sure, x_min=x_min, y_min=y_min,
                                x_max=x_max, y_max=y_max, distance=float('nan')))
    return Detections(header=header, robot_id=answer.robot, seq=answer.seq, model=answer.model,
                      inference_time=answer.inference_s, detections=things)


def read_answer(msg: Detections) -> Answer:
    """Return an answer whose boxes lie in or beside the largest picture that is sent."""
    if len(msg.detections) > _THINGS_MAX:
        refuse(msg, 'detections',
               f'{len(msg.detections)} detections; at most {_THINGS_MAX} are allowed')
    return Answer(_robot(msg), count(msg, 'seq', msg.seq), short_text(msg, 'model', msg.model),
                  within(msg, 'inference_time', msg.inference_time, 0.0, DURATION_S),
                  _seen(msg))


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


def _robot(msg: Any) -> str:
    """Return the robot that a message is about."""
    if not is_robot_id(msg.robot_id):
        refuse(msg, 'robot_id', f'{msg.robot_id[:80]!r} is not a valid robot id')
    return str(msg.robot_id)
