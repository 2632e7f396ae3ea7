# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --sites`: what the generator draws, a sample of seeds, and the report."""

from collections import Counter
import json
import os
import shlex
import subprocess
import sys

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.coordinator.assignment.dead_ends import DeadEndLimits
from robot_swarm_orch.coordinator.right_of_way.next_units import NextUnits
from robot_swarm_orch.routing.progress_guarantee import check_progress
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.sites.families import FAMILIES
from robot_swarm_orch.sim.sites.generator import generate, Generated
from robot_swarm_orch.sim.verification import generated_trial
from robot_swarm_orch.sim.verification.generated_trial import run_generated, run_seed
from robot_swarm_orch.sim.verification.seed_records import figure_lines

pytestmark = pytest.mark.tier('commit')

SAMPLE = (6, 7, 8, 9, 10, 12, 13, 19)  # a short run of each family, three with faults
LANE = {'name': 'lane', 'nodes': {'a': [0, 0], 'b': [2, 0], 'c': [4, 0]},
        'edges': [['a', 'b'], ['b', 'c']],
        'places': {'west': ['station', 'a'], 'east': ['station', 'c']}}
ERRAND = {'site': LANE, 'robot': {'speed_mps': 1.5}, 'robots': {'r1': {'at': 'west'}},
          'orders': [{'order_id': 'o1', 'kind': 'go', 'drop': 'east'}]}
# The door never opens, so no change to traffic control can make this scenario pass.
STUCK = {**ERRAND, 'site': {**LANE, 'devices': {'door': {'nodes': ['b'], 'opens_s': 1}}},
         'events': [{'fail': 'door'}]}


@pytest.fixture(scope='module')
def population():
    return [(one, load_scenario(one.scenario)) for one in map(generate, range(1, 97))]


@pytest.fixture
def verify(monkeypatch, tmp_path, capsys):
    """Return a function that runs the command on a fixed scenario; it gives status and output."""
    def run(scenario, *arguments):
        monkeypatch.setattr(generated_trial, 'generate',
                            lambda seed, family: Generated(seed, family, (), False, scenario))
        status = main(['verify', '--sites', 'tree', '--workers', '1', *arguments])
        return status, ''.join(capsys.readouterr())
    monkeypatch.chdir(tmp_path)
    return run


@pytest.mark.tier('rotation', but='19')
@pytest.mark.parametrize('seed', SAMPLE)
def test_a_sample_of_seeds_passes(seed):
    outcome = run_seed(seed)
    assert not outcome.record.failure, f'{outcome.explanation}\n{outcome.scenario_yaml}'
    assert (outcome.record.solo_ratio is None) == outcome.record.has_faults
    assert outcome.record.leader_step_ms > 0.0


@pytest.mark.parametrize('seed', [998, *(pytest.param(seed, marks=pytest.mark.tier('rotation'))
                                         for seed in (507, 521, 665, 904, 9097, 9250, 11078))])
def test_a_crowded_site_finishes_its_orders_without_an_empty_battery(seed):
    run = Run(load_scenario({**generate(seed).scenario, 'checks': 'liveness'}))
    result = run.finish()
    assert result.passed, result.summary()


def test_a_lift_rides_although_the_lane_out_of_it_locks_a_station_beside_it():
    scenario = generate(679).scenario
    site = load_scenario(scenario).site
    cabin, landing, station = map(site.node_named, ('f0xm1y0', 'f0x0y0', 'beside'))
    assert station in site.lock_set(cabin, landing)
    result = run_scenario(load_scenario({**scenario, 'checks': 'liveness'}))
    assert result.passed, result.summary()


def test_a_robot_that_holds_a_part_of_a_diagonal_lane_releases_it(monkeypatch):
    """The leader is made to grant a locked node as if it were a step of the route."""
    edges_ahead = NextUnits.edges_ahead
    monkeypatch.setattr(NextUnits, 'edges_ahead', lambda units, request: (
        *edges_ahead(units, request), *((request.end, node) for node in request.next_unit[:1]
                                        if (request.end, node) in units._units.edges)))
    monkeypatch.setattr(DeadEndLimits, 'of', lambda limits, order: ())
    result = run_scenario(load_scenario({**generate(128).scenario, 'duration_s': 200,
                                         'coordinator': {'schedule_robots_max': 0}}))
    assert result.passed, result.summary()


