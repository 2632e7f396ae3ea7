# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""How bodies move: what every backend promises, and what wheels, masses and contacts add."""

from dataclasses import astuple, replace
from functools import lru_cache
import gc
from math import hypot, pi
from pathlib import Path
import sys

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.checkers.checks import InsideJudge, OverlapJudge
from robot_swarm_orch.sim.engine.fleet import SimFleet
from robot_swarm_orch.sim.engine.options import FleetOptions
from robot_swarm_orch.sim.hardware.cameras import Camera, Look, NoPicture, View
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.hardware.physics import check_physics, PHYSICS
from robot_swarm_orch.sim.world import World, WorldOptions
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.lock_sets import point_segment_m
from robot_swarm_orch.types import LoadAction, LoadRequest, Mode, Motion, Pose, Reason

pytestmark = pytest.mark.tier('commit')

CONFIG = Path(__file__).resolve().parents[2] / 'config' / 'site.yaml'
ROBOT = RobotConfig()


@lru_cache(maxsize=None)
def why_not(physics):
    """Return why an engine cannot be had here, '' if it can."""
    try:
        check_physics(physics)
    except ConfigError as error:
        return str(error)
    return ''


def have(physics):
    """Skip where an engine is not installed; return its name."""
    if why_not(physics):
        pytest.skip(why_not(physics))
    return physics


@pytest.fixture(params=[*sorted(PHYSICS), 'gazebo on wheels'])
def physics(request):
    """Return the name of each backend in turn."""
    have(request.param.partition(' on ')[0])
    yield request.param
    gc.collect()  # worlds end their Gazebo servers


@pytest.fixture(params=['gazebo', 'mujoco'])
def engine(request):
    """Return the name of each backend with wheels, masses and contacts in turn."""
    yield have(request.param)
    gc.collect()


def lane_site(racks=()):
    """Return a long straight lane and a way back."""
    return load_site({
        'nodes': {'a': [0, 0], 'b': [30, 0], 'c': [30, 10], 'd': [0, 10]},
        'edges': [['a', 'b', 'oneway'], ['b', 'c', 'oneway'], ['c', 'd', 'oneway'],
                  ['d', 'a', 'oneway']],
        'places': {'shelf': ['storage', 'a'], 'dock': ['station', 'c']},
        'racks': list(racks)})


def world(physics, count=1, racks=(), config=ROBOT, **options):
    """Return a world whose first robot stands at the start of the lane."""
    placement = [(f'r{i + 1:03d}', i) for i in range(count)]
    physics, _, wheels = physics.partition(' on ')
    options = {'pose_noise_m': 0.0, 'wheel_error_ratio': 0.0, **options}
    if wheels:
        options['drive'] = wheels
    return World(lane_site(racks), placement, config, seed=3,
                 options=WorldOptions(physics=physics, **options))


def drive(made, motion, seconds, robot=0, step_s=0.02):
    """Command one velocity at 10 Hz for a while."""
    for number in range(round(seconds / step_s)):
        if number % round(0.1 / step_s) == 0:
            made.command(robot, motion)
        made.step(step_s)


def load(made, robot, mass_kg):
    """Put a load on a robot by hand."""
    made._payloads[robot].mass_kg = mass_kg
    made._working.add(robot)


# What every backend promises

def test_a_base_obeys_after_its_delay_and_within_its_limits(physics):
    made = world(physics)
    made.command(0, Motion(1.5, 0.0))
    made.step(ROBOT.actuation_delay_s - 0.01)
    assert made.v[0] == pytest.approx(0.0, abs=1e-3)
    speeds = []
    for _ in range(100):
        made.command(0, Motion(9.0, 0.0))
        made.step(0.02)
        speeds.append(float(made.v[0]))
    assert np.diff(speeds[5:]).max() <= ROBOT.acceleration_mps2 * 0.02 * 1.03
    assert speeds[-1] > 1.9


def test_a_silent_computer_stops_the_base_within_the_stop_distance(physics):
    made = world(physics)
    drive(made, Motion(1.5, 0.0), 3.0)
    assert made.v[0] == pytest.approx(1.5, abs=0.01)
    made.drain()
    start = made.x[0]
    made.step(4.0)
    assert made.v[0] == pytest.approx(0.0, abs=0.01)
    assert made.x[0] - start <= 1.5 * ROBOT.react_s + ROBOT.brake_distance_m + 0.02
    assert [h.kind for h in made.drain()] == ['watchdog', 'rests']


