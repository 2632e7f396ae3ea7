# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Robots and relays in virtual time: sessions, failover, outages and keys."""

from collections import Counter
from contextlib import suppress
from dataclasses import replace
from random import Random

import pytest
from robot_swarm_orch.errors import ConfigError, WireError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Message
from robot_swarm_orch.network.link.client import LinkClient
from robot_swarm_orch.network.link.datagram import LinkKeys, Service, SESSION_S
from robot_swarm_orch.network.link.quality import (
    LinkState, peers_to_json, read_peers, read_robot_link)
from robot_swarm_orch.network.link.server import ADMISSIONS_PER_S, LinkServer
from robot_swarm_orch.network.link.settings import LinkParams, split_address
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import Secret
from robot_swarm_orch.network.security.roster import Member, Roster

STEP_S = 0.025
SECRETS = {label: Secret(label[:2], label.encode().ljust(32))
           for label in ('c1', 'c2', 'r1', 'r2', 'c1 new', 'c2 new', 'r1 new')}
ROSTER = Roster('hall', 'f', 1, tuple(
    Member(one.name, 'robot' if one.name[0] == 'r' else 'coordinator', one.public)
    for one in SECRETS.values()), ())


def rings(**owners):
    """Return a key ring for both relays and r1; `owners` gives one another key, or none."""
    return {name: label and Keyring([SECRETS[label]], ROSTER)
            for name, label in {'c1': 'c1', 'c2': 'c2', 'r1': 'r1', **owners}.items()}


class Air:
    """Two relays and some robots. Datagrams arrive at once, unless an end is in `down`."""

    def __init__(self, robots=('r1',), keys=None, site='hall'):
        """Start without sessions."""
        self.now_s, self.down, self.log, self.at_robots, self.at_relays = 0.0, set(), [], [], []
        self.services, self.network = dict.fromkeys(('c1', 'c2'), Service.READY), 1
        self._rng, self._keys = Random(1), keys or {}
        self.relays = {name: self.new_relay(name) for name in self.services}
        self.robots = {
            name: LinkClient(site, name, list(self.relays), LinkKeys(
                self._keys.get(name), name, 'coordinator', float), self._rng, 0.0)
            for name in robots}

    def new_relay(self, name):
        """Return a relay that has just started."""
        return LinkServer('hall', LinkKeys(self._keys.get(name), name, 'robot', float), self._rng)

    def run(self, for_s):
        """Let time pass; return itself."""
        for _ in range(round(for_s / STEP_S)):
            self.now_s += STEP_S
            for robot, client in self.robots.items():
                for relay, data in client.datagrams(self.now_s):
                    self.to_relay(robot, relay, data)
            for name, relay in self.relays.items():
                relay.expire(self.now_s)
                for session in relay.sessions.values():
                    if session.is_due(self.now_s) and session.address[1] == self.network:
                        for data in relay.datagrams(session, self.services[name], self.now_s):
                            self.to_robot(name, session.robot, data)
        return self

    def to_relay(self, robot, relay, data):
        """Carry a datagram, and its reply."""
        self.log.append((robot, relay, data))
        if self.down.isdisjoint((robot, relay, f'to {relay}')):
            received = self.relays[relay].receive((robot, self.network), data, self.now_s)
            self.at_relays += [(relay, message.data) for _, message in received.messages]
            # Only a ServerHello is longer, and it answers a cookie that proves the address.
            assert len(received.reply) <= len(data) or received.reply[:14:13] == b'\x16\x02'
            if received.reply:
                self.to_robot(relay, robot, received.reply)

    def to_robot(self, relay, robot, data):
        """Carry a datagram."""
        self.log.append((relay, robot, data))
        if self.down.isdisjoint((robot, relay)):
            self.at_robots += [message.data for _, message in
                               self.robots[robot].receive(relay, data, self.now_s)]

    def status(self, robot='r1'):
        """Return a robot's status, as a reader of its diagnostics gets it."""
        return read_robot_link(self.robots[robot].status(self.now_s).to_json())

    def publish(self, channel, data, relays=('c1', 'c2')):
        """Queue a message for all sessions of some relays."""
        for relay in relays:
            for session in self.relays[relay].sessions.values():
                session.connection.send(channel, Message(data).encode())

    def reached(self):
        """Return the relays at which a report of r1 arrives now."""
        self.at_relays.clear()
        self.robots['r1'].send(channels.REPORT, Message(b'report'))
        return [relay for relay, data in self.run(STEP_S).at_relays if data == b'report']


