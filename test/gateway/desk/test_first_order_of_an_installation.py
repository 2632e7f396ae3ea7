# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""From `swarm init` to an order in the browser, on three servers and two robots."""

from base64 import b64encode
from contextlib import contextmanager
from hashlib import sha256
import re

from cryptography import x509
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from installed_site import InstalledSite, PARKED, PASSWORD
from looks import choose, expect_leader
from playwright.sync_api import expect, sync_playwright
import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
pytestmark = [pytest.mark.tier('rotation'), pytest.mark.real_time]


@contextmanager
def page_on(site, chromium):
    """Yield a page of a browser on the site's network, which trusts only the gateway's key."""
    key = x509.load_pem_x509_certificate(
        (site.fleet / 'machines/c1/etc/fleet/tls/gateway.crt').read_bytes()).public_key()
    pin = sha256(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo)).digest()
    with site.network.floor.inside(), sync_playwright() as playwright:
        browser = chromium(playwright, '--no-proxy-server',
                           f'--ignore-certificate-errors-spki-list={b64encode(pin).decode()}')
        context = browser.new_context(reduced_motion='reduce')
        context.set_default_timeout(120_000)
        yield context.new_page()
        browser.close()


def send_a_first_order(page, site):
    page.goto(site.url)
    page.get_by_label('User name').fill('admin')
    page.get_by_label('Password').fill(PASSWORD)
    page.get_by_role('button', name='Sign in', exact=True).click()
    expect_leader(page)
    expect(page.locator('#counts')).to_contain_text('/ 2 moving')
    for robot in ('r001', 'r002'):
        choose(page, robot)
        page.locator('#card').get_by_role('button', name=f'Add {robot} to fleet').click()
        page.get_by_role('dialog').get_by_label('Place').fill(PARKED[robot][0])
        page.get_by_role('button', name='Add robot').click()
        expect(page.get_by_text(f'{robot} added to the fleet').first).to_be_visible()
    page.locator('#nav-orders').click()
    page.get_by_role('button', name='New order').click()
    form = page.locator('#order-form')
    form.get_by_label('Kind of order').select_option(label='Send a robot')
    form.get_by_label(re.compile(r'^To\b')).locator('visible=true').first.fill('dock_1')
    form.get_by_role('button', name='Create order').click()
    order = page.get_by_text(re.compile(r'Order \S+ accepted')).first.inner_text().split()[1]
    page.get_by_role('link', name=order).click()
    expect(page.locator('.timeline b').last).to_have_text('Done')


def test_a_new_installation_takes_an_order_and_then_another_robot(tmp_path, chromium):
    with InstalledSite(tmp_path) as site:
        site.start()
        site.until(lambda: site.http('GET', '/v1/robots').status_code == 401, 'the gateway')
        with page_on(site, chromium) as page:
            send_a_first_order(page, site)

        site.add_machine('r003')
        site.init('--robots', 'r003')
        site.install()
        site.start('r003')
        site.enrol('r003')
        server = site.machines['c3']
        assert 'done by r003' in server.run('swarm order shelf_1 --robot r003 --timeout 60')
        site.until(lambda: '3 of 3 up, 3 encrypted' in server.run('swarm doctor', None), 'links')
        assert 'r003' in server.run('swarm replay')
        for machine in site.machines.values():
            assert set(machine.stop(*machine.enabled()).values()) == {0}
