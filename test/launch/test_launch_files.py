# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The launch files describe their arguments and start what `bringup.py` says."""

from pathlib import Path
import runpy
from types import SimpleNamespace

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway import packages
from robot_swarm_orch.operations.bringup import (
    default_site_file, processes, ProcessSpec, simulated_fleet)
from robot_swarm_orch.operations.bringup.shards import read_shards

launch = pytest.importorskip(
    'launch', reason='launch comes with a ROS installation, not with the wheels')
launch_ros = pytest.importorskip(
    'launch_ros', reason='launch_ros comes with a ROS installation, not with the wheels')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.nodes import launch_actions  # noqa: E402,I100
from robot_swarm_orch.nodes.process.running import EXIT_CONFIG, EXIT_FAILED  # noqa: E402

FOLDER = Path(__file__).resolve().parents[2] / 'launch'
FILES = sorted(path.name for path in FOLDER.glob('*.launch.py'))
SHARED = {'site', 'params_file', 'use_sim_time', 'log_level', 'rviz', 'headless', 'respawn',
          'fastdds_profile'}
DOORS = ('mqtt: {host: 127.0.0.1}\ndoors: {gate: {ask: {topic: set, open: O, shut: C}, '
         'say: {topic: state, open: o, shut: c}}}')


def description(name):
    """Return the launch description of a launch file."""
    return runpy.run_path(str(FOLDER / name))['generate_launch_description']()


def declared(name):
    """Return the arguments that a launch file declares."""
    return [entity for entity in description(name).entities
            if isinstance(entity, launch.actions.DeclareLaunchArgument)]


def entities(name, pushed='', **given):
    """Return what a launch file comes to under some arguments, groups opened."""
    context = launch.LaunchContext()
    if pushed:
        context.launch_configurations['ros_namespace'] = pushed
    found = []
    for entity in description(name).entities:
        if isinstance(entity, launch.actions.DeclareLaunchArgument):
            default = ''.join(part.perform(context) for part in entity.default_value)
            context.launch_configurations[entity.name] = given.pop(entity.name, default)
        elif isinstance(entity, launch.actions.OpaqueFunction):
            found += entity.execute(context)
    assert not given, f'{name} has no arguments {sorted(given)}'
    result = []
    for entity in found:
        grouped = isinstance(entity, launch.actions.GroupAction)
        result += entity.get_sub_entities() if grouped else [entity]
    return result


def started(name, **given):
    """Return the nodes that a launch file starts under some arguments."""
    return [entity for entity in entities(name, **given)
            if isinstance(entity, launch_ros.actions.Node) and entity.node_package]


def namespaces(name, **given):
    """Return the namespaces that a launch file pushes, one for each node."""
    context = launch.LaunchContext()
    return [''.join(part.perform(context) for part in entity.namespace)
            for entity in entities(name, **given)
            if isinstance(entity, launch_ros.actions.PushRosNamespace)]


def executables(nodes):
    """Return the executables of nodes."""
    return [node.node_executable for node in nodes]


def test_there_are_the_ten_launch_files():
    assert FILES == ['coordinator.launch.py', 'device.launch.py', 'fleet.launch.py',
                     'gateway.launch.py', 'gazebo.launch.py', 'perception.launch.py',
                     'robot.launch.py', 'shards.launch.py', 'vda5050.launch.py',
                     'warehouse.launch.py']


@pytest.mark.parametrize('name', FILES)
def test_every_argument_has_a_description_and_a_default(name):
    arguments = declared(name)
    # Shards have a site, parameters and a picture each, so these are no arguments there.
    of_each = set(runpy.run_path(str(FOLDER / name)).get('OF_EACH', ()))
    assert {argument.name for argument in arguments} >= SHARED - of_each
    for argument in arguments:
        assert len(argument.description) > 12, argument.name
        assert argument.default_value is not None, argument.name


@pytest.mark.tier('commit')
def test_the_warehouse_starts_the_processes_of_the_demo(tmp_path):
    nodes = started('warehouse.launch.py', robots='20', robots_per_process='10',
                    data_dir=str(tmp_path))
    specs = processes(simulated_fleet(default_site_file(), 20, robots_per_process=10,
                                      data_dir=str(tmp_path), action=True))
    assert executables(nodes) == [spec.executable for spec in specs]


