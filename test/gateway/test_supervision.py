# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A background task or thread of the gateway that fails is restarted, and the failure shows."""

import asyncio
import time

from gateway_rig import GatewayRig
import pytest
from robot_swarm_orch.gateway import supervision
from robot_swarm_orch.gateway.notes import Notes
from robot_swarm_orch.gateway.supervision import RESTARTS, Restarts, Supervised
from webhook_rig import LoggedFleet, Post, Receiver


@pytest.fixture(autouse=True)
def quick(monkeypatch):
    monkeypatch.setattr(supervision, 'RESTART_S', 0.01)


def fail_once(monkeypatch, owner, name):
    """Let the next call of a method raise."""
    method = getattr(owner, name)

    def failing(*_):
        monkeypatch.setattr(owner, name, method)
        raise KeyError('planted')
    monkeypatch.setattr(owner, name, failing)


async def until(holds):
    end_s = time.monotonic() + 20.0
    while not holds():
        assert time.monotonic() < end_s
        await asyncio.sleep(0.005)


@pytest.mark.parametrize('error', [KeyError, asyncio.CancelledError])
def test_a_job_is_restarted_until_it_is_stopped(error, caplog):
    runs, counted = [], []

    async def job():
        runs.append(None)
        if len(runs) < 3:
            raise error
        await asyncio.Event().wait()

    async def main():
        task = Supervised('the job', job, counted.append)
        task.start()
        await until(lambda: len(runs) == 3)
        await task.stop()
        assert asyncio.all_tasks() == {asyncio.current_task()}
        return task.trouble
    assert asyncio.run(main()).startswith(f'the job failed with {error.__name__}')
    assert counted == [RESTARTS] * 2 and caplog.text.count('the job failed') == 2


def test_the_back_off_grows_to_a_limit_and_ends_after_a_stable_run(monkeypatch):
    restarts = Restarts('the job', lambda name: None)
    waits = [restarts.failed(KeyError()) for _ in range(40)]
    assert waits[0] <= supervision.RESTART_S < 1.0 < max(waits) <= supervision.RESTART_MAX_S
    monkeypatch.setattr(supervision, 'STABLE_S', -100.0)
    restarts.failed(KeyError())
    assert restarts.trouble == '' and restarts.failed(KeyError()) <= supervision.RESTART_S


@pytest.mark.parametrize('method, part, kind', [
    ('ask', 'events', 'order.done'), ('reports', 'telemetry', 'robots')])
def test_the_tasks_of_a_receiver_are_restarted(tmp_path, monkeypatch, method, part, kind):
    fleet, wms = LoggedFleet(tmp_path / 'log'), Receiver()
    fail_once(monkeypatch, fleet, method)
    post = Post(fleet, tmp_path, wms={'port': wms.port, 'telemetry_s': 0.1})
    post.until(lambda: post.counts.get(RESTARTS))
    assert f'the task for {part} of wms failed' in post.standing().trouble
    fleet.go('a')
    post.until(lambda: any(one['type'] == kind for one in wms.letters()))
    post.close()
    wms.close()
    fleet.fold.chronicle.close()


def test_the_recorder_of_frames_is_restarted(tmp_path, monkeypatch):
    rig = GatewayRig(tmp_path)
    film = rig.gateway.film
    fail_once(monkeypatch, film.frames, 'make')

    async def record():
        with film:
            await until(lambda: film.frames.newest is not None)
        await film.task.stop()
    rig.run(record())
    assert 'frame recorder failed' in rig.gateway.trouble and rig.counts[RESTARTS] == 1
    rig.close()


def test_the_note_of_a_stop_is_written_after_a_failure(tmp_path, monkeypatch):
    rig, counted = GatewayRig(tmp_path), []
    notes, asked = Notes(rig.desk, rig.fleet.clock, counted.append), []
    rig.overhear(asked.append)
    fail_once(monkeypatch, rig.desk, 'operate')

    async def write():
        notes.keep('ann', 'POST /emergency-stop', 'done')
        await until(lambda: asked)
        await notes.close()
    rig.run(write())
    assert counted == [RESTARTS] and 'audit note writer failed' in notes.trouble
    rig.close()
