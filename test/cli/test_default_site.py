# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Without `--site`, a command takes the site from the user's key."""

import pytest
from robot_swarm_orch.cli import main, parser


def site_of(line):
    return parser(line.split()[0]).parse_args(line.split()).site


@pytest.fixture(autouse=True)
def key_of_plant(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv('SWARM_KEYS', 'keys/ann.key')
    assert main(['keys', 'init', '--site', 'plant']) == 0
    assert main(['keys', 'issue', 'operator', 'ann']) == 0


@pytest.mark.parametrize('line', ['estop', 'estop --release r1', 'alarm', 'robots', 'user list',
                                  'token issue key.json --for wms'])
def test_the_key_names_the_site_unless_the_option_does(line):
    assert site_of(line) == 'plant'
    assert site_of(f'{line} --site north') == 'north'


@pytest.mark.parametrize('keys, site', [
    ('keys', 'plant'), ('', 'warehouse'), ('keys/nobody.key', 'warehouse'), ('.', 'warehouse')])
def test_a_folder_names_the_site_too_and_a_missing_key_does_not(keys, site, monkeypatch):
    monkeypatch.setenv('SWARM_KEYS', keys)
    assert site_of('estop') == site
