# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Recordings replay to the same decisions, from a checkpoint in any driving mode.

If a test here fails after a change to the agent, the agent has gained state that
`recorder/capture.py` cannot copy, or an input that is not in `Inputs` or `recorder/taps.py`.
"""

from dataclasses import replace
from io import BytesIO
import json
from pathlib import Path

import pytest
from recorded_fleets import assert_replays, BLOCKED_LANE, LANE
from robot_swarm_orch.edge.ports import Inputs
from robot_swarm_orch.errors import RecordingError, StorageError
from robot_swarm_orch.operations.recorder import flight_recorder
from robot_swarm_orch.operations.recorder.capture import capture
from robot_swarm_orch.operations.recorder.flight_recorder import (
    AFTER_S, BEFORE_S, CHECKPOINT_PERIOD_S)
from robot_swarm_orch.operations.recorder.recording_file import encode
from robot_swarm_orch.operations.recorder.replay import Player, recorded, replay
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Reason
import stop_causes
import yaml

pytestmark = pytest.mark.tier('commit')

ROOT = Path(__file__).parents[3]
FORKLIFTS = yaml.safe_load((ROOT / 'examples/scenarios/forklift_warehouse.yaml').read_text())
SQUARE = yaml.safe_load((ROOT / 'config/free_zone_site.yaml').read_text())
FREE_LANE = {**BLOCKED_LANE, 'people': []}
DOCKS = {**LANE, 'places': {'park': ['parking', 'n2'], 'bin': ['storage', 'n0'],
                            'dock': ['station', 'n9']},
         'docking': {'bin': {'distance_m': 0.4, 'margin_m': 0.05}}}

# Each has a scenario, and what must hold for an agent at one of its checkpoints.
FEATURES = {
    'blind lidar': ({**BLOCKED_LANE, 'duration_s': 4, 'lidars': ['lds01']},
                    lambda agent: agent.safety.reason == Reason.SCAN),
    'polygons': ({**FORKLIFTS, 'events': [], 'lidar': True, 'orders': FORKLIFTS['orders'][1:2],
                  'robots': {'FL_3': {'at': 'P4'}}, 'duration_s': 26},
                 lambda agent: agent.steering.is_back),
    'free zone': ({'site': SQUARE, 'duration_s': 12,
                   'robots': {'r001': {'at': 'wait_1'}, 'r002': {'at': 'wait_2'}},
                   'orders': [{'kind': 'go', 'drop': place} for place in ('pad_3', 'pad_4')]},
                  lambda agent: agent.where.zone() and agent.motion.speed_mps),
    'docking': ({**FREE_LANE, 'site': DOCKS,
                 'orders': [{'kind': 'move', 'pick': 'bin', 'drop': 'dock'}]},
                lambda agent: agent.docking.is_moving),
    'loaded': ({**FREE_LANE, 'events': [{'at_s': 3, 'load': 'r001'}], 'duration_s': 6, 'site': {
        **LANE, 'robots': {'truck': {'names': 'r*', 'loaded_brake_mps2': 0.5}}}},
        lambda agent: agent.config.brake_mps2 == 0.5),
    'passing': ({**BLOCKED_LANE, 'site': {**LANE, 'passing': {'free_m': 3.0}}},
                lambda agent: agent.situation.body and abs(agent.situation.body.pose.y_m) > 0.5),
    'narrow': ({**FREE_LANE, 'duration_s': 5, 'site': {
        **LANE, 'narrow': {'lanes': [['n1', 'n2', 2.0], ['n2', 'n3', 2.0], ['n0', 'n1', 2.0]]}}},
        lambda agent: agent.modes.name == 'narrow' and agent.motion.speed_mps),
    'plugin': ({**BLOCKED_LANE, 'robots': {'r001': {'at': 'park', 'path_follower': True}}},
               lambda agent: agent.guide and agent.motion.speed_mps),
    'site change': ({**FREE_LANE, 'events': [{'at_s': 5, 'change_site': {
        **LANE, 'nodes': {**LANE['nodes'], 'side': [24, 3]},
        'edges': [*LANE['edges'], ['n8', 'side']]}}]}, lambda agent: agent.site.merged_from),
}
RECORDED_AS = {'door': 'authority', 'obstacle': 'scan', 'no_odometry': 'stale_odom',
               'no_scan': 'stale_scan', 'emergency_stop': 'emergency', 'no_link': 'lease',
               'no_leader': 'lease', 'paused': 'authority', 'unresponsive': 'lease',
               'manual': 'inactive'}


def recording_now(robot):
    """Return what a robot's recorder holds."""
    robot.recorder.mark('test', Inputs(0.0, 0.0))
    return robot.recorder.take()


def state_of(agent, outside):
    """Return the numbers in an agent, however its objects are shared."""
    return {repr(one) for row in capture(agent, outside, (agent.site,)) for one in row
            if type(one) in (int, float)}


