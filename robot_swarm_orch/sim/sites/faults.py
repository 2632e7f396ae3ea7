# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Draws the faults of a generated scenario; each of them ends."""

from random import Random
from typing import Dict, List, Sequence, Tuple

from robot_swarm_orch.site import Site
from robot_swarm_orch.util.documents import Document

LOSS_RATIO = 0.3
_BEGINS_MAX_S = 45.0


def draw_faults(rng: Random, site: Site, robots: Sequence[str], trip_s: float,
                always: Sequence[str] = ()) -> List[Document]:
    """Return early `events`: two to four kinds of fault, or those of `always` and one more."""
    targets = _targets(site, robots)
    kinds = [kind for kind, (_, names) in targets.items()
             if names and kind not in ('link', *always)]
    events = []
    for kind in (*always, *rng.sample(kinds, 1 if always else rng.randint(2, 4))):
        action, names = targets[kind]
        events.append({'at_s': round(rng.uniform(2.0, min(_BEGINS_MAX_S, 1.5 * trip_s)), 1),
                       'for_s': round(rng.uniform(1.0, 60.0 if kind == 'charger' else 20.0), 1),
                       action: rng.choice(names)})
    return events


def _targets(site: Site, robots: Sequence[str]) -> Dict[str, Tuple[str, Sequence[str]]]:
    """Return the action and the possible targets of each kind of fault."""
    names = site.node_names
    lanes = [f'{names[a]}-{names[b]}' for a in site.points for b in site.successors[a]
             if (a, b) not in site.rides]
    return {
        'leader': ('kill', ['leader']),
        'robot': ('kill', robots),
        'link': ('disconnect', ['leader', *robots]),
        'closure': ('block', lanes),
        'pause': ('pause', ['fleet', *robots, *(area.name for area in site.areas)]),
        'device': ('fail', [device.name for device in site.devices]),
        'charger': ('fail', site.chargers if len(site.chargers) > 1 else ())}
