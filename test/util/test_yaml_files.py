# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""YAML as people write it: names stay as written, numbers are what people count."""

from hypothesis import given, settings
from hypothesis import strategies as st
import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.spelling import composed, name_before
from robot_swarm_orch.util.yaml_files import parse, read_yaml
from work_counts import count_calls
import yaml

# What PyYAML's own reader takes for a number, a boolean, nothing or a date.
MISREAD = {
    '010': '8', '007': '7', '1_1': '11', '0x10': '16', '10:15': '615', 'no': 'False',
    'On': 'True', '~': 'None', 'null': 'None', '1.50': '1.5',
    '2026-05-04 7:00:00': '2026-05-04 07:00:00', '.inf': 'inf'}

TEXTS = st.text('aeno0189:_-.~# ', max_size=6).map(str.strip)  # names have no blanks around


def nested(leaves, keys=TEXTS):
    """Return lists and mappings of such leaves, in each other."""
    return st.recursive(leaves, lambda inner: st.lists(inner, max_size=3) | st.dictionaries(
        keys, inner, max_size=3), max_leaves=6)


@pytest.mark.tier('commit')
@settings(deadline=None)
@given(nested(TEXTS))
def test_names_that_a_program_wrote_are_read_as_they_were(names):
    assert parse(yaml.safe_dump(names), str) == names


@pytest.mark.tier('commit')
@settings(deadline=None)
@given(nested(st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False),
              st.text('aeno:_-.~#', max_size=6)))  # 08 is a number to people, and text to YAML
def test_values_that_a_program_wrote_are_read_as_they_were(values):
    assert parse(yaml.safe_dump({'values': values}), {...: {}})['values'] == values


@pytest.mark.parametrize('written', [*MISREAD, '1e3', '08', 'station_01', 'Übergabe', 'y'])
def test_a_name_stays_as_written_wherever_a_name_stands(written):
    text = (f'name: {written}\n{written}: 1\nlist: [{written}, {{{written}: {written}}}]\n'
            f'pair: [{written}, 010]\n')
    assert parse(text, {'name': str, 'list': [str], 'pair': (str,)}) == {
        'name': written, written: 1, 'list': [written, {written: written}], 'pair': [written, 10]}


def test_a_name_that_was_another_one_to_earlier_releases_says_so():
    names = parse('\n'.join(f'- {name}' for name in MISREAD), str)
    assert {str(name): name_before(name) or str(name) for name in names} == MISREAD
    assert [name_before(name) for name in parse('["010", dock, 1e3, 08]', str)] == [''] * 4


def test_the_same_letters_in_another_unicode_form_are_the_same_name():
    one, decomposed = '\u00dcbergabe', 'U\u0308bergabe'
    found, = parse(f'- {decomposed}', str)
    assert found == one and name_before(found) == decomposed
    with pytest.raises(yaml.YAMLError, match='duplicate key .*, first used in line 1'):
        parse(f'{one}: 1\n{decomposed}: 2\n', {})


@pytest.mark.parametrize('written, name', [
    ('"dock 1 "', 'dock 1'), ('dock\u00a01', 'dock 1'), ('dock\u20091\u200b', 'dock 1'),
    ('\u202adock 1\u202c', 'dock 1'), ('Über\u00adgabe', 'Übergabe'),
    ('می\u200cشود', 'می\u200cشود')])  # where a joiner is part of the spelling it stays
def test_what_nobody_sees_is_no_part_of_a_name(written, name):
    assert parse(f'- {written}', str) == [name] == [composed(name)]
    assert composed(parse(written)) == name


def test_numbers_are_what_people_count_by():
    assert parse('[010, 08, 0012.50, 1e3, -1e-05, +5, .5, 1_000, 0x10, 10:15]') == [
        10, 8, 12.5, 1000.0, -1e-05, 5, 0.5, 1000, 16, '10:15']


def test_anchors_merges_and_tags_mean_what_yaml_says():
    text = ('base: &base {a: 1, b: &two 2}\nmore: {b: 3, <<: *base, c: *two}\n'
            'text: !!str 010\nlist: !!python/tuple [1]\n')
    told = parse(text)
    assert told == {'base': {'a': 1, 'b': 2}, 'more': {'a': 1, 'b': 3, 'c': 2}, 'text': '010',
                    'list': [1]}
    assert list(told['more']) == ['a', 'b', 'c']


def test_an_empty_file_holds_nothing():
    assert parse('') is None and parse('# later\n') is None


@pytest.mark.parametrize('text, place, words', [
    ('a: 1\nb: 2\na: 3\n', '3:1', "duplicate key 'a', first used in line 1"),
    ('a:\n\tb: 1\n', '2:1', 'indent with spaces'),
    ('```yaml\na: 1\n```\n', '1:1', "the character '`' that cannot start"),
    ('a: [1,\n  2\nb: 3\n', '3:2', 'that begins in line 1'),
    ('a: 1\n---\nb: 2\n', '2:1', 'a second document'),
    ('a: *b\n', '1:4', '*b is undefined'),
    ('a: !mine 1\n', '1:4', 'unsupported tag !mine'),
    ('[a]: 1\n', '1:1', 'cannot be a key'),
    ('a: {<<: 3}\n', '1:5', 'only mappings'),
    ('a: 2026-13-45\n', '1:4', "'2026-13-45': month"),
    ('image: "C:\\maps\\hall.pgm"\n', '1:11', "use 'single quotes' for Windows paths")])
def test_what_is_wrong_is_told_with_its_line_and_column(tmp_path, text, place, words):
    path = tmp_path / 'hall.yaml'
    path.write_text(text)
    with pytest.raises(ConfigError) as caught:
        read_yaml(path, 'site file')
    assert str(caught.value).startswith(f'the site file {path}:{place}: ')
    assert words in str(caught.value)


def test_lists_in_lists_without_end_are_no_fault_of_the_program(tmp_path):
    path = tmp_path / 'deep.yaml'
    path.write_text('[' * 100_000)
    with pytest.raises(ConfigError, match='deep.yaml'):
        read_yaml(path, 'site file')


def test_blanks_and_quotes_of_a_text_document_are_taken_for_plain_ones():
    assert parse('nodes:\n\u00a0\u00a0a:\u00a0[0,\u00a01]\u00a0\n\u00a0 b: [“c d”, „e“, «f»]\n',
                 {'nodes': {'b': str}}) == {'nodes': {'a': [0, 1], 'b': ['c d', 'e', 'f']}}


@pytest.mark.skipif(not yaml.__with_libyaml__, reason='PyYAML was built without libyaml')
def test_a_large_file_is_read_with_a_fraction_of_the_calls_of_pyyaml():
    text = '\n'.join(f'n{number}: [{number}.25, {number}.5]' for number in range(300))
    assert 10 * count_calls(lambda: parse(text, {})).total() < count_calls(
        lambda: yaml.safe_load(text)).total()
