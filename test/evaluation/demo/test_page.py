# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of a demo: on which port, in whose browser, and what if its packages are missing."""

import socket

import pytest
from robot_swarm_orch.about import share_dir
from robot_swarm_orch.cli import parser
from robot_swarm_orch.cli.simulate import demo as command
from robot_swarm_orch.evaluation.demo.page import ADDRESS, free_port, has_display
from robot_swarm_orch.site import load_site


def test_a_port_that_somebody_listens_on_is_left_to_them():
    with socket.create_server((ADDRESS, 0)) as taken:
        first = taken.getsockname()[1]
        assert free_port(first) != first


def test_a_free_port_is_taken_as_it_is():
    with socket.create_server((ADDRESS, 0)) as taken:
        port = taken.getsockname()[1]
    assert free_port(port) == port


def test_two_demos_that_start_together_get_different_ports():
    port = free_port(0)
    assert free_port(port) != port
    socket.create_server((ADDRESS, port)).close()  # as the gateway of the first does


@pytest.mark.parametrize('environment, expected', [
    ({}, False), ({'DISPLAY': ':0'}, True), ({'WAYLAND_DISPLAY': 'wayland-0'}, True),
    ({'DISPLAY': ':0', 'CI': 'true'}, False)])
def test_a_browser_is_opened_only_where_somebody_looks(environment, expected):
    assert has_display(environment) == expected


def test_a_demo_without_the_packages_of_a_gateway_says_how_to_get_them(monkeypatch, capsys):
    monkeypatch.setattr(command.packages, 'are_installed', lambda: False)
    asked = chosen(monkeypatch, 'demo')
    assert asked.gateway_port == 0
    assert 'pip install' in capsys.readouterr().err


def test_who_wants_no_page_gets_none(monkeypatch):
    assert chosen(monkeypatch, 'demo', '--no-gateway').gateway_port == 0


def test_who_wants_no_browser_gets_the_address_alone(monkeypatch):
    monkeypatch.setattr(command.packages, 'are_installed', lambda: True)
    monkeypatch.setattr(command, 'has_display', lambda environment: True)
    assert chosen(monkeypatch, 'demo').opens_browser
    quiet = chosen(monkeypatch, 'demo', '--no-open')
    assert quiet.gateway_port and not quiet.opens_browser


def chosen(monkeypatch, *arguments):
    """Return the DemoOptions that a command line leads to; nothing is started."""
    found = []
    monkeypatch.setattr(command, '_run', lambda options, network=None: found.append(options))
    options = parser().parse_args(arguments)
    options.verb(options)
    return found[0]


def test_the_demo_follows_simulation_time_and_chaos_the_steady_clock(monkeypatch):
    fast = chosen(monkeypatch, 'demo', '--speed', 'max')
    assert (fast.robots, fast.simulation_time, fast.speed) == (100, True, float('inf'))
    assert not chosen(monkeypatch, 'chaos', '--scenario', 'rolling').simulation_time


def test_in_real_time_a_slow_machine_is_told_how_many_robots_fit(monkeypatch, capsys):
    monkeypatch.setattr('robot_swarm_orch.evaluation.demo.capacity.robots_for_this_machine',
                        lambda: 42)
    options = chosen(monkeypatch, 'demo', '--real-time')
    assert (options.robots, options.simulation_time) == (100, False)
    assert 'about 42 robots in real time' in capsys.readouterr().out


def test_a_small_site_gets_as_many_robots_as_it_can_park(monkeypatch):
    site_file = str(share_dir() / 'config' / 'free_zone_site.yaml')
    robots = chosen(monkeypatch, 'demo', '--site-file', site_file).robots
    assert 1 < robots < 100 and len(load_site(site_file).place_robots(robots)) == robots
