# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Which DDS settings and relays a process gets, by middleware and by the user's own settings."""

from pathlib import Path

import pytest
from robot_swarm_orch.operations.bringup import default_site_file, FleetPlan, processes
from robot_swarm_orch.operations.bringup.middleware import (
    node_variables, one_host_environment, one_host_variables, peer_names, RANGE, robot_warning,
    stays_on_host, TRANSPORTS)

CYCLONE = {'RMW_IMPLEMENTATION': 'rmw_cyclonedds_cpp'}
NON_BLOCKING, LOCAL = {TRANSPORTS: 'DEFAULT?non_blocking=true'}, {RANGE: 'LOCALHOST'}


@pytest.mark.parametrize('apart, name', [(False, 'one_host'), (True, 'namespaces')])
def test_a_demo_on_cyclone_does_not_use_the_profile_of_the_real_site(apart, name):
    environment = one_host_environment({**CYCLONE, 'CYCLONEDDS_URI': 'site.xml'}, apart=apart)
    assert Path(environment.pop('CYCLONEDDS_URI')).name == f'cyclonedds_{name}.xml'
    assert environment == {**CYCLONE, RANGE: 'SYSTEM_DEFAULT'}


@pytest.mark.parametrize('environment, direct, relayed', [
    ({}, NON_BLOCKING, LOCAL),
    ({RANGE: 'SUBNET', 'RMW_IMPLEMENTATION': '', 'CYCLONEDDS_URI': 'x'}, NON_BLOCKING, LOCAL),
    ({RANGE: 'SYSTEM_DEFAULT'}, NON_BLOCKING, NON_BLOCKING),
    ({'ROS_DISCOVERY_SERVER': '127.0.0.1'}, NON_BLOCKING, NON_BLOCKING),
    ({'FASTRTPS_DEFAULT_PROFILES_FILE': 'own.xml'}, {}, {}),
    ({TRANSPORTS: 'UDPv4'}, {}, one_host_variables({})),
    (CYCLONE, {}, LOCAL),
    ({**CYCLONE, 'CYCLONEDDS_URI': 'own.xml'}, {}, {})])
def test_a_launched_node_gets_only_what_the_user_has_not_configured(environment, direct, relayed):
    assert node_variables(environment, uses_relays=False) == direct
    assert node_variables(environment, uses_relays=True) == relayed


def test_a_robot_on_cyclone_without_a_profile_is_warned():
    assert 'cyclonedds_one_host.xml' in robot_warning(CYCLONE)
    assert robot_warning({}) == robot_warning(one_host_environment(CYCLONE)) == ''


@pytest.mark.parametrize('first_port, own_port', [(0, 0), (9400, 9401)])
def test_a_relay_shares_its_coordinators_files_but_not_its_metrics_port(first_port, own_port):
    _, relay = processes(FleetPlan(default_site_file(), '/d', start_coordinators=('c2',),
                                   relay=True, coordinator_files=('c.yaml',),
                                   metrics_port=first_port))
    assert (relay.name, relay.parameter_files) == ('relay_c2', ('c.yaml',))
    assert (relay.firm['node_id'], relay.firm['metrics_port']) == ('c2', own_port)


@pytest.mark.parametrize('sent_ms, knows_arrival, took_ms', [
    (1020, True, 100), (1020, False, 20), (900, False, 100), (1200, False, 100)])
def test_an_answer_that_cyclone_dates_at_the_next_tick_is_in_time(sent_ms, knows_arrival, took_ms):
    offload = pytest.importorskip('robot_swarm_orch.nodes.robot.offload',
                                  reason='ROS is not installed')
    info = {'source_timestamp': sent_ms * 10 ** 6, 'received_timestamp': 1100 * 10 ** 6}
    assert offload.round_trip_s(info, 10 ** 9, knows_arrival) == pytest.approx(1e-3 * took_ms)


@pytest.mark.parametrize('environment, stays', [
    ({}, False), ({RANGE: 'SUBNET'}, False), (LOCAL, True), (one_host_environment({}), True),
    (one_host_environment(CYCLONE), True), ({**LOCAL, 'ROS_STATIC_PEERS': '10.0.0.11'}, False)])
def test_only_dds_that_leaves_the_machine_depends_on_its_network(environment, stays):
    assert stays_on_host(environment) == stays


def test_only_peers_with_names_depend_on_dns():
    assert peer_names({'ROS_DISCOVERY_SERVER': ';fleet1:11811;10.0.0.12;UDPv4:[fleet3]:11811',
                       'ROS_STATIC_PEERS': 'fleet4.lan;10.0.0.0/24;fe80::1'}) == {
        'fleet1', 'fleet3', 'fleet4.lan'}
