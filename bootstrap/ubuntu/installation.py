# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Runs the manual's commands in a new workspace, and then tests what they have installed."""

from pathlib import Path
import re
import shlex
import shutil
import subprocess
import tempfile
from typing import Iterator, List, Optional, Sequence

from bootstrap.environment import Environment, install_environment, PACKAGE
from bootstrap.package_modules import util_module
from bootstrap.packages import groups
from bootstrap.steps import run_steps, SetupError, Step
from bootstrap.ubuntu.commands import Commands, read_commands
from bootstrap.ubuntu.machine import Machine, PINS, ROOT, STAND_INS

NO_TESTS = 'none'
TESTS_MIN = 9000
SKIPPED_SHARE_MAX = 0.5  # the tests of the longer tiers count as skipped
README_TESTS = 'test/platforms/readme_commands.py'
SERVER_TESTS = (
    'test/platforms/small_fleet.py::test_no_library_is_too_old',
    'test/platforms/small_fleet.py::test_every_module_imports',
    'test/network/link/test_relays_over_dds.py::test_links_are_encrypted_if_the_fleet_has_keys[keys]')
SOURCE_ROS = 'source /opt/ros/jazzy/setup.bash'
SOURCE_WORKSPACE = 'source install/setup.bash'
SUDO = 'sudo() { "$@"; }'


def debian_packages(machine: Machine, workspace: Path, lines: Sequence[str]) -> List[str]:
    """Return the packages that commands for apt and rosdep ask for; raise SetupError."""
    stand_in = shlex.join([machine.base_python, str(STAND_INS / 'package_managers.py')])
    functions = [f'{name}() {{ PATH=$real_path {stand_in} {name} "$@"; }}'
                 for name in ('apt', 'rosdep')]
    machine.write_ros_setup()
    # With an empty path, no line can start a real package manager.
    script = machine.script('real_path=$PATH PATH=/dev/null', SUDO, *functions, *lines)
    done = subprocess.run(script, cwd=workspace, env=install_environment(), text=True,
                          capture_output=True)
    if done.returncode:
        raise SetupError(f"the manual's commands for apt and rosdep failed: {done.stderr.strip()}")
    return done.stdout.split()


