# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""The package sets of ./swarm are complete, and each command gets the set that it needs."""

from importlib import import_module, metadata
from pathlib import Path

import pytest

from robot_swarm_orch.cli import parser
from robot_swarm_orch.cli.commands import COMMANDS

Requirement = pytest.importorskip('packaging.requirements').Requirement
canonical = pytest.importorskip('packaging.utils').canonicalize_name

ROOT = Path(__file__).resolve().parents[2]
# colcon-core requires these, but only `colcon test` uses them.
FOR_COLCON_TEST = {'pytest', 'pytest-cov', 'pytest-repeat', 'pytest-rerunfailures'}


@pytest.fixture
def packages(monkeypatch):
    """Return the module that defines the sets."""
    monkeypatch.syspath_prepend(ROOT)
    return import_module('bootstrap.packages')


def missing(lines, python):
    """Return the dependencies of the pins that are not among them, by installed metadata."""
    def applies(requirement, extras=()):
        return not requirement.marker or any(requirement.marker.evaluate(
            {'python_version': python, 'python_full_version': f'{python}.0', 'extra': extra})
            for extra in ('', *extras))

    pins = [pin for pin in map(Requirement, lines) if applies(pin)]
    needed = set()
    for pin in pins:
        try:
            package = metadata.distribution(pin.name)
        except metadata.PackageNotFoundError:
            continue  # of another Python version or ROS distribution
        if package.version in pin.specifier:
            needed |= {canonical(other.name) for other in map(Requirement, package.requires or ())
                       if applies(other, pin.extras)}
    return needed - {canonical(pin.name) for pin in pins} - FOR_COLCON_TEST


@pytest.fixture
def distro():
    """Return the ROS distribution of the installed wheels."""
    for name in ('jazzy', 'kilted'):
        if list(metadata.distributions(name=f'ros-{name}-rclpy')):
            return name
    pytest.skip('not the environment of ./swarm')


@pytest.mark.parametrize('python', ['3.12', '3.13', '3.14'])
@pytest.mark.parametrize('sets', [('build',), ('build', 'demo')], ids='+'.join)
def test_sets_that_are_installed_without_the_resolver_lack_no_dependency(
        packages, distro, sets, python):
    """Add what this names to a "Dependencies of" group in requirements/python.txt."""
    lines = [line for name in sets for line in packages.requirements(ROOT, distro, name)]
    assert missing(lines, python) == set()


def test_a_missing_dependency_is_found():
    """The check can fail."""
    assert 'pluggy' in missing([f'pytest=={pytest.__version__}'], '3.12')


@pytest.mark.parametrize('name', ['jazzy', 'kilted'])
def test_every_pin_is_in_exactly_one_set(packages, name):
    """No heading is misspelled or selected twice."""
    pins = [line for path in packages.requirement_files(ROOT, name)
            for line in path.read_text().splitlines() if line and not line.startswith('#')]
    in_sets = [line for each in packages.SETS for line in packages.requirements(ROOT, name, each)]
    assert sorted(in_sets) == sorted(pins)


@pytest.mark.parametrize('line', [
    '', '--help', 'demo', 'demo --robots 3 --duration=20 --no-open', 'demo --signed', 'top',
    'chaos --scenario leader', 'why r001', 'log'])
def test_the_demo_and_everyday_commands_get_the_demo_set(packages, line):
    """They start without the test tools and the large optional packages."""
    assert packages.needed_set(line.split()) == packages.DEMO


@pytest.mark.parametrize('line', [
    'setup', 'env', 'test', 'bench route', 'verify', 'gateway', 'model check x', 'log export',
    'demo --physics mujoco', 'demo --phys=mujoco', 'demo --camera-frames 5', 'demo --new', 'new'])
def test_everything_else_gets_the_full_set(packages, line):
    """That includes abbreviated options, and commands and options that are added later."""
    assert packages.needed_set(line.split()) == packages.FULL


def test_the_listed_commands_and_options_exist(packages, capsys):
    """A misspelled or renamed one would get the full set unnoticed."""
    assert {name for name in packages.DEMO_COMMANDS if name[0] != '-'} <= set(COMMANDS)
    for command in ('demo', 'chaos'):
        with pytest.raises(SystemExit):
            parser(command).parse_args([command, '--help'])
    assert packages.DEMO_OPTIONS <= set(capsys.readouterr().out.replace(',', ' ').split())
