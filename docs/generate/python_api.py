# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The page of the public Python API: the names in `__all__` of the modules listed here."""

import ast
from copy import copy
from dataclasses import is_dataclass
from importlib import import_module
import inspect
from types import ModuleType
from typing import Any, Dict, Iterator, List, Union

from docs.generate.api_descriptions import DESCRIPTIONS
from docs.generate.markdown import code, fenced, prose, wrapped
from robot_swarm_orch import types

PACKAGE = 'robot_swarm_orch'
PUBLIC_MODULES = {
    'api': 'The client: submits, follows and cancels orders, over HTTP or ROS.',
    'edge.plugins': 'The interfaces that motion and payload plugins implement.',
    'devices.plugins': 'The interface of driver plugins for doors, lifts and fire panels.',
    'plugins': 'The interfaces of allocator plugins, and of those that choose a place.',
    'types': 'Immutable values exchanged by robots, coordinators and plugins, in SI units.',
    'config': 'Validated robot and coordinator settings.',
    'errors': 'The exceptions that the package raises.',
    'site': 'Loads and validates site files.',
    'domain.kinematics': 'Angles and stopping distances.',
    'domain.error_codes': 'Parses the error code in the `reason` of a rejected order or command.',
    'sim.scenarios': 'Loads, runs and draws scenario files.',
    'nodes.topics': 'The name, type and QoS of every topic and service.',
}
INTRODUCTION = """
The public API consists of the names on this page, which are the `__all__` of their modules, and
the generated [messages and services](messages.md). The package ships type information
(`py.typed`). All other modules are internal; import paths of earlier releases still work, with a
`DeprecationWarning` if the module has moved. [Write a plugin](../how_to/write_a_plugin.md) has
examples.
"""


def summary(value: object) -> str:
    """Return the first paragraph of a docstring."""
    return ' '.join((inspect.getdoc(value) or '').partition('\n\n')[0].split())


def signature(function: Union[ast.FunctionDef, ast.AsyncFunctionDef]) -> List[str]:
    """Return the lines of a definition without its body, as written in the source."""
    bare = copy(function)
    bare.body = [ast.Pass()]
    return ast.unparse(bare).splitlines()[:-1]


def outline(definition: ast.ClassDef, source: str, path: str,
            unused: Dict[str, str]) -> Iterator[str]:
    """Yield the public attributes and methods of the class `path`; pop the descriptions used."""
    bases = ', '.join(map(ast.unparse, definition.bases))
    yield f'class {definition.name}{f"({bases})" if bases else ""}:'
    for node in definition.body:
        if isinstance(node, (ast.FunctionDef, ast.AsyncFunctionDef)) and (
                node.name[0] != '_' or node.name == '__init__'):
            yield from (f'    {line}' for line in signature(node))
            first_line = (ast.get_docstring(node) or '').partition('\n')[0]
            yield f'        """{unused.pop(f"{path}.{node.name}", first_line)}"""'
        elif isinstance(node, (ast.Assign, ast.AnnAssign)):
            line = ast.unparse(node).partition(' = param(')[0]  # these are in parameters.md
            comment = source.splitlines()[node.lineno - 1].partition('  # ')[2]
            if line[0] != '_':
                comment = unused.pop(f'{path}.{line.split()[0].rstrip(":")}', comment)
                yield f'    {line}  # {comment}' if comment else f'    {line}'


def declaring(value: Any) -> Any:
    """Return a class or function, or the base from which a dataclass has all its fields."""
    if is_dataclass(value) and not inspect.get_annotations(value):
        return next(filter(is_dataclass, value.__bases__), value)
    return value


def section(module: ModuleType, unused: Dict[str, str]) -> Iterator[str]:
    """Yield the classes and functions of a module, after a list of its other names."""
    defined, constants, imported = [], [], []
    for name in sorted(module.__all__, key=str.lower):
        value = getattr(module, name)
        home = getattr(value, '__module__', '').removeprefix(f'{PACKAGE}.')
        if not (inspect.isclass(value) or inspect.isfunction(value)) or home == 'builtins':
            constants.append(name)
        elif value.__module__ != module.__name__ and (
                home in PUBLIC_MODULES or home.startswith('util.')
                or module.__name__ != types.__name__ and name in types.__all__):
            imported.append(name)
        else:
            defined.append(name)
    for title, names in (('Constants and type aliases', constants), ('Re-exported', imported)):
        yield wrapped(f'{title}: {", ".join(map(code, names))}.') if names else ''
    for name in defined:
        value = getattr(module, name)
        source = inspect.getsource(declaring(value))
        definition, = ast.parse(source).body
        setattr(definition, 'name', value.__name__)
        path = f'{value.__module__}.{name}'.removeprefix(f'{PACKAGE}.')
        yield f'### {name}'
        in_full = module.__name__ == f'{PACKAGE}.api' and not path.startswith('domain.')
        text = ' '.join(value.__doc__.split()) if in_full else summary(value)
        yield prose(unused.pop(path, text))
        lines = (outline(definition, source, path, unused) if isinstance(definition, ast.ClassDef)
                 else signature(definition))
        yield fenced('\n'.join(lines).removesuffix(':'), 'python')


def blocks() -> Iterator[str]:
    """Yield the page."""
    yield '# Python API'
    yield wrapped(INTRODUCTION)
    unused = dict(DESCRIPTIONS)
    for name, purpose in PUBLIC_MODULES.items():
        yield f'## {PACKAGE}.{name}'
        yield purpose
        yield from section(import_module(f'{PACKAGE}.{name}'), unused)
    if unused:
        raise LookupError(f'{", ".join(unused)}: not in the public API; rename or remove the '
                          'entry in docs/generate/api_descriptions.py')
