# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The device node: connects real doors, lifts and other devices to the fleet, by a device table.

It hands on what the leader asks for, and tells how each door is. What it tells names the request
that was heard before it looked: so a word can never be taken for newer than it is. While nobody
asks, doors stay as they are.

With Open-RMF, it can also exchange robot positions (`open_rmf/fleet_bridge.py`).
"""

import time
from typing import Dict, Optional, TYPE_CHECKING

from robot_swarm_orch.devices.device_table import read_table
from robot_swarm_orch.devices.driver import link_of
from robot_swarm_orch.devices.plugins import Driver
from robot_swarm_orch.devices.settings import DeviceParams
from robot_swarm_orch.integrations.open_rmf.settings import read_settings, RmfSettings
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.open_rmf.device_driver import RmfDriver
from robot_swarm_orch.nodes.open_rmf.wire import check_installed
from robot_swarm_orch.nodes.params import declare
from robot_swarm_orch.nodes.process.lifecycle import Host
from robot_swarm_orch.nodes.process.pulse import Pulse
from robot_swarm_orch.nodes.process.running import entry_point
from robot_swarm_orch.types import DeviceRequest, DeviceState
from robot_swarm_orch.util.error_messages import located

if TYPE_CHECKING:
    from robot_swarm_orch.nodes.open_rmf.fleet_bridge import FleetBridge

# A leader that was silent for this long is gone, and another fleet may count from the start [s].
FORGET_S = 3.0


class DeviceNode(Host):
    """The lifecycle host of the doors of one table."""

    def __init__(self) -> None:
        """Declare and check parameters; raises ConfigError."""
        super().__init__('device')
        self._options = declare(self, DeviceParams)
        self._table = read_table(self._options.doors_file)
        self._rmf: Optional[RmfSettings] = None
        if self._table.kind == 'open_rmf':
            with located(f'the device table {self._options.doors_file}'):
                self._rmf = read_settings(self._table, self.site_id)
            check_installed(self._rmf)

    def certificate_settings(self) -> dict:
        """Return those of the connection to the devices."""
        return dict(self._table.server)

    def build(self) -> None:
        """Open the topics, and begin to reach the doors."""
        self._asked_in = self.endpoints.inbox(self, topics.DEVICE_REQUEST)
        self._said_out = self.endpoints.outlet(self, topics.DEVICE_STATE)
        self._requests: Dict[str, DeviceRequest] = {}
        self._heard_s = 0.0
        self._faults: Dict[str, str] = {}
        self._link: Driver = (link_of(self._table, self._options.data_dir) if self._rmf is None
                              else RmfDriver(self, self._rmf))
        self.resources.callback(self._link.close)  # lets go of the doors as they are
        self._bridge = self._open_bridge()
        self.pulse = Pulse(self._options.look_s, self._step)

    def _open_bridge(self) -> Optional['FleetBridge']:
        """Return the bridge to Open-RMF, if the table has one; only that needs a route planner."""
        if self._rmf is None or not self._rmf.fleet_states:
            return None
        from robot_swarm_orch.nodes.open_rmf.fleet_bridge import FleetBridge
        with located(f'the device table {self._options.doors_file}'):
            return FleetBridge(self, self._rmf)

    def _step(self) -> None:
        """Hear, hand on, look, tell."""
        link, now_s = self._link, time.monotonic()
        if not self.active:
            return
        if now_s - self._heard_s > FORGET_S:
            self._requests.clear()
        for request in self.wire.hear_all(self.wire.read_device_request, self._asked_in.all()):
            if request.device in self._table:
                self._heard_s = now_s
                known = self._requests.get(request.device)
                if known is None or request.seq > known.seq:
                    self._requests[request.device] = request
        for name, request in self._requests.items():
            link.ask(name, request.opening)
        said = link.look()
        faults = {name: how.fault for name, how in said.items() if how.fault}
        self.wire.set_time(self.get_clock().now().nanoseconds)
        for name, request in self._requests.items():
            self._said_out.send(self.wire.write_device_state(
                DeviceState(name, request.seq, *said[name])))
        if self._bridge is not None:  # last, because the leader is waiting for the doors
            self._bridge.step(now_s)
            if self._bridge.fault:
                faults['fleet_states'] = self._bridge.fault
        self._log_changes(faults)

    def _log_changes(self, faults: Dict[str, str]) -> None:
        """Keep the faults of all devices, and log those that have come or gone."""
        for name, fault in faults.items():
            if fault != self._faults.get(name):
                self.get_logger().warning(f'{name}: {fault}')
        for name in self._faults.keys() - faults.keys():
            self.get_logger().info(f'{name}: fault cleared')
        self._faults = faults

    def active_health(self) -> tuple:
        """Return which doors have a fault."""
        words = [f'{name}: {fault}' for name, fault in sorted(self._faults.items())]
        if words:
            return 1, '; '.join(words)
        count = len(self._table.doors) + len(self._table.panels) + len(self._table.buttons)
        words = [f'{count} devices']
        if count and not self._requests:
            words.append('no requests from a leader')
        if self._bridge is not None:
            words.append(self._bridge.summary)
        return 0, ', '.join(words)


main = entry_point(DeviceNode)

if __name__ == '__main__':
    main()
