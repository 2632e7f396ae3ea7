# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A vehicle gets the orders that it accepts, or the fleet names what it lacks."""

from dataclasses import replace
import json

from edge_rig import line_site
from edited_vehicle import edit, string_limits, without_action_types
import pytest
from robot_swarm_orch.errors import ConfigError, InvariantError
from robot_swarm_orch.integrations.vda5050.load_parameters import typed
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.order_life import Event, next_phase, Phase, TABLE
from robot_swarm_orch.integrations.vda5050.outcomes import finding_of
from robot_swarm_orch.integrations.vda5050.state import Fault
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, EmergencyStop, LoadAction, Mode, Outcome, Pose
from test_order_headings import SITE as AISLE
from test_vehicle import driving, words
from test_vehicle_quirks import cause, finishes, sent
from vda_rig import OPTIONS, VdaRig

pytestmark = pytest.mark.tier('commit')


def enrolled(version='2.1', options=OPTIONS, **edits):
    """Return a rig with an edited vehicle, whose factsheet is known."""
    rig = VdaRig(line_site(), version=version, options=options)
    edit(rig.robot_side, **edits)
    rig.run(2.0)
    return rig


def requires(*fields):
    return lambda sheet: sheet['protocolFeatures']['optionalParameters'].extend(
        {'parameter': f'order.{field}', 'support': 'REQUIRED'} for field in fields)


def pick_needs(*keys):
    def editor(sheet):
        for action in sheet['protocolFeatures']['agvActions']:
            if action['actionType'] == 'pick':
                action['actionParameters'] = [
                    {'key': key, 'valueDataType': 'STRING', 'isOptional': False} for key in keys]
    return editor


def lacks(*kinds):
    def editor(sheet):
        actions = sheet['protocolFeatures']['agvActions']
        actions[:] = [action for action in actions if action['actionType'] not in kinds]
    return editor


def test_every_phase_of_an_order_can_be_reached_and_can_end():
    reached = {phase for row in TABLE.values() for phase in row.values()}
    assert reached == set(TABLE) == set(Phase)
    assert {next_phase(phase, Event.LOSE) for phase in reached - {Phase.OVER}} == {Phase.OVER}
    with pytest.raises(InvariantError):
        next_phase(Phase.SENT, Event.EXTEND)


def test_a_vehicle_that_takes_no_deviation_starts_from_where_it_is():
    def without_deviation(sheet):
        fields = sheet['protocolFeatures']['optionalParameters']
        fields[:] = [one for one in fields if not one['parameter'].endswith('DeviationXY')]
    rig = VdaRig(line_site())
    edit(rig.robot_side, factsheet=without_deviation)
    rig.body.odometry = replace(rig.body.odometry, pose=Pose(0.08, 0.0, 0.0))
    rig.run(2.0)
    rig.send(CommandKind.GO, 1)
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0
    assert rig.told('order')[0]['nodes'][0]['nodePosition']['x'] == 0.08


@pytest.mark.parametrize('range_m', [0.12, 2.0])
def test_a_deviation_range_is_only_shown(range_m):
    rig = enrolled(state=lambda state: state['agvPosition'].update(deviationRange=range_m))
    assert rig.agent.book.mode == Mode.AUTOMATIC
    rig.send(CommandKind.GO, 2)
    finishes(rig)
    assert 'deviationRange' in words(rig) and not cause(rig)


@pytest.mark.parametrize('editor, named', [
    (pick_needs('forkWidth'), 'forkWidth'), (requires('edges.direction'), 'edges.direction'),
    (lacks('cancelOrder'), 'cancelOrder'), (string_limits(idLen=2), 'ids of 2 characters'),
    (string_limits(msgLen=200), 'one edge')])
def test_what_a_vehicle_lacks_is_named_before_its_first_order(editor, named):
    rig = enrolled(factsheet=editor)
    assert named in words(rig) and cause(rig) == 'setup' and rig.vehicle.is_unavailable
    rig.send(CommandKind.GO, 2)
    rig.run(3.0)
    assert not rig.told('order')


def test_a_pick_has_the_parameters_that_the_factsheet_requires_and_no_unlisted_ones():
    rig = enrolled(options=VehicleOptions(parameters=('forkWidth=550',)),
                   factsheet=pick_needs('stationType', 'loadType', 'forkWidth'))
    rig.send(CommandKind.PICK, 0, place='rack_1')
    finishes(rig)
    action, = rig.told('order')[-1]['nodes'][0]['actions']
    assert {one['key']: one['value'] for one in action['actionParameters']} == {
        'stationType': 'floor', 'loadType': 'EPAL', 'forkWidth': '550'}


