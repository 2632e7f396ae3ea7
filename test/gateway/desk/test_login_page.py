# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Login in Chromium, below a sub-path behind nginx: local users and a real OpenID provider."""

from contextlib import ExitStack
import re
import time
from types import SimpleNamespace
from urllib.parse import parse_qs, urlsplit

from certificates import certificate
import httpx
from live_fleet import ServedFleet
from login_servers import CLIENT_SECRET, free_port, nginx, OpenIdProvider
from looks import assert_usable, expect_leader
from playwright.sync_api import expect
import pytest
from robot_swarm_orch.gateway.login.users import (
    editing, hash_password, is_password, read_users, User)
from robot_swarm_orch.gateway.middleware.keys import make_key
from robot_swarm_orch.types import EmergencyStop

pytestmark = pytest.mark.tier('commit')

PASSWORD, AUDIENCE = 'correct horse', 'urn:fleet'
SESSION_S = 3600.0
pytest.importorskip('authlib', reason='authlib is not installed; see requirements/python.txt')


@pytest.fixture(scope='module')
def plant(tmp_path_factory):
    """Return a provider, and a gateway behind nginx that has local users too."""
    folder, proxy_port = tmp_path_factory.mktemp('login'), free_port()
    made = SimpleNamespace(root=f'https://127.0.0.1:{proxy_port}/fleet', served=None,
                           provider=OpenIdProvider(folder), users=folder / 'data' / 'users.json')
    hashed = hash_password(PASSWORD)
    with editing(made.users) as users:
        users.update(ann=User('operator', hashed), bob=User('operator', hashed))
    (folder / 'secret').write_text(f'{CLIENT_SECRET}\n')
    (folder / 'secret').chmod(0o600)

    def restart():
        """Build the gateway anew, as its node does after a site change."""
        before = made.served
        if before:
            before.close()
        made.served = ServedFleet(
            2, 1.0, before.port if before else 0, before and before.fleet, public_url=made.root,
            proxies=['127.0.0.1'], data_dir=str(folder / 'data'), oidc_issuer=made.provider.issuer,
            oidc_client_id='console', oidc_client_secret_file=str(folder / 'secret'),
            oidc_audience=AUDIENCE, role_claim='realm_access.roles', session_s=SESSION_S,
            role_names=['shift=operator']).__enter__()
    made.restart = restart
    made.provider.redirect_uris = [f'{made.root}/oidc-callback']
    with ExitStack() as stack:
        stack.callback(made.provider.stop)
        made.provider.start()
        restart()
        stack.callback(lambda: made.served.close())
        tls_files = certificate(folder, 'nginx')[:2]
        stack.enter_context(nginx(folder, proxy_port, made.served.port, *tls_files))
        yield made


@pytest.fixture
def page(browser, plant):
    """Return a page that accepts the test certificate, and must stay below the sub-path."""
    plant.provider.start()
    context = browser.new_context(viewport={'width': 1366, 'height': 768}, reduced_motion='reduce',
                                  ignore_https_errors=True)
    context.set_default_timeout(120_000)
    made, errors, urls = context.new_page(), [], []
    made.on('pageerror', lambda error: errors.append(str(error)))
    made.on('request', lambda request: urls.append(request.url))
    yield made
    context.close()
    plant.served.gateway.gate.wall_clock = time.time
    host = plant.root.removesuffix('fleet')
    assert not errors
    assert not [url for url in urls if url.startswith(host) and not url.startswith(plant.root)
                and not url.endswith('/favicon.ico')]


def with_password(page, name, password=PASSWORD):
    """Fill in the sign-in dialog."""
    page.get_by_label('User name').fill(name)
    page.get_by_label('Password').fill(password)
    page.get_by_role('button', name='Sign in', exact=True).click()


def with_provider(page, account):
    """Choose single sign-on in the sign-in dialog."""
    page.get_by_role('button', name='company account').click()
    at_provider(page, account)


def at_provider(page, account):
    """Sign in on the provider's own pages."""
    page.get_by_placeholder('Enter any login').fill(account)
    page.get_by_placeholder('and password').fill('any')
    page.get_by_role('button', name='Sign-in').click()
    page.get_by_role('button', name='Continue', exact=True).click()


def expect_user(page, text):
    """Wait until the console is live and shows this name and role."""
    expect(page.locator('#account p')).to_have_text(text)
    expect_leader(page)


