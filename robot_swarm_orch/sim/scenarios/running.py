# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Runs a scenario in virtual time until its verdict is known."""

from contextlib import contextmanager
from pathlib import Path
from traceback import extract_tb
from typing import Callable, Iterator, Optional, Tuple

from robot_swarm_orch.config import check
from robot_swarm_orch.sim.scenarios.actions import Director
from robot_swarm_orch.sim.scenarios.checking import Checker
from robot_swarm_orch.sim.scenarios.encounters import EncounterLog
from robot_swarm_orch.sim.scenarios.fleet import Checkers, ScenarioFleet
from robot_swarm_orch.sim.scenarios.invariants import DeliveryChecker, ScenarioCheckers
from robot_swarm_orch.sim.scenarios.loading import SEED_MAX
from robot_swarm_orch.sim.scenarios.model import FINAL_STATES, Scenario, TimedOrder
from robot_swarm_orch.sim.scenarios.recording import Recorder
from robot_swarm_orch.sim.scenarios.result import OrderResult, PalletResult, Result, RobotResult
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
    """One run of a scenario; checkers: what makes the invariant checkers of the fleet."""

    def __init__(self, scenario: Scenario, seed: Optional[int] = None,
                 checkers: Checkers = ScenarioCheckers):
        """Set up the fleet."""
        self._scenario = scenario
        self._seed = scenario.seed if seed is None else seed
        check(0 <= self._seed <= SEED_MAX, f'seed is {seed}: it must be from 0 to {SEED_MAX}')
        self.fleet = ScenarioFleet(scenario, self._seed, checkers)
        self._director = Director(self.fleet, scenario.script)
        self._checker = Checker(self.fleet, scenario.script.expectations, scenario.duration_s)
        self._recorder = Recorder(self.fleet)
        self._encounters = EncounterLog(self.fleet)
        self._has_crashed = False

    @property
    def director(self) -> Director:
        """Return what carries out the events."""
        return self._director

    def finish(self, full: bool = False, progress: Optional[Progress] = None,
               until: Callable[[], bool] = lambda: False) -> Result:
        """Run to the end, or until a condition holds; see `run_scenario`."""
        fleet = self.fleet
        while fleet.now_s < self._scenario.duration_s - 1e-6 and self._advance(_CHECK_STEPS):
            self._checker.update()
            if until() or not full and self._checker.is_decided:
                break
            if fleet.steps % _SAMPLE_STEPS == 0:
                self._recorder.sample()
                if progress is not None:
                    progress(fleet.now_s, fleet.finished_orders)
                if not full and (fleet.judges.violations() or self._encounters.violations):
                    break
        self._recorder.sample(is_last=True)
        result = self._result()
        fleet.plugins.close()
        if self._director.client is not None:
            self._director.client.log.close()
        if fleet.cameras is not None:
            fleet.cameras.close()
        return result

    def _advance(self, steps: int, acts: bool = True) -> bool:
        """Let time pass; return False once the code under test has crashed, which is a finding."""
        with self._catching():
            for _ in range(0, steps, self.fleet.stride):
                if acts:
                    self._director.act()
                self.fleet.step()
                self._encounters.update()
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
        if fleet.finished_orders < len(fleet.history) and not self._has_crashed:
            for order_id in fleet.history:
                fleet.ask_about(order_id)
            self._advance(_ANSWER_STEPS, acts=False)
        if isinstance(fleet.judges.order, DeliveryChecker):
            fleet.judges.order.close([one.order.order_id for one in script.orders
                                      if self._state(one) == OrderState.DONE])
        if script.check_log and self._director.client is not None and not self._has_crashed:
            with self._catching():
                self._director.client.log.read_all(fleet.world.site)
        orders = tuple(map(self._order, script.orders))
        robots = tuple(map(self._robot, fleet.robots))
        return Result(
            self._scenario, self._seed, time_s, checks,
            (*fleet.judges.violations(), *self._encounters.violations), orders, robots,
            tuple(self._director.log), self._director.skipped,
            round(fleet.world.truth.driven_m, 2), tuple(self._recorder.samples),
            tuple(f'{at_s:.1f} s: {text}' for at_s, text in fleet.plugin_failures),
            self._encounters.result(), self._pallets(),
            () if fleet.judges.stock is None else tuple(fleet.judges.stock.excused()))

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

    def _robot(self, name: str) -> RobotResult:
        fleet, recorder, index = self.fleet, self._recorder, self.fleet.world.index_of[name]
        return RobotResult(name, fleet.nearest_place(name), float(fleet.world.battery[index]),
                           float(recorder.battery_min[index]),
                           round(float(recorder.waited_s[index]), 2), self._why(name))
