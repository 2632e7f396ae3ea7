# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Runs Gazebo's update loop so that its controls work but only the client advances the physics.

Part of the server process (`server.py`): it uses the standard library and Gazebo only.

Gazebo handles its control services itself, at the end of each iteration, and Python can neither
replace them nor run a single paused iteration. So each iteration waits for the client in the
pre-update callback. The callback receives the runner's own `UpdateInfo`, by reference: `paused`
reveals what the user pressed, and writing `paused`, `dt` and `sim_time` decides whether the
physics steps in this iteration. After the physics, `paused` is set to what Gazebo should display.

A reset makes Harmonic and Ionic drop the callbacks, and they cannot be registered again. `run`
therefore returns after a reset, and the caller loads the world into a new `Loop`.
"""

from datetime import timedelta
import threading
import time
from typing import Any, Callable

# Longest wait for the client before an iteration without physics serves the GUI [s]. While the
# simulation runs, its steps do that.
_PAUSED_WAIT_S, _RUNNING_WAIT_S = 0.04, 0.15
_RESET_CHECK_S = 0.01
# Least wall time between two moves of displayed models [s]. Each makes Gazebo publish its state,
# which would slow a simulation that runs faster than anybody can watch.
_MOVE_PERIOD_S = 0.08
# A long multi-step request is reported in parts of this many steps.
_STEPS_PER_REPORT = 250


class Loop:
    """The update loop of one loaded world."""

    def __init__(self, sim: Any, world: str, floor: Any, monitor: Any,
                 report: Callable[..., None], paused: bool = False, time_s: float = 0.0):
        """
        Load a world file and let the bodies of `floor` settle for one step.

        report: is called with fields of `controls.Requests` when the user does something.
        """
        self.paused = paused  # what Gazebo displays
        self._floor, self._monitor, self._report = floor, monitor, report
        self._info: Any = None
        self._step = timedelta()
        self._time = timedelta(seconds=time_s)
        self._iterations = 0
        self._next_move_s = 0.0
        self._user_steps = 0  # counted, not yet reported
        self._counting = self._advancing = self._leaving = False
        self._serve: Callable[[float], bool] = lambda wait_s: True
        self._stepped: Callable[[], None] = lambda: None
        self._fixture = sim.TestFixture(world)
        self._fixture.on_pre_update(self._before_physics)
        self._fixture.on_update(self._after_physics)
        self._fixture.finalize()
        self._server = self._fixture.server()
        self._iterate(False)

    def run(self, serve: Callable[[float], bool], stepped: Callable[[], None]) -> bool:
        """
        Iterate until the user resets the world (return True) or `leave` is called (False).

        serve: handles the client's requests for at most the given time [s]; returns True as soon
        as one asks for a physics step. stepped: is called after that step.
        """
        self._serve, self._stepped = serve, stepped
        while not self._leaving:
            reset_paused = False
            if self._info.paused:
                reset_paused = self._run_paused()
            else:
                self._iterate(False)
            if reset_paused or self._info.iterations != self._iterations:
                self._set_by_user(reset_paused or self._info.paused)
                return True
        if self._monitor.request_reset():  # an attached GUI returns to the initial scene
            self._iterate(False)  # reads the request
            self._iterate(False)  # executes it
        return False

    def leave(self) -> None:
        """Make `run` return after this iteration."""
        self._leaving = True

    def close(self) -> None:
        """Destroy the Gazebo server object, which withdraws its topics and services."""
        self._floor.forget()
        self._info = self._server = self._fixture = None

    def _iterate(self, paused: bool) -> None:
        """Run up to and including the next iteration that starts unpaused."""
        if not self._server.run(True, 1, paused):
            raise RuntimeError('Gazebo does not run the world')

    def _run_paused(self) -> bool:
        """Iterate while paused; return whether a reset that left Gazebo paused ended that."""
        done, was_reset = threading.Event(), threading.Event()

        def watch() -> None:
            # Without callbacks, nothing else would end the paused loop.
            while not done.wait(_RESET_CHECK_S):
                if self._info.iterations == 0 and self._info.paused:
                    was_reset.set()
                    self._leaving = True
                    self._info.paused = False

        watcher = threading.Thread(target=watch, daemon=True)
        watcher.start()
        try:
            self._iterate(True)
        finally:
            done.set()
            watcher.join()
        return was_reset.is_set()

    def _before_physics(self, info: Any, ecm: Any) -> None:
        """Read the user's controls, wait for the client, and allow or suppress the step."""
        if self._info is None:
            self._info, self._step = info, info.dt
            self._time -= self._step  # the settling step does not count
            self._advancing = True
        elif self._leaving or info.iterations == 0:  # Jetty keeps the callbacks after a reset
            self._advancing = False
            return
        else:
            self._read_controls(info)
            wait_s = _PAUSED_WAIT_S if self.paused else _RUNNING_WAIT_S
            hurry = self._counting or self._monitor.is_busy()
            self._advancing = self._serve(0.0 if hurry else wait_s)
        if self._advancing:
            self._time += self._step
            self._iterations += 1
            self._floor.push(ecm)
            if self.paused:
                self._floor.publish(ecm)
        if self._floor.placements and time.monotonic() >= self._next_move_s:
            self._next_move_s = time.monotonic() + _MOVE_PERIOD_S
            self._floor.move_models(ecm)
        info.paused = not self._advancing
        info.dt = self._step if self._advancing else timedelta()
        info.sim_time, info.iterations = self._time, self._iterations

    def _after_physics(self, info: Any, ecm: Any) -> None:
        """Answer the client, and restore the pause state that Gazebo displays."""
        if self._advancing:
            self._floor.look(ecm)
            self._stepped()
        if info.iterations:
            self._monitor.watch_steps(self.paused)
            info.paused = self.paused and not self._counting and not self._leaving

    def _read_controls(self, info: Any) -> None:
        """
        Report what the user did since the last iteration.

        For a step request Gazebo unpauses itself for that many iterations. They are counted and
        reported, and the client then asks for the physics steps.
        """
        speed = self._monitor.new_speed(self._step.total_seconds())
        if speed is not None:
            self._report(speed=speed)
        if self._counting:
            self._counting = not info.paused
        elif self.paused and not info.paused and self._monitor.is_stepping(info.real_time):
            self._counting = True
        else:
            self._set_by_user(info.paused)
        self._user_steps += self._counting
        if self._user_steps >= (_STEPS_PER_REPORT if self._counting else 1):
            self._report(step_s=(self._user_steps * self._step).total_seconds())
            self._user_steps = 0

    def _set_by_user(self, paused: bool) -> None:
        """Adopt Gazebo's pause state, and report it if it has changed."""
        if paused != self.paused:
            self.paused = paused
            self._report(paused=paused)
