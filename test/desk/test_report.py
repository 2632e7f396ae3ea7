# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The report on the page: what the fleet did, as bars, a table, and a file."""

import csv

from live_fleet import ServedFleet
from looks import open_desk
from playwright.sync_api import expect
import pytest


@pytest.fixture(scope='module')
def served():
    """Return a fleet that has carried out an order."""
    with ServedFleet(2, speed=1.0) as made:
        made.do(lambda: made.fleet.cluster.order(
            'pallet', pick='storage_01_1_01', drop='station_01'))
        made.until(lambda: made.state().done == 1)
        yield made


def test_a_shift_leader_reads_what_the_fleet_did_today_and_takes_it_along(page, served, tmp_path):
    open_desk(page, served)
    page.get_by_role('button', name='Report').click()
    figures = page.locator('#figures')
    expect(figures.locator('li').first).to_have_text('1 order done')
    expect(figures.locator('tbody tr > *')).to_have_text(
        ['station_01', '1', '0', '0', '0 s', '0 s', '0 s'])
    assert figures.locator('.bars').first.locator('> span').count() in (23, 24, 25)
    assert figures.locator('.bars').first.locator('i').count() == 1
    with page.expect_download() as saved:
        page.get_by_role('button', name='CSV').click()
    saved.value.save_as(tmp_path / 'report.csv')
    with open(tmp_path / 'report.csv', encoding='utf-8-sig', newline='') as file:
        header, row = csv.reader(file)
    assert header == ['station', 'Done', 'Late', 'Failed', 'Waited', 'Drove', 'Handled']
    assert row[:3] == ['station_01', '1', '0']
    assert page.complaints == []


def test_the_table_is_by_whatever_is_chosen_and_escape_leads_back_to_the_map(page, served):
    open_desk(page, served)
    page.get_by_role('button', name='Report').press('Enter')
    page.locator('#range').select_option('week')
    page.locator('#group').select_option('')
    expect(page.locator('#figures thead th').first).to_have_text('day')
    assert page.locator('#figures .bars').first.locator('> span').count() == 7
    page.locator('#group').select_option('robot')
    expect(page.locator('#figures thead th')).to_contain_text(['robot', 'Done', 'Working'])
    page.keyboard.press('Escape')
    expect(page.locator('#report')).to_be_hidden()
    expect(page.get_by_role('button', name='Report')).to_be_focused()
    assert page.complaints == []
