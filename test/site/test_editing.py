# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""A changed drawing goes into its site file, and all else there stays as people wrote it."""

from pathlib import Path

from hypothesis import given, settings, strategies as st
import pytest
from robot_swarm_orch.errors import SiteError
from robot_swarm_orch.site import load_site, written_out
from robot_swarm_orch.site.drafts import judge
from robot_swarm_orch.site.editing import drawing_in, edited_text

CONFIG = Path(__file__).resolve().parents[2] / 'config'
TEXT = """\
# Hall 3, as measured in May
name: small
pose_error_m: 0.10   # ask Tom before you change this
nodes:
  a: [0.0, 0.0]      # at the gate
  b: [2.0, 0.0]
  # the old part
  'c d': [ 2, 2.0 ]
  d: [0, 2]
edges:
- [a, b, oneway]     # never the other way: the ramp
- [b, 'c d']
- ["c d", d]
- [d, a]
places: {shelf: [storage, b], dock: [station, d]}  # see the plan
racks:
  - [0.9, 0.9, 1.1, 1.1]
"""


def lines_that_differ(before, after):
    """Return (lines that went, lines that came)."""
    old, new = before.splitlines(), after.splitlines()
    return ([line for line in old if line not in new], [line for line in new if line not in old])


def edited(change, renamed=None):
    """Return what a change of the drawing does to the lines of TEXT."""
    drawing = drawing_in(TEXT)
    change(drawing)
    text = edited_text(TEXT, drawing, ['written out'], renamed)
    assert drawing_in(text) == drawing and 'written out' not in text
    return lines_that_differ(TEXT, text)


def test_a_node_that_is_moved_keeps_its_comment():
    def move(drawing):
        drawing['nodes']['a'] = [0.0, -1.5]
    assert edited(move) == (['  a: [0.0, 0.0]      # at the gate'],
                            ['  a: [0.0, -1.5]      # at the gate'])


def test_a_street_that_is_turned_round_keeps_its_comment():
    def turn(drawing):
        drawing['edges'][0] = ['b', 'a', 'oneway']
    assert edited(turn)[1] == ['- [b, a, oneway]     # never the other way: the ramp']


def test_a_speed_limit_comes_into_the_line_of_its_street_and_stays_there():
    def limit(drawing):
        drawing['edges'][0] = ['a', 'b', 'oneway', 0.5]
    assert edited(limit)[1] == ['- [a, b, oneway, 0.5]     # never the other way: the ramp']
    text = TEXT.replace('[d, a]', '[d, a, both, 1.50]')
    assert edited_text(text, {**drawing_in(text), 'name': 'tiny'}) == text.replace('small', 'tiny')


def test_new_things_come_after_the_last_of_their_kind_and_others_go():
    def change(drawing):
        drawing['nodes']['e'] = [4, 0]
        del drawing['nodes']['c d']
        drawing['edges'] = [['a', 'b', 'oneway'], ['d', 'a'], ['b', 'e']]
        drawing['places']['shelf_2'] = ['storage', 'e']
        del drawing['racks']
    gone, new = edited(change)
    assert new == ['  e: [4, 0]', '- [b, e]', 'places: {shelf: [storage, b], dock: [station, d], '
                   'shelf_2: [storage, e]}  # see the plan']
    assert gone == ["  'c d': [ 2, 2.0 ]", "- [b, 'c d']", '- ["c d", d]',
                    'places: {shelf: [storage, b], dock: [station, d]}  # see the plan',
                    'racks:', '  - [0.9, 0.9, 1.1, 1.1]']


def test_a_node_with_a_new_name_keeps_its_line():
    def rename(drawing):
        drawing['nodes'] = {'gate' if name == 'a' else name: point
                            for name, point in drawing['nodes'].items()}
        drawing['edges'][0][0] = drawing['edges'][3][1] = 'gate'
    assert edited(rename, {'gate': 'a'})[1] == [
        '  gate: [0.0, 0.0]      # at the gate',
        '- [gate, b, oneway]     # never the other way: the ramp', '- [d, gate]']


