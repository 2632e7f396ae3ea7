# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Text is read however an editor saved it, or the right way to save it is said."""

import pytest
from robot_swarm_orch.errors import ConfigError
from robot_swarm_orch.util.text_files import as_number, read_text

TEXT = 'name: halle\nplaces: {Übergabe: [station, a]}\n'


@pytest.mark.parametrize('encoding', [
    'utf-8', 'utf-8-sig', 'utf-16', 'utf-16-le', 'utf-16-be', 'utf-32'])
def test_every_form_of_unicode_is_read(tmp_path, encoding):
    path = tmp_path / 'hall.yaml'
    path.write_bytes(TEXT.encode(encoding))
    assert read_text(path, 'site file') == TEXT


def test_files_that_were_put_together_hold_marks_inside(tmp_path):
    path = tmp_path / 'hall.yaml'
    path.write_bytes(b''.join(line.encode('utf-8-sig') for line in TEXT.splitlines(True)))
    assert read_text(path, 'site file') == TEXT


@pytest.mark.parametrize('written, number', [('\u22121.5', -1.5), ('1e-3', 0.001), (7, 7.0)])
def test_a_number_is_read_with_the_minus_of_a_text_document(written, number):
    assert as_number(written) == number


@pytest.mark.parametrize('written', ['1,5', 'far', True, None])
def test_what_is_no_number_is_none(written):
    with pytest.raises((TypeError, ValueError)):
        as_number(written)


def test_a_code_page_is_not_guessed_but_named_with_line_and_word(tmp_path):
    path = tmp_path / 'hall.yaml'
    path.write_bytes(TEXT.encode('cp1252'))
    with pytest.raises(ConfigError) as caught:
        read_text(path, 'site file')
    assert 'byte 21 is 0xdc in line 2' in str(caught.value)
    assert 'places: {Übergabe: [station, a]}' in str(caught.value)
    assert str(caught.value).endswith('save the file as UTF-8')


def test_in_a_file_of_one_line_the_words_around_the_byte_are_shown(tmp_path):
    path = tmp_path / 'hall.json'
    path.write_bytes(('{"nodes": [' + '0, ' * 99 + '"Übergabe"]}').encode('cp1252'))
    with pytest.raises(ConfigError, match='perhaps `.*"Übergabe".*` in Windows-1252'):
        read_text(path, 'map')


def test_a_picture_is_no_text_and_gets_no_advice_on_saving(tmp_path):
    path = tmp_path / 'hall.yaml'
    path.write_bytes(b'\x89PNG\r\n\x1a\n')
    with pytest.raises(ConfigError, match=r'is not valid UTF-8 text: byte 0 is 0x89$'):
        read_text(path, 'site file')


def test_a_missing_file_is_said_to_be_missing(tmp_path):
    with pytest.raises(ConfigError, match='cannot read the site file .*No such file'):
        read_text(tmp_path / 'no.yaml', 'site file')