@pytest.mark.tier('rotation', only='gazebo')
def test_a_turn_on_the_spot_ends_at_the_angle_asked_for(physics):
    made = world(physics)
    drive(made, Motion(0.0, 1.0), 2.0)
    drive(made, Motion(0.0, 0.0), 1.0)
    assert made.yaw[0] == pytest.approx(2.0, abs=0.01)
    assert hypot(made.x[0], made.y[0]) < 0.01


@pytest.mark.tier('rotation', only='gazebo')
def test_the_same_seed_gives_the_same_run(physics):
    def end():
        made = world(physics, 2, slippery_patches=50, wheel_error_ratio=0.01)
        drive(made, Motion(1.2, 0.2), 3.0)
        drive(made, Motion(0.4, -0.5), 1.0, robot=1)
        return made.odometry(0), made.wheel_odometry(0), made.odometry(1), made.battery.tolist()
    one, two = end(), end()
    if physics != 'gazebo on wheels':
        assert one == two
    for first, second in zip(one[:3], two[:3]):  # Gazebo's own wheels differ now and then
        assert astuple(first.pose) == pytest.approx(astuple(second.pose), abs=0.005)


@pytest.mark.tier('rotation', only='gazebo')
def test_a_robot_put_elsewhere_stands_there(physics):
    made = world(physics)
    drive(made, Motion(1.0, 0.0), 1.0)
    made.put(0, Pose(5.0, 4.0, 1.0))
    assert (made.x[0], made.y[0], made.v[0]) == (5.0, 4.0, 0.0)
    assert made.yaw[0] == pytest.approx(1.0)


@pytest.mark.tier('rotation', only='gazebo')
def test_odometry_of_wheels_that_roll_agrees_with_the_way(physics):
    made = world(physics)
    drive(made, Motion(1.0, 0.3), 4.0)
    said = made.wheel_odometry(0).pose
    assert hypot(said.x_m - made.x[0], said.y_m - made.y[0]) < 0.02
    assert made.truth.driven_m == pytest.approx(4.0 - 0.55, abs=0.05)


def test_wheels_in_gazebo_slip_on_oil_push_robots_and_go_on_turning_at_a_rack():
    have('gazebo')
    made = world('gazebo on wheels', 2, racks=[[8.0, 3.0, 9.0, 7.0]])
    made.put(0, Pose(2.0, 5.0, 0.0))
    made.put(1, Pose(4.5, 5.0, 0.0))
    drive(made, Motion(1.5, 0.0), 8.0)
    assert made.x[1] == pytest.approx(8.0 - ROBOT.footprint_radius_m, abs=0.1)
    gap = hypot(made.x[1] - made.x[0], made.y[1] - made.y[0]) - 2.0 * ROBOT.footprint_radius_m
    assert gap > -0.1  # frictionless hulls slide round each other
    assert made.wheel_odometry(0).pose.x_m > made.x[0] - 2.0 + 1.0
    with pytest.raises(ConfigError, match='remove drive: wheels'):
        made.bodies.spill([(0.0, 0.0)])
    straight, oily = (world('gazebo on wheels', slippery_patches=patches) for patches in (0, 200))
    for made in straight, oily:
        drive(made, Motion(1.5, 0.0), 4.0)
    assert abs(straight.yaw[0]) < 0.01 < abs(oily.yaw[0]) < 0.5


def test_wheels_are_refused_where_gazebo_does_not_move_bodies():
    with pytest.raises(ConfigError, match="drive 'wheels' needs physics gazebo"):
        WorldOptions(physics='mujoco', drive='wheels')
    with pytest.raises(ConfigError, match='forces or wheels'):
        WorldOptions(drive='legs')


def test_physics_that_nobody_knows_is_refused():
    with pytest.raises(ConfigError, match='kinematic or mujoco'):
        WorldOptions(physics='billiards')


def test_without_mujoco_the_way_to_get_it_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, 'mujoco', None)
    with pytest.raises(ConfigError, match='pip install mujoco'):
        world('mujoco')


def test_nobody_can_push_what_has_no_mass():
    with pytest.raises(ConfigError, match='use physics mujoco'):
        world('kinematic').push(0, (100.0, 0.0), 1.0)


