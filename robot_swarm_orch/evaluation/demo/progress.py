# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The live progress line: rewritten each second on a terminal, a line every 10 s elsewhere."""

import shutil
import time

OFF_TERMINAL_S = 10.0


class Progress:
    """Writes how a demo goes to a stream."""

    def __init__(self, stream, evidence, now_s=None):
        """Show the given evidence as it grows; `now_s` is the fleet's clock, else the steady."""
        self._now_s = now_s or time.monotonic
        self._stream = stream
        self._evidence = evidence
        self._live = stream.isatty()
        self._shown_s = float('-inf')
        self._open_line = False
        self._begun_s = time.monotonic()

    def show(self, now_s: float, real_s=None, simulation=None) -> None:
        """
        Show the present state; off a terminal, not too often.

        real_s: the steady clock, if `now_s` is not. simulation: the state of simulation time.
        """
        real_s = now_s if real_s is None else real_s
        if not self._live and real_s - self._shown_s < OFF_TERMINAL_S:
            return
        self._shown_s = real_s
        line = self._line(now_s, real_s, simulation)
        if self._live:
            width = shutil.get_terminal_size().columns - 1
            print('\r' + line[:width].ljust(width), end='', file=self._stream, flush=True)
            self._open_line = True
        else:
            print(line, file=self._stream, flush=True)

    def tell(self, text: str) -> None:
        """Write an event on a line of its own."""
        start_s = self._evidence.start_s
        self.close()
        when = f'{self._now_s() - start_s:6.1f} s  ' if start_s else ''
        print(f'{when}{text}', file=self._stream, flush=True)

    def close(self) -> None:
        """End a line that is still being rewritten."""
        if self._open_line:
            self._stream.write('\n')
            self._open_line = False

    def _line(self, now_s: float, real_s: float, simulation) -> str:
        evidence, seen = self._evidence, self._evidence.observation
        robots = evidence.options.robots
        leader = f'leader {seen.leader} term {seen.term}' if seen.leader else 'no leader'
        if seen.lease_s is not None and now_s - seen.lease_s > 1.0:
            leader = f'no leader for {now_s - seen.lease_s:.0f} s'
        if not evidence.start_s:
            return (f'{real_s - self._begun_s:6.1f} s  starting: {robots - len(seen.missing())} '
                    f'of {robots} robots ready, {leader}')
        worst, late = seen.worst('decision_s'), seen.late_ticks()
        speed = '' if simulation is None else (
            'PAUSED  ' if simulation.paused else f'{simulation.real_time_factor:.2f}x  ')
        # Other programs may have added orders and robots.
        done = max(len(evidence.desk.done_s), seen.view.orders_done if seen.view else 0)
        robots = max(robots, len(seen.reports))
        return (f'{now_s - evidence.start_s:6.1f}/{evidence.timeline.duration_s:.0f} s  '
                f'{speed}orders done {done}  moving {seen.moving()}/{robots} '
                f' {leader}  '
                + (f'slowest decision {1000 * worst:.1f} ms' if worst else 'no decision yet')
                + (f'  late ticks {100 * late:.1f} %' if late is not None else ''))
