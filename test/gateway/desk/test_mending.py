# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What goes wrong in a hall: the page names it rightly, and it is mended from there alone.

One fleet serves most tests, each of which leaves it as it was. They are staged beside the page and
mended on it.
"""

from dataclasses import replace
from math import hypot

from live_fleet import HALL, LiveFleet, ServedFleet
from looks import assert_plain_words, choose, expect_leader, open_desk
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.coordinator.state.saga import IN_DOUBT
from robot_swarm_orch.operations.insight.stalls import stalls_in
from robot_swarm_orch.sim.hardware.payload import PayloadDevice
from robot_swarm_orch.types import LoadReading, LoadStatus, Mode, Reason

pytestmark = pytest.mark.tier('commit')

DEAD, DOUBTFUL, LADEN, EMPTY, OTHER = ROBOTS = tuple(f'r{number:03}' for number in range(1, 6))
QUEUE_BOUND = 3


def new_fleet(replicated=False):
    """Return a fleet of five robots, few of whose orders may wait, behind a gateway."""
    # Without top-ups, which would send idle robots off in the middle of whichever test runs then.
    return ServedFleet(
        fleet=LiveFleet(len(ROBOTS), 5.0, replicated, queue_bound=QUEUE_BOUND, top_up_below=0.0))


@pytest.fixture(scope='module')
def served():
    """Return the fleet that most tests share."""
    with new_fleet() as made:
        yield made


@pytest.fixture
def fresh():
    """Return a fleet for a test that leaves a device with a load."""
    with new_fleet() as made:
        yield made


@pytest.fixture
def replicated():
    """Return a fleet with three coordinators."""
    with new_fleet(replicated=True) as made:
        yield made


@pytest.fixture
def desk(page, served):
    """Return the page; no order outlives a test."""
    open_desk(page, served)
    yield page
    cancel_all(page, served)


def cancel_all(page, served):
    """Cancel all orders that live."""
    for one in served.orders():
        page.evaluate("(id) => desk.link.call('DELETE', `/orders/${id}`).catch(() => {})",
                      one.order_id)


def tell(page, path, body=None):
    """Do what another person does meanwhile."""
    page.evaluate("([path, body]) => desk.link.call('POST', path, body)", [path, body or {}])


def order(page, **parts):
    """Hand an order in and return its id."""
    return page.evaluate('(order) => desk.acts.order(order)', {'priority': 100, **parts})[
        'order_id']


def reads(page, *words):
    """Wait until the card gives these words as the reason."""
    for word in words:
        expect(page.locator('#card .why')).to_contain_text(word)
    assert_plain_words(page)


def press(page, name, *dialog):
    """Press a button of the card, then those of the dialog that it opens."""
    page.locator('#card').get_by_role('button', name=name).first.click()
    for one in dialog:
        page.get_by_role('dialog').get_by_role('button', name=one).click()


def recover(page, button, answer, place=''):
    """Recover the chosen robot, about which one question is asked."""
    press(page, button)
    form = page.locator('#recovery')
    form.get_by_label(answer).check()
    if place:
        form.get_by_label('or type its name').fill(place)
    for name in ('Next', 'Confirm recovery', 'Done'):
        form.get_by_role('button', name=name).click()


def now(page, name):
    """Choose what needs attention from the list of that."""
    page.locator('#tab-now').click()
    page.locator('#list').get_by_role('button', name=name, exact=True).click()


def robot(served, name):
    """Return a robot of the virtual fleet."""
    return served.fleet.cluster.robots[name]


def is_at_rest(report):
    """Return whether a robot stands in the middle of a node."""
    x_m, y_m = HALL.xy[report.held[0]].tolist()
    return report.speed_mps == 0.0 and hypot(report.pose.x_m - x_m, report.pose.y_m - y_m) < 0.1


@pytest.mark.tier('rotation')
def test_a_blocked_aisle_is_opened(desk, served):
    shelf = HALL.storage[12]
    around = [HALL.node_names[node] for node in (
        HALL.places[shelf].node, *HALL.successors[HALL.places[shelf].node])]
    tell(desk, '/ways/block', {'nodes': around})
    wanted = order(desk, kind='go', drop=shelf)
    choose(desk, wanted)
    reads(desk, 'waits for a place', 'blocked')
    press(desk, 'Unblock')
    dialog = desk.get_by_role('dialog')
    expect(dialog.get_by_role('checkbox')).to_have_count(1)  # an aisle is one thing, not points
    dialog.get_by_role('button', name='Unblock').click()
    served.until(lambda: not served.state().keeper.shut_nodes)


def test_an_order_whose_drop_place_is_taken_gets_it_when_it_is_empty(desk, served):
    shelf = HALL.storage[3]
    tell(desk, f'/places/{shelf}/slot', {'is_occupied': True})
    choose(desk, order(desk, kind='move', pick=HALL.stations[0], drop=shelf))
    reads(desk, f'{shelf} holds a load')
    press(desk, f'Mark {shelf} empty')
    served.until(lambda: shelf not in served.state().slots.loads)


def test_a_load_that_a_robot_did_not_find_is_recorded_where_it_is(page, fresh, monkeypatch):
    shelf, other = HALL.storage[:2]
    monkeypatch.setattr(PayloadDevice, '_obstacle',
                        lambda _, request: 'no_load' * (request.place == shelf))
    open_desk(page, fresh)
    wanted = order(page, kind='move', pick=shelf, drop=HALL.stations[0], load_id='P')
    fresh.until(lambda: fresh.state().ledger.differences)
    page.locator('#tab-now').click()
    expect(page.locator('#list')).to_contain_text(f'found no load at {shelf}')
    choose(page, wanted)
    recover(page, 'Resolve difference_1', 'At another place', other)
    fresh.until(lambda: fresh.state().order(wanted).source == other)
    assert not page.complaints


def test_a_full_queue_says_so_and_what_holds_the_orders_back(desk, served):
    tell(desk, '/fleet/pause')
    first = [order(desk, kind='go', drop=place) for place in HALL.stations[:QUEUE_BOUND]][0]
    desk.evaluate(f"desk.acts.order({{kind: 'go', drop: '{HALL.stations[4]}'}})")
    expect(desk.locator('#note')).to_contain_text('queue full')
    now(desk, 'The order queue is full')
    expect(desk.locator('#page-orders').get_by_role('link', name=first)).to_be_visible()
    choose(desk, first)
    reads(desk, f'no robot can take it: {len(ROBOTS)} are paused')
    press(desk, 'Resume all')
    served.until(lambda: not served.state().waiting)


def test_a_pause_of_an_area_that_was_forgotten_is_found_and_ended(desk, served):
    tell(desk, '/areas/packing/pause')
    choose(desk, OTHER)
    reads(desk, 'paused it or its area')
    now(desk, 'packing')
    press(desk, 'Resume area packing')
    served.until(lambda: not served.state().pauses.areas)


def test_an_aisle_is_closed_by_its_name_and_opened_where_an_order_waits_for_it(desk, served):
    shelf = 'storage_03_1_02'
    choose(desk, shelf)
    press(desk, 'Close aisle_03', 'Close')
    served.until(lambda: served.state().keeper.shut_edges)
    now(desk, 'aisle_03')
    reads(desk, 'Closed')
    choose(desk, order(desk, kind='go', drop=shelf))
    reads(desk, 'waits for a place', 'unreachable')
    press(desk, 'Unblock')
    dialog = desk.get_by_role('dialog')
    expect(dialog.get_by_role('checkbox')).to_have_count(1)
    expect(dialog).to_contain_text('aisle_03')
    dialog.get_by_role('button', name='Unblock').click()
    served.until(lambda: not served.state().keeper.shut_edges)


@pytest.mark.tier('rotation')
def test_a_drained_robot_that_was_forgotten_is_found_and_gets_orders_again(desk, served):
    tell(desk, f'/robots/{OTHER}/drain')
    now(desk, OTHER)
    reads(desk, 'it is out of service, so it gets no orders')
    press(desk, f'Return {OTHER} to service', 'Return to service')
    served.until(lambda: not served.state().pauses.drained)


@pytest.mark.tier('rotation')
def test_a_robot_that_was_driven_by_hand_and_forgotten_is_given_back(desk, served):
    served.until(lambda: is_at_rest(robot(served, OTHER).report))
    tell(desk, f'/robots/{OTHER}/manual')
    choose(desk, OTHER)
    reads(desk, 'is in manual mode')
    press(desk, 'Automatic mode', 'Switch to automatic')
    served.until(lambda: robot(served, OTHER).report.mode == Mode.AUTOMATIC)


@pytest.mark.tier('rotation')
def test_an_empty_battery_with_no_way_to_a_charger(desk, served):
    chargers = [place.name for place in HALL.places.values() if place.kind.name == 'CHARGER']
    tell(desk, '/ways/block', {'nodes': chargers})
    index = robot(served, EMPTY).index

    def charge_to(level):
        served.fleet.cluster.world.battery[index] = level
    served.do(lambda: charge_to(0.04))
    choose(desk, EMPTY)
    reads(desk, 'its battery is at 4 %', 'Check that a charger is free')
    press(desk, 'Unblock')
    dialog = desk.get_by_role('dialog')
    for box in dialog.get_by_role('checkbox').all():
        box.check()
    dialog.get_by_role('button', name='Unblock').click()
    reads(desk, 'driving to', 'charger_')
    served.do(lambda: charge_to(1.0))


def test_a_robot_with_a_load_of_no_order_brings_it_away(page, fresh):
    desk, served = page, fresh
    open_desk(desk, served)
    device = served.fleet.cluster.world._payloads[robot(served, LADEN).index]
    served.until(lambda: robot(served, LADEN).report.goal < 0)

    def load():
        device._carrying = True
    served.do(load)  # somebody put it there
    choose(desk, LADEN)
    reads(desk, 'belongs to no order')
    recover(desk, f'Recover {LADEN}', 'On the robot', HALL.stations[1])
    served.until(lambda: [one.drop for one in served.orders()] == [HALL.stations[1]])


@pytest.mark.tier('rotation')
def test_a_load_in_doubt_is_settled_by_who_has_looked(page, fresh):
    desk, served = page, fresh
    open_desk(desk, served)
    cluster = served.fleet.cluster
    order(desk, kind='move', pick=HALL.storage[0], drop=HALL.stations[2], robot=DOUBTFUL)
    served.until(lambda: robot(served, DOUBTFUL).report.safety == Reason.PAYLOAD)
    truth = cluster.world.load

    def restart():
        cluster.kill_robot(DOUBTFUL)
        cluster.world.load = lambda index: truth(index) if index != robot(
            served, DOUBTFUL).index else LoadReading('', LoadStatus.IDLE, False)
        cluster.restart_robot(DOUBTFUL)
    served.do(restart)
    # The robot says it at once; the log has it when the leader has asked for its command again.
    served.until(lambda: any(one.state in IN_DOUBT for one in served.state().live.values()))
    choose(desk, DOUBTFUL)
    reads(desk, 'Check where the load')
    recover(desk, f'Recover {DOUBTFUL}', f'Still at {HALL.storage[0]}')


@pytest.mark.tier('rotation')
def test_a_dead_robot_is_cleared_and_enrolled_when_it_comes_back(desk, served, monkeypatch):
    cluster = served.fleet.cluster
    served.until(lambda: is_at_rest(robot(served, DEAD).report))
    at = HALL.node_names[robot(served, DEAD).report.held[0]]
    served.do(lambda: cluster.kill_robot(DEAD))
    served.until(lambda: served.state().robots[DEAD].lost)
    choose(desk, DEAD)
    reads(desk, 'is offline, and blocks')
    recover(desk, f'Recover {DEAD}', 'Off the lanes')
    keeper = served.state().keeper
    served.until(lambda: not keeper.enrolled[keeper.numbers[DEAD]])

    served.do(lambda: cluster.restart_robot(DEAD))
    reads(desk, 'waits to be brought back')
    # The fleet runs on while the page is clicked, and the robot may soon wait behind another one.
    reported, stepped = set(), cluster.judges.stepped

    def note_report():
        stepped()
        report = robot(served, DEAD).report
        reported.add((report.mode, report.safety))
    monkeypatch.setattr(cluster.judges, 'stepped', note_report)
    recover(desk, f'Bring back {DEAD}', 'At a point', at)
    served.until(lambda: (Mode.AUTOMATIC, Reason.NONE) in reported)


def test_an_order_that_a_dead_robot_holds_up_leads_to_its_recovery(page, fresh):
    open_desk(page, fresh)
    shelf = HALL.storage[3]
    order(page, kind='go', drop=shelf, robot=DEAD)

    def die_there():
        if HALL.places[shelf].node in robot(fresh, DEAD).report.held:
            fresh.fleet.cluster.kill_robot(DEAD)
        return fresh.state().robots[DEAD].lost
    fresh.until(die_there)
    held = order(page, kind='move', pick=shelf, drop=HALL.stations[0])
    page.evaluate("desk.router.go('orders', '~attention')")
    expect(page.get_by_role('link', name=held)).to_be_visible()
    choose(page, held)
    press(page, f'Recover {DEAD}')
    expect(page.locator('#recovery')).to_contain_text(f'Where is {DEAD} now?')


@pytest.mark.tier('rotation')
def test_an_uncertain_pose_is_not_shown_as_offline_and_an_operator_learns_who_may_act(page):
    with ServedFleet(1, local_role='operator') as served:
        world = served.fleet.cluster.world
        odometry = world.odometry
        world.odometry = lambda index: replace(odometry(index), pose_error_m=2.0)
        open_desk(page, served)
        choose(page, DEAD)
        expect(page.locator('#card .pill')).to_have_text('Position uncertain')
        press(page, f'Recover {DEAD}')
        expect(page.locator('#recovery')).to_contain_text('only an administrator')
        world.odometry = odometry
        expect(page.locator('#recovery')).to_contain_text('needs no recovery any more')


def test_two_fleets_under_one_name_are_told_and_stopped(desk, served):
    picture = served.fleet.cluster.picture
    served.fleet.cluster.picture = lambda: replace(picture(), logs=frozenset({'one', 'two'}))
    choose(desk, OTHER)
    reads(desk, 'is the name of two fleets', 'one of them needs another name')
    del served.fleet.cluster.picture


def test_without_consensus_the_page_says_who_is_missing_and_who_obeys_a_stop(page, replicated):
    desk, served = page, replicated
    open_desk(desk, served)
    cluster = served.fleet.cluster
    dead = served.do(lambda: [cluster.leader()])
    dead += [name for name in cluster.replicas if name not in dead][:1]
    served.do(lambda: [cluster.kill_replica(name) for name in dead])
    expect(desk.locator('#leader')).to_contain_text('Control down')
    expect(desk.locator('#banners')).to_contain_text('Fleet control is down')
    choose(desk, OTHER)
    reads(desk, 'fleet control is down', f'restart the coordinators {", ".join(sorted(dead))}')
    desk.get_by_role('button', name='Stop all').click()
    expect(desk.locator('#note')).to_contain_text(
        f'{len(ROBOTS)} of {len(ROBOTS)} robots confirmed')
    desk.get_by_role('button', name='Release the stop').first.click()
    desk.get_by_role('dialog').get_by_role('button', name='Release the stop').click()
    expect(desk.locator('#note')).to_contain_text('release of the emergency stop')
    served.do(lambda: [cluster.start_replica(name) for name in dead])
    expect_leader(desk)


@pytest.mark.tier('rotation')
def test_a_stall_needs_attention_until_the_robot_in_the_way_is_resumed(page, fresh):
    open_desk(page, fresh)
    shelf = HALL.storage[3]
    node = HALL.places[shelf].node
    order(page, kind='go', drop=shelf, robot=DEAD)
    fresh.until(lambda: node in robot(fresh, DEAD).report.held)
    tell(page, f'/robots/{DEAD}/pause')
    order(page, kind='go', drop=shelf, robot=OTHER)
    fresh.until(lambda: stalls_in(fresh.fleet.cluster.picture().waits))
    row = page.locator('#needs li', has_text=f'{OTHER} is stuck')
    expect(row).to_contain_text(f'{DEAD} was paused or stopped by an operator')
    row.get_by_role('button', name=f'Resume {DEAD}').click()
    page.get_by_role('dialog').get_by_role('button', name=f'Resume {DEAD}').click()
    expect(row).to_have_count(0)
