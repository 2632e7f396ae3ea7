# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One description of which processes make a fleet."""

from pathlib import Path

import pytest
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.operations.bringup import (
    default_site_file, FleetPlan, groups, one_host_environment, processes, scrape_targets,
    share_dir, sim_process, simulated_fleet, write_parameters)
import yaml


def test_a_simulated_fleet_has_coordinators_a_simulation_and_processes_of_robots():
    plan = simulated_fleet(default_site_file(), 100, robots_per_process=50, data_dir='/data')
    specs = {spec.name: spec for spec in processes(plan)}
    assert list(specs) == ['coordinator_c1', 'coordinator_c2', 'coordinator_c3', 'sim', 'edge_1',
                           'edge_2']
    hosted = specs['edge_1'].parameters['robots'] + specs['edge_2'].parameters['robots']
    assert len(hosted) == len(set(hosted)) == 100
    assert specs['coordinator_c2'].parameters['node_id'] == 'c2'
    assert specs['coordinator_c2'].parameters['enrol_count'] == 100
    assert specs['sim'].parameters['robot_count'] == 100
    assert len({spec.parameters['site_id'] for spec in specs.values()}) == 1


def test_simulated_robots_are_no_larger_than_their_site_allows(tmp_path):
    """A site drawn for small robots needs no parameter file to be tried."""
    path = tmp_path / 'narrow.yaml'
    path.write_text(yaml.safe_dump({
        'name': 'narrow', 'footprint_radius_m': 0.3, 'pose_error_m': 0.03,
        'nodes': {'a': [0, 0], 'b': [2, 0]}, 'edges': [['a', 'b']],
        'places': {'park': ['parking', 'a']}}))
    plan = simulated_fleet(str(path), 1, data_dir='/data')
    sizes = {(spec.parameters['footprint_radius_m'], spec.parameters['position_error_m'])
             for spec in processes(plan) if spec.name in ('edge', 'sim')}
    assert sizes == {(0.3, 0.03)}
    assert 'footprint_radius_m' in plan.yielding
    asked = simulated_fleet(str(path), 1, data_dir='/data',
                            robot_parameters={'footprint_radius_m': 0.2})
    assert asked.robot_parameters['footprint_radius_m'] == 0.2
    assert 'footprint_radius_m' not in asked.yielding


def test_robots_whose_odometry_is_their_wheels_take_their_pose_from_the_localisation():
    plan = simulated_fleet(default_site_file(), 3, data_dir='/data',
                           sim_parameters={'wheel_odometry': True})
    edge = next(spec for spec in processes(plan) if spec.name == 'edge')
    assert edge.parameters['pose_source'] == 'pose'
    assert not edge.parameters['odom_is_map_pose']


@pytest.mark.parametrize('robots, per_process, batched', [
    (10, 50, []), (40, 20, ['sim', 'edge_1', 'edge_2']), (20, 1, ['sim'])])
def test_only_processes_that_simulate_many_robots_work_in_batches(robots, per_process, batched):
    plan = simulated_fleet(default_site_file(), robots, data_dir='/data',
                           robots_per_process=per_process)
    assert [one.name for one in processes(plan) if one.parameters.get('in_batches')] == batched


@pytest.mark.parametrize('robots, per_process, nice', [(100, 50, 0), (100, 1, 5), (3, 1, 0)])
def test_in_real_time_only_many_small_edge_processes_get_a_low_priority(robots, per_process, nice):
    plan = simulated_fleet(default_site_file(), robots, data_dir='/data', simulation_time=False,
                           robots_per_process=per_process)
    assert {one.parameters['nice'] for one in processes(plan)
            if one.executable == 'edge_node'} == {nice}


def test_whether_a_simulation_works_in_batches_is_left_to_whoever_says_so():
    plan = simulated_fleet(default_site_file(), 20, data_dir='/data',
                           sim_parameters={'in_batches': False})
    sim, edge = processes(plan)[-2:]
    assert not sim.parameters['in_batches']
    assert edge.parameters['in_batches'] and 'in_batches' not in edge.firm


