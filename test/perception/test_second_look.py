# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""When a robot asks a perception node, what it sends, and which answers count."""

from dataclasses import replace

import cv2
from hypothesis import given, settings, strategies as st
import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.perception.onboard.crop import PICTURE_BYTES, PICTURE_PX, Scissors, size_of
from robot_swarm_orch.perception.onboard.detector import Thing
from robot_swarm_orch.perception.onboard.offload_client import heeded, OffloadClient
from robot_swarm_orch.perception.onboard.offload_rules import read_rules, Rule, USUAL
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.types import Image, Pose, Sight
from robot_swarm_orch.util.breaker import Breaker

CONFIG, OPTIONS = RobotConfig(camera=True), DetectorOptions()
WIDE, HIGH = 640, 480
NOISE = Image(np.random.default_rng(0).integers(0, 256, (HIGH, WIDE, 3), np.uint8), 'rgb8', 1.0)


def thing(sure, label='pallet', ahead_m=2.0, box=(200.0, 200.0, 300.0, 300.0)):
    """Return a thing in the lane."""
    return Thing(label, sure, box, ahead_m, -0.1, 0.1)


def rules(folder, text):
    """Return the rules of a file with a text."""
    (folder / 'rules.yaml').write_text(text)
    return read_rules(str(folder / 'rules.yaml'))


# -- rules ----------------------------------------------------------------------------------------

@pytest.mark.parametrize('sure, asks', [((0.5,), True), ((0.5, 0.6), True), ((0.5, 0.7), False),
                                        ((), False)])
def test_a_robot_asks_when_its_best_confidence_is_below_0_7(sure, asks):
    assert read_rules('') == USUAL
    assert bool(USUAL[0].picks([thing(one) for one in sure])) is asks


def test_rules_have_names_and_are_about_some_things_alone(tmp_path):
    people, rest = rules(
        tmp_path, 'rules:\n  people: {classes: [person], below: 0.9, within_m: 3, deadline_s: 0.1}'
        '\n  rest: {every_s: 2}\n')
    assert (people.name, people.deadline_s, rest) == ('people', 0.1, Rule('rest', every_s=2.0))
    person = thing(0.8, 'person')
    assert people.picks([thing(0.95), person]) == [person]
    assert not people.picks([replace(person, ahead_m=3.5)]) and not people.picks([thing(0.1)])


@pytest.mark.parametrize('text, word', [
    ('', 'only `rules`'), ('rules: {}', 'only `rules`'),
    ('rules: {a: {under: 0.5}}', 'valid keys: below, classes'),
    ('rules: {a: 5}', 'valid keys: below'),
    ('rules: {a: {below: much}}', "below is 'much', which is not a number"),
    ('rules: {a: {classes: person}}', 'list of names'), ('rules: {a: {below: 7}}', 'a: below'),
    ('rules: {a: {below: true}}', 'not a number'),
    ('rules: {a: {below: 0.5, below: 0.6}}', 'duplicate')])
def test_rules_that_are_none_are_named(tmp_path, text, word):
    with pytest.raises(ConfigError, match=word):
        rules(tmp_path, text)


# -- pictures -------------------------------------------------------------------------------------

@settings(max_examples=20)
@given(st.tuples(*[st.floats(-50.0, 700.0)] * 4))
def test_a_picture_is_small_and_its_boxes_find_back_into_the_image(corners):
    x0, x1 = sorted(corners[:2])
    y0, y1 = sorted(corners[2:])
    crop = Scissors().cut(NOISE, [thing(0.5, box=(x0, y0, x1, y1))])
    assert len(crop.jpeg) <= PICTURE_BYTES
    assert size_of(crop.jpeg) == crop.size and max(crop.size) == PICTURE_PX
    left, top, right, low = crop.in_image((0.0, 0.0, crop.size[1], crop.size[0]))
    for begin, end, first, last, size in ((left, right, x0, x1, WIDE), (top, low, y0, y1, HIGH)):
        assert -1.0 <= begin < end <= size + 3.0
        assert begin <= min(max(first, 0.0), size - 1.0) + 3.0
        assert end >= min(max(last, 0.0), size - 1.0) - 3.0


@pytest.mark.parametrize('encoding, pixel', [('rgb8', (200, 10, 10)), ('bgr8', (10, 10, 200)),
                                             ('mono8', 90), ('rgba8', (200, 10, 10, 255))])
def test_a_picture_has_the_colours_of_the_image(encoding, pixel):
    pixels = np.full((HIGH, WIDE, *np.shape(pixel)), pixel, np.uint8)
    crop = Scissors().cut(Image(pixels, encoding, 1.0), [thing(0.5)])
    seen = cv2.imdecode(np.frombuffer(crop.jpeg, np.uint8), cv2.IMREAD_COLOR)[100, 100]
    expected = (90, 90, 90) if encoding == 'mono8' else (10, 10, 200)
    assert np.abs(seen.astype(int) - expected).max() < 6


