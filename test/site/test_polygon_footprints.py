# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Polygon footprints: site checks, lock sets against true bodies, and the robot's own limits."""

from cmath import phase, rect
from itertools import combinations
from math import inf, pi
from pathlib import Path
from random import Random
from types import SimpleNamespace

import numpy as np
import pytest
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.edge import polygon_safety
from robot_swarm_orch.edge.agent import RobotAgent
from robot_swarm_orch.edge.journal import MemoryJournal
from robot_swarm_orch.edge.polygon_safety import PolygonLimiter
from robot_swarm_orch.edge.safety import Situation
from robot_swarm_orch.edge.track.roadmap import Roadmap
from robot_swarm_orch.edge.track.track_geometry import Track
from robot_swarm_orch.errors import ConfigError, SiteError
from robot_swarm_orch.gateway.site_map import tell_site
from robot_swarm_orch.nodes.simulation.truth_file import TruthFile
from robot_swarm_orch.operations.viz.robot_shapes import RobotArtist, Track as RobotTrack
from robot_swarm_orch.routing.planning import Planner
from robot_swarm_orch.sim.checkers.polygon_checks import gap_m, PolygonContactChecker
from robot_swarm_orch.sim.hardware.obstacles import Obstacle
from robot_swarm_orch.sim.scenarios import load_scenario
from robot_swarm_orch.sim.scenarios.checkers.catalog import CHECKERS
from robot_swarm_orch.sim.scenarios.fleet import ScenarioFleet
from robot_swarm_orch.sim.scenarios.running import Run
from robot_swarm_orch.sim.world import World
from robot_swarm_orch.site import load_site, loading
from robot_swarm_orch.site.vehicles import docks, swept_bodies
from robot_swarm_orch.site.vehicles.footprints import rectangle
from robot_swarm_orch.types import Mode, Motion, Odometry, Peer, Pose, Reason, Scan
import yaml

_EXAMPLE = Path(__file__).parents[2] / 'examples' / 'scenarios' / 'narrow_aisles.yaml'


def _example(**changes):
    return load_site({**yaml.safe_load(_EXAMPLE.read_text())['site'], **changes})


def _two_lanes(apart_m, footprint=None):
    """Return a loop whose lanes 1 -> 2 and 5 -> 6 run side by side."""
    points = [[-42, -0.4], [-2, 0], [2, 0], [42, -0.4],
              [42, apart_m + 0.4], [2, apart_m], [-2, apart_m], [-42, apart_m + 0.4]]
    return load_site({
        'footprint_radius_m': 0.3,
        'robots': {'forklift': {'names': 'FL*', 'footprint': footprint or rectangle(1.6, 0.8)}},
        'nodes': {f'n{k}': point for k, point in enumerate(points)},
        'edges': [[f'n{k}', f'n{(k + 1) % 8}', 'oneway'] for k in range(8)],
        'no_turn': [{'nodes': ['n1', 'n2', 'n5', 'n6']}],
        'places': {'P': ['parking', 'n0']}})


def test_forklifts_fit_narrow_aisles_only_where_they_may_not_turn():
    assert _example().polygon_of('FL_1').radius_m == 0.9
    with pytest.raises(SiteError, match=r'touches a rack at: a1 \(forklift\)'):
        _example(no_turn=[])
    with pytest.raises(SiteError, match='touches a rack'):
        _example(racks=[[0.6, 1.5, 2, 6.5]])
    with pytest.raises(SiteError, match=r'touches a rack at: a0 \(forklift\):'):
        _example(racks=[[-2, -1, -0.68, -0.68]])


def test_forklifts_pass_on_lanes_where_their_circles_could_not():
    assert _two_lanes(1.3, str(rectangle(1.6, 0.8))).lock_set(1, 2) == (1, 2)
    with pytest.raises(SiteError, match='would overlap.*n1 and n6'):
        _two_lanes(1.22)


@pytest.mark.parametrize('footprint', ('[[1, 2', [[0, 0], [1, 1], [2, 2]], [1, 2, 3], {'x': 1},
                                       rectangle(1600, 800), [[0, 0], [1, 0], [0, None]]))
