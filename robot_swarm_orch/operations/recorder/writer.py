# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Turns the recordings of one robot into files without delaying its ticks.

A Python thread that encodes would hold the interpreter lock when a tick needs it. So the control
thread encodes, for a short time after each tick. Another thread only compresses and writes.
"""

from collections import deque
from concurrent.futures import Future, wait
from pathlib import Path
from time import perf_counter
from typing import Callable, Deque, Optional

from robot_swarm_orch.operations.recorder.flight_recorder import FlightRecorder, Recording
from robot_swarm_orch.operations.recorder.recording_file import Encoder, Image, software
from robot_swarm_orch.operations.recorder.store import RecordingStore
from robot_swarm_orch.util.daemon_call import call_in_daemon

SLICE_S = 0.002
"""Encoding pauses after this time, until the next tick is over [s]."""

WAITING_MAX = 3
_CLOSE_S = 2.0
_IMAGE_PERIOD_S, _IMAGES_MAX = 1.0, 40


class RecordingWriter:
    """For the control thread. No method raises; `trouble` says why a recording was lost."""

    def __init__(self, recorder: FlightRecorder, store: RecordingStore,
                 on_written: Callable[[Path], object] = lambda path: None):
        """Start idle."""
        self.recorder, self.store, self._on_written = recorder, store, on_written
        self.trouble: Optional[str] = None
        self._waiting: Deque[Encoder] = deque()
        self._writing: Optional['Future[Path]'] = None
        self._images: Deque[Image] = deque(maxlen=_IMAGES_MAX)
        software()  # an upgrade may replace the files while this process runs

    @property
    def is_busy(self) -> bool:
        """Return whether a recording is on its way to the disk."""
        return bool(self._waiting) or self._writing is not None

    def add_image(self, image: Image) -> None:
        """Keep a camera image, unless the last one is recent."""
        if not self._images or abs(image[1] - self._images[-1][1]) >= _IMAGE_PERIOD_S:
            self._images.append(image)

    def after_tick(self, now_s: float) -> None:
        """Do a little of the recorder's work; this never waits for the disk."""
        try:
            if recording := self.recorder.between_ticks(now_s):
                self._queue(recording)
        except Exception as error:  # the robot drives on without a recorder
            self.trouble = f'it cannot take a checkpoint: {error}'
        if self._waiting or self._writing:
            self._advance(perf_counter() + SLICE_S)

    def close(self) -> None:
        """Write what is pending, as far as that takes only a moment."""
        if recording := self.recorder.take():
            self._queue(recording)
        until_s = perf_counter() + _CLOSE_S
        while self.is_busy and perf_counter() < until_s:
            self._advance(until_s)
            wait([self._writing] if self._writing else [], max(0.0, until_s - perf_counter()))

    def _queue(self, recording: Recording) -> None:
        if len(self._waiting) < WAITING_MAX:
            self._waiting.append(Encoder(recording, tuple(self._images)))
        else:
            self.trouble = f'a recording was dropped, because {self.store.folder} is too slow'

    def _advance(self, until_s: float) -> None:
        writing = self._writing
        try:
            if writing is None:
                self._encode(self._waiting.popleft(), until_s)
            elif writing.done():
                self._writing = self.trouble = None
                self._on_written(writing.result())
        except Exception as error:
            self.trouble = f'a recording was not written to {self.store.folder}: {error}'

    def _encode(self, encoder: Encoder, until_s: float) -> None:
        if any(perf_counter() >= until_s for _ in encoder.steps):
            self._waiting.appendleft(encoder)
        else:
            self._writing = call_in_daemon(
                lambda: self.store.write(encoder.stops[0], encoder.finish()))
