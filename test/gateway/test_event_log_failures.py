# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Webhooks and lists of orders while the event logs of three real replicas lack entries."""

import asyncio
from dataclasses import replace
from datetime import datetime
import json

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from coordinator_rig import move  # noqa: E402,I100
from read_group import ReadGroup  # noqa: E402
from robot_swarm_orch import srv  # noqa: E402
from robot_swarm_orch.coordinator.event_log import chronicle_file  # noqa: E402
from robot_swarm_orch.coordinator.replication.restore import restored  # noqa: E402
from robot_swarm_orch.domain.orders import (  # noqa: E402
    Leg, Order, OrderKind, OrderSearch, OrderState)
from robot_swarm_orch.gateway.schemas.order_responses import status_of, tell_event  # noqa: E402
from robot_swarm_orch.gateway.webhooks import log_reader  # noqa: E402
from robot_swarm_orch.gateway.webhooks.receivers import EVENTS  # noqa: E402
from robot_swarm_orch.network.client.port import (  # noqa: E402
    GetLog, GetOrder, ListOrders, LogPage, OrderPage, OrdersPage)
from robot_swarm_orch.network.client.replica_reads import (  # noqa: E402
    ask_with_fallback, EventLogUnavailable)
from robot_swarm_orch.nodes.coordinator import reading_desk, scribe  # noqa: E402
from robot_swarm_orch.nodes.messages.wire import Wire  # noqa: E402
from robot_swarm_orch.raft import MemoryStore  # noqa: E402
from robot_swarm_orch.types import Mode  # noqa: E402
from webhook_rig import Post, Receiver  # noqa: E402

pytestmark = pytest.mark.tier('commit')


class Fleet(ReadGroup):
    """Three replicas as the port of a gateway; `events` has the data of each live event."""

    def __init__(self, folder, **options):
        folder.mkdir()
        self.wire, self.listeners, self.events = Wire('ring'), [], {}
        super().__init__(folder, **options)
        self.run(until=lambda: self.leader is not None)

    def _send(self, voter, outputs):
        super()._send(voter, outputs)
        news = self.wire.write_news(self.scribes[voter].notes.details.news(
            outputs.statuses, self.replicas[voter].state))
        for status in self.wire.read_told(news.orders, news.facts):
            self.events.setdefault((status.order_id, status.seq),
                                   tell_event(status, 5000.0 + self.now_s).model_dump())
            for listener in self.listeners:
                listener.hear_status(status)

    def listen(self, listener):
        self.listeners.append(listener)

    def view(self):
        return self.views[-1] if self.views else None

    async def ask(self, question):
        return await ask_with_fallback(self._call, question, dict)

    async def _call(self, asked):
        wire = self.wire
        if isinstance(asked, GetLog):
            got = self.call(srv.GetLog.Request(after=asked.after, limit=asked.limit))[1]
            return LogPage(tuple(map(wire.read_log_line, got.lines)), got.next, got.oldest)
        if isinstance(asked, GetOrder):
            got = self.call(srv.GetOrder.Request(order_id=asked.order_id))[1]
            return OrderPage(wire.read_order(got.order), wire.read_status(got.status),
                             tuple(map(wire.read_order_event, got.history)))
        if isinstance(asked, ListOrders):
            got = self.call(srv.ListOrders.Request(after=asked.after, limit=asked.limit))[1]
            return OrdersPage(tuple(map(wire.read_status, got.orders)), got.next, got.live)
        got = self.call(wire.write_order_search(asked))[1]
        return OrdersPage(wire.read_told(got.orders, got.facts), got.next, got.live)

    def listed(self, question):
        """Return the ids on all pages of a list."""
        page = asyncio.run(self.ask(question))
        return [one.order_id for one in page.orders] + (
            self.listed(replace(question, after=page.next)) if page.next else [])

    def carry_out(self, *order_ids):
        for order_id in order_ids:
            self.submit(move(order_id, client='wms'))
            self.done(order_id)

    def lead(self, voter):
        """Move the lead to a replica; a transfer that times out is begun again."""
        def has_moved():
            leader = self.replicas.get(self.leader)
            if self.leader != voter and leader and not leader.raft.is_handing_over and (
                    self.replicas[voter].state.index == leader.state.index):
                leader.raft.transfer_leadership(voter)
            return self.leader == voter
        self.run(until=has_moved)

    def miss(self, *order_ids):
        """Let a replica miss some orders, catch up from a snapshot, and lead; return it."""
        voter = next(one for one in self.voters if one != self.leader)
        self.cut.add(voter)
        self.carry_out(*order_ids)
        raft, index = self.replicas[self.leader].raft, self.replicas[self.leader].state.index
        self.run(until=lambda: self.submit(move(f'wait{raft.last_index}', not_before_s=1e9))
                 or raft.log.first_index > index)
        self.cut.clear()
        self.lead(voter)
        assert any(line.kind == 'Gap' for line in self.call(
            srv.GetLog.Request(limit=500), [voter])[1].lines)
        return voter

    def bodies(self):
        """Return by id the body of each webhook, as a gateway that starts now makes it."""
        async def read():
            reader, after, found = log_reader.LogReader(self), 0, {}
            while after < end:
                letters, after, _ = await reader.read(after, EVENTS)
                found.update((letter.id, letter.body) for letter in letters)
            return found
        end = self.replicas[self.leader].state.index
        return asyncio.run(read())


