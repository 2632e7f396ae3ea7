# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Keeps the recent past of one agent in memory, and hands it over around an unusual stop.

Inputs and outputs are immutable, so a tick only keeps references to them. Checkpoints are taken
between ticks. Nothing here encodes or writes.
"""

from math import inf
from operator import attrgetter, is_
from typing import Dict, Iterator, List, NamedTuple, Optional, Sequence, Tuple

from robot_swarm_orch.edge.agent import phases_of, RobotAgent
from robot_swarm_orch.edge.journal import Journal
from robot_swarm_orch.edge.ports import Inputs, Outputs
from robot_swarm_orch.operations.recorder.capture import capture, Table
from robot_swarm_orch.operations.recorder.taps import Answer, Change, HOST_SETTINGS, Taps
from robot_swarm_orch.operations.recorder.triggers import HALTED, StopTrigger
from robot_swarm_orch.types import Safety

BEFORE_S, AFTER_S = 30.0, 3.0
"""How much a recording covers before and after its first stop, at least [s]."""

CHECKPOINT_PERIOD_S = 15.0

_settings_of = attrgetter(*HOST_SETTINGS)

Tick = Tuple[Inputs, List[Change], List[Answer], Optional[Outputs], Safety]
"""What an agent received and decided. A tick that raised has no outputs."""


class Stop(NamedTuple):
    """An unusual stop, and when it became one [s; ROS time]."""

    cause: str
    time_s: float


class Recording(NamedTuple):
    """A checkpoint, and the ticks that followed it."""

    robot: str
    stops: Sequence[Stop]
    checkpoint: Table
    ticks: Sequence[Tick]


class _Segment(NamedTuple):
    start_s: float
    checkpoint: Table
    ticks: List[Tick]


class FlightRecorder:
    """The host ticks its agent through `phases`, and calls `between_ticks` after each tick."""

    def __init__(self, agent: RobotAgent, journal: Journal):
        """Begin to record an agent, which uses that journal."""
        self._agent, self._taps, self._trigger = agent, Taps(agent, journal), StopTrigger()
        self._segments: List[_Segment] = []
        self._ticks: List[Tick] = []
        self._settings = _settings_of(agent)
        self._stops: List[Stop] = []
        self._is_halted = False
        self._checkpoint_s, self._due_s = -inf, inf
        self._taken_s: Dict[str, float] = {}  # when each cause was last handed over

    @property
    def is_pending(self) -> bool:
        """Return whether a stop waits for the end of its recording."""
        return bool(self._stops)

    def phases(self, inputs: Inputs) -> Iterator[Optional[Outputs]]:
        """Run and record `RobotAgent.phases`."""
        agent, taps, outputs = self._agent, self._taps, None
        settings = _settings_of(agent)
        if not all(map(is_, settings, self._settings)):
            self._settings = settings
            taps.changes += [(0, path, (one,), {}) for path, one in zip(HOST_SETTINGS, settings)]
        taps.phase = None
        try:
            for taps.phase, outputs in enumerate(phases_of(agent, inputs), 1):
                if outputs is None:
                    yield None
                    taps.phase = None
        finally:
            self._ticks.append((inputs, taps.changes, taps.answers, outputs, agent.safety))
            taps.changes, taps.answers, taps.phase = [], [], 0
            if outputs is None:
                self.halt()
            elif cause := self._trigger.cause(inputs.now_s, agent.safety, outputs):
                self.mark(cause, inputs)
        yield outputs

    def halt(self) -> None:
        """Note that no tick will follow, because the agent or its host has raised."""
        last = self._ticks or next((one.ticks for one in self._segments[::-1] if one.ticks), [])
        if last and not self._is_halted:
            self.mark(HALTED, last[-1][0])
        self._is_halted = True

    def mark(self, cause: str, inputs: Inputs) -> None:
        """Have the time around a tick recorded; stops that repeat quickly share a recording."""
        self._stops.append(Stop(cause, inputs.control_s))
        self._due_s = min(self._due_s, max(inputs.now_s + AFTER_S,
                                           self._taken_s.get(cause, -inf) + BEFORE_S))

    def between_ticks(self, now_s: float) -> Optional[Recording]:
        """Take a checkpoint or return a recording, if one is due; raises RecordingError."""
        recording = None
        if now_s >= self._due_s:
            self._taken_s.update((stop.cause, now_s) for stop in self._stops)
            recording = self.take()
        elif self._is_halted:  # no tick will collect these
            self._taps.changes.clear()
        elif now_s >= self._checkpoint_s:
            self._begin_segment(now_s)
        segments = self._segments
        while len(segments) > 1 and segments[1].start_s <= now_s - BEFORE_S and not self._stops:
            del segments[0]
        return recording

    def take(self) -> Optional[Recording]:
        """Return the recording of the stops so far without waiting; None if there are none."""
        stops, self._stops, self._due_s = self._stops, [], inf
        ticks = [tick for segment in self._segments for tick in segment.ticks]
        if not (stops and ticks):
            return None
        return Recording(self._agent.robot, stops, self._segments[0].checkpoint, ticks)

    def _begin_segment(self, now_s: float) -> None:
        """Take a checkpoint. If that fails, earlier segments are dropped: a gap would follow."""
        agent, taps, earlier = self._agent, self._taps, self._segments
        self._checkpoint_s, self._segments, self._ticks = now_s + CHECKPOINT_PERIOD_S, [], []
        # The checkpoint includes the first changes of the next tick.
        root = agent, len(taps.changes), getattr(agent.driver, 'keeps_orientation', False)
        self._segments = [
            *earlier, _Segment(now_s, capture(root, taps.outside, (agent.site,)), self._ticks)]
