# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The cost of the flight recorder.

Two identical simulations take turns, so that both meet the same load. One robot has a recorder in
one of them. All times are CPU times of the control thread.
"""

from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory
from time import sleep, thread_time
from typing import Any, Callable, List

from robot_swarm_orch.about import default_site_file
from robot_swarm_orch.benchmarks.catalog import RecorderOptions
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.errors import RecordingError
from robot_swarm_orch.recorder.flight_recorder import AFTER_S, CHECKPOINT_PERIOD_S, FlightRecorder
from robot_swarm_orch.recorder.store import RecordingStore
from robot_swarm_orch.recorder.writer import RecordingWriter
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

_ROBOTS, _ROBOT = 2, 'r001'


def _timed(function: Callable[..., Any], times_s: List[float]) -> Callable[..., Any]:
    def call(*arguments: Any) -> Any:
        began_s = thread_time()
        result = function(*arguments)
        times_s.append(thread_time() - began_s)
        return result
    return call


class _Twin:
    """A busy fleet, with the times of one robot: its ticks, and its work between them."""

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
    return {'site': default_site_file(), 'robots': _ROBOTS, 'lidars': ['lds01'], 'step_s': 0.05,
            'duration_s': duration_s, 'orders': [
                {'kind': 'go', 'drop': site.storage[37 * number % len(site.storage)],
                 'at_s': 5.0 * number} for number in range(int(duration_s / 5.0))]}


def _write_one(twin: _Twin) -> Document:
    writer, slices_s = twin.writer, list[float]()
    writer.recorder.mark('benchmark', twin.inputs)
    while writer.recorder.is_pending or writer.is_busy:
        _timed(writer.after_tick, slices_s)(twin.inputs.now_s + AFTER_S)
        sleep(0.005)
    if writer.trouble:
        raise RecordingError(writer.trouble)
    return {'encoding_s': sum(slices_s), 'encoding_step_max_s': max(slices_s),
            'file_mib': writer.store.recordings()[-1].size / 2**20}


def build_report(options: RecorderOptions) -> Document:
    """Return the times of a tick, the recorder's share, and the cost of one recording."""
    duration_s = max(options.duration_s, CHECKPOINT_PERIOD_S)
    with TemporaryDirectory() as folder:
        store, scenario = RecordingStore(Path(folder), _ROBOT, 1 << 30), _scenario(duration_s)
        twins = plain, recorded = [_Twin(scenario, store, is_on) for is_on in (False, True)]
        while plain.run.fleet.now_s < duration_s:
            for twin in twins:
                twin.run.director.act()
                twin.run.fleet.step()
            if plain.run.fleet.steps % 70 == 0:
                twins.reverse()  # the second one finds the caches warm
        writing = _write_one(recorded)
    count, total_s = len(plain.ticks_s), sum(plain.ticks_s)
    return {'ticks': count, 'tick_s': total_s / count, 'tick_max_s': max(plain.ticks_s),
            'recorded_tick_max_s': max(recorded.ticks_s),
            'in_tick_percent': 100.0 * (sum(recorded.ticks_s) / total_s - 1.0),
            'between_percent': 100.0 * (sum(recorded.between_s) - sum(plain.between_s)) / total_s,
            'checkpoint_s': median(
                sorted(recorded.between_s)[-int(duration_s / CHECKPOINT_PERIOD_S):]),
            'between_max_s': max(recorded.between_s), **writing}