def stop_fleet(page, plant, button):
    """Press a stop button; return the sources of the fleet's stops, and release them."""
    with page.expect_response(lambda response: response.url.endswith('/emergency-stop')
                              and response.request.method == 'POST' and response.status != 403
                              ) as stop:  # an outdated CSRF token gets 403, and the page retries
        button.click()
    assert stop.value.status == 200, stop.value.text()
    if not page.locator('#sign-in').count():  # an operator learns this before trying
        expect(page.locator('#banners button', has_text='Release the stop')).to_be_disabled()
    stops = stop.value.json()['stops']
    release = EmergencyStop('test', time.time_ns(), False, '', tuple(one['id'] for one in stops))
    plant.served.do(lambda: plant.served.fleet.send_stop(release, ''))
    return {one['source'] for one in stops}


def shift_clock(plant, by_s):
    """Let the gateway believe that this much time has passed."""
    plant.served.gateway.gate.wall_clock = lambda: time.time() + by_s


def api(plant, token):
    """Return the response to an API client, which reaches the gateway directly."""
    return httpx.get(f'http://127.0.0.1:{plant.served.port}/me', timeout=60.0,
                     headers={'Authorization': f'Bearer {token}'})


def test_a_local_user_signs_in_outlasts_a_restart_and_signs_out(page, plant):
    page.goto(plant.root)
    assert page.url == f'{plant.root}/desk/'
    with_password(page, 'ann', 'not the password')
    expect(page.locator('#sign-in')).to_contain_text('The user name or password is wrong.')
    assert_usable(page)
    with_password(page, 'ann')
    expect_user(page, 'ann Operator')
    for tab in page.locator('#nav a[href^="#/"]').all():  # each page loads below the sub-path
        tab.click()
        expect(tab).to_have_attribute('aria-current', 'page')
        expect(page.locator('#pages .page:empty')).to_have_count(0)
    cookie, = page.context.cookies()
    assert (cookie['path'], cookie['httpOnly'], cookie['secure'], cookie['sameSite']) == (
        '/fleet', True, True, 'Strict')

    with page.expect_websocket():
        plant.restart()
    page.wait_for_function('() => desk.link.isOpen')
    page.evaluate("addEventListener('click', () => { desk.link.csrf = 'outdated'; }, "
                  '{capture: true, once: true})')
    assert 'ann' in stop_fleet(page, plant, page.locator('#stop'))

    page.get_by_role('button', name='Sign out').click()
    expect(page.get_by_label('User name')).to_be_visible()
    page.context.add_cookies([cookie])
    assert page.request.get(f'{plant.root}/me').status == 401


@pytest.mark.tier('rotation')
def test_a_user_changes_the_own_password_and_stays_signed_in(page, plant):
    with editing(plant.users) as users:
        users['eve'] = User('viewer', users['ann'].password_hash)
    while 'eve' not in plant.served.gateway.login.users:
        page.wait_for_timeout(50)
    page.goto(f'{plant.root}/desk/')
    with_password(page, 'eve')
    for current, said in (('a wrong guess', 'not changed'), (PASSWORD, 'password is changed')):
        page.get_by_role('button', name='eve: change your password').click()
        page.get_by_label('Current password').fill(current)
        page.get_by_label('New password').fill('another password')
        page.get_by_label('Repeat the password').fill('another password')
        page.get_by_role('button', name='Change password').click()
        expect(page.locator('#note')).to_contain_text(said, timeout=120_000)
    assert page.request.get(f'{plant.root}/me').json()['name'] == 'eve'
    assert is_password('another password', read_users(plant.users)['eve'].password_hash)


@pytest.mark.tier('rotation')
def test_an_open_console_follows_expiry_a_new_role_and_removal(page, plant):
    page.goto(f'{plant.root}/desk/')
    with_password(page, 'bob')
    expect_user(page, 'bob Operator')
    dialog = page.locator('#sign-in')

    shift_clock(plant, SESSION_S + 1.0)
    expect(dialog).to_contain_text('Your session has ended')
    assert 'bob' in stop_fleet(page, plant, dialog.get_by_role('button', name='Stop all'))
    expect(dialog).to_contain_text('All robots have stopped')
    with_password(page, 'bob')
    page.wait_for_function('() => desk.link.isOpen')

    with editing(plant.users) as users:
        users['bob'] = User('viewer', users['bob'].password_hash)
    expect_user(page, 'bob Viewer')
    expect(page.locator('#stop')).to_be_disabled()

    with editing(plant.users) as users:
        del users['bob']
    expect(dialog).to_contain_text('Your session has ended')
    expect(dialog.get_by_role('button', name='Stop all')).to_have_count(0)


