# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A real coordinator in virtual time, with robots that finish each command without moving."""

from collections import Counter
from random import Random
from typing import Callable, List, Optional

from robot_swarm_orch.config import CoordinatorConfig, RobotConfig
from robot_swarm_orch.coordinator.replica import Replica
from robot_swarm_orch.domain.bids import Bid, CallForBids
from robot_swarm_orch.domain.load_reports import Finding, LoadReport
from robot_swarm_orch.domain.operator_commands import AuditNote
from robot_swarm_orch.edge.reservation.authority import AuthorityBook
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.raft import MemoryStore
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.site import Site
from robot_swarm_orch.types import Ack, Command, CommandKind, Outcome, Pose, Report

ACTION = 'scan'  # the one that the robots can do
_STEP_S = 1.0
_STEPS_MAX = 2000
_EPOCH_S = 1.8e9
_FAILURE_RATE, _PICK_FAILURE_RATE = 0.02, 0.2


class _Robot:
    """Stays on its node, and ends a command one step after it has received it."""

    def __init__(self, name: str, node: int, site: Site, rng: Random):
        self.book = AuthorityBook(name, site.hash, 1)
        self.command: Optional[Command] = None
        x_m, y_m = site.xy[node].tolist()
        self._name, self._site, self._rng, self._pose = name, site, rng, Pose(x_m, y_m, 0.0)
        self._node, self._seq, self._is_carrying = node, 0, False

    def finish(self) -> Optional[Ack]:
        command, self.command = self.command, None
        if command is None or command.seq <= self._seq:
            return None
        self._seq = command.seq
        rate = _PICK_FAILURE_RATE if command.kind == CommandKind.PICK else _FAILURE_RATE
        fails = not self._is_carrying and self._rng.random() < rate
        if not fails and command.kind in (CommandKind.PICK, CommandKind.DROP):
            self._is_carrying = command.kind == CommandKind.PICK
        reason = f'fault{command.command_id}'
        if command.kind == CommandKind.PICK:
            reason = self._rng.choice((reason, LoadReport(Finding.NO_LOAD).reason,
                                       LoadReport(Finding.WRONG_LOAD, reason).reason))
        return Ack(self._name, 1, command.command_id, command.trace_id, command.term, command.seq,
                   command.seq, Outcome.FAILED if fails else Outcome.DONE, reason if fails else '')

    def bid(self, call: CallForBids) -> Bid:
        return Bid(self._name, 1, call.term, call.seq, self._node, (), 0.95, 1000.0, (ACTION,))

    def report(self) -> Report:
        seq, mode, held, wanted = self.book.report()
        return Report(self._name, 1, seq, mode, self._site.hash, held, wanted, self._pose,
                      command_seq=self._seq, carrying=self._is_carrying, battery=0.95)


class InstantFleet:
    """One leader, and a robot on each of some nodes. `counts` has its metrics and answers."""

    def __init__(self, site: Site, nodes: List[int], remembered: int, rng: Random):
        """Elect the leader. remembered: its `orders_remembered`."""
        config = CoordinatorConfig(
            voters=('c1',), tick_s=0.1, heartbeat_s=0.5, election_min_s=2.0, election_max_s=4.0,
            lease_s=10.0, robot_silent_s=30.0, snapshot_entries=100, orders_remembered=remembered,
            bid_period_s=5.0, status_period_s=5.0, allocation_period_s=2.0, traffic_period_s=1.0,
            drop_wait_s=4.0)
        placement = tuple((f'r{number}', node) for number, node in enumerate(nodes))
        self.robots = {name: _Robot(name, node, site, rng) for name, node in placement}
        self.now_s = _EPOCH_S
        self.counts: Counter[str] = Counter()
        planner = Planner(site, RobotConfig())
        for place in site.places.values():  # otherwise this cache fills slowly, like a leak
            planner.table(place.node).finish()
        self.replica = Replica(config, site, RobotConfig(), MemoryStore(), rng, planner,
                               placement=placement, ros_time=lambda: self.now_s, group_id=1,
                               count=lambda name: self.counts.update([name]))
        self.run_until(lambda: all(map(self.replica.state.is_idle, self.robots)), 'robots join')

    def operate(self, command: object) -> None:
        """Send an operator command."""
        self.replica.operate(self.now_s, command, object())

    def flush_log(self) -> None:
        """Replace the entries of the Raft log by equal ones, up to a snapshot."""
        index = self.replica.state.index

        def is_flushed() -> bool:
            if self.replica.raft.log.base_index > index:
                return True
            for _ in range(self.replica.config.snapshot_entries):
                self.replica.operate(self.now_s, AuditNote('filler', ''), None)
                self._deliver()
            return False
        self.run_until(is_flushed, 'a snapshot')

    def run_until(self, holds: Callable[[], object], what: str) -> None:
        """Step until a condition holds; raise BenchFailed if it never does."""
        for _ in range(_STEPS_MAX):
            if holds():
                return
            self.step()
        raise BenchFailed(f'not reached within {_STEPS_MAX} steps: {what}')

    def step(self) -> None:
        """Let the robots answer and report, and the leader decide."""
        self.now_s += _STEP_S
        self.replica.tick(self.now_s)
        for robot in self.robots.values():
            if ack := robot.finish():
                self.replica.hear_ack(self.now_s, ack)
            self.replica.hear_report(self.now_s, robot.report())
        while self._deliver():
            pass

    def _deliver(self) -> bool:
        """Pass on the leader's outputs; return whether it may have more."""
        outputs = self.replica.poll(self.now_s)
        for grant in outputs.grants:
            self.robots[grant.robot].book.hear(grant, True)
        for command in outputs.commands:
            self.robots[command.robot].command = command
        for name in outputs.call.robots if outputs.call else ():
            self.replica.hear_bid(self.now_s, self.robots[name].bid(outputs.call))
        self.counts.update('commands.done' if is_done else 'commands.refused'
                           for _, is_done, _ in outputs.answers)
        return bool(outputs.statuses)
