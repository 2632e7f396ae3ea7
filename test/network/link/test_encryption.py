# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The encrypted link in virtual time: privacy, revocation, loss, and release d0985428."""

from dataclasses import replace
from random import Random
import sys
from types import SimpleNamespace

from earlier_code import release_of
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.link import channels
from robot_swarm_orch.network.link.channels import Message
from robot_swarm_orch.network.link.datagram import LinkKeys
from robot_swarm_orch.network.link.dtls import certificates, records
from robot_swarm_orch.network.link.dtls.association import Credentials
from robot_swarm_orch.network.link.dtls.connector import Connector
from robot_swarm_orch.network.link.quality import LinkState, peers_to_json, read_peers
from robot_swarm_orch.network.link.server import LinkServer
from robot_swarm_orch.network.security.keyring import Keyring
from robot_swarm_orch.network.security.keys import Secret
from test_sessions import Air, rings, ROSTER, SECRETS, STEP_S


@pytest.fixture(scope='module')
def old(tmp_path_factory):
    return release_of('d0985428', tmp_path_factory.mktemp('d0985428'), client='link.client',
                      server='link.server', datagram='link.datagram', quality='link.quality')


class LossyAir(Air):
    """It loses a share of the datagrams, and repeats as many."""

    def __init__(self, seed, share):
        super().__init__(keys=rings())
        self._dice, self._weights = Random(seed), (share, 1.0 - 2.0 * share, share)

    def to_relay(self, *datagram):
        for _ in range(*self._dice.choices(range(3), self._weights)):
            super().to_relay(*datagram)

    def to_robot(self, *datagram):
        for _ in range(*self._dice.choices(range(3), self._weights)):
            super().to_robot(*datagram)


class SlowAir(Air):
    """It delays each datagram by half a round trip."""

    def __init__(self, round_trip_s):
        super().__init__(keys=rings())
        self._slots = [[] for _ in range(round(round_trip_s / 2 / STEP_S))]

    def to_relay(self, *datagram):
        self._slots[-1].append((super().to_relay, datagram))

    def to_robot(self, *datagram):
        self._slots[-1].append((super().to_robot, datagram))

    def run(self, for_s):
        for _ in range(round(for_s / STEP_S)):
            self._slots.append([])
            for carry, datagram in self._slots.pop(0):
                carry(*datagram)
            super().run(STEP_S)
        return self


def states(air):
    return set(air.status().relays.values())


def captured(air):
    return b''.join(data for _, _, data in air.log)


def change_roster(keys, holders, name, until_s):
    """Let the keys of a member end at some time; None revokes them."""
    members = tuple(replace(one, until_s=until_s) if one.name == name else one
                    for one in ROSTER.members if one.name != name or until_s is not None)
    for holder in holders:
        keys[holder].renew(keys[holder].own, replace(ROSTER, number=2, members=members))


@pytest.mark.parametrize('has_keys', [True, False])
def test_with_keys_no_message_is_readable_and_every_datagram_fits_the_mtu(has_keys):
    air, large = Air(keys=rings() if has_keys else None).run(1.0), Random(1).randbytes(5000)
    air.publish(channels.COMMAND, b'to the shelf')
    air.robots['r1'].send(channels.STATE, Message(large))
    assert air.reached() and b'to the shelf' in air.at_robots
    assert large in [data for _, data in air.at_relays]
    assert {text in captured(air) for text in (b'to the shelf', large[:16])} == {not has_keys}
    assert max(len(data) for _, _, data in air.log) <= records.MTU


@pytest.mark.parametrize('until_s', [None, -1.0], ids=['revoked', 'expired'])
def test_a_robot_loses_its_sessions_with_its_key(until_s):
    keys = rings()
    air = Air(keys=keys).run(1.0)
    assert air.reached()
    change_roster(keys, air.relays, 'r1', until_s)
    air.publish(channels.COMMAND, b'queued before')
    assert not air.reached() and not any(relay.sessions for relay in air.relays.values())
    assert states(air.run(4.0)) == {LinkState.WRONG_KEY} and not air.at_robots
    assert air.relays['c1'].status(air.now_s)['r1'].state == LinkState.WRONG_KEY


