# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Collects the facts of a site's processes. No clock: steady times are passed in [s]."""

from dataclasses import dataclass, field
from statistics import median_low
from typing import Dict, FrozenSet, List, Mapping, NamedTuple, Tuple

from robot_swarm_orch.operations.upkeep.facts import Facts, from_values

GONE_S = 300.0
"""Facts count this long: a restart ends no alert, and a large fleet can be sampled."""
_OFFSETS_KEPT, _OFFSETS_MIN = 5, 2
_NODES_MAX = 10_000


class Sighting(NamedTuple):
    """The newest facts of a process, and how long ago they arrived."""

    facts: Facts
    age_s: float = 0.0


@dataclass(frozen=True)
class Survey:
    """
    All that the upkeep check looks at.

    offsets_s: how far each clock is behind that of the `observer`, by the name of its machine or
    sender. standing: the clocks among these that were not seen to advance.
    """

    sightings: Tuple[Sighting, ...] = ()
    offsets_s: Mapping[str, float] = field(default_factory=dict)
    standing: FrozenSet[str] = frozenset()
    observer: str = 'this machine'


class _Node(NamedTuple):
    facts: Facts
    received_s: float
    offsets_s: Tuple[float, ...]


class Surveyor:
    """Makes a survey of the diagnostic statuses that it is given."""

    def __init__(self) -> None:
        """Know no process."""
        self._nodes: Dict[Tuple[str, str], _Node] = {}

    def receive(self, name: str, values: Mapping[str, str], arrived_s: float,
                now_s: float) -> None:
        """Take in a node's status. arrived_s: by the observer's clock [s, Unix time]."""
        facts = from_values(values)
        if facts is None:
            return
        key = facts.machine, name  # the gateways of all servers have one name
        before = self._nodes.get(key)
        if before is not None or len(self._nodes) < _NODES_MAX:
            offsets_s = (*(before.offsets_s if before else ()), arrived_s - facts.time_s)
            self._nodes[key] = _Node(facts, now_s, offsets_s[-_OFFSETS_KEPT:])

    def survey(self, now_s: float, observer: str = Survey.observer) -> Survey:
        """Return what is known now, and forget the processes that are gone."""
        self._nodes = {key: node for key, node in self._nodes.items()
                       if now_s - node.received_s < GONE_S}
        by_machine: Dict[str, List[float]] = {}
        for node in self._nodes.values():
            if len(node.offsets_s) >= _OFFSETS_MIN:
                # An offset includes the message's delay, so the least one is the best.
                by_machine.setdefault(node.facts.machine, []).append(min(node.offsets_s))
        return Survey(
            tuple(Sighting(node.facts, now_s - node.received_s) for node in self._nodes.values()),
            {machine: median_low(offsets_s) for machine, offsets_s in by_machine.items()},
            observer=observer)
