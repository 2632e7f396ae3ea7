# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that a person has just enrolled may stand on blocks: it does not drive off by itself."""

from dataclasses import replace

from coordinator_rig import Group, HoppingRobot, move
import pytest
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.types import Enrolment, GrantStatus, Mode, Pause

pytestmark = pytest.mark.tier('commit')

IN_THE_WAY = 3  # a node of the ring, where nobody is left to idle


@pytest.fixture
def group():
    """Return a group with r0, parked since the start, and r5, enrolled by hand on the ring."""
    made = Group(robots=1)
    made.run(until=lambda: made.robots['r0'].book.mode == Mode.AUTOMATIC)
    made.robots['r5'] = HoppingRobot('r5', IN_THE_WAY, made.site, made.planner, 99)
    made.operate(Enrolment('r5', IN_THE_WAY, 'ann'), 'enrol')
    made.run(until=lambda: made.robots['r5'].book.mode == Mode.AUTOMATIC)
    return made


def test_nobody_sends_it_anywhere_not_even_to_let_another_one_pass(group):
    group.submit(replace(move('past'), robot='r0'))
    group.run(seconds=20.0)
    robot = group.robots['r5']
    assert (robot.node, robot.command_seq) == (IN_THE_WAY, 0)
    told = [grant for grant in robot.grants if grant.status == GrantStatus.VALID]
    assert told and all(grant.stays and grant.advice < 0 for grant in told)


@pytest.mark.parametrize('word', [
    lambda group: group.submit(replace(move('first'), robot='r5')),
    lambda group: group.operate(Pause('r5', '', False, 'ann'), 'resume')],
    ids=['its first order', 'a resume'])
def test_it_drives_from_the_first_word_on_and_parks_like_any_other(group, word):
    group.run(seconds=5.0)
    word(group)
    park = {place.node for place in group.site.places.values() if place.kind.name == 'PARKING'}
    group.run(until=lambda: group.robots['r5'].node in park)
    assert not group.robots['r5'].grants[-1].stays


def test_to_resume_the_whole_fleet_does_not_set_it_off(group):
    """Whoever does that after a break need not know of the robot on the blocks."""
    group.operate(Pause('', '', False, 'ann'), 'resume')
    group.run(seconds=10.0)
    assert group.robots['r5'].command_seq == 0


def test_a_fleet_without_newcomers_has_the_state_of_older_releases():
    """Digests in their logs are compared when those are read again."""
    def applied(*events):
        state = FleetState()
        state.apply(1, ev.Batch(100, (ev.SiteLaid(7, 40), *events)))
        return state
    old, new = applied(ev.Enrolled('r0', 3)), applied(ev.Enrolled('r0', 3, '', True))
    assert len(old.pauses.to_plain()) == 4 and old.digest() != new.digest()
    restored = FleetState.restore(new.snapshot())
    assert restored.pauses.newcomers == {'r0'} and restored.digest() == new.digest()
    new.apply(2, ev.Batch(200, (ev.Cleared('r0'),)))
    assert not new.pauses.newcomers
