# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The ROS side of `swarm sim`."""

import argparse
from datetime import datetime
from math import inf

from robot_swarm_orch.cli.common import show
from robot_swarm_orch.domain.simtime.state import ClockState, Command, speed_text
from robot_swarm_orch.nodes.client.fleet_client import FleetClient, NoAnswer


def control_simulation(client: FleetClient, options: argparse.Namespace) -> int:
    """Send the command that the options name, if any, and print the simulator's state."""
    if not client.meet_clock():
        raise NoAnswer(f'no simulator of site {client.site_id} was found within '
                       f'{options.timeout:g} s. {client.what_to_check()}')
    before = client.clock.simulation
    if before is None:
        raise NoAnswer(f'site {client.site_id} does not run on simulation time')
    if options.action != 'status':
        command = Command[options.action.upper()]
        if client.run(client.port.control_simulation(command, options.value)) is None:
            raise NoAnswer(f'the simulator did not confirm {options.action} within '
                           f'{options.timeout:g} s. If message authentication is enabled, this '
                           "command needs an operator's key")
        if command == Command.STEP:
            _finish_step(client, before.limit_s + options.value, options.timeout)
        if command == Command.RESET and not options.json:
            print('reset: robots, coordinators and orders restart')
    return _show(options, client.clock.simulation or before, 1e-9 * client.now_ns())


def _finish_step(client: FleetClient, until_s: float, timeout_s: float) -> None:
    """Wait until simulation time has reached `until_s`, or somebody has resumed it."""
    def is_over() -> bool:
        state = client.clock.simulation
        return state is not None and (not state.paused or state.time_s >= until_s - 1e-6)
    while True:
        began_s = client.clock.now_s()
        if client.wait(timeout_s, is_over):
            return
        if client.clock.simulation is None or client.clock.now_s() <= began_s:
            raise NoAnswer(f'the step made no progress for {timeout_s:g} s. Is the simulator '
                           'running?')


def _show(options: argparse.Namespace, state: ClockState, time_s: float) -> int:
    when = datetime.fromtimestamp(time_s).astimezone().isoformat(timespec='milliseconds')
    doing = 'paused' if state.paused else f'running at {state.real_time_factor:.2f}x real time'
    return show(options, {
        'paused': state.paused, 'speed': None if state.speed == inf else state.speed,
        'real_time_factor': round(state.real_time_factor, 3), 'time': when, 'resets': state.run},
        [f'{doing}, requested speed {speed_text(state.speed)}, simulation time {when}'])
