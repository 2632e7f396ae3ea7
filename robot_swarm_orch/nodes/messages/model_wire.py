# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Converts model rollout messages, which are readable JSON in a String."""

from dataclasses import dataclass, field
import json
from typing import Dict

from robot_swarm_orch.nodes.messages.wire_checks import is_robot_id, refuse, TEXT_MAX
from std_msgs.msg import String

_BYTES_MAX = 1 << 20


@dataclass(frozen=True)
class ModelWord:
    """
    The newest plan as it was signed ('' if none is known), and how things stand.

    said: what those found who tried the model. does: what each robot of the process goes by.
    """

    plan: str = ''
    signature: str = ''
    said: Dict[str, str] = field(default_factory=dict)
    does: Dict[str, str] = field(default_factory=dict)


def write_model_word(word: ModelWord) -> String:
    """Return the message."""
    return String(data=json.dumps(vars(word)))


def read_model_word(msg: String) -> ModelWord:
    """Return what was said; raises WireError."""
    if len(msg.data) > _BYTES_MAX:
        refuse(msg, 'models', f'too long: {len(msg.data)} characters')
    try:
        word = ModelWord(**json.loads(msg.data))
    except (RecursionError, TypeError, ValueError) as error:
        refuse(msg, 'models', f'not a rollout message: {error}')
    for text in (word.plan, word.signature):
        if not isinstance(text, str):
            refuse(msg, 'models', 'the plan must be a string')
    for told in (word.said, word.does):
        if not (isinstance(told, dict) and all(
                is_robot_id(robot) and isinstance(text, str) and len(text) <= TEXT_MAX
                for robot, text in told.items())):
            refuse(msg, 'models', 'expected robot ids, each with a short string')
    return word