def test_all_sites_are_within_the_guarantee_and_many_at_its_limit(population):
    assert all(check_progress(scenario.site, len(scenario.script.robots)).holds
               for _, scenario in population)
    assert sum(not check_progress(scenario.site, len(scenario.script.robots) + 1).holds
               for _, scenario in population) >= len(population) / 4


def test_the_seeds_cover_all_families_features_and_ranges(population):
    assert {one.family for one, _ in population} == set(FAMILIES)
    assert {name for one, _ in population for name in one.features} == {
        'area', 'close_lane', 'diagonal', 'door', 'mixed_speeds', 'small_only', 'through_station',
        'vda5050'}
    sites = [scenario.site for _, scenario in population]
    fleets = [scenario.script.robots for _, scenario in population]
    speeds = [robot.config.speed_mps for fleet in fleets for robot in fleet]
    lanes_m = [site.edge_length_m(a, b) for site in sites for a in site.points
               for b in site.successors[a] if (a, b) not in site.rides]
    assert (min(map(len, fleets)), max(map(len, fleets))) == (2, 12)
    assert (min(speeds), max(speeds)) == (0.3, 2.0)
    assert min(lanes_m) == pytest.approx(1.5) and max(lanes_m) > 15.0
    assert {len(site.chargers) for site in sites} == {1, 2, 3}
    assert {sum(device.is_lift for device in site.devices) for site in sites} == {0, 1, 2}


def test_a_third_of_the_seeds_has_message_loss_and_faults_that_end(population):
    scripts = [scenario.script for _, scenario in population]
    assert Counter((bool(script.events), script.options.network.loss_ratio)
                   for script in scripts) == {(True, 0.3): 32, (False, 0.0): 64}
    events = [event for script in scripts for event in script.events]
    assert all(event.until_s is not None for event in events)
    assert {event.action for event in events} == {'kill', 'block', 'pause', 'fail'}


def test_the_solo_robot_is_the_slowest_of_the_same_fleet_and_may_do_every_order(population):
    for one, scenario in population:
        if not one.has_faults:
            solo = one.solo_scenario()
            assert {**solo, 'orders': []} == {**one.scenario, 'orders': []}
            name, = {order['robot'] for order in solo['orders']}
            speeds = {robot.name: robot.config.speed_mps for robot in scenario.script.robots}
            assert speeds[name] == min(speeds.values()) and not scenario.site.barred_to(name)


def test_only_the_comparison_has_ordinary_batteries(monkeypatch):
    runs = []
    monkeypatch.setattr(generated_trial, 'load_scenario',
                        lambda document: runs.append(document) or load_scenario(document))
    record = run_generated(Generated(1, 'tree', (), False, {
        **ERRAND, 'robot': {'speed_mps': 1.5, 'battery_drive_h': 0.1},
        'robots': {'r1': {'at': 'west', 'battery': 0.4}}})).record
    assert record.solo_ratio == 1.0 and record.battery_min < 0.4
    assert [(run['robot']['battery_drive_h'], run['robots']['r1']['battery'],
             run['orders'][0].get('robot')) for run in runs] == [
        (0.1, 0.4, None), (8.0, 0.6, None), (8.0, 0.6, 'r1')]


def test_another_process_generates_the_same_scenarios(population):
    code = ('import json; from robot_swarm_orch.sim.sites.generator import generate; '
            'print(json.dumps([generate(seed).scenario for seed in range(1, 17)]))')
    printed = subprocess.run([sys.executable, '-c', code], capture_output=True, timeout=120,
                             env={**os.environ, 'PYTHONHASHSEED': '77'}, check=True).stdout
    assert json.loads(printed) == [one.scenario for one, _ in population[:16]]


