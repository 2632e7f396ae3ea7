# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Generates realistic site changes from a seed, for fleets under test."""

from copy import deepcopy
import json
from math import hypot
from random import Random
from typing import Callable, Collection, List, Set, Tuple

from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.named_areas import aisles_of
from robot_swarm_orch.util.documents import Document

Drawing = Document

_TRIES = 60
_POCKET_M = 2.0
_SHIFT_M = 0.25


class SiteEdits:
    """
    A site, written out, that is changed again and again.

    kept: names of places that stay where they are, as somebody orders loads there.
    """

    def __init__(self, drawing: Drawing, rng: Random, kept: Collection[str] = ()):
        """Begin with a drawing of the form that `site.written_out` returns."""
        self.drawing, self._rng, self._kept = deepcopy(drawing), rng, frozenset(kept)
        self._count = 0

    @property
    def text(self) -> str:
        """Return the site file as it is now."""
        return json.dumps(self.drawing)

    def change(self, edits: int, rng: Random) -> List[str]:
        """Change some things, each so that robots can still drive; return what, in words."""
        self._rng = rng
        acts = (self.add_place, self.remove_place, self.move_node, self.turn_street,
                self.remove_aisle)
        return [self.do(self._rng.choice(acts)) for _ in range(edits)]

    def do(self, act: Callable[[Drawing], str]) -> str:
        """Do one act so that the site is in order afterwards; return what was done, in words."""
        for _ in range(_TRIES):
            drawing = deepcopy(self.drawing)
            words = act(drawing)
            try:
                if words:
                    load_site(drawing)
                    self.drawing = drawing
                    return words
            except SiteError:
                continue
        return ''

    def add_place(self, drawing: Drawing) -> str:
        """Add a pocket beside a street, with a place in it."""
        rng, nodes = self._rng, drawing['nodes']
        name = rng.choice(sorted(nodes))
        x, y = nodes[name]
        dx, dy = rng.choice(((_POCKET_M, 0), (-_POCKET_M, 0), (0, _POCKET_M), (0, -_POCKET_M)))
        self._count += 1
        new, kind = f'new_{self._count}', rng.choice(('station', 'storage', 'parking'))
        nodes[new] = [x + dx, y + dy]
        drawing['edges'].append([name, new])
        drawing['places'][f'{kind}_{new}'] = [kind, new]
        return f'{kind}_{new} is added next to {name}'

    def remove_place(self, drawing: Drawing) -> str:
        """Remove a place and the dead end where it is."""
        free = sorted(drawing['places'].keys() - self._kept)
        if not free:
            return ''
        name = self._rng.choice(free)
        node = drawing['places'][name][1]
        return f'{name} is removed' if self._without(drawing, {node}) else ''

    def remove_aisle(self, drawing: Drawing) -> str:
        """Remove the streets between two crossings, with all places on them."""
        site = load_site(drawing)
        aisles = aisles_of(site)
        if not aisles:
            return ''
        aisle = self._rng.choice(aisles)
        nodes = {site.node_names[node] for node in aisle.nodes}
        return f'{aisle.name} is removed' if self._without(drawing, nodes) else ''

    def move_node(self, drawing: Drawing) -> str:
        """Move a node by some centimetres along its street, which stays straight."""
        nodes, kept = drawing['nodes'], {drawing['places'][name][1] for name in self._kept}
        if nodes.keys() <= kept:
            return ''
        name = self._rng.choice(sorted(nodes.keys() - kept))
        ways = [(nodes[b][0] - nodes[a][0], nodes[b][1] - nodes[a][1])
                for a, b in (edge[:2] for edge in drawing['edges']) if name in (a, b)]
        dx, dy = ways[0] if ways else (1.0, 0.0)  # a lift's cabin may have no lane
        if any(abs(dx * y - dy * x) > 1e-6 for x, y in ways):
            return ''  # a crossing
        shift = self._rng.uniform(-_SHIFT_M, _SHIFT_M) / hypot(dx, dy)
        x, y = nodes[name]
        nodes[name] = [round(x + shift * dx, 3), round(y + shift * dy, 3)]
        return f'{name} is moved'

    def turn_street(self, drawing: Drawing) -> str:
        """Let a street be driven in another direction, or in both."""
        edges = drawing['edges']
        index = self._rng.randrange(len(edges))
        a, b = edges[index][:2]
        edges[index] = self._rng.choice(([b, a, 'oneway'], [a, b]))
        return f'{a} - {b} changes direction'

    def _without(self, drawing: Drawing, nodes: Set[str]) -> bool:
        """Take nodes out with all that hangs on them; False if a place that stays is there."""
        places: List[Tuple[str, List[str]]] = list(drawing['places'].items())
        if any(place[1] in nodes and name in self._kept for name, place in places):
            return False
        drawing['nodes'] = {name: point for name, point in drawing['nodes'].items()
                            if name not in nodes}
        drawing['edges'] = [edge for edge in drawing['edges'] if not nodes & {*edge[:2]}]
        drawing['places'] = {name: place for name, place in places if place[1] not in nodes}
        return True
