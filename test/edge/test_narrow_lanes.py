# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A robot with the pose error of a stock localizer between real walls, in virtual time."""

from door_runs import between_rooms, BOX, Building, drawn, Drive, wall_with_door
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.sim.hardware.obstacles import Obstacle

pytestmark = pytest.mark.tier('commit')


def arrives(drive):
    result = drive.until()
    assert not result.violations
    return result.orders[0].state == 'DONE'


def straight_through(walls, width_m=0.9):
    return Building(walls, [[0, -1.5], [0, 1.5]], [width_m])


def why_it_stands(drive, after_s=6.5):
    result = drive.until(lambda: drive.fleet.now_s > after_s)
    assert not result.violations and drive.world.v[0] < 0.005 and drive.world.y[0] < -0.25
    return result.robots[0].why


@pytest.mark.parametrize('width_m, passes', [(None, False), (0.75, True)])
def test_only_on_a_narrow_lane_a_robot_finds_a_door_despite_its_pose_error(tmp_path, width_m,
                                                                           passes):
    building = straight_through(wall_with_door(0.75, 0.12), width_m)
    assert arrives(Drive(tmp_path, building, duration_s=12, world={'beams': 360},
                         robot={'position_error_m': 0.4})) == passes


@pytest.mark.tier('rotation', but='^[03]-0.9]')
@pytest.mark.parametrize('width_m', [0.9, 0.75])
@pytest.mark.parametrize('seed', range(12))
def test_a_robot_passes_a_door_near_its_middle(tmp_path, seed, width_m):
    drive = Drive(tmp_path, drawn(seed, width_m), seed)
    assert arrives(drive) and drive.gap_m > 0.5 * (width_m - 0.5) - 0.05


@pytest.mark.tier('rotation', but='^1]')
@pytest.mark.parametrize('seed', range(8))
def test_a_polygon_passes_a_door_in_which_it_could_not_turn(tmp_path, seed):
    building = drawn(seed, 0.8, corridors_m=(1.2, 1.5))
    building.more = {'robots': {'box': BOX}}
    assert arrives(Drive(tmp_path, building, seed))


def test_a_robot_whose_path_follower_is_a_plugin_passes_a_door(tmp_path):
    assert arrives(Drive(tmp_path, drawn(1), robot={'path_follower': True}))


@pytest.mark.parametrize('walls', [wall_with_door(0.6), wall_with_door(0.9, 0.55)],
                         ids=['too narrow', 'wrong map'])
def test_a_robot_stops_before_a_gap_that_is_not_as_on_the_map(tmp_path, walls):
    why = why_it_stands(Drive(tmp_path, straight_through(walls)))
    assert 'less room on this narrow lane' in why and '0.62 m needed' in why


@pytest.mark.tier('rotation')
def test_a_robot_that_has_given_up_its_route_still_names_the_gap(tmp_path):
    why = why_it_stands(Drive(tmp_path, straight_through(wall_with_door(0.6))), after_s=45.0)
    assert 'less room' in why and 'open the door fully' in why


def test_a_robot_with_a_covered_lidar_does_not_enter_a_door(tmp_path):
    drive = Drive(tmp_path, straight_through(wall_with_door(0.9)), robot={'lidars': 'lds02'},
                  events=[{'at_s': 2.0, 'cover_lidar': 'r001'}])
    assert 'lidar' in why_it_stands(drive)


def test_a_robot_waits_for_a_person_in_the_door(tmp_path):
    drive = Drive(tmp_path, straight_through(wall_with_door(0.9)))
    drive.world.obstacles = (Obstacle(0.1, 0.05, 0.2, 'person'),)
    why_it_stands(drive)
    drive.world.obstacles = ()
    assert arrives(drive)


@pytest.mark.tier('rotation', but='circle')
@pytest.mark.parametrize('more', [{}, {'robots': {'box': BOX}}], ids=['circle', 'polygon'])
def test_a_robot_backs_out_of_a_closed_aisle_and_takes_another(tmp_path, more):
    walls = [(-4, -0.8, -0.4, 1), (0.4, -0.8, 1.55, 1), (2.45, -0.8, 4, 1), (-1, 0.6, 1, 0.7)]
    site = {'nodes': {'n0': [0, -1.8], 'n1': [0, 2], 'a': [2, -1.8], 'b': [2, 2]},
            'edges': [['n0', 'n1'], ['n0', 'a'], ['a', 'b'], ['b', 'n1']],
            'narrow': {'lanes': [['n0', 'n1', 0.8], ['a', 'b', 0.9]]}, **more}
    drive = Drive(tmp_path, Building(walls, [[0, -1.8], [0, 2]], [0.8], site), duration_s=120)
    drive.until(lambda: drive.world.y[0] > -0.2)
    assert abs(drive.world.x[0]) < 0.1 and arrives(drive)


@pytest.mark.tier('rotation', but='^1-ahead')
@pytest.mark.parametrize('shelf, toward_deg', [((-1, 1.35, 1, 2), 90), ((0.35, 0, 1, 2), 0)],
                         ids=['ahead', 'beside'])
@pytest.mark.parametrize('seed', range(1, 6))
def test_a_robot_stops_at_the_stated_gap_from_a_shelf(tmp_path, seed, shelf, toward_deg):
    drive = Drive(tmp_path, Building([shelf], [[0, -1.5], [0, 1.0]], [0.7],
                                     end_gap={'gap_m': 0.1, 'toward_deg': toward_deg}), seed)
    assert arrives(drive) and drive.gap_now_m == pytest.approx(0.1, abs=0.03)


def test_a_robot_does_not_count_as_arrived_in_front_of_a_person_at_its_goal(tmp_path):
    drive = Drive(tmp_path, Building([(-1, 0.35, 1, 1)], [[0, -1.5], [0, 0]], [0.7],
                                     end_gap={'gap_m': 0.1, 'toward_deg': 90}))
    drive.world.obstacles = (Obstacle(0.0, 0.15, 0.18, 'person'),)
    assert 'remove' in why_it_stands(drive) and not drive.fleet.finished_orders


def test_a_polygon_keeps_room_to_turn_to_the_heading_of_a_narrow_place(tmp_path):
    more = {'robots': {'box': BOX}, 'headings': [{'places': ['end'], 'yaw_deg': 0}]}
    assert arrives(Drive(tmp_path, Building([(-1, 0.5, 1, 1)], [[0, -1.8], [0, 0]], [0.9], more,
                                            {'gap_m': 0.1, 'toward_deg': 90})))


def test_a_vehicle_that_steers_by_its_pose_must_be_accurate_enough(tmp_path):
    def vehicle(error_m):
        return Drive(tmp_path, between_rooms(0.9), world={}, robot={
            'vda5050': True, 'position_error_m': error_m})
    with pytest.raises(ConfigError, match='n1 - n2 leaves it 0.20 m on either side'):
        arrives(vehicle(0.3))
    assert arrives(vehicle(0.1))
