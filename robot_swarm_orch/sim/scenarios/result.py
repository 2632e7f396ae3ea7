# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The result of a scenario run, as values and as text."""

from collections import Counter
from dataclasses import asdict, dataclass, field
from textwrap import wrap
from typing import Iterator, List, Optional, Tuple, TYPE_CHECKING

from robot_swarm_orch.sim.scenarios.model import Scenario
from robot_swarm_orch.util.documents import Document

if TYPE_CHECKING:
    import numpy as np
    from robot_swarm_orch.perception.onboard.detector import Thing

MET, FAILED, UNDECIDED = 'met', 'failed', 'undecided'
_LINES_MAX = 8
_LINE_WIDTH = 99
SYNTHETIC = ('The bundled detectors were trained on synthetic images from this same renderer: '
             'this shows the pipeline, not accuracy in the real world.')


@dataclass(frozen=True)
class Check:
    """The outcome of one expectation for one robot or order."""

    subject: str
    text: str
    outcome: str  # met, failed, or undecided after another failure
    time_s: float
    found: str  # what was the case instead


@dataclass(frozen=True)
class OrderResult:
    """An order at the end of a run."""

    order_id: str
    state: str  # name of an OrderState
    robot: str
    submitted_s: float
    ended_s: Optional[float]
    why: str  # as `swarm why`; empty if it is DONE
    history: Tuple[Tuple[float, str, str], ...]  # time, state, robot


@dataclass(frozen=True)
class RobotResult:
    """A robot at the end of a run."""

    name: str
    near: str  # place or node
    battery: float
    battery_min: float
    waited_s: float
    why: str


@dataclass(frozen=True)
class PalletResult:
    """Where a pallet really is at the end of a run: at a place or on a robot."""

    load_id: Optional[str]  # None without a label
    place: Optional[str]
    robot: Optional[str]


@dataclass(frozen=True)
class EventResult:
    """An event that took place."""

    time_s: float
    text: str
    rejection: str = ''  # why the leader rejected the command


@dataclass(frozen=True)
class Sample:
    """The true state of all robots at one time, in the order of `Result.robots`."""

    time_s: float
    x_m: Tuple[float, ...]
    y_m: Tuple[float, ...]
    battery: Tuple[float, ...]
    activity: Tuple[str, ...]  # driving, waiting, working, charging, idle or offline


@dataclass(frozen=True)
class Frame:
    """A camera image and what the detector found in it."""

    robot: str
    time_s: float
    things: Tuple['Thing', ...]
    blocked_by: str  # the class that blocks the lane, if one does
    pixels: 'np.ndarray' = field(repr=False, compare=False)


@dataclass(frozen=True)
class Encounters:
    """What happened between robots and people."""

    gap_min_m: float  # between any footprint and any person; negative: they overlapped
    events: Tuple[EventResult, ...]
    frame: Optional[Frame]  # the first in which a person blocked a lane


@dataclass(frozen=True)
class Result:
    """What happened in a run; times are virtual seconds since its start."""

    scenario: Scenario = field(compare=False)
    seed: int
    time_s: float
    checks: Tuple[Check, ...]
    violations: Tuple[str, ...]  # of invariants
    orders: Tuple[OrderResult, ...]
    robots: Tuple[RobotResult, ...]
    events: Tuple[EventResult, ...]
    events_skipped: int  # due after the run ended
    driven_m: float
    samples: Tuple[Sample, ...] = field(repr=False)
    plugin_failures: Tuple[str, ...] = ()  # the default decided instead
    encounters: Optional[Encounters] = None  # None without people
    pallets: Optional[Tuple[PalletResult, ...]] = None  # None unless they are simulated
    excused: Tuple[str, ...] = ()  # wrong deliveries and records that the fleet could not notice
    faults_missed: Tuple[str, ...] = ()  # injected, but found nothing to hit
    checkers: Tuple[str, ...] = ()  # the names of the invariant checkers that ran

    @property
    def passed(self) -> bool:
        """Return whether all expectations were met, all invariants held and no plugin failed."""
        return not (self.violations or self.plugin_failures) and all(
            check.outcome == MET for check in self.checks)

    def summary(self) -> str:
        """Return the verdict that `swarm simulate` prints."""
        return '\n'.join(_summary(self))

    def to_dict(self) -> Document:
        """Return everything but the samples, as the option --json prints it."""
        return {'scenario': self.scenario.name, 'passed': self.passed, 'seed': self.seed,
                'time_s': self.time_s, 'driven_m': self.driven_m,
                'violations': list(self.violations), 'events_skipped': self.events_skipped,
                'plugin_failures': list(self.plugin_failures),
                **({} if self.encounters is None else {'encounters': {
                    'gap_min_m': self.encounters.gap_min_m,
                    'events': [asdict(event) for event in self.encounters.events]}}),
                **({} if self.pallets is None else {
                    'pallets': [asdict(pallet) for pallet in self.pallets],
                    'excused': list(self.excused)}),
                **({'faults_missed': list(self.faults_missed)} if self.faults_missed else {}),
                **{key: [asdict(item) for item in getattr(self, key)]
                   for key in ('checks', 'orders', 'robots', 'events')},
                'checkers': list(self.checkers)}


