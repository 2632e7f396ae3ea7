# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Idle robots wait where the next loads are expected: where the latest ones were taken up."""

from collections import Counter

import pytest
from robot_swarm_orch.coordinator.assignment.allocation import Candidate
from robot_swarm_orch.coordinator.assignment.demand import ENOUGH, foreseen
from robot_swarm_orch.coordinator.assignment.parking import places_to_park
from robot_swarm_orch.coordinator.state.records import OrderRecord, RobotRecord
from robot_swarm_orch.site import load_site
from view_rig import View

WEST, EAST = 'storage_01_1_01', 'storage_12_1_01'


@pytest.fixture(scope='module')
def hall():
    """Return what parking needs of a replica's parts, in a hall 44 m long."""
    site = load_site({'name': 'hall', 'warehouse': {'columns': 12, 'blocks': 1}})
    return View(site, ()).parts


def loads(*picks):
    """Return orders that ended, the newest last; '': one without a load."""
    return [OrderRecord(f'o{number}', '', 1, pick, '', '', 100, 0.0, 0)
            for number, pick in enumerate(picks)]


def idle_at(hall, place, count, parking=''):
    """Return idle robots that stand at a place, and their records."""
    robots = [Candidate(f'r{number}', hall.site.places[place].node, 0.0)
              for number in range(count)]
    return robots, {robot.name: RobotRecord(parking=parking) for robot in robots}


def parked_x_m(hall, place, count, latest):
    """Return where robots go from a place, as metres from the western wall, in their order."""
    robots, _ = idle_at(hall, place, count)
    view = View(hall.site, [robot.node for robot in robots], now_s=10.0)
    sent = places_to_park(view, robots, latest=latest)
    assert len({name for _, name in sent}) == count, 'each has a place of its own'
    return sorted(float(hall.site.xy[hall.site.places[name].node][0]) for _, name in sent)


def test_where_half_of_the_loads_came_from_half_of_the_robots_wait(hall):
    x_m = parked_x_m(hall, WEST, 4, loads(*[WEST, EAST] * ENOUGH))
    assert x_m[1] < 10.0 and x_m[2] > 34.0
    x_m = parked_x_m(hall, WEST, 4, loads(*[WEST, WEST, WEST, EAST] * ENOUGH))
    assert x_m[2] < 10.0 and x_m[3] > 34.0


def test_robots_follow_when_loads_come_from_elsewhere(hall):
    assert parked_x_m(hall, WEST, 2, loads(*[WEST] * ENOUGH, *[EAST] * 2))[0] > 34.0


def test_after_too_few_loads_robots_park_at_the_nearest_place(hall):
    nearest = parked_x_m(hall, WEST, 2, ())
    assert nearest[1] < 10.0
    few = [EAST] * (ENOUGH - 1)
    assert parked_x_m(hall, WEST, 2, loads(*few)) == nearest
    assert parked_x_m(hall, WEST, 2, loads(*few, '', 'a place that the site no longer has')) == \
        nearest
    assert parked_x_m(hall, WEST, 2, loads(*few, EAST)) != nearest


def test_who_waits_near_a_load_already_leaves_the_others_to_the_rest(hall):
    robots, records = idle_at(hall, WEST, 2)
    east = hall.site.places[EAST].node
    records['r1'].parking = EAST  # it is on its way there
    goals = foreseen(loads(*[WEST, EAST] * ENOUGH), robots, records, hall.site, hall.travel)
    assert goals == {'r0': hall.site.places[WEST].node, 'r1': east}


def test_orders_by_load_count_for_the_places_where_their_loads_were(hall):
    orders = loads(*[''] * ENOUGH)
    for turn, order in enumerate(orders, 1):
        order.turn, order.origin = turn, EAST
    goals = foreseen(orders, *idle_at(hall, WEST, 1), hall.site, hall.travel)
    assert goals == {'r0': hall.site.places[EAST].node}


def test_there_may_be_more_robots_than_loads_known(hall):
    robots, records = idle_at(hall, WEST, ENOUGH + 5)
    goals = foreseen(loads(*[EAST] * ENOUGH), robots, records, hall.site, hall.travel)
    assert Counter(goals.values()) == {hall.site.places[EAST].node: ENOUGH}
