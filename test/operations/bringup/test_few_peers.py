# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A demo's processes announce themselves to enough ports to find each other, and no more."""

from pathlib import Path
import re
import socket

from free_domains import free_domain
import pytest
from robot_swarm_orch.operations.bringup import one_host_environment
from robot_swarm_orch.operations.bringup.discovery import PROFILE_VARIABLES, SPARE, with_few_peers


def peers(environment):
    profile, = {environment[name] for name in PROFILE_VARIABLES}
    return int(re.search(r'<maxInitialPeersRange>(\d+)', Path(profile).read_text())[1])


@pytest.mark.parametrize('processes, expected', [(8, 9 + SPARE), (115, 119)])
def test_the_range_covers_the_fleet_and_who_is_on_the_domain(tmp_path, processes, expected):
    domain = free_domain()
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as other:
        other.bind(('127.0.0.1', 7410 + 250 * domain))
        environment = with_few_peers(one_host_environment({}, domain), processes, tmp_path)
    assert peers(environment) == expected


def test_another_middleware_keeps_its_environment(tmp_path):
    environment = one_host_environment({'RMW_IMPLEMENTATION': 'rmw_cyclonedds_cpp'})
    assert with_few_peers(environment, 8, tmp_path) == environment
