# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What is to be launched is judged before anything starts, and the process at fault is named."""

from dataclasses import replace

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes.launch_checks import judge  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402,I100

SITE = """
nodes: {a: [0, 0], b: [4, 0], c: [4, 4], d: [0, 4]}
edges: [[a, b], [b, c], [c, d], [d, a]]
places: {park_1: [parking, a], park_2: [parking, c]}
"""


@pytest.fixture
def specs(tmp_path):
    """Return the processes of a small simulated fleet."""
    path = tmp_path / 'yard.yaml'
    path.write_text(SITE)
    return bringup.processes(bringup.simulated_fleet(str(path), 2, data_dir=str(tmp_path)))


def changed(specs, executable, parameters=(), **changes):
    """Return the processes with the first one of a kind changed, and its name."""
    index = next(index for index, spec in enumerate(specs) if spec.executable == executable)
    spec = specs[index]
    wrong = replace(spec, parameters={**spec.parameters, **dict(parameters)}, **changes)
    return [*specs[:index], wrong, *specs[index + 1:]], spec.name


def test_a_fleet_that_can_run_passes(specs):
    judge(specs)


@pytest.mark.parametrize('executable, parameters, words', [
    ('edge_node', {'speed_mps': 'fast'}, 'speed_mps'),
    ('edge_node', {'sped_mps': 0.5}, "did you mean 'speed_mps'"),
    ('coordinator_node', {'node_id': 'c9'}, 'c9'),
    ('sim_node', {'site_file': '/no/such/site.yaml'}, 'No such file')])
def test_a_process_that_would_end_at_once_is_named_with_the_reason(
        specs, executable, parameters, words):
    wrong, name = changed(specs, executable, parameters)
    with pytest.raises(ConfigError, match=words) as refusal:
        judge(wrong)
    assert str(refusal.value).startswith(f'{name}: ')


def test_parameter_files_are_judged_like_arguments(specs, tmp_path):
    path = tmp_path / 'mine.yaml'
    path.write_text('/**:\n  ros__parameters:\n    brake_mps2: hard\n')
    wrong, name = changed(specs, 'edge_node', parameter_files=(str(path),))
    with pytest.raises(ConfigError, match=f'{name}: .*brake_mps2'):
        judge(wrong)
