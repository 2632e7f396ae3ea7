# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A VDA 5050 vehicle under the fleet's mind drives, stops, picks, and keeps what it was given."""

from dataclasses import replace
import json

from edge_rig import corner_site, line_site
import pytest
from robot_swarm_orch.edge.track.roadmap import roadmap_of
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.options import VehicleOptions
from robot_swarm_orch.integrations.vda5050.virtual import Faults
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualForks
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import CommandKind, EmergencyStop, LoadStatus, Mode, Outcome, Pose
from vda_rig import CONFIG, VdaRig


def joined(site=None, **options):
    """Return a rig whose vehicle has joined."""
    rig = VdaRig(site or line_site(), **options)
    assert rig.run(5.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < 5.0, \
        rig.vehicle.troubles()
    return rig


def driving(rig, goal=8, for_s=3.0):
    """Send a vehicle on its way and let it drive; return the rig."""
    rig.send(CommandKind.GO, goal)
    rig.run(for_s)
    assert rig.speed_mps > 0.5
    return rig


class Scanner(VirtualForks):
    """A payload that reads a code."""

    def reading(self):
        return replace(super().reading(), reason='4006381333931')


def words(rig):
    """Return all that is wrong with the vehicle."""
    return '; '.join(text for _, text in rig.vehicle.troubles())


@pytest.mark.parametrize('version', ['2.0', '2.1', '3.0'])
def test_a_vehicle_drives_to_its_goal_round_a_corner(version):
    rig = joined(corner_site(), version=version)
    rig.send(CommandKind.GO, 6)
    assert rig.run(60.0, lambda: rig.has(Outcome.DONE)) < 60.0
    pose = rig.body.odometry.pose
    assert (pose.x_m, pose.y_m) == pytest.approx((6.0, 6.0), abs=0.06)
    assert not rig.vehicle.troubles()


def test_an_update_begins_with_the_last_released_node_as_it_was():
    rig = driving(joined(), for_s=8.0)
    orders = rig.told('order')
    assert len({order['orderId'] for order in orders}) == 1
    assert [order['orderUpdateId'] for order in orders] == list(range(len(orders))) != [0]
    for before, after in zip(orders, orders[1:]):
        assert after['nodes'][0] == [node for node in before['nodes'] if node['released']][-1]
        numbers = [part['sequenceId'] for part in after['nodes'] + after['edges']]
        assert sorted(numbers) == list(range(min(numbers), max(numbers) + 1))


@pytest.mark.parametrize('version, goal, horizon', [
    ('2.0', 2, []), ('2.1', 0, ['n1', 'n0']), ('3.0', 3, ['n3'])])
def test_a_vehicle_waits_with_a_horizon_that_follows_the_route(version, goal, horizon):
    rig = joined(version=version)
    rig.keeper.enrol('other', (3,))
    rig.send(CommandKind.GO, 5)
    rig.run(10.0)
    assert [stop.node_id for stop in rig.robot_side.errand.horizon] == ['n3', 'n4', 'n5']
    assert rig.agent.book.held == (2,) and not words(rig)
    rig.keeper.enrol('other', (1,))
    rig.send(CommandKind.GO, goal)
    rig.run(2.0)
    assert [stop.node_id for stop in rig.robot_side.errand.horizon] == horizon
    del rig.keeper.owner[1], rig.keeper.owner[3]
    assert rig.run(20.0, lambda: rig.has(Outcome.DONE) and rig.vehicle.released.is_over) < 20.0
    assert len({order['orderId'] for order in rig.told('order')}) == 1


def test_no_more_is_released_than_two_streets_or_what_it_needs_to_brake():
    rig = joined()
    rig.send(CommandKind.GO, 11)
    longest = 0.0
    for _ in range(100):
        rig.tick()
        longest = max(longest, rig.vehicle.way_left_m)
    assert 4.0 <= longest <= 6.0 and len(rig.agent.book.held) > 4


@pytest.mark.parametrize('kind, actions', [('pick', ()), ('liftLoad', ('pick=liftLoad',))])
def test_a_pick_is_an_order_of_its_own_and_ends_with_the_load_aboard(kind, actions):
    rig = joined(options=VehicleOptions(actions=actions))
    rig.send(CommandKind.PICK, 0, place='rack_1')
    assert rig.run(20.0, lambda: rig.has(Outcome.DONE)) < 20.0
    assert rig.vehicle.reading().carrying
    action, = rig.told('order')[-1]['nodes'][0]['actions']
    assert action['actionType'] == kind and action['actionParameters'] == [
        {'key': 'stationName', 'value': 'rack_1'}, {'key': 'stationType', 'value': 'floor'},
        {'key': 'loadType', 'value': 'EPAL'}]
    rig.send(CommandKind.GO, 2)
    assert rig.run(20.0, lambda: rig.has(Outcome.DONE)) < 20.0


def test_an_act_is_the_vehicles_own_action_with_typed_parameters_and_tells_what_it_found():
    rig = joined(config=replace(CONFIG, tools=('scan',)), device=Scanner())
    rig.send(CommandKind.ACT, 0, place='rack_1', action_name='scan',
             parameters=(('code', 'ean13'), ('light', True), ('tries', 3)))
    assert rig.run(20.0, lambda: rig.has(Outcome.DONE)) < 20.0
    action, = rig.told('order')[-1]['nodes'][0]['actions']
    assert action['actionType'] == 'scan' and action['actionParameters'] == [
        {'key': 'code', 'value': 'ean13'}, {'key': 'light', 'value': True},
        {'key': 'tries', 'value': 3}]
    assert rig.acks[-1].reason == '4006381333931'
    assert 'scan' in rig.vehicle.ears.sheet.tools


def test_an_act_that_the_vehicle_does_not_have_has_failed_at_once():
    rig = joined()
    rig.send(CommandKind.ACT, 0, action_name='wash')
    assert rig.run(20.0, lambda: rig.has(Outcome.FAILED)) < 20.0
    assert rig.acks[-1].reason == 'has no action wash'


def test_a_charge_goes_on_until_it_is_cancelled():
    rig = joined()
    rig.send(CommandKind.CHARGE, 0)
    rig.run(5.0)
    assert rig.robot_side.charging and rig.vehicle.reading().status == LoadStatus.RUNNING
    command = rig.send(CommandKind.CANCEL, 0, target_seq=rig.command_count)
    rig.run(3.0)
    assert not rig.robot_side.charging and rig.vehicle.reading().status == LoadStatus.CANCELLED
    assert command.seq == rig.command_count and not rig.vehicle.troubles()


def test_each_street_says_how_fast_it_may_be_driven():
    site = load_site({'name': 'hall', 'nodes': {'a': [0, 0], 'b': [3, 0], 'c': [6, 0]},
                      'edges': [['a', 'b'], ['b', 'c', 'both', 0.4]]})
    rig = driving(joined(site), goal=2, for_s=2.0)
    speeds = {edge['edgeId']: edge['maxSpeed'] for order in rig.told('order')
              for edge in order['edges']}
    assert speeds == {'a-b': CONFIG.speed_mps, 'b-c': 0.4}


def test_a_person_can_say_where_a_vehicle_stands():
    rig = joined()
    rig.vehicle.put(3, 0.5)
    rig.run(6.0)
    action, = [action for message in rig.told('instantActions') for action in message['actions']
               if action['actionType'] == 'initPosition']
    assert {one['key']: one['value'] for one in action['actionParameters']} == {
        'x': 6.0, 'y': 0.0, 'theta': 0.5, 'mapId': 'line', 'lastNodeId': 'n3'}


def test_a_vehicle_that_has_long_stood_silent_sets_out_at_once():
    rig = joined()
    rig.run(15.0)
    assert rig.base.now_s - rig.vehicle.ears.state_s > rig.config.odometry_stale_s
    rig.send(CommandKind.GO, 4)
    rig.run(1.0)
    assert rig.speed_mps > 0.2 and not rig.robot_side.paused


@pytest.mark.tier('commit')
def test_an_emergency_stop_pauses_the_vehicle_until_it_is_released():
    rig = driving(joined())
    rig.tick(stops=(EmergencyStop('panel', 1, True),))
    assert rig.run(3.0, lambda: rig.speed_mps == 0.0) < 3.0
    x_m = rig.body.odometry.pose.x_m
    rig.run(5.0)
    assert rig.body.odometry.pose.x_m == x_m and rig.robot_side.paused
    rig.tick(stops=(EmergencyStop('panel', 2, False),))
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0
    kinds = [action['actionType'] for message in rig.told('instantActions')
             for action in message['actions']]
    assert (kinds.count('startPause'), kinds.count('stopPause')) == (1, 1)


def test_a_vehicle_whose_base_was_cut_back_pauses_at_once():
    """As before a door that shut: by itself it would stop only where its order ends."""
    rig = driving(joined())
    body, base = rig.vehicle.odometry(), rig.agent.track.base(
        frozenset(rig.agent.track.nodes[:2]), rig.body.odometry.pose.x_m, 0.0)
    assert len(base.edges) == 1
    rig.vehicle.drive(body, base, 1.0)
    told = b''.join(letter.payload for letter in rig.vehicle.tell(rig.base.now_s, rig.utc))
    assert b'startPause' in told


@pytest.mark.parametrize('route, waits_at', [
    ((), 1), (tuple(range(7)), 1), ((0, 1, 2), 2), ((0, 1, 2, 1), 2)],
    ids=['unknown', 'through', 'ends_there', 'turns_there'])
def test_an_order_ends_in_a_doorway_only_if_the_route_stops_there(route, waits_at):
    site = load_site({
        'name': 'hall', 'nodes': {f'n{i}': [2.0 * i, 0.0] for i in range(7)},
        'edges': [[f'n{i}', f'n{i + 1}'] for i in range(6)],
        'devices': {'gate': {'nodes': ['n2'], 'opens_s': 3.0}}})
    rig, track = joined(site), Track(roadmap_of(site), CONFIG, range(7))
    rig.vehicle._stops.route = route
    for held, end in (((0, 1, 2), waits_at), (range(7), 3))[:1 + (waits_at == 1)]:
        rig.vehicle.released.abandon()
        rig.vehicle.drive(rig.vehicle.odometry(), track.base(frozenset(held), 0.0, 0.0), 1.0)
        assert rig.vehicle.committed[-1] == end


@pytest.mark.parametrize('x_m, start', [(1.0, (1.0, 0.05)), (1.94, (1.94, 0.0))])
def test_an_order_that_resumes_near_the_end_of_a_lane_asks_for_no_turn(x_m, start):
    site = line_site()
    lane = Track(roadmap_of(site), CONFIG, range(2)).base(frozenset((0, 1)), 0.0, 0.0).edges[0]
    stop = joined(site).vehicle._stops.start_on(lane, 0, Pose(x_m, 0.05, 0.0))
    assert stop.at == pytest.approx(start) and stop.deviation_m > 0.05


def test_a_released_way_stays_the_robots_when_its_goal_is_taken_away():
    rig = driving(joined(), for_s=2.0)
    way = rig.vehicle.released.way
    assert len(way) > 2
    rig.send(CommandKind.GO, 0)
    furthest_m = 0.0
    while not rig.has(Outcome.DONE):
        rig.tick()
        furthest_m = max(furthest_m, rig.body.odometry.pose.x_m)
        assert set(rig.vehicle.released.way[1:]) <= set(rig.agent.book.held)
        assert rig.base.now_s < 60.0, words(rig)
    assert furthest_m == pytest.approx(2.0 * way[-1], abs=0.06)


def test_a_node_that_the_vehicle_has_not_reported_stays_held_behind_its_body():
    rig = driving(joined(faults=Faults(late_s=1.5)), for_s=2.4)
    seen = False
    for _ in range(20):
        rig.tick()
        behind = [node for node in rig.vehicle.released.way[1:]
                  if 2.0 * node < rig.body.odometry.pose.x_m - 1.0]
        assert set(behind) <= set(rig.agent.book.held)
        seen = seen or bool(behind)
    assert seen


def test_a_vehicle_that_loses_the_broker_drives_on_inside_what_it_holds_and_is_named():
    rig = driving(joined(), goal=11)
    rig.robot_side.faults.is_offline = True
    rig.to_fleet.send(rig.base.now_s, rig.robot_side.last_will(rig.utc))
    rig.run(0.5)
    assert 'lost its connection' in words(rig) and 'may drive on for' in words(rig)
    end = rig.vehicle.released.way[-1]
    for _ in range(80):
        rig.tick()
        assert end in rig.agent.book.held
    assert rig.body.odometry.pose.x_m == pytest.approx(2.0 * end, abs=0.06)
    rig.robot_side.faults.is_offline = False
    assert rig.run(60.0, lambda: rig.has(Outcome.DONE)) < 60.0, words(rig)


def test_a_fleet_that_starts_again_ends_the_old_order_before_it_joins():
    rig = driving(joined())
    way = set(rig.vehicle.released.way[1:])
    rig.boot()
    while rig.agent.book.mode != Mode.AUTOMATIC:
        rig.tick()
        assert way <= set(rig.keeper.owned(rig.robot))
        assert rig.base.now_s < 20.0, words(rig)
    assert rig.speed_mps == 0.0 and rig.robot_side.is_idle
    rig.send(CommandKind.GO, 9)
    assert rig.run(30.0, lambda: rig.has(Outcome.DONE)) < 30.0, words(rig)


def test_a_vehicle_that_keeps_an_old_order_stands_and_is_named_until_it_is_rid_of_it():
    rig = driving(joined(faults=Faults(ignores_cancel=True)), goal=11)
    rig.boot()
    rig.run(12.0)
    assert rig.speed_mps == 0.0 and rig.agent.book.mode == Mode.JOINING
    assert 'did not come from this fleet' in words(rig)
    assert 'has not obeyed cancelOrder' in words(rig)
    cancelled = [action for message in rig.told('instantActions')
                 for action in message['actions'] if action['actionType'] == 'cancelOrder']
    assert len(cancelled) <= 4
    rig.robot_side.faults.ignores_cancel = False
    assert rig.run(15.0, lambda: rig.agent.book.mode == Mode.AUTOMATIC) < 15.0
    rig.send(CommandKind.GO, 0)
    assert rig.run(60.0, lambda: rig.has(Outcome.DONE)) < 60.0, words(rig)


@pytest.mark.tier('commit')
def test_a_refused_order_is_named_and_followed_by_another_one_after_a_pause():
    rig = joined()
    rig.robot_side.faults.refuses = 'noRouteError'
    rig.send(CommandKind.GO, 4)
    rig.run(20.0)
    assert 'rejected an order (noRouteError' in words(rig)
    orders = rig.told('order')
    assert 2 <= len(orders) <= 4 and len({order['orderId'] for order in orders}) == len(orders)
    rig.robot_side.faults.refuses = ''
    assert rig.run(60.0, lambda: rig.has(Outcome.DONE)) < 60.0, words(rig)


@pytest.mark.parametrize('change, named', [
    (lambda told: told.pop('nodeStates'), 'nodeStates is missing'),
    (lambda told: told.update(nodeStates=[{'released': True}]), 'sequenceId is missing'),
    (lambda told: told.update(orderUpdateId=True), 'orderUpdateId has the invalid value True'),
    (lambda told: told['agvPosition'].update(x=1e999), 'NaN'),
    (lambda told: told.update(serialNumber='0002'), "serialNumber is '0002'"),
    (lambda told: told.update(headerId=0, timestamp='2025-01-01T00:00:00.000Z'), 'out of order')])
def test_a_state_that_cannot_count_is_counted_and_named_and_changes_nothing(change, named):
    rig = driving(joined())
    letter = [one for one in rig.to_fleet.sent if one.topic.endswith('/state')][-1]
    told = json.loads(letter.payload)
    told.update(headerId=10 ** 6, nodeStates=[], driving=False)
    change(told)
    before, ears = dict(vars(rig.vehicle.released)), rig.vehicle.ears
    state = ears.state
    rig.vehicle.hear(letter.topic, json.dumps(told).encode(), rig.base.now_s)
    assert vars(rig.vehicle.released) == before and ears.state is state
    assert ears.refused == {'state': 1} and (named in words(rig) or named == 'NaN')


def test_a_vehicle_larger_than_its_streets_are_drawn_for_gets_no_orders():
    rig = joined()
    sheet = rig.vehicle.ears.sheet
    rig.vehicle.ears.sheet = replace(sheet, radius_m=0.9)
    rig.send(CommandKind.GO, 4)
    rig.run(5.0)
    assert not rig.told('order') and 'extends 0.90 m' in words(rig)


@pytest.mark.parametrize('size_m, fits', [((1.2, 0.6), True), ((0.6, 1.2), False)])
def test_a_vehicle_must_fit_the_polygon_of_its_type(size_m, fits):
    rig = VdaRig(load_site({
        'name': 'hall', 'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
        'robots': {'long': {'names': 'r1', 'footprint': [
            [0.6, 0.3], [0.6, -0.3], [-0.6, -0.3], [-0.6, 0.3]]}}}))
    rig.robot_side.size_m = size_m
    rig.run(2.0)
    rig.send(CommandKind.GO, 1)
    rig.run(2.0)
    assert bool(rig.told('order')) == fits == ('does not fit the footprint' not in words(rig))


def test_limits_of_the_factsheet_are_kept():
    rig = joined()
    rig.vehicle.ears.sheet = replace(
        rig.vehicle.ears.sheet, nodes=2, order_interval_s=1.0, has_numerical_ids=True,
        message_bytes=900)
    rig.send(CommandKind.GO, 4)
    assert rig.run(60.0, lambda: rig.has(Outcome.DONE)) < 60.0, words(rig)
    for letter in rig.to_robot.sent:
        if letter.topic.endswith('/order'):
            assert len(letter.payload) <= 900
    orders = rig.told('order')
    assert all(len(order['nodes']) == 2 for order in orders)
    assert all(node['nodeId'].isdigit() for order in orders for node in order['nodes'])
    stamps = [order['timestamp'] for order in orders]
    assert all(float(b[17:23]) - float(a[17:23]) >= 0.99 for a, b in zip(stamps, stamps[1:]))


def test_a_vehicle_driven_by_hand_is_not_told_to_drive():
    rig = joined()
    rig.robot_side.mode = 'MANUAL'
    rig.run(2.0)
    assert rig.vehicle.is_by_hand
    rig.send(CommandKind.GO, 4)
    rig.run(3.0)
    assert not rig.told('order') and 'mode MANUAL' in words(rig)


def test_a_pick_that_fails_without_a_load_aboard_has_failed():
    rig = joined()
    rig.robot_side.faults.fails_actions = True
    rig.send(CommandKind.PICK, 0)
    assert rig.run(20.0, lambda: rig.has(Outcome.FAILED)) < 20.0
    assert rig.vehicle.reading().status == LoadStatus.FAILED


def test_options_that_cannot_be_are_refused_by_name():
    for values, named in (({'streets_ahead': 0}, 'streets_ahead'),
                          ({'actions': ('lift=up',)}, 'must begin with'),
                          ({'parameters': ('lhd',)}, 'name=value')):
        with pytest.raises(ConfigError, match=named):
            VehicleOptions(**values)
