# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The fleet as it was, from the lines of the event log."""

import asyncio
from dataclasses import asdict
import json

import pytest
from robot_swarm_orch.coordinator.state import events
from robot_swarm_orch.domain.standstills.records import StandstillPage, StandstillQuery
from robot_swarm_orch.gateway.fleet_history import recall
from robot_swarm_orch.network.client.port import LogPage
from robot_swarm_orch.types import CommandKind, LogLine, Outcome
from virtual_fleet import SITE

SHELF, DESK = (SITE.places[name].node for name in (SITE.storage[0], SITE.stations[0]))
BEGAN_S = 1_777_900_000.0


class Log:
    """A port to a log in which an entry in ten has a line, and a second passes with each entry."""

    def __init__(self, *told, oldest=1):
        self.lines = [LogLine(
            10 * number, 0, BEGAN_S + 10 * number, 1, type(event).__name__, '',
            json=json.dumps(asdict(event))) for number, event in enumerate(told, 1)]
        self.lines = [line for line in self.lines if line.index >= oldest]
        self.oldest, self.asked = oldest, 0

    def last_view(self):
        return None

    async def ask(self, question):
        self.asked += 1
        if isinstance(question, StandstillQuery):
            return StandstillPage()
        found = [line for line in self.lines if line.index > question.after][:question.limit]
        upto = found[-1].index if found else max(question.after, 10 * len(self.lines))
        return LogPage(tuple(found), upto, self.oldest)


def sent(kind, node, robot='r001', order_id='o1'):
    return events.CommandSent(robot, 'c', kind, node, 'place', order_id)


DONE = events.CommandAcked('r001', 1, Outcome.DONE)
DAY = (events.Enrolled('r001', 3), sent(CommandKind.GO, SHELF), DONE,
       sent(CommandKind.PICK, SHELF), DONE, sent(CommandKind.GO, DESK), DONE,
       sent(CommandKind.DROP, DESK), DONE, events.RobotLost('r001'), events.Cleared('r001'))


def seen(log, entry):
    """Return what is seen of the fleet just after an entry: (names, node, facts)."""
    frame = asyncio.run(recall(log, SITE, BEGAN_S + 10 * entry + 5.0)).frame
    assert not (frame['names'] or frame['facts'])
    if not frame['unplaced']:
        return [], None, None
    facts = frame['unplaced']['r001']
    assert (frame['places'], facts['held'], facts['recorded']['state']) == ([], [], 'unknown')
    return list(frame['unplaced']), facts['last_node'], facts


@pytest.mark.parametrize('entry, node, goal, carrying', [
    (1, 3, None, False), (2, 3, SHELF, False), (3, SHELF, None, False), (5, SHELF, None, True),
    (6, SHELF, DESK, True), (7, DESK, None, True), (9, DESK, None, False)])
def test_the_log_alone_gives_commands_but_no_position(entry, node, goal, carrying):
    names, at, facts = seen(Log(*DAY), entry)
    assert (names, at, facts['goal'], facts['carrying']) == (['r001'], node, goal, carrying)


def test_a_lost_robot_is_not_heard_and_a_cleared_one_is_gone():
    assert not seen(Log(*DAY), 10)[2]['is_heard']
    assert seen(Log(*DAY), 11)[0] == []


def test_a_moment_before_the_oldest_line_is_not_kept():
    then = asyncio.run(recall(Log(*DAY, oldest=50), SITE, BEGAN_S + 20.0))
    assert then.entry == 0 and then.time_s == BEGAN_S + 50.0


def test_lines_that_do_not_say_when_they_were_are_passed_over():
    """A log begins with them, and a group without a majority writes many."""
    log = Log(*DAY)
    log.lines[:0] = [LogLine(index, 0, 0.0, index, 'TermBegan', '') for index in range(1, 10)]
    assert seen(log, 3)[1] == SHELF
    assert asyncio.run(recall(log, SITE, BEGAN_S)).time_s == BEGAN_S + 10.0


def test_a_long_log_is_searched_and_not_read():
    rounds = (sent(CommandKind.GO, DESK), DONE) * 4000
    log = Log(events.Enrolled('r001', 3), *rounds)
    assert seen(log, 4000)[1] == DESK
    assert log.asked < 60