def test_a_footprint_that_is_no_polygon_is_rejected(footprint):
    with pytest.raises(SiteError, match='robot type forklift: its footprint is'):
        _two_lanes(1.3, footprint)


@pytest.mark.tier('commit')
def test_true_bodies_with_disjoint_reservations_never_touch():
    site, rng, bodies = _two_lanes(1.3), Random(1), []
    roadmap = Roadmap(site)
    for _ in range(400):
        a = rng.randrange(8)
        edge = roadmap.edge(a, (a + 1) % 8)
        along = rng.choice([0.0, rng.uniform(0.0, edge.length_m), *dict(edge.release_m).values()])
        yaw, held = edge.yaw_rad + rng.choice((-0.15, 0.15)), edge.touched(along)
        if along == 0.0:
            yaw, held = rng.uniform(-pi, pi) if a in (0, 3, 4, 7) else yaw, (a,)
        at = (complex(edge.x_m, edge.y_m) + rect(along, edge.yaw_rad)
              + rect(0.0999, rng.uniform(-pi, pi)))
        bodies.append((at, set(held), [at + complex(*corner) * rect(1.0, yaw)
                                       for corner in rectangle(1.6, 0.8)]))
    gaps = [gap_m(one[2], two[2]) for one, two in combinations(bodies, 2)
            if abs(one[0] - two[0]) < 1.9 and one[1].isdisjoint(two[1])]
    assert 0.0 < min(gaps) < 0.15


def _limit(x_m, yaw_rad, nodes=(1, 2), wanted=Motion(1.0, 1.5), point=None, peers=(), y_m=0.0,
           scan=None, uses_cmd_vel=True, site=None):
    """Return the verdict on a stopped forklift, and the yaw rate that it may have."""
    site = site or _two_lanes(1.3)
    config = RobotConfig(footprint_radius_m=0.9, scan_required=scan is not None)
    limiter, s = PolygonLimiter(config, site, 'FL_1', uses_cmd_vel), Situation()
    s.scan, roadmap = scan, Roadmap(site)
    track, held = Track(roadmap, config, nodes), frozenset(range(site.node_count))
    s.active, s.inside, s.mode, s.lease_left_s = True, True, Mode.AUTOMATIC, 1.0
    s.body, s.odometry_age_s = Odometry(Pose(x_m, y_m, yaw_rad), Motion(0.0, 0.0), 0.0, 0.01), 0.0
    s.base, s.wanted, s.peers = track.base(held, x_m, y_m), wanted, peers
    if point is not None:
        s.scan = Scan(np.array([abs(point), inf]), phase(point), pi, 8.0, 0.0)
    where = SimpleNamespace(track=track, roadmap=roadmap, is_passing=False)
    limiter.locate(where, held, s.body, yaw_rad, False)
    return limiter.limit(s), limiter.limit_turn(wanted).yaw_rate_radps


@pytest.mark.parametrize('x_m', (-2.0, 0.0))
def test_a_forklift_keeps_to_its_yaw_envelope_and_stops_outside(x_m):
    safety, rate = _limit(x_m, 0.0)
    assert safety.speed_limit_mps > 1.0 and 0.0 < rate * RobotConfig().react_s < 0.15
    assert _limit(x_m, 0.11)[1] == 0.0  # the bend before widens the envelope by 0.01
    safety, _ = _limit(x_m, 0.13)
    assert safety.stopped and safety.reason == Reason.POSE


def test_a_forklift_turns_freely_at_a_turning_node_but_leaves_only_when_aligned():
    safety, rate = _limit(-42.0, 1.0, (0, 1), y_m=-0.4)
    assert (safety.stopped, safety.speed_limit_mps, rate) == (False, 0.0, 1.5)
    assert _limit(-42.0, 1.0, (0, 1), y_m=-0.4, point=0.75 + 0.47j)[1] < 0.5


