# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What blocks a lane over several images."""

from dataclasses import replace

import pytest
from robot_swarm_orch.perception.onboard.description import Description
from robot_swarm_orch.perception.onboard.offload_client import more_careful
from robot_swarm_orch.types import Motion, Odometry, Pose
from test_detector import guard, look, PICTURE, thing

PERSON = thing('person', 3.0, -0.3, 0.3)


def film(frames, speed_mps=0.0):
    """Return the sights of images at 10 Hz: P shows the person, p faintly, a dot nothing."""
    (watch, model), sights = guard(), []
    for number, frame in enumerate(frames):
        time_s = 0.1 * number
        here = replace(PERSON, ahead_m=3.0 - speed_mps * time_s)
        one = here if isinstance(frame, str) else frame
        model.things, model.faint = [one] * (frame not in ('p', '.')), [one] * (frame == 'p')
        sights.append(watch.look(replace(PICTURE, taken_s=time_s), Odometry(
            Pose(speed_mps * time_s, 0.0, 0.0), Motion(speed_mps, 0.0), time_s)))
    return sights


def blocked(frames):
    return ''.join('B' if sight.blocked else '.' for sight in film(frames))


@pytest.mark.parametrize('gap', [1, 2, 3, 4])
def test_a_flickering_person_blocks_the_lane_from_the_second_detection_on(gap):
    assert blocked(('P' + '.' * gap) * 6) == '.' * (gap + 1) + 'B' * 5 * (gap + 1)


def test_single_and_faint_detections_block_nothing():
    assert 'B' not in blocked('P' + '.' * 8 + 'P' + 'p' * 20)


@pytest.mark.parametrize('frames', ['PP', 'PPPP', 'P.P', 'PP' + 'p' * 30])
def test_a_false_sighting_is_over_long_before_the_fleet_would_hear_of_it(frames):
    """A robot reports an obstacle when it has stood before it for 1.5 s."""
    assert 0 < blocked(frames + '.' * 30).count('B') <= 10


def test_a_person_who_was_seen_for_long_outlasts_faint_images_and_two_seconds_of_misses():
    assert blocked('P' * 20 + 'p' * 30 + '.' * 25).rindex('B') in (68, 69)


def test_a_missed_person_stays_in_place_while_the_robot_drives_on():
    sight = film('P' * 8 + '.' * 5, 1.0)[-1]
    assert sight.blocked and sight.what == 'person'
    assert sight.clear_at.x_m + sight.lane_m == pytest.approx(3.0 - 0.7)


@pytest.mark.parametrize(('may_be_nearer', 'recedes_m'), [(False, 0.2), (True, 0.0)])
def test_a_box_that_misses_the_legs_does_not_move_a_person_far_away(may_be_nearer, recedes_m):
    far = replace(PERSON, ahead_m=7.0, may_be_nearer=may_be_nearer)
    assert film([*'PPP', *[far] * 5])[-1].lane_m == pytest.approx(2.3 + recedes_m)


def test_every_second_image_is_zoomed_until_the_whole_one_shows_something():
    (watch, model), zoomed = guard(), []
    model.settings = Description(zoom=True)
    model.look = lambda image, zooms: zoomed.append(zooms) or [PERSON] * (len(zoomed) > 4)
    for _ in range(8):
        watch.look(PICTURE, Odometry(Pose(0.0, 0.0, 0.0), Motion(0.0, 0.0), 1.0))
    assert zoomed == [False, True, False, True, False, False, False, False]


def test_many_things_beside_the_lane_do_not_hide_a_person_in_it():
    watch, model = guard()
    model.things = [*(thing('box', 1.0 + 0.01 * number, 2.0 + number, 2.2 + number)
                      for number in range(60)), PERSON]
    assert look(watch, 2).blocked


def test_of_two_blocked_lanes_the_one_that_ends_nearer_counts():
    clear, answered = film('.')[0], film('PP')[-1]
    moved = replace(answered, clear_at=Pose(1.0, 0.0, 0.0))
    for own, lane_m in ((clear, 2.3), (replace(moved, lane_m=1.5), 2.3),
                        (replace(moved, lane_m=1.0), 1.0)):
        sight = more_careful(own, answered)
        assert sight.blocked and sight.lane_m == pytest.approx(lane_m)
