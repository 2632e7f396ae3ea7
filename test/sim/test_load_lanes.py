# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A short cut that only an empty robot fits is used empty, and never with a load."""

from dataclasses import replace

import pytest
from robot_swarm_orch.edge import agent
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.lif_export import lif_document
from robot_swarm_orch.maps.vehicle_report import facts
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.vehicles.footprints import rectangle

OPEN = {
    'footprint_radius_m': 0.35,
    'nodes': {'w': [0, 0], 'gap': [4, 0], 'e': [8, 0], 'nw': [0, 6], 'ne': [8, 6]},
    'edges': [['w', 'gap'], ['gap', 'e'], ['w', 'nw'], ['nw', 'ne'], ['ne', 'e']],
    'places': {'W': ['station', 'w'], 'E': ['station', 'e']}}
NARROW = {
    **OPEN, 'racks': [[3, 0.6, 5, 3], [3, -3, 5, -0.6]], 'no_turn': [{'nodes': ['gap']}],
    'robots': {'forklift': {'names': 'FL*', 'footprint': rectangle(1.4, 0.7),
                            'loaded_footprint': rectangle(1.4, 1.2)}}}
DECLARED = {**OPEN, 'empty_only': [{'along': ['w', 'gap']}]}
SHORT_CUT = {(0, 1), (1, 0), (1, 2), (2, 1)}


def fetch(site, **more):
    return run_scenario(load_scenario({
        'site': site, 'robots': {'FL1': {'at': 'W'}}, 'duration_s': 90, 'step_s': 0.05,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'E', 'drop': 'W'}], **more}))


def test_lanes_where_only_the_load_touches_a_rack_are_for_empty_forklifts():
    site = load_site(NARROW)
    assert site.driving_of('FL1').empty_only == SHORT_CUT == site.driving_of('FL1', True).closed
    assert not site.driving_of('FL1').closed and not site.driving_of('r1', True).closed
    assert 'lanes for empty robots only: 2' in facts(site)[-1]


def test_a_one_way_lane_that_leads_only_to_such_a_lane_is_closed_with_it():
    site = load_site({**OPEN, 'edges': [['w', 'gap', 'oneway'], *OPEN['edges'][1:]],
                      'empty_only': [{'along': ['gap', 'e']}]})
    assert site.driving_of('r1').empty_only == SHORT_CUT - {(1, 0)}


def test_robots_must_agree_on_the_lanes():
    assert load_site(DECLARED).hash != load_site(OPEN).hash


@pytest.mark.parametrize('site, cause', (
    (NARROW, 'touches a rack at: w - gap'),
    ({**OPEN, 'empty_only': [{'along': ['w', 'gap', 'e']}]}, 'the lanes in `empty_only`')))
def test_a_storage_place_that_no_load_can_leave_is_named(site, cause):
    with pytest.raises(SiteError, match=f'cannot carry a load to and from G: .*{cause}'):
        load_site({**site, 'places': {**OPEN['places'], 'G': ['storage', 'gap']}})


@pytest.mark.tier('commit')
@pytest.mark.parametrize('site', (NARROW, DECLARED), ids=('narrow', 'declared'))
def test_a_robot_takes_the_short_cut_empty_and_the_long_way_loaded(site):
    result = fetch(site)
    assert result.passed, result.summary()
    assert result.driven_m == pytest.approx(8.0 + 20.0, abs=1.0)


@pytest.mark.tier('commit')
def test_a_robot_that_carries_its_load_through_the_short_cut_is_caught(monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.edge.tick.state.is_empty', lambda inputs: True)
    assert 'carries a load along gap -> w' in fetch(DECLARED, duration_s=40).summary()


@pytest.mark.tier('commit')
def test_a_loaded_robot_takes_a_refuge_that_it_can_reach():
    site = {**OPEN, 'nodes': {**OPEN['nodes'], 'near': [4, -2]},
            'edges': [*OPEN['edges'], ['gap', 'near']], 'empty_only': [{'along': ['gap', 'near']}],
            'escape': {'keep_clear': ['w', 'gap', 'e'], 'refuges': ['near', 'nw']}}
    run = Run(load_scenario({
        'site': site, 'robots': {'r1': {'at': 'W'}}, 'duration_s': 30, 'step_s': 0.05,
        'orders': [{'order_id': 'o', 'kind': 'move', 'pick': 'W', 'drop': 'E'}],
        'events': [{'at_s': 8, 'alarm': 'smoke'}]}))
    run.finish()
    assert run.fleet.world.load(0).carrying and run.fleet.nearest_place('r1') == 'nw'


def test_a_lif_export_names_the_lanes():
    edges = lif_document(load_site(DECLARED), '')['layouts'][0]['edges']
    assert sum('loadRestriction' in edge['vehicleTypeEdgeProperties'][0] for edge in edges) == 2


@pytest.mark.tier('commit')
def test_an_order_waits_while_its_load_has_no_way():
    result = fetch(NARROW, duration_s=20, events=[{'at_s': 0, 'block': 'nw'}])
    assert result.driven_m < 0.1


def test_the_leader_knows_that_a_robot_with_a_silent_payload_device_avoids_the_lanes(monkeypatch):
    tick = agent.RobotAgent.tick
    monkeypatch.setattr(agent.RobotAgent, 'tick',
                        lambda self, inputs: tick(self, replace(inputs, load=None)))
    run = Run(load_scenario({
        'site': DECLARED, 'robots': {'r1': {'at': 'W'}}, 'duration_s': 4, 'step_s': 0.05,
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'E', 'at_s': 2}],
        'events': [{'at_s': 0, 'block': 'nw'}]}))
    run.finish()
    report = run.fleet.robots['r1'].report
    assert (report.errors, report.order_id) == (('load_unknown',), '')
