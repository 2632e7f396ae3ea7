# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Counts of work, for tests of cost. Unlike a time, a count does not depend on the machine."""

from collections import Counter
import gc
from math import prod
from pathlib import Path
import sys
from types import FrameType
from typing import Callable

import pytest


def count_calls(work: Callable[[], object]) -> Counter[str]:
    """Run `work`; return how often this thread entered each Python function, by name."""
    calls: Counter[str] = Counter()

    def count(frame: FrameType, event: str, _: object) -> None:
        if event == 'call':
            calls[frame.f_code.co_name] += 1

    profiler, was_collecting = sys.getprofile(), gc.isenabled()
    gc.disable()  # it would run the finalizers of other tests' garbage
    sys.setprofile(count)
    try:
        work()
    finally:
        sys.setprofile(profiler)
        if was_collecting:
            gc.enable()
    return calls


def count_multiplications(model: Path) -> int:
    """Return the multiplications that the convolutions of an ONNX model take for one image."""
    onnx = pytest.importorskip('onnx', reason='onnx is not installed')
    graph = onnx.shape_inference.infer_shapes(onnx.load(model), data_prop=True).graph
    shapes = {one.name: [size.dim_value for size in one.type.tensor_type.shape.dim]
              for one in (*graph.value_info, *graph.output)}
    shapes.update((one.name, one.dims) for one in graph.initializer)
    counts = [prod(shapes[node.output[0]][2:]) * prod(shapes[node.input[1]])
              for node in graph.node if node.op_type == 'Conv']
    assert counts and all(counts), f'{model} has no convolutions of a fixed size'
    return int(sum(counts))
