# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0

"""
Ranks the test files by how closely they test a change, and selects those that fit a time budget.

Imports alone cannot decide: nearly every test of a fleet imports the edge agent through the
simulation, and no test imports a script of the web UI. So four signs are added up: the number of
imports between the test and the change, the test's folder, its name, and the rare words that it
shares with the changed lines.
"""

from collections import Counter, defaultdict
import math
from pathlib import Path, PurePosixPath
import re
from typing import DefaultDict, Dict, Iterable, List, Mapping, Set

SOURCE_FOLDERS = ('bootstrap', 'docs', 'robot_swarm_orch', 'test', 'training')
IMPORT = re.compile(r'^\s*(?:from ([\w.]+) import (\([^)]*\)|.*)|import ([\w.]+))', re.MULTILINE)
WORD = re.compile(r'[A-Za-z][A-Za-z0-9_]{2,}')
# Points for each sign. Those for imports halve with each module in between.
IMPORT_POINTS, FOLDER_POINTS, NAME_POINTS, WORD_POINTS = 3.0, 2.0, 4.0, 4.0
# Of two files with the same points the cheaper runs first; 16 times the cost takes twice as many.
COST_EXPONENT = 0.25


class Checkout:
    """The Python files of a checkout, by their paths from its root, and what imports what."""

    def __init__(self, root: Path) -> None:
        """Read the files."""
        self._texts = {path.relative_to(root).as_posix(): path.read_text('utf-8', 'replace')
                       for folder in SOURCE_FOLDERS for path in root.glob(f'{folder}/**/*.py')}
        self.tests = sorted(filter(is_test, self._texts))
        self._words = {test: set(WORD.findall(self._texts[test])) for test in self.tests}
        self._tests_with = Counter(word for words in self._words.values() for word in words)
        self._importers: DefaultDict[str, Set[str]] = defaultdict(set)
        for path, text in self._texts.items():
            for module in imported_modules(text):
                self._importers[module].add(path)

    def relevance(self, changes: Mapping[str, str]) -> Dict[str, float]:
        """
        Return from 0 to 1 how closely each affected test file tests one of the changes.

        changes: for each changed path, the text around its changed lines.
        """
        best: Dict[str, float] = {}
        for path, text in changes.items():
            points = self._points(path, text)
            most = max(points.values(), default=0.0)
            for test, value in points.items():
                best[test] = max(best.get(test, 0.0), value / most)
        return best

    def _points(self, path: str, text: str) -> Dict[str, float]:
        """Return the points of the test files that one change can affect."""
        changed = PurePosixPath(path)
        distances = self._distances(path)
        name = changed.stem.removesuffix('s')
        points = {}
        for test in self.tests:
            folder, stem = PurePosixPath(test).parent.name, PurePosixPath(test).stem
            # A test module or a rig affects only what imports it; conftest.py its whole folder.
            is_imported = path.startswith('test/') and path.endswith('.py')
            is_near = (test.startswith(f'{changed.parent}/') if changed.name == 'conftest.py'
                       else not is_imported and folder in changed.parts)
            names_it = not is_imported and (
                f'_{name}' in stem or changed.name in self._texts[test])
            value = (IMPORT_POINTS * 2.0 ** (1 - distances.get(test, math.inf))
                     + FOLDER_POINTS * is_near + NAME_POINTS * names_it)
            if value > 0.0:
                points[test] = value
        words = set(WORD.findall(text))
        shared = {test: self._shared_words(words, test) for test in points}
        most = max(shared.values(), default=0.0) or 1.0
        return {test: value + WORD_POINTS * shared[test] / most for test, value in points.items()}

    def _distances(self, path: str) -> Dict[str, int]:
        """Return the files that import a file, with the number of imports that lead to it."""
        distances, queue = {path: 0}, [path]
        for reached in queue:
            for importer in self._importers[module_name(reached)] - distances.keys():
                distances[importer] = distances[reached] + 1
                queue.append(importer)
        return distances

    def _shared_words(self, words: Set[str], test: str) -> float:
        """Return the TF-IDF similarity of some words and a test file, up to a common factor."""
        return sum(math.log(len(self.tests) / self._tests_with[word]) ** 2
                   for word in sorted(words & self._words[test])
                   ) / math.sqrt(len(self._words[test]) + 1)


def is_test(path: str) -> bool:
    """Return whether a path is that of a test module."""
    return re.fullmatch(r'test/(.*/)?test_\w+\.py', path) is not None


def module_name(path: str) -> str:
    """Return the name by which a file is imported. Every folder of test/ is on the search path."""
    name = path.removesuffix('.py').removesuffix('/__init__')
    return name.rpartition('/')[2] if path.startswith('test/') else name.replace('/', '.')


def imported_modules(text: str) -> Iterable[str]:
    """Yield the names of what a source imports, of which some are no modules."""
    for package, names, module in IMPORT.findall(text):
        yield package or module
        yield from (f'{package}.{name}' for name in re.findall(r'\w+', names))


def within_budget(relevance: Mapping[str, float], costs_s: Mapping[str, float],
                  budget_s: float) -> List[str]:
    """Return the most relevant test files whose costs fit the budget, the most relevant first."""
    selected = []
    for test in sorted(relevance, key=lambda test: (
            -relevance[test] / max(costs_s[test], 1.0) ** COST_EXPONENT, test)):
        if costs_s[test] <= budget_s:
            selected.append(test)
            budget_s -= costs_s[test]
    return selected
