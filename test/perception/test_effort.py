# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot that lacks time looks with lighter models, then at fewer images, and finds back."""

from dataclasses import replace

from fake_session import FakeSession, METADATA
from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.perception.onboard.cpu_budget import CALM_MAX_S, CALM_S, CpuBudget, REST_S
from robot_swarm_orch.perception.onboard.model_fallback import ModelFallback
from robot_swarm_orch.perception.onboard.perception import LaneModel, LaneWatch
from test_perception import CONFIG, image, odometry

LOOK_S, PERIOD_S = 0.05, 1.0
SLOW_S, QUICK_S = 0.06, 0.01


def run(effort, took_s, seconds, now_s=0.0):
    """Look once a second; took_s: step -> how long; return (time, step) of each change."""
    changes = []
    for number in range(round(seconds / PERIOD_S)):
        now_s += PERIOD_S
        if not effort.skips(now_s, False) and effort.note(took_s(effort.step), now_s):
            changes.append((now_s, effort.step))
    return changes


# -- laws -----------------------------------------------------------------------------------------

@settings(max_examples=40)
@given(st.integers(1, 4), st.lists(st.tuples(
    st.floats(0.0, 0.2), st.floats(0.01, 30.0)), max_size=60))
def test_steps_up_come_after_calm_alone_and_one_at_a_time(models, looks):
    effort, now_s, missed_s, up_s = CpuBudget(models, LOOK_S), 0.0, None, None
    for took_s, later_s in looks:
        now_s += later_s
        before = effort.step
        said = effort.note(took_s, now_s)
        assert effort.step - before == said and 0 <= effort.step <= models
        assert said <= 0 or took_s > LOOK_S
        if said < 0:
            assert missed_s is None or now_s - missed_s >= CALM_S
            assert up_s is None or now_s - up_s >= CALM_S
            up_s = now_s
        if took_s > LOOK_S:
            missed_s = now_s


@settings(max_examples=40)
@given(st.integers(1, 4), st.data())
def test_a_robot_does_not_waver_between_a_model_that_is_too_slow_and_one_that_is_not(models, data):
    """In two hours it tries the better one ten times or so, and each try is short."""
    first_quick = data.draw(st.integers(0, models))
    effort = CpuBudget(models, LOOK_S)
    changes = run(effort, lambda step: SLOW_S if step < first_quick else QUICK_S, 7200.0)
    tries = [now_s for now_s, step in changes if step < first_quick]
    assert len([now_s for now_s in tries if now_s > 60.0]) <= 6 + 7200.0 / CALM_MAX_S
    assert all(step >= first_quick - 1 for _, step in changes[first_quick:])
    assert first_quick - 1 <= effort.step <= first_quick


@pytest.mark.tier('commit')
@settings(max_examples=40)
@given(st.integers(1, 4), st.lists(st.sampled_from([SLOW_S, QUICK_S]), max_size=40))
def test_lack_of_time_always_ends_on_the_last_step_and_calm_on_the_first(models, before):
    effort = CpuBudget(models, LOOK_S)
    for number, took_s in enumerate(before):
        effort.note(took_s, 0.1 * number)
    run(effort, lambda _: SLOW_S, 30.0, now_s=20.0)
    assert effort.step == models and effort.is_rare and effort.model == models - 1
    run(effort, lambda _: QUICK_S, (models + 1) * CALM_MAX_S, now_s=60.0)
    assert effort.step == 0 and not effort.is_rare


@settings(max_examples=40)
@given(st.floats(0.05, 1.0), st.lists(st.floats(0.001, 0.5), min_size=1, max_size=40))
def test_what_is_left_out_never_makes_the_last_look_older_than_that(stale_s, gaps):
    """An image that comes so long after the last look is always looked at."""
    effort, now_s, looked_s = CpuBudget(1, LOOK_S, stale_s), 0.0, None
    for number in range(3):
        effort.note(SLOW_S, 0.1 * number)
    assert effort.is_rare
    for gap_s in gaps:
        now_s += gap_s
        if effort.skips(now_s, False):
            assert now_s - looked_s < min(REST_S, 0.5 * stale_s)
        else:
            looked_s = now_s