@pytest.fixture
def low(monkeypatch):
    """Return the set of replicas whose disks are below the reserve."""
    voters = set()
    monkeypatch.setattr(chronicle_file, 'free_bytes',
                        lambda path: -1 if path.parent.name in voters else 1 << 40)
    monkeypatch.setattr(scribe, 'RETRY_S', 0.0)
    return voters


@pytest.fixture
def fleet(tmp_path, monkeypatch):
    monkeypatch.setattr(log_reader, 'PAGE_EVERY_S', 0.0)
    made = Fleet(tmp_path / 'fleet', snapshot_entries=30)
    made.run(until=lambda: all(one.book.mode == Mode.AUTOMATIC for one in made.robots.values()))
    yield made
    made.close()


@pytest.fixture
def followers_answer(monkeypatch):
    """Keep the leader from answering first: its wait is in virtual time, their disks are not."""
    monkeypatch.setattr(reading_desk, 'FOLLOWERS_FIRST_S', 1e9)


@pytest.fixture
def wms():
    made = Receiver()
    yield made
    made.close()


def started(fleet, folder, **fields):
    post = Post(fleet, folder, wms=fields)
    post.until((folder / 'places' / 'wms.json').exists)
    return post


def test_a_leader_with_little_disk_space_loses_no_event_and_no_order(
        fleet, low, wms, tmp_path, followers_answer):
    post = started(fleet, tmp_path, port=wms.port)
    low.add(fleet.leader)
    fleet.carry_out('a', 'b', 'c')
    post.until(lambda: len(wms.taken) >= len(fleet.events))
    post.close()
    assert [one['data'] for one in wms.letters()] == list(fleet.events.values())
    assert fleet.listed(OrderSearch(limit=2)) == fleet.listed(ListOrders(limit=2)) == [*'abc']
    assert fleet.listed(OrderSearch(newest_first=True, client='wms', limit=2)) == [*'cba']


def test_a_leader_with_little_disk_space_loses_no_trace(
        fleet, low, wms, tmp_path, followers_answer):
    post = started(fleet, tmp_path, url=f'otlp://127.0.0.1:{wms.port}', secret=None)
    low.add(fleet.leader)
    fleet.carry_out('a')
    post.until(lambda: wms.taken)
    post.close()
    assert b'"carrying"' in wms.taken[0][1]


def test_while_no_event_log_is_written_events_wait_and_lists_say_so(fleet, low, wms, tmp_path):
    post = started(fleet, tmp_path, port=wms.port)
    low.update(fleet.voters)
    fleet.carry_out('a')
    fleet.submit(move('waits', not_before_s=1e9))
    post.until(lambda: 'events wait' in post.couriers.trouble)
    with pytest.raises(EventLogUnavailable, match='Free space'):
        fleet.listed(OrderSearch())
    assert fleet.listed(OrderSearch((OrderState.ACCEPTED,))) == ['waits']
    low.clear()
    post.until(lambda: len(wms.taken) >= len(fleet.events))
    post.close()
    assert [one['data'] for one in wms.letters()] == list(fleet.events.values())
    assert fleet.listed(OrderSearch()) == ['a', 'waits']


