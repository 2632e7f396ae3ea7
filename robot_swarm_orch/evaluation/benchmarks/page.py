# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
`swarm bench page`: measures the sections of the performance page, and rewrites them.

`SECTIONS` gives each section's commands and its text, and explains its own format. The page marks
where each goes, and nothing outside those marks is changed.
"""

from concurrent.futures import ThreadPoolExecutor
from functools import partial
import json
import os
from pathlib import Path
import re
import shlex
import subprocess
import sys
import textwrap
from threading import Lock
import time
from typing import Dict, List

import psutil
from robot_swarm_orch.about import commit
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.evaluation.benchmarks.catalog import BENCHMARKS, PageOptions
from robot_swarm_orch.evaluation.benchmarks.harness import tell
from robot_swarm_orch.evaluation.benchmarks.page_plot import draw
from robot_swarm_orch.evaluation.benchmarks.subjects import BenchFailed
from robot_swarm_orch.evaluation.benchmarks.text import cell_text
from robot_swarm_orch.util.documents import Document, Json
import yaml

PAGE, SECTIONS = Path('docs/reference/performance.md'), Path('docs/generate/performance.yaml')
_FIGURE = re.compile(r'{([^{}:]+)(?::([^{}]+))?}')
_LOADED_PERCENT = 25.0  # of all cores, just before a run that needs them for itself


def build_report(options: PageOptions) -> Document:
    """Rewrite the chosen sections; one that fails stays as it was, and counts as broken."""
    if not (PAGE.is_file() and SECTIONS.is_file()):
        raise ConfigError(f'{SECTIONS} or its page is missing: run this in the root of a checkout')
    sections = yaml.safe_load(SECTIONS.read_text(encoding='utf-8'))
    names = options.sections or [name for name, one in sections.items() if not one.get('long')]
    if unknown := set(names) - set(sections):
        raise ConfigError(f'no section {", ".join(unknown)}: choose from {", ".join(sections)}')
    version, lock, began_s = commit(), Lock(), time.monotonic()
    took_s: Dict[str, float] = {}
    broken: List[str] = []

    def rewrite(name: str) -> None:
        section, started_s = sections[name], time.monotonic()
        try:
            reports = {key: measure(command, Path(options.folder, f'{name}-{key}'), version,
                                    section.get('shared', False), options.reuse)
                       for key, command in section['run'].items()}
            text = render(section, reports)
            with lock:
                if 'plot' in section:
                    draw(section['plot'], partial(value_of, reports))
                PAGE.write_text(with_section(PAGE.read_text('utf-8'), name, text), 'utf-8')
        except (BenchFailed, ImportError) as error:
            broken.append(f'{name} was not rewritten: {error}')
            tell(broken[-1])
        took_s[name] = time.monotonic() - started_s
        tell(f'[{len(took_s)}/{len(names)}, {time.monotonic() - began_s:.0f} s] {name}')
    for name in names:
        if not sections[name].get('shared'):
            rewrite(name)
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(rewrite, [name for name in names if sections[name].get('shared')]))
    return {'took_s': took_s, 'broken': broken}


def measure(command: str, folder: Path, version: str, shared: bool, reuse: bool) -> Document:
    """Run `[VARIABLE=VALUE ...] swarm ...`; return its report, with `measured`: where and when."""
    kept, log = folder / 'page.json', folder / 'progress.log'
    if reuse and kept.exists():
        return json.loads(kept.read_text('utf-8'))
    folder.mkdir(parents=True, exist_ok=True)
    words = shlex.split(command)
    variables = dict(word.split('=', 1) for word in words[:words.index('swarm')])
    words = words[len(variables) + 1:]
    is_demo = words[0] == 'demo'
    if is_demo or any(one.out for one in BENCHMARKS.values() if one.name == words[1]):
        words += ['--out', str(folder)]
    (folder / 'report.json').unlink(missing_ok=True)
    loaded = not shared and psutil.cpu_percent(0.5) > _LOADED_PERCENT
    tell(f'  {command}')
    with log.open('w', encoding='utf-8') as errors:
        done = subprocess.run(
            [sys.executable, '-m', 'robot_swarm_orch.cli', *words,
             '--no-open' if is_demo else '--json'],
            stdout=subprocess.PIPE, stderr=errors, text=True, env={**os.environ, **variables})
    try:
        report = json.loads((folder / 'report.json').read_bytes() if is_demo else done.stdout)
    except (OSError, ValueError) as error:
        last = ''.join(log.read_text('utf-8').splitlines()[-1:])
        raise BenchFailed(f'`{command}` failed, see {log}: {last}') from error
    report['measured'] = f'`{version}`, {os.cpu_count()} cores' + ', loaded' * loaded
    kept.write_text(json.dumps(report), 'utf-8')
    return report


def value_of(reports: Dict[str, Document], path: str) -> Json:
    """Return the figure `NAME.key.key` of some reports; a number selects an item of a list."""
    value: Json = reports
    try:
        for key in path.split('.'):
            value = value[int(key) if isinstance(value, list) else key]
    except (LookupError, TypeError) as error:
        raise BenchFailed(f'the reports have no {path}') from error
    return value


def render(section: Document, reports: Dict[str, Document]) -> str:
    """Return a section's text with its figures and commands; print the criteria missed."""
    def figure(match: 're.Match[str]') -> str:
        path = ' '.join(match[1].split())
        value = value_of(reports, path)
        if match[2] and value is not None:
            return format(value, match[2]).replace('%', ' %')
        return cell_text(tuple(path.split('.')[1:]), value)
    for key, report in reports.items():
        for line in report.get('broken') or report.get('failures', ()):
            tell(f'  `{section["run"][key]}` missed a criterion: {line}')
    parts = _FIGURE.sub(figure, section['text']).strip().split('\n\n')
    parts = [part if part.startswith('|') else textwrap.fill(part, 120, break_on_hyphens=False)
             for part in parts]
    commands = [textwrap.fill(f'* `{command}` ({reports[key]["measured"]})', 120,
                              subsequent_indent='  ') for key, command in section['run'].items()]
    return '\n\n'.join([*parts, '\n'.join(commands)])


def with_section(page: str, name: str, text: str) -> str:
    """Return the page with another text between the marks of a section."""
    before, mark, rest = page.partition(f'<!-- measured: {name} -->\n')
    _, end, after = rest.partition('<!-- end -->')
    if not end:
        raise BenchFailed(f'{PAGE} has no marks for it')
    return f'{before}{mark}{text}\n{end}{after}'
