# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated fleets whose robots have flight recorders."""

from functools import cache

from robot_swarm_orch.operations.recorder.recording_file import decode, encode
from robot_swarm_orch.operations.recorder.replay import Player, recorded
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

LANE = {'name': 'lane', 'nodes': {f'n{at}': [3 * at, 0] for at in range(10)},
        'edges': [[f'n{at}', f'n{at + 1}'] for at in range(9)],
        'places': {'park': ['parking', 'n0'], 'dock': ['station', 'n9']}}
BLOCKED_LANE = {'site': LANE, 'robots': 1, 'lidar': True, 'duration_s': 20,
                'people': [{'at': [14, 0.1]}], 'orders': [{'kind': 'go', 'drop': 'dock'}]}


def run_recorded(scenario):
    """Run a scenario to its end; return the recordings of r001."""
    run = Run(load_scenario(scenario))
    robot = run.fleet.robots['r001']
    robot.record()
    run.finish(full=True)
    return robot.recordings


@cache
def obstacle_file():
    """Return the file of a robot that has stopped for a person."""
    return encode(run_recorded(BLOCKED_LANE)[0])


def assert_replays(recording):
    """Check that a recording's file gives the outputs of the live agent; return the player."""
    opened, other_software = decode(encode(recording))
    assert other_software is None and len(opened.ticks) == len(recording.ticks)
    player = Player(opened.robot, opened.checkpoint)
    for at, (tick, live) in enumerate(zip(opened.ticks, map(recorded, recording.ticks))):
        decision = player.play(tick)
        assert decision.motion == live.motion and decision.equals(live), (at, decision, live)
        assert decision.equals(recorded(tick))
    return player
