# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Coordinator plugins that choose at random, and now and then fail in each way that a plugin can.

They run in the simulator's process and their durations come from the seed, so a run replays
exactly. The host that checks their answers is the real one.
"""

from dataclasses import replace
import json
from random import Random
from typing import Any, Dict, List, Optional, Sequence

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.plugins import Order, Place, Robot, worker
from robot_swarm_orch.plugins.process import PluginGone
from robot_swarm_orch.util.documents import Document

_FAULTS = {'raise': 6, 'wrong type': 4, 'wrong name': 6, 'overrun': 4, 'hang': 1, 'crash': 1}
_FAULT_RATIOS = (0.05, 0.15, 0.4)


class FaultyPlugins:
    """All three plugins of one run; `faults` counts their failures."""

    def __init__(self, seed: int):
        """Draw how often they fail."""
        self.rng = Random(f'plugins {seed}')
        self.fault_ratio = self.rng.choice(_FAULT_RATIOS)
        self.calls = self.faults = 0

    def configure(self, config: CoordinatorConfig) -> CoordinatorConfig:
        """Return settings that name the plugins."""
        return replace(config, allocator='faulty:allocate', charger_chooser='faulty:choose',
                       parking_chooser='faulty:choose')

    def start(self, target: str) -> '_Plugin':
        """Return the stand-in for the process of a plugin."""
        return _Plugin(self, target == 'faulty:allocate')

    def violations(self, reported: int) -> List[str]:
        """Return what is wrong if the coordinators have reported so many failures."""
        return [] if reported == self.faults else [
            f'plugins failed {self.faults} times, but {reported} failures were reported']


class _Plugin:
    """A `plugins.process.Runner`."""

    def __init__(self, owner: FaultyPlugins, allocates: bool):
        self._owner, self._rng, self._allocates = owner, owner.rng, allocates
        self._arguments: Optional[tuple] = None
        self._fault = ''

    def send(self, arguments: tuple) -> None:
        self._arguments, self._fault = arguments, ''
        if self._rng.random() < self._owner.fault_ratio:
            self._fault, = self._rng.choices(list(_FAULTS), list(_FAULTS.values()))
        self._owner.calls += 1
        self._owner.faults += bool(self._fault)

    def receive(self, timeout_s: float) -> Optional[Document]:
        if self._arguments is None:
            return {}  # it is loaded
        if self._fault == 'crash':
            raise PluginGone('its process ended')
        if self._fault == 'hang':
            return None
        reply = json.loads(json.dumps(worker.call(self._answer, self._arguments)))
        return {**reply, 'took_s': timeout_s if self._fault == 'overrun' else 0.0}

    def kill(self) -> None:
        pass

    close = kill

    def _answer(self, first: Any, second: Any) -> object:
        if self._fault == 'raise':
            raise RuntimeError('injected fault')
        if self._fault == 'wrong type':
            return self._rng.choice((None, 7, ['r001'], {1: 2}))
        return self._allocate(first, second) if self._allocates else self._choose(second)

    def _allocate(self, robots: Sequence[Robot], orders: Sequence[Order]) -> object:
        first = orders[0].order_id
        if self._fault == 'wrong name':
            return self._rng.choice((first, {'nobody': first}, {robots[0].name: 'nothing'},
                                     {robot.name: first for robot in robots}
                                     if len(robots) > 1 else first))
        answer: Dict[str, str] = {}
        for order in orders:
            able = [robot.name for robot in robots
                    if order.order_id in robot.travel_s and robot.name not in answer]
            if able:
                answer[self._rng.choice(able)] = order.order_id
        return answer

    def _choose(self, places: Sequence[Place]) -> object:
        if self._fault == 'wrong name':
            return self._rng.choice(('nowhere', '', {places[0].name: ''}))
        return self._rng.choice(places).name
