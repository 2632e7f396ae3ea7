#!/usr/bin/env python3
# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
An HTTP client for a warehouse management system. Copy what you need from `Fleet`.

It submits a wave of orders, raises the priority of one, cancels another, follows them to the end,
looks up pallets, and fetches the shift report. It needs only the standard library.

    python3 examples/wms.py http://127.0.0.1:8080   # with ./swarm demo; otherwise set TOKEN
"""

from datetime import datetime, timedelta, timezone
import json
import os
import sys
import time
from urllib.error import HTTPError
from urllib.parse import quote, urlencode
from urllib.request import Request, urlopen

COME_BACK = (429, 503)  # retry: overloaded, or no leader at the moment
ENDED = ('done', 'failed', 'cancelled')


class Refused(Exception):
    """The fleet rejected a request, and retrying will not help."""


class Fleet:
    """A client of a fleet's gateway."""

    def __init__(self, url, token=''):
        """Use a gateway, such as http://127.0.0.1:8080."""
        self._url = f'{url}/v1'
        self._headers = {'Content-Type': 'application/json',
                         **({'Authorization': f'Bearer {token}'} if token else {})}

    def hand_in(self, orders):
        """Submit up to 1,000 orders; return {order ID: reason} for the rejected ones."""
        refused = {}
        while orders:  # retrying is safe: the order ID is an idempotency key
            answers = self.call('POST', '/orders', {'orders': orders})['orders']
            again = {one['order_id'] for one in answers if one['status'] in COME_BACK}
            refused.update((one['order_id'], one['problem']['detail']) for one in answers
                           if one['problem'] and one['order_id'] not in again)
            orders = [order for order in orders if order['order_id'] in again]
            time.sleep(1.0 if orders else 0.0)
        return refused

    def follow(self, group):
        """Yield each order of a group, then each change, until all orders have ended."""
        known = {}

        def news(orders):
            for order in orders:
                if order.get('group') != group:
                    continue  # another group, or an event that is not about an order
                if order['index'] > known.get(order['order_id'], {'index': 0})['index']:
                    known[order['order_id']] = order
                    yield order
        while not known or any(order['state'] not in ENDED for order in known.values()):
            try:
                with self._open('GET', '/events') as stream:
                    next(stream)  # the stream is open; the list covers earlier changes
                    yield from news(self.orders(group=group))
                    for line in stream:
                        if all(order['state'] in ENDED for order in known.values()):
                            break
                        if line.startswith(b'data: '):
                            yield from news([json.loads(line[6:])])
            except (OSError, StopIteration):
                time.sleep(1.0)  # connection lost: reconnect, to this or another gateway

    def orders(self, **filters):
        """Yield the orders that match, such as group='wave-7' or state='failed'."""
        after = {}
        while after is not None:
            page = self.call('GET', f'/orders?{urlencode({**filters, **after})}')
            yield from page['orders']
            after = {'after': page['next']} if page['next'] else None

    def change(self, order_id, **what):
        """Change the priority or the deadline of an order."""
        return self.call('PATCH', f'/orders/{order_id}', what)

    def cancel(self, order_id):
        """Cancel an order. A load that was already picked is put down again."""
        return self.call('DELETE', f'/orders/{order_id}')

    def where(self, load_id):
        """Return a load's location and history."""
        return self.call('GET', f'/loads/{quote(load_id)}')

    def report(self, since, by='station'):
        """Return the report since a time, by default with one row per station."""
        return self.call('GET', f'/reports?{urlencode({"since": since.isoformat(), "by": by})}')

    def call(self, method, path, content=None):
        """Return the JSON response, retrying until there is one; raise Refused."""
        while True:
            try:
                with self._open(method, path, content) as answer:
                    return json.load(answer)
            except OSError:  # no connection or no response; retrying is safe
                time.sleep(1.0)

    def _open(self, method, path, content=None):
        """Return the open response; raise Refused, or OSError if a retry may help."""
        data = None if content is None else json.dumps(content).encode()
        request = Request(self._url + path, data, self._headers, method=method)
        try:
            return urlopen(request, timeout=30.0)
        except HTTPError as refusal:
            if refusal.code not in COME_BACK:
                raise Refused(f'{method} {path}: {json.load(refusal)["detail"]}') from None
            time.sleep(float(refusal.headers['Retry-After']))
            raise


def main():
    """Run an example shift."""
    fleet, began = Fleet(sys.argv[1], os.environ.get('TOKEN', '')), datetime.now(timezone.utc)
    places = fleet.call('GET', '/places')['places']
    station = next(one['place'] for one in places if one['kind'] == 'station')
    shelves = [one['place'] for one in places if one['kind'] == 'storage'][:4]
    wave = f'wave-{began:%H%M%S}'
    refused = fleet.hand_in([
        {'order_id': f'{wave}-{number}', 'group': wave, 'kind': 'move', 'pick': shelf,
         'drop': station, 'load_id': f'PAL-{wave}-{number}', 'priority': 200}
        for number, shelf in enumerate(shelves, 1)])
    print(f'{len(shelves) - len(refused)} orders of {wave} are accepted', *refused.values())
    fleet.change(f'{wave}-2', priority=250)
    fleet.cancel(f'{wave}-4')
    for order in fleet.follow(wave):
        print(order['order_id'], order['state'], order['robot'] or '')
        if order['state'] == 'carrying':
            load = fleet.where(order['load_id'])
            print(load['load_id'], 'is', load['state'], load['robot'] or load['place'])
    for row in fleet.report(began - timedelta(hours=8))['rows']:
        print(row['name'] or 'storage', f'{row["figures"]["done"]:g} orders done')


if __name__ == '__main__':
    try:
        main()
    except Refused as refusal:
        sys.exit(str(refusal))
