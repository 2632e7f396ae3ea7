# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm why` names what stops a VDA 5050 vehicle, although its agent would let it work."""

from dataclasses import replace

import pytest
from robot_swarm_orch.gateway.frames import facts_of
from robot_swarm_orch.integrations.vda5050.conditions import by_key, Condition
from robot_swarm_orch.operations.insight.top import rows
from robot_swarm_orch.operations.insight.why import explain
from robot_swarm_orch.types import BATTERY_ESTIMATED, Reason, SPEED_ESTIMATED
from test_why import picture, report

FATAL = Condition(2, 'reports the FATAL error driveFault', 'error')
REMARK = Condition(1, 'says maintenanceDue')


def answer(seen, *conditions):
    """Return the answer about a vehicle with these conditions."""
    return explain(picture(seen, lacks={'r1': by_key(conditions)}), 'r1')


@pytest.mark.parametrize('seen', [report('r1'), report('r1', goal=7),
                                  report('r1', Reason.PAYLOAD)])
def test_what_stops_the_vehicle_is_the_cause_and_the_rest_is_told_besides(seen):
    found = answer(seen, REMARK, FATAL)
    assert found.causes[0].kind == 'vehicle' and found.to_plain()['person_needed']
    assert found.text == ('r1 is stopped: the vehicle reports the FATAL error driveFault; clear '
                          'the error at the vehicle. In addition, says maintenanceDue')


def test_a_warning_is_no_cause_and_an_emergency_stop_of_the_fleet_comes_first():
    assert answer(report('r1', goal=7), REMARK).causes[0].kind == 'starting'
    assert answer(report('r1', Reason.EMERGENCY), FATAL).causes[0].kind == 'emergency'


def test_a_rejected_login_is_not_blamed_on_the_vehicle():
    text = answer(report('r1', Reason.STALE_ODOM),
                  Condition(2, 'cannot be reached: Not authorized', 'broker'),
                  Condition(1, 'was never heard on the broker', 'connection')).text
    assert 'cannot be reached: Not authorized; check the broker' in text


@pytest.mark.parametrize('errors, speed, battery', [
    ((), '1.0 m/s', '80 %'), ((SPEED_ESTIMATED,), '1.0 m/s (estimated)', '80 %'),
    ((BATTERY_ESTIMATED,), '1.0 m/s', '~80 %')])
def test_an_estimate_is_marked_and_is_no_error(errors, speed, battery):
    seen = replace(report('r1', goal=7), speed_mps=1.0, battery=0.8, errors=errors)
    assert f'at {speed}, and' in answer(seen).text
    assert [row.battery for row in rows(picture(seen))] == [battery]
    assert not facts_of(seen)['errors'] and len(facts_of(seen)['estimated']) == len(errors)
