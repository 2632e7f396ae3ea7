# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Values in which NaN means "unknown" compare the same on every version of Python."""

import ast
from dataclasses import fields
from importlib import import_module
from pathlib import Path
import re

import pytest
import robot_swarm_orch

PACKAGE = Path(robot_swarm_orch.__file__).parent
NAN = re.compile(r"(\w+\.)?nan|float\('nan'\)").fullmatch


def frozen_classes_with_nan():
    """Yield (module, name) of each frozen dataclass that has a default of NaN."""
    for path in sorted(PACKAGE.rglob('*.py')):
        source = path.read_text()
        if not re.search(r'\bnan\b', source):
            continue
        for found in ast.parse(source).body:
            if (isinstance(found, ast.ClassDef)
                    and any('frozen=True' in ast.unparse(one) for one in found.decorator_list)
                    and any(isinstance(line, ast.AnnAssign) and line.value is not None
                            and NAN(ast.unparse(line.value)) for line in found.body)):
                parts = path.relative_to(PACKAGE.parent).with_suffix('').parts
                yield '.'.join(parts), found.name


def filled(kind, number):
    """Return an instance whose fields are new floats: NaNs that are one object hide the fault."""
    made = object.__new__(kind)
    for item in fields(kind):
        object.__setattr__(made, item.name, float(number))
    return made


@pytest.mark.parametrize('module, name', [
    *frozen_classes_with_nan(), ('robot_swarm_orch.integrations.vda5050.state', 'State')])
def test_unknown_equals_unknown(module, name):
    kind = getattr(import_module(module), name)
    one, other = filled(kind, 'nan'), filled(kind, 'nan')
    assert one == other and hash(one) == hash(other), f'decorate {name} with @nan_equal'
    assert one != filled(kind, 0.0) == filled(kind, 0.0) != filled(kind, 1.0)
