# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Fleets of different tests never share a ROS domain."""

from collections import deque
import os
import socket

import free_domains
from free_domains import free_domain
import pytest


@pytest.fixture(autouse=True)
def own_locks(tmp_path, monkeypatch):
    """Keep these tests from releasing the locks of others."""
    monkeypatch.setattr('tempfile.tempdir', str(tmp_path))
    monkeypatch.setattr(free_domains, '_locks', deque())


def test_a_run_may_start_more_fleets_than_there_are_domains():
    drawn = [free_domain() for _ in range(150)]
    assert all(len(set(drawn[first:first + 6])) == 6 for first in range(145))
    assert not {77, 78} & set(drawn)


def test_a_domain_with_a_participant_is_not_given_out(monkeypatch):
    domain = free_domain()
    os.close(free_domains._locks.pop())
    monkeypatch.setattr(free_domains, 'DOMAINS', [domain])
    with socket.socket(type=socket.SOCK_DGRAM) as participant:
        participant.bind(('127.0.0.1', 7400 + 250 * domain + 10 + 2 * 40))
        with pytest.raises(AssertionError, match='every ROS domain is in use'):
            free_domain()
