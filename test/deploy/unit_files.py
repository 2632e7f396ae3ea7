# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Reads units and environment files as systemd does."""

import re
import shlex


def values(unit, key):
    """Return the words of all lines of a unit file that set a key."""
    lines = re.findall(rf'(?m)^{key}=(.*)$', unit.read_text().replace('\\\n', ' '))
    return [word for line in lines for word in shlex.split(line)]


def variables(path):
    """Return the content of an environment file."""
    return dict(word.split('=', 1) for word in shlex.split(path.read_text(), comments=True))


def command(unit, environment):
    """Return a unit's ExecStart, with its variables replaced."""
    result = []
    for word in values(unit, 'ExecStart'):
        if re.fullmatch(r'\$\w+', word):
            result += environment[word[1:]].split()
        else:
            result.append(re.sub(r'\$\$|\$\{(\w+)}',
                                 lambda found: environment[found[1]] if found[1] else '$', word))
    return result
