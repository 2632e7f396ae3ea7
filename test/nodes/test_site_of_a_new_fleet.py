# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A command learns the site from a leader that published it before the log had its hash."""

import pytest

fleet_site = pytest.importorskip('robot_swarm_orch.nodes.client.fleet_site',
                                 reason='ROS is not installed')

from robot_swarm_orch.site import load_site  # noqa: E402,I100
from robot_swarm_orch.site.versions import first_drawing, SiteWord  # noqa: E402


def test_the_first_message_counts_if_its_site_has_the_hash_of_the_fleet(monkeypatch):
    site = load_site({'nodes': {'a': [0, 0], 'b': [3, 0]}, 'edges': [['a', 'b']]})
    monkeypatch.setattr(fleet_site.SiteEar, '__init__', lambda *_: None)
    monkeypatch.setattr(fleet_site.SiteEar, 'next_word',
                        lambda *_: SiteWord(0, 0, first_drawing(site)))
    assert fleet_site.site_with(None, '', site.hash).hash == site.hash
    assert fleet_site.site_with(None, '', site.hash + 1) is None
