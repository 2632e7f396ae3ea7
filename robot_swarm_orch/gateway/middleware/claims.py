# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads the user name, role and token id from the claims of an identity provider's token."""

from dataclasses import dataclass
import hashlib
import re
from typing import Any, Mapping, Optional, Tuple

from robot_swarm_orch.gateway.settings import GatewayConfig, ROLES

NAME_RULE = '1 to 64 characters from A-Z a-z 0-9 _ . @ : -'
NAME_PATTERN = '[A-Za-z0-9][A-Za-z0-9_.@:-]{0,63}'
is_name = re.compile(NAME_PATTERN).fullmatch
REALM_ROLES = 'realm_access.roles'
"""Keycloak's roles for all applications of a realm: `admin` there is not meant for the fleet."""
_OTHER_CHARACTERS = re.compile(r'[^A-Za-z0-9_.@:-]')


def lookup(claims: Any, path: str) -> Any:
    """Return the claim at a dotted path, None if there is none. Names may contain dots too."""
    if not isinstance(claims, dict):
        return None
    if path in claims:
        return claims[path]
    found = (lookup(inner, path[len(name) + 1:]) for name, inner in claims.items()
             if path.startswith(f'{name}.'))
    return next((value for value in found if value is not None), None)


def loggable(name: str) -> str:
    """Return a name that the event log accepts. A changed name gets a hash, to stay distinct."""
    if is_name(name):
        return name
    digest = hashlib.sha256(name.encode('utf-8', 'surrogatepass')).hexdigest()[:8]
    return f'{_OTHER_CHARACTERS.sub("_", name).lstrip("_.@:-")[:55] or "user"}-{digest}'


@dataclass(frozen=True)
class ClaimRules:
    """Where a provider puts what; see the parameters of the same names."""

    role_claim: str = GatewayConfig.role_claim
    role_names: Tuple[str, ...] = ()
    name_claim: str = GatewayConfig.name_claim
    token_id_claims: Tuple[str, ...] = GatewayConfig.token_id_claims

    @classmethod
    def of(cls, config: GatewayConfig) -> 'ClaimRules':
        """Return the rules of a gateway."""
        return cls(config.role_claim, config.role_names, config.name_claim, config.token_id_claims)

    @property
    def warning(self) -> str:
        """Return what an administrator should know of these rules, '' if nothing."""
        if self.role_claim != REALM_ROLES or self.role_names:
            return ''
        return ('the realm role admin grants nothing, because it applies to every application of '
                'the realm: set role_claim to resource_access.CLIENT_ID.roles and use client '
                'roles, or map realm roles in role_names')

    def role(self, claims: Mapping[str, Any]) -> Optional[str]:
        """Return the highest role that the claims grant, None if they grant none."""
        found = lookup(claims, self.role_claim)
        values = found if isinstance(found, list) else [found]
        grants = [entry.rpartition('=')[::2] for entry in self.role_names] or [
            (role, role) for role in ROLES if role != 'admin' or self.role_claim != REALM_ROLES]
        return max((role for value, role in grants if value in values), key=ROLES.index,
                   default=None)

    def why_no_role(self, claims: Mapping[str, Any]) -> str:
        """Return why claims grant no role, and what to do."""
        elsewhere = claims.get('_claim_names')  # OpenID Connect Core, 5.6.2
        if (isinstance(elsewhere, dict) and self.role_claim in elsewhere
                or self.role_claim == 'groups' and claims.get('hasgroups')):
            return (f'the provider left out the claim {self.role_claim}, as Entra ID does for '
                    'users in more than 200 groups (group overage): use app roles with role_claim '
                    'roles, or emit only the groups assigned to the application')
        if self.warning:
            return f'its claim {self.role_claim} must include viewer or operator; {self.warning}'
        wanted = 'a value in role_names' if self.role_names else f'one of {", ".join(ROLES)}'
        return f'its claim {self.role_claim} (role_claim) must include {wanted}'

    def name(self, claims: Mapping[str, Any]) -> str:
        """Return the name under which the caller's actions are recorded."""
        found = lookup(claims, self.name_claim)
        return loggable(found if isinstance(found, str) and found else str(claims['sub']))

    def token_id(self, claims: Mapping[str, Any]) -> Optional[str]:
        """Return the id of a token, None if it has no valid one."""
        found = (lookup(claims, name) for name in self.token_id_claims)
        return next((one for one in found if isinstance(one, str) and 0 < len(one) <= 256), None)
