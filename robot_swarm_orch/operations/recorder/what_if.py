# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What an agent with other parameters would have decided in each recorded situation.

Recorded sensors and coordinators do not react to another decision. So after each tick that
differs, the changed agent continues from the state of the real one.
"""

from dataclasses import fields, replace
from types import MethodType
from typing import Any, Dict, Iterator, Mapping, Set, Tuple

import numpy as np
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.free_zones.neighbours import AvoidanceConfig
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.edge.peers import PeerTable
from robot_swarm_orch.edge.track.corners import Corners
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.operations.recorder.attributes import attributes_of
from robot_swarm_orch.operations.recorder.flight_recorder import Recording
from robot_swarm_orch.operations.recorder.replay import Decision, Player
from robot_swarm_orch.operations.recorder.restore import planner_of, restore

_PREFIXES: Dict[Any, str] = {RobotConfig: '', AvoidanceConfig: 'avoidance.'}
PARAMETERS = {prefix + field.name: field.default for kind, prefix in _PREFIXES.items()
              for field in fields(kind) if field.name != 'tick_s'}
"""The parameters that a replay can change, with their defaults."""


def what_if(recording: Recording, values: Mapping[str, Any]) -> Iterator[Decision]:
    """Yield the decision of each tick; ConfigError if the values cannot be used."""
    real, changed = Player(recording.robot, recording.checkpoint), None
    variant = _Variant(recording, values)
    for tick in recording.ticks:
        changed = changed or variant.of(real)
        decision = changed.play(tick)
        if not decision.equals(real.play(tick)):
            changed = None
        yield decision


class _Variant:
    """
    Gives copies of an agent other parameters.

    Constructors derive values from parameters. Those are found by comparing two new agents, one
    with the recorded parameters and one with the changed ones.
    """

    def __init__(self, recording: Recording, values: Mapping[str, Any]):
        self._values = {kind: {field.name: values[prefix + field.name] for field in fields(kind)
                               if prefix + field.name in values}
                        for kind, prefix in _PREFIXES.items()}
        self._names = ', '.join(values)
        self._new_agents: Dict[object, Tuple[RobotAgent, RobotAgent]] = {}
        self._avoidance = AvoidanceConfig()
        restore(recording.checkpoint, recording.robot, dict.fromkeys(('journal', 'driver')),
                self._note_avoidance)

    def _note_avoidance(self, value: Any) -> Any:
        if isinstance(value, AvoidanceConfig):
            self._avoidance = value
        return value

    def of(self, real: Player) -> Player:
        agent = real.agent
        key, configs = (agent.site, agent.track is None), (agent.config, self._avoidance)
        if key not in self._new_agents:
            self._new_agents[key] = (_new_agent(agent, *configs),
                                     _new_agent(agent, *map(self._adjust, configs)))
        player = Player(agent.robot, real.checkpoint(), self._adjust)
        self._derived(player.agent, *self._new_agents[key], set())
        return player

    def _adjust(self, value: Any) -> Any:
        return replace(value, **self._values[type(value)]) if type(value) in _PREFIXES else value

    def _derived(self, value: Any, old: Any, new: Any, seen: Set[int]) -> Any:
        """Return `value`, changed in the same way as `old` is to `new`."""
        if old is new or type(value) is not type(old) or isinstance(old, (MethodType, Corners)):
            return value
        if type(old) in _PREFIXES:
            return replace(value, **{name: getattr(new, name) for name in self._values[type(old)]})
        if isinstance(old, (int, float, np.ndarray)):
            is_derived = np.array_equal(value, old) and not np.array_equal(old, new)
            return new if is_derived else value
        if type(old) is not type(new) or isinstance(old, tuple) and len(old) != len(new):
            raise ConfigError(f'{self._names}: this change adds or removes a part of the agent, '
                              'which a replay cannot do. Try it in a scenario')
        if type(old) in (tuple, list) and len(value) == len(old):
            return type(old)(self._derived(*three, seen) for three in zip(value, old, new))
        if id(value) not in seen:
            seen.add(id(value))
            self._derive_members(value, old, new, seen)
        return value

    def _derive_members(self, value: Any, old: Any, new: Any, seen: Set[int]) -> None:
        is_dict = type(value) is dict
        own, olds, news = (one if is_dict else attributes_of(one) for one in (value, old, new))
        for key in own.keys() & olds.keys() & news.keys():
            member = self._derived(own[key], olds[key], news[key], seen)
            if is_dict:
                value[key] = member
            elif member is not own[key]:
                object.__setattr__(value, key, member)


def _new_agent(like: RobotAgent, config: Any, avoidance: Any) -> RobotAgent:
    agent = RobotAgent(
        like.robot, like.site, config, 1, MemoryJournal(), planner_of(like.site, like.config),
        PeerTable(config.peer_forget_s), driver=None if like.guide is None else like.driver,
        avoidance=avoidance)
    if like.track is not None:
        agent.where.begin(like.track.nodes[:1])
    return agent
