# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The detectors of this package: their cards, and what they find in halls drawn just now."""

import hashlib
import json
from time import perf_counter

import pytest
from robot_swarm_orch.perception.offload.inference import Inference  # noqa: E402
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.options import DetectorOptions
from robot_swarm_orch.sim.hardware.cameras import NoPicture
from robot_swarm_orch.sim.hardware.detector_evaluation import judge
from robot_swarm_orch.sim.hardware.floor_samples import CLASSES, FloorSamples, hall, HELD_OUT
from work_counts import count_multiplications

pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')
from robot_swarm_orch.perception.onnx_runtime import (  # noqa: E402,I100
    model_file, open_session, OWN_DETECTORS)

# Halls that neither training nor card has seen, and how many pictures are drawn of each.
HALLS, PICTURES = (HELD_OUT + 500, HELD_OUT + 501), 120
BYTES_MAX = 700_000


@pytest.fixture(scope='module')
def samples():
    """Return pictures of halls that no model has seen, with what is in them."""
    found = []
    for number in HALLS:
        try:
            maker = FloorSamples(hall(number), number)
        except NoPicture as error:
            pytest.skip(str(error)[:200])
        found += [maker.draw() for _ in range(PICTURES)]
        maker.close()
    return found


def card(name):
    """Return what the card of a model says."""
    return json.loads(model_file(name).with_suffix('.json').read_text())


def detector(name):
    """Return a detector of this package as a robot opens it: by name alone."""
    return Detector(open_session(name), perf_counter, name)


@pytest.mark.parametrize('name', OWN_DETECTORS)
def test_each_model_is_small_and_the_one_on_its_card(name):
    data = model_file(name).read_bytes()
    assert len(data) < BYTES_MAX
    assert hashlib.sha256(data).hexdigest() == card(name)['sha256']
    assert detector(name).classes == CLASSES
    assert Inference(name, DetectorOptions()).name == detector(name).name


@pytest.mark.parametrize('name', OWN_DETECTORS)
def test_in_fresh_halls_it_finds_what_its_card_promises(name, samples):
    promised, found = card(name)['held out'], judge(detector(name), samples).told()
    for label in CLASSES:
        there = found[label]['there']
        assert there > 20
        for ratio, number in (('missed_ratio', there),
                              ('missed_near_ratio', found[label]['near'])):
            share = promised[label][ratio]
            # Three standard deviations of so few, and what another version of Mesa may change.
            tolerance = 0.02 + 3.0 * (max(share, 0.01) * (1.0 - share) / max(1, number)) ** 0.5
            assert found[label][ratio] <= share + tolerance, (label, ratio)


@pytest.mark.parametrize('name', OWN_DETECTORS)
def test_one_look_takes_little_arithmetic(name):
    """`swarm bench perception` measures the time."""
    assert count_multiplications(model_file(name)) < {'floor': 70e6, 'floor_small': 7e6}[name]
