# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The strict vehicle, driven by hand-written messages: no adapter takes part."""

from dataclasses import fields
from datetime import datetime, timezone
import json
from random import Random

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.liberties.catalog import draw_liberties, Liberties
from robot_swarm_orch.integrations.vda5050.liberties.strict_vehicle import StrictVehicle
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualBody, VirtualForks
from robot_swarm_orch.types import LoadReading, LoadStatus, Pose

CONFIG = RobotConfig(speed_mps=2.0, acceleration_mps2=2.0, brake_mps2=2.0)
UTC = datetime(2026, 1, 1, tzinfo=timezone.utc)
PALLET = {'stationType': 'floor', 'loadType': 'EPAL'}
LINE = {'degree': 1, 'knotVector': [0, 0, 1, 1],
        'controlPoints': [{'x': 0, 'y': 0}, {'x': 4, 'y': 0}]}


def action(kind, action_id='7', **parameters):
    return {'actionType': kind, 'actionId': action_id, 'blockingType': 'NONE',
            'actionParameters': [{'key': key, 'value': one} for key, one in parameters.items()]}


def order(count=2, first=0, order_id='1', update=0, actions=(), position=(), **edge):
    """Return an order along the x axis, whose nodes are 4 m apart."""
    numbers = range(first, first + count)
    return {'orderId': order_id, 'orderUpdateId': update, 'nodes': [
        {'nodeId': str(one), 'sequenceId': 2 * one, 'released': True, 'actions': list(actions),
         'nodePosition': {'x': 4 * one, 'y': 0, 'mapId': 'hall', **dict(position)}}
        for one in numbers], 'edges': [
        {'edgeId': str(one), 'sequenceId': 2 * one + 1, 'released': True, 'actions': [],
         'startNodeId': str(one), 'endNodeId': str(one + 1), **edge} for one in numbers[:-1]]}


class EmptyRack(VirtualForks):
    def reading(self):
        return LoadReading(super().reading().action_id, LoadStatus.FAILED, False, 0.0, '',
                           'no_load')


class Bench:
    def __init__(self, device=None, **liberties):
        self.vehicle = StrictVehicle(Address('uagv', '2.1', 'KIT', '1'), CONFIG, 'hall',
                                     Liberties(**liberties), device)
        self.body, self.now_s, self.last = VirtualBody(CONFIG, Pose(0.0, 0.0, 0.0)), 0.0, {}
        self.run(0.1)

    def run(self, for_s):
        for _ in range(round(for_s / CONFIG.tick_s)):
            self.now_s += CONFIG.tick_s
            self.body.move(self.vehicle.drive(self.body.odometry, self.now_s), CONFIG.tick_s)
            for message in self.vehicle.tell(self.now_s, UTC):
                self.last[message.topic.rpartition('/')[2]] = json.loads(message.payload)
        return self.last['state']

    def send(self, message, for_s=0.2):
        topic = self.vehicle.address.topic('order' if 'orderId' in message else 'instantActions')
        self.vehicle.hear(topic, json.dumps(message).encode())
        return self.run(for_s)

    def ask(self, *kinds, for_s=0.2):
        return self.send({'actions': [action(kind, f'{self.now_s:.1f}{kind}') for kind in kinds]},
                         for_s)

    @property
    def x_m(self):
        return self.body.odometry.pose.x_m


def pick(**parameters):
    return order(1, actions=[action('pick', **parameters)])


@pytest.mark.parametrize('liberties, rule, bad, good', [
    ({'id_length': 8}, 'id_length', order(order_id='123456789'), order(order_id='12345678')),
    ({'quirks': ('numeric_ids',)}, 'numeric_ids', order(order_id='a'), order()),
    ({'message_bytes': 600}, 'message_bytes', order(4), order()),
    ({'order_nodes': 2}, 'order_nodes', order(3), order()),
    ({'node_states': 2}, 'node_states', order(4), order(3)),
    ({}, 'unsupported', order(maxHeight=2.0), order(maxSpeed=1.0)),
    ({'unsupported': ('theta',)}, 'unsupported', order(position={'theta': 0.0}), order()),
    ({'required': ('trajectory',)}, 'required', order(), order(trajectory=LINE)),
    ({}, 'trajectory', order(trajectory={**LINE, 'knotVector': [0, 1]}), order(trajectory=LINE)),
    ({}, 'graph', order(endNodeId='9'), order()),
    ({}, 'required_parameters', pick(stationType='floor'), pick(**PALLET)),
    ({'version': '3.0', 'required_parameters': ('lhd',)}, 'required_parameters', pick(),
     pick(lhd='LHD1')),
    ({'version': '3.0'}, 'parameter_value', pick(height='1.5'), pick(height=1.5)),
    ({'unsupported_parameters': ('loadId',)}, 'unsupported_parameters',
     pick(loadId='P', **PALLET), pick(**PALLET)),
    ({'load_id_length': 4}, 'load_id_length', pick(loadId='PAL-1', **PALLET),
     pick(loadId='PAL1', **PALLET)),
    ({'blocking_type': 'SOFT'}, 'blocking_type', pick(**PALLET),
     order(1, actions=[{**action('pick', **PALLET), 'blockingType': 'SOFT'}])),
    ({'action_parameters': 2}, 'action_parameters', pick(loadId='P', **PALLET), pick(**PALLET)),
    ({'charging_scope': 'instant'}, 'action_scope', order(1, actions=[action('startCharging')]),
     order())])
