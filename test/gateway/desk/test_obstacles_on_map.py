# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Obstacle reports and tracked vehicles, over signed DDS and HTTP to the map in Chromium."""

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from looks import assert_plain_words, assert_usable, spot  # noqa: E402,I100
from playwright.sync_api import expect  # noqa: E402
from robot_swarm_orch.domain.tracked_vehicles import TrackedVehicle, TrackedVehicles  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.network.security.key_files import KeyFiles  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.obstacle_list_wire import write_positions  # noqa: E402
from robot_swarm_orch.nodes.process.endpoints import Endpoints  # noqa: E402
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic  # noqa: E402
from robot_swarm_orch.nodes.process.signed_endpoints import Guard  # noqa: E402
from robot_swarm_orch.types import FloorNews, Sighting  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

SIMULATED = 'placed_forklift_1'


@pytest.fixture(scope='module')
def fleet(new_module_fleet, tmp_path_factory):
    """Return a fleet with keys, whose simulator tracks a forklift between g and h."""
    authority = found(tmp_path_factory.mktemp('obstacles') / 'keys', 'ring')
    for role, names in {'coordinator': ['c1'], 'robot': ['r001', 'r002'], 'device': ['sim'],
                        'operator': ['tester', 'gateway']}.items():
        authority.issue(role, names)
    made = new_module_fleet(1, gateway=True, fleet_keys=str(authority.folder), sim_parameters={
        'obstacles': ['3 4 0.6 forklift'], 'track_forklifts': True}).start()
    made.until_served('/obstacles', lambda body: body['vehicles'])
    return made


def vehicles(body):
    return [one['vehicle'] for one in body['vehicles']]


def test_signed_positions_become_lane_delays_until_they_expire(fleet):
    watcher, site = fleet.watcher, fleet.site
    status = watcher.endpoints.inbox(watcher.node, topics.FLEET_STATUS)
    unsigned = Endpoints(watcher.node, 'ring', Traffic()).outlet(watcher.node,
                                                                 topics.TRACKED_VEHICLES)
    fleet.until(lambda: unsigned.listeners, 'the coordinator is found')

    def send():
        unsigned.send(write_positions(watcher.wire, TrackedVehicles(
            (TrackedVehicle('unsigned', 0.0, 0.0),))))
        return fleet.http.post('/tracked-vehicles', json={'vehicles': [
            {'vehicle': 'forklift_7', 'x_m': 6, 'y_m': 1}]}).raise_for_status()
    lane = tuple(sorted(map(site.node_named, 'de')))
    watcher.until(lambda: any(lane in watcher.wire.read_view(msg).vehicle_lanes
                              for msg in status.all()), 'robots are told of the lane', send)
    listed = fleet.until_served('/obstacles', lambda body: send() and len(vehicles(body)) > 1)
    assert vehicles(listed) == ['forklift_7', SIMULATED]
    fleet.until_served('/obstacles', lambda body: vehicles(body) == [SIMULATED])


def test_an_operator_sees_a_report_with_its_age_and_clears_it(fleet, page):
    watcher, (start, end) = fleet.watcher, map(fleet.site.node_named, 'ij')
    robot = Endpoints(watcher.node, 'ring', Traffic(), Guard(
        KeyFiles(fleet.plan.fleet_keys, 'ring', ['r002']), watcher.wire))
    outlet = robot.outlet(watcher.node, topics.FLOOR_NEWS)
    news = watcher.wire.write_floor_news(
        FloorNews('r002', 1, (Sighting(end, 'pallet', 0.0, start, 7200.0),)))
    page.goto(f'{fleet.url}/desk/')
    fleet.until_served('/obstacles', lambda body: (outlet.send(news), body['reports'])[1])
    code, printed = fleet.swarm('obstacles')
    assert code == 0 and all(word in printed for word in ('i-j', 'pallet', 'r002', SIMULATED))
    expect(page.locator('#list')).to_contain_text('for 2.0 h')
    page.mouse.click(*spot(page, 3.0, 4.0))
    expect(page.locator('#card h2')).to_contain_text(SIMULATED)
    page.mouse.click(*spot(page, 0.0, 3.0))
    expect(page.locator('#card')).to_contain_text('2.0 h ago')
    assert_plain_words(page)
    assert_usable(page, '#card')
    page.locator('#card').get_by_role('button', name='Clear report').click()
    expect(page.locator('#card')).to_contain_text('Nothing is reported here now')
    assert not fleet.until_served('/obstacles')['reports']
