# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""After any clock step, new messages count once the clocks agree, and old ones never do."""

from dataclasses import dataclass
from random import Random
from types import SimpleNamespace

from members import NOW_NS, opener, ring, sealer
import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.network.security import message_authentication  # noqa: E402
from robot_swarm_orch.network.security.keyring import COMMON_OVERLAPS_S  # noqa: E402
from robot_swarm_orch.network.security.message_authentication import (  # noqa: E402
    Refused, signed_ns, WINDOW_S)
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.signed_endpoints import Guard  # noqa: E402

SECOND_NS = 10 ** 9
ERRORS_S = (0, 0, 0, 20, -20, 45, -45, 7200, -7200, 10 ** 8, -NOW_NS // SECOND_NS)
# Topic, sender and receiver. A relay has the key of a coordinator.
PATHS = {'robot': (topics.AUTHORITY, 'c1', 'r1'), 'coordinator': (topics.FLOOR_NEWS, 'r1', 'c1'),
         'relay': (topics.LEASE, 'c1', 'c2'), 'command': (topics.OPERATE, 'ann', 'c1')}


class Link:
    """A sender and a receiver, whose clocks differ from the true time by their `errors_s`."""

    def __init__(self, topic, sender, receiver, errors_s=(0, 0)):
        self.topic, self.errors_s, self.true_ns = topic, list(errors_s), NOW_NS
        self._sender, self._receiver = self._guard(sender, 0), self._guard(receiver, 1)
        self.restart_sender()
        self.restart_receiver()

    def _guard(self, name, side):
        return Guard(SimpleNamespace(ring=ring(name)), Wire('hall'),
                     lambda: self.true_ns + self.errors_s[side] * SECOND_NS,
                     lambda: self.true_ns - NOW_NS)

    def restart_sender(self):
        self._sign = self._sender.signer(self.topic, {'robot': 'r1'})

    def restart_receiver(self):
        self._verify = self._receiver.verifier(self.topic, {'robot': 'r1'})
        self.subscribed_ns = self.true_ns

    def wait(self, seconds):
        self.true_ns += round(seconds * SECOND_NS)

    def sign(self):
        self.wait(0.001)
        return self._sign(bytes(16))

    def accepts(self, data):
        return self._verify(data) is not None


@dataclass
class Recording:
    data: bytes
    true_ns: int
    was_clock_right: bool
    was_received: bool = False


@pytest.mark.parametrize('path', PATHS)
def test_random_steps_let_every_new_message_in_and_no_old_one(path):
    for seed in range(10):
        rng = Random(seed)
        link, tape = Link(*PATHS[path], rng.choices(ERRORS_S, k=2)), []
        for _ in range(150):
            link.wait(rng.choice((0.01, 0.01, 2, 2, 20, 45, 7200)))
            event = rng.random()
            if event < 0.3:
                error_s = rng.choice(ERRORS_S)
                for side in rng.choice(((0,), (1,), (0, 1), (0, 1))):
                    link.errors_s[side] = error_s
            elif event < 0.35:
                link.restart_sender()
            elif event < 0.4:
                link.restart_receiver()
                for old in tape:
                    old.was_received = False
            new = Recording(link.sign(), link.true_ns, link.errors_s[0] == 0)
            tape.append(new)
            if rng.random() < 0.7:
                new.was_received, is_accepted = True, link.accepts(new.data)
                assert is_accepted or link.errors_s[0] != link.errors_s[1], seed
            for old in (rng.choice(tape), rng.choice(tape[-5:])):
                is_old = (old.true_ns < link.subscribed_ns
                          or link.true_ns - old.true_ns > WINDOW_S * SECOND_NS)
                age_is_known = old.was_clock_right and link.errors_s[1] == 0
                if link.accepts(old.data):
                    assert not old.was_received and not (is_old and age_is_known), seed
                old.was_received = True


@pytest.mark.parametrize('error_s', (20, 7200, -7200, -NOW_NS // SECOND_NS))
def test_a_receiver_that_boots_with_a_wrong_clock_knows_when_it_subscribed(error_s):
    link = Link(*PATHS['robot'], (0, error_s))
    earlier = link.sign()
    link.wait(1)
    link.restart_receiver()
    link.errors_s[1] = 0
    assert not link.accepts(earlier) and link.accepts(link.sign())


def test_a_withheld_message_from_a_clock_that_was_ahead_does_not_count_when_its_time_comes():
    link = Link(*PATHS['command'], (7200, 0))
    withheld = link.sign()
    link.errors_s[0] = 0
    assert link.accepts(link.sign())
    link.wait(7200)
    assert not link.accepts(withheld)


def test_a_sender_signs_with_its_corrected_time_at_once():
    link = Link(*PATHS['command'], (20, 0))
    assert link.accepts(link.sign())
    link.errors_s[0] = 0
    new = link.sign()
    assert signed_ns(new) == link.true_ns and link.accepts(new)


@pytest.mark.parametrize('errors_s', ((7200, 7200), (0, 7200)))
def test_a_correction_lets_the_next_site_in_and_no_earlier_one(errors_s):
    link = Link(topics.SITE, 'c1', 'r1')
    earlier = link.sign()
    link.wait(100)
    link.errors_s[:] = errors_s
    link.restart_sender()
    assert link.accepts(link.sign())
    link.errors_s[:] = 0, 0
    link.restart_sender()
    latched = link.sign()
    link.wait(100)
    assert not link.accepts(earlier) and link.accepts(latched)


def test_a_model_rollout_reaches_a_robot_whose_clock_is_not_set_yet():
    link = Link(topics.MODELS, 'ann', 'r1', (0, -NOW_NS // SECOND_NS))
    latched = link.sign()
    assert link.accepts(latched) and not link.accepts(latched)


@pytest.mark.parametrize('errors_s', ((7200, 7200), (0, 7200), (0, -7200), (0, 0)))
def test_forgotten_sessions_keep_out_replays_only(monkeypatch, errors_s):
    monkeypatch.setattr(message_authentication, '_SESSIONS_MAX', 4)
    link, tape = Link(*PATHS['command'], errors_s), []
    for _ in range(10):
        link.restart_sender()
        tape.append(link.sign())
        link.accepts(tape[-1])
    link.errors_s[:] = 0, 0
    assert not any(map(link.accepts, tape)) and link.accepts(link.sign())


@pytest.mark.parametrize('is_successor', (False, True), ids=('far ahead', 'successor'))
def test_a_session_that_was_ended_with_a_common_key_counts_again_with_the_next(is_successor):
    change_ns = 1000 * SECOND_NS  # from the roster's first common key to its second
    robot, neighbor = sealer(ring('r1'), 'state'), opener(ring('r2'), 'state')
    impostor = sealer(SimpleNamespace(
        fleet=ring('r1').fleet, version=0, speaking_as=ring('r1').speaking_as,
        common_now=lambda now_s: ring('r1').common_now(0.0)), 'state')
    forged = impostor.seal(b'here', NOW_NS)
    with pytest.raises(Refused, match='old'):
        neighbor.open(impostor.seal(b'here', 1) if is_successor else forged, change_ns - 1)
    with pytest.raises(Refused, match='replayed'):
        neighbor.open(robot.seal(b'here', change_ns), change_ns)
    now_ns = change_ns + round(COMMON_OVERLAPS_S + 1) * SECOND_NS
    new = robot.seal(b'here', now_ns)
    assert neighbor.open(new, now_ns) == b'here'
    with pytest.raises(Refused, match='replayed'):
        neighbor.open(new, now_ns)
