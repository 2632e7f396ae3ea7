# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench approach`: robots drive at people and forks that only their cameras see.

Coordinator, edge node and simulator are the real processes. This one plays the cameras, and takes
each gap from the robot's true position. Every robot has a straight lane of its own.
"""

from dataclasses import replace
from math import inf, pi, radians
from pathlib import Path
from random import Random
import time
from typing import Dict, List, Optional

import numpy as np
from robot_swarm_orch.config import RobotConfig, STILL_MPS
from robot_swarm_orch.evaluation.benchmarks.catalog import ApproachOptions
from robot_swarm_orch.evaluation.benchmarks.figures import above
from robot_swarm_orch.evaluation.benchmarks.fleet import photo_camera
from robot_swarm_orch.evaluation.benchmarks.fleet.photo_camera import MOUNT, Person, PhotoCamera
from robot_swarm_orch.evaluation.benchmarks.fleet.rig import Rig
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.nodes import topics
from robot_swarm_orch.nodes.client.connection import Connection
from robot_swarm_orch.nodes.messages.camera_wire import write_image
from robot_swarm_orch.nodes.messages.wire import Wire
from robot_swarm_orch.nodes.simulation.camera_feed import camera_info
from robot_swarm_orch.perception.onboard.ground_projection import geometry_of
from robot_swarm_orch.sim.hardware.depth_rendering import Block, DepthRenderer, forks
from robot_swarm_orch.types import Image, Order, OrderKind
from robot_swarm_orch.util.documents import Document
from std_msgs.msg import Header
import yaml

_CONFIG = RobotConfig()
_PERIOD_S, _PATIENCE_S = 0.1, 120.0
_EDGE_M, _LANES_APART_M = 2.5, 8.0
_APPEARS_M = 7.0  # ahead of the robot's center
_CRUISING_MPS = 0.95 * _CONFIG.speed_mps
_STANDS_S = 1.2, 5.0  # an approach ends when the robot has stood so long: near, and far away
_PITCH_ERROR_RAD = radians(2.0)
_DEPTH_PX = 320, 240


class _Robot:
    """The cameras of one robot, and what is in its way. `gaps_m`: the least of each approach."""

    def __init__(self, name: str, fleet: Connection, options: ApproachOptions,
                 backgrounds: List[np.ndarray], people: List[np.ndarray]):
        self.name, self._rng, self._people = name, Random(f'{options.seed} {name}'), people
        self._camera = PhotoCamera(backgrounds, self._rng)
        self._odom_in = fleet.endpoints.inbox(fleet.node, topics.ODOM.of_a_robot, robot=name)
        self._out = {topic: fleet.endpoints.outlet(fleet.node, topic.of_a_robot, robot=name)
                     for topic in (topics.IMAGE, topics.DEPTH_IMAGE, topics.DEPTH_INFO)}
        self._depth: Optional[DepthRenderer] = None
        if not people:
            tilted = replace(MOUNT, pitch_rad=_PITCH_ERROR_RAD * (-1) ** int(name[1:]))
            self._depth = DepthRenderer(geometry_of(tilted, *_DEPTH_PX), *_DEPTH_PX,
                                        np.random.default_rng(self._rng.getrandbits(32)))
        self._person: Optional[Person] = None
        self._forks: List[Block] = []
        self._front_m, self._gap_m, self._stands_s = inf, inf, 0.0
        self._x_m = self.speed_mps = self.free_s = 0.0
        self.gaps_m: List[float] = []
        self.slowdowns = self.stops = 0  # with nothing in the way

    @property
    def is_approaching(self) -> bool:
        return self._front_m < inf

    def step(self, is_free: bool, wants_more: bool) -> None:
        """Read the robot's position, judge it, and publish what it sees from there."""
        msg = self._odom_in.newest()
        if msg is None:
            return
        before_mps, self.speed_mps = self.speed_mps, msg.twist.twist.linear.x
        self._x_m = msg.pose.pose.position.x
        if self.is_approaching:
            self._judge()
        elif is_free and (self.free_s or self.speed_mps >= _CRUISING_MPS):
            self.free_s += _PERIOD_S
            self.slowdowns += self.speed_mps < _CRUISING_MPS <= before_mps
            self.stops += self.speed_mps < STILL_MPS <= before_mps
        elif wants_more and self.speed_mps >= _CRUISING_MPS:
            self._place()
        self._publish(Header(stamp=msg.header.stamp, frame_id='camera'))

    def _place(self) -> None:
        rng, x_m = self._rng, self._x_m + _APPEARS_M
        if self._depth is None:
            self._person = Person(rng.choice(self._people), x_m, rng.uniform(-0.7, 0.7),
                                  rng.uniform(1.55, 1.9))
            self._front_m = x_m
        else:
            self._forks = forks(x_m, rng.uniform(-0.3, 0.3), rng.uniform(0.0, pi))
            self._front_m = min(block.nearest_m for block in self._forks)
        self._gap_m, self._stands_s = inf, 0.0

    def _judge(self) -> None:
        self._gap_m = min(self._gap_m, self._front_m - self._x_m - _CONFIG.footprint_radius_m)
        self._stands_s = self._stands_s + _PERIOD_S if self.speed_mps < STILL_MPS else 0.0
        if self._gap_m <= 0.0 or self._stands_s >= _STANDS_S[self._gap_m > 0.5 * _APPEARS_M]:
            self.gaps_m.append(self._gap_m)
            self._front_m, self._person, self._forks = inf, None, []

    def _publish(self, header: Header) -> None:
        self._out[topics.IMAGE].send(write_image(
            Image(self._camera.image(self._x_m, self._person), 'bgr8', 0.0), header))
        if self._depth is not None:
            self._out[topics.DEPTH_INFO].send(camera_info(header, *_DEPTH_PX[::-1]))
            self._out[topics.DEPTH_IMAGE].send(write_image(Image(self._depth.render(
                block._replace(x_m=block.x_m - self._x_m) for block in self._forks),
                '16UC1', 0.0), header))


