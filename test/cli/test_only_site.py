# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Without --site, a command that only reads goes to the only site that is running."""

from types import SimpleNamespace

import pytest
from robot_swarm_orch.cli import parser
from robot_swarm_orch.cli.common import FleetVerb
from robot_swarm_orch.network.security.key_files import KEYS, SITE
from robot_swarm_orch.nodes.client import fleet_client


class Client(SimpleNamespace):
    only_other_site = fleet_client.FleetClient.only_other_site

    def __enter__(self):
        return self

    def __exit__(self, *_):
        pass

    def wait(self, for_s, until):
        return until()


@pytest.mark.parametrize(('words', 'running', 'used'), [
    ('robots', ['hall'], 'hall'), ('why r1', ['hall'], 'hall'), ('orders', ['hall'], 'hall'),
    ('robots', ['hall', 'yard'], 'warehouse'), ('robots', [], 'warehouse'),
    ('robots --site warehouse', ['hall'], 'warehouse'), ('order dock', ['hall'], 'warehouse')])
def test_only_a_reading_command_that_names_no_site_finds_one(monkeypatch, capsys, words, running,
                                                             used):
    for name in (KEYS, SITE):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr(fleet_client, 'sites_on', lambda node: running)
    monkeypatch.setattr(fleet_client, 'FleetClient', lambda site, timeout_s: Client(
        site_id=site, node=None, _timeout_s=timeout_s))
    monkeypatch.setattr(FleetVerb, 'load', lambda self: lambda client, _: client.site_id)
    options = parser().parse_args(words.split())
    assert options.verb(options) == used
    assert ('--site hall' in capsys.readouterr().err) == (used == 'hall')
