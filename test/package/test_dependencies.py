# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Minimum versions are the same everywhere, and a version that is too old is named at start."""

import os
from pathlib import Path
import re
import subprocess
import sys
from xml.etree import ElementTree

import pytest

from robot_swarm_orch.util import dependencies, missing_packages
from robot_swarm_orch.util.dependencies import DEPENDENCIES, needed_for
from robot_swarm_orch.util.installed_versions import numbers
from robot_swarm_orch.util.missing_packages import pip_install
from robot_swarm_orch.util.version_check import ALLOW_OLD, problem_of, refusal

ROOT = Path(__file__).resolve().parents[2]
BY_MODULE = {one.module: one for one in DEPENDENCIES}
BY_PROJECT = {one.project.lower(): one for one in DEPENDENCIES}


def install(folder, module, version, requires='', suffix='dist-info'):
    """Put a package into a folder that fails when it is imported."""
    (folder / module).mkdir(parents=True, exist_ok=True)
    (folder / module / '__init__.py').write_text('raise ValueError("binary incompatibility")')
    metadata = folder / f'{BY_MODULE[module].project.replace("-", "_")}-{version}.{suffix}'
    metadata.mkdir()
    (metadata / 'METADATA').write_text(f'Name: {module}\nRequires-Dist: {requires}\n')
    return metadata


@pytest.fixture
def folders(tmp_path, monkeypatch):
    """Return the user's and the system's folder of packages, first on the path in this order."""
    made = tmp_path / 'site-packages', tmp_path / 'dist-packages'
    monkeypatch.setattr(sys, 'path', [*map(str, made), *sys.path])
    monkeypatch.delenv(ALLOW_OLD, raising=False)
    return made


def pins(name):
    """Return (dependency, version) for the lines of a file in requirements/."""
    text = (ROOT / 'requirements' / name).read_text().partition('# Too old')[0]
    return [(BY_PROJECT[project], version) for project, version
            in re.findall(r'(?m)^([\w-]+)(?:\[\w+])?==([\w.]+)', text) if project in BY_PROJECT]


def test_the_manifest_states_the_minimum_versions():
    stated = {element.text: element.get('version_gte')
              for element in ElementTree.parse(ROOT / 'package.xml').iter('exec_depend')
              if element.text.startswith('python3-')}
    assert stated == {one.debian: one.minimum for one in DEPENDENCIES
                      if one.debian and one.debian not in dependencies.WITHOUT_ROSDEP_KEY}


def test_rosdep_knows_every_key_of_the_manifest():
    known = (ROOT / 'test' / 'platforms' / 'stand_ins' / 'rosdep_keys.txt').read_text()
    keys = {element.text for element in ElementTree.parse(ROOT / 'package.xml').getroot()
            if element.tag.endswith('depend')}
    assert keys - set(known.splitlines()) == set()


def test_the_manifest_declares_the_ros2_commands_of_the_readme():
    verbs = set(re.findall(r'(?m)^ros2 (\w+)', (ROOT / 'README.md').read_text()))
    declared = {one.text for one in ElementTree.parse(ROOT / 'package.xml').iter('exec_depend')}
    assert verbs and {f'ros2{verb}' for verb in verbs} <= declared


def test_the_manual_installs_with_apt_what_rosdep_cannot():
    page = (ROOT / 'docs' / 'installation.md').read_text()
    line, = re.findall(r'(?m)^sudo apt install ros-dev-tools.*', page)
    assert {'python3-pip', *dependencies.WITHOUT_ROSDEP_KEY} <= set(line.split())


def test_the_manual_states_the_minimum_versions():
    requirement = re.compile(r'[`"\']([\w\[\]-]+>=[\d.]+)[`"\']')
    wanted = {one.requirement for one in DEPENDENCIES}
    assert set(requirement.findall((ROOT / 'docs' / 'installation.md').read_text())) == wanted
    for page in (ROOT / 'README.md', *(ROOT / 'docs').rglob('*.md')):
        assert {one for one in requirement.findall(page.read_text())
                if re.match(r'[\w-]+', one)[0].lower() in BY_PROJECT} <= wanted, page


def documented_commands_for_ubuntu():
    """Return the manual's pip commands that put packages in front of Ubuntu's."""
    lines = [line for page in (ROOT / 'README.md', *sorted((ROOT / 'docs').rglob('*.md')))
             for line in page.read_text().replace('\\\n', ' ').splitlines()]
    return [line for line in lines
            if re.search(r'pip install.*(--break-system-packages|--target)', line)]


def test_no_documented_command_lets_pip_replace_the_numpy_of_ubuntu():
    for line in documented_commands_for_ubuntu():
        if re.search(r'onnx|opencv|mujoco|numba|scipy|matplotlib|torch|rosbags', line):
            assert re.search(r'["\']numpy<2["\']', line), line


