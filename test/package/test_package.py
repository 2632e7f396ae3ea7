# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""What the package declares agrees with what is in it."""

import ast
import importlib
import json
from pathlib import Path
import re
import sys
from xml.etree import ElementTree

import pytest
from robot_swarm_orch.util.dependencies import WITHOUT_ROSDEP_KEY
import yaml

ROOT = Path(__file__).resolve().parents[2]
MANIFEST = ElementTree.parse(ROOT / 'package.xml').getroot()
# rosdep keys of the modules whose key is not simply their own name.
ROSDEP_KEYS = {
    'OpenSSL': 'python3-openssl',  # from apt
    'PIL': 'python3-pil',
    'cv2': 'python3-opencv', 'matplotlib': 'python3-matplotlib', 'msgpack': 'python3-msgpack',
    'numpy': 'python3-numpy', 'prometheus_client': 'python3-prometheus-client',
    'psutil': 'python3-psutil', 'scipy': 'python3-scipy',
    'yaml': 'python3-yaml', 'defusedxml': 'python3-defusedxml', 'httpx': 'python3-httpx',
    'openpyxl': 'python3-openpyxl',
}
# Used where they exist: mcap, numba, onnxruntime, shtab and what the gateway is made of
# come from pip, as do paho and pymodbus for doors and bought robots; pypibt and pyrvo run in a
# Python of their own as peers of a benchmark, the rest only with a robot that uses them.
# pyvrp is the peer of one benchmark.
OPTIONAL = {'action_msgs', 'aio_pika', 'asyncua', 'authlib', 'bond', 'cryptography', 'fastapi',
            'httptools', 'joserfc', 'jwt', 'mcap', 'mujoco', 'nats', 'nav2_msgs', 'numba', 'onnx',
            'onnxruntime', 'paho', 'pamqp', 'playwright', 'pydantic', 'pymodbus', 'pypibt',
            'pyrvo', 'pyvrp', 'ray', 'rosbags', 'shtab', 'starlette',
            'uvicorn', 'websockets', 'xacro', 'zstandard'}
# How files that programs read are parsed, by the end of their names.
PARSERS = {'.xml': ElementTree.parse, '.json': lambda path: json.loads(path.read_text()),
           '.yaml': lambda path: list(yaml.safe_load_all(path.read_text()))}
PARSERS['.yml'] = PARSERS['.rviz'] = PARSERS['.yaml']
SHIPPED = sorted(path for folder in ('.', 'config', 'deploy', 'robot_swarm_orch', '.github')
                 for path in (ROOT.glob('*') if folder == '.' else (ROOT / folder).rglob('*'))
                 if path.suffix in PARSERS)


def imported_modules(folder):
    """Return the top-level names of all modules imported below a folder."""
    names = set()
    for path in folder.rglob('*.py'):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Import):
                names |= {alias.name.partition('.')[0] for alias in node.names}
            elif isinstance(node, ast.ImportFrom) and not node.level:
                names.add(node.module.partition('.')[0])
    # _typeshed exists only for type checkers.
    return names - set(sys.stdlib_module_names) - {'_typeshed', 'robot_swarm_orch'}


def interfaces(kind):
    """Return the names of the messages or services in the sources."""
    return sorted(path.stem for path in (ROOT / kind).glob(f'*.{kind}'))


@pytest.mark.parametrize('path', SHIPPED, ids=lambda path: str(path.relative_to(ROOT)))
def test_every_file_for_programs_is_well_formed(path):
    """Some libraries forgive what others refuse, such as two hyphens in an XML comment."""
    PARSERS[path.suffix](path)


@pytest.mark.tier('commit')
@pytest.mark.parametrize('folder', ['robot_swarm_orch', 'launch'])
def test_every_imported_package_is_declared(folder):
    """`rosdep install` brings everything that the code imports."""
    declared = {element.text for element in MANIFEST
                if element.tag in ('depend', 'exec_depend')}
    needed = {ROSDEP_KEYS.get(name, name) for name in imported_modules(ROOT / folder) - OPTIONAL}
    assert needed - declared - set(WITHOUT_ROSDEP_KEY) == set()


def test_version_is_the_same_everywhere():
    """The manifest and setup.py are released together."""
    version = MANIFEST.findtext('version')
    assert f"version='{version}'" in (ROOT / 'setup.py').read_text()


def test_every_executable_has_its_main():
    """A console script that names a missing function fails only when someone runs it."""
    entry = re.compile(r"f'(\w+) = \{NAME\}\.([\w.]+):(\w+)'")
    entries = entry.findall((ROOT / 'setup.py').read_text())
    assert entries
    for name, module, function in entries:
        folder = ROOT / 'robot_swarm_orch' / Path(*module.split('.'))
        path = folder / '__init__.py' if folder.is_dir() else folder.with_suffix('.py')
        assert re.search(rf'(?m)^(def {function}\(|class {function}\b|{function} = entry_point\()',
                         path.read_text()), name


@pytest.mark.parametrize('path', sorted((ROOT / 'requirements').glob('*.txt')),
                         ids=lambda path: path.name)
def test_every_requirement_is_pinned(path):
    """The environment of ./swarm is the same on every machine."""
    lines = [line for line in path.read_text().splitlines() if line and not line.startswith('#')]
    assert lines
    unpinned = [line for line in lines if not re.match(r'[\w.-]+(\[\w+\])?==[\w.]+(;|$)', line)]
    assert unpinned == []


@pytest.mark.parametrize('kind', ['msg', 'srv', 'action'])
def test_every_interface_is_built(kind):
    """The installed package has a class for each file, loadable with its type support."""
    pytest.importorskip('rclpy', reason='rclpy is not installed')
    try:
        module = importlib.import_module(f'robot_swarm_orch.{kind}')
    except ImportError:
        pytest.skip('the messages are not built; ./swarm test builds them')
    for name in interfaces(kind):
        getattr(module, name).__import_type_support__()


@pytest.mark.parametrize('path', sorted([*ROOT.glob('msg/*.msg'), *ROOT.glob('srv/*.srv'),
                                         *ROOT.glob('action/*.action')]),
                         ids=lambda path: path.name)
def test_every_field_has_a_comment(path):
    """A comment on the line itself or in the block above says unit, frame and range."""
    bare, commented = [], False
    for line in path.read_text().splitlines():
        text = line.strip()
        if text.startswith('#'):
            commented = True
        elif not text or text == '---':
            commented = False
        elif '#' in text or commented:
            commented = '=' in text.partition('#')[0]
        else:
            bare.append(text)
    assert bare == []
