# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The table of the node types of a fleet and their settings.

A process of the kind `edge` runs `nodes/edge_node.py`; the fields of a `FleetPlan` that are its
own begin with `edge_`. From its row follow its page in `config/`, what launch files judge it by,
how far it steps back for others, and the names that one parameter file for a whole fleet may use.
The settings of a kind are named, not imported: a robot needs no simulator.
"""

from dataclasses import fields
from functools import lru_cache
from importlib import import_module
from types import MappingProxyType
from typing import FrozenSet, Mapping, NamedTuple, Tuple

LEAN = (('NUMBA_DISABLE_JIT', '1'),)
"""
Variables of processes that have compiled code: they go without Numba unless the environment has 0.

It takes 110 MiB and half a second at each start, and on sites below some 5,000 nodes routes keep
their bound without it (docs/project/decisions.md).
"""

WATCHDOG = 'cmd_vel_watchdog'
"""The executable and node that stops a base beside an edge node. It is no part of a fleet."""

_ALL = (('nodes.params:HostParams', ''), ('operations.telemetry.health:HealthParams', ''))


class NodeKind(NamedTuple):
    """What is particular about the processes of a kind."""

    page: str  # the file in `config/` that shows its parameters
    about: str  # what that file calls it
    settings: Tuple[Tuple[str, str], ...]  # (module:class, what stands before the fields' names)
    nice: int = 0  # how far it steps back where it shares the cores with a fleet
    environment: Tuple[Tuple[str, str], ...] = ()  # variables that it gets unless they are set

    def classes(self) -> Tuple[Tuple[type, str], ...]:
        """Return the classes whose fields are its parameters, each with its prefix."""
        return tuple((_load(place), prefix) for place, prefix in (*_ALL, *self.settings))


KINDS: Mapping[str, NodeKind] = MappingProxyType({
    'coordinator': NodeKind(
        'coordinator.yaml', 'coordinator node; the robot limits must match robot.yaml',
        (('nodes.coordinator.settings:CoordinatorParams', ''), ('config:CoordinatorConfig', ''),
         ('config:RobotConfig', 'robot.')), environment=LEAN),
    # When the cores are full, coordinators must not starve, nor must the simulation: it plays the
    # robots' hardware, which is never late. So simulated robots' computers step back.
    'edge': NodeKind(
        'robot.yaml', 'edge node, on a robot or hosting simulated robots',
        (('nodes.robot.settings:EdgeParams', ''), ('network.link.settings:LinkParams', ''),
         ('operations.recorder.settings:RecorderParams', ''),
         ('perception.onboard.options:DetectorOptions', ''),
         ('perception.onboard.options:EffortOptions', ''), ('config:RobotConfig', ''),
         ('edge.free_zones.neighbours:AvoidanceConfig', 'avoidance.')), 5, LEAN),
    'relay': NodeKind(
        'relay.yaml', 'relay node, which connects robots on Wi-Fi; docs/how_to/network.md',
        (('network.link.settings:RelayParams', ''),)),
    'sim': NodeKind(
        'sim.yaml', 'simulation node',
        (('nodes.simulation.settings:SimParams', ''), ('config:RobotConfig', '')),
        environment=LEAN),
    # Drawing is the first thing to give way.
    'viz': NodeKind(
        'viz.yaml', 'node that draws the fleet for RViz and Foxglove',
        (('operations.viz.settings:VizParams', ''),), 10),
    # What waits for a person or a program gives way to coordinators.
    'gateway': NodeKind(
        'gateway.yaml', 'gateway node, which serves the HTTP API; docs/how_to/integrate.md',
        (('gateway.settings:GatewayConfig', ''),), 2),
    'action': NodeKind(
        'action.yaml', 'action node, which serves the ROS action; docs/how_to/integrate.md',
        (('nodes.action.settings:ActionParams', ''),), 2),
    'vda5050': NodeKind(
        'vda5050.yaml', 'node that controls VDA 5050 vehicles; docs/how_to/vda5050.md',
        (('integrations.vda5050.settings:MasterConfig', ''), ('config:RobotConfig', '')),
        environment=LEAN),
    'vda5050_robot': NodeKind(
        'vda5050_robot.yaml', 'node that runs a robot under a VDA 5050 master control; '
        'docs/how_to/vda5050.md',
        (('integrations.vda5050.settings:ObedienceConfig', ''),
         ('nodes.robot.settings:EdgeParams', ''),
         ('perception.onboard.options:DetectorOptions', ''),
         ('perception.onboard.options:EffortOptions', ''),
         ('config:RobotConfig', '')),
        environment=LEAN),
    # Robots do without it, so it gives way.
    'perception': NodeKind(
        'perception.yaml', 'perception node, which runs offloaded inference for robots; '
        'docs/how_to/cameras.md',
        (('perception.offload.settings:PerceptionParams', ''),
         ('perception.onboard.options:DetectorOptions', '')), 2),
    'device': NodeKind(
        'device.yaml', 'driver node for doors and other devices; docs/how_to/devices.md',
        (('devices.settings:DeviceParams', ''),)),
})


def kind_of(executable: str) -> str:
    """Return the kind of process that an executable runs."""
    return executable.removesuffix('_node')


@lru_cache(maxsize=None)
def parameter_names(kind: str) -> FrozenSet[str]:
    """Return the names of all parameters of a kind."""
    return frozenset(prefix + item.name for settings, prefix in KINDS[kind].classes()
                     for item in fields(settings))


def plain_name(kind: str, name: str) -> str:
    """Return `port` for the `gateway.port` of a gateway, and any other name as it is."""
    start, _, rest = name.partition('.')
    is_own = start == kind and kind in KINDS and rest in parameter_names(kind)
    return rest if is_own else name


def _load(place: str) -> type:
    module, _, name = place.partition(':')
    return getattr(import_module(f'robot_swarm_orch.{module}'), name)
