# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The parts of the Python client that a healthy fleet does not exercise."""

import asyncio
from dataclasses import fields
import json

import httpx
import pytest
from robot_swarm_orch.api import (
    Client, EventsLost, Leg, new_order, Order, OrderKind, Rejected, Work)
from robot_swarm_orch.domain.orders import LogLine
from robot_swarm_orch.domain.restore_points import BLOCK
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client import event_feed
from robot_swarm_orch.network.client.http_json import write_order
from robot_swarm_orch.network.client.port import LogPage


def test_the_gateway_reads_every_field_of_an_order_as_it_was_given():
    requests = pytest.importorskip('robot_swarm_orch.gateway.schemas.order_requests')
    work = Work('scan', True, (('a', 1),), (('b', 'x'),), (('c', 1.5),))
    order = new_order(
        pick='p', drop='d', order_id='o', trace_id='t', load_id='l', priority=0, deadline_s=2e9,
        alternates=['a'], places=['i'], legs=[Leg(OrderKind.MOVE, 'p', 'd', work=work)],
        robot='r1', load_mass_kg=2.5, tools=['fork'], client='c', created_s=1e9, group='g',
        after=['x'], not_before_s=1.5e9, appointment_s=1.75e9, repeat='daily', work=work)
    assert [one.name for one in fields(Order) if getattr(order, one.name) == one.default] == []
    given = requests.GivenOrder.model_validate_json(json.dumps(write_order(order)))
    assert given.value('o', 't', 'c') == order


def test_a_load_without_a_pick_or_a_kind_stays_a_go_order_and_gives_a_warning():
    with pytest.warns(UserWarning, match='kind=OrderKind.MOVE'):
        assert new_order(load_id='P', drop='dock').kind == OrderKind.GO


def line(index, *order_ids):
    return LogLine(index, 0, 0.0, 1, 'Placed', '', json=json.dumps({'orders': [
        {'order_id': name, 'state': 'ACCEPTED', 'robot': '', 'reason': ''}
        for name in order_ids]}))


class Log:
    """A transport whose log begins at entry 3, lacks 6 to 7, and ends at 8."""

    is_pushing = False

    def subscribe(self, subscriber):
        pass

    async def commit_index(self):
        return 8

    async def log_page(self, after):
        gap = LogLine(6, 0, 0.0, 0, 'Gap', '', json='{"first": 6, "last": 7}')
        lines = line(3, 'a', 'b', 'c'), line(5, 'd'), gap, line(8, 'e')
        return LogPage(tuple(one for one in lines if one.index > after), max(8, after), 3)


@pytest.mark.parametrize('cursor, expected, resume', [
    ('0', 'abcd', '7'), ('3.1', 'bcd', '7'), ('3', 'd', '7'), ('1', '', '2'), ('99', '', '8')])
def test_events_resume_inside_an_entry_and_never_skip_a_gap(monkeypatch, cursor, expected, resume):
    monkeypatch.setattr(event_feed, 'FOREIGN_S', 0.0)
    monkeypatch.setattr(event_feed, 'PAGE_PERIOD_S', 0.0)
    seen = []

    async def follow():
        async for event in event_feed.EventFeed(Log(), 0.0).follow(cursor):
            seen.append(event.order_id)
    with pytest.raises(EventsLost) as error:
        asyncio.run(follow())
    assert (''.join(seen), error.value.resume) == (expected, resume)


def test_a_follower_is_told_of_a_restore_and_where_to_resume():
    class Restored(Log):
        async def log_page(self, after):
            gap = LogLine(4, 0, 0.0, 0, 'Gap', '', json=json.dumps({'first': 4, 'last': BLOCK}))
            return LogPage((gap, line(BLOCK + 1, 'new')), BLOCK + 1, 3)
    with pytest.raises(EventsLost, match='restored from a backup') as error:
        asyncio.run(anext(event_feed.EventFeed(Restored(), 0.0).follow('3')))
    assert error.value.resume == str(BLOCK)


@pytest.mark.parametrize('address, more', [
    ('localhost:8080', {}), ([], {}), ('http://127.0.0.1:x', {}), (['ros://a', 'ros://b'], {}),
    ('ros://a', {'token': 't'}), ('http://127.0.0.1', {'domain_id': 0})])
def test_a_wrong_address_or_option_is_refused_at_once(address, more):
    with pytest.raises(ConfigError):
        Client(address, **more)


@pytest.mark.parametrize('wait', [None, 0, '1'])
def test_a_confirmation_without_a_number_is_rejected_before_it_is_sent(monkeypatch, wait):
    monkeypatch.delattr(httpx.AsyncClient, 'request')
    with Client('http://127.0.0.1:1', retry_s=0.0) as client:
        with pytest.raises(Rejected, match='number of a wait'):
            client.confirm('o', wait)


def test_two_spellings_of_one_gateway_do_not_stop_the_failover(monkeypatch):
    async def request(self, method, url, **more):
        if not url.startswith('http://127.0.0.1:2/'):
            raise httpx.ConnectError('refused')
        return httpx.Response(200, json={'commit_index': 7})
    monkeypatch.setattr(httpx.AsyncClient, 'request', request)
    with Client(['http://127.0.0.1:1', 'http://127.0.0.1:1/v1', 'http://127.0.0.1:2']) as client:
        assert client.cursor() == '7'
