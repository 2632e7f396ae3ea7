# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reads a serialized RobotReport without making a message of it, which takes a quarter of the time.

The layout is CDR (OMG DDS-XTypes 1.3, section 7.4, "plain CDR", little endian) in the order of
RobotReport.msg; a test compares the two ways of reading. What is wrong with a report is for the
message's own reader to say (`Wire.read_report`): here it is only found to be `sound`, or not.
"""

from math import isnan
from struct import error as StructError, Struct
from typing import Optional, Tuple

from robot_swarm_orch.errors import WireError
from robot_swarm_orch.nodes.messages.wire_checks import (
    COUNT_MAX, FAST_MPS, is_robot_id, MASS_KG, MODES, NODES_MAX, RADIUS_M, REASONS, YAW_RAD)
from robot_swarm_orch.site.format import FAR_M
from robot_swarm_orch.types import Nodes, Pose, Report
from robot_swarm_orch.util.spelling import is_id

_LITTLE_ENDIAN = b'\x00\x01'
_STAMP = Struct('<iI')
_UINT32 = Struct('<I')
_IDS = Struct('<QQQQQB')  # boot_id, seq, term, lease_seq, site_hash, mode
_BOOT = Struct('<Q')
_PLACE = Struct('<qddffff')  # goal, x, y, yaw, speed, pose_error, footprint_radius
_COMMAND = Struct('<Q')  # command_seq
_TAIL = Struct('<ffBB')  # load_mass, battery, safety, emergency_stop
_HEADER = 4  # bytes of encapsulation, which alignment does not count


def glance(data: bytes) -> Tuple[float, Report]:
    """
    Return (stamp [s, ROS time], Report) of a serialized RobotReport.

    Raises WireError when the bytes are no such message.
    """
    stamp_s, _, report = _read(data)
    return stamp_s, report


def sound(data: bytes, site_id: str, node_limit: int) -> Optional[Report]:
    """
    Return the report in some bytes if nothing is wrong with it, else None.

    node_limit: all nodes must be below.
    """
    try:
        _, site, report = _read(data)
    except WireError:
        return None
    pose = report.pose
    if (site == site_id and is_robot_id(report.robot)
            and max(report.seq, report.term, report.lease_seq, report.command_seq) < COUNT_MAX
            and max(report.held + report.heir_of + report.followed, default=0) < node_limit
            and max(report.wanted, default=0) < node_limit and -1 <= report.goal < node_limit
            and -FAR_M <= pose.x_m <= FAR_M and -FAR_M <= pose.y_m <= FAR_M
            and -YAW_RAD <= pose.yaw_rad <= YAW_RAD
            and -FAST_MPS <= report.speed_mps <= FAST_MPS
            and 0.0 <= report.pose_error_m <= FAR_M
            and 0.0 <= report.footprint_radius_m <= RADIUS_M
            and (not report.order_id or is_id(report.order_id))
            and (isnan(report.load_mass_kg) or -MASS_KG <= report.load_mass_kg <= MASS_KG)
            and (isnan(report.battery) or 0.0 <= report.battery <= 1.0)
            and not report.errors):
        return report
    return None


def _read(data: bytes) -> Tuple[float, str, Report]:
    """Return (stamp [s, ROS time], site, Report) of a serialized RobotReport, or WireError."""
    if data[:2] != _LITTLE_ENDIAN:
        raise WireError('RobotReport.encapsulation: not plain little-endian CDR')
    try:
        sec, nanosec = _STAMP.unpack_from(data, _HEADER)
        site, at = _text(data, _skip_text(data, _HEADER + _STAMP.size))
        robot, at = _text(data, at)
        at = _aligned(at, 8)
        boot_id, seq, term, lease_seq, site_hash, mode = _IDS.unpack_from(data, at)
        held, at = _nodes(data, at + _IDS.size)
        wanted, at = _nodes(data, at)
        at = _aligned(at, 8)
        goal, x_m, y_m, yaw_rad, speed_mps, error_m, radius_m = _PLACE.unpack_from(data, at)
        at = _aligned(at + _PLACE.size, 8)
        command_seq, = _COMMAND.unpack_from(data, at)
        order_id, at = _text(data, at + _COMMAND.size)
        carrying, at = data[at] != 0, _aligned(at + 1, 4)
        mass_kg, battery, safety, stopped = _TAIL.unpack_from(data, at)
        errors, at = _texts(data, at + _TAIL.size)
        following = _following(data, _skip_text(data, _skip_text(data, at)))  # key and signature
        report = Report(
            robot, boot_id, seq, MODES[mode], site_hash, held, wanted, Pose(x_m, y_m, yaw_rad),
            speed_mps, goal, term, lease_seq, command_seq, order_id, carrying, mass_kg, battery,
            error_m, radius_m, REASONS[safety], bool(stopped), errors, *following)
    except (StructError, IndexError, UnicodeDecodeError, KeyError) as error:
        raise WireError(f'RobotReport.bytes: {error!r}') from error
    return sec + 1e-9 * nanosec, site, report


def _following(data: bytes, at: int) -> Tuple[bool, Nodes, Nodes]:
    """Return follows, heir_of and followed; an earlier release has ended before them."""
    if _aligned(at, 4) >= len(data) >= at:
        return False, (), ()
    heir_of, end = _nodes(data, at + 1)
    return data[at] != 0, heir_of, _nodes(data, end)[0]


def head(data: bytes):
    """
    Return (stamp [s, ROS time], robot, boot id) of a serialized RobotReport.

    Raises WireError when the bytes are no such message.
    """
    if data[:2] != _LITTLE_ENDIAN:
        raise WireError('RobotReport.encapsulation: not plain little-endian CDR')
    try:
        sec, nanosec = _STAMP.unpack_from(data, _HEADER)
        robot, at = _text(data, _skip_text(data, _skip_text(data, _HEADER + _STAMP.size)))
        boot_id, = _BOOT.unpack_from(data, _aligned(at, 8))
    except (StructError, IndexError, UnicodeDecodeError) as error:
        raise WireError(f'RobotReport.bytes: {error}') from error
    return sec + 1e-9 * nanosec, robot, boot_id


def _aligned(at: int, size: int) -> int:
    """Return the next offset at which a value of a size may begin."""
    return at + (_HEADER - at) % size


def _text(data: bytes, at: int):
    """Return a text and the offset behind it."""
    at = _aligned(at, 4)
    size, = _UINT32.unpack_from(data, at)
    end = at + 4 + size
    if data[end - 1]:
        raise WireError('RobotReport.bytes: unterminated string')
    return data[at + 4:end - 1].decode(), end


def _skip_text(data: bytes, at: int) -> int:
    """Return the offset behind a text."""
    at = _aligned(at, 4)
    return at + 4 + _UINT32.unpack_from(data, at)[0]


def _texts(data: bytes, at: int) -> Tuple[Tuple[str, ...], int]:
    """Return a list of texts and the offset behind it."""
    at = _aligned(at, 4)
    count, = _UINT32.unpack_from(data, at)
    at, texts = at + 4, []
    for _ in range(min(count, len(data))):
        text, at = _text(data, at)
        texts.append(text)
    return tuple(texts), at


def _nodes(data: bytes, at: int):
    """Return a list of nodes and the offset behind it."""
    at = _aligned(at, 4)
    count, = _UINT32.unpack_from(data, at)
    if count > NODES_MAX:
        raise WireError(f'RobotReport.held: {count} nodes; at most {NODES_MAX} are allowed')
    at += 4
    return Struct(f'<{count}I').unpack_from(data, at), at + 4 * count