# What wheels, masses and contacts add

@pytest.mark.parametrize('load_kg', [0.0, 300.0])
@pytest.mark.parametrize('oil', [False, True], ids=['clean', 'oil under one wheel'])
def test_a_base_brakes_as_it_vouches_for(engine, load_kg, oil):
    made = world(engine)
    load(made, 0, load_kg)
    drive(made, Motion(1.5, 0.0), 3.0)
    speed, start = float(made.v[0]), float(made.x[0])
    if oil:
        left_m = 0.5 * 0.8 * ROBOT.footprint_radius_m
        # A puddle after the other; MuJoCo puts more weight on the wheel that slips.
        puddles = {'gazebo': 3, 'mujoco': 4 if load_kg else 12}[engine]
        made.bodies.spill([(start + 0.2 * i, left_m) for i in range(puddles)])
    drive(made, Motion(0.0, 0.0), 3.0)
    bound = speed * ROBOT.actuation_delay_s + speed ** 2 / (2.0 * ROBOT.brake_mps2)
    assert made.x[0] - start <= bound + 0.03
    assert abs(made.v[0]) < 0.01


@pytest.mark.tier('rotation', but='mujoco')
def test_wheels_that_slip_report_a_way_that_nobody_went(engine):
    made = world(engine, slippery_friction=0.02)
    made.bodies.spill([(x, y) for x in np.arange(-1.0, 4.0, 0.2) for y in (-0.3, 0.3)])
    drive(made, Motion(1.5, 0.0), 2.0)
    said = made.wheel_odometry(0)
    assert said.pose.x_m > made.x[0] + 0.5
    assert said.motion.speed_mps > made.v[0] + 0.5
    assert made.odometry(0).pose.x_m == pytest.approx(made.x[0])


@pytest.mark.tier('rotation', but='mujoco')
def test_unequal_wheels_make_a_base_veer(engine):
    made = world(engine, wheel_error_ratio=0.02)
    drive(made, Motion(1.0, 0.0), 5.0)
    assert abs(made.y[0]) > 0.1
    assert abs(made.wheel_odometry(0).pose.y_m) < 0.02


def test_a_robot_driven_into_another_one_pushes_it_and_the_judge_says_so(engine):
    made = world(engine, 2)
    made.put(1, Pose(4.0, 0.05, pi / 2))
    judge = OverlapJudge(made.robots, ROBOT.footprint_radius_m)
    for _ in range(60):
        drive(made, Motion(1.5, 0.0), 0.1)
        judge.feed(made.time_s, made.x, made.y)
    assert len(judge.violations) >= 1 and 'r001 and r002 overlap' in judge.violations[0]
    assert made.x[1] > 4.3
    gap = hypot(made.x[1] - made.x[0], made.y[1] - made.y[0]) - 2.0 * ROBOT.footprint_radius_m
    assert gap > -0.1  # they do not pass through each other


@pytest.mark.tier('rotation', but='mujoco')
def test_a_robot_that_is_bumped_weighs_what_it_carries(engine):
    ways = []
    for load_kg in (0.0, 300.0):
        made = world(engine, 2, slippery_friction=0.01)
        made.put(1, Pose(6.0, 0.0, pi / 2))
        load(made, 1, load_kg)
        drive(made, Motion(1.5, 0.0), 3.0)
        made.bodies.spill([(x, y) for x in np.arange(2.0, 10.0, 0.3)
                           for y in np.arange(-0.6, 0.7, 0.3)])
        drive(made, Motion(1.5, 0.0), 3.0)
        ways.append(float(made.x[1]) - 6.0)
    # With the same impulse, three times the mass takes half the speed of the two together.
    assert ways[0] > 0.5 and ways[1] == pytest.approx(0.5 * ways[0], rel=0.2)


def test_a_rack_stops_a_robot(engine):
    made = world(engine, racks=[[8.0, 3.0, 9.0, 7.0]])
    made.put(0, Pose(3.0, 5.0, 0.0))
    drive(made, Motion(1.5, 0.0), 9.0)
    assert 7.0 < made.x[0] < 8.0 - ROBOT.footprint_radius_m + 0.1
    assert made.wheel_odometry(0).pose.x_m > made.x[0] - 3.0 + 1.0  # the wheels go on turning