def test_one_slow_look_now_and_then_changes_nothing():
    effort = CpuBudget(2, LOOK_S)
    for number in range(1000):
        assert effort.note(SLOW_S if number % 10 == 0 else QUICK_S, 0.1 * number) == 0


# -- models on the ladder -------------------------------------------------------------------------

class Eyes:
    """Two lane models, of which the better one takes as long as the test says."""

    def __init__(self, **changes):
        self.now_s, self.took_s = 0.0, [QUICK_S, QUICK_S]
        self.sessions = [FakeSession(metadata={**METADATA, 'name': name, 'lane_length_m': length})
                         for name, length in (('best', '3.5'), ('light', '4.5'))]
        config = replace(CONFIG, **changes)
        watches = [LaneWatch(LaneModel(session, lambda: 0.0), config)
                   for session in self.sessions]
        self.ladder = ModelFallback(watches, CpuBudget(2, LOOK_S), self._clock)
        self._asked = 0

    def _clock(self):
        """Be later by a look each second time."""
        self._asked += 1
        if self._asked % 2 == 0:
            self.now_s += self.took_s[self.ladder.effort.model]
        return self.now_s

    def look(self, blocked):
        """Look at one more image, 0.1 s later."""
        self.now_s += 0.1
        for session in self.sessions:
            session.blocked = blocked
        return self.ladder.look(image(round(self.now_s * 10) % 250, taken_s=self.now_s),
                                odometry(x=self.now_s, taken_s=self.now_s))


def test_a_blocked_lane_stays_blocked_when_another_model_takes_over():
    eyes = Eyes()
    eyes.look(0.0)
    assert eyes.look(0.9).blocked is False and eyes.look(0.9).blocked
    eyes.took_s[0] = SLOW_S
    while str(eyes.ladder) != 'light 7':
        assert eyes.look(0.9).blocked
    assert [eyes.look(0.0).blocked for _ in range(3)] == [True, True, False]


def test_a_lighter_model_that_looks_farther_makes_nothing_clear_that_was_not_seen_clear():
    eyes = Eyes()
    known = eyes.look(0.0)
    eyes.took_s[0] = SLOW_S
    while str(eyes.ladder) != 'light 7':
        sight = eyes.look(0.9)
    sight = eyes.look(0.9)
    assert (sight.lane_m, sight.clear_at) == (3.5, known.clear_at)
    for _ in range(3):
        sight = eyes.look(0.0)
    assert sight.lane_m == 4.5


def test_an_image_that_is_left_out_says_nothing_unless_the_last_one_spoke_against_the_verdict():
    eyes = Eyes(camera_block_frames=3)
    eyes.took_s = [SLOW_S, SLOW_S]
    while 'skipping images' not in str(eyes.ladder):
        eyes.look(0.0)
    eyes.took_s = [QUICK_S, QUICK_S]
    looks = [eyes.look(0.0) for _ in range(10)]
    assert 4 <= looks.count(None) <= 6
    while eyes.look(0.9) is None:
        pass
    assert [eyes.look(0.9).blocked for _ in range(2)] == [False, True]


@pytest.mark.parametrize('frozen', [True, False])
def test_a_frozen_camera_is_not_forgotten_by_a_change_of_models(frozen):
    eyes = Eyes()
    picture = image(7, taken_s=1.0)
    for _ in range(7):
        eyes.ladder.look(picture, odometry())
    eyes.took_s[0] = SLOW_S
    for number in range(10):
        sight = eyes.ladder.look(picture if frozen else image(number), odometry())
    assert sight.frozen == frozen and str(eyes.ladder) == ('best 7' if frozen else 'light 7')
