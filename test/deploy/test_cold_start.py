# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
After a power cut, the fleet finishes its orders with no command typed.

Machines, links and addresses come up in a seeded order, with clocks that are wrong until they are
stepped. Odd seeds boot a real systemd. Under even ones nothing starts a process again, so each
node has to recover by itself. What was picked and dropped is judged by the bases' own records.
"""

from math import dist
from random import Random
import time

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from booted_machine import BootedMachine  # noqa: E402, I100
from cold_site import ColdSite, Part, PLACES  # noqa: E402
from installed_site import Machine  # noqa: E402

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.real_time]

HOUR_S = 3600.0
DRIVING = Part('', 'driving')  # among the parts: those that follow wait until a robot moves


def draw_clock_errors(site, rng):
    """Return how wrong each clock is at boot [s]. Machines with equal errors can work together."""
    errors = (-time.time() + 100.0, -2 * HOUR_S, -120.0, -10.0, 10.0, 120.0, 2 * HOUR_S,
              400 * 24 * HOUR_S)
    common = rng.choice(errors)
    if rng.random() < 0.3:
        return dict.fromkeys(site.machines, common)
    return {name: rng.choice((0.0, common, rng.choice(errors))) for name in site.machines}


def draw_parts(site, rng, clock_errors):
    """Return all that has to come up, in some order."""
    parts = [Part(name, kind) for name in site.machines
             for kind in ('power', 'link', 'address', 'clock')]
    parts += [Part(name, 'docker0') for name in site.machines if rng.random() < 0.3]
    rng.shuffle(parts)
    if len(set(clock_errors.values())) == 1:  # the fleet works, until the time server comes up
        parts.insert(0, DRIVING)
        last = ('driving', 'clock')
    else:
        last = rng.choice((('link',), ('address',), ('clock',), ()))
    return sorted(parts, key=lambda part: part.kind in last)


def lifts_of(site, order):
    """Return (robot, action, place, steady time) of all that the bases did for an order."""
    return [(robot, action, next((name for name, at in PLACES.items()
                                  if dist(at, (x, y)) < 0.3), (x, y)), time_s)
            for robot in site.robots
            for order_id, action, x, y, time_s in site.truth(robot)['lifts'] if order_id == order]


def wait_for_motion(site):
    """Wait until a robot drives or lifts."""
    before = list(map(site.truth, site.robots))
    site.until(lambda: before != list(map(site.truth, site.robots)), 'a robot moves')


def start_orders(site, seed, rng):
    """Submit an order for each robot; return the orders at a seeded moment of their way."""
    orders = {f'seed{seed}-{number}': (f'in_{number}', f'out_{number}')
              for number in range(1, len(site.robots) + 1)}
    site.hold_drops()
    starts = {robot: site.truth(robot)['pose'][:2] for robot in site.robots}
    for order, (pick, drop) in orders.items():
        site.until(lambda: site.request('POST', '/v1/orders', json={
            'order_id': order, 'kind': 'move', 'pick': pick, 'drop': drop}).is_success, order)
    site.until(lambda: any(dist(start, site.truth(robot)['pose'][:2]) > 1.5
                           for robot, start in starts.items()), 'a robot is under way')
    restarts = site.restarts()
    for name in site.machines:
        site.bring_up(Part(name, 'usb0'))
    if rng.random() < 0.6:
        site.until(lambda: any(lifts_of(site, order) for order in orders), 'a pick')
    time.sleep(rng.uniform(1.0, 2.5))  # the moment of the fault, not a wait for anything
    assert site.restarts() == restarts, 'an irrelevant interface has disturbed a working fleet'
    return orders


def come_up(site, rng, clock_errors, parts, late_share):
    """Let the parts come up; a share waits until the machine's nodes have begun without them."""
    for name, error_s in clock_errors.items():
        site.set_clock(name, error_s)
    powered = set()
    for part in parts:
        if part == DRIVING:
            wait_for_motion(site)
            continue
        if rng.random() < late_share and part.machine in powered:
            site.until(lambda: site.has_started_dds(part.machine), f'DDS on {part.machine}')
        time.sleep(rng.uniform(0.0, 0.5))
        print(f'{time.strftime("%X")} {part}')
        site.bring_up(part)
        if part.kind == 'power':
            powered.add(part.machine)


def assert_done_once(site, orders):
    """Wait for the orders; each must have one pick and one drop, by one robot, at its places."""
    def state(order):
        answer = site.request('GET', f'/v1/orders/{order}')
        return answer.is_success and answer.json()['status']['state']
    for order in orders:
        site.until(lambda: len(lifts_of(site, order)) >= 2, f'the drop of {order}')
        site.until(lambda: state(order) == 'done', f'{order} is done')
    for order, (pick, drop) in orders.items():
        lifts = [lift[:3] for lift in lifts_of(site, order)]
        assert lifts == [(lifts[0][0], 'pick', pick), (lifts[0][0], 'drop', drop)]
    assert not any(site.truth(robot)['carrying'] for robot in site.robots)


def last_start_s(site, orders):
    """Return when the last robot ended its last standstill before its drop [steady s]."""
    drops = [lifts_of(site, order)[-1] for order in orders]
    return max(start_s for robot, _, _, dropped_s in drops
               for start_s in site.truth(robot)['starts_s'] if start_s <= dropped_s)


def cold_start(site, seed, record_property, clock_errors=None, parts=None, late_share=0.8):
    """Cut the power while orders are under way, and see them through."""
    rng = Random(seed)
    orders = start_orders(site, seed, rng)
    site.cut_power()
    assert all(len(lifts_of(site, order)) < 2 for order in orders)
    clock_errors = clock_errors or draw_clock_errors(site, rng)
    print(f'clock errors: {clock_errors}')
    come_up(site, rng, clock_errors, parts or draw_parts(site, rng, clock_errors), late_share)
    complete_s = time.monotonic()
    assert_done_once(site, orders)
    resumed_s = max(0.0, last_start_s(site, orders) - complete_s)
    record_property('resumed_s', resumed_s)
    print(f'seed {seed}: all robots drove {resumed_s:.1f} s after the last part came up')


@pytest.mark.tier('commit')
def test_a_late_switch_and_then_a_clock_that_is_set_back(tmp_path, record_property):
    with ColdSite(tmp_path, 1, on_dds=['r001']) as site:
        site.commission()
        parts = [Part(name, kind) for kind in ('address', 'power', 'link', 'clock')
                 for name in site.machines]
        parts.insert(-2, DRIVING)
        cold_start(site, 1, record_property, dict.fromkeys(site.machines, 2 * HOUR_S), parts, 1.0)


@pytest.fixture(scope='module')
def site(request, tmp_path_factory):
    with ColdSite(tmp_path_factory.mktemp('site'), 3, ['r001'], ['r002'], request.param) as made:
        made.commission()
        yield made


@pytest.mark.parametrize('site', [BootedMachine], ids=['systemd'], indirect=True)
@pytest.mark.parametrize('seed', range(1, 21, 2))
def test_orders_finish_exactly_once_under_systemd(site, seed, record_property):
    cold_start(site, seed, record_property)
    for robot in site.robots:
        assert site.machines[robot].show('swarm-watchdog', 'SubState') == 'running'


@pytest.mark.parametrize('site', [Machine], ids=['bare'], indirect=True)
@pytest.mark.parametrize('seed', range(2, 21, 2))
def test_orders_finish_exactly_once_without_a_supervisor(site, seed, record_property):
    cold_start(site, seed, record_property)