@pytest.mark.parametrize('fault', ['dead', 'no leader'])
def test_a_robot_fails_over_within_a_quarter_second_and_returns(fault):
    """Its latched topics follow it."""
    air = Air(keys=rings())
    air.robots['r1'].send(channels.UPLINK['safety_state'], Message(b'latched'))
    first, = air.run(3.0).reached()
    if fault == 'dead':
        air.down.add(first)
    air.services[first] = Service.NO_LEADER
    second, = air.run(0.25).reached()
    assert second != first and (second, b'latched') in air.run(3.0).at_relays
    assert [level for level, _ in air.status().troubles()] == [1] and not air.status().gap_count
    air.relays[first], air.services[first], air.down = air.new_relay(first), Service.READY, set()
    assert air.run(2.0).reached() == [first] and not air.status().troubles()


def test_a_robot_leaves_a_relay_that_does_not_receive():
    """It does so while that relay is still sending."""
    air = Air().run(3.0)
    air.down.add(f'to {air.status().relay}')
    assert air.run(0.45).reached()


@pytest.mark.parametrize('is_answered', [True, False])
def test_a_relay_notices_that_the_leader_misses_its_reports(is_answered):
    """It stays second choice when the robot is heard through another one."""
    air = Air().run(3.0)
    session, = air.relays[air.status().relay].sessions.values()
    for seq in range(12):
        air.reached()
        session.note_lease(seq * is_answered, air.now_s)
    session.note_lease(99, air.now_s)
    assert session.is_unheard(air.now_s + 30.0) != is_answered


def test_a_robot_with_a_new_address_gets_new_sessions():
    """No relay streams to an address that has not answered."""
    air = Air(keys=rings()).run(3.0)
    air.network = 2
    assert air.run(0.5).reached()


def test_a_relay_soon_sends_nothing_to_an_unreachable_robot():
    """Both sides report the outage, and the robot where it began."""
    air = Air()
    air.robots['r1'].move([(3.0, 4.0)], 8.0)
    air.run(3.0).down.add('r1')
    air.robots['r1'].move([(5.0, 4.0)], 8.0)
    air.publish(channels.FLEET_STOP, b'too late to count as new')
    air.publish(channels.FLEET_STOP_HISTORY, b'stop')
    air.run(2.6).log.clear()
    assert {sender for sender, _, _ in air.run(7.4).log} == {'r1'}
    assert [level for level, _ in air.status().troubles()] == [2]
    peer = read_peers(peers_to_json(air.relays[air.status().relay].status(air.now_s)))['r1']
    assert peer.state == LinkState.SILENT and 10.0 <= peer.silent_s <= 11.1
    air.down.clear()
    gap, = air.run(2.0).status().gaps
    assert (gap.x_m, gap.y_m) == (3.0, 4.0) and 10.0 <= gap.duration_s <= 11.6
    assert air.at_robots == [b'stop']


@pytest.mark.tier('commit')
def test_after_a_long_outage_no_second_brings_back_more_than_half_of_the_fleet():
    air = Air([f'r{number}' for number in range(100)]).run(4.0)
    air.down = {'c1', 'c2'}
    air.run(SESSION_S + 5.0).down.clear()
    back = [0]
    for _ in range(5):
        air.run(1.0)
        back.append(sum(air.status(robot).silent_s < 2.0 for robot in air.robots))
    assert back[-1] == 100 and max(new - old for old, new in zip(back, back[1:])) <= 50


