# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What robots tell each other of the floor: everybody comes to know the same, whatever is lost."""

from math import inf

from edge_rig import line_site, Rig
from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.obstacle_reports import (
    ANYWHERE, LASTS_S, ObstacleBoard, OwnObstacles, SIGHTINGS_MAX)
from robot_swarm_orch.types import CommandKind, FloorNews, Outcome, Sighting

ROBOTS = ('r1', 'r2', 'r3')


@st.composite
def some_news(draw):
    """Return news as three robots may have written them: one content for each number."""
    written = []
    for robot in ROBOTS:
        for seq in range(draw(st.integers(0, 3))):
            nodes = draw(st.lists(st.integers(0, 4), max_size=3, unique=True))
            written.append(FloorNews(robot, seq, tuple(
                Sighting(node, draw(st.sampled_from(['', 'box'])),
                         float(draw(st.integers(0, 100))), draw(st.integers(ANYWHERE, 1)))
                for node in nodes)))
    return written


def known(news, now_s=200.0):
    """Return what a board knows after some news."""
    board = ObstacleBoard()
    for one in news:
        board.hear(now_s, one)
    return dict(board.blocked(now_s))


@pytest.mark.tier('commit')
@given(some_news(), st.randoms(use_true_random=False))
def test_order_and_repetition_of_news_do_not_matter(news, rng):
    again = news + [rng.choice(news) for _ in news]
    rng.shuffle(again)
    assert known(again) == known(news)


@pytest.mark.tier('commit')
@given(some_news(), some_news())
def test_who_passes_on_what_it_knows_passes_all_of_it(ours, theirs):
    merged = ObstacleBoard()
    for one in ours:
        merged.hear(200.0, one)
    for one in merged.all_news(200.0):
        assert not merged.hear(200.0, one)  # it knows that already
    assert known([*merged.all_news(200.0)]) == known(ours)


def test_the_last_look_at_a_node_counts_whoever_had_it():
    board = ObstacleBoard()
    board.hear(10.0, FloorNews('r1', 1, (Sighting(7, 'pallet', 2.0),)))
    assert board.blocked(10.0) == {(ANYWHERE, 7): ('pallet', 8.0, 'r1')}
    board.hear(11.0, FloorNews('r2', 1, (Sighting(7, '', 0.0),)))
    assert not board.blocked(11.0)
    board.hear(12.0, FloorNews('r3', 1, (Sighting(7, 'pallet', 5.0),)))  # it came late
    assert not board.blocked(12.0)


def test_what_was_seen_is_forgotten_after_a_while():
    board = ObstacleBoard()
    board.hear(0.0, FloorNews('r1', 1, (Sighting(7, 'pallet', 0.0),)))
    assert board.blocked(LASTS_S - 0.1) and not board.blocked(LASTS_S + 0.1)


def test_something_new_is_told_several_times_and_then_now_and_then():
    notes, told = OwnObstacles('r1', ObstacleBoard()), []
    assert notes.due(0.0, 1).asks
    notes.note(1.0, 7, 'pallet')
    for tick in range(10, 130):
        news = notes.due(0.1 * tick, 1)
        if news is not None:
            told.append(round(0.1 * tick, 1))
    assert told[:4] == [1.0, 1.2, 1.3, 1.6] and len(told) == 6
    assert notes.board.blocked(13.0)


def test_a_robot_that_has_not_joined_says_nothing():
    notes = OwnObstacles('r1', ObstacleBoard())
    notes.note(0.0, 7, 'pallet')
    assert notes.due(5.0, 0) is None


def test_news_stay_small():
    notes = OwnObstacles('r1', ObstacleBoard())
    for node in range(100):
        notes.note(0.1 * node, node, 'box')
    news = notes.due(20.0, 1)
    assert [one.node for one in news.sightings] == list(range(100 - SIGHTINGS_MAX, 100))


def test_what_was_seen_where_the_robots_own_site_has_no_node_changes_no_way():
    rig = Rig(line_site(4), RobotConfig(scan_required=False), 0)
    rig.agent.notes.board.hear(0.0, FloorNews('r2', 1, (Sighting(99, 'pallet', 0.0),)))
    rig.run(1.0)
    rig.send(CommandKind.GO, 3)
    assert rig.run(60.0, lambda: any(ack.outcome == Outcome.DONE for ack in rig.acks)) < inf


def test_a_report_costs_more_while_it_is_confirmed_and_less_while_nobody_looks():
    board, site, delays_s = ObstacleBoard(), line_site(4), []
    for second in range(0, 31, 5):  # as an earlier release reports: without a duration
        board.hear(second, FloorNews('r1', second, (Sighting(2, 'something', 0.0, 1),)))
        delays_s.append(board.delays(second, site)[2, 1])
    assert delays_s == sorted(delays_s) and delays_s[0] < 15.0 < 60.0 < delays_s[-1]
    assert board.closed(30.0, site) == {(1, 2), (2, 1)} and not board.closed(40.0, site)
    assert board.delays(120.0, site)[1, 2] < delays_s[-1]


def test_a_source_may_state_when_an_obstacle_ends_or_that_it_can_be_passed():
    source, board = OwnObstacles('tracker', ObstacleBoard()), ObstacleBoard()
    source.report(0.0, (0, 1), 'forklift', remaining_s=40.0)
    source.report(0.0, (2, 3), 'carton', passing_s=4.0, since_s=-600.0)
    board.hear(100.0, source.due(0.0, 1))
    assert board.closed(100.0, line_site(4)) == {(0, 1), (1, 0)}
    assert [one.delay_s(110.0) for one in board.reports(110.0).values()] == [30.0, 4.0]
    assert list(board.reports(141.0)) == [(2, 3)]
