# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Virtual VDA 5050 vehicles that connect to a real MQTT broker, for testing a fleet.

    python3 -m robot_swarm_orch.nodes.vda5050.virtual_fleet vehicles.yaml

They stand where robots are placed first on the site: on parking places, then at chargers.
`--at` puts one elsewhere.
"""

import argparse
from dataclasses import replace
from datetime import datetime, timezone
import sys
import time
from typing import Any, Dict, Mapping, Optional, Sequence, Tuple

from robot_swarm_orch.about import default_site_file, resolve_pages
from robot_swarm_orch.config import check, RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.integrations.vda5050.navigation.vehicle_maps import VehicleMaps
from robot_swarm_orch.integrations.vda5050.options import config_of
from robot_swarm_orch.integrations.vda5050.roster import Entry, read_roster
from robot_swarm_orch.integrations.vda5050.settings import HOW_TO_GET, MasterConfig
from robot_swarm_orch.integrations.vda5050.virtual import Faults, QUIRKS, VirtualVehicle
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualBody
from robot_swarm_orch.site import load_site, Site
from robot_swarm_orch.types import Pose
from robot_swarm_orch.util.missing_packages import importing

# While a vehicle drives, it says where it is this often [s].
_VISUALIZATION_S = 1.0
# A fault of the connection is printed this often [s].
_COMPLAIN_S = 5.0


class VirtualFleet:
    """Vehicles, their bodies, and one connection for all of them."""

    def __init__(self, site: Site, entries: Sequence[Entry], config: MasterConfig, after: int = 0,
                 actions: Sequence[str] = (), quirks: Sequence[str] = (),
                 starts: Optional[Mapping[str, str]] = None):
        """
        Put them onto the places behind the first `after`; ConfigError.

        actions: what they can do besides picking, dropping and charging, by the names of orders.
        quirks: those of `virtual.QUIRKS` that they have. starts: the place or node of each
        vehicle that is to stand elsewhere.
        """
        with importing(HOW_TO_GET):
            from robot_swarm_orch.devices.mqtt_client import MqttClient
        self._config = RobotConfig(tools=tuple(actions))
        self._now_s = 0.0  # of the bodies: it slows down where there is too little to run on
        self._by_topic: Dict[str, VirtualVehicle] = {}
        self.pairs = []
        nodes = _start_nodes(site, [entry.robot for entry in entries], after, starts or {})
        for entry in entries:
            node, mind = nodes[entry.robot], config_of(self._config, entry.options)
            own = VehicleMaps(site, entry.options, mind.position_error_m).at(site, node)
            vehicle = VirtualVehicle(entry.address, mind, own.map_id,
                                     visualization_s=_VISUALIZATION_S, options=entry.options)
            vehicle.fit(site, entry.robot)
            switches: Dict[str, Any] = dict.fromkeys(quirks, True)
            vehicle.faults = Faults(**switches)
            x_m, y_m = map(float, site.xy[node])
            yaw_rad = site.driving_of(entry.robot).fixed_yaws.get(node, 0.0)
            pose = own.transform.to_vehicle(Pose(x_m, y_m, yaw_rad))
            self.pairs.append((vehicle, VirtualBody(mind, pose)))
            self._by_topic.update(dict.fromkeys(_heard(entry), vehicle))
        self._broker = MqttClient(config, map(_heard, entries))

    def run(self) -> None:
        """Drive until interrupted."""
        self._broker.start()
        period_s = self._config.tick_s
        due_s = time.monotonic()
        complain_s = due_s + _COMPLAIN_S
        try:
            while True:
                self.tick(datetime.now(timezone.utc))
                if due_s >= complain_s:
                    complain_s = due_s + _COMPLAIN_S
                    trouble = self._broker.trouble(due_s)
                    if trouble:
                        print(f'virtual_fleet: {trouble}', file=sys.stderr)
                due_s = max(due_s + period_s, time.monotonic() - period_s)
                time.sleep(max(0.0, due_s - time.monotonic()))
        finally:
            self._broker.stop()

    def tick(self, utc: datetime) -> None:
        """Run one control period of all vehicles."""
        now_s = self._now_s
        self._now_s += self._config.tick_s
        for _, topic, payload in self._broker.heard():
            self._by_topic[topic].hear(topic, payload)
        for vehicle, body in self.pairs:
            vehicle.faults.is_offline = not self._broker.is_there
            if vehicle.moved_to is not None:
                body.odometry = replace(body.odometry, pose=vehicle.moved_to)
                vehicle.moved_to = None
            body.move(vehicle.drive(body.odometry, now_s), self._config.tick_s)
            for letter in vehicle.tell(now_s, utc):
                self._broker.send(letter)


def _start_nodes(site: Site, robots: Sequence[str], after: int,
                 starts: Mapping[str, str]) -> Dict[str, int]:
    """Return the node on which each vehicle starts; ConfigError."""
    others = [robot for robot in robots if robot not in starts]
    placed = site.place_robots(after + len(others))[after:] if others else ()
    nodes = {robot: node for robot, (_, node) in zip(others, placed)}
    for robot, name in starts.items():
        check(robot in robots, f'--at: the vehicles file has no {robot!r}: give ROBOT=PLACE')
        if (node := site.node_named(name)) is None:
            raise ConfigError(f'--at: the site has no place or node {name!r}: give ROBOT=PLACE')
        nodes[robot] = node
    for robot, node in nodes.items():
        check(node not in site.barred_to(robot) and list(nodes.values()).count(node) == 1,
              f'{robot} cannot start at {site.node_names[node]}, which is taken or for other '
              f'robot types: give --at {robot}=PLACE')
    return nodes


def _heard(entry: Entry) -> Tuple[str, ...]:
    """Return the topics on which a vehicle is told something."""
    return entry.address.topic('order'), entry.address.topic('instantActions')


def main(arguments: Optional[Sequence[str]] = None) -> int:
    """Run virtual vehicles until Ctrl-C; return the exit status."""
    parser = argparse.ArgumentParser(
        prog='virtual_fleet', description='Run virtual VDA 5050 vehicles to test a fleet.')
    add = parser.add_argument
    add('vehicles', metavar='FILE', help="the fleet's vehicles file")
    add('--site', default=default_site_file(), metavar='FILE',
        help='site file (default: the demo warehouse)')
    add('--broker', default='127.0.0.1', metavar='HOST', help='MQTT broker (default: %(default)s)')
    add('--broker-port', type=int, default=0, metavar='PORT', help='port of the MQTT broker '
        '(default: 1883)')
    add('--after', type=int, default=0, metavar='N',
        help='number of start places to leave for other robots (default: %(default)s)')
    add('--at', action='append', default=[], metavar='ROBOT=PLACE',
        help='place or node on which a vehicle starts; repeatable')
    add('--action', action='append', default=[], metavar='NAME',
        help='additional action that the vehicles support, such as scan; repeatable')
    add('--quirk', action='append', default=[], choices=QUIRKS,
        help="imitate a quirk of some manufacturers' vehicles; repeatable")
    options = parser.parse_args(arguments)
    try:
        fleet = VirtualFleet(load_site(options.site), read_roster(options.vehicles), MasterConfig(
            broker=options.broker, broker_port=options.broker_port), options.after,
            options.action, options.quirk, dict(one.partition('=')[::2] for one in options.at))
        fleet.run()
    except KeyboardInterrupt:
        pass
    except ConfigError as error:
        print(resolve_pages(f'virtual_fleet: {error}'), file=sys.stderr)
        return 2
    return 0


if __name__ == '__main__':
    sys.exit(main())
