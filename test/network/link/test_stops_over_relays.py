# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Emergency stops, offloads and the choice of a relay, on the real code in virtual time."""

from dataclasses import replace
from random import Random
from types import SimpleNamespace

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from link_histories import History  # noqa: E402,I100
from relay_rig import RelayRig, release_of, ROBOT  # noqa: E402
from robot_swarm_orch.domain.stops.relay import StopState  # noqa: E402
from robot_swarm_orch.network.link import channels  # noqa: E402
from robot_swarm_orch.network.link.channels import Message  # noqa: E402
from robot_swarm_orch.network.link.server import SESSIONS_PER_ROBOT  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.nodes.link.robot_proxy import RobotProxy  # noqa: E402
from robot_swarm_orch.nodes.relay_node import _OffloadClock  # noqa: E402
from robot_swarm_orch.nodes.virtual.dds import VirtualEndpoints  # noqa: E402
from robot_swarm_orch.site import load_site  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402

pytestmark = pytest.mark.tier('commit')

OUTAGE = {path for relay in 'ab' for path in ((relay, ROBOT), (ROBOT, relay))}
ANY_SEQ = pytest.mark.parametrize('seq', [None, 1], ids=['unique', 'counter'])


@pytest.fixture(params=[False, True], ids=['open', 'keys'])
def rig(request):
    """Return a connected robot, whose checker must find nothing."""
    made = RelayRig(request.param).run(3.0)
    yield made
    assert not made.checker.violations


@pytest.fixture(params=['state', 'messages only'])
def any_release(request, monkeypatch):
    """Also do without the channel that robots of release 0.2 skip."""
    if request.param != 'state':
        monkeypatch.setattr(RobotProxy, '_send_in_force', lambda *_: None)


def test_generated_histories_miss_no_stop_and_bring_none_back():
    histories = [History(seed) for seed in range(100)]
    assert not [(seed, found) for seed, one in enumerate(histories) if (found := one.run())]
    assert sum(one.rig.checker.leases_checked for one in histories) > 300


def test_a_relay_on_standby_delivers_a_stop_that_the_one_in_use_has_lost(rig, any_release):
    first, other = rig.in_use, rig.standby
    rig.hosts.kill(ROBOT)
    rig.run(25.0, 5.0).publish(rig.stop('work'))
    rig.run(1.0).hosts.start_relay(first)
    rig.cuts = {(ROBOT, other)}
    rig.boot()
    rig.run(3.0).cuts = set()
    assert rig.run(4.0).held == {'work'} and rig.in_use == first


def test_the_release_of_one_stop_does_not_erase_the_next(rig, any_release):
    first = rig.publish(rig.stop('first'))
    rig.run(1.0).publish(rig.release(first))
    rig.run(0.1).cuts = {('a', ROBOT), ('b', ROBOT)}
    rig.publish(rig.stop('second'))
    rig.run(0.5).cuts = OUTAGE
    rig.run(25.0, 5.0).cuts = set()
    assert rig.run(5.0).held == {'second'}


def test_a_held_button_displaces_no_other_stop_and_costs_no_lease(rig, any_release):
    rig.cuts = OUTAGE
    rig.publish(rig.stop('work'))
    for seq in range(1, 140):
        rig.run(0.1).publish(rig.stop('button', seq=seq))
    rig.cuts = set()
    assert rig.run(5.0).held == {'work', 'button'}
    before = rig.checker.leases_checked
    for seq in range(140, 160):
        rig.run(0.1).publish(rig.stop('button', seq=seq))
    assert rig.checker.leases_checked - before == 20


@ANY_SEQ
def test_a_released_stop_does_not_return_from_a_relay_that_stalled(rig, seq):
    stalled = rig.relays[rig.standby]
    stalled.is_stalled = True
    stop = rig.publish(rig.stop('work', True, seq))
    assert rig.run(2.0).held
    rig.publish(rig.release(stop))
    rig.run(5.0)
    stalled.is_stalled = False
    assert not rig.run(3.0).held


@ANY_SEQ
def test_a_released_stop_does_not_return_from_behind_a_canceled_message(rig, seq):
    dark = rig.cuts = {(rig.standby, ROBOT), (ROBOT, rig.standby)}
    stops = [rig.publish(rig.stop('lost', True, seq))]
    rig.run(0.2).cuts = set()
    stops.append(rig.publish(rig.stop('waiting', True, seq)))
    rig.run(0.02, 0.02).cuts = dark
    rig.run(4.0).cuts = set()
    rig.run(3.0).delays = lambda burst: (0.3 * (burst.sender == rig.standby),)
    for stop in stops:
        rig.publish(rig.release(stop))
    assert not rig.run(3.0).held


