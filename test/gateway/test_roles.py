# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Every route of the application against every role, by token and by session."""

import re

from gateway_rig import GatewayRig, problem_of, raw_problem
import pytest
from robot_swarm_orch.gateway.login.sessions import Session
from robot_swarm_orch.gateway.login.users import User
from robot_swarm_orch.gateway.middleware.gate import ANYBODY, GuardedRoute
from robot_swarm_orch.gateway.middleware.limits import Buckets
from robot_swarm_orch.gateway.settings import ROLES
from starlette.responses import Response

PUBLIC = {
    'GET /', 'GET /docs', 'GET /openapi.json', 'GET /health/live', 'GET /health/ready',
    'GET /desk', 'GET /desk/', 'GET /desk/{name:path}', 'GET /session', 'POST /session',
    'DELETE /session', 'GET /oidc-login', 'GET /oidc-callback'}
CHANGE_NOTHING = {
    'POST /drafts/building', 'POST /drafts/check', 'POST /drafts/read', 'POST /drafts/write',
    'POST /order-sheets/export'}
"""Routes other than GET that a viewer may call, besides that for the own password."""
FOR_ADMINS = {'POST /emergency-stop/release', 'POST /robots/{robot}/clear',
              'POST /robots/{robot}/retire'}
SOCKETS = {'/ws'}
ADMITTED = 299


@pytest.fixture(scope='module')
def rig(tmp_path_factory):
    """Return a gateway with all optional routes, whose gate is real but whose handlers are not."""
    pytest.importorskip('authlib', reason='authlib is not installed; see requirements/python.txt')
    folder = tmp_path_factory.mktemp('roles')
    made = GatewayRig(folder, demo_dir=str(folder), oidc_issuer='http://127.0.0.1:1',
                      oidc_client_id='console', public_url='http://127.0.0.1:8080',
                      requests_per_s=1e6, requests_burst=1_000_000)
    gate, serve = made.gateway.gate, made.gateway.gate.serve

    async def admitted(request):
        return Response(status_code=ADMITTED)
    gate.serve = lambda request, route, handler: serve(request, route, admitted)
    gate._bad_tokens = Buckets(1e6, 1_000_000)
    gate.note = lambda *_: None
    yield made
    made.close()


def http_routes(rig):
    """Return {'METHOD path': role}."""
    routes = [route for route in rig.gateway.app.routes if route.path not in SOCKETS]
    assert all(isinstance(route, GuardedRoute) for route in routes), 'a route bypasses the gate'
    return {f'{method} {route.path}': route.openapi_extra['x-role']
            for route in routes for method in route.methods - {'HEAD'}}


def session_headers(rig, role):
    """Return the headers of a browser in which a user with this role has signed in."""
    login = rig.gateway.login
    user = login.users[role] = User(role, 'no password')
    cookie = login.sessions.add(Session(role, role, '', user.stamp, 1e10, 1e10))
    headers = {'Cookie': f'{login.cookie_name}={cookie}'}
    return {**headers, 'X-CSRF-Token': rig.call('GET', '/me', '', headers=headers).headers[
        'X-CSRF-Token']}


def test_only_the_listed_routes_are_public_or_let_a_viewer_post(rig):
    routes = http_routes(rig)
    assert {name for name, role in routes.items() if role == ANYBODY} == PUBLIC
    assert {name for name, role in routes.items()
            if role == 'viewer' and not name.startswith('GET ')} == {
                *CHANGE_NOTHING, 'POST /me/password'}
    assert {routes[name] for name in FOR_ADMINS} == {'admin'}
    assert {role for name, role in routes.items() if ' /admin/' in name} == {'admin'}
    assert routes['POST /emergency-stop'] == 'operator'


@pytest.mark.parametrize('role, by', [
    ('', 'nothing'), *((role, by) for role in ROLES for by in ('token', 'session'))])
def test_every_route_admits_its_role_and_those_above_and_nobody_else(rig, role, by):
    headers = (session_headers(rig, role) if by == 'session' else
               {'Authorization': f'Bearer {rig.token(role)}'} if by == 'token' else {})
    for name, needed in http_routes(rig).items():
        method, path = re.sub(r'{[^}]+}', 'x1', name).split()
        answer = rig.call(method, path, '', headers=headers)
        if needed == ANYBODY or role and ROLES.index(role) >= ROLES.index(needed):
            assert answer.status_code == ADMITTED, (name, answer.text)
        else:
            assert problem_of(answer) == ('forbidden' if role else 'unauthenticated'), name
    for path in SOCKETS:
        offered = f'swarm.v1, csrf.{headers.get("X-CSRF-Token")}'
        answers = rig.raw([{'type': 'websocket.connect'}], path=path, kind='websocket', headers=[
            (b'sec-websocket-protocol', offered.encode()),
            *((name.lower().encode(), value.encode()) for name, value in headers.items())])
        assert answers[0]['type'] == 'websocket.accept' if role else raw_problem(answers) == (
            401, 'unauthenticated')


def test_every_route_that_changes_something_needs_the_csrf_token_of_its_session(rig):
    headers = {**session_headers(rig, 'admin'),
               'X-CSRF-Token': session_headers(rig, 'viewer')['X-CSRF-Token']}
    for name, needed in http_routes(rig).items():
        method, path = re.sub(r'{[^}]+}', 'x1', name).split()
        if method != 'GET' and needed != ANYBODY:
            assert problem_of(rig.call(method, path, '', headers=headers)) == 'csrf', name
