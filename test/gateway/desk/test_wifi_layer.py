# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Faults of a real relay and edge node, in `swarm doctor` on both sides and in Chromium."""

from dataclasses import replace
import json
import signal

import pytest

pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
from fleet_rig import PATIENT  # noqa: E402,I100
from looks import assert_plain_words, assert_usable, expect_leader  # noqa: E402
from playwright.sync_api import expect  # noqa: E402
from robot_swarm_orch.operations import bringup  # noqa: E402
from shared_fixtures import discard_after  # noqa: E402

pytestmark = [pytest.mark.tier('rotation'), pytest.mark.dds]

# The robot is parked at (2, -2); this point is beside it, inside the mark of a long gap.
_IS_MARKED = """() => {
  const [x, y] = desk.camera.toScreen(2.85, -2);
  const [red, green] = desk.painter.ground.pen.getImageData(x, y, 1, 1).data;
  return red > green + 30;
}"""


@pytest.fixture(scope='module')
def sides(new_module_fleet):
    """Return the wired side and the robot, each on a ROS domain of its own."""
    wired = new_module_fleet(1, simulation_time=False, gateway=True,
                             coordinator_parameters={**PATIENT, 'robot_silent_s': 11.0})
    robot, port = new_module_fleet(1, simulation_time=False), wired.free_udp_port()
    wired.start('coordinator_c1', 'gateway').run_spec(bringup.ProcessSpec(
        'relay', 'relay_node', '/', parameters={
            'node_id': 'c1', 'relay_address': '127.0.0.1', 'relay_port': port,
            'site_file': wired.plan.site_file}))
    spec, = (one for one in bringup.processes(robot.plan) if one.executable == 'edge_node')
    parameters = {key: value for key, value in spec.parameters.items() if key != 'frame_groups'}
    robot.start('sim').run_spec(replace(spec, name='edge', parameters={
        **parameters, 'relays': [f'127.0.0.1:{port}', f'127.0.0.1:{port + 1}']}))
    wired.until_robots_served()
    return wired, robot


def until_printed(fleet, command, *words):
    """Repeat a command until it prints all the words; return its output."""
    outputs = []

    def prints():
        outputs.append(fleet.swarm(*command.split(), timeout_s=3.0)[1])
        return all(word in outputs[-1] for word in words)
    fleet.until(prints, lambda: outputs[-1])
    return outputs[-1]


def test_a_gap_is_explained_on_the_robot_and_then_drawn_where_it_happened(sides, page):
    wired, robot = sides
    until_printed(robot, 'robots', 'This is the robot r001', 'wired network')
    wired.processes['relay'].send_signal(signal.SIGSTOP)
    try:
        text = until_printed(robot, 'doctor', 'Wi-Fi coverage', 'no relay listens on this port')
    finally:
        wired.processes['relay'].send_signal(signal.SIGCONT)
    assert 'start the' not in text
    page.goto(f'{wired.url}/desk/')
    expect_leader(page)
    assert not page.evaluate(_IS_MARKED)
    page.get_by_role('button', name='Wi-Fi').click()
    expect(page.locator('#wifi-worst')).to_contain_text('up to')
    wired.until(lambda: page.evaluate(_IS_MARKED), 'the gap is drawn')
    assert_plain_words(page)
    assert_usable(page, '#main')
    page.get_by_role('button', name='Wi-Fi').click()
    wired.until(lambda: not page.evaluate(_IS_MARKED), 'the layer is off')
    link, = json.loads(until_printed(wired, 'doctor --json', 'duration_s', 'one relay'))['links']
    assert link['address'] == '127.0.0.1' and link['round_trip_s'] > 0.0
    assert not page.complaints


def test_a_dead_edge_node_is_not_blamed_on_the_network(sides, page, request):
    discard_after(request, 'new_module_fleet')
    wired, robot = sides
    robot.end('edge', signal.SIGKILL)
    until_printed(wired, 'doctor', 'r001 is offline: its edge node has ended', 'port closed')
    until_printed(wired, 'why r001', 'its edge node has ended')
    page.goto(f'{wired.url}/desk/')
    expect_leader(page)
    page.get_by_role('button', name='Wi-Fi').click()
    expect(page.locator('#wifi-worst')).to_have_text('r001 offline: software stopped')
    page.locator('#wifi-worst button').click()
    expect(page.locator('#card')).to_contain_text('Recover r001')
    expect(page.locator('#card')).to_contain_text('its Wi-Fi was working')
    assert_plain_words(page)
