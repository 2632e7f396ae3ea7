# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a node's parameters name is checked before a launch; these tests need no `launch`."""

import socket

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway import packages
from robot_swarm_orch.operations.bringup import ProcessSpec

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.nodes.launch_checks import judge  # noqa: E402,I100
from robot_swarm_orch.nodes.launch_inputs import check_inputs  # noqa: E402

needs_gateway = pytest.mark.skipif(not packages.are_installed(), reason=packages.HOW_TO_GET)


def check(kind, **parameters):
    """Check one process as a launch file does."""
    judge([ProcessSpec(kind, f'{kind}_node', '/', parameters)], check_inputs)


@pytest.mark.parametrize('kind, parameters, reason', [
    ('device', {}, 'doors_file is missing'),
    ('device', {'doors_file': '/no/doors.yaml'}, 'no such file'),
    ('vda5050', {}, 'vehicles_file is missing'),
    ('vda5050', {'broker': 'mqtt://plant'}, 'host name'),
    ('perception', {'model': 'big.onnx'}, 'no such file'),
    ('perception', {'ray': 'my cluster'}, 'host:port'),
    ('edge', {'driver': 'nav'}, 'package.module:Class'),
    ('edge', {'fleet_keys': '/no/keys'}, 'no such folder'),
    ('coordinator', {'data_dir': f'{__file__}/log'}, 'can write to'),
    ('gateway', {'tls_cert_file': '/no/cert.pem', 'tls_key_file': '/no/key.pem'}, 'no such file'),
    pytest.param('gateway', {'keys_file': __file__}, 'not a JSON Web Key Set',
                 marks=needs_gateway)])
def test_an_unusable_input_is_rejected_with_the_name_of_the_process(kind, parameters, reason):
    with pytest.raises(ConfigError, match=f'^{kind}: .*{reason}'):
        check(kind, **parameters)


@pytest.mark.tier('commit')
def test_a_missing_gazebo_is_rejected(monkeypatch):
    monkeypatch.setenv('SWARM_GAZEBO_PYTHON', '/no/python')
    check('sim')
    with pytest.raises(ConfigError, match='SWARM_GAZEBO_PYTHON'):
        check('sim', physics='gazebo')


def test_a_simulator_needs_the_descriptions_of_its_robots(tmp_path):
    site = tmp_path / 'site.yaml'
    site.write_text('{nodes: {a: [0, 0], b: [8, 0]}, edges: [[a, b]], robots: {cart: '
                    '{names: r002, description: cart.urdf, footprint_radius_m: 0.3}}}')
    check('sim', site_file=str(site), robot_count=1)
    with pytest.raises(ConfigError, match=f'robot r002: .*{tmp_path}/cart.urdf does not exist'):
        check('sim', site_file=str(site), robot_count=2)


def test_an_including_launch_file_may_supply_the_table_of_doors():
    values = {'doors_file': '', 'fleet_keys': ''}
    check_inputs('device', values, may_inherit=True)
    with pytest.raises(ConfigError, match='doors_file is missing'):
        check_inputs('device', values)


@needs_gateway
def test_a_gateway_port_in_use_is_rejected():
    with socket.create_server(('127.0.0.1', 0)) as other:
        port = other.getsockname()[1]
        with pytest.raises(ConfigError, match=f'port {port} .* is in use.*gateway_port:='):
            check('gateway', port=port)
    check('gateway', port=port)
