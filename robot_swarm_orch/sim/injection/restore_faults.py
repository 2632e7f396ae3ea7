# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Loses all coordinators, and restores them from a backup as `upgrade_and_backup.md` says.

Meanwhile the client sends each of its orders again, whatever it was told, like one that replays
its outbox.
"""

from random import Random
from typing import List, Optional, Tuple

from robot_swarm_orch.coordinator.replication.restore import as_new_group
from robot_swarm_orch.coordinator.replication.stored_log import StoredLog
from robot_swarm_orch.coordinator.state import saga
from robot_swarm_orch.coordinator.state.records import OrderRecord
from robot_swarm_orch.domain.operator_commands import Enrolment, Pause, Settlement, Stranding
from robot_swarm_orch.domain.recovery import DONE, PlanRecovery, STOCK_DIFFERENCE
from robot_swarm_orch.sim import by_hand
from robot_swarm_orch.sim.checkers.execution_checks import ExecutionChecker
from robot_swarm_orch.sim.disk import SimDisk
from robot_swarm_orch.sim.injection.console import Waiting
from robot_swarm_orch.sim.injection.floor_worker import FloorWorker
from robot_swarm_orch.sim.injection.injector import Fault, Injector, NoTarget, one_of
from robot_swarm_orch.sim.injection.kinds import drawn
from robot_swarm_orch.sim.processes import MortalJournal
from robot_swarm_orch.types import Mode, Order

RESENDS_S = 12.0
"""The client has sent everything again within this time after a restore."""

_NOTICE_S = 3.0  # a vehicle that senses its load has reported by then that it is gone


class Restores:
    """
    The backups of a run, and the operator who restores one.

    `resent` counts the orders that were sent again, and `resent_executed` those of them that a
    robot had begun and that the backup lacks.
    """

    def __init__(self, injector: Injector):
        """Have no backup yet."""
        self.backups: List[Tuple[float, StoredLog]] = []
        self.resent = self.resent_executed = 0
        self._injector, self._fleet, self._console = injector, injector.fleet, injector.console
        self._floor = FloorWorker(self._fleet, self._console)
        self._executions = self._fleet.judges[ExecutionChecker]
        self._fleet.names_groups = True  # robots have to tell the clusters apart
        self._routine: Optional[Waiting[None]] = None
        self._outbox: List[Tuple[float, Order]] = []
        self._count, self._are_lost = 0, False
        injector.each_step.append(self._step)

    def begin(self, fault: Fault, rng: Random, keeps_journals: bool, enrols: bool = True) -> str:
        """Lose the coordinators now, even in the middle of another restore."""
        made_s, backup = one_of(self.backups[:1] + self.backups, rng)  # the oldest loses most
        self._injector.kept_down.update(self._fleet.hosts)
        for name in self._fleet.hosts:
            self._fleet.kill_replica(name)
        self._outbox, self._are_lost = [], True
        self._routine = (self._restore(backup, fault.lasts_s, rng, keeps_journals) if enrols
                         else self._restore_only(backup, fault.lasts_s))
        return f'the backup of {made_s:.2f} s, after {fault.lasts_s:.2f} s'

    def _step(self) -> None:
        if self._are_lost:  # a scenario may restart a coordinator that it had killed before
            for name in list(self._fleet.replicas):
                self._fleet.kill_replica(name)
        if self._routine is not None and next(self._routine, self) is self:
            self._routine = None
        leader, fleet = self._console.leader(), self._fleet
        while leader and self._outbox and self._outbox[-1][0] <= fleet.now_s:
            _, order = self._outbox.pop()
            self.resent += 1
            self.resent_executed += (order.order_id in self._executions.touched
                                     and leader.state.order(order.order_id) is None)
            fleet.coordinators.receive(leader.config.node_id, 'submit', order)

    def _restore(self, backup: StoredLog, outage_s: float, rng: Random,
                 keeps_journals: bool) -> Waiting[None]:
        fleet, console = self._fleet, self._console
        yield from console.wait(outage_s)
        for robot in () if keeps_journals else list(fleet.robots.values()):
            fleet.kill_robot(robot.name)
            robot.journal = MortalJournal()
            fleet.restart_robot(robot.name)
        self._start_from(backup)
        # Half of the orders come at once, before any robot can have reported.
        self._outbox = sorted(
            ((fleet.now_s + max(0.0, rng.uniform(-RESENDS_S, RESENDS_S)), order)
             for order in fleet.submitted), key=lambda due: -due[0])
        yield from console.insist(Pause('', '', True))
        yield from self._enrol_all()
        for robot in fleet.robots:
            yield from self._settle_load(robot)
        yield from self._check_reported_work()
        for name in (*fleet.robots, ''):  # an enrolled robot without an order waits for this
            yield from console.insist(Pause(name, '', False))
        self._injector.note('the restored fleet is back at work')

    def _restore_only(self, backup: StoredLog, outage_s: float) -> Waiting[None]:
        """Carry the robots off the floor, since they reserve nothing, and switch them all on."""
        fleet, floor = self._fleet, self._floor
        yield from self._console.wait(outage_s)
        yield from self._console.wait(until=lambda: all(
            floor.is_stopped(name) and not floor.is_handling(name) for name in fleet.robots))
        for name in fleet.robots:
            floor.take_away(name)
            self._injector.restart_robot(name)
        self._start_from(backup)

    def _start_from(self, backup: StoredLog) -> None:
        fleet, self._count, self._are_lost = self._fleet, self._count + 1, False
        first = as_new_group(backup, f'restore {self._count}')
        fleet.judges.restored(first.snapshot, first.backup_index)
        for name, host in fleet.hosts.items():
            host.disk, host.store = host.disk and SimDisk(), None
            host.open_store().save(first.hard_state, (), first.snapshot)
            host.lose_program()
            self._injector.kept_down.discard(name)
            fleet.start_replica(name)

    def _enrol_all(self) -> Waiting[None]:
        """Carry each robot back to where it started, once all have stopped and want to join."""
        fleet, console, floor = self._fleet, self._console, self._floor
        yield from console.wait(until=lambda: all(
            self._mode_of(name) == Mode.JOINING and floor.is_stopped(name)
            and not floor.is_handling(name) for name in fleet.robots))
        for name, node in fleet.placement:
            by_hand.set_down(fleet.world, name, node)
        for name, node in fleet.placement:
            yield from console.insist(Enrolment(name, node), lambda state: (
                state.keeper.enrolled[state.keeper.numbers[name]]))
        yield from console.wait(until=lambda: all(
            self._mode_of(name) == Mode.AUTOMATIC for name in fleet.robots))

    def _mode_of(self, robot: str) -> Optional[Mode]:
        agent = self._fleet.robots[robot].agent
        return None if agent is None else agent.book.mode

    def _settle_load(self, robot: str) -> Waiting[None]:
        """Say where the load of a robot's order truly is, and take any other load off it."""
        world, console = self._fleet.world, self._console
        state = yield from console.state()
        order = state.live.get(state.robots[robot].order_id)
        where = order and self._executions.whereabouts(order.order_id, order.place('pick'))
        is_unloaded = self._floor.carries(robot) and where != robot
        if is_unloaded:
            world.unload_by_hand(world.index_of[robot], None)
        if order is not None and order.state in saga.IN_DOUBT:
            order_id, doubt = order.order_id, order.state
            yield from console.insist(_answer(order, where), lambda state: (
                order_id not in state.live or state.live[order_id].state != doubt))
        if is_unloaded and robot in self._fleet.bought:
            yield from self._restart_if_loaded(robot)

    def _restart_if_loaded(self, vehicle: str) -> Waiting[None]:
        """Restart the adapter of an emptied vehicle that still counts as loaded, as `why` says."""
        fleet = self._fleet

        def is_empty() -> bool:
            report = fleet.robots[vehicle].report
            return report is None or not report.carrying
        yield from self._console.wait(_NOTICE_S, is_empty)
        if not is_empty():
            fleet.kill_robot(vehicle)
            fleet.restart_robot(vehicle)

    def _check_reported_work(self) -> Waiting[None]:
        yield from self._console.state()
        leader = self._console.leader()
        assert leader is not None
        answers = [PlanRecovery(incident.robot, load_is=DONE)
                   for incident in leader.plan_recovery(PlanRecovery()).incidents
                   if incident.kind == STOCK_DIFFERENCE]
        for command in [one.confirmed(leader.plan_recovery(one).confirmation, '')
                        for one in answers]:
            yield from self._console.ask(command)


