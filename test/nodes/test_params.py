# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Parameters come from the configuration classes, and a wrong one is said in one line."""

from pathlib import Path
import subprocess
import sys

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
import rclpy  # noqa: E402
from rclpy.node import Node  # noqa: E402
from robot_swarm_orch.config import RobotConfig  # noqa: E402
from robot_swarm_orch.domain.node_kinds import KINDS  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.gateway.settings import GatewayConfig  # noqa: E402
from robot_swarm_orch.nodes import params  # noqa: E402

pytestmark = pytest.mark.dds

ROOT = Path(__file__).resolve().parents[2]


@pytest.fixture
def make_node():
    """Return a function that makes a node with some ROS arguments."""
    context = rclpy.Context()
    context.init()
    nodes = []

    def make(*arguments):
        nodes.append(Node('probe', context=context, cli_args=['--ros-args', *arguments],
                          enable_rosout=False, start_parameter_services=False))
        return nodes[-1]
    yield make
    for node in nodes:
        node.destroy_node()
    context.try_shutdown()


def test_defaults_descriptions_and_ranges_come_from_the_class(make_node):
    """What `ros2 param describe` shows is what the class says."""
    node = make_node()
    assert params.declare(node, RobotConfig) == RobotConfig()
    shown = node.describe_parameter('speed_mps')
    assert 'speed of the robot' in shown.description and shown.read_only
    assert (shown.floating_point_range[0].from_value,
            shown.floating_point_range[0].to_value) == (0.05, 5.0)
    assert node.describe_parameter('horizon').integer_range[0].to_value == 64


def test_what_is_given_reaches_the_configuration(make_node):
    """From the command line, and below a prefix."""
    node = make_node('-p', 'speed_mps:=0.5', '-p', 'robot.speed_mps:=0.75')
    assert params.declare(node, RobotConfig).speed_mps == 0.5
    assert params.declare(node, RobotConfig, 'robot.').speed_mps == 0.75


@pytest.mark.parametrize('given, named', [
    ('speed_mps:=9.0', 'speed_mps'), ('speed_mps:=-1.0', 'between 0.05 and 5.0'),
    ('speed_mps:=1', 'decimal point'), ('speed_mps:=fast', 'speed_mps'),
    ('horizon:=1000', 'horizon'), ('scan_required:=1', 'true or false'),
    ('tick_s:=0.3', 'watchdog_s'), ('speed_mps:=.nan', 'speed_mps')])
def test_a_wrong_value_is_refused_by_name(make_node, given, named):
    """The message says which parameter and what it must be."""
    with pytest.raises(ConfigError, match=named):
        params.declare(make_node('-p', given), RobotConfig)


@pytest.mark.parametrize('given', [
    ['robots:=[a b]'], ['robots:=[r1, r1]'], ['robots:=[1r]'], ['pose_source:=gps'],
    ['pose_source:=odom'], ['pose_source:=odom', 'odom_is_map_pose:=false']])
def test_an_edge_node_refuses_what_it_cannot_serve(make_node, given):
    """Plain odometry is never taken for a map pose."""
    arguments = [word for pair in given for word in ('-p', pair)]
    with pytest.raises(ConfigError):
        params.declare(make_node(*arguments), params.EdgeParams)


def test_a_simulation_may_say_that_odometry_is_a_map_pose(make_node):
    """Both parameters together, and only so."""
    node = make_node('-p', 'pose_source:=odom', '-p', 'odom_is_map_pose:=true',
                     '-p', 'robots:=[r001, r002]')
    assert params.declare(node, params.EdgeParams).robots == ('r001', 'r002')


def test_an_empty_list_is_an_empty_list(make_node, tmp_path):
    """YAML gives it no type, and the node must not stumble over that."""
    path = tmp_path / 'p.yaml'
    path.write_text('/**:\n  ros__parameters:\n    robots: []\n    pose_source: pose\n')
    node = make_node('--params-file', str(path))
    assert params.declare(node, params.EdgeParams).robots == ()


def test_a_coordinator_needs_a_place_for_its_log(make_node):
    """A log in memory would forget votes."""
    with pytest.raises(ConfigError, match='data_dir'):
        params.declare(make_node(), params.CoordinatorParams)


