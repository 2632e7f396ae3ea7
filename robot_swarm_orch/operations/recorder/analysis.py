# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The result of replaying a recording, as data and as text."""

from dataclasses import dataclass
from datetime import datetime, timezone
from itertools import groupby
from typing import Any, Iterator, List, Mapping, Optional, Sequence

from robot_swarm_orch.config import STILL_MPS
from robot_swarm_orch.operations.recorder.flight_recorder import Recording
from robot_swarm_orch.operations.recorder.replay import Decision, recorded, replay
from robot_swarm_orch.operations.recorder.what_if import what_if
from robot_swarm_orch.types import Reason
from robot_swarm_orch.util.documents import Document


@dataclass(frozen=True)
class Analysis:
    """The decisions of each tick. Times are relative to the first stop of the recording [s]."""

    recording: Recording
    times_s: Sequence[float]
    recorded: Sequence[Decision]
    replayed: Sequence[Decision]
    values: Mapping[str, Any]
    changed: Optional[Sequence[Decision]]  # with those parameter values

    @property
    def mismatches(self) -> List[int]:
        """Return the ticks in which the replay did not do exactly what the robot did."""
        return [at for at, one in enumerate(self.replayed) if not one.equals(self.recorded[at])]

    @property
    def differences(self) -> List[int]:
        """Return the ticks in which the other values give another velocity, reason or route."""
        return [at for at, one in enumerate(self.changed or ())
                if _essence(one) != _essence(self.replayed[at])]

    def tick_at(self, time_s: float) -> int:
        """Return the tick nearest to a time."""
        return min(range(len(self.times_s)), key=lambda at: abs(self.times_s[at] - time_s))


def analyze(recording: Recording, values: Mapping[str, Any]) -> Analysis:
    """Replay a recording, and if there are any, with other parameter values too."""
    return Analysis(
        recording, [tick[0].control_s - recording.stops[0].time_s for tick in recording.ticks],
        list(map(recorded, recording.ticks)), list(replay(recording)), values,
        list(what_if(recording, values)) if values else None)


def _essence(decision: Decision) -> tuple:
    return decision.motion, decision.safety.reason, decision.outputs and decision.outputs.route


def state_of(decision: Decision) -> str:
    """Return whether the robot moves, and what limits it."""
    if decision.outputs is None:
        return 'halted by an exception'
    motion, reason = decision.motion, decision.safety.reason
    moves = abs(motion.speed_mps) >= STILL_MPS
    if reason == Reason.NONE:
        return 'driving' if moves or motion.yaw_rate_radps else 'at rest'
    return f'{"slowed" if moves else "stopped"} by {reason.name}'


def as_json(analysis: Analysis) -> Document:
    """Return all ticks for programs."""
    runs = {'recorded': analysis.recorded, 'replayed': analysis.replayed,
            'changed': analysis.changed}
    return {
        'robot': analysis.recording.robot, 'identical': not analysis.mismatches,
        'stops': [stop._asdict() for stop in analysis.recording.stops],
        'ticks': [{'time_s': round(time_s, 3), **{
            name: {'speed_mps': float(run[at].motion.speed_mps),
                   'yaw_rate_radps': float(run[at].motion.yaw_rate_radps),
                   'reason': run[at].safety.reason.name} for name, run in runs.items() if run}}
                  for at, time_s in enumerate(analysis.times_s)]}


def as_text(analysis: Analysis) -> Iterator[str]:
    """Yield the lines for people."""
    times_s, mismatches, stop = analysis.times_s, analysis.mismatches, analysis.recording.stops[0]
    yield (f'{analysis.recording.robot}: {stop.cause} at '
           f'{datetime.fromtimestamp(stop.time_s, timezone.utc):%Y-%m-%d %H:%M:%S} UTC')
    yield from _timeline(times_s, analysis.recorded)
    if mismatches:
        yield (f'The replay differs from the robot in {len(mismatches)} of {len(times_s)} ticks, '
               f'first at {times_s[mismatches[0]]:+.1f} s.')
    else:
        yield f'The replay gives identical decisions in all {len(times_s)} ticks.'
    if error := next((one.error for one in analysis.replayed if one.error), None):
        yield f'The replay raised {error!r}.'
    if analysis.changed is not None:
        yield from _comparison(analysis, analysis.changed)


def settings_of(analysis: Analysis) -> str:
    """Return the changed parameters as they are typed."""
    return ', '.join(f'{name}={value}'.lower() for name, value in analysis.values.items())


def _comparison(analysis: Analysis, changed: Sequence[Decision]) -> Iterator[str]:
    differences = analysis.differences
    yield ''
    if not differences:
        yield f'With {settings_of(analysis)}, velocity, reason and route stay the same throughout.'
        return
    at = differences[0]
    new, old = (f'{state_of(one)} ({one.motion.speed_mps:.2f} m/s)'
                for one in (changed[at], analysis.replayed[at]))
    yield f'With {settings_of(analysis)}, in the same situations:'
    yield from _timeline(analysis.times_s, changed)
    count = '1 tick differs,' if len(differences) == 1 else (
        f'{len(differences)} ticks differ, first')
    yield (f'{count} at {analysis.times_s[at]:+.1f} s'
           + ('.' if new == old else f': {new} instead of {old}.'))


def _timeline(times_s: Sequence[float], decisions: Sequence[Decision]) -> Iterator[str]:
    """Yield each change of state; a limit that lifts for a single tick is none."""
    is_limited = [False, *(one.safety.reason != Reason.NONE for one in decisions), False]
    shown = [at for at in range(len(decisions)) if is_limited[at:at + 3] != [True, False, True]]
    for state, (at, *_) in groupby(shown, lambda at: state_of(decisions[at])):
        outputs, safety, _error = decisions[at]
        detail = (outputs and outputs.safety or safety).detail
        yield f'{times_s[at]:+7.1f} s  {state}' + (f': {detail}' if detail else '')
