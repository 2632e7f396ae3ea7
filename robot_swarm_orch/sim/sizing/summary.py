# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The result of a sweep as a document: what the editor and `swarm size` show and keep."""

from dataclasses import asdict
from typing import List, Optional, Sequence

from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.sim.sizing.capacity import CapacityCurve
from robot_swarm_orch.sim.sizing.measurement import Measurement, PACED, SCARCE
from robot_swarm_orch.sim.sizing.search import best_fleet, recommended
from robot_swarm_orch.sim.sizing.study import Study
from robot_swarm_orch.util.documents import Document
from robot_swarm_orch.util.wording import counted, joined

_CONGESTED = 0.05  # share of the robots' time from which waiting for each other matters
_TIGHT = 0.9  # utilization above which a fleet has hardly any reserve
_UNCERTAIN = 0.03  # relative standard error from which a result states it
_FEW_ROBOTS = 3  # with so few, the absence of one is not evened out by the others


def rows_of(done: Sequence[Measurement]) -> List[Document]:
    """
    Return what is known of each fleet size.

    per_hour: with charging. peak_per_hour: while no robot charges. The times are None for a fleet
    that was not run at the target rate. The size below the smallest such run shows why fewer
    robots are not enough.
    """
    if not done:
        return []
    curve = CapacityCurve(done)
    paced = {one.run.robots: one for one in done if one.run.kind == PACED}
    too_few = {min(paced, default=1) - 1} - {0}
    rows = []
    for fleet in sorted({one.run.robots for one in curve.points} | paced.keys() | too_few):
        run, is_measured = paced.get(fleet), fleet <= curve.largest
        rows.append({
            'robots': fleet, 'chargers': curve.chargers(fleet),
            'per_hour': round(curve.sustained(fleet), 1) if is_measured else None,
            'peak_per_hour': round(curve.peak(fleet), 1) if is_measured else None,
            **{name: _rounded(getattr(run, name, None))
               for name in ('wait_s', 'wait_p95_s', 'lead_s')}})
    return rows


def _rounded(value: Optional[float]) -> Optional[float]:
    return None if value is None else float(round(value))


def summary(study: Study, done: Sequence[Measurement]) -> Document:
    """Return the result of a complete sweep; `robots` and `chargers` are None without a fleet."""
    curve, found = CapacityCurve(done), recommended(study, done)
    rows = rows_of(done)
    fleet = found.run.robots if found else best_fleet(curve)
    row = next(row for row in rows if row['robots'] == fleet)
    run = curve.nearest(fleet if found else curve.largest)
    bottleneck = {'name': run.bottleneck, 'node': run.bottleneck_node, 'robots': run.run.robots,
                  'blocked_share': round(run.blocked_share, 3), 'blocked': run.blocked}
    scarce = next((0.0 if one.is_stalled else round(curve.peak(one.balance.working), 1)
                   for one in done if one.run.kind == SCARCE), None)
    return {
        'kind': 'sizing', 'site': str(study.drawing.get('name', 'site')),
        'settings': {**asdict(study.settings), 'robot_type': study.robot_type},
        'orders_file': study.demand.source, 'target': round(study.demand.rate, 1),
        'robots': fleet if found else None, 'chargers': row['chargers'] if found else None,
        'per_hour': row['per_hour'], 'peak_per_hour': row['peak_per_hour'],
        'scarce_per_hour': scarce, 'factsheet_file': study.factsheet_file,
        'wait_s': row['wait_s'] if found else None,
        'error': round(curve.nearest(fleet).error, 3),
        'verdict': _recommendation(study, row) if found else _refusal(study, curve, rows),
        'notes': [*_notes(study, curve, fleet if found else 0, scarce), *_congestion(study, run),
                  *(f'With {one.run.robots} robots the fleet came to a standstill.'
                    for one in done if one.is_stalled and one.run.kind != SCARCE),
                  *_interpolation(curve, rows), *study.demand.notes],
        'bottleneck': bottleneck if run.bottleneck_node else None, 'rows': rows}


def _recommendation(study: Study, row: Document) -> str:
    return (f'{counted(row["robots"], "robot")} and {counted(row["chargers"], "charger")} can do '
            f'{row["per_hour"]:.0f} orders per hour. At the target of {study.demand.rate:.0f}, an '
            f'order waits {row["wait_s"]:.0f} s for a robot on average.')


