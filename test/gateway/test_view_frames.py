# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Frames of all robots: what changes add up to is what a full frame says, now and in the past."""

import json

from hypothesis import given, settings, strategies as st
from robot_swarm_orch.gateway.frames import Frames, SILENT_S
from robot_swarm_orch.types import FleetView, LastPlace, Mode, Pose, Reason, Report

PERIOD_S = 0.2


def report(robot, x_m=0.0, speed_mps=0.0, held=(1,), safety=Reason.NONE, battery=0.5):
    """Return a robot's report."""
    return Report(robot, 1, 1, Mode.AUTOMATIC, 0, tuple(held), (), Pose(x_m, 2.0, 1.5),
                  speed_mps, safety=safety, battery=battery)


class Viewer:
    """Folds frames as any client does."""

    def __init__(self):
        self.names, self.places, self.facts, self.number = [], {}, {}, None

    def take(self, frame):
        """Take a frame in."""
        content = json.loads(frame.text)
        if content.get('is_full'):
            self.names, self.places, self.facts = [], {}, {}
        else:
            assert content['number'] == self.number + 1
        self.number = content['number']
        self.names += content.get('names', [])
        numbers = content['places']
        for at in range(0, len(numbers), 5):
            self.places[numbers[at]] = numbers[at + 1:at + 5]
        for index, facts in content.get('facts', {}).items():
            self.facts.setdefault(int(index), {}).update(facts)

    @property
    def known(self):
        """Return everything by the robots' names."""
        return {name: (self.places.get(index), self.facts.get(index))
                for index, name in enumerate(self.names)}


def seen(*frames):
    """Return what a viewer knows after some frames."""
    viewer = Viewer()
    for frame in frames:
        viewer.take(frame)
    return viewer.known


HEARD = st.lists(st.lists(st.builds(
    report, st.sampled_from(['r1', 'r2', 'r3']), st.floats(-5.0, 5.0), st.floats(0.0, 1.5),
    st.lists(st.integers(0, 9), max_size=3), st.sampled_from([Reason.NONE, Reason.AUTHORITY]),
    st.sampled_from([0.5, float('nan')])), max_size=4), min_size=1, max_size=60)


@settings(max_examples=50, deadline=None)
@given(HEARD, st.data())
def test_who_follows_the_changes_knows_what_a_full_frame_says(heard, data):
    frames, full, changes = Frames(), [], []
    for number, reports in enumerate(heard):
        for one in reports:
            frames.hear_report(one)
        changes.append(frames.make(100.0 + number * PERIOD_S))
        full.append(frames.full())
    begin = data.draw(st.integers(0, len(heard) - 1))
    assert seen(full[begin], *changes[begin + 1:]) == seen(full[-1])


@settings(max_examples=50, deadline=None)
@given(HEARD, st.data())
def test_the_past_is_told_as_it_was_seen(heard, data):
    frames, full = Frames(), []
    for number, reports in enumerate(heard):
        for one in reports:
            frames.hear_report(one)
        frames.make(100.0 + number)
        full.append(frames.full())
    moment = data.draw(st.integers(0, len(heard) - 1))
    assert seen(*frames.since(100.0 + moment, 100.0 + moment)) == seen(full[moment])


def test_a_robot_that_stands_costs_nothing():
    frames = Frames()
    for number in range(3):
        frames.hear_report(report('r1'))
        frame = frames.make(number * PERIOD_S)
    assert json.loads(frame.text) == {'number': 3, 'time': 0.4, 'places': []}


def test_a_robot_that_falls_silent_and_one_that_was_never_heard_are_said_to_be_unheard():
    frames = Frames()
    frames.hear_view(FleetView(1, 'c1', 5, 0, ('c1',), ('r1', 'r2'), (Mode.AUTOMATIC, Mode.LOST),
                               (), 0, 0, 0))
    frames.hear_report(report('r1'))
    told = seen(frames.make(10.0)._replace(text=frames.full().text))
    assert (told['r1'][1]['is_heard'], told['r2'][1]['is_heard']) == (True, False)
    frames.make(10.1 + SILENT_S)
    assert not seen(frames.full())['r1'][1]['is_heard']


def test_an_offline_robot_that_changes_mode_and_place_at_once_is_shown_with_both():
    frames, changes = Frames(), []
    for time_s, (mode, node) in enumerate([(Mode.LOST, 3), (Mode.AUTOMATIC, 7)]):
        frames.hear_view(FleetView(1, 'c1', 5, 0, ('c1',), ('r1',), (mode,), (), 0, 0, 0,
                                   silent=(LastPlace('r1', node, float(node), 0.0),)))
        change = frames.make(float(time_s))
        changes.append(change if changes else frames.full())
    assert seen(*changes) == seen(frames.full())
    facts = seen(*changes)['r1'][1]
    assert (facts['mode'], facts['held']) == ('automatic', [7])


def test_frames_that_are_too_old_are_forgotten():
    frames = Frames(kept_s=60.0)
    for second in range(200):
        frames.make(float(second))
    assert 199.0 - 60.0 - 10.0 <= frames.oldest_s <= 199.0 - 60.0
    assert frames.since(0.0, 1.0) == []


def test_nothing_is_kept_where_nobody_looks_back():
    frames = Frames(kept_s=0.0)
    frames.make(1.0)
    assert frames.oldest_s is None
