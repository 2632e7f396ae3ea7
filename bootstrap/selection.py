# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""Which tests the arguments of `./swarm test` select, as far as that is known without pytest."""

import os
from pathlib import Path
from typing import Iterable, Sequence

EXCLUDING = ('--deselect', '--ignore', '--ignore-glob')
# These run no tests, or an unknown part of them.
NARROWING = ('-k', '-m', '-h', '--help', '--co', '--collect-only', '--lf', '--last-failed')
# These ask for more than the quick tier; see test/suite/suite_tiers.py.
WIDENING = ('--commit', '--extended', '--planted-bugs', '--ci', '--all', '--full', '--slow',
            '--record-costs')


class Selection:
    """The paths among pytest's arguments. Without any, a whole tier is meant."""

    def __init__(self, root: Path, arguments: Sequence[str]) -> None:
        """Read the arguments; paths are absolute or relative to the checkout `root`."""
        paths = [os.path.relpath(root / word.partition('::')[0], root)
                 for before, word in zip(['', *arguments], arguments) if before not in EXCLUDING]
        self._paths = [path for path in paths
                       if path.split('/')[0] == 'test' and (root / path).exists()]
        # False for `-k WORD` without a path: installing every tool for that would be wasteful.
        self.is_known = bool(self._paths) or not any(
            word in NARROWING or word[:2] in ('-k', '-m') for word in arguments)
        # The quick tier needs no tools. A misspelt path installs none either.
        self.is_quick = not set(arguments) & set(WIDENING) and (
            '--quick' in arguments or not self._paths)

    def includes(self, prefixes: Iterable[str]) -> bool:
        """Return whether a selected test may have a path that begins with one of the prefixes."""
        return any(path.startswith(prefix) or prefix.startswith(f'{path}/')
                   for prefix in prefixes for path in self._paths or ['test'])