@pytest.mark.tier('commit')
def test_a_fleet_comes_back_spread_over_time_and_relays():
    """A hundred robots have sessions again within four seconds."""
    air = Air([f'r{number}' for number in range(100)]).run(4.0)
    air.now_s += SESSION_S + 10.0
    air.down = {'c1', 'c2'}
    air.run(1.5).down.clear()
    assert 0 < len(air.run(1.0).relays['c1'].sessions) <= 1.15 * ADMISSIONS_PER_S
    air.run(3.0)
    assert not any(air.status(robot).troubles() for robot in air.robots)
    assert min(Counter(air.status(robot).relay for robot in air.robots).values()) in range(35, 51)


def test_a_stop_counts_once_however_many_relays_deliver_it():
    """But a panel's second press counts, even if its bytes are those of the first."""
    air = Air().run(3.0)
    for _ in range(2):
        air.publish(channels.ROBOT_STOP, b'press')
        air.publish(channels.ROBOT_STOP_HISTORY, b'history')
    assert air.run(1.0).at_robots == [b'press', b'press', b'history']
    for relay in air.relays:
        air.run(6.0).publish(channels.ROBOT_STOP, b'press', [relay])
    assert air.run(1.0).at_robots.count(b'press') == 4


@pytest.mark.parametrize('site, owners, state', [
    ('yard', {}, LinkState.WRONG_SITE), ('hall', {'r1': None}, LinkState.WRONG_KEY),
    ('hall', {'c1': None, 'c2': None}, LinkState.WRONG_KEY),
    ('hall', {'r1': 'r2'}, LinkState.WRONG_KEY)])
def test_both_sides_say_why_a_robot_is_refused(site, owners, state):
    """It gets no session."""
    air = Air(keys=rings(**owners), site=site).run(5.0)
    assert set(air.status().relays.values()) == {state} and not air.relays['c1'].sessions
    assert air.relays['c1'].status(air.now_s)['r1'].state == state


def test_a_robot_does_not_take_another_robot_for_a_relay():
    """Leases are trusted on the strength of the relay's key."""
    air = Air(keys=rings(c1='r2', c2='r2')).run(5.0)
    assert not air.reached() and set(air.status().relays.values()) == {LinkState.WRONG_KEY}


@pytest.mark.parametrize('names', [['r1'], ['c1', 'c2'], ['r1', 'c1', 'c2']])
def test_new_keys_cause_no_gap(names):
    """Either side may change its key, or both at the same moment."""
    keys = rings()
    air = Air(keys=keys).run(3.0)
    for name in names:
        keys[name].renew([SECRETS[f'{name} new']], replace(ROSTER, number=2))
    assert air.run(0.3).reached()
    assert not air.run(4.0).status().gap_count and not air.status().troubles()


@pytest.mark.parametrize('has_keys', [True, False])
def test_replayed_and_damaged_datagrams_do_no_harm(has_keys):
    """They raise nothing but WireError. With keys they deliver nothing, and the link goes on."""
    air, rng = Air(keys=rings() if has_keys else None).run(1.0), Random(2)
    air.publish(channels.STATUS, rng.randbytes(2000))
    air.reached()
    recorded, before = list(air.run(0.2).log), (list(air.at_robots), list(air.at_relays))
    assert all(before)
    for sender, receiver, data in recorded * 30:
        at = rng.randrange(len(data))
        data = rng.choice((data, data[:at], data[:at] + rng.randbytes(1) + data[at + 1:]))
        with suppress(WireError):
            (air.to_relay if sender == 'r1' else air.to_robot)(sender, receiver, data)
    if has_keys:
        assert (air.at_robots, air.at_relays) == before and air.reached()


def test_addresses_as_people_write_them():
    """A mistake is named."""
    assert list(map(split_address, LinkParams((' 10.0.0.1', 'c-2.lan:80', '[::1]', '')).relays)
                ) == [('10.0.0.1', 7350), ('c-2.lan', 80), ('::1', 7350)]
    for wrong in (['a,b'], ['udp://a'], ['a:0'], ['a:70000'], ['a..b'], ['a', 'a:7350']):
        with pytest.raises(ConfigError, match='relays'):
            LinkParams(wrong)