def test_the_corridor_is_as_wide_as_the_polygon():
    def speed_with(y_m):
        return _limit(-1.0, 0.0, peers=[Peer(
            'FL2', 1, 1, Mode.AUTOMATIC, Pose(0.8, y_m, pi), Motion(0.0, 0.0), 0.9, (), 0.0)]
        )[0].speed_limit_mps
    assert speed_with(1.3) == 1.5 and speed_with(0.7) < 0.4
    assert _limit(-1.0, 0.0, point=0.3 + 0.55j)[0].speed_limit_mps == 1.5
    assert _limit(-1.0, 0.0, point=1.0 + 0.35j)[0].speed_limit_mps < 0.3
    assert _limit(-1.0, 0.0, point=0.8 + 0.42j)[0].stopped


def test_a_return_beside_the_path_slows_a_forklift_if_the_next_beam_is_far_from_it():
    def speed_with(beams):
        ranges = np.full(beams, inf)
        ranges[0] = abs(point := 2.2 + 0.49j)
        scan = Scan(ranges, phase(point), 2.0 * pi / beams, 8.0, 0.0)
        return _limit(-1.0, 0.0, scan=scan, wanted=Motion(1.5, 0.0))[0].speed_limit_mps
    assert 0.5 < speed_with(48) < speed_with(720) == 1.5


def _scan(lost=slice(0), value=np.nan, view=None):
    """Return a scan of empty space, one beam a degree from the back."""
    ranges = np.full(360, inf)
    ranges[lost] = value
    return Scan(ranges, -pi, pi / 180, 8.0, 0.0, view=view)


def test_a_forklift_does_not_turn_into_space_that_its_lidar_does_not_see():
    assert _limit(-42.0, 1.0, (0, 1), y_m=-0.4, scan=_scan())[1] == 1.5
    for scan in (_scan(slice(10, 40)), _scan(view=(-0.75 * pi, 1.5 * pi))):
        safety, rate = _limit(-42.0, 1.0, (0, 1), Motion(0.0, 1.5), y_m=-0.4, scan=scan)
        assert (rate, safety.reason) == (0.0, Reason.SCAN) and 'blind' in safety.detail
        assert _limit(-1.0, 0.0, scan=scan)[0].speed_limit_mps == 1.5


def test_a_blind_sector_beside_a_tapered_nose_stops_the_robot():
    site = _two_lanes(1.3, [[0.8, 0], [0.1, 0.4], [-0.8, 0.4], [-0.8, -0.4], [0.1, -0.4]])
    assert _limit(-1.0, 0.0, scan=_scan(slice(215, 240)), site=site)[0].speed_limit_mps == 0.0


def test_a_return_too_near_to_measure_stops_the_robot():
    assert _limit(-1.0, 0.0, scan=_scan(slice(90, 91), -inf))[0].stopped


def test_a_vehicle_that_turns_by_itself_is_not_sent_back_between_nodes():
    def verdict(yaw_rad):
        return _limit(1.5, yaw_rad, (0, 3), uses_cmd_vel=False, site=_example())[0]
    assert verdict(0.0).speed_limit_mps > 0.0 and verdict(pi).reason == Reason.POSE


def test_a_driver_whose_turns_cannot_be_limited_is_refused():
    site, config = _example(), RobotConfig()
    with pytest.raises(ConfigError, match='FL_1 cannot have a polygon footprint'):
        RobotAgent('FL_1', site, config, 1, MemoryJournal(), Planner(site, config), None,
                   driver=SimpleNamespace(uses_cmd_vel=False))


def test_docking_at_a_no_turn_node_needs_room_for_the_outline_only():
    drawing = loading.drawing_in(loading.unpacked(_two_lanes(1.3).source))
    drawing['places'] = {'S': ['station', 'n1']}
    assert load_site({**drawing, 'docking': {'S': {}}}).lock_set(5, 6) == (5, 6)
    with pytest.raises(SiteError, match='docks at S could touch one at node n6'):
        load_site({**drawing, 'docking': {'S': {'margin_m': 0.1}}})


