# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The one runner: every scenario, verification mode, sizing run and benchmark in virtual time.

In each step the events and actors act, the fleet works, and the observers look.
"""

from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from traceback import extract_tb
from typing import Callable, Iterator, List, Optional, Sequence, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.sim.actors.cast import Cast, with_plugins
from robot_swarm_orch.sim.actors.faulty_plugins import FaultyPlugins
from robot_swarm_orch.sim.actors.recovery_check import RecoveryCheck
from robot_swarm_orch.sim.checkers.stock_checks import StockChecker
from robot_swarm_orch.sim.engine.checkers.checker_set import CheckerClass
from robot_swarm_orch.sim.engine.options import STEP_S
from robot_swarm_orch.sim.engine.participants import Actor, Observer, Sampler
from robot_swarm_orch.sim.scenarios.actions import Director
from robot_swarm_orch.sim.scenarios.attention_check import CheckedEnding
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.sim.scenarios.checking import Checker
from robot_swarm_orch.sim.scenarios.clean_up import RestartsOnRequest
from robot_swarm_orch.sim.scenarios.encounters import EncounterLog
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.loading import SEED_MAX
from robot_swarm_orch.sim.scenarios.model import FINAL_STATES, Scenario, TimedOrder
from robot_swarm_orch.sim.scenarios.recording import Recorder
from robot_swarm_orch.sim.scenarios.result import OrderResult, PalletResult, Result, RobotResult
from robot_swarm_orch.sim.scenarios.stall_check import Ending
from robot_swarm_orch.types import OrderState

Progress = Callable[[float, int], None]

_CHECK_STEPS = 10
_SAMPLE_STEPS = 50
_ANSWER_STEPS = 30  # enough for the leader to answer a question


def run_scenario(scenario: Scenario, seed: Optional[int] = None, full: bool = False,
                 progress: Optional[Progress] = None) -> Result:
    """
    Run a scenario until its verdict is known, or with `full` until `duration_s`.

    `seed` replaces the scenario's. `progress` is called with the virtual time and the number of
    finished orders.
    """
    return Run(scenario, seed).finish(full, progress)


class Run:
    """
    One run of a scenario. An experiment adds to `actors` and `observers`.

    `finish` runs to a verdict. A measurement calls `advance` instead, and reads its observers.
    """

    def __init__(self, scenario: Scenario, seed: Optional[int] = None,
                 checkers: Sequence[CheckerClass] = CHECKERS):
        """Set up the fleet; checkers: of these, the ones that apply are run."""
        self._scenario, script = scenario, scenario.script
        self._seed = scenario.seed if seed is None else seed
        check(seed is None or 0 <= seed <= SEED_MAX,
              f'seed is {seed}: it must be from 0 to {SEED_MAX}')
        self.plugins = FaultyPlugins(self._seed) if script.actors.plugins else None
        if self.plugins is not None:
            script = replace(script, options=with_plugins(script.options, self.plugins))
        fleet = self.fleet = ScenarioFleet(replace(scenario, script=script), self._seed, checkers)
        self.director = Director(fleet, script)
        self.injector = self.director.injector
        self.cast = Cast(script.actors, self.injector)
        self.recovery = RecoveryCheck(self.cast, self.injector) if self.cast.clients else None
        self._checker = Checker(fleet, script.expectations, scenario.duration_s)
        self._recorder = Recorder(fleet)
        self._encounters = EncounterLog(fleet)
        self._has_crashed = False

        self.actors: List[Actor] = [self.director.act, self.cast.act]
        self.observers: List[Observer] = [self._encounters]
        if self.recovery is not None:
            self.observers.append(self.recovery)
        if script.actors.clean_up_from_s is not None:
            self.observers.append((CheckedEnding if script.actors.checks_attention else Ending)(
                fleet, script.actors.clean_up_from_s, self.director.add_written))
        if script.actors.restarts_on_request:
            self.observers.append(RestartsOnRequest(fleet, self.director.add_written))
        self.observers += [one for one in fleet.judges.members if isinstance(one, Observer)]

    def every(self, period_s: float, sample: Callable[[], object]) -> None:
        """Call a function after each step that ends at a multiple of a period."""
        self.observers.append(Sampler(self.fleet, period_s, sample))

    def step(self) -> None:
        """Let one step pass."""
        for act in self.actors:
            act()
        self.fleet.step()
        for observer in self.observers:
            observer.observe()

    def advance(self, duration_s: float, until: Callable[[], object] = lambda: False) -> None:
        """Let time pass, but only until a condition holds. Exceptions are not caught."""
        end_s = self.fleet.now_s + duration_s - STEP_S / 2
        while self.fleet.now_s < end_s and not until():
            self.step()

    def finish(self, full: bool = False, progress: Optional[Progress] = None,
               until: Callable[[], bool] = lambda: False) -> Result:
        """Run to the end, or until a condition holds; see `run_scenario`."""
        fleet = self.fleet
        while fleet.now_s < self._scenario.duration_s - 1e-6 and self._advance(_CHECK_STEPS):
            self._checker.update()
            if until() or not full and self._is_decided():
                break
            if fleet.steps % _SAMPLE_STEPS == 0:
                self._recorder.sample()
                if progress is not None:
                    progress(fleet.now_s, fleet.finished_orders)
                if not full and (fleet.judges.violations() or self._encounters.violations):
                    break
        self._recorder.sample(is_last=True)
        result = self._result()
        self.close()
        return result

    def _is_decided(self) -> bool:
        awaited = [one for one in self.observers if one.awaits]
        if awaited and not self._checker.has_failed:
            return all(one.is_over for one in awaited) and not self._checker.is_waiting
        return self._checker.is_decided

    def close(self) -> None:
        """End the processes of plugins, and free the event log and the cameras."""
        self.fleet.coordinators.plugins.close()
        if self.director.client is not None:
            self.director.client.log.close()
        if self.fleet.cameras is not None:
            self.fleet.cameras.close()

    def _advance(self, steps: int) -> bool:
        """Let time pass; return False once the code under test has crashed, which is a finding."""
        with self._catching():
            for _ in range(0, steps, self.fleet.stride):
                self.step()
        return not self._has_crashed

    @contextmanager
    def _catching(self) -> Iterator[None]:
        try:
            yield
        except Exception as error:
            frame = extract_tb(error.__traceback__)[-1]
            self.fleet.judges.failed(f'{Path(frame.filename).name}:{frame.lineno}', error)
            self._has_crashed = True

    def _why(self, subject: str) -> str:
        why = f'`swarm why {subject}` crashed'
        with self._catching():
            why = self.fleet.why(subject)
        return why

    def _result(self) -> Result:
        fleet, script = self.fleet, self._scenario.script
        time_s, checks = round(fleet.now_s, 2), self._checker.checks()
        findings: List[str] = []
        with self._catching():
            for observer in self.observers:
                findings += observer.findings()
        if time_s >= self._scenario.duration_s and not (findings or fleet.judges.violations()):
            findings += [f'{time_s:.2f} s: not_settled: the run reached its time limit before '
                         f'{one.awaits}'
                         for one in self.observers if one.awaits and not one.is_over]
        if fleet.finished_orders < len(fleet.history) and not self._has_crashed:
            with self._catching():
                for order_id in fleet.history:
                    fleet.ask_about(order_id)
                for _ in range(0, _ANSWER_STEPS, fleet.stride):
                    fleet.step()
        plugin_failures = [f'{at_s:.1f} s: {text}'
                           for at_s, text in fleet.coordinators.plugin_failures]
        if self.plugins is not None:  # these are meant to fail, and each failure must be reported
            findings += self.plugins.violations(len(plugin_failures))
            plugin_failures = []
        fleet.judges.finished()
        if script.check_log and self.director.client is not None and not self._has_crashed:
            with self._catching():
                self.director.client.log.read_all(fleet.world.site)
        orders = (*map(self._order, script.orders), *self._orders_of_clients())
        robots = tuple(map(self._robot, fleet.robots))
        stock = fleet.judges.get(StockChecker)
        checkers = (*fleet.judges.names(), *(one.name for one in self.observers if one.name))
        return Result(
            self._scenario, self._seed, time_s, checks,
            (*fleet.judges.violations(), *findings), orders, robots,
            tuple(self.director.log), self.director.skipped,
            round(fleet.world.truth.driven_m, 2), tuple(self._recorder.samples),
            tuple(plugin_failures), self._encounters.result(), self._pallets(),
            () if stock is None else tuple(stock.excused()),
            tuple(f'{fault.at_s:.1f} s: {fault.kind}' for fault in self.injector.missed),
            tuple(dict.fromkeys(checkers)))

    def _pallets(self) -> Optional[Tuple[PalletResult, ...]]:
        pallets = self.fleet.world.pallets
        return None if pallets is None else tuple(
            PalletResult(one.label, None, spot.name) if spot.is_robot
            else PalletResult(one.label, spot.name, None)
            for one in sorted(pallets.on_site(), key=str) if (spot := one.spot) is not None)

    def _state(self, timed: TimedOrder) -> OrderState:
        history = self.fleet.history.get(timed.order.order_id)
        return history[-1][1] if history else OrderState.UNKNOWN

    def _order(self, timed: TimedOrder) -> OrderResult:
        name, state = timed.order.order_id, self._state(timed)
        history = tuple((round(time_s, 2), one.name, robot)
                        for time_s, one, robot in self.fleet.history.get(name, ()))
        return OrderResult(
            name, state.name, next((robot for *_, robot in reversed(history) if robot), ''),
            timed.at_s, history[-1][0] if state in FINAL_STATES else None,
            '' if state == OrderState.DONE else self._why(name), history)

    def _orders_of_clients(self) -> Iterator[OrderResult]:
        """Yield the orders of the random clients, as far as those know them."""
        clients = self.cast.clients
        if clients is None:
            return
        submitted_s = {call.key: call.called_s for call in reversed(clients.history)}
        for name in clients.orders:
            _, state = clients.newest.get(name, (0, OrderState.UNKNOWN))
            yield OrderResult(name, state.name, '', round(submitted_s[name], 2), None, '', ())

    def _robot(self, name: str) -> RobotResult:
        fleet, recorder, index = self.fleet, self._recorder, self.fleet.world.index_of[name]
        return RobotResult(name, fleet.nearest_place(name), float(fleet.world.battery[index]),
                           float(recorder.battery_min[index]),
                           round(float(recorder.waited_s[index]), 2), self._why(name))
