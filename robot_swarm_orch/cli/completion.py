# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm completion`."""

from robot_swarm_orch.cli.commands import help_of
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.missing_packages import pip_install


def add_completion(verbs, root=None) -> None:
    """Add `swarm completion`; root: the parser to complete, None: that of all commands."""
    command = verbs.add_parser(
        'completion', help=help_of('completion'),
        description='Print a completion script. For bash: swarm completion bash > '
        '~/.local/share/bash-completion/completions/swarm')
    command.add_argument('shell', choices=('bash', 'zsh', 'tcsh'), help='shell to complete for')
    command.set_defaults(verb=lambda options: _completion(root, options.shell))


def _completion(root, shell) -> int:
    try:
        import shtab
    except ImportError as error:
        raise ConfigError(f'completion needs shtab: {pip_install("shtab")}') from error
    from robot_swarm_orch.cli import parser
    print(shtab.complete(root or parser(), shell))
    return 0
