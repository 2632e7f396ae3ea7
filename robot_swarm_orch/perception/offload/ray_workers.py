# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Inference workers in a Ray cluster, each with one CPU core or GPU."""

from collections import deque
from dataclasses import replace
import tempfile
from time import perf_counter
from typing import Any, Callable, Deque, List, Optional, Sequence

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_loading import read_with_description
from robot_swarm_orch.perception.offload.inference import Inference, InferenceJob
from robot_swarm_orch.perception.offload.settings import PerceptionParams
from robot_swarm_orch.perception.offload.workers import Done
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.perception.onnx_runtime import model_file, open_session
from robot_swarm_orch.util.ray_pool import connect

_GPU = 'CUDAExecutionProvider'
# So long a cluster may take to make the workers and load the model there [s].
_START_S = 120.0


class Worker:
    """What runs on the cluster; the model comes along as bytes."""

    def __init__(self, model: bytes, options: DetectorOptions, needs_gpu: bool = False):
        """Load the model; ConfigError if it needs a GPU and would run on the CPU."""
        with tempfile.NamedTemporaryFile(suffix='.onnx') as file:
            file.write(model)
            file.flush()
            if needs_gpu and _GPU not in open_session(file.name, (_GPU,)).get_providers():
                raise ConfigError('ONNX Runtime cannot use CUDA on a GPU worker: install '
                                  'onnxruntime-gpu there instead of onnxruntime, or set '
                                  'ray_gpu_workers to 0')
            self._eye = Inference(file.name, options)

    def name(self) -> str:
        """Return the model's name, once it is loaded."""
        return self._eye.name

    def look(self, pictures: Sequence[bytes]) -> List[Optional[tuple]]:
        """Return what is in each picture, as plain values."""
        return [None if look is None else tuple(look) for look in self._eye.look(pictures)]


class RayWorkers:
    """Workers of a cluster; `ring` is called from a thread of Ray's when one has ended."""

    def __init__(self, options: DetectorOptions, params: PerceptionParams,
                 ring: Callable[[], None]):
        """Make the workers; ConfigError if the cluster lacks room for them, or the model fails."""
        content = read_with_description(model_file(params.model))
        self._ray, self._ring = connect(params.ray), ring
        model, make = self._ray.put(content), self._ray.remote(Worker)
        on_gpu = replace(options, camera_providers=(_GPU, *options.camera_providers))
        self._actors = [
            *(make.options(num_cpus=1, num_gpus=1).remote(model, on_gpu, True)
              for _ in range(params.ray_gpu_workers)),
            *(make.options(num_cpus=1).remote(model, options)
              for _ in range(params.ray_cpu_workers))]
        self.workers = len(self._actors)
        self._done: Deque[Done] = deque()
        self.name = self._names()[0]

    def _names(self) -> List[str]:
        """Return the model's name as each worker has it, once all are ready."""
        errors = self._ray.exceptions
        try:
            return list(self._ray.get([actor.name.remote() for actor in self._actors],
                                      timeout=_START_S))
        except errors.GetTimeoutError as error:
            self.close()
            raise ConfigError(
                f'the Ray cluster did not start {self.workers} workers within {_START_S:g} s: it '
                'lacks free cores or GPUs (`ray status`)') from error
        except errors.RayError as error:
            self.close()
            raise ConfigError('a worker of the Ray cluster cannot load the model: '
                              f'{str(error).strip().splitlines()[-1][:200]}') from error

    def start(self, worker: int, pictures: Sequence[bytes]) -> None:
        """Let an idle worker look."""
        began_s = perf_counter()

        def end(future: Any) -> None:
            looks = None if future.exception() else [
                None if look is None else InferenceJob(*look) for look in future.result()]
            self._done.append(Done(worker, perf_counter() - began_s, looks))
            self._ring()
        self._actors[worker].look.remote(list(pictures)).future().add_done_callback(end)

    def ended(self) -> List[Done]:
        """Return what has ended since."""
        return [self._done.popleft() for _ in range(len(self._done))]

    def close(self) -> None:
        """Let the workers go, and the cluster."""
        for actor in self._actors:
            self._ray.kill(actor)
        self._ray.shutdown()
