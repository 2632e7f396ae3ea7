# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page in a real browser, over a fleet that lives: what people see, ask and do."""

import time

from live_fleet import LiveFleet, ServedFleet
from looks import click_place, expect_leader, find, open_desk
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.gateway.middleware.keys import add_to_set, make_key
from robot_swarm_orch.gateway.middleware.tokens import issue
from virtual_fleet import SITE

pytestmark = pytest.mark.tier('commit')


@pytest.fixture
def served(request):
    """Return a fleet of four robots behind a gateway; its parameter: whether it is replicated."""
    with ServedFleet(fleet=LiveFleet(4, 3.0, getattr(request, 'param', False))) as made:
        yield made


def test_robots_are_seen_where_they_are_and_nothing_is_complained_of(page, served):
    open_desk(page, served)
    for name, robot in served.fleet.cluster.robots.items():
        seen = page.evaluate('(name) => [desk.fleet.byName.get(name).x, '
                             'desk.fleet.byName.get(name).y]', name)
        assert seen == pytest.approx((robot.report.pose.x_m, robot.report.pose.y_m), abs=0.1)
    page.locator('#tab-robots').click()
    expect(page.locator('#list tbody tr')).to_have_count(4)
    assert page.complaints == []


def test_an_order_from_one_place_to_another_is_placed_by_two_clicks_and_cancelled(page, served):
    open_desk(page, served)
    page.evaluate("desk.acts.act('', '/fleet/pause')")  # so that nobody takes the order meanwhile
    storage, station = SITE.storage[0], SITE.stations[0]
    click_place(page, storage)
    expect(page.locator('#card h2')).to_contain_text(storage)
    page.get_by_role('button', name='Move load to').click()
    expect(page.locator('#order-form')).to_be_visible()
    click_place(page, station)
    page.get_by_role('button', name='Create order').click()
    served.until(lambda: [(one.pick, one.drop) for one in served.orders()]
                 == [(storage, station)])
    order_id = served.orders()[0].order_id
    page.locator('#tab-orders').click()
    page.locator('#list').get_by_role('button', name=order_id).click()
    expect(page.locator('#card dl')).to_contain_text(storage)
    page.get_by_role('button', name='Cancel …').click()
    page.get_by_role('button', name='Cancel the order').click()
    served.until(lambda: not served.orders())


def test_the_map_is_drawn_anew_only_when_something_on_it_changes(page, served):
    open_desk(page, served)
    drawn = page.evaluate("""() => {
      const { painter, fleet } = desk, scene = desk.scene(), [robot] = fleet.robots;
      const draw = painter.drawBodies.bind(painter);
      let count = 0;
      painter.sceneOf = '';  // draw now, so that earlier noise in the poses does not count
      painter.draw(fleet, scene);
      painter.drawBodies = (...given) => { count += 1; draw(...given); };
      return [
        [robot, {}], [robot, { standsSince: 1, nowY: robot.nowY + 0.01 }],
        [robot, { nowX: robot.nowX + 0.1 }], [robot, { nowYaw: robot.nowYaw + 0.1 }],
        [robot.facts, { carrying: true }], [robot.facts, { wanted: [0, 1] }],
        [robot.facts, { is_heard: false }], [scene, { chosen: robot }], [scene, { draft: [0] }],
        [scene, { place: 1 }], [scene.overlay, { key: 'other' }],
      ].map(([part, change]) => {
        count = 0;
        Object.assign(part, change);
        for (let frame = 0; frame < 3; frame += 1) {
          fleet.time += 0.001;
          painter.draw(fleet, scene);
        }
        return count;
      });
    }""")
    assert drawn == [0, 0] + [1] * 9


def test_all_robots_stop_without_a_leader_and_go_on_when_released(page, served):
    open_desk(page, served)
    served.do(served.fleet.kill_all)
    expect(page.locator('#leader')).to_contain_text('Control down')
    page.get_by_role('button', name='Stop all').click()
    robots = served.fleet.cluster.robots.values()
    served.until(lambda: all(robot.agent.latch.by for robot in robots))
    page.locator('#banners').get_by_role('button', name='Release the stop').click()
    page.get_by_role('dialog').get_by_role('button', name='Release the stop').click()
    served.until(lambda: not any(robot.agent.latch.by for robot in robots))


def test_the_release_of_the_fleet_lists_and_leaves_the_stop_of_one_robot(page, served):
    open_desk(page, served)
    robots = served.fleet.cluster.robots
    name = served.fleet.cluster.world.robots[0]
    page.get_by_role('button', name='Stop all').click()
    expect(page.get_by_role('button', name='Release the stop').first).to_be_visible()
    find(page, name)
    page.get_by_role('button', name='Stop robot').click()
    expect(page.locator('#note')).to_contain_text(f'emergency stop of {name}')
    page.locator('#banners').get_by_role('button', name='Release the stop').click()
    expect(page.get_by_role('dialog').get_by_role('list')).to_contain_text(
        ['all robots: stopped by', f'{name}: stopped by'])
    page.get_by_role('dialog').get_by_role('button', name='Release the stop').click()
    served.until(lambda: [one for one, robot in robots.items() if robot.agent.latch.by] == [name])


