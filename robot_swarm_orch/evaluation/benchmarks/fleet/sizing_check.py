# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Checks the newest result of `swarm size` against runs that do not share its simplifications.

dds: the recommended fleet as ROS processes with lidars and three coordinators, on simulation time.
Its batteries outlast the run, so it is compared with the throughput while no robot charges.
charging: that fleet in virtual time, with batteries that do not run ahead. To save time, they may
be smaller than those of the sizing; the prediction is then measured again.

Both keep a backlog of orders from another seed than the sizing.
"""

from collections import defaultdict
from dataclasses import replace
from math import inf
import os
from pathlib import Path
from typing import Any, List, Tuple

from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import SizingOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.harness import quiet_collector, tell
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.evaluation.demo.options import DemoOptions
from robot_swarm_orch.evaluation.demo.orders import OrderDesk
from robot_swarm_orch.evaluation.demo.run import Demo
from robot_swarm_orch.evaluation.trials.demo_client import DemoClient
from robot_swarm_orch.sim.client import Client
from robot_swarm_orch.sim.sizing.capacity import CapacityCurve
from robot_swarm_orch.sim.sizing.fleet import SizedFleet
from robot_swarm_orch.sim.sizing.measurement import FINE, measure, Run, throughput_of
from robot_swarm_orch.sim.sizing.settings import SizingSettings
from robot_swarm_orch.sim.sizing.study import make_study
from robot_swarm_orch.site.loading import read_site
from robot_swarm_orch.types import Order, OrderKind, OrderStatus
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.editor_files import EditorFiles

TOLERANCE = 0.05


class Backlog:
    """A study's trips as an `OrderStream`."""

    def __init__(self, study: Any, robots: int):
        """Deal them from a seed of its own."""
        self._trips = enumerate(study.demand.trips(study.settings.seed + 1))
        self._backlog = max(10, robots // 4)

    def refill(self, waiting: int) -> List[Order]:
        """Return the orders that fill the backlog."""
        trips = [next(self._trips) for _ in range(self._backlog - waiting)]
        return [Order(f'o{number}', f'o{number}', OrderKind.MOVE, *trip) for number, trip in trips]


def over_dds(options: SizingOptions, study: Any, result: Document, folder: Path
             ) -> Tuple[float, float]:
    """Return predicted and measured orders per hour."""
    settings, usual, robots = study.settings, SizingSettings(), result['robots']
    if study.robot_type or settings.vda5050_share or (
            settings.pick_s, settings.speed_mps, settings.acceleration_mps2) != (
            settings.drop_s, usual.speed_mps, usual.acceleration_mps2):
        raise ConfigError('the DDS fleet has the default robot, and equal times for pick and drop')
    completions = defaultdict(list)

    class Desk(OrderDesk):
        def refill(self, now_s: float, ros_s: float = 0.0) -> None:
            super().refill(now_s)  # without deadlines

        def hear(self, now_s: float, status: OrderStatus) -> None:
            before = len(self.done_s)
            super().hear(now_s, status)
            if len(self.done_s) > before:
                completions[status.robot].append(now_s)

    demo: Any = Demo(DemoOptions(
        robots=robots, duration_s=options.duration_s, faults='none', out=str(folder),
        site_file=options.file, domain=int(os.environ['ROS_DOMAIN_ID']), start_timeout_s=600.0,
        handling_s=settings.pick_s, simulation_time=True, speed=inf), DemoClient)
    backlog: Any = Backlog(study, robots)
    demo.evidence.desk = Desk(backlog)
    evidence = demo.run()
    done_s = sorted(evidence.desk.done_s.values())
    if evidence.trouble or len(done_s) <= 2 * robots + 4:
        raise BenchFailed('; '.join(evidence.trouble)
                          or f'only {len(done_s)} orders: raise --duration')
    rate, error = throughput_of(list(completions.values()), done_s[robots + 3], evidence.end_s)
    tell(f'{len(done_s)} orders, standard error {error:.1%}, {evidence.cpu_s:.0f} s of CPU')
    return result['peak_per_hour'], rate


def with_charging(options: SizingOptions, study: Any, result: Document) -> Tuple[float, float]:
    """Return predicted and measured orders per hour."""
    robots, scale = result['robots'], options.battery_h / study.settings.battery_h
    study = replace(study, settings=replace(
        study.settings, battery_h=options.battery_h, charge_h=scale * study.settings.charge_h))
    predicted = result['per_hour'] if scale == 1.0 else CapacityCurve(
        [measure(study, Run(FINE, robots))]).sustained(robots)
    sized = SizedFleet(study, robots)
    fleet = sized.run.fleet
    fleet.client = Client(fleet.site, 0, robots, stream=Backlog(study, robots))
    sized.run.advance(300.0)
    charge = fleet.world.battery.mean()
    sized.run.advance(options.duration_s)
    done = fleet.client.done_between(300.0, fleet.now_s)
    tell(f'{done} orders with {len(sized.chargers)} chargers; the mean charge went from '
         f'{charge:.0%} to {fleet.world.battery.mean():.0%}')
    return predicted, 3600.0 * done / options.duration_s


def build_report(options: SizingOptions, folder: Path) -> Document:
    """Run one check."""
    result = next((one for one in EditorFiles.beside(Path(options.file)).results()
                   if one['kind'] == 'sizing' and one['robots'] and not one['orders_file']
                   and not one.get('factsheet_file')), None)
    if result is None:
        raise ConfigError(f'no fleet is recommended yet: run `swarm size {options.file} --rate N`')
    study = make_study(read_site(options.file), SizingSettings(**result['settings']))
    quiet_collector()
    predicted, measured = (over_dds(options, study, result, folder) if options.check == 'dds'
                           else with_charging(options, study, result))
    deviation = measured / predicted - 1.0
    return {'robots': result['robots'], 'predicted_per_hour': predicted,
            'measured_per_hour': measured, 'deviation': deviation,
            'broken': above('deviation', abs(deviation), TOLERANCE)}