def test_a_leader_that_caught_up_from_a_snapshot_loses_no_event_and_no_order(
        fleet, followers_answer, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.coordinator.state.ended_orders.WHOLE', 1)
    fleet.carry_out('a')
    since_s = 1002.0 + fleet.now_s
    fleet.run(seconds=4.0)
    fleet.miss('b', 'c')
    assert [json.loads(body)['data'] for body in fleet.bodies().values()] == list(
        fleet.events.values())
    done = OrderSearch((OrderState.DONE,))
    assert fleet.listed(done) == fleet.listed(replace(done, client='wms')) == [*'abc']
    assert fleet.listed(replace(done, newest_first=True, limit=1)) == [*'cba']
    assert fleet.listed(replace(done, since_s=since_s)) == [*'bc']


def test_a_filter_that_no_replica_can_apply_is_rejected(fleet, low, monkeypatch):
    monkeypatch.setattr('robot_swarm_orch.coordinator.state.ended_orders.WHOLE', 1)
    leader = fleet.miss('a', 'b')
    low.update(set(fleet.voters) - {leader})
    fleet.carry_out('c')
    assert fleet.listed(OrderSearch((OrderState.DONE,))) == [*'abc']
    with pytest.raises(EventLogUnavailable, match='only the outcome of a'):
        fleet.listed(OrderSearch(client='wms'))


def test_a_webhook_has_the_data_of_the_live_event_whenever_and_wherever_it_is_read(fleet):
    legs = (Leg(OrderKind.MOVE, 'shelf_0', 'shelf_1', load_id='first'),
            Leg(OrderKind.MOVE, 'shelf_2', 'shelf_3', load_id='second'))
    fleet.submit(Order('tour', 'trace', OrderKind.SEQUENCE, '', '', legs=legs, group='wave',
                       deadline_s=1000.5 + fleet.now_s))
    fleet.run(until=lambda: fleet.status('tour') and fleet.status('tour').leg == 1)
    early = fleet.bodies()
    voter = next(one for one in fleet.voters if one != fleet.leader)
    fleet.kill(voter)
    fleet.start(voter)
    fleet.lead(voter)
    fleet.done('tour')
    late = fleet.bodies()
    assert early.items() < late.items()
    told = [json.loads(body)['data'] for body in late.values()]
    assert told == list(fleet.events.values())
    assert {(one['group'], one['load_id'], one['drop']) for one in told} == {
        ('wave', 'first', 'shelf_1'), ('wave', 'second', 'shelf_3')}
    assert len({one['late_s'] for one in told}) > 2
    assert len({one['accepted_at'] for one in told}) == 1
    facts = status_of(asyncio.run(fleet.ask(GetOrder('tour')))).facts
    assert (facts.load_id, facts.drop) == ('second', 'shelf_3')


def test_orders_that_a_restore_marks_as_failed_are_listed(fleet, tmp_path):
    fleet.carry_out('done')
    waiting = [f'w{number:03}' for number in range(150)]  # more than the state keeps in full
    for order_id in waiting:
        fleet.submit(move(order_id, client='wms', not_before_s=1e9))
    fleet.run(until=lambda: fleet.status(waiting[-1]))
    backup = restored(*fleet.stores[fleet.leader].load(), fleet.voters)

    def founder(_):
        store = MemoryStore()
        store.save(backup.hard_state, (), backup.snapshot)
        return store
    new = Fleet(tmp_path / 'new', make_store=founder, robots=0)
    try:
        assert new.listed(OrderSearch((OrderState.FAILED,), client='wms')) == waiting
        assert new.listed(ListOrders()) == ['done', *waiting]
    finally:
        new.close()


@pytest.mark.parametrize('position', ['kept', 'from the backup'])
def test_after_a_restore_a_receiver_gets_the_notice_first_and_no_event_twice(
        fleet, wms, tmp_path, position):
    def view(group_id):
        return lambda: replace(Fleet.view(fleet), group_id=group_id)
    fleet.view, saved = view(7), tmp_path / 'places' / 'wms.json'
    post, backed_up = started(fleet, tmp_path, port=wms.port), saved.read_bytes()
    fleet.carry_out('early')
    backup = restored(*fleet.stores[fleet.leader].load(), fleet.voters)
    fleet.carry_out('late')
    post.until(lambda: len(wms.taken) >= len(fleet.events))
    post.close()
    wms.taken.clear()
    if position != 'kept':
        saved.write_bytes(backed_up)

    for voter in fleet.voters:
        fleet.kill(voter)
        fleet.stores[voter] = MemoryStore()
        fleet.stores[voter].save(backup.hard_state, (), backup.snapshot)
    fleet.folder, fleet.view, fleet._mail = tmp_path / 'restored', view(8), []
    fleet.folder.mkdir()
    fleet.now_s += 600.0
    for voter in fleet.voters:
        fleet.start(voter)
    fleet.run(until=lambda: fleet.submit(move('new')) or fleet.status('new'))
    fleet.run(until=lambda: fleet.views[-1].commit_index > backup.snapshot.index)
    post = Post(fleet, tmp_path, wms={'port': wms.port})
    post.until(lambda: len(wms.taken) >= 2)
    post.close()
    notice, event = wms.letters()
    assert (notice['type'], notice['data']['restored']) == ('gap', True)
    lost_from, lost_until = (datetime.fromisoformat(notice['data'][key].replace('Z', '+00:00'))
                             for key in ('lost_from', 'lost_until'))
    assert 600.0 < (lost_until - lost_from).total_seconds() < 700.0
    assert (event['data']['order_id'], event['data']['state']) == ('new', 'accepted')
