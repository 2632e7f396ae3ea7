# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A sealed word counts once, for whom it is meant, from who may say it; nothing else does."""

from dataclasses import replace

from hypothesis import given
from hypothesis import strategies as st
from members import (
    MEMBERS, NOW_NS, opener, ring, ring_of, ROSTER, sealer, SECRETS, STRANGER)
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.message_authentication import (
    Refused, WINDOW_S, without_seal)

# Who says a word on a topic, and who hears it.
WAYS = {'report': ('r1', 'c1'), 'lease': ('c1', 'r1'), 'state': ('r1', 'r2'),
        'stop': ('ann', 'r1')}
every_way = pytest.mark.parametrize('topic', WAYS)


def refused(own, topic, data, now_ns=NOW_NS, since_ns=0):
    """Return why a process that has heard nothing yet refuses a word."""
    with pytest.raises(Refused) as caught:
        opener(own, topic, since_ns).open(data, now_ns)
    return str(caught.value).split(':')[0].removeprefix('Word.')


@every_way
@given(text=st.binary(max_size=64))
def test_a_word_arrives_as_it_was_but_for_zeros_behind_it(topic, text):
    speaks, hears = WAYS[topic]
    word = speaks.encode() + b' ' + text
    sealed = sealer(ring(speaks), topic).seal(word, NOW_NS)
    opened = opener(ring(hears), topic).open(sealed, NOW_NS)
    assert opened == without_seal(sealed) == word + bytes(-len(word) % 4)
    assert len(sealed) % 4 == 0  # what DDS would fill up would not be at the end


@every_way
@given(data=st.data())
def test_a_word_that_was_changed_anywhere_does_not_count(topic, data):
    speaks, hears = WAYS[topic]
    sealed = bytearray(sealer(ring(speaks), topic, to=hears).seal(
        speaks.encode() + b' here', NOW_NS))
    at = data.draw(st.integers(0, len(sealed) - 1))
    sealed[at] ^= data.draw(st.integers(1, 255))
    with pytest.raises(Refused):
        opener(ring(hears), topic).open(bytes(sealed), NOW_NS)


@every_way
@given(noise=st.binary(max_size=200))
def test_any_bytes_are_refused_and_nothing_else_happens(topic, noise):
    with pytest.raises(Refused):
        opener(ring(WAYS[topic][1]), topic).open(noise, NOW_NS)
    with pytest.raises(Refused):
        opener(ring(WAYS[topic][1]), topic).open(noise + b'SwS', NOW_NS)
    without_seal(noise + b'SwS')


@every_way
def test_a_word_counts_once(topic):
    speaks, hears = WAYS[topic]
    mouth, ear = sealer(ring(speaks), topic), opener(ring(hears), topic)
    first, second = (mouth.seal(speaks.encode() + b' here', NOW_NS) for _ in range(2))
    ear.open(first, NOW_NS)
    ear.open(second, NOW_NS)
    for again in (first, second):
        with pytest.raises(Refused, match='replayed'):
            ear.open(again, NOW_NS)


@pytest.mark.parametrize('topic', ('report', 'lease', 'state'))
def test_a_word_of_old_does_not_count_for_who_starts_anew(topic):
    speaks, hears = WAYS[topic]
    sealed = sealer(ring(speaks), topic).seal(speaks.encode() + b' here', NOW_NS)
    late_ns = NOW_NS + int(1e9 * WINDOW_S) + 1
    assert refused(ring(hears), topic, sealed, late_ns) == 'old'
    assert refused(ring(hears), topic, sealed, NOW_NS + 2, since_ns=NOW_NS + 1) == 'before'


def test_a_stop_is_heard_by_who_starts_later_but_none_from_the_future_is():
    sealed = sealer(ring('ann'), 'stop').seal(b'stop', NOW_NS)
    opener(ring('r1'), 'stop', NOW_NS + 10 ** 13).open(sealed, NOW_NS + 10 ** 13)
    assert refused(ring('r1'), 'stop', sealed, NOW_NS - 10 ** 11) == 'old'


def test_of_what_all_must_know_alike_an_older_word_never_follows_a_newer_one():
    hour_ns = 3600 * 10 ** 9
    old, new = (sealer(ring(name), 'site').seal(b'site', now_ns)
                for name, now_ns in (('c1', NOW_NS), ('c2', NOW_NS + hour_ns)))
    ear = opener(ring('r1'), 'site')
    ear.open(old, NOW_NS + hour_ns)
    opener(ring('r1'), 'site').open(new, NOW_NS + hour_ns)
    ear = opener(ring('r1'), 'site')
    ear.open(new, NOW_NS + hour_ns)
    with pytest.raises(Refused, match='already received'):
        ear.open(old, NOW_NS + hour_ns)


