# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The simulated world: differential-drive bases, payload devices, batteries and laser scans.

All robots move in one set of arrays, index i for robot i, so a step costs the same few NumPy calls
for one robot or a hundred. Nothing here knows the code under test: a base gets velocities, a
payload device gets requests, and what really happened is kept for the judges (`checks.py`).

A base obeys a velocity after `actuation_delay_s`, within its limits of acceleration and braking.
Without a new one for `watchdog_s` it brakes by itself. How bodies move is one of the backends of
`bodies.py`: with the physics kinematic, exactly as told, and they pass through each other, which
the judge counts; with mujoco and gazebo they have wheels that slip, and they push each other.

Localisation (`odometry`) has a bounded error with either. What the wheels alone would say
(`wheel_odometry`) drifts where they slip.
"""

from dataclasses import dataclass, field, replace
from functools import cache, partial
from heapq import heappop, heappush
from itertools import compress
from math import ceil, hypot, inf
import random
from typing import Optional, Sequence, Tuple

import numpy as np

from robot_swarm_orch.config import check, check_choice, check_ranges, param, RobotConfig
from robot_swarm_orch.domain.ordinary_day import ordinary_day_param
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.maps.building import read_building
from robot_swarm_orch.sim.day.floor_plan import FloorPlan
from robot_swarm_orch.sim.day.visitors import OrdinaryDay, RobotZones
from robot_swarm_orch.sim.gazebo.controls import Requests
from robot_swarm_orch.sim.gazebo.shown import Thing
from robot_swarm_orch.sim.hardware.base_profiles import IDEAL, PROFILES as BASES
from robot_swarm_orch.sim.hardware.bodies import clearances
from robot_swarm_orch.sim.hardware.brakes import Brakes
from robot_swarm_orch.sim.hardware.doors import Doors
from robot_swarm_orch.sim.hardware.obstacles import LASER_HEIGHT_M, Obstacle
from robot_swarm_orch.sim.hardware.pallets import Mover, Pallet, PalletOptions, Pallets, Spot
from robot_swarm_orch.sim.hardware.payload import PayloadDevice
from robot_swarm_orch.sim.hardware.physics import DRIVES, PHYSICS
from robot_swarm_orch.sim.hardware.pose_bias import PoseBias
from robot_swarm_orch.sim.hardware.scanner import Scanner
from robot_swarm_orch.site import Site
from robot_swarm_orch.site.vehicles.outlines import gaps_to
from robot_swarm_orch.types import LoadReading, LoadRequest, Motion, Odometry, Pose, Scan
from robot_swarm_orch.util.compiled import compiled, each, IS_COMPILED
from robot_swarm_orch.util.proximity import mark_within
from scipy.spatial import cKDTree

# Slower than this counts as rest, along the heading [m/s] and about the vertical [rad/s].
MOVING = 0.02
# Slower than this nothing turns at all; physics never ends in an exact zero.
_RESTS = 1e-3
# Comparing the robots with so many chargers is faster than one query of a tree.
_CHARGERS_WITHOUT_TREE = 40 if IS_COMPILED else 6
# People allow a robot this long to notice them, besides its reaction time [s].
_NOTICE_S = 0.3
_SCAN_SECTORS = 4  # of a lidar that turns while its robot moves

REST_SHARE = 0.2
"""What a robot at rest uses of its battery, as a share of what it uses while driving."""


@dataclass(frozen=True)
class WorldOptions:
    """What the simulated hardware is like."""

    pick_s: float = param(5.0, 'duration of a simulated pick [s]', 0.0, 3600.0)
    drop_s: float = param(5.0, 'duration of a simulated drop [s]', 0.0, 3600.0)
    dock_s: float = param(2.0, 'duration of simulated docking [s]', 0.0, 3600.0)
    inspect_s: float = param(3.0, 'duration of a simulated inspection [s]', 0.0, 3600.0)
    step_s: float = param(0.05, 'maximum integration step of the simulation [s]', 0.001, 0.5)
    pose_noise_m: float = param(
        0.01, 'maximum error of the simulated odometry pose, per axis [m]', 0.0, 1.0)
    beams: int = param(
        72, 'number of beams of the simulated lidar, evenly spaced over a full circle', 4, 1440)
    scan_range_m: float = param(8.0, 'range of the simulated lidar [m]', 0.5, 100.0)
    drive_hours: float = param(8.0, 'driving time on a full battery [h]', 0.01, 1000.0)
    charge_hours: float = param(1.0, 'time to charge an empty battery [h]', 0.01, 1000.0)
    physics: str = param('kinematic', 'physics engine: kinematic (robots move exactly as '
                         'commanded), or mujoco or gazebo (with wheels, masses and contacts)')
    slippery_patches: int = param(
        0, 'number of slippery patches on the lanes; no effect with kinematic physics', 0, 1000)
    slippery_friction: float = param(
        0.1, 'friction coefficient of wheels on a slippery patch; elsewhere it is 0.8',
        0.01, 2.0)
    wheel_error_ratio: float = param(
        0.003, 'maximum relative error of a wheel radius; no effect with kinematic '
        'physics', 0.0, 0.1)
    physics_step_s: float = param(0.02, 'time step of the gazebo physics [s]', 0.001, 0.05)
    drive: str = param('forces', 'how Gazebo moves the robots: forces or wheels')
    gazebo_world: str = param(
        '', 'SDF or xacro file of a Gazebo world that replaces the generated scenery; empty: none')
    gazebo_model: str = param(
        '', 'SDF, URDF or xacro file of a robot with DiffDrive and gpu_lidar; empty: none')
    model_robots: int = param(1, 'number of robots, from r001 on, that are gazebo_model', 1, 1000)
    model_lidar: bool = param(
        True, 'render the lidar of gazebo_model; false: compute its scans from the site file')
    pose_bias_m: float = param(
        0.0, 'size of a localization error that robots do not know of, and whose direction turns '
        'slowly as they drive [m]', 0.0, 1.0)
    ordinary_day: float = ordinary_day_param()
    day_ends_s: float = param(
        0.0, 'when the ordinary day ends and its visitors leave; 0: never [s]', 0.0, 1e9)
    track_forklifts: bool = param(False, 'send the positions of manual forklifts to the fleet')
    base: str = param(IDEAL, 'flaws of the bases and their localizers: ideal, typical or harsh')

    def __post_init__(self):
        """Check ranges and names."""
        check_ranges(self)
        check(self.physics in PHYSICS,
              f'physics {self.physics!r} is not {" or ".join(sorted(PHYSICS))}')
        check_choice('base', self.base, (IDEAL, *BASES))
        check(self.base == IDEAL or (self.physics == 'kinematic' and not self.pose_bias_m),
              f'base {self.base!r} needs physics kinematic, and no pose_bias_m')
        check(self.drive in DRIVES, f'drive {self.drive!r} is not {" or ".join(DRIVES)}')
        check(self.drive == 'forces' or self.physics == 'gazebo',
              f'drive {self.drive!r} needs physics gazebo')
        check(not (self.gazebo_world or self.gazebo_model)
              or (self.physics, self.drive) == ('gazebo', 'forces'),
              'gazebo_world and gazebo_model need physics gazebo and drive forces')


@dataclass(frozen=True)
class Happening:
    """
    One thing that really happened.

    Kinds: pick_started, pick, drop_started, drop, inspect (these with order, place and action id),
    moves, rests, watchdog (a moving base heard no velocity for too long), touches (an obstacle),
    loaded and unloaded (by a person), pick_failed and drop_failed (after it had started),
    missed (the forks did not get to a rack place; `action` says why).
    """

    time_s: float
    kind: str
    robot: str
    order: str = ''
    place: str = ''
    action: str = ''


@dataclass
class Truth:
    """What really happened, for the judges."""

    picks: dict = field(default_factory=dict)  # order id -> how often a pick was started
    drops: dict = field(default_factory=dict)  # order id -> how often a drop was started
    driven_m: float = 0.0
    happenings: list = field(default_factory=list)  # since the last `World.drain`


def sized(robot: RobotConfig, site, name: str) -> RobotConfig:
    """Return the settings of a simulated robot: no larger than its kind on a site."""
    radius_m = site.footprint_of(name)
    if robot.footprint_radius_m <= radius_m and site.polygon_of(name) is None:
        return robot
    return replace(robot, footprint_radius_m=radius_m)


# These work in place, because returning an array from compiled code costs more than they do.

@compiled
def _drain(battery, v, w, at_chargers, capacities, drive_s, charge_s, dt):
    """Use up battery: full use while driving, a fifth at rest; at a charger it fills up."""
    for i in each(len(battery)):
        drives = (np.abs(v[i]) > _RESTS) | (np.abs(w[i]) > _RESTS)
        charges = at_chargers[i] & ~drives
        used = np.maximum(1.0 * drives, REST_SHARE) * dt / (drive_s * capacities[i])
        left = battery[i] + charges * (dt / charge_s) - ~charges * used
        battery[i] = np.minimum(np.maximum(left, 0.0), 1.0)


@compiled
def _mark_starts_and_stops(v, w, was_moving, changed):
    """Mark the bodies that have begun or ceased to move."""
    for i in each(len(v)):
        changed[i] = ((np.abs(v[i]) > MOVING) | (np.abs(w[i]) > MOVING)) != was_moving[i]


class World:
    """A fleet of simulated robots on a site; index i is the i-th of `placement`."""

    def __init__(self, site: Site, placement: Sequence[Tuple[str, int]], config: RobotConfig,
                 seed: int = 0, options: WorldOptions = WorldOptions(),
                 obstacles: Sequence[Obstacle] = (), configs=None,
                 pallets: Optional[PalletOptions] = None):
        """
        Place robots, given as (robot id, node), at rest and facing the way out.

        `obstacles` may be changed while the world runs. Lasers see those that are high enough.
        configs: {robot: RobotConfig} of those whose size, acceleration or battery differs.
        pallets: None if every pick finds a load, and every drop finds room.
        """
        if len({node for _, node in placement}) < len(placement):
            raise SiteError('two robots are placed on the same node')
        self.config = config
        self.options, self._base = options, BASES.get(options.base)
        self.robots = tuple(robot for robot, _ in placement)
        self.index_of = {robot: i for i, robot in enumerate(self.robots)}
        own = [sized((configs or {}).get(robot, config), site, robot) for robot in self.robots]
        self._configs = own if configs else None
        self._capacities = np.asarray([one.battery_drive_h / config.battery_drive_h
                                       for one in own])
        self.radii_m = np.asarray([one.footprint_radius_m for one in own])
        self._own = dict(zip(self.robots, own))
        self._near_m = np.full(len(own), 2.0 * config.position_error_m)  # to be at a charger
        self._footprints = [site.polygon_of(robot) for robot in self.robots]
        self._initial = site, tuple(placement), seed, tuple(obstacles)
        self._pallet_options = pallets
        self._start(PHYSICS[options.physics])

    def _start(self, make_bodies):
        """Set up everything that changes while the world runs."""
        site, placement, seed, obstacles = self._initial
        config, options, pallets = self.config, self.options, self._pallet_options
        self.site, self.floors = site, tuple(read_building(site).values())
        self.time_s = 0.0
        self.truth = Truth()
        self.pallets = Pallets(site.storage, pallets) if pallets else None
        self._rng = random.Random(seed)
        self._noise = self._pose_errors(np.random.Generator(np.random.PCG64(seed)))
        nodes = [node for _, node in placement]
        count = len(nodes)
        out = np.asarray([site.xy[site.successors[node][0]] - site.xy[node] for node in nodes])
        poses = np.column_stack([site.xy[nodes], np.arctan2(out[:, 1], out[:, 0])])
        for index, (robot, node) in enumerate(placement if site.driving else ()):
            poses[index, 2] = site.driving_of(robot).fixed_yaws.get(node, poses[index, 2])
        self._bias = PoseBias(options.pose_bias_m, count, seed) if options.pose_bias_m else None
        self._pose_error = self._bias.error_m() if self._bias else np.zeros((2, count))
        poses[:, :2] -= self._pose_error.T  # each robot has parked by its own estimate
        self.bodies = make_bodies(site, config, options, poses, seed,
                                  dict(zip(self.robots, self.radii_m.tolist())))
        if self._configs:
            self.bodies.limit_each(self._configs)
        self.brakes = Brakes(site, self._own)
        self.battery = np.asarray([self._rng.uniform(0.7, 1.0) for _ in range(count)])
        self.docking_faults = {}  # place -> one of hardware.docking.FAULTS
        self._unpowered = set()  # nodes of chargers that give no current
        self._chargers = self._chargers_of(site)
        self._at_chargers = self._find_at_chargers()
        self._target_v = np.zeros(count)
        self._target_w = np.zeros(count)
        self._fresh_until = [0.0] * count
        self._watch_s = -inf  # no watchdog changes its state until then
        self._coming = []  # heap of (due, count, robot, v, w, age)
        self._count = 0
        self._moving = np.zeros(count, dtype=bool)
        self._alive = [False] * count
        self._renew_scanners()
        self.obstacles = tuple(obstacles)
        self._touching = frozenset()
        # Each gets the robot, a request to its payload device, and whether that action has begun.
        self.request_listeners = []
        self._payloads = tuple(PayloadDevice(self, i) for i in range(count))
        self._working, self._masses_kg = set(), [0.0] * count
        self.day = OrdinaryDay(
            FloorPlan(site, self.floors), options.ordinary_day, seed,
            max(map(self.half_width_m, range(count)))) if options.ordinary_day else None

    def half_width_m(self, robot: int) -> float:
        """Return how far a robot's body reaches to its sides."""
        return max((abs(y_m) for _, y_m in self.polygon(robot)), default=self.radii_m.item(robot))

    def _robot_zones(self) -> RobotZones:
        """Return the floor that each robot needs to stop."""
        stop_m = self.v * (self.config.react_s + _NOTICE_S
                           + 0.5 * np.abs(self.v) / self.brakes.now_mps2)
        return RobotZones(self.x + 1j * self.y, stop_m * np.exp(1j * self.yaw), self.radii_m,
                          self._to_body_m)

    def _to_body_m(self, robot: int, point: complex) -> float:
        offset = point - complex(self.x.item(robot), self.y.item(robot))
        if polygon := self.polygon(robot):
            return float(gaps_to(polygon, offset * np.exp(-1j * self.yaw.item(robot)))[0])
        return float(abs(offset) - self.radii_m.item(robot))

    def _pose_errors(self, rng):
        """Yield the error of localisation (2, n) for each step [m]; many are drawn at once."""
        bound = self.options.pose_noise_m
        while True:
            yield from rng.uniform(-bound, bound, (64, 2, len(self.robots)))

    def reset(self) -> None:
        """
        Return to the state of a new world with the same arguments, site and obstacles included.

        `bodies` and `truth` are new objects afterwards. A Gazebo server keeps running, with its
        pause state, so that a window stays attached.
        """
        self._start(getattr(self.bodies, 'renewed', PHYSICS[self.options.physics]))

    def poll_controls(self) -> Requests:
        """Return what a user did in Gazebo since the last call; never blocks."""
        return self.bodies.poll_controls() if self.options.physics == 'gazebo' else Requests()

    def show_paused(self, paused: bool) -> None:
        """Let Gazebo display a pause state that was set elsewhere; `step` works in both states."""
        if self.options.physics == 'gazebo':
            self.bodies.show_paused(paused)

    @property
    def x(self) -> np.ndarray:
        """Return where the robots' middles truly are, x [m; map frame]."""
        return self.bodies.x

    @property
    def y(self) -> np.ndarray:
        """Return the same, y [m; map frame]."""
        return self.bodies.y

    @property
    def yaw(self) -> np.ndarray:
        """Return where the robots truly head [rad]."""
        return self.bodies.yaw

    @property
    def v(self) -> np.ndarray:
        """Return the true speeds along the headings [m/s]."""
        return self.bodies.v

    @property
    def w(self) -> np.ndarray:
        """Return the true yaw rates [rad/s]."""
        return self.bodies.w

    def command(self, robot: int, motion: Motion, sent_s: Optional[float] = None,
                age_s: float = 0.0) -> None:
        """
        Hand a velocity to a base; it takes effect after the actuation delay.

        `sent_s` is when it was sent, in the world's time (default now): a world that runs late
        obeys as late as a real base would, or at once if that moment is over. The watchdog counts
        from there too, less `age_s`: the age of the stamp, for a base that times out by stamps.
        """
        sent_s = self.time_s if sent_s is None else sent_s
        due = (self.bodies.due_s(robot, sent_s) if self._base
               else sent_s + self.config.actuation_delay_s)
        self._count += 1
        heappush(self._coming, (due, self._count, robot, motion.speed_mps, motion.yaw_rate_radps,
                                age_s))

    def step(self, dt: float) -> None:
        """Move everything on by `dt` seconds, in steps of at most `options.step_s`."""
        parts = max(1, ceil(dt / self.options.step_s - 1e-9))
        if self.obstacles:
            self.obstacles = tuple(thing.moved(self.time_s, zip(self.x, self.y))
                                   for thing in self.obstacles if thing.visit is None)
        if self.day is not None:
            if 0.0 < self.options.day_ends_s <= self.time_s:
                self.day.end()
            self.day.step(self.time_s, dt, self._robot_zones)
            self.obstacles += self.day.obstacles
        self.bodies.block([(thing.x_m, thing.y_m, thing.radius_m, thing.height_m)
                           for thing in self.obstacles if thing.is_there(self.time_s)])
        for _ in range(parts):
            self._step(dt / parts)
        if self._bias:
            self._pose_error = self._bias.error_m(next(self._noise))
        elif self.options.pose_noise_m:
            self._pose_error = next(self._noise)
        self._work()
        if self.options.physics == 'gazebo':
            self._show()
        changed = np.empty_like(self._moving)
        _mark_starts_and_stops(self.bodies.v, self.bodies.w, self._moving, changed)
        for robot in changed.nonzero()[0].tolist():
            self._moving[robot] ^= True
            self.note('moves' if self._moving[robot] else 'rests', robot)
        self._at_chargers = self._find_at_chargers()
        if self.obstacles or self._touching:
            self._note_touches()

    def _work(self):
        """Let the payload devices go on that were asked for something."""
        for robot in sorted(self._working):
            device = self._payloads[robot]
            if not device.advance(self.time_s):
                self._working.remove(robot)
                self._masses_kg[robot] = device.mass_kg
        self.bodies.carry(self._masses_kg)
        self.brakes.carry(self.bodies, self._masses_kg)

    def _show(self) -> None:
        """Update the loads and obstacles that Gazebo displays."""
        display = self.bodies.display
        display.show_obstacles({
            -one.visit if one.visit else number:
                Thing(one.x_m, one.y_m, one.radius_m, one.height_m, one.kind, one.yaw_rad)
            for number, one in enumerate(self.obstacles) if one.is_there(self.time_s)})
        if self.time_s >= display.next_frame_s:
            display.show_loads(
                self.time_s, np.column_stack([self.x, self.y, self.yaw]), self._masses_kg,
                {robot: transfer for robot in sorted(self._working)
                 if (transfer := self._payloads[robot].transfer())},
                self.pallets.stock if self.pallets else None)

    def show_doors(self, doors: Doors) -> None:
        """Let Gazebo display how far doors and lifts are open."""
        if self.options.physics == 'gazebo':
            self.bodies.display.show_doors(doors.opened)

    def _chargers_of(self, site):
        """Return where the powered chargers are, as a tree to look the nearest one up in."""
        nodes = [site.places[name].node for name in site.chargers]
        return cKDTree(self._working_points(site, [node for node in nodes
                                                   if node not in self._unpowered]))

    @staticmethod
    def _working_points(site, nodes):
        """Return where robots charge or handle loads at the nodes of places, (n, 2) [m]."""
        if not site.docks:
            return site.xy[nodes].reshape(-1, 2)
        places = [place for node in dict.fromkeys(nodes) for place in site.places_at(node)]
        points = site.xy[[place.node for place in places]].reshape(-1, 2)
        docks = [site.docks.get(place.name) for place in places]
        docked = points + np.reshape([dock.way_m if dock else (0.0, 0.0) for dock in docks],
                                     (-1, 2))
        # Where only some robot types dock, the others work at the node.
        return np.vstack([docked, points[[bool(dock and dock.only) for dock in docks]]])

    def is_commanded(self, robot: int) -> bool:
        """Return whether a base gets velocity commands, so that its watchdog lets it move."""
        return bool(self._alive[robot])

    def set_charger_power(self, node: int, powered: bool) -> None:
        """Switch the charger at a node off or on; raise SiteError if there is none."""
        if node not in (self.site.places[name].node for name in self.site.chargers):
            raise SiteError(f'site {self.site.name} has no charger at node {node}; its chargers '
                            f'are: {", ".join(self.site.chargers) or "none"}')
        (self._unpowered.discard if powered else self._unpowered.add)(node)
        self._chargers = self._chargers_of(self.site)
        self._at_chargers = self._find_at_chargers()

    def change_site(self, site: Site) -> None:
        """Rebuild the hall: places and racks are where another version of the site has them."""
        self.site, self._chargers = site, self._chargers_of(site)
        self.brakes.change_site(site)
        if self.pallets is not None:
            self.pallets.change_slots(site.storage)
        for index, robot in enumerate(self.robots if self.options.physics == 'kinematic' else ()):
            if self._footprints[index] and site.polygon_of(robot):  # as with a larger load
                self._footprints[index] = site.polygon_of(robot)
                self.radii_m[index] = site.footprint_of(robot)
        self._renew_floor()

    def change_walls(self, site: Site) -> None:
        """Read the building of another version of the site, whose paths must be trusted."""
        self.floors = tuple(read_building(site, self._initial[0].folder).values())
        self._renew_floor()

    def _renew_floor(self) -> None:
        self._renew_scanners()
        if self.day is not None:
            self.day.plan = FloorPlan(self.site, self.floors)

    def _renew_scanners(self) -> None:
        """Let lidars of any number of beams and any range see the site as it is now."""
        self._scanner_of = cache(partial(Scanner, self.site.racks, self.radii_m,
                                         floors=self.floors))
        self._scanner = self._scanner_of(self.options.beams, self.options.scan_range_m)

    def at_chargers(self) -> list:
        """Return whether each robot is on a charger that has power."""
        return self._at_chargers.tolist()

    def _find_at_chargers(self):
        """Return whether each robot stands on a charger."""
        near_m = 2.0 * self.config.position_error_m
        if self._chargers.n <= _CHARGERS_WITHOUT_TREE:
            marks = np.zeros(len(self.robots), dtype=bool)
            mark_within(self._chargers.data, self.bodies.x, self.bodies.y, self._near_m, marks)
            return marks
        off_m, _ = self._chargers.query(np.column_stack((self.x, self.y)),
                                        distance_upper_bound=near_m)
        return off_m < near_m

    def _note_touches(self):
        """Write down each robot whose body begins to touch an obstacle."""
        circles = list(zip(self.x.tolist(), self.y.tolist(), self.radii_m.tolist()))
        near = [thing for thing in self.obstacles for x_m, y_m, radius_m in circles
                if hypot(x_m - thing.x_m, y_m - thing.y_m) <= radius_m + thing.radius_m]
        poses = np.column_stack([self.x, self.y, self.yaw]) if near else None
        touching = frozenset(
            robot for thing in near if thing.is_there(self.time_s)
            for robot in np.flatnonzero(clearances(poses, self.radii_m, self.polygon, (
                thing.x_m, thing.y_m, thing.radius_m))[0] < 0.0).tolist())
        for robot in sorted(touching - self._touching):
            self.note('touches', robot)
        self._touching = touching

    def note(self, kind: str, robot: int, **details) -> None:
        """Write down that something happened."""
        self.truth.happenings.append(Happening(self.time_s, kind, self.robots[robot], **details))

    def drain(self) -> list:
        """Return the happenings since the last call, in order."""
        happened, self.truth.happenings = self.truth.happenings, []
        return happened

    def _step(self, dt):
        """Let the bases obey what they were told, for one short step."""
        self.time_s += dt
        coming, now = self._coming, self.time_s + 1e-9
        while coming and coming[0][0] <= now:
            due, _, robot, v, w, age_s = heappop(coming)
            self._target_v[robot], self._target_w[robot] = v, w
            until_s = self._fresh_until[robot] = due + self.config.watchdog_s - age_s
            if not (self._alive[robot] and until_s >= self._watch_s):
                self._watch_s = -inf
        bodies, options = self.bodies, self.options
        if self.time_s >= self._watch_s:
            self._watch()
        ways = bodies.advance(dt, self._target_v, self._target_w)
        self.truth.driven_m += sum(ways.tolist())
        if self._bias:
            self._bias.advance(ways)
        self.battery = self.battery.copy()
        _drain(self.battery, bodies.v, bodies.w, self._at_chargers, self._capacities,
               3600.0 * options.drive_hours, 3600.0 * options.charge_hours, dt)

    def _watch(self) -> None:
        """Stop the bases whose velocity is too old."""
        alive = [until_s >= self.time_s - 1e-9 for until_s in self._fresh_until]
        self._watch_s = min(compress(self._fresh_until, alive), default=inf)
        if alive == self._alive and all(alive):
            return
        silent = np.logical_not(alive)
        self._target_v[silent] = self._target_w[silent] = 0.0
        if alive != self._alive:
            for robot in np.flatnonzero(silent & self._alive & (np.abs(self.v) > _RESTS)):
                self.note('watchdog', robot)
            self.bodies.silence(silent)
            self._alive = alive

    def charge(self, robot: int, seconds: float) -> bool:
        """
        Charge a robot's battery for a while; return whether it is full.

        At a charger it fills up anyhow, and no faster for being told to. At a charger without
        power it gets nothing.
        """
        if not (self._at_chargers[robot] or self._is_at(robot, sorted(self._unpowered))):
            self.battery[robot] = min(1.0, self.battery[robot]
                                      + seconds / (3600.0 * self.options.charge_hours))
        return bool(self.battery[robot] >= 1.0)

    def _is_at(self, robot: int, nodes: Sequence[int]) -> bool:
        """Return whether a robot is where it works at the place of one of some nodes."""
        gaps = self._working_points(self.site, nodes) - (self.x[robot], self.y[robot])
        return bool((np.hypot(*gaps.T) < 2.0 * self.config.position_error_m).any())

    def put(self, robot: int, pose: Pose) -> None:
        """Set a robot down elsewhere, at rest (a person pushed it; a test wants trouble)."""
        self.bodies.put(robot, pose)

    def set_down(self, robot: int, pose: Pose) -> None:
        """Set a robot down as a person does, for whom the visitors of the day make room."""
        self.put(robot, pose)
        if self.day is not None:
            self.day.make_room(self._robot_zones(), robot)
            self.obstacles = (*(thing for thing in self.obstacles if thing.visit is None),
                              *self.day.obstacles)

    def ride(self, rides: Sequence[Tuple[int, float, float]]) -> None:
        """Set robots down where lifts have taken them, each given with how far in x and y [m]."""
        for robot, way_x_m, way_y_m in rides:
            self.put(robot, Pose(float(self.x[robot]) + way_x_m, float(self.y[robot]) + way_y_m,
                                 float(self.yaw[robot])))

    def push(self, robot: int, force_n: Tuple[float, float], for_s: float) -> None:
        """Push a robot with a force (x, y) [N; map frame]; ConfigError where nothing has mass."""
        self.bodies.push(robot, force_n, for_s)

    def at_place(self, robot: int, place: str) -> bool:
        """Return whether a robot stands at a place, so that its payload device can reach it."""
        spot = self.site.places.get(place)
        return bool(spot and self._is_at(robot, [spot.node]) and abs(self.v[robot]) < 0.01)

    def odometry(self, robot: int) -> Odometry:
        """Return what a robot's localisation says, with its error, and the wheels' speeds."""
        bodies, error = self.bodies, self._pose_error
        if self._base:
            return Odometry(Pose(*bodies.estimates[:, robot].tolist()), self._wheels_say(robot),
                            self.time_s, self._base.pose_error_m)
        pose = Pose(bodies.x.item(robot) + error.item(0, robot),
                    bodies.y.item(robot) + error.item(1, robot), bodies.yaw.item(robot))
        return Odometry(pose, self._wheels_say(robot), self.time_s, self.options.pose_noise_m)

    def wheel_odometry(self, robot: int) -> Odometry:
        """Return what a robot's wheels alone say, from its start on [odom frame]; it drifts."""
        bodies = self.bodies
        pose = Pose(float(bodies.odom_x[robot]), float(bodies.odom_y[robot]),
                    float(bodies.odom_yaw[robot]))
        return Odometry(pose, self._wheels_say(robot), self.time_s)

    def _wheels_say(self, robot):
        """Return a robot's speeds as its wheels have them."""
        return Motion(self.bodies.wheel_v.item(robot), self.bodies.wheel_w.item(robot))

    def scans(self, robots=None) -> np.ndarray:
        """Return laser ranges (n, beams) [m] of the given robot indices (default all)."""
        if self._base:
            return self._late_scans(robots, self._base.scan_age_s)
        ranges = self._scanner.ranges(self.x, self.y, self.yaw, robots,
                                      *self._shapes(LASER_HEIGHT_M))
        if self.options.gazebo_model:
            self.bodies.replace_scans(ranges, range(len(ranges)) if robots is None else robots,
                                      self.options.scan_range_m)
        return ranges

    def _late_scans(self, robots, age_s: float) -> np.ndarray:
        """Return scans that began `age_s` ago, with each sector from the poses of its moment."""
        sectors, shapes = [], self._shapes(LASER_HEIGHT_M)
        for sector in range(_SCAN_SECTORS):
            poses = self.bodies.poses_before(age_s * (1.0 - sector / _SCAN_SECTORS))
            ranges = self._scanner.ranges(*poses, robots, *shapes)
            sectors.append(np.array_split(ranges, _SCAN_SECTORS, axis=1)[sector])
        return np.hstack(sectors)

    def cast_rays(self, robot: int, origin: Pose, beams: int, range_m: float,
                  height_m: float) -> np.ndarray:
        """Return ranges all around a pose, from its heading on [m]; `robot` itself is not hit."""
        scanner, poses = self._scanner_of(beams, range_m), np.array([self.x, self.y, self.yaw])
        poses[:, robot] = origin.x_m, origin.y_m, origin.yaw_rad - scanner.angle_min_rad
        return scanner.ranges(*poses, [robot], *self._shapes(height_m))[0]

    def _shapes(self, height_m: float) -> Tuple[list, list]:
        """Return the circles of the obstacles that are at least so high, and robots' polygons."""
        circles = [(thing.x_m, thing.y_m, thing.radius_m) for thing in self.obstacles
                   if thing.height_m >= height_m and not thing.is_hidden_from_lidar
                   and thing.is_there(self.time_s)]
        return circles, (list(map(self.polygon, range(len(self.robots))))
                         if self.site.has_polygons else [])

    def polygon(self, robot: int) -> Tuple[Tuple[float, float], ...]:
        """Return a robot's true polygon, with its load if it has one; () if it is round."""
        footprint = self._footprints[robot]
        return footprint.polygon(self.load(robot).carrying) if footprint else ()

    def scan_value(self, ranges) -> Scan:
        """Return one row of `scans` as a value."""
        return Scan(ranges, self._scanner.angle_min_rad, self._scanner.angle_step_rad,
                    self.options.scan_range_m,
                    self.time_s - self._base.scan_age_s if self._base else self.time_s)

    def request_load(self, robot: int, request: LoadRequest) -> None:
        """Hand a request to a robot's payload device; a repeated `action_id` starts nothing."""
        is_known = self._payloads[robot].knows(request.action_id)
        for listener in self.request_listeners:
            listener(self.robots[robot], request, is_known)
        self._payloads[robot].request(request)
        self._working.add(robot)

    def load(self, robot: int) -> LoadReading:
        """Return what a robot's payload device says."""
        return self._payloads[robot].reading()

    def load_by_hand(self, robot: int) -> None:
        """Let a person put a load that belongs to no order on a robot."""
        self._payloads[robot].put_on(self.robots[robot])
        if self.pallets is not None:
            self.pallets.move(Pallet(), Spot(self.robots[robot], True))
        self._working.add(robot)
        self.note('loaded', robot, order=self.robots[robot])

    def unload_by_hand(self, robot: int, place: Optional[str],
                       mover: Mover = Mover.PERSON) -> None:
        """Let a person take the load off a robot and put it at a place, or off the site."""
        if self.pallets is not None and (pallet := self.pallets.on(self.robots[robot])):
            self.pallets.move(pallet, Spot(place) if place else None, mover)
        self.note('unloaded', robot, order=self._payloads[robot].take_off(), place=place or '')
        self._working.add(robot)

    def load_pallet(self, robot: int, pallet: Pallet, order: str) -> None:
        """Let an operator put the pallet of an order on a robot."""
        self.pallets.move(pallet, Spot(self.robots[robot], True), Mover.OPERATOR)
        self._payloads[robot].put_on(order)
        self._working.add(robot)

    def interrupt_transfer(self, robot: int) -> None:
        """Let a person stop the pick or drop of a robot, if one is running."""
        self._payloads[robot].fail_transfer('stopped by a person')

    def random_mass_kg(self) -> float:
        """Return the mass of the next load [kg]."""
        return round(self._rng.uniform(40.0, 300.0), 1)
