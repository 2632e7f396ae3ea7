# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A preview of a site change says what the leader will do with the fleet's robots."""

from argparse import Namespace
import json
from types import SimpleNamespace

import pytest
from robot_swarm_orch.cli.verbs import site_verbs
from robot_swarm_orch.coordinator.site_changes import proposal
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.gateway.site_editor.__main__ import plan
from robot_swarm_orch.operations.bringup.site_worker_protocol import line_of, plan_question
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.versions import first_drawing, SiteWord
from robot_swarm_orch.types import SiteChange

SITE = {'nodes': {'a': [0, 0], 'b': [4, 0], 'c': [8, 0]}, 'edges': [['a', 'b'], ['b', 'c']],
        'robots': {'small': {'names': 'r*'}, 'big': {'names': 'big*'}},
        'areas': {'narrow': {'nodes': ['c'], 'only': ['small']}}}
RETYPED = json.dumps({**SITE, 'robots': {'small': {'names': 's*'}, 'big': {'names': 'r*'}}})
MOVED = json.dumps({**SITE, 'nodes': {'a': [0, 1], 'b': [4, 1], 'c': [8, 1]}})
NOW = first_drawing(load_site(SITE))


def by_worker(text, *_):
    asked = json.loads(line_of(plan_question(NOW, text, ('r1',)), 0.0))
    return '\n'.join(next(plan(asked))['changes'])


def by_command(text, tmp_path, monkeypatch, capsys):
    (tmp_path / 'site.yaml').write_text(text)
    monkeypatch.setattr(site_verbs, 'SiteEar', lambda _: SimpleNamespace(
        hear=lambda _: SiteWord(0, 0, NOW)))
    monkeypatch.setattr(site_verbs, '_robots_on', lambda *_: [])
    monkeypatch.setattr(site_verbs, 'orders_naming', lambda *_: [])
    site_verbs.plan_site(SimpleNamespace(view=lambda _: SimpleNamespace(robots=('r1',))),
                         Namespace(file=str(tmp_path / 'site.yaml'), timeout=1.0, picture=''))
    return capsys.readouterr().out


@pytest.mark.parametrize('preview', (by_worker, by_command))
def test_a_preview_agrees_with_the_leader(preview, tmp_path, monkeypatch, capsys):
    assert proposal(SiteChange(RETYPED), NOW, robots=['r1'])[0].gone == (2,)
    assert 'while their rules change: c' in preview(RETYPED, tmp_path, monkeypatch, capsys)
    why_not = proposal(SiteChange(MOVED), NOW, robots=['r1'])[1]
    assert 'leaves no lane' in why_not
    with pytest.raises(ConfigError, match=why_not):
        preview(MOVED, tmp_path, monkeypatch, capsys)
