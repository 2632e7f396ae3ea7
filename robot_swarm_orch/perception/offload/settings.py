# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""With which model a perception node looks, and who does the work."""

from dataclasses import dataclass

from robot_swarm_orch.config import check, check_ranges, param


@dataclass(frozen=True)
class PerceptionParams:
    """Which model looks, and where."""

    model: str = param('', "ONNX model, larger than robots carry; empty: this package's own")
    batch: int = param(8, 'so many pictures go to a worker at once', 1, 256)
    ray: str = param(
        '', 'Ray cluster that looks: host:port, auto for the one of this machine, local to start '
        'one here; empty: this process looks itself')
    ray_cpu_workers: int = param(1, 'workers there with a processor core each', 0, 1024)
    ray_gpu_workers: int = param(0, 'workers there with a GPU each', 0, 1024)

    def __post_init__(self) -> None:
        """Check ranges and relations."""
        check_ranges(self)
        check(not self.ray or self.ray_cpu_workers + self.ray_gpu_workers > 0,
              'ray is set, and ray_cpu_workers and ray_gpu_workers are both 0: nobody would look')
