# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Cheaper DDS discovery for a fleet on one machine.

By config/fastdds_one_host.xml each participant announces itself to all 119 ports of its domain
twice a second, which costs more than an idle coordinator's own work. Participants take the lowest
free port, so those of a fleet need to address only the first few. One that joins later with the
unchanged profile announces itself to all ports, and is answered.
"""

from pathlib import Path
import re
import socket
from typing import Dict, Mapping

from robot_swarm_orch.operations.bringup import middleware
from robot_swarm_orch.operations.bringup.plan import PARTICIPANTS_MAX

PROFILE_VARIABLES = middleware.PROFILE_VARIABLES[middleware.FAST_DDS]
# Room for commands and tools that start while a process of the fleet is being restarted.
SPARE = 12


def with_few_peers(environment: Mapping[str, str], processes: int, folder: Path) -> Dict[str, str]:
    """Return a `one_host_environment` with a profile, written into `folder`, that fits a fleet."""
    result = dict(environment)
    profile = Path(result.get(PROFILE_VARIABLES[0], ''))
    if profile.name != 'fastdds_one_host.xml':
        return result
    peers = participants_on(int(result.get('ROS_DOMAIN_ID') or 0)) + processes + SPARE
    path = folder / profile.name
    path.write_text(re.sub(r'(?<=<maxInitialPeersRange>)\d+', str(min(peers, PARTICIPANTS_MAX)),
                           profile.read_text(encoding='utf-8')), encoding='utf-8')
    return {**result, **dict.fromkeys(PROFILE_VARIABLES, str(path))}


def participants_on(domain: int) -> int:
    """Return how many discovery ports of a domain are in use here (DDS-RTPS 2.3, 9.6.1.1)."""
    used = 0
    for participant in range(PARTICIPANTS_MAX):
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            try:
                probe.bind(('127.0.0.1', 7400 + 250 * domain + 10 + 2 * participant))
            except OSError:
                used += 1
    return used
