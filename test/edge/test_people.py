# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""People whom one robot sees: others are slow there, or go round, and forget it soon."""

from math import inf

from edge_rig import grid_site, joined_rig, line_site
from robot_swarm_orch.config import RobotConfig
from robot_swarm_orch.routing.obstacle_reports import (
    ANYWHERE, ObstacleBoard, OwnObstacles, PERSON, PERSON_LASTS_S)
from robot_swarm_orch.types import (
    CommandKind, FloorNews, Outcome, Reason, Sight, Sighting)

CONFIG = RobotConfig(scan_required=False)


def tell(rig, node, seq=1):
    """Let the robot hear that r2 sees a person near a node now."""
    rig.agent.notes.board.hear(rig.base.now_s, FloorNews(
        'r2', seq, (Sighting(node, PERSON, 0.0),)))


def drive(rig, goal, each):
    """Drive to a node, and look each tick."""
    rig.send(CommandKind.GO, goal)
    assert rig.run(90.0, lambda: each() or any(
        ack.outcome == Outcome.DONE for ack in rig.acks)) < inf


def test_a_robot_is_slow_near_where_another_one_has_just_seen_a_person():
    rig, near, far = joined_rig(line_site(16), CONFIG), [], []

    def look():
        tell(rig, 8, 1 + len(near) + len(far))
        (near if abs(rig.base.x - 16.0) < 2.8 else far).append(rig.base.v)
    drive(rig, 15, look)
    assert 0.4 < max(near) < CONFIG.people_mps + 0.1 and max(far) > 1.4


def test_a_person_is_named_as_the_reason_and_forgotten_soon():
    rig = joined_rig(line_site(16), CONFIG)
    tell(rig, 1)
    rig.send(CommandKind.GO, 15)
    assert rig.run(5.0, lambda: rig.agent.safety.reason is Reason.DETECTION) < inf
    assert 'person' in rig.agent.safety.detail
    assert rig.run(PERSON_LASTS_S + 1.0, lambda: rig.base.v > 1.4) < inf


def test_a_robot_goes_round_a_person_where_that_is_no_longer():
    for node in (1, 5):  # both ways from 0 to 6 begin with one of these
        rig, passed = joined_rig(grid_site(), CONFIG), set()

        def look():
            tell(rig, node, 1 + round(100 * rig.base.now_s))
            passed.update(rig.agent.track.nodes[:1])
        drive(rig, 6, look)
        assert node not in passed


def test_what_a_camera_sees_is_told_once_for_each_image():
    rig = joined_rig(line_site(4), CONFIG)
    sight = Sight(rig.base.now_s, False, 0.0, 4.0, people=((4.3, 0.5), (4.0, 9.0)))
    rig.tick(sight=sight)
    board = rig.agent.notes.board
    assert {spot: what for spot, (what, _, _) in board.blocked(rig.base.now_s).items()} == {
        (ANYWHERE, 2): PERSON}  # the other one is beside all streets
    rig.run(PERSON_LASTS_S, lambda: rig.tick(sight=sight) and False)
    assert not board.blocked(rig.base.now_s)


def test_a_pallet_is_not_forgotten_for_a_person_beside_it():
    notes = OwnObstacles('r1', ObstacleBoard())
    notes.note(0.0, 7, 'pallet', 6)
    notes.note(5.0, 7, PERSON)
    notes.due(5.0, 1)
    assert {what for what, _, _ in notes.board.blocked(5.0).values()} == {'pallet', PERSON}


def test_people_let_no_robot_drive():
    """A robot without authority stands, whatever it hears of people."""
    rig = joined_rig(line_site(4), CONFIG)
    rig.granting = False
    rig.send(CommandKind.GO, 3)
    rig.run(3.0, lambda: tell(rig, 2, round(1e3 * rig.base.now_s) + 1))
    assert rig.base.x < 0.1 and rig.agent.safety.reason is Reason.AUTHORITY
