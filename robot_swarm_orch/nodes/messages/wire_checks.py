# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The checks that `wire.py` and `robot_wire.py` share: what a healthy sender never says is refused.

Each raises WireError; its text starts with `<Message>.<field>:`, by which refusals are counted.
"""

from typing import Any, NoReturn, Set, Tuple

from builtin_interfaces.msg import Time
from robot_swarm_orch.domain.error_codes import cut
from robot_swarm_orch.errors import WireError
from robot_swarm_orch.util.spelling import composed, is_id, is_ros_name

FAST_MPS = 50.0
FAST_RADPS = 50.0
YAW_RAD = 3.1415930
COUNT_MAX = 1 << 62
NODES_MAX = 4096
TEXT_MAX = 256
LIST_MAX = 10_000
PAYLOAD_MAX = 64 * 1024 * 1024
MASS_KG = 1e5
RADIUS_M = 100.0
DURATION_S = 3600.0

VALID_ROBOTS: Set[str] = set()
"""Robot ids that have passed `robot_name`, so that frequent messages need not call it."""


def is_robot_id(text: str) -> bool:
    """Return True for a robot id: up to 64 letters, digits, single underscores; a letter first."""
    return is_ros_name(text)


def type_name(message: type) -> str:
    """Return the name of a message class, such as std_msgs/msg/Header."""
    return f'{message.__module__.split(".")[0]}/msg/{message.__name__}'


def refuse(msg: Any, field: str, why: str) -> NoReturn:
    """Raise WireError."""
    raise WireError(f'{type(msg).__name__}.{field}: {why}')


def within(msg, field, value, low, high):
    """Return a number between two bounds; NaN lies between none."""
    if not low <= value <= high:
        refuse(msg, field, f'{value} must be between {low} and {high}')
    return value


def or_nan(msg, field, value, low, high):
    """Return a number between two bounds, or NaN for unknown."""
    return value if value != value else within(msg, field, value, low, high)


def count(msg, field, value):
    """Return a term, sequence number or index."""
    if value >= COUNT_MAX:
        refuse(msg, field, f'{value} exceeds 2^62')
    return value


def short_text(msg, field, value):
    """Return a text of bounded length."""
    return at_most(msg, field, value, TEXT_MAX, 'characters')


def told(text):
    """Return a text that we write, cut to what is read: it may quote names of people."""
    return cut(text, TEXT_MAX)


def a_name(msg, field, value):
    """Return the name of a place or area in the Unicode form in which the site has it."""
    return composed(short_text(msg, field, value))


def at_most(msg: Any, field: str, values: Any, most: float, noun: str = 'entries') -> Any:
    """Return a list or text of bounded length."""
    if len(values) > most:
        refuse(msg, field, f'{len(values)} {noun}; at most {most} are allowed')
    return values


def short_texts(msg, field, values, most):
    """Return a list of texts of bounded length."""
    return tuple([short_text(msg, field, value) for value in at_most(msg, field, values, most)])


def an_id(msg, field, value):
    """Return an id."""
    if not is_id(value):
        refuse(msg, field, f'{value[:80]!r} is not a valid id: use 1 to 64 of A-Z a-z 0-9 _ . -')
    return value


def id_or_empty(msg, field, value):
    """Return an id or the empty text."""
    return value and an_id(msg, field, value)


def robot_name(msg, value):
    """Return a robot id."""
    if not is_ros_name(value):
        refuse(msg, 'robot_id', f'{value[:80]!r} is not a valid robot id')
    if len(VALID_ROBOTS) < LIST_MAX:
        VALID_ROBOTS.add(value)
    return value


def member(msg, field, table, value):
    """Return the enumeration member behind a number."""
    try:
        return table(value)
    except ValueError:
        refuse(msg, field, f'unknown value {value}')


def pairs_up(msg, field, one, two) -> None:
    """Refuse two lists that belong together but differ in length, or are too long."""
    if len(one) != len(two) or len(one) > LIST_MAX:
        refuse(msg, field, f'{len(one)} and {len(two)} values; the counts must match and be at '
               f'most {LIST_MAX}')


def seconds_of(time) -> float:
    """Return a Time message as seconds."""
    return (time.sec * 1_000_000_000 + time.nanosec) / 1_000_000_000


def time_msg(seconds: float) -> Time:
    """Return seconds as a Time message."""
    sec, nanosec = time_parts(seconds)
    return Time(sec=sec, nanosec=nanosec)


def time_parts(seconds: float) -> Tuple[int, int]:
    """Return seconds as the two fields of a Time message."""
    whole = int(seconds)
    return whole, min(999_999_999, round((seconds - whole) * 1e9))
