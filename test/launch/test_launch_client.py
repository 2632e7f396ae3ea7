# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ready line and the generated orders; these tests need no `launch`."""

import os
import shlex
import signal
import subprocess
import sys
import time
from types import SimpleNamespace

import psutil
import pytest
from robot_swarm_orch.operations.bringup import (
    default_site_file, FleetPlan, one_host_environment, processes, simulated_fleet)
from robot_swarm_orch.sim.workload import Workload
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import Mode, OrderKind

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.nodes import launch_checks, launch_client  # noqa: E402,I100

ROBOTS = ('r001', 'r002')


def test_the_backlog_is_topped_up_and_never_exceeded():
    workload = Workload(load_site(default_site_file()), ROBOTS, 1, 'a')
    ids = [[order.order_id for order in workload.refill(waiting)] for waiting in (0, 1, 2, 9)]
    assert ids == [['a-1', 'a-2'], ['a-3'], [], []]


@pytest.mark.parametrize('stations, barred, kind, places', [
    ('ab', (), OrderKind.MOVE, {'a', 'b'}), ('abc', ('c',), OrderKind.MOVE, {'a', 'b'}),
    ('a', (), OrderKind.GO, {'', 'a'})])
def test_a_site_without_storage_gets_orders_that_its_robots_can_do(stations, barred, kind, places):
    site = SimpleNamespace(
        storage=(), stations=tuple(stations), parking=(), barred_to=lambda _: frozenset(barred),
        places={name: SimpleNamespace(node=name) for name in stations})
    workload = Workload(site, ROBOTS, 1, 'a')
    for order in (workload.next() for _ in range(20)):
        assert (order.kind, {order.pick, order.drop}) == (kind, places)


def test_what_is_missing_is_named():
    view = SimpleNamespace(robots=ROBOTS, modes=(Mode.AUTOMATIC, Mode.JOINING))
    assert 'no leader' in launch_client.missing(None, ROBOTS)
    assert '1 of 2 robots online, waiting for r002' in launch_client.missing(view, ROBOTS)
    assert not launch_client.missing(view, ROBOTS[:1])


@pytest.mark.tier('commit')
def test_the_ready_line_has_the_port_of_a_parameter_file_and_an_order_to_try(tmp_path):
    file = tmp_path / 'params.yaml'
    file.write_text('/**: {ros__parameters: {gateway.port: 9001}}')
    plan = simulated_fleet(
        default_site_file(), 2, data_dir=str(tmp_path), site_id='north', gateway=True,
        gateway_files=(str(file),), gateway_parameters={'address': '127.0.0.1', 'port': 8080},
        yielding={'port'})
    options = launch_client._options(launch_checks.client_arguments(plan, processes(plan)))
    line = launch_client.ready_line(SimpleNamespace(leader_id='c2'), options)
    for part in ('leader c2, 2 of 2 robots online', 'http://127.0.0.1:9001/', 'orders:=true',
                 'swarm order station_', '--pick storage_', '--site north'):
        assert part in line
    assert '--priority' not in line
    options.orders = True
    assert '--priority high' in launch_client.ready_line(SimpleNamespace(leader_id='c2'), options)


def test_the_suggested_order_can_be_pasted_into_a_shell(tmp_path):
    places = {'Dock 1': ['station', 'a'], "Bob's & co": ['station', 'b']}
    site = tmp_path / 'site.yaml'
    site.write_text(repr({'nodes': {'a': [0, 0], 'b': [8, 0]}, 'edges': [['a', 'b']],
                          'places': places}))
    line = launch_client.ready_line(SimpleNamespace(leader_id='c1'), launch_client._options(
        ['--site', str(site), '--site-id', 'site', '--simulated', '--robots', 'r001']))
    assert set(places) < set(shlex.split(line.partition('Try: ')[2]))


def test_the_hint_for_a_robot_names_its_remapped_inputs():
    spec, = processes(FleetPlan(
        default_site_file(), '', robots=('r7',), coordinators=(), site_id='north',
        edge_parameters={'pose_source': 'pose'}, remappings=(('pose', 'amcl_pose'),)))
    hint = launch_checks.robot_hint(spec)
    assert '/r7/amcl_pose, /r7/odom, /r7/scan' in hint and 'swarm why r7 --site north' in hint


@pytest.mark.tier('commit')
@pytest.mark.dds
@pytest.mark.parametrize('library', ('numpy', 'libfastrtps'), ids=('importing', 'joining'))
def test_one_ctrl_c_ends_the_client_quietly(library):
    with subprocess.Popen(
            [sys.executable, '-P', '-m', launch_client.__name__, '--site', default_site_file(),
             '--site-id', 'nobody', '--orders'], stderr=subprocess.PIPE,
            env=one_host_environment(os.environ),
            preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as client:
        try:
            deadline_s = time.monotonic() + 90.0
            while not any(library in one.path for one in psutil.Process(client.pid).memory_maps()):
                assert client.poll() is None and time.monotonic() < deadline_s
                time.sleep(0.01)
            client.send_signal(signal.SIGINT)
            assert (client.communicate(timeout=90.0)[1], client.returncode) == (b'', 0)
        finally:
            client.kill()