def test_edges_have_the_fields_that_the_factsheet_requires():
    rig = enrolled(options=VehicleOptions(order_fields=('edges.direction=left',)),
                   factsheet=requires('edges.length', 'edges.trajectory', 'edges.direction'))
    rig.send(CommandKind.GO, 1)
    rig.run(1.0)
    edge = rig.told('order')[0]['edges'][0]
    assert (edge['length'], edge['direction']) == (2.0, 'left')
    assert [point['x'] for point in edge['trajectory']['controlPoints']] == [0.0, 2.0]


@pytest.mark.parametrize('kind, is_bad', [
    ('orderError', lambda order: len(order['nodes']) > 2),
    ('E17', lambda order: 'allowedDeviationXY' in order['nodes'][0]['nodePosition']),
    ('UNSUPPORTED_PARAMETER', lambda order: any('maxSpeed' in edge for edge in order['edges']))],
    ids=['length', 'tolerance', 'speed'])
def test_a_vehicle_gets_simpler_orders_until_it_accepts_one(kind, is_bad):
    rig = VdaRig(line_site())
    edit(rig.robot_side, rejects=lambda order: is_bad(order) and kind,
         factsheet=lambda sheet: sheet['protocolFeatures']['optionalParameters'].clear())
    rig.run(2.0)
    rig.send(CommandKind.GO, 3)
    finishes(rig)
    assert is_bad(rig.told('order')[0]) and 'since it rejected others' in words(rig)


def test_a_rejected_pick_is_sent_again_without_the_parameters_that_the_fleet_added():
    rig = enrolled(rejects=lambda order: 'stationType' in str(order) and 'INVALID_ORDER_ACTION')
    rig.send(CommandKind.PICK, 0, place='rack_1')
    finishes(rig)
    assert rig.vehicle.reading().carrying


def test_simpler_orders_keep_the_headings_that_the_site_needs():
    rig = VdaRig(load_site(AISLE))
    edit(rig.robot_side, rejects=lambda order: 'maxSpeed' in str(order) and 'orderError',
         factsheet=lambda sheet: sheet['protocolFeatures']['optionalParameters'].clear())
    rig.run(2.0)
    rig.send(CommandKind.GO, 2)
    finishes(rig)
    assert 'orientation' in rig.told('order')[-1]['edges'][-1]


def test_a_pick_that_waits_for_the_factsheet_can_be_canceled():
    rig = enrolled(factsheet=lambda sheet: sheet.update(serialNumber='another'))
    pick = rig.send(CommandKind.PICK, 0, place='rack_1')
    rig.run(1.0)
    rig.send(CommandKind.CANCEL, target_seq=pick.seq)
    rig.run(15.0)
    assert (pick.seq, 'cancelled') in [(ack.seq, ack.reason) for ack in rig.acks]
    assert not rig.told('order')


def test_an_unconfirmed_pick_is_not_repeated_to_a_vehicle_that_restarts_with_the_load():
    rig = enrolled()
    rig.to_fleet.loss = 1.0
    rig.send(CommandKind.PICK, 0, place='rack_1')
    assert rig.run(20.0, lambda: rig.robot_side.device.reading().carrying) < 20.0
    rig.robot_side.reboot()
    rig.to_fleet.loss, orders = 0.0, len(rig.told('order'))
    finishes(rig)
    assert len(rig.told('order')) == orders and rig.acks[-1].reason == 'measured'


def test_text_that_spells_invalid_unicode_stays_text():
    assert typed(r'["\ud800"]', 'ARRAY') == r'["\ud800"]'


def terse(state):
    without_action_types(state)
    for key in ('paused', 'velocity', 'loads', 'newBaseRequest'):
        del state[key]


def test_a_stop_right_after_a_release_pauses_a_vehicle_that_does_not_report_pauses():
    rig = driving(enrolled(state=terse), goal=8)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    rig.run(2.0)
    rig.tick(stops=(EmergencyStop('panel', 2, False),))
    assert rig.run(1.0, lambda: sent(rig, 'stopPause')) < 1.0
    rig.tick(stops=(EmergencyStop('panel', 3, True),))
    rig.run(0.5)
    assert rig.robot_side.paused
    rig.tick(stops=(EmergencyStop('panel', 4, False),))
    finishes(rig)


