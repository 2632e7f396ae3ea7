# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Bought vehicles do fifty orders each in the demo's hall, beside twenty robots of our own.

    python test/integrations/vda5050/fifty_orders.py [ORDERS]

Two vehicles are those of vda-5050-lib (2.0). Two are virtual ones of version 3.0 that do wrong
what vehicles in the field do: one ignores cancellations, one tells late that it passed a node and
sends malformed states. Halfway the broker is killed for twenty seconds. All are real processes; it
takes more than half an hour. Prints what became of the orders, who held a node twice, and how
near any two robots came to each other.
"""

from collections import Counter
from contextlib import suppress
import json
from math import hypot, inf
import os
from pathlib import Path
import random
import signal
import subprocess
import sys
import tempfile
import time

from bought_rig import BoughtFleet
from robot_swarm_orch.integrations.vda5050.roster import read_roster
from robot_swarm_orch.integrations.vda5050.settings import MasterConfig
from robot_swarm_orch.integrations.vda5050.virtual import Faults
from robot_swarm_orch.nodes.vda5050.virtual_fleet import VirtualFleet
from robot_swarm_orch.operations.bringup import default_site_file, one_host_environment
from robot_swarm_orch.sim.orders import OrderStream
from robot_swarm_orch.site import load_site, read_site, written_out
from robot_swarm_orch.types import Order, OrderKind, OrderState
from test_bought_vehicles import Judge
import yaml

OURS, FOREIGN, WRONG = 20, 2, (Faults(ignores_cancel=True), Faults(late_s=1.5, malformed_every=5))
ENDED = {OrderState.DONE, OrderState.FAILED, OrderState.CANCELLED}
OUTAGE_S, LIMIT_S = 20.0, 3600.0


def run_wrong_ones(site_file, vehicles_file, port, after):
    """Run the virtual vehicles with their faults, until interrupted."""
    fleet = VirtualFleet(load_site(site_file), read_roster(vehicles_file),
                         MasterConfig(broker_port=int(port)), int(after))
    for (vehicle, _), faults in zip(fleet.pairs, WRONG):
        vehicle.faults = faults
    with suppress(KeyboardInterrupt):
        fleet.run()


def drawing():
    """Return the demo's site with as many parking places as robots of ours, and few chargers."""
    drawn, left = written_out(read_site(default_site_file())), {
        'parking': OURS, 'charger': FOREIGN + len(WRONG)}

    def stays(kind):
        left[kind] = left.get(kind, 1000) - 1
        return left[kind] >= 0
    drawn['places'] = {name: place for name, place in drawn['places'].items() if stays(place[0])}
    return drawn


class Hall(BoughtFleet):
    """The demo's hall with both kinds of vehicles."""

    def __init__(self, folder):
        """Prepare; nothing runs yet."""
        super().__init__(folder, OURS, FOREIGN + len(WRONG), drawing=drawing())
        self.foreign, wrong = self.bought[:FOREIGN], self.bought[FOREIGN:]
        (folder / 'vehicles.json').write_text(json.dumps(self.vehicles[:FOREIGN]))
        roster = yaml.safe_load((folder / 'vehicles.yaml').read_text())
        of_version_3 = [{'robot': robot, 'serial_number': robot, 'version': '3.0',
                         'parameters': []} for robot in wrong]
        (folder / 'wrong.yaml').write_text(yaml.safe_dump(
            {'all': roster['all'], 'vehicles': of_version_3}))
        roster['vehicles'][FOREIGN:] = of_version_3
        (folder / 'vehicles.yaml').write_text(yaml.safe_dump(roster))

    def start_wrong_ones(self):
        """Start the vehicles that do wrong."""
        self.processes['wrong'] = subprocess.Popen(
            [sys.executable, __file__, 'wrong', self.plan.site_file,
             str(self.folder / 'wrong.yaml'), str(self.port), str(OURS + FOREIGN)],
            stdout=subprocess.DEVNULL)


