# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What a relay passes on of the fleet's topics, on real DDS."""

from collections import defaultdict
from contextlib import closing
from dataclasses import replace
from socket import SOCK_DGRAM, socket
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.domain.bids import CallForBids  # noqa: E402
from robot_swarm_orch.domain.standstills.records import Receipt  # noqa: E402
from robot_swarm_orch.domain.stops.relay import StopState  # noqa: E402
from robot_swarm_orch.errors import ConfigError  # noqa: E402
from robot_swarm_orch.msg import FloorNews, FloorSighting, RobotState  # noqa: E402
from robot_swarm_orch.network.link import channels  # noqa: E402
from robot_swarm_orch.network.link.connection import Connection  # noqa: E402
from robot_swarm_orch.network.link.datagram import Interest  # noqa: E402
from robot_swarm_orch.network.link.selection import ROUTES_MAX  # noqa: E402
from robot_swarm_orch.network.link.server import Session  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.link.fleet_feed import FleetFeed  # noqa: E402
from robot_swarm_orch.nodes.link.relay_sockets import RelaySockets  # noqa: E402
from robot_swarm_orch.nodes.link.wired_side import WiredSide  # noqa: E402
from robot_swarm_orch.nodes.messages.earlier_release import message_of  # noqa: E402
from robot_swarm_orch.nodes.messages.model_wire import ModelWord, write_model_word  # noqa: E402
from robot_swarm_orch.nodes.messages.standstill_wire import write_receipt  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.nodes.process.authentication_rules import RULES  # noqa: E402
from robot_swarm_orch.nodes.robot.zones import ZoneTopics  # noqa: E402
from robot_swarm_orch.site.versions import first_drawing, SiteWord  # noqa: E402
from robot_swarm_orch.types import EmergencyStop, FleetView, Lease, Mode, Ways  # noqa: E402

pytestmark = pytest.mark.dds
ROBOTS = tuple(f'r{number:03}' for number in range(100))


@pytest.fixture
def relay(new_fleet):
    """Return a feed for r050, which stands at x = 150 m and has received a lease."""
    fleet = new_fleet(0)
    node, endpoints, wire = fleet.watcher.node, fleet.watcher.endpoints, fleet.watcher.wire
    feed = FleetFeed(WiredSide(node, endpoints, endpoints, Wire('ring'), fleet.site),
                     ZoneTopics(node, endpoints, fleet.site, 0.0))
    session, robot = Session(b'', 'r050', (), b'', 0.0), Connection(channels.DOWNLINK)
    session.interest = Interest(True, area=(150.0, 0.0, 150.0, 0.0, 10.0))
    session.is_streaming, received, outlets = True, defaultdict(list), {}

    def step():
        feed.forward([session], [session] * session.is_streaming, 0.0)
        for packet in session.connection.packets(0.0, 64):
            for channel, encoded in robot.receive(0.0, packet):
                message = channels.decode_message(encoded)
                received[channel].append(
                    message_of(message.data, topics.BY_KEY[channel.topic].message))
                if channel is channels.SITE:
                    session.interest = session.interest._replace(site=message.label)
        session.connection.receive(0.0, robot.packets(0.0, 1)[0])

    def passes(channel, messages, count=1):
        """Publish messages; return all that r050 has got on a channel once they are `count`."""
        if channel not in outlets:
            outlets[channel] = endpoints.outlet(node, topics.BY_KEY[channel.topic], zone='z0')
        fleet.until(lambda: outlets[channel].listeners, 'the relay subscribes')
        for msg in messages:
            outlets[channel].send(msg)
            step()
        fleet.until(lambda: step() or len(received[channel]) >= count, 'they arrive')
        return received[channel]

    wire.group_id = 7
    lease = Lease(3, 'c1', 9, 1.0, tuple(zip(ROBOTS, range(100))), 0.25, 7, (2,))
    own, = passes(channels.LEASE, [wire.write_lease(lease)])
    assert wire.read_lease(own) == replace(lease, heard=(('r050', 50),))
    return SimpleNamespace(passes=passes, wire=wire, site=fleet.site, session=session)


