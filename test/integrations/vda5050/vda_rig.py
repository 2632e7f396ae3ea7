# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A VDA 5050 vehicle with its mind: agent, keeper and leader here, the vehicle behind a broker."""

from datetime import datetime, timedelta, timezone
import json
from random import Random

from edge_rig import Rig
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.integrations.vda5050.dialects import Address
from robot_swarm_orch.integrations.vda5050.options import config_of, VehicleOptions
from robot_swarm_orch.integrations.vda5050.vehicle import Vehicle
from robot_swarm_orch.integrations.vda5050.virtual import VirtualVehicle
from robot_swarm_orch.integrations.vda5050.virtual_body import VirtualBody
from robot_swarm_orch.types import Pose

START = datetime(2026, 1, 1, tzinfo=timezone.utc)
OPTIONS = VehicleOptions()
CONFIG = config_of(RobotConfig(), OPTIONS)


def address(version='2.1'):
    """Return the address of the vehicle."""
    return Address('uagv', version, 'KIT', '0001')


class Broker:
    """Carries messages: late, lost, doubled and in another order, as the seed has it."""

    def __init__(self, seed=0, loss=0.0, double=0.0, delay_s=0.02, jitter_s=0.0):
        self.rng, self.loss, self.double = Random(seed), loss, double
        self.delay_s, self.jitter_s = delay_s, jitter_s
        self.mail, self.sent, self.kept = [], [], {}

    def subscribe(self, now_s):
        """Hand over what is retained, to who comes new."""
        for letter in list(self.kept.values()):
            self.send(now_s, letter)

    def send(self, now_s, letter):
        """Take a message in."""
        self.sent.append(letter)
        if letter.retain:
            self.kept[letter.topic] = letter
        for _ in range(1 + (self.rng.random() < self.double)):
            if letter.qos or self.rng.random() >= self.loss:
                due_s = now_s + self.delay_s + self.rng.uniform(0.0, self.jitter_s)
                self.mail.append((due_s, len(self.sent), letter))

    def deliver(self, now_s):
        """Return what arrives by now."""
        due = sorted(one for one in self.mail if one[0] <= now_s)
        self.mail = [one for one in self.mail if one[0] > now_s]
        return [letter for _, _, letter in due]


class VdaRig(Rig):
    """One agent whose robot is a virtual vehicle."""

    def __init__(self, site, node=0, version='2.1', options=OPTIONS, to_robot=None, to_fleet=None,
                 faults=None, yaw=0.0, config=CONFIG, **virtual):
        self.options, self.address = options, address(version)
        self.to_robot, self.to_fleet = to_robot or Broker(1), to_fleet or Broker(2)
        x, y = map(float, site.xy[node])
        self.body = VirtualBody(config, Pose(x, y, yaw))
        self.robot_side = VirtualVehicle(self.address, config, site.name, faults=faults,
                                         options=options, **virtual)
        super().__init__(site, config, node, yaw)

    def boot(self):
        """Start the master's process, anew after the first time."""
        self.seed += 1
        self.vehicle = Vehicle(self.robot, self.address, self.site, self.config, self.options)
        self.agent = RobotAgent(self.robot, self.site, self.config, self.seed, self.journal,
                                self.planner, self.peers, driver=self.vehicle)
        self.to_fleet.subscribe(self.base.now_s)

    @property
    def utc(self):
        """Return what the clocks show."""
        return START + timedelta(seconds=self.base.now_s)

    @property
    def speed_mps(self):
        """Return how fast the vehicle truly is."""
        return self.body.odometry.motion.speed_mps

    def has(self, outcome):
        """Return whether the last command ended like this."""
        return any(ack.outcome == outcome and ack.seq == self.command_count for ack in self.acks)

    def tick(self, **values):
        """Run one control period on both sides of the broker."""
        now, utc = self.base.now_s, self.utc
        for letter in self.to_robot.deliver(now):
            self.robot_side.hear(letter.topic, letter.payload)
        motion = self.robot_side.drive(self.body.odometry, now)
        self.body.move(motion, self.config.tick_s)
        for letter in self.robot_side.tell(now, utc):
            self.to_fleet.send(now, letter)
        for letter in self.to_fleet.deliver(now):
            self.vehicle.hear(letter.topic, letter.payload, now)
        values = {'odometry': self.vehicle.odometry(), 'load': self.vehicle.reading(),
                  'manual': self.vehicle.is_by_hand, 'battery': self.vehicle.battery, **values}
        out = super().tick(**values)
        if out.load_request is not None:
            self.vehicle.request(out.load_request)
        self.vehicle.is_stopped = bool(self.agent.latch.by)
        for letter in self.vehicle.tell(now, utc):
            self.to_robot.send(now, letter)
        return out

    def told(self, topic):
        """Return what the vehicle was told on a topic."""
        return [json.loads(letter.payload) for letter in self.to_robot.sent
                if letter.topic == self.address.topic(topic)]
