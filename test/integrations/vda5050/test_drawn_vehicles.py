# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm verify --vehicles`: the fleet with drawn vehicles, interrupted at points of an order."""

from functools import lru_cache
from io import StringIO
from itertools import count, product
import json

import pytest
from robot_swarm_orch.integrations.vda5050.dialects import VERSIONS
from robot_swarm_orch.integrations.vda5050.load_actions import LoadActions
from robot_swarm_orch.sim.injection.order_points import POINTS
from robot_swarm_orch.sim.injection.vehicle_interruptions import INTERRUPTIONS
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.verification.generated_verify import SitesOptions, verify_sites
from robot_swarm_orch.sim.verification.vehicle_scenarios import generate_vehicles, UNFIT
from robot_swarm_orch.sim.verification.vehicle_trial import run_vehicle_seed
from robot_swarm_orch.types import LoadStatus
from test_interrupted_work import STORE
from test_schemas import schema

pytestmark = pytest.mark.tier('commit')

PAIRS = len(POINTS) * len(INTERRUPTIONS)


def first_seed(is_wanted):
    """Return the first seed that draws a single vehicle with some liberties."""
    for seed in count(1):
        first, *others = generate_vehicles(seed).scenario['robots'].values()
        if not others and is_wanted(first['liberties']):
            return seed


def transport(liberties, *events):
    """Return a scenario in which a strict vehicle moves one pallet."""
    return load_scenario({
        'site': STORE, 'duration_s': 120, 'step_s': 0.1, 'checks': 'liveness',
        'robots': {'agv': {'at': 'west', 'vda5050': True, 'liberties': liberties}},
        'pallets': {'stock': {'rack': 'P'}}, 'events': list(events),
        'orders': [{'order_id': 'a', 'kind': 'move', 'load_id': 'P', 'drop': 'out', 'at_s': 2}]})


def test_consecutive_seeds_aim_each_interruption_at_each_point():
    aimed = set()
    for generated in map(generate_vehicles, range(2 * PAIRS)):  # an unfit vehicle skips its pair
        events = [one for one in generated.scenario.get('events', ()) if 'inject' in one]
        aimed |= {(one['inject'], one['draw'].split()[0]) for one in events[:1]}
    assert aimed == set(product(INTERRUPTIONS, POINTS))


def test_an_interruption_waits_for_its_point():
    run = Run(transport({}, {'inject': 'interrupt_adapter', 'draw': 'dropping', 'for_s': 1}))
    run.advance(60.0, lambda: run.fleet.robots['agv'].agent is None)
    running, = run.fleet.bought['agv'].robot.errand.actions.values()
    assert (running['actionType'], running['actionStatus']) == ('drop', 'RUNNING')
    assert run.finish().passed and run.fleet.robots['agv'].boots == 2


@pytest.mark.parametrize('version', VERSIONS)
def test_every_message_of_a_seed_is_valid_by_the_official_schemas(version):
    schema(version, 'state')  # skips before the run
    seed = first_seed(lambda drawn: drawn['version'] == version and drawn.get('is_verbose')
                      and drawn.get('required') and 'lacks' not in drawn)
    run, sent = Run(load_scenario({**generate_vehicles(seed).scenario, 'checks': 'liveness'})), []
    run.fleet.vehicles.listeners.append(lambda name, message: sent.append(message))
    assert run.finish().passed
    validator, kinds = lru_cache(schema), set()
    for message in sent:
        kinds.add(kind := message.topic.rpartition('/')[2])
        errors = validator(version, kind).iter_errors(json.loads(message.payload))
        assert not [f'{kind} {error.instance_path}: {error.message}' for error in errors]
    assert kinds >= {'order', 'instantActions', 'state', 'connection', 'factsheet'}


@pytest.mark.parametrize('lack', ['position', 'stop', 'direction'])
def test_an_unfit_vehicle_stays_and_the_fleet_names_what_it_lacks(lack):
    outcome = run_vehicle_seed(first_seed(lambda drawn: drawn.get('lacks') == [lack]))
    assert outcome.record.features == (UNFIT,) and not outcome.record.failure, outcome.explanation


def test_a_factsheet_that_lists_only_its_own_request_lacks_the_actions_to_stop():
    run = Run(transport({'lacks': ['stop'], 'no_state_request': True}))
    run.advance(6.0)
    adapter = run.fleet.robots['agv'].hardware.vehicle
    assert adapter.is_unavailable and 'cancelOrder' in str(adapter.troubles())


def test_an_adapter_that_forgets_a_running_pick_is_found(monkeypatch):
    scenario = transport({'omits': ['loads']},
                         {'inject': 'interrupt_adapter', 'draw': 'picking', 'for_s': 1})
    assert run_scenario(scenario).passed
    monkeypatch.setattr(LoadActions, 'resume', lambda *arguments: None)
    assert not run_scenario(scenario).passed


def test_the_report_counts_the_interruptions_that_took_place(tmp_path):
    seed = next(one for one in count(POINTS.index('picking'), PAIRS)
                if UNFIT not in generate_vehicles(one).features)
    options, out = SitesOptions(1, seed, 1, tmp_path, vehicles=True), StringIO()
    assert verify_sites(options, out) == 0, out.getvalue()
    row, = (line.split() for line in out.getvalue().splitlines() if line.startswith('picking'))
    assert int(row[1]) >= 1


def test_a_person_settles_a_pick_that_lost_power_on_a_vehicle_without_a_load_sensor():
    result = run_scenario(transport({'omits': ['loads']},
                                    {'inject': 'interrupt_power', 'draw': 'picking', 'for_s': 1}))
    assert result.passed and 'settle: agv not' in [event.text for event in result.events]


def test_a_pick_that_fails_without_a_reason_does_not_wait_for_the_next_periodic_state():
    liberties = {'no_state_request': True, 'visualization_s': 1.0, 'failure_report': 'silent'}
    run = Run(transport(liberties, {'at_s': 2, 'move_pallet': {'from': 'rack'}}))
    run.advance(2.0)
    loads = run.fleet.robots['agv'].hardware.vehicle.handling
    run.advance(20.0, lambda: loads.reading() and loads.reading().status == LoadStatus.FAILED)
    assert loads.reading().reason == 'device_failed'


def test_a_vehicle_that_rejects_a_pick_just_beside_its_node_is_driven_onto_it():
    """It takes no allowed deviation. Without the drive onto the node, this seed stalls."""
    drawn = generate_vehicles(10441).scenario
    drawn['coordinator']['allocator'] = 'hungarian'  # under which the seed leads there
    run = Run(load_scenario(drawn))
    assert run.finish().passed
    assert 'start_node_out_of_range' in run.fleet.bought['agv_1'].robot.breaches


def test_a_seed_interrupts_a_vehicle_beside_its_lane():
    run = Run(load_scenario(generate_vehicles(8042).scenario))
    result = run.finish()
    assert result.passed and any('at the point passing' in event.text for event in result.events)


def test_failed_drops_whose_reports_are_lost_with_the_power_are_no_stock_error():
    assert not run_vehicle_seed(9027).record.failure


def test_a_failed_drop_after_a_restart_leaves_the_load_on_a_vehicle_without_a_load_sensor():
    assert not run_vehicle_seed(10061).record.failure
