# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bearer tokens (RFC 6750, RFC 7519): who calls, and in which role.

A token names its key (`kid`); it is checked with that key's one algorithm. It must say who gave it
out, for whom, to whom, in which role and for how long, which may not be long: there is no list of
revoked tokens, a key is taken out of the set instead.
"""

from dataclasses import dataclass
import hashlib
import secrets
from typing import Any, Dict, Mapping

from robot_swarm_orch.errors import SwarmError
from robot_swarm_orch.gateway.middleware.claims import ClaimRules, is_name, NAME_RULE
from robot_swarm_orch.gateway.middleware.keys import pyjwt
from robot_swarm_orch.gateway.settings import ROLES
from robot_swarm_orch.util.bounded_dict import BoundedDict

_REQUIRED = ['iss', 'aud', 'sub', 'iat', 'exp']
TOKEN_MAX = 16_384
"""Entra ID lists up to 200 groups in a token, which then has about 12,000 characters."""


class BadToken(SwarmError):
    """A token that is not accepted; the message says why, without its content."""


class UnknownKey(BadToken):
    """A token whose key is not in the key set, which may be out of date."""


@dataclass(frozen=True)
class Caller:
    """Who calls. `token_id` and `until_s` (epoch seconds) are those of the token, if any."""

    subject: str
    role: str
    token_id: str = ''
    until_s: float = float('inf')

    def may(self, role: str) -> bool:
        """Return whether this caller has a role, or one above it."""
        return ROLES.index(self.role) >= ROLES.index(role)


def verified_claims(token: str, keys: Mapping[str, Any], issuer: str, audience: str
                    ) -> Dict[str, Any]:
    """Return the claims of a token with the right signature, issuer and audience, at any time."""
    jwt = pyjwt()
    try:
        header = jwt.get_unverified_header(token)
        key = keys.get(header.get('kid'))
        if key is None:
            raise UnknownKey('the key (kid) of the token is not trusted')
        if header.get('alg') != key.algorithm_name:
            raise BadToken('the algorithm of the token does not match its key')
        if 'crit' in header:
            raise BadToken('the token requires unsupported extensions (crit)')
        claims = jwt.decode(
            token, key.key, algorithms=[key.algorithm_name], audience=audience, issuer=issuer,
            options={'require': _REQUIRED, 'verify_exp': False, 'verify_nbf': False,
                     'verify_iat': False})
        if claims['iss'] != issuer:  # PyJWT 2.10.0 accepts any substring
            raise jwt.InvalidIssuerError('Invalid issuer')
        return claims
    except jwt.InvalidAudienceError as error:
        raise BadToken('the token is for another audience: aud must be or include '
                       f'{audience!r}') from error
    except (jwt.PyJWTError, ValueError, TypeError) as error:
        raise BadToken(f'the token is invalid: {error}') from error


class Verifier:
    """Checks tokens against a key set. Tokens that were good are remembered until they expire."""

    def __init__(self, keys: Dict[str, object], issuer: str, audience: str, life_max_s: float,
                 leeway_s: float, remembered_max: int = 4096, rules: ClaimRules = ClaimRules(),
                 is_provider: bool = False):
        """
        Trust these keys (`keys.load_keys`) for this audience.

        A token with the claim `role` is read as `issue` writes it, unless the keys are a
        provider's. All others are read by `rules`.
        """
        self._rules, self._is_provider = rules, is_provider
        self._keys, self._issuer, self._audience = keys, issuer, audience
        self._life_max_s, self._leeway_s = life_max_s, leeway_s
        self._good = BoundedDict(remembered_max)  # token hash -> (Caller, not before [epoch s])

    def caller(self, token: str, now_s: float, for_stop: bool = False) -> Caller:
        """
        Return whose token it is at a time [s since the epoch]; raise BadToken.

        for_stop: accept a token that is not valid yet, because this clock may be behind.
        """
        digest = hashlib.sha256(token.encode('utf-8', 'surrogatepass')).digest()
        known = self._good.get(digest)
        if known is None:
            known = self._check(token)
            self._good[digest] = known
        caller, not_before_s = known
        if now_s > caller.until_s + self._leeway_s:
            raise BadToken('the token has expired')
        if now_s < not_before_s - self._leeway_s and not for_stop:
            raise BadToken('the token is not valid yet')
        return caller

    def _check(self, token):
        """Return (Caller, not before [epoch s]) of a token, whatever the time is."""
        if len(token) > TOKEN_MAX:
            raise BadToken(f'the token is longer than {TOKEN_MAX} characters: let the issuer '
                           'leave out claims that the fleet does not need, such as groups')
        return self._read(verified_claims(token, self._keys, self._issuer, self._audience))

    def _read(self, claims):
        times = [claims['iat'], claims.get('nbf', claims['iat']), claims['exp']]
        if not all(type(time) in (int, float) and 0.0 <= time < 1e11 for time in times):
            raise BadToken('iat, nbf and exp of the token must be seconds since the epoch')
        issued_s, not_before_s, until_s = times
        life_s = until_s - min(issued_s, not_before_s)
        if not 0.0 < life_s <= self._life_max_s:
            raise BadToken(f'the lifetime of a token is limited to {self._life_max_s:g} s '
                           f'(token_life_max_s), and this one has {life_s:g} s')
        token_id = self._rules.token_id(claims)
        if token_id is None:
            raise BadToken('the token needs an id of 1 to 256 characters in the claim '
                           + ' or '.join(self._rules.token_id_claims))
        return Caller(*self._identity(claims), token_id, until_s), max(not_before_s, issued_s)

    def _identity(self, claims):
        """Return (name, role)."""
        if self._is_provider or 'role' not in claims:
            role = self._rules.role(claims)
            if role is None:
                raise BadToken(f'the token grants no role: {self._rules.why_no_role(claims)}')
            return self._rules.name(claims), role
        if not isinstance(claims['sub'], str) or not is_name(claims['sub']):
            raise BadToken(f'sub of the token must be {NAME_RULE}')
        if claims['role'] not in ROLES:
            raise BadToken(f'role of the token must be one of {", ".join(ROLES)}')
        return claims['sub'], claims['role']


def issue(key: dict, subject: str, role: str, issuer: str, audience: str, life_s: float,
          now_s: float) -> str:
    """Return a token, signed with a private JSON Web Key (`keys.make_key`)."""
    jwt = pyjwt()
    claims = {'iss': issuer, 'aud': audience, 'sub': subject, 'role': role,
              'iat': int(now_s), 'nbf': int(now_s), 'exp': int(now_s + life_s),
              'jti': secrets.token_urlsafe(16)}
    return jwt.encode(claims, jwt.PyJWK(key, key['alg']).key, key['alg'],
                      headers={'kid': key['kid']})


class OneTime:
    """Tokens that were used for an act for which each counts once; forgotten as they expire."""

    def __init__(self, kept_max: int = 10_000):
        """Start with none used."""
        self._kept_max = kept_max
        self._used = {}  # token id -> until [epoch s]

    def use(self, caller: Caller, now_s: float) -> bool:
        """Use a caller's token; return False if it was used before, or too many are in memory."""
        if not caller.token_id:
            return True  # a session, or a gateway without authentication
        if caller.token_id in self._used:
            return False
        if len(self._used) >= self._kept_max:
            self._used = {name: until_s for name, until_s in self._used.items()
                          if until_s >= now_s}
            if len(self._used) >= self._kept_max:
                return False
        self._used[caller.token_id] = caller.until_s + 60.0
        return True
