# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The commands of docs/how_to/operate.md on real processes over real DDS."""

from dataclasses import replace
import json
from pathlib import Path
import shutil
import signal
import time

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from coordinator_rig import ring_site  # noqa: E402,I100
from fleet_rig import Fleet, PATIENCE_S, PATIENT, running, VOTERS, Watcher  # noqa: E402
from robot_swarm_orch.nodes import topics  # noqa: E402
from robot_swarm_orch.site.loading import unpacked  # noqa: E402
from shared_fixtures import discard_after  # noqa: E402

pytestmark = [pytest.mark.tier('commit'), pytest.mark.dds]


def table(fleet):
    """Return what `swarm coordinators --json` says, the rows by id; {} while nobody answers."""
    _, said = fleet.swarm('coordinators', '--json', timeout_s=20)
    if not said.startswith('{'):
        return {'leader': None, 'coordinators': {}}
    told = json.loads(said)
    return {**told, 'coordinators': {row['coordinator']: row for row in told['coordinators']}}


def parked(fleet):
    """Return the robots that stand in the ring's pockets, which end at y = -2 m."""
    _, said = fleet.swarm('robots', '--json')
    return [row['robot'] for row in (json.loads(said) if said.startswith('[') else ())
            if row.get('speed_mps') == 0.0 and row['y_m'] < -1.9]


def until(look, holds, patience_s=PATIENCE_S):
    """Look again and again until what is seen holds; return it."""
    end_s = time.monotonic() + patience_s
    while True:
        seen = look()
        if holds(seen):
            return seen
        assert time.monotonic() < end_s, f'not within {patience_s} s: {seen}'


def leader_of(fleet):
    """Return the leader; there is none for a moment after a transfer or a stall."""
    return until(lambda: table(fleet), lambda told: told['leader'])['leader']


@pytest.fixture(scope='module')
def fleet(new_module_fleet):
    """Return three running coordinators, one of which leads."""
    made = new_module_fleet(0, coordinators=VOTERS, coordinator_parameters=PATIENT).start()
    until(lambda: table(made), lambda told: told['leader'] and len(told['coordinators']) == 3)
    return made


def test_the_lead_is_handed_over_by_command_and_before_a_process_ends(fleet):
    """A transfer to a named one; then SIGTERM to the leader, which ends well and soon."""
    leader = leader_of(fleet)
    heir = next(name for name in VOTERS if name != leader)
    status, said = fleet.swarm('coordinators', 'transfer', heir)
    assert status == 0 and said.startswith(f'{heir} is the leader in term '), said
    old = leader_of(fleet)
    assert fleet.end(f'coordinator_{old}', signal.SIGTERM) == 0
    until(lambda: table(fleet), lambda told: told['leader'] not in (None, old)
          and told['coordinators'][old]['role'] == 'silent')
    fleet.start(f'coordinator_{old}')
    until(lambda: table(fleet), lambda told: told['leader'] and all(
        row['role'] != 'silent' and row['lag'] == 0 for row in told['coordinators'].values()))


def test_who_comes_late_hears_the_present_leader_alone(fleet):
    """The one before still runs, and its last view of the fleet was latched."""
    leader = leader_of(fleet)
    heir = next(name for name in VOTERS if name != leader)
    assert fleet.swarm('coordinators', 'transfer', heir)[0] == 0
    watcher, told = Watcher(fleet), []
    try:
        views = watcher.endpoints.inbox(watcher.node, topics.FLEET_STATUS)
        watcher.until(lambda: told.extend(views.all()) or len(told) >= 3, 'three views')
    finally:
        watcher.close()
    assert {view.leader_id for view in told} == {heir}


@pytest.mark.tier('rotation')
def test_nodes_and_streets_are_blocked_by_command_and_opened_again(fleet):
    """The leader answers once it is in the log, and refuses what is no street."""
    status, blocked = fleet.swarm('block', '2', '0-1', '--one-way')
    assert status == 0 and blocked.startswith('blocked: ') and ', lane ' in blocked
    status, said = fleet.swarm('block', '0-3', '--one-way')
    assert status == 1 and 'no lane' in said and 'node 0' not in said
    assert fleet.swarm('unblock', '2', '0-1', '--one-way') == (0, f'un{blocked}')
    assert fleet.swarm('unblock', '2', '0-1', '--one-way') == (0, f'was not {blocked}')


