# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm why`, `top` and `doctor` name a pause instead of reporting silence."""

from insight_values import machine, picture
from robot_swarm_orch.domain.simtime.state import ClockState
from robot_swarm_orch.operations.insight import doctor, top
from robot_swarm_orch.operations.insight.orders import explain_order
from robot_swarm_orch.operations.insight.why import explain

PAUSED = picture(lost=('r1',), leader=None, alive=frozenset(),
                 simulation=ClockState(0.0, 0.0, 1.0, 0.0, paused=True))


def test_why_names_the_pause_for_robots_and_orders():
    for answer in (explain(PAUSED, 'r1'), explain_order(PAUSED, 'o1')):
        assert [cause.kind for cause in answer.causes] == ['simulation_paused']
        assert 'swarm sim resume --site row' in answer.text


def test_top_shows_the_pause_and_no_trouble():
    assert 'SIMULATION PAUSED' in top.headline(PAUSED) and 'NO LEADER' not in top.headline(PAUSED)
    assert [row.is_trouble for row in top.rows(PAUSED)] == [False]


def test_doctor_remarks_on_the_pause_and_finds_no_fault():
    results = doctor.examine(doctor.Facts(machine(), PAUSED))
    assert doctor.is_healthy(results)
    assert 'paused' in results['fleet'][0].text