def test_two_programs_of_one_person_do_not_silence_each_other():
    ear = opener(ring('r1'), 'stop')
    behind, ahead = (sealer(ring('ann'), 'stop', session=session) for session in (1, 2))
    ear.open(ahead.seal(b'stop', NOW_NS + 10 ** 9), NOW_NS)
    ear.open(behind.seal(b'stop', NOW_NS), NOW_NS)


def test_a_clock_that_was_set_back_begins_a_new_session():
    mouth, ear = sealer(ring('c1'), 'lease'), opener(ring('r1'), 'lease')
    hour_ns = 3600 * 10 ** 9
    assert refused(ring('r1'), 'lease', mouth.seal(b'lease', NOW_NS + hour_ns)) == 'old'
    ear.open(mouth.seal(b'lease', NOW_NS), NOW_NS)


def test_whoever_is_not_on_the_roster_is_a_stranger_whatever_his_own_one_says():
    eve = ring_of(STRANGER, 'coordinator')
    assert refused(ring('r1'), 'lease', sealer(eve, 'lease').seal(b'lease', NOW_NS)) == 'stranger'


def test_a_robot_can_not_speak_as_leader_or_as_another_robot():
    thief = Keyring([SECRETS['r2']], replace(ROSTER, members=tuple(
        replace(member, role='coordinator') if member.name == 'r2' else member
        for member in MEMBERS)))
    assert refused(ring('r1'), 'lease', sealer(thief, 'lease').seal(b'lease', NOW_NS)) == 'role'
    assert refused(ring('c1'), 'report', sealer(ring('r2'), 'report').seal(
        b'r1 here', NOW_NS)) == 'speaker'


def test_what_one_robot_was_told_is_no_word_for_another_one_or_on_another_topic():
    sealed = sealer(ring('c1'), 'lease', to='r1').seal(b'lease', NOW_NS)
    assert refused(ring('r2'), 'lease', sealed) == 'forged'
    report = sealer(ring('r1'), 'report').seal(b'r1 here', NOW_NS)
    assert refused(ring('r2'), 'state', report) == 'forged'


def test_a_word_of_another_fleet_with_the_same_keys_does_not_count():
    other = ring('c1', roster=replace(ROSTER, fleet='f2'))
    assert refused(ring('r1'), 'lease', sealer(other, 'lease').seal(b'lease', NOW_NS)) == 'forged'


def test_a_process_of_several_robots_speaks_as_each_and_hears_for_all():
    host = ring('r1', 'r2')
    mouth, ear = sealer(host, 'report'), opener(ring('c2'), 'report')
    for robot in ('r1', 'r2'):
        assert ear.open(mouth.seal(robot.encode() + b' here', NOW_NS), NOW_NS)
    opener(host, 'lease').open(
        sealer(ring('c1'), 'lease', to='r2').seal(b'lease', NOW_NS), NOW_NS)


def test_the_common_key_changes_while_all_go_on():
    def heard(said_s, heard_s):
        word = sealer(ring('r1'), 'state').seal(b'here', int(said_s * 1e9))
        return opener(ring('r2'), 'state').open(word, int(heard_s * 1e9))
    assert heard(999.0, 999.0) and heard(999.9, 1001.0) and heard(1001.0, 1001.0)
    old = replace(ROSTER, common=ROSTER.common[:1])
    late = sealer(ring('r1', roster=old), 'state').seal(b'here', 1100 * 10 ** 9)
    assert refused(ring('r2'), 'state', late, 1100 * 10 ** 9) == 'forged'
    with pytest.raises(ConfigError, match='only robots and coordinators'):
        ring('ann').common_now(0.0)


def test_a_key_that_has_ended_is_one_of_a_stranger():
    ending = replace(ROSTER, members=tuple(
        replace(member, until_s=NOW_NS * 1e-9) for member in MEMBERS))
    word = sealer(ring('c1'), 'lease').seal(b'lease', NOW_NS)
    assert refused(ring('r1', roster=ending), 'lease', word, NOW_NS + 1000) == 'stranger'


def test_a_ring_takes_no_older_roster_none_of_others_and_none_without_itself():
    ours = ring('r1', roster=replace(ROSTER, number=5))
    for roster, why in ((ROSTER, 'older rosters'), (replace(ROSTER, fleet='f2'), 'another fleet'),
                        (replace(ROSTER, number=6, members=MEMBERS[:1]), 'revoked')):
        with pytest.raises(ConfigError, match=why):
            ours.renew(ours.own, roster)
    assert ours.roster.number == 5 and ours.version == 0


def test_a_robot_whose_clock_is_before_all_group_keys_signs_with_the_newest():
    robot = ring('r1', roster=replace(ROSTER, common=ROSTER.common[1:]))
    assert robot.common_now(10.0) == robot.common_now(2000.0)
