# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Finds the address of a client behind trusted reverse proxies."""

from ipaddress import ip_address, ip_network
from typing import Any, Dict, Sequence


class Proxies:
    """The proxies whose X-Forwarded-For header is believed."""

    def __init__(self, networks: Sequence[str]) -> None:
        """Trust these addresses or networks."""
        self._networks = [ip_network(network) for network in networks]

    def resolved(self, scope: Dict[str, Any]) -> Dict[str, Any]:
        """Return a request whose client is the last address that is not a trusted proxy."""
        if not self._networks or not scope.get('client'):
            return scope
        hops = b','.join(value for name, value in scope['headers']
                         if name == b'x-forwarded-for').decode('latin-1').split(',')
        try:
            address = ip_address(scope['client'][0])
            while hops and any(address in network for network in self._networks):
                address = ip_address(hops.pop().strip())
        except ValueError:
            return scope
        return {**scope, 'client': (str(address), 0)}