def test_a_robot_leaves_a_relay_whose_key_is_revoked():
    keys = rings()
    air = Air(keys=keys).run(1.0)
    revoked, = air.reached()
    change_roster(keys, ['r1'], revoked, None)
    air.publish(channels.COMMAND, b'command', [revoked])
    assert revoked not in air.reached()
    assert set(air.run(0.3).reached()) == air.relays.keys() - {revoked}
    assert air.run(4.0).status().relays[revoked] == LinkState.WRONG_KEY and not air.at_robots


@pytest.mark.parametrize('names', [['r1'], ['c1', 'c2']])
def test_sessions_outlive_the_keys_that_were_replaced(names):
    keys = rings()
    air = Air(keys=keys).run(1.0)
    tokens = [list(relay.sessions) for relay in air.relays.values()]
    for name in names:
        keys[name].renew([SECRETS[f'{name} new']], ROSTER)
    assert all(air.reached() for _ in range(60))
    ended = {SECRETS[name].id for name in names}
    for ring in keys.values():
        ring.renew(ring.own, replace(ROSTER, members=tuple(
            one for one in ROSTER.members if one.id not in ended)))
    assert all(air.reached() for _ in range(60))
    assert [list(relay.sessions) for relay in air.relays.values()] == tokens


@pytest.mark.parametrize('names', [['r1'], ['c1', 'c2']])
def test_a_certificate_counts_only_if_the_key_that_it_names_has_signed_it(names):
    keys = rings()
    for name in names:
        other = Secret(name, bytes(32))
        other.id = SECRETS[name].id
        keys[name] = Keyring([other], ROSTER)
    air = Air(keys=keys).run(3.0)
    assert states(air) == {LinkState.WRONG_KEY} and not air.relays['c1'].sessions


def test_a_robot_gets_no_session_under_another_name_than_its_certificate_has(monkeypatch):
    issue = certificates.issue
    monkeypatch.setattr(certificates, 'issue', lambda key, _, site: issue(key, key.name, site))
    air = Air(keys=rings(r1='r2')).run(3.0)
    assert any(records.is_data(data) for _, _, data in air.log)
    assert states(air) == {LinkState.WRONG_KEY} and not air.relays['c1'].sessions


def test_a_recorded_handshake_and_alerts_in_clear_text_do_not_interrupt_a_session():
    air = Air(keys=rings()).run(1.0)
    for sender, receiver, data in list(air.log):
        (air.to_relay if sender == 'r1' else air.to_robot)(sender, receiver, data)
        for alert in (records.UNEXPECTED_MESSAGE, records.ACCESS_DENIED):
            (air.to_relay if sender == 'r1' else air.to_robot)(sender, receiver, alert)
        assert air.reached()
    assert air.robots['r1'].dropped and air.relays['c1'].dropped


def test_datagrams_from_an_unproven_address_get_only_shorter_replies():
    air = Air(keys=rings()).run(1.0)
    for data in [data for _, receiver, data in air.log if receiver == 'c1']:
        received = air.relays['c1'].receive(('elsewhere', 1), data, air.now_s)
        assert len(received.reply) < len(data) and not received.robot


@pytest.mark.parametrize('seed', range(10))
def test_a_new_address_costs_under_a_second_at_ten_percent_loss(seed):
    """So does the return to an address for which the relays have older keys."""
    air = LossyAir(seed, 0.1)
    for network in (2, 1):
        air.run(4.0).network = network
        assert any(air.reached() for _ in range(round(1.0 / STEP_S)))