def _site(lanes: int, length_m: float) -> Document:
    """Return a comb of lanes, each with a parking place at its start and a station at its end."""
    last = round(length_m / _EDGE_M)
    nodes = {f'n{lane}_{at}': [_EDGE_M * at, _LANES_APART_M * lane]
             for lane in range(lanes) for at in range(-1, last + 1)}
    edges = [*([f'n{lane}_{at - 1}', f'n{lane}_{at}'] for lane in range(lanes)
               for at in range(last + 1)),
             *([f'n{lane - 1}_0', f'n{lane}_0'] for lane in range(1, lanes))]
    places: Dict[str, List[str]] = {}
    for lane in range(lanes):
        places.update({f'start_{lane:03}': ['parking', f'n{lane}_-1'],
                       f'end_{lane:03}': ['station', f'n{lane}_{last}']})
    return {'name': 'lanes', 'nodes': nodes, 'edges': edges, 'places': places}


def _rig(options: ApproachOptions, folder: Path) -> Rig:
    site_file = folder / 'site.yaml'
    length_m = 40.0 + (20.0 * options.approaches + 2.0 * options.free_s) / options.robots
    site_file.write_text(yaml.safe_dump(_site(options.robots, length_m)), encoding='utf-8')
    return Rig(
        folder, options.robots, site_file=str(site_file), coordinators=('c1',), frames=False,
        robot_parameters={'camera': True}, edge_parameters={
            'camera_model': options.model, 'camera_pitch_rad': MOUNT.pitch_rad,
            'camera_depth': not options.people,
            # Against forks, no detector may be what stops the robot.
            **({} if options.people else {'camera_sure': 0.99, 'camera_ignores': [
                'person', 'pallet', 'box', 'forks', 'robot']})})


def build_report(options: ApproachOptions, folder: Path) -> Document:
    """Let the robots drive freely, then at people, or at forks if there are none."""
    backgrounds = photo_camera.read_backgrounds(options.backgrounds)
    people = photo_camera.read_people(options.people) if options.people else []
    with _rig(options, folder) as rig, Connection(
            Wire(rig.site.name), 'cameras', make_guard=lambda _: None,
            make_clock=lambda *_: None) as fleet:
        robots = [_Robot(name, fleet, options, backgrounds, people) for name in rig.plan.robots]
        _drive(robots, options, rig, fleet)
    gaps_m = sorted(gap_m for robot in robots for gap_m in robot.gaps_m)
    contacts, stops = sum(gap_m <= 0.0 for gap_m in gaps_m), sum(one.stops for one in robots)
    return {'model': options.model, 'obstacles': 'people' if people else 'forks',
            'approaches': len(gaps_m), 'contacts': contacts, 'least_gap_m': gaps_m[0],
            'median_gap_m': gaps_m[len(gaps_m) // 2], 'largest_gap_m': gaps_m[-1],
            'free_driving_s': sum(one.free_s for one in robots), 'needless_stops': stops,
            'needless_slowdowns': sum(one.slowdowns for one in robots),
            'broken': [*above('contacts', contacts, len(gaps_m) // 100),
                       *above('needless stops', stops, options.free_s // 600)]}


def _drive(robots: List[_Robot], options: ApproachOptions, rig: Rig, fleet: Connection) -> None:
    orders = fleet.endpoints.outlet(fleet.node, topics.ORDER)
    due_s = progress_s = time.monotonic()
    told = 0, 0
    while (done := sum(len(robot.gaps_m) for robot in robots)) < options.approaches:
        for lane, robot in enumerate(robots):
            due_s = max(due_s + _PERIOD_S / len(robots), time.monotonic() - _PERIOD_S)
            time.sleep(max(0.0, due_s - time.monotonic()))
            begun = sum(len(one.gaps_m) + one.is_approaching for one in robots)
            robot.step(robot.free_s < options.free_s / len(robots), begun < options.approaches)
            if not (robot.free_s or robot.speed_mps):
                order = Order(f'go-{robot.name}', '', OrderKind.GO, '', f'end_{lane:03}',
                              robot=robot.name)
                orders.send(fleet.wire.write_order(order))
        rig.check()
        now = done, int(sum(robot.free_s for robot in robots) / 60.0)
        if now != told:
            told, progress_s = now, due_s
            tell(f'{now[1]} minutes of free driving with {sum(one.stops for one in robots)} '
                 f'stops, {done} of {options.approaches} approaches with '
                 f'{sum(gap_m <= 0.0 for one in robots for gap_m in one.gaps_m)} contacts')
        if due_s > progress_s + _PATIENCE_S:
            raise BenchFailed(f'no approach ended within {_PATIENCE_S:g} s: see the logs')
