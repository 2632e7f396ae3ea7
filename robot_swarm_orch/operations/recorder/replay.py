# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs the ticks of a recording again, on an agent that is restored from its checkpoint."""

import re
from typing import Any, Callable, Dict, Iterator, List, NamedTuple, Optional, Tuple

from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import JournalState
from robot_swarm_orch.edge.ports import Outputs
from robot_swarm_orch.errors import RecordingError, StorageError
from robot_swarm_orch.operations.recorder.capture import capture, Table
from robot_swarm_orch.operations.recorder.flight_recorder import Recording, Tick
from robot_swarm_orch.operations.recorder.restore import restore
from robot_swarm_orch.operations.recorder.taps import (
    HOST_CALLS, HOST_SETTINGS, owner_of, RAISED, READ, RETURNED)
from robot_swarm_orch.types import Motion, Safety, STANDSTILL

_Answers = Dict[str, List[Tuple[str, Any]]]
# With other parameters, an agent may ask what the recorded one did not.
_DEFAULTS = {'journal.write': None, 'journal.load': JournalState(), 'driver.drive': STANDSTILL}


class Decision(NamedTuple):
    """The result of a tick; one that raised has its exception instead of outputs."""

    outputs: Optional[Outputs]
    safety: Safety
    error: Optional[Exception] = None

    @property
    def motion(self) -> Motion:
        """Return the commanded velocity."""
        return STANDSTILL if self.outputs is None else self.outputs.motion

    def equals(self, other: 'Decision') -> bool:
        """Return whether all outputs are the same to the last bit; NaN equals NaN."""
        return self[:2] == other[:2] or _text(self) == _text(other)


def _text(decision: Decision) -> str:
    """Return a decision as text. Whether a number is a NumPy scalar can depend on Numba."""
    return re.sub(r'np\.float64\(([^()]*)\)', r'\1', repr(decision[:2]))


def recorded(tick: Tick) -> Decision:
    """Return what the robot decided."""
    return Decision(tick[3], tick[4])


class _StandIn:
    """Gives the recorded answers of a journal or a driver in order, and repeats the last one."""

    def __init__(self, name: str, answers: _Answers):
        self._name, self._answers = name, answers

    def __getattr__(self, name: str) -> Any:
        answers = self._answers.get(f'{self._name}.{name}')
        if not answers or name.startswith('_'):
            raise AttributeError(name)

        def answer(*_: object) -> Any:
            kind, value = answers.pop(0) if len(answers) > 1 else answers[0]
            if kind == RAISED:
                raise (StorageError if self._name == 'journal' else RuntimeError)(value)
            return value
        return answer() if answers[0][0] == READ else answer


class Player:
    """A restored `agent`, with stand-ins for its journal and its driver plugin."""

    def __init__(self, robot: str, checkpoint: Table,
                 adjust: Callable[[Any], Any] = lambda value: value):
        """Restore a checkpoint, with `adjust` as in `restore`; raises RecordingError."""
        self._answers: _Answers = {name: [(RETURNED, one)] for name, one in _DEFAULTS.items()}
        self._outside = {name: _StandIn(name, self._answers) for name in ('journal', 'driver')}
        self._adjust = adjust
        agent, self._included, self._keeps_orientation = restore(
            checkpoint, robot, self._outside, adjust)
        if not isinstance(agent, RobotAgent):
            raise RecordingError('its checkpoint holds no agent')
        self.agent = agent
        self._answers['driver.keeps_orientation'] = [(READ, self._keeps_orientation)]

    def checkpoint(self) -> Table:
        """Return the state before the next tick."""
        return capture((self.agent, self._included, self._keeps_orientation),
                       self._outside.items(), (self.agent.site,))

    def play(self, tick: Tick) -> Decision:
        """Run the next tick."""
        inputs, changes, answers = tick[:3]
        changes, self._included = changes[self._included:], 0
        self._answers.update({name: [] for name, _, _ in answers})
        for name, kind, value in answers:
            self._answers[name].append((kind, value))
        phases, outputs, done = self.agent.phases(inputs), None, 0
        while outputs is None:
            for phase, path, arguments, keywords in changes:
                if phase == done:
                    self._apply(path, arguments, keywords)
            try:
                outputs, done = next(phases), done + 1
            except Exception as error:  # as it may have on the robot
                return Decision(None, self.agent.safety, error)
        return Decision(outputs, self.agent.safety)

    def _apply(self, path: str, arguments: tuple, keywords: dict) -> None:
        if path in HOST_SETTINGS:
            setattr(*owner_of(self.agent, path), self._adjust(*arguments))
        elif path in HOST_CALLS:
            getattr(*owner_of(self.agent, path))(*arguments, **keywords)
        else:
            raise RecordingError(f'{path[:120]!r} is not allowed in a recording')


def replay(recording: Recording) -> Iterator[Decision]:
    """Yield the decision of each tick; raises RecordingError."""
    return map(Player(recording.robot, recording.checkpoint).play, recording.ticks)
