# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A running gateway takes another version of its site, and nothing that is open notices a gap."""

import json

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.gateway.served_site import ServedSite
from robot_swarm_orch.site.loading import drawing_in, packed, unpacked, written_out
from robot_swarm_orch.site.versions import first_drawing, next_drawing, site_of, SiteWord
from robot_swarm_orch.types import OrderState, OrderStatus
from virtual_fleet import SITE


def larger_site():
    """Return the leader's message about the site with one more station, and that site."""
    drawing = written_out(drawing_in(unpacked(SITE.source)))
    end, (x_m, y_m) = max(drawing['nodes'].items(), key=lambda node: node[1][0])
    drawing['nodes']['annex'] = [x_m + 4.0, y_m]
    drawing['edges'].append([end, 'annex'])
    drawing['places']['new_dock'] = ['station', 'annex']
    before = first_drawing(SITE)
    now = next_drawing(before, packed(json.dumps(drawing)))
    site = site_of(now, before)
    return SiteWord(1, site.hash, now, before), site


WORD, LARGER = larger_site()


@pytest.fixture
def rig(tmp_path):
    made = GatewayRig(tmp_path)
    yield made
    made.close()


def test_routes_use_the_new_site_and_a_change_ends_only_when_they_do(rig):
    def versions():
        told = rig.call('GET', '/site/versions').json()
        return told['version'], told['is_changing'], told['in_the_way']

    def why_not_block():
        return rig.call('POST', '/ways/block', json={'nodes': ['annex']}).text
    tag = rig.call('GET', '/site').headers['etag']
    rig.site_word = SiteWord(0, 0, first_drawing(SITE))  # a new fleet's first message
    assert versions() == (0, False, [])
    rig.site_word = WORD
    assert versions() == (1, True, ['this gateway is loading the site'])
    assert 'unknown place or node' in why_not_block()

    rig.gateway.change_site(ServedSite(LARGER))
    assert versions() == (1, False, [])
    assert 'unknown place or node' not in why_not_block()
    assert 'new_dock' in rig.call('GET', '/places').text
    plan = rig.call('GET', '/site', headers={'If-None-Match': tag}).json()
    assert plan['node_names'][-1] == 'annex' and plan['hash'] == f'{LARGER.hash:016x}'


def test_a_version_with_the_same_hash_but_other_rules_has_another_revision(rig):
    drawing = drawing_in(unpacked(WORD.now.text))
    words = [WORD]
    for name in ('first', 'second', 'third'):
        text = packed(json.dumps({**drawing, 'areas': {name: {'nodes': ['annex']}}}))
        now = next_drawing(words[-1].now, text)
        words.append(SiteWord(len(words) + 1, site_of(now, words[-1].now).hash, now,
                              words[-1].now))
    rig.site_word, plans = words[-1], []
    for word in words[-2:]:
        rig.gateway.change_site(ServedSite(site_of(word.now, word.before)))
        plans.append(rig.call('GET', '/site').json())
        assert rig.call('GET', '/site/versions').json()['is_changing'] == (word is words[-2])
    assert plans[0]['hash'] == plans[1]['hash'] and plans[0]['revision'] != plans[1]['revision']


def test_stops_that_are_under_way_during_twenty_changes_are_confirmed(rig):
    served, send_stop, changes = [ServedSite(LARGER), ServedSite(SITE)], rig.fleet.send_stop, []

    def change_then_send(act, robot):
        changes.append(served[len(changes) % 2])
        rig.gateway.change_site(changes[-1])
        send_stop(act, robot)
    rig.fleet.send_stop = change_then_send
    for _ in range(20):
        assert rig.call('POST', '/emergency-stop').json()['obey'] == rig.robots
    assert len(changes) >= 20


@pytest.mark.parametrize('topics, hashes', [('orders,site', [SITE, LARGER]), ('orders', [])])
def test_a_socket_stays_open_and_gets_the_hash_if_it_asked(rig, topics, hashes):
    def messages(answers):
        return [json.loads(one['text']) for one in answers if one['type'] == 'websocket.send']

    def report(order_id, seq):
        rig.gateway.hub.hear_status(OrderStatus(order_id, '', seq, 1, OrderState.ACCEPTED))

    def change_after_first_order(answers):
        orders = [one for one in messages(answers) if one['type'] == 'order']
        if len(orders) == 1 and rig.gateway.names.site is SITE:
            rig.gateway.change_site(ServedSite(LARGER))
            report('after', 902)
        kinds = [one['type'] for one in messages(answers)]
        return len(orders) == 2 and kinds.count('site') == len(hashes)
    answers = rig.raw([{'type': 'websocket.connect'}, lambda: report('before', 901)], path='/ws',
                      kind='websocket', query=f'topics={topics}'.encode(),
                      token=rig.token('viewer'), until=change_after_first_order)
    assert [one['data']['hash'] for one in messages(answers) if one['type'] == 'site'] == [
        f'{site.hash:016x}' for site in hashes]