def test_stops_that_need_several_datagrams_arrive_before_any_lease(rig):
    rng = Random(1)
    rig.hosts.kill(ROBOT)
    for _ in range(30):
        rig.run(0.2).publish(rig.stop(rng.randbytes(60).hex()))
    rig.delays = lambda burst: (0.0,) * (not burst.known_stops or rng.random() < 0.6)
    rig.hosts.checker.received = lambda *seen, note=rig.checker.received: seen[-1] and note(*seen)
    rig.boot()
    assert len(rig.run(20.0).held) == 30 and rig.checker.leases_checked


@pytest.mark.parametrize('restarted', ['', 'ab'])
def test_a_stop_that_is_published_again_after_its_release_counts(restarted):
    rig = RelayRig().run(2.0)
    stop = rig.publish(rig.stop('work'))
    rig.run(1.0).publish(rig.release(stop))
    assert not rig.run(1.0).held
    for relay in restarted:
        rig.hosts.start_relay(relay)
    rig.run(2.0).publish(stop)
    assert len(rig.run(1.0).latch.stops) == 1


def test_a_panel_without_a_clock_stops_and_releases_again_with_equal_messages():
    rig = RelayRig().run(2.0)
    panel = VirtualEndpoints(rig.domain, 'panel')
    publish = rig.domain.publish
    rig.domain.publish = lambda sample, depth: publish(sample._replace(
        message=Message(sample.message.data, 5)) if sample.sender == 'panel' else sample, depth)
    for seq in (2, 3):
        rig.publish(EmergencyStop('panel', 1, True, 'button'), panel)
        assert rig.run(1.0).held
        rig.publish(EmergencyStop('panel', seq, False), panel)
        assert not rig.run(1.0).held


def test_relays_drop_a_stop_that_was_released_on_the_robot_itself(rig):
    stop = rig.publish(rig.stop('work'))
    rig.run(1.0).latch.hear(rig.release(stop))
    rig.run(1.0).boot()
    rig.latch = type(rig.latch)()  # it remembers no release
    assert not rig.run(3.0).held


def test_a_stop_that_a_panel_has_released_meanwhile_is_not_delivered(rig):
    rig.cuts = OUTAGE
    for seq, is_active in ((1, True), (2, False)):
        rig.run(1.0).publish(EmergencyStop('panel', seq, is_active, 'button'))
    rig.run(4.0).cuts = set()
    assert not rig.run(3.0).held


def test_a_robot_remembers_a_release_while_a_relay_repeats_its_stop():
    rig = RelayRig(relays='a').run(2.0)
    stop = rig.publish(rig.stop('work'), rig.gateway)
    rig.run(1.0).publish(rig.release(stop))
    rig.run(1.0).hosts.start_relay('a')
    for seq in range(1, 320):
        rig.run(0.1 * (seq % 4 == 0)).publish(rig.stop('button', True, seq))
    assert rig.held == {'button'}


def test_a_robot_that_has_lost_its_journal_makes_no_relay_forget_its_stop():
    rig = RelayRig().run(2.0)
    rig.publish(rig.stop('work'))
    rig.run(1.0).hosts.kill(ROBOT)
    rig.run(2.0).hosts.start_relay('a')
    rig.boot()
    rig.latch, rig.cuts = type(rig.latch)(), {(ROBOT, 'b')}
    rig.publish(rig.stop('smoke', True))
    rig.run(2.0).cuts = set()
    assert rig.run(3.0).held == {'work', 'smoke'}


def test_only_a_signed_release_of_its_scope_ends_a_stop_at_a_relay():
    rig = RelayRig(True).run(3.0)
    rig.hosts.kill(ROBOT)
    release = release_of(rig.publish(rig.stop('work')))
    rig.publish(release, VirtualEndpoints(rig.domain, 'no key'))
    rig.publish(replace(release, is_fleet=True))
    rig.run(1.0).boot()
    assert rig.run(3.0).held == {'work'}


def test_a_stop_with_the_largest_time_stops_the_robot_and_ends_no_relay(rig):
    stop = replace(rig.stop('work', True, 5), sent_ns=2 ** 64 - 1)
    rig.publisher('r2').publish(topics.ROBOT_STOPS,
                                rig.wire.write_stop_state(StopState(('r2',), (stop,))))
    assert rig.run(1.0).held == {'work'}


def test_a_stop_does_not_return_because_the_clock_of_its_release_was_behind(rig):
    slow = rig.standby
    rig.delays = lambda burst: (2.0 * (burst.sender == slow),)
    stop = rig.publish(rig.stop('work'))
    rig.run(1.0).domain.now_s -= 2.0
    rig.publish(rig.release(stop))
    rig.domain.now_s += 2.0
    assert not rig.run(5.0).held