@pytest.mark.tier('commit')
def test_gazebo_moves_the_robots_of_the_warehouse(monkeypatch, tmp_path):
    monkeypatch.setattr('robot_swarm_orch.sim.gazebo.engine.find_gazebo', lambda: 'Harmonic')
    nodes = started('gazebo.launch.py', robots='20', gui='false', physics_step='0.01',
                    drive='wheels')
    assert executables(nodes) == executables(started('warehouse.launch.py', robots='20'))
    with pytest.raises(ConfigError, match='physics_step:=fine must be a number'):
        started('gazebo.launch.py', gui='false', physics_step='fine')
    monkeypatch.setenv('PATH', str(tmp_path))
    monkeypatch.delenv('SWARM_GAZEBO_PYTHON', raising=False)
    with pytest.raises(ConfigError, match='gui:=false runs without a window'):
        started('gazebo.launch.py')
    (tmp_path / 'gz').write_text('#!/bin/sh\n')
    (tmp_path / 'gz').chmod(0o755)
    monkeypatch.setenv('DISPLAY', ':0')
    window = entities('gazebo.launch.py')[-1]
    assert [part[0].text for part in window.cmd] == ['gz', 'sim', '-g']


def test_model_arguments_at_their_defaults_yield_to_a_parameter_file(monkeypatch):
    plans = []
    monkeypatch.setattr(launch_actions, 'actions', lambda found, _: plans.extend(found) or [])
    entities('gazebo.launch.py', gui='false', model_lidar='false')
    assert {'model_robots', 'model_lidar'} & plans[0].yielding == {'model_robots'}


@pytest.mark.tier('commit')
@pytest.mark.parametrize('file, is_kept', [('segment-1.log', False), ('crashes/1.json', True)])
def test_the_temporary_data_folder_is_removed_at_exit_unless_it_has_crash_reports(
        monkeypatch, tmp_path, file, is_kept):
    at_exit = []
    monkeypatch.setattr('tempfile.tempdir', str(tmp_path))
    monkeypatch.setattr(launch_actions, 'atexit',
                        SimpleNamespace(register=lambda *call: at_exit.append(call)))
    started('warehouse.launch.py', robots='1')
    folder, = tmp_path.iterdir()
    path = folder / 'coordinator_c1' / file
    path.parent.mkdir(parents=True)
    path.touch()
    for function, *arguments in at_exit:
        function(*arguments)
    assert folder.exists() == path.exists() == is_kept


@pytest.mark.tier('commit')
def test_shards_start_the_processes_of_each_site_on_its_own_domain(tmp_path):
    nodes = started('shards.launch.py', data_dir=str(tmp_path),
                    shards_file=str(FOLDER.parent / 'config' / 'shards.yaml'))
    assert executables(nodes) == 2 * (
        ['coordinator_node'] * 3 + ['sim_node', 'edge_node', 'action_node'])
    domains = [spec.domain for plan in read_shards(FOLDER.parent / 'config' / 'shards.yaml', '')
               for spec in processes(plan)]
    assert domains == 6 * [21] + 6 * [22]
    context = launch.LaunchContext()
    given = [{launch.utilities.perform_substitutions(context, name):
              launch.utilities.perform_substitutions(context, value)
              for name, value in node.additional_env} for node in nodes]
    assert [variables['ROS_DOMAIN_ID'] for variables in given] == list(map(str, domains))


@pytest.mark.skipif(not packages.are_installed(), reason=packages.HOW_TO_GET)
def test_a_gateway_comes_alone_or_with_a_fleet(tmp_path):
    assert executables(started('gateway.launch.py')) == ['gateway_node']
    for name in ('fleet.launch.py', 'warehouse.launch.py'):
        without, with_one = (executables(started(name, data_dir=str(tmp_path), gateway=wanted))
                             for wanted in ('false', 'true'))
        assert with_one == [*without[:-1], 'gateway_node', 'action_node']


def test_bought_robots_get_one_process_that_knows_their_file(tmp_path):
    vehicles = tmp_path / 'vehicles.yaml'
    vehicles.write_text(
        "vehicles: [{robot: agv1, manufacturer: KIT, serial_number: '1', version: '2.1'}]")
    nodes = started('vda5050.launch.py', data_dir=str(tmp_path), vehicles_file=str(vehicles))
    assert executables(nodes) == ['vda5050_node']


@pytest.mark.tier('commit')
def test_real_doors_have_a_node_of_their_own(tmp_path):
    table = tmp_path / 'doors.yaml'
    table.write_text(DOORS)
    assert executables(started('device.launch.py', doors_file=str(table))) == ['device_node']


