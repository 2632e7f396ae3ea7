# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Hypothesis strategies for every value that travels, as healthy senders make them."""

from math import nan
from string import ascii_letters, digits

from hypothesis import strategies as st
from robot_swarm_orch import types as t
from robot_swarm_orch.domain.bids import Bid, CallForBids
from robot_swarm_orch.domain.stops.relay import StopState
from robot_swarm_orch.domain.stops.stop_set import ID_PATTERN
from robot_swarm_orch.util.spelling import as_name

NODE_COUNT = 1000
SITE = 'north'

f32 = {'width': 32, 'allow_nan': False, 'allow_infinity': False}
numbers = st.integers(0, (1 << 62) - 1)
boots = st.integers(1, (1 << 64) - 1)
# Drawing from an alphabet is many times faster than from a regular expression.
robots = st.builds(
    lambda first, rest, underscores: first + ''.join(
        '_' * (underscores >> index & 1) + letter for index, letter in enumerate(rest)),
    st.sampled_from(ascii_letters), st.text(ascii_letters + digits, max_size=20),
    st.integers(0, (1 << 20) - 1))
ids = st.text(ascii_letters + digits + '_.-', min_size=1, max_size=64)
texts = st.text(st.characters(blacklist_categories=('Cs',), blacklist_characters='\0'),
                max_size=60)
names = texts.map(as_name)  # of places: without blanks at their ends, in composed Unicode
nodes = st.lists(st.integers(0, NODE_COUNT - 1), max_size=30).map(tuple)
node = st.integers(0, NODE_COUNT - 1)
edges = st.lists(st.tuples(node, node), max_size=5).map(tuple)
metres = st.floats(-1e5, 1e5, allow_nan=False)
poses = st.builds(t.Pose, metres, metres, st.floats(-3.140625, 3.140625, **f32))
speeds = st.floats(-5.0, 5.0, **f32)
near = st.floats(-1000.0, 1000.0, **f32)
small = st.floats(0.0, 10.0, **f32)
bytes8 = st.integers(0, 255)
words16 = st.integers(0, (1 << 16) - 1)
# A time in whole milliseconds survives the message's nanoseconds.
times = st.integers(0, 2_000_000_000_000).map(lambda ms: ms / 1000.0)
modes = st.sampled_from(t.Mode)
choices = st.lists(texts, max_size=3).map(tuple)
kinds_of_leg = st.sampled_from([kind for kind in t.OrderKind if kind != t.OrderKind.SEQUENCE])
legs = st.lists(st.builds(t.Leg, kinds_of_leg, texts, texts, choices, choices, texts),
                max_size=3).map(tuple)

parameters = st.dictionaries(ids, st.one_of(
    st.booleans(), st.integers(-2 ** 63, 2 ** 63 - 1),
    st.text(st.characters(blacklist_categories=('Cs', 'Cc')), max_size=256),
    st.floats(allow_nan=False, allow_infinity=False)), max_size=16).map(
        lambda given: tuple(given.items()))
