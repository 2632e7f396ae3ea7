# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""One robot of 0.5 m on a harsh base drives through a door in a building with real walls."""

from dataclasses import dataclass, field
from math import inf
from random import Random

import numpy as np
from robot_swarm_orch.sim.scenarios.loading import load_scenario
from robot_swarm_orch.sim.scenarios.running import Run

PIXEL_M, RADIUS_M = 0.025, 0.25
BOX = {'names': 'r*', 'footprint': [[0.33, 0.25], [-0.33, 0.25], [-0.33, -0.25], [0.33, -0.25]],
       'yaw_error_rad': 0.3}


def write_map(folder, walls):
    """Write a map from (-4, -4) to (4, 4) with an outer wall and boxes (x0, y0, x1, y1)."""
    image = np.pad(np.full((312, 312), 254, np.uint8), 4)
    for box in walls:
        x0, y0, x1, y1 = (round((value + 4.0) / PIXEL_M) for value in box)
        image[y0:y1, x0:x1] = 0
    (folder / 'map.pgm').write_bytes(b'P5 320 320 255\n' + image[::-1].tobytes())
    (folder / 'map.yaml').write_text(
        f'image: map.pgm\nresolution: {PIXEL_M}\norigin: [-4, -4, 0]\nnegate: 0\n'
        'occupied_thresh: 0.65\nfree_thresh: 0.196\n')
    return str(folder / 'map.yaml')


def wall_with_door(width_m, x_m=0.0, depth_m=0.15):
    return [(-4, 0, x_m - 0.5 * width_m, depth_m), (x_m + 0.5 * width_m, 0, 4, depth_m)]


@dataclass
class Building:
    """The walls, and a chain of nodes from the place `start` to the place `end`."""

    walls: list
    points: list
    widths_m: list  # of each lane; None if it is not narrow
    more: dict = field(default_factory=dict)
    end_gap: dict = None

    def site(self, folder):
        names = [f'n{number}' for number in range(len(self.points))]
        lanes = [list(pair) for pair in zip(names, names[1:])]
        return {'name': 'house', 'footprint_radius_m': RADIUS_M, 'pose_error_m': 0.4,
                'building': {'map': write_map(folder, self.walls)},
                'nodes': dict(zip(names, self.points)), 'edges': lanes,
                'places': {'start': ['station', names[0]], 'end': ['station', names[-1]]},
                'narrow': {'lanes': [[*lane, width_m] for lane, width_m
                                     in zip(lanes, self.widths_m) if width_m],
                           'places': {'end': self.end_gap} if self.end_gap else {}}, **self.more}

    def reversed(self):
        return Building(self.walls, self.points[::-1], self.widths_m[::-1], self.more)


def between_rooms(width_m, before_m=0.9, depth_m=0.15):
    """From the side, up to the door and through it."""
    return Building(wall_with_door(width_m, 0.0, depth_m),
                    [[-1.8, -before_m], [0, -before_m], [0, 1.1]], [None, width_m])


def from_corridor(width_m, corridor_m=1.2, depth_m=0.15, side=1):
    """Along a corridor, and round the corner through a door in its wall."""
    y_m, far_wall = -0.5 * corridor_m, (-4, -corridor_m - 0.1, 4, -corridor_m)
    return Building([*wall_with_door(width_m, 0.0, depth_m), far_wall],
                    [[-1.8 * side, y_m], [0, y_m], [0, 1.2]], [corridor_m, width_m])


def drawn(seed, width_m=0.9, corridors_m=(1.0, 1.2, 1.5)):
    """By turns from a room and from a corridor, and each in both directions."""
    rng = Random(seed)
    depth_m = rng.choice([0.05, 0.15, 0.3])
    building = (from_corridor(width_m, rng.choice(corridors_m), depth_m, rng.choice([1, -1]))
                if seed % 2 else between_rooms(width_m, rng.uniform(0.8, 1.5), depth_m))
    return building.reversed() if seed % 4 >= 2 else building


class Drive:
    """An order from `start` to `end`. gap_m: the least between a round body and a wall."""

    def __init__(self, folder, building, seed=1, robot=None, duration_s=60, **scenario):
        self.run = Run(load_scenario({
            'site': building.site(folder), 'duration_s': duration_s, 'step_s': 0.05, 'lidar': True,
            'world': {'base': 'harsh', 'beams': 360}, 'robot': {'speed_mps': 0.8},
            'robots': {'r001': {'at': 'start', **(robot or {})}},
            'orders': [{'kind': 'go', 'drop': 'end', 'robot': 'r001'}], **scenario}), seed)
        self.fleet, self.world = self.run.fleet, self.run.fleet.world
        self._walls, self.gap_m = np.array(building.walls, float), inf

    @property
    def agent(self):
        return self.fleet.robots['r001'].agent

    @property
    def gap_now_m(self):
        here = np.array([self.world.x[0], self.world.y[0]])
        nearest = here.clip(self._walls[:, :2], self._walls[:, 2:])
        return np.hypot(*(nearest - here).T).min() - RADIUS_M

    def until(self, is_over=lambda: False):
        def look():
            self.gap_m = min(self.gap_m, self.gap_now_m)
            return bool(self.fleet.finished_orders) or is_over()
        return self.run.finish(full=True, until=look)