def test_a_documented_command_that_replaces_cryptography_also_replaces_pyopenssl():
    for line in documented_commands_for_ubuntu():
        if re.search(r'asyncua|authlib|cryptography|--target.*\[crypto]', line):
            assert f'"{missing_packages.NEWER_PYOPENSSL}"' in line, line


def test_no_guide_has_a_pip_command_that_ubuntu_rejects():
    """Without the flags, pip works only in a virtual environment, such as that of ./swarm."""
    for page in (ROOT / 'docs' / 'how_to').glob('*.md'):
        assert not re.findall(r'(?m)^(?:python3 -m )?pip install (?!--user).*', page.read_text())


@pytest.mark.parametrize('package, folder, replaces_pyopenssl', [
    ('authlib', '', True), ('cryptography', '', True), ('PyJWT[crypto]', '/pip', True),
    ('PyJWT[crypto]', '', False), ('paho-mqtt', '/pip', False), ('asyncua', '', True)])
def test_advice_that_replaces_cryptography_also_replaces_pyopenssl(
        monkeypatch, package, folder, replaces_pyopenssl):
    monkeypatch.setattr(sys, 'path', [])
    assert ('"pyopenssl>23.2.0"' in pip_install(package, folder)) == replaces_pyopenssl


@pytest.mark.parametrize('old_copy', ['', '/usr/lib/python3/dist-packages', '/opt/fleet/pip'])
def test_advice_under_the_debian_package_installs_where_the_units_look(monkeypatch, old_copy):
    monkeypatch.setattr(sys, 'path', ['/opt/fleet/pip'])
    command = pip_install('nats-py', old_copy)
    assert command.startswith('sudo python3 -m pip install "nats-py>=2.9"')
    assert command.endswith(' --upgrade --target /opt/fleet/pip')


@pytest.mark.parametrize('name', ['python.txt', 'ubuntu.txt', 'upper.txt'])
def test_no_pin_is_below_its_minimum(name):
    assert pins(name)
    assert [(one.name, version) for one, version in pins(name)
            if numbers(version) < numbers(one.minimum)] == []


def test_the_newest_platform_pins_every_package_of_a_full_install():
    assert set(needed_for(*dependencies.FULL)) <= {one for one, _ in pins('upper.txt')}


@pytest.mark.parametrize('older, newer', [
    ('2.7.0', '2.10'), ('1.26.3', '1.26.4'), ('4.10.0.82', '4.10.0.84'), ('1.9.post1', '1.10rc1'),
    ('2.0.1+cpu', '2.1')])
def test_versions_are_compared_by_their_numbers(older, newer):
    assert numbers(older) < numbers(newer)


@pytest.mark.parametrize('dependency', DEPENDENCIES, ids=lambda one: one.module)
def test_an_old_version_is_named_with_the_command_that_replaces_it(folders, dependency):
    install(folders[0], dependency.module, '0.0.1')
    if dependency.module != 'numpy':
        install(folders[1], 'numpy', '1.26.4')
    text = problem_of(dependency).text
    assert f'{dependency.project} 0.0.1 in {folders[0]} is too old' in text
    assert f'pip install "{dependency.requirement}"' in text


def test_the_minimum_is_accepted_and_only_the_copy_that_python_imports_counts(folders):
    for one in DEPENDENCIES:
        install(folders[0], one.module, one.minimum)
        install(folders[1], one.module, '0.0.1', suffix='egg-info')
    assert refusal(DEPENDENCIES) == ''


def test_a_package_of_unknown_version_is_accepted(folders):
    """The OpenCV of apt has no metadata, and an old copy later on the path is not imported."""
    folders[0].mkdir()
    (folders[0] / 'cv2.cpython-312-x86_64-linux-gnu.so').touch()
    install(folders[1], 'cv2', '3.0')
    install(folders[0], 'msgpack', '0.0.0')
    assert refusal([BY_MODULE['cv2'], BY_MODULE['msgpack']]) == ''


@pytest.mark.parametrize('module', dependencies.FIRST_FOR_NUMPY_2)
def test_numpy_2_beside_a_library_for_numpy_1_is_named_even_if_old_ones_are_allowed(
        folders, monkeypatch, module):
    monkeypatch.setenv(ALLOW_OLD, '1')
    install(folders[0], 'numpy', '2.2.6')
    install(folders[1], module, BY_MODULE[module].minimum)
    assert re.search('does not work with numpy 2.2.6 .*pip install "numpy<2"',
                     refusal([BY_MODULE[module]]))


def test_numpy_1_beside_a_library_for_numpy_2_is_named(folders):
    install(folders[0], 'scipy', '1.18.1', requires='numpy<2.8,>=2.0.0')
    install(folders[1], 'numpy', '1.26.4')
    assert 'scipy 1.18.1' in refusal(needed_for('core'))


