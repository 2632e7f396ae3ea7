# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot's journal remembers its last orders, and the robot reports them to a new cluster."""

from robot_swarm_orch.domain.work_history import ORDERS_KEPT, PAGE, Step, steps_in
from robot_swarm_orch.edge import journal
from robot_swarm_orch.edge.history_report import HistoryReport
from robot_swarm_orch.edge.journal import Accepted, FileJournal, Finished, Group, MemoryJournal
from robot_swarm_orch.types import Ack, CommandKind, Outcome


def carry_out(book, order_id, seq, kinds=(CommandKind.PICK, CommandKind.DROP, CommandKind.PARK)):
    for number, kind in enumerate(kinds, seq):
        book.write(Accepted(number, 1, kind, order_id, 0))
        book.write(Finished(number, Outcome.DONE))


def test_the_history_survives_rewrites_restarts_and_a_new_cluster(tmp_path, monkeypatch):
    monkeypatch.setattr(journal, '_COMPACT_BYTES', 0)
    book = FileJournal(tmp_path / 'r0.journal')
    book.write(Group(7))
    carry_out(book, 'a', 1)
    book.write(Accepted(4, 1, CommandKind.PICK, 'b', 0))
    book.write(Group(8))
    carry_out(book, 'c', 1, (CommandKind.GO,))
    written = book.load()
    book.close()
    book = FileJournal(tmp_path / 'r0.journal')
    book.close()
    assert book.load() == written
    assert book.load().history == (Step('a', 7, 2, CommandKind.DROP, Outcome.DONE),
                                   Step('b', 7, 4, CommandKind.PICK, Outcome.ACCEPTED),
                                   Step('c', 8, 1, CommandKind.GO, Outcome.DONE))


def test_a_full_history_leaves_a_rewritten_file_room_to_grow():
    book = MemoryJournal()
    for number in range(ORDERS_KEPT + 5):
        carry_out(book, f'{number:064}', (1 << 40) + 3 * number)
    assert [int(step.order_id) for step in book.load().history] == [*range(5, ORDERS_KEPT + 5)]
    size = sum(len(journal._frame(record)) for record in book.load().records())
    assert size < journal._COMPACT_BYTES // 2


def test_each_leader_of_a_new_cluster_gets_all_steps_repeatedly_and_the_own_cluster_none():
    book, report = MemoryJournal(), HistoryReport()
    book.write(Group(7))
    for number in range(30):
        carry_out(book, f'order-{number}', 3 * number)

    def reported(group_id, term):
        pages = [report.due(0.5 * step, book.load(), group_id, term) for step in range(1000)]
        assert not any(pages[-100:]) and all(len(page[1]) <= 256 for page in pages if page)
        return [step for page in filter(None, pages) for step in steps_in(
            Ack('r0', 1, PAGE, page[0], term, 0, 0, Outcome.DONE, page[1]))]
    assert not reported(7, 1)
    for term in (1, 2):
        assert reported(8, term) == 8 * [*reversed(book.load().history)]
