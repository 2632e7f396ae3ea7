# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot asks a real perception node over real DDS, and does without when that fails."""

from importlib.util import find_spec
import os

from free_domains import free_domain
import numpy as np
import pytest
from real_models import detr, photograph  # noqa: F401

pytest.importorskip('rclpy', reason='rclpy is not installed')
pytest.importorskip('onnxruntime', reason='onnxruntime is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.evaluation.benchmarks.fleet.offload_rig import (  # noqa: E402
    OffloadRig, PERCEPTION)
from robot_swarm_orch.operations.bringup import one_host_environment  # noqa: E402

from test_detector import model_file  # noqa: E402,I100

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds, pytest.mark.real_time]
PATIENCE_S = 120.0


@pytest.fixture
def start(tmp_path, monkeypatch):
    """Return what starts a rig with parameters of its perception node; ended with the test."""
    rigs = []

    def begin(pictures=None, **perception):
        domain = free_domain()
        environment = one_host_environment(os.environ, domain)
        for name, value in environment.items():
            monkeypatch.setenv(name, value)
        rigs.append(OffloadRig(tmp_path, domain, environment, **perception))
        rigs[0].pictures = pictures or rigs[0].pictures
        assert rigs[0].start(PATIENCE_S)
        return rigs[0]
    yield begin
    for rig in rigs:
        rig.close()


def grows(rig, *results):
    """Wait until counts of results have grown."""
    before = {result: rig.total(result) for result in results}
    assert rig.go_on(PATIENCE_S, lambda: all(rig.total(result) > before[result]
                                             for result in results)), (before, rig.told)


def test_a_robot_does_without_a_perception_node_that_dies_lags_or_talks_nonsense(start):
    rig = start()
    rig.supervisor.kill(PERCEPTION)
    assert rig.go_on(PATIENCE_S, lambda: rig.figure('offload_open') == 1)
    rig.supervisor.start(PERCEPTION)
    assert rig.go_on(PATIENCE_S, lambda: rig.figure('offload_open') == 0)
    grows(rig, 'answered')
    rig.supervisor.kill(PERCEPTION)
    grows(rig, 'missed')  # what it had sent before is counted by now
    answered, blocked = rig.total('answered'), rig.figure('lanes_blocked')
    rig.answers = 'slow'
    grows(rig, 'late', 'missed')
    rig.answers = 'garbage'
    grows(rig, 'refused', 'missed')
    assert (rig.total('answered'), rig.figure('lanes_blocked')) == (answered, blocked)
    rig.answers = 'prompt'  # the same words in time: now they count
    assert rig.go_on(PATIENCE_S, lambda: rig.figure('lanes_blocked') > blocked)


@pytest.mark.tier('rotation')
@pytest.mark.skipif(not find_spec('ray'), reason='Ray is not installed: ./swarm setup ray')
def test_workers_of_a_ray_cluster_look_too(start):
    start(ray='local', ray_cpu_workers=1)


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('ray', ['', 'local'])
def test_detr_finds_the_person_of_whom_the_robot_is_unsure(start, detr, tmp_path,  # noqa: F811
                                                           ray):
    if ray and not find_spec('ray'):
        pytest.skip('Ray is not installed: ./swarm setup ray')
    faint = np.zeros((1, 40, 5))
    faint[0, 0] = 160, 160, 120, 220, 0.3
    own = model_file(tmp_path, faint, classes='person')
    rig = start([photograph()[::2, ::2, ::-1]], model=str(detr), camera_model=str(own),
                deadline_s=5.0, ray=ray, camera_input_px=224)
    assert rig.go_on(PATIENCE_S, lambda: rig.figure('lanes_blocked') > 0)