def test_an_order_that_breaks_a_rule_is_rejected_until_a_good_one_comes(liberties, rule, bad,
                                                                        good):
    bench = Bench(**liberties)
    state = bench.send(bad)
    assert (state['orderId'], len(state['errors']), bench.vehicle.breaches) == ('', 1, {rule: 1})
    state = bench.send(good)
    assert (state['orderId'], state['errors']) == (good['orderId'], [])


def test_a_vehicle_that_knows_the_layout_takes_an_unknown_node_only_as_the_first():
    bench = Bench(version='3.0', knows_layout=True)
    bench.vehicle.has_lane = lambda start, end: end == (4.0, 0.0)
    assert bench.send(order(3))['errors'][0]['errorType'] == 'NO_ROUTE_TO_TARGET'
    assert bench.send(order(2))['orderId'] == '1'


def test_an_update_must_wait_for_the_interval_and_keep_the_stitching_node():
    bench = Bench(order_interval_s=1.0)
    bench.send(order())
    bench.send(order(first=1, update=1), 1.0)
    bench.send(order(first=1, update=1, position={'theta': 0.0}), 1.0)
    assert bench.vehicle.breaches == {'order_interval_s': 1, 'stitching': 1}
    assert bench.send(order(first=1, update=1))['orderUpdateId'] == 1


@pytest.mark.parametrize('at_node', [False, True])
def test_a_cancelled_vehicle_stops_at_once_or_at_the_next_node(at_node):
    bench = Bench(cancels_at_node=at_node)
    bench.send(order(3), 1.0)
    state = bench.ask('cancelOrder', for_s=4.0)
    assert (state['nodeStates'], state['actionStates'][0]['actionStatus']) == ([], 'FINISHED')
    assert bench.x_m == pytest.approx(4.0, abs=0.1) if at_node else bench.x_m < 3.0


@pytest.mark.parametrize('version, mode, x_m', [
    ('2.0', 'MANUAL', 0.0), ('2.1', 'TEACHIN', 0.0), ('3.0', 'SERVICE', 0.0),
    ('3.0', 'INTERVENED', 4.0)])
def test_a_mode_that_is_not_automatic_fails_instant_actions_and_may_clear_the_order(version, mode,
                                                                                    x_m):
    bench = Bench(version=version)
    bench.send(order(), 0.0)
    bench.vehicle.set_mode(mode)
    state = bench.ask('startPause', for_s=1.0)
    assert (state['operatingMode'], state['paused'], bench.x_m) == (mode, False, 0.0)
    bench.vehicle.set_mode('AUTOMATIC')
    bench.run(5.0)
    assert bench.x_m == pytest.approx(x_m, abs=0.1)


@pytest.mark.parametrize('style, result, errors', [
    ('fleet_code', 'no_load', ['orderActionError']),
    ('own_result', 'E41 station empty', ['orderActionError']),
    ('own_error', None, ['stationEmpty']), ('silent', None, [])])
def test_an_empty_rack_is_reported_in_the_words_of_the_maker(style, result, errors):
    bench = Bench(EmptyRack(), failure_report=style, prepares_s=1.0)
    assert bench.send(pick(**PALLET), 1.0)['actionStates'][0]['actionStatus'] == 'INITIALIZING'
    state = bench.run(1.0)
    failed, = state['actionStates']
    assert (failed['actionStatus'], failed.get('resultDescription')) == ('FAILED', result)
    assert [one['errorType'] for one in state['errors']] == errors


def test_the_state_lacks_what_is_omitted_and_keeps_only_the_newest_actions():
    bench = Bench(omits=('actionType', 'loads', 'paused'), action_states=1, deviation_range_m=2.0)
    state = bench.ask('startPause', 'stateRequest')
    assert state['actionStates'] == [{'actionId': '0.1stateRequest', 'actionStatus': 'FINISHED'}]
    assert not {'loads', 'paused'} & set(state) and state['agvPosition']['deviationRange'] == 2.0


def test_the_factsheet_declares_what_the_vehicle_enforces():
    bench = Bench(id_length=8, required=('length',), unsupported=('theta',), no_pause=True)
    bench.send({'actions': [action('factsheetRequest')]})
    sheet = bench.last['factsheet']
    features = sheet['protocolFeatures']
    support = {one['parameter']: one['support'] for one in features['optionalParameters']}
    assert sheet['protocolLimits']['maxStringLens']['idLen'] == 8
    assert support['order.edges.length'] == 'REQUIRED'
    assert 'order.nodes.nodePosition.theta' not in support
    assert 'startPause' not in [one['actionType'] for one in features['agvActions']]


def test_a_vehicle_without_a_factsheet_fails_the_request():
    bench = Bench(factsheet='none')
    assert bench.ask('factsheetRequest')['actionStates'][0]['actionStatus'] == 'FAILED'
    assert 'factsheet' not in bench.last


def test_every_value_of_every_liberty_is_drawn_and_each_vehicle_is_valid():
    seen = set()
    for seed in range(400):
        drawn = {name: tuple(value) if isinstance(value, list) else value
                 for name, value in draw_liberties(Random(seed)).items()}
        Liberties(**drawn)
        seen |= {(name, one) for name, value in drawn.items()
                 for one in (value if isinstance(value, tuple) else [value])}
    assert seen == {(item.name, one) for item in fields(Liberties)
                    for one in item.metadata['choices']}


def test_an_unknown_name_is_answered_with_the_known_ones():
    with pytest.raises(ConfigError, match='omits.*actionType'):
        Liberties(omits=('colour',))
