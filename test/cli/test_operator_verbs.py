# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Verbs for operators: which act each makes, and what they refuse before anybody is asked."""

import time

import pytest
from robot_swarm_orch.cli import main, parser
from robot_swarm_orch.cli.operate.bulk_commands import asked_of
from robot_swarm_orch.cli.operate.loads import slot_words
from robot_swarm_orch.domain.operator_commands import (
    Amendment, Cancellation, Clearance, GroupAmendment, GroupCancellation, Settlement, SlotWord,
    Stranding, Unloading)
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.network.client.bulk_commands import Asked
from robot_swarm_orch.site import load_site


def act_of(*words):
    """Return the act that a command line makes."""
    options = parser().parse_args(words)
    return options.act_of(options)


@pytest.mark.parametrize('words, act', [
    ('cancel o1', Cancellation('o1')),
    ('cancel --group W1', GroupCancellation('W1')),
    ('amend --group W1 --priority 7', GroupAmendment('W1', 7)),
    ('amend o1 --priority 7', Amendment('o1', 7)),
    ('amend o1 --priority High', Amendment('o1', 200)),
    ('amend o1 --drop dock', Amendment('o1', drop='dock')),
    ('amend o1 --no-deadline', Amendment('o1', -1, 0.0)),
    ('clear r1 --confirm r1 --confirm r1', Clearance('r1')),
    ('clear r1 --occupied 3,4 --confirm r1 --confirm r1', Clearance('r1', (3, 4))),
    ('clear r1 --occupied dock,4 --confirm r1 --confirm r1', Clearance('r1', ('dock', 4))),
    ('settle r1 happened', Settlement('r1', True)), ('settle r1 not', Settlement('r1', False)),
    ('strand r1 shelf_3', Stranding('r1', 'shelf_3')),
    ('unload r1 shelf_3', Unloading('r1', 'shelf_3')),
])
def test_each_verb_makes_its_act(words, act):
    assert act_of(*words.split()) == act


@pytest.mark.parametrize('words, asked', [
    ('pause', Asked('pause', is_all=True)), ('resume', Asked('resume', is_all=True)),
    ('pause --robot r1', Asked('pause', robots=('r1',))),
    ('pause r1 r2', Asked('pause', robots=('r1', 'r2'))),
    ('resume --robot r1 r2', Asked('resume', robots=('r1', 'r2'))),
    ('resume --area dock', Asked('resume', 'dock')),
    ('pause --between a b', Asked('pause', between=('a', 'b'))),
    ('manual r1', Asked('manual', robots=('r1',))),
    ('manual r1 r2 --off', Asked('automatic', robots=('r1', 'r2'))),
    ('drain r1', Asked('drain', robots=('r1',))),
    ('drain --robot r1 r2', Asked('drain', robots=('r1', 'r2'))),
    ('drain --all', Asked('drain', is_all=True)),
    ('undrain --area dock', Asked('undrain', 'dock')),
    ('close aisle_07', Asked('close', 'aisle_07')), ('open dock', Asked('open', 'dock')),
    ('close --between a b', Asked('close', between=('a', 'b'))),
    ('open --between a b', Asked('open', between=('a', 'b'))),
])
def test_verbs_on_parts_and_robots_ask_for_them_in_the_same_words(words, asked):
    assert asked_of(parser().parse_args(words.split())) == asked


@pytest.mark.parametrize('words', [
    'pause --robot r1 --area dock', 'drain', 'drain r1 --all', 'open', 'close dock --between a b'])
def test_what_names_nothing_or_two_things_is_refused(words, capsys):
    assert main(words.split()) == 2
    assert 'exactly one of' in capsys.readouterr().err


@pytest.mark.parametrize('words, said', [
    ('occupy shelf_3 --load p7', [SlotWord('shelf_3', True, 'p7')]),
    ('occupy a=p1 b', [SlotWord('a', True, 'p1'), SlotWord('b', True)]),
    ('vacate a b', [SlotWord('a', False), SlotWord('b', False)])])
def test_stock_is_taken_of_one_place_or_many(words, said):
    assert slot_words(parser().parse_args(words.split())) == said


def test_one_name_is_not_given_to_loads_at_several_places():
    with pytest.raises(ConfigError, match='PLACE=LOAD'):
        slot_words(parser().parse_args('occupy a b --load p7'.split()))


def test_a_deadline_counts_from_now():
    before_s = time.time()
    act = act_of('amend', 'o1', '--deadline', '60')
    assert act.priority == -1 and before_s + 60.0 <= act.deadline_s <= time.time() + 60.0


@pytest.mark.parametrize('words, says', [
    ('cancel', 'or --group'), ('cancel o1 --group W1', 'or --group'),
    ('amend o1', 'nothing to amend'), ('amend o1 --priority 256', '0 and 255'),
    ('amend --group W1 --drop dock', 'changes one order'),
    ('amend o1 --deadline 5 --no-deadline', 'not both'),
    ('clear r1 --confirm r1', '--confirm'), ('clear r1 --confirm r1 --confirm r2', 'not confirm'),
    ('clear r1', '--confirm'),
])
def test_what_makes_no_sense_is_refused_before_anybody_is_asked(words, says, monkeypatch):
    monkeypatch.setattr('sys.stdin.isatty', lambda: False, raising=False)
    with pytest.raises(ConfigError, match=says):
        act_of(*words.split())


def test_at_a_terminal_clear_asks_twice_and_a_wrong_answer_does_nothing(monkeypatch):
    asked = []

    def answer(question):
        asked.append(question)
        return 'r1' if len(asked) == 1 else 'yes'
    monkeypatch.setattr('builtins.input', answer)
    monkeypatch.setattr('sys.stdin.isatty', lambda: True, raising=False)
    with pytest.raises(ConfigError, match='nothing was done'):
        act_of('clear', 'r1')
    assert len(asked) == 2


def test_whoever_is_to_clear_a_robot_is_told_where_it_was_last(monkeypatch):
    asked = []
    monkeypatch.setattr('builtins.input', lambda question: asked.append(question) or 'r1')
    monkeypatch.setattr('sys.stdin.isatty', lambda: True, raising=False)
    options = parser().parse_args(('clear', 'r1'))
    assert options.act_of(options, 'node 7 (desk), x 14.0 y 0.0 m') == Clearance('r1')
    assert 'node 7 (desk), x 14.0 y 0.0 m. Is r1 switched off' in asked[0]


def test_the_nodes_that_a_cleared_robot_occupies_may_be_given_by_name():
    pytest.importorskip('robot_swarm_orch.msg', reason='the messages are not built')
    from robot_swarm_orch.cli.verbs.coordinator_verbs import node_numbers
    site = load_site({'name': 'line', 'nodes': {'west': [0, 0], 'east': [4, 0]},
                      'edges': [['west', 'east']], 'places': {'dock': ['station', 'east']}})
    west, east = site.node_named('west'), site.node_named('east')
    assert node_numbers(('dock', 'west', 7), site) == (east, west, 7)
    with pytest.raises(ConfigError, match="'dok'.*dock"):
        node_numbers(('dok',), site)
    with pytest.raises(ConfigError, match='--site-file'):
        node_numbers(('dock',), None)


def test_a_shell_gets_what_it_needs_to_complete_every_verb(capsys):
    pytest.importorskip('shtab', reason='shtab is not installed')
    assert main(['completion', 'bash']) == 0
    script = capsys.readouterr().out
    for verb in ('cancel', 'pause', 'shards', 'bench'):
        assert verb in script
