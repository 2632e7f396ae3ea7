# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The table of robot states is consistent with the facts, colors and constants that it names."""

from pathlib import Path
import re

from insight_values import picture, report
import pytest
from robot_swarm_orch.domain.robot_states import GROUPS, OF_REASON, Reason, State, STATES
from robot_swarm_orch.gateway.frames import facts_of
from robot_swarm_orch.operations.attention.robot_rows import of_report
from robot_swarm_orch.operations.insight.causes import cause_of
from robot_swarm_orch.operations.viz.alarms import alarm_of

ROOT = Path(__file__).resolve().parents[2]
DESK = ROOT / 'robot_swarm_orch' / 'gateway' / 'desk'


def test_every_state_names_known_facts_a_known_group_and_a_color():
    script = (DESK / 'pages' / 'robot_state.js').read_text().partition('const FACTS')[2]
    facts = {*facts_of(report('r1')), *re.findall(r'^  (\w+): ', script, re.MULTILINE)}
    colors = set(re.findall(r"(\w+): '#", (DESK / 'palette.js').read_text()))
    for state in STATES:
        assert set(state.when) <= facts, state
        assert state.group in GROUPS if state.label else not state.group, state
        assert state.color in colors or re.fullmatch('(#[0-9a-fA-F]{3,8})?', state.color), state
        assert state.color or not state.legend, state


def test_only_the_last_state_matches_every_robot():
    assert [state for state in STATES if not state.when] == [STATES[-1]]
    assert STATES[-1].label and STATES[-1].color and not STATES[-1].severity


def test_the_reasons_are_the_constants_of_the_message():
    constants = re.findall(r'REASON_(\w+)=(\d+)', (ROOT / 'msg' / 'SafetyState.msg').read_text())
    assert {name: int(value) for name, value in constants} == dict(Reason.__members__)


@pytest.mark.parametrize('is_new', [False, True])
def test_a_row_is_all_that_rviz_alerts_and_swarm_why_need(monkeypatch, is_new):
    if is_new:
        monkeypatch.setitem(OF_REASON, Reason.NONE, State(
            {}, 'Too hot', severity=2, marker='HOT', alert=('is too hot', 'Let it cool.')))
    robot = report('r1', Reason.NONE)
    alarm, alert = alarm_of(robot, False, 0.0, True), of_report(robot)
    cause = cause_of(picture(robot), 'r1')
    if is_new:
        assert (alarm.words, alert.title) == ('HOT', 'r1 is too hot')
        assert (cause.text, cause.remedy) == ('is stopped: too hot', 'Let it cool.')
    else:
        assert (alarm, alert, cause.remedy) == (None, None, '')
