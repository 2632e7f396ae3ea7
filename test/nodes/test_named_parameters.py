# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every text parameter of every node is validated at the start, or is listed with the reason."""

from dataclasses import fields

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.config import CoordinatorConfig  # noqa: E402
from robot_swarm_orch.coordinator.assignment.strategies import ALLOCATORS, greedy  # noqa: E402
from robot_swarm_orch.domain.node_kinds import KINDS  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.nodes.parameter_forms import check_form, check_policies  # noqa: E402
from robot_swarm_orch.nodes.params import fits  # noqa: E402
from robot_swarm_orch.nodes.robot.settings import EdgeParams  # noqa: E402
from robot_swarm_orch.perception.onnx_runtime import open_session  # noqa: E402

NONSENSE = 'no such/thing:' + '?' * 300
OPENED_AT_START = {
    'camera_classes', 'camera_lighter', 'camera_model', 'camera_offload_rules', 'camera_providers',
    'camera_signers', 'crash_dir', 'data_dir', 'demo_dir', 'driver', 'fleet_keys', 'floor_plans',
    'default_data_dir', 'model', 'truth_path', 'webhooks_dir'}
CHECKED_BY_THE_NODE = {'cluster_id', 'interface', 'manufacturer', 'scan_start_service',
                       'serial_number', 'version'}
FREE_TEXT = {'audience', 'camera_ignores', 'client_id', 'issuer', 'map_id', 'oidc_audience',
             'series_name', 'user'}
TEXTS = {(settings, item.name): item for kind in KINDS.values() for settings, _ in kind.classes()
         for item in fields(settings) if isinstance(item.default, (str, tuple))}


def test_nonsense_is_rejected_in_each_text_parameter_with_its_name():
    accepted = set()
    for (settings, name), item in TEXTS.items():
        value = NONSENSE if isinstance(item.default, str) else [NONSENSE]
        needed = {'data_dir': 'data'} if (settings, 'data_dir') in TEXTS else {}
        try:
            settings(**{**needed, name: fits(item, name, value)})
        except ConfigError as error:
            assert name.rstrip('s') in str(error)
        else:
            accepted.add(name)
    assert not {name for name in accepted - OPENED_AT_START - CHECKED_BY_THE_NODE - FREE_TEXT
                if not name.endswith('_file') and not name.startswith('nav2_')}  # Nav2's own ids


def test_every_default_has_the_right_form():
    for (_, name), item in TEXTS.items():
        check_form(name, item.default)


def test_an_unknown_allocator_is_rejected_with_the_choices_and_a_registered_one_is_not(
        monkeypatch):
    with pytest.raises(ConfigError, match="hungarian, greedy, auction: did you mean 'greedy'"):
        CoordinatorConfig(allocator='gready')
    monkeypatch.setitem(ALLOCATORS, 'mine', greedy)
    assert CoordinatorConfig(allocator='mine').allocator == 'mine'


@pytest.mark.parametrize('name, right, wrong', [
    ('origins', ('https://wms.example', 'http://[::1]:8080'), ('https://wms.example/',)),
    ('origins', ('*',), ('wms.example',)),
    ('hosts', ('fleet.example', '10.0.0.5', 'fe80::1'), ('fleet.example:8080',)),
    ('broker', '::1', 'mqtt://localhost'), ('broker', 'localhost', 'localhost:1883'),
    ('metrics_address', '0.0.0.0', '0.0.0.0:9100'), ('map_frame', 'site/map', ''),
    ('ray', 'ray://head:10001', 'http://head'), ('frame_groups', ('r1 r2',), ('r1,r2',)),
    ('robot.tools', ('fork',), tuple(f'tool{number}' for number in range(65)))])
def test_common_mistakes_are_rejected(name, right, wrong):
    check_form(name, right)
    with pytest.raises(ConfigError, match=name):
        check_form(name, wrong)


def test_a_frame_that_tf_cannot_look_up_is_rejected():
    with pytest.raises(ConfigError, match='leading slash'):
        EdgeParams(map_frame='/map')


def test_a_qos_override_is_checked_before_its_topic_is_opened():
    check_policies({'qos_overrides.odom.subscription.reliability': 'RELIABLE'})
    with pytest.raises(ConfigError, match='reliable, best_effort'):
        check_policies({'qos_overrides.odom.subscription.reliability': 'besteffort'})


def test_a_misspelt_execution_provider_does_not_fall_back_to_the_cpu():
    pytest.importorskip('onnxruntime', reason='ONNX Runtime is not installed')
    with pytest.raises(ConfigError, match="did you mean 'CUDAExecutionProvider'"):
        open_session('', ['CudaExecutionProvider'])
