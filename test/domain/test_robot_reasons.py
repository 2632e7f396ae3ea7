# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What robots, devices and the leader send is read back with its code, also from release 0.1."""

import pytest
from robot_swarm_orch.domain.robot_reasons import (
    DeviceTrouble, Diagnosis, JoinRefusal, safety_code, SafetyDetail, StallCause)
from robot_swarm_orch.types import Reason


@pytest.mark.parametrize('table', [SafetyDetail, JoinRefusal, DeviceTrouble, StallCause])
def test_every_sentence_is_read_as_its_own_row(table):
    for row in table.codes():
        args = {name: 2 if spec[-1:] in ('d', 'f', 'g') else 'x'
                for name, spec in row.formats.items()}
        read = table.read(str(row(**args)))
        assert (read.code, read.args) == (row, args)


@pytest.mark.parametrize('table, text, code', [
    (SafetyDetail, 'refused: no beams', 'rejected'),
    (DeviceTrouble, 'silent for 3 s', 'offline'),
    (DeviceTrouble, 'was never heard', 'never_connected'),
    (DeviceTrouble, 'did not get ready', 'timed_out'),
    (JoinRefusal, 'another boot of it was heard 0.3 s ago', 'other_boot'),
    (Diagnosis, 'box bars the way from a to b, seen 9 s ago by r2: clear it away', 'obstacle')])
def test_the_sentences_of_the_first_release_keep_their_codes(table, text, code):
    assert table.read(text).code.name == code


@pytest.mark.parametrize('reason, detail, code', [
    (Reason.NONE, '', ''), (Reason.AUTHORITY, '', 'authority'),
    (Reason.SCAN, 'blind from 0.40 m', 'scan_blind'),
    (Reason.EMERGENCY, 'kim at the gate', 'emergency')])
def test_the_safety_state_has_the_finest_code_that_is_known(reason, detail, code):
    assert safety_code(reason, detail) == code
