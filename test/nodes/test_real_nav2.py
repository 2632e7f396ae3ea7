# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots with Nav2's own AMCL, map server, controller server and docking server."""

from functools import partial
from math import dist
import signal

import pytest
import yaml

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('nav2_msgs', reason='nav2_msgs is not installed: it comes with Nav2')
from nav2_rig import IS_INSTALLED, Nav2Fleet, SERVERS  # noqa: E402,I100
from robot_swarm_orch.types import EmergencyStop, OrderState, Reason  # noqa: E402

pytestmark = [pytest.mark.dds, pytest.mark.real_time, pytest.mark.tier('commit'),
              pytest.mark.skipif(not IS_INSTALLED, reason='nav2_bringup comes with Nav2')]


def started(fleet, perfect=False, **parameters):
    for robot in fleet.robots:
        fleet.start_robot(robot, perfect=perfect)
    fleet.start_edges(**parameters)
    return fleet


def finish(fleet, orders, allowed=OrderState.DONE, patience_s=300.0):
    fleet.wait(lambda: len(fleet.ended(orders)) == len(orders), 'the orders end', patience_s)
    assert [one for one in fleet.ended(orders)
            if one.state not in (OrderState.DONE, allowed)] == []
    assert fleet.outside_m <= 0.0


def test_the_check_measures_a_robot_under_amcl(tmp_path):
    with Nav2Fleet(tmp_path) as fleet:
        fleet.start_robot('r101', ('map_server', 'amcl'), (-3.0, 0.0, 0.0))
        fleet.wait(lambda: fleet.true, 'the robot is on')
        done = fleet.cli('robot', 'check', 'r101', '--footprint', '0.25', '--drive', '--yes',
                         '--speed', '0.8', '--out', str(tmp_path / 'r101.yaml'))
    assert done.returncode == 0, done.stdout + done.stderr
    found = yaml.safe_load((tmp_path / 'r101.yaml').read_text())['/**']['ros__parameters']
    assert 0.9 * 1.2 <= found['brake_mps2'] <= 1.2 and not found['cmd_vel_stamped']
    assert 3.0 * found['localisation_error_m'] < found['pose_spread_max_m']


@pytest.mark.parametrize('count', [2, pytest.param(50, marks=pytest.mark.tier('rotation'))])
@pytest.mark.parametrize('driver', ['cmd_vel', 'nav2'])
def test_two_robots_carry_loads_between_all_docks(tmp_path, driver, count):
    with Nav2Fleet(tmp_path, ('r101', 'r102')) as fleet:
        finish(fleet, started(fleet, driver=driver).submit(count), patience_s=240.0 + 30.0 * count)
        assert fleet.stops[Reason.POSE] <= count // 10


@pytest.mark.parametrize('offset', [(1.0, 1.0, 0.0), (0.0, 0.0, 0.4), (8.0, 2.0, 0.0)])
def test_a_kidnapped_robot_stops_until_it_is_localized_again(tmp_path, offset):
    with Nav2Fleet(tmp_path) as fleet:
        orders, reports = started(fleet).submit(1), fleet.watcher.reports
        fleet.wait(lambda: reports['r101'].speed_mps > 0.5, 'it drives')
        before = fleet.true['r101']
        there = [part + more for part, more in zip(before, offset)]
        fleet.kidnap('r101', *there)
        fleet.wait(lambda: reports['r101'].safety == Reason.POSE, 'it brakes')
        fleet.wait(lambda: reports['r101'].safety != Reason.POSE
                   or reports['r101'].speed_mps < 0.01, 'it stands, or AMCL has recovered')
        true, report = fleet.true['r101'][:2], reports['r101']
        assert dist(true, there[:2]) < 1.0
        assert report.safety == Reason.POSE or dist(true, (report.pose.x_m, report.pose.y_m)) < 0.4
        fleet.outside_m = 0.0
        fleet.wait_s(10.0)
        if reports['r101'].safety == Reason.POSE:  # AMCL recovers from a small turn by itself
            fleet.kidnap('r101', *before)
            fleet.wait(lambda: dist(fleet.true['r101'], before) < 0.01, 'it is carried back')
            fleet.relocalize('r101')
        finish(fleet, orders)


def stop_briefly(fleet):
    watcher = fleet.watcher
    for is_active in (True, False):
        fleet.stop_count = getattr(fleet, 'stop_count', 0) + 1
        watcher.stops.send(watcher.wire.write_stop(
            EmergencyStop('tester', fleet.stop_count, is_active)))
        fleet.wait(lambda wanted=is_active: watcher.reports['r101'].emergency_stop == wanted,
                   'the stop or its release arrives')
        fleet.wait_s(1.0)


def pause_the_coordinator(fleet):
    coordinator, reports = fleet.processes['coordinator_c1'], fleet.watcher.reports
    coordinator.send_signal(signal.SIGSTOP)
    fleet.wait(lambda: reports['r101'].safety == Reason.LEASE, 'the lease ends')
    fleet.wait_s(2.0)
    coordinator.send_signal(signal.SIGCONT)


def cancel(fleet):
    for order in fleet.open_orders()[:1]:
        code, said = fleet.swarm('cancel', order)
        assert code == 0 or fleet.ended([order]), said


def restart(server):
    def run(fleet):
        fleet.restart_server('r101', server)
        if server == 'amcl':  # it starts from its initial pose again
            fleet.until_said('amcl_r101', 'Setting pose')
            fleet.wait_s(3.0)
            fleet.relocalize('r101')
    return run


TROUBLES = {'stop': stop_briefly, 'lease_gap': pause_the_coordinator, 'cancel': cancel,
            **{server: restart(server) for server in SERVERS}}
# A phase, and how long after its start the trouble comes [s].
MOMENTS = [('driving', 1.0), ('docking', 0.2), ('undocking', 0.2), ('driving', 3.0),
           ('docking', 1.5), ('undocking', 1.5), ('docking', 2.5), ('undocking', 2.5),
           ('driving', 0.2), ('docking', 3.5)]


def phase(fleet):
    report = fleet.watcher.reports['r101']
    if report.safety == Reason.PAYLOAD:
        return 'undocking' if fleet.is_docked('r101') else 'docking'
    return 'driving' if report.speed_mps > 0.3 else ''


@pytest.mark.tier('rotation')
@pytest.mark.parametrize('trouble', TROUBLES)
def test_orders_end_though_they_are_interrupted_at_ten_moments(tmp_path, trouble):
    with Nav2Fleet(tmp_path) as fleet:
        orders = started(fleet, driver='nav2').submit(1)

        def is_in(wanted):
            if not fleet.open_orders():
                orders.extend(fleet.submit(1))
            return phase(fleet) == wanted
        for wanted, delay_s in MOMENTS:
            fleet.wait(partial(is_in, wanted), f'the robot is {wanted}', 90.0)
            fleet.wait_s(delay_s)
            TROUBLES[trouble](fleet)
        finish(fleet, orders, OrderState.CANCELLED if trouble == 'cancel' else OrderState.DONE)


def test_a_robot_says_that_its_controller_server_is_gone_and_goes_on_when_it_is_back(tmp_path):
    with Nav2Fleet(tmp_path) as fleet:
        orders = started(fleet, driver='nav2').submit(1)
        fleet.wait(lambda: phase(fleet) == 'driving', 'it drives')
        fleet.end('controller_server_r101', signal.SIGKILL)
        fleet.until_said('edge_r101', 'controller server publishes no velocities')
        fleet.start_server('r101', 'controller_server')
        finish(fleet, orders)
