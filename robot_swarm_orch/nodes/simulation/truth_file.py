# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
What really happened in a simulation, as JSON lines for whoever judges a run.

Each line has `t`, the fleet's clock [s] (simulation time, or the steady clock), and `event`:

    start          robots, site_hash
    moves, rests   robot                             speed above, or no longer above, 0.02
    pick_started, pick, drop_started, drop           robot, order, place, action
    watchdog       robot                             a moving base heard no cmd_vel in time
    overlap        robots [a, b], gap_m              a contact began; b may be a rack or a wall:
                                                     gap_m is 0 then, and with polygon footprints
    positions      xy [[x, y], ...]                  each second, in the order of `start`
    gap            lines                             so many were dropped while the disk was full
    end            overlaps                          the simulation ended in good order
"""

from contextlib import suppress
import json
import os
import time

from robot_swarm_orch.errors import StorageError
from robot_swarm_orch.sim.checkers.checks import OverlapJudge
from robot_swarm_orch.sim.checkers.obstacle_checks import ObstacleContactChecker
from robot_swarm_orch.sim.checkers.polygon_checks import PolygonContactChecker
from robot_swarm_orch.sim.checkers.wall_checks import WallContactChecker
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.util.error_messages import file_errors

POSITIONS_PERIOD_S = 1.0
PENDING_BYTES_MAX = 16 << 20
"""So much is buffered while the disk is full; later lines are dropped and counted."""


class TruthFile:
    """Judges overlaps and writes what happened; lines are flushed with each step."""

    def __init__(self, path: str, world: World, now_s=time.monotonic, run: int = 0):
        """
        Create the file; no path, no file. Raises StorageError.

        now_s: the fleet's clock. run: resets so far; the file of the run before is renamed.
        """
        self._world, self._now_s = world, now_s
        self._judge = OverlapJudge(world.robots, world.radii_m)
        self._polygons = PolygonContactChecker() if world.site.has_polygons else None
        self._walls = WallContactChecker()
        self._obstacles = ObstacleContactChecker()
        self._positions_s = 0.0
        self._file = None
        self._pending, self._dropped = bytearray(), 0
        self.trouble = ''  # why the file cannot be written now
        if path:
            if run:
                with suppress(OSError):
                    os.replace(path, f'{path}.before-reset-{run}')
            with file_errors(f'cannot write truth_path {path}', kind=StorageError):
                self._file = open(path, 'wb', buffering=0)
        self._write([{'t': now_s(), 'event': 'start', 'robots': list(world.robots),
                      'site_hash': world.site.hash}])

    @property
    def overlaps(self) -> int:
        """Return how many contacts began so far."""
        return sum(len(checker.violations) for checker in (
            self._polygons or self._judge, self._walls, self._obstacles))

    def step(self, now_s: float) -> None:
        """Write down what happened in the step that ended now."""
        world = self._world
        lines = [self._line(happening, now_s - world.time_s) for happening in world.drain()]
        contacts = (self._judge.feed(world.time_s, world.x, world.y) if self._polygons is None
                    else [(*pair, 0.0) for pair in self._polygons.feed(world.time_s, world)])
        others = [(*pair, 0.0) for checker in (self._walls, self._obstacles)
                  for pair in checker.feed(world.time_s, world)]
        for first, second, gap_m in (*contacts, *others):
            lines.append({'t': now_s, 'event': 'overlap', 'robots': [first, second],
                          'gap_m': round(gap_m, 4)})
        if now_s - self._positions_s >= POSITIONS_PERIOD_S:
            self._positions_s = now_s
            lines.append({'t': now_s, 'event': 'positions',
                          'xy': [[round(x, 3), round(y, 3)]
                                 for x, y in zip(world.x.tolist(), world.y.tolist())]})
        self._write(lines)

    @staticmethod
    def _line(happening, offset_s) -> dict:
        """Return the line of one happening; world time becomes the steady clock's."""
        line = {'t': round(happening.time_s + offset_s, 6), 'event': happening.kind,
                'robot': happening.robot}
        if happening.action:
            line.update(order=happening.order, place=happening.place, action=happening.action)
        return line

    def _write(self, lines):
        """Write lines and hand them to the system, so that a killed simulation loses none."""
        if self._file is None:
            return
        self._flush()
        if len(self._pending) >= PENDING_BYTES_MAX:
            self._dropped += len(lines)
            return
        if self._dropped:
            lines = [{'t': self._now_s(), 'event': 'gap', 'lines': self._dropped}, *lines]
            self._dropped = 0
        self._pending += ''.join(json.dumps(line, separators=(',', ':')) + '\n'
                                 for line in lines).encode()
        self._flush()

    def _flush(self) -> None:
        """Write what is buffered, as far as the disk takes it."""
        try:
            while self._pending:
                del self._pending[:self._file.write(self._pending)]
        except OSError as error:
            self.trouble = (f'cannot write truth_path {self._file.name}: {error.strerror}. Free '
                            'disk space; the write is retried')
        else:
            self.trouble = ''

    def close(self) -> None:
        """Write the last line."""
        self._write([{'t': self._now_s(), 'event': 'end', 'overlaps': self.overlaps}])
        if self._file is not None:
            self._file.close()
            self._file = None
