# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Check the order events that a message broker received while processes were killed.

An order here is accepted and then cancelled, which are two events. The truth is what the clients
were answered: every order that they were told of must be told by the broker, in that order, and
once after events with equal ids are taken together.
"""

import asyncio
from collections import Counter
from dataclasses import dataclass, field
from http.client import HTTPException
import json
from typing import Dict, Iterable, Iterator, List, Mapping, NamedTuple, Sequence
from urllib.request import Request, urlopen

from robot_swarm_orch.evaluation.benchmarks.figures import above, summary
from robot_swarm_orch.util.documents import Json

LIFE = ('order.accepted', 'order.cancelled')
P99_RATIO_MAX = 1.05
WAVE = 20
"""Orders that are handed in at once, and cancelled at once."""
_AGAIN_S = 0.2
_PATIENCE_S = 20.0


class Heard(NamedTuple):
    """An event as a broker hands it out."""

    id: str
    kind: str
    order_id: str


@dataclass
class Customers:
    """Clients that have waves of orders accepted and cancelled, and repeat each word."""

    port: int
    token: str
    orders: Iterator[Mapping[str, str]]  # as `POST /orders` has them
    told: List[str] = field(default_factory=list)  # orders whose whole life was answered
    repeated: int = 0

    async def run(self, orders: int, at_once: int = 4) -> None:
        """Hand so many orders in, some waves at once, and cancel each."""
        turns = iter(range(0, orders, WAVE))

        async def serve() -> None:
            for number in turns:
                wave = [{**next(self.orders), 'group': f'wave_{number}'}
                        for _ in range(min(WAVE, orders - number))]
                await self._insist('POST', 'orders', {'orders': wave})
                await self._insist('DELETE', f'groups/wave_{number}')
                self.told += [one['order_id'] for one in wave]
        await asyncio.gather(*(serve() for _ in range(at_once)))

    async def _insist(self, method: str, path: str, content: Json = None) -> None:
        """Say a word until the fleet has taken all of it."""
        while not await asyncio.to_thread(self._say, method, path, content):
            self.repeated += 1
            await asyncio.sleep(_AGAIN_S)

    def _say(self, method: str, path: str, content: Json) -> bool:
        """Return whether the fleet has taken a word."""
        request = Request(
            f'http://127.0.0.1:{self.port}/{path}', content and json.dumps(content).encode(),
            {'Authorization': f'Bearer {self.token}', 'Content-Type': 'application/json'},
            method=method)
        try:
            with urlopen(request, timeout=_PATIENCE_S) as answer:
                told = json.load(answer)
        except (OSError, HTTPException, ValueError):
            return False
        return all(one['status'] in (200, 201) for one in told.get('orders', ()))


def once(heard: Iterable[Heard]) -> List[Heard]:
    """Return what was heard, without what has the id of something before."""
    known: Dict[str, Heard] = {}
    for one in heard:
        known.setdefault(one.id, one)
    return list(known.values())


def judge(lives: Sequence[str], heard: Sequence[Heard]) -> Dict[str, object]:
    """Return how many events of some orders are lost, told twice, or out of turn."""
    wanted, found = set(lives), once(heard)
    told = Counter((one.order_id, one.kind) for one in found)
    turns: Dict[str, List[str]] = {}
    for one in found:
        turns.setdefault(one.order_id, []).append(one.kind)
    return {
        'events': len(LIFE) * len(wanted), 'heard': len(heard),
        'lost': sum((name, kind) not in told for name in wanted for kind in LIFE),
        'twice': sum(number - 1 for number in told.values()),
        'out_of_turn': sum(sorted(kinds, key=LIFE.index) != kinds for kinds in turns.values())}


def bridge_report(judged: Dict[str, object], kills: Dict[str, int], repeated: int,
                  commits: Dict[str, List[float]]) -> Dict[str, object]:
    """Return the figures; commits: times [s] with the bridge at rest, and at work."""
    broken = [f'{judged[name]} events {words}' for name, words in (
        ('lost', 'were lost'), ('twice', 'were duplicated under different IDs'),
        ('out_of_turn', 'arrived out of order')) if judged[name]]
    times = {name: summary(some) for name, some in commits.items() if some}
    figures: Dict[str, object] = {**judged, 'kills': kills, 'repeated_by_clients': repeated}
    if len(times) == 2:
        ratio = times['at_work']['p99'] / times['at_rest']['p99']
        figures.update(commit_s=times, p99_ratio=round(ratio, 3))
        broken += above('commit p99 with the bridge over that without', ratio, P99_RATIO_MAX)
    return {**figures, 'broken': broken}