@pytest.mark.tier('rotation', but='obstacle')
@pytest.mark.parametrize('cause', stop_causes.CAUSES)
def test_each_cause_of_a_stop_gives_an_mcap_file_that_replays_exactly(cause, monkeypatch):
    reader = pytest.importorskip('mcap.reader', reason='mcap is not installed')
    if RECORDED_AS[cause] == 'authority':  # a short wait is normal
        monkeypatch.setattr(stop_causes, 'HELD_S', 27.0)
    cluster = stop_causes.new_cluster()
    robot = cluster.robots[stop_causes.ROBOT]
    robot.record()
    truth = stop_causes.provoke(cluster, cause)
    cluster.run(AFTER_S + 0.2)
    recording = robot.recordings[0]
    assert recording.stops[0].cause == RECORDED_AS[cause]
    assert_replays(recording)
    file = reader.make_reader(BytesIO(encode(recording)), validate_crcs=True)
    decisions = [json.loads(message.data) for *_, message in file.iter_messages(['/decision'])]
    assert [one['speed_mps'] for one in decisions] == [
        tick[3].motion.speed_mps for tick in recording.ticks]
    assert max(one['speed_mps'] for one in decisions) > 0.8
    assert cause == 'no_odometry' or min(abs(one['x_m'] - truth.x_m) for one in decisions) < 0.5
    assert file.get_summary().statistics.channel_message_counts[1] == len(decisions)
    assert json.loads(next(file.iter_attachments()).data)['robot'] == robot.name


@pytest.mark.parametrize('feature', FEATURES)
def test_a_replay_from_any_checkpoint_gives_the_same_decisions_and_state(feature, monkeypatch):
    monkeypatch.setattr(flight_recorder, 'CHECKPOINT_PERIOD_S', 1.3)
    monkeypatch.setattr(flight_recorder, 'BEFORE_S', 100.0)
    scenario, is_in_use = FEATURES[feature]
    run = Run(load_scenario(scenario))
    robot = next(iter(run.fleet.robots.values()))
    recorder = robot.record()
    violations = run.finish(full=True).violations
    assert not violations
    segments, in_use = recorder._segments, []
    for at, (segment, following) in enumerate(zip(segments, segments[1:])):
        player, live = (Player(robot.name, one.checkpoint) for one in (segment, following))
        in_use += [at] * bool(is_in_use(player.agent))
        for tick in (*segment.ticks, following.ticks[0]):
            assert player.play(tick).equals(recorded(tick))
        live.play(following.ticks[0])
        assert state_of(player.agent, player._outside.items()) == state_of(
            live.agent, live._outside.items())
    assert in_use
    recorder._segments = segments[in_use[0] - (feature == 'site change'):][:3]
    assert_replays(recording_now(robot))


def test_a_robot_that_has_run_for_long_keeps_only_its_recent_past():
    cluster = stop_causes.new_cluster()
    robot = cluster.robots[stop_causes.ROBOT]
    robot.record()
    cluster.run(47.0)
    assert not robot.recordings
    recording = recording_now(robot)
    covered_s = recording.ticks[-1][0].now_s - recording.ticks[0][0].now_s
    assert BEFORE_S <= covered_s <= BEFORE_S + CHECKPOINT_PERIOD_S
    assert recording.ticks[0][3].motion.speed_mps > 1.0
    assert_replays(recording)


def test_journal_failures_and_parameter_changes_are_replayed():
    cluster = stop_causes.new_cluster()
    robot = cluster.robots[stop_causes.ROBOT]
    write, failures = robot.journal.write, [StorageError('the disk is full')] * 2

    def failing_write(record):
        if failures:
            raise failures.pop()
        write(record)
    robot.journal.write = failing_write
    robot.record()
    cluster.until(lambda: cluster.world.v[0] > 0.8)
    robot.agent.limiter.config = replace(robot.agent.config, speed_mps=0.4)
    cluster.run(1.0)
    recording = recording_now(robot)
    assert not failures and recording.ticks[-1][3].motion.speed_mps == 0.4
    assert_replays(recording)


def test_a_tick_that_raises_is_recorded_and_raises_again():
    cluster = stop_causes.new_cluster()
    robot = cluster.robots[stop_causes.ROBOT]
    robot.record()
    cluster.run(1.0)
    with pytest.raises(AttributeError):
        list(robot.phases(Inputs(cluster.now_s, cluster.now_s, grants=(None,))))
    recording = robot.recorder.between_ticks(cluster.now_s + AFTER_S)
    assert recording.stops[0].cause == 'halted'
    assert_replays(recording)
    assert isinstance(list(replay(recording))[-1].error, AttributeError)


@pytest.mark.parametrize('state', [lambda: 0, iter(()), Path('file'), object(), print])
def test_state_that_cannot_be_captured_is_an_error_that_says_where_it_is(state):
    robot = Run(load_scenario(FREE_LANE)).fleet.robots['r001']
    robot.agent.way.new_state = [state]
    with pytest.raises(RecordingError, match='RobotAgent > WayFinder > .* is not allowed'):
        robot.record().between_ticks(0.0)
