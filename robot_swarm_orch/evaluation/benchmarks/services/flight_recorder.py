# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The cost of the flight recorder.

Two processes simulate the same robot at the same time, one of them with a recorder. In a single
process they would disturb each other's inline caches. Times are CPU times of the control thread,
from the moment at which the recorder's memory is full.
"""

from concurrent.futures import ProcessPoolExecutor
import gc
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import sleep, thread_time
from typing import Any, Callable, List

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.errors import RecordingError
from robot_swarm_orch.evaluation.benchmarks.catalog import RecorderOptions
from robot_swarm_orch.operations.recorder.flight_recorder import (
    BEFORE_S, CHECKPOINT_PERIOD_S, FlightRecorder)
from robot_swarm_orch.operations.recorder.store import RecordingStore
from robot_swarm_orch.operations.recorder.writer import RecordingWriter
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

_ROBOT = 'r001'
_WARM_UP_S = BEFORE_S + CHECKPOINT_PERIOD_S


def _timed(function: Callable[..., Any], times_s: List[float]) -> Callable[..., Any]:
    def call(*arguments: Any) -> Any:
        began_s = thread_time()
        result = function(*arguments)
        times_s.append(thread_time() - began_s)
        return result
    return call


class _Twin:
    """A busy robot, with the times of its ticks and of its work between them."""

    def __init__(self, scenario: Document, store: RecordingStore, is_recorded: bool):
        self.run = Run(load_scenario(scenario))
        self.ticks_s: List[float] = []
        self.between_s: List[float] = []
        robot: Any = self.run.fleet.robots[_ROBOT]
        phases, after_tick = robot.phases, lambda now_s: None
        if is_recorded:
            self.writer = RecordingWriter(FlightRecorder(robot.agent, robot.journal), store)
            phases, after_tick = self.writer.recorder.phases, self.writer.after_tick
        self._tick = _timed(lambda inputs: list(phases(inputs)), self.ticks_s)
        self._after_tick = _timed(after_tick, self.between_s)
        robot.phases = self._phases

    def _phases(self, inputs: Inputs) -> Any:
        self.inputs, outputs = inputs, self._tick(inputs)
        self._after_tick(inputs.now_s)
        return outputs


def _scenario(duration_s: float) -> Document:
    site = load_site(default_site_file())
    return {'site': default_site_file(), 'robots': 1, 'lidar': True, 'step_s': 0.05,
            'duration_s': duration_s, 'orders': [
                {'kind': 'go', 'drop': site.storage[37 * number % len(site.storage)],
                 'at_s': 10.0 * number} for number in range(int(duration_s / 10.0))]}


def _write_one(twin: _Twin) -> Document:
    writer, slices_s = twin.writer, list[float]()
    writer.recorder.mark('benchmark', twin.inputs)
    while writer.recorder.is_pending or writer.is_busy:
        _timed(writer.after_tick, slices_s)(twin.inputs.now_s + BEFORE_S)
        sleep(0.005)
    if writer.trouble:
        raise RecordingError(writer.trouble)
    return {'encoding_s': sum(slices_s), 'encoding_step_max_s': max(slices_s),
            'file_mib': writer.store.recordings()[-1].size / 2**20}


def _measure(duration_s: float, is_recorded: bool) -> Document:
    with TemporaryDirectory() as folder:
        store = RecordingStore(Path(folder), _ROBOT, 1 << 30)
        twin = _Twin(_scenario(_WARM_UP_S + duration_s), store, is_recorded)
        gc.freeze()
        gc.set_threshold(50_000, 50, 100)  # as in an edge node
        for until_s in (_WARM_UP_S, _WARM_UP_S + duration_s):
            twin.ticks_s.clear()
            twin.between_s.clear()
            while twin.run.fleet.now_s < until_s:
                twin.run.director.act()
                twin.run.fleet.step()
        return {'ticks_s': twin.ticks_s, 'between_s': twin.between_s,
                'driven_m': float(twin.run.fleet.world.truth.driven_m),
                'stops': len(store.recordings()), **(_write_one(twin) if is_recorded else {})}


def build_report(options: RecorderOptions) -> Document:
    """Return the times of a tick, the recorder's share, and the cost of one recording."""
    duration_s = max(options.duration_s, CHECKPOINT_PERIOD_S)
    with ProcessPoolExecutor(2) as pool:
        plain, recorded = pool.map(_measure, (duration_s, duration_s), (False, True))
    ticks_s, between_s = recorded.pop('ticks_s'), sorted(recorded.pop('between_s'))
    total_s = sum(plain['ticks_s'])
    return {'ticks': len(ticks_s), 'tick_s': total_s / len(ticks_s),
            'tick_max_s': max(plain['ticks_s']), 'recorded_tick_max_s': max(ticks_s),
            'in_tick_percent': 100.0 * (sum(ticks_s) / total_s - 1.0),
            'between_percent': 100.0 * (sum(between_s) - sum(plain['between_s'])) / total_s,
            'checkpoint_s': median(between_s[-int(duration_s / CHECKPOINT_PERIOD_S):]),
            'between_max_s': between_s[-1], **recorded}
