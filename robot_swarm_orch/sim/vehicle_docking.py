# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The docking of a simulated VDA 5050 vehicle, whose actions name a dock and not a place."""

from dataclasses import replace
from typing import Optional

from robot_swarm_orch.edge.plugins import PayloadDriver
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.types import LoadAction, LoadReading, LoadRequest, UNDOCK


class VehicleDocking:
    """Wraps the vehicle's payload device, which knows docks by their place."""

    def __init__(self, world: World, index: int, device: PayloadDriver):
        """Belong to the robot with this index."""
        self._world, self._index, self._device = world, index, device
        self._maneuver_id = ''

    def request(self, request: LoadRequest) -> None:
        """Start an action; of several docks with the requested name, the nearest is meant."""
        if request.action == LoadAction.DOCK or request.action_name == UNDOCK:
            world, name = self._world, dict(request.parameters).get('dock_id', request.place)
            x_m, y_m = float(world.x[self._index]), float(world.y[self._index])
            docks = [dock for dock in world.site.docks.values() if dock.name == name]
            if docks:
                place = min(docks, key=lambda dock: dock.off_space_m(x_m, y_m)).place
                request, self._maneuver_id = replace(request, place=place), request.action_id
        self._device.request(request)

    def cancel(self, action_id: str) -> None:
        """Stop a maneuver; any other action is left to the device."""
        if action_id == self._maneuver_id:
            self._world.request_load(self._index, LoadRequest(action_id, LoadAction.CANCEL))
        else:
            self._device.cancel(action_id)

    def reading(self) -> Optional[LoadReading]:
        """Return the state of the device."""
        return self._device.reading()
