# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
All commands, each with what `swarm --help` says of it, and the function that adds the rest.

The functions lie in the modules beside this one. Only the module of the command that is asked for
is imported, so that help comes at once: some of them need half of the package for their defaults.
"""

from importlib import import_module
from types import MappingProxyType
from typing import Any, Callable, Mapping, Tuple

COMMANDS: Mapping[str, Tuple[str, str]] = MappingProxyType({
    'demo': ('simulate.demo.add_demo', 'a simulated warehouse, faults included, with a report'),
    'chaos': ('simulate.demo.add_chaos',
              'the fleet of the demo, broken on purpose, with a verdict'),
    'sim': ('simulate.simulation.add_sim',
            'pause, resume, step or reset a simulation, or set its speed'),
    'map': ('sites.maps.add_map', 'look at, check, import and draw roadmaps'),
    'gazebo': ('simulate.gazebo.add_gazebo',
               'a site as a world for Gazebo, and bridges for robots in it'),
    'site': ('sites.site.add_site',
             'which site the fleet has, and how it changes while robots drive'),
    'shards': ('administer.shards.add_shards', 'several sites on this machine, from one file'),
    'order': ('operate.orders.add_order', 'hand in one order and follow it'),
    'robots': ('operate.fleet.add_glances',
               'every robot: mode, place, order, battery, what limits it'),
    'leader': ('operate.fleet.add_glances', 'which coordinator leads, in which term'),
    'import': ('operate.order_import.add_import',
               'place the orders of a CSV or XLSX file, once you have seen what it says'),
    'orders': ('operate.orders.add_orders',
               'how many orders there are, and those that have not ended'),
    'group': ('operate.orders.add_group',
              'how the orders of a group do, such as a wave; and follow them'),
    'estop': ('operate.fleet.add_stop', 'stop the fleet or one robot at once, or release it'),
    'alarm': ('operate.alarm.add_alarm',
              'send all robots out of escape routes to refuges, as when there is a fire'),
    'cancel': ('operate.acts.add_acts',
               'end an order, or a group of them; a load that was picked is set down again'),
    'amend': ('operate.acts.add_acts',
              'give an order, or a group of them, another priority or deadline'),
    'close': ('operate.bulk_commands.add_at_once',
              'close an area, an aisle, or all between two places to robots'),
    'open': ('operate.bulk_commands.add_at_once', 'open again what was closed'),
    'pause': ('operate.bulk_commands.add_at_once',
              'let the fleet, some robots, or all in an area or aisle come to rest'),
    'resume': ('operate.bulk_commands.add_at_once',
               'take a pause back, or let a robot drive that was just enrolled'),
    'drain': ('operate.bulk_commands.add_at_once',
              'let robots finish their orders and give them no others'),
    'undrain': ('operate.bulk_commands.add_at_once', 'give drained robots orders again'),
    'manual': ('operate.bulk_commands.add_at_once',
               'take robots over, to drive them by hand, or give them back'),
    'clear': ('operate.acts.add_acts',
              'free the nodes of a robot that is switched off or was taken away'),
    'settle': ('operate.acts.add_acts',
               'say whether the pick or drop in doubt of a robot took place'),
    'strand': ('operate.acts.add_acts',
               'say that the load of a robot stands somewhere else now; another '
               'robot fetches it there'),
    'unload': ('operate.acts.add_acts',
               'let a robot that carries a load of no order bring it to a place'),
    'where': ('operate.loads.add_loads', 'where a load is, and where it was'),
    'occupy': ('operate.loads.add_loads', 'say that storage places hold a load'),
    'vacate': ('operate.loads.add_loads', 'say that storage places hold none'),
    'coordinators': ('administer.coordinators.add_coordinators',
                     'who leads, who votes, who lags; add and '
                     'remove coordinators, hand the lead over'),
    'enrol': ('operate.fleet.add_enrol',
              'let a robot stand at a node, as after a restored backup'),
    'block': ('operate.fleet.add_block',
              'close nodes or streets to robots, as where something was spilt'),
    'unblock': ('operate.fleet.add_block', 'open nodes or streets again that were blocked'),
    'keys': ('administer.keys.add_keys',
             'who belongs to a fleet that signs its words: make, change and revoke keys'),
    'model': ('administer.models.add_model',
              "sign, check and roll out the models of robots' cameras"),
    'gateway': ('administer.gateway.add_gateway', 'serve a running fleet over HTTP'),
    'token': ('administer.gateway.add_token', 'make keys of a gateway, and give tokens out'),
    'why': ('monitor.insight.add_insight',
            'why a robot stands, or what has become of an order and why'),
    'doctor': ('monitor.insight.add_insight', 'what is wrong with this machine, domain and fleet'),
    'top': ('monitor.insight.add_insight',
            'the fleet in a table that stays on the screen, trouble first'),
    'log': ('monitor.log.add_log',
            'what happened to orders and robots, and what people did, line by line'),
    'report': ('monitor.report.add_report',
               'what the fleet did in any hours of a year: orders, waiting, '
               'lateness, use of robots'),
    'replay': ('monitor.log.add_replay',
               'the fleet as it was: robots, orders, who owned which node'),
    'bench': ('simulate.bench.add_bench', 'measure a part of the fleet on this machine'),
    'verify': ('simulate.verify.add_verify',
               'whole fleets under faults in virtual time, judged, one for each seed'),
    'completion': ('completion.add_completion',
                   'print what a shell needs to complete these commands'),
})


def help_of(command: str) -> str:
    """Return what `swarm --help` says of a command."""
    return COMMANDS[command][1]


def adder(place: str) -> Callable[[Any], None]:
    """Return the function that adds commands to a parser, of a place in `COMMANDS`."""
    module, name = place.rsplit('.', 1)
    return getattr(import_module(f'{__package__}.{module}'), name)
