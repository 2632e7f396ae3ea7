# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The slider: every moment that the gateway keeps is found, and none that it does not."""

from dataclasses import replace

from live_fleet import REPORT_S, ServedFleet
from looks import open_desk
import pytest
from robot_swarm_orch.types import Pose

pytestmark = pytest.mark.tier('commit')

PASSED_S = 1200.0
ROBOT = 'r001'


def x_at(time_s):
    """Return where the robot of these tests drives at a time: up and down a street of 20 m."""
    return abs(time_s % 40.0 - 20.0)


def drive_on(served):
    """Let twenty minutes pass for the gateway: a robot reports, and is filmed, all the time."""
    frames, began_s = served.gateway.film.frames, served.desk.time_s()
    report = served.fleet.cluster.robots[ROBOT].report
    for number in range(int(PASSED_S / REPORT_S)):
        time_s = began_s + number * REPORT_S
        frames.hear_report(replace(report, pose=Pose(x_at(time_s), 0.0, 0.0)))
        frames.make(time_s)
    served.fleet.epoch_s += PASSED_S


def look_back(page, back_s):
    """Move the slider, and return (when that is [s], where the robot was then)."""
    page.locator('#moment').fill(str(-back_s))
    page.wait_for_function(
        'back => Math.abs(desk.past.fleet.time - desk.past.time) < 1'
        ' && Math.abs(desk.past.present - desk.past.fleet.time - back) < 8', arg=back_s)
    return page.evaluate(f'[desk.past.fleet.time, desk.past.fleet.byName.get("{ROBOT}").x]')


def test_every_moment_of_twenty_minutes_is_found_by_the_slider(page):
    with ServedFleet(2, speed=1.0, history_s=PASSED_S + 60.0) as served:
        served.until(lambda: served.fleet.cluster.robots[ROBOT].report is not None)
        served.do(lambda: drive_on(served))
        open_desk(page, served)
        page.wait_for_function(f'() => Number(desk.past.slider.min) <= {-PASSED_S}')
        for back_s in (1190, 15, 900, 450):
            time_s, x_m = look_back(page, back_s)
            assert x_m == pytest.approx(x_at(time_s), abs=0.02)
        assert page.complaints == []


@pytest.mark.tier('rotation')
def test_the_slider_reaches_no_further_than_the_gateway_remembers(page):
    with ServedFleet(2) as served:
        open_desk(page, served)
        page.wait_for_function('() => Number(desk.past.slider.min) < -5')  # or replay ends at once
        # Frames come between two drawings, and the slider follows with the next: so draw, then ask
        assert page.evaluate(
            '() => { const { past } = desk; past.step(past.shownAt);'
            ' return past.present + Number(past.slider.min) - past.oldest; }'
        ) == pytest.approx(0.0, abs=0.51)
        page.evaluate('desk.past.enter(desk.past.present - 500)')  # as if it had reached further
        page.wait_for_function('() => desk.past.fleet.robots.length === 2')
