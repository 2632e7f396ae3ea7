# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A fleet of real processes with a gateway and login, whose robots can be handled by hand."""

from dataclasses import replace
import json
from pathlib import Path
import signal

from robot_swarm_orch.gateway.login.users import editing, hash_password, User
from robot_swarm_orch.operations import bringup
from robot_swarm_orch.types import Order, OrderKind

USER, PASSWORD = 'ann', 'correct horse'
DEAD, ORDER, LOAD = 'r001', 'wms-1', 'PAL-7'
PICK, DROP = 'storage_02_1_03', 'station_01'
_HALL = {'name': 'hall', 'warehouse': {'columns': 4, 'blocks': 1, 'block_cells': 6}}
_SIM = Path(__file__).resolve().parents[2] / 'nodes' / 'sim_with_worker.py'


class FailingFloor:
    """Starts a `fleet_rig.Fleet` that `new_fleet(robots, drawing, **plan)` makes."""

    def __init__(self, new_fleet, robots=2, recovery_role='operator'):
        """Start it, and wait for its robots."""
        fleet = self.fleet = new_fleet(robots, _HALL, gateway=True, robots_per_process=1)
        data = fleet.folder / 'gateway_data'
        with editing(data / 'users.json') as users:
            users[USER] = User('operator', hash_password(PASSWORD))
        fleet.plan = replace(fleet.plan, gateway_parameters={
            **fleet.plan.gateway_parameters, 'login': True, 'data_dir': str(data),
            'recovery_role': recovery_role})
        specs = bringup.processes(fleet.plan)
        self._edge = next(spec for spec in specs if spec.executable == 'edge_node')
        for spec in specs:
            fleet.run_spec(spec, _SIM.read_text() if spec.executable == 'sim_node' else None)
        fleet.watcher.until(lambda: sum(bool(one.held) for one in fleet.watcher.reports.values())
                            == robots, 'all robots have joined')
        fleet.until_served('/desk/')

    def fail_loaded_robot(self, order_id=ORDER, load=LOAD):
        """Give the first robot an order, and cut its power as it drives off with the load."""
        watcher = self.fleet.watcher
        watcher.submit(Order(order_id, 'trace', OrderKind.MOVE, PICK, DROP, load, robot=DEAD))
        node = self.fleet.site.places[PICK].node
        with self.fleet.fast_forward():
            watcher.until(lambda: node in watcher.reports[DEAD].held, 'it nears the load')
        watcher.until(lambda: watcher.reports[DEAD].carrying
                      and watcher.reports[DEAD].speed_mps > 0.5, 'it drives with the load')
        self.switch_off()

    def switch_off(self):
        """Kill its edge node."""
        self.fleet.end(self._edge.name, signal.SIGKILL)

    def switch_on(self):
        """Start its edge node."""
        self.fleet.run_spec(self._edge)

    def by_hand(self, **request):
        """Put its load at the place `load_to`, or push it to `xy`."""
        path = self.fleet.folder / 'by_hand.new'
        path.write_text(json.dumps({'robot': DEAD, **request}))
        path = path.rename(path.with_suffix('.json'))
        self.fleet.until(lambda: not path.exists(), 'the floor worker is done')

    def xy(self, name):
        """Return the position of a place or node."""
        return self.fleet.site.xy[self.fleet.site.node_named(name)].tolist()