@pytest.mark.parametrize('kind', KINDS)
def test_the_parameter_files_show_every_parameter(kind):
    """Run `python3 -m robot_swarm_orch.nodes.params config` after a change."""
    page = (ROOT / 'config' / KINDS[kind].page).read_text(encoding='utf-8')
    assert page == params.parameter_page(kind)
    assert all('  # ' in line for line in page.splitlines()[6:]
               if ':' in line and not line.strip().startswith('#') and line.strip() not in (
                   'robot:', 'avoidance:'))


@pytest.mark.parametrize('kind', KINDS)
def test_the_parameter_files_are_read_back_as_the_defaults(make_node, kind):
    """A copy of the file is a good start."""
    node = make_node('--params-file', str(ROOT / 'config' / KINDS[kind].page))
    for config_class, prefix in KINDS[kind].classes():
        if config_class in (params.CoordinatorParams, params.EdgeParams):
            continue  # the one needs a data_dir; the default of the other, tf, is checked above
        assert params.declare(node, config_class, prefix) == config_class()


FOR_ALL = """/**:
  ros__parameters:
    port: 9000
    gateway: {port: 8081, answer_s: 2.0}
    viz.map_frame: hall
"""


@pytest.mark.parametrize('kind, port', [('gateway', 8081), ('viz', 9000)])
def test_one_file_for_a_fleet_may_mean_one_kind_of_node(make_node, tmp_path, kind, port):
    """`gateway.port` is a gateway's port, before a plain one; to others it says nothing."""
    path = tmp_path / 'fleet.yaml'
    path.write_text(FOR_ALL)
    node = make_node('--params-file', str(path))
    params.take_own(node, kind)
    assert params.declare(node, GatewayConfig).port == port
    params.check_given(node, 'hall')


def test_a_misspelt_name_of_one_kind_is_refused_by_every_node(make_node):
    node = make_node('-p', 'gateway.prot:=8081')
    params.take_own(node, 'gateway')
    with pytest.raises(ConfigError, match="'gateway.prot'.* 'gateway.port'"):
        params.check_given(node, 'hall')


@pytest.mark.tier('commit')
@pytest.mark.parametrize('kind', ['edge', 'coordinator'])
def test_a_robot_and_a_coordinator_carry_no_simulator_and_no_gateway(kind):
    """Whatever they import, every robot has to load and to keep."""
    code = (f'import sys, robot_swarm_orch.nodes.{kind}_node\n'
            'print(*(name for name in sys.modules if name.startswith("robot_swarm_orch.")))')
    done = subprocess.run([sys.executable, '-c', code], check=True, capture_output=True, text=True)
    parts = {name.split('.')[1] for name in done.stdout.split()}
    assert 'edge' in parts and not parts & {'sim', 'gateway', 'evaluation'}


@pytest.mark.tier('commit')
def test_a_robot_without_a_camera_loads_no_vision_consensus_web_server_or_plotting():
    code = ('import sys, rclpy\nfrom robot_swarm_orch.nodes.edge_node import EdgeNode\n'
            'rclpy.init(args=["--ros-args", "-r", "__ns:=/r001", "-p", "pose_source:=pose"])\n'
            'node = EdgeNode()\nnode.trigger_configure()\nnode.trigger_activate()\n'
            'assert node.active\nprint(*sys.modules)\nnode.trigger_shutdown()')
    loaded = set(subprocess.check_output([sys.executable, '-c', code], text=True).split())
    assert 'robot_swarm_orch.edge.agent' in loaded
    assert not loaded & {'cv2', 'onnxruntime', 'fastapi', 'http.server', 'matplotlib',
                         'robot_swarm_orch.raft', 'robot_swarm_orch.coordinator'}


def test_every_kind_of_process_has_its_executable():
    """The rows of `kinds.py` are what is installed."""
    entries = (ROOT / 'setup.py').read_text(encoding='utf-8')
    for kind in KINDS:
        assert f"f'{kind}_node = {{NAME}}.nodes.{kind}_node:main'" in entries
