# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A master control that nobody here wrote drives a robot of ours, through a real broker."""

from dataclasses import replace
import json

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('paho.mqtt', reason='paho-mqtt is not installed')
from bought_rig import BoughtFleet, HERE, MODULES, MOSQUITTO  # noqa: E402,I100
from robot_swarm_orch.evaluation.demo.truth import read_truth  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402

pytestmark = [
    pytest.mark.tier('commit'),
    pytest.mark.dds,
    pytest.mark.skipif(MOSQUITTO is None, reason='mosquitto is not installed'),
    pytest.mark.skipif(not MODULES.exists(),
                       reason='the master control is not installed: run .ci/vda5050')]


def order(site, name, update, way, first=0, released=None, acts=()):
    """Return an order or update along named nodes; acts: (node, type of action, place)."""
    nodes, edges = [], []
    for number, node in enumerate(way):
        x, y = map(float, site.xy[site.node_names.index(node)])
        free = released is None or number < released
        nodes.append({
            'nodeId': node, 'sequenceId': first + 2 * number, 'released': free,
            'nodePosition': {'x': x, 'y': y, 'mapId': 'map', 'allowedDeviationXY': 0.1},
            'actions': [{'actionId': f'{name}-{kind}', 'actionType': kind, 'blockingType': 'HARD',
                         'actionParameters': [{'key': 'stationName', 'value': place}]}
                        for at, kind, place in acts if at == node]})
        if number:
            edges.append({'edgeId': f'{way[number - 1]}-{node}', 'actions': [],
                          'sequenceId': first + 2 * number - 1, 'released': free,
                          'startNodeId': way[number - 1], 'endNodeId': node})
    return {'orderId': name, 'orderUpdateId': update, 'nodes': nodes, 'edges': edges}


def test_a_foreign_master_moves_a_load_with_our_robot(tmp_path):
    fleet = BoughtFleet(tmp_path, robots=1, bought=0)
    site = fleet.site
    fetch = order(site, 'fetch', 0, 'pbcd', released=2, acts=[('d', 'pick', 'shelf')])
    more = order(site, 'fetch', 1, 'bcd', first=2, acts=[('d', 'pick', 'shelf')])
    bring = order(site, 'bring', 0, 'def', acts=[('f', 'drop', 'desk')])
    (tmp_path / 'orders.json').write_text(json.dumps([[fetch, more], [bring]]))
    try:
        fleet.start_broker()
        hall = fleet.plan
        fleet.plan = replace(
            fleet.plan, simulate=False, coordinators=(), obeys='127.0.0.1', vda5050=False,
            edge_parameters={'pose_source': 'odom', 'odom_is_map_pose': True, 'version': '2.0',
                             'broker_port': fleet.port})
        robot, = bringup.processes(fleet.plan)
        fleet.start(robot.name)
        fleet.run_program('master', [
            'node', str(HERE / 'bought' / 'master.js'), f'mqtt://127.0.0.1:{fleet.port}',
            'robot_swarm_orch', 'r001', str(tmp_path / 'orders.json')])
        fleet.plan = hall
        fleet.start('sim')  # the last of all: until then the robot knows no place
        assert fleet.processes['master'].wait(300.0) == 0, fleet.said('master')
    finally:
        fleet.close()
    heard = [json.loads(line) for line in fleet.said('master').splitlines()]
    assert [name for what, name, *_ in heard[:-1] if what == 'node'][-1] == 'f', heard
    assert ['FINISHED', 'pick'] in heard and ['FINISHED', 'drop'] in heard
    truth = read_truth(fleet.truth.read_text().splitlines())
    assert sum(truth.picks.values()) == 1 and list(truth.dropped_at.values()) == [['desk']]
