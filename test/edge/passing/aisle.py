# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A simulated aisle with obstacles, for the tests of passing."""

from robot_swarm_orch.domain.robot_states import Passing
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

CARTON = (10, 0, 0.3)
POLYGON = {'robots': {'cart': {'names': 'r*', 'footprint': [
    [0.7, 0.35], [0.7, -0.35], [-0.5, -0.35], [-0.5, 0.35]]}}}


def aisle(spacing_m=4, free_m=(3.0, 3.0), pockets=None, **keys):
    """Return a site with one aisle from W (0, 0) to E (20, 0); pockets: name -> (x, y)."""
    xs = range(0, 21, spacing_m)
    pockets = {'W': (-3, 0), 'E': (23, 0), 'W2': (0, -3), 'E2': (20, -3), **(pockets or {})}
    width = [{'free_m': list(free_m)}] if free_m else []
    return {
        'name': 'aisle', **keys,
        'nodes': {**{f'n{x}': [x, 0] for x in xs},
                  **{f'at_{name}': list(xy) for name, xy in pockets.items()}},
        'edges': [*([f'n{a}', f'n{b}', 'both', *width] for a, b in zip(xs, xs[1:])),
                  *([f'n{min(max(x, 0), 20)}', f'at_{name}'] for name, (x, _) in pockets.items())],
        'places': {name: ['parking', f'at_{name}'] for name in pockets}}


class Trip:
    """Robots that drive from place to place among obstacles (x, y, radius), with all checkers."""

    def __init__(self, obstacles=(CARTON,), site=None, trips=(('W', 'E'),), own=None, **keys):
        robots = {f'r{number}': trip for number, trip in enumerate(trips, 1)}
        self.run = Run(load_scenario({
            'site': site or aisle(), 'lidar': True, 'step_s': 0.1, 'duration_s': 120,
            'robots': {name: {'at': trip[0], **(own or {})} for name, trip in robots.items()},
            'orders': [{'order_id': f'go_{name}', 'kind': 'go', 'drop': trip[1], 'robot': name}
                       for name, trip in robots.items() if trip[1]], **keys}))
        self.fleet, self.world = self.run.fleet, self.run.fleet.world
        self.path, self.phases = [], set()  # of r1
        self.least_gap_m = float('inf')     # between its circle and an obstacle
        self._orders = sum(bool(goal) for _, goal in trips)
        self.put(*obstacles)

    @property
    def agent(self):
        return self.fleet.robots['r1'].agent

    @property
    def at(self):
        return complex(self.world.x[0], self.world.y[0])

    @property
    def widest_m(self):
        """Return how far r1 has been to the left of the aisle, negative to the right."""
        return max((one.imag for one in self.path if 2 < one.real < 18), key=abs, default=0.0)

    @property
    def is_done(self):
        return self.fleet.finished_orders >= self._orders

    def put(self, *obstacles):
        self.world.obstacles += tuple(Obstacle(*one, 'box') for one in obstacles)

    def advance(self, most_s, until=lambda: False):
        """Let time pass; return whether a condition came true."""
        end_s = self.fleet.now_s + most_s
        while self.fleet.now_s < end_s and not until():
            self.run.director.act()
            self.fleet.step()
            self.path.append(self.at)
            self.phases.add(self.agent.passing.phase if self.agent else Passing.NONE)
            self.least_gap_m = min([self.least_gap_m, *(
                abs(complex(one.x_m, one.y_m) - self.at) - one.radius_m - self.world.radii_m[0]
                for one in self.world.obstacles if one.walk is None)])
        return until()

    def into_the_pass(self, off_m=0.8):
        assert self.advance(30, lambda: abs(self.at.imag) > off_m)
        return self

    def finish(self, most_s=90):
        """Check that all robots arrive without a violation; return the time."""
        assert self.advance(most_s, lambda: self.is_done), list(map(self.fleet.why,
                                                                    self.fleet.robots))
        assert not self.fleet.judges.violations() and self.least_gap_m > 0.03
        return self.fleet.now_s
