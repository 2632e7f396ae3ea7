# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reasons in the log and in snapshots: codes with arguments, or the sentences of 0.3.0."""

from pathlib import Path
import re

import numpy as np
import pytest
from reason_checks import reword_all, sample
from robot_swarm_orch import coordinator
from robot_swarm_orch.coordinator.replication.presence import marked_boot_id, Presence
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.ended_orders import WHOLE
from robot_swarm_orch.coordinator.state.fleet_state import FleetState
from robot_swarm_orch.coordinator.state.stored_reasons import for_earlier_releases
from robot_swarm_orch.domain.ack_reasons import AckCode, AckReason
from robot_swarm_orch.domain.load_reports import Finding, LoadReport
from robot_swarm_orch.domain.order_reasons import OrderReason, STORED_CODES
from robot_swarm_orch.domain.released_sentences import ReleasedClause, ReleasedReason
from robot_swarm_orch.util.codec import pack, unpack

BLOCKED = OrderReason.NO_PLACE(why=OrderReason.PLACE_OBSTRUCTED(place='a', robot='r1'))


def outline(reason):
    return [part.code.name for part in reason.parts()], reason.arguments


def state_after(*events):
    state = FleetState()
    for event in events:
        state.apply(state.index + 1, unpack(pack(ev.Batch(state.index, (event,)))))
    return state


def placed(order_id):
    return ev.OrderPlaced(order_id, 't', 1, 'a', 'b', '', 100, 0.0)


def test_every_reason_is_stored_without_its_words_and_read_in_the_words_of_today(monkeypatch):
    stored = {code: pack(ev.OrderHeld('o', sample(code))) for code in OrderReason.codes()}
    reword_all(monkeypatch)
    for code, data in stored.items():
        event, made = unpack(data), sample(code)
        assert (event.reason, outline(event.reason)) == (made, outline(made))
        assert pack(event) == pack(ev.OrderHeld('o', made)) == data


def test_earlier_releases_get_their_own_sentences_however_reasons_are_worded(monkeypatch):
    sentences = {row.name: str(sample(row)) for row in ReleasedReason.codes()}
    reword_all(monkeypatch)
    for name, sentence in sentences.items():
        made = sample(STORED_CODES[name])
        data = pack(for_earlier_releases(ev.OrderHeld('o', made)))
        assert data == pack(ev.OrderHeld('o', sentence)) == pack(unpack(data))
        assert unpack(data).reason.code is made.code


def test_a_code_that_earlier_releases_lack_is_kept_while_they_are_members():
    for code in OrderReason.codes():
        made = OrderReason.NO_PLACE(why=sample(code))
        if code.name.upper() not in dir(ReleasedReason):
            held = state_after(placed('o'), for_earlier_releases(ev.OrderHeld('o', made)))
            for state in (held, FleetState.restore(held.snapshot())):
                assert outline(state.live['o'].reason) == outline(made)


def test_released_codes_keep_their_names_and_arguments():
    for row in (*ReleasedReason.codes(), *ReleasedClause.codes()):
        code = STORED_CODES[row.name]
        assert (code.formats.keys(), code.nested.keys()) == (row.formats.keys(), row.nested.keys())


def test_a_name_that_reads_like_a_sentence_stays_a_name():
    made = OrderReason.LOAD_LEFT(place='dock, its destination')
    assert outline(unpack(pack(ev.OrderGivenUp('o', made))).reason) == outline(made)


def test_numpy_numbers_are_stored_as_plain_ones():
    assert len({pack(ev.TaskAssigned('o', 'r1', OrderReason.RANKED(rank=one, idle=2, away_s=half)))
                for one, half in ((1, 0.5), (np.int64(1), np.float32(0.5)))}) == 1


def test_a_code_of_a_later_release_is_shown_by_name_and_keeps_its_bytes():
    data = pack(ev.OrderHeld('o', BLOCKED)).replace(b'place_obstructed', b'place_in_a_flood')
    event = unpack(data)
    assert event.reason == 'waits for a place: place_in_a_flood (place: a, robot: r1)'
    assert pack(event) == data


@pytest.mark.parametrize('has_codes', [False, True])
def test_a_snapshot_has_the_new_format_only_once_codes_are_enabled(has_codes):
    many = [f'o{number}' for number in range(WHOLE + 3)]
    state = state_after(*[ev.ReasonCodesEnabled()] * has_codes, placed('held'),
                        ev.OrderHeld('held', BLOCKED), *map(placed, many),
                        *(ev.OrderCancelled(order_id, 'ann') for order_id in many))
    data = state.snapshot()
    assert (unpack(data)[0] == 9) == has_codes
    assert (b'is blocked by' in data, b'cancelled by' in data) == (not has_codes, not has_codes)
    restored = FleetState.restore(data)
    assert restored.snapshot() == data and restored.has_reason_codes == has_codes
    assert outline(restored.live['held'].reason) == outline(BLOCKED)
    assert restored.has_reason(restored.live['held'], BLOCKED)
    for order_id in (many[0], many[-1]):  # a short record, and a whole one
        assert restored.order(order_id).reason.code is OrderReason.CANCELLED_BY


def test_sentences_from_before_the_upgrade_keep_their_codes_and_bytes():
    state = state_after(placed('held'), ev.OrderHeld('held', str(BLOCKED)),
                        ev.ReasonCodesEnabled())
    restored = FleetState.restore(state.snapshot())
    assert restored.digest() == state.digest()
    assert outline(restored.live['held'].reason) == outline(BLOCKED)


def test_a_robots_answer_is_decoded_from_the_log_as_from_the_robot():
    seen, wrong = (unpack(pack(ev.CommandAcked('r1', 1, 3, text))).reason
                   for text in ('seen', 'wrong_load:P7'))
    assert (seen.code, wrong.load_report) == (AckCode.SEEN, LoadReport(Finding.WRONG_LOAD, 'P7'))


def test_the_text_of_a_device_is_not_taken_for_a_reason_of_the_fleet():
    text = str(OrderReason.LOAD_RESCUED(place='a', rescue='other'))
    reason = unpack(pack(ev.OrderGivenUp('o', AckReason(text).for_order()))).reason
    assert (reason, reason.code) == (text, OrderReason.OTHER)


def test_a_member_of_0_3_0_is_told_from_one_that_stores_codes():
    own, other = (Presence('s', 'demo', name, marked_boot_id(number), 0.0)
                  for number, name in enumerate(('c1', 'c2')))
    message = other.word(0.0)
    own.hear(0.0, 'demo', 'c2', message)
    own.hear(0.0, 'demo', 'c3', message[:3] + pack(unpack(message)[1:])[1:])
    assert own.knows_codes == {'c1': True, 'c2': True, 'c3': False}
    assert all(own.knows_ledger.values())
    own.hear(0.0, 'demo', 'c4', message[:12] + pack(unpack(message)[2:])[1:])  # as 0.4.0 sends it
    assert own.knows_codes['c4']
    assert own.knows_binding == {'c1': True, 'c2': True, 'c3': False, 'c4': False}


def test_the_coordinator_reads_no_sentence_of_an_order_or_device():
    reads = re.compile(r'(Reason|Bar|Clause|Trouble|Cause|Detail)\.read\b|\bcode_of\(|'
                       r'\bread_released\(')
    assert [path.name for path in Path(coordinator.__file__).parent.rglob('*.py')
            if reads.search(path.read_text())] == ['stored_reasons.py'], 'use `as_reason`'
