# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""
Reasons that each replica writes into the fleet state by itself are part of the stored format.

Replicas compare digests of their states. If one of these texts changed, a coordinator would stop
next to one of an earlier release, and could not replay an existing log.
"""

import ast
from pathlib import Path

import pytest
from robot_swarm_orch import coordinator
from robot_swarm_orch.domain.orders import COMES_AFTER, HOLDS

STORED = {
    'state/commands.py': ('there is an alarm',),
    'state/robot_events.py': (' was cleared away', ' fell silent'),
    'state/order_acts.py': (
        'cancelled by ', 'cancelled', ' was taken away for the more urgent order ',
        'its load was left at ', '; order ', ' goes on from there'),
    'state/order_book.py': (
        ' is where order ', ' sets its load down first', 'its last step had been done',
        'its load had been set down where it was ordered to', ', but ', ' is gone', ' of its ',
        ' parts were done', ', the others failed', 'its load stands at ', 'its load was set down'),
    'state/order_dependencies.py': (
        ', after which it was to come, was cancelled', ', after which it was to come, has failed'),
    'state/slots.py': (
        'the load ', 'a load', ' is where order ', ' sets its load down',
        ' is kept for the load of order ', ' until that is delivered'),
    'replication/restore.py': (
        'the fleet was restored from an older backup: hand it in again under a new id, if it was '
        'not done since',),
}


@pytest.mark.parametrize('module', STORED)
def test_stored_reasons_keep_their_wording(module):
    tree = ast.parse((Path(coordinator.__file__).parent / module).read_text())
    literals = {node.value for node in ast.walk(tree) if isinstance(node, ast.Constant)}
    assert set(STORED[module]) - literals == set()


def test_shared_parts_of_stored_reasons_keep_their_wording():
    assert (COMES_AFTER, HOLDS) == ('comes after order ', ' holds ')
