# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The topics of a recording, for MCAP viewers. A replay reads the attachments instead."""

import json
from math import isfinite
from struct import pack

import numpy as np
from robot_swarm_orch.operations.recorder.flight_recorder import Tick
from robot_swarm_orch.operations.recorder.mcap_format import Channel
from robot_swarm_orch.types import Scan, STANDSTILL

_NUMBERS = ('speed_mps', 'yaw_rate_radps', 'speed_limit_mps', 'x_m', 'y_m', 'yaw_rad',
            'measured_speed_mps', 'pose_error_m')
_HEADER = f"""{'=' * 80}
MSG: std_msgs/Header
builtin_interfaces/Time stamp
string frame_id
{'=' * 80}
MSG: builtin_interfaces/Time
int32 sec
uint32 nanosec
"""


def _sensor(topic: str, name: str, *fields: str) -> Channel:
    return Channel(topic, 'cdr', f'sensor_msgs/msg/{name}', 'ros2msg',
                   '\n'.join(('std_msgs/Header header', *fields, _HEADER)))


DECISION = Channel('/decision', 'json', 'Decision', 'jsonschema', json.dumps({
    'type': 'object', 'properties': {**dict.fromkeys(_NUMBERS, {'type': 'number'}),
                                     **dict.fromkeys(('reason', 'detail'), {'type': 'string'})}}))
SCAN = _sensor('/scan', 'LaserScan', *(f'float32 {name}' for name in (
    'angle_min', 'angle_max', 'angle_increment', 'time_increment', 'scan_time', 'range_min',
    'range_max')), 'float32[] ranges', 'float32[] intensities')
IMAGE = _sensor('/image', 'Image', 'uint32 height', 'uint32 width', 'string encoding',
                'uint8 is_bigendian', 'uint32 step', 'uint8[] data')
COMPRESSED_IMAGE = _sensor('/image/compressed', 'CompressedImage', 'string format', 'uint8[] data')


def decision_message(tick: Tick, detail: str) -> bytes:
    """Return a tick's message on DECISION; numbers that are unknown are left out."""
    inputs, _, _, outputs, safety = tick
    motion, seen = STANDSTILL if outputs is None else outputs.motion, inputs.odometry
    numbers = [motion.speed_mps, motion.yaw_rate_radps, safety.speed_limit_mps]
    if seen is not None:
        pose = seen.pose
        numbers += pose.x_m, pose.y_m, pose.yaw_rad, seen.motion.speed_mps, seen.pose_error_m
    return json.dumps({'reason': safety.reason.name, 'detail': detail, **{
        name: float(one) for name, one in zip(_NUMBERS, numbers) if isfinite(one)}}).encode()


def scan_message(scan: Scan) -> bytes:
    """Return a message on SCAN, in the frame base_link."""
    ranges = np.asarray(scan.ranges_m, '<f4')
    stamp = divmod(round(scan.taken_s * 1e9), 10**9) if 0.0 <= scan.taken_s < 2**31 else (0, 0)
    last_rad = scan.angle_min_rad + scan.angle_step_rad * (len(ranges) - 1)
    return b'\0\1\0\0' + pack(
        '<iII12s7fI', *stamp, 10, b'base_link', scan.angle_min_rad, last_rad, scan.angle_step_rad,
        0.0, 0.0, 0.0, scan.range_max_m, len(ranges)) + ranges.tobytes() + bytes(4)
