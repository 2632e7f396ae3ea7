# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The environment variables that configure DDS, for the middleware in RMW_IMPLEMENTATION."""

import re
from typing import Dict, FrozenSet, Mapping, Optional

from robot_swarm_orch.about import share_dir

FAST_DDS, CYCLONE_DDS = 'fastdds', 'cyclonedds'  # as the names of their profiles in config/ begin
PROFILE_VARIABLES = {
    FAST_DDS: ('FASTRTPS_DEFAULT_PROFILES_FILE', 'FASTDDS_DEFAULT_PROFILES_FILE'),
    CYCLONE_DDS: ('CYCLONEDDS_URI',)}
RANGE = 'ROS_AUTOMATIC_DISCOVERY_RANGE'
TRANSPORTS = 'FASTDDS_BUILTIN_TRANSPORTS'
_PEER_VARIABLES = ('ROS_STATIC_PEERS', 'ROS_DISCOVERY_SERVER')
# As in `server`, `server:11811` or `UDPv4:[server]:11811`.
_NAMED_PEER = re.compile(r'(\w+:\[)?(?P<name>[\w.-]*[A-Za-z][\w.-]*)]?(:\d+)?')


def middleware_of(environment: Mapping[str, str]) -> str:
    """Return FAST_DDS or CYCLONE_DDS; '' for a middleware that has no profiles here."""
    name = environment.get('RMW_IMPLEMENTATION') or 'rmw_fastrtps_cpp'
    return FAST_DDS if 'fastrtps' in name else CYCLONE_DDS if 'cyclonedds' in name else ''


def one_host_variables(environment: Mapping[str, str], apart: bool = False) -> Dict[str, str]:
    """Return the variables that `one_host_environment` sets."""
    middleware = middleware_of(environment)
    if not middleware:
        return {RANGE: 'SUBNET' if apart else 'LOCALHOST'}
    profile = share_dir() / 'config' / f'{middleware}_{"namespaces" if apart else "one_host"}.xml'
    if not profile.is_file():
        raise FileNotFoundError(f'{profile} is missing: rebuild the package')
    return {RANGE: 'SYSTEM_DEFAULT', **dict.fromkeys(PROFILE_VARIABLES[middleware], str(profile))}


def one_host_environment(environment: Mapping[str, str],
                         domain: Optional[int] = None, apart: bool = False) -> Dict[str, str]:
    """
    Return an environment in which a fleet on this machine talks to itself only.

    That is UDP over 127.0.0.1 by config/*_one_host.xml, which say why; other middlewares get ROS's
    own LOCALHOST range. `apart` is for processes in network namespaces of their own, which see
    nothing else: UDP over all that they have.
    """
    result = {name: value for name, value in environment.items()
              if name not in ('ROS_LOCALHOST_ONLY', *_PEER_VARIABLES)}
    if domain is not None:
        result['ROS_DOMAIN_ID'] = str(domain)
    return {**result, **one_host_variables(environment, apart)}


def node_variables(environment: Mapping[str, str], uses_relays: bool) -> Dict[str, str]:
    """
    Return the DDS variables of a launched node, for what the user has not configured.

    A robot that uses relays keeps DDS on its computer. Other nodes send without blocking, because
    packets for an unreachable host wait for ARP in the send buffer until it is full.
    """
    middleware = middleware_of(environment)
    if any(map(environment.get, PROFILE_VARIABLES.get(middleware, ()))):
        return {}
    has_transports = middleware == FAST_DDS and bool(environment.get(TRANSPORTS))
    if uses_relays and not _configures_discovery(environment):
        # The range LOCALHOST would add shared memory to the transports that were asked for.
        return one_host_variables(environment) if has_transports else {RANGE: 'LOCALHOST'}
    if middleware == FAST_DDS and not has_transports:
        return {TRANSPORTS: 'DEFAULT?non_blocking=true'}
    return {}


def robot_warning(environment: Mapping[str, str]) -> str:
    """Return what a robot that uses relays has yet to configure, '' if nothing."""
    if middleware_of(environment) != CYCLONE_DDS or environment.get('CYCLONEDDS_URI'):
        return ''
    # No default can do this: an edge node on loopback would not find drivers that are not.
    return ("Cyclone DDS uses this robot's network address, so its sensor topics stop when that "
            'address changes. Set CYCLONEDDS_URI to config/cyclonedds_one_host.xml for all ROS '
            'processes on the robot; see docs/how_to/middleware.md')


def stays_on_host(environment: Mapping[str, str]) -> bool:
    """Return whether DDS is confined to this machine, by its range or a bundled profile."""
    if any(map(environment.get, _PEER_VARIABLES)):
        return False
    profiles = (environment.get(name, '')
                for name in PROFILE_VARIABLES.get(middleware_of(environment), ()))
    return (environment.get(RANGE, '').upper() in ('LOCALHOST', 'OFF')
            or environment.get('ROS_LOCALHOST_ONLY') == '1'
            or any(profile.endswith('_one_host.xml') for profile in profiles))


def peer_names(environment: Mapping[str, str]) -> FrozenSet[str]:
    """Return the host names, not the addresses, among discovery servers and static peers."""
    entries = ';'.join(environment.get(name, '') for name in _PEER_VARIABLES).split(';')
    found = (_NAMED_PEER.fullmatch(entry.strip()) for entry in entries)
    return frozenset(match['name'] for match in found if match)


def _configures_discovery(environment: Mapping[str, str]) -> bool:
    """Return whether the user has; the range SUBNET does not count, as ROS's setup sets it."""
    return (environment.get(RANGE, '') not in ('', 'SUBNET')
            or any(map(environment.get, _PEER_VARIABLES)))
