# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The interface of inference workers, and the in-process worker used without Ray."""

from time import perf_counter
from typing import List, NamedTuple, Optional, Protocol, Sequence

from robot_swarm_orch.perception.offload.inference import Inference, InferenceJob
from robot_swarm_orch.perception.onboard.options import DetectorOptions


class Done(NamedTuple):
    """What a worker has made of its pictures, in their order; looks None: the worker is lost."""

    worker: int
    took_s: float
    looks: Optional[List[Optional[InferenceJob]]]


class Workers(Protocol):
    """Some workers, each of which looks at one batch of pictures at a time."""

    name: str       # of the model
    workers: int

    def start(self, worker: int, pictures: Sequence[bytes]) -> None:
        """Let an idle worker look."""

    def ended(self) -> List[Done]:
        """Return what has ended since."""

    def close(self) -> None:
        """Let the workers go."""


class LocalWorker:
    """One worker, which looks at once: to wake a thread would take longer than to look."""

    workers = 1

    def __init__(self, path: str, options: DetectorOptions):
        """Load the model; ConfigError if it is none."""
        self._eye = Inference(path, options)
        self.name = self._eye.name
        self._done: List[Done] = []

    def start(self, worker: int, pictures: Sequence[bytes]) -> None:
        """Look at some pictures."""
        began_s = perf_counter()
        looks = self._eye.look(pictures)
        self._done.append(Done(worker, perf_counter() - began_s, looks))

    def ended(self) -> List[Done]:
        """Return what has been seen since."""
        done, self._done = self._done, []
        return done

    def close(self) -> None:
        """Do nothing: there is nobody else."""
