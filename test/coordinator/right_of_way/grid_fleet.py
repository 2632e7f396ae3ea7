# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Real agents and a real coordinator on a grid, judged by the clearance, not by contact alone."""

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.sim.checkers.checks import OverlapJudge
from robot_swarm_orch.sim.engine.checkers.bodies import RobotContacts
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.errands import Errands
from robot_swarm_orch.sim.hardware.obstacles import parse_obstacle
from robot_swarm_orch.sim.network import NetworkOptions
from robot_swarm_orch.site import load_site

PITCH_M = 1.75
NEAREST_M = 1.62  # the clearance of 1.7 m, less what a base may overshoot and stray


class Fleet(SimFleet):
    """Robots on a grid of cells; `ways` says for each where it starts, and where it goes."""

    def __init__(self, cells, ways, network=NetworkOptions(), seed=1, box='', edges=(),
                 against_cost_s=0, **robot):
        names = {cell: '{}_{}'.format(*cell) for cell in cells}
        edges = edges or [((x, y), other) for x, y in cells
                          for other in ((x + 1, y), (x, y + 1)) if other in names]
        site = load_site({
            'nodes': {name: [PITCH_M * x, PITCH_M * y] for (x, y), name in names.items()},
            'edges': [[names[one], names[other]] for one, other in edges],
            'against_cost_s': against_cost_s})
        nodes = {f'r{number}': [site.node_names.index(names[cell]) for cell in way]
                 for number, way in enumerate(ways)}
        self.errands = Errands({name: iter(way[1:]) for name, way in nodes.items()})
        super().__init__(site, len(ways), seed, FleetOptions(
            robot=RobotConfig(scan_required=False, **robot), network=network, orders=False,
            coordinator=CoordinatorConfig(voters=('c1',), schedule_robots_max=0),
            scans=bool(box)),
            leader=self.errands.lead, placement=[(name, way[0]) for name, way in nodes.items()])
        self.world.obstacles = (parse_obstacle(box),) if box else ()
        contacts = self.judges[RobotContacts]
        contacts.circles = contacts.use(OverlapJudge(self.world.robots, NEAREST_M / 2.0))

    def until(self, holds, within_s=90.0):
        self.run(within_s, holds)
        assert not self.judges.violations(), self.judges.violations()
        assert holds(), f'not within {within_s} s'
        return self.now_s

    def arrive(self):
        return self.until(lambda: len(self.errands.reached) == len(self.robots))

    def operate(self, act):
        self.replicas['c1'].operate(self.now_s, act, None)
        self.run(1.0)

    @property
    def keeper(self):
        return self.replicas['c1'].state.keeper


def street(length, y=0):
    return [(x, y) for x in range(length)]
