# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Drawn halls with known contents, and the judge of detectors that look at them."""

import numpy as np
import pytest
from robot_swarm_orch.perception.onboard.detector import Thing
from robot_swarm_orch.sim.hardware.cameras import NoPicture
from robot_swarm_orch.sim.hardware.detector_evaluation import Judgement
from robot_swarm_orch.sim.hardware.floor_samples import FloorSamples, hall, HELD_OUT, Truth


def test_the_judge_counts_misses_wrong_places_and_false_alarms():
    truths = (Truth('person', (10, 10, 30, 60), 2.0, True),
              Truth('person', (80, 10, 100, 60), 6.0, True),
              Truth('box', (120, 60, 124, 63), 9.0, False))
    judged = Judgement()
    judged.note(truths, [
        Thing('person', 0.9, (11, 10, 31, 60)), Thing('pallet', 0.9, (0, 0, 9, 9)),
        Thing('person', 0.5, (80, 10, 90, 60)), Thing('box', 0.4, (120, 60, 124, 63))])
    person = judged.of['person']
    assert (person.there, person.found, person.near, person.near_found) == (2, 2, 1, 1)
    assert judged.of['pallet'].false_alarms == 1 and judged.of['box'].there == 0
    assert judged.of['box'].false_alarms == person.false_alarms == 0
    judged.note(truths, [])
    assert judged.told()['person']['missed_ratio'] == 0.5


def test_a_hall_looks_the_same_each_time_and_its_boxes_hold_what_is_drawn():
    pictures = []
    for _ in range(2):
        try:
            maker = FloorSamples(hall(HELD_OUT), 5)
        except NoPicture as error:
            pytest.skip(str(error)[:200])
        pictures.append([maker.draw() for _ in range(12)])
        maker.close()
    for (one, truths), (other, same) in zip(*pictures):
        assert np.array_equal(one, other) and truths == same
        for truth in truths:
            left, top, right, bottom = truth.box
            assert 0 <= left < right <= one.shape[1] and 0 <= top < bottom <= one.shape[0]
    assert len({truth.label for _, truths in pictures[0] for truth in truths}) > 2
