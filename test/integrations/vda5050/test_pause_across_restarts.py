# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A restarted adapter ends its own pause, and never that of a person."""

import pytest
from robot_swarm_orch.integrations.vda5050.pause import Pause
from robot_swarm_orch.integrations.vda5050.pause_file import PauseFile
from robot_swarm_orch.integrations.vda5050.virtual import Faults
from test_vehicle_quirks import cause, driving, joined, RELEASE, STOP


def restart(rig, path):
    PauseFile(path).keep(rig.vehicle.pause.is_ours)
    rig.boot()
    rig.vehicle.pause = Pause(PauseFile(path).is_ours)


@pytest.mark.parametrize('is_down', (False, True), ids=('before', 'while it is down'))
def test_the_pause_of_a_person_outlasts_a_restart_and_an_emergency_stop(tmp_path, is_down):
    rig = driving(joined())
    rig.robot_side.paused = True
    rig.run(0.0 if is_down else 2.0)
    restart(rig, tmp_path / 'r.pause')
    rig.run(5.0)
    rig.tick(stops=(STOP,))
    rig.run(2.0)
    rig.tick(stops=(RELEASE,))
    rig.run(10.0)
    assert rig.robot_side.paused and cause(rig) == 'paused'


def test_the_pause_of_the_fleet_ends_although_the_vehicle_no_longer_lists_it(tmp_path):
    rig = driving(joined(faults=Faults(forgets_actions=True)))
    rig.tick(stops=(STOP,))
    rig.run(8.0)
    restart(rig, tmp_path / 'r.pause')
    rig.run(10.0)
    assert rig.robot_side.paused
    rig.tick(stops=(RELEASE,))
    assert rig.run(5.0, lambda: not rig.robot_side.paused) < 5.0


def test_a_missing_file_tells_nothing_and_a_damaged_one_resumes_nothing(tmp_path):
    assert PauseFile(tmp_path / 'r.pause').is_ours is None
    (tmp_path / 'r.pause').write_bytes(b'paused by')
    assert PauseFile(tmp_path / 'r.pause').is_ours is False
    PauseFile(tmp_path / 'gone' / 'r.pause').keep(True)
