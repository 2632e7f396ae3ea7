# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Helpers for tests against real message brokers."""

import asyncio
import time

from robot_swarm_orch.evaluation.benchmarks.services.brokers import LOST


def up(post, server, step):
    """Carry out a step of the server as soon as it is up."""
    end_s = time.monotonic() + 120.0
    while True:
        try:
            return post.run(asyncio.wait_for(step(), 10.0))
        except LOST:
            assert time.monotonic() < end_s, (server.folder / 'server.log').read_text()[-2000:]
            post.run(asyncio.sleep(0.2))