def clone_checkout(target: Path) -> None:
    """Clone the checkout with its history, which some tests need, and its uncommitted changes."""
    subprocess.run(['git', 'clone', '--quiet', '--shared', '--no-checkout', ROOT, target],
                   check=True)
    subprocess.run(['git', 'read-tree', 'HEAD'], cwd=target, check=True)
    names = subprocess.check_output(
        ['git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard'], cwd=ROOT,
        text=True)
    for name in names.split('\0'):
        if (ROOT / name).is_file():
            (target / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy2(ROOT / name, target / name, follow_symlinks=False)


def check_test_result(output: str, tests_min: int) -> str:
    """Return the summary of `colcon test-result`; raise SetupError if too few tests ran."""
    found = re.findall(r'(?m)^(Summary: (\d+) tests?, .* (\d+) skipped)$', output)
    if not found:
        raise SetupError('`colcon test-result` printed no summary')
    summary, tests, skipped = found[-1]
    if int(tests) <= tests_min or int(skipped) > SKIPPED_SHARE_MAX * int(tests):
        raise SetupError(f'`colcon test` must count over {tests_min} tests, and skip at most '
                         f'{SKIPPED_SHARE_MAX:.0%} of them. {summary}')
    return str(summary)


class Installation:
    """A workspace on the machine, and the packages that pip adds."""

    def __init__(self, machine: Machine, commands: Commands, workspace: Path) -> None:
        """Do nothing yet."""
        self._machine, self._commands, self._workspace = machine, commands, workspace
        self._checkout = workspace / 'src' / PACKAGE
        # After rosdep, after the commands with --user, and after those with --target.
        self.bare = dict(machine.environment(), ROS_HOME=str(workspace / 'ros_home'),
                         COLCON_HOME=str(workspace / 'colcon_home'))
        self._home, self._target = machine.root / 'home', machine.root / 'opt' / 'fleet' / 'pip'
        self.user = dict(self.bare, PYTHONUSERBASE=str(self._home))
        self.server = dict(self.bare, PYTHONPATH=str(self._target))

    def install(self) -> None:
        """Run the commands for apt, rosdep, `colcon build` and pip; raise SetupError."""
        machine, commands = self._machine, self._commands
        clone_checkout(self._checkout)
        debian_packages(machine, self._workspace, commands.robot_dependencies)
        run_steps(machine.install_steps(
            debian_packages(machine, self._workspace, commands.dependencies)))
        run_steps([self._colcon_step('colcon build', commands.build)], self._all_pip_steps())

    def colcon_test(self, path: Optional[str]) -> None:
        """Run `colcon test` with only what rosdep has installed; raise SetupError."""
        line = self._commands.test
        if path:
            line = line.replace('colcon test', f'colcon test --pytest-args {shlex.quote(path)}', 1)
        step = self._colcon_step('colcon test', SOURCE_WORKSPACE, line)
        run_steps([step])
        print(check_test_result(step.log.read_text(), 0 if path else TESTS_MIN), flush=True)

    def pytest_passes(self, environment: Environment, arguments: Sequence[str]) -> bool:
        """Run pytest on the installed package, with the stand-in for `ros2` on the path."""
        script = self._machine.script(
            SOURCE_ROS, SOURCE_WORKSPACE, f'cd src/{PACKAGE}',
            f'PATH={shlex.quote(str(STAND_INS / "ros2_cli"))}:$PATH',
            'python3 -m pytest -q -p no:cacheprovider "$@"')
        return subprocess.call([*script, 'bash', *arguments], cwd=self._workspace,
                               env=environment) == 0

    def _colcon_step(self, title: str, *lines: str) -> Step:
        script = self._machine.script(f'cd {shlex.quote(str(self._workspace))}', SOURCE_ROS,
                                      *lines)
        return Step(title, script, self._workspace / f'{title.replace(" ", "_")}.log', self.bare,
                    shown_lines=200)

    def _all_pip_steps(self) -> Iterator[Step]:
        commands = self._commands
        outdated = groups(PINS)['Too old, and installed on some machines']
        preparation = shlex.join(
            'python3 -m pip install --user --break-system-packages --no-deps'.split() + outdated)
        # Most users keep Ubuntu's cryptography, so the fleet must run with that one.
        replacing = [line for line in commands.user_pip if 'pyopenssl' in line]
        keeping = [line for line in commands.user_pip if line not in replacing]
        yield from self._pip_steps(self._home, self.user, [preparation, *keeping])
        yield from self._pip_steps(self._target, self.server, commands.target_pip)
        # PIP_USER keeps the commands for the whole system out of the machine's own packages.
        spare = self._machine.root / 'spare_home'
        yield from self._pip_steps(spare, dict(self.bare, PYTHONUSERBASE=str(spare), PIP_USER='1'),
                                   [*replacing, *commands.system_pip])

    def _pip_steps(self, folder: Path, environment: Environment,
                   lines: Sequence[str]) -> Iterator[Step]:
        """Yield the steps that fill a folder, unless the same lines have filled it already."""
        stamp, inputs = folder / 'made_from', '\n'.join(lines)
        if stamp.is_file() and stamp.read_text(encoding='utf-8') == inputs:
            return
        shutil.rmtree(folder, ignore_errors=True)
        # A user may run any one line, so Ubuntu's libraries must import after each.
        modules = [one.module for one in util_module('dependencies').DEPENDENCIES if one.debian]
        check = f'python3 -c "import scipy.spatial, {", ".join(modules)}"'
        environment = dict(environment, PIP_COMPILE='false')  # most modules are never imported
        for number, line in enumerate(lines, 1):
            yield Step(f'pip into {folder.name} {number}/{len(lines)}',
                       self._machine.script(SUDO, line, check), self._machine.log, environment)
        stamp.write_text(inputs, encoding='utf-8')


def passes(machine: Machine, fleet_tests: Sequence[str], other_tests: Sequence[str],
           colcon_tests: Optional[str]) -> bool:
    """
    Install as the manual says, and return whether the tests pass; raise SetupError.

    other_tests: arguments for pytest that replace all tests. colcon_tests: a path to which
    `colcon test` is narrowed, or NO_TESTS. After a failure, the workspace is kept for its logs.
    """
    workspace = Path(tempfile.mkdtemp(prefix='ubuntu_workspace_'))
    print(f'workspace: {workspace}', flush=True)
    installation = Installation(machine, read_commands(ROOT), workspace)
    installation.install()
    if other_tests:
        runs = [(installation.user, other_tests)]
    else:
        if colcon_tests != NO_TESTS:
            installation.colcon_test(colcon_tests)
        runs = [(installation.user, [*fleet_tests, README_TESTS]),
                (installation.server, ['--strict-skips', *SERVER_TESTS])]
    results = [installation.pytest_passes(*run) for run in runs]
    if all(results):
        shutil.rmtree(workspace)
    return all(results)
