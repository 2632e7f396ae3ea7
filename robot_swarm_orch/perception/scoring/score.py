# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Compares a detector's results with labels."""

from collections import Counter, defaultdict
from typing import Callable, Dict, List, Optional, Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.perception.onboard.detector import Detector
from robot_swarm_orch.perception.onboard.frozen_images import why_blind
from robot_swarm_orch.perception.onboard.ground_projection import geometry_of, Mount
from robot_swarm_orch.perception.onboard.lane_guard import LaneGuard
from robot_swarm_orch.perception.onboard.output_decoding import Box, overlap_of
from robot_swarm_orch.perception.scoring.contact_sheet import ContactSheet
from robot_swarm_orch.perception.scoring.datasets import Label
from robot_swarm_orch.routing.obstacle_reports import PERSON
from robot_swarm_orch.types import Image
from robot_swarm_orch.util.documents import Document

OVERLAP_MIN = 0.5
LARGE = 'all over 1/4'

_SIZES = ((0.5, 'over 1/2'), (0.25, '1/4 to 1/2'), (0.125, '1/8 to 1/4'), (0.0, 'up to 1/8'))
_DISTANCES = ((6.0, 'over 6 m'), (4.0, '4 to 6 m'), (2.0, '2 to 4 m'), (0.0, 'up to 2 m'))
_BANDS = {'by_height': (LARGE, *(name for _, name in _SIZES)),
          'by_distance': tuple(name for _, name in reversed(_DISTANCES))}


def _band(value: float, bands: Sequence[Tuple[float, str]]) -> str:
    return next((name for low, name in bands if value > low), bands[-1][1])


def _is_inside(box: Box, crowd: Box) -> bool:
    return (crowd[0] <= 0.5 * (box[0] + box[2]) <= crowd[2]
            and crowd[1] <= 0.5 * (box[1] + box[3]) <= crowd[3])


class Score:
    """The results of one detector so far. `misses` and `false_alarms` collect pictures."""

    def __init__(self, model: Detector, mount: Optional[Mount], clock: Callable[[], float]):
        """Score the classes that it reports; with the camera's mount, by distance too."""
        self._guard = LaneGuard(model, RobotConfig(camera=True, speed_mps=0.1))
        self._mount, self._clock = mount, clock
        self._classes = {name.lower() for name in model.settings.detects or model.classes}
        self._counts: Dict[str, Counter[object]] = defaultdict(Counter)
        self._times_s: List[float] = []
        self._blind = 0
        self.misses, self.false_alarms = ContactSheet(), ContactSheet()

    def add(self, name: str, pixels: np.ndarray, labels: Sequence[Label]) -> None:
        """Run a BGR image through what an edge node does with it."""
        image, (high, wide) = Image(pixels, 'bgr8', float(len(self._times_s))), pixels.shape[:2]
        began_s = self._clock()
        self._blind += bool(why_blind(image))
        self._guard.look(image, None)
        self._times_s.append(self._clock() - began_s)
        things = sorted(self._guard.things, key=lambda thing: -thing.sure)
        for kind in self._classes:
            shown = [label for label in labels if label.name == kind]
            left = [(x0 * wide, y0 * high, x1 * wide, y1 * high) for _, (x0, y0, x1, y1), is_crowd
                    in shown if not is_crowd]
            self._counts[kind]['empty images'] += not shown
            for thing in (one for one in things if one.label.lower() == kind):
                best = max(left, key=lambda box: overlap_of(box, thing.box), default=None)
                shares = tuple(np.divide(thing.box, (wide, high, wide, high)))
                if best is not None and overlap_of(best, thing.box) >= OVERLAP_MIN:
                    left.remove(best)
                    self._count(kind, best, wide, high, True)
                elif not any(one.is_crowd and _is_inside(shares, one.box) for one in shown):
                    self._counts[kind].update({'false': 1, 'false in empty': not shown})
                    self.false_alarms.add(pixels, thing.box, f'{thing.sure:.2f} {name}',
                                          thing.sure + (not shown))
            for box in left:
                self._count(kind, box, wide, high, False)
                self.misses.add(pixels, box, name, (box[3] - box[1]) / high)

    def _count(self, kind: str, box: Box, wide: int, high: int, is_found: bool) -> None:
        height = (box[3] - box[1]) / high
        bands = [_band(height, _SIZES), *[LARGE] * (height > 0.25)]
        if self._mount is not None:
            bands.append(_band(geometry_of(self._mount, wide, high).thing(
                kind, 1.0, box, wide, high).ahead_m, _DISTANCES))
        self._counts[kind].update((band, is_found) for band in bands)

    def facts(self) -> Document:
        """Return the figures, for the classes that were labelled or detected."""
        classes = {}
        for kind, counts in sorted(self._counts.items(),
                                   key=lambda one: (one[0] != PERSON, one[0])):
            recall = {key: {band: {'labelled': total, 'found': counts[band, True],
                                   'recall': counts[band, True] / total}
                            for band in bands
                            if (total := counts[band, True] + counts[band, False])}
                      for key, bands in _BANDS.items()}
            if recall['by_height'] or counts['false']:
                classes[kind] = {**recall, 'false_alarms': counts['false'],
                                 'images_without': counts['empty images'],
                                 'false_alarms_in_those': counts['false in empty']}
        p50_s, p99_s = np.quantile(self._times_s, (0.5, 0.99)).tolist()
        return {'model': self._guard.model.name, 'images': len(self._times_s),
                'blind_images': self._blind, 'p50_s': p50_s, 'p99_s': p99_s, 'classes': classes}


def labels_by(model: Detector, pixels: np.ndarray) -> List[Label]:
    """Return what a large model sees in a BGR image; what it is unsure of need not be found."""
    high, wide = pixels.shape[:2]
    sure = model.look(Image(pixels, 'bgr8', 0.0))
    return [Label(thing.label.lower(), (x0 / wide, y0 / high, x1 / wide, y1 / high),
                  thing not in sure)
            for thing in (*sure, *model.faint) for x0, y0, x1, y1 in [thing.box]]