@pytest.mark.parametrize('round_trip_s', [0.1, 0.4, 0.6, 1.0])
def test_a_new_address_costs_one_handshake_on_a_slow_network(round_trip_s):
    air = SlowAir(round_trip_s).run(8.0)
    air.network, air.log = 2, []
    assert states(air.run(12.0)) == {LinkState.CONNECTED}
    assert len({records.client_random(data) for _, to, data in air.log if to == 'c1'}
               - {None}) == 1


def test_a_robot_that_knows_of_its_new_address_is_back_after_five_round_trips():
    air = SlowAir(0.1).run(3.0)
    air.network = 2
    for relay in air.relays:
        air.robots['r1'].note_route(relay, air.now_s)
    assert LinkState.CONNECTED not in states(air)
    assert states(air.run(5 * 0.1 + STEP_S)) == {LinkState.CONNECTED}


def test_an_unanswered_flight_is_repeated_with_growing_pauses():
    robot = Connector(Credentials('hall', LinkKeys(rings()['r1'], 'r1', 'coordinator', float)))
    ticks_s = [tick / 64 for tick in range(96)]
    sent_s = [now_s for now_s in ticks_s if robot.encrypt([b'hello'], now_s)]
    assert sent_s == pytest.approx([0.0, 0.1, 0.2, 0.3, 0.5, 0.9], abs=0.05)


def test_one_seed_gives_the_same_sequence_of_datagrams():
    first, second = ([(sender, receiver, data[0]) for sender, receiver, data
                      in LossyAir(1, 0.3).run(6.0).log] for _ in range(2))
    assert first == second


def test_an_old_robot_connects_until_encryption_is_required(old):
    keys = rings(r2='r2')
    air = Air(('r1', 'r2'), keys)
    air.robots['r1'] = old.client.LinkClient('hall', 'r1', list(air.relays), old.datagram.LinkKeys(
        keys['r1'], 'r1', 'coordinator', float), Random(1), 0.0)
    assert air.run(2.0).reached()
    text = peers_to_json(air.relays['c1'].status(air.now_s))
    assert {robot: peer.is_encrypted for robot, peer in read_peers(text).items()} == {
        'r1': False, 'r2': True}
    assert old.quality.read_peers(text).keys() == {'r1', 'r2'}
    air.relays = {name: LinkServer('hall', LinkKeys(keys[name], name, 'robot', float), Random(2),
                                   require_encryption=True) for name in air.relays}
    assert not air.run(4.0).reached() and states(air) == {LinkState.WRONG_KEY}
    assert {robot: peer.state for robot, peer in air.relays['c1'].status(air.now_s).items()} == {
        'r1': LinkState.UNENCRYPTED, 'r2': LinkState.CONNECTED}


@pytest.mark.tier('commit')
def test_a_robot_does_not_fall_back_to_an_old_relay_and_says_so(old):
    class OldRelay(old.server.LinkServer):
        def receive(self, *datagram):
            try:
                return super().receive(*datagram)
            except old.datagram.WireError:
                return old.server.Received()
    keys = rings()
    air = Air(keys=keys)
    air.relays = {name: OldRelay('hall', old.datagram.LinkKeys(keys[name], name, 'robot', float),
                                 Random(1)) for name in air.relays}
    assert not air.run(30.0).reached() and b'report' not in captured(air)
    (level, text), = air.status().troubles()
    assert level == 2 and 'upgrade the relay' in text and not air.relays['c1'].sessions
    air.relays['c1'] = air.new_relay('c1')
    assert air.run(2.0).reached() == ['c1']


def test_without_pyopenssl_a_node_with_keys_says_how_to_install_it(monkeypatch):
    keys = pytest.importorskip('robot_swarm_orch.nodes.link.keys', reason='ROS is not installed')
    monkeypatch.setitem(sys.modules, 'OpenSSL.SSL', None)
    assert not keys.link_keys(None, 'r1', 'coordinator').has_keys
    with pytest.raises(ConfigError, match='pip install "pyopenssl>'):
        keys.link_keys(SimpleNamespace(), 'r1', 'coordinator')
