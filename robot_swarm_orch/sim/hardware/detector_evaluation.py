# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Measures a detector's recall and false positives on rendered images."""

from dataclasses import dataclass, field
from typing import Dict, Iterable, List, Optional, Sequence, Tuple, TYPE_CHECKING

import numpy as np

from robot_swarm_orch.perception.onboard.output_decoding import overlap_of as overlap
from robot_swarm_orch.sim.hardware.floor_samples import CLASSES, Truth
from robot_swarm_orch.types import Image
from robot_swarm_orch.util.documents import Document

if TYPE_CHECKING:
    from robot_swarm_orch.perception.onboard.detector import Detector, Thing

# A box is right from this share of common area on; a thing was noticed from that on.
_RIGHT, _NOTICED = 0.5, 0.3
NEAR_M = 4.0
"""As far as a robot relies on its detector (`camera_sees_m`)."""


@dataclass
class Tally:
    """Counts of one class."""

    there: int = 0
    found: int = 0
    near: int = 0           # of those there: within NEAR_M
    near_found: int = 0
    false_alarms: int = 0

    def told(self) -> Document:
        """Return the counts and what they come to, for a card."""
        return {'there': self.there, 'found': self.found, 'near': self.near,
                'near_found': self.near_found, 'false_alarms': self.false_alarms,
                'missed_ratio': round(1.0 - self.found / max(1, self.there), 4),
                'missed_near_ratio': round(1.0 - self.near_found / max(1, self.near), 4)}


@dataclass
class Judgement:
    """Counts of all classes over some pictures."""

    pictures: int = 0
    of: Dict[str, Tally] = field(default_factory=lambda: {name: Tally() for name in CLASSES})

    def note(self, truths: Sequence[Truth], things: Sequence['Thing']) -> None:
        """Count one picture: what is in it, and what a detector says."""
        self.pictures += 1
        free = list(things)
        for truth in truths:
            best = _best(truth, free)
            share = 0.0 if best is None else overlap(truth.box, best.box)
            if best is not None and share >= _NOTICED:
                free.remove(best)
            if not truth.counts:
                continue
            tally, is_near = self.of[truth.label], truth.away_m <= NEAR_M
            tally.there += 1
            tally.near += is_near
            tally.found += share >= _RIGHT
            tally.near_found += is_near and share >= _RIGHT
        for thing in free:
            self.of[thing.label].false_alarms += 1

    def told(self) -> Document:
        """Return all of it for a card."""
        return {'pictures': self.pictures, **{name: one.told() for name, one in self.of.items()}}


def judge(detector: 'Detector',
          samples: Iterable[Tuple[np.ndarray, Sequence[Truth]]]) -> Judgement:
    """Return how a detector (`edge.sight.detector`) does on pictures with known contents."""
    found = Judgement()
    for picture, truths in samples:
        found.note(truths, detector.look(Image(picture, 'rgb8', 0.0)))
    return found


def _best(truth: Truth, things: List['Thing']) -> Optional['Thing']:
    """Return the thing of that class that shares most with the truth, None without one."""
    return max((thing for thing in things if thing.label == truth.label),
               key=lambda thing: overlap(truth.box, thing.box), default=None)
