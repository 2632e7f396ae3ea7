# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A client receives robot reports only while somebody asks for them."""

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.msg import RobotReport  # noqa: E402
from robot_swarm_orch.network.client.desk import REPORTS_LINGER_S  # noqa: E402,I100
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.client.report_feed import ReportFeed  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.virtual.dds import Domain, VirtualEndpoints  # noqa: E402


def test_polls_that_begin_and_end_between_two_reads_keep_the_reports_coming():
    endpoints = VirtualEndpoints(Domain(lambda *_: True), 'gateway')
    feed = ReportFeed(None, endpoints, Wire('hall'), None)

    def seqs_at(second):
        endpoints.publish(topics.ROBOT_REPORT,
                          RobotReport(site_id='hall', robot_id='r1', seq=int(second)))
        return [report.seq for report in feed.take(second)]
    feed.want(True)
    feed.take(0.0)
    for second in range(1, 30):
        feed.want(True)
        feed.want(False)
        assert seqs_at(second) == [second]
    assert not seqs_at(30 + REPORTS_LINGER_S)
