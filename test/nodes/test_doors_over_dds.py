# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A door on the way of a robot, over real DDS."""

from copy import deepcopy
from dataclasses import replace
from pathlib import Path
import sys

import pytest

pytest.importorskip('rclpy', reason='ROS is not installed')
pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from robot_swarm_orch.site import load_site  # noqa: E402,I100
from robot_swarm_orch.types import Mode, Order, OrderKind, OrderState  # noqa: E402
import yaml  # noqa: E402

sys.path.insert(0, str(Path(__file__).parent))
from fleet_rig import Fleet, SITE, Watcher  # noqa: E402,I100

pytestmark = [pytest.mark.dds, pytest.mark.real_time]


def watched(folder, **simulation):
    """Return a client of a running fleet whose ring leads through a door."""
    fleet = Fleet(folder, robots=1)
    drawing = deepcopy(SITE)
    drawing['devices'] = {'gate': {'nodes': ['i'], 'opens_s': 1.0}}
    Path(fleet.plan.site_file).write_text(yaml.safe_dump(drawing))
    fleet.site = load_site(fleet.plan.site_file)
    fleet.plan = replace(fleet.plan, sim_parameters={**fleet.plan.sim_parameters, **simulation})
    fleet.start()
    return fleet, Watcher(fleet)


def go(watcher, place):
    """Order the robot to a place; return what says whether it is there."""
    order = Order(f'to_{place}', '', OrderKind.GO, '', place)

    def hand_in():
        watcher.orders.send(watcher.wire.write_order(order))

    def is_done():
        heard = watcher.statuses.get(order.order_id)
        return heard is not None and heard[-1].state == OrderState.DONE
    return hand_in, is_done


@pytest.mark.parametrize('has_doors', [True, False])
def test_a_robot_passes_a_door_that_opens_for_it_and_waits_before_one_that_is_silent(
        tmp_path, has_doors):
    fleet, watcher = watched(tmp_path, doors=has_doors)
    try:
        watcher.until(lambda: any(report.mode == Mode.AUTOMATIC
                                  for report in watcher.reports.values()), 'the robot has joined')
        ask, is_there = go(watcher, 'desk')
        watcher.until(is_there, 'it is at the desk', ask)
        ask, is_there = go(watcher, 'shelf')
        if has_doors:
            watcher.until(is_there, 'it went through the door', ask)
        else:
            watcher.until(lambda: any('gate' in str(status) for status in watcher.health.values()),
                          'the silent door is named', ask)
            assert not is_there()
    finally:
        watcher.close()
        fleet.close()
