# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A Ray worker that occupies a GPU does not fall back to the CPU unnoticed."""

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.offload.ray_workers import Worker
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onnx_runtime import LANE_MODEL


def test_a_gpu_worker_rejects_the_cpu_build_of_onnx_runtime():
    runtime = pytest.importorskip('onnxruntime', reason='ONNX Runtime is not installed')
    if 'CUDAExecutionProvider' in runtime.get_available_providers():
        pytest.skip('this is the GPU build of ONNX Runtime')
    assert Worker(LANE_MODEL.read_bytes(), DetectorOptions()).name()
    with pytest.raises(ConfigError, match='onnxruntime-gpu'):
        Worker(LANE_MODEL.read_bytes(), DetectorOptions(), needs_gpu=True)