@pytest.mark.tier('commit')
def test_a_forklift_that_faces_back_between_nodes_reverses():
    run = Run(load_scenario({
        'site': {'robots': {'forklift': {'names': 'FL*', 'footprint': rectangle(1.6, 0.8)}},
                 'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']],
                 'places': {'A': ['station', 'a'], 'B': ['station', 'b']}},
        'robots': {'FL': {'at': 'a'}}, 'duration_s': 30, 'step_s': 0.05,
        'orders': [{'order_id': 'o', 'kind': 'go', 'drop': 'B'}]}))
    world = run.fleet.world
    while world.x[0] < 1.5:
        run._advance(10)
    world.put(0, Pose(1.5, 0.0, pi))
    result = run.finish()
    assert result.passed and abs(world.yaw[0]) > 3.0, result.summary()


def test_the_truth_file_counts_contacts_of_polygons_and_not_of_circles():
    world = World(_example(), [('FL_1', 0), ('FL_2', 3)], RobotConfig())
    truth = TruthFile('', world)
    for apart_m, contacts in ((0.8, 0), (0.6, 1)):
        world.put(0, Pose(0.0, 0.0, 0.0))
        world.put(1, Pose(0.0, -apart_m, 0.0))
        truth.step(0.0)
        assert truth.overlaps == contacts


def test_clients_and_rviz_get_the_polygon():
    site = _example()
    forklift, others = tell_site(site)['footprints']
    assert forklift['loaded'] == rectangle(1.6, 0.8) and others['radius_m'] == 0.35
    for carrying, corner in ((False, (0.65, 2.7)), (True, (0.6, 2.8))):
        report = SimpleNamespace(robot='FL_1', footprint_radius_m=0.9, goal=-1, site_hash=0,
                                 pose=Pose(1.0, 2.0, 0.5 * pi), carrying=carrying)
        body = RobotArtist(site, None, None).shapes(
            RobotTrack(report, 0.0, 0), 0, Mode.AUTOMATIC, (), None)[0]
        assert body.points[0][:2] == body.points[-1][:2] == pytest.approx(corner)


def _envelope():
    test_a_forklift_keeps_to_its_yaw_envelope_and_stops_outside(0.0)


_BODIES = test_true_bodies_with_disjoint_reservations_never_touch
_RACKS = test_forklifts_fit_narrow_aisles_only_where_they_may_not_turn
_TURNS = test_a_forklift_turns_freely_at_a_turning_node_but_leaves_only_when_aligned
_BLIND = test_a_forklift_does_not_turn_into_space_that_its_lidar_does_not_see
_CORRIDOR = test_the_corridor_is_as_wide_as_the_polygon
_TOO_NEAR = test_a_return_too_near_to_measure_stops_the_robot
_TAPER = test_a_blind_sector_beside_a_tapered_nose_stops_the_robot
_SENT_BACK = test_a_vehicle_that_turns_by_itself_is_not_sent_back_between_nodes
_DOCK_ROOM = test_docking_at_a_no_turn_node_needs_room_for_the_outline_only


@pytest.mark.parametrize('module, rule, mutant, check', (
    (swept_bodies, 'else footprint.yaw_error_rad', 'else 0.0', _RACKS),
    (swept_bodies, 'pi if yaws is None', '0.0 if yaws is None', _RACKS),
    (swept_bodies, ' + margin)', ')', _RACKS),
    (swept_bodies, 'footprint.empty + footprint.loaded', 'footprint.empty', _RACKS),
    (swept_bodies, 'rate[away]).min())', 'rate[away]).min()) - 0.3', _BODIES),
    (polygon_safety, 'if self._node_m == inf and', 'if False and', _envelope),
    (polygon_safety, 'self._room_rad(yaw, sign), ', 'pi, ', _envelope),
    (polygon_safety, 'self._aligned_mps(situation, body, yaw)', 'inf', _TURNS),
    (polygon_safety, 'self._turn_radps(near, sign)', 'inf', _TURNS),
    (polygon_safety, 'if self._is_blind or not', 'if not', _BLIND),
    (polygon_safety, 'min(ahead, hidden) - body', 'hidden - body', _CORRIDOR),
    (polygon_safety, 'best, who = room_m, peer.robot', 'pass', _CORRIDOR),
    (polygon_safety, 'if (ranges <= 0.0).any():', 'if False:', _TOO_NEAR),
    (polygon_safety, '_shoulder_m(self._polygon, cos(body_way) < 0.0)', 'front', _TAPER),
    (polygon_safety, 'self._driving is None or', 'True or', _SENT_BACK),
    (docks, 'dock) + dock.margin_m', 'dock)', _DOCK_ROOM)))
