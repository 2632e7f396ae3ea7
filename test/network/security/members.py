# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A small fleet of members with keys, and words between them."""

from dataclasses import replace
from functools import lru_cache

from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import Secret
from robot_swarm_orch.network.security.message_authentication import Proof, Rule, Signer, Verifier
from robot_swarm_orch.network.security.roster import lock, Member, Roster

ROLES = {'c1': 'coordinator', 'c2': 'coordinator', 'r1': 'robot', 'r2': 'robot',
         'ann': 'operator'}
SECRETS = {name: Secret(name, name.encode().ljust(32, b'.')) for name in ROLES}
STRANGER = Secret('eve', b'eve'.ljust(32, b'.'))
MEMBERS = tuple(Member(name, role, SECRETS[name].public) for name, role in ROLES.items())
KEYS = {1: b'1' * 32, 2: b'2' * 32}
ROSTER = Roster('hall', 'f1', 1, MEMBERS, (
    lock(1, 0.0, KEYS[1], Secret('', b'a' * 32), MEMBERS),
    lock(2, 1000.0, KEYS[2], Secret('', b'b' * 32), MEMBERS)))
NOW_NS = 10 ** 18


def speaker(data: bytes) -> str:
    """Return whose word it is: the first word of its text."""
    return data.split(b' ')[0].decode(errors='replace')


RULES = {
    'report': Rule(Proof.TAGS, frozenset(('robot',)), frozenset(('coordinator',)), speaker),
    'lease': Rule(Proof.TAGS, frozenset(('coordinator',)), frozenset(('robot',))),
    'state': Rule(Proof.COMMON, frozenset(('robot',)), frozenset(('robot',))),
    'stop': Rule(Proof.SIGNED, frozenset(('operator',)), frozenset(('robot',)), kept=True),
    'site': Rule(Proof.SIGNED, frozenset(('coordinator',)), frozenset(('robot',)), kept=True,
                 latest=True),
}


@lru_cache(maxsize=None)
def _usual_ring(names):
    return Keyring([SECRETS[name] for name in names], ROSTER)


def ring(*names, roster=ROSTER):
    """Return the ring of a process that speaks for some members."""
    if roster is ROSTER:
        return _usual_ring(names)
    return Keyring([SECRETS[name] for name in names], roster)


def ring_of(secret, role, roster=ROSTER):
    """Return the ring of somebody who put himself on a roster of his own making."""
    return Keyring([secret], replace(roster, members=(
        *roster.members, Member(secret.name, role, secret.public))))


def sealer(own, topic, to='', session=7):
    """Return the sealer of a process on a topic."""
    return Signer(own, topic, RULES[topic], to, session)


def opener(own, topic, since_ns=0):
    """Return the opener of a process on a topic."""
    return Verifier(own, topic, RULES[topic], 'Word', since_ns)
