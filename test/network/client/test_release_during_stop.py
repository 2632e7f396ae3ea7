# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stop is released while its sender still repeats it, on a network that reorders messages."""

import asyncio
from dataclasses import replace

import pytest

pytest.importorskip('fastapi', reason='fastapi is not installed')
from live_fleet import LiveFleet  # noqa: E402,I100
from robot_swarm_orch.gateway.settings import GatewayConfig  # noqa: E402
from robot_swarm_orch.network.client.desk import Desk  # noqa: E402
from robot_swarm_orch.types import EmergencyStop  # noqa: E402


async def next_turn(_):
    await asyncio.sleep(0)


async def stop_and_release(fleet, turns):
    desk = Desk(fleet, GatewayConfig(), fleet.clock, sleep=next_turn)
    fleet.attach(desk)
    desk.want_reports(True)
    fleet.kill_all()
    fleet.cluster.run(4.0)
    stop = EmergencyStop('anna', 1, True, 'spill')
    calls = [asyncio.create_task(desk.stop(stop, ''))]
    for turn in range(40):
        await next_turn(0.0)
        fleet.cluster.run(0.11)
        if turn == turns:
            names = tuple(one.stop_id for one in desk.last_stops())
            assert names and not calls[0].done()
            calls.append(asyncio.create_task(desk.stop(
                replace(stop, seq=2, active=False, ends=names), '')))
    await asyncio.gather(*calls)


@pytest.mark.parametrize('turns', [3, 6, 9])
def test_the_release_does_not_overtake_the_last_repeat(turns):
    """A copy that arrives after its release counts as a new stop."""
    fleet = LiveFleet(4, 1.0, replicated=True)
    asyncio.run(stop_and_release(fleet, turns))
    assert not [name for name, robot in fleet.cluster.robots.items() if robot.agent.latch.by]