def test_the_second_look_has_a_node_of_its_own():
    assert executables(started('perception.launch.py', model='floor')) == ['perception_node']


@pytest.mark.tier('commit')
def test_a_robot_gets_one_edge_node_in_its_namespace():
    assert executables(started('robot.launch.py', robot_id='r007')) == ['edge_node']
    assert namespaces('robot.launch.py', robot_id='r007') == ['/r007']


@pytest.mark.tier('commit')
def test_a_robot_that_obeys_another_master_control_runs_no_edge_node():
    nodes = started('robot.launch.py', robot_id='r007', obeys='10.0.0.5')
    assert executables(nodes) == ['vda5050_robot_node']


@pytest.mark.tier('commit')
def test_a_robot_included_under_a_pushed_namespace_takes_it_for_its_id():
    assert namespaces('robot.launch.py', pushed='/r008') == ['/r008']


@pytest.mark.tier('commit')
def test_a_coordinator_is_started_alone_and_outside_of_pushed_namespaces():
    assert executables(started('coordinator.launch.py', node_id='c2')) == [
        'coordinator_node', 'action_node']
    assert executables(started('coordinator.launch.py', action='false')) == ['coordinator_node']
    assert namespaces('coordinator.launch.py', pushed='/r008') == ['/', '/', '/']


@pytest.mark.tier('commit')
def test_a_fleet_has_all_coordinators_and_a_node_for_each_robot():
    nodes = started('fleet.launch.py', robots='r001, r002', voters='a,b,c')
    assert executables(nodes) == ['coordinator_node'] * 3 + ['edge_node'] * 2 + ['action_node']


@pytest.mark.tier('commit')
def test_the_picture_is_published_without_a_window_when_headless():
    nodes = started('warehouse.launch.py', rviz='true', headless='true')
    assert 'viz_node' in executables(nodes)


@pytest.mark.tier('commit')
def test_rviz_opens_on_the_layout_of_the_package(monkeypatch):
    monkeypatch.setattr(launch_actions, 'get_package_prefix', lambda name: '/opt/ros')
    monkeypatch.setenv('DISPLAY', ':0')
    assert executables(started('warehouse.launch.py', rviz='true'))[-3:] == [
        'viz_node', 'action_node', 'rviz2']


@pytest.mark.tier('commit')
def test_rviz_robot_chooses_the_robot_of_the_layout_and_of_the_viz_node(monkeypatch):
    monkeypatch.setattr(launch_actions, 'get_package_prefix', lambda name: '/opt/ros')
    monkeypatch.setenv('DISPLAY', ':0')
    plans, layouts = [], []
    monkeypatch.setattr(launch_actions, 'rviz_config', lambda *given: layouts.append(given) or '')
    window = launch_actions.window
    monkeypatch.setattr(launch_actions, 'window',
                        lambda plan, given: plans.append(plan) or window(plan, given))
    started('warehouse.launch.py', rviz='true', rviz_robot='r007')
    viz, = (spec for spec in launch_actions.processes(plans[0]) if spec.name == 'viz')
    assert layouts[0][4] == viz.firm['shown_robot'] == viz.firm['goal_robot'] == 'r007'
    with pytest.raises(ConfigError, match="robot 'r011': choose one of .* r001 to r010"):
        started('warehouse.launch.py', rviz='true', rviz_robot='r011')


@pytest.mark.tier('commit')
def test_rviz_has_a_camera_panel_only_if_the_robots_use_a_camera(monkeypatch, tmp_path):
    monkeypatch.setattr(launch_actions, 'get_package_prefix', lambda name: '/opt/ros')
    monkeypatch.setenv('DISPLAY', ':0')
    layouts, params = [], tmp_path / 'camera.yaml'
    params.write_text('/**: {ros__parameters: {edge: {camera: true}}}')
    monkeypatch.setattr(launch_actions, 'rviz_config', lambda *given: layouts.append(given) or '')
    started('warehouse.launch.py', rviz='true')
    started('warehouse.launch.py', rviz='true', params_file=str(params))
    assert [given[5] for given in layouts] == [False, True]


