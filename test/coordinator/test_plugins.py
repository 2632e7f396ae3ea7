# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Allocator, charger and parking plugins, in real processes; none can harm the coordinator."""

from pathlib import Path
import re
import shlex
import subprocess
import sys

import pytest
from robot_swarm_orch.config import CoordinatorConfig
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.plugins import host as hosting, Order, Robot
from robot_swarm_orch.plugins.host import PluginHost
from robot_swarm_orch.sim.scenarios import load_scenario, run_scenario
from test_busy_robots import ring

ROOT = Path(__file__).resolve().parents[2]
PLUGINS = """
import os, sys, time
def last_robot(robots, orders):
    return {max(robot.name for robot in robots): orders[0].order_id}
def nobody(robots, orders): return {}
def farthest(robot, places): return max(places, key=lambda place: place.travel_s).name
def raises(*_): return 1 / 0
def exits(*_): sys.exit(3)
def crashes(*_): os._exit(3)
def none(*_): return None
def twice(robots, orders): return {robot.name: orders[0].order_id for robot in robots}
def unknown_robot(robots, orders): return {'r9': orders[0].order_id}
def unknown_order(robots, orders): return {robots[0].name: 'o9'}
def unknown_place(*_): return 'moon'
def spins(*_):
    while True: pass
def slow(*_):
    end_s = time.process_time() + 0.05
    while time.process_time() < end_s: pass
    return {}
def sleeps(*_):
    time.sleep(0.04)
    return {}
def one_argument(robots): pass
"""
SITE = ring(12, a=('station', 1), b=('station', 2), p1=('parking', 0), p2=('parking', 11),
            p3=('parking', 3), p4=('parking', 9), c1=('charger', 4), c2=('charger', 7))
ROBOTS = [Robot(name, '', 0.0, 0.0, 1.0, 0.0, {'o1': 1.0}) for name in ('r1', 'r2')]
ORDERS = [Order('o1', 'MOVE', 'a', 'b', 100, 0.0, 150.0)]


@pytest.fixture(autouse=True)
def mine(tmp_path, monkeypatch):
    (tmp_path / 'mine.py').write_text(PLUGINS)
    monkeypatch.chdir(tmp_path)


def run(duration_s=40, battery=0.95, full=False, **coordinator):
    result = run_scenario(load_scenario({
        'site': SITE, 'step_s': 0.05, 'duration_s': duration_s, 'coordinator': coordinator,
        'robots': {'r1': {'at': 'p1'}, 'r2': {'at': 'p2', 'battery': battery}},
        'orders': [{'kind': 'move', 'pick': 'a', 'drop': 'b', 'at_s': 2}]}), full=full)
    assert not result.violations
    return result


@pytest.mark.tier('commit')
def test_an_allocator_decides_and_why_names_it():
    order, = run(5, allocator='mine:last_robot').orders
    assert order.robot == 'r2' and 'chosen by mine:last_robot' in order.why
    assert 'plugin mine:nobody gave it no robot' in run(5, allocator='mine:nobody').orders[0].why


@pytest.mark.tier('commit')
def test_choosers_decide_where_robots_charge_and_park():
    result = run(70, 0.2, True, charger_chooser='mine:farthest', parking_chooser='mine:farthest')
    assert not result.plugin_failures
    assert result.robots[0].near in ('p1', 'p2') and result.robots[1].near == 'c2'


@pytest.mark.tier('commit')
def test_the_default_decides_when_plugins_fail():
    result = run(50, 0.2, True, allocator='mine:slow', charger_chooser='mine:unknown_place',
                 parking_chooser='mine:crashes')
    assert not result.passed and result.orders[0].state == 'DONE'
    assert [robot.near for robot in result.robots] == ['p3', 'c1']
    for part in ('more than 30 ms', "'moon' is not the name", 'its process ended'):
        assert part in result.summary()


@pytest.mark.parametrize('name, cause', [
    ('raises', r'ZeroDivisionError: division by zero at .*mine.py:\d+'), ('exits', 'SystemExit'),
    ('none', 'returned None, not a dict'), ('twice', 'to both r1 and r2'),
    ('sleeps', 'more than 30 ms'), ('unknown_robot', "'r9' is not"),
    ('unknown_order', "gave 'o9' to r1")])
def test_three_failures_in_a_row_disable_a_plugin(name, cause):
    reports = []
    host = PluginHost(CoordinatorConfig(allocator=f'mine:{name}'), reports.append, True)
    for _ in range(3):
        assert host.has('allocator') and host.allocate(ROBOTS, ORDERS) is None
    assert not host.has('allocator') and len(reports) == 3
    assert re.search(cause, reports[0]) and 'restart' in host.failures['allocator']


def test_a_plugin_that_hangs_is_waited_for_once_and_then_ended(monkeypatch):
    reports = []
    host = PluginHost(CoordinatorConfig(allocator='mine:spins'), reports.append)
    monkeypatch.setattr(hosting, 'HUNG_S', 1e9)
    assert host.allocate(ROBOTS, ORDERS) is None and not host.has_time
    host.begin_round()
    assert host.allocate(ROBOTS, ORDERS) is None and host.has_time
    monkeypatch.setattr(hosting, 'HUNG_S', 0.0)
    assert host.allocate(ROBOTS, ORDERS) is None and not host.has('allocator')
    assert 'more than 30 ms' in reports[0] and 'has not answered' in reports[1]


@pytest.mark.parametrize('name, cause', [
    ('hungarain', 'hungarian'), ('mien:nobody', 'PYTHONPATH'), ('mine:nobdy', 'nobdy'),
    ('mine:one_argument', 'two arguments'), ('mine.py', 'module:function')])
def test_a_plugin_is_checked_at_start_up(name, cause):
    with pytest.raises(ConfigError, match=cause):
        PluginHost(CoordinatorConfig(allocator=name), print)


def test_an_entry_point_names_a_plugin(tmp_path, monkeypatch):
    info = tmp_path / 'mine-1.0.dist-info'
    info.mkdir()
    (info / 'METADATA').write_text('Name: mine\nVersion: 1.0\n')
    (info / 'entry_points.txt').write_text('[robot_swarm_orch.allocator]\nlast=mine:last_robot\n')
    monkeypatch.syspath_prepend(tmp_path)
    host = PluginHost(CoordinatorConfig(allocator='last'), pytest.fail, True)
    assert host.allocate(ROBOTS, ORDERS) == {'r2': 'o1'}


@pytest.mark.tier('rotation')
def test_the_manual_writes_an_allocator_and_compares_it(tmp_path):
    page = (ROOT / 'docs' / 'how_to' / 'write_an_allocator.md').read_text('utf-8')
    (tmp_path / 'my_allocator.py').write_text(re.search(r'(?s)```python\n(.*?)```', page)[1])
    (tmp_path / 'examples').symlink_to(ROOT / 'examples')
    _, *command = shlex.split(re.search(r'```bash\n(.*)', page)[1])
    table = subprocess.run([sys.executable, '-m', 'robot_swarm_orch.cli', *command], check=True,
                           capture_output=True, text=True).stdout.splitlines()
    assert [row.split()[:3] + row.split()[-1:] for row in table[1:]] == [
        [name, 'PASS', '12', '0'] for name in ('plan', 'my_allocator:oldest_first')]