stop_ids = st.lists(st.from_regex(ID_PATTERN, fullmatch=True), max_size=3).map(tuple)
VALUES = {
    'call': st.builds(
        CallForBids, numbers, numbers, st.lists(robots, max_size=9).map(tuple),
        st.lists(node, max_size=4).map(tuple)),
    'bid': st.builds(
        Bid, robots, boots, numbers, numbers, node,
        st.lists(st.tuples(node, st.floats(0.0, 1000.0, **f32)), max_size=4).map(tuple),
        st.one_of(st.just(nan), st.floats(0.0, 1.0, **f32)), st.floats(0.0, 1000.0, **f32),
        choices),
    'floor_news': st.builds(
        t.FloorNews, robots, numbers, st.lists(st.builds(
            t.Sighting, node, texts, small, st.one_of(st.just(-1), node),
            *[st.none() | small] * 3, st.none() | st.tuples(small, small)),
            max_size=16).map(tuple), st.booleans()),
    'device_request': st.builds(
        t.DeviceRequest, names, st.sampled_from((t.OPEN, t.SHUT, '1. Stock')), numbers, ids),
    'device_state': st.builds(
        t.DeviceState, names, numbers, st.sampled_from((t.OPEN, t.SHUT, '2. OG')),
        st.booleans(), texts),
    'report': st.builds(
        t.Report, robots, boots, numbers, modes, boots, nodes, nodes, poses, speeds,
        st.integers(-1, NODE_COUNT - 1), numbers, numbers, numbers, st.one_of(st.just(''), ids),
        st.booleans(), st.one_of(st.just(nan), st.floats(0.0, 1000.0, **f32)),
        st.one_of(st.just(nan), st.floats(0.0, 1.0, **f32)), small, small,
        st.sampled_from(t.Reason), st.booleans(), st.lists(texts, max_size=4).map(tuple)),
    'state': st.builds(
        t.Peer, robots, boots, numbers, modes, poses, st.builds(t.Motion, speeds, speeds), small,
        nodes, st.just(12.5), st.booleans(), small),
    'lease': st.builds(
        t.Lease, numbers, ids, numbers, small,
        st.lists(st.tuples(robots, numbers), max_size=20).map(tuple), small, st.just(0), nodes),
    'grant': st.builds(
        t.Grant, robots, boots, boots, numbers, numbers, numbers, nodes,
        st.sampled_from(t.GrantStatus), numbers, st.integers(-1, NODE_COUNT - 1), bytes8, texts),
    'command': st.builds(
        t.Command, robots, boots, ids, texts, numbers, numbers, numbers, small,
        st.sampled_from(t.CommandKind), node, texts, numbers, st.one_of(st.just(''), ids), bytes8,
        bytes8, times, st.just(0), texts, parameters),
    'ack': st.builds(
        t.Ack, robots, boots, ids, texts, numbers, numbers, numbers, st.sampled_from(t.Outcome),
        texts),
    'view': st.builds(
        lambda term, leader, commit, site, coordinators, pairs, blocked, *rest: t.FleetView(
            term, leader, commit, site, coordinators, tuple(r for r, _ in pairs),
            tuple(m for _, m in pairs), blocked, *rest),
        numbers, ids, numbers, boots, st.lists(ids, max_size=5).map(tuple),
        st.lists(st.tuples(robots, modes), max_size=10), nodes, st.integers(0, 1 << 31),
        st.integers(0, 1 << 31), numbers, st.booleans(), edges,
        st.lists(st.tuples(robots, node), max_size=5).map(tuple), choices,
        st.lists(robots, max_size=3).map(tuple), st.integers(0, 1 << 31),
        st.lists(st.builds(t.LastPlace, robots, node, near, near), max_size=3).map(tuple),
        st.just(0), texts, st.lists(robots, max_size=3).map(tuple)),
    'order': st.builds(
        t.Order, ids, ids, st.sampled_from(t.OrderKind), texts, texts, texts, bytes8, times,
        choices, choices, legs, st.one_of(st.just(''), robots), small, choices, texts,
        times.map(lambda made_s: made_s or 1.0)),  # one that says nothing gets the time of sending
    'status': st.builds(
        t.OrderStatus, ids, texts, numbers, numbers, st.sampled_from(t.OrderState),
        st.one_of(st.just(''), robots), texts, bytes8, times, numbers, words16, words16,
        st.booleans()),
    'order_event': st.builds(
        t.OrderEvent, numbers, times, st.sampled_from(t.OrderState),
        st.one_of(st.just(''), robots), texts, texts),
    'log_line': st.builds(
        t.LogLine, numbers, words16, times, numbers, texts, texts, st.one_of(st.just(''), ids),
        st.one_of(st.just(''), robots), texts, texts),
    'stop': st.builds(t.EmergencyStop, texts, numbers, st.booleans(), texts) | st.builds(
        t.EmergencyStop, texts, numbers, st.just(False), texts, stop_ids),
    'stop_state': st.builds(StopState, st.tuples(robots), st.tuples(st.builds(
        t.EmergencyStop, texts, numbers, st.just(True), texts, st.none(), st.booleans(), numbers)),
        st.just(False), stop_ids, st.tuples(robots)),
    'operation': st.one_of(
        st.builds(t.Enrolment, robots, node, texts), st.builds(t.Clearance, robots, nodes, texts),
        st.builds(t.Settlement, robots, st.booleans(), texts),
        st.builds(t.GroupAct, st.sampled_from(t.GroupVerb), ids, texts),
        st.builds(t.Blockage, nodes, edges, st.booleans(), texts),
        st.builds(t.Cancellation, ids, texts),
        st.builds(t.Amendment, ids, st.integers(-1, 255), st.one_of(st.just(-1.0), times), texts,
                  st.one_of(st.none(), ids)),
        st.builds(t.GroupCancellation, names, texts),
        st.builds(t.GroupAmendment, names, st.integers(-1, 255),
                  st.one_of(st.just(-1.0), times), texts),
        st.builds(t.Pause, robots, st.just(''), st.booleans(), texts),
        st.builds(t.Pause, st.just(''), texts, st.booleans(), texts),
        st.builds(t.Drain, robots, st.booleans(), texts),
        st.builds(t.Takeover, robots, st.booleans(), texts),
        st.builds(t.Alarm, texts, texts, st.just(''), texts), st.builds(t.AlarmEnd, texts, texts),
        st.builds(lambda names, make, *rest: t.Together(tuple(make(one, *rest) for one in names)),
                  st.lists(robots, min_size=2, max_size=5, unique=True),
                  st.sampled_from((t.Drain, t.Takeover, lambda one, *rest: t.Pause(
                      one, '', *rest))), st.booleans(), texts),
        st.builds(t.Stranding, robots, names, texts),
        st.builds(t.Unloading, robots, names, texts),
        st.builds(t.SlotWord, names, st.just(True), texts, texts),
        st.builds(t.AuditNote, texts, texts, texts)),
}
