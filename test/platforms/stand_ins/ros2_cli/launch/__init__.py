# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stand-in for `launch`: it executes actions depth first, and waits for their processes."""

import asyncio
import os
import signal
import traceback


class Action:
    """A step of a launch."""

    def execute(self, context):
        """Take effect; return further actions, or None."""


class LaunchDescription(Action):
    """A list of actions."""

    def __init__(self, entities):
        self._entities = entities

    def execute(self, context):
        return self._entities


class LaunchContext:
    """The state of a launch."""

    def __init__(self, arguments):
        self.launch_configurations = arguments
        self.outer_configurations = []
        self.environment = dict(os.environ)
        self.is_shutdown = False
        self.processes, self.timers, self._tasks = [], [], []
        self._status = 0

    async def run(self, description):
        """Execute a description, wait for all that it starts, and return the exit status."""
        loop = asyncio.get_running_loop()
        loop.add_signal_handler(signal.SIGINT, self.shut_down)
        loop.set_exception_handler(lambda loop, details: self._fail(details['message']))
        self.visit([description])
        while self._tasks:
            await asyncio.wait([self._tasks.pop()])
        return self._status

    def visit(self, actions):
        """Execute actions. An exception ends the launch."""
        try:
            self._execute(actions)
        except Exception:
            self._fail(traceback.format_exc())
            self.shut_down()

    def start(self, coroutine):
        """Return a new task, for which the launch waits."""
        self._tasks.append(asyncio.ensure_future(coroutine))
        return self._tasks[-1]

    def shut_down(self):
        """Interrupt every process, and start no more."""
        self.is_shutdown = True
        for timer in self.timers:
            timer.cancel()
        for process in self.processes:
            process.send_signal(signal.SIGINT)

    def _execute(self, actions):
        for action in actions or ():
            self._execute(action.execute(self))

    def _fail(self, text):
        print(f'[ERROR] [launch]: {text}', flush=True)
        self._status = 1