@pytest.mark.parametrize('edits', [{'state': terse}, {'factsheet': lacks('stopPause')}],
                         ids=['no_optional_fields', 'stop_pause_unlisted'])
def test_a_terse_vehicle_is_paused_and_resumed(edits):
    rig = driving(enrolled(**edits), goal=5)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    rig.run(8.0)
    assert rig.robot_side.paused and rig.speed_mps == 0.0
    rig.tick(stops=(EmergencyStop('panel', 2, False),))
    finishes(rig)


def test_a_vehicle_that_cannot_pause_is_stopped_by_a_cancellation():
    rig = driving(enrolled(factsheet=lacks('startPause', 'stopPause')), goal=5)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    rig.run(3.0)
    assert rig.speed_mps == 0.0 and sent(rig, 'cancelOrder') and not sent(rig, 'startPause')
    rig.tick(stops=(EmergencyStop('panel', 2, False),))
    finishes(rig)


@pytest.mark.parametrize('mode', ['MANUAL', 'SERVICE', 'TEACH_IN', 'STARTUP', 'INTERVENED'])
def test_nothing_is_sent_in_a_mode_that_forbids_it(mode):
    shown = {}
    rig = enrolled('3.0', state=lambda state: state.update(shown))
    shown['operatingMode'], rig.robot_side.mode = mode, 'MANUAL'  # a change makes it report
    rig.run(1.0)
    before = len(rig.to_robot.sent)
    rig.send(CommandKind.GO, 2)
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    rig.run(40.0)
    assert len(rig.to_robot.sent) == before and f'mode {mode}' in words(rig)


@pytest.mark.parametrize('action, result, error, finding', [
    (LoadAction.PICK, 'E41 Station EMPTY', '', 'no_load'),
    (LoadAction.PICK, '', 'rackEmpty', 'no_load'),
    (LoadAction.DROP, '[42] full?', '', 'place_occupied'),
    (LoadAction.PICK, '[42] full?', '', ''),
    (LoadAction.PICK, 'E410 fork jammed', 'rackEmptySensorBroken', ''),
    (LoadAction.PICK, 'no_load', '', 'no_load')])
def test_the_vehicles_file_says_what_a_failure_means(action, result, error, finding):
    outcomes = ('no_load=E41 *', 'no_load=rackEmpty', 'place_occupied=[42] full?')
    assert finding_of(action, result, [Fault(error, 'WARNING', '')], outcomes) == finding


def test_a_pick_that_fails_with_a_mapped_error_reports_an_empty_place():
    def finds_nothing(state):
        state['loads'] = []
        for action in state['actionStates']:
            if (action['actionType'], action['actionStatus']) == ('pick', 'FINISHED'):
                action['actionStatus'] = 'FAILED'
                state['errors'] = [{'errorType': 'rackEmpty', 'errorLevel': 'WARNING'}]
    rig = enrolled(options=VehicleOptions(outcomes=('no_load=rackEmpty',)), state=finds_nothing)
    rig.send(CommandKind.PICK, 0, place='rack_1')
    finishes(rig, Outcome.FAILED)
    assert rig.vehicle.reading().reason == 'no_load'


@pytest.mark.parametrize('key, pair', [
    ('outcomes', 'empty=E41'), ('outcomes', 'no_load='), ('order_fields', 'lanes.maxHeight=2')])
def test_a_wrong_mapping_is_rejected(key, pair):
    with pytest.raises(ConfigError, match=key):
        VehicleOptions(**{key: (pair,)})


@pytest.mark.parametrize('version, will', [('2.1', 'CONNECTIONBROKEN'),
                                           ('3.0', 'CONNECTION_BROKEN')])
def test_a_vehicle_that_outlives_its_last_will_is_online_again(version, will):
    rig = enrolled(version)
    tracker = rig.vehicle.ears
    topic, = (topic for topic, kind in tracker.topics.items() if kind == 'connection')
    tracker.hear(topic, json.dumps({
        'headerId': 0, 'timestamp': '2026-01-01T00:00:00Z', 'version': f'{version}.0',
        'manufacturer': topic.split('/')[-3], 'serialNumber': topic.split('/')[-2],
        'connectionState': will}).encode(), tracker.now_s)
    rig.run(4.0)
    assert not tracker.is_online
    rig.run(35.0)
    assert tracker.is_online
