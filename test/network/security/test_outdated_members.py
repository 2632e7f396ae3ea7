# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot of an earlier release reports no roster, so its messages must show an old one."""

from dataclasses import replace
from types import SimpleNamespace

from members import NOW_NS, opener, ring, ROSTER, sealer
import pytest
from robot_swarm_orch.network.security.message_authentication import Refused
from robot_swarm_orch.nodes.process import upkeep_watch
from robot_swarm_orch.operations.upkeep.facts import from_values, to_values

OLD, NEW = replace(ROSTER, common=ROSTER.common[:1]), replace(ROSTER, number=2)


@pytest.mark.parametrize('sender, receiver, is_named', [(OLD, NEW, True), (NEW, OLD, False)])
def test_the_robot_that_missed_a_change_is_named_until_it_has_the_roster(
        monkeypatch, sender, receiver, is_named):
    clock = SimpleNamespace(monotonic=lambda: now_s, time=lambda: 1e-9 * NOW_NS)
    now_s, listening = 0.0, ring('r1', roster=receiver)
    monkeypatch.setattr(upkeep_watch, 'time', clock)
    watch, named = upkeep_watch.UpkeepWatch('', {}), []
    for is_sending in (True, True, True, False):
        if is_sending:
            with pytest.raises(Refused):
                opener(listening, 'state').open(
                    sealer(ring('r2', roster=sender), 'state').seal(b'here', NOW_NS), NOW_NS)
        facts = watch.facts(SimpleNamespace(files=SimpleNamespace(ring=listening)))
        watch._thread.join()
        watch.judge(from_values(to_values(facts)))
        named.append([one.machine for one in watch.findings if one.kind == 'roster'] == ['r2'])
        now_s += upkeep_watch.MEASURE_S
    assert named == [False, is_named, is_named, False]