@pytest.mark.tier('commit')
def test_rviz_without_a_screen_is_refused_with_the_way_out(monkeypatch):
    monkeypatch.setattr(launch_actions, 'get_package_prefix', lambda name: '/opt/ros')
    monkeypatch.delenv('DISPLAY', raising=False)
    monkeypatch.delenv('WAYLAND_DISPLAY', raising=False)
    with pytest.raises(ConfigError, match='headless:=true'):
        started('warehouse.launch.py', rviz='true')


@pytest.mark.tier('commit')
def test_the_profile_for_one_host_is_set_for_all_processes():
    context = launch.LaunchContext()
    for entity in entities('warehouse.launch.py', fastdds_profile='one_host'):
        if isinstance(entity, launch.actions.SetEnvironmentVariable):
            entity.execute(context)
    assert context.environment['FASTDDS_DEFAULT_PROFILES_FILE'].endswith('fastdds_one_host.xml')
    assert context.environment['ROS_AUTOMATIC_DISCOVERY_RANGE'] == 'SYSTEM_DEFAULT'


@pytest.mark.tier('commit')
def test_fleet_keys_reach_every_node_and_must_exist(monkeypatch, tmp_path):
    with pytest.raises(ConfigError, match='fleet_keys .*missing: there is no such folder'):
        started('robot.launch.py', robot_id='r1', fleet_keys=str(tmp_path / 'missing'))
    specs = []
    monkeypatch.setattr(launch_actions, 'judge', lambda some, check_more: specs.extend(some))
    started('fleet.launch.py', gateway='true', fleet_keys=str(tmp_path))
    assert {spec.firm['fleet_keys'] for spec in specs} == {str(tmp_path)}


@pytest.mark.tier('commit')
def test_a_relay_starts_only_when_asked_for():
    assert 'relay_node' not in executables(started('coordinator.launch.py'))
    assert 'relay_node' in executables(started('coordinator.launch.py', relay='true'))
    with pytest.raises(ConfigError, match='relay_port'):
        started('coordinator.launch.py', relay='true', relay_port='70000')


@pytest.mark.tier('commit')
def test_relays_keep_the_dds_of_the_edge_node_on_the_robot(monkeypatch):
    monkeypatch.setenv('ROS_AUTOMATIC_DISCOVERY_RANGE', 'SUBNET')
    for name in ('FASTRTPS_DEFAULT_PROFILES_FILE', 'FASTDDS_DEFAULT_PROFILES_FILE'):
        monkeypatch.delenv(name, raising=False)
    for relays, expected in (('', None), ('127.0.0.1,127.0.0.2:7351', 'LOCALHOST')):
        edge, = started('robot.launch.py', robot_id='r1', relays=relays)
        variables = {name[0].text: value[0].text for name, value in edge.additional_env}
        assert variables.get('ROS_AUTOMATIC_DISCOVERY_RANGE') == expected
    with pytest.raises(ConfigError, match='HOST:PORT'):
        started('robot.launch.py', robot_id='r1', relays='127.0.0.1:x')


def test_topics_of_the_robot_are_remapped_by_argument():
    plan = runpy.run_path(str(FOLDER / 'robot.launch.py'))
    given = {name: default for name, (default, _) in
             {**plan['ARGUMENTS'], **launch_actions.COMMON}.items()}
    given.update(robot_id='r001', pose_source='pose', pose_topic='amcl_pose',
                 yielding=frozenset())
    spec, = processes(plan['plan'](given))
    assert spec.remappings == (('pose', 'amcl_pose'),)
    assert spec.arguments('x')[5:7] == ['-r', 'pose:=amcl_pose']


@pytest.mark.tier('commit')
@pytest.mark.parametrize('name, given', [
    ('robot.launch.py', {'robot_id': 'r001'}),
    ('fleet.launch.py', {'robots': 'r001', 'action': 'false'})])
def test_transforms_may_stand_in_the_namespace_of_the_robot(name, given):
    """As Nav2's bringup has them, since all robots of a kind have equal frames."""
    plain, apart = (started(name, **given, **more)[-1] for more in (
        {}, {'tf_topic': 'tf', 'tf_static_topic': 'tf_static'}))
    rules = [[[launch.utilities.perform_substitutions(launch.LaunchContext(), word)
               for word in rule] for rule in node._Node__remappings] for node in (plain, apart)]
    assert rules == [[], [['/tf', 'tf'], ['/tf_static', 'tf_static']]]


