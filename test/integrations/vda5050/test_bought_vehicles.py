# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Vehicles that nobody here wrote drive among our own, on one floor, through a real broker."""

import signal

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytest.importorskip('paho.mqtt', reason='paho-mqtt is not installed')
from bought_rig import BoughtFleet, MODULES, MOSQUITTO  # noqa: E402,I100
from fleet_rig import running, Watcher  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.sim.checkers.checks import HoldJudge  # noqa: E402
from robot_swarm_orch.types import Mode, Order, OrderKind, OrderState  # noqa: E402

pytestmark = [
    pytest.mark.tier('commit'),
    pytest.mark.dds,
    pytest.mark.skipif(MOSQUITTO is None, reason='mosquitto is not installed'),
    pytest.mark.skipif(not MODULES.exists(),
                       reason='the vehicles are not installed: run .ci/vda5050')]

PATIENCE_S = 300.0  # a busy machine is no failure


class Judge(Watcher):
    """A watcher that compares what robots say that they hold."""

    def __init__(self, fleet):
        super().__init__(fleet)
        self.holds = HoldJudge()

    def hear(self):
        """Take in what was said."""
        for msg in self._reports.all():
            report = self.wire.read_report(msg)
            self.reports[report.robot] = report
            stamp_s = msg.header.stamp.sec + 1e-9 * msg.header.stamp.nanosec
            self.holds.feed(report.robot, report.boot_id, report.seq, stamp_s, report.held)
        super().hear()

    def sensor_view(self, robot):
        """Ask a robot for its sensor view until it has a current pose."""
        views = self.endpoints.inbox(self.node, topics.SENSOR_VIEW)
        requests = self.endpoints.outlet(self.node, topics.SENSOR_VIEW_REQUEST, robot=robot)
        return self.until(
            lambda: [view for view in views.all() if view.pose_state == view.POSE_OK],
            'it answers', lambda: requests.send(topics.SENSOR_VIEW_REQUEST.message()))[0]

    def order(self, *names):
        """Hand in orders from shelf to desk, and wait until all are done."""
        orders = [Order(name, '', OrderKind.MOVE, 'shelf', 'desk') for name in names]

        def say():
            for order in orders:
                self.orders.send(self.wire.write_order(order))
        self.until(lambda: all(self.state(name) == OrderState.DONE for name in names),
                   f'{names} are done', say, PATIENCE_S)


def test_bought_vehicles_and_our_own_share_a_floor_and_survive_the_loss_of_the_broker(tmp_path):
    with running(BoughtFleet(tmp_path)) as fleet:
        watcher = Judge(fleet)
        try:
            watcher.until(lambda: len(watcher.reports) == 2 and all(
                report.mode == Mode.AUTOMATIC for report in watcher.reports.values()),
                'both robots have joined', patience_s=PATIENCE_S)
            watcher.order('before-1', 'before-2')
            view = watcher.sensor_view(fleet.bought[0])
            assert view.laser_state == view.LASER_VDA5050 and view.held
            fleet.end('broker', signal.SIGKILL)
            watcher.until(lambda: 'no MQTT broker' in watcher.health['/vda5050'].message,
                          'diagnostics name the broker', patience_s=PATIENCE_S)
            fleet.start_broker()
            watcher.order('after-1', 'after-2')
            carriers = {status.robot for heard in watcher.statuses.values() for status in heard}
            assert carriers >= set(fleet.bought)
            assert not watcher.holds.violations
        finally:
            watcher.close()
