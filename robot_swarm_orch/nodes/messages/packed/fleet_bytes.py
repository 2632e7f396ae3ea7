# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Serializes reports, neighbor states and movement authorities without message objects.

These are the most frequent messages of a fleet, and making their objects costs several times as
much as packing their fields. The layout is plain CDR (`cdr.py`) in the order of the .msg files;
tests compare it with ROS's own serialization. Each function returns None for anything unusual,
and the caller then takes the path through the message, which also words the rejections.
"""

from functools import lru_cache
from itertools import chain
from struct import calcsize, error as StructError, Struct, unpack_from
from typing import Optional, Tuple

from robot_swarm_orch.nodes.messages.packed.cdr import (
    aligned, behind_string, FRAME_AT, HEADER_AT, LENGTH, PLAIN, stamp_s)
from robot_swarm_orch.nodes.messages.wire_checks import (
    COUNT_MAX, FAST_MPS, FAST_RADPS, is_robot_id, MODES, NODES_MAX, RADIUS_M, told, YAW_RAD)
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import Grant, GrantStatus, Motion, Peer, Pose, Report, Vow
from std_msgs.msg import Header

# One word for each field: codes of `struct`, `$` for a string, `[...]` for a sequence. `$0` and
# `[]` are the fields key_id and signature, which are always empty.
_HEAD = 'iI $ $ $ '
_REPORT = _HEAD + 'QQQQQB [I] [I] qddffffQ $ ?ffB? [] $0 [] ? [I] [I]'
_STATE = _HEAD + 'QQBddfffff [I] ?Q $0 [] [IQId]'
_GRANT = _HEAD + 'QQQQQQB [I] qB $ $0 [] Q? [I] [Q] ? [I]'
_GRANT_START = Struct('<QQQQQQB3xI')  # from boot_id to the length of nodes
_STATE_START = Struct('<QQB7xddfffffI')  # from boot_id to the length of held


@lru_cache(maxsize=4096)
def _layout(fields: str, *lengths: int) -> Struct:
    """Return the layout of a message whose strings and sequences have these lengths."""
    codes, size, left = [f'<{HEADER_AT}s'], 0, iter(lengths)

    def add(code: str, alignment: int) -> None:
        nonlocal size
        codes.append(f'{-size % alignment}x{code}')
        size += calcsize(f'<{codes[-1]}')
    for word in fields.split():
        if word == '[]':
            add('4x', 4)
        elif word == '$0':
            add('Ix', 4)
        elif word == '$':
            add(f'I{next(left) + 1}s', 4)
        else:
            for code in 'I' + word[1:-1] * next(left) if word[0] == '[' else word:
                add(code, calcsize(f'<{code}'))
    return Struct(''.join(codes))


@lru_cache(maxsize=4096)
def _names(frame: str, site: str, robot: str) -> Tuple[Tuple[int, ...], Tuple[object, ...]]:
    """Return the lengths of the three strings that all these messages begin with, and values."""
    texts = frame.encode(), site.encode(), robot.encode()
    return tuple(map(len, texts)), tuple(chain(*((len(text) + 1, text) for text in texts)))


def _pack(fields: str, header: Header, site: str, robot: str, lengths: Tuple[int, ...],
          *values: object) -> Optional[bytes]:
    sizes, names = _names(header.frame_id, site, robot)
    stamp = header.stamp
    try:
        return _layout(fields, *sizes, *lengths).pack(PLAIN, stamp.sec, stamp.nanosec, *names,
                                                      *values)
    except (StructError, OverflowError):
        return None


def report_bytes(header: Header, site: str, value: Report) -> Optional[bytes]:
    """Return a serialized RobotReport, None if it has errors to report."""
    if value.errors:
        return None
    pose, order = value.pose, value.order_id.encode()
    held, wanted, heir_of, followed = value.held, value.wanted, value.heir_of, value.followed
    return _pack(
        _REPORT, header, site, value.robot,
        (len(held), len(wanted), len(order), len(heir_of), len(followed)),
        value.boot_id, value.seq, value.term, value.lease_seq, value.site_hash, value.mode,
        len(held), *held, len(wanted), *wanted, value.goal, pose.x_m, pose.y_m, pose.yaw_rad,
        value.speed_mps, value.pose_error_m, value.footprint_radius_m, value.command_seq,
        len(order) + 1, order, value.carrying, value.load_mass_kg, value.battery, value.safety,
        value.emergency_stop, 1, value.follows, len(heir_of), *heir_of, len(followed), *followed)


def state_bytes(header: Header, site: str, value: Peer) -> Optional[bytes]:
    """Return a serialized RobotState."""
    pose, motion, held, vows = value.pose, value.motion, value.held, value.vows
    return _pack(
        _STATE, header, site, value.robot, (len(held), len(vows)),
        value.boot_id, value.seq, value.mode, pose.x_m, pose.y_m, pose.yaw_rad, motion.speed_mps,
        motion.yaw_rate_radps, value.pose_error_m, value.footprint_radius_m, len(held), *held,
        value.carrying, value.roster, 1, len(vows), *chain(*vows))


def grant_bytes(header: Header, site: str, group_id: int, value: Grant) -> Optional[bytes]:
    """Return a serialized MovementAuthority."""
    nodes, successions, route = value.nodes, value.successions, value.advice_route
    reason = told(value.reason).encode().partition(b'\0')[0]
    count = len(successions)
    return _pack(
        _GRANT, header, site, value.robot, (len(nodes), len(reason), count, count, len(route)),
        value.boot_id, value.site_hash, value.term, value.commit_index, value.ack_seq,
        value.heard_seq, value.status, len(nodes), *nodes, value.advice, value.advice_lookahead,
        len(reason) + 1, reason, 1, group_id, value.stays,
        count, *[node for node, _ in successions], count, *[entry for _, entry in successions],
        value.queue_moves, len(route), *route)


@lru_cache(maxsize=4096)
def _sender(names: bytes, site: str) -> str:
    """Return the robot in the serialized site_id and robot_id; '' unless both are valid."""
    expected = site.encode() + b'\0'
    start = LENGTH.pack(len(expected)) + expected
    robot = names[len(start) + -len(start) % 4 + 4:].decode(errors='replace')
    is_valid = names.startswith(start) and robot.endswith('\0') and is_robot_id(robot[:-1])
    return robot[:-1] if is_valid else ''


@lru_cache(maxsize=256)
def _state_rest(held: int) -> Struct:
    """Return the layout of a state from `held` to the number of vows."""
    return Struct(f'<{held}I?{7 - 4 * held % 8}xQI4xII')


@lru_cache(maxsize=256)
def _vows(count: int) -> Struct:
    """Return the layout of the vows of a state, which begin at a multiple of 8."""
    return Struct('<' + 'I4xQI4xd' * count)


def _start(data: bytes, site: str) -> Tuple[str, int]:
    """Return the robot of a message, '' unless it is valid, and where its numbers begin."""
    start = aligned(behind_string(data, FRAME_AT), 4)
    end = behind_string(data, behind_string(data, start))
    return _sender(data[start:end][:256], site) if data.startswith(PLAIN) else '', aligned(end, 8)


@lru_cache(maxsize=256)
def _grant_rest(nodes: int) -> Struct:
    """Return the layout of an authority without a reason, from `nodes` to `successions`."""
    return Struct(f'<{nodes}I{4 * nodes % 8}xqB3xI4xI4xIQ?3xI')


@lru_cache(maxsize=256)
def _successions(count: int) -> Struct:
    """Return the layout of an authority from `successions`, at a multiple of 8, to its route."""
    return Struct(f'<{count}II{(4 * count + 4) % 8 if count else 0}x{count}Q?3xI')


def sound_grant(data: bytes, site: str, node_limit: int) -> Optional[Grant]:
    """Return the serialized MovementAuthority as `Wire.read_grant` would, if it is a plain one."""
    try:
        robot, at = _start(data, site)
        boot_id, site_hash, *numbers, status, count = _GRANT_START.unpack_from(data, at)
        if count > NODES_MAX:
            return None
        rest, at = _grant_rest(count), at + _GRANT_START.size
        (*nodes, advice, lookahead, reason_size, key_size, signature_size, group_id, stays,
         count) = rest.unpack_from(data, at)
        if (reason_size, key_size, signature_size) != (1, 1, 0) or count > NODES_MAX:
            return None
        tail, at = _successions(count), at + rest.size
        *end, queue_moves, length = tail.unpack_from(data, at)
        if length > NODES_MAX:
            return None
        route = unpack_from(f'<{length}I', data, at + tail.size) if length else ()
    except StructError:
        return None
    if not (robot and status == GrantStatus.VALID and end[count] == count
            and max(group_id, *numbers) < COUNT_MAX and advice >= -1
            and max((advice, *nodes, *end[:count], *route)) < node_limit):
        return None
    term, commit_index, ack_seq, heard_seq = numbers
    return Grant(robot, boot_id, site_hash, term, ack_seq, heard_seq, tuple(nodes),
                 GrantStatus.VALID, commit_index, advice, lookahead, '', group_id, stays,
                 tuple(zip(end[:count], end[count + 1:])), queue_moves, route)


def sound_state(data: bytes, site: str, node_limit: int, heard_s: float) -> Optional[Peer]:
    """Return the serialized RobotState as `Wire.read_state` would, None unless it is valid."""
    try:
        robot, at = _start(data, site)
        (boot_id, seq, mode, x_m, y_m, yaw_rad, speed_mps, yaw_rate, error_m, radius_m,
         count) = _STATE_START.unpack_from(data, at)
        if count > NODES_MAX:
            return None
        rest, at = _state_rest(count), at + _STATE_START.size
        *held, carrying, roster, key_size, signature_size, count = rest.unpack_from(data, at)
        if key_size != 1 or signature_size or 2 * count > NODES_MAX:
            return None
        flat = _vows(count).unpack_from(data, at + rest.size) if count else ()
    except StructError:
        return None
    if not (robot and mode in MODES and seq < COUNT_MAX and roster < COUNT_MAX
            and -FAR_M <= x_m <= FAR_M and -FAR_M <= y_m <= FAR_M
            and -YAW_RAD <= yaw_rad <= YAW_RAD and -FAST_MPS <= speed_mps <= FAST_MPS
            and -FAST_RADPS <= yaw_rate <= FAST_RADPS and 0.0 <= error_m <= FAR_M
            and 0.0 <= radius_m <= RADIUS_M and (not held or max(held) < node_limit)):
        return None
    vows = tuple(Vow(*flat[at:at + 4]) for at in range(0, len(flat), 4)) if flat else ()
    for vow in vows:
        if not (max(vow.node, vow.to) < node_limit and vow.entry < COUNT_MAX and vow.along_m >= 0):
            return None
    return Peer(robot, boot_id, seq, MODES[mode], Pose(x_m, y_m, yaw_rad),
                Motion(speed_mps, yaw_rate), radius_m, tuple(held), heard_s, carrying, error_m,
                stamp_s(data) if roster else 0.0, roster, vows)
