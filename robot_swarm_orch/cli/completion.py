# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""The command line of `swarm completion`."""

from robot_swarm_orch.cli.common import add_command
from robot_swarm_orch.util.missing_packages import importing, pip_install


def add_completion(verbs, root=None) -> None:
    """Add `swarm completion`; root: the parser to complete, None: that of all commands."""
    command = add_command(
        verbs, 'completion', lambda options: _completion(root, options.shell),
        description='Print a completion script. For bash: swarm completion bash > '
        '~/.local/share/bash-completion/completions/swarm')
    command.add_argument('shell', choices=('bash', 'zsh', 'tcsh'), help='shell to complete for')


def _completion(root, shell) -> int:
    with importing(f'completion needs shtab: {pip_install("shtab")}'):
        import shtab
    from robot_swarm_orch.cli import parser
    print(shtab.complete(root or parser(), shell))
    return 0
