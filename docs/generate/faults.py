# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page with the faults of the simulator, from their catalog."""

from dataclasses import fields
from textwrap import fill
from typing import Iterator

from docs.generate.markdown import table
from robot_swarm_orch.integrations.vda5050.liberties.catalog import Liberties
from robot_swarm_orch.sim.injection.catalog import DRAWN, TARGETED
from robot_swarm_orch.sim.injection.order_points import POINTS
from robot_swarm_orch.sim.injection.vehicle_interruptions import INTERRUPTIONS
from robot_swarm_orch.sim.verification.profiles import FaultOptions, PROFILES


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Simulated faults'
    yield ('Each of these faults can be an event of a [scenario](scenario_format.md#events), and\n'
           '[`swarm verify`](../concepts/verification.md) draws from them.')
    yield '## Faults with a target'
    yield ('The event names the target, as in `{at_s: 5, for_s: 10, kill: leader}`. Without\n'
           '`for_s`, the fault lasts until another event undoes it.')
    yield table(('Action', 'Undone by', 'Target', 'Effect'), (
        (f'`{name}`', kind.undone_by and f'`{kind.undone_by}`', kind.target, kind.description)
        for name, kind in TARGETED.items()))
    yield '## Faults that choose their target'
    operations = ', '.join(f'`{name}`' for name, kind in DRAWN.items() if kind.needs_clients)
    yield ('These are written as `{at_s: 5, inject: crash_leader}`. The fault ends after `for_s`\n'
           '(3 s). Some have a `size`, by default the middle of its range below. `draw` is any\n'
           'number or text that seeds the choices. The summary names a fault that has found\n'
           'nothing to hit, such as that of a disk without `disks: true`.')
    yield f'These need the actor `clients`:\n{operations}.'
    yield table(('Fault', 'Effect', 'Profiles'), (
        (f'`{name}`', kind.description + f' Range: `{kind.size}`.' * bool(kind.size),
         ', '.join(f'`{profile}`' for profile, kinds in PROFILES.items() if name in kinds)
         or ('`--vehicles`' if name in INTERRUPTIONS else 'at the start of `vehicles`'))
        for name, kind in DRAWN.items()))
    points = ', '.join(f'`{one}`' for one in POINTS)
    yield fill('The `interrupt_` faults wait until a vehicle with `liberties` reaches the point '
               'that the first word of `draw` names, as in `draw: picking`; a second word may '
               f'name the operating mode. The points are {points}.', 120)
    yield '## Number and size'
    yield ('The file of `swarm verify --faults faults.yaml` can set these keys. A range is '
           '`[least, most]`.')
    yield table(('Key', 'Default', 'Meaning'), (
        (f'`{one.name}`', _shown(one.default), one.metadata['doc'])
        for one in fields(FaultOptions)))
    yield '## Liberties of VDA 5050 vehicles'
    yield ("These are the keys of a robot's [`liberties`](scenario_format.md#vda-5050-vehicles). "
           'A limit of 0 is none, and a list\ntakes any of its values.')
    yield table(('Key', 'Default', 'Drawn values', 'Meaning'), (
        (f'`{one.name}`', _shown(one.default),
         ', '.join(f'`{value}`' for value in one.metadata['choices']), one.metadata['doc'])
        for one in fields(Liberties)))


def _shown(default: object) -> str:
    return f'`{list(default)}`' if isinstance(default, tuple) else f'`{default!r}`'
