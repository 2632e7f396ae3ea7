# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Events by webhook: each at least once and in turn, whoever is down, slow or started again."""

from email.utils import formatdate
from random import Random
import time
from unittest.mock import Mock

from certificates import certificate
import pytest
from robot_swarm_orch.coordinator.state.events import OrderPlaced
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.settings import GatewayConfig
from robot_swarm_orch.gateway.webhooks import delivery, log_reader
from robot_swarm_orch.gateway.webhooks.backlog import AGAIN_MAX_S, AGAIN_S, Backlog
from robot_swarm_orch.gateway.webhooks.event_messages import EventMessage
from robot_swarm_orch.gateway.webhooks.position_file import Position, PositionFile
from robot_swarm_orch.gateway.webhooks.receivers import load_receivers
from robot_swarm_orch.network.client.port import GetOrder
from small_disks import fill, SmallDisks
from webhook_rig import is_signed, LoggedFleet, Post, Receiver, SECRET, webhooks_file

WHOLE = ['accepted', 'assigned', 'done']


def whole(*orders):
    """Return (order, state) of all that happens to orders, one after the other."""
    return [(order, state) for order in orders for state in WHOLE]


@pytest.fixture
def fleet(tmp_path):
    made = LoggedFleet(tmp_path / 'log')
    yield made
    made.fold.chronicle.close()


@pytest.fixture
def wms():
    made = Receiver()
    yield made
    made.close()


def begin(fleet, folder, receiver, **more):
    """Return the couriers of a gateway that has found its place in the log."""
    post = Post(fleet, folder, wms={'port': receiver.port, **more})
    post.until(lambda: (folder / 'places' / 'wms.json').exists())
    return post


def test_each_event_is_sent_signed_and_in_turn(fleet, tmp_path, wms):
    fleet.go('before')
    post = begin(fleet, tmp_path, wms)
    fleet.go('a')
    fleet.go('b')
    post.until(lambda: len(wms.taken) >= 6)
    assert wms.told() == whole('a', 'b')
    assert all(is_signed(headers, body) for headers, body in wms.taken)
    headers, body = wms.taken[-1]
    assert not is_signed(headers, body.replace(b'done', b'gone'))
    last = wms.letters()[-1]
    assert last['type'] == 'order.done' and last['timestamp'].endswith('Z')
    assert (last['data']['drop'], last['data']['robot']) == ('d', 'r0')
    assert last['data']['ended_at'] == last['timestamp']
    assert len({headers['webhook-id'] for headers, _ in wms.taken}) == 6
    post.close()


def test_a_receiver_that_was_down_gets_all_that_it_missed(fleet, tmp_path, wms):
    post = begin(fleet, tmp_path, wms)
    wms.close()
    fleet.go('a')
    post.until(lambda: post.counts.get('gateway_webhook_failures'))
    assert post.standing().trouble == 'Connection refused'
    fleet.go('b')
    back = Receiver(wms.port)
    post.until(lambda: post.counts.get('gateway_webhook_letters') == 6)
    assert back.told() == whole('a', 'b')
    assert (post.standing().trouble, post.standing().tries) == ('', 0)
    post.close()
    back.close()


@pytest.mark.parametrize('answer', [(500,), (404,), (302, ('Location', 'http://127.0.0.1:9/'))])
def test_what_is_refused_is_sent_again_as_it_was(fleet, tmp_path, wms, answer):
    wms.answers.append(answer)
    post = begin(fleet, tmp_path, wms, events=['order.done'])
    fleet.go('a')
    post.until(lambda: wms.taken)
    (first, body), (again, same) = wms.tried
    assert (first['webhook-id'], body) == (again['webhook-id'], same)
    assert wms.told() == [('a', 'done')]
    post.close()


@pytest.mark.parametrize('as_date', [False, True])
def test_a_receiver_is_left_alone_for_as_long_as_it_asks(fleet, tmp_path, wms, as_date):
    began_s = int(time.time())
    wait = formatdate(began_s + 120.0, usegmt=True) if as_date else '120'
    wms.answers.append((429, ('Retry-After', wait)))
    post = begin(fleet, tmp_path, wms)
    fleet.go('a')
    post.until(lambda: post.counts.get('gateway_webhook_failures'))
    standing = post.standing()
    assert began_s + 119.0 - time.time() < standing.again_in_s <= 120.0
    assert standing.trouble == 'the receiver returned HTTP 429'
    post.close()


