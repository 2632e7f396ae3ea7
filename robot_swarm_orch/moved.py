# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Modules that moved into a room of their own: programs written against release 0.1 still find them.

Python asks the finder only for what it found nowhere else. The old name gives the very module that
the new one gives, with a DeprecationWarning, and can be run with `python -m`, too.
"""

from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
import sys
from types import CodeType, MappingProxyType, ModuleType
from typing import Any, cast, Mapping, Optional, Sequence
import warnings

PACKAGE = 'robot_swarm_orch'
_ROOMS = {
    'coordinator.state': 'bars commands ended events fleet_state frozen keeper legs order_acts '
                         'operating order_book pauses records saga saga_diagram slots',
    'coordinator.right_of_way': 'advice areas pushing traffic units untangling wish',
    'coordinator.assignment': 'allocation backlog bid_book charging drop_places energy '
                              'handing_over least_cost market parking preemption strategies '
                              'tasking',
    'coordinator.event_log': 'chronicle chronicle_file chronicle_writer notes replay wording',
    'edge.free_zones': 'avoidance company fence free_floor free_gate free_ways neighbours orca',
    'edge.routes': 'advice planning route_search way_finder',
    'sim.judges': 'battery_checks checks linearizability load_checks log_checks panel '
                  'strict_panel word_checks zone_checks',
    'sim.hardware': 'bodies cameras lane_samples mujoco_bodies mujoco_model obstacles payload '
                    'physics scanner',
    'nodes.messages': 'bid_wire camera_wire cdr operation_wire order_wire report_glance '
                      'robot_wire viz_wire wire wire_checks',
    'nodes.process': 'endpoints latch_keeper lifecycle pacing pulse refusals',
    'nodes.robot': 'hosted_robot lane_camera pose_sources robot_health zones',
    'nodes.coordinator': 'front_desk reading_desk scribe',
    'nodes.client': 'coordinator_verbs fleet_client fleet_verbs insight_verbs '
                    'log_client lookout mcap_export order_verbs way_verbs',
    'nodes.trials': 'consensus_bench demo_client gateway_bench gateway_kill_bench '
                    'gateway_moving_bench gateway_rig late_words overload_bench perception_bench '
                    'shard_bench swarm_group',
    'nodes.simulation': 'camera_feed truth_file',
    'gateway.door': 'gate keys limits shield strict_json tokens',
    'gateway.routes': 'acts openapi orders sights stops streams',
    '.bringup': 'shards supervisor tether',
}

_TO_OTHER_PARTS = {'gateway.port': 'client.port', 'gateway.desk': 'client.desk',
                   'nodes.gateway_radio': 'nodes.client.radio',
                   'nodes.robot.latch_keeper': 'nodes.process.latch_keeper'}

MOVED: Mapping[str, str] = MappingProxyType({
    **{'.'.join(filter(None, (PACKAGE, room.rpartition('.')[0], name))):
       f'{PACKAGE}.{room.lstrip(".")}.{name}'
       for room, names in _ROOMS.items() for name in names.split()},
    **{f'{PACKAGE}.{old}': f'{PACKAGE}.{new}' for old, new in _TO_OTHER_PARTS.items()}})
"""Where each module of an earlier release is now, by its old name."""


class Forwarder:
    """
    Finds and loads the modules of MOVED by their old names.

    Without a base class: importlib.abc would add a tenth to the start of Python.
    """

    def find_spec(self, fullname: str, path: Optional[Sequence[str]] = None,
                  target: Optional[ModuleType] = None) -> Optional[ModuleSpec]:
        """Return how to load a module that moved; None for any other."""
        return ModuleSpec(fullname, cast(Any, self)) if fullname in MOVED else None

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """Return the module itself, no copy: its classes and settings are one."""
        name = MOVED[spec.name]
        warnings.warn(f'{spec.name} is now {name}', DeprecationWarning, stacklevel=2)
        module = import_module(name)
        spec.loader_state = module.__spec__
        return module

    def exec_module(self, module: ModuleType) -> None:
        """Give the module back its own spec, in whose place the import system put ours."""
        spec = module.__spec__
        module.__spec__ = spec.loader_state if spec is not None else None

    def get_code(self, fullname: str) -> Optional[CodeType]:
        """Return a module's code, for `python -m`."""
        spec = find_spec(MOVED[fullname])
        loader: Any = spec.loader if spec is not None else None
        return loader.get_code(MOVED[fullname]) if loader is not None else None


def forward() -> None:
    """Let old names be found from now on."""
    if not any(isinstance(finder, Forwarder) for finder in sys.meta_path):
        sys.meta_path.append(Forwarder())
