# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of an operator command, from its descriptor."""

import argparse
from typing import Any, Dict

from robot_swarm_orch.cli.commands import AddArgument
from robot_swarm_orch.domain.command_descriptor import Descriptor, Kind
from robot_swarm_orch.domain.operator_commands import make_command


def add_arguments(add: AddArgument, descriptor: Descriptor) -> None:
    """Add the required arguments by position and the optional ones as options."""
    for one in descriptor.arguments:
        is_optional = descriptor.is_optional(one)
        form: Dict[str, Any] = {'metavar': one.name.upper(), 'type': descriptor.type_of(one)}
        if one.kind is Kind.ROBOTS:
            form['nargs'] = '+'
        elif one.kind is Kind.FLAG:
            form = {'action': argparse.BooleanOptionalAction} if is_optional else {
                'choices': (one.name, 'not')}
        if is_optional:
            add(f'--{one.name.replace("_", "-")}', default=descriptor.default_of(one),
                help=one.help, **form)
        else:
            add(one.name, help=one.help, **form)


def command_of(descriptor: Descriptor, options: argparse.Namespace) -> Any:
    """Return the command that a command line gives, without its operator."""
    values = {one.name: getattr(options, one.name) for one in descriptor.arguments}
    values.update({one.name: values[one.name] == one.name for one in descriptor.arguments
                   if one.kind is Kind.FLAG and not descriptor.is_optional(one)})
    return make_command(descriptor.name, **values)