def test_a_dead_coordinator_is_replaced_step_by_step(fleet, tmp_path, request):
    """SIGKILL one, add a new one with an empty disk, remove the dead one."""
    discard_after(request, 'new_module_fleet')
    leader = leader_of(fleet)
    dead = next(name for name in VOTERS if name != leader)
    fleet.end(f'coordinator_{dead}', signal.SIGKILL)
    fleet.start_copy(f'coordinator_{leader}', 'coordinator_c4', node_id='c4', join=True,
                     data_dir=str(tmp_path / 'c4'))
    status, said = fleet.swarm('coordinators', 'add', 'c4')
    assert status == 0 and 'learner' in said, said
    until(lambda: table(fleet), lambda told: told['coordinators'].get(
        'c4', {}).get('part') == 'voter')
    until(lambda: fleet.swarm('coordinators', 'remove', dead),
          lambda answer: answer[0] == 0 or 'is not in the group' in answer[1])
    told = until(lambda: table(fleet),
                 lambda told: told['leader'] and dead not in told['coordinators'])
    assert {name for name, row in told['coordinators'].items() if row['part'] == 'voter'} == {
        *VOTERS, 'c4'} - {dead}
    status, said = fleet.swarm('coordinators', 'remove', dead)
    assert status == 0 and f'{dead} is not in the group' in said  # asked once more


def test_a_restored_backup_drives_again_once_its_robots_are_enrolled(tmp_path):
    """Three coordinators and two robots; all coordinators are lost but for one old copy."""
    fleet = Fleet(tmp_path, coordinators=VOTERS, simulation_time=False,
                  coordinator_parameters=PATIENT)
    with running(fleet):
        assert until(lambda: fleet.swarm('order', 'desk', '--pick', 'shelf'),
                     lambda answer: answer[0] == 0)[0] == 0
        until(lambda: parked(fleet), lambda robots: len(robots) == 2)
        for name in VOTERS:
            fleet.end(f'coordinator_{name}', signal.SIGKILL)
        shutil.copytree(tmp_path / 'coordinator_c2', tmp_path / 'backup')
        for name in VOTERS:
            done = fleet.cli('coordinators', 'restore', tmp_path / 'backup',
                             tmp_path / 'new' / f'coordinator_{name}', '--node', name,
                             '--voters', ','.join(VOTERS), '--cluster', 'anew', '--site', 'ring')
            assert done.returncode == 0 and 'r001, r002' in done.stdout, done.stderr
        fleet.plan = replace(fleet.plan, cluster_id='anew', data_dir=str(tmp_path / 'new'))
        fleet.start(*(f'coordinator_{name}' for name in VOTERS))
        until(lambda: table(fleet), lambda told: told['leader'])
        until(lambda: fleet.swarm('order', 'desk', '--pick', 'shelf', '--no-follow', '--id',
                                  'after'), lambda answer: answer[0] == 0)
        for robot in ('r001', 'r002'):
            answer = until(lambda robot=robot: fleet.swarm(
                'enrol', robot, '--site-file', str(tmp_path / 'ring.yaml')),
                lambda answer: answer[0] == 0)
            assert f'{robot} at ' in answer[1] and 'at node' not in answer[1]
        status, said = fleet.swarm('order', 'desk', '--pick', 'shelf', '--id', 'after')
        assert status == 0 and 'after done' in said, said


def test_diverged_coordinators_exit_naming_the_command_that_brings_them_back(tmp_path):
    """The files are those of a group in which eb45212d made two of three diverge."""
    shutil.unpack_archive(Path(__file__).parents[1] / 'coordinator/stored/stranded.tar.xz',
                          tmp_path)
    folder = tmp_path / 'eb45212d' / 'diverged'
    fleet = Fleet(folder, 0, coordinators=VOTERS)
    (folder / 'ring.yaml').write_text(unpacked(ring_site().source))
    with running(fleet):
        for name in ('coordinator_c2', 'coordinator_c3'):
            fleet.until_said(name, '`swarm coordinators repair DATA_DIR --from COPY`')
            assert fleet.processes.pop(name).wait(PATIENCE_S) == 4
        done = fleet.cli('coordinators', 'repair', folder)
        assert done.returncode == 0 and done.stdout.count('repaired with') == 2, done.stderr
        fleet.start('coordinator_c2', 'coordinator_c3')
        until(lambda: table(fleet), lambda told: told['leader'] and [
            row['lag'] for row in told['coordinators'].values()] == [0, 0, 0])
        until(lambda: fleet.swarm('why', 'b'), lambda answer: 'was cancelled' in answer[1])