@pytest.mark.filterwarnings('ignore:invalid value')  # a mutant computes with NaN
def test_each_mutant_is_caught(monkeypatch, module, rule, mutant, check):
    source, mutated = Path(module.__file__).read_text(), {'__name__': module.__name__}
    assert source.count(rule) == 1
    exec(source.replace(rule, mutant), mutated)
    if module is swept_bodies:
        monkeypatch.setattr(loading, 'swept_bodies_of', mutated['swept_bodies_of'])
    elif module is docks:
        monkeypatch.setattr(docks, '_swept_m', mutated['_swept_m'])
    else:
        monkeypatch.setitem(globals(), 'PolygonLimiter', mutated['PolygonLimiter'])
    with pytest.raises((AssertionError, pytest.fail.Exception)):
        check()


def test_the_contact_checker_finds_robots_and_racks():
    site, checker = _example(), PolygonContactChecker()
    world = World(site, [('FL_1', 1), ('FL_2', 0)], RobotConfig())
    world.put(1, Pose(0.0, 2.4, 0.5 * pi))
    checker.feed(0.0, world)
    assert not checker.violations
    world.put(1, Pose(0.0, 2.7, 1.0))
    checker.feed(1.0, world)
    assert {text.split(' at ')[0] for text in checker.violations} == {
        '1.00 s: FL_1 touches FL_2', '1.00 s: FL_2 touches the rack'}


def _x_after_order(fleet, until_s):
    fleet.submit(fleet.script.orders[0].order)
    while fleet.now_s < until_s and not fleet.finished_orders:
        fleet.serve_client()
        fleet.step()
    assert not fleet.judges.violations()
    return fleet.world.x[0]


@pytest.mark.parametrize('has_plugin', [False, True])
@pytest.mark.parametrize('yaw_rad, error_rad', [(1.0, 0.15), (-1.0, 0.15), (-1.0, 0.05)])
def test_a_polygon_that_stands_beside_its_node_sets_off(has_plugin, yaw_rad, error_rad):
    fleet = ScenarioFleet(load_scenario({
        'site': {'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b']],
                 'places': {'home': ['parking', 'a'], 'far': ['station', 'b']},
                 'robots': {'truck': {'names': 'r*', 'footprint': rectangle(1.2, 0.8),
                                      'yaw_error_rad': error_rad}}},
        'robots': {'r1': {'at': 'home', 'path_follower': has_plugin}}, 'step_s': 0.1,
        'orders': [{'kind': 'go', 'drop': 'far'}]}), 1, CHECKERS)
    fleet.world.put(0, Pose(0.0, 0.07, yaw_rad))
    assert _x_after_order(fleet, 25.0) > 3.9


@pytest.mark.tier('commit')
def test_a_polygon_reverses_all_the_way_out_of_an_obstructed_one_way_lane():
    nodes = {**{f'n{x}': [x, 0] for x in range(0, 13, 2)}, 'up': [2, 4], 'on': [12, 4]}
    fleet = ScenarioFleet(load_scenario({
        'site': {'nodes': nodes, 'places': {'home': ['parking', 'n0'], 'far': ['station', 'n12']},
                 'edges': [['n0', 'n2'], ['n2', 'up'], ['up', 'on'], ['on', 'n12'],
                           *([f'n{x}', f'n{x + 2}', 'oneway'] for x in range(2, 12, 2))],
                 'robots': {'truck': {'names': 'r*', 'footprint': rectangle(1.2, 0.8)}}},
        'robots': {'r1': {'at': 'home'}}, 'step_s': 0.1, 'lidar': True,
        'orders': [{'kind': 'go', 'drop': 'far'}]}), 1, CHECKERS)
    fleet.world.obstacles = (Obstacle(6.3, 0.0, 0.3, 'box'),)
    assert _x_after_order(fleet, 90.0) > 11.9