def test_the_remedy_for_a_target_folder_installs_there_and_then_counts(tmp_path, monkeypatch):
    """The Debian package has such a folder. pip leaves the old metadata in it."""
    for name, versions in (('before', ['2.2.6']), ('after', ['2.2.6', '1.26.4'])):
        for age_s, version in enumerate(versions):
            os.utime(install(tmp_path / name, 'numpy', version), (age_s, age_s))
        install(tmp_path / name, 'scipy', '1.11.4')
    monkeypatch.syspath_prepend(tmp_path / 'before')
    assert refusal([BY_MODULE['scipy']]).endswith(f'--upgrade --target {tmp_path / "before"}')
    monkeypatch.syspath_prepend(tmp_path / 'after')
    assert refusal([BY_MODULE['scipy']]) == ''


def test_advice_to_install_a_package_keeps_numpy_1(folders):
    install(folders[1], 'numpy', '1.26.4')
    assert 'pip install onnxruntime "numpy<2"' in pip_install('onnxruntime')


def test_a_missing_pyopenssl_comes_from_where_cryptography_came_from(folders, monkeypatch):
    user, system = folders
    monkeypatch.setattr(missing_packages, 'APT_FOLDER', str(system))
    monkeypatch.setattr(sys, 'path', [str(system)])
    install(system, 'cryptography', '41.0.7')
    assert missing_packages.repair_pyopenssl() == 'sudo apt install python3-openssl'
    monkeypatch.setattr(sys, 'path', [str(user), str(system)])
    install(user, 'cryptography', '46.0.0')
    assert 'pip install "pyopenssl>23.2.0"' in missing_packages.repair_pyopenssl()


def test_the_remedy_for_a_broken_pyopenssl_installs_beside_the_new_cryptography(
        tmp_path, monkeypatch):
    install(tmp_path / 'pip', 'cryptography', '46.0.0')
    install(tmp_path / 'dist-packages', 'OpenSSL', '23.2.0')
    monkeypatch.setattr(sys, 'path', [str(tmp_path / 'pip'), str(tmp_path / 'dist-packages')])
    assert missing_packages.repair_pyopenssl().endswith(
        f'"pyopenssl>23.2.0" --upgrade --target {tmp_path / "pip"}')


def start(folder, module, *arguments, **variables):
    """Run a program of the package with the packages of a folder in front."""
    path = os.pathsep.join([str(folder), os.environ.get('PYTHONPATH', ''), str(ROOT)])
    return subprocess.run(
        [sys.executable, '-m', f'robot_swarm_orch.{module}', *arguments], cwd=folder, text=True,
        env={**os.environ, 'PYTHONPATH': path, **variables}, capture_output=True, timeout=120)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('program', [['nodes.edge_node'], ['nodes.coordinator_node'],
                                     ['cli', 'demo', '--no-gateway']], ids=lambda one: one[0])
def test_a_numpy_mismatch_ends_a_program_with_one_line(tmp_path, program):
    install(tmp_path, 'scipy', '1.11.4')
    (tmp_path / 'numpy-2.2.6.dist-info').mkdir()
    (tmp_path / 'numpy').mkdir()  # Python prefers the real package to this empty folder
    done = start(tmp_path, *program)
    line, = done.stderr.splitlines()
    assert done.returncode == 2 and 'scipy 1.11.4' in line and '"numpy<2"' in line


@pytest.mark.tier('commit')
def test_a_node_rejects_an_old_core_package_unless_that_is_allowed(tmp_path):
    install(tmp_path, 'yaml', '5.4.1')
    done = start(tmp_path, 'nodes.edge_node')
    assert done.returncode == 2 and done.stderr.startswith('edge_node: pyyaml 5.4.1 in ')
    assert ALLOW_OLD in done.stderr and 'Traceback' not in done.stderr
    pytest.importorskip('rclpy', reason='rclpy is not installed')
    done = start(tmp_path, 'nodes.edge_node', **{ALLOW_OLD: '1'})
    assert 'pyyaml 5.4.1' in done.stderr and 'binary incompatibility' in done.stderr


@pytest.mark.tier('commit')
def test_the_gateway_rejects_an_old_package_of_its_own(tmp_path):
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    install(tmp_path, 'jwt', '2.3.0')
    done = start(tmp_path, 'cli', 'gateway', '--data-dir', 'data')
    assert done.returncode == 2 and 'PyJWT 2.3.0' in done.stderr
    assert '"PyJWT[crypto]>=2.7.0"' in done.stderr and 'Traceback' not in done.stderr


def test_a_command_is_silent_about_packages_that_it_does_not_use(tmp_path):
    install(tmp_path, 'paho', '1.6.1')
    done = start(tmp_path, 'cli', '--version')
    assert (done.returncode, done.stderr) == (0, '')
