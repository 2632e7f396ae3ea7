# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A new model goes to a few robots, then to all, or none keeps it: the laws of that."""

from types import SimpleNamespace

from hypothesis import given, strategies as st
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.model_rollout import (
    in_words, Model, next_plan, Plan, read_plan, Rollout, Stage, to_text, way_back)
from robot_swarm_orch.perception.onboard.model_swap import LOOKS_ALONG, ModelSwap, SwapCriteria
from robot_swarm_orch.types import Motion, Odometry, Pose, Sight

ROBOTS = ('r1', 'r2', 'r3', 'r4')
ORDER = [Stage.TRIED, Stage.EVERYWHERE, Stage.UNDONE]
WORDS = st.dictionaries(st.sampled_from(ROBOTS), st.sampled_from(['', 'late', 'differs']))


def model(number):
    return Model(f'm{number}', f'{number:064x}', 1000, f'/models/m{number}.onnx')


def plan(number, first=ROBOTS[:2]):
    return Plan(number, 'north', model(number), model(number - 1), first)


ROLLOUTS = st.builds(lambda number, said: Rollout(plan(number)).joined(
    Rollout(plan(number), said)), st.integers(1, 3), WORDS)


@pytest.mark.tier('commit')
@given(ROLLOUTS, ROLLOUTS, ROLLOUTS)
def test_who_heard_the_same_knows_the_same_whatever_came_first_or_twice(a, b, c):
    assert a.joined(b) == b.joined(a)
    assert a.joined(b).joined(c) == a.joined(b.joined(c))
    assert a.joined(a) == a


@pytest.mark.tier('commit')
@given(ROLLOUTS, WORDS)
def test_the_stages_of_a_plan_never_go_back(known, said):
    later = known.joined(Rollout(known.plan, said))
    assert ORDER.index(later.stage) >= ORDER.index(known.stage)


@pytest.mark.tier('commit')
@given(ROLLOUTS)
def test_robots_go_by_two_models_only_while_the_first_ones_try_the_new(known):
    used = {robot: known.model_for(robot) for robot in ROBOTS}
    if known.stage is Stage.TRIED:
        assert {robot for robot in used if used[robot] == known.plan.model} == {*known.plan.first}
    else:
        assert {*used.values()} == {known.good}


@pytest.mark.tier('commit')
@given(st.lists(st.tuples(st.sampled_from(['push', 'back', 'say']), st.sampled_from(ROBOTS),
                          st.sampled_from(['', 'late'])), max_size=30))
def test_there_is_one_trial_at_a_time_and_all_ways_back_end_at_the_last_good_model(acts):
    known, good, number = None, None, 0
    for act, robot, why_not in acts:
        was_tried = known is not None and known.stage is Stage.TRIED
        number += 1
        if act == 'push':
            if was_tried:
                with pytest.raises(ConfigError, match='still being tested'):
                    next_plan(known, number, 'north', model(number))
                continue
            new = next_plan(known, number, 'north', model(number), first=(robot,))
            known = Rollout(new) if known is None else known.joined(Rollout(new))
        elif known is not None and act == 'say':
            if known.tries(robot):
                known = known.with_word(robot, why_not)
        elif known is not None:
            try:
                known = known.joined(Rollout(way_back(known, number)))
            except ConfigError:
                assert known.good == known.plan.before
            else:
                good = known.plan.before
        if known is not None and known.stage is Stage.EVERYWHERE:
            assert all(known.model_for(other) == known.plan.model for other in ROBOTS)
            good = known.plan.model
        elif known is not None:
            assert known.good == good and known.model_for('r9') == good


def test_a_plan_survives_as_text_and_what_is_none_is_refused():
    text = to_text(plan(3))
    assert read_plan(text) == plan(3)
    for wrong in ('', '[]', '{}', text.replace('/models', 'file:/models'),
                  text.replace('"size": 1000', '"size": 1e12'), text.replace('"r1"', '"r 1"')):
        with pytest.raises(ConfigError):
            read_plan(wrong)


def test_the_stage_is_told_in_words():
    known = Rollout(plan(2)).with_word('r1', '')
    assert 'not finished: r2' in in_words(known)
    assert 'was rolled back' in in_words(known.with_word('r2', 'too late'))
    assert in_words(known.with_word('r2', '')).startswith('all robots use m2')


# -- on one robot --------------------------------------------------------------------------------

DRIVES = Odometry(Pose(0.0, 0.0, 0.0), Motion(1.0, 0.0), 0.0)
STANDS = Odometry(Pose(0.0, 0.0, 0.0), Motion(0.0, 0.0), 0.0)
TERMS = SwapCriteria(100, 0.1, 0.02, 0.025)


class Eye:
    """Says of each image what the test wants."""

    def __init__(self, sure=0.0, took_s=0.001):
        self.sure, self.looked = sure, 0
        self.model = SimpleNamespace(inference_s=took_s)

    def look(self, image, seen):
        self.looked += 1
        sure = self.sure(self.looked) if callable(self.sure) else self.sure
        return Sight(0.0, sure > 0.9, sure, 3.5)


def tried(new, old, seen=DRIVES, images=200):
    """Return a trial after some images."""
    trial = ModelSwap(new, old, TERMS)
    for _ in range(images):
        trial.look(None, seen)
    return trial


def test_a_new_model_looks_along_before_the_robot_goes_by_it():
    old, new = Eye(), Eye(1.0)
    both = ModelSwap(new, old)
    assert [both.look(None, DRIVES).blocked for _ in range(LOOKS_ALONG + 2)] == [
        False] * LOOKS_ALONG + [True] * 2
    assert new.looked == LOOKS_ALONG + 2 and old.looked == LOOKS_ALONG


def test_a_model_that_agrees_in_time_passes_and_the_old_one_rests_then():
    old = Eye()
    assert tried(Eye(), old).verdict == ''
    assert old.looked == LOOKS_ALONG + TERMS.images // 5


def test_a_model_that_differs_or_is_late_does_not_pass():
    assert 'differs from the old model on 3 of 3' in tried(Eye(1.0), Eye()).verdict
    assert 'took longer than 25 ms' in tried(Eye(took_s=0.05), Eye()).verdict


def test_a_model_may_be_as_late_as_the_old_one_was():
    assert tried(Eye(took_s=0.05), Eye(took_s=0.05)).verdict == ''


def test_images_of_a_robot_that_stands_for_itself_prove_nothing():
    assert tried(Eye(), Eye(), STANDS, 5000).verdict is None
    assert tried(Eye(1.0), Eye(), STANDS).verdict  # but this one stands because of the new model
