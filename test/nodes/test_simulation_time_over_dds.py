# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real processes on simulation time: pause, reset, a frozen process, a dead simulator."""

from contextlib import closing
import signal

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import Watcher  # noqa: E402,I100
from robot_swarm_orch import types as t  # noqa: E402
from robot_swarm_orch.config import CoordinatorConfig, RobotConfig, safe_stop_bound_s  # noqa: E402
from robot_swarm_orch.domain.simtime.state import Command  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.robot_wire import read_motion  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]
LEASE_S = CoordinatorConfig(node_id='c1', voters=('c1',)).lease_s


class Operator(Watcher):
    """Collects the reasons for which robots stop."""

    def __init__(self, fleet):
        super().__init__(fleet)
        self.reasons = set()

    def hear(self):
        super().hear()
        self.reasons |= {report.safety for report in self.reports.values()}

    def order(self, name, deadline_s=0.0):
        """Submit an order, and wait until a robot drives."""
        due_s = deadline_s and self.now_s() + deadline_s
        order = t.Order(name, 'trace', t.OrderKind.MOVE, 'shelf', 'desk', deadline_s=due_s)
        self.until(lambda: any(report.speed_mps > 0.3 for report in self.reports.values()),
                   'no robot drives', lambda: self.orders.send(self.wire.write_order(order)))

    def is_done(self, name):
        return any(status.state == t.OrderState.DONE for status in self.statuses.get(name, ()))


@pytest.fixture
def operator(new_fleet):
    with closing(Operator(new_fleet().start())) as made:
        yield made


def test_a_pause_expires_no_lease_and_makes_no_order_late(operator):
    operator.order('first', deadline_s=60.0)
    operator.reasons.clear()
    operator.command(Command.PAUSE)
    state = operator.clock.simulation
    operator.until(lambda: operator.clock.simulation.steady_s > state.steady_s + 3.0 * LEASE_S,
                   'the clock is not published during the pause')
    assert operator.clock.simulation.time_s == state.limit_s
    operator.command(Command.STEP, 0.02)
    operator.until(lambda: operator.clock.simulation.time_s == state.limit_s + 0.02, 'no step')
    operator.command(Command.SPEED, float('inf'))
    operator.command(Command.RESUME)
    operator.until(lambda: operator.is_done('first'), 'the order is not done')
    assert not operator.statuses['first'][-1].missed_deadline
    assert not operator.reasons & {t.Reason.LEASE, t.Reason.STALE_ODOM, t.Reason.STALE_SCAN}


def test_after_a_reset_the_fleet_works_from_the_start_and_old_data_is_kept(operator):
    operator.order('first')
    operator.until(lambda: len(operator.reports) == 2, 'a robot does not report')
    boots = {report.boot_id for report in operator.reports.values()}
    operator.command(Command.RESET)
    operator.until(lambda: all(report.boot_id not in boots and report.mode == t.Mode.AUTOMATIC
                               for report in operator.reports.values()), 'robots do not rejoin')
    fleet = operator.fleet
    for robot, node in fleet.site.place_robots(2):
        assert operator.reports[robot].held == (node,)
    operator.command(Command.SPEED, float('inf'))
    operator.order('second')
    operator.until(lambda: operator.is_done('second'), 'the order is not done')
    assert not operator.is_done('first')
    assert {event.get('order') for event in fleet.events()} == {None, 'second'}
    for folder in ('coordinator_c1', 'coordinator_c1/reset-1'):
        assert any((fleet.folder / folder).glob('segment-*.log'))


def test_time_does_not_wait_for_a_frozen_coordinator_so_leases_expire(operator):
    operator.order('first')
    operator.reasons.clear()
    coordinator = operator.fleet.processes['coordinator_c1']
    coordinator.send_signal(signal.SIGSTOP)
    try:
        operator.until(lambda: t.Reason.LEASE in operator.reasons, 'no lease expires')
    finally:
        coordinator.send_signal(signal.SIGCONT)
    operator.command(Command.SPEED, float('inf'))
    operator.until(lambda: operator.is_done('first'), 'the order is not done')
    operator.fleet.until_said('coordinator_c1', 'following', 'reason=stalled for')


def test_robots_stop_when_the_simulator_is_killed(operator):
    topic = topics.CMD_VEL.of_a_robot
    commands = {robot: operator.endpoints.inbox(operator.node, topic, robot=robot)
                for robot in operator.fleet.plan.robots}
    operator.order('first')
    killed_s, stopped = 1e-9 * operator.clock.ros_ns(), {}
    operator.fleet.end('sim', signal.SIGKILL)

    def all_stop():
        for robot, inbox in commands.items():
            for msg in inbox.all():
                stamp_s = msg.header.stamp.sec + 1e-9 * msg.header.stamp.nanosec
                if read_motion(msg) == t.STANDSTILL:
                    stopped.setdefault(robot, stamp_s)
                else:
                    stopped.pop(robot, None)
        return len(stopped) == 2 and all(
            report.safety == t.Reason.STALE_ODOM for report in operator.reports.values())
    operator.until(all_stop, 'robots do not stop')
    assert max(stopped.values()) - killed_s < safe_stop_bound_s(
        RobotConfig(), CoordinatorConfig(node_id='c1', voters=('c1',)))
    operator.until(lambda: '/edge' in operator.health
                   and 'no simulator of this site' in operator.health['/edge'].message,
                   'the edge node does not say why')


def test_a_real_robot_rejects_simulation_time(new_fleet):
    fleet = new_fleet(0)
    process = fleet.run('robot', 'edge_node', [
        '--ros-args', '-r', '__ns:=/r001', '-p', 'simulation_time:=true'])
    assert process.wait(60.0) == 2
    assert 'must not depend on an external clock' in fleet.said('robot')
