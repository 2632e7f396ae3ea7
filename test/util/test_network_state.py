# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""An address counts once its link has a carrier."""

import errno
import os
import socket
import time

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.demo.namespaces import LINK, Network, why_not
from robot_swarm_orch.util.network_state import lacks_address, usable_addresses


def test_an_address_is_usable_only_while_its_link_is_up():
    if reason := 'not root' if os.geteuid() else why_not():
        pytest.skip(f'no network namespaces: {reason}')
    with Network(('c1',), apart=True) as network:
        for state, expected in (('down', []), ('up', [f'10.77.0.11 on {LINK}']), ('down', [])):
            network.floor.ip(f'link set swarm-c1 {state}')
            deadline_s = time.monotonic() + 60.0
            with network.hosts['c1'].inside():
                while list(map(str, usable_addresses())) != expected:
                    assert time.monotonic() < deadline_s, state
                    time.sleep(0.02)


@pytest.mark.parametrize('cause, may_come', [
    (OSError(errno.EADDRNOTAVAIL, ''), True), (socket.gaierror(), True),
    (OSError(errno.EADDRINUSE, ''), False), (None, False)])
def test_only_a_missing_address_is_worth_waiting_for(cause, may_come):
    error = ConfigError('cannot listen')
    error.__cause__ = cause
    assert lacks_address(error) == may_come
