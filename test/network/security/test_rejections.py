# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A key that is missing, revoked, expired or of the wrong role is named as the cause."""

from dataclasses import replace

from members import MEMBERS, NOW_NS, ring, ring_of, ROSTER, STRANGER
import pytest
from robot_swarm_orch.network.security.message_authentication import Proof, Rule, Signer
from robot_swarm_orch.network.security.rejections import (
    why_robot_is_rejected, why_user_is_rejected)

PLAIN, NOW_S = b'c1 text ', NOW_NS * 1e-9
LEASE = Rule(Proof.TAGS, frozenset(('coordinator',)), frozenset(('robot', 'client', 'operator')))
REPORT = Rule(Proof.TAGS, frozenset(('robot',)), frozenset(('coordinator',)))


def changed(name, **values):
    """Return the roster with a member changed, or without it."""
    return replace(ROSTER, members=tuple(
        replace(member, **values) if member.name == name else member
        for member in MEMBERS if values or member.name != name))


def lease(roster=ROSTER):
    return Signer(ring('c1', roster=roster), 'lease', LEASE, '', 7).seal(PLAIN, NOW_NS)


@pytest.mark.parametrize('heard, own, why', [
    (lease(), None, 'no key is set'), (PLAIN, ring('ann'), 'does not use keys'),
    (lease(changed('ann')), ring('ann'), 'revoked'), (lease(), ring('r1'), 'role robot'),
    (lease(), ring('ann', roster=changed('ann', until_s=5.0)), 'expired'),
    (lease(), ring('ann', roster=changed('ann', role='client')), 'role client'),
    (lease(), ring_of(STRANGER, 'operator', changed('c1')), "leader's key"),
    (lease(), ring('ann'), ''), (PLAIN, None, '')], ids=lambda value: type(value).__name__)
def test_the_key_of_a_command(heard, own, why):
    found = why_user_is_rejected(heard, own, NOW_S)
    assert why in found and bool(found) == bool(why)


def test_the_key_of_a_robot():
    report = Signer(ring('r1'), 'report', REPORT, '', 7).seal(b'r1 text ', NOW_NS)
    assert why_robot_is_rejected(lease(), report) == why_robot_is_rejected(PLAIN, PLAIN) == ''
    assert 'revoked' in why_robot_is_rejected(lease(changed('r1')), report)
    assert 'has no key' in why_robot_is_rejected(lease(), PLAIN)
    assert 'coordinators have no keys' in why_robot_is_rejected(PLAIN, report)
    complaint = f'refused 9 times: RobotReport.stranger: key {ring("r1").own[0].id.hex()} is not'
    assert 'expired' in why_robot_is_rejected(lease(), report, [complaint])
