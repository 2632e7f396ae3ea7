# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A recording names classes by their modules, and still opens after these have moved."""

from pathlib import Path
import zlib

import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.safety import Limiter, Situation
from robot_swarm_orch.errors import RecordingError
from robot_swarm_orch.operations.recorder.allowed import class_named
from robot_swarm_orch.operations.recorder.mcap_format import attachments_in
from robot_swarm_orch.operations.recorder.recording_file import decode, TABLES
from robot_swarm_orch.operations.recorder.replay import Player, recorded
from robot_swarm_orch.operations.recorder.restore import _method, _record

# `recorded_fleets.obstacle_file()` as release 0.3.0 wrote it.
FILE = Path(__file__).with_name('obstacle_0.3.0.mcap').read_bytes()


@pytest.mark.tier('commit')
def test_a_recording_of_release_0_3_0_opens_and_replays():
    assert b'"stops.stop_latch:StopLatch"' in zlib.decompress(attachments_in(FILE)[TABLES])
    recording, other_software = decode(FILE)
    assert '0.3.0' in other_software and len(recording.ticks) > 50
    player = Player(recording.robot, recording.checkpoint)
    for tick in recording.ticks:
        assert player.play(tick).motion.speed_mps == pytest.approx(recorded(tick).motion.speed_mps)


@pytest.mark.tier('commit')
def test_a_recording_of_release_0_4_0_on_a_site_with_a_free_zone_replays():
    """It is `recorded_fleets.BLOCKED_LANE`, with a free zone at the end of the lane."""
    recording, _ = decode(Path(__file__).with_name('free_zone_0.4.0.mcap').read_bytes())
    player = Player(recording.robot, recording.checkpoint)
    for tick in recording.ticks:
        decision = player.play(tick)
        assert decision.error is None
        assert decision.motion.speed_mps == pytest.approx(recorded(tick).motion.speed_mps)


@pytest.mark.parametrize('name', ['bringup.supervisor:Supervisor', 'standstills.outbox:Outbox',
                                  'edge.atlas:SiteVersions', 'stops.__init__:StopLatch'])
def test_an_old_path_allows_no_more_than_the_new_one(name):
    with pytest.raises(RecordingError, match='not allowed'):
        class_named(name)


def test_a_record_of_an_earlier_release_gets_the_fields_that_were_added():
    coverage = _record('edge.ranging.coverage:Coverage', *range(8))
    assert coverage._replace(lag_s=1.0).hidden_m is None


def test_the_depth_rule_of_a_recording_with_a_camera_is_still_found():
    *_, must_stand = _method(Limiter(RobotConfig(camera=True)), '_depth')(Situation())
    assert not must_stand