def test_a_slow_receiver_holds_up_no_other(fleet, tmp_path, wms):
    slow = Receiver()
    let_go = slow.hold()
    post = Post(fleet, tmp_path, slow={'port': slow.port, 'timeout_s': 0.2},
                wms={'port': wms.port})
    post.until(lambda: len(list((tmp_path / 'places').glob('*.json'))) == 2)
    fleet.go('a')
    post.until(lambda: len(wms.taken) == 3 and post.counts.get('gateway_webhook_failures'))
    assert post.couriers.trouble == 'webhook slow: no response within 0.2 s'
    let_go()
    post.until(lambda: {state for _, state in slow.told()} == set(WHOLE))
    post.close()
    slow.close()


def test_a_gateway_that_is_started_again_goes_on_where_it_was(fleet, tmp_path, wms, monkeypatch):
    monkeypatch.setattr(delivery, 'FINISH_S', 20.0)  # however slow this machine is
    post = begin(fleet, tmp_path, wms)
    fleet.go('a')
    post.until(lambda: len(wms.taken) == 3)
    post.close()
    fleet.go('b')
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    post.until(lambda: len(wms.taken) >= 6)
    assert wms.told() == whole('a', 'b')
    assert wms.letters()[-1]['data']['drop'] == 'd', 'what b asks for was told while it was away'
    assert not any(isinstance(one, GetOrder) for one in fleet.asked), 'the log has it all'
    post.close()


def test_a_planned_stop_waits_for_the_answer_to_the_delivery_under_way(
        fleet, tmp_path, wms, monkeypatch):
    monkeypatch.setattr(delivery, 'FINISH_S', 20.0)
    post, answer = begin(fleet, tmp_path, wms), wms.hold()
    fleet.go('a')
    post.until(lambda: wms.tried)
    closing = post.loop.create_task(post.couriers.close())
    post.loop.call_later(0.05, answer)
    post.run(closing)
    post.close()
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    post.until(lambda: ('a', 'done') in wms.told())
    assert wms.told() == whole('a')
    post.close()


def test_a_restart_within_one_log_entry_repeats_none_of_its_events(fleet, tmp_path, wms):
    post = begin(fleet, tmp_path, wms)
    wms.answers.extend([(200,), (503, ('Retry-After', '300'))])
    fleet.fold.apply(*(OrderPlaced(name, 'trace', 2, '', 'd', '', 100, 0.0) for name in 'abc'))
    fleet.go('d')
    post.until(lambda: post.counts.get('gateway_webhook_failures'))
    post.close()
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    post.until(lambda: ('d', 'done') in wms.told())
    assert wms.told() == [(name, 'accepted') for name in 'abc'] + whole('d')
    post.close()


def test_a_write_that_was_overtaken_does_not_move_the_position_back(tmp_path):
    file = PositionFile(str(tmp_path), 'wms')
    file.write(Position(7, 20), 2)
    file.write(Position(7, 10), 1)
    assert file.read() == Position(7, 20)


def test_a_new_receiver_gets_what_happens_right_after_the_first_leader_is_heard(
        fleet, tmp_path, wms):
    fleet.is_led = False
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    fleet.is_led = True
    fleet.listeners[0].hear_view(fleet.view())
    fleet.go('a')
    post.until(lambda: len(wms.taken) == 3)
    post.close()


@pytest.fixture
def small_disk(tmp_path):
    disks = SmallDisks([tmp_path / 'disk'], 1)
    yield disks.path(tmp_path / 'disk')
    disks.close()


def test_the_position_is_saved_on_a_full_disk(fleet, small_disk, wms):
    post = begin(fleet, small_disk, wms)
    fill(small_disk)
    fleet.go('a')
    place = PositionFile(str(small_disk / 'places'), 'wms')
    post.until(lambda: place.read().after == fleet.fold.state.index)
    assert wms.told() == whole('a') and post.couriers.trouble == ''
    post.close()


def test_log_entries_of_an_earlier_release_are_sent(fleet, tmp_path, wms):
    post = begin(fleet, tmp_path, wms)
    fleet.go('a')
    fleet.fold.chronicle._db.execute('DROP TABLE detail')
    post.until(lambda: len(wms.taken) == 3)
    assert wms.told() == whole('a') and {one['data']['drop'] for one in wms.letters()} == {'d'}
    post.close()


