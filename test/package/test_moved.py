# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Modules that moved are found by their old names, and are the same modules."""

from importlib import import_module
from pathlib import Path
import subprocess
import sys

import pytest
import robot_swarm_orch
from robot_swarm_orch.domain.node_kinds import KINDS
from robot_swarm_orch.moved import current_path, MOVED
from robot_swarm_orch.util.dependencies import DEPENDENCIES

RELEASES = ('cb304bb', '6f2e686', 'eb45212d', 'd0985428', 'b482f904', 'a911a777')
ROOT = Path(__file__).resolve().parents[2]
FROM_PIP = {package.module for package in DEPENDENCIES if not package.debian}
PURE = {old: new for old, new in MOVED.items() if '.nodes.' not in old + new}


@pytest.mark.parametrize('old', sorted(MOVED))
def test_a_module_that_moved_is_found_by_its_old_name(old):
    if old not in PURE:
        pytest.importorskip('rclpy')
    try:
        import_module(MOVED[old])
    except ModuleNotFoundError as error:
        if error.name not in FROM_PIP:
            raise
        pytest.skip(f'{error.name} is not installed')
    with pytest.warns(DeprecationWarning, match=MOVED[old]):
        sys.modules.pop(old, None)
        found = import_module(old)
    assert found is import_module(MOVED[old])
    assert found.__spec__.name == MOVED[old]


@pytest.mark.parametrize('release', RELEASES)
def test_every_module_of_a_release_is_still_there_or_has_an_alias(release):
    listed = subprocess.run(['git', 'ls-tree', '-r', '--name-only', release, 'robot_swarm_orch'],
                            cwd=ROOT, capture_output=True, text=True, check=False)
    if listed.returncode:
        pytest.skip(f'this checkout lacks the history back to {release}')
    paths = [name.removesuffix('.py').removesuffix('/__init__')
             for name in listed.stdout.splitlines() if name.endswith('.py')]
    now = {path: ROOT / current_path(path.replace('/', '.')).replace('.', '/') for path in paths}
    lost = [path for path, place in now.items()
            if not place.with_suffix('.py').exists() and not (place / '__init__.py').exists()]
    assert paths and not lost, f'add these to moved.py: {lost}'


@pytest.mark.parametrize('old, new', [
    ('stops.stop_set', 'domain.stops.stop_set'), ('link.dtls', 'network.link.dtls'),
    ('vda5050.navigation.map_settings', 'integrations.vda5050.navigation.map_settings'),
    ('standstills.positions', 'site.positions')])
def test_a_module_moves_with_its_package(old, new):
    sys.modules.pop(f'robot_swarm_orch.{old}', None)  # only the first import warns
    with pytest.warns(DeprecationWarning, match=new):
        found = import_module(f'robot_swarm_orch.{old}')
    assert found is import_module(f'robot_swarm_orch.{new}')


def test_a_package_that_moved_runs_by_its_old_name():
    def output(package):
        done = subprocess.run([sys.executable, '-m', f'robot_swarm_orch.{package}'], text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, timeout=120.0)
        return done.returncode, done.stderr.splitlines()[-1:]
    assert output('site_editor') == output('gateway.site_editor')


def test_a_module_that_moved_runs_by_its_old_name(tmp_path):
    """Pages of earlier releases name some as commands."""
    done = subprocess.run(
        [sys.executable, '-m', 'robot_swarm_orch.coordinator.saga_diagram', 'none.md'],
        cwd=tmp_path, capture_output=True, text=True, check=False, timeout=60.0)
    assert "No such file or directory: 'none.md'" in done.stderr


@pytest.mark.tier('commit')
@pytest.mark.parametrize('module, name, now', [
    ('edge.allegiance', 'Allegiance', 'edge.cluster_binding:ClusterBinding'),
    ('edge.agent', 'Gear', 'edge.control.driving_direction:DrivingDirection'),
    ('coordinator.replica', 'Parts', 'coordinator.context:Context'),
    ('coordinator.legs', 'order_asked', 'coordinator.state.order_forms:order_asked'),
    ('insight.cause', 'CLEAR_AWAY', 'operations.insight.cause_table:CLEAR_AWAY'),
    ('client.words', 'names', 'util.wording:joined'),
    ('trust', 'ring', 'network.security.keyring:'), ('trust', 'keys', 'network.security.keys:'),
    ('client', 'reign', 'network.client.current_leader:'), ('', 'viz', 'operations.viz:'),
    ('evaluation.bench.driving', 'tracks', 'evaluation.benchmarks.driving.tracks:'),
    ('bench', 'route', 'evaluation.benchmarks.driving.route:'), ('', 'codec', 'util.codec:')])
def test_a_name_that_moved_is_imported_from_its_old_module(module, name, now):
    """In a new process, where nothing else has imported either module."""
    place, _, new = now.partition(':')
    code = (f'from {"robot_swarm_orch." + module if module else "robot_swarm_orch"} import {name}'
            f'\nimport robot_swarm_orch.{place} as now\nassert {name} is now{new and "."}{new}')
    subprocess.run([sys.executable, '-c', code], check=True, timeout=120.0)


def test_no_module_hides_an_old_path():
    root = Path(robot_swarm_orch.__file__).parent.parent
    paths = [root.joinpath(*old.split('.')) for old in MOVED]
    assert not [path for path in paths
                if path.with_suffix('.py').exists() or (path / '__init__.py').exists()]


@pytest.mark.filterwarnings('ignore::DeprecationWarning')
@pytest.mark.parametrize('name', ['coordinator.trafic', 'stops.stop_sett'])
def test_other_modules_are_missing_as_ever(name):
    with pytest.raises(ModuleNotFoundError, match=f'robot_swarm_orch.{name}'):
        import_module(f'robot_swarm_orch.{name}')


def test_the_table_of_node_kinds_names_no_old_path():
    modules = {f'robot_swarm_orch.{place.partition(":")[0]}'
               for kind in KINDS.values() for place, _ in kind.settings}
    assert {module for module in modules if current_path(module) != module} == set()