def headline(result: Result) -> str:
    """Return the verdict in one line."""
    done = sum(order.state == 'DONE' for order in result.orders)
    orders = f'{done} of {len(result.orders)} orders done, ' if result.orders else ''
    excused = f', excused differences: {len(result.excused)}' if result.excused else ''
    outcomes = Counter(check.outcome for check in result.checks)
    return (f'{"PASS" if result.passed else "FAIL"} {result.scenario.name} (seed {result.seed}) '
            f'after {result.time_s:.1f} s: {orders}{outcomes[MET]} of {len(result.checks)} checks '
            f'met, invariants {"violated" if result.violations else "held"}{excused}')


def _summary(result: Result) -> Iterator[str]:
    yield headline(result)
    if result.encounters is not None:
        yield (f'People (least gap to a robot: {result.encounters.gap_min_m:.2f} m)'
               + ':' * bool(result.encounters.events))
        yield from (f'  {one.time_s:.1f} s: {one.text}' for one in result.encounters.events)
    if any(robot.config.camera for robot in result.scenario.script.robots):
        yield SYNTHETIC
    yield from _part('Violated', list(result.violations))
    yield from _part('Failed', [f'{check.time_s:.1f} s: expected that {check.text}, but '
                                f'{check.found}' for check in result.checks
                                if check.outcome == FAILED])
    yield from _part('Rejected commands', [f'{event.time_s:.1f} s: {event.text}: {event.rejection}'
                                           for event in result.events if event.rejection])
    yield from _part('Faults that found nothing to hit', list(result.faults_missed))
    yield from _part('Plugin failures', list(result.plugin_failures))
    yield from _part('Orders not done', [order.why for order in result.orders if order.why])
    yield from _part('Excused differences (the fleet could not know)', list(result.excused))
    yield from _part('Pallets', [
        f'{one.load_id or "a pallet without a label"} is '
        + (f'on {one.robot}' if one.robot else f'at {one.place}') for one in result.pallets or ()])
    if not result.passed:
        yield from _part('Robots', [
            f'{robot.why} [near {robot.near}, battery {100.0 * robot.battery:.0f} %]'
            for robot in sorted(result.robots, key=lambda robot: -robot.waited_s)])
        profiled = {robot.name for robot in result.scenario.script.robots if robot.lidars}
        if any(robot.name in profiled and 'lidar' in robot.why for robot in result.robots):
            yield ('A 2D lidar with almost no echo counts as covered: the site needs `racks` or '
                   'walls within its range.')
    if result.events_skipped:
        yield (f'The run ended before {result.events_skipped} of the events; --full runs to '
               'duration_s.')
    yield from wrap(f'Checkers that ran: {", ".join(result.checkers) or "none"}', _LINE_WIDTH,
                    subsequent_indent='  ')


def _part(title: str, lines: List[str]) -> Iterator[str]:
    if lines:
        yield f'{title}:'
    yield from (f'  {line}' for line in lines[:_LINES_MAX])
    if len(lines) > _LINES_MAX:
        yield f'  and {len(lines) - _LINES_MAX} more; --json lists all'
