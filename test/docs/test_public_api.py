# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The public modules declare their names, and pages and examples import nothing else."""

import ast
from importlib import import_module
import inspect
from pathlib import Path
import re

from docs.generate.api_descriptions import DESCRIPTIONS
from docs.generate.python_api import blocks, PACKAGE, PUBLIC_MODULES
import pytest

ROOT = Path(__file__).resolve().parents[2]
_IMPORT = re.compile(
    rf'(?m)^\s*(?:from ({PACKAGE}[\w.]*) import (\([^)]*\)|[^#\n]*)|import ({PACKAGE}[\w.]*))')


def is_public(dotted):
    """Return whether a dotted path is a public module, or a name that one exports."""
    path = dotted.removeprefix(f'{PACKAGE}.')
    module, _, name = path.rpartition('.')
    if module in ('msg', 'srv', 'action'):
        return (ROOT / module / f'{name}.{module}').is_file()
    return path in (*PUBLIC_MODULES, 'msg', 'srv', 'action') or (
        module in PUBLIC_MODULES and name in import_module(f'{PACKAGE}.{module}').__all__)


def private_imports(text):
    """Return what a text imports from the package that is not public."""
    paths = []
    for module, names, whole in _IMPORT.findall(text):
        paths += [whole] if whole else [
            f'{module}.{name.split()[0]}' for name in names.strip('()').split(',') if name.strip()]
    return [path for path in paths if not is_public(path)]


@pytest.mark.parametrize('name', PUBLIC_MODULES)
def test_a_public_module_exports_everything_that_it_defines(name):
    """`from module import *` gave these names before there was an `__all__`."""
    module = import_module(f'{PACKAGE}.{name}')
    defined = set()
    for node in ast.parse(inspect.getsource(module)).body:
        if isinstance(node, (ast.ClassDef, ast.FunctionDef)):
            defined.add(node.name)
        elif isinstance(node, (ast.Assign, ast.AnnAssign)):
            targets = node.targets if isinstance(node, ast.Assign) else [node.target]
            defined |= {part.id for target in targets for part in ast.walk(target)
                        if isinstance(part, ast.Name)}
    assert {word for word in defined if word[0] != '_'} <= set(module.__all__) <= set(vars(module))


def test_pages_and_examples_import_only_public_names():
    paths = [ROOT / 'README.md', *ROOT.glob('docs/**/*.md'), *ROOT.glob('examples/*.py')]
    texts = {str(path.relative_to(ROOT)): path.read_text('utf-8') for path in paths}
    assert any(map(_IMPORT.search, texts.values()))
    assert [(page, name) for page, text in texts.items() for name in private_imports(text)] == []


def test_a_private_import_is_noticed():
    assert private_imports(
        f'from {PACKAGE}.types import (\n    Pose as P, dataclass)\nimport {PACKAGE}.util.codec\n'
        f'from {PACKAGE}.msg import Bid, Nothing  # remark\nfrom {PACKAGE}.nodes import topics'
    ) == [f'{PACKAGE}.types.dataclass', f'{PACKAGE}.util.codec', f'{PACKAGE}.msg.Nothing']


@pytest.mark.tier('commit')
def test_a_description_of_a_name_that_is_gone_is_rejected(monkeypatch):
    monkeypatch.setitem(DESCRIPTIONS, 'site.model.Site.gone', 'Return nothing.')
    with pytest.raises(LookupError, match=r'^site\.model\.Site\.gone: not in the public API'):
        list(blocks())


def test_the_package_is_marked_as_typed():
    assert Path(import_module(PACKAGE).__file__).with_name('py.typed').is_file()
    assert re.search(r"package_data=.*'py\.typed'", (ROOT / 'setup.py').read_text('utf-8'))
