# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a robot sees, from its edge node over signed DDS and a gateway to its page in Chromium."""

import signal
import time

import numpy as np
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import SITE  # noqa: E402,I100
from looks import assert_plain_words, assert_usable  # noqa: E402
from playwright.sync_api import expect  # noqa: E402
from robot_swarm_orch.domain.sensor_views import PERIOD_S  # noqa: E402
from robot_swarm_orch.domain.simtime.state import Command  # noqa: E402
from robot_swarm_orch.msg import SensorViewRequest  # noqa: E402
from robot_swarm_orch.network.security.key_authority import found  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from shared_fixtures import discard_after  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]

# r001 is parked at (2, -2), and r002 at (4, -2). The box at (0, -2) is not on the scanned map.
WALLS = [[-2.3, -4.3, 8.3, -4.0], [-2.3, -4.0, -2.0, 6.0], [8.0, -4.0, 8.3, 6.0],
         [1.2, 1.2, 4.8, 2.8]]
BOX = [-0.6, -2.6, 0.0, -1.4]
_COLORS = """(canvas, [x, y]) => {
  const scale = Math.min(canvas.width, canvas.height) / 10;
  return [...canvas.getContext('2d').getImageData(canvas.width / 2 + (x - 2) * scale,
    canvas.height / 2 - (y + 2) * scale - 8, 1, 17).data];
}"""


@pytest.fixture(scope='module')
def fleet(new_module_fleet, tmp_path_factory):
    """Return a fleet with keys, a Nav2 map, and two robots in one process."""
    folder = tmp_path_factory.mktemp('sensors')
    authority = found(folder / 'keys', 'ring')
    for role, names in {'coordinator': ['c1'], 'robot': ['r001', 'r002'], 'device': ['sim'],
                        'operator': ['tester', 'gateway']}.items():
        authority.issue(role, names)
    grid = np.full((240, 240), 254, np.uint8)
    for left, bottom, right, top in np.round((np.array(WALLS) + [3, 5, 3, 5]) * 20).astype(int):
        grid[bottom:top, left:right] = 0
    (folder / 'map.pgm').write_bytes(b'P5 240 240 255\n' + grid[::-1].tobytes())
    (folder / 'map.yaml').write_text('{image: map.pgm, resolution: 0.05, origin: [-3, -5, 0]}')
    made = new_module_fleet(
        2, {**SITE, 'racks': [*WALLS, BOX]}, gateway=True, fleet_keys=str(authority.folder),
        gateway_parameters={'floor_plans': [str(folder / 'map.yaml')], 'local_role': 'admin'})
    made.start().until_robots_served()
    return made


def colors_at(page, x_m, y_m):
    """Return red, green and blue of a short vertical line in the picture of r001."""
    pixels = page.locator('.sensors canvas').evaluate(_COLORS, [x_m, y_m])
    return np.reshape(pixels, (-1, 4)).T[:3]


def shows_the_box(page):
    red, green, _ = colors_at(page, 0.0, -2.0)
    return (red > green + 80).any()


def open_robot(page, fleet):
    page.goto(f'{fleet.url}/desk/#/robots/r001')
    expect(page.locator('.sensors .pill')).to_have_text('Live')


def test_the_page_draws_points_and_area_over_the_map_until_the_viewer_leaves(fleet, page):
    watcher = fleet.watcher
    inbox = watcher.endpoints.inbox(watcher.node, topics.SENSOR_VIEW)
    open_robot(page, fleet)
    fleet.until(lambda: shows_the_box(page), 'the box has laser points')
    fleet.until(lambda: colors_at(page, 3.0, 2.0).max() < 140, 'the scanned rack is dark')
    assert colors_at(page, -0.3, -2.0).min() > 240
    fleet.until(lambda: np.diff(colors_at(page, 1.2, -2.0)[:2, 8]) > 20, 'the area is green')
    assert_plain_words(page)
    assert_usable(page, '.sensors')
    fleet.until(inbox.all, 'the test receives the views too')
    page.get_by_role('link', name='All robots').click()
    received_s = [time.monotonic()]

    def is_quiet():
        received_s.extend(time.monotonic() for _ in inbox.all())
        return time.monotonic() > received_s[-1] + 3 * PERIOD_S
    fleet.until(is_quiet, 'the robot stops sending')
    assert not page.complaints

    # Now that nobody else asks: only the robot that is asked answers, no faster for many requests.
    outlet = watcher.endpoints.outlet(watcher.node, topics.SENSOR_VIEW_REQUEST, robot='r002')
    views, began_s = [], time.monotonic()

    def ask():
        outlet.send(SensorViewRequest(site_id='ring'))
        views.extend(inbox.all())
        return len(views) >= 6
    fleet.until(ask, 'six views are received')
    assert {view.robot_id for view in views} == {'r002'}
    assert len(views) <= (time.monotonic() - began_s) / PERIOD_S + 2


@pytest.mark.tier('rotation')
def test_the_page_explains_each_state_and_marks_a_view_that_is_not_renewed(fleet, page):
    live = fleet.until_served('/robots/r001/sensors', lambda body: body['status'] == 'live')
    answer = {'status': 'unsupported', 'view': None}
    page.route('**/r001/sensors', lambda route: answer and route.fulfill(json=answer))
    page.goto(f'{fleet.url}/desk/#/robots/r001')
    panel = page.locator('.sensors')
    expect(panel).to_contain_text('earlier software release')
    expect(panel.locator('canvas')).to_be_hidden()
    for change, words in (
            ({'laser_state': 'none', 'points': [], 'scan_age_s': None}, 'without a laser'),
            ({'laser_state': 'vda5050', 'points': [], 'scan_age_s': None}, 'VDA 5050'),
            ({'laser_state': 'old', 'scan_age_s': 7200.0}, 'points are 2.0 h old'),
            ({'pose_state': 'unknown', 'pose': None}, 'does not know where it is'),
            ({'pose_state': 'uncertain', 'pose_error_m': 0.8}, 'uncertain by 0.80 m'),
            ({'points': [[3.0, 0.0], [0.0, -0.9]]}, '0.9 m right of')):
        answer.update(status='live', view={**live['view'], **change})
        expect(panel).to_contain_text(words)
    answer.clear()  # requests hang
    expect(panel.locator('.pill')).to_contain_text('Old:')
    assert not page.complaints


def test_a_stopped_robot_answers_also_in_a_paused_simulation(fleet):
    fleet.http.post('/emergency-stop', json={'reason': 'test'}).raise_for_status()
    watcher = fleet.watcher.until_joined()
    watcher.until(lambda: watcher.reports['r002'].emergency_stop, 'it has stopped')
    watcher.command(Command.PAUSE)
    view = fleet.until_served('/robots/r002/sensors', lambda body: body['view'])['view']
    watcher.command(Command.RESUME)
    fleet.http.post('/emergency-stop/release').raise_for_status()
    assert view['points'] and view['pose']['x_m'] == pytest.approx(4.0, abs=0.1)


def test_the_last_picture_of_a_dead_robot_is_marked_as_old(fleet, page, request):
    discard_after(request, 'new_module_fleet')
    open_robot(page, fleet)
    edge, = (name for name in fleet.processes if name.startswith('edge'))
    fleet.end(edge, signal.SIGKILL)
    panel = page.locator('.sensors')
    expect(panel).to_contain_text('The robot is offline')
    expect(panel).to_contain_text('Laser points (old)')
    expect(panel.locator('.pill')).to_contain_text('Old:')
    assert not shows_the_box(page)
