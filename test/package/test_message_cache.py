# Copyright 2026 robot_swarm_orch contributors
# SPDX-License-Identifier: Apache-2.0
"""Checkouts share compiled messages for as long as their definitions are the same."""

import setup_interfaces


def test_messages_are_compiled_again_only_after_a_change(tmp_path, monkeypatch):
    builds, message = [], tmp_path / 'msg' / 'Note.msg'

    def build(folder, installed):
        builds.append(installed.name)
        installed.mkdir()
        (installed / 'library').write_text(message.read_text())
    for name in ('CMakeLists.txt', 'package.xml', 'bootstrap/idl_cache.py', 'msg/Note.msg'):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).touch()
    monkeypatch.setattr(setup_interfaces, 'ROOT', tmp_path)
    monkeypatch.setattr(setup_interfaces, 'build_with_cmake', build)
    monkeypatch.setenv('_SWARM_MESSAGE_CACHE', str(tmp_path / 'cache'))
    for checkout, text in (('first', 'bool a'), ('second', 'bool a'), ('third', 'bool b')):
        message.write_text(text)
        setup_interfaces.build_or_copy(tmp_path, tmp_path / checkout)
        assert (tmp_path / checkout / 'library').read_text() == text
    (tmp_path / 'package.xml').write_text('  <exec_depend>python3-openssl</exec_depend>\n')
    setup_interfaces.build_or_copy(tmp_path, tmp_path / 'new_library')
    monkeypatch.setenv('SWARM_CPP_MESSAGES', '0' if setup_interfaces.wants_cpp() else '1')
    setup_interfaces.build_or_copy(tmp_path, tmp_path / 'other_languages')
    assert builds == ['first', 'third', 'other_languages']