@pytest.mark.dds
@pytest.mark.parametrize('said, counts', [('in_batches: false', False), ('step_s: 0.02', True)])
def test_what_nobody_asked_for_counts_unless_a_file_says_otherwise(tmp_path, said, counts):
    rclpy = pytest.importorskip('rclpy', reason='ROS is not installed')
    (tmp_path / 'mine.yaml').write_text(f'/**:\n  ros__parameters:\n    {said}\n')
    plan = simulated_fleet(default_site_file(), 20, data_dir='/data',
                           sim_files=(str(tmp_path / 'mine.yaml'),))
    spec, context = sim_process(plan), rclpy.Context()
    rclpy.init(args=spec.arguments(write_parameters(spec, tmp_path)), context=context)
    try:
        node = rclpy.create_node('sim', context=context)
        assert node.declare_parameter('in_batches', not counts).value is counts
        node.destroy_node()
    finally:
        context.shutdown()


def test_a_process_draws_the_fleet_when_asked_to_and_gives_way_to_all_others():
    plan = simulated_fleet(default_site_file(), 3, data_dir='/data', viz=True,
                           viz_parameters={'rate_hz': 2.0})
    spec = processes(plan)[-1]
    assert (spec.name, spec.executable, spec.namespace) == ('viz', 'viz_node', '/')
    assert spec.parameters['nice'] == 10 and spec.parameters['rate_hz'] == 2.0
    assert spec.parameters['site_id'] == 'warehouse'
    alone = FleetPlan(site_file='s', data_dir='/d', coordinators=(), viz=True)
    assert [spec.name for spec in processes(alone)] == ['viz']


def test_every_process_of_coordinators_keeps_its_own_log():
    plan = FleetPlan(site_file='site.yaml', data_dir='/data')
    places = [spec.parameters['data_dir'] for spec in processes(plan)]
    assert len(set(places)) == 3


def test_a_real_robots_process_stands_in_the_robots_namespace_and_enrols_nobody():
    plan = FleetPlan(site_file='site.yaml', data_dir='/data', robots=('r001',), coordinators=())
    spec, = processes(plan)
    assert (spec.namespace, spec.node_name) == ('/r001', 'edge')
    assert 'pose_source' not in spec.parameters
    assert 'robots' not in spec.parameters
    coordinator, = processes(FleetPlan(site_file='s', data_dir='/d', coordinators=('c1',)))
    assert coordinator.parameters['enrol_count'] == 0


def test_processes_that_plan_routes_go_without_numba_by_default():
    plan = FleetPlan(site_file='s', data_dir='/d', robots=('r1', 'r2'), simulate=True)
    assert {spec.executable: dict(spec.environment) for spec in processes(plan)} == {
        'coordinator_node': {'NUMBA_DISABLE_JIT': '1'}, 'sim_node': {'NUMBA_DISABLE_JIT': '1'},
        'edge_node': {'NUMBA_DISABLE_JIT': '1'}}


@pytest.mark.parametrize('count, per_process, sizes', [
    (100, 50, [50, 50]), (100, 30, [25, 25, 25, 25]), (7, 3, [2, 2, 3]), (20, 1, [1] * 20),
    (3, 50, [3])])
def test_robots_are_spread_evenly_over_as_few_processes_as_possible(count, per_process, sizes):
    robots = tuple(f'r{i}' for i in range(count))
    parts = groups(robots, per_process)
    assert sorted(map(len, parts)) == sizes
    assert sum(parts, ()) == robots


def test_more_processes_than_one_host_can_hold_are_refused():
    robots = tuple(f'r{i}' for i in range(130))
    plan = FleetPlan(site_file='s', data_dir='/d', robots=robots, robots_per_process=1,
                     simulate=True)
    with pytest.raises(ConfigError, match='host more robots'):
        processes(plan)


def test_more_robots_than_places_are_refused():
    with pytest.raises(SiteError, match='add parking'):
        simulated_fleet(default_site_file(), 100_000, data_dir='/data')


def test_parameters_are_written_as_a_ros_parameter_file(tmp_path):
    plan = simulated_fleet(default_site_file(), 3, data_dir='/data', truth_path='/t.jsonl')
    for spec in processes(plan):
        path = write_parameters(spec, tmp_path)
        content = yaml.safe_load(Path(path).read_text())
        assert content == {'/**': {'ros__parameters': dict(spec.parameters)}}
        arguments = spec.arguments(path)
        assert arguments[0] == '--ros-args' and arguments[-2:] == ['--params-file', path]
        assert f'__node:={spec.node_name}' in arguments


