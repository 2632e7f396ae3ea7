# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Simulated bodies in real time, and the process that is the mobile base of a real edge node."""

from contextlib import suppress
from multiprocessing.connection import Connection
import os
from pathlib import Path
import time
from typing import Callable, Iterator, Mapping, Sequence

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.evaluation.demo.namespaces import Host
from robot_swarm_orch.nodes.client.connection import client_node
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.process.endpoints import Endpoints
from robot_swarm_orch.nodes.process.polled_endpoints import Traffic
from robot_swarm_orch.nodes.process.quiet_node import quiet_node
from robot_swarm_orch.nodes.simulation.settings import SimParams
from robot_swarm_orch.nodes.simulation.simulated_robot import SimulatedRobot
from robot_swarm_orch.nodes.simulation.truth_file import TruthFile
from robot_swarm_orch.operations.bringup import FleetPlan
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import load_site
from robot_swarm_orch.util.documents import Document

STEP_S = 0.05


class Bodies:
    """Some of a fleet's robots in a kinematic world of their own, with its ground truth file."""

    def __init__(self, plan: FleetPlan, robots: Sequence[str]):
        """Put them where the coordinators expect them."""
        site = load_site(plan.site_file)
        self.world = World(site, [one for one in site.place_robots(len(plan.robots))
                                  if one[0] in robots], RobotConfig(), plan.seed)
        self._truth = TruthFile(str(Path(plan.truth_path) / f'{robots[0]}.jsonl'), self.world)
        self.stamp_ns = 0  # the ROS time of the last step

    def steps(self, pipe: Connection, figures: Callable[[], Document] = dict) -> Iterator[int]:
        """Yield the number of each step, and answer requests for figures, until a pipe closes."""
        number, stepped_s = 0, time.monotonic()
        due_s = stepped_s
        with suppress(EOFError, ConnectionError):
            while True:
                due_s = max(due_s + STEP_S, time.monotonic() - STEP_S)
                while pipe.poll(max(0.0, due_s - time.monotonic())):
                    pipe.recv()
                    pipe.send({'driven_m': self.world.truth.driven_m, **figures()})
                now_s, self.stamp_ns = time.monotonic(), time.time_ns()
                self.world.step(min(now_s - stepped_s, 2 * STEP_S))  # as the simulation node does
                self._truth.step(now_s)
                number, stepped_s = number + 1, now_s
                yield number


def run_base(pipe: Connection, plan: FleetPlan, robot: str, host: Host,
             environment: Mapping[str, str]) -> None:
    """Offer the topics of one robot's hardware on its host."""
    os.environ.clear()
    os.environ.update(environment)
    bodies, wire = Bodies(plan, [robot]), Wire(plan.site_id)
    world = bodies.world
    with host.inside(), client_node(f'base_{robot}') as node:
        base = SimulatedRobot(0, robot, quiet_node(node, '_base', f'/{robot}'),
                              Endpoints(node, plan.site_id, Traffic()), SimParams(), wire.header)
        for step in bodies.steps(pipe):
            wire.set_time(bodies.stamp_ns)
            base.obey(world, wire, world.time_s - STEP_S / 2)
            if step % 2 == 0:
                base.handle_load(world, wire)
                base.sense(world, world.scans()[0])
            if step % 20 == 0:
                base.tell_slowly(world)
