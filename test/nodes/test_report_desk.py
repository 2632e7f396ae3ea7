# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reports are asked of whoever leads, over the service, and arrive as they were kept."""

import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from chronicle_rig import Fold, START_MS  # noqa: E402,I100
from robot_swarm_orch.coordinator.event_log import report_store  # noqa: E402
from robot_swarm_orch.coordinator.event_log.chronicle_writer import Bounds  # noqa: E402
from robot_swarm_orch.coordinator.event_log.report_store import ReportStore  # noqa: E402
from robot_swarm_orch.domain.audit import AuditQuery, AuditRecord  # noqa: E402
from robot_swarm_orch.domain.report_fields import HOUR_S, SUMS  # noqa: E402
from robot_swarm_orch.nodes.client.radio import read_report  # noqa: E402
from robot_swarm_orch.nodes.coordinator.report_service import ReportService  # noqa: E402
from robot_swarm_orch.nodes.coordinator.scribe import Scribe  # noqa: E402
from robot_swarm_orch.nodes.messages.audit_wire import read_page, write_query  # noqa: E402
from robot_swarm_orch.srv import GetAudit, GetReport  # noqa: E402

BOUNDS = [START_MS // 1000 // HOUR_S * HOUR_S + hour * HOUR_S for hour in range(3)]


class Calls:
    """A service without DDS."""

    def __init__(self, *requests):
        self._requests, self.answers = list(enumerate(requests)), []

    def requests(self):
        requests, self._requests = self._requests, []
        return requests

    def answer(self, ticket, response):
        self.answers.append((ticket, response))


@pytest.fixture
def scribe(tmp_path):
    """Return a scribe that was told of two orders."""
    fold = Fold(tmp_path / 'told').begin().go('o1').go('o2', 'r1')
    fold.chronicle.close()
    made = Scribe(tmp_path, Bounds(reserve_bytes=0))
    made.notes.give_back(fold.notes.take())
    yield made
    made.close()


def answered(scribe, *requests, read=read_report):
    """Return what a leader answers."""
    calls = Calls(*requests)
    ReportService(scribe, *(calls, Calls())[::1 if read is read_report else -1]).serve(True)
    until_s = time.monotonic() + 20.0
    while len(calls.answers) < len(requests) and time.monotonic() < until_s:
        scribe.deliver()
        time.sleep(0.001)
    return [read(response) for _, response in sorted(
        calls.answers, key=lambda answer: answer[0])]


def test_a_report_arrives_as_it_is_kept_with_all_that_came_before_the_question(scribe, tmp_path):
    fleet, by_robot = answered(scribe, GetReport.Request(bounds=BOUNDS),
                               GetReport.Request(bounds=BOUNDS, by='robot'))
    assert fleet.rows[0].sums[SUMS.index('done')] == 2
    assert [(row.span, row.name) for row in by_robot.rows] == [(0, 'r0'), (0, 'r1')]
    scribe.close()
    with ReportStore.of(tmp_path) as kept:
        assert kept.report(BOUNDS, 'robot') == by_robot


def test_the_audit_trail_is_the_same_in_its_own_service_and_in_the_released_form(scribe):
    query = AuditQuery(0, (1 << 62, 0, 0))
    [found] = answered(scribe, GetReport.Request(by=query.to_text()))
    records = [AuditRecord.from_json(row.name) for row in found.rows]
    assert [(one.kind, one.robot, one.who) for one in records] == [
        ('Enrolled', 'r1', 'ann'), ('Enrolled', 'r0', 'ann')]
    pages = answered(
        scribe, write_query(query), GetAudit.Request(), GetAudit.Request(robot_id='r0'),
        write_query(AuditQuery(0, records[0].cursor)), GetAudit.Request(limit=1),
        GetAudit.Request(categories=['tea']), GetAudit.Request(before_index=(1 << 64) - 1,
                                                               before_ms=1), read=read_page)
    assert [list(page.records) for page in pages] == [
        records, records, records[1:], records[1:], records[:1], [], []]


def test_what_cannot_be_asked_is_answered_with_the_reason(scribe):
    found = answered(scribe, GetReport.Request(bounds=BOUNDS, by='tea'), GetReport.Request(),
                     GetReport.Request(bounds=range(20_000)))
    assert [bool(one.reason) for one in found] == [True] * 3 and 'shorter time' in found[2].reason


def test_followers_answer_nobody(scribe):
    calls = Calls(GetReport.Request(bounds=BOUNDS))
    ReportService(scribe, calls, Calls(GetAudit.Request())).serve(False)
    assert not calls.requests()
    assert answered(scribe) == [] == calls.answers


def test_sums_that_cannot_be_written_hold_up_neither_the_event_log_nor_its_readers(tmp_path):
    (tmp_path / report_store.NAME).mkdir()
    made = Scribe(tmp_path, Bounds(reserve_bytes=0))
    try:
        assert 'unable to open' in answered(made, GetReport.Request(bounds=BOUNDS))[0].reason
        assert 'unable to open' in answered(made, GetAudit.Request(), read=read_page)[0].reason
        assert 'report statistics' in made.sums_trouble and not made.trouble
    finally:
        made.close()
