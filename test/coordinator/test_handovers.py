# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What the leader asks conveyors for, and when a robot may hand its load over."""

from types import SimpleNamespace

from hypothesis import given, strategies as st
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.coordinator.right_of_way.handovers import Handovers
from robot_swarm_orch.coordinator.state.saga import State
from robot_swarm_orch.site import load_site
from robot_swarm_orch.types import DeviceState, OPEN, SHUT

SITE = load_site({
    'name': 'hall', 'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']],
    'places': {'shelf': ['storage', 'a'], 'pack_1': ['station', 'b']},
    'devices': {'belt_1': {'kind': 'conveyor', 'place': 'pack_1', 'opens_s': 1.0}}})


class Hall:
    """A leader's conveyor, a robot with an order, and time that a test lets pass."""

    def __init__(self):
        self.handovers, self.now_s = Handovers(SITE, 3, CoordinatorConfig(), 0.0), 0.0
        self.order = SimpleNamespace(order_id='o', leg=0, state=State.TO_DROP, wait_ms=0, place={
            'pick': 'shelf', 'drop': 'pack_1'}.get)
        self.seq = 0

    def pass_time(self, seconds=0.3, state=None):
        """Let the order come to a state; return what the conveyor is asked for."""
        self.now_s += seconds
        self.order.state = self.order.state if state is None else state
        self.handovers.need(self.now_s, [self.order])
        for request in self.handovers.requests(self.now_s):
            self.seq, self.asked = request.seq, request.opening
        return self.asked

    def say(self, opening, **more):
        self.handovers.hear(self.now_s, DeviceState('belt_1', more.pop('seq', self.seq), opening,
                                                    **more))

    @property
    def is_ready(self):
        return not self.handovers.waits_for(self.now_s, 'pack_1')


def test_a_conveyor_is_asked_from_the_arrival_to_the_end_of_the_drop():
    hall = Hall()
    assert hall.pass_time() == SHUT, 'the robot is still on its way'
    assert hall.pass_time(state=State.AT_DROP) == OPEN and not hall.is_ready
    hall.say(OPEN)
    assert hall.is_ready
    assert hall.pass_time(state=State.DROPPING) == OPEN
    assert hall.pass_time(state=State.DROP_IN_DOUBT) == OPEN, 'nobody knows whether it is done'
    assert hall.pass_time(state=State.DONE) == SHUT and not hall.is_ready


def test_the_word_for_one_handover_does_not_count_for_the_next():
    hall = Hall()
    hall.pass_time(state=State.AT_DROP)
    hall.say(OPEN)
    hall.order.leg, hall.order.place = 1, {'pick': 'pack_1'}.get
    assert hall.pass_time(state=State.AT_PICK) == SHUT and not hall.is_ready
    hall.say(OPEN)
    assert not hall.is_ready, 'it has not heard yet that this is another act'
    assert hall.pass_time(0.5) == SHUT and hall.pass_time(0.6) == OPEN
    assert not hall.is_ready
    hall.say(OPEN)
    assert hall.is_ready


def test_a_conveyor_that_does_not_get_ready_is_out_of_order_and_tried_again_later():
    hall = Hall()
    for _ in range(12):
        assert not hall.handovers.out_of_order(hall.now_s)
        hall.pass_time(1.0, State.AT_DROP)
        hall.say(SHUT)
    assert hall.handovers.out_of_order(hall.now_s) == {
        'pack_1': 'conveyor belt_1: timed out getting ready'}
    hall.order.state = State.DONE
    for _ in range(61):
        hall.pass_time(1.0)
        hall.say(SHUT)
    assert not hall.handovers.out_of_order(hall.now_s)


def test_a_fault_and_silence_are_told_in_words():
    hall = Hall()
    hall.pass_time()
    hall.say(SHUT, fault='jam at the curve')
    assert hall.handovers.out_of_order(hall.now_s) == {
        'pack_1': 'conveyor belt_1: fault: jam at the curve'}
    hall.pass_time(5.0)
    hall.say(SHUT)
    assert hall.handovers.out_of_order(hall.now_s), 'a fault that comes and goes is one'
    hall.pass_time(5.0)
    hall.say(SHUT)
    assert not hall.handovers.out_of_order(hall.now_s)
    hall.pass_time(11.0)
    assert hall.handovers.says(hall.now_s) == {'belt_1': 'offline for 11 s'}
    words = hall.handovers.out_of_order(hall.now_s)
    assert words == {'pack_1': 'conveyor belt_1: offline'}
    hall.pass_time(11.0)
    assert hall.handovers.out_of_order(hall.now_s) == words, 'the log gets each reason once'


def test_a_new_leader_waits_a_moment_for_what_conveyors_say():
    hall = Hall()
    assert not hall.handovers.are_known(hall.now_s)
    hall.pass_time()
    hall.say(SHUT, fault='jam')
    assert hall.handovers.are_known(hall.now_s) and hall.handovers.out_of_order(hall.now_s)
    silent = Hall()
    silent.pass_time(1.1)
    assert silent.handovers.are_known(silent.now_s), 'one that is off holds nobody up'


STEPS = st.lists(st.one_of(
    st.tuples(st.just('time'), st.sampled_from((0.1, 0.3, 1.1)), st.sampled_from(
        (State.TO_DROP, State.AT_DROP, State.DROPPING, State.DONE))),
    st.tuples(st.just('say'), st.sampled_from((OPEN, SHUT)), st.integers(0, 4))), max_size=40)


@given(STEPS)
def test_a_drop_may_begin_only_by_a_fresh_word_that_answers_a_request_for_it(steps):
    hall, asked = Hall(), {}  # seq -> when it was sent, if it asked to be ready
    since_s, newest, word = None, -1, None
    hall.pass_time()
    for what, one, two in steps:
        if what == 'time':
            before = hall.seq
            hall.pass_time(one, two)
            if hall.seq != before:
                since_s = None if hall.asked == SHUT else (
                    hall.now_s if since_s is None else since_s)
                asked[hall.seq] = hall.now_s if hall.asked == OPEN else None
        elif hall.seq - two >= newest:
            hall.say(one, seq=hall.seq - two)
            if hall.seq - two in asked:
                newest, word = hall.seq - two, one
        if hall.is_ready:
            assert word == OPEN and since_s is not None and hall.asked == OPEN
            assert asked[newest] is not None and asked[newest] >= since_s
            assert hall.now_s - asked[newest] <= 1.0