def _answer(order: OrderRecord, where: Optional[str]) -> object:
    """Return the command for an order in doubt; a load that has left its robot is delivered."""
    if order.state != saga.State.PICK_IN_DOUBT:
        return Settlement(order.robot, where != order.robot)
    if where in (None, order.robot):
        return Settlement(order.robot, where is not None)
    return Stranding(order.robot, order.place('drop'))


@drawn(is_mixed=False)
def back_up(injector: Injector, fault: Fault, rng: Random) -> str:
    """Copy the log of any coordinator."""
    name = injector.any_coordinator(rng)
    if injector.fleet.replicas[name].state.robots.keys() != injector.fleet.robots.keys():
        raise NoTarget
    log = StoredLog(*injector.fleet.hosts[name].stored())
    injector.part(Restores).backups.append(
        (injector.fleet.now_s, log._replace(entries=tuple(log.entries))))
    return name


@drawn(lasts='outage_s', is_mixed=False)
def restore_backup(injector: Injector, fault: Fault, rng: Random) -> str:
    """Lose all coordinators, restore any backup, and send all orders again."""
    return injector.part(Restores).begin(fault, rng, keeps_journals=True)


@drawn(lasts='outage_s', is_mixed=False)
def restore_without_journals(injector: Injector, fault: Fault, rng: Random) -> str:
    """Do the same, with all journals of robots lost too."""
    return injector.part(Restores).begin(fault, rng, keeps_journals=False)


@drawn(lasts='outage_s', is_mixed=False)
def restore_without_enrolling(injector: Injector, fault: Fault, rng: Random) -> str:
    """Lose all coordinators, carry the robots off the floor, and restore any backup."""
    return injector.part(Restores).begin(fault, rng, keeps_journals=True, enrols=False)


RESTORING = (restore_backup.name, restore_without_journals.name, restore_without_enrolling.name)
