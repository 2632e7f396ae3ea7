# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters of the perception node: its model and its workers."""

from dataclasses import dataclass

from robot_swarm_orch.config import check, check_ranges, param


@dataclass(frozen=True)
class PerceptionParams:
    """Model and workers for offloaded inference."""

    model: str = param(
        '', 'installed model or ONNX file for offloaded inference, larger than those on the '
        'robots; empty: the bundled model')
    batch: int = param(8, 'maximum number of images sent to a worker in one batch', 1, 256)
    ray: str = param(
        '', 'Ray cluster for inference: host:port, auto for the one running on this machine, or '
        'local to start one; empty: run inference in this process')
    ray_cpu_workers: int = param(1, 'number of Ray workers with one CPU core each', 0, 1024)
    ray_gpu_workers: int = param(0, 'number of Ray workers with one GPU each', 0, 1024)

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(not self.ray or self.ray_cpu_workers + self.ray_gpu_workers > 0,
              'ray is set, but ray_cpu_workers and ray_gpu_workers are both 0: set at least one')