def test_what_was_asked_for_stands_before_a_file_that_means_one_kind_of_node():
    """A file may say `gateway.port`; `gateway_port:=9000` on the command line still counts."""
    plan = FleetPlan('site.yaml', '', coordinators=(), gateway=True, gateway_files=('fleet.yaml',),
                     gateway_parameters={'port': 9000, 'address': '127.0.0.1'},
                     yielding=frozenset({'address'}))
    firm = processes(plan)[0].firm
    assert firm['port'] == firm['gateway.port'] == 9000
    assert not {'address', 'gateway.address'} & firm.keys()


def test_a_parameter_file_has_no_aliases(tmp_path):
    """ROS does not read them."""
    plan = FleetPlan('site.yaml', str(tmp_path), coordinator_files=('fleet.yaml',))
    text = Path(write_parameters(processes(plan)[0], tmp_path)).read_text(encoding='utf-8')
    assert 'coordinator.voters' in text and '&' not in text


def test_a_fleet_on_one_host_uses_the_udp_profile_and_leaves_the_rest_of_the_environment():
    environment = one_host_environment(
        {'HOME': '/h', 'ROS_LOCALHOST_ONLY': '1', 'ROS_STATIC_PEERS': '10.0.0.1'}, 55)
    profile = share_dir() / 'config' / 'fastdds_one_host.xml'
    assert environment == {
        'HOME': '/h', 'ROS_DOMAIN_ID': '55', 'ROS_AUTOMATIC_DISCOVERY_RANGE': 'SYSTEM_DEFAULT',
        'FASTRTPS_DEFAULT_PROFILES_FILE': str(profile),
        'FASTDDS_DEFAULT_PROFILES_FILE': str(profile)}
    assert profile.is_file()


def test_another_middleware_stays_on_this_host_too():
    environment = one_host_environment({'RMW_IMPLEMENTATION': 'rmw_zenoh_cpp'})
    assert environment['ROS_AUTOMATIC_DISCOVERY_RANGE'] == 'LOCALHOST'


@pytest.mark.tier('commit')
def test_each_process_gets_a_metrics_port_of_its_own_if_one_is_asked_for():
    quiet = simulated_fleet(default_site_file(), 3, data_dir='/d')
    assert not any('metrics_port' in spec.parameters for spec in processes(quiet))
    assert scrape_targets(processes(quiet)) == []
    plan = simulated_fleet(default_site_file(), 3, data_dir='/d', metrics_port=9400)
    specs = processes(plan)
    assert [spec.parameters['metrics_port'] for spec in specs] == list(range(9400, 9405))
    assert scrape_targets(specs)[-1] == {
        'targets': ['127.0.0.1:9404'], 'labels': {'process': 'edge'}}


@pytest.mark.parametrize('port', [80, 65534])
def test_metrics_ports_that_do_not_exist_are_refused(port):
    plan = simulated_fleet(default_site_file(), 3, data_dir='/d', metrics_port=port)
    with pytest.raises(ConfigError, match=f'metrics_port {port}'):
        processes(plan)


def test_a_fleet_on_simulation_time_tells_its_nodes_and_shares_frames_between_its_groups(tmp_path):
    plan = simulated_fleet(default_site_file(), 5, data_dir=str(tmp_path),
                           robots_per_process=2, simulation_time=True, speed=float('inf'))
    given = {spec.name: spec.parameters for spec in processes(plan)}
    assert all(parameters['simulation_time'] for parameters in given.values())
    assert given['sim']['speed'] == 'max'
    assert given['sim']['frame_groups'] == given['edge_2']['frame_groups'] == [
        'r002 r003', 'r004 r005']
    assert given['edge_1']['robots'] == ['r001'] and 'frame_groups' not in given['edge_1']


def test_real_robots_cannot_be_planned_on_simulation_time(tmp_path):
    with pytest.raises(ConfigError, match='only a simulated fleet'):
        FleetPlan(default_site_file(), str(tmp_path), ('r001',), simulation_time=True)