def test_an_obstacle_stops_a_robot_while_it_is_there(engine):
    made = world(engine)
    made.obstacles = (Obstacle(4.0, 0.0, 0.5, 'box', 0.0, 5.0),)
    drive(made, Motion(1.0, 0.0), 4.5)
    assert made.x[0] < 4.0 - 0.5 - ROBOT.footprint_radius_m + 0.1
    assert 'touches' in [h.kind for h in made.drain()]
    drive(made, Motion(1.0, 0.0), 4.5)
    assert made.x[0] > 5.0


@pytest.mark.tier('rotation', but='mujoco')
def test_an_obstacle_that_appears_in_a_robot_does_not_fling_it_away(engine):
    made = world(engine)
    made.obstacles = (Obstacle(0.3, 0.0, 0.5, 'box'),)
    made.step(1.0)
    assert hypot(made.x[0], made.y[0]) < 0.01
    drive(made, Motion(-1.0, 0.0), 3.0)
    drive(made, Motion(1.0, 0.0), 4.0)
    assert made.x[0] < 0.3 - 0.5 - ROBOT.footprint_radius_m + 0.1  # once gone, it is in the way


def test_more_obstacles_than_the_model_has_room_for_are_refused():
    have('mujoco')
    made = world('mujoco')
    made.obstacles = tuple(Obstacle(float(i), 5.0, 0.1) for i in range(40))
    with pytest.raises(ConfigError, match='at most 32'):
        made.step(0.02)


@pytest.mark.tier('rotation', but='mujoco')
def test_a_load_makes_a_robot_harder_to_push(engine):
    ways = []
    for loads in (0, 1):
        made = world(engine, pick_s=0.1)
        if loads:
            made.request_load(0, LoadRequest('x1', LoadAction.PICK, 'o1', 'shelf'))
        made.step(0.2)
        made.push(0, (0.0, 1500.0), 0.5)
        made.step(3.0)
        ways.append(float(made.y[0]))
    assert ways[0] > 0.2 and ways[1] < 0.8 * ways[0]


def test_cameras_show_where_bodies_were_pushed_to():
    have('mujoco')
    made = world('mujoco', 2)
    made.put(1, Pose(5.0, 0.0, 0.0))
    try:
        camera = Camera(made.site, look=Look(noise=0.0))
    except NoPicture as error:
        pytest.skip(str(error)[:200])

    def seen():
        other = Pose(float(made.x[1]), float(made.y[1]), float(made.yaw[1]))
        return camera.picture(Pose(0.0, 0.0, 0.0), View(((other, False),))).astype(int)
    before = seen()
    assert np.abs(before - seen()).max() == 0
    made.push(1, (0.0, 2500.0), 0.6)
    made.step(2.0)
    assert made.y[1] > 0.5
    assert (np.abs(before - seen()).max(axis=2) > 30).sum() > 100
    camera.close()


# With real agents

@pytest.fixture(scope='module')
def warehouse():
    """Return the demo's site and a planner for it."""
    site = load_site(CONFIG)
    return site, Planner(site, ROBOT)


def fleet_of(robots, seed, warehouse, robot=ROBOT, **options):
    """Return a fleet of real agents in a physical warehouse."""
    options = {'physics': 'mujoco', **options}
    have(options['physics'])
    site, planner = warehouse
    return SimFleet(site, robots, seed, FleetOptions(
        robot=robot, world=WorldOptions(**options)), planner)


def off_lanes_m(fleet):
    """Return how far the middle of a robot is from the nearest lane, at most."""
    site = fleet.site
    ends = np.array([(a, b) for a in range(site.real_count) for b in site.successors[a]]).T
    starts, ends = site.xy[ends[0]], site.xy[ends[1]]
    angles, radius_m = np.linspace(0.0, 2.0 * np.pi, 72), ROBOT.footprint_radius_m
    border = radius_m * np.stack([np.cos(angles), np.sin(angles)], axis=1)[:, None]

    def off_m(at):
        # Only these lanes can be the nearest one to a point of the border.
        from_centre_m = point_segment_m(at, starts, ends)
        near = from_centre_m <= from_centre_m.min() + 2.0 * radius_m
        return point_segment_m(border + at, starts[near], ends[near]).min(axis=1).max()
    return float(max(map(off_m, np.stack([fleet.world.x, fleet.world.y], axis=1)))) - radius_m