class Work:
    """Two orders at a time for each bought vehicle, and a stream for all others."""

    def __init__(self, fleet, judge, each):
        """Hand nothing in yet."""
        self.fleet, self.judge, self.each = fleet, judge, each
        self.rng, self.stream = random.Random(1), OrderStream(fleet.site, 1, OURS)
        self.current, self.made, self.done = {}, Counter(), Counter()
        self.ours, self.cancelled, self.lost = {}, set(), []
        self.nearest_m = inf

    def hand_in(self):
        """Say all orders that have not ended, and make new ones."""
        for robot in set(self.fleet.bought) & self.judge.reports.keys():
            own = self.current.setdefault(robot, [])
            for order in tuple(own):
                state = self.judge.state(order.order_id)
                if state in ENDED:
                    self.done[robot] += state == OrderState.DONE
                    print(f'{order.order_id} {state.name}', file=sys.stderr, flush=True)
                    if state != OrderState.DONE and order.order_id not in self.cancelled:
                        self.lost.append((order.order_id, state.name))
                    own.remove(order)
            while len(own) < 2 and self.made[robot] < self.each:  # so that it takes no other
                own.append(self._order(robot))
            for order in own:
                self.judge.orders.send(self.judge.wire.write_order(order))
        self.ours = {name: order for name, order in self.ours.items()
                     if self.judge.state(name) not in ENDED}
        while len(self.ours) < OURS + 5:
            order = self.stream.next()
            self.ours[order.order_id] = order
        for order in self.ours.values():
            if self.judge.state(order.order_id) is None:
                self.judge.orders.send(self.judge.wire.write_order(order))

    def _order(self, robot):
        """Return the next order for one vehicle: every fifth moves a load."""
        self.made[robot] += 1
        name, site = f'{robot}-{self.made[robot]}', self.fleet.site
        if self.made[robot] % 10:
            return Order(name, name, OrderKind.GO, '', self._near(
                robot, site.storage + site.stations), robot=robot, priority=200)
        return Order(name, name, OrderKind.MOVE, self._near(robot, site.storage),
                     self._near(robot, site.stations), robot=robot, priority=200)

    def _near(self, robot, names):
        """Return a place nearby: many short orders tell more than a few long ones."""
        site, pose = self.fleet.site, self.judge.reports[robot].pose
        away = sorted((hypot(*(site.xy[site.places[name].node] - (pose.x_m, pose.y_m))), name)
                      for name in names)
        return self.rng.choice([name for way, name in away if way > 3.0][:8])

    def cancel(self, robot):
        """Cancel what a vehicle is at, as a person would."""
        for order in self.current.get(robot, ())[:1]:
            self.cancelled.add(order.order_id)
            subprocess.run([sys.executable, '-m', 'robot_swarm_orch.cli', 'cancel',
                            order.order_id, '--yes'], env=one_host_environment(
                                os.environ, self.fleet.domain),
                           stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, check=False)

    def measure(self):
        """Note how near a bought vehicle is to anybody, by what robots report."""
        poses = {name: report.pose for name, report in self.judge.reports.items()}
        for robot in self.fleet.bought:
            if robot in poses:
                self.nearest_m = min([self.nearest_m, *(
                    hypot(pose.x_m - poses[robot].x_m, pose.y_m - poses[robot].y_m)
                    for name, pose in poses.items() if name != robot)])


def main(each):
    """Run it and print what came of it; return 1 if anything went wrong."""
    with tempfile.TemporaryDirectory() as folder:
        fleet = Hall(Path(folder))
        judge = None
        try:
            fleet.start()
            fleet.start_wrong_ones()
            judge = Judge(fleet)
            work, began_s = Work(fleet, judge, each), time.monotonic()
            outage_s, cancels = None, 0
            while any(work.current.values()) or sum(work.made.values()) < each * len(
                    fleet.bought):
                now_s = time.monotonic()
                if now_s - began_s > LIMIT_S:
                    break
                judge.hear()
                work.measure()
                work.hand_in()
                ended = sum(work.done.values())
                if outage_s is None and ended >= each * len(fleet.bought) // 2:
                    outage_s = now_s
                    fleet.end('broker', signal.SIGKILL)
                elif outage_s and 'broker' not in fleet.processes and (
                        now_s - outage_s >= OUTAGE_S):
                    fleet.start_broker()
                if ended >= 10 * (cancels + 1) and cancels < 3:
                    cancels += 1
                    work.cancel(fleet.bought[FOREIGN])
                time.sleep(0.3)
            judge.hear()
            print(f'{dict(work.done)} of {each} each done, {len(work.cancelled)} cancelled, '
                  f'not done otherwise: {work.lost}; nodes held twice: '
                  f'{len(judge.holds.violations)}; centres never nearer than '
                  f'{work.nearest_m:.2f} m; {time.monotonic() - began_s:.0f} s')
            return int(bool(judge.holds.violations or work.lost))
        finally:
            if judge is not None:
                judge.close()
            fleet.close()


if __name__ == '__main__':
    if sys.argv[1:2] == ['wrong']:
        run_wrong_ones(*sys.argv[2:])
    else:
        sys.path.append(str(Path(__file__).resolve().parents[2] / 'edge'))
        sys.exit(main(int(sys.argv[1]) if sys.argv[1:] else 50))
