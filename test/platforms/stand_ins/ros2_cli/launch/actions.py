# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A stand-in for `launch.actions`."""

import asyncio
import subprocess
from types import SimpleNamespace

from launch import Action

POLL_S = 0.05


class OpaqueFunction(Action):
    """Calls a function with the context; the function may return actions."""

    def __init__(self, *, function):
        self.execute = function


class DeclareLaunchArgument(Action):
    """Gives an argument its default."""

    def __init__(self, name, *, default_value, description):
        if not isinstance(default_value, str):
            raise TypeError(f'the default of {name} must be a string')
        self._name, self._default = name, default_value

    def execute(self, context):
        context.launch_configurations.setdefault(self._name, self._default)


class PushLaunchConfigurations(Action):
    """Opens a scope."""

    def execute(self, context):
        context.outer_configurations.append(dict(context.launch_configurations))


class PopLaunchConfigurations(Action):
    """Closes a scope."""

    def execute(self, context):
        context.launch_configurations = context.outer_configurations.pop()


class GroupAction(Action):
    """Executes actions in a scope of their own."""

    def __init__(self, actions):
        self._actions = actions

    def execute(self, context):
        return [PushLaunchConfigurations(), *self._actions, PopLaunchConfigurations()]


class SetEnvironmentVariable(Action):
    """Sets a variable for the processes that start later."""

    def __init__(self, name, value):
        self._name, self._value = name, value

    def execute(self, context):
        context.environment[self._name] = self._value


class LogInfo(Action):
    """Prints a line."""

    def __init__(self, *, msg):
        self._text = msg

    def execute(self, context):
        print(f'[INFO] [launch.user]: {self._text}', flush=True)


class Shutdown(Action):
    """Ends the launch."""

    def __init__(self, *, reason):
        """Ignore the reason, which `launch` logs only for debugging."""

    def execute(self, context):
        if not context.is_shutdown:
            context.shut_down()


class TimerAction(Action):
    """Executes actions later, unless the launch ends first."""

    def __init__(self, *, period, actions):
        self._period_s, self._actions = period, actions

    def execute(self, context):
        context.timers.append(context.start(self._wait(context)))

    async def _wait(self, context):
        await asyncio.sleep(self._period_s)
        context.visit(self._actions)


class ExecuteProcess(Action):
    """Starts a process, whose output goes to that of the launch."""

    def __init__(self, *, cmd, name='process', cwd=None, env=None, additional_env=None,
                 on_exit=None, prefix='', output='log', emulate_tty=False):
        self.cmd, self._name, self._cwd, self._on_exit = cmd, name, cwd, on_exit
        self._env, self._additional_env = env, additional_env or {}
        self.process_details = None

    def execute(self, context):
        env = {**(self._env or context.environment), **self._additional_env}
        self.process_details = {'cmd': self.cmd, 'cwd': self._cwd, 'env': env}
        if not context.is_shutdown:
            process = subprocess.Popen(self.cmd, cwd=self._cwd, env=env, stdin=subprocess.DEVNULL)
            print(f'[INFO] [{self._name}]: process started', flush=True)
            context.processes.append(process)
            context.start(self._watch(process, context))

    async def _watch(self, process, context):
        while process.poll() is None:
            await asyncio.sleep(POLL_S)
        outcome = f'died, exit code {process.returncode}' if process.returncode else (
            'finished cleanly')
        print(f'[INFO] [{self._name}]: process has {outcome}', flush=True)
        if self._on_exit:
            event = SimpleNamespace(returncode=process.returncode)
            context.visit([OpaqueFunction(function=lambda _: self._on_exit(event, context))])