def test_an_old_state_from_a_relay_that_stalled_makes_no_relay_forget_a_stop(rig):
    rig.publish(rig.stop('first'))
    stalled = rig.relays[rig.run(0.1).in_use]
    stalled.is_stalled = True
    rig.run(1.0).publish(rig.stop('second'))
    rig.run(1.0)
    stalled.is_stalled = False
    rig.run(3.0)
    for relay in rig.relays.values():
        assert len(relay.core._proxies[ROBOT].stops.in_force) == 2


def test_a_relay_that_stalled_judges_a_release_by_its_arrival(rig):
    stalled, rig.cuts = rig.relays[rig.standby], OUTAGE
    rig.run(3.0).publish(rig.stop('work'))
    rig.run(1.0).checker.released('work')
    stalled.is_stalled = True
    rig.publish(EmergencyStop('desk', 1, False))
    rig.run(2.0)
    stalled.is_stalled = False
    rig.run(4.0).cuts = set()
    assert not rig.run(5.0).held


def test_a_stop_that_arrives_during_a_step_leaves_with_the_lease_of_that_step():
    rig = RelayRig(relays='a').run(3.0)
    feed = rig.relays['a'].core._feed
    forward = feed._forward_leases
    feed._forward_leases = lambda *args: (rig.publish(rig.stop('smoke', True)), forward(*args))
    assert rig.run(0.1).held == {'smoke'}


def test_a_robot_that_keeps_restarting_does_not_fill_the_relay(rig):
    for _ in range(2 * SESSIONS_PER_ROBOT):
        rig.boot()
        rig.run(0.5, 0.05)
    assert len(rig.relays['a'].core._proxies[ROBOT].sessions) == SESSIONS_PER_ROBOT
    rig.publish(rig.stop('work'))
    assert rig.run(1.0).held == {'work'}


def test_on_a_large_site_a_relay_subscribes_to_the_far_end_of_a_free_zone():
    site = load_site({
        'name': 'hall', 'nodes': {'a': [-400, -400], 'b': [-0.9, 3]}, 'edges': [['a', 'b']],
        'places': {'park': ['parking', 'a'], 'end': ['station', 'yard', 85, 3]},
        'free_zones': {'yard': {'polygon': [[0, 0], [90, 0], [90, 6], [0, 6]], 'doors': ['b']}}})
    zones = RelayRig(site=site).run(0.1).relays['a'].core._zones._inboxes
    assert site.zone_of(85.0, 3.0) in zones and len(zones) < site.zone_count


def _wait_for_a_step(rig, relay):
    """Let the node's clock wake once between two steps."""
    now_s = rig.domain.now_s
    clock = _OffloadClock(relay.core, SimpleNamespace(wait=lambda for_s: True),
                          iter((True, False)).__next__)
    clock.now_s = lambda: now_s
    clock.wait(now_s + 0.015)


def test_an_offload_waits_for_no_tick_and_no_step():
    rig = RelayRig().run(3.0)
    relay, perception = rig.relays[rig.in_use], rig.publisher('perception')
    requests = perception.inbox(None, topics.LOOK_REQUEST)
    rig.hosts.transmit, image = rig.hosts.deliver, Random(1).randbytes(33_000)
    rig.robot.outlet(None, topics.LOOK_REQUEST).send(image)
    relay.receive()
    assert requests.all_raw() == [image]
    rig.robot.outlet(None, topics.LOOK_REQUEST).send(image)
    _wait_for_a_step(rig, relay)
    assert requests.all_raw() == [image] and relay.core.awaits_answers
    perception.publish(topics.LOOK_ANSWER, b'result', robot=ROBOT)
    _wait_for_a_step(rig, relay)
    (data,), = relay.sockets.sent.values()
    assert [message.data for channel, message in rig.robot.client.receive(
        rig.in_use, data, rig.domain.now_s) if channel is channels.LOOK_ANSWER] == [b'result']
    assert not relay.core.awaits_answers


def test_a_robot_leaves_a_slow_relay_but_not_for_a_delay_that_all_share():
    rig = RelayRig().run(3.0)
    first = rig.in_use
    rig.delays = lambda burst: (0.04 * (burst.sender == ROBOT),)
    assert {rig.run(1.0, 0.05).in_use for _ in range(15)} == {first}
    rig.delays = lambda burst: (0.04 * (burst.receiver == first),)
    assert rig.run(15.0, 0.05).in_use != first
    rig.delays = lambda burst: (0.0,)
    assert rig.run(3.0, 0.05).in_use == first
