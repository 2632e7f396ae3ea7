# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Diagnoses from their signatures why the leader and another participant reject each other.

A lease carries a MAC for each robot, client and operator key on the leader's roster, so anybody
can see whether a key is on it. Nothing is verified here: the result is only for messages.
"""

from functools import lru_cache
import re
from typing import Iterable, Optional

from robot_swarm_orch.network.security.key_files import KEYS
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.message_authentication import keys_named

_keys_of_lease = lru_cache(maxsize=1)(keys_named)  # each robot is compared with the same lease


def why_user_is_rejected(lease: bytes, ring: Optional[Keyring], now_s: float) -> str:
    """Return what is wrong with the key of a command, '' if nothing is; ring: None without one."""
    leader, listeners = keys_named(lease)
    if ring is None:
        return (f'The fleet requires signed requests, and no key is set: export {KEYS}=FILE with '
                'your key (docs/how_to/authentication.md)') if leader else ''
    own = ring.own[0]
    if not leader:
        return f'The fleet does not use keys, so its replies are rejected here: unset {KEYS}'
    if ring.member(leader, now_s) is None:
        return (f"The leader's key is not on the roster beside the key of {own.name}: copy the "
                f'current roster there, or set {KEYS} to a key of this fleet')
    if ring.ends_s() <= now_s:
        return f'The key of {own.name} has expired: use the one that `swarm keys rotate` made'
    if ring.roles.isdisjoint(('client', 'operator')):
        return (f'The key of {own.name} has the role {min(ring.roles)}, which may not send orders '
                f'or commands: set {KEYS} to the key of a client or operator')
    if own.id not in listeners:
        return (f"The key of {own.name} is not on the leader's roster: it was revoked, or the "
                'coordinators need the current roster')
    return '' if 'operator' in ring.roles else (
        f'A leader is running. The key of {own.name} has the role client, which may submit '
        'orders; other commands need the key of an operator')


def why_robot_is_rejected(lease: bytes, report: bytes, complaints: Iterable[str] = ()) -> str:
    """
    Return why a robot and the leader reject each other's messages, '' if no reason shows.

    complaints: the status texts of the fleet's processes on /diagnostics.
    """
    (leader, listeners), (robot, _) = _keys_of_lease(lease), keys_named(report)
    if not leader:
        return 'it requires signed messages, but the coordinators have no keys' if robot else ''
    if not robot:
        return 'it has no key, but the fleet requires signed messages'
    if robot not in listeners:
        return (f"its key {robot.hex()} is not on the leader's roster: it was revoked, or the "
                'coordinators have an old roster')
    # Each refusal in a status begins with its code, and ends at a semicolon.
    is_named = any(re.search(rf'RobotReport\.stranger:[^;]*{robot.hex()}', text)
                   for text in complaints)
    return f'its key {robot.hex()} has expired' if is_named else ''