def _refusal(study: Study, curve: CapacityCurve, rows: Sequence[Document]) -> str:
    """Say why no fleet is recommended, and what to change."""
    rate, best = study.demand.rate, best_fleet(curve)
    waiting = [row for row in rows if row['wait_s'] is not None]
    if waiting:
        row = min(waiting, key=lambda row: row['wait_s'])
        return (f'No fleet of up to {counted(waiting[-1]["robots"], "robot")} does {rate:.0f} '
                f'orders per hour with a mean wait of {study.settings.wait_s:g} s. The shortest '
                f'is {row["wait_s"]:.0f} s, with {row["robots"]}: accept a longer wait, spread '
                'the orders out, or allow more robots.')
    most = f'The most is {curve.sustained(best):.0f}, with {counted(best, "robot")}'
    if curve.points[-1].balance.waiting > _CONGESTED * curve.largest:
        return (f'No fleet reaches {rate:.0f} orders per hour. {most}; more robots only wait for '
                'a charger. Add chargers.')
    if curve.has_leveled_off:
        return (f'No fleet reaches {rate:.0f} orders per hour. {most}; more robots only wait for '
                'each other. Change the layout at the bottleneck, or shorten the handling times.')
    return (f'No fleet of up to {counted(curve.largest, "robot")} reaches {rate:.0f} orders per '
            f'hour. {most}: ' + ('allow a larger fleet.' if curve.largest
                                 == study.settings.robots_max else 'add parking for more robots.'))


def _notes(study: Study, curve: CapacityCurve, fleet: int, scarce: Optional[float]) -> List[str]:
    """Return what a recommended fleet needs from the site, and what charging costs it."""
    if not fleet:
        return []
    chargers = curve.chargers(fleet)
    notes = [f'Charging takes {100 * (1 - curve.working(fleet) / fleet):.0f} % of the time. While '
             f'no robot charges, the fleet can do {curve.peak(fleet):.0f} orders per hour.']
    error = curve.nearest(fleet).error
    if error >= _UNCERTAIN:
        notes.append(f'The throughput has a standard error of {100 * error:.0f} %' + (
            ': run it again without the quick option before you decide.' if study.settings.quick
            else '.'))
    utilization = study.demand.rate / curve.sustained(fleet)
    if utilization > _TIGHT:
        notes.append(f'The target takes {100 * utilization:.0f} % of the capacity, so a backlog '
                     'clears slowly. Consider a reserve.')
    if fleet <= _FEW_ROBOTS:
        step = CoordinatorConfig.charge_enough - CoordinatorConfig.charge_below
        notes.append(f'A robot charges for {60 * step * study.settings.charge_h:.0f} min at a '
                     'time. In so small a fleet, orders then wait longer than shown.')
    if vehicles := len(study.vehicles(fleet)):
        notes.append(f'The fleet includes {counted(vehicles, "VDA 5050 vehicle")}.')
    if study.settings.ordinary_day:
        notes.append('People, forklifts and boxes are included. A run meets only some of them, so '
                     'compare several seeds.')
    if chargers > study.chargers:
        notes.append(f'The site has {counted(study.chargers, "charger")}: add '
                     f'{chargers - study.chargers}.' + ('' if scarce is None else (
                         f' Otherwise the fleet does at most {scarce:.0f} orders per hour.')))
    lacking = fleet - study.parking - max(chargers, study.chargers)
    if lacking > 0:
        notes.append(f'Add {counted(lacking, "parking place")}, so that idle robots block no '
                     'lane.')
    return notes


def _interpolation(curve: CapacityCurve, rows: Sequence[Document]) -> List[str]:
    sizes = [one.run.robots for one in curve.points]
    if all(row['robots'] in sizes or row['per_hour'] is None for row in rows):
        return []
    measured = joined([*map(str, sizes[:-1]), counted(sizes[-1], 'robot')], len(sizes))
    return [f'Throughput was measured with {measured}, and is interpolated for the other sizes.']


def _congestion(study: Study, run: Measurement) -> List[str]:
    if not run.bottleneck_node:
        return []
    causes = ['each other'] * (run.run.robots > 1) + ['obstacles'] * bool(
        study.settings.ordinary_day)
    waits = ('wait' if run.run.robots > 1 else 'waits') + (
        f' for {" or ".join(causes)}' if causes else '')
    return [('Bottleneck: ' if run.blocked_share >= _CONGESTED else 'Little congestion: ')
            + f'{counted(run.run.robots, "busy robot")} {waits} '
            f'{100 * run.blocked_share:.0f} % of the time. Longest waits: {run.bottleneck}.']
