# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Measure the CPU cost of message authentication, per message and for a whole fleet.

Real keys, words as long as real ones, no network. The rates are those of a simulated fleet with
three coordinators, where robots share processes: each process checks a word once.
"""

from dataclasses import dataclass
from statistics import median
from typing import Callable, FrozenSet, List, Tuple

from robot_swarm_orch.evaluation.benchmarks.catalog import AuthenticationOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.harness import timed
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import Secret
from robot_swarm_orch.network.security.message_authentication import Proof, Rule, Signer, Verifier
from robot_swarm_orch.network.security.roster import lock, Member, Roster
from robot_swarm_orch.util.documents import Document

BOUND_CORES = 0.15
"""Signing may cost a fleet of a hundred robots no more than this, in all of its processes."""

_NOW_NS = 10 ** 18
_C, _R = frozenset(('coordinator',)), frozenset(('robot',))


@dataclass(frozen=True)
class Stream:
    """Words of one kind: bytes, how many a second, and how many processes check each of them."""

    name: str
    proof: Proof
    speaks: str
    hears: str
    size: int
    per_s: float
    checked: float


def streams(robots: int) -> Tuple[Stream, ...]:
    """Return what a fleet of so many robots says in a second."""
    return (
        Stream('report', Proof.TAGS, 'r0', 'c0', 300, 7.0 * robots, 1.0),
        Stream('state to neighbours', Proof.COMMON, 'r0', 'r1', 200, 5.0 * robots, 2.0),
        Stream('movement authority', Proof.TAGS, 'c0', 'r0', 200, 4.0 * robots, 1.0),
        Stream('lease', Proof.TAGS, 'c0', 'r0', 100 + 25 * robots, 20.0, 2.0),
        Stream('consensus', Proof.TAGS, 'c0', 'c1', 300, 120.0, 1.0),
        Stream('status of the fleet', Proof.SIGNED, 'c0', 'r0', 100 + 15 * robots, 1.0, 3.0))


def measure(robots: int, rounds: int) -> List[Document]:
    """Return a row for each kind of word: processor time to seal and to open one [us]."""
    secrets = {name: Secret(name, name.encode().ljust(32, b'.')) for name in (
        'c0', 'c1', 'c2', *(f'r{number}' for number in range(robots)))}
    members = tuple(Member(name, 'coordinator' if name[0] == 'c' else 'robot', secret.public)
                    for name, secret in secrets.items())
    roster = Roster('bench', 'f', 1, members, (
        lock(1, 0.0, b'k' * 32, Secret('', b'b' * 32), members),))
    rings = {name: Keyring([secrets[name]], roster) for name in ('c0', 'c1', 'r0', 'r1')}
    rows = []
    for stream in streams(robots):
        rule = Rule(stream.proof, _role(stream.speaks), _role(stream.hears))
        to = stream.hears if stream.name == 'movement authority' else ''
        sealer = Signer(rings[stream.speaks], 'topic', rule, to)
        opener = Verifier(rings[stream.hears], 'topic', rule, 'Word', 0)
        word = bytes(stream.size)
        sealed: List[bytes] = []
        seal_us = _time_us(lambda: sealed.append(sealer.seal(word, _NOW_NS)), rounds)
        waiting = iter(sealed)
        open_us = _time_us(lambda: opener.open(next(waiting), _NOW_NS), rounds)
        rows.append({'word': stream.name, 'bytes': len(sealed[0]) - len(word),
                     'seal_us': seal_us, 'open_us': open_us, 'per_s': stream.per_s,
                     'cores': 1e-6 * stream.per_s * (seal_us + stream.checked * open_us)})
    return rows


def _role(name: str) -> FrozenSet[str]:
    return _C if name[0] == 'c' else _R


def _time_us(act: Callable[[], object], rounds: int) -> float:
    """Return the processor time of one act, the median of five parts of all rounds [us]."""
    part = max(1, rounds // 5)
    return 1e6 * median(timed(lambda: [act() for _ in range(part)])[0] for _ in range(5)) / part


def build_report(options: AuthenticationOptions) -> Document:
    """Measure each kind of message, and sum up."""
    rows = measure(options.robots, options.rounds)
    cores = sum(row['cores'] for row in rows)
    return {'robots': options.robots, 'cores': cores, 'words': rows,
            'broken': above('cores for message authentication', cores, BOUND_CORES)}
