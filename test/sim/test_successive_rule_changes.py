# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Site versions that differ only in rules have the same hash, and take effect all the same."""

import json
from random import Random

import pytest
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.context import Context
from robot_swarm_orch.coordinator.site_changes import proposal, SiteChanges
from robot_swarm_orch.coordinator.state import events, site_versions
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.records import Effects
from robot_swarm_orch.edge.site_versions import SiteVersion, VersionCache
from robot_swarm_orch.network.client.site_news import is_news
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.versions import first_drawing, site_of, SiteWord, Ways
from robot_swarm_orch.types import Mode, SiteChange


def lane(speed_mps):
    return {'name': 'lane', 'nodes': {'a': [0, 0], 'b': [20, 0]},
            'edges': [['a', 'b', 'both', speed_mps]],
            'places': {'A': ['station', 'a'], 'B': ['station', 'b']}}


FIRST = load_site(lane(1.5))


def change(state, speed_mps, follow=lambda state: None):
    """Take a state without robots through a change of the speed limit."""
    event, why_not = proposal(SiteChange(json.dumps(lane(speed_mps))),
                              state.versions.now or first_drawing(FIRST))
    assert not why_not
    for step, one in ((site_versions.propose, event), (site_versions.tell, events.SiteTold()),
                      (site_versions.open_up, events.SiteOpened())):
        assert not step(state, one, Effects())
        follow(state)


def new_context():
    return Context(CoordinatorConfig(), FIRST, RobotConfig(), Random(1), None, (), *[None] * 6)


@pytest.mark.tier('commit')
def test_a_robot_obeys_the_second_of_two_new_speed_limits():
    run = Run(load_scenario({
        'site': lane(1.5), 'robots': {'r1': {'at': 'A'}}, 'duration_s': 14, 'step_s': 0.05,
        'events': [{'at_s': 3, 'change_site': lane(1.0)}, {'at_s': 6, 'change_site': lane(0.3)}],
        'orders': [{'order_id': 'far', 'kind': 'go', 'drop': 'B', 'at_s': 9}]}))
    run.finish()
    assert 0.2 < run.fleet.robots['r1'].report.speed_mps <= 0.3


def test_a_robot_keeps_the_coming_version_while_others_have_yet_to_take_it():
    state = FleetState()
    change(state, 1.0)
    now = SiteVersion(site_of(state.versions.now, state.versions.before), None)
    change(state, 0.3)
    coming = SiteVersion(site_of(state.versions.now, state.versions.before, Ways.SHARED), None)
    assert now.site.hash == coming.site.hash
    charts = VersionCache(now, coming)
    assert charts.next_for(now.site, Mode.AUTOMATIC, lambda site: True) is coming
    assert charts.next_for(coming.site, Mode.AUTOMATIC, lambda site: True) is None


def test_a_coordinator_that_skips_to_a_snapshot_takes_the_new_rules():
    state, context = FleetState(), new_context()
    change(state, 1.0, context.follow)
    change(state, 0.3)
    assert context.follow(state) and context.site.speed_mps(0, 1) == 0.3
    assert not context.follow(state)


def test_a_fleet_without_robots_completes_the_second_change():
    state, context, due = FleetState(), new_context(), []

    def follow(state):
        context.follow(state)
        due.extend(SiteChanges(state, context.site, context.workshop).due())
    change(state, 1.0, follow)
    change(state, 0.3, follow)
    assert due == [events.SiteTold(), events.SiteOpened()] * 2


def test_other_processes_see_that_the_site_is_new():
    state = FleetState()
    change(state, 1.0)
    had = site_of(state.versions.now, state.versions.before)
    change(state, 0.3)
    word = SiteWord(2, had.hash, state.versions.now, state.versions.before)
    assert is_news(word, had.hash, had.source)
    assert not is_news(word, had.hash, site_of(word.now, word.before).source)
    assert not is_news(SiteWord(0, FIRST.hash, first_drawing(had)), FIRST.hash, FIRST.source)