def test_proxies_of_the_environment_and_cookies_are_not_used(fleet, tmp_path, wms, monkeypatch):
    proxy = Receiver()
    monkeypatch.setenv('HTTP_PROXY', f'http://127.0.0.1:{proxy.port}')
    monkeypatch.setenv('NO_PROXY', '')
    wms.answers.append((200, ('Set-Cookie', 'a=b')))
    post = begin(fleet, tmp_path, wms)
    fleet.go('a')
    post.until(lambda: len(wms.taken) == 3)
    assert not proxy.tried and not any('Cookie' in headers for headers, _ in wms.taken)
    post.close()
    proxy.close()


def test_a_gateway_that_was_killed_repeats_rather_than_leaves_out(
        fleet, tmp_path, wms, monkeypatch):
    post = begin(fleet, tmp_path, wms)
    monkeypatch.setattr(delivery.PositionFile, 'write', Mock())  # killed before the next write
    wms.answers.extend([(200,), (503, ('Retry-After', '300'))])
    fleet.go('a')
    post.until(lambda: post.counts.get('gateway_webhook_failures'))
    post.die()
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    post.until(lambda: len(wms.taken) >= 4)
    assert wms.told() == [('a', 'accepted'), *whole('a')]
    ids = [headers['webhook-id'] for headers, _ in wms.taken]
    assert ids[0] == ids[1] and len(set(ids)) == 3
    post.close()


def test_a_disk_that_refuses_loses_no_event(fleet, tmp_path, wms, monkeypatch):
    """What a new receiver is told begins where it was first looked for, written down or not."""
    full = OSError(28, 'No space left on device')
    with monkeypatch.context() as disk:
        disk.setattr(delivery.PositionFile, 'write', Mock(side_effect=full))
        post = Post(fleet, tmp_path, wms={'port': wms.port})
        post.until(lambda: 'No space left' in post.couriers.trouble)
        fleet.go('a')
        fleet.go('b')
        post.until(lambda: len(wms.taken) >= 6)
    assert wms.told() == whole('a', 'b')
    fleet.go('c')
    post.until(lambda: (tmp_path / 'places' / 'wms.json').exists() and not post.couriers.trouble)
    post.close()


def test_a_receiver_must_show_a_certificate_that_is_known(fleet, tmp_path, monkeypatch):
    authority, _, issuer = certificate(tmp_path, 'authority')
    own, own_key, _ = certificate(tmp_path, 'wms', issuer)
    wms = Receiver(certificate=(own, own_key))
    url = f'https://127.0.0.1:{wms.port}/events'
    post = begin(fleet, tmp_path, wms, url=url)
    fleet.go('a')
    post.until(lambda: 'certificate verify failed' in post.couriers.trouble)
    assert not wms.tried
    post.close()
    monkeypatch.setenv('SSL_CERT_FILE', authority)
    post = Post(fleet, tmp_path, wms={'url': url})
    post.until(lambda: len(wms.taken) == 3)
    assert wms.told() == whole('a')
    post.close()
    wms.close()


def test_what_is_gone_from_the_log_is_told_as_a_gap(fleet, tmp_path, wms, monkeypatch):
    monkeypatch.setattr(log_reader, 'EXPIRED_PATIENCE_S', 0.0)
    post = begin(fleet, tmp_path, wms)
    post.close()
    fleet.go('lost')
    with fleet.fold.chronicle._db as log:
        for table in ('entry', 'line', 'happening'):
            log.execute(f'DELETE FROM {table}')
    first = fleet.fold.state.index + 1
    fleet.go('a')
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    post.until(lambda: len(wms.taken) >= 4)
    gap, *others = wms.letters()
    assert (gap['type'], gap['data']['last']) == ('gap', first - 1)
    assert [one['data']['order_id'] for one in others] == ['a'] * 3
    post.close()


def test_a_fleet_that_was_founded_anew_is_told_from_its_beginning(fleet, tmp_path, wms):
    for number in range(5):
        fleet.go(f'old {number}')
    begin(fleet, tmp_path, wms).close()
    other = LoggedFleet(tmp_path / 'other', group_id=8)
    other.go('a')
    post = Post(other, tmp_path, wms={'port': wms.port})
    post.until(lambda: len(wms.taken) >= 3)
    assert wms.told() == whole('a')
    post.close()


