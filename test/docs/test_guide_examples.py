# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
The files that the guides show are valid, and their offline commands print what the pages say.

A YAML block that starts with `# NAME.yaml` is a whole file. One that starts with
`# Add to my_site.yaml` is appended to a copy of the tutorial site.
"""

from pathlib import Path
import re
import shlex
import shutil

import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.devices.device_table import read_table
from robot_swarm_orch.site import load_site

ROOT = Path(__file__).resolve().parents[2]
# The spreadsheets on their page, by the start of their header row.
SHEETS = {'Order No.,': 'orders.csv', 'name,kind,': 'places.csv'}

_YAML_FILE = re.compile(r'(?s)```yaml\n# (Add to )?(\w+\.yaml)\n(.*?)```')


@pytest.fixture(autouse=True)
def reader_folder(tmp_path, monkeypatch):
    """Work in a folder like the root of a clone, with a copy of the tutorial site."""
    for name in ('config', 'examples'):
        (tmp_path / name).symlink_to(ROOT / name)
    shutil.copy(ROOT / 'examples' / 'tutorial_site.yaml', tmp_path / 'my_site.yaml')
    monkeypatch.chdir(tmp_path)


def save_files(page: str) -> str:
    """Write the files that a page shows, and return its text."""
    text = (ROOT / 'docs' / f'{page}.md').read_text('utf-8')
    for is_added, name, content in _YAML_FILE.findall(text):
        with open(name, 'a' if is_added else 'w', encoding='utf-8') as file:
            file.write(content)
    for content in re.findall(r'(?s)```text\n(.*?)```', text):
        for header, name in SHEETS.items():
            if content.startswith(header):
                Path(name).write_text(content, 'utf-8')
    return text


@pytest.mark.parametrize('page', ['how_to/devices', 'how_to/alarms', 'reference/device_table'])
def test_the_site_and_the_device_tables_of_a_page_load(page):
    save_files(page)
    load_site('my_site.yaml')
    tables = [path for path in Path().glob('*.yaml')
              if path.read_text('utf-8').startswith(('mqtt:', 'modbus:', 'opcua:'))]
    assert [read_table(str(path)) for path in tables]


@pytest.mark.tier('commit')
@pytest.mark.parametrize('page, start', [
    ('devices', 'simulate door.yaml'), ('simulate', 'simulate closure.yaml'),
    ('sites', 'map check my_site.yaml --robots 2'),
    ('sites', 'map check my_site.yaml --robots 12'), ('sites', 'map places'),
    ('spreadsheets', 'import orders.csv --dry-run'), ('spreadsheets', 'map places')])
def test_a_command_prints_what_its_page_shows(page, start, capsys):
    """Simulated times may change with the product, so they are not compared."""
    text = save_files(f'how_to/{page}')
    command, shown = re.search(rf'(?m)^\$ swarm ({re.escape(start)}.*)\n((?:[^$`].*\n)+)',
                               text).groups()
    main(shlex.split(command))
    printed, shown = (re.sub(r'after [\d.]+ s', 'after a time', output).splitlines()
                      for output in (capsys.readouterr().out, shown))
    assert [line for line in shown if line != '...' and line not in printed] == []
