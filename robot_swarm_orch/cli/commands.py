# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The table of `swarm` commands: their groups, help texts and the functions that add their options.

A command belongs to the group of its folder; one outside these folders is listed under
`administer`. Only the module of the requested command is imported, which keeps `--help` fast.
"""

import argparse
from importlib import import_module
from types import MappingProxyType
from typing import Callable, Dict, Mapping, Tuple, TYPE_CHECKING

from robot_swarm_orch.domain.command_descriptor import Interface
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS, generated_for

# What `add_subparsers` returns. It has no public name, and is not subscriptable at run time.
if TYPE_CHECKING:
    Subcommands = argparse._SubParsersAction[argparse.ArgumentParser]
else:
    Subcommands = argparse._SubParsersAction
AddArgument = Callable[..., argparse.Action]
"""The `add_argument` method of a parser."""


def _described(place: str, *names: str) -> Dict[str, Tuple[str, str]]:
    """Return the rows of operator commands, whose help is in their descriptors."""
    return {name: (place, DESCRIPTORS[name].help) for name in names}


COMMANDS: Mapping[str, Tuple[str, str]] = MappingProxyType({
    'demo': ('simulate.demo.add_demo',
             'run a simulated warehouse with faults and write a report'),
    'chaos': ('simulate.demo.add_chaos',
              'inject faults into the demo fleet and check its guarantees'),
    'simulate': ('simulate.scenario.add_simulate',
                 'run a scenario file in virtual time and check its expectations'),
    'sim': ('simulate.simulation.add_sim',
            'pause, resume, step or reset a simulation, or set its speed'),
    'gazebo': ('simulate.gazebo.add_gazebo',
               'export a site as a Gazebo world, with bridges for its robots'),
    'verify': ('simulate.verify.add_verify',
               'check invariants in seeded simulations with injected faults'),
    'size': ('simulate.size.add_size',
             'find how many robots and chargers a site needs for a demand'),
    'bench': ('simulate.bench.add_bench', 'run a benchmark on this machine'),
    'order': ('operate.orders.add_order', 'submit an order and follow its progress'),
    'import': ('operate.order_import.add_import',
               'preview and submit the orders in a CSV or XLSX file'),
    'cancel': ('operate.acts.add_acts',
               'cancel an order or order group; a picked load is set down'),
    'amend': ('operate.acts.add_acts',
              'change the priority, deadline or destination of orders'),
    **_described('operate.people.add_confirm', 'confirm'),
    **_described('operate.people.add_press', 'press'),
    'orders': ('operate.orders.add_orders', 'show order counts and list the open orders'),
    'group': ('operate.orders.add_group',
              'show or follow the progress of an order group, such as a wave'),
    'robots': ('operate.fleet.add_glances',
               'list robots with mode, position, order, battery and limits'),
    'leader': ('operate.fleet.add_glances', 'show the leading coordinator and its term'),
    'estop': ('operate.fleet.add_stop',
              'set or release an emergency stop for the fleet or one robot'),
    'alarm': ('operate.alarm.add_alarm',
              'raise or end a fire alarm, which sends robots to refuges'),
    **_described('operate.bulk_commands.add_at_once', 'pause', 'resume', 'drain', 'undrain'),
    'manual': ('operate.bulk_commands.add_at_once',
               'switch robots to manual control, or back to automatic'),
    'close': ('operate.bulk_commands.add_at_once',
              'close an area, an aisle or the stretch between two places'),
    'open': ('operate.bulk_commands.add_at_once', 'reopen what was closed'),
    **_described('operate.fleet.add_block', 'block', 'unblock'),
    **_described('operate.recovery.add_recover', 'recover'),
    **_described('operate.fleet.add_enrol', 'enrol'),
    **_described('operate.acts.add_acts', 'clear',
                 *(one.name for one in generated_for(Interface.CLI))),
    'where': ('operate.loads.add_loads', 'show the current and past locations of a load'),
    **_described('operate.loads.add_loads', 'occupy', 'vacate'),
    'why': ('monitor.insight.add_insight',
            'explain why a robot is stopped, or the state of an order'),
    'doctor': ('monitor.insight.add_insight',
               'diagnose problems with this machine, ROS domain and fleet'),
    'top': ('monitor.insight.add_insight', 'show a live table of the fleet, problems first'),
    'obstacles': ('monitor.obstacles.add_obstacles',
                  'list obstacle reports and tracked vehicles, with their ages'),
    'log': ('monitor.log.add_log', 'show the event log of orders, robots and operator commands'),
    'report': ('monitor.report.add_report',
               'report orders, waiting times, lateness and robot utilization'),
    'lost-time': ('monitor.standstills.add_lost_time',
                  'rank the causes and places of stops by lost time'),
    'replay': ('monitor.log.add_replay',
               'replay past fleet state: robots, orders and node reservations'),
    'incident': ('monitor.incident.add_incident',
                 "export an incident, or replay a robot's recording of a stop"),
    'map': ('sites.maps.add_map', 'inspect, validate, import, draw and edit site roadmaps'),
    'site': ('sites.site.add_site', 'show or change the site of a running fleet'),
    'init': ('administer.init.add_init',
             'write the keys, settings and units of each server and robot'),
    'robot': ('administer.robot.add_robot', 'commission a robot: check and measure it'),
    'coordinators': ('administer.coordinators.add_coordinators',
                     'list, add or remove coordinators, or transfer leadership'),
    'backup': ('administer.archives.add_backup', 'back up this server while the fleet runs'),
    'restore': ('administer.archives.add_restore', 'restore this server from backups'),
    'shards': ('administer.shards.add_shards', 'run several sites on this machine from one file'),
    'keys': ('administer.keys.add_keys',
             'create, rotate and revoke keys for message authentication'),
    'model': ('administer.models.add_model', 'install, score, sign and roll out camera models'),
    'gateway': ('administer.gateway.add_gateway',
                'serve the HTTP API and web UI for a running fleet'),
    'user': ('administer.users.add_user', 'manage the users who can sign in to the web UI'),
    'token': ('administer.gateway.add_token', 'create gateway keys and issue access tokens'),
    'completion': ('completion.add_completion', 'print a shell completion script'),
})

# What `swarm --help` opens with, in the order in which a new user needs them.
FIRST_COMMANDS = ('demo', 'map', 'init', 'order', 'why')

# Folder of this package -> heading in `swarm --help`.
GROUPS: Mapping[str, str] = MappingProxyType({
    'simulate': 'Simulate and test',
    'operate': 'Operate a fleet',
    'monitor': 'Monitor and diagnose',
    'sites': 'Sites and maps',
    'administer': 'Administer',
})


def commands_in(group: str) -> Tuple[str, ...]:
    """Return the commands of a key of `GROUPS`, in the order of `swarm --help`."""
    return tuple(name for name, (place, _) in COMMANDS.items()
                 if (place.split('.')[0] if place.count('.') > 1 else 'administer') == group)


def help_of(command: str) -> str:
    """Return the one-line help of a command."""
    return COMMANDS[command][1]


def adder(place: str) -> Callable[[Subcommands], None]:
    """Return the function that adds commands to a parser, of a place in `COMMANDS`."""
    module, name = place.rsplit('.', 1)
    return getattr(import_module(f'{__package__}.{module}'), name)
