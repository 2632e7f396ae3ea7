# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the coordinates of a PointCloud2, whatever other fields and padding it has."""

from types import MappingProxyType
from typing import List

import numpy as np
from robot_swarm_orch.nodes.messages.wire_checks import refuse
from sensor_msgs.msg import PointCloud2, PointField

POINTS_MAX = 1_000_000
_FLOATS = MappingProxyType({PointField.FLOAT32: 'f4', PointField.FLOAT64: 'f8'})
_PACKED = [(offset, np.dtype(np.float32)) for offset in (0, 4, 8)]


def read_points(msg: PointCloud2) -> np.ndarray:
    """Return rows of (x, y, z); raise WireError if the layout is impossible."""
    count, width = msg.height * msg.width, msg.width * msg.point_step
    if count == 0:
        return np.zeros((0, 3), np.float32)
    if count > POINTS_MAX:
        refuse(msg, 'width', f'{count} points; at most {POINTS_MAX} are allowed: downsample it')
    row_step = max(msg.row_step, width)  # some drivers leave it at 0
    if len(msg.data) < (msg.height - 1) * row_step + width:
        refuse(msg, 'data', f'{len(msg.data)} bytes are too few for {count} points')
    fields = {field.name: field for field in msg.fields}
    columns: List[np.ndarray] = []
    for name in 'xyz':
        if name not in fields or fields[name].datatype not in _FLOATS:
            refuse(msg, 'fields', f'there is no field {name} of type FLOAT32 or FLOAT64')
        kind = np.dtype(('>' if msg.is_bigendian else '<') + _FLOATS[fields[name].datatype])
        if fields[name].offset + kind.itemsize > msg.point_step:
            refuse(msg, 'fields', f'the field {name} ends beyond point_step')
        columns.append(np.ndarray((msg.height, msg.width), kind, msg.data, fields[name].offset,
                                  (row_step, msg.point_step)))
    layout = [(fields[name].offset - fields['x'].offset, column.dtype)
              for name, column in zip('xyz', columns)]
    if row_step == width and layout == _PACKED:  # as most drivers send it: no copy is needed
        return np.ndarray((count, 3), np.float32, msg.data, fields['x'].offset,
                          (msg.point_step, 4))
    return np.array(columns, np.float32).reshape(3, -1).T
