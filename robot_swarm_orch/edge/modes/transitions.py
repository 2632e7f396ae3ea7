# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The table that selects a robot's driving mode in each tick."""

from typing import Callable, NamedTuple, Tuple

from robot_swarm_orch.edge.modes.corridor import CorridorMode
from robot_swarm_orch.edge.modes.docking import DockingMode
from robot_swarm_orch.edge.modes.free_zone import FreeZoneMode
from robot_swarm_orch.edge.modes.lane import LaneMode
from robot_swarm_orch.edge.modes.mode import DrivingMode
from robot_swarm_orch.edge.modes.narrow import is_narrow_ahead, NarrowMode
from robot_swarm_orch.edge.modes.passing import PassingMode
from robot_swarm_orch.edge.modes.passive import PassiveMode
from robot_swarm_orch.edge.modes.plugin import PluginMode
from robot_swarm_orch.edge.modes.vehicle import VehicleMode
from robot_swarm_orch.edge.tick.state import AgentState, Tick
from robot_swarm_orch.types import Mode


class Transition(NamedTuple):
    """A mode, and the condition under which a robot enters it or stays in it."""

    name: str
    applies: Callable[[AgentState, Tick], bool]


# The first row that applies wins; if none does, the mode is 'lane'.
TRANSITIONS: Tuple[Transition, ...] = (
    Transition('manual', lambda agent, tick: agent.book.mode == Mode.MANUAL),
    Transition('unlocalized', lambda agent, tick: (
        agent.book.mode != Mode.AUTOMATIC or agent.where.track is None or tick.estimate is None)),
    Transition('corridor', lambda agent, tick: agent.corridor.is_active),
    Transition('passing', lambda agent, tick: agent.where.is_passing),
    Transition('docking', lambda agent, tick: agent.docks.is_engaged),
    Transition('free_zone', lambda agent, tick: agent.where.zone() is not None),
    Transition('narrow', is_narrow_ahead),
    Transition('vehicle', lambda agent, tick: (
        agent.guide is not None and agent.guide.is_self_guided)),
    Transition('plugin', lambda agent, tick: agent.guide is not None),
)


class DrivingModes:
    """The driving modes of one robot; `active` is the one in force, and `name` its name."""

    def __init__(self, has_plugin: bool):
        """Start without a position."""
        lane, plugin, passive = LaneMode(), PluginMode(), PassiveMode()
        self._modes = {
            'manual': passive, 'unlocalized': passive, 'free_zone': FreeZoneMode(), 'lane': lane,
            'docking': DockingMode(plugin if has_plugin else lane), 'plugin': plugin,
            'passing': PassingMode(), 'vehicle': VehicleMode(), 'corridor': CorridorMode(),
            'narrow': NarrowMode()}
        self.name = 'unlocalized'
        self.active: DrivingMode = passive

    def select(self, agent: AgentState, tick: Tick) -> DrivingMode:
        """Make the transition of this tick, and return the active mode."""
        for name, applies in TRANSITIONS:
            if applies(agent, tick):
                break
        else:
            name = 'lane'
        self.name, self.active = name, self._modes[name]
        return self.active