def test_a_stall_is_saved_with_a_command_that_replays_it(verify, capsys):
    status, text = verify(STUCK, '--seeds', '1', '--failures', 'my failures')
    assert status == 1 and 'stall: no robot has moved' in text and '1 FAILED: [1]' in text
    assert main(shlex.split(text.split('replay: swarm ')[1].splitlines()[0])) == 1
    assert 'stall: no robot has moved' in capsys.readouterr().out


@pytest.mark.parametrize('speed_mps, place, fails', [
    (0.2, 'parking', True), (0.2, 'station', False), (0.5, 'parking', False)])
def test_a_slow_fleet_fails_only_beyond_twice_the_time_and_with_a_place_to_rest(
        tmp_path, speed_mps, place, fails):
    class FasterAlone(Generated):
        def solo_scenario(self):
            return ERRAND
    site = {**LANE, 'places': {**LANE['places'], 'west': [place, 'a']}}
    outcome = run_generated(FasterAlone(1, 'tree', (), False, {
        **ERRAND, 'site': site, 'robot': {'speed_mps': speed_mps}}))
    assert (outcome.record.solo_ratio > 2.0) == (speed_mps == 0.2)
    assert figure_lines([outcome.record])[0].startswith('slower than one robot alone: 1 of 1')
    assert ('one robot alone' in outcome.record.failure) == fails
    if fails:
        (tmp_path / 'slow.yaml').write_text(outcome.scenario_yaml)
        assert not run_scenario(load_scenario(tmp_path / 'slow.yaml')).passed


def test_the_solo_run_is_cut_short_unless_the_exact_ratio_is_wanted():
    class SlowerAlone(Generated):
        def solo_scenario(self):
            return {**ERRAND, 'robot': {'speed_mps': 0.3}}
    generated = SlowerAlone(1, 'tree', (), False, ERRAND)
    cut, full = (run_generated(generated, full_solo).record for full_solo in (False, True))
    assert (cut.failure, full.failure) == ('', '')
    assert cut.solo_is_bound and not full.solo_is_bound and full.solo_ratio < cut.solo_ratio < 1.0


def test_a_solo_robot_that_stalls_is_a_failure():
    class StuckAlone(Generated):
        def solo_scenario(self):
            return STUCK
    record = run_generated(StuckAlone(1, 'tree', (), False, ERRAND), full_solo=True).record
    assert record.failure.startswith('one robot alone: ') and record.solo_ratio is None


def test_a_run_resumes_from_its_results_file_also_after_an_editor_saved_it(verify, tmp_path):
    path = tmp_path / 'results.jsonl'
    assert verify(ERRAND, '--seeds', '1', '--results', str(path))[0] == 0
    earlier = {**json.loads(path.read_text()), 'failure': 'found earlier'}
    path.write_text('\r\n' + json.dumps(earlier), encoding='utf-8-sig')
    status, text = verify(ERRAND, '--seeds', '2', '--results', str(path))
    assert status == 1 and '1 of 2 seeds are already' in text and '1 FAILED: [1]' in text
    assert '2 of 2 seeds are already' in verify(ERRAND, '--seeds', '2', '--results', str(path))[1]
    assert verify(ERRAND, '--seeds', '1', '--first-seed', '2', '--results', str(path))[0] == 0


@pytest.mark.parametrize(('arguments', 'message'), [
    (('--results', 'notes.txt'), 'notes.txt, line 1 is not a result'),
    (('--results', 'missing/results.jsonl'), 'cannot write the results file'),
    (('--first-seed', '-1'), 'seeds must be from 0'),
    (('--profile', 'disks'), 'remove --robots, --profile and --faults')])
def test_bad_arguments_are_explained(verify, tmp_path, arguments, message):
    (tmp_path / 'notes.txt').write_text('my notes')
    status, text = verify(ERRAND, *arguments)
    assert status == 2 and message in text
    assert (tmp_path / 'notes.txt').read_text() == 'my notes'
