# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""`swarm enrol` says where a robot has to stand."""

from types import SimpleNamespace

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.cli.verbs import coordinator_verbs  # noqa: E402,I100
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import Pose  # noqa: E402

SITE = load_site({'name': 'lane', 'nodes': {'a': [0, 0], 'b': [6, 0]}, 'edges': [['a', 'b']],
                  'footprint_radius_m': 0.25, 'pose_error_m': 0.4})


@pytest.fixture
def enrol(monkeypatch, capsys):
    monkeypatch.setattr(coordinator_verbs, 'site_of_fleet', lambda *_: SITE)
    monkeypatch.setattr(coordinator_verbs, 'act', lambda *_: 0)

    def run(node, x_m, pose_error_m=0.05):
        report = None if x_m is None else SimpleNamespace(
            robot='r1', pose=Pose(x_m, 0.0, 0.0), pose_error_m=pose_error_m,
            footprint_radius_m=0.25)
        client = SimpleNamespace(wait=lambda _, holds: holds(), port=SimpleNamespace(
            want_reports=lambda _: None, last_report=lambda _: (report, 0.0)))
        coordinator_verbs.enrol_robot(client, SimpleNamespace(robot='r1', node=node, timeout=1.0))
        return capsys.readouterr().out
    return run


@pytest.mark.parametrize('node, x_m', [('', 5.8), ('b', 5.8), ('b', None)])
def test_a_robot_at_its_node_or_switched_off_may_drive(enrol, node, x_m):
    assert 'may now drive' in enrol(node, x_m)


def test_a_robot_beside_its_node_is_told_where_that_is(enrol):
    said = enrol('b', 5.2)
    assert '0.80 m from b at (6.00, 0.00)' in said and 'may now drive' not in said
    with pytest.raises(ConfigError, match=r'0\.80 m from b at \(6\.00, 0\.00\)'):
        enrol('', 5.2)


def test_a_robot_must_be_nearer_if_its_pose_error_uses_up_the_margin(enrol):
    assert 'may now drive' in enrol('b', 5.8, pose_error_m=0.17)
    assert 'is 0.25 m from b' in enrol('b', 5.75, pose_error_m=0.17)


def test_a_site_file_is_compared_once_a_starting_fleet_has_logged_its_site(tmp_path):
    path, view = tmp_path / 'lane.yaml', SimpleNamespace(site_hash=0)
    path.write_text('{nodes: {a: [0, 0], b: [6, 0]}, edges: [[a, b]]}')
    hashes = [0, load_site(path).hash]

    def wait(_, holds):
        view.site_hash = hashes.pop(0)
        return holds()
    client = SimpleNamespace(site_id='lane', view=lambda _: view, wait=wait,
                             port=SimpleNamespace(last_view=lambda: view))
    options = SimpleNamespace(site_file=str(path), timeout=1.0)
    with pytest.raises(coordinator_verbs.NoAnswer, match='still starting'):
        coordinator_verbs.site_of_fleet(client, options)
    assert coordinator_verbs.site_of_fleet(client, options).hash == view.site_hash
