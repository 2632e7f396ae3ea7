# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Rewrites a convolutional detector that was exported for one input size to another size."""

from math import ceil
from typing import Tuple

import numpy as np
import onnx

_STRIDES = (4, 8, 16, 32, 64)


def resized(data: bytes, size_px: Tuple[int, int]) -> bytes:
    """Return a model [1, 3, side, side] for another width and height; its weights stay."""
    model = onnx.load_from_string(data)
    graph, (width, height) = model.graph, size_px
    sides = graph.input[0].type.tensor_type.shape.dim[2:]
    maps = {ceil(sides[0].dim_value / stride): (ceil(height / stride), ceil(width / stride))
            for stride in _STRIDES}
    areas = {side * side: rows * columns for side, (rows, columns) in maps.items()}
    sides[0].dim_value, sides[1].dim_value = height, width
    # Only Reshape knows the size of a feature map: as its last two dimensions, or their product.
    shapes = {node.input[1] for node in graph.node if node.op_type == 'Reshape'}
    for tensor in graph.initializer:
        if tensor.name in shapes:
            shape = onnx.numpy_helper.to_array(tensor).tolist()
            if shape[-1] == shape[-2] and shape[-1] in maps:
                shape[-2:] = maps[shape[-1]]
            else:
                shape[-1] = areas.get(shape[-1], shape[-1])
            tensor.CopyFrom(onnx.numpy_helper.from_array(np.array(shape, np.int64), tensor.name))
    del graph.value_info[:]
    for output in graph.output:
        for dimension in output.type.tensor_type.shape.dim[1:]:
            dimension.Clear()
    return bytes(model.SerializeToString())