@pytest.mark.tier('rotation')
def test_single_sign_on_returns_to_the_editor_and_the_api_docs_work(page, plant):
    page.goto(f'{plant.root}/desk/editor')
    with page.expect_request(re.compile(r'/auth\?')) as authorization:
        with page.expect_response(lambda one: one.url.endswith('/drafts') and one.ok):
            with_provider(page, 'kim')
    asked = parse_qs(urlsplit(authorization.value.url).query)
    assert asked['code_challenge_method'] == ['S256']
    assert len({asked[name][0] for name in ('state', 'nonce', 'code_challenge')}) == 3
    assert page.url == f'{plant.root}/desk/editor/'

    page.goto(f'{plant.root}/docs')
    server = page.request.get(page.get_by_role('link', name='openapi.json').evaluate(
        'link => link.href')).json()['servers'][0]['url']
    assert page.request.get(f'{server}/me').json()['name'] == 'kim@plant.example'


def test_a_sign_in_is_rejected_without_a_role_or_with_a_wrong_state_nonce_or_time(
        page, plant, caplog):
    def expect_rejection(shown, logged):
        expect(page.locator('#sign-in')).to_contain_text(shown)
        assert logged in caplog.text
        assert page.request.get(f'{plant.root}/me').status == 401
        caplog.clear()

    def with_changed(parameter):
        """Start a sign-in whose request to the provider is altered on the way."""
        start = page.request.get(f'{plant.root}/oidc-login', max_redirects=0)
        page.goto(re.sub(f'&{parameter}=[^&]+', f'&{parameter}={"x" * 43}',
                         start.headers['location']))
    page.goto(f'{plant.root}/desk/')
    with_provider(page, 'guest')  # the provider's own role `admin` is not in role_names
    expect_rejection('no role in this fleet', 'grants no role')
    for parameter, logged in (('state', 'the state'), ('nonce', 'nonce'),
                              ('code_challenge', 'invalid_grant')):
        with_changed(parameter)
        expect_rejection('not accepted', logged)
    shift_clock(plant, 2 * 3600.0)
    page.goto(f'{plant.root}/oidc-login')
    expect_rejection('not accepted', 'expired')


def test_api_tokens_of_the_provider_need_the_right_audience_and_expire(page, plant):
    token = plant.provider.api_token(AUDIENCE)
    assert api(plant, token).json().items() >= {'name': 'wms', 'role': 'operator'}.items()
    page.goto(f'{plant.root}/desk/')
    page.get_by_text('I have an access token').click()
    for given in (plant.provider.api_token('urn:payroll'), token):
        page.get_by_label('Token', exact=True).fill(given)
        page.get_by_role('button', name='Use token').click()
        if given != token:
            expect(page.locator('#sign-in')).to_contain_text('another audience')
    expect_user(page, 'wms Operator')
    shift_clock(plant, 310.0)
    assert api(plant, token).json()['detail'] == 'the token has expired'


def test_a_rotated_key_counts_and_an_outage_prevents_no_stop(page, plant):
    provider = plant.provider
    old_token = provider.api_token(AUDIENCE)
    assert api(plant, old_token).status_code == 200
    authorization = page.request.get(f'{plant.root}/oidc-login', max_redirects=0)
    provider.stop()  # the gateway has just fetched the old keys
    provider.key = make_key('second', 'RS256')
    provider.start()
    page.goto(authorization.headers['location'])
    at_provider(page, 'odd')
    expect_user(page, re.compile(r'^img_src_x__J_rg-[0-9a-f]{8} Operator$'))
    new_token = provider.api_token(AUDIENCE)
    assert [api(plant, token).status_code for token in (old_token, new_token)] == [401, 200]

    provider.stop()
    with page.expect_websocket():
        plant.restart()
    page.wait_for_function('() => desk.link.isOpen')
    assert any('J_rg' in source for source in stop_fleet(page, plant, page.locator('#stop')))
    assert api(plant, new_token).status_code == 200
    page.get_by_role('button', name='Sign out').click()
    with page.expect_request(re.compile('oidc-login.*fresh=true')):
        page.get_by_role('button', name='company account').click()
    expect(page.locator('#sign-in')).to_contain_text('cannot be reached')
    assert provider.issuer in plant.served.gateway.trouble
    with_password(page, 'ann')
    expect_user(page, 'ann Operator')