@given(st.binary(max_size=300))
def test_what_is_no_jpeg_has_no_size(data):
    assert size_of(b'\x00' + data) == (0, 0)
    assert all(0 <= side < 65_536 for side in size_of(b'\xff\xd8' + data))


# -- questions ------------------------------------------------------------------------------------

CROP = Scissors().cut(NOISE, [thing(0.5)])


def asked(look, now_s):
    """Ask at a time; return the question."""
    rule, _ = look.wants([thing(0.5)], now_s)
    return look.ask(rule, CROP, None, now_s)


def second_look(rule=USUAL[0]):
    """Return a robot's questions, given up for 2 s after three failures."""
    return OffloadClient([rule], Breaker(3, 2.0), 100)


def test_an_answer_counts_once_and_to_its_question_alone():
    look = second_look()
    question = asked(look, 1.0)
    assert look.hear(question.seq + 1, 0.01, 1.1) is None
    assert look.hear(question.seq, 0.01, 1.1) is question
    assert look.hear(question.seq, 0.01, 1.1) is None


@settings(max_examples=60)
@given(st.floats(-0.1, 0.5), st.floats(0.0, 2.0))
def test_an_answer_counts_if_it_came_before_the_deadline_and_is_read_soon(took_s, read_s):
    look = second_look()
    question = asked(look, 1.0)
    counts = look.hear(question.seq, took_s, 1.0 + read_s) is question
    assert counts == (0.0 <= took_s <= 0.03 and 1.0 + read_s - 1.0 <= 0.63)


def test_after_three_failures_nobody_is_asked_for_a_while_then_once():
    look = second_look()
    for number in range(3):
        asked(look, 0.1 * number)
        assert look.wants([thing(0.5)], 0.1 * number + 0.01) is None  # one at a time
        assert not look.gives_up(0.1 * number + 0.02) and look.gives_up(0.1 * number + 0.04)
    assert not look.breaker.is_closed and look.wants([thing(0.5)], 2.0) is None
    question = asked(look, 2.3)
    assert look.hear(question.seq, 0.01, 2.4) is question and look.breaker.is_closed


def test_a_rule_asks_no_more_often_than_it_says():
    look = second_look(Rule('rare', every_s=5.0))
    look.hear(asked(look, 1.0).seq, 0.01, 1.1)
    assert look.wants([thing(0.5)], 5.9) is None and look.wants([thing(0.5)], 6.0) is not None


# -- answers --------------------------------------------------------------------------------------

BOXES = st.tuples(*[st.floats(-20.0, 340.0)] * 4).map(
    lambda side: (min(side[:2]), min(side[2:]), max(side[:2]), max(side[2:])))
SIGHTS = st.builds(
    Sight, taken_s=st.just(1.0), blocked=st.booleans(), sure=st.floats(0.0, 1.0),
    lane_m=st.floats(0.0, 5.0), clear_at=st.sampled_from([None, Pose(0.0, 0.0, 0.0)]))
SEEN = st.tuples(st.sampled_from(['person', 'pallet', 'robot', 'blocked']), st.floats(0.0, 1.0),
                 BOXES)


@pytest.mark.tier('commit')
@settings(max_examples=60)
@given(SIGHTS, st.none() | SIGHTS, st.lists(SEEN, max_size=4))
def test_an_answer_never_makes_a_robot_less_careful(sight, before, seen):
    question = replace(asked(second_look(), 1.0), before=before)
    after = heeded(sight, question, seen, OPTIONS, CONFIG)
    assert after.blocked >= sight.blocked and after.taken_s == sight.taken_s
    assert after == sight or after.blocked and after.lane_m <= sight.lane_m and (
        after.clear_at == (before and before.clear_at))


def test_what_a_perception_node_sees_in_the_lane_blocks_it_from_the_last_clear_image():
    sight = Sight(1.1, False, 0.4, 3.5, Pose(1.0, 0.0, 0.0))
    before = Sight(1.0, False, 0.1, 3.5, Pose(0.9, 0.0, 0.0))
    question = replace(asked(second_look(), 1.0), before=before)
    rows, columns = question.crop.size
    whole = (0.0, 0.0, float(columns), float(rows))
    after = heeded(sight, question, [('blocked', 0.9, whole)], OPTIONS, CONFIG)
    assert (after.blocked, after.what, after.sure) == (True, '', 0.9)
    assert (after.lane_m, after.clear_at) == (3.5, before.clear_at)
    assert heeded(sight, question, [('robot', 0.9, whole)], OPTIONS, CONFIG) == sight
    assert heeded(sight, question, [], OPTIONS, CONFIG) == sight