@pytest.mark.parametrize('options', [{}, {'physics': 'gazebo', 'drive': 'wheels'}], ids=repr)
def test_a_fleet_on_a_greasy_floor_touches_nothing_and_stays_inside_its_nodes(warehouse, options):
    fleet = fleet_of(5, 5, warehouse, slippery_patches=600, **options)
    slip_mps = off_m = 0.0
    for _ in range(150):
        fleet.run(0.1)
        bodies = fleet.world.bodies
        slip_mps = max(slip_mps, float(np.abs(bodies.wheel_v - bodies.v).max()))
        off_m = max(off_m, off_lanes_m(fleet))
    assert fleet.judges.violations() == []
    assert slip_mps > 0.02
    assert off_m < ROBOT.position_error_m
    assert fleet.world.truth.driven_m > 40.0


def step_in_the_way(made):
    """Let somebody stand 4 m ahead of the fastest robot for 10 s, unless a robot is there."""
    robot = int(np.argmax(made.v))
    x = float(made.x[robot] + 4.0 * np.cos(made.yaw[robot]))
    y = float(made.y[robot] + 4.0 * np.sin(made.yaw[robot]))
    if np.hypot(made.x - x, made.y - y).min() > 2.0:
        made.obstacles = (Obstacle(x, y, 0.3, 'person', made.time_s, made.time_s + 10.0),)


@pytest.mark.tier('rotation')
def test_ten_robots_among_oil_and_people_touch_nobody(engine, warehouse):
    # Who may have to stop with both wheels in oil vouches for what that leaves of the brakes.
    robot = replace(ROBOT, brake_mps2=0.6)
    fleet = fleet_of(10, 3, warehouse, robot, physics=engine, slippery_patches=600)
    slip_mps, stood = 0.0, set()
    for tenth in range(1200):
        if tenth % 150 == 100:
            step_in_the_way(fleet.world)
        fleet.run(0.1)
        bodies = fleet.world.bodies
        slip_mps = max(slip_mps, float(np.abs(bodies.wheel_v - bodies.v).max()))
        for person in fleet.world.obstacles:
            if person.is_there(fleet.world.time_s):
                stood.add(person)
                away = np.hypot(bodies.x - person.x_m, bodies.y - person.y_m)
                assert away.min() > person.radius_m + ROBOT.footprint_radius_m
        assert off_lanes_m(fleet) < ROBOT.position_error_m
    assert fleet.judges.violations() == []
    assert slip_mps > 0.02 and len(stood) >= 4
    assert fleet.world.truth.driven_m > 300.0


def test_a_robot_pushed_off_its_nodes_stops_for_its_pose(warehouse):
    fleet = fleet_of(2, 2, warehouse)
    robot = fleet.robots['r001']
    fleet.run(30.0, until=lambda: fleet.world.v[robot.index] > 1.0)
    assert fleet.world.v[robot.index] > 1.0
    yaw = fleet.world.yaw[robot.index]
    fleet.world.push(robot.index, (-2500.0 * np.sin(yaw), 2500.0 * np.cos(yaw)), 0.6)
    reasons = set()
    for _ in range(50):
        fleet.run(0.1)
        reasons.add(robot.agent.safety.reason)
    assert Reason.POSE in reasons
    assert robot.agent.safety.stopped and abs(fleet.world.v[robot.index]) < 0.02
    assert any('r001' in text for text in fleet.judges[InsideJudge].violations)


@pytest.mark.tier('rotation')
def test_twenty_robots_work_as_well_on_wheels_as_on_rails(warehouse):
    done = {}
    for physics, patches in (('kinematic', 0), ('mujoco', 400)):
        fleet = fleet_of(20, 1, warehouse, physics=physics, slippery_patches=patches)
        for _ in range(240):
            fleet.run(1.0)
            assert off_lanes_m(fleet) < ROBOT.position_error_m
        assert fleet.judges.violations() == []
        assert not fleet.stuck()
        assert {robot.report.mode for robot in fleet.robots.values()} == {Mode.AUTOMATIC}
        done[physics] = len(fleet.client.done_s)
    assert done['mujoco'] >= 0.9 * done['kinematic'] > 0
