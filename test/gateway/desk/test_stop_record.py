# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The web UI explains ten stops a week later: history, timeline, replay and report."""

from math import dist
import re

from live_fleet import LiveFleet, ServedFleet
from looks import open_desk
from playwright.sync_api import expect
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.domain.standstills.causes import CAUSES  # noqa: E402
from stop_causes import ORDER, ROBOT, SITE  # noqa: E402
from stop_record_rig import answer_from, EPOCH_S, week_old_record, WEEK_S  # noqa: E402

pytestmark = pytest.mark.tier('commit')


class LaneFleet(LiveFleet):
    site = SITE


def check(texts, truth):
    assert min(dist(map(float, re.search(r'\(([-.\d]+), ([-.\d]+)\)', text).groups()), truth[2:])
               for text in texts if CAUSES[truth.cause].label in text) < 0.5


def test_every_page_gives_the_cause_and_the_place(page):
    record = week_old_record()
    fleet = answer_from(LaneFleet(1, 1.0), record.data)
    fleet.epoch_s = EPOCH_S + WEEK_S + 600.0
    with ServedFleet(fleet=fleet) as served:
        open_desk(page, served)
        for address, rows in ((f'robots/{ROBOT}', '.history li'),
                              (f'orders/{ORDER}', '.timeline li'), ('stops', '.latest li')):
            page.goto(f'{served.url}#/{address}')
            if address == 'stops':
                page.get_by_role('button', name='Custom range').click()
                page.get_by_label('From', exact=True).fill('2026-05-01T00:00')
                page.get_by_label('To', exact=True).fill('2026-05-08T00:00')
            expect(page.locator(rows, has_text='gate_3')).to_be_visible()
            texts = page.locator(rows).all_inner_texts()
            for truth in record.truths.values():
                check(texts, truth)
            shown = re.findall(r'\w+', page.locator('#pages').inner_text())
            assert not set(shown) & set(SITE.node_names) - set(SITE.places)

        page.get_by_role('button', name='Obstacle ahead').click()
        circle = page.locator('.lost-time circle')
        expect(circle).to_have_count(1)
        assert abs(float(circle.get_attribute('cx')) - record.truths['obstacle'].x_m) < 0.5
        page.locator('.latest').get_by_role('button', name='Replay').click()
        card, robot = page.locator('#card'), f'desk.fleet.byName.get("{ROBOT}")'
        expect(card).to_contain_text('Obstacle ahead')
        for truth in record.truths.values():
            page.evaluate(f'desk.past.recall({truth.time_s})')
            expect(card.locator('.pill')).to_have_text(CAUSES[truth.cause].label)
            check([card.inner_text()], truth)
            assert dist(page.evaluate(f'[{robot}.x, {robot}.y]'), truth[2:]) < 0.5
        page.evaluate(f'desk.past.recall({EPOCH_S + WEEK_S / 2})')
        expect(card.locator('.pill')).to_have_text('Unknown')
        expect(card).to_contain_text('Load unknown', use_inner_text=True)
        assert not page.evaluate(f'{robot}.isPlaced')
        assert [text for text in page.complaints if '404' not in text] == []  # of the old order
