# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`discard_after` uses a private method of pytest, so a version that changes it must fail here."""

import pytest
from shared_fixtures import discard_after


@pytest.fixture(scope='module')
def running():
    """Return the list of the machines that run."""
    return []


@pytest.fixture(scope='module')
def machine(running):
    running.append({'is_damaged': False})
    yield running[-1]
    running.pop()


@pytest.fixture(scope='module')
def client(machine):
    return {'machine': machine}


@pytest.mark.parametrize('turn', range(3))
def test_a_discarded_fixture_is_ended_and_made_again_with_its_dependents(
        request, running, client, turn):
    discard_after(request, 'machine')
    assert running == [client['machine']] == [{'is_damaged': False}]
    client['machine']['is_damaged'] = True
