# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A small store with real pallets and a fast robot, which a test drives step by step."""

from robot_swarm_orch.coordinator.state.saga import ENDED
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.types import Amendment

SITE = {
    'name': 'store',
    'nodes': {**{f'{row}{column}': [2.0 * column, y_m] for column in range(3)
                 for row, y_m in (('m', 0.0), ('n', 2.0), ('s', -2.0))}, 'w': [-2.0, 0.0]},
    'edges': [['w', 'm0'], ['m0', 'm1'], ['m1', 'm2'],
              *([f'm{column}', f'{row}{column}'] for row in 'ns' for column in range(3))],
    'places': {'A': ['storage', 'n0'], 'B': ['storage', 's0'], 'C': ['storage', 'n1'],
               'D': ['storage', 'n2'], 'dock': ['station', 's1'], 'p1': ['parking', 'w'],
               'p2': ['parking', 's2']},
    'place_groups': {'far': ['C', 'D'], 'near': ['B', 'C']}}
FAST = {'speed_mps': 3, 'acceleration_mps2': 3, 'brake_mps2': 3, 'jerk_mps3': 20,
        'yaw_rate_radps': 4, 'yaw_acceleration_radps2': 12}


def move(order_id, drop, pick=None, load_id='P', **more):
    return {'order_id': order_id, 'kind': 'move', 'drop': drop, 'load_id': load_id,
            **({'pick': pick} if pick else {}), **more}


class Store:
    """The pallet P is at A, and Q at D."""

    def __init__(self, *orders, seed=1, **keys):
        self.run = Run(load_scenario({
            'site': SITE, 'duration_s': 100, 'step_s': 0.1, 'robots': {'r1': {'at': 'A'}},
            'robot': FAST, 'world': {'pick_s': 0.5, 'drop_s': 0.5}, 'orders': list(orders),
            'pallets': {'stock': {'A': 'P', 'D': 'Q'}}, **keys}), seed)
        self.fleet, self.answers, self.drops = self.run.fleet, [], []
        judges = self.fleet.judges
        published, moved = judges.published, judges.moved

        def note_answers(name, outputs):
            self.answers += [answer[1:] for answer in outputs.answers]
            published(name, outputs)

        def note_drops(happenings):
            self.drops += [one.place for one in happenings if one.kind == 'drop']
            moved(happenings)
        judges.published, judges.moved = note_answers, note_drops

    def order(self, order_id='o'):
        leader = self.fleet.leader()
        return leader and self.fleet.replicas[leader].state.order(order_id)

    def until(self, condition):
        while not condition():
            assert self.fleet.now_s < 100, self.fleet.statuses
            self.run.director.act()
            self.fleet.step()
        return self

    def wait(self, seconds):
        end_s = self.fleet.now_s + seconds
        return self.until(lambda: self.fleet.now_s >= end_s - 1e-6)

    def reach(self, *states, order_id='o'):
        return self.until(lambda: (order := self.order(order_id)) and order.state in states)

    def command(self, command, meanwhile=lambda: None):
        """Send a command, again to each new leader; return (done, reason)."""
        result = []
        self.fleet.command(command, lambda _: result.append(self.answers[-1]))
        meanwhile()
        self.until(lambda: result)
        return result[0]

    def amend(self, drop, **more):
        return self.command(Amendment('o', drop=drop, **more))

    def finish(self, order_id='o'):
        """Run until an order has ended; return the places of all drops on the floor."""
        self.reach(*ENDED, order_id=order_id)
        assert not self.fleet.judges.violations()
        assert self.fleet.world.pallets.labeled('P').spot.name == (
            self.fleet.replicas[self.fleet.leader()].state.ledger.place_of('P'))
        return self.drops
