# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The next seconds of a way go by who will be where, and are a legal way whatever is told."""

from math import inf, pi

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing import look_ahead
from robot_swarm_orch.routing.forecast import Forecast
from robot_swarm_orch.routing.look_ahead import Outlook
from robot_swarm_orch.routing.planning import drive_time_s, Planner
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Ways

SIDE, STEP_S = 7, 2.0  # nodes are 3 m apart


def grid(**more):
    cells = [(x, y) for y in range(SIDE) for x in range(SIDE)]
    return load_site({
        'nodes': {f'{x},{y}': [3.0 * x, 3.0 * y] for x, y in cells},
        'edges': [[f'{x},{y}', f'{u},{v}'] for x, y in cells
                  for u, v in ((x + 1, y), (x, y + 1)) if max(u, v) < SIDE], **more})


DIRECTED, OPEN = (Planner(site, RobotConfig()) for site in (grid(), grid(against_cost_s=0)))


def at(*cells):
    return tuple(x + SIDE * y for x, y in cells)


def row(y, *xs):
    return at(*((x, y) for x in xs))


def told(*ways, start_s=0.0):
    return Ways(sum(ways, ()), bytes(map(len, ways)), (start_s,) * len(ways))


def way(planner, start, goal, ways, yaw=0.0, own=-1, known=(), age_s=0.0, barred=()):
    return planner.look_ahead.way(planner.table_ahead(goal, {}, barred, b''),
                                  Outlook(ways, own, age_s), planner.ways_out(start, yaw), 0.0,
                                  known)


def test_a_forecast_drives_each_way_with_its_corners_and_stays_at_its_end():
    ways = Ways((*at((0, 0), (1, 0), (1, 1), (1, 1)), *at((1, 2), (1, 1))), bytes((4, 0, 2)),
                (-0.5, 0.0, 7.0))
    forecast = Forecast(ways, OPEN.site.xy, 1.5, 1.25)
    corner, end = at((1, 0), (1, 1))
    assert forecast.visits(corner) == [pytest.approx([0, 1.5, 2.75, 0, 0, 1])]
    assert forecast.visits(end) == [pytest.approx([0, 4.75, 8.25, corner, 0, 0]),
                                    pytest.approx([2, 9.0, 9.0, *at((1, 2)), 0, -1])]
    assert forecast.visits(48) == []


def test_followers_have_yet_to_pass_where_a_robot_is():
    forecast = Forecast(told(row(0, 0, 1, 2, 3), (), row(0, 2, 3, 4), row(0, 3, 4)),
                        OPEN.site.xy, 1.5, 1.25)
    assert [forecast.followers(robot) for robot in (2, 3)] == [{0}, {0, 2}]
    assert not any(map(forecast.followers, (-1, 0, 1, 4)))


AGAINST = next(row(y, *range(1, 6)) for y in (2, 3) if row(y, 1, 2) in DIRECTED.site.against)


def test_a_robot_drives_against_a_street_unless_somebody_comes():
    start, goal = AGAINST[0], AGAINST[-1]
    assert DIRECTED.route(start, 0.0, goal) != AGAINST, 'who knows nothing keeps to directions'
    assert way(DIRECTED, start, goal, told(())) == AGAINST
    assert way(DIRECTED, start, goal, told(AGAINST[1:])) == AGAINST, 'one ahead does no harm'
    towards = told(AGAINST[::-1])
    assert not set(way(DIRECTED, start, goal, towards)) & set(AGAINST[1:-1])
    assert way(DIRECTED, start, goal, towards, own=0) == AGAINST, 'nobody meets itself'
    assert way(DIRECTED, start, goal, towards, age_s=30.0) == AGAINST, 'that one has long gone'


def loads_of(site, route, load):
    lanes = set(zip(route, route[1:]))
    return bytes(load * ((a, b) in lanes) for a, ends in enumerate(site.successors) for b in ends)


def direction_costs_s(loads):
    """Return what the direction of a lane costs against its derived one, and along it."""
    costs_s, (a, b) = DIRECTED.table_ahead(0, {}, (), loads).against_s, AGAINST[:2]
    return costs_s[DIRECTED.graph.arc(a, b)], costs_s[DIRECTED.graph.arc(b, a)]


def test_traffic_strengthens_or_reverses_the_preferred_direction_of_its_own_lanes():
    site, (empty_s, along_s) = DIRECTED.site, direction_costs_s(b'')
    assert empty_s > along_s == 0.0
    assert direction_costs_s(loads_of(site, row(6, *range(SIDE)), 40)) == (empty_s, 0.0)
    against_s, along_s = direction_costs_s(loads_of(site, AGAINST[::-1], 40))
    assert against_s > 3.0 * empty_s and along_s == 0.0
    against_s, along_s = direction_costs_s(loads_of(site, AGAINST, 40))
    assert against_s == 0.0 and along_s > empty_s