def test_a_robot_gets_its_neighbors_and_the_nearest_routes(relay):
    """The status keeps what decides where it may drive, and all robots in free zones."""
    states = [RobotState(robot_id=robot, x=3.0 * number) for number, robot in enumerate(ROBOTS)]
    near = relay.passes(channels.PEER_STATE, [*states, states[50]], 8)
    assert [msg.robot_id for msg in near] == [*ROBOTS[47:54], 'r050']
    view = FleetView(3, 'c1', 11, 5, ('c1',), ROBOTS, (Mode.LOST, *[Mode.AUTOMATIC] * 99), (4,),
                     0, 0, 0, blocked_edges=((0, 1),), in_zones=(('r000', 1), ('r099', 2)),
                     paused=('r050',), obstructed=(3,), street_loads=b'abc', group_id=7,
                     ways=Ways(tuple(n % 11 for n in range(100)), bytes([1] * 100),
                               tuple(0.5 * n for n in range(100))))
    own = relay.wire.read_view(*relay.passes(channels.STATUS, [relay.wire.write_view(view)]))
    routed = range(50 - ROUTES_MAX // 2, 50 + ROUTES_MAX // 2)
    kept = (0, *routed, 99)
    assert own == replace(
        view, robots=tuple(ROBOTS[n] for n in kept), modes=view.modes[:len(kept)],
        ways=Ways(tuple(n % 11 for n in routed), bytes(n in routed for n in kept),
                  tuple(0.5 * n for n in kept)))


def test_what_every_robot_repeats_arrives_once(relay):
    """That is a fleet stop, and the plan of a model rollout. A robot's own stop does not."""
    def state(robot, source, is_fleet=True):
        return relay.wire.write_stop_state(StopState(
            (robot,), (EmergencyStop(source, 2 ** 60, True, '', None, is_fleet),)))
    stops = relay.passes(channels.PEER_STOPS, [
        *(state(robot, 'panel') for robot in ROBOTS), state('r001', 'own', False),
        state('r002', 'desk')], 2)
    assert [msg.stops[0].source for msg in stops] == ['panel', 'desk']
    rollout = [write_model_word(ModelWord('plan', 's', {}, {robot: 'uses'})) for robot in ROBOTS]
    verdict = write_model_word(ModelWord('plan', 's', {'r001': ''}))
    nested = type(verdict)(data='[' * 10_000)
    assert relay.passes(channels.ROLLOUT, [*rollout, nested, verdict], 2)[1:] == [verdict]


def test_obstacles_arrive_when_they_change_and_after_a_gap(relay):
    """Other robots' repetitions and questions do not."""
    def news(seq):
        return FloorNews(site_id='ring', robot_id='r001', seq=seq,
                         sightings=[FloorSighting(node=1, what='pallet')])
    question = FloorNews(site_id='ring', robot_id='r002', asks=True)
    relay.passes(channels.PEER_NEWS, [news(1), news(1), question, news(2)], 2)
    relay.session.has_resumed = True
    assert [msg.seq for msg in relay.passes(channels.PEER_NEWS, [], 3)] == [1, 2, 2]


def test_a_site_is_sent_only_when_it_changes(relay):
    """Neither a new leader nor the progress of a change sends it again."""
    first = SiteWord(1, 5, first_drawing(relay.site))
    relay.passes(channels.SITE, [relay.wire.write_site(first, 'demo', 'c1')])
    later = replace(first, in_the_way=('r001',)), replace(first, number=2, hash=6)
    sites = relay.passes(channels.SITE, [relay.wire.write_site(one, 'demo', 'c2')
                                         for one in later], 2)
    assert list(map(relay.wire.read_site, sites)) == [first, later[1]]


def test_only_robots_that_are_asked_get_a_call_for_bids(relay):
    """It names no other robot."""
    call, = relay.passes(channels.CALL_FOR_BIDS, [
        relay.wire.write_call(CallForBids(term=3, seq=seq, robots=robots, goals=(1,)))
        for seq, robots in ((1, ROBOTS[:9]), (2, ROBOTS))])
    assert (call.seq, call.robots) == (2, ['r050'])


def test_a_robot_gets_only_its_own_receipt_for_recorded_stops(relay):
    receipt, = relay.passes(channels.STANDSTILL_RECEIPT, [
        write_receipt(relay.wire, Receipt(tuple((robot, 7) for robot in robots)))
        for robots in (ROBOTS[:9], ROBOTS)])
    assert (receipt.robot_ids, list(receipt.batch_ids)) == (['r050'], [7])


def test_a_robot_on_standby_learns_which_cluster_leads_there(relay):
    """Otherwise robots on different relays could obey two clusters at once."""
    relay.session.is_streaming, relay.session.owes_answer = False, True
    assert relay.passes(channels.LEASE, [], 2)[1].group_id == 7


def test_every_topic_of_a_robot_crosses_the_link():
    """A new topic needs a channel, and one that the relay rewrites must be verifiable there."""
    rules = {key: rule for key, rule in RULES.items() if not key.startswith('simulation')}
    assert {key for key, rule in rules.items() if 'robot' in rule.senders} <= set(channels.UPLINK)
    assert {key for key, rule in rules.items() if 'robot' in rule.listeners} == {
        channel.topic for channel in channels.DOWNLINK}
    assert all('coordinator' in rules[channel.topic].listeners
               for channel in channels.DOWNLINK if channel.is_verified)


def test_a_relay_answers_from_the_address_that_was_dialed_and_keeps_its_port(new_fleet):
    """It shares the port among the sockets of its robots, but not with a second relay."""
    fleet = new_fleet(0)
    port = fleet.free_udp_port()
    with closing(RelaySockets('0.0.0.0', port)) as relay, socket(type=SOCK_DGRAM) as robot:
        robot.settimeout(60.0)
        robot.connect(('127.0.0.2', port))
        for text in (b'on the shared socket', b'on its own'):
            robot.send(text)
            data, peer = fleet.until(lambda: next(relay.receive(), None), 'it arrives')
            relay.send(peer, data)
            assert robot.recv(100) == text
            relay.connect(peer)
        with pytest.raises(ConfigError, match='relay_port'):
            RelaySockets('0.0.0.0', port)