@pytest.mark.tier('rotation')
def test_a_robot_that_stands_says_why_and_has_the_button_that_mends_it(page, served):
    open_desk(page, served)
    name = served.fleet.cluster.world.robots[0]
    find(page, name.removeprefix('r').lstrip('0'))
    expect(page.locator('#card h2')).to_contain_text(name)
    page.get_by_role('button', name='Stop robot').click()
    expect(page.locator('#card .why')).to_contain_text('emergency stop')
    page.locator('#card').get_by_role('button', name='Release the stop').click()
    page.get_by_role('dialog').get_by_role('button', name='Release the stop').click()
    served.until(lambda: not served.fleet.cluster.robots[name].agent.latch.by)


@pytest.mark.tier('rotation')
def test_an_aisle_is_blocked_by_two_clicks_and_opened_again(page, served):
    open_desk(page, served)
    first, last = SITE.storage[0], SITE.storage[1]
    page.get_by_role('button', name='Block', exact=True).click()
    click_place(page, first)
    click_place(page, last)
    page.get_by_role('button', name='Block selected').click()
    page.get_by_role('dialog').get_by_role('button', name='Block').click()

    def blocked():
        cluster = served.fleet.cluster
        return set(cluster.replicas[cluster.leader()].state.keeper.shut_nodes)
    served.until(lambda: {SITE.places[first].node, SITE.places[last].node} <= blocked())
    find(page, first)
    page.get_by_role('button', name='Unblock').click()
    served.until(lambda: SITE.places[first].node not in blocked())


def test_the_page_goes_on_by_itself_after_its_gateway_was_gone(page, served):
    open_desk(page, served)
    fleet, port = served.fleet, served.port
    served.close()
    expect(page.locator('#leader')).to_contain_text('Not connected')
    expect(page.locator('#banners')).to_contain_text('Connection lost')
    with ServedFleet(fleet=fleet, port=port) as again:
        expect_leader(page)
        expect(page.locator('#banners')).not_to_contain_text('Connection lost')
        before = page.evaluate('desk.fleet.time')
        again.until(lambda: fleet.epoch_s + fleet.clock() > before + 3.0)
        assert page.evaluate('desk.fleet.time') > before


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('served', [True], ids=['replicated'], indirect=True)
def test_a_dead_coordinator_is_shown_while_a_new_one_leads(page, served):
    open_desk(page, served)
    leader = served.do(served.fleet.cluster.leader)
    served.do(lambda: served.fleet.cluster.kill_replica(leader))
    expect(page.locator('#banners')).to_contain_text(f'Coordinator {leader} does not respond')
    expect_leader(page)
    page.locator('[data-kind=coordinator]').get_by_role('button', name='Acknowledge').click()
    expect(page.locator('[data-kind=coordinator]')).to_have_count(0)
    expect(page.locator('#leader')).to_have_text('Coordinator offline')
    served.do(lambda: served.fleet.cluster.start_replica(leader))
    expect(page.locator('#leader')).to_have_text('Running')


def test_the_slider_shows_the_fleet_as_it_was_and_comes_back(page, served):
    open_desk(page, served)
    served.until(lambda: served.fleet.clock() > 25.0)
    page.wait_for_function('() => Number(desk.past.slider.min) < -20')
    page.locator('#moment').fill('-10')
    expect(page.locator('#when')).to_contain_text('ago')
    expect(page.locator('#main')).to_have_attribute('data-past', 'true')
    page.wait_for_function('() => Math.abs(desk.past.fleet.time - desk.past.time) < 2')
    assert page.evaluate('desk.past.present - desk.past.time') > 5.0
    page.get_by_role('button', name='Live').click()
    expect(page.locator('#when')).to_have_text('now')


def key_set(tmp_path):
    """Return a key and the file that trusts it."""
    key = make_key('k', 'EdDSA')
    add_to_set(tmp_path / 'keys.json', key)
    return key, str(tmp_path / 'keys.json')


def test_a_viewer_signs_in_and_is_offered_nothing_that_its_role_forbids(page, tmp_path):
    key, keys_file = key_set(tmp_path)
    with ServedFleet(keys_file=keys_file) as served:
        page.goto(served.url)
        token = issue(key, 'eve', 'viewer', 'swarm', SITE.name, 600.0, time.time())
        page.get_by_label('Token').fill(token)
        page.get_by_role('button', name='Sign in').click()
        expect_leader(page)
        expect(page.locator('#stop')).to_be_disabled()
        robots = served.fleet.cluster.world.robots
        expect(page.get_by_role('list', name='Fleet status')).to_contain_text(f'/ {len(robots)} ')
        find(page, robots[0])
        expect(page.locator('#card dl')).to_be_visible()
        expect(page.locator('#card .acts button:enabled')).to_have_count(0)
        expect(page.get_by_role('button', name='Stop robot')).to_be_disabled()


def test_a_token_that_expires_is_asked_for_anew(page, tmp_path):
    key, keys_file = key_set(tmp_path)
    with ServedFleet(keys_file=keys_file, clock_leeway_s=0.0) as served:
        now_s = time.time()
        served.gateway.gate.wall_clock = lambda: now_s  # so that a slow page has time to sign in
        page.goto(served.url)

        def sign_in(life_s):
            page.get_by_label('Token').fill(issue(
                key, 'kim', 'operator', 'swarm', SITE.name, life_s, now_s))
            page.get_by_role('button', name='Sign in').click()
        sign_in(2.0)
        expect(page.get_by_role('dialog')).to_contain_text('expired')
        sign_in(600.0)
        expect_leader(page)
