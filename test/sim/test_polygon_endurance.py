# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The forklift example under random faults and continuous orders, in seeded episodes.

POLYGON_ROBOT_SECONDS sets how much is simulated at least, and POLYGON_SEED the seed of the first
episode. Processes whose seeds are far apart can share a long run; `-s` shows the progress.
"""

from itertools import count
import os
from pathlib import Path
from random import Random
from time import process_time

import pytest
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
import yaml

_EXAMPLE = Path(__file__).parents[2] / 'examples' / 'scenarios' / 'forklift_warehouse.yaml'
_BUSY_S = 200.0  # orders and faults begin within this time; then all orders must end


def _episode(seed):
    rng, example = Random(seed), yaml.safe_load(_EXAMPLE.read_text())
    robots, orders, events = list(example['robots']), [], []
    places = example['site']['places']
    stations = [name for name in places if places[name][0] == 'station']
    for rack in (name for name in places if places[name][0] == 'storage'):
        at_s = rng.randrange(int(_BUSY_S / 3))
        orders += [  # a storage place has one load to give, and then room for one
            {'order_id': f'from_{rack}', 'at_s': at_s, 'kind': 'move', 'pick': rack,
             'drop': rng.choice(stations)},
            {'order_id': f'to_{rack}', 'at_s': rng.randint(at_s, int(_BUSY_S)), 'kind': 'move',
             'pick': rng.choice(stations), 'drop': rack, 'after': [f'from_{rack}']}]
    lanes = [f'{a}-{b}' for a, b, *_ in example['site']['edges']]
    faults = [('kill', robots), ('kill', ['leader']), ('disconnect', robots), ('block', lanes),
              ('pause', ['fleet', *robots]), ('message_loss', [0.3])]
    at_s = rng.uniform(5.0, 15.0)
    while at_s < _BUSY_S:
        (action, targets), for_s = rng.choice(faults), rng.uniform(1.0, 10.0)
        events.append({'at_s': round(at_s, 1), 'for_s': round(for_s, 1),
                       action: rng.choice(targets)})
        at_s += for_s + rng.uniform(2.0, 8.0)
    return {**example, 'seed': seed, 'duration_s': 1500, 'orders': orders, 'events': events,
            'world': {'pose_noise_m': 0.01}}


@pytest.mark.tier('commit')
def test_forklifts_work_under_faults_without_contact_and_within_their_headings():
    wanted_s, done_s = float(os.environ.get('POLYGON_ROBOT_SECONDS', 1)), 0.0
    for seed in count(int(os.environ.get('POLYGON_SEED', 1))):
        run = Run(load_scenario(_episode(seed)))
        result = run.finish()
        assert run.fleet.site.has_polygons and run.fleet.site.driving  # both are checked
        assert result.passed, f'POLYGON_SEED={seed}\n{result.summary()}'
        done_s += result.time_s * len(result.robots)
        print(f'seed {seed}: {done_s:.0f} robot-seconds, {process_time():.0f} s of CPU')
        if done_s >= wanted_s:
            break
