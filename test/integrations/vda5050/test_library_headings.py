# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Vehicles of `vda-5050-lib` complete 50 orders with headings, on a turned and shifted map.

Each vehicle has a copy of the site to itself. The poses that are checked come from the library's
process, not over MQTT, and are converted here without the product's transform.
"""

from cmath import phase, rect
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
import json
from math import degrees, pi, radians, remainder, tau
from random import Random

import pytest

pytest.importorskip('paho.mqtt.enums', reason='paho-mqtt 2 is not installed')
from edge_rig import grid_drawing  # noqa: E402,I100
from robot_swarm_orch.integrations.vda5050.navigation.map_settings import read_maps  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import CommandKind  # noqa: E402
from test_broker import Server  # noqa: E402
from test_library_peers import LibraryRig, OPTIONS, pytestmark as needs_library  # noqa: E402
from test_library_peers import Script  # noqa: E402

pytestmark = [*needs_library, pytest.mark.tier('rotation')]

VEHICLES, ORDERS_EACH = 5, 10
ACTIONS = {3: (CommandKind.PICK,), 6: (CommandKind.DROP,)}  # at the end of these orders
ORIGIN, TURN_RAD = 12.5 - 7.25j, radians(127.0)  # of the vehicles' map on the site
# name: node, position, heading in degrees
PLACES = {'a': ('n0_0', 0j, 90), 'b': ('n3_0', 6 + 0j, -135), 'c': ('n0_1', 2j, 180),
          'd': ('n2_1', 4 + 2j, -53), 'rack': ('rack', 8 + 2j, 0)}
RACK_LANE_X_M = 6.0  # beyond this, vehicles face the rack: forwards in, backwards out


def drawing():
    """Return a grid of 4 x 2 nodes, with a dead end in which vehicles cannot turn."""
    grid = grid_drawing(4, 2)
    return {**grid, 'nodes': {**grid['nodes'], 'rack': [8.0, 2.0]},
            'edges': [*grid['edges'], ['n3_1', 'rack']], 'no_turn': [{'nodes': ['rack']}],
            'places': {name: ['station', node] for name, (node, _, _) in PLACES.items()},
            'headings': [{'places': [name], 'yaw_deg': yaw_deg}
                         for name, (_, _, yaw_deg) in PLACES.items()]}


def on_vehicle_map(point):
    """Return a point of the site as a vehicle has it."""
    point = (point - ORIGIN) * rect(1.0, -TURN_RAD)
    return [point.real, point.imag]


def true_poses(log, serial):
    """Return each (position, yaw) that a vehicle took, in the site's frame."""
    lines = map(json.loads, log.read_text().split('\n')[:-1])
    return [(complex(x_m, y_m) * rect(1.0, TURN_RAD) + ORIGIN, theta + TURN_RAD)
            for name, x_m, y_m, theta in lines if name == serial]


def off_deg(yaw_rad, wanted_rad):
    """Return the angle between two headings."""
    return abs(degrees(remainder(yaw_rad - wanted_rad, tau)))


def check_lanes(poses):
    """Check that a vehicle kept to the lanes, and drove forwards except out of the dead end."""
    for (before, _), (at, yaw_rad) in zip(poses, poses[1:]):
        off_grid_m = sorted(abs(remainder(value, 2.0)) for value in (at.real, at.imag))
        assert off_grid_m[0] < 0.01, at
        if off_grid_m[1] > 0.01 and abs(at - before) > 0.01:  # between two nodes
            wanted_rad = 0.0 if at.real > RACK_LANE_X_M + 0.01 else phase(at - before)
            assert off_deg(yaw_rad, wanted_rad) < 1.0, (at, yaw_rad)


def work(script, log, number):
    """Run the orders of one vehicle; return its errors at the goals, and the messages to it."""
    serial, rng = f'agv{number}', Random(number)
    maps = read_maps([{'map_id': 'vendor', 'points': [
        {'site': node, 'vehicle': on_vehicle_map(at)} for node, at, _ in PLACES.values()]}])
    rig = LibraryRig(script, serial, load_site(drawing()),
                     replace(OPTIONS, maps=maps, global_orientation=True))
    x_m, y_m = on_vehicle_map(0j)
    rig.broker.start()
    try:
        rig.join(initialPosition={'mapId': 'vendor', 'x': x_m, 'y': y_m, 'lastNodeId': 'n0_0',
                                  'theta': remainder(pi - TURN_RAD, tau)})
        rig.command('trace', None)
        errors, name = [], 'a'  # where it stands, so it only has to turn
        for index in range(ORDERS_EACH):
            _, goal, yaw_deg = PLACES[name]
            for kind in (CommandKind.GO, *ACTIONS.get(index, ())):
                rig.send(kind, rig.site.places[name].node, place=name)
                rig.finish()
            at, yaw_rad = true_poses(log, serial)[-1]
            errors.append((abs(at - goal), off_deg(yaw_rad, radians(yaw_deg))))
            assert not rig.troubles
            name = rng.choice(sorted(set(PLACES) - {name}))
    finally:
        rig.broker.stop()
    check_lanes(true_poses(log, serial))
    return errors, [json.loads(one.payload) for one in rig.sent if one.topic.endswith('/order')]


def test_fifty_orders_end_at_their_place_and_heading(tmp_path):
    log = tmp_path / 'poses.log'
    server = Server(tmp_path, 'allow_anonymous true', 'log_type error')
    with open(log, 'w') as file:
        script = Script('scripted_vehicles.js', server.port, output=file)
    try:
        with ThreadPoolExecutor(VEHICLES) as pool:
            results = list(pool.map(lambda number: work(script, log, number), range(VEHICLES)))
    finally:
        script.close()
        server.kill()
    off_m, off_heading_deg = zip(*(error for errors, _ in results for error in errors))
    orders = [order for _, sent in results for order in sent]
    horizons = sum(not order['nodes'][-1]['released'] for order in orders)
    reversed_out = sum(edge['edgeId'] == 'rack-n3_1' and edge['released']
                       for order in orders for edge in order['edges'])
    print(f'{len(off_m)} orders, off by at most {max(off_m):.5f} m and '
          f'{max(off_heading_deg):.3f} degrees; {len(orders)} messages, {horizons} with a '
          f'horizon, {reversed_out} out of the dead end')
    assert len(off_m) == 50 and max(off_m) < 0.01 and max(off_heading_deg) < 1.0
    assert horizons and reversed_out
    assert len({(one['serialNumber'], one['orderId']) for one in orders}) == (
        50 + VEHICLES * len(ACTIONS))
