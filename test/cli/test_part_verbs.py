# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""What `swarm close` lists when nothing is named."""

import json
from types import SimpleNamespace

import pytest
from robot_swarm_orch.cli import parser
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.named_areas import part_named, ways_in

pytest.importorskip('rclpy', reason='rclpy is not installed')
from robot_swarm_orch.cli.verbs import bulk_verbs  # noqa: E402, I100

SITE = load_site({'warehouse': {'columns': 2, 'blocks': 1, 'block_cells': 5}, 'areas': {
    'dock': {'polygon': [[-1, -1], [3, -1], [3, 6], [-1, 6]]}}})


def listed(monkeypatch, capsys, *words, site=SITE):
    """Return what is printed while an aisle is closed and the dock is paused."""
    view = SimpleNamespace(paused=('dock',), blocked_edges=ways_in(
        SITE, part_named('aisle_02', SITE).nodes))
    client = SimpleNamespace(site_id='hall', view=lambda timeout_s: view)
    monkeypatch.setattr(bulk_verbs, 'site_of_fleet', lambda client, options: site)
    assert bulk_verbs.show_parts(client, parser().parse_args(['close', *words])) == 0
    return capsys.readouterr().out


def test_all_areas_and_aisles_are_listed_with_what_was_done_to_them(monkeypatch, capsys):
    head, *lines = listed(monkeypatch, capsys).splitlines()
    assert head.split() == ['area', 'places', 'state']
    now = {line.split()[0]: line.split()[-1] for line in lines}
    assert now == {'dock': 'paused', 'aisle_01': 'open', 'aisle_02': 'closed'}
    rows = json.loads(listed(monkeypatch, capsys, '--json'))
    assert rows[-1] == {'area': 'aisle_02', 'places': 4, 'is_closed': True, 'is_paused': False}


def test_without_the_site_file_nobody_knows_the_names(monkeypatch, capsys):
    with pytest.raises(ConfigError, match='--site-file'):
        listed(monkeypatch, capsys, site=None)
