# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The constants of srv/Operate.srv, from the descriptors of the operator commands."""

import re

from docs.generate import ROOT
from robot_swarm_orch.domain.command_descriptor import Descriptor, Kind
from robot_swarm_orch.domain.operator_commands import DESCRIPTORS

PATH = ROOT / 'srv' / 'Operate.srv'


def _constant(descriptor: Descriptor) -> str:
    fields = '; '.join(
        f'`{one.request_field}`: {one.help}' + ', or several' * (one.kind is Kind.ROBOTS)
        for one in descriptor.arguments)
    declaration = f'uint8 {descriptor.name.upper()}={descriptor.verb}'
    return f'{declaration:<35} # {descriptor.description} {fields}'.rstrip() + '\n'


def text() -> str:
    """Return the file with its constants up to date."""
    constants = ''.join(map(_constant, sorted(DESCRIPTORS.values(), key=lambda one: one.verb)))
    return re.sub(r'(?m)(^uint8 [A-Z_0-9]+=.*\n)+', lambda _: constants,
                  PATH.read_text(encoding='utf-8'))
