# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Tokens as Keycloak and Entra ID issue them, with the settings that the manual gives."""

from pathlib import Path
import re
from uuid import UUID

from gateway_rig import GatewayRig
import jwt
import pytest
from robot_swarm_orch.gateway.middleware.claims import ClaimRules
from served_gateway import Served
from virtual_fleet import SITE, VirtualFleet
from websockets.sync.client import connect
import yaml

PAGE = Path(__file__).resolve().parents[2] / 'docs' / 'how_to' / 'authentication.md'


@pytest.fixture(scope='module')
def fleet():
    return VirtualFleet()


@pytest.fixture
def start(tmp_path, fleet):
    """Return what starts the one gateway of a test."""
    rigs = []

    def started(**options):
        rigs.append(GatewayRig(tmp_path, fleet, keys=('RS256',), pages=False, desk=False,
                               **options))
        return rigs[0]
    yield started
    for rig in rigs:
        rig.close()


def token(rig, life_s=600, **claims):
    key, issued_s = rig.keys['RS256'], int(rig.now_s) - 300  # Entra ID backdates its tokens
    return jwt.encode({'iss': 'swarm', 'aud': SITE.name, 'sub': 'kim', 'uti': 'AbC',
                       'iat': issued_s, 'nbf': issued_s, 'exp': issued_s + life_s, **claims},
                      jwt.PyJWK(key, 'RS256').key, 'RS256', {'kid': key['kid']})


def me(rig, **claims):
    """Return the role that a token grants, or why it is rejected."""
    answer = rig.call('GET', '/me', token=token(rig, **claims)).json()
    return answer.get('role') or answer['detail']


def documented(heading):
    """Return the parameters in the first YAML block below a heading of the manual."""
    section = PAGE.read_text('utf-8').split(f'### {heading}\n')[1]
    block = re.search(r'(?s)```yaml\n(.*?)```', section)[1]
    return yaml.safe_load(block)['/**']['ros__parameters']


def test_the_documented_keycloak_setting_uses_the_roles_of_this_client_only(start):
    settings = documented('Keycloak')
    rig, client = start(role_claim=settings['role_claim']), settings['oidc_client_id']
    realm = {'roles': ['admin', 'operator']}
    assert 'no role' in me(rig, realm_access=realm, resource_access={'wiki': {'roles': ['admin']}})
    for role in ('viewer', 'admin'):
        assert me(rig, realm_access=realm, resource_access={client: {'roles': [role]}}) == role


def test_the_realm_role_admin_counts_only_if_it_is_mapped(start, caplog):
    rig = start(role_claim='realm_access.roles')
    assert 'realm role admin grants nothing' in me(rig, realm_access={'roles': ['admin']})
    assert 'realm role admin grants nothing' in caplog.text
    assert me(rig, realm_access={'roles': ['admin', 'operator']}) == 'operator'
    assert ClaimRules('realm_access.roles', ('admin=admin',)).role(
        {'realm_access': {'roles': ['admin']}}) == 'admin'


def test_the_documented_entra_setting_accepts_the_token_of_a_managed_identity(start):
    rig = start(token_life_max_s=documented('Entra ID')['token_life_max_s'])
    assert me(rig, life_s=86_700, roles=['operator']) == 'operator'
    assert 'this one has 200000 s' in me(rig, life_s=200_000, roles=['operator'])


def test_a_token_with_200_groups_opens_a_websocket_and_stops_the_fleet(start):
    groups = [str(UUID(int=number)) for number in range(200)]
    rig = start(role_claim='groups', role_names=[f'{groups[-1]}=operator'])
    long = token(rig, groups=groups, other_claims='x' * 1000)
    served = Served(rig)  # first, since it cannot end what a call leaves in the rig's loop
    try:
        with connect(f'ws://127.0.0.1:{served.server.port}/ws', proxy=None, open_timeout=60,
                     subprotocols=['swarm.v1', f'bearer.{long}']) as socket:
            assert socket.subprotocol == 'swarm.v1'
    finally:
        served.stop()
    assert rig.call('POST', '/emergency-stop', token=long,
                    headers={'Cookie': 'other=' + 'x' * 8000}).status_code == 200
    assert 'leave out claims' in me(rig, groups=groups * 2)


@pytest.mark.parametrize('overage', [
    {'hasgroups': True}, {'_claim_names': {'groups': 'src1'}, '_claim_sources': {'src1': {}}}])
def test_a_group_overage_is_named(start, overage):
    rig = start(role_claim='groups', role_names=['shift=operator'])
    assert 'group overage' in me(rig, **overage) and 'overage' not in me(rig, groups=['other'])


def test_a_token_from_an_issuer_whose_clock_is_ahead_can_stop_but_nothing_else(start):
    rig = start()
    early = rig.token('admin', algorithm='RS256', since_s=86_400.0)
    assert [rig.call('POST', path, token=early).status_code
            for path in ('/emergency-stop', '/emergency-stop/release', '/fleet/pause')
            ] == [200, 401, 401]
