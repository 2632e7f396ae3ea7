# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Questions go to workers by their deadlines, and none is answered twice or in vain."""

from hypothesis import given, settings, strategies as st
from robot_swarm_orch.perception.offload.scheduler import Job, Scheduler, WAITING_MAX


def work(takes_s, jobs, batch=4):
    """
    Let workers look in virtual time; return whether each answer was in time, and the placing.

    takes_s: of each worker for a picture. jobs: (when it comes, how long it may take).
    """
    placing, now_s, busy, answered = Scheduler(len(takes_s), batch), 0.0, {}, {}
    coming = sorted((at_s, at_s + left_s, number) for number, (at_s, left_s) in enumerate(jobs))
    while coming or busy or placing.waiting:
        while coming and coming[0][0] <= now_s:
            _, due_s, number = coming.pop(0)
            placing.put([Job(due_s, (number, due_s))])
        for worker, (end_s, some) in list(busy.items()):
            if end_s <= now_s:
                del busy[worker]
                placing.ended(worker, takes_s[worker] * len(some), len(some))
                for number, due_s in some:
                    assert number not in answered
                    answered[number] = now_s <= due_s + 0.001
        while (given_out := placing.next(now_s)) is not None:
            worker, some = given_out
            assert worker not in busy and 1 <= len(some) <= batch
            busy[worker] = (now_s + takes_s[worker] * len(some), some)
        now_s += 0.001
    return answered, placing


@settings(max_examples=30)
@given(st.lists(st.floats(0.001, 0.02), min_size=1, max_size=3),
       st.lists(st.tuples(st.floats(0.0, 0.3), st.floats(0.005, 0.1)), max_size=30))
def test_every_question_is_given_out_once_or_dropped(takes_s, jobs):
    answered, placing = work(takes_s, jobs)
    assert len(answered) + placing.dropped == len(jobs)


def test_quick_workers_are_kept_for_what_cannot_wait():
    placing = Scheduler(2, 1)
    for worker, took_s in ((0, 0.001), (1, 0.02)) * 10:
        placing.ended(worker, took_s, 1)
    placing.put([Job(0.1, 'slow'), Job(0.105, 'slow too')])
    assert placing.next(0.0) == (1, ['slow'])
    placing.put([Job(0.005, 'urgent')])
    assert placing.next(0.0) == (0, ['urgent'])


def test_a_worker_that_was_slow_once_is_tried_again():
    placing = Scheduler(1, 1)
    for _ in range(5):
        placing.ended(0, 1.0, 1)
    tries = 0
    while placing.next(0.0) is None:
        placing.put([Job(0.03, 'question')])
        tries += 1
    assert 1 < tries < 100 and placing.dropped == tries - 1


def test_of_too_many_questions_the_oldest_are_dropped():
    placing = Scheduler(1, WAITING_MAX)
    placing.put([Job(10.0 + number, number) for number in range(WAITING_MAX + 5)])
    assert placing.dropped == 5 and placing.next(0.0) == (0, list(range(5, WAITING_MAX + 5)))


def test_overload_costs_answers_but_not_time():
    """Twice as many questions as there is time for: half of them are answered, and in time."""
    answered, placing = work([0.01], [(0.005 * number, 0.03) for number in range(200)])
    assert sum(answered.values()) > 85 and placing.dropped > 85
    assert sum(answered.values()) >= 0.9 * len(answered)