def test_an_aisle_reaches_from_junction_to_junction_and_has_the_stronger_preference():
    rungs = (0, 1, 7, 8)
    site = load_site({
        'nodes': {f'{side}{x}': [3 * x, y] for side, y in (('a', 0), ('b', 3)) for x in range(9)},
        'edges': [*([f'{side}{x}', f'{side}{x + 1}'] for side in 'ab' for x in range(8)),
                  *([f'a{x}', f'b{x}'] for x in rungs)]})
    graph = Planner(site, RobotConfig()).graph
    middle, mouth, rung = ([graph.arc(*map(site.node_named, ends[::way])) for way in (1, -1)]
                           for ends in (('a3', 'a4'), ('a1', 'a2'), ('a1', 'b1')))
    assert graph.meetings.aisle_s[middle + mouth + rung] == pytest.approx([12] * 4 + [2] * 2)
    against_s = graph.meetings.against_s(b'')
    assert against_s[middle].max() > against_s[rung].max() > 0.0


@given(st.binary(min_size=DIRECTED.graph.count, max_size=DIRECTED.graph.count))
@settings(max_examples=30, deadline=None)
def test_no_traffic_makes_a_lane_cheaper_than_its_time_or_exceeds_the_sites_limit(loads):
    for planner in (DIRECTED, OPEN):
        table = planner.table_ahead(0, {}, (), loads)
        assert 0.0 == table.against_s.min() <= table.against_s.max() <= planner.site.against_cost_s
        assert (table.cost_s - table.against_s >= planner.graph.plain_s - 1e-9).all()


@pytest.mark.parametrize('crossed, by', [((3, 1), (1, 3)), ((1, 3), (3, 1))])
def test_of_two_equal_ways_a_robot_takes_the_one_that_nobody_crosses_just_then(crossed, by):
    (x, y), (start, goal) = crossed, at((1, 1), (4, 4))
    across = at((x, y - 1), crossed, (x, y + 1)) if x == 3 else row(y, x - 1, x, x + 1)
    assert at(by)[0] in way(OPEN, start, goal, told(across, start_s=STEP_S + 1.0), pi / 4)
    known = way(OPEN, start, goal, told(()), 0.0 if x == 3 else pi / 2)
    assert at(crossed)[0] in known
    assert way(OPEN, start, goal, told(across, start_s=12.0), pi / 4, known=known) == known


def test_no_crowd_drives_a_robot_into_a_node_that_is_blocked():
    start, goal = AGAINST[0], AGAINST[-1]
    beside = {node: 600.0 for node in range(SIDE * SIDE) if node not in AGAINST}
    found = DIRECTED.look_ahead.way(
        DIRECTED.table_ahead(goal, beside, (), b''),
        Outlook(told(*[AGAINST[::-1]] * 200), -1, 0.0), DIRECTED.ways_out(start, 0.0), 0.0)
    assert found == AGAINST


walks = st.lists(st.lists(st.integers(0, SIDE * SIDE + 3), max_size=20).map(tuple), min_size=1,
                 max_size=12)
nodes = st.integers(0, SIDE * SIDE - 1)


@pytest.mark.tier('commit')
@given(walks, st.lists(nodes, min_size=2, max_size=2, unique=True), st.floats(-60.0, 60.0),
       st.sets(st.sampled_from(sorted(DIRECTED.site.against)), max_size=30))
@settings(max_examples=150, deadline=None)
def test_whatever_is_told_a_way_is_found_just_if_there_is_one_and_is_legal(ways, ends, start_s,
                                                                           barred):
    barred |= {edge[::-1] for edge in barred}
    found = way(DIRECTED, *ends, told(*ways, start_s=start_s), barred=barred)
    assert bool(found) == (DIRECTED.cost_s(ends[0], 0.0, ends[1], None, barred) < inf)
    assert not found or [found[0], found[-1]] == ends
    assert all(DIRECTED.site.is_edge(*edge) and edge not in barred
               for edge in zip(found, found[1:]))


@pytest.mark.tier('commit')
@given(st.lists(nodes, min_size=2, max_size=2, unique=True), st.sampled_from((0.0, pi / 2)))
@settings(deadline=None)
def test_alone_on_open_streets_a_robot_finds_a_way_as_quick_as_the_table(ends, yaw):
    site = OPEN.site
    ahead, plain = way(OPEN, *ends, told(()), yaw), OPEN.route(ends[0], yaw, ends[1])
    assert drive_time_s(site, ahead, yaw, OPEN.robot) == pytest.approx(
        drive_time_s(site, plain, yaw, OPEN.robot))


def test_a_search_that_is_cut_short_takes_the_table_for_the_rest(monkeypatch):
    monkeypatch.setattr(look_ahead, '_ARCS_MAX', 1)
    found = way(DIRECTED, 0, SIDE * SIDE - 1, told(()))
    assert (found[0], found[-1], len(found)) == (0, SIDE * SIDE - 1, 2 * SIDE - 1)
