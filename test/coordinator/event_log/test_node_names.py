# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Text for users names nodes as the site file does; JSON keeps their numbers."""

import json
import re

from chronicle_rig import Fold
import pytest
from robot_swarm_orch.cli import main
from robot_swarm_orch.coordinator.event_log.logged_site import logged_site, SITE_COPY
from robot_swarm_orch.coordinator.state import events as ev
from robot_swarm_orch.coordinator.state.operating import event_of
from robot_swarm_orch.nodes.coordinator import stored_site
from robot_swarm_orch.site import load_site
from robot_swarm_orch.site.loading import unpacked
from robot_swarm_orch.site.node_names import lane_name, node_label, node_name
from robot_swarm_orch.site.versions import first_drawing, next_drawing
from robot_swarm_orch.types import Blockage

# The lanes west-east and north-south cross without a node, so they share a conflict node.
LAYOUT = {
    'name': 'cross',
    'nodes': {'west': [-4, 0], 'north': [0, 4], 'east': [4, 0], 'south': [0, -4], 'end': [8, 0]},
    'edges': [['west', 'east'], ['north', 'south'], ['west', 'north'], ['south', 'east'],
              ['east', 'end']],
    'places': {'dock': ['station', 'end']}}
SITE = load_site(LAYOUT)
WEST, NORTH, EAST, SOUTH, END = map(SITE.node_named, LAYOUT['nodes'])
NUMBERED = re.compile(r'\b(nodes?|lane) \d')


@pytest.fixture
def data(tmp_path):
    """Return a log with every event that is about nodes, and with rejections of them."""
    fold = Fold(tmp_path / 'c1')
    (fold.folder / SITE_COPY).write_text(unpacked(SITE.source))
    fold.apply(ev.SiteLaid(SITE.hash, SITE.node_count), ev.Enrolled('r0', WEST),
               ev.Enrolled('r1', END))
    fold.apply(ev.Enrolled('r2', WEST), ev.Enrolled('r0', EAST), ev.Cleared('r0', (END,)))
    fold.apply(ev.Cleared('r1', (END,)), ev.Enrolled('r2', END))
    fold.apply(ev.WayBlocked((NORTH, SOUTH), ((EAST, END),)), ev.WayUnblocked((SOUTH,), ()))
    fold.write()
    yield fold
    fold.chronicle.close()


def output(capsys, *arguments):
    assert main(list(map(str, arguments))) == 0
    return capsys.readouterr().out


def test_commands_accept_every_name_that_is_shown():
    assert [SITE.node_named(node_name(SITE, node)) for node in SITE.points] == list(SITE.points)
    assert lane_name(SITE, EAST, END) == 'east-dock'


def test_a_conflict_node_is_named_after_its_lanes():
    label = node_label(SITE, SITE.real_count)
    assert SITE.node_count > SITE.real_count and not re.search(r'\d', label)
    assert all(name in label for name in ('west', 'east', 'north', 'south'))


def test_the_number_is_shown_only_for_an_unknown_site_or_node():
    assert (node_label(None, 3), node_label(SITE, 99)) == ('node 3', 'node 99')


def test_the_rejection_of_a_missing_lane_names_its_ends():
    _, why_not = event_of(Blockage((), ((WEST, END),), True, 'ann'), SITE)
    assert 'from west to dock' in why_not


def test_log_lines_name_nodes_and_keep_numbers_in_json(data):
    lines, _ = data.chronicle.lines(0, site=SITE)
    assert not any(NUMBERED.search(line.text) for line in lines)
    names = [re.findall(r'west|north|east|south|dock', line.text) for line in lines[1:]]
    assert names == [['west'], ['dock'], ['west', 'west'], ['east', 'west'], ['dock', 'dock'],
                     ['dock'], ['dock', 'dock'], ['north', 'south', 'east', 'dock'], ['south']]
    assert json.loads(lines[1].json)['node'] == WEST


def test_swarm_log_finds_the_names_in_the_data_directory(data, capsys):
    text = output(capsys, 'log', '--data', data.folder)
    assert 'r0 is enrolled at west' in text and not NUMBERED.search(text)


def test_swarm_replay_finds_the_names_in_the_data_directory(data, capsys):
    text = output(capsys, 'replay', '--data', data.folder)
    assert 'west' in text and 'east-dock' in text and not NUMBERED.search(text)
    facts = json.loads(output(capsys, 'replay', '--data', data.folder, '--json'))
    assert facts['blocked']['nodes'] == [str(NORTH)]


def test_the_copy_of_the_site_is_the_one_that_coordinators_write():
    assert SITE_COPY == stored_site.NAME


@pytest.mark.parametrize('copy', (None, 'nodes: [', 'warehouse: {columns: 8}'))
def test_a_missing_damaged_or_foreign_copy_names_nothing(data, copy):
    (data.folder / SITE_COPY).unlink()
    if copy is not None:
        (data.folder / SITE_COPY).write_text(copy)
    assert logged_site(data.chronicle) is None


def test_after_a_site_change_the_names_come_from_the_log(data):
    longer = load_site({**LAYOUT, 'nodes': {'far': [-8, 0], **LAYOUT['nodes']},
                        'edges': [*LAYOUT['edges'], ['far', 'west']]})
    now = first_drawing(SITE)
    data.apply(ev.SiteProposed(now, next_drawing(now, longer.source), 5), ev.SiteTold(),
               ev.SiteOpened())
    data.write()
    site = logged_site(data.chronicle)
    assert [node_label(site, node) for node in (WEST, SITE.node_count)] == ['west', 'far']