@pytest.mark.tier('commit')
def test_a_warehouse_of_measures_is_written_out_below_what_people_said_of_the_rest():
    text = (CONFIG / 'site.yaml').read_text('utf-8')
    drawing = written_out(drawing_in(text))
    after = edited_text(text, drawing)
    assert load_site(drawing_in(after)).hash == load_site(drawing_in(text)).hash
    assert after.splitlines()[:3] == text.splitlines()[:3] and '\nwarehouse:' not in after


def test_a_file_with_anchors_is_written_out_whole():
    text = 'nodes: {a: &p [0, 0], b: [2, 0]}\nedges: [[a, b]]\nracks: []\nareas: {x: {polygon: ' \
           '[*p, [1, 1], [0, 1]]}}\n'
    drawing = drawing_in(text)
    drawing['nodes']['a'] = [5, 5]
    after = edited_text(text, drawing, ['written out'])
    assert after.startswith('# written out\n') and drawing_in(after)['nodes']['a'] == [5, 5]


names = st.sampled_from(['a', 'b', 'c d', 'd', '010', 'no', 'Kühlgang', 'x: y', "o'clock", '#1'])
points = st.lists(st.floats(-99, 99).map(lambda value: round(value, 3)), min_size=2, max_size=2)
drawings = st.fixed_dictionaries({
    'name': st.sampled_from(['small', 'large']),
    'nodes': st.dictionaries(names, points, min_size=1),
    'edges': st.lists(st.tuples(names, names).map(list) | st.tuples(
        names, names, st.just('oneway')).map(list), unique_by=lambda row: frozenset(row[:2]))},
    optional={
        'places': st.dictionaries(names, st.tuples(st.just('station'), names).map(list)),
        'racks': st.lists(st.lists(st.integers(0, 9), min_size=4, max_size=4)),
        'areas': st.dictionaries(names, st.fixed_dictionaries({'nodes': st.lists(
            names, min_size=1)}, optional={'robots_max': st.integers(1, 9)}))})


@pytest.mark.tier('commit')
@settings(max_examples=150, deadline=None)
@given(drawings, drawings, st.booleans())
def test_any_drawing_goes_into_the_file_of_any_other_one(first, second, is_by_hand):
    text = TEXT if is_by_hand else edited_text('', first)
    after = edited_text(text, second)
    assert drawing_in(after) == {key: value for key, value in second.items() if value}


def test_all_that_is_wrong_with_a_drawing_is_said_at_once():
    drawing = {'nodes': {'a': [0, 0], 'b': [1, 0], 'c': [9, 9], 'd': [5, 0]},
               'edges': [['a', 'b'], ['b', 'd']], 'racks': [[3, 0.5, 4, 2]]}
    flaws = judge(drawing).flaws
    assert [flaw.nodes for flaw in flaws] == [('a', 'b'), ('c',), ('b', 'd')]
    assert 'closer than 1.700 m' in flaws[0].text and 'to a rack' in flaws[2].text


def test_a_street_that_ends_nowhere_is_said_so():
    drawing = {'nodes': {'a': [0, 0], 'b': [4, 0]}, 'edges': [['a', 'b', 'oneway']]}
    flaw, = judge(drawing).flaws
    assert 'both reach and leave' in flaw.text


def test_a_drawing_that_cannot_be_read_is_refused_for_that_alone():
    flaw, = judge({'nodes': {'a': [0, 0], 'b': 'here'}, 'edges': []}).flaws
    assert 'node b is at' in flaw.text


def test_a_sound_drawing_is_a_site():
    site, flaws = judge(drawing_in(TEXT))
    assert site is not None and site.real_count == 4 and not flaws


@pytest.mark.parametrize('text', ['', '- a\n', 'nodes: [\n', 'nodes: {a: 1, a: 2}'])
def test_a_text_that_is_no_site_file_is_refused(text):
    with pytest.raises(SiteError):
        drawing_in(text)