def test_a_file_wins_over_an_argument_left_at_its_default_and_loses_to_one_that_was_given(
        tmp_path):
    file = tmp_path / 'robot.yaml'
    file.write_text('/**: {ros__parameters: {pose_source: pose}}')
    spec = ProcessSpec('edge', 'edge_node', '/r001', {'pose_source': 'tf', 'site_file': 'x.yaml'},
                       (str(file),), yielding=frozenset({'pose_source'}))
    default, path, firm = launch_actions.parameters_of(spec)
    assert isinstance(default, launch_ros.parameter_descriptions.Parameter)
    assert default.evaluate(launch.LaunchContext()) == ('pose_source', 'tf')
    assert path == str(file)
    assert firm == {'site_file': 'x.yaml', 'edge.site_file': 'x.yaml'}


def died(keeper, code, context=None):
    """Return what a keeper does when its process ended with an exit code."""
    return keeper.again(SimpleNamespace(returncode=code), context or launch.LaunchContext())


def test_a_node_that_keeps_dying_is_started_again_ever_more_slowly():
    keeper = launch_actions.Keeper(ProcessSpec('c', 'coordinator_node', '/', {}), 'info')
    keeper.start()
    waits = []
    for _ in range(7):
        _, timer = died(keeper, EXIT_FAILED)
        waits.append(float(timer.period))
        keeper.start()
    assert waits == [1.0, 2.0, 4.0, 8.0, 16.0, 30.0, 30.0]


def test_a_node_that_ran_well_for_a_while_is_started_again_at_once(monkeypatch):
    keeper = launch_actions.Keeper(ProcessSpec('c', 'coordinator_node', '/', {}), 'info')
    clock = SimpleNamespace(monotonic=lambda: 0.0)
    monkeypatch.setattr(launch_actions, 'time', clock)
    keeper.start()
    died(keeper, -9)
    keeper.start()
    clock.monotonic = lambda: 100.0
    assert float(died(keeper, -9)[1].period) == 1.0


def test_a_wrong_configuration_and_a_wanted_end_are_final():
    keeper = launch_actions.Keeper(ProcessSpec('c', 'coordinator_node', '/', {}), 'info')
    keeper.start()
    assert died(keeper, 0) == []
    assert len(died(keeper, EXIT_CONFIG)) == 1
    context = launch.LaunchContext()
    context._set_is_shutdown(True)
    assert died(keeper, -9, context) == []


@pytest.mark.parametrize('code, count', [(0, 1), (EXIT_CONFIG, 2)])
def test_the_end_of_the_simulator_ends_the_launch_and_its_failure_fails_it(code, count):
    keeper = launch_actions.Keeper(ProcessSpec('sim', 'sim_node', '/', {}), 'info')
    actions = keeper._end_all(SimpleNamespace(returncode=code), launch.LaunchContext())
    assert len(actions) == count and isinstance(actions[-1], launch.actions.Shutdown)


@pytest.mark.parametrize('name, given, word', [
    ('coordinator.launch.py', {'node_id': 'c9'}, 'not among the voters'),
    ('warehouse.launch.py', {'robots': 'many'}, 'whole number'),
    ('warehouse.launch.py', {'robots': '0'}, 'at least 1'),
    ('warehouse.launch.py', {'use_sim_time': 'maybe'}, 'true or false'),
    ('warehouse.launch.py', {'site': '/no/such/site.yaml'}, 'no such file'),
    ('warehouse.launch.py', {'log_level': 'loud'}, 'debug, info'),
    ('warehouse.launch.py', {'fastdds_profile': '/no/such.xml'}, 'no such file'),
    ('warehouse.launch.py', {'headless': 'maybe'}, 'true or false'),
    ('device.launch.py', {}, 'doors_file is missing'),
    ('vda5050.launch.py', {}, 'vehicles_file is missing'),
    ('shards.launch.py', {}, 'shards_file is missing'),
    ('robot.launch.py', {}, 'robot_id'),
    ('robot.launch.py', {'robot_id': 'r001', 'params_file': '/no/such/file.yaml'},
     'no such file')])
def test_a_wrong_argument_is_refused_with_a_reason(name, given, word):
    with pytest.raises(ConfigError, match=word):
        started(name, **given)


def test_defaults_do_not_leak_into_the_including_file():
    context = launch.LaunchContext()
    context.launch_configurations['robot_id'] = 'r001'
    for entity in description('robot.launch.py').entities:
        entity.execute(context)
    assert context.launch_configurations == {'robot_id': 'r001'}