def test_without_a_leader_nobody_is_asked(fleet, tmp_path, wms):
    post = begin(fleet, tmp_path, wms)
    fleet.is_led = False
    post.until(lambda: post.counts == {})
    asked = len(fleet.asked)
    fleet.go('a')
    fleet.is_led = True
    post.until(lambda: len(wms.taken) == 3)
    assert len(fleet.asked) > asked
    post.close()


def test_the_leader_is_asked_for_few_pages_however_many_receivers_there_are(
        fleet, tmp_path, wms, monkeypatch):
    monkeypatch.setattr(log_reader, 'LINES', 10)
    names = [f'wms{number}' for number in range(4)]
    post = Post(fleet, tmp_path, **{name: {'port': wms.port, 'events': ['order.done']}
                                    for name in names})
    post.until(lambda: len(list((tmp_path / 'places').glob('*.json'))) == 4)
    begun, begun_s = len(fleet.asked), post.loop.time()
    for number in range(10):
        fleet.go(f'o{number}')
    post.until(lambda: len(wms.taken) == 40)
    asked = len(fleet.asked) - begun
    assert asked <= 1 + (post.loop.time() - begun_s) / log_reader.PAGE_EVERY_S
    post.close()


def test_waits_grow_up_to_a_bound_and_end_with_success():
    backlog = Backlog(5, Random(1))
    backlog.add([EventMessage(7, 'x', b''), EventMessage(9, 'y', b'')], 12)
    waits = []
    for _ in range(40):
        backlog.failed(1000.0, 'HTTP 500')
        waits.append(backlog.due_s - 1000.0)
    assert max(waits[:3]) <= 4.0 * AGAIN_S < max(waits) <= AGAIN_MAX_S
    assert len(set(waits)) > 30, 'many gateways would come back at once'
    assert backlog.taken_upto == 6
    backlog.taken()
    assert (backlog.taken_upto, backlog.tries, backlog.trouble) == (8, 0, '')
    backlog.taken()
    assert (backlog.taken_upto, backlog.next) == (12, None)


# -- the file of receivers ------------------------------------------------------------------------

@pytest.mark.parametrize('given, says', [
    ({'url': 'ftp://wms.example'}, 'https://wms.example/events'),
    ({'url': 'https://me:secret@wms.example'}, 'without a user'),
    ({'url': 'https://wms.example/a b'}, 'url'),
    ({'url': 'http://[::1'}, 'url'),
    ({'secret': 'geheim'}, 'openssl rand'),
    ({'secret': 'whsec_c2hvcnQ='}, '24 to 64'),
    ({'secret': []}, 'empty'),
    ({'events': ['done']}, 'order.done'),
    ({'events': 'order.done'}, 'a list'),
    ({'timeout_s': 1000}, '0.1 to 60'),
    ({'evnts': []}, "'events'")])
def test_what_is_wrong_about_a_receiver_is_said(tmp_path, given, says):
    with pytest.raises(ConfigError, match='wms') as refusal:
        load_receivers(webhooks_file(tmp_path, wms=given))
    assert says in str(refusal.value)


def test_secrets_that_others_can_read_are_refused(tmp_path):
    path = webhooks_file(tmp_path, wms={})
    (tmp_path / 'webhooks.yaml').chmod(0o640)
    with pytest.raises(ConfigError, match='chmod 600'):
        load_receivers(path)


def test_while_a_secret_is_replaced_both_sign(fleet, tmp_path, wms):
    other = SECRET.replace('A', 'B')
    post = begin(fleet, tmp_path, wms, secret=[f'whsec_{other}', f'whsec_{SECRET}'])
    fleet.go('a')
    post.until(lambda: wms.taken)
    assert is_signed(*wms.taken[0], other) and is_signed(*wms.taken[0], SECRET)
    post.close()


def test_a_place_that_cannot_be_read_is_no_place(fleet, tmp_path):
    (tmp_path / 'places').mkdir()
    (tmp_path / 'places' / 'wms.json').write_text('')
    with pytest.raises(ConfigError, match='wms.json is corrupt'):
        Post(fleet, tmp_path, wms={})
    with pytest.raises(ConfigError, match='set both'):
        GatewayConfig(webhooks_file='webhooks.yaml')
