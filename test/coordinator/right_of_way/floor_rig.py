# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A keeper and the leader's traffic policy on a site, for tests that look at single decisions."""

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.right_of_way.traffic import Traffic
from robot_swarm_orch.coordinator.state.keeper import Keeper
from robot_swarm_orch.types import first_seq, Mode, Pose, Reason, Report

ROBOT = RobotConfig()
CONFIG = CoordinatorConfig()


class Floor:
    """A keeper and a policy, and robots that stand where they are put."""

    def __init__(self, site, *placement, lookahead_m=None, pauses=None, schedule=None):
        self.site = site
        self.keeper = Keeper()
        self.keeper.lay_site(site.hash, site.node_count)
        self.held = []
        self.seqs = []
        for number, name in enumerate(placement):
            node = self.id(name)
            assert self.keeper.enrol(f'r{number}', node) == ''
            self.keeper.register_boot(f'r{number}', 1)
            self.held.append((node,))
            self.seqs.append(first_seq(1))
        self.traffic = Traffic(site, ROBOT, CONFIG, self.keeper, lookahead_m,
                               pauses=pauses, schedule=schedule)
        self.now_s = 0.0

    def id(self, name):
        return self.site.node_names.index(name) if isinstance(name, str) else name

    def want(self, number, names, held=None, goal=-1, at=None, safety=Reason.NONE, speed_mps=0.0,
             follows=False):
        """Let a robot report; it stands at the first node it holds unless `at` says else."""
        if held is not None:
            self.held[number] = tuple(self.id(name) for name in held)
        x, y = self.site.xy[self.held[number][0] if at is None else self.id(at)].tolist()
        self.seqs[number] += 1
        self.traffic.receive(self.now_s, number, Report(
            f'r{number}', 1, self.seqs[number], Mode.AUTOMATIC, self.site.hash,
            self.held[number], tuple(self.id(name) for name in names), Pose(x, y, 0.0),
            speed_mps, goal=self.id(goal), safety=safety, follows=follows))

    def decide(self):
        """Decide, apply, and return {robot: names granted in its row}."""
        self.now_s += 0.05
        rows = self.traffic.decide(self.now_s)
        self.keeper.apply_rows(rows)
        return {row[0]: tuple(self.site.node_names[node] for node in row[3]) for row in rows}

    def owned(self, number):
        return {self.site.node_names[node] for node in self.keeper.owned[number]}
